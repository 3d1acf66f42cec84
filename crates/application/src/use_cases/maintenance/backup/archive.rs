//! The ports through which a backup writes and reads its *archive*: one file, sealed (encrypted) with a passphrase.
//!
//! An archive holds the profile's secrets, its database, and optionally its attached files as one stream (`packing`).
//! The adapter, in `wiring`, knows the location and where the passphrase comes from. Its methods block, and may ask the
//! user for the passphrase.

use std::io::{Read, Write};

use super::SealedFiles;
use crate::{
    catalogue::failure::Failure, ports::BackupContents,
    use_cases::maintenance::operations::Progress,
};

/// Opens archives by file name, for a caller that has the passphrase at hand.
pub trait Archives: Send + Sync {
    /// Prepares to write a file that does not exist yet.
    ///
    /// # Errors
    /// If the name is that of no regular file, or the passphrase is empty.
    fn create(&self, file: &str, passphrase: &str) -> Result<Box<dyn ArchiveWriter>, Failure>;

    /// Opens a file and checks its header, or opens a folder with backups.
    ///
    /// # Errors
    /// If it is missing or no backup.
    fn open(&self, file: &str, passphrase: &str) -> Result<Box<dyn ArchiveReader>, Failure>;
}

/// An archive that is to be written. Dropping it before `publish` leaves no file.
pub trait ArchiveWriter: Send {
    /// Its name in messages.
    fn name(&self) -> String;

    /// Checks, without asking or changing anything, that the archive may be written.
    ///
    /// # Errors
    /// If its name is taken, or the location is not writable.
    fn check(&self) -> Result<(), Failure>;

    /// Obtains the passphrase and opens the output. Comes before `write`.
    ///
    /// # Errors
    /// If there is no passphrase, or the output does not open. Also if the passphrase is too short, unless it opens the
    /// backup that is to be replaced.
    fn begin(&mut self) -> Result<(), Failure>;

    /// Discards what was written and not published, so that `write` can be called again with the same passphrase.
    ///
    /// Returns `false` for a pipe or a device, which cannot take back what was written.
    ///
    /// # Errors
    /// If the output does not open.
    fn restart(&mut self) -> Result<bool, Failure>;

    /// Reads the packed files of the backup that `publish` would replace into `files`. Comes after `begin`.
    ///
    /// Returns `false` if there is no such backup, or it has no files, or it is damaged.
    ///
    /// # Errors
    /// If that backup may have files and does not open, or `progress` is cancelled.
    fn read_replaced(&self, files: &mut dyn Write, progress: &Progress) -> Result<bool, Failure>;

    /// Reads only the database of the backup that `publish` would replace. Comes after `read_replaced` has found one.
    ///
    /// # Errors
    /// If that backup does not open, `database` fails, or `progress` is cancelled.
    fn read_replaced_database(
        &self,
        database: &mut dyn Write,
        progress: &Progress,
    ) -> Result<(), Failure>;

    /// Seals the contents, the database and the packed files, each given with its length. The files may
    /// be empty. Returns the size of the archive.
    ///
    /// # Errors
    /// If the disk fails, or `progress` is cancelled.
    fn write(
        &mut self,
        contents: &BackupContents,
        database: (&mut dyn Read, u64),
        files: (&mut dyn Read, u64),
        progress: &Progress,
    ) -> Result<u64, Failure>;

    /// Reads and authenticates all that was written, and copies the packed files into `files` for checking.
    ///
    /// Returns `None` for a pipe, which cannot be read back.
    ///
    /// # Errors
    /// If it does not open, or `progress` is cancelled.
    fn read_back(
        &mut self,
        files: &mut dyn Write,
        progress: &Progress,
    ) -> Result<Option<BackupContents>, Failure>;

    /// Gives the finished archive its final file name. After a `restart`, the next archive replaces this one.
    ///
    /// # Errors
    /// If the name was taken meanwhile.
    fn publish(&mut self) -> Result<(), Failure>;
}

/// An archive that is to be restored: a file whose header is valid, or the newest archive in a folder that opens.
pub trait ArchiveReader: Send {
    /// Decrypts and authenticates the whole archive, and copies its database and its packed files into the two writers.
    ///
    /// # Errors
    /// If the passphrase is wrong, the archive is damaged, or `progress` is cancelled.
    fn extract(
        self: Box<Self>,
        database: &mut dyn Write,
        files: &mut dyn Write,
        progress: &Progress,
    ) -> Result<Extracted, Failure>;
}

/// The contents of an unlocked archive, apart from its database and its packed files.
pub struct Extracted {
    /// Its name in messages.
    pub file: String,
    /// Its size.
    pub file_bytes: u64,
    /// Its secrets.
    pub contents: BackupContents,
    /// The attached files of an automatic backup, which are stored beside the archive instead of in it.
    pub beside: Option<Box<dyn SealedFiles>>,
}
