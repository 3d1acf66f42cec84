//! Files of posts and entries: what is fetched, from whom, who is served, and what stays.
//!
//! The `Library` is what this device has, with or without a node. `Files` adds the network:
//!
//! ```text
//! wanting (policy) -> queue -> fetching (download) -> links ~~> serving -> library
//! attaching -> library -> replication --------------> links
//!              library <- holders (claims) <--------> links
//! ```
//!
//! Must never give a file unless the asker is in the topic, an event of that topic names the file, and the
//! file came here for that topic. Without the last rule, a removed member could post a private hash in a
//! public topic and have everybody hand it out.

mod attaching;
mod authors;
mod backed_up;
mod claims;
mod download;
mod fetching;
mod forwarding;
mod holders;
mod inventory;
mod keeping;
mod library;
mod links;
mod members;
mod photos;
mod policy;
mod queue;
mod replication;
mod requests;
mod room;
mod serving;
mod settings;
mod slots;
mod small_copies;
mod syncing;
mod views;
mod wanting;

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use futures_util::future::join_all;
use kukuri_domain::TopicId;
use tokio::{
    sync::Notify,
    time::{Instant, sleep, timeout},
};

use crate::{
    Failure,
    engine::{Engine, EventFilter, Ports, TopicHandle, reserve::DiskReserve},
    ports::{FileKey, FileNetwork, FileStore, Metering, Pictures},
    use_cases::{export_disk::ExportDisk, preferences::Reader},
    views::{Availability, FileProgress, Standing, TopicEvent},
};
use holders::Holders;
use links::Links;
use members::Directory;
use queue::Queue;
use replication::Replication;
use small_copies::Backlog;
use wanting::Arrivals;

pub use attaching::{FileForm, Playback};
pub(crate) use claims::Claims;
pub use inventory::measure;
pub(crate) use library::Library;
pub use settings::{Fetch, FileSettings};

/// How long work waits after the database or the disk has failed.
const RETRY_DELAY: Duration = Duration::from_secs(20);

/// The least time between two looks for files that no event names.
const SWEEP_PAUSE: Duration = Duration::from_secs(1);

/// The pause is at least so many times as long as the look, which reads every record.
const SWEEP_PAUSE_FACTOR: u32 = 50;

/// The most time between them: events also expire.
const SWEEP_PERIOD: Duration = Duration::from_secs(60 * 60);

/// How long an own file outlives its last event: an entry is taken back before it is written again.
const OWN_GRACE: Duration = Duration::from_secs(10);

/// What a profile needs to hold files.
#[derive(Clone)]
pub struct FileServices {
    /// The bytes.
    pub store: Arc<dyn FileStore>,
    /// The decoder of pictures.
    pub pictures: Arc<dyn Pictures>,
    /// What the user has set.
    pub settings: FileSettings,
    /// Where exports go, if this profile can make any.
    pub exports: Option<Arc<dyn ExportDisk>>,
}

impl FileServices {
    pub(crate) fn reserve(&self) -> DiskReserve {
        DiskReserve::new(self.store.clone(), self.settings.disk_free_min)
    }
}

/// The files of a running node.
pub(crate) struct Files {
    library: Arc<Library>,
    engine: Engine,
    ports: Ports,
    network: Arc<dyn FileNetwork>,
    metering: Option<Arc<dyn Metering>>,
    links: Links,
    directory: Directory,
    queue: Queue,
    replication: Replication,
    holders: Holders,
    small_copies: Backlog,
    arrivals: tokio::sync::Mutex<Arrivals>,
    /// Notified when the photos may have changed.
    photos_changed: Arc<Notify>,
    /// Held while own photos are published.
    publishing_photos: tokio::sync::Mutex<()>,
}

impl Files {
    pub(crate) fn new(
        library: Arc<Library>,
        engine: Engine,
        ports: Ports,
        network: Arc<dyn FileNetwork>,
        metering: Option<Arc<dyn Metering>>,
    ) -> Self {
        Self {
            library,
            engine,
            links: Links::new(network.clone()),
            directory: Directory::new(ports.clone(), network.clone()),
            ports,
            network,
            metering,
            queue: Queue::default(),
            replication: Replication::default(),
            holders: Holders::default(),
            small_copies: Backlog::default(),
            arrivals: tokio::sync::Mutex::default(),
            photos_changed: Arc::default(),
            publishing_photos: tokio::sync::Mutex::default(),
        }
    }

    pub(crate) fn library(&self) -> &Library {
        &self.library
    }

    /// Fetches, serves and tidies until the future is dropped.
    pub(crate) async fn run(self: Arc<Self>) {
        let streams = self.network.accept_files();
        // On the heap, since the caller's stack may be small.
        tokio::join!(
            Box::pin(self.serve(streams)),
            Box::pin(self.write_small_copies()),
            Box::pin(async {
                while let Err(failure) = self.resume().await {
                    tracing::warn!(why = %failure.in_one_line(), "failed to look over the stored files");
                    sleep(RETRY_DELAY).await;
                }
                tokio::join!(
                    Box::pin(self.run_queue()),
                    Box::pin(self.follow_arrivals()),
                    Box::pin(self.follow_neighbours()),
                    Box::pin(self.follow_photos()),
                    Box::pin(self.follow_drops()),
                    Box::pin(self.follow_holders()),
                    Box::pin(self.replicate()),
                    Box::pin(self.sweep()),
                )
            }),
        );
    }

    /// What this device has of each file, with the state of its transfer.
    pub(crate) async fn availability(
        &self,
        keys: &[FileKey],
    ) -> Result<Vec<Availability>, Failure> {
        // A transfer ends after its record has changed, so it is read first.
        let transfers = Vec::from_iter(keys.iter().map(|key| self.queue.transfer(key)));
        let mut all = self.library.availability(keys).await?;
        for (availability, transfer) in all.iter_mut().zip(transfers) {
            if let Some(transfer) = transfer {
                transfer.add_to(availability);
            }
        }
        Ok(all)
    }

    /// Tells the listeners what this device has of each file now.
    pub(crate) async fn announce(&self, keys: &[FileKey]) {
        let all = match self.availability(keys).await {
            Ok(all) => all,
            Err(failure) => {
                return tracing::debug!(why = %failure.in_one_line(), "failed to read a file's state");
            }
        };
        for (key, availability) in keys.iter().zip(all) {
            let file = FileProgress {
                id: key.file,
                availability,
            };
            self.emit(
                self.showing_topic(key.topic).await,
                TopicEvent::File { file },
            );
        }
    }

    /// The topic among whose posts those of `topic` are shown: itself, unless the user has moved from it.
    async fn showing_topic(&self, topic: TopicId) -> TopicId {
        if self.engine.topic(&topic).is_some() {
            return topic;
        }
        let Ports {
            store,
            book,
            identity,
            ..
        } = &self.ports;
        let moves = async {
            let now = self.library.now();
            Reader::open(store.as_ref(), book.as_ref(), identity.author(), now)
                .await?
                .moves()
                .await
        };
        // Without them a screen only learns of the file later.
        let moves = moves.await.unwrap_or_default();
        let mut running = moves
            .0
            .keys()
            .filter(|new| self.engine.topic(new).is_some());
        running
            .find(|new| moves.list_earlier(**new).contains(&topic))
            .map_or(topic, |new| *new)
    }

    /// Ends the transfers of files whose records were stopped or removed, and tells the listeners.
    pub(crate) async fn cancel(&self, keys: &[FileKey]) {
        keys.iter().for_each(|key| self.queue.cancel(key));
        self.photos_changed.notify_one();
        self.announce(keys).await;
    }

    /// Removes the files of erased posts, unless another event names them.
    pub(crate) async fn remove_erased(&self, keys: &BTreeSet<FileKey>) -> Result<(), Failure> {
        let grace_ms = |key: FileKey| keys.contains(&key).then_some(0);
        let sweep = self.library.remove_unused(grace_ms).await?;
        self.cancel(&sweep.removed).await;
        Ok(())
    }

    /// Takes up what an earlier process left.
    async fn resume(&self) -> Result<(), Failure> {
        self.library.recover().await?;
        let mut records = self.ports.store.all_file_records(None).await?;
        records.sort_by_key(|record| (record.used_at, record.key));
        for record in &records {
            self.queue.resume(record);
            self.holders.watch(record.key.topic);
        }
        self.library.tidy_claims(&records).await
    }

    /// Asks each new neighbour for everything that is wanted.
    async fn follow_neighbours(&self) {
        let joined = self.woken_by(|_, event| matches!(event, TopicEvent::PeerJoined { .. }));
        loop {
            let mut topics = self.queue.topics();
            topics.extend(self.holders.topics());
            let topics = topics.iter().filter_map(|id| self.engine.topic(id));
            join_all(topics.map(|topic| async move {
                let id = topic.keys().id;
                for peer in self.directory.new_neighbours(&topic).await {
                    self.links.reset(id, peer);
                    self.queue.met(id, peer);
                }
            }))
            .await;
            joined.notified().await;
        }
    }

    /// Tells the members of each file that goes, and the listeners of each eviction.
    async fn follow_drops(&self) {
        loop {
            let dropped = self.library.room.dropped().await;
            self.holders
                .notify(&Vec::from_iter(dropped.iter().map(|(key, _)| *key)));
            let evicted = dropped.iter().filter(|(_, is_evicted)| *is_evicted);
            self.cancel(&Vec::from_iter(evicted.map(|(key, _)| *key)))
                .await;
        }
    }

    /// Removes the files that no event names any more.
    async fn sweep(&self) {
        let changed = self.woken_by(|_, event| match event {
            TopicEvent::Entry { entry } => entry.value.is_none() && entry.value_base64.is_none(),
            TopicEvent::PostChanged { .. } | TopicEvent::Resync => true,
            // Own files go only in a topic that this device is in.
            event => matches!(event, TopicEvent::TopicJoined | TopicEvent::Standing { .. }),
        });
        // The events of a device that is out of a private topic may be set aside, and come back.
        let grace_ms = |key: FileKey| {
            let is_in = |topic: TopicHandle| {
                topic
                    .group()
                    .is_none_or(|group| group.standing() == Standing::In)
            };
            let is_in = self.engine.topic(&key.topic).is_some_and(is_in);
            is_in.then_some(OWN_GRACE.as_millis() as u64)
        };
        loop {
            let mut period = SWEEP_PERIOD;
            let began = Instant::now();
            let swept = self.library.remove_unused(grace_ms).await;
            let pause = SWEEP_PAUSE.max(began.elapsed() * SWEEP_PAUSE_FACTOR);
            match swept {
                Ok(sweep) => {
                    self.cancel(&sweep.removed).await;
                    if sweep.is_waiting {
                        sleep(OWN_GRACE).await;
                        period = Duration::ZERO;
                    }
                }
                Err(failure) => {
                    tracing::debug!(why = %failure.in_one_line(), "failed to remove unused files")
                }
            }
            sleep(pause).await;
            // Either way it is time.
            let _ = timeout(period, changed.notified()).await;
        }
    }

    fn woken_by(&self, filter: EventFilter) -> Arc<Notify> {
        let wake = Arc::default();
        self.engine.notify_on(filter, &wake);
        wake
    }

    fn emit(&self, topic: TopicId, event: TopicEvent) {
        if let Some(topic) = self.engine.topic(&topic) {
            topic.announce(event);
        }
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
