//! Uploads the files of this device's posts to file servers, and deletes them there again (ADR 0132).
//!
//! `protocol::mailbox::uploads` has the rules. This loop gathers their `facts`, and carries out one of the `steps` at a
//! time. It runs beside the mailbox's driver, so a slow server delays no post and no parcel. The keys of an unfinished
//! upload are only in memory, so a restart gives that upload up.

mod facts;
mod handle;
mod steps;

use std::{
    collections::BTreeMap,
    convert::Infallible,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use kukuri_domain::{EventId, TopicId, UnixMs};
use kukuri_protocol::{
    json::record_key,
    mailbox::uploads::{Facts, FilesState, Ledger, Step},
};
use tokio::{
    sync::{Notify, mpsc, oneshot},
    time::{Instant, sleep, timeout},
};

use super::driver::Request;
use crate::{
    Failure,
    engine::{Engine, Ports, lock},
    ports::RecordKey,
    use_cases::{
        devices::recovery::MailboxHolds,
        files::{FileServerServices, Files},
        mailbox::record::file_servers::FileServerList,
    },
    views::TopicEvent,
};
use steps::Unfinished;

/// This device's uploads.
const LEDGER: RecordKey<Ledger> = record_key("mailbox/file-servers/uploads");

/// The servers of the last node's settings, which are shown while no node runs. Nothing else depends on it.
pub(super) const LAST_LIST: RecordKey<FileServerList> =
    record_key("mailbox/file-servers/list").expendable();

/// The longest time between two reviews. Nothing announces that uploads have aged, or that a new day has begun.
const REVIEW_EVERY: Duration = Duration::from_secs(60 * 60);

/// Every new event leads to a review. To bound that load, the pause after one is its duration times this factor.
const PAUSE_FACTOR: u32 = 10;
const PAUSE_MAX: Duration = Duration::from_secs(1);

/// How long the loop waits after the database or the disk has failed.
const RETRY_DELAY: Duration = Duration::from_secs(20);

/// The state of each post's files, as screens were last told.
type Shown = BTreeMap<(TopicId, EventId), FilesState>;

pub(super) struct Uploads {
    engine: Engine,
    ports: Ports,
    holds: Arc<MailboxHolds>,
    driver: mpsc::Sender<Request>,
    pub(super) files: Arc<Files>,
    pub(super) services: FileServerServices,
    /// Notified when the facts may have changed.
    changed: Notify,
    /// Whether the next review ends the pauses of the servers.
    must_retry: AtomicBool,
    /// The callers of `finish`. Dropping a sender answers it.
    waiting: Mutex<Vec<oneshot::Sender<Infallible>>>,
}

impl Uploads {
    /// Returns `None` if the node has no adapter for file servers.
    pub(super) fn new(
        engine: Engine,
        ports: Ports,
        holds: Arc<MailboxHolds>,
        driver: mpsc::Sender<Request>,
        files: Arc<Files>,
    ) -> Option<Self> {
        Some(Self {
            services: files.file_servers()?.clone(),
            engine,
            ports,
            holds,
            driver,
            files,
            changed: Notify::new(),
            must_retry: AtomicBool::new(false),
            waiting: Mutex::default(),
        })
    }

    /// Asks for a review.
    pub(super) fn wake(&self) {
        self.changed.notify_one();
    }

    /// Tries the failed servers again without waiting for their pauses.
    pub(super) fn try_again(&self) {
        self.must_retry.store(true, Ordering::Relaxed);
        self.wake();
    }

    /// Waits until no step is left that could be taken now. Each request ends by itself, so this does too.
    async fn finish(&self) {
        let (sender, finished) = oneshot::channel();
        lock(&self.waiting).push(sender);
        self.wake();
        let Err(_dropped) = finished.await;
    }

    /// Works until the future is dropped.
    pub(super) async fn run(&self) {
        let mut unfinished = Unfinished::new();
        let mut shown = Shown::new();
        let mut waiting = Vec::new();
        loop {
            waiting.append(&mut lock(&self.waiting));
            let began = Instant::now();
            let idle = match self.advance(&mut unfinished, &mut shown).await {
                Ok(None) => continue,
                Ok(Some(idle)) => idle,
                Err(failure) => {
                    tracing::warn!(why = %failure.in_one_line(), "the files of a mailbox wait");
                    RETRY_DELAY
                }
            };
            waiting.clear();
            sleep(PAUSE_MAX.min(began.elapsed() * PAUSE_FACTOR)).await;
            // A change and the timeout are both reasons for a review.
            let _ = timeout(idle, self.changed.notified()).await;
        }
    }

    /// Takes the next step. If there is none, it returns how long the loop may rest.
    async fn advance(
        &self,
        unfinished: &mut Unfinished,
        shown: &mut Shown,
    ) -> Result<Option<Duration>, Failure> {
        self.end_orphans(unfinished).await?;
        let facts = self.review(shown).await?;
        let until = |at: UnixMs| Duration::from_millis(at.0.saturating_sub(facts.now.0));
        match facts.choose_step() {
            None if facts.topics.is_empty() && facts.ledger.uploads.is_empty() => {
                return Ok(Some(Duration::MAX));
            }
            None => return Ok(Some(facts.find_end_of_pause().map_or(REVIEW_EVERY, until))),
            // A change and the timeout both end this wait.
            Some(Step::Wait(at)) => drop(timeout(until(at), self.changed.notified()).await),
            // A request can take minutes, in which screens must still learn what has changed.
            Some(step) => tokio::select! {
                biased;
                taken = Box::pin(self.take_step(step, &facts, unfinished)) => taken?,
                never = Box::pin(self.keep_reviewing(shown)) => match never {},
            },
        }
        Ok(None)
    }

    async fn keep_reviewing(&self, shown: &mut Shown) -> Infallible {
        loop {
            self.changed.notified().await;
            let began = Instant::now();
            if let Err(failure) = self.review(shown).await {
                tracing::debug!(why = %failure.in_one_line(), "failed to review the uploads");
            }
            sleep(PAUSE_MAX.min(began.elapsed() * PAUSE_FACTOR)).await;
        }
    }

    /// Gathers the facts, takes the receipts among them, and makes screens refresh the posts whose state has changed.
    async fn review(&self, shown: &mut Shown) -> Result<Facts, Failure> {
        if self.must_retry.swap(false, Ordering::Relaxed) {
            self.files.retry_servers().await?;
        }
        let mut facts = self.gather_all().await?;
        if self.take_receipts(&facts).await? {
            facts = self.gather_all().await?;
        }
        if !facts.topics.is_empty() {
            let update = |last: &mut FileServerList| last.clone_from(&self.services.list);
            self.ports.book.update_record(LAST_LIST, update).await?;
        }
        let mut states = Shown::new();
        for (id, topic) in &facts.topics {
            let described = topic.posts.iter();
            states.extend(
                described.filter_map(|it| Some(((*id, it.id), facts.describe(topic, it)?))),
            );
        }
        let before = std::mem::replace(shown, states);
        let gone = before.keys().filter(|key| !shown.contains_key(key));
        let changed = shown.iter().filter(|(key, it)| before.get(key) != Some(it));
        for (topic, id) in gone.chain(changed.map(|(key, _)| key)) {
            if let Some(topic) = self.engine.topic(topic) {
                topic.announce(TopicEvent::PostChanged { id: *id });
            }
        }
        Ok(facts)
    }

    fn now(&self) -> UnixMs {
        self.ports.clock.now().unix
    }
}
