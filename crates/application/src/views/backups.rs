//! The views of backups: one that was made, the state of automatic ones, and what a restore finds and brings back.
//!
//! A backup holds the database and the keys. Of the attached files it holds the user's *own* and those that they have
//! marked as *kept*, all of private topics, and on request all others too.

use kukuri_domain::{DeviceId, FileId, PeerId, TopicName, UnixMs};
use serde::{Deserialize, Serialize};

use super::{AuthorView, json};
use crate::catalogue::{Words, findings::Finding};

/// A backup that was written, and then read back to check it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BackupView {
    /// Where it is.
    pub file: String,
    /// How large it is.
    pub file_bytes: u64,
    /// When it was made: it has everything up to this time.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub made_at: UnixMs,
    /// The user's keys for private topics that the backup lacks, because this device does not have them.
    #[serde(default)]
    pub missing_keys: Vec<MissingKeyView>,
    /// The counts of the attached files that it holds and lacks; absent if the profile has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub files: Option<BackupFilesView>,
}

/// The state of automatic backups while they are switched on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct AutoBackupView {
    /// The folder into which this device writes them.
    pub folder: String,
    /// When the newest one was made.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub made_at: Option<UnixMs>,
    /// Whether the newest one is complete. Its attached files are written after the database.
    pub is_complete: bool,
    /// The number of days since the last backup, once it is a week or more.
    #[cfg_attr(feature = "typescript", ts(type = "number | null"))]
    pub overdue_days: Option<u64>,
    /// Why the last attempt failed.
    pub failure: Option<Words>,
    /// Whether the folder is on the profile's own disk, and so would be lost together with the profile. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_on_profile_disk: bool,
    /// A neighbouring folder with this device's earlier backups, which have another passphrase. kukuri leaves it alone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub earlier_folder: Option<String>,
}

impl AutoBackupView {
    /// What the user should be warned of.
    pub fn warning(&self) -> Option<Finding> {
        match (self.failure.clone(), self.overdue_days) {
            (Some(why), days) => Some(Finding::BackupFailed { why, days }),
            (None, Some(days)) => Some(Finding::BackupOverdue { days }),
            (None, None) => None,
        }
    }
}

/// The files of a profile, as a backup treats them. A file counts once, even if several topics have it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BackupFilesView {
    /// The own and kept files in the backup.
    pub included: FileTotal,
    /// The other files in the backup; absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub others: Option<FileTotal>,
    /// The other files that were on the device, and are not in the backup.
    pub left_out: FileTotal,
    /// The own and kept files that the backup lacks, because they were not on the device, or damaged.
    pub missing: FileTotal,
}

/// A number of files, and their size.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FileTotal {
    /// How many.
    pub count: usize,
    /// The sum of their sizes.
    pub bytes: u64,
}

impl FileTotal {
    /// Adds up these files.
    pub fn of<'a>(files: impl IntoIterator<Item = &'a FileId>) -> Self {
        let add = |total: Self, file: &FileId| Self {
            count: total.count + 1,
            bytes: total.bytes + file.size(),
        };
        files.into_iter().fold(Self::default(), add)
    }
}

/// A key that is not on the device that made a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MissingKeyView {
    /// Of which topic.
    pub topic: TopicName,
    /// The kind of key.
    pub key: KeyKind,
}

/// A key of a private topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum KeyKind {
    /// The member key, which gives the user's devices access. Without it, a restored device needs a new invite.
    Member,
    /// The owner key, which founded the topic. Without it, a restored device cannot name or remove admins.
    Owner,
}

/// What has happened since a backup was made, and so is not in it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BackupLacks {
    /// The private topics that the user has joined since.
    pub topics: Vec<TopicName>,
    /// The number of posts that have arrived since. Counting stops early, so there may be more.
    pub posts: usize,
    /// Always empty, and only kept for programs that read it.
    pub first_newcomers: Vec<TopicName>,
    /// Whether a device was added since.
    pub has_new_device: bool,
}

/// One of the devices that the user had when the backup was made.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct EarlierDeviceView {
    /// Its endpoint, by which others see it.
    pub peer_id: PeerId,
    /// Its key.
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub device: DeviceId,
    /// Its name, if the backup knows one.
    pub name: Option<String>,
    /// Whether it made the backup.
    pub made_backup: bool,
    /// The private topics that it can read.
    pub topics: Vec<TopicName>,
}

/// What an opened backup holds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct OpenedBackupView {
    /// The path of the backup. If the user named a folder, it is the newest backup there that could be opened.
    pub file: String,
    /// Whose profile it is.
    pub author: AuthorView,
    /// When the backup was made.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub made_at: UnixMs,
    /// The number of joined topics.
    pub topics: u32,
    /// How many of them are private.
    pub private_topics: u32,
    /// The number of posts in them.
    pub posts: u64,
    /// The earlier devices that can read private topics.
    pub devices: Vec<EarlierDeviceView>,
    /// The counts of the attached files that it holds and lacks; absent if the profile has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub files: Option<BackupFilesView>,
}

/// The result of restoring a profile from a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RestoredView {
    /// The path of the backup. If the user named a folder, it is the newest backup there that could be opened.
    pub file: String,
    /// Whose profile it is.
    pub author: AuthorView,
    /// When the backup was made.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub made_at: UnixMs,
    /// The private topics to which this device belongs now.
    pub topics: Vec<TopicName>,
    /// The private topics to which this device has no access until somebody else lets it in.
    pub closed: Vec<TopicName>,
    /// The earlier devices that the user has reported as lost. They lose access once a member receives their removal.
    pub lost: Vec<PeerId>,
    /// The files that came back, and those that did not; absent if the profile has no file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub files: Option<BackupFilesView>,
}
