//! What a backup holds beside the database and the files, and the key that seals it.

use kukuri_domain::{DeviceId, UnixMs, topic::GroupId};
use serde::{Deserialize, Serialize};

use crate::{GroupSecret, SecretBytes};

/// The contents of a backup beside the database and the files.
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

/// The key that is derived from a backup's passphrase. Backups sealed with it open with that
/// passphrase.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BackupKey {
    /// The parameters with which it was derived.
    pub params: KeyParams,
    /// The key.
    pub secret: SecretBytes,
}

/// The cost and the salt of Argon2id. They are no secret: each backup names them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyParams {
    /// Memory in KiB.
    pub memory_kib: u32,
    /// Passes over the memory.
    pub passes: u32,
    /// Lanes.
    pub lanes: u32,
    /// The salt.
    pub salt: [u8; 16],
}
