//! Writes, removes and restores the attached files that automatic backups keep beside their daily archives.
//!
//! Each file is *sealed* (encrypted and stored) once, so that a daily backup need not write all of them again. It stays
//! while an event *names* it, which means refers to it, even if this device has evicted its own copy to free disk
//! space. The *ledger* lists the files that backups have written, and a file that is not in it must never be deleted.
//!
//! Must never restore a file that the restored database does not name, nor for a topic that never had it, where it
//! would be served to the wrong people.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{FileId, UnixMs};

use super::{
    BackupFolder, BackupFolders, OnBytes, SealedFiles, daily_archives,
    files::{Inventory, changes_after_restore, in_topics},
    packing::{Packer, Unpacker, packed_bytes},
};
use crate::{
    catalogue::{failure::Failure, problems::BackupProblem, size::size_text},
    ports::{FileChange, FileKey, FileRecord, FileStatus},
    use_cases::{
        account::profile::{FileCensus, ProfileFiles, StagedFiles},
        files::last_copies::files_where,
        maintenance::operations::Progress,
    },
    views::{BackupFilesView, FileTotal, Step},
};

/// How long a sealed file stays after the last event that named it was deleted or overwritten, or the user told kukuri
/// to forget the file.
const UNNEEDED_STAYS_MS: u64 = 30 * 24 * 60 * 60 * 1_000;

/// The disk space that files leave free for the next archive, as a multiple of the last archive's size.
///
/// Without this reserve, a disk that files have filled could not take the archive with a new key.
const ARCHIVE_RESERVE_FACTOR: u64 = 2;

/// One backup's pass over the sealed files.
pub(super) struct Pass {
    pub(super) now: UnixMs,
    /// When the last backup of another day was made.
    pub(super) earlier_made_at: Option<UnixMs>,
    /// The size of today's archive.
    pub(super) archive_bytes: u64,
    /// Whether to read and verify the files that are already sealed. Otherwise only their lengths are compared.
    pub(super) reads_all: bool,
}

/// Updates the ledger, and removes the files that no event has named for long enough.
pub(super) fn remove_unneeded(
    folders: &dyn BackupFolders,
    folder: &dyn BackupFolder,
    census: &FileCensus,
    pass: &Pass,
) -> Result<(), Failure> {
    // If the last backup seems very long ago, the system clock may have jumped ahead. So measure the age of unneeded
    // files only up to that backup today. The gap counts from tomorrow's backup on.
    let is_long_ago = |at: &UnixMs| pass.now.0.saturating_sub(at.0) >= UNNEEDED_STAYS_MS;
    let aged_until = pass.earlier_made_at.filter(is_long_ago).unwrap_or(pass.now);
    let before = folders.recorded_ledger();
    let mut ledger = before.clone();
    let recorded = files_where(&census.records, |_| true);
    // Enter the files that are still named as needed, before any of them is written.
    for file in &census.named {
        if recorded.contains(file) || before.contains_key(file) {
            ledger.insert(*file, None);
        }
    }
    // For each file that is no longer named, note since when, and delete it once that is long enough ago.
    for (file, since) in &before {
        if census.named.contains(file) {
            continue;
        }
        let since = since.unwrap_or(pass.now);
        if aged_until.0.saturating_sub(since.0) >= UNNEEDED_STAYS_MS {
            folder.remove_file(*file)?;
            ledger.remove(file);
        } else {
            ledger.insert(*file, Some(since));
        }
    }
    if ledger != before {
        folders.record_ledger(&ledger);
    }
    Ok(())
}

/// Seals the files that the folder lacks: those that the user posted or chose to keep, and all of private topics.
///
/// Returns all files that an event names and that the folder has afterwards.
///
/// # Errors
/// [`BackupProblem::BackupDiskFull`] only after it has written the files that fit.
pub(super) fn write_missing(
    folder: &dyn BackupFolder,
    profile: &dyn ProfileFiles,
    census: &FileCensus,
    pass: &Pass,
    progress: &Progress,
) -> Result<BTreeSet<FileId>, Failure> {
    let mut sealed = census.named.clone();
    sealed.retain(|file| folder.has_file(*file, packed_bytes(*file)));
    if pass.reads_all {
        sealed = for_each_file(sealed, Step::Checking, progress, |file, on_bytes| {
            is_intact(folder, file, on_bytes)
        })?;
    }
    // The user's own files come first, in case the disk has no room for all.
    let own = inventory(census).own_and_kept();
    let mut missing = Vec::from_iter(&wanted(census) - &sealed);
    missing.sort_by_key(|file| !own.contains(file));
    let reserve = pass.archive_bytes * ARCHIVE_RESERVE_FACTOR;
    let mut without_room = Vec::new();
    let written = for_each_file(missing, Step::Writing, progress, |file, on_bytes| {
        if daily_archives::make_room(folder, packed_bytes(file) + reserve, pass.now)? {
            return seal(folder, profile, file, on_bytes);
        }
        without_room.push(file);
        Ok(false)
    })?;
    sealed.extend(written);
    match FileTotal::of(&without_room) {
        FileTotal { count: 0, .. } => Ok(sealed),
        FileTotal { count, bytes } => {
            let size = size_text(bytes);
            Err(BackupProblem::BackupDiskFull { count, size }.into())
        }
    }
}

/// Seals one file between two daily backups. Like them, it leaves room for the next archive.
pub(super) fn save_one(
    folder: &dyn BackupFolder,
    profile: &dyn ProfileFiles,
    file: FileId,
    now: UnixMs,
) -> Result<(), Failure> {
    let archive_bytes = profile.last_backup().map_or(0, |backup| backup.file_bytes);
    let needed = packed_bytes(file) + archive_bytes * ARCHIVE_RESERVE_FACTOR;
    if !daily_archives::make_room(folder, needed, now)? {
        let size = size_text(file.size());
        return Err(BackupProblem::BackupDiskFull { count: 1, size }.into());
    }
    // Try twice: a daily backup that begins meanwhile deletes the unfinished file as the remains of a crash.
    let try_to_seal = || seal(folder, profile, file, &mut |_| Ok(()));
    try_to_seal().or_else(|_| try_to_seal()).map(drop)
}

/// Seals a file of the profile, and reads it back. Returns `false` if the profile's copy is damaged or gone.
fn seal(
    folder: &dyn BackupFolder,
    profile: &dyn ProfileFiles,
    file: FileId,
    on_bytes: OnBytes<'_>,
) -> Result<bool, Failure> {
    let mut packer = Packer::of_one(profile, file);
    match folder.write_file(file, (&mut packer, packed_bytes(file)), on_bytes) {
        // The profile's copy is bad. The summary reports the file as missing, and the next backup tries again.
        Err(_) if packer.has_failed() => return Ok(false),
        written => written?,
    }
    if !is_intact(folder, file, &mut |_| Ok(()))? {
        // Remove the bad copy. Later backups compare only its length, and would take it for a good one.
        folder.remove_file(file)?;
        let file = file.hash().short();
        return Err(BackupProblem::BackupNotKept { file }.into());
    }
    Ok(true)
}

/// Reads a sealed file, and checks it against its hash.
pub(super) fn is_intact(
    folder: &dyn BackupFolder,
    file: FileId,
    on_bytes: OnBytes<'_>,
) -> Result<bool, Failure> {
    unpack(folder, file, Unpacker::checking(), on_bytes)
}

/// Decrypts a sealed file into `unpacker`. Returns whether it was complete and matched its hash.
pub(super) fn unpack(
    sealed: &dyn SealedFiles,
    file: FileId,
    mut unpacker: Unpacker,
    on_bytes: OnBytes<'_>,
) -> Result<bool, Failure> {
    let is_read = sealed.read(file, &mut unpacker, on_bytes)?;
    Ok(is_read && unpacker.finish().is_some_and(|all| all.contains(&file)))
}

/// Runs `work` on each file, and reports the bytes as one step. Returns the files for which it gave `true`.
fn for_each_file(
    files: impl IntoIterator<Item = FileId>,
    step: Step,
    progress: &Progress,
    mut work: impl FnMut(FileId, OnBytes<'_>) -> Result<bool, Failure>,
) -> Result<BTreeSet<FileId>, Failure> {
    let files = Vec::from_iter(files);
    let total = FileTotal::of(&files).bytes;
    let mut before = 0;
    let mut done = BTreeSet::new();
    for file in files {
        let mut report = |bytes: u64| progress.report(step, total.min(before + bytes), total);
        let is_done = work(file, &mut report)?;
        // Fail here if the operation was cancelled, because a cancelled read looks like a damaged file.
        report(file.size()).map_err(Failure::unexpected)?;
        done.extend(is_done.then_some(file));
        before += file.size();
    }
    Ok(done)
}

/// Copies the sealed files that a backup's database names into the staging area of a restore. Returns the intact ones.
pub(super) fn stage(
    sealed: &dyn SealedFiles,
    census: &FileCensus,
    into: Arc<dyn StagedFiles>,
    progress: &Progress,
) -> Result<BTreeSet<FileId>, Failure> {
    let wanted = BTreeSet::from_iter(restorable(census).iter().map(|record| record.key.file));
    for_each_file(wanted, Step::Restoring, progress, |file, on_bytes| {
        let is_staged = unpack(sealed, file, Unpacker::staging(into.clone()), on_bytes)?;
        if !is_staged {
            // Usually there is nothing to remove. If removing fails, the node later deletes the unrecorded file.
            let _ = into.remove(file);
        }
        Ok(is_staged)
    })
}

/// The changes that make the restored file records match the `staged` files.
///
/// A file that no lasting event names is not backed up: its message was deleted or will disappear, or its value was
/// overwritten. It is marked as evicted, so that it is not fetched again.
pub(super) fn changes_after_staging(
    census: &FileCensus,
    staged: &BTreeSet<FileId>,
) -> Vec<(FileKey, FileChange)> {
    let mut changes = changes_after_restore(&census.records, staged);
    // The backup may have a file that the device itself had evicted or lacked. That file is complete again now.
    for record in restorable(census) {
        if !record.is_whole() && staged.contains(&record.key.file) {
            let at = record.used_at;
            let is_own = false;
            changes.push((record.key, FileChange::Complete { at, is_own }));
        }
    }
    for record in &census.records {
        if record.is_whole() && !census.named.contains(&record.key.file) {
            changes.push((record.key, FileChange::Evict));
        }
    }
    changes
}

/// What a folder with the files `included` holds and lacks.
pub(super) fn summary(census: &FileCensus, included: &BTreeSet<FileId>) -> Option<BackupFilesView> {
    inventory(census).summary(included)
}

/// The files on the device that belong into the folder.
pub(super) fn wanted(census: &FileCensus) -> BTreeSet<FileId> {
    let private = in_topics(&census.records, &census.private);
    &inventory(census).own_and_kept() | &(&private & &census.named)
}

pub(super) fn inventory(census: &FileCensus) -> Inventory {
    Inventory::new(&census.records, &census.own_uses).among(&census.named)
}

/// The file records that may be restored from the sealed files.
///
/// A record whose file was not on the device at the backup counts only if the file was evicted, posted by the user or
/// marked to be kept, and no other topic has a record of it. Otherwise somebody could post the hash of a private
/// topic's file in another topic, and be served that file after a restore.
fn restorable(census: &FileCensus) -> Vec<&FileRecord> {
    let mut topics = BTreeMap::<FileId, usize>::new();
    for record in &census.records {
        *topics.entry(record.key.file).or_default() += 1;
    }
    let is_restorable = |record: &&FileRecord| {
        let file = record.key.file;
        let was_here = record.status == FileStatus::Evicted || record.is_own || record.is_kept;
        census.named.contains(&file) && (record.is_whole() || (was_here && topics[&file] == 1))
    };
    census.records.iter().filter(is_restorable).collect()
}
