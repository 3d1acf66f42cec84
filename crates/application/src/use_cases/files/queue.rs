//! Schedules file downloads: which run now, which wait for their turn, and which wait for a retry.
//!
//! It mirrors the file records that are marked for download (*wanted*), and adds the state that need not survive a
//! restart. `wanting` adds files, and `fetching` takes them. A download runs in one of a few *slots*. When those are
//! taken, further small files can run within a *window*, a budget of bytes that adapts to the connection. Must never
//! let large files, or the many files of a topic's history, delay a picture that is on the screen.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    mem,
    sync::Mutex,
    time::Duration,
};

use kukuri_domain::{
    PeerId, TopicId,
    file::{Outline, PieceSet},
};
use tokio::{
    sync::Notify,
    time::{Instant, timeout_at},
};
use tokio_util::sync::CancellationToken;

use super::{RETRY_DELAY, lock};
use crate::{
    ports::{FileKey, FileRecord, FileStatus},
    views::{Availability, FileState},
};

/// The number of slots, which take downloads of any size.
const RUNNING_MAX: usize = 8;
/// A background download gets a slot only while fewer than this many are taken, which leaves some for urgent ones.
const BACKGROUND_MAX: usize = 6;

/// The most running downloads that may be larger than [`LARGE_BYTES`].
const LARGE_MAX: usize = 3;
pub(super) const LARGE_BYTES: u64 = 10 << 20;

/// The first size of the window, which grows up to `WINDOW_BYTES_MAX`.
///
/// A small file spends most of its time on round trips. So further downloads start beyond the slots, as long as all
/// running ones together fit into the window.
const WINDOW_FIRST_BYTES: u64 = 2 << 20;
const WINDOW_BYTES_MAX: u64 = 8 << 20;

/// A file that arrives within this time widens the window by its size, and any other narrows it.
///
/// On a saturated connection, a picture on the screen therefore takes about this long.
const QUICK: Duration = Duration::from_millis(1_500);

/// The window takes no further download once this many are running in all.
const WINDOW_FILES_MAX: usize = 64;

/// The seconds before the next attempt, after each attempt that failed. The last value repeats.
const BACKOFF_SECONDS: [u64; 5] = [2, 10, 30, 120, 600];

/// The time that each queued file adds to the retry delay of a file that could not be stored.
///
/// Thousands of files may wait while the quota is full, and this limits the rate of their retries.
const RETRY_PACE: Duration = Duration::from_millis(200);

/// Why a file is wanted, the most urgent first: the user asked, it is on the screen, or neither.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Priority {
    Asked,
    Viewed,
    Background,
}

/// How an attempt ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    /// The file is here, or no longer wanted.
    Over,
    /// The download is tried again later. Until then, screens show this state.
    Later(FileState),
}

/// The live progress of a download, which may be ahead of its stored record.
#[derive(Debug, Clone, Default)]
pub(super) struct Transfer {
    /// The hashes of the file's pieces (its outline) and the pieces written so far; `None` until a piece has arrived.
    pub(super) pieces: Option<(Outline, PieceSet)>,
    /// The number of members from whom pieces are being fetched.
    pub(super) providers: usize,
    /// The reason why the download is stuck, if it is. The next piece clears it.
    pub(super) trouble: Option<FileState>,
}

impl Transfer {
    /// Updates the state that was read from a file's record with this live progress.
    pub(super) fn add_to(&self, availability: &mut Availability) {
        if !availability.is_wanted {
            return;
        }
        availability.providers = self.providers;
        if let Some((_, pieces)) = self
            .pieces
            .as_ref()
            .filter(|(_, pieces)| !pieces.is_empty())
        {
            (availability.state, availability.have) = (FileState::Partly, pieces.bytes());
        }
        availability.state = self.trouble.unwrap_or(availability.state);
    }
}

/// The permission to start one download attempt, which `Queue::next` gives out.
pub(super) struct Turn {
    pub(super) key: FileKey,
    pub(super) priority: Priority,
    pub(super) cancel: CancellationToken,
}

#[derive(Default)]
pub(super) struct Queue {
    state: Mutex<State>,
    changed: Notify,
}

#[derive(Default)]
struct State {
    /// All queued files. Each of them is also in one of `ready`, `waiting` and `running`.
    jobs: BTreeMap<FileKey, Job>,
    /// The jobs that can start, the most urgent first. Among equally urgent ones, the last one queued comes first.
    ready: BTreeSet<(Priority, Reverse<u64>, FileKey)>,
    /// The jobs that wait for a retry, ordered by its time.
    waiting: BTreeSet<(Instant, FileKey)>,
    running: BTreeMap<FileKey, Running>,
    /// Counts the calls of `push`, which gives the jobs their order.
    added: u64,
    /// The current size of the window. `None` stands for `WINDOW_FIRST_BYTES`.
    window_bytes: Option<u64>,
}

struct Job {
    priority: Priority,
    /// The value of `State::added` when the file was last queued.
    added: u64,
    /// The time of the retry, if the job waits for one.
    due: Option<Instant>,
    failures: usize,
    transfer: Transfer,
}

struct Running {
    cancel: CancellationToken,
    /// The neighbours that have connected since the attempt last called `take_met`.
    met: Vec<PeerId>,
    /// Whether the file was requested again during this attempt, so that it must stay queued when the attempt ends.
    is_renewed: bool,
    /// Whether it runs in the window, and so takes none of the slots.
    is_in_window: bool,
    began: Instant,
}

impl Queue {
    /// Queues a file, or moves it ahead. Only `Priority::Asked` also ends its wait for a retry.
    pub(super) fn push(&self, key: FileKey, priority: Priority) {
        let mut state = lock(&self.state);
        state.added += 1;
        let mut job = state.take(&key).unwrap_or(Job {
            priority,
            added: 0,
            due: None,
            failures: 0,
            transfer: Transfer::default(),
        });
        (job.priority, job.added) = (job.priority.min(priority), state.added);
        if priority == Priority::Asked {
            (job.due, job.failures, job.transfer.trouble) = (None, 0, None);
        }
        if let Some(running) = state.running.get_mut(&key) {
            running.is_renewed |= priority == Priority::Asked || running.cancel.is_cancelled();
        }
        state.put(key, job);
        self.changed.notify_one();
    }

    /// Queues a file in the background if its record is marked for download, as after a restart.
    pub(super) fn resume(&self, record: &FileRecord) {
        if record.status == FileStatus::Wanted {
            self.push(record.key, Priority::Background);
        }
    }

    /// Removes a file, and ends its attempt.
    pub(super) fn cancel(&self, key: &FileKey) {
        let mut state = lock(&self.state);
        state.take(key);
        if let Some(running) = state.running.get(key) {
            running.cancel.cancel();
        }
    }

    /// Handles a new neighbour in a topic: running downloads will ask it, and waiting ones are retried at once.
    pub(super) fn met(&self, topic: TopicId, peer: PeerId) {
        let mut state = lock(&self.state);
        for (_, running) in state
            .running
            .iter_mut()
            .filter(|(key, _)| key.topic == topic)
        {
            running.met.push(peer);
        }
        drop(state);
        self.retry(topic);
    }

    /// Retries all waiting downloads of a topic at once.
    pub(super) fn retry(&self, topic: TopicId) {
        let mut state = lock(&self.state);
        let waiting = state.waiting.iter().map(|(_, key)| *key);
        for key in Vec::from_iter(waiting.filter(|key| key.topic == topic)) {
            state.make_ready(key);
        }
        self.changed.notify_one();
    }

    /// Retries one download at once, if it waits.
    pub(super) fn retry_file(&self, key: FileKey) {
        lock(&self.state).make_ready(key);
        self.changed.notify_one();
    }

    /// Whether a download waits for a retry.
    pub(super) fn is_waiting(&self, key: &FileKey) -> bool {
        let state = lock(&self.state);
        state.jobs.get(key).is_some_and(|job| job.due.is_some())
    }

    /// Takes the neighbours that have connected during a file's attempt since the last call.
    pub(super) fn take_met(&self, key: &FileKey) -> Vec<PeerId> {
        let mut state = lock(&self.state);
        state
            .running
            .get_mut(key)
            .map(|running| mem::take(&mut running.met))
            .unwrap_or_default()
    }

    /// Waits until an attempt may begin. Cancel-safe.
    pub(super) async fn next(&self) -> Turn {
        loop {
            let due = {
                let mut state = lock(&self.state);
                if let Some(turn) = state.start(Instant::now()) {
                    return turn;
                }
                state.waiting.first().map(|(due, _)| *due)
            };
            match due {
                Some(due) => drop(timeout_at(due, self.changed.notified()).await),
                None => self.changed.notified().await,
            }
        }
    }

    /// Records how an attempt ended, and schedules a retry if needed. Returns whether screens need an update.
    pub(super) fn finish(&self, key: FileKey, outcome: Outcome) -> bool {
        let mut state = lock(&self.state);
        self.changed.notify_one();
        let (Some(running), Some(mut job)) = (state.running.remove(&key), state.take(&key)) else {
            return false;
        };
        let before = mem::take(&mut job.transfer);
        let has_come = outcome == Outcome::Over && before.pieces.is_some();
        state.adjust_window(key, has_come && running.began.elapsed() < QUICK);
        match outcome {
            // In the first two cases the file was requested again during the attempt, so it is ready again at once.
            _ if running.is_renewed && running.cancel.is_cancelled() => {}
            // A file for which an automatic download has no room may still come now that the user asks for it.
            Outcome::Over | Outcome::Later(FileState::NoRoom) if running.is_renewed => {}
            Outcome::Over => return true,
            // A neighbour has connected whom the attempt has not asked yet, so retry without a delay.
            Outcome::Later(_) if !running.met.is_empty() => job.transfer.trouble = before.trouble,
            Outcome::Later(trouble) => {
                let backoff = BACKOFF_SECONDS[job.failures.min(BACKOFF_SECONDS.len() - 1)];
                let delay = match trouble {
                    FileState::NoRoom | FileState::NotStored => {
                        RETRY_DELAY.max(RETRY_PACE * state.jobs.len() as u32)
                    }
                    _ => Duration::from_secs(backoff),
                };
                (job.due, job.failures) = (Some(Instant::now() + delay), job.failures + 1);
                job.transfer.trouble = Some(trouble);
            }
        }
        let has_changed = outcome == Outcome::Over || job.transfer.trouble != before.trouble;
        state.put(key, job);
        has_changed
    }

    /// Records the progress of an attempt after a new piece, and resets its failures.
    pub(super) fn progress(&self, key: &FileKey, pieces: (Outline, PieceSet), providers: usize) {
        if let Some(job) = lock(&self.state).jobs.get_mut(key) {
            job.failures = 0;
            job.transfer = Transfer {
                pieces: Some(pieces),
                providers,
                trouble: None,
            };
        }
    }

    /// Records from how many members pieces come. Returns whether that has changed.
    pub(super) fn set_providers(&self, key: &FileKey, providers: usize) -> bool {
        let mut state = lock(&self.state);
        let job = state.jobs.get_mut(key);
        job.is_some_and(|job| mem::replace(&mut job.transfer.providers, providers) != providers)
    }

    /// Records why a running attempt gets no pieces. Returns whether the reason has changed.
    pub(super) fn set_trouble(&self, key: &FileKey, trouble: FileState) -> bool {
        let mut state = lock(&self.state);
        let job = state.jobs.get_mut(key);
        job.is_some_and(|job| job.transfer.trouble.replace(trouble) != Some(trouble))
    }

    pub(super) fn transfer(&self, key: &FileKey) -> Option<Transfer> {
        lock(&self.state)
            .jobs
            .get(key)
            .map(|job| job.transfer.clone())
    }

    /// The files of a topic that are being fetched, or wait only for their turn.
    pub(super) fn list_active(&self, topic: TopicId) -> BTreeSet<FileKey> {
        let state = lock(&self.state);
        let jobs = state.jobs.iter();
        let active = jobs.filter(|(key, job)| key.topic == topic && job.due.is_none());
        active.map(|(key, _)| *key).collect()
    }

    /// Returns the topics that have queued files.
    pub(super) fn topics(&self) -> BTreeSet<TopicId> {
        lock(&self.state).jobs.keys().map(|key| key.topic).collect()
    }
}

impl State {
    /// Removes a job from `jobs`, and from `ready` or `waiting`.
    fn take(&mut self, key: &FileKey) -> Option<Job> {
        let job = self.jobs.remove(key)?;
        match job.due {
            Some(due) => self.waiting.remove(&(due, *key)),
            None => self.ready.remove(&(job.priority, Reverse(job.added), *key)),
        };
        Some(job)
    }

    /// Inserts a job, and lists it in `ready` or `waiting` unless it is running.
    fn put(&mut self, key: FileKey, job: Job) {
        if !self.running.contains_key(&key) {
            match job.due {
                Some(due) => self.waiting.insert((due, key)),
                None => self.ready.insert((job.priority, Reverse(job.added), key)),
            };
        }
        self.jobs.insert(key, job);
    }

    fn make_ready(&mut self, key: FileKey) {
        if let Some(job) = self.take(&key) {
            self.put(key, Job { due: None, ..job });
        }
    }

    fn adjust_window(&mut self, ended: FileKey, was_quick: bool) {
        let bytes = self.window_bytes.unwrap_or(WINDOW_FIRST_BYTES);
        self.window_bytes = if self.running.is_empty() && self.ready.is_empty() {
            // Reset the window, because the next files may come over another connection.
            None
        } else if was_quick {
            Some(WINDOW_BYTES_MAX.min(bytes + ended.file.size()))
        } else {
            Some(bytes.saturating_sub(ended.file.size()))
        };
    }

    fn fits_window(&self, next: &FileKey) -> bool {
        let all = self.running.keys().chain([next]);
        let bytes: u64 = all.map(|key| key.file.size()).sum();
        self.running.len() < WINDOW_FILES_MAX
            && bytes <= self.window_bytes.unwrap_or(WINDOW_FIRST_BYTES)
    }

    /// Starts the most urgent job that is ready, if a slot or the window has room for it.
    fn start(&mut self, now: Instant) -> Option<Turn> {
        while let Some((_, key)) = self.waiting.first().copied().filter(|(due, _)| *due <= now) {
            self.make_ready(key);
        }
        let is_large = |key: &FileKey| key.file.size() > LARGE_BYTES;
        let has_room_for_large =
            self.running.keys().filter(|key| is_large(key)).count() < LARGE_MAX;
        let next = *self
            .ready
            .iter()
            .find(|(.., key)| has_room_for_large || !is_large(key))?;
        let (priority, _, key) = next;
        let running_max = if priority == Priority::Background {
            BACKGROUND_MAX
        } else {
            RUNNING_MAX
        };
        let in_slots = self.running.values().filter(|it| !it.is_in_window);
        let is_in_window = in_slots.count() >= running_max;
        if is_in_window && !self.fits_window(&key) {
            return None;
        }
        self.ready.remove(&next);
        let cancel = CancellationToken::new();
        self.running.insert(
            key,
            Running {
                cancel: cancel.clone(),
                met: Vec::new(),
                is_renewed: false,
                is_in_window,
                began: now,
            },
        );
        Some(Turn {
            key,
            priority,
            cancel,
        })
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{
        FileId,
        file::{Digest, FileHash},
    };

    use super::*;

    const PHOTO_BYTES: u64 = 128 << 10;

    fn key(n: u8) -> FileKey {
        FileKey {
            topic: TopicId([0; 32]),
            file: FileId::new(FileHash([n; 32]), PHOTO_BYTES).expect("a file"),
        }
    }

    fn start_all(queue: &Queue) -> Vec<FileKey> {
        let start = || lock(&queue.state).start(Instant::now());
        std::iter::from_fn(start).map(|turn| turn.key).collect()
    }

    /// How many photos run in each of four rounds that take this long.
    async fn rounds(time: Duration) -> Vec<usize> {
        let queue = Queue::default();
        let mut counts = Vec::new();
        (0..200).for_each(|n| queue.push(key(n), Priority::Background));
        let outline = Digest::of(&[0]).expect("a file").outline;
        for _ in 0..4 {
            let running = start_all(&queue);
            counts.push(running.len());
            tokio::time::advance(time).await;
            for key in running {
                queue.progress(&key, (outline.clone(), PieceSet::full(key.file)), 1);
                queue.finish(key, Outcome::Over);
            }
        }
        counts
    }

    #[tokio::test(start_paused = true)]
    async fn more_small_files_run_while_they_come_quickly() {
        assert_eq!(rounds(QUICK / 2).await, [16, 32, 64, 64]);
        assert_eq!(rounds(QUICK).await, [16, 6, 6, 6]);
    }

    #[tokio::test(start_paused = true)]
    async fn a_picture_in_view_starts_beside_a_full_window() {
        let queue = Queue::default();
        (0..200).for_each(|n| queue.push(key(n), Priority::Background));
        start_all(&queue);
        queue.push(key(0), Priority::Viewed);
        assert_eq!(start_all(&queue), [key(0)]);
    }
}
