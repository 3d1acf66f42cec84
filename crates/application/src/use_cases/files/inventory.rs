//! Adds up the disk space that files take, and ranks the files for eviction when their quota (the *ceiling*) is full.
//!
//! `room` does the evicting. Must never offer for eviction a file that the user has chosen to keep, nor one that the
//! user has posted, unless that is the overwritten value of a key-value entry.
//!
//! A *last copy* is a file of a private topic whose author can no longer send it again, so it may be lost once it is
//! evicted. Last copies must not be offered while they take no more than half of the ceiling.
//!
//! While the user has set no quota, only *expendable* files go: other people's in public topics, those of overwritten
//! values except each key's last, and those that no event refers to, as when their author was shut out.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{FileId, TopicId, UnixMs};
use kukuri_protocol::safeguard::Safeguard;

use super::{FileServices, FileSettings, authors::Authors, policy::DAY_MS};
use crate::{
    Failure,
    ports::{EventStore, FileKey, FileRecord, FileStatus, FileUse, FileUseQuery, TopicBook},
    use_cases::maintenance::doctor::FileRoom,
    views::FileUsage,
};

/// The share of the ceiling, in percent, from which the user is warned.
const NEARLY_FULL_PERCENT: u64 = 80;

/// Last copies stay while they take no more than the ceiling divided by this. The rest is for new files.
const LAST_COPIES_DIVISOR: u64 = 2;

/// The records of all files, with what decides their rank.
pub(super) struct Inventory {
    pub(super) records: Vec<FileRecord>,
    private: BTreeSet<TopicId>,
    /// The files that only overwritten key-value entries refer to.
    overwritten: BTreeSet<FileKey>,
    /// The files of the value that each key had last before its current one, or before its deletion.
    last_values: BTreeSet<FileKey>,
    /// The files that an event refers to. The others belong to posts that have ended, or whose author is shut out.
    named: BTreeSet<FileKey>,
    /// The private files whose authors can no longer send them again.
    last_copies: BTreeSet<FileKey>,
    /// The files that belong in a backup, because at least one event that refers to them is not a disappearing message.
    pub(super) lasting: BTreeSet<FileId>,
    pub(super) preview_bytes: u64,
}

/// How much it matters that a file stays. The lowest rank is evicted first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// A file of a public topic that was fetched automatically and never shown, or is an overwritten value.
    Unseen,
    Public,
    /// An overwritten value of a private topic.
    Overwritten,
    Private,
    /// A file of a private topic in which its author has no device left. Other members may evict their copies too.
    LastCopy,
    /// A file that the user has chosen to keep. It is never evicted.
    Kept,
    /// A file that the user has posted. It is never evicted.
    Own,
}

/// One unit of eviction: a complete file, which is stored once for all topics, or one topic's partial download.
pub(super) struct Item<'a> {
    pub(super) records: Vec<&'a FileRecord>,
    pub(super) rank: Rank,
    /// Whether it belongs to the cache, and so may be evicted although the user has set no quota.
    pub(super) is_expendable: bool,
}

impl Item<'_> {
    pub(super) fn bytes(&self) -> u64 {
        self.records[0].pieces.bytes()
    }
}

/// Measures the disk space that a profile's files take, and how much is left for them. It needs no node.
///
/// # Errors
/// When the database cannot be read.
pub async fn measure(
    index: &dyn EventStore,
    book: &dyn TopicBook,
    files: &FileServices,
) -> Result<FileRoom, Failure> {
    // Previews that cannot be listed only make the sum smaller.
    let preview_bytes = files.store.preview_bytes().await.unwrap_or(0);
    let inventory = Inventory::read(index, book, &Authors::default(), preview_bytes).await?;
    let wanted = inventory.records.iter();
    let wanted = wanted.filter(|record| record.status == FileStatus::Wanted);
    let free_bytes = files.store.free_bytes().await;
    Ok(FileRoom {
        usage: inventory.usage(&files.settings, free_bytes),
        wanted_bytes: wanted.map(|it| it.key.file.size()).max().unwrap_or(0),
        free_bytes,
        free_bytes_min: files.settings.disk_free_min,
    })
}

/// Returns how many bytes of files must go so that `used` bytes do not exceed the room that is left free.
///
/// `coming` of them are not on the disk yet. Each byte that goes also adds to the `free` room, so it counts twice.
pub(super) fn excess_over_share(used: u64, coming: u64, free: u64) -> u64 {
    (used + coming).saturating_sub(free).div_ceil(2)
}

/// The private topics of a profile, joined or left.
pub(super) async fn private_topics(book: &dyn TopicBook) -> Result<BTreeSet<TopicId>, Failure> {
    let names = book.private_names().await?;
    Ok(names.into_iter().map(|(topic, _)| topic).collect())
}

/// Finds the files of private topics whose authors are no longer members, or that this device can no longer ask for.
async fn find_last_copies(
    book: &dyn TopicBook,
    authors: &Authors,
    private: &BTreeSet<TopicId>,
    uses: &[FileUse],
) -> Result<BTreeSet<FileKey>, Failure> {
    // The people who can still be asked in each private topic. The safeguard is always on, except in simulations.
    let mut present = BTreeMap::new();
    let topics = BTreeSet::from_iter(uses.iter().map(|named| named.key.topic));
    for topic in topics
        .intersection(private)
        .filter(|_| Safeguard::KeepLastCopies.is_on())
    {
        let people = authors.list_within_reach(book, *topic).await?;
        present.extend(people.map(|people| (*topic, people)));
    }
    let is_gone = |named: &&FileUse| {
        let people = present.get(&named.key.topic);
        people.is_some_and(|people| !people.contains(&named.author))
    };
    let mut files = BTreeSet::from_iter(uses.iter().filter(is_gone).map(|named| named.key));
    // A file is no last copy if somebody who is still a member has posted it too.
    for named in uses.iter().filter(|named| !is_gone(named)) {
        files.remove(&named.key);
    }
    Ok(files)
}

impl Inventory {
    pub(super) async fn read(
        index: &dyn EventStore,
        book: &dyn TopicBook,
        authors: &Authors,
        preview_bytes: u64,
    ) -> Result<Self, Failure> {
        let records = index.all_file_records(None).await?;
        let uses = index.file_uses(FileUseQuery::ALL).await?;
        let lost = uses.iter().filter(|named| named.is_overwritten);
        let mut overwritten = BTreeSet::from_iter(lost.map(|named| named.key));
        for named in uses.iter().filter(|named| !named.is_overwritten) {
            overwritten.remove(&named.key);
        }
        let private = private_topics(book).await?;
        let lasting = uses.iter().filter(|named| !named.is_disappearing);
        let lasting = BTreeSet::from_iter(lasting.map(|named| named.key.file));
        let last_values = uses.iter().filter(|named| named.is_last_overwritten);
        Ok(Self {
            records,
            last_values: last_values.map(|named| named.key).collect(),
            named: uses.iter().map(|named| named.key).collect(),
            lasting,
            last_copies: find_last_copies(book, authors, &private, &uses).await?,
            private,
            overwritten,
            preview_bytes,
        })
    }

    pub(super) fn is_private(&self, topic: TopicId) -> bool {
        self.private.contains(&topic)
    }

    /// The disk space that all files and previews take.
    pub(super) fn bytes(&self) -> u64 {
        self.preview_bytes + self.items().iter().map(Item::bytes).sum::<u64>()
    }

    /// The part of that which previews and expendable files take.
    pub(super) fn cache_bytes(&self) -> u64 {
        let expendable = self.items().into_iter().filter(|item| item.is_expendable);
        self.preview_bytes + expendable.map(|item| item.bytes()).sum::<u64>()
    }

    /// Adds up the disk space by kind of file, and decides whether the user must be warned that it is running out.
    pub(super) fn usage(&self, settings: &FileSettings, free_bytes: Option<u64>) -> FileUsage {
        let ceiling_bytes = settings.bytes_max;
        let mut usage = FileUsage {
            bytes: self.preview_bytes,
            preview_bytes: self.preview_bytes,
            ceiling_bytes,
            ..FileUsage::default()
        };
        for item in self.items() {
            usage.bytes += item.bytes();
            if !item.records[0].is_whole() {
                continue;
            }
            usage.files += 1;
            match item.rank {
                Rank::Own => usage.own_bytes += item.bytes(),
                Rank::Kept => usage.kept_bytes += item.bytes(),
                Rank::Private => usage.private_bytes += item.bytes(),
                Rank::LastCopy => {
                    usage.private_bytes += item.bytes();
                    usage.last_copy_bytes += item.bytes();
                }
                Rank::Unseen | Rank::Public => usage.public_bytes += item.bytes(),
                Rank::Overwritten => {}
            }
            let is_lone = item.records.iter().all(|record| record.holders.is_empty());
            usage.only_here += u64::from(item.rank == Rank::Own && is_lone);
        }
        // Warn if the user's own, kept and private files nearly fill the ceiling, or leave no room for the largest file
        // that is waiting for download or was evicted from a private topic.
        let is_lacked = |record: &&FileRecord| match record.status {
            FileStatus::Wanted => true,
            FileStatus::Evicted => self.rank(record) == Rank::Private,
            FileStatus::Whole | FileStatus::Stopped => false,
        };
        let lacked = self.records.iter().filter(is_lacked);
        let largest = lacked.map(|it| it.key.file.size()).max().unwrap_or(0);
        let lasting = usage.own_bytes + usage.kept_bytes + usage.private_bytes;
        usage.is_nearly_full = ceiling_bytes.is_some_and(|ceiling| {
            lasting >= ceiling / 100 * NEARLY_FULL_PERCENT || lasting + largest > ceiling
        });
        usage.has_last_copies_at_risk = usage.is_nearly_full
            && ceiling_bytes.is_some_and(|ceiling| {
                usage.last_copy_bytes >= ceiling / LAST_COPIES_DIVISOR / 100 * NEARLY_FULL_PERCENT
            });
        let free_bytes = free_bytes.filter(|_| settings.default_quota().is_some());
        usage.is_paused = free_bytes.is_some_and(|free| {
            let waiting = self
                .records
                .iter()
                .filter(|it| it.status == FileStatus::Wanted && !it.is_kept);
            let rests = waiting.map(|it| it.key.file.size() - it.pieces.bytes());
            let coming = rests.max().unwrap_or(0);
            excess_over_share(usage.bytes + coming, coming, free) > self.cache_bytes()
        });
        usage
    }

    /// Lists what may be evicted, in order: by rank, and within a rank the least recently used first.
    ///
    /// It leaves out the `busy` files, partial downloads that were asked for within a day, and the last copies that fit
    /// into their share of the `ceiling`.
    pub(super) fn victims(
        &self,
        busy: &BTreeSet<FileKey>,
        ceiling: u64,
        now: UnixMs,
    ) -> Vec<Item<'_>> {
        let is_in_use = |record: &&FileRecord| {
            busy.contains(&record.key)
                || record.status == FileStatus::Wanted && now.0 < record.used_at.0 + DAY_MS
        };
        let mut items = self.items();
        // The safeguard is always on, except in simulations.
        let may_go = |item: &Item<'_>| item.rank < Rank::Kept || !Safeguard::KeepOwnFiles.is_on();
        items.retain(|item| may_go(item) && !item.records.iter().any(is_in_use));
        items
            .sort_by_cached_key(|item| (item.rank, item.records.iter().map(|it| it.used_at).max()));
        // Go through the list backwards, so that the most recently used last copies are the ones that are spared.
        let mut share = ceiling / LAST_COPIES_DIVISOR;
        items.reverse();
        items.retain(|item| {
            let stays = item.rank == Rank::LastCopy && item.bytes() <= share;
            if stays {
                share -= item.bytes();
            }
            !stays
        });
        items.reverse();
        items
    }

    /// Groups the records into units of eviction. A file in several topics gets the highest rank that it has in any.
    fn items(&self) -> Vec<Item<'_>> {
        let mut items = BTreeMap::<(FileId, Option<TopicId>), Item<'_>>::new();
        for record in self.records.iter().filter(|it| !it.pieces.is_empty()) {
            let part = (!record.is_whole()).then_some(record.key.topic);
            let item = items.entry((record.key.file, part)).or_insert(Item {
                records: Vec::new(),
                rank: Rank::Unseen,
                is_expendable: true,
            });
            item.records.push(record);
            item.rank = item.rank.max(self.rank(record));
            item.is_expendable &= self.is_expendable(record);
        }
        items.into_values().collect()
    }

    fn is_expendable(&self, record: &FileRecord) -> bool {
        let is_last_value = self.last_values.contains(&record.key);
        match self.rank(record) {
            Rank::Unseen | Rank::Public => !(record.is_own && is_last_value),
            Rank::Overwritten => !is_last_value,
            Rank::Private => !self.named.contains(&record.key),
            Rank::LastCopy | Rank::Kept | Rank::Own => false,
        }
    }

    fn rank(&self, record: &FileRecord) -> Rank {
        let is_overwritten = self.overwritten.contains(&record.key);
        if record.is_own && !is_overwritten {
            Rank::Own
        } else if record.is_kept {
            Rank::Kept
        } else if !self.is_private(record.key.topic) {
            if is_overwritten || record.is_hidden {
                Rank::Unseen
            } else {
                Rank::Public
            }
        } else if is_overwritten {
            Rank::Overwritten
        } else if record.is_whole() && self.last_copies.contains(&record.key) {
            Rank::LastCopy
        } else {
            Rank::Private
        }
    }
}
