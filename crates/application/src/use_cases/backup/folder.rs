//! The folder of automatic backups, and what a profile remembers about it.
//!
//! None of this is in the database, so neither a backup nor a pairing carries it to another device. The
//! methods block.

use std::{
    collections::{BTreeMap, BTreeSet},
    io::{self, Read, Write},
};

use kukuri_domain::{FileId, UnixMs};
use serde::{Deserialize, Serialize};

use super::ArchiveWriter;
use crate::{
    catalogue::{Words, failure::Failure},
    ports::{BackupKey, KeyParams},
};

/// Called with the bytes of a file that are done. An error ends the work.
pub type OnBytes<'a> = &'a mut dyn FnMut(u64) -> io::Result<()>;

/// What the user has chosen. It exists only while automatic backups are on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutoSettings {
    /// The folder of this device.
    pub folder: String,
    /// When they were switched on.
    pub since: UnixMs,
    /// How the key in the vault derives from the passphrase.
    pub params: KeyParams,
    /// A hash of that key. A backup under any other key would not open with the passphrase.
    pub key_hash: String,
}

/// What the backups so far have left. Losing it only repeats a backup, and delays removals.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutoState {
    /// When the newest backup was made.
    pub made_at: Option<UnixMs>,
    /// When the last backup of another day was made. It stands in for `made_at` if the clock was wrong.
    #[serde(default)]
    pub earlier_made_at: Option<UnixMs>,
    /// The fingerprint of its settings and keys, once its files are written too.
    pub fingerprint: Option<String>,
    /// Why the last attempt failed.
    pub failure: Option<Words>,
    /// Since when each sealed file has not been needed, by its name.
    pub unneeded_since: BTreeMap<String, UnixMs>,
}

/// The automatic backups of one profile.
pub trait BackupFolders: Send + Sync {
    /// The settings; `None` while automatic backups are off.
    ///
    /// # Errors
    /// If they cannot be read.
    fn settings(&self) -> Result<Option<AutoSettings>, Failure>;

    /// Replaces or removes the settings in one step that survives a power cut, and clears the state.
    ///
    /// # Errors
    /// If the profile's folder cannot be written.
    fn set_settings(&self, settings: Option<&AutoSettings>) -> Result<(), Failure>;

    /// The state that was recorded last.
    fn recorded_state(&self) -> AutoState;

    /// Records the state. A failure is only logged.
    fn record_state(&self, state: &AutoState);

    /// Derives a key with these parameters, or with a new salt.
    ///
    /// # Errors
    /// If the passphrase is empty.
    fn derive_key(
        &self,
        passphrase: &[u8],
        params: Option<KeyParams>,
    ) -> Result<BackupKey, Failure>;

    /// Makes the folder of this device in `parent` unless it exists, and returns its whole name.
    ///
    /// # Errors
    /// [`Code::NotFound`](crate::Code::NotFound) if `parent` is no folder; if it cannot be written.
    fn create(&self, parent: &str) -> Result<String, Failure>;

    /// Opens the folder of this device for one backup, and removes what a crash has left there.
    ///
    /// # Errors
    /// [`Code::NotFound`](crate::Code::NotFound) if it is absent, which it then stays;
    /// [`Code::Busy`](crate::Code::Busy) while it is open.
    fn open(&self, folder: &str, key: &BackupKey) -> Result<Box<dyn BackupFolder>, Failure>;
}

/// The open folder of a device: archives, and sealed files.
pub trait BackupFolder: Send + Sync {
    /// Prepares to write or replace an archive.
    fn archive(&self, name: &str) -> Box<dyn ArchiveWriter>;

    /// The names of the archives. Other files of the user may be among them.
    ///
    /// # Errors
    /// If the disk fails.
    fn archives(&self) -> Result<BTreeSet<String>, Failure>;

    /// Deletes an archive.
    ///
    /// # Errors
    /// If the disk fails.
    fn remove_archive(&self, name: &str) -> Result<(), Failure>;

    /// The name under which a file is sealed with the folder's key.
    fn name_of(&self, file: FileId) -> String;

    /// The names of the sealed files, under any key.
    ///
    /// # Errors
    /// If the disk fails.
    fn files(&self) -> Result<BTreeSet<String>, Failure>;

    /// Seals a packed file, given with its length. It gets its name only when it is on the disk.
    ///
    /// # Errors
    /// If the disk, `packed` or `on_bytes` fails.
    fn write_file(
        &self,
        file: FileId,
        packed: (&mut dyn Read, u64),
        on_bytes: OnBytes<'_>,
    ) -> Result<(), Failure>;

    /// Deletes a sealed file.
    ///
    /// # Errors
    /// If the disk fails.
    fn remove_file(&self, name: &str) -> Result<(), Failure>;
}

/// The sealed files beside an archive that was unlocked.
pub trait SealedFiles: Send {
    /// Writes a packed file. Returns `false` if it is absent or damaged, or `on_bytes` has ended it.
    ///
    /// # Errors
    /// If `packed` fails.
    fn read(
        &self,
        file: FileId,
        packed: &mut dyn Write,
        on_bytes: OnBytes<'_>,
    ) -> Result<bool, Failure>;
}
