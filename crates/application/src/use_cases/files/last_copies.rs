//! Works out which files are the user's, and of which files a device or a topic has the last copy.
//!
//! Front ends show these counts before the user erases a topic or a profile, or removes a device. Backups use the list
//! of the user's files.
//!
//! It knows only what the stored file records say about the *holders* of each file, the devices that have a copy. A
//! node learns reliably which devices hold its user's files, but only by chance which hold other files. So a front end
//! must never present these counts as certain.

mod requests;
pub(crate) mod writes;

use std::collections::BTreeSet;

use kukuri_domain::{FileId, PeerId, TopicId};

use crate::{
    ports::{FileKey, FileRecord, FileStatus, FileUse, UsedBy},
    views::FileTotal,
};

/// Returns the files that the user posted from any device, whether this device has them or not.
///
/// `own_uses` lists where the user's own events refer to a file. Nobody misses the file of an overwritten key-value
/// entry, or a profile photo or topic's photo that may have been replaced. So such a file counts only while this device
/// has it or intends to download it.
pub(crate) fn own_files(records: &[FileRecord], own_uses: &[FileUse]) -> BTreeSet<FileId> {
    let named: BTreeSet<FileKey> = own_uses.iter().map(|one| one.key).collect();
    let recorded = records.iter().filter(|record| {
        record.status != FileStatus::Evicted && (record.is_own || named.contains(&record.key))
    });
    let is_current = |one: &&FileUse| one.by != UsedBy::Photo && !one.is_overwritten;
    let current = own_uses.iter().filter(is_current);
    let keys = recorded.map(|record| record.key);
    let keys = keys.chain(current.map(|one| one.key));
    keys.map(|key| key.file).collect()
}

/// Counts the files whose last known copy would be lost if this device erased `topic`.
///
/// With `None`, it counts those that would be lost by erasing the whole profile.
pub(crate) fn only_here(records: &[FileRecord], topic: Option<TopicId>) -> FileTotal {
    let goes = |record: &FileRecord| topic.is_none_or(|topic| record.key.topic == topic);
    let erased = files_where(records, |record| record.is_whole() && goes(record));
    // A file survives if another device holds it, or if a topic that is not erased has it too.
    let staying = files_where(records, |record| {
        !record.holders.is_empty() || (record.is_whole() && !goes(record))
    });
    FileTotal::of(erased.difference(&staying))
}

/// Counts the user's files that could be lost with `device`: neither this device nor any other is known to have them.
pub(crate) fn only_on(records: &[FileRecord], own_uses: &[FileUse], device: PeerId) -> FileTotal {
    let elsewhere = files_where(records, |record| {
        record.is_whole() || record.holders.iter().any(|holder| *holder != device)
    });
    FileTotal::of(own_files(records, own_uses).difference(&elsewhere))
}

/// Returns the files of the records for which `is_meant` returns `true`.
pub(crate) fn files_where(
    records: &[FileRecord],
    is_meant: impl Fn(&FileRecord) -> bool,
) -> BTreeSet<FileId> {
    let meant = records.iter().filter(|record| is_meant(record));
    meant.map(|record| record.key.file).collect()
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{AuthorId, EventId, EventOrder, UnixMs, file::FileHash};

    use super::*;
    use crate::ports::FileChange::{self, Evict, Holder, Want};

    const WHOLE: FileChange = FileChange::Complete {
        at: UnixMs(1),
        is_own: false,
    };
    const WANTED: FileChange = Want(UnixMs(1));
    const PHONE: PeerId = PeerId([1; 32]);
    const CURRENT_VALUE: u64 = 256;
    const KEN: PeerId = PeerId([2; 32]);

    /// The sizes are powers of two, so that a sum says which files were counted.
    fn key(topic: u8, size: u64) -> FileKey {
        FileKey {
            topic: TopicId([topic; 32]),
            file: FileId::new(FileHash([0; 32]), size).expect("a size"),
        }
    }

    fn record(topic: u8, size: u64, changes: &[FileChange]) -> FileRecord {
        let apply = |record, change| FileRecord::changed(record, key(topic, size), change);
        changes.iter().fold(None, apply).expect("a record")
    }

    fn own_use(size: u64, by: UsedBy) -> FileUse {
        FileUse {
            sequence: size,
            key: key(1, size),
            event: EventOrder {
                created_at: UnixMs(1).secs(),
                ms: 0,
                id: EventId([0; 32]),
            },
            author: AuthorId([0; 32]),
            by,
            is_overwritten: by == UsedBy::Entry && size != CURRENT_VALUE,
            is_last_overwritten: false,
            is_disappearing: false,
        }
    }

    #[test]
    fn a_file_is_only_here_unless_a_holder_or_another_topic_has_it() {
        let records = [
            record(1, 1, &[WHOLE]),
            record(1, 2, &[WHOLE, Holder(KEN)]),
            record(1, 4, &[WANTED]),
            record(1, 8, &[WHOLE]),
            record(2, 8, &[WHOLE]),
            record(2, 16, &[WHOLE]),
        ];
        let total = |count, bytes| FileTotal { count, bytes };
        assert_eq!(only_here(&records, None), total(3, 1 + 8 + 16));
        assert_eq!(only_here(&records, Some(TopicId([1; 32]))), total(1, 1));
    }

    #[test]
    fn an_own_file_may_be_only_on_a_device_unless_it_is_here_or_with_somebody_else() {
        let records = [
            record(1, 2, &[WHOLE]),
            record(1, 4, &[WANTED, Holder(PHONE)]),
            record(1, 8, &[WANTED, Holder(KEN)]),
            record(1, 16, &[WANTED]),
            record(1, 32, &[WHOLE, Evict]),
            record(1, 128, &[WANTED, Holder(PHONE)]),
        ];
        let posts = [1, 2, 4, 8].map(|size| own_use(size, UsedBy::Post));
        let entries = [16, 32, 64, CURRENT_VALUE].map(|size| own_use(size, UsedBy::Entry));
        let only_there = only_on(&records, &[&posts[..], &entries].concat(), PHONE);
        assert_eq!(
            (only_there.count, only_there.bytes),
            (4, 1 + 4 + 16 + CURRENT_VALUE)
        );
    }
}
