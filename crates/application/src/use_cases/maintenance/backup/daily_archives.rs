//! Names the daily archives in the folder of automatic backups, and deletes the old ones.
//!
//! The seven newest stay, or fewer if the disk is full. Must never delete an archive that the folder's key does not
//! open, nor the newest one that it opens.

use chrono::DateTime;
use kukuri_domain::UnixMs;

use super::{BackupFolder, ListedArchive};
use crate::Failure;

/// The number of archives that are kept while the disk has room.
pub(super) const ARCHIVES_KEPT: usize = 7;

/// The file name of the archive for the day of `at` in UTC, such as `2026-11-21.backup`.
pub(super) fn archive_name(at: UnixMs) -> String {
    let at = i64::try_from(at.0).ok();
    let at = at.and_then(DateTime::from_timestamp_millis);
    format!("{}.backup", at.unwrap_or_default().date_naive())
}

/// Deletes all but the newest [`ARCHIVES_KEPT`].
pub(super) fn remove_old(folder: &dyn BackupFolder, now: UnixMs) -> Result<(), Failure> {
    let archives = list_daily(folder, now)?;
    for old in archives.iter().rev().skip(ARCHIVES_KEPT) {
        folder.remove_archive(&old.name)?;
    }
    Ok(())
}

/// Deletes the oldest archive, unless it is the only one. Returns whether it deleted one.
pub(super) fn remove_oldest(folder: &dyn BackupFolder, now: UnixMs) -> Result<bool, Failure> {
    match list_daily(folder, now)?.as_slice() {
        [oldest, _, ..] => folder.remove_archive(&oldest.name).map(|()| true),
        _ => Ok(false),
    }
}

/// Deletes the oldest archives until `bytes` are free on the disk, and returns whether they are.
///
/// It keeps the newest archive, and deletes nothing if deleting all the others would not be enough.
pub(super) fn make_room(
    folder: &dyn BackupFolder,
    bytes: u64,
    now: UnixMs,
) -> Result<bool, Failure> {
    let Some(mut free) = folder.free_bytes().filter(|free| *free < bytes) else {
        return Ok(true);
    };
    let mut older = list_daily(folder, now)?;
    older.pop();
    if free + older.iter().map(|archive| archive.bytes).sum::<u64>() < bytes {
        return Ok(false);
    }
    for archive in older {
        if free < bytes {
            folder.remove_archive(&archive.name)?;
            free += archive.bytes;
        }
    }
    Ok(true)
}

/// Lists the daily archives up to today's, oldest first. Only these are ever deleted.
///
/// An archive under another name is a copy that the user made. One of a later day is left out too, because either the
/// clock that dated it or today's is wrong.
fn list_daily(folder: &dyn BackupFolder, now: UnixMs) -> Result<Vec<ListedArchive>, Failure> {
    let today = archive_name(now);
    let mut archives = folder.archives()?;
    archives
        .retain(|archive| archive.name == archive_name(archive.made_at) && archive.name <= today);
    Ok(archives)
}
