//! Keeps files within their limits: it reserves room for new bytes, and evicts other files to make it (ADR 0115).
//!
//! A quota that the user has set, the *ceiling*, covers all files, and evicts other people's private files too. Without
//! one, only the *cache* is evicted: previews, and the files that `inventory` calls expendable. The cache has a quota of
//! its own. All other files are limited by the disk: an automatic download must leave as much room free as the files
//! take in total, which is their *share*.
//!
//! `inventory` says in which order files may be evicted. Must never evict a file of a private topic to make room for a
//! public one, nor to make room for a file that would still not fit. Must never refuse one of the user's own files
//! because of the ceiling, nor a file that the user asks for because of the share.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    sync::Mutex,
    time::Duration,
};

use kukuri_domain::TopicId;
use tokio::{sync::Notify, time::Instant};

use super::{
    Library,
    inventory::{Inventory, Item, Rank, excess_over_share},
    lock,
};
use crate::{
    Failure,
    catalogue::{problems::AttachmentProblem, size::size_text},
    ports::{FileChange, FileKey, FileRecord},
};

/// Eviction frees this fraction of the ceiling (1/50) more than it must, so that the next files fit without a recount.
const SLACK_DIVISOR: u64 = 50;

/// How long a failure to make room is remembered. Meanwhile, files that are known not to fit are refused at once.
const FULL_PERIOD: Duration = Duration::from_secs(10);

#[derive(Default)]
pub(super) struct Room {
    state: Mutex<State>,
    /// Held while room is made.
    making: tokio::sync::Mutex<()>,
    /// Notified when `State::dropped` has a new item.
    has_dropped: Notify,
}

#[derive(Default)]
struct State {
    /// An upper bound of the bytes that are stored or reserved; `None` until they were counted.
    used: Option<u64>,
    /// The value of `used` up to which the cache is taken to fit its quota.
    recount_above: u64,
    /// For each topic for which making room has failed: the size of the largest file that would have fitted, and when.
    obtainable: BTreeMap<TopicId, (u64, Instant)>,
    /// The bytes that are being written, each with its file if that is known.
    reservations: Vec<(Option<FileKey>, u64)>,
    /// The files that the user is posting, and that no stored event refers to yet.
    pins: Vec<FileKey>,
    /// What was removed since the last [`Room::dropped`], and whether it was evicted.
    dropped: Vec<(FileKey, bool)>,
}

/// Bytes that need room.
#[derive(Clone, Copy)]
pub(super) struct Need {
    topic: TopicId,
    key: Option<FileKey>,
    bytes: u64,
    is_own: bool,
    /// Whether they are a download that nobody has asked for.
    is_automatic: bool,
}

impl Need {
    /// The need of a file that is being downloaded, or of a preview of it.
    pub(super) fn of(key: FileKey, bytes: u64, is_own: bool) -> Self {
        Self {
            topic: key.topic,
            key: Some(key),
            bytes,
            is_own,
            is_automatic: false,
        }
    }

    /// The need of a download that may have begun without the user asking.
    pub(super) fn of_download(record: &FileRecord, is_automatic: bool) -> Self {
        Self {
            is_automatic,
            ..Self::of(record.key, record.key.file.size(), record.is_own)
        }
    }

    /// The need of a file that the user is posting, whose hash is not known yet.
    pub(super) fn of_new_file(topic: TopicId, bytes: u64) -> Self {
        Self {
            topic,
            key: None,
            bytes,
            is_own: true,
            is_automatic: false,
        }
    }
}

/// The stored and reserved bytes at one moment.
struct Stock {
    inventory: Inventory,
    /// The files that are being written or posted.
    busy: BTreeSet<FileKey>,
    reserved: u64,
}

/// A guard that holds room for bytes while they are written. Their file is not evicted meanwhile.
pub(super) struct Reservation<'a>(&'a Room, (Option<FileKey>, u64));

/// A guard that protects a file from removal while no event refers to it yet.
pub(super) struct Pin<'a>(&'a Room, FileKey);

impl Room {
    pub(super) fn pin(&self, key: FileKey) -> Pin<'_> {
        lock(&self.state).pins.push(key);
        Pin(self, key)
    }

    pub(super) fn is_pinned(&self, key: &FileKey) -> bool {
        lock(&self.state).pins.contains(key)
    }

    /// Waits until files were removed, and returns each with whether it was evicted.
    pub(super) async fn dropped(&self) -> Vec<(FileKey, bool)> {
        self.has_dropped.notified().await;
        mem::take(&mut lock(&self.state).dropped)
    }

    /// Records that a file was removed. Making room may succeed again now, so earlier failures are cleared.
    pub(super) fn freed(&self, key: FileKey, is_evicted: bool) {
        let mut state = lock(&self.state);
        state.obtainable.clear();
        state.dropped.push((key, is_evicted));
        self.has_dropped.notify_one();
    }

    /// Whether a recent attempt to make room has shown that this many bytes do not fit.
    fn is_full(&self, topic: TopicId, bytes: u64) -> bool {
        let obtainable = lock(&self.state).obtainable.get(&topic).copied();
        obtainable.is_some_and(|(most, at)| bytes > most && at.elapsed() < FULL_PERIOD)
    }
}

impl State {
    fn reserved(&self) -> u64 {
        self.reservations.iter().map(|(_, bytes)| bytes).sum()
    }
}

impl Drop for Reservation<'_> {
    fn drop(&mut self) {
        remove_one(&mut lock(&self.0.state).reservations, &self.1);
    }
}

impl Drop for Pin<'_> {
    fn drop(&mut self) {
        remove_one(&mut lock(&self.0.state).pins, &self.1);
    }
}

fn remove_one<T: PartialEq>(items: &mut Vec<T>, item: &T) {
    if let Some(index) = items.iter().position(|other| other == item) {
        items.swap_remove(index);
    }
}

impl Library {
    /// Fails if the rest of a file is known not to fit. It evicts nothing.
    pub(super) async fn check_room(&self, record: &FileRecord) -> Result<(), Failure> {
        let size = record.key.file.size();
        let rest = size - record.pieces.bytes();
        match self.settings.bytes_max.filter(|_| !record.is_own) {
            Some(ceiling) if size > ceiling || self.room.is_full(record.key.topic, rest) => {
                Err(ceiling_reached(ceiling))
            }
            _ => self.disk_reserve.check(rest).await,
        }
    }

    /// Fails if an automatic download is known to exceed the files' share of the disk. It evicts nothing.
    pub(super) fn check_share(&self, need: Need) -> Result<(), Failure> {
        let is_limited = need.is_automatic && self.settings.default_quota().is_some();
        if is_limited && self.room.is_full(need.topic, need.bytes) {
            return Err(AttachmentProblem::DiskShareReached.into());
        }
        Ok(())
    }

    /// Reserves room within the limits, and evicts files if needed. An own file may exceed the ceiling.
    pub(super) async fn reserve(&self, need: Need) -> Result<Reservation<'_>, Failure> {
        let _one_at_a_time = self.room.making.lock().await;
        let (reservation, used) = {
            let mut state = lock(&self.room.state);
            let reserved = (need.key, need.bytes);
            state.reservations.push(reserved);
            state.used = state.used.map(|used| used + need.bytes);
            (Reservation(&self.room, reserved), state.used)
        };
        // Only count and evict if the running estimate exceeds the ceiling, or there is no estimate yet.
        let is_passed = |ceiling: &u64| used.is_none_or(|used| used > *ceiling);
        if let Some(ceiling) = self.settings.bytes_max.filter(is_passed) {
            // The user's own file is stored in any case, so skip an eviction that has just failed.
            let is_known_full = need.is_own && self.room.is_full(need.topic, need.bytes);
            if !is_known_full && !self.make_room(ceiling, need).await? && !need.is_own {
                return Err(ceiling_reached(ceiling));
            }
        }
        if let Some(quota) = self.settings.default_quota() {
            self.trim_cache(quota, need).await?;
        }
        Ok(reservation)
    }

    /// Evicts from the cache to keep it within `quota`, and all files within their share of the disk.
    ///
    /// `need` is already among the reservations. This fails only if that is automatic and would exceed the share.
    async fn trim_cache(&self, quota: u64, need: Need) -> Result<(), Failure> {
        let free = if need.is_automatic {
            self.store.free_bytes().await
        } else {
            None
        };
        // The disk still counts the reserved bytes as free.
        let over_share =
            |used, reserved| free.map_or(0, |free| excess_over_share(used, reserved, free));
        {
            let state = lock(&self.room.state);
            let fits =
                |used| used <= state.recount_above && over_share(used, state.reserved()) == 0;
            if state.used.is_some_and(fits) {
                return Ok(());
            }
        }
        let _removing = self.gate.write().await;
        let Stock {
            inventory,
            busy,
            reserved,
        } = self.take_stock().await?;
        let used = inventory.bytes() + reserved;
        let is_private = inventory.is_private(need.topic);
        let is_cached = !is_private && !need.is_own;
        let cached = inventory.cache_bytes() + if is_cached { need.bytes } else { 0 };
        let mut victims = inventory.victims(&busy, 0, self.now());
        victims.retain(|item| item.is_expendable && (is_private || item.rank <= Rank::Public));
        let evictable = inventory.preview_bytes + victims.iter().map(Item::bytes).sum::<u64>();
        let over_share = over_share(used, reserved);
        if over_share > evictable {
            let obtainable = need.bytes.saturating_sub(over_share - evictable);
            let mut state = lock(&self.room.state);
            state.used = Some(used);
            state
                .obtainable
                .insert(need.topic, (obtainable, Instant::now()));
            return Err(AttachmentProblem::DiskShareReached.into());
        }
        let excess = over_share.max(cached.saturating_sub(quota));
        let mut freed = 0;
        if excess > 0 {
            self.store.clear_previews().await?;
            freed = inventory.preview_bytes;
            let mut evicted = Vec::new();
            for item in victims {
                if freed >= excess + cached / SLACK_DIVISOR {
                    break;
                }
                freed += item.bytes();
                evicted.extend(item.records.iter().map(|record| record.key));
            }
            self.discard(&evicted, FileChange::Evict).await?;
        }
        let mut state = lock(&self.room.state);
        state.used = Some(used - freed);
        // The cache grows by new files, and by the values that they overwrite, which are mostly of a similar size.
        state.recount_above = used - freed + quota.saturating_sub(cached - freed);
        Ok(())
    }

    /// Reads the records and the reservations. The caller must hold the write lock of `Library::gate`.
    async fn take_stock(&self) -> Result<Stock, Failure> {
        let (reserved, busy) = {
            let state = lock(&self.room.state);
            let written = state.reservations.iter().filter_map(|(key, _)| *key);
            let busy = written.chain(state.pins.iter().copied());
            (state.reserved(), BTreeSet::from_iter(busy))
        };
        let mut inventory = self.inventory().await?;
        // A running download is counted by its reservation, so do not count its pieces too.
        inventory
            .records
            .retain(|record| record.is_whole() || !busy.contains(&record.key));
        Ok(Stock {
            inventory,
            busy,
            reserved,
        })
    }

    /// Counts the stored and reserved bytes, and evicts files to get below the ceiling. Returns whether `need` fits.
    ///
    /// `need` is already among the reservations. Previews are dropped first, and then files in the order of their rank.
    async fn make_room(&self, ceiling: u64, need: Need) -> Result<bool, Failure> {
        let _removing = self.gate.write().await;
        let Stock {
            inventory,
            busy,
            reserved,
        } = self.take_stock().await?;
        let mut used = inventory.bytes() + reserved;
        let mut victims = inventory.victims(&busy, ceiling, self.now());
        // A file of a public topic may only displace files of public topics.
        if !inventory.is_private(need.topic) {
            victims.retain(|item| item.rank <= Rank::Public);
        }
        let evictable = inventory.preview_bytes + victims.iter().map(Item::bytes).sum::<u64>();
        let fits = used - evictable <= ceiling;
        let obtainable = (ceiling + evictable + need.bytes).saturating_sub(used);
        if used > ceiling && (fits || need.is_own) {
            self.store.clear_previews().await?;
            used -= inventory.preview_bytes;
            let mut evicted = Vec::new();
            let mut private = Vec::new();
            for item in victims {
                // A file whose author can no longer send it may be the last copy. Evict it only to get below the
                // ceiling, not to gain the extra slack.
                let goal = match item.rank {
                    Rank::LastCopy => ceiling,
                    _ => ceiling - ceiling / SLACK_DIVISOR,
                };
                // Stop at the goal. If the new file will not fit anyway, also stop before the private files.
                if used <= goal || !fits && item.rank >= Rank::Private {
                    break;
                }
                if item.rank >= Rank::Private && item.records[0].is_whole() {
                    private.push(item.records[0].key.file);
                }
                used -= item.bytes();
                evicted.extend(item.records.iter().map(|record| record.key));
            }
            // Save the private files to the backup first, except those of disappearing messages.
            private.retain(|file| inventory.lasting.contains(file));
            self.back_up(private).await;
            self.discard(&evicted, FileChange::Evict).await?;
        }
        let mut state = lock(&self.room.state);
        state.used = Some(used);
        if !fits {
            let full = (obtainable, Instant::now());
            state.obtainable.insert(need.topic, full);
        }
        Ok(fits)
    }
}

fn ceiling_reached(ceiling: u64) -> Failure {
    AttachmentProblem::FileCeilingReached {
        ceiling: size_text(ceiling),
    }
    .into()
}
