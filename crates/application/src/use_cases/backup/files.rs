//! Chooses the attached files that a backup holds: those that the user posted from any device, or chose to keep.
//!
//! Other files can be fetched again from members, and would make a backup as large as the quota for files. They are
//! included only if the user asks for all files, or if their topic was replaced by a new one after a theft, so that
//! nobody serves them any more.

use std::collections::BTreeSet;

use kukuri_domain::{FileId, file::PieceSet};

use crate::{
    ports::{FileChange, FileKey, FileRecord, FileStatus, FileUse},
    use_cases::last_copies::{files_where, own_files},
    views::{BackupFilesView, FileTotal},
};

/// The files of a profile, as a backup sorts them.
pub(super) struct Inventory {
    /// The files that the user posted or chose to keep, whether they are on this device or not.
    own_or_kept: BTreeSet<FileId>,
    /// The files of which this device has a complete copy.
    whole: BTreeSet<FileId>,
}

impl Inventory {
    /// Sorts the files of a profile. `own_uses` lists where the user's own events name a file.
    pub(super) fn new(records: &[FileRecord], own_uses: &[FileUse]) -> Self {
        Self {
            own_or_kept: &own_files(records, own_uses) | &files_where(records, |one| one.is_kept),
            whole: files_where(records, FileRecord::is_whole),
        }
    }

    /// Restricts the inventory to `files`.
    pub(super) fn among(self, files: &BTreeSet<FileId>) -> Self {
        Self {
            own_or_kept: &self.own_or_kept & files,
            whole: &self.whole & files,
        }
    }

    /// The files that belong into a backup.
    pub(super) fn to_back_up(&self, all_files: bool) -> BTreeSet<FileId> {
        if all_files {
            self.whole.clone()
        } else {
            &self.whole & &self.own_or_kept
        }
    }

    /// Counts what a backup with the files `included` holds and lacks. Returns `None` if all counts are zero.
    pub(super) fn summary(&self, included: &BTreeSet<FileId>) -> Option<BackupFilesView> {
        let others = FileTotal::of(included.difference(&self.own_or_kept));
        let summary = BackupFilesView {
            included: FileTotal::of(included.intersection(&self.own_or_kept)),
            others: (others.count > 0).then_some(others),
            left_out: FileTotal::of((&self.whole - &self.own_or_kept).difference(included)),
            missing: FileTotal::of(self.own_or_kept.difference(included)),
        };
        (summary != BackupFilesView::default()).then_some(summary)
    }
}

/// The changes that make the restored file records match the disk, which has only the `included` files.
pub(super) fn changes_after_restore(
    records: &[FileRecord],
    included: &BTreeSet<FileId>,
) -> Vec<(FileKey, FileChange)> {
    let change = |record: &FileRecord| {
        let FileRecord { key, status, .. } = *record;
        match status {
            FileStatus::Whole if !included.contains(&key.file) => Some((key, FileChange::Lose)),
            // A backup holds no partial download, so such a download starts from the beginning.
            FileStatus::Wanted | FileStatus::Stopped => {
                Some((key, FileChange::Progress(PieceSet::empty(key.file))))
            }
            FileStatus::Whole | FileStatus::Evicted => None,
        }
    };
    records.iter().filter_map(change).collect()
}
