//! Erasing what was deleted, has expired or was replaced.

use std::collections::BTreeSet;

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventId, SignedEvent, TopicId, UnixMs, VerifiedEvent,
    event::{ERASABLE_KINDS, INVITATION_KIND, is_post},
};

use super::{FileKey, StoreError};
use crate::sync_set::LEFT_REMEMBERED_MS;

/// The time from the end of an event to its erasing, in milliseconds. By then no member compares a set that has it.
pub const ERASED_AFTER_MS: u64 = LEFT_REMEMBERED_MS;

/// The least time that a deleted event waits in the queue, in milliseconds. A node that comes online may get a thief's
/// old deletion a moment before the report of the theft.
pub const QUEUED_MS_LEAST: u64 = 60_000;

/// Erases events of the [`ERASABLE_KINDS`] and writes to entries, so that the store's files no longer hold their words. A
/// store erases nothing by itself: only the node knows of thefts, and of other clocks.
///
/// A commit *queues* an event when the topic holds both it and its author's deletion, unless the deletion is the older.
/// It queues a write that has lost when the topic holds one that [erases](kukuri_domain::entry::Entry::erases) it.
#[async_trait]
pub trait Erasing: Send + Sync {
    /// Erases a short batch of the events that ended at least [`ERASED_AFTER_MS`] ago. Writes nothing if there are none.
    ///
    /// - An expired event is removed, if it ended that long before `agreed_now` too: the present by a second clock.
    /// - A queued event is replaced by its [erased form](SignedEvent::erased), if it has ended in all topics that hold
    ///   it. It is never live again, and a commit to these topics does not bring it back. A commit to a further topic
    ///   does, because that topic's sync set needs it.
    /// - A queued write is then no write to its key any more. If it was queued over ten minutes before its end, it must
    ///   have ended by `agreed_now` too.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    async fn erase_ended(&self, agreed_now: Option<UnixMs>) -> Result<Erased, StoreError>;

    /// Removes the writes to the keys with this prefix that have lost their key, and leave the sync set by `until`.
    ///
    /// # Errors
    /// [`StoreError`]; then some may be left.
    async fn erase_replaced(
        &self,
        topic: TopicId,
        prefix: &str,
        until: UnixMs,
    ) -> Result<(), StoreError>;

    /// The authors of the queued events, each with the topic. Deletions that were written here do not count.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn list_deleters(&self) -> Result<BTreeSet<(TopicId, AuthorId)>, StoreError>;

    /// Takes the events of one of the [deleters](Self::list_deleters) out of the queue. They stay hidden, with their
    /// text and files, until another deletion names them. The store records that it has [spared](Self::list_spared) them.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    async fn cancel_erasing(&self, topic: TopicId, author: AuthorId) -> Result<(), StoreError>;

    /// Those of `ids` that [`cancel_erasing`](Self::cancel_erasing) has spared, and that were not queued again.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn list_spared(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<BTreeSet<EventId>, StoreError>;

    /// The edits by `author` that no deletion names, although their post is queued or erased.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn list_stray_edits(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Vec<EventId>, StoreError>;
}

/// The outcome of a batch.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Erased {
    /// The topics that held its events. Empty if nothing was due.
    pub topics: BTreeSet<TopicId>,
    /// The files that they named.
    pub files: BTreeSet<FileKey>,
    /// The deleted posts among them, as they were before.
    pub deleted_posts: Vec<SignedEvent>,
}

impl Erased {
    /// Adds a deleted event as it was before.
    pub fn add_deleted(&mut self, topic: TopicId, event: &SignedEvent) {
        self.add(topic, event);
        self.deleted_posts
            .extend(is_post(event.kind()).then(|| event.clone()));
    }

    /// Adds a removed event.
    pub fn add(&mut self, topic: TopicId, event: &SignedEvent) {
        self.topics.insert(topic);
        let files = event.files().into_iter().map(|file| file.id);
        self.files.extend(files.map(|file| FileKey { topic, file }));
    }
}

/// Returns the time by which an event must have ended in order to be erased at `now`.
pub fn erasable_until(now: UnixMs) -> UnixMs {
    UnixMs(now.0.saturating_sub(ERASED_AFTER_MS))
}

/// Returns whether an event expired so long ago that it may have been erased. A store refuses such
/// an event from a peer.
///
/// A sealed invitation is an exception, which the store accepts and erases again. Its parcel
/// outlives it, and a parcel gets a receipt only as a whole.
pub fn is_long_expired(event: &VerifiedEvent, now: UnixMs) -> bool {
    ERASABLE_KINDS.contains(&event.kind())
        && event.kind() != INVITATION_KIND
        && event.has_expired(erasable_until(now))
}
