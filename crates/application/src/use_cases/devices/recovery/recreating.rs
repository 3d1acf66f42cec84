//! The owner's side of recreating a private topic, which is the only remedy once a thief has its owner key.
//!
//! The owner key names a topic's admins and cannot be revoked. So the owner founds a new topic, copies the old one's
//! key-value entries, and invites each member again. She writes a *notice* into the old topic, which warns its members,
//! and an *offer* into the new one, which names the old one (see `notices`). Members who have moved no longer run the
//! old topic. So the owner's node keeps running it until nobody is missing, to bring the notice to the others.
//!
//! Must never send the new invites through a topic: the thief has the owner's account key, and could decrypt them.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, SignedEvent, TopicId, TopicName, mailbox::PROPOSAL_KEY};

use super::{Recovery, notices::notice_value};
use crate::{
    Failure,
    catalogue::{Language, Words},
    engine::{
        EntryWrite, TopicHandle, members,
        reserved_keys::{NOTICE_KEY, OFFER_KEY},
        topic_names::Naming,
    },
    use_cases::{
        account::preferences::{json, write},
        devices::known_devices::Recreation,
        mailbox::record::CHOICES,
    },
    views::Standing,
};

/// The age at which an overwritten notice is written again, in milliseconds.
///
/// Members stop syncing an overwritten write after 30 days.
const NOTICE_REPEAT_MS: u64 = 21 * 24 * 60 * 60_000;

/// A topic that was recreated.
pub(crate) struct Recreated {
    pub(crate) old_id: TopicId,
    pub(crate) old_name: TopicName,
    pub(crate) new: TopicHandle,
    /// The members of the old topic who have not joined the new one, except those whom the owner no longer waits for.
    pub(crate) missing: Vec<AuthorId>,
    /// Whether nobody is missing, as far as this device can know. It is `false` on a device that was restored from a
    /// backup and has not yet learned who the members are.
    pub(crate) is_complete: bool,
    /// Those of the missing whom this device did not know when the theft was reported. The thief may have invited them.
    pub(crate) newcomers: BTreeSet<AuthorId>,
    /// The people who were members when the theft was reported, and are neither missing nor in the new topic. The thief
    /// may have removed them, or the owner did after her backup.
    pub(crate) removed: Vec<AuthorId>,
}

impl Recovery {
    /// Founds the topic that takes the place of `old_id`. If such a topic already runs, it returns that one.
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
        let report = self.reports().find_or_make(old_id, &roster).await?;
        let naming = Naming::Like(name.clone());
        let new = self.engine.found_as(&name, naming).await?;
        let new = new.keys().id;
        let recorded = self.devices.update(|record| {
            // If the old topic was itself a replacement, those who have yet to join it are now awaited in the new one.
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
                known: report.people,
                members: report.members,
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

    /// Lists the topics that were recreated on this device, and whose replacements still run.
    pub(crate) async fn list_recreated(&self) -> Result<Vec<Recreated>, Failure> {
        let mut all = Vec::new();
        for old_id in self.devices.record().await?.recreations.into_keys() {
            all.extend(self.find_recreated(old_id).await?);
        }
        Ok(all)
    }

    /// Finds the topic that replaces `old_id`, and works out who has yet to join it.
    ///
    /// Returns `None` if the topic was not recreated on this device, or if the user has left the new one.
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
        // Wait both for those who were members when the topic was recreated, and for those who are now. The membership
        // log may have been stale then, and the thief may have removed people since.
        let old = self.engine.roster(old_id).await?.unwrap_or_default();
        let mut people = old.others(self.ports.identity.author());
        people.extend(recreation.people);
        // A device that was restored from a backup and has met nobody since cannot tell whether the topic had members.
        let knows_members = !people.is_empty() || came.len() > 1 || !old.is_unanswered;
        let is_awaited =
            |person: &AuthorId| !came.contains(person) && !recreation.skipped.contains(person);
        people.retain(is_awaited);
        let removed = recreation.members.difference(&people).copied();
        let removed = removed.filter(is_awaited).collect();
        let mut names = self.ports.book.private_names().await?.into_iter();
        let latest = names.rfind(|(id, _)| *id == old_id);
        Ok(Some(Recreated {
            old_id,
            old_name: latest.map_or(recreation.old_name, |(_, name)| name),
            new,
            is_complete: people.is_empty() && knows_members,
            removed,
            newcomers: &people - &recreation.known,
            missing: people.into_iter().collect(),
        }))
    }

    /// Copies the entries into the new topic, warns the members in the old one, and moves the user to the new one.
    ///
    /// It does nothing unless the user is an owner of the old topic. A repeated call skips the steps that are done.
    /// With `keeps_names`, the new topic does not take over the old one's name.
    pub(crate) async fn announce(
        &self,
        recreated: &Recreated,
        keeps_names: bool,
        language: Language,
    ) -> Result<(), Failure> {
        let _one_at_a_time = self.moving.lock().await;
        let old = recreated.old_id;
        let new = &recreated.new;
        let roster = self.engine.roster(old).await?.unwrap_or_default();
        if !members::owners(&roster).contains(&self.ports.identity.author()) {
            return Ok(());
        }
        let report = self.reports().find_or_make(old, &roster).await?;
        // The offer is written last, so if it exists, the copy is complete.
        let is_first = !self.notices().has_offer(new.keys().id).await?;
        if is_first {
            self.copy_reported(old, new, &report).await?;
            let mut writes = Vec::from_iter(self.propose_own_relays(old).await?);
            writes.push(write(OFFER_KEY, Some(old.to_string()))?);
            new.write_entries(writes).await?;
        }
        // Write this device's own notice even if there is one. That one may be the thief's, and members may have
        // dismissed it.
        if let Some(topic) = self.engine.topic(&old).filter(is_in)
            && (is_first || self.notices().find_own(old).await?.is_none())
        {
            let Words { en, ja } = notice_text();
            let text = match language {
                Language::English => en,
                Language::Japanese => ja,
            };
            topic.post(&text).await?;
            let value = notice_value(report.at.unwrap_or(self.ports.clock.now().unix));
            topic
                .write_entries(vec![write(NOTICE_KEY, Some(value))?])
                .await?;
        }
        if !self.list_moves().await?.0.contains_key(&new.keys().id) {
            self.begin_move(old, new.keys().id, keeps_names).await?;
        }
        self.stop_if_complete(recreated).await
    }

    /// Builds the entry that proposes, for the new topic's mailbox, the relays that this device uses for the old one.
    ///
    /// The old topic's own proposal is not copied, because the thief may have written it.
    async fn propose_own_relays(&self, old: TopicId) -> Result<Option<EntryWrite>, Failure> {
        let relays = self
            .ports
            .book
            .record(CHOICES)
            .await?
            .unwrap_or_default()
            .relays_of(old);
        if relays.is_empty() {
            return Ok(None);
        }
        write(PROPOSAL_KEY, Some(json(&relays)?)).map(Some)
    }

    /// Writes this device's notice again if it was overwritten and members will soon stop syncing it.
    ///
    /// Otherwise a member who has been offline for that long would never get it.
    pub(super) async fn repeat_lost_notice(&self, old: &TopicHandle) -> Result<(), Failure> {
        let id = old.keys().id;
        let notices = self.notices();
        if !is_in(old) || self.find_recreated(id).await?.is_none() {
            return Ok(());
        }
        let now = self.ports.clock.now().unix;
        let own = notices.find_own(id).await?;
        // Nothing is due while this device's notice is recent, or is still the value of its key.
        if let Some(own) = &own
            && (own.order().at().is_within(NOTICE_REPEAT_MS, now)
                || !notices.has_lost(id, own).await?)
        {
            return Ok(());
        }
        // Repeat the earlier value, so that it keeps the time at which the theft was reported.
        if self.list_moves().await?.moved_to(id).is_some() {
            let earlier = own
                .as_ref()
                .and_then(SignedEvent::entry)
                .and_then(|entry| entry.value);
            let value = earlier.map_or(notice_value(now), |value| {
                String::from_utf8_lossy(value.as_bytes()).into_owned()
            });
            old.write_entries(vec![write(NOTICE_KEY, Some(value))?])
                .await?;
        }
        Ok(())
    }

    /// Stops the old topic if nobody is missing any more.
    pub(crate) async fn finish(&self, recreated: &Recreated) -> Result<(), Failure> {
        let _one_at_a_time = self.moving.lock().await;
        self.stop_if_complete(recreated).await
    }

    /// Stops the old topic once nobody is missing, the user has moved, and this device has written its notice there.
    ///
    /// A device that could not write the notice has no access to the old topic, and does not know who has joined since.
    /// The topic then stays on the checklist, which asks the user to tell the members.
    pub(super) async fn stop_if_complete(&self, recreated: &Recreated) -> Result<(), Failure> {
        if recreated.is_complete
            && self
                .list_moves()
                .await?
                .moved_to(recreated.old_id)
                .is_some()
            && self.notices().find_own(recreated.old_id).await?.is_some()
        {
            self.engine.stop(recreated.old_id).await?;
        }
        Ok(())
    }
}

/// Whether this device has access to the private topic.
pub(super) fn is_in(topic: &TopicHandle) -> bool {
    topic
        .group()
        .is_some_and(|group| group.standing() == Standing::In)
}

/// The text of the post that accompanies the notice. Unlike the entry, a post causes a notification.
///
/// After a move it is shown among the new topic's earlier posts, so its words must be true there too.
pub(super) fn notice_text() -> Words {
    Words::new(
        "The keys of this topic are no longer safe, so I have recreated it. Others may be able to read the old one. If you \
         have not joined the new one yet, write nothing more, and ask me for an invite outside kukuri.",
        "このトピックの鍵が安全でなくなったため、作り直しました。元のトピックは他人に読まれるおそれがあります。\
         新しいほうにまだ参加していない人は、これ以上書き込まず、kukuri 以外の方法で私に招待を頼んでください。",
    )
}
