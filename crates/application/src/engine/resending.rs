//! Sends the user's events again, with the present time, if a wrong clock has dated them in the future ("ahead").
//!
//! Members refuse such events until their time has come. It may also be today's clock that is wrong, so this must
//! happen only when the user asks for it, and an event is removed only after its copy is stored.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    event::{Draft, Meaning},
    mailbox::SmallCopy,
};

use super::{PostError, TopicClosed, TopicHandle, handle::Command};
use crate::{
    ports::{DATED_AHEAD_COUNTED_MAX, StoreError},
    views::TopicEvent,
};

impl TopicHandle {
    /// The number of the user's events that [`resend`](Self::resend) would replace.
    pub(crate) async fn count_dated_ahead(&self) -> Result<u64, StoreError> {
        let summary = self
            .ports
            .store
            .summary(self.keys.id, self.ports.identity.author());
        Ok(summary.await?.dated_ahead)
    }

    /// Replaces the user's future-dated posts, edits, reactions and deletions by copies with the present time. Returns
    /// the number of copies. An event that was deleted meanwhile gets no copy.
    pub(crate) async fn resend(&self) -> Result<u64, PostError> {
        let _one_at_a_time = self.entry_writing.lock().await;
        let now = self.ports.clock.now().unix;
        // If the members' clocks show that this machine's is behind, use their time to judge which events are in the
        // future.
        let present = self.clock_view(&self.snapshot(false).await?).present(now);
        let mut copies = BTreeMap::new();
        loop {
            let store = &self.ports.store;
            let events = store.dated_ahead(self.keys.id, present.max(now), DATED_AHEAD_COUNTED_MAX);
            let events = events.await?;
            if events.is_empty() {
                return Ok(copies.len() as u64);
            }
            let mut replaced = Vec::new();
            let copied = self
                .publish_copies(events, &mut copies, &mut replaced)
                .await;
            // Remove the originals that have a copy, even if copying the others has failed.
            self.withdraw(replaced).await?;
            copied?;
        }
    }

    /// Publishes a copy of each event. `copies` maps each original's id to that of its copy, and `replaced` collects
    /// the events that may now be removed. Both are valid even if a later event fails.
    async fn publish_copies(
        &self,
        events: Vec<SignedEvent>,
        copies: &mut BTreeMap<EventId, EventId>,
        replaced: &mut Vec<SignedEvent>,
    ) -> Result<(), PostError> {
        // A *small copy* is a separate event with a reduced version of a picture in a post.
        let mut small_copies = Vec::new();
        for event in &events {
            small_copies.push(self.list_small_copies(event).await?);
        }
        let unwanted = never_to_be_seen(&[events.clone(), small_copies.concat()].concat());
        for (event, small_copies) in events.into_iter().zip(small_copies) {
            let mut resent = None;
            if !unwanted.contains(&event.id()) && !event.is_erased() {
                let copy = Draft::copy_of(&event, self.next_own_time(), copies);
                let end = self.find_new_end(&event, copy.at, copies).await?;
                let posted = self.publish(copy.ending_by(end)).await?;
                copies.insert(event.id(), posted.id);
                resent = Some((posted.event.order(), end));
            }
            replaced.push(event);
            replaced.extend(small_copies.iter().cloned());
            // The small copy of a picture carries the time of its post, so it is written again for the new post.
            for event in &small_copies {
                if let Some(small) = SmallCopy::read(event)
                    && let Some(((post, end), jpeg)) = resent.zip(small.jpeg())
                    && !unwanted.contains(&small.id())
                {
                    let draft = Draft::small_copy(self.keys.tag(), post, small.file, &jpeg);
                    self.publish(draft.ending_by(end)).await?;
                }
            }
        }
        Ok(())
    }

    /// The expiry of a copy that is written at the time `at`. A post keeps its lifetime. An edit or a reaction expires
    /// with the copy of its post.
    async fn find_new_end(
        &self,
        event: &SignedEvent,
        at: UnixMs,
        copies: &BTreeMap<EventId, EventId>,
    ) -> Result<Option<UnixMs>, PostError> {
        let Some(end) = event.expires_at() else {
            return Ok(None);
        };
        match event.meaning() {
            Meaning::Edit { target, .. } | Meaning::Reaction { target, .. } => {
                match copies.get(&target) {
                    Some(post) => Ok(self.event_of(*post).await?.expires_at()),
                    None => Ok(Some(end)),
                }
            }
            _ => {
                let lifetime_secs = end.secs().saturating_sub(event.order().created_at);
                Ok(Some(UnixMs(at.0.saturating_add(lifetime_secs * 1_000))))
            }
        }
    }

    /// Removes these events from the store, as if they had never been written, and tells the actors and the
    /// subscribers. A moderated topic stores events in two places, its circle topic and its plain topic.
    async fn withdraw(&self, events: Vec<SignedEvent>) -> Result<(), PostError> {
        let ids = Vec::from_iter(events.iter().map(SignedEvent::id));
        for half in self.circle_topic().into_iter().chain([self.plain_topic()]) {
            self.ports
                .store
                .withdraw(half.keys.id, events.clone())
                .await?;
            let told = half.commands.send(Command::Withdrawn(ids.clone())).await;
            told.map_err(|_| TopicClosed)?;
        }
        for id in ids {
            self.announce(TopicEvent::PostChanged { id });
        }
        Ok(())
    }
}

/// The events that need no copy: those that one of `events` deletes, and deletions whose targets are all among
/// `events`. No member has accepted these future-dated events, so nobody needs to see them or their deletion.
fn never_to_be_seen(events: &[SignedEvent]) -> BTreeSet<EventId> {
    let ids = BTreeSet::from_iter(events.iter().map(SignedEvent::id));
    let mut unwanted = BTreeSet::new();
    for event in events {
        if let Meaning::Deletion { targets } = event.meaning() {
            if targets.iter().all(|target| ids.contains(target)) {
                unwanted.insert(event.id());
            }
            unwanted.extend(targets);
        }
    }
    unwanted
}
