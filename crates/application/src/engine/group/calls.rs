//! Lets the members of a private topic find a device that has lost touch with them (ADR 0061).
//!
//! A device that was restored from a backup may lack the topic's present secret, so it cannot find the members. Instead
//! it publishes a *call* in the DHT and on the LAN: its endpoint, signed with its person's key for this topic (the
//! member key) or with the key that founded the topic (the owner key). The members read the calls now and then, and
//! dial the caller.
//!
//! This module decides how often calls are written and read. It must never judge a call or dial: the membership does.

#[cfg(test)]
mod tests;

use std::{
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use futures_util::{StreamExt as _, future::join_all};
use kukuri_domain::{TopicKeys, peer::SourceKind, roster::Call};
use kukuri_protocol::{
    membership::{Membership, OwnCall},
    schedule::{Schedule, Turn},
};
use tokio::{
    sync::{mpsc, watch},
    task::{AbortHandle, JoinSet},
    time::sleep,
};
use tracing::{Instrument as _, error_span};

use super::rendezvous::{STEP_TIMEOUT_MS, within_limit};
use crate::ports::{Clock, PeerSource, Priority, Query, SourceError};

/// Pauses in seconds between the readings after the topic has started, was joined, or has lost its last neighbour. The
/// readings then come 10, 30, 60 and 90 s after the first.
const BURST_PAUSES_SECS: &[u64] = &[10, 20, 30, 30];

/// Pauses in seconds between the readings after a neighbour has connected that the membership log does not name. The
/// readings then come 1, 3, 7, 15, 30, 60 and 90 s after the first.
const EAGER_PAUSES_SECS: &[u64] = &[1, 2, 4, 8, 15, 30, 30];

/// Time between two regular readings, in milliseconds. The node's schedule may put one off.
const READ_EVERY_MS: u64 = 20 * 60_000;

/// Time until the first regular reading. The node's schedule delays readings to spread its topics over time. Starting
/// early lets it fit ten topics into the first `READ_EVERY_MS`.
const FIRST_TURN_MS: u64 = 3 * 60_000;

/// Time between two writes of a call during its first day.
const FIRST_DAY_PERIOD: Duration = Duration::from_secs(10 * 60);
/// Time between two writes of a call after its first day.
const LATER_PERIOD: Duration = Duration::from_secs(60 * 60);

const DAY_MS: u64 = 24 * 60 * 60_000;

/// Pause after a write that failed. It doubles with each failure, up to the regular time between two writes.
const WRITE_RETRY: Duration = Duration::from_secs(10);

/// Capacity of the channel that takes found calls to the membership. A reading waits while the channel is full.
const FOUND_CAPACITY: usize = 16;

/// Runs the tasks for the calls of one topic. Dropping it ends them.
pub(super) struct Calls {
    sources: Vec<Arc<dyn PeerSource>>,
    clock: Arc<dyn Clock>,
    schedule: Arc<Mutex<Schedule>>,
    /// `Some` while this device is a member of the topic.
    board: Option<Board>,
    /// The call that this device publishes, if any.
    own: Option<OwnCall>,
    /// Sending on this channel makes every source read the calls.
    due: watch::Sender<()>,
    tasks: JoinSet<()>,
    /// The task that triggers a series of readings in quick succession.
    burst: Option<AbortHandle>,
    /// The task that keeps this device's call published.
    writer: Option<AbortHandle>,
    finder: mpsc::Sender<Call>,
    found: mpsc::Receiver<Call>,
}

impl Calls {
    pub(super) fn new(
        sources: &[Arc<dyn PeerSource>],
        clock: Arc<dyn Clock>,
        schedule: Arc<Mutex<Schedule>>,
    ) -> Self {
        let sources = sources
            .iter()
            .filter(|source| matches!(source.kind(), SourceKind::Dht | SourceKind::Mdns));
        let (finder, found) = mpsc::channel(FOUND_CAPACITY);
        Self {
            sources: sources.cloned().collect(),
            clock,
            schedule,
            board: None,
            own: None,
            due: watch::Sender::new(()),
            tasks: JoinSet::new(),
            burst: None,
            writer: None,
            finder,
            found,
        }
    }

    /// Starts the tasks when this device becomes a member of the topic, and stops them when it no longer is one.
    pub(super) fn follow(&mut self, membership: &Membership) {
        if self.sources.is_empty() || membership.is_in() == self.board.is_some() {
            return;
        }
        self.tasks.abort_all();
        self.board = None;
        if let Some(keys) = membership.call_keys().filter(|_| membership.is_in()) {
            self.open(keys);
        }
    }

    /// Publishes this call from now on. `None` stops publishing.
    pub(super) fn publish(&mut self, own: Option<OwnCall>) {
        self.own = own;
        if let Some(writer) = self.writer.take() {
            writer.abort();
        }
        if let (Some(board), Some(own)) = (self.board.clone(), own) {
            self.writer = Some(self.spawn(board.keep_written(self.sources.clone(), own)));
        }
    }

    /// Reads now, and four more times within 90 s. A member who has just disappeared may publish a call soon.
    pub(super) fn read_soon(&mut self) {
        self.begin_burst(BURST_PAUSES_SECS);
    }

    /// Reads now, and again after short pauses: a caller may have just started, and be writing its call.
    pub(super) fn read_eagerly(&mut self) {
        self.begin_burst(EAGER_PAUSES_SECS);
    }

    /// Publishes this device's call and reads the others' again at once, because addresses may have changed.
    pub(super) fn network_changed(&mut self) {
        self.publish(self.own);
        self.read_soon();
    }

    /// The next call that a source has found. The same call may be returned more than once. Cancel-safe.
    pub(super) async fn found(&mut self) -> Call {
        loop {
            tokio::select! {
                biased;
                Some(call) = self.found.recv() => return call,
                Some(ended) = self.tasks.join_next() => match ended {
                    Err(error) if error.is_panic() => {
                        tracing::error!(%error, "a task for the calls of a topic failed");
                    }
                    _ => {}
                },
            }
        }
    }

    /// Triggers a reading now and after each of the pauses. Replaces the series that is running.
    fn begin_burst(&mut self, pauses_secs: &'static [u64]) {
        if let Some(burst) = self.burst.take() {
            burst.abort();
        }
        if self.board.is_some() {
            let due = self.due.clone();
            self.burst = Some(self.spawn(async move {
                due.send_replace(());
                for secs in pauses_secs {
                    sleep(Duration::from_secs(*secs)).await;
                    due.send_replace(());
                }
            }));
        }
    }

    /// Starts a reading task for each source, the regular schedule, and the publishing of this device's call.
    ///
    /// It also reads at once. A machine that has just joined by a shared secret knows no member but by their calls.
    fn open(&mut self, keys: TopicKeys) {
        let board = Board {
            keys: Arc::new(keys),
            clock: self.clock.clone(),
        };
        for source in self.sources.clone() {
            let due = self.due.subscribe();
            let finder = self.finder.clone();
            self.spawn(board.clone().keep_reading(source, due, finder));
        }
        let schedule = self.schedule.clone();
        let due = self.due.clone();
        self.spawn(board.clone().take_turns(schedule, due));
        self.board = Some(board);
        self.publish(self.own);
        self.read_soon();
    }

    fn spawn(&mut self, task: impl Future<Output = ()> + Send + 'static) -> AbortHandle {
        self.tasks.spawn(task.instrument(error_span!("calls")))
    }
}

/// The keys under which one topic's calls are published, with the tasks that read and write there.
#[derive(Clone)]
struct Board {
    keys: Arc<TopicKeys>,
    clock: Arc<dyn Clock>,
}

impl Board {
    /// Makes the sources read whenever the node's schedule gives the topic a turn.
    async fn take_turns(self, schedule: Arc<Mutex<Schedule>>, due: watch::Sender<()>) {
        let mut after_ms = FIRST_TURN_MS;
        loop {
            let wait_ms = {
                let mut schedule = schedule.lock().unwrap_or_else(PoisonError::into_inner);
                let now_ms = self.clock.now().mono_ms;
                schedule.turn(self.keys.id, Turn::Calls, after_ms, now_ms)
            };
            sleep(Duration::from_millis(wait_ms)).await;
            due.send_replace(());
            after_ms = READ_EVERY_MS;
        }
    }

    /// Reads the calls at one source whenever `due` changes.
    ///
    /// A source that watches for ever, as mDNS does, reports each call only once. So its watch is restarted for each
    /// reading, which gives a caller who was not reached another try.
    async fn keep_reading(
        self,
        source: Arc<dyn PeerSource>,
        mut due: watch::Receiver<()>,
        finder: mpsc::Sender<Call>,
    ) {
        let source = source.as_ref();
        if !source.watches() && due.changed().await.is_err() {
            return;
        }
        loop {
            tokio::select! {
                biased;
                Ok(()) = due.changed(), if source.watches() => continue,
                read = within_limit(source, self.read(source, &finder)) => {
                    if let Err(error) = read {
                        tracing::debug!(%error, "failed to read the calls of a topic");
                    }
                }
            }
            if due.changed().await.is_err() {
                return;
            }
        }
    }

    async fn read(
        &self,
        source: &dyn PeerSource,
        finder: &mpsc::Sender<Call>,
    ) -> Result<(), SourceError> {
        let mut calls = source.calls(self.query(Priority::background()));
        while let Some(call) = calls.next().await {
            let call = call?;
            if finder.send(call).await.is_err() {
                break;
            }
        }
        Ok(())
    }

    /// Keeps this device's call published in all sources. mDNS needs to be told only once, while a record in the DHT
    /// has to be written again regularly.
    async fn keep_written(self, sources: Vec<Arc<dyn PeerSource>>, own: OwnCall) {
        let board = &self;
        join_all(sources.iter().map(|source| async move {
            if source.watches() {
                source.offer_call(board.keys.clone(), own.call).await
            } else {
                board.write_regularly(source.as_ref(), own).await
            }
        }))
        .await;
    }

    async fn write_regularly(&self, source: &dyn PeerSource, own: OwnCall) {
        // The first write has priority, because the user is probably waiting to be found.
        let priority = Priority::foreground();
        let mut retry = WRITE_RETRY;
        loop {
            let query = self.query(priority.clone());
            let period = if query.now.0.saturating_sub(own.since.0) < DAY_MS {
                FIRST_DAY_PERIOD
            } else {
                LATER_PERIOD
            };
            let pause = match within_limit(source, source.write_call(query, own.call)).await {
                Ok(()) => {
                    priority.set_foreground(false);
                    retry = WRITE_RETRY;
                    period
                }
                Err(error) => {
                    tracing::debug!(%error, "failed to write the call of this device");
                    let next = period.min(retry * 2);
                    std::mem::replace(&mut retry, next)
                }
            };
            sleep(pause).await;
        }
    }

    fn query(&self, priority: Priority) -> Query {
        Query {
            topic: self.keys.clone(),
            now: self.clock.now().unix,
            timeout_ms: STEP_TIMEOUT_MS,
            priority,
        }
    }
}
