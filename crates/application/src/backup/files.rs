//! Which files a backup holds: those that were posted from this device, and the kept ones.
//!
//! Other files can be fetched again, and would make a backup as large as the ceiling for files.

use std::collections::BTreeSet;

use kukuri_domain::{FileId, file::PieceSet};

use crate::{
    ports::{FileChange, FileKey, FileRecord, FileStatus},
    views::{BackupFilesView, FileTotal},
};

/// The files that belong into a backup.
pub(super) fn to_back_up(records: &[FileRecord]) -> BTreeSet<FileId> {
    files_where(records, |one| one.is_whole() && is_own_or_kept(one))
}

/// What a backup with the files `included` holds and lacks. `None` if there is nothing to say.
pub(super) fn summary(
    records: &[FileRecord],
    included: &BTreeSet<FileId>,
) -> Option<BackupFilesView> {
    let own_or_kept = files_where(records, is_own_or_kept);
    let whole = files_where(records, FileRecord::is_whole);
    let summary = BackupFilesView {
        included: total(included),
        left_out: total(whole.difference(&own_or_kept)),
        missing: total(own_or_kept.difference(included)),
    };
    (summary != BackupFilesView::default()).then_some(summary)
}

/// The changes after which the records claim no bytes but those of `included`.
pub(super) fn changes_after_restore(
    records: &[FileRecord],
    included: &BTreeSet<FileId>,
) -> Vec<(FileKey, FileChange)> {
    let change = |record: &FileRecord| {
        let FileRecord { key, status, .. } = *record;
        match status {
            FileStatus::Whole if !included.contains(&key.file) => Some((key, FileChange::Lose)),
            FileStatus::Wanted | FileStatus::Stopped => {
                Some((key, FileChange::Progress(PieceSet::empty(key.file))))
            }
            FileStatus::Whole | FileStatus::Evicted => None,
        }
    };
    records.iter().filter_map(change).collect()
}

fn is_own_or_kept(record: &FileRecord) -> bool {
    record.is_own || record.is_kept
}

fn files_where(records: &[FileRecord], is_meant: impl Fn(&FileRecord) -> bool) -> BTreeSet<FileId> {
    let meant = records.iter().filter(|record| is_meant(record));
    meant.map(|record| record.key.file).collect()
}

fn total<'a>(files: impl IntoIterator<Item = &'a FileId>) -> FileTotal {
    let add = |total: FileTotal, file: &FileId| FileTotal {
        count: total.count + 1,
        bytes: total.bytes + file.size(),
    };
    files.into_iter().fold(FileTotal::default(), add)
}
