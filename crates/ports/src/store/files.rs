//! The index of files: which events name them, and what this device has of each.

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventOrder, FileId, PeerId, SignedEvent, TopicId, UnixMs,
    file::{FileHash, PieceSet},
};

use super::StoreError;

/// The most holders that are remembered for one file.
pub const HOLDERS_MAX: usize = 128;

/// The index. The uses follow from the events: [`EventLog::commit`](super::EventLog::commit) and whatever
/// removes an event change them in the same transaction. An event that was deleted, has expired or was
/// set aside names no file. A write to an entry is the exception: it names its file for as long as small values can be
/// read back ([`LOST_KEPT_MS`](kukuri_domain::entry::LOST_KEPT_MS)) after it has expired, or after the last deletion of
/// its key. That deletion counts from its arrival at the earliest, since its author chooses its date.
/// Muting changes nothing here.
/// The events of a chosen circle topic ([`crate::circles`]) name files of its plain topic.
#[async_trait]
pub trait FileIndex: Send + Sync {
    /// The uses that match a query.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn file_uses(&self, query: FileUseQuery) -> Result<Vec<FileUse>, StoreError>;

    /// The events that set or remove a photo ([`SignedEvent::photo_of`]) and are not deleted, in all
    /// topics. Of each author, topic and kind of photo only the latest.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn photo_events(&self) -> Result<Vec<(TopicId, SignedEvent)>, StoreError>;

    /// The records of those keys that have one, in any order.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn file_records(&self, keys: Vec<FileKey>) -> Result<Vec<FileRecord>, StoreError>;

    /// The records of the files with this hash in all topics, or with `None` all records, in any order.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn all_file_records(&self, hash: Option<FileHash>)
    -> Result<Vec<FileRecord>, StoreError>;

    /// The records of one topic, in any order.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn file_records_in(&self, topic: TopicId) -> Result<Vec<FileRecord>, StoreError>;

    /// The records whose file no event of their topic names, in any order. A post in an earlier founder's circle, or
    /// one that has moved aside, counts here until its author deletes it: it may return, and be the last copy.
    ///
    /// A whole file also stays until its post is [erased](crate::Erasing), if that has expired, or another device has
    /// deleted it in a private topic. The clock may be wrong, or the device stolen.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn unused_file_records(&self) -> Result<Vec<FileRecord>, StoreError>;

    /// Applies the changes in order ([`FileRecord::changed`]), in one transaction that survives a power cut.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    async fn change_files(&self, changes: Vec<(FileKey, FileChange)>) -> Result<(), StoreError>;

    /// The forgotten files among these, or with `None` all; the last forgotten first.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn forgotten_files(
        &self,
        among: Option<Vec<FileHash>>,
    ) -> Result<Vec<ForgottenFile>, StoreError>;

    /// Adds files to the forgotten ones. One that is among them stays as it is.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    async fn forget_files(&self, files: Vec<ForgottenFile>) -> Result<(), StoreError>;

    /// Removes a file from the forgotten ones. Returns whether it was among them.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn unforget_file(&self, hash: FileHash) -> Result<bool, StoreError>;
}

/// A file in a topic. A file that was fetched for one topic counts as absent in all others.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FileKey {
    /// The topic.
    pub topic: TopicId,
    /// The file.
    pub file: FileId,
}

/// One of the [`SignedEvent::files`] of a stored event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FileUse {
    /// A positive number that is greater than that of every use stored before.
    pub sequence: u64,
    /// The file, and the event's topic.
    pub key: FileKey,
    /// The event.
    pub event: EventOrder,
    /// Its author.
    pub author: AuthorId,
    /// What kind of event it is.
    pub by: UsedBy,
    /// Whether it is a write to an entry that has lost to another value or to a deletion, or has expired.
    pub is_overwritten: bool,
    /// Whether it is the latest of its key's overwritten writes that name a file, and has not expired.
    pub is_last_overwritten: bool,
    /// Whether it is a post that will expire. Backups leave those out.
    pub is_disappearing: bool,
}

/// What kind of event names a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UsedBy {
    /// A post.
    Post,
    /// A write to an entry.
    Entry,
    /// The photo of a person or a topic.
    Photo,
}

impl UsedBy {
    /// The kind of an event that names files.
    pub fn of(event: &SignedEvent) -> Self {
        match event.photo_of() {
            Some(_) => Self::Photo,
            None if kukuri_domain::event::is_post(event.kind()) => Self::Post,
            None => Self::Entry,
        }
    }
}

/// Which uses are read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileUseQuery {
    /// Up to `limit` uses with a greater sequence number, in all topics, by that number.
    After {
        /// Only uses with a greater sequence number are returned.
        sequence: u64,
        /// The most uses to return.
        limit: u32,
    },
    /// The uses of one file in one topic, oldest event first.
    Of(FileKey),
    /// The uses in one topic, by their sequence numbers.
    In(TopicId),
    /// The uses by one author in all topics, in any order.
    By(AuthorId),
    /// All uses by the newest `limit` posts with files before a position, newest first.
    Posts {
        /// The topic.
        topic: TopicId,
        /// Only posts before this position.
        before: Option<EventOrder>,
        /// The most posts to include.
        limit: u32,
    },
}

impl FileUseQuery {
    /// All uses in all topics.
    pub const ALL: Self = Self::After {
        sequence: 0,
        limit: u32::MAX,
    };
}

/// The state of a file in a topic, on this device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileRecord {
    /// The file and its topic.
    pub key: FileKey,
    /// The state of its download.
    pub status: FileStatus,
    /// The pieces that are on the disk: all if it is whole.
    pub pieces: PieceSet,
    /// Whether the user has posted it, from any of their devices.
    pub is_own: bool,
    /// Whether the user has chosen to keep it when other files are evicted.
    pub is_kept: bool,
    /// Whether it was fetched automatically in a public topic and the user has not opened it yet.
    /// It is neither decoded nor shown.
    pub is_hidden: bool,
    /// When the user last requested or viewed it. For a file that was fetched automatically, the
    /// time of its event.
    pub used_at: UnixMs,
    /// When it was first noticed that no event names it.
    pub unused_since: Option<UnixMs>,
    /// The other endpoints that have reported having the complete file, in the order of their
    /// reports.
    pub holders: Vec<PeerId>,
}

/// The state of a file's download.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileStatus {
    /// It is to be fetched, also after a restart.
    Wanted,
    /// The user stopped the fetch. Its pieces stay.
    Stopped,
    /// It is here.
    Whole,
    /// It was removed to make room, and is fetched again only on demand.
    Evicted,
}

/// A change of a [`FileRecord`]. Only `Want`, `WantHidden` and `Complete` create a missing record.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FileChange {
    /// Fetch it, unless it is whole. It is hidden no longer.
    Want(UnixMs),
    /// Fetch it, and hide it. Changes no record that exists.
    WantHidden(UnixMs),
    /// It is hidden no longer.
    Unhide,
    /// These pieces are on the disk. Changes only a record that is wanted or stopped.
    Progress(PieceSet),
    /// It is whole.
    Complete {
        /// The time of completion.
        at: UnixMs,
        /// Whether it is posted from this device.
        is_own: bool,
    },
    /// Stop fetching it.
    Stop,
    /// Its bytes were removed to make room.
    Evict,
    /// Its bytes are missing or damaged. An own or kept file becomes wanted again, and any other
    /// loses its record.
    Lose,
    /// Remove the record.
    Remove,
    /// An event of the user names it.
    Own,
    /// Set whether it is kept.
    Keep(bool),
    /// Somebody looked at it.
    Use(UnixMs),
    /// Set since when no event names it.
    Unused(Option<UnixMs>),
    /// This endpoint has all of it. Beyond [`HOLDERS_MAX`] it changes nothing.
    Holder(PeerId),
    /// This endpoint no longer has it.
    Dropped(PeerId),
}

impl FileChange {
    /// Returns whether the change must survive a power cut. If any other change is lost, the next
    /// start reconciles the records with the files, and at worst a file is fetched again.
    pub fn is_promised(&self) -> bool {
        matches!(
            self,
            Self::Complete { is_own: true, .. } | Self::Keep(_) | Self::Stop
        )
    }
}

impl FileRecord {
    /// The record of `key` after a change.
    pub fn changed(record: Option<Self>, key: FileKey, change: &FileChange) -> Option<Self> {
        use FileStatus::{Evicted, Stopped, Wanted, Whole};

        let mut record = match (record, change) {
            (Some(record), _) => record,
            (None, FileChange::Want(at) | FileChange::Complete { at, .. }) => {
                Self::wanted(key, *at)
            }
            (None, FileChange::WantHidden(at)) => Self {
                is_hidden: true,
                ..Self::wanted(key, *at)
            },
            (None, _) => return None,
        };
        match (change, record.status) {
            (FileChange::Want(_), Whole) | (FileChange::Unhide, _) => record.is_hidden = false,
            (FileChange::Want(at), _) => {
                (record.status, record.used_at, record.is_hidden) = (Wanted, *at, false);
            }
            (FileChange::Progress(pieces), Wanted | Stopped) => record.pieces = pieces.clone(),
            (FileChange::Complete { at, is_own }, _) => {
                (record.status, record.pieces) = (Whole, PieceSet::full(key.file));
                record.unused_since = None;
                if *is_own {
                    (record.used_at, record.is_own, record.is_hidden) = (*at, true, false);
                }
            }
            (FileChange::Own, _) => (record.is_own, record.is_hidden) = (true, false),
            (FileChange::Stop, Wanted) => record.status = Stopped,
            (FileChange::WantHidden(_) | FileChange::Progress(_) | FileChange::Stop, _) => {}
            (FileChange::Evict, _) => {
                (record.status, record.pieces) = (Evicted, PieceSet::empty(key.file))
            }
            (FileChange::Lose, _) if record.is_own || record.is_kept => {
                (record.status, record.pieces) = (Wanted, PieceSet::empty(key.file));
            }
            (FileChange::Lose | FileChange::Remove, _) => return None,
            (FileChange::Keep(is_kept), _) => record.is_kept = *is_kept,
            (FileChange::Use(at), _) => record.used_at = *at,
            (FileChange::Unused(since), _) => record.unused_since = *since,
            (FileChange::Holder(peer), _) => {
                if record.holders.len() < HOLDERS_MAX && !record.holders.contains(peer) {
                    record.holders.push(*peer);
                }
            }
            (FileChange::Dropped(peer), _) => record.holders.retain(|holder| holder != peer),
        }
        Some(record)
    }

    /// Whether it is here.
    pub fn is_whole(&self) -> bool {
        self.status == FileStatus::Whole
    }

    fn wanted(key: FileKey, at: UnixMs) -> Self {
        Self {
            key,
            status: FileStatus::Wanted,
            pieces: PieceSet::empty(key.file),
            is_own: false,
            is_kept: false,
            is_hidden: false,
            used_at: at,
            unused_since: None,
            holders: Vec::new(),
        }
    }
}

/// A file that is never fetched, shown or served, whoever posts it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ForgottenFile {
    /// The file. Only its hash is compared.
    pub file: FileId,
    /// The file's name.
    pub name: String,
    /// When it was forgotten.
    pub at: UnixMs,
}
