//! Keeps files within their quota, the *ceiling*: it reserves room for new bytes, and evicts other files to make it.
//!
//! `inventory` says in which order files may be evicted. Must never evict a file of a private topic to make room for a
//! public one, nor to make room for a file that would still not fit. Must never refuse one of the user's own files
//! because of the ceiling.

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
    inventory::{Item, Rank},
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
}

impl Need {
    /// The need of a file that is being downloaded, or of a preview of it.
    pub(super) fn of(key: FileKey, bytes: u64, is_own: bool) -> Self {
        Self {
            topic: key.topic,
            key: Some(key),
            bytes,
            is_own,
        }
    }

    /// The need of a file that the user is posting, whose hash is not known yet.
    pub(super) fn of_new_file(topic: TopicId, bytes: u64) -> Self {
        Self {
            topic,
            key: None,
            bytes,
            is_own: true,
        }
    }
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

    /// Reserves room below the ceiling, and evicts files if needed. An own file may exceed the ceiling.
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
        Ok(reservation)
    }

    /// Counts the stored and reserved bytes, and evicts files to get below the ceiling. Returns whether `need` fits.
    ///
    /// `need` is already among the reservations. Previews are dropped first, and then files in the order of their rank.
    async fn make_room(&self, ceiling: u64, need: Need) -> Result<bool, Failure> {
        let _removing = self.gate.write().await;
        let (reserved, busy) = {
            let state = lock(&self.room.state);
            let busy = state
                .reservations
                .iter()
                .filter_map(|(key, _)| *key)
                .chain(state.pins.iter().copied());
            (
                state
                    .reservations
                    .iter()
                    .map(|(_, bytes)| bytes)
                    .sum::<u64>(),
                BTreeSet::from_iter(busy),
            )
        };
        let mut inventory = self.inventory().await?;
        // A running download is counted by its reservation, so do not count its pieces too.
        inventory
            .records
            .retain(|record| record.is_whole() || !busy.contains(&record.key));
        let mut used = inventory.usage(None).bytes + reserved;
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
