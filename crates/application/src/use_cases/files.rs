//! Files that are attached to posts or stored as key-value entries: fetching, serving and evicting them (ADR 0065).
//!
//! **A file is served only if the asker is a member of the topic, an event of that topic refers to the file, and this
//! device obtained the file through that topic.** Without the last rule, a removed member could post the hash of a
//! private file in a public topic, and everybody who has the file would serve it there.
//!
//! An event carries only a file's hash and size. The bytes travel separately, in pieces that are checked against the
//! hash. `Library` manages the files on this device and needs no running node, and `Files` adds the network.
//!
//! 1. The user's file is prepared and stored before an event names it (`attaching`, `forwarding`, `library`).
//! 2. The author asks other members to fetch it, so that it stays available when the author is offline (`replication`).
//! 3. A member's node marks a file for download, or as *wanted*, because its user asks or because the `policy` allows
//!    it (`wanting`). The file then waits in the `queue`.
//! 4. `fetching` runs each download attempt. `download` decides which piece to request from which of the `members`, and
//!    `links` sends the requests.
//! 5. The other side answers (`serving`), within its limits (`slots`).
//! 6. Members tell each other which files they have (`holders`). Such a claim counts as unconfirmed unless the member
//!    renews it (`claims`).
//! 7. At a limit, `room` evicts files in the order that `inventory` gives. Only a quota that the user has set (the
//!    *ceiling*) evicts files of private topics, and they are first saved to the automatic backup (`backed_up`).
//!
//! `photos` handles profile photos and the photos of topics. `small_copies` makes scaled-down pictures that fit into an
//! event, so that they reach offline members through Nostr relays. `requests` and `views` answer the front ends. This
//! file starts the tasks, reports the state of files to the front ends, and runs the *sweep*, which removes the files
//! that no event refers to any more.
//!
//! In a topic with a mailbox, files also wait at file `servers`, from which `fetching` takes them too.
//! `through_mailbox` gives the mailbox the parts to upload, and the receipts for files.
//!
//! `last_copies` works out which files would be lost with a device or a topic.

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
pub(crate) mod last_copies;
mod library;
mod links;
mod members;
mod photos;
mod policy;
mod queue;
mod replication;
mod requests;
mod room;
mod servers;
mod serving;
mod settings;
mod slots;
mod small_copies;
mod syncing;
mod through_mailbox;
mod views;
mod wanting;

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use futures_util::future::{BoxFuture, join_all};
use kukuri_domain::{TopicId, UnixMs};
use tokio::{
    sync::Notify,
    time::{Instant, sleep, timeout},
};

use crate::{
    Failure,
    engine::{Engine, EventFilter, Ports, TopicHandle, lock, reserve::DiskReserve},
    ports::{FileKey, FileNetwork, FileStore, Metering, Pictures},
    use_cases::{account::preferences::Reader, maintenance::export_disk::ExportDisk},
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
pub use servers::FileServerServices;
pub(crate) use servers::HEALTH;
pub use settings::{Fetch, FileSettings};

/// How long work waits after the database or the disk has failed.
const RETRY_DELAY: Duration = Duration::from_secs(20);

/// The shortest pause between two sweeps for files that no event names.
const SWEEP_PAUSE: Duration = Duration::from_secs(1);

/// A sweep reads every file record. To bound that load, the pause after it is at least its duration times this factor.
const SWEEP_PAUSE_FACTOR: u32 = 50;

/// The longest pause between two sweeps. They must run even when nothing changes, because events expire.
const SWEEP_PERIOD: Duration = Duration::from_secs(60 * 60);

/// How long a file that the user posted stays after the last event that refers to it has gone.
///
/// A key-value write that was dated ahead is withdrawn, and written again a moment later.
const OWN_GRACE: Duration = Duration::from_secs(10);

/// The adapters and settings that a profile needs to hold files.
#[derive(Clone)]
pub struct FileServices {
    /// Stores the bytes of files.
    pub store: Arc<dyn FileStore>,
    /// The decoder of pictures.
    pub pictures: Arc<dyn Pictures>,
    /// The user's settings for files.
    pub settings: FileSettings,
    /// Where exports go, if this profile can make any.
    pub exports: Option<Arc<dyn ExportDisk>>,
}

impl FileServices {
    /// Returns the check that keeps the configured amount of disk space free.
    pub(crate) fn reserve(&self) -> DiskReserve {
        DiskReserve::new(
            self.store.clone(),
            self.settings.disk_free_min,
            self.settings.low_disk_topic_bytes_max,
        )
    }
}

/// The files of a running node.
pub(crate) struct Files {
    library: Arc<Library>,
    engine: Engine,
    ports: Ports,
    network: Arc<dyn FileNetwork>,
    metering: Option<Arc<dyn Metering>>,
    /// The outgoing streams to other members.
    links: Links,
    /// Lists the members who can be asked for a file.
    directory: Directory,
    servers: Option<FileServerServices>,
    shunned: servers::Shunned,
    started_at: UnixMs,
    /// Paces the uploads to members and to file servers, so that they stay within the setting `upload_max`.
    upload_pace: slots::Pacer,
    queue: Queue,
    pieces: syncing::PieceCounts,
    replication: Replication,
    holders: Holders,
    /// The user's posts whose pictures still need a scaled-down copy.
    small_copies: Backlog,
    /// How far the stored events have been searched for files to download.
    arrivals: tokio::sync::Mutex<Arrivals>,
    /// Notified when a profile photo or a topic's photo may have changed.
    photos_changed: Arc<Notify>,
    /// Held while this device publishes a profile photo or a topic's photo, so that it publishes one at a time.
    publishing_photos: tokio::sync::Mutex<()>,
}

impl Files {
    pub(crate) fn new(
        library: Arc<Library>,
        engine: Engine,
        ports: Ports,
        network: Arc<dyn FileNetwork>,
        metering: Option<Arc<dyn Metering>>,
        servers: Option<FileServerServices>,
    ) -> Self {
        Self {
            started_at: library.now(),
            servers,
            shunned: servers::Shunned::default(),
            upload_pace: slots::Pacer::default(),
            library,
            engine,
            links: Links::new(network.clone()),
            directory: Directory::new(ports.clone(), network.clone()),
            ports,
            network,
            metering,
            queue: Queue::default(),
            pieces: syncing::PieceCounts::default(),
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

    /// Fetches, serves and cleans up files until the future is dropped.
    pub(crate) fn run(self: Arc<Self>) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let streams = self.network.accept_files();
            let fetching = async {
                while let Err(failure) = self.resume().await {
                    tracing::warn!(why = %failure.in_one_line(), "failed to look over the stored files");
                    sleep(RETRY_DELAY).await;
                }
                tokio::join!(
                    self.run_queue(),
                    self.follow_arrivals(),
                    self.follow_neighbours(),
                    self.follow_pointers(),
                    self.follow_photos(),
                    self.follow_drops(),
                    self.follow_holders(),
                    self.replicate(),
                    self.sweep(),
                )
            };
            tokio::join!(self.serve(streams), self.write_small_copies(), fetching);
        })
    }

    /// Returns how much this device has of each file, with the state of its transfer.
    pub(crate) async fn availability(
        &self,
        keys: &[FileKey],
    ) -> Result<Vec<Availability>, Failure> {
        // Read the transfers before the records. A transfer ends after its record has changed, so in the other order a
        // file that completes in between would look absent.
        let transfers = Vec::from_iter(keys.iter().map(|key| self.queue.transfer(key)));
        let mut all = self.library.availability(keys).await?;
        for (availability, transfer) in all.iter_mut().zip(transfers) {
            if let Some(transfer) = transfer {
                transfer.add_to(availability);
            }
        }
        Ok(all)
    }

    /// Sends the current state of each file to the front ends. Nothing is sent to peers.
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

    /// Returns the topic under which screens show the posts of `topic`.
    ///
    /// That is normally `topic` itself. But a private topic is replaced by a new one when its owner's key is stolen,
    /// and once the user has moved there, the new topic also shows the posts of the old one.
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
        // Ignore a failure to read the moves. A screen then misses this update, and sees the state at its next read.
        let moves = moves.await.unwrap_or_default();
        let mut running = moves
            .0
            .keys()
            .filter(|new| self.engine.topic(new).is_some());
        running
            .find(|new| moves.list_earlier(**new).contains(&topic))
            .map_or(topic, |new| *new)
    }

    /// Cancels the downloads of files that were stopped or removed, and sends their new state to the front ends.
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

    /// Repairs what a crash has left, and queues again the downloads that were pending before the restart.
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

    /// Retries a topic's pending downloads whenever a neighbour connects, since it may have the files.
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

    /// Reports each file that is removed from this device to the other members, and each eviction to the front ends.
    async fn follow_drops(&self) {
        loop {
            let dropped = self.library.room.dropped().await;
            self.holders
                .notify(&Vec::from_iter(dropped.iter().map(|(key, _)| *key)));
            for (key, _) in &dropped {
                self.review_mailbox(key.topic);
            }
            let evicted = dropped.iter().filter(|(_, is_evicted)| *is_evicted);
            self.cancel(&Vec::from_iter(evicted.map(|(key, _)| *key)))
                .await;
        }
    }

    /// Removes the files that no event names any more.
    async fn sweep(&self) {
        // Wake up at the events that can leave a file unused, such as the withdrawal of a write or a post's deletion.
        let changed = self.woken_by(|_, event| match event {
            TopicEvent::Entry { entry } => entry.value.is_none() && entry.value_base64.is_none(),
            TopicEvent::PostChanged { .. } | TopicEvent::Resync => true,
            // The user's own files are removed only while this device has access to the topic (see below), so sweep
            // when its access changes.
            event => matches!(event, TopicEvent::TopicJoined | TopicEvent::Standing { .. }),
        });
        // Keep the user's own files in a topic to which this device has no access. The user's events there may be
        // missing only for the time being, and come back when the device regains access.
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
            // A change and the timeout are both reasons to sweep.
            let _ = timeout(period, changed.notified()).await;
        }
    }

    /// Returns a `Notify` that is woken by each topic event that passes `filter`.
    fn woken_by(&self, filter: EventFilter) -> Arc<Notify> {
        let wake = Arc::default();
        self.engine.notify_on(filter, &wake);
        wake
    }

    /// Sends an event to the front ends that follow a topic. Does nothing if the topic is not running.
    fn emit(&self, topic: TopicId, event: TopicEvent) {
        if let Some(topic) = self.engine.topic(&topic) {
            topic.announce(event);
        }
    }
}
