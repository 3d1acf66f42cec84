//! Entries: the key-value state that results from the writes in the log.

use std::collections::BTreeSet;

use async_trait::async_trait;
use kukuri_domain::{AuthorId, EntryKey, Hlc, SignedEvent, TopicId, UnixMs};

use super::{PostState, StoreError};

/// The topic of the entries that only this profile has. It is on no network, and no name or secret leads to its id.
pub const LOCAL_TOPIC: TopicId = TopicId(*b"kukuri: notes of this profile...");

/// The entries of each topic. A write is an event: [`EventLog::commit`](super::EventLog::commit)
/// stores it and updates the entry in one transaction.
#[async_trait]
pub trait EntryStore: Send + Sync {
    /// One page of the entries that have a value now, sorted by the bytes of their keys. Ignores
    /// muting: members must agree on what a key holds.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn entries(
        &self,
        topic: TopicId,
        page: EntryPage,
    ) -> Result<Vec<StoredEntry>, StoreError>;

    /// Like [`entries`](Self::entries), but with the keys whose winning write is a deletion or has
    /// expired.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn winning_writes(
        &self,
        topic: TopicId,
        page: EntryPage,
    ) -> Result<Vec<StoredEntry>, StoreError>;

    /// The winning write of each key, in any order, even if it is a deletion or has expired. Omits
    /// keys that were never written.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn entries_of(
        &self,
        topic: TopicId,
        keys: Vec<EntryKey>,
    ) -> Result<Vec<StoredEntry>, StoreError>;

    /// Every key that was written, also the deleted and expired ones, sorted by their bytes.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn entry_keys(&self, topic: TopicId) -> Result<Vec<EntryKey>, StoreError>;

    /// Up to `limit` writes to a key, by rank: the winning write first.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn entry_writes(
        &self,
        topic: TopicId,
        key: EntryKey,
        limit: u32,
    ) -> Result<Vec<StoredEntry>, StoreError>;

    /// The topics that have any write to this key, winning or not.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn topics_with_key(&self, key: EntryKey) -> Result<BTreeSet<TopicId>, StoreError>;

    /// Returns each author's last `limit` writes to a key, winning or not, in the order of arrival.
    /// No author can push out another's writes, and the writes' own timestamps play no part.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn last_arrived_writes(
        &self,
        topic: TopicId,
        key: EntryKey,
        limit: u32,
    ) -> Result<Vec<StoredEntry>, StoreError>;

    /// For each of the keys, the greatest write that was made on this device, winning or not. It passes over those
    /// that the node [made by itself](kukuri_domain::entry::Entry::is_automatic).
    ///
    /// # Errors
    /// [`StoreError`].
    async fn own_writes(
        &self,
        topic: TopicId,
        keys: Vec<EntryKey>,
    ) -> Result<Vec<SignedEvent>, StoreError>;

    /// The keys whose winning write is by `author` and was stored here at `since` or later, each with that time. They
    /// are sorted by their bytes.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn keys_won_by(
        &self,
        topic: TopicId,
        author: AuthorId,
        since: UnixMs,
    ) -> Result<Vec<(EntryKey, UnixMs)>, StoreError>;

    /// Up to `limit` winning writes of an author whose values have expired by `at`, sorted by key.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn expired_entries(
        &self,
        topic: TopicId,
        author: AuthorId,
        at: UnixMs,
        limit: u32,
    ) -> Result<Vec<SignedEvent>, StoreError>;

    /// The greatest clock of all writes to entries of the topic.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn entry_clock(&self, topic: TopicId) -> Result<Hlc, StoreError>;

    /// Removes the own writes whose clocks are after `after` and that no peer holds. Returns them,
    /// greatest clock first, each with whether to write it again: it was winning, and no other write
    /// to its key arrived after it.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn withdraw_entries(
        &self,
        topic: TopicId,
        after: UnixMs,
    ) -> Result<Vec<(SignedEvent, bool)>, StoreError>;
}

/// A write to an entry, with its delivery state and its author's name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredEntry {
    /// The event; [`SignedEvent::entry`] returns the write.
    pub event: SignedEvent,
    /// When it was stored here.
    pub received_at: UnixMs,
    /// Delivery state; zero for other people's writes.
    pub state: PostState,
    /// The author's name, if known.
    pub name: Option<String>,
}

/// The selection of one page of entries.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EntryPage {
    /// Only keys with this prefix.
    pub prefix: String,
    /// Only those after this key.
    pub after: Option<EntryKey>,
    /// At most this many.
    pub limit: u32,
}
