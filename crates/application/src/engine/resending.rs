//! Sends the user's events again, with the present time, if a wrong clock has dated them in the future ("ahead").
//!
//! Members refuse such events until their time has come. It may also be today's clock that is wrong, so this must
//! happen only when a second clock agrees with ours, or when the user asks for it.
//!
//! Nobody may see a message twice (ADR 0114). An original can have left this device without a receipt: it may lie in
//! the mailbox, or with a member whose clock was as wrong. So the copies are committed together with a deletion that
//! names the originals, and hides them wherever they turn up. Only then are the originals removed here.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::BoxFuture;
use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    clock::{ClockEffect, Suspect},
    event::{Draft, Meaning, membership::is_deletion},
    limits::{EVENT_FUTURE_MS_MAX, UNCONFIRMED_LIFE_MS},
    mailbox::SmallCopy,
};
use tokio::sync::oneshot;

use super::{PostError, TopicClosed, TopicHandle, handle::Command, second_clock::ClockVerdict};
use crate::{
    ports::{DATED_AHEAD_COUNTED_MAX, EDITS_DELETED_MAX, IdentityError, OwnEvents, StoreError},
    views::TopicEvent,
};

/// How many bytes of the user's newest events are searched for the deletion that an interrupted resending has left.
const SEARCHED_BYTES_MAX: usize = 1 << 20;

/// The copies that one resending has signed, by the ids of their originals.
#[derive(Default)]
struct Copies {
    ids: BTreeMap<EventId, EventId>,
    ends: BTreeMap<EventId, Option<UnixMs>>,
}

impl Copies {
    /// The expiry of a copy that is written at the time `at`. A post keeps its lifetime. An edit or a reaction expires
    /// with the copy of its post.
    fn find_new_end(&self, event: &SignedEvent, at: UnixMs) -> Option<UnixMs> {
        let end = event.expires_at()?;
        match event.meaning() {
            Meaning::Edit { target, .. } | Meaning::Reaction { target, .. } => {
                self.ends.get(&target).copied().unwrap_or(Some(end))
            }
            _ => {
                let lifetime_secs = end.secs().saturating_sub(event.order().created_at);
                Some(UnixMs(at.0.saturating_add(lifetime_secs * 1_000)))
            }
        }
    }
}

impl TopicHandle {
    pub(super) fn judge_clock(&self) -> ClockVerdict {
        self.audience.second_clock.judge(self.ports.clock.as_ref())
    }

    /// Whether this machine's clock may be ahead, so that the members may refuse what is written now.
    pub(crate) async fn is_clock_doubted(&self) -> bool {
        let snapshot = self.snapshot(false).await;
        // A topic that was left meanwhile has no members who could dispute the clock.
        let dispute = snapshot.ok().and_then(|it| self.clock_view(&it).dispute);
        dispute.is_some_and(|it| it.effect == ClockEffect::Refused && it.suspect != Suspect::Theirs)
            || self.judge_clock() == ClockVerdict::Doubted
    }

    /// Gives the user's future-dated entries and messages the present time, if a second clock agrees with ours. It is
    /// cheap if there are none. A failure is only logged, because the next occasion tries again.
    pub(crate) fn correct_dates(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if self.judge_clock() != ClockVerdict::Confirmed {
                return;
            }
            let topic = self.plain_topic();
            let store = &self.ports.store;
            let now = self.ports.clock.now().unix;
            let correcting = async {
                let latest_write = store.entry_clock(topic.keys.id).await?;
                if latest_write.at().is_ahead_of(now) {
                    topic.mend_entries().await?;
                }
                if !store.dated_ahead(topic.keys.id, now, 1).await?.is_empty() {
                    topic.resend().await?;
                }
                Ok::<_, PostError>(())
            };
            if let Err(error) = correcting.await {
                tracing::debug!(%error, "failed to correct what is dated in the future");
            }
        })
    }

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
        let mut copies = Copies::default();
        loop {
            let store = &self.ports.store;
            let events = store.dated_ahead(self.keys.id, present.max(now), DATED_AHEAD_COUNTED_MAX);
            let events = events.await?;
            if events.is_empty() {
                return Ok(copies.ids.len() as u64);
            }
            // A *small copy* is a separate event with a reduced version of a picture in a post.
            let mut small_copies = Vec::new();
            for event in &events {
                small_copies.push(self.list_small_copies(event).await?);
            }
            let replaced = [events.clone(), small_copies.concat()].concat();
            let unwanted = &never_to_be_seen(&replaced) | &self.list_deleted(now).await?;
            let mut signed = Vec::new();
            for (event, mut small_copies) in events.iter().zip(small_copies) {
                if !unwanted.contains(&event.id()) && !event.is_erased() {
                    small_copies.retain(|small| !unwanted.contains(&small.id()));
                    signed.extend(self.sign_copy(event, &small_copies, &mut copies).await?);
                }
            }
            let originals = replaced.iter().filter(|event| !is_deletion(event.kind()));
            let originals = Vec::from_iter(originals.map(|event| (event.id(), event.kind())));
            for targets in originals.chunks(EDITS_DELETED_MAX as usize) {
                let draft = Draft::deletion(self.keys.tag(), targets, self.next_own_time());
                signed.push(self.ports.identity.sign(draft).await?);
            }
            self.submit_together(signed).await?;
            self.withdraw(replaced).await?;
        }
    }

    /// The events that the user's recent deletions name. A future-dated event among them has its copy already.
    async fn list_deleted(&self, now: UnixMs) -> Result<BTreeSet<EventId>, StoreError> {
        let query = OwnEvents {
            written: UnixMs(now.0.saturating_sub(UNCONFIRMED_LIFE_MS))
                ..UnixMs(now.0.saturating_add(EVENT_FUTURE_MS_MAX)),
            also: BTreeSet::new(),
            are_small_copies: false,
            bytes_max: SEARCHED_BYTES_MAX,
        };
        let events = self.ports.store.own_events(self.keys.id, query).await?;
        Ok(list_deletion_targets(&events))
    }

    /// Signs the copy of an event, and then new small copies of its pictures, which carry the time of their post.
    async fn sign_copy(
        &self,
        event: &SignedEvent,
        small_copies: &[SignedEvent],
        copies: &mut Copies,
    ) -> Result<Vec<SignedEvent>, PostError> {
        let identity = &self.ports.identity;
        let draft = Draft::copy_of(event, self.next_own_time(), &copies.ids);
        let end = copies.find_new_end(event, draft.at);
        let copy = identity.sign(draft.ending_by(end)).await?;
        copies.ids.insert(event.id(), copy.id());
        copies.ends.insert(event.id(), copy.expires_at());
        let post = copy.order();
        let mut signed = vec![copy];
        for event in small_copies {
            if let Some(small) = SmallCopy::read(event)
                && let Some(jpeg) = small.jpeg()
            {
                let draft = Draft::small_copy(self.keys.tag(), post, small.file, &jpeg);
                signed.push(identity.sign(draft.ending_by(end)).await?);
            }
        }
        Ok(signed)
    }

    /// Stores the user's events in one commit, and hands them to the neighbours. The circle topic of a moderated topic
    /// then gets those that it accepts.
    async fn submit_together(&self, events: Vec<SignedEvent>) -> Result<(), PostError> {
        let mut verified = Vec::new();
        for event in events {
            let event = event.verify();
            verified.push(event.map_err(|error| IdentityError::Key(Box::new(error)))?);
        }
        for half in [self.plain_topic()].into_iter().chain(self.circle_topic()) {
            let mut posts = Vec::new();
            let mut answers = Vec::new();
            for event in &verified {
                let halves = self.halves_for(event);
                if halves.iter().any(|it| it.keys.id == half.keys.id) {
                    let (reply, answer) = oneshot::channel();
                    posts.push((event.clone(), reply));
                    answers.push(answer);
                }
            }
            let sent = half.commands.send(Command::Posts(posts)).await;
            sent.map_err(|_| TopicClosed)?;
            for answer in answers {
                answer.await.map_err(|_| TopicClosed)??;
            }
        }
        Ok(())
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

/// The events that the deletions among `events` name.
pub(crate) fn list_deletion_targets(events: &[SignedEvent]) -> BTreeSet<EventId> {
    let targets = events.iter().flat_map(|event| match event.meaning() {
        Meaning::Deletion { targets } => targets,
        _ => Vec::new(),
    });
    targets.collect()
}

/// The events that need no copy: those that one of `events` deletes, and deletions whose targets are all among
/// `events`. The deletion of all originals covers both.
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
