//! Chooses the attached files that a backup holds: all of private topics, and those that the user posted from any
//! device or chose to keep.
//!
//! Other people's files in public topics are included only if the user asks for all files.

use std::collections::BTreeSet;

use kukuri_domain::{FileId, TopicId, file::PieceSet};

use crate::{
    ports::{FileChange, FileKey, FileRecord, FileStatus, FileUse},
    use_cases::files::last_copies::{files_where, own_files},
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

    /// The files on this device that the user posted or chose to keep.
    pub(super) fn own_and_kept(&self) -> BTreeSet<FileId> {
        &self.whole & &self.own_or_kept
    }

    /// All files on this device.
    pub(super) fn whole(&self) -> &BTreeSet<FileId> {
        &self.whole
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

/// The files of these topics of which this device has a complete copy.
pub(super) fn in_topics(records: &[FileRecord], topics: &BTreeSet<TopicId>) -> BTreeSet<FileId> {
    files_where(records, |it| {
        it.is_whole() && topics.contains(&it.key.topic)
    })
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
