//! A backup that is open for reading: a file, a pipe or a device.
//!
//! Must never read anything twice, because a pipe gives its bytes once.

use std::{
    fs::File,
    io::{BufReader, IsTerminal as _},
    path::Path,
};

use kukuri_infra_keyring::{BackupError, SealedBackup};
use kukuri_node::{Code, Failure};

use super::of_backup;
use crate::user_file;

/// A backup whose header was read and checked, which needs no passphrase.
#[derive(Debug)]
pub struct Input {
    /// How messages name it.
    pub(super) name: String,
    pub(super) sealed: SealedBackup<BufReader<File>>,
}

impl Input {
    /// Opens a backup. Blocks until a named pipe has a writer.
    ///
    /// # Errors
    /// [`Code::NotFound`], [`Code::Corrupt`], [`Code::CutShort`], [`Code::NewerSchema`].
    pub fn open(path: &Path) -> Result<Self, Failure> {
        let name = path.display().to_string();
        let open = || {
            if path.is_dir() || user_file::is_open_database(path) {
                return Err(BackupError::NotABackup);
            }
            let file = File::open(path)?;
            let found = file.metadata()?;
            Ok((file, found.is_file().then_some(found.len())))
        };
        let (file, bytes) = open().map_err(|error| of_backup(&name, &error))?;
        Self::read(name, file, bytes)
    }

    /// Reads a backup from a stream that is already open, such as standard input.
    ///
    /// # Errors
    /// Those of [`Self::open`], and [`Code::Usage`] for a terminal.
    pub fn from_stream(name: &str, stream: File) -> Result<Self, Failure> {
        Self::read(name.to_owned(), stream, None)
    }

    fn read(name: String, file: File, bytes: Option<u64>) -> Result<Self, Failure> {
        if file.is_terminal() {
            let message = "kukuri does not read a backup from a terminal";
            return Err(Failure::new(Code::Usage, message).hint("name a file, or use a pipe"));
        }
        let sealed = SealedBackup::read(BufReader::new(file), bytes);
        let sealed = sealed.map_err(|error| of_backup(&name, &error))?;
        Ok(Self { name, sealed })
    }
}

/// Checks the header of a backup file. A pipe is left unread.
///
/// # Errors
/// Those of [`Input::open`].
pub fn check_file(path: &Path) -> Result<(), Failure> {
    match user_file::is_stream(path) {
        true => Ok(()),
        false => Input::open(path).map(drop),
    }
}
