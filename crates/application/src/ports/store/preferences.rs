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
    /// ([`BookmarkNote::replaces`]).
    ///
    /// # Errors
    /// [`StoreError`].
    async fn note_bookmark(&self, note: BookmarkNote) -> Result<bool, StoreError>;

    /// All bookmark records, cleared ones included, in any order.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn bookmark_notes(&self) -> Result<Vec<BookmarkNote>, StoreError>;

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

/// Whether a reader keeps a post. One who no longer does leaves such a note, too, so that their other
/// devices hear of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BookmarkNote {
    /// In which topic.
    pub topic: TopicId,
    /// The topic's name. The topic book forgets it when the topic is left.
    pub name: TopicName,
    /// Which post.
    pub post: EventId,
    /// Since when.
    pub at: UnixMs,
    /// Whether the reader keeps it.
    pub is_kept: bool,
}

impl BookmarkNote {
    /// Whether it counts in place of another note about the same post.
    pub fn replaces(&self, other: &Self) -> bool {
        (self.at, self.is_kept) > (other.at, other.is_kept)
    }
}

/// A bookmark with its post.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredBookmark {
    /// Which post, and since when it is kept.
    pub note: BookmarkNote,
    /// The post; `None` while the topic does not hold it.
    pub post: Option<StoredPost>,
}
