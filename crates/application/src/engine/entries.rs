//! Writes to a topic's key-value store, whose items are called *entries*.
//!
//! Each write is a signed event with a timestamp from a hybrid logical clock (`Hlc`), which the code calls its *clock*.
//! For each key, the write with the greatest timestamp wins. This module chooses that timestamp, and checks a write's
//! condition against the entries that are stored here. Two rules hold:
//!
//! - A write gets a greater timestamp than the write that it replaces. Otherwise it would lose, although its author had
//!   seen the other one.
//! - A write is not dated in the future by the members' time, as far as they have reported it. Members refuse a
//!   future-dated write (`early` in the code) until its time has come, and then it would replace newer values. The one
//!   exception is a write that has to replace a future-dated one.
//!
//! A write that the node derives from a copy, such as the deletion at its expiry, is marked as a copy too. Otherwise
//! readers would take it for the user's own word (ADR 0107).

use kukuri_domain::{
    Attachment, EntryKey, EntryValue, EventId, EventRef, Hlc, SignedEvent, TopicId, UnixMs,
    entry::Erasure, event::Draft, limits::EVENT_FUTURE_MS_MAX,
};
use serde::{Deserialize, Serialize};
use tokio::sync::oneshot;

use super::{
    closed::TopicClosed,
    handle::{Command, PostError, Posted, TopicHandle},
    second_clock::ClockVerdict,
};
use crate::ports::StoredEntry;

/// The most writes in one commit. Signing and checking that many takes about 20 ms.
pub(super) const COMMIT_WRITES_MAX: usize = 256;

/// A condition of a write. It is checked against this device's store only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Condition {
    /// The key has no value.
    Absent,
    /// The key has a value.
    Present,
    /// The key's current value comes from this write.
    Revision(
        /// Its id, or the beginning of it.
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        EventRef,
    ),
}

/// A write to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EntryWrite {
    /// The key to write.
    pub key: EntryKey,
    /// The new value; `None` to delete the key.
    pub value: Option<EntryValue<'static>>,
    /// The time after which the value expires, in milliseconds.
    pub ttl_ms: Option<u64>,
    /// Write only if this condition holds in the local store. Other members may write at the same time.
    pub only_if: Option<Condition>,
}

impl EntryWrite {
    /// An unconditional write of this value. `None` deletes the entry.
    pub fn new(key: EntryKey, value: Option<EntryValue<'static>>) -> Self {
        Self {
            key,
            value,
            ttl_ms: None,
            only_if: None,
        }
    }

    /// A deletion that fails if the key has no value.
    pub fn delete(key: EntryKey) -> Self {
        Self {
            only_if: Some(Condition::Present),
            ..Self::new(key, None)
        }
    }
}

impl TopicHandle {
    /// Signs and stores writes to entries, and hands them to the neighbours. When it returns `Ok`, all are on the disk.
    /// All conditions are checked before the first write.
    ///
    /// # Errors
    /// [`PostError`]. If a condition does not hold, nothing was written. After any other error, some of the writes may
    /// be stored.
    pub async fn write_entries(&self, changes: Vec<EntryWrite>) -> Result<Vec<Posted>, PostError> {
        self.write_holding(changes, None).await
    }

    /// Like [`write_entries`](Self::write_entries). If `file` is given, the value is the URL of that file, and the
    /// write names it as an attachment.
    pub(crate) async fn write_holding(
        &self,
        changes: Vec<EntryWrite>,
        file: Option<&Attachment>,
    ) -> Result<Vec<Posted>, PostError> {
        // The lock is held until the writes are committed, so that the next caller's conditions see them.
        let _one_at_a_time = self.entry_writing.lock().await;
        let now = self.ports.clock.now().unix;
        // First repair any writes that a wrong clock has dated in the future, and learn which timestamps the members
        // accept.
        let members = self.mend(now).await?;
        let keys: Vec<EntryKey> = changes.iter().map(|change| change.key.clone()).collect();
        let is_conditional = changes.iter().any(|change| change.only_if.is_some());
        let store = &self.ports.store;
        let topic = self.keys.id;
        // `seen` is the greatest timestamp in the topic, and `is_ahead` says that it lies in the future.
        let seen = store.entry_clock(topic).await?;
        let is_ahead = members.refuse(seen);
        let current = if is_conditional || is_ahead {
            store.entries_of(topic, keys).await?
        } else {
            Vec::new()
        };
        for change in &changes {
            check(change, &current, now)?;
        }
        // If the greatest timestamp in the store lies in the future, do not continue from it, because members would
        // refuse every new write. Only a write to that same key has to exceed it.
        let mut clock = if is_ahead { Hlc::default() } else { seen };
        let erasure = self.choose_erasure(&changes).await?;
        let mut drafts = Vec::with_capacity(changes.len());
        for change in changes {
            // Exceed the timestamp of the key's current write. If that puts this write in the future, the following
            // writes do not continue from it.
            let taken = current.iter().filter_map(|stored| stored.event.entry());
            let taken = taken.filter(|entry| entry.key == change.key);
            let taken = taken.map(|entry| entry.rank.clock).max();
            let next = Hlc::after(clock.max(taken.unwrap_or_default()), members.present);
            if !members.refuse(next) {
                clock = next;
            }
            let end = |ttl_ms| UnixMs(now.0.saturating_add(ttl_ms));
            drafts.push(
                Draft::entry(
                    self.keys.tag(),
                    &change.key,
                    change.value.as_ref(),
                    next,
                    change.ttl_ms.map(end),
                )
                .holding(file)
                .erasing(erasure.filter(|_| change.is_erasing())),
            );
        }
        self.publish_writes(drafts).await
    }

    /// Signs and stores writes, many in each commit, and hands them to the neighbours.
    pub(super) async fn publish_writes(
        &self,
        drafts: Vec<Draft>,
    ) -> Result<Vec<Posted>, PostError> {
        let mut posted = Vec::with_capacity(drafts.len());
        let mut drafts = drafts.into_iter();
        while drafts.len() > 0 {
            let mut posts = Vec::new();
            let mut answers = Vec::new();
            for draft in drafts.by_ref().take(COMMIT_WRITES_MAX) {
                let event = self.ports.identity.sign_verified(draft).await?;
                let (reply, answer) = oneshot::channel();
                answers.push((event.clone().into_signed(), answer));
                posts.push((event, reply));
            }
            // A moderated topic also has a second, *circle* topic, which accepts no entries. So always write to the
            // ordinary, *plain* one.
            let commands = self.plain_topic().commands;
            let sent = commands.send(Command::Posts(posts)).await;
            sent.map_err(|_| TopicClosed)?;
            for (event, answer) in answers {
                posted.push(Posted {
                    id: event.id(),
                    event,
                    state: answer.await.map_err(|_| TopicClosed)??,
                });
            }
        }
        Ok(posted)
    }

    /// Copies writes from another topic into this one, signed by the user but with their original timestamps. So a copy
    /// loses against whatever was written here since. A value that has expired becomes a deletion.
    ///
    /// The user vouches only for what they wrote on this device. Anything else is marked as a copy, even if it has
    /// their name, because a thief can sign with that. So is a repair, which may repeat a thief's value.
    pub(crate) async fn copy_entries(
        &self,
        from: TopicId,
        writes: &[SignedEvent],
    ) -> Result<(), PostError> {
        let _one_at_a_time = self.entry_writing.lock().await;
        let now = self.ports.clock.now().unix;
        let ids = writes.iter().map(SignedEvent::id).collect();
        let written_here = self.ports.store.written_here(from, ids).await?;
        let copy = |write: &SignedEvent| {
            let entry = write.entry()?;
            let tag = self.keys.tag();
            let clock = entry.rank.clock;
            let is_copy = entry.is_copy || entry.is_repair || !written_here.contains(&write.id());
            if !entry.is_live(now) {
                return Some(Draft::entry(tag, &entry.key, None, clock, None).copied(is_copy));
            }
            let draft = Draft::entry(
                tag,
                &entry.key,
                entry.value.as_ref(),
                clock,
                entry.expires_at,
            );
            // The devices of this topic have yet to say that they can erase at once.
            let draft = draft.erasing(entry.erasure.and(Some(Erasure::Later)));
            Some(draft.holding(write.files().first()).copied(is_copy))
        };
        let drafts = writes.iter().filter_map(copy).collect();
        self.publish_writes(drafts).await.map(drop)
    }

    /// Deletes the user's values that have expired by both this machine's time and a member's. Returns whether there
    /// were any.
    ///
    /// Members always keep and sync the winning write of a key, so an expired value can only be dropped after it has
    /// lost to another write. Its deletion gets a timestamp just one tick greater, so that it does not replace anything
    /// that was written since. The deletion repeats the value's expiry time, which distinguishes it from one that a
    /// user asked for.
    pub(super) async fn delete_expired(&self) -> Result<bool, PostError> {
        let mut has_deleted = false;
        loop {
            let _one_at_a_time = self.entry_writing.lock().await;
            let Some(at) = self.snapshot(false).await?.confirmed_time else {
                return Ok(has_deleted);
            };
            let author = self.ports.identity.author();
            let limit = COMMIT_WRITES_MAX as u32;
            let store = &self.ports.store;
            let expired = store
                .expired_entries(self.keys.id, author, at, limit)
                .await?;
            let delete = |write: &SignedEvent| {
                let entry = write.entry()?;
                let clock = Hlc::after(entry.rank.clock, UnixMs(0));
                let tag = self.keys.tag();
                let draft = Draft::entry(tag, &entry.key, None, clock, entry.expires_at);
                Some(draft.marked_like(&entry))
            };
            let drafts: Vec<Draft> = expired.iter().filter_map(delete).collect();
            let deleted = self.publish_writes(drafts).await?.len();
            has_deleted |= deleted > 0;
            if deleted < COMMIT_WRITES_MAX {
                return Ok(has_deleted);
            }
        }
    }

    /// Writes again, with the present time, the user's entries that a wrong clock has dated in the future. Members
    /// refuse those now, and would accept them later in place of newer values.
    pub(super) async fn mend_entries(&self) -> Result<(), PostError> {
        let _one_at_a_time = self.entry_writing.lock().await;
        self.mend(self.ports.clock.now().unix).await.map(drop)
    }

    /// Restores a value of the user after it was replaced by a write that is really older, but was dated in the future.
    ///
    /// This device first saw that future-dated write, `id`, at the time `since`. It refused it then, and has accepted
    /// it now that its time has come. A value or a deletion that was written after `since` is really the newer one, and
    /// is written again. One from before `since` stays replaced.
    ///
    /// A device restores only what it wrote itself. So only one of the user's devices does it. And since a thief who
    /// has one of them can sign in the user's name, this also keeps the others from repeating his writes.
    pub(super) async fn uphold_entry(
        &self,
        key: EntryKey,
        id: EventId,
        since: UnixMs,
    ) -> Result<(), PostError> {
        let _one_at_a_time = self.entry_writing.lock().await;
        let members = self.mend(self.ports.clock.now().unix).await?;
        let store = &self.ports.store;
        let written_here = store.own_writes(self.keys.id, vec![key.clone()]).await?;
        // Read the key's two highest writes. Go on only if the winner is the future-dated write, and the one that it
        // replaced was written on this device after `since`.
        let writes = store.entry_writes(self.keys.id, key, 2).await?;
        let [early, own] = writes.as_slice() else {
            return Ok(());
        };
        let (Some(early), Some(value)) = (early.event.entry(), own.event.entry()) else {
            return Ok(());
        };
        let is_own = written_here.contains(&own.event);
        if early.rank.id != id || !is_own || value.rank.clock.at() < since {
            return Ok(());
        }
        let clock = Hlc::after(early.rank.clock, members.present);
        let tag = self.keys.tag();
        let expires_at = value.expires_at;
        let draft = Draft::entry(tag, &value.key, value.value.as_ref(), clock, expires_at);
        let draft = draft.holding(own.event.files().first());
        let draft = draft.erasing(value.erasure);
        self.publish(draft.marked_like(&value)).await.map(drop)
    }

    /// Removes from the store the user's writes that members would refuse as future-dated. Those that were still the
    /// values of their keys are written again with the present time. Returns which timestamps the members accept.
    async fn mend(&self, now: UnixMs) -> Result<Members, PostError> {
        let snapshot = self.snapshot(false).await?;
        let view = self.clock_view(&snapshot);
        let present = view.present(now);
        let members = Members {
            // Use the members' time if this machine's clock is ahead of it. Never use it to date a write later than the
            // local time, because the members may be wrong.
            present: present.min(now),
            latest: (view.members > 0 || self.judge_clock() == ClockVerdict::Confirmed)
                .then(|| UnixMs(present.0.saturating_add(EVENT_FUTURE_MS_MAX))),
        };
        let store = &self.ports.store;
        let topic = self.keys.id;
        let Some(latest) = members.latest else {
            return Ok(members);
        };
        if !members.refuse(store.entry_clock(topic).await?) {
            return Ok(members);
        }
        let withdrawn = store.withdraw_entries(topic, latest).await?;
        if withdrawn.is_empty() {
            return Ok(members);
        }
        let ids = withdrawn.iter().map(|(event, _)| event.id()).collect();
        let told = self.commands.send(Command::Withdrawn(ids)).await;
        told.map_err(|_| TopicClosed)?;
        let seen = store.entry_clock(topic).await?;
        let mut clock = if members.refuse(seen) {
            Hlc::default()
        } else {
            seen
        };
        // Write them again from the oldest to the newest, so that they keep their order.
        for (event, _) in withdrawn.iter().rev().filter(|(_, is_wanted)| *is_wanted) {
            let Some(entry) = event.entry() else { continue };
            clock = Hlc::after(clock, members.present);
            // Move the expiry back by as much as the timestamp, so that the value keeps its lifetime.
            let early_ms = entry.rank.clock.ms.saturating_sub(clock.ms);
            let expires_at = entry.expires_at;
            let expires_at = expires_at.map(|at| UnixMs(at.0.saturating_sub(early_ms)));
            let tag = self.keys.tag();
            let value = entry.value.as_ref();
            let draft = Draft::entry(tag, &entry.key, value, clock, expires_at);
            let draft = draft.holding(event.files().first()).erasing(entry.erasure);
            self.publish(draft.marked_like(&entry)).await?;
        }
        Ok(members)
    }
}

/// The range of timestamps that the members accept in a write.
struct Members {
    /// The time to give a new write.
    present: UnixMs,
    /// The latest time that the members accept. `None` if no member has reported its time, and no second clock
    /// has confirmed ours.
    latest: Option<UnixMs>,
}

impl Members {
    /// Whether the members would refuse a write with this timestamp as future-dated.
    fn refuse(&self, clock: Hlc) -> bool {
        self.latest.is_some_and(|latest| clock.at() > latest)
    }
}

/// Whether the condition of a change holds.
fn check(change: &EntryWrite, current: &[StoredEntry], now: UnixMs) -> Result<(), PostError> {
    let Some(condition) = &change.only_if else {
        return Ok(());
    };
    let entries = current.iter().filter_map(|stored| stored.event.entry());
    let current = entries
        .filter(|entry| entry.key == change.key && entry.is_live(now))
        .map(|entry| entry.rank.id)
        .next();
    let holds = match (condition, current) {
        (Condition::Absent, current) => current.is_none(),
        (Condition::Present, current) => current.is_some(),
        (Condition::Revision(meant), Some(current)) => meant.ids().contains(&current),
        (Condition::Revision(_), None) => false,
    };
    let key = || change.key.clone();
    match (holds, condition) {
        (true, _) => Ok(()),
        (false, Condition::Present) => Err(PostError::NoEntry(key())),
        (false, _) => Err(PostError::Changed(key(), current)),
    }
}
