//! The user's preferences: read marks, bookmarks and muted authors.

use std::collections::BTreeMap;

use async_trait::async_trait;
use kukuri_domain::{AuthorId, DeviceId, EventId, EventOrder, TopicId, TopicName, UnixMs};

use super::{Reading, StoreError, StoredPost};

/// The latest [`Reading`] of each device in each topic. This device's own has no id.
pub type Readings = BTreeMap<(TopicId, Option<DeviceId>), Reading>;

/// The user's choices about what they read. None of them is an event of the topic, and each takes
/// effect in the [`Timeline`](super::Timeline) at once.
///
/// A post is unread if it lies after the topic's read mark, or is *late*: it arrived behind the mark, and was
/// not cleared since. These posts never become late:
/// - those of the [user](super::EventLog::set_user) and of muted authors
/// - those that a device lists in its [`Reading`]
/// - *history*, which was written before this device joined the topic, or before its
///   [history ends](Self::end_history). A circle topic also has the history of its plain topic.
///
/// The mark moves back only from own posts that are dated ahead, which makes nothing unread.
#[async_trait]
pub trait PreferenceStore: Send + Sync {
    /// Moves the read mark forward to `up_to`, and clears the late posts up to there: those among `seen`, or
    /// all without it. Records what was read in this device's [`Reading`], also the newest history
    /// behind the mark: on another device that may be late.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn mark_read(
        &self,
        topic: TopicId,
        up_to: EventOrder,
        seen: Option<Vec<EventId>>,
    ) -> Result<(), StoreError>;

    /// Takes over what another device has read. A post that the mark passes becomes late unless a device has read
    /// it. The reading is stored if its `device` is known.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn merge_reading(
        &self,
        topic: TopicId,
        device: Option<DeviceId>,
        reading: Reading,
    ) -> Result<(), StoreError>;

    /// All stored readings.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn readings(&self) -> Result<Readings, StoreError>;

    /// From now on, treats arriving posts that were written before `at` as history. The end of a
    /// topic's history never moves back, and is ignored while it lies in the future.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn end_history(&self, topic: TopicId, at: UnixMs) -> Result<(), StoreError>;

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
    async fn set_bookmark(&self, record: BookmarkRecord) -> Result<bool, StoreError>;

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
    pub record: BookmarkRecord,
    /// The post; `None` while the topic does not hold it.
    pub post: Option<StoredPost>,
}
