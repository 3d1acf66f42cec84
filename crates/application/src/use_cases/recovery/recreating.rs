//! Makes a private topic anew after a thief got its owner key, and keeps count of who has come.
//!
//! Must never send a ticket through a topic: the thief has the identity, and would open it.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, TopicId, TopicName, UnixMs};

use super::Devices;
use crate::{
    Failure,
    engine::{TopicHandle, members::first_joins, topic_names::Naming},
    use_cases::device_record::Remake,
};

/// A topic that was made anew.
pub(crate) struct Remade {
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

impl Devices {
    /// Founds the topic that takes the place of `old_id`, unless one runs.
    pub(crate) async fn remake(
        &self,
        old_id: TopicId,
        old_name: TopicName,
        name: TopicName,
    ) -> Result<Remade, Failure> {
        let _one_at_a_time = self.replacing.lock().await;
        if let Some(remade) = self.remade(old_id).await? {
            return Ok(remade);
        }
        let roster = self.engine.roster(old_id).await?.unwrap_or_default();
        let people = roster.others(self.ports.identity.author());
        let stolen_at = self.last_theft_in(&roster).await?;
        let naming = Naming::Like(name.clone());
        let new = Box::pin(self.engine.found_as(&name, naming)).await?;
        let new = new.keys().id;
        let recorded = self.update(|record| {
            // Whoever was still to come to the old topic is to come here instead.
            for earlier in record.remakes.values_mut() {
                if earlier.new == old_id {
                    earlier.new = new;
                }
            }
            let remake = Remake {
                old_name,
                new,
                people,
                skipped: BTreeSet::new(),
                stolen_at,
            };
            record.remakes.insert(old_id, remake);
        });
        recorded.await?;
        self.changed();
        self.remade(old_id).await?.ok_or_else(Failure::closed)
    }

    /// Stops waiting for a member of the topic `old_id`.
    pub(crate) async fn skip(&self, old_id: TopicId, person: AuthorId) -> Result<(), Failure> {
        let skipped = self.update(|record| {
            if let Some(remake) = record.remakes.get_mut(&old_id) {
                remake.skipped.insert(person);
            }
        });
        skipped.await.map(drop)
    }

    /// The topics that were made anew here, and whose new ones run.
    pub(crate) async fn all_remade(&self) -> Result<Vec<Remade>, Failure> {
        let mut all = Vec::new();
        for old_id in self.record().await?.remakes.into_keys() {
            all.extend(self.remade(old_id).await?);
        }
        Ok(all)
    }

    /// `None` if the topic was not made anew, or the new one was left.
    pub(crate) async fn remade(&self, old_id: TopicId) -> Result<Option<Remade>, Failure> {
        let Some(remake) = self.record().await?.remakes.remove(&old_id) else {
            return Ok(None);
        };
        let mut topics = self.engine.all_topics().await.into_iter();
        let Some(new) = topics.find(|topic| topic.keys().id == remake.new) else {
            return Ok(None);
        };
        let roster = self.engine.running_roster(remake.new).await;
        let came = roster.map(|it| it.state.authors).unwrap_or_default();
        // The log may have been stale when the topic was made anew, and the thief may remove people since.
        let old = self.engine.roster(old_id).await?.unwrap_or_default();
        let mut people = old.others(self.ports.identity.author());
        people.extend(remake.people);
        let knows_members = !people.is_empty() || came.len() > 1 || !old.is_unanswered;
        people.retain(|person| !came.contains(person) && !remake.skipped.contains(person));
        let is_late = |at: UnixMs| {
            remake
                .stolen_at
                .is_some_and(|stolen| at.secs() > stolen.secs())
        };
        let joins = first_joins(&old).into_iter();
        let mut names = self.ports.book.private_names().await?.into_iter();
        let latest = names.rfind(|(id, _)| *id == old_id);
        Ok(Some(Remade {
            old_id,
            old_name: latest.map_or(remake.old_name, |(_, name)| name),
            new,
            is_complete: people.is_empty() && knows_members,
            missing: people.into_iter().collect(),
            stolen_at: remake.stolen_at,
            newcomers: joins
                .filter(|(_, (at, _))| is_late(*at))
                .map(|(person, _)| person)
                .collect(),
        }))
    }
}
