//! Checks whether the disk has room, by writing a trial file beside the database.
//!
//! SQLite recognises a full disk, but reports an exhausted disk quota as a generic I/O error, and
//! the free space says nothing about such a quota. Must never leave the trial file behind.

use std::{
    fs::OpenOptions,
    io::{self, Write as _},
    path::Path,
};

use kukuri_ports::StoreError;

use crate::{
    connection::{beside, remove_if_there},
    error::file_error,
};

/// The room that the largest possible event takes in the write-ahead log, with all its index rows.
const TRIAL_BYTES: usize = 512 * 1_024;

/// Tries whether an event of the greatest size could be stored in the database at `path`.
///
/// # Errors
/// [`StoreError::DiskFull`] also when a quota is used up; [`StoreError::ReadOnly`].
pub fn check_room(path: &Path) -> Result<(), StoreError> {
    let trial = beside(path, "-room");
    let written = write_trial(&trial);
    if let Err(error) = remove_if_there(&trial) {
        tracing::warn!(%error, "the file of a trial was left");
    }
    written.map_err(file_error)
}

/// The free bytes on the disk of the database at `path`, if they could run out before the log is next
/// emptied.
#[cfg(unix)]
pub(crate) fn scarce_bytes(path: &Path) -> Option<u64> {
    const LOW_BYTES: u64 = 128 << 20;
    // If the free space is unknown, assume that there is room.
    let disk = rustix::fs::statvfs(path).ok()?;
    Some(disk.f_bavail.saturating_mul(disk.f_frsize)).filter(|free| *free < LOW_BYTES)
}

#[cfg(not(unix))]
pub(crate) fn scarce_bytes(_path: &Path) -> Option<u64> {
    None
}

fn write_trial(path: &Path) -> io::Result<()> {
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut file = options.open(path)?;
    file.write_all(&vec![0; TRIAL_BYTES])?;
    // Some file systems report a full disk only on sync.
    file.sync_all()
}
