//! The ports to the folder of automatic backups, and the settings and state that a profile stores about it.
//!
//! The folder holds one archive for each day. Each attached file is stored once beside them, encrypted on its own, as a
//! *sealed file*. The settings and the state are not in the database, so neither a backup nor a pairing carries them to
//! another device. The methods block.

use std::{
    collections::BTreeMap,
    io::{self, Read, Write},
};

use kukuri_domain::{FileId, UnixMs};
use serde::{Deserialize, Serialize};

use super::ArchiveWriter;
use crate::{
    catalogue::{Words, failure::Failure},
    ports::{BackupKey, KeyParams},
};

/// A progress callback, which gets the number of bytes of a file that are done. Returning an error ends the work.
pub type OnBytes<'a> = &'a mut dyn FnMut(u64) -> io::Result<()>;

/// The settings of automatic backups. They exist only while those are on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutoSettings {
    /// The folder that holds this device's backups.
    pub folder: String,
    /// When automatic backups were switched on.
    pub since: UnixMs,
    /// The parameters, such as the salt, with which the backup key in the vault was derived from the passphrase.
    pub params: KeyParams,
    /// A hash of that key, by which the key in the vault is checked. A backup under any other key would not open with
    /// the passphrase.
    pub key_hash: String,
    /// Whether the folder was on the profile's own disk when they were switched on.
    #[serde(default)]
    pub is_on_profile_disk: bool,
    /// The folder beside it that holds this device's backups under another passphrase.
    #[serde(default)]
    pub earlier_folder: Option<String>,
}

/// The results of the automatic backups so far. Losing this only causes one more backup.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutoState {
    /// When the newest backup was made.
    pub made_at: Option<UnixMs>,
    /// When the last backup of an earlier day was made. It stands in for `made_at` if the system clock was wrong.
    #[serde(default)]
    pub earlier_made_at: Option<UnixMs>,
    /// A hash of the newest backup's settings and keys. It is set only once that backup's files are written too.
    pub fingerprint: Option<String>,
    /// Why the last attempt failed.
    pub failure: Option<Words>,
    /// Whether every sealed file was read back since backups were switched on.
    #[serde(default)]
    pub has_checked_files: bool,
}

/// The files that backups may have written to the folder.
///
/// The value is the time since which no event refers to the file any more, or `None` while one does.
///
/// Only the files in this list are ever deleted from the folder, so losing the list loses no file.
pub type FileLedger = BTreeMap<FileId, Option<UnixMs>>;

/// An archive that the key of its folder opens.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedArchive {
    /// Its name in the folder.
    pub name: String,
    /// When it was made, by its sealed contents.
    pub made_at: UnixMs,
    /// Its size.
    pub bytes: u64,
}

/// The port to one profile's automatic backups: their settings, their state and their folders.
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

    /// The ledger that was recorded last. It outlasts the settings.
    fn recorded_ledger(&self) -> FileLedger;

    /// Records the ledger. A failure is only logged.
    fn record_ledger(&self, ledger: &FileLedger);

    /// Derives the backup key from a passphrase with these parameters. With `None`, it uses a new salt.
    ///
    /// # Errors
    /// If the passphrase is empty.
    fn derive_key(
        &self,
        passphrase: &[u8],
        params: Option<KeyParams>,
    ) -> Result<BackupKey, Failure>;

    /// Makes this device's backup folder with that `number` in `parent` unless it exists, and returns its path.
    ///
    /// The numbers start at 1. Each passphrase gets a folder of its own.
    ///
    /// # Errors
    /// [`Code::NotFound`](crate::Code::NotFound) if `parent` is no folder; if it cannot be written.
    fn create(&self, parent: &str, number: u32) -> Result<String, Failure>;

    /// Whether a folder is on the same disk as the profile.
    fn is_on_profile_disk(&self, folder: &str) -> bool;

    /// Lists the key parameters of each complete archive in a folder, in descending order of the archives' names.
    ///
    /// # Errors
    /// If the disk fails.
    fn list_key_params(&self, folder: &str) -> Result<Vec<KeyParams>, Failure>;

    /// Opens a folder of this device.
    ///
    /// # Errors
    /// [`Code::NotFound`](crate::Code::NotFound) if the folder is absent. It is never created here.
    fn open(&self, folder: &str, key: &BackupKey) -> Result<Box<dyn BackupFolder>, Failure>;
}

/// An open backup folder, with the archives and sealed files that one key decrypts.
///
/// Its contents are not trusted, since anybody may have put anything there. Writing replaces a symbolic link, and never
/// follows it.
pub trait BackupFolder: SealedFiles + Sync {
    /// Locks the folder for one backup until this value is dropped, and removes what a crash has left there.
    ///
    /// # Errors
    /// [`Code::Busy`](crate::Code::Busy) while another backup has it.
    fn lock(&mut self) -> Result<(), Failure>;

    /// The free bytes of its disk; `None` if the system does not say.
    fn free_bytes(&self) -> Option<u64>;

    /// Prepares to write or replace an archive.
    fn archive(&self, name: &str) -> Box<dyn ArchiveWriter>;

    /// Lists the complete archives that the key opens, sorted by name.
    ///
    /// # Errors
    /// If the disk fails.
    fn archives(&self) -> Result<Vec<ListedArchive>, Failure>;

    /// Deletes an archive.
    ///
    /// # Errors
    /// If the disk fails.
    fn remove_archive(&self, name: &str) -> Result<(), Failure>;

    /// Whether the folder has this sealed file, with the length that `packed_bytes` implies. It reads no content.
    fn has_file(&self, file: FileId, packed_bytes: u64) -> bool;

    /// Encrypts and stores a file in the format of `packing`, given with its length.
    ///
    /// The file gets its final name only once it is safely on the disk.
    ///
    /// # Errors
    /// If the disk, `packed` or `on_bytes` fails.
    fn write_file(
        &self,
        file: FileId,
        packed: (&mut dyn Read, u64),
        on_bytes: OnBytes<'_>,
    ) -> Result<(), Failure>;

    /// Deletes a sealed file, if it is there.
    ///
    /// # Errors
    /// If the disk fails.
    fn remove_file(&self, file: FileId) -> Result<(), Failure>;
}

/// The sealed files beside an archive that was unlocked.
pub trait SealedFiles: Send {
    /// Decrypts a file into `packed`. Returns `false` if it is absent or damaged, or `on_bytes` has ended the work.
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
