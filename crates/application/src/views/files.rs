//! The views of files: the attachments of posts and entries, how much of each is on this device, and the disk space.
//!
//! A post only names its files. The node fetches their bytes from members in pieces, and evicts them when the space for
//! files, the *ceiling*, is used up. A file that the user *keeps* is never evicted, and one that they *forget* is never
//! fetched again.

use data_encoding::BASE64;
use kukuri_domain::{
    Attachment, AuthorId, EventId, FileId, SignedEvent, TopicId, UnixMs, file::MediaKind,
};
use serde::{Deserialize, Serialize};

use super::{AuthorView, json};
use crate::{
    catalogue::{findings::Finding, size::size_text},
    ports::{Cleaning, FileKey, FileRecord, FileStatus, NoPicture},
};

/// A file of a post or of an entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FileView {
    /// Its number in the post, from 1.
    pub n: usize,
    /// Its hash and size.
    pub id: FileId,
    /// The URL that refers to it in the event's text. A front end shows the file in its place.
    pub url: String,
    /// A name that is safe to show and to save under.
    pub name: String,
    /// The MIME type that its author claims.
    #[serde(rename = "type")]
    pub mime: String,
    /// What it claims to be.
    pub kind: MediaKind,
    /// In bytes.
    pub size: u64,
    /// The width that the author claims for a picture.
    pub width: Option<u32>,
    /// The height that the author claims for a picture.
    pub height: Option<u32>,
    /// A blurred placeholder for a picture, in the `blurhash` format. The author wrote it, so it may be malformed.
    pub blurhash: Option<String>,
    /// The author's description.
    pub alt: Option<String>,
    /// The length that the author claims for a video or for sound.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub duration_ms: Option<u32>,
    /// The loudness over time, from 0 to 100. Only a voice message has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub waveform: Option<Vec<u8>>,
    /// For a video, the number `n` of the file in the same post that is its preview picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub poster: Option<usize>,
    /// The id of an event with a small copy of this picture, to show while the file is not here. A subscription's
    /// `post` event never has this field.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub small_copy: Option<EventId>,
    /// How much of it this device has. In a subscription's `post` or `entry` event, the state is always `absent`.
    #[serde(flatten)]
    pub availability: Availability,
}

impl FileView {
    /// The files that an event names, each with the state `Absent`.
    pub fn all_of(event: &SignedEvent) -> Vec<Self> {
        let files = event.files();
        (1..)
            .zip(&files)
            .map(|(n, file)| Self::absent(n, file.clone(), &files))
            .collect()
    }

    /// Whether it is only the preview picture of a video among these files of its post.
    pub fn is_poster(&self, files: &[Self]) -> bool {
        files.iter().any(|file| file.poster == Some(self.n))
    }

    fn absent(n: usize, file: Attachment, all: &[Attachment]) -> Self {
        let poster = all.iter().position(|other| {
            (file.kind(), other.kind()) == (MediaKind::Video, MediaKind::Picture)
                && file.poster.as_ref() == Some(&other.url)
        });
        let (width, height) = file.dimensions.unzip();
        Self {
            n,
            id: file.id,
            kind: file.kind(),
            size: file.id.size(),
            url: file.url,
            name: file.name,
            mime: file.mime,
            width,
            height,
            blurhash: file.blurhash,
            alt: file.alt,
            duration_ms: file.duration_ms,
            waveform: Some(file.waveform).filter(|bars| !bars.is_empty()),
            poster: poster.map(|index| index + 1),
            small_copy: None,
            availability: Availability::default(),
        }
    }
}

/// What this device has of a file.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Availability {
    /// Whether it is here, and if not, why.
    pub state: FileState,
    /// The bytes that are here.
    pub have: u64,
    /// Whether it is being downloaded, or is queued for that.
    pub is_wanted: bool,
    /// From how many members pieces come at the moment.
    pub providers: usize,
    /// How many other devices have said that they have it.
    pub held_by: usize,
    /// Since when the claim of one of those devices is out of date. Devices repeat that they still have a file, and
    /// this is `None` if all have done so within ten minutes.
    #[serde(default, with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub unconfirmed_since: Option<UnixMs>,
    /// Whether the user keeps it, so that it is never evicted.
    pub is_kept: bool,
    /// Whether it was fetched in a public topic without the user asking. It is then not shown until the user asks for
    /// it (`file.fetch`), or until it comes onto the screen (`file.look`) and its author is not a stranger.
    pub is_hidden: bool,
}

impl Availability {
    /// Whether the file is here, or is queued for download and nothing blocks that.
    pub(crate) fn is_here_or_coming(&self) -> bool {
        match self.state {
            FileState::Here => true,
            FileState::Absent | FileState::Partly => self.is_wanted,
            _ => false,
        }
    }
}

impl From<&FileRecord> for Availability {
    fn from(record: &FileRecord) -> Self {
        Self {
            state: match record.status {
                FileStatus::Whole => FileState::Here,
                FileStatus::Evicted => FileState::Evicted,
                FileStatus::Wanted | FileStatus::Stopped if record.pieces.is_empty() => {
                    FileState::Absent
                }
                FileStatus::Wanted | FileStatus::Stopped => FileState::Partly,
            },
            have: record.pieces.bytes(),
            is_wanted: record.status == FileStatus::Wanted,
            providers: 0,
            held_by: record.holders.len(),
            unconfirmed_since: None,
            is_kept: record.is_kept,
            is_hidden: record.is_hidden,
        }
    }
}

/// Whether a file is here, and if not, why.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum FileState {
    /// All of it is here.
    Here,
    /// Some of it is here.
    Partly,
    /// Nobody who is online has the rest. The node fetches it when somebody is.
    Nobody,
    /// It is too large for a relay, and there is no direct path to those who have it. The node keeps trying.
    Relayed,
    /// The ceiling is reached, or the disk is full. The node fetches it when there is space again.
    NoRoom,
    /// Storing it failed for another reason, which the node's log file names. The node tries again.
    NotStored,
    /// It was removed to make room, and can be fetched again.
    Evicted,
    /// The user has removed it, and it is never fetched again.
    Forgotten,
    /// Nothing of it is here.
    #[default]
    #[serde(other)]
    Absent,
}

/// A file and what this device has of it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FileProgress {
    /// The id of the file.
    pub id: FileId,
    /// What is here.
    #[serde(flatten)]
    pub availability: Availability,
}

/// A file, and who has it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileDetails {
    /// The file, as the first event that names it describes it.
    pub file: FileView,
    /// The people whose devices have it, as far as they are known. The user is listed if another of their devices has
    /// it.
    pub holders: Vec<AuthorView>,
}

/// A file that a page may play.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlayableFile {
    /// Its path on the disk.
    pub path: String,
    /// Its MIME type, as detected from its content.
    #[serde(rename = "type")]
    pub mime: String,
}

/// The small copy of a picture, which the node has decoded and encoded again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SmallCopyView {
    /// A JPEG or a PNG.
    pub base64: String,
}

impl SmallCopyView {
    /// The picture's bytes; `None` if the text is not valid base64.
    pub fn decode(&self) -> Option<Vec<u8>> {
        BASE64.decode(self.base64.as_bytes()).ok()
    }
}

/// A file of the user, as it would be sent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InspectedFile {
    /// Its safe name.
    pub name: String,
    /// Its size on the disk.
    pub size: u64,
    /// What it is.
    pub kind: MediaKind,
    /// Why it is sent as a file, if it is some sort of picture that cannot be shown.
    pub no_picture: Option<NoPicture>,
    /// Whether its metadata says where it was taken. That matters if the file is sent unchanged.
    pub has_location: bool,
    /// The metadata that is removed from it before sending, unless the user wants the original.
    pub cleaning: Cleaning,
    /// A small preview that the node has made, as a `data:` URL.
    pub preview: Option<String>,
}

/// The disk space that files use.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FileUsage {
    /// The number of complete files.
    pub files: u64,
    /// The total size of complete files, partly downloaded files and previews.
    pub bytes: u64,
    /// Of those, the files that the user has posted.
    pub own_bytes: u64,
    /// Of those, the other files that are kept.
    pub kept_bytes: u64,
    /// Of those, the other files of private topics.
    pub private_bytes: u64,
    /// Of those, the other files of public topics.
    pub public_bytes: u64,
    /// Of those, the previews.
    pub preview_bytes: u64,
    /// The quota that the user has set for them; `None` without one.
    pub ceiling_bytes: Option<u64>,
    /// The number of the user's files that no other device is known to have.
    pub only_here: u64,
    /// Whether own, kept and private files take 80 % of the ceiling, or leave no room for one that is missing.
    pub is_nearly_full: bool,
    /// Of `private_bytes`, the files whose author has no device left in the topic. They may be the last copies, so they
    /// are evicted last.
    pub last_copy_bytes: u64,
    /// Whether those last copies may soon be evicted. They are protected up to half of the ceiling. This is set when
    /// they come near that half and `is_nearly_full` is set too.
    pub has_last_copies_at_risk: bool,
    /// Whether automatic downloads wait, because the files would exceed the room that is left free on the disk.
    #[serde(default)]
    pub is_paused: bool,
}

/// The files of a topic that a sync has not transferred.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MissingFiles {
    /// How many this device has yet to fetch. The file of a value counts even if it is fetched only on request.
    pub files_not_here: usize,
    /// How many of the user's own files no other device is known to have.
    pub files_only_here: usize,
}

/// The files of a topic that a request has just marked as kept, or as no longer kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptFiles {
    /// How many.
    pub count: u64,
    /// Their size.
    pub bytes: u64,
    /// How many of them are not here.
    pub missing: u64,
}

/// A file that the user has removed, and that is never fetched again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ForgottenView {
    /// The id of the file.
    pub id: FileId,
    /// What it was called.
    pub name: String,
    /// When it was forgotten.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
}

/// A file, and a topic for which this device has stored it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TopicFile {
    /// The topic.
    pub topic_id: TopicId,
    /// The file.
    pub file: FileId,
}

impl From<FileKey> for TopicFile {
    fn from(key: FileKey) -> Self {
        Self {
            topic_id: key.topic,
            file: key.file,
        }
    }
}

/// The profile photos of people and the photos of private topics that this device has.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PhotosView {
    /// Those of the user and of the people in their private topics.
    pub people: Vec<PersonPhoto>,
    /// Those of private topics.
    pub topics: Vec<TopicPhoto>,
}

/// A person's profile photo.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PersonPhoto {
    /// Whose.
    pub author: AuthorId,
    /// The picture.
    pub photo: TopicFile,
}

/// The photo of a private topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TopicPhoto {
    /// Of which topic.
    pub topic_id: TopicId,
    /// The picture.
    pub photo: TopicFile,
}

impl FileUsage {
    /// The warning for files that are near their ceiling, or have their share of the disk; `None` while they have room.
    pub fn warning(&self) -> Option<Finding> {
        let size = size_text(self.bytes);
        if self.is_paused {
            return Some(Finding::DownloadsPaused { size });
        }
        let most = size_text(self.ceiling_bytes.filter(|_| self.is_nearly_full)?);
        if self.has_last_copies_at_risk {
            let last = size_text(self.last_copy_bytes);
            return Some(Finding::LastCopiesAtRisk { size, most, last });
        }
        Some(Finding::FilesAtCeiling {
            most,
            size,
            own: size_text(self.own_bytes),
            kept: size_text(self.kept_bytes),
            private: size_text(self.private_bytes),
        })
    }
}
