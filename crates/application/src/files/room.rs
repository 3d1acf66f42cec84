//! The ceiling for files, and the room that they leave on the disk.
//!
//! Must never evict a kept file, nor an own one that fewer than two others have, and nothing at all for a file that
//! would not fit afterwards.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    sync::Mutex,
    time::Duration,
};

use kukuri_domain::{FileId, UnixMs};
use tokio::{sync::Notify, time::Instant};

use super::{Library, lock, policy::DAY_MS};
use crate::{
    Failure,
    catalogue::problems::AttachmentProblem,
    ports::{FileChange, FileKey, FileRecord, FileStatus},
    size::size_text,
    views::FileUsage,
};

/// Eviction frees this share of the ceiling more than is needed, so that not each new file reads all records.
const SLACK_DIVISOR: u64 = 50;

/// How long files are refused without another look after no room could be made.
const FULL_PERIOD: Duration = Duration::from_secs(10);

#[derive(Default)]
pub(super) struct Room {
    state: Mutex<State>,
    /// Held while room is made.
    making: tokio::sync::Mutex<()>,
    has_evicted: Notify,
}

#[derive(Default)]
struct State {
    /// At least the bytes that are stored or reserved; `None` until they were counted.
    used: Option<u64>,
    /// The most that could be freed when that was too little, and when.
    obtainable: Option<(u64, Instant)>,
    reservations: Vec<(Option<FileKey>, u64)>,
    /// Own files whose events are about to be stored.
    pins: Vec<FileKey>,
    /// What was evicted since the last [`Room::evicted`].
    evicted: Vec<FileKey>,
}

/// Room for bytes that are being written. Their file is not evicted meanwhile.
pub(super) struct Reservation<'a>(&'a Room, (Option<FileKey>, u64));

/// Keeps a file that no event names yet from being removed.
pub(super) struct Pin<'a>(&'a Room, FileKey);

impl Room {
    pub(super) fn pin(&self, key: FileKey) -> Pin<'_> {
        lock(&self.state).pins.push(key);
        Pin(self, key)
    }

    pub(super) fn is_pinned(&self, key: &FileKey) -> bool {
        lock(&self.state).pins.contains(key)
    }

    /// Waits until files were evicted, and returns them.
    pub(super) async fn evicted(&self) -> Vec<FileKey> {
        self.has_evicted.notified().await;
        mem::take(&mut lock(&self.state).evicted)
    }

    /// Something was removed.
    pub(super) fn freed(&self) {
        lock(&self.state).obtainable = None;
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
    /// Fails if a file of which `have` bytes are here is known not to fit. It evicts nothing.
    pub(super) async fn check_room(&self, size: u64, have: u64) -> Result<(), Failure> {
        let recent = lock(&self.room.state)
            .obtainable
            .filter(|(_, at)| at.elapsed() < FULL_PERIOD);
        match self.settings.bytes_max {
            Some(ceiling)
                if size > ceiling || recent.is_some_and(|(bytes, _)| size - have > bytes) =>
            {
                Err(ceiling_reached(ceiling))
            }
            _ => self.check_disk(size - have).await,
        }
    }

    /// Fails if so many more bytes would take the room that belongs to the database.
    pub(super) async fn check_disk(&self, bytes: u64) -> Result<(), Failure> {
        let reserve = self.settings.disk_free_min;
        match self.store.free_bytes().await {
            Some(free) if free < bytes.saturating_add(reserve) => {
                Err(AttachmentProblem::DiskNearlyFull {
                    free: size_text(free),
                    reserve: size_text(reserve),
                }
                .into())
            }
            _ => Ok(()),
        }
    }

    /// Makes room below the ceiling. For a file that is fetched, `bytes` include its part.
    pub(super) async fn reserve(
        &self,
        key: Option<FileKey>,
        bytes: u64,
    ) -> Result<Reservation<'_>, Failure> {
        let _one_at_a_time = self.room.making.lock().await;
        let (reservation, used) = {
            let mut state = lock(&self.room.state);
            state.reservations.push((key, bytes));
            state.used = state.used.map(|used| used + bytes);
            (Reservation(&self.room, (key, bytes)), state.used)
        };
        match self.settings.bytes_max {
            Some(ceiling) if used.is_none_or(|used| used > ceiling) => {
                self.make_room(ceiling, bytes).await?
            }
            _ => {}
        }
        Ok(reservation)
    }

    /// Counts what is stored and reserved, and evicts what is above the ceiling. `bytes` are the latest reservation.
    async fn make_room(&self, ceiling: u64, bytes: u64) -> Result<(), Failure> {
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
        let mut records = self.index.all_file_records(None).await?;
        records.retain(|record| record.is_whole() || !busy.contains(&record.key));
        let previews = self.store.preview_bytes().await?;
        let mut used = FileUsage::of(&records, previews, None).bytes + reserved;
        if used > ceiling {
            let victims = victims(&records, &busy, self.now());
            let evictable = previews + victims.iter().map(|(bytes, _)| bytes).sum::<u64>();
            if used - evictable > ceiling {
                let obtainable = (ceiling + evictable + bytes).saturating_sub(used);
                lock(&self.room.state).obtainable = Some((obtainable, Instant::now()));
                return Err(ceiling_reached(ceiling));
            }
            self.store.clear_previews().await?;
            used -= previews;
            let mut evicted = Vec::new();
            for (bytes, keys) in victims {
                if used <= ceiling - ceiling / SLACK_DIVISOR {
                    break;
                }
                used -= bytes;
                evicted.extend(keys);
            }
            self.discard(&evicted, FileChange::Evict).await?;
            lock(&self.room.state).evicted.extend(evicted);
            self.room.has_evicted.notify_one();
        }
        lock(&self.room.state).used = Some(used);
        Ok(())
    }
}

fn ceiling_reached(ceiling: u64) -> Failure {
    AttachmentProblem::FileCeilingReached {
        ceiling: size_text(ceiling),
    }
    .into()
}

/// What may be evicted, each with its bytes and its records: the files of others before own ones, and of each the one
/// first that was looked at longest ago.
fn victims(
    records: &[FileRecord],
    busy: &BTreeSet<FileKey>,
    now: UnixMs,
) -> Vec<(u64, Vec<FileKey>)> {
    let may_go = |record: &FileRecord| {
        let is_awaited = record.status == FileStatus::Wanted && now.0 < record.used_at.0 + DAY_MS;
        !record.is_pinned() && !is_awaited && !busy.contains(&record.key)
    };
    // A whole file is stored once for all topics, a part for each.
    let mut stored = BTreeMap::<(FileId, Option<FileKey>), Vec<&FileRecord>>::new();
    for record in records.iter().filter(|record| !record.pieces.is_empty()) {
        let part = (!record.is_whole()).then_some(record.key);
        stored
            .entry((record.key.file, part))
            .or_default()
            .push(record);
    }
    let mut victims = Vec::from_iter(
        stored
            .into_values()
            .filter(|records| records.iter().all(|it| may_go(it))),
    );
    victims.sort_by_cached_key(|records| {
        (
            records.iter().any(|it| it.is_own),
            records.iter().map(|it| it.used_at).max(),
        )
    });
    let victim = |records: Vec<&FileRecord>| {
        (
            records[0].pieces.bytes(),
            records.iter().map(|it| it.key).collect(),
        )
    };
    victims.into_iter().map(victim).collect()
}
