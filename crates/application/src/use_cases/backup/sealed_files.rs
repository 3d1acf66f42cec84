//! The files beside automatic backups: which are written, which are removed, and which come back.
//!
//! A file is written once, and stays while an event names it, also if this device has evicted it. Must
//! never restore a file that the restored database does not name, nor for a topic that never had it.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{FileId, UnixMs};

use super::{
    AutoState, BackupFolder, SealedFiles,
    files::{Inventory, changes_after_restore},
    packing::{Packer, Unpacker},
};
use crate::{
    catalogue::failure::Failure,
    ports::{FileChange, FileKey, FileRecord, FileStatus},
    use_cases::{
        last_copies::files_where,
        operations::Progress,
        profile::{FileCensus, ProfileFiles, StagedFiles},
    },
    views::{BackupFilesView, FileTotal, Step},
};

/// How long a file stays after it was deleted, overwritten or forgotten.
const UNNEEDED_STAYS_MS: u64 = 30 * 24 * 60 * 60 * 1_000;

/// Removes the files that have not been needed for long enough, and notes the others that are not needed.
pub(super) fn remove_unneeded(
    folder: &dyn BackupFolder,
    census: &FileCensus,
    state: &mut AutoState,
    now: UnixMs,
) -> Result<(), Failure> {
    // A long gap since the last backup may be a clock that is ahead. It counts from the next day on.
    let is_long_ago = |at: &UnixMs| now.0.saturating_sub(at.0) >= UNNEEDED_STAYS_MS;
    let aged_until = state.earlier_made_at.filter(is_long_ago).unwrap_or(now);
    let unneeded_since = &mut state.unneeded_since;
    let mut unneeded = folder.files()?;
    for file in &census.named {
        unneeded.remove(&folder.name_of(*file));
    }
    unneeded_since.retain(|name, _| unneeded.contains(name));
    for name in unneeded {
        let since = *unneeded_since.entry(name.clone()).or_insert(now);
        if aged_until.0.saturating_sub(since.0) >= UNNEEDED_STAYS_MS {
            folder.remove_file(&name)?;
            unneeded_since.remove(&name);
        }
    }
    Ok(())
}

/// Writes the own and kept files, and those of private topics, that the folder lacks. Returns all named
/// files that it has then.
pub(super) fn write_missing(
    folder: &dyn BackupFolder,
    profile: &dyn ProfileFiles,
    census: &FileCensus,
    progress: &Progress,
) -> Result<BTreeSet<FileId>, Failure> {
    let (names, mut sealed) = (folder.files()?, census.named.clone());
    sealed.retain(|file| names.contains(&folder.name_of(*file)));
    let private = files_where(&census.records, |record| {
        record.is_whole() && census.private.contains(&record.key.topic)
    });
    let wanted = &inventory(census).to_back_up(false) | &(&private & &census.named);
    let missing = &wanted - &sealed;
    let (total, mut before) = (FileTotal::of(&missing).bytes, 0);
    for file in missing {
        let mut packer = Packer::of_one(profile, file);
        let bytes = Packer::bytes(&packer);
        let mut report =
            |done: u64| progress.report(Step::Writing, total.min(before + done), total);
        match folder.write_file(file, (&mut packer, bytes), &mut report) {
            Ok(()) => sealed.extend([file]),
            // The summary counts it, and the next backup tries again.
            Err(_) if packer.has_failed() => {}
            Err(failure) => return Err(failure),
        }
        before += file.size();
    }
    Ok(sealed)
}

/// Stages the sealed files that the database of a backup names. Returns those that were intact.
pub(super) fn stage(
    sealed: &dyn SealedFiles,
    census: &FileCensus,
    into: Arc<dyn StagedFiles>,
    progress: &Progress,
) -> Result<BTreeSet<FileId>, Failure> {
    let wanted = BTreeSet::from_iter(restorable(census).iter().map(|record| record.key.file));
    let (total, mut before, mut staged) = (FileTotal::of(&wanted).bytes, 0, BTreeSet::new());
    for file in wanted {
        let mut unpacker = Unpacker::staging(into.clone());
        let mut report =
            |done: u64| progress.report(Step::Restoring, total.min(before + done), total);
        let is_read = sealed.read(file, &mut unpacker, &mut report)?;
        report(file.size()).map_err(Failure::unexpected)?;
        if unpacker.finish().is_some_and(|all| all.contains(&file)) && is_read {
            staged.insert(file);
        } else {
            // Most were never begun. A node deletes what has no record.
            let _ = into.remove(file);
        }
        before += file.size();
    }
    Ok(staged)
}

/// The changes after which only the `staged` files are whole, and nobody fetches a file that was let go.
pub(super) fn changes_after_staging(
    census: &FileCensus,
    staged: &BTreeSet<FileId>,
) -> Vec<(FileKey, FileChange)> {
    let mut changes = changes_after_restore(&census.records, staged);
    for record in restorable(census) {
        if !record.is_whole() && staged.contains(&record.key.file) {
            let (at, is_own) = (record.used_at, false);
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

fn inventory(census: &FileCensus) -> Inventory {
    Inventory::new(&census.records, &census.own_uses).among(&census.named)
}

/// The records that a sealed file can make whole. One that was not whole counts only if no other topic
/// has a record of the file, because anybody can name the hash of a file from elsewhere.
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
