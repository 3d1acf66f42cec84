//! The owner recreates a private topic whose owner key a thief has, and waits for its members.
//!
//! Members who have moved no longer run the old topic. So the owner's node does, and brings the notice to the others.
//! Must never send a ticket through a topic: the thief has the identity, and would open it.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{AuthorId, EntryKey, TopicId, TopicName, UnixMs};

use super::{Recovery, notices::NOTICE_VALUE};
use crate::{
    Failure,
    catalogue::{Language, Words},
    engine::{
        TopicHandle,
        members::{self, first_joins},
        reserved_keys::{NOTICE_KEY, OFFER_KEY},
        topic_names::Naming,
    },
    use_cases::{device_record::Recreation, preferences::write},
    views::Standing,
};

/// A topic that was recreated.
pub(crate) struct Recreated {
    pub(crate) old_id: TopicId,
    pub(crate) old_name: TopicName,
    pub(crate) new: TopicHandle,
    /// The members of the old topic who have not come, and were not skipped.
    pub(crate) missing: Vec<AuthorId>,
    /// Whether nobody is missing, as far as this device can know. One from a backup may know no member yet.
    pub(crate) is_complete: bool,
    /// When the user reported the theft that it answers.
    pub(crate) stolen_at: Option<UnixMs>,
    /// The people who joined the old topic after that. The thief may have invited them.
    pub(crate) newcomers: BTreeSet<AuthorId>,
}

impl Recovery {
    /// Founds the topic that takes the place of `old_id`, unless one runs.
    pub(crate) async fn found_again(
        &self,
        old_id: TopicId,
        old_name: TopicName,
        name: TopicName,
    ) -> Result<Recreated, Failure> {
        let _one_at_a_time = self.replacing.lock().await;
        if let Some(recreated) = self.find_recreated(old_id).await? {
            return Ok(recreated);
        }
        let roster = self.engine.roster(old_id).await?.unwrap_or_default();
        let people = roster.others(self.ports.identity.author());
        let stolen_at = self.last_theft_in(&roster).await?;
        let naming = Naming::Like(name.clone());
        let new = Box::pin(self.engine.found_as(&name, naming)).await?;
        let new = new.keys().id;
        let recorded = self.devices.update(|record| {
            // Whoever was still to come to the old topic is to come here instead.
            for earlier in record.recreations.values_mut() {
                if earlier.new == old_id {
                    earlier.new = new;
                }
            }
            let recreation = Recreation {
                old_name,
                new,
                people,
                skipped: BTreeSet::new(),
                stolen_at,
            };
            record.recreations.insert(old_id, recreation);
        });
        recorded.await?;
        self.devices.changed();
        self.find_recreated(old_id)
            .await?
            .ok_or_else(Failure::closed)
    }

    /// Stops waiting for a member of the topic `old_id`.
    pub(crate) async fn skip(&self, old_id: TopicId, person: AuthorId) -> Result<(), Failure> {
        let skipped = self.devices.update(|record| {
            if let Some(recreation) = record.recreations.get_mut(&old_id) {
                recreation.skipped.insert(person);
            }
        });
        skipped.await.map(drop)
    }

    /// The topics that were recreated here, and whose new ones run.
    pub(crate) async fn list_recreated(&self) -> Result<Vec<Recreated>, Failure> {
        let mut all = Vec::new();
        for old_id in self.devices.record().await?.recreations.into_keys() {
            all.extend(self.find_recreated(old_id).await?);
        }
        Ok(all)
    }

    /// `None` if the topic was not recreated, or the new one was left.
    pub(crate) async fn find_recreated(
        &self,
        old_id: TopicId,
    ) -> Result<Option<Recreated>, Failure> {
        let Some(recreation) = self.devices.record().await?.recreations.remove(&old_id) else {
            return Ok(None);
        };
        let mut topics = self.engine.all_topics().await.into_iter();
        let Some(new) = topics.find(|topic| topic.keys().id == recreation.new) else {
            return Ok(None);
        };
        let roster = self.engine.running_roster(recreation.new).await;
        let came = roster.map(|it| it.state.authors).unwrap_or_default();
        // The log may have been stale when the topic was recreated, and the thief may remove people since.
        let old = self.engine.roster(old_id).await?.unwrap_or_default();
        let mut people = old.others(self.ports.identity.author());
        people.extend(recreation.people);
        let knows_members = !people.is_empty() || came.len() > 1 || !old.is_unanswered;
        people.retain(|person| !came.contains(person) && !recreation.skipped.contains(person));
        let is_late = |at: UnixMs| {
            recreation
                .stolen_at
                .is_some_and(|stolen| at.secs() > stolen.secs())
        };
        let joins = first_joins(&old).into_iter();
        let mut names = self.ports.book.private_names().await?.into_iter();
        let latest = names.rfind(|(id, _)| *id == old_id);
        Ok(Some(Recreated {
            old_id,
            old_name: latest.map_or(recreation.old_name, |(_, name)| name),
            new,
            is_complete: people.is_empty() && knows_members,
            missing: people.into_iter().collect(),
            stolen_at: recreation.stolen_at,
            newcomers: joins
                .filter(|(_, (at, _))| is_late(*at))
                .map(|(person, _)| person)
                .collect(),
        }))
    }

    /// Lets a topic that was recreated take the old one's place. Does nothing unless this person has founded that
    /// one, and nothing twice. Returns the keys of the entries whose last change was not carried over.
    pub(crate) async fn announce(
        &self,
        recreated: &Recreated,
        keeps_names: bool,
        language: Language,
    ) -> Result<Vec<EntryKey>, Failure> {
        let _one_at_a_time = self.moving.lock().await;
        let old = recreated.old_id;
        let new = recreated.new.keys().id;
        let founder = self
            .engine
            .roster(old)
            .await?
            .as_ref()
            .and_then(members::founder);
        if founder != Some(self.ports.identity.author()) {
            return Ok(Vec::new());
        }
        let doubtful = Box::pin(self.copy_values(recreated)).await?;
        if !self.notices().has_offer(new).await? {
            let offer = write(OFFER_KEY, Some(old.to_string()))?;
            recreated.new.write_entries(vec![offer]).await?;
        }
        if let Some(topic) = self.engine.topic(&old).filter(is_in)
            && self.notices().notice(old).await?.is_none()
        {
            let Words { en, ja } = notice_text();
            let text = match language {
                Language::English => en,
                Language::Japanese => ja,
            };
            topic.post(&text).await?;
            let notice = write(NOTICE_KEY, Some(NOTICE_VALUE.to_owned()))?;
            topic.write_entries(vec![notice]).await?;
        }
        if !self.list_moves().await?.0.contains_key(&new) {
            self.begin_move(old, new, keeps_names).await?;
        }
        self.stop_if_complete(recreated).await?;
        Ok(doubtful)
    }

    /// Stops the old topic if nobody is missing any more.
    pub(crate) async fn finish(&self, recreated: &Recreated) -> Result<(), Failure> {
        let _one_at_a_time = self.moving.lock().await;
        self.stop_if_complete(recreated).await
    }

    /// Carries over what the old topic has got since the last pass, and stops it when everybody has come. `carried` has
    /// the number of events that each old topic had then.
    pub(super) async fn serve_old_topic(
        &self,
        recreated: &Recreated,
        carried: &mut BTreeMap<TopicId, u64>,
    ) -> Result<(), Failure> {
        let count = self.ports.store.count(recreated.old_id).await?;
        if carried.get(&recreated.old_id) != Some(&count) {
            Box::pin(self.copy_values(recreated)).await?;
            carried.insert(recreated.old_id, count);
        }
        self.stop_if_complete(recreated).await
    }

    /// A device that could leave no notice is not in the old topic, and does not know who has joined since. The topic
    /// then keeps its line, which asks the user to tell the members.
    async fn stop_if_complete(&self, recreated: &Recreated) -> Result<(), Failure> {
        if recreated.is_complete
            && self
                .list_moves()
                .await?
                .moved_to(recreated.old_id)
                .is_some()
            && self.notices().notice(recreated.old_id).await?.is_some()
        {
            self.engine.stop(recreated.old_id).await?;
        }
        Ok(())
    }
}

fn is_in(topic: &TopicHandle) -> bool {
    topic
        .group()
        .is_some_and(|group| group.standing() == Standing::In)
}

/// The post beside the notice, which notifies and which earlier releases show. After the move it stands among the
/// earlier posts, so it must be true there too.
fn notice_text() -> Words {
    Words::new(
        "The keys of this topic are no longer safe, so I have recreated it. Others may be able to read the old one. If you \
         have not joined the new one yet, write nothing more, and ask me for an invite outside kukuri.",
        "このトピックの鍵が安全でなくなったため、作り直しました。元のトピックは他人に読まれるおそれがあります。\
         新しいほうにまだ参加していない人は、これ以上書き込まず、kukuri 以外の方法で私に招待を頼んでください。",
    )
}
