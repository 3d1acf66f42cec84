//! The user's preferences: read marks, bookmarks and muted authors.

use async_trait::async_trait;
use kukuri_domain::{AuthorId, EventId, EventOrder, TopicId, TopicName, UnixMs};

use super::{StoreError, StoredPost};

/// The user's choices about what they read. None of them is an event of the topic, and each takes
/// effect in the [`Timeline`](super::Timeline) at once.
#[async_trait]
pub trait PreferenceStore: Send + Sync {
    /// Marks everything up to and including `up_to` as read. The mark never moves back.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn mark_read(&self, topic: TopicId, up_to: EventOrder) -> Result<(), StoreError>;

    /// Each topic's read mark, in any order. Omits topics that were never read.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn read_marks(&self) -> Result<Vec<(TopicId, EventOrder)>, StoreError>;

    /// Sets or clears a bookmark. Returns `false` if the stored record about the post wins
    /// ([`BookmarkRecord::replaces`]).
    ///
    /// # Errors
    /// [`StoreError`].
    async fn set_bookmark(&self, note: BookmarkRecord) -> Result<bool, StoreError>;

    /// All bookmark records, cleared ones included, in any order.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn bookmark_records(&self) -> Result<Vec<BookmarkRecord>, StoreError>;

    /// Up to `limit` bookmarks set before `before`, newest first, also in topics that were left.
    /// Omits posts of muted authors.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn bookmarks(
        &self,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<StoredBookmark>, StoreError>;

    /// Hides an author's posts in every topic. Returns `false` if the author was muted already.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn mute(&self, author: AuthorId) -> Result<bool, StoreError>;

    /// Shows an author again. Returns whether it was muted.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn unmute(&self, author: AuthorId) -> Result<bool, StoreError>;

    /// The muted authors, by key.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn muted(&self) -> Result<Vec<AuthorId>, StoreError>;
}

/// The state of one bookmark. A cleared bookmark stays as a tombstone, so that the user's other
/// devices learn of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BookmarkRecord {
    /// The topic of the post.
    pub topic: TopicId,
    /// The topic's name. The topic book forgets it when the topic is left.
    pub name: TopicName,
    /// The post.
    pub post: EventId,
    /// When it was set or cleared.
    pub at: UnixMs,
    /// `false` for a tombstone.
    pub is_kept: bool,
}

impl BookmarkRecord {
    /// Whether it wins over another record about the same post.
    pub fn replaces(&self, other: &Self) -> bool {
        (self.at, self.is_kept) > (other.at, other.is_kept)
    }
}

/// A bookmark with its post.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredBookmark {
    /// The bookmark.
    pub note: BookmarkRecord,
    /// The post; `None` while the topic does not hold it.
    pub post: Option<StoredPost>,
}
