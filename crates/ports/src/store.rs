//! The store of events, as six ports: the log, the timeline, entries, files, preferences and erasing.
//!
//! One adapter implements all six, because a commit to the log updates the timeline and the entries
//! in the same transaction. Code that needs one concern takes only that trait.

pub mod draft_keys;
mod entries;
mod erasing;
mod files;
mod limits;
mod log;
mod preferences;
mod reading;
mod timeline;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::Source;

pub use entries::{EntryPage, EntryStore, LOCAL_TOPIC, StoredEntry};
pub use erasing::{
    ERASED_AFTER_MS, Erased, Erasing, QUEUED_MS_LEAST, erasable_until, is_long_expired,
};
pub use files::{
    FileChange, FileIndex, FileKey, FileRecord, FileStatus, FileUse, FileUseQuery, ForgottenFile,
    HOLDERS_MAX, UsedBy,
};
pub use limits::Limits;
pub use log::{
    AuthorBehind, COMPLETE_SHOWN_MAX, Commit, EventLog, Origin, OwnEvents, PostState,
    RECEIVED_SEARCHED_MAX, Receipt, ReconcileError, StoredEvent, horizon_max, kept_bytes,
    spared_authors,
};
pub use preferences::{BookmarkRecord, PreferenceStore, Readings, StoredBookmark};
pub use reading::{LISTED_POSTS_MAX, LISTED_POSTS_MIN, Reading};
pub use timeline::{
    ARRIVALS_PER_MS, COPY_AFTER_MS, DATED_AHEAD_COUNTED_MAX, DELETED_SHOWN_MS, EDITS_DELETED_MAX,
    Edited, ExpiringPost, InboxItem, InboxReason, LastReply, Page, REACTIONS_COUNTED_MAX,
    REACTORS_NAMED_MAX, REPLIES_COUNTED_MAX, ReactionCount, ReplySummary, SearchHit,
    StoredArrivals, StoredPost, StoredProfile, StoredQuote, Timeline, TopicSummary, Writer,
    next_arrival,
};

/// A whole store.
#[async_trait]
pub trait EventStore:
    EventLog + Timeline + EntryStore + FileIndex + PreferenceStore + Erasing
{
    /// Writes what is buffered and closes; later calls return [`StoreError::Closed`].
    ///
    /// # Errors
    /// [`StoreError`].
    async fn close(&self) -> Result<(), StoreError>;
}

/// An error of the store. A failed write has changed nothing.
#[derive(Debug, Error)]
pub enum StoreError {
    /// The disk is full or a quota is reached.
    #[error("the disk is full")]
    DiskFull(#[source] Source),
    /// The file or its folder cannot be written.
    #[error("the database cannot be written")]
    ReadOnly(#[source] Source),
    /// The file is no database, or a damaged one. It was left as it is.
    #[error("the database is damaged")]
    Corrupt(#[source] Source),
    /// A newer program made the file.
    #[error("the database has schema {found}, this program knows up to {known}")]
    NewerSchema {
        /// Schema of the file.
        found: i64,
        /// Greatest schema that this program knows.
        known: i64,
    },
    /// An older program made the file, and it was opened for reading only. Opening it for
    /// writing brings it up to date.
    #[error("the database has schema {found}, this program reads {known}")]
    OlderSchema {
        /// Schema of the file.
        found: i64,
        /// The schema that this program reads.
        known: i64,
    },
    /// The topic refuses other people's events until its horizon has moved
    /// ([`Limits::is_flooded`]).
    #[error("the topic is flooded")]
    Flooded,
    /// The store was closed.
    #[error("the database is closed")]
    Closed,
    /// Anything else.
    #[error("the database failed")]
    Other(#[source] Source),
}

/// What keeps a store from taking events, as far as a person can mend it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum StoreTrouble {
    /// [`StoreError::DiskFull`].
    DiskFull,
    /// Less than `storage.disk_free_min` is free. Public topics and very large private ones stop at that.
    DiskLow,
    /// [`StoreError::ReadOnly`].
    ReadOnly,
    /// Anything else; the log says more.
    Database,
}

impl From<&StoreError> for StoreTrouble {
    fn from(error: &StoreError) -> Self {
        match error {
            StoreError::DiskFull(_) => Self::DiskFull,
            StoreError::ReadOnly(_) => Self::ReadOnly,
            _ => Self::Database,
        }
    }
}
