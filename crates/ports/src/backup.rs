//! What a backup holds beside the database and the files.

use kukuri_domain::{DeviceId, UnixMs, topic::GroupId};

use crate::{GroupSecret, SecretBytes};

/// What a backup holds beside the database and the files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BackupContents {
    /// When it was made.
    pub made_at: UnixMs,
    /// The device that made it.
    pub device: DeviceId,
    /// Secret key of the author.
    pub identity: SecretBytes,
    /// The private topics.
    pub groups: Vec<BackupGroup>,
}

/// The secrets of a private topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BackupGroup {
    /// Which topic.
    pub group: GroupId,
    /// Its epochs, and the owner and member keys of the profile.
    pub secrets: Vec<GroupSecret>,
}
