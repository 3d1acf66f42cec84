//! The engine runs the topics that a node has joined.
//!
//! The protocols in `kukuri_protocol` are pure state machines: they take an input and return effects. The engine
//! carries out the effects through the ports, with tasks and timers, and feeds the results back. It must never decide
//! anything about a protocol itself.
//!
//! 1. [`Engine`] joins a topic, and returns a [`TopicHandle`]. The use cases post, read and subscribe through it
//!    (`topic`, `entries`).
//! 2. Each topic has an `actor`, which drives two state machines. The *session* exchanges events with the neighbours,
//!    and *discovery* finds members. Whatever takes time runs in `tasks`.
//! 3. A private topic also has a `group`, which drives the *membership*: who is a member, and which secret is in use.
//!    `private` founds and enters such topics, and `leaving` leaves them.
//! 4. If the user follows the moderation of a public topic, a second actor runs its `circle` topic. That topic keeps
//!    only the events of approved people, so that spam in the ordinary, *plain* topic cannot push them out.
//! 5. The `audience` passes on what happens in any topic to the local subscribers, such as a screen or a bot.
//!
//! Two ports store things. The *store* has the events. The *topic book* has the list of joined topics, the known peers,
//! the membership logs and small records.

mod actor;
mod addresses;
pub(crate) mod approvals;
mod attempts;
mod audience;
pub(crate) mod cache;
pub(crate) mod changes;
mod circle;
mod closed;
mod comparison;
pub(crate) mod contacts;
mod current_epoch;
pub mod diagnosis;
mod entries;
mod failures;
mod farewell;
mod group;
mod group_handle;
mod handle;
pub(crate) mod key_requests;
mod leaving;
mod listeners;
pub(crate) mod local;
mod locking;
mod mail;
pub mod members;
pub(crate) mod pins;
mod presence;
mod private;
pub(crate) mod repairs;
mod replacing;
pub(crate) mod requests;
pub(crate) mod resending;
pub(crate) mod reserve;
pub(crate) mod reserved_keys;
mod rights;
mod roster;
pub(crate) mod second_clock;
mod sources;
mod stopped;
pub(crate) mod talks;
mod task_set;
mod tasks;
#[cfg(test)]
mod tests;
mod timers;
mod title;
mod topic;
pub mod topic_names;
pub(crate) mod unsent;
mod value_erasure;

use std::{
    collections::HashMap,
    sync::{
        Arc, Mutex, OnceLock,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use futures_util::future::{BoxFuture, join_all};
use kukuri_domain::{
    AuthorId, TopicId, TopicKeys, TopicName, UnixMs,
    event::{Meaning, Profile, next_own_at},
    limits::TOPIC_LIMIT_BYTES_LEAST,
    peer::SourceKind,
    roster::KEY_REQUEST_KIND,
    topic::Visibility,
};
use kukuri_protocol::{discovery, membership::ROTATE_DAYS, schedule::Schedule};
use thiserror::Error;
use tokio::{
    sync::{Notify, OnceCell, broadcast, watch},
    task::{JoinHandle, JoinSet},
    time::timeout,
};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument as _, error_span};

use crate::{
    ports::{
        Clock, EventStore, Identity, JoinedTopic, Limits, NetworkError, PeerSource, StoreError,
        StoredEvent, StoredGroup, TopicBook, TopicLink, TopicNetwork,
    },
    views::{NodeEvent, TopicEvent},
};
use actor::{Actor, Setup};
use audience::{Audience, NAMES_MAX};
use farewell::Hidden;
use group::Group;
use group_handle::GroupLink;
use handle::Keeper;
use local::LocalEntries;
use presence::PresenceBoard;
use reserve::DiskReserve;

pub(crate) use addresses::{add_addresses, best_addresses, is_on_loopback};
pub use attempts::AttemptMeter;
pub use audience::EventFilter;
pub use closed::TopicClosed;
pub(crate) use comparison::Comparison;
pub use entries::{Condition, EntryWrite};
pub use group_handle::{GroupError, GroupHandle};
pub use handle::{PostError, Posted, TopicHandle};
pub(crate) use locking::lock;
pub use private::PrivateError;
pub use roster::Roster;
pub use sources::{ConfiguredPeersSource, KnownPeersSource};
pub use stopped::Stopped;
pub(crate) use stopped::record_leave;

/// How long one topic may take to finish its acknowledgements when the node stops.
const SHUTDOWN_PATIENCE: Duration = Duration::from_secs(2);

/// How long the node may take, when it stops, to store when members were last seen.
const SAVE_PATIENCE: Duration = Duration::from_millis(500);

/// The number of topics that a starting node joins in one batch. Each waits for the disk a few times, and any other
/// join waits for the whole batch.
const RESUMED_AT_ONCE: usize = 16;

/// The number of a topic's newest events that are read when it is joined, to find the time of the user's last event and
/// any invites that were stored but not processed.
const NEWEST: u32 = 200;

/// The adapters that the engine works with. The program chooses them when it starts a node.
#[derive(Clone)]
pub struct Ports {
    /// The store of events.
    pub store: Arc<dyn EventStore>,
    /// The joined topics, their known peers, the membership logs and small records.
    pub book: Arc<dyn TopicBook>,
    /// The connections to other nodes.
    pub network: Arc<dyn TopicNetwork>,
    /// The ways to find members, such as the DHT and mDNS.
    pub sources: Vec<Arc<dyn PeerSource>>,
    /// The user's account key, which signs their messages on all their devices.
    pub identity: Arc<dyn Identity>,
    /// This device's own key. It signs the statement with which a private topic changes to a new secret (an *epoch*).
    pub device: Arc<dyn Identity>,
    /// The wall clock and the monotonic clock.
    pub clock: Arc<dyn Clock>,
}

/// What a user may change about the engine.
#[derive(Debug, Clone)]
pub struct Settings {
    /// How members are found. Sources that the node has no port for are left out.
    pub discovery: discovery::Settings,
    /// Makes random choices reproducible in tests; `None` draws a seed from the system.
    pub seed: Option<u64>,
    /// After how many days a private topic gets a new secret by itself; 0 for never.
    pub rotate_days: u64,
    /// The lower bound, in bytes, of the limit on what a public topic accepts from other people ([`Limits`]). Only
    /// tests lower it.
    pub limit_bytes_least: u64,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            discovery: discovery::Settings::default(),
            seed: None,
            rotate_days: ROTATE_DAYS,
            limit_bytes_least: TOPIC_LIMIT_BYTES_LEAST,
        }
    }
}

/// Why a topic was not joined.
#[derive(Debug, Error)]
pub enum JoinError {
    /// The topic book could not be read or written.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The network could not join the topic.
    #[error(transparent)]
    Network(#[from] NetworkError),
    /// The engine was shut down.
    #[error("the node is stopping")]
    Stopping,
}

/// The joined topics of one node.
#[derive(Clone)]
pub struct Engine {
    inner: Arc<Inner>,
}

struct Inner {
    ports: Ports,
    settings: Settings,
    topics: Mutex<HashMap<TopicId, Joined>>,
    /// The memberships of private topics that the user has left. Each keeps running, without its topic, until it has
    /// told another member that the user left.
    farewells: Mutex<HashMap<TopicId, Hidden>>,
    audience: Arc<Audience>,
    /// Who is online and typing in the private topics.
    presence: Arc<PresenceBoard>,
    /// Set once the muted authors and the names have been loaded from the store into `audience`.
    has_audience: OnceCell<()>,
    /// Set when no two private topics in the book share a name.
    has_distinct_names: AtomicBool,
    /// Spreads the searches for members of all topics over time.
    schedule: Arc<Mutex<Schedule>>,
    /// The key-value entries that stay on this device.
    local: Arc<LocalEntries>,
    attempts: Arc<AttemptMeter>,
    /// The disk space that must stay free. It is unset if the node has no such limit.
    reserve: OnceLock<DiskReserve>,
    /// Held during each join, leave, rename or mute, so that they run one at a time and a topic is never joined twice.
    changing: tokio::sync::Mutex<()>,
    /// Held for writing while a starting node joins its recorded topics. `all_topics` waits for it.
    coming: tokio::sync::RwLock<()>,
    cancel: CancellationToken,
}

/// A running topic: its handle, its task, and the token that stops the task.
struct Joined {
    handle: TopicHandle,
    cancel: CancellationToken,
    task: JoinHandle<()>,
}

/// Why a public topic is joined.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Coming {
    /// A user or a program has just asked to join it.
    Asked,
    /// The node started, and the topic is recorded as joined.
    Back,
}

impl Engine {
    /// An engine without topics.
    pub fn start(ports: Ports, mut settings: Settings) -> Self {
        let kinds: Vec<_> = ports.sources.iter().map(|source| source.kind()).collect();
        settings
            .discovery
            .sources
            .retain(|kind| kinds.contains(kind));
        let store = ports.store.clone();
        let identity = ports.identity.clone();
        let own = identity.author();
        store.set_user(own);
        let audience = Arc::new(Audience::new(own));
        let presence = Arc::new(PresenceBoard::new(&ports, audience.clone()));
        let local = LocalEntries::new(store, identity, ports.clock.clone());
        Self {
            inner: Arc::new(Inner {
                local: Arc::new(local),
                attempts: Arc::default(),
                reserve: OnceLock::new(),
                ports,
                settings,
                topics: Mutex::default(),
                farewells: Mutex::default(),
                audience,
                presence,
                has_audience: OnceCell::new(),
                has_distinct_names: AtomicBool::new(false),
                schedule: Arc::default(),
                changing: tokio::sync::Mutex::default(),
                coming: tokio::sync::RwLock::default(),
                cancel: CancellationToken::new(),
            }),
        }
    }

    /// Sets how much disk space must stay free. With less free space, the public topics that are joined after this call
    /// store no events of other people.
    pub(crate) fn keep_reserve(&self, reserve: DiskReserve) {
        self.inner.reserve.get_or_init(|| reserve);
    }

    /// The disk space that must stay free, if the node has such a limit.
    pub(crate) fn reserve(&self) -> Option<&DiskReserve> {
        self.inner.reserve.get()
    }

    /// The present time, as far as the clock of a member or a relay has confirmed it. Expired messages are erased only
    /// by this time, so that a wrong local clock cannot destroy them.
    pub(crate) fn second_clock(&self) -> &second_clock::SecondClock {
        &self.inner.audience.second_clock
    }

    /// The meter of the attempts to find members, in all topics.
    pub fn attempts(&self) -> Arc<AttemptMeter> {
        self.inner.attempts.clone()
    }

    /// Joins a public topic and begins to search for its members. Joining again returns the same topic.
    ///
    /// The topic counts as in use, so it searches more often for a while.
    ///
    /// # Errors
    /// [`JoinError`]; then nothing was joined.
    pub async fn join(&self, name: TopicName) -> Result<TopicHandle, JoinError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        self.join_now(name, Coming::Asked).await
    }

    /// Joins every topic that the topic book lists as joined, a few at a time. A node calls this when it starts.
    ///
    /// The topics take turns to search for members. A topic searches often only while it is in use, for example on a
    /// screen.
    ///
    /// # Errors
    /// The first [`JoinError`]; the other topics are joined all the same.
    pub fn join_recorded(&self) -> BoxFuture<'_, Result<(), JoinError>> {
        Box::pin(async move {
            let _coming = self.inner.coming.write().await;
            let mut groups = self.record_found_topics().await?;
            let mut first_error = None;
            for topics in self.recorded_topics().await?.chunks(RESUMED_AT_ONCE) {
                let _one_at_a_time = self.inner.changing.lock().await;
                let resumed = topics.iter().map(|topic| {
                    let group = groups.remove(&topic.id);
                    self.resume_now(topic.id, group)
                });
                let resumed = join_all(resumed).await;
                for (topic, resumed) in topics.iter().zip(resumed) {
                    if let Err(error) = resumed {
                        tracing::warn!(topic = %topic.id.short(), %error, "a topic was not joined");
                        first_error.get_or_insert(error);
                    }
                }
            }
            // The joined topics were taken out of `groups` above. The remaining private topics are stored but not
            // joined, and their members may still have to be told that the user has left.
            for id in groups.into_keys() {
                let _one_at_a_time = self.inner.changing.lock().await;
                if let Err(error) = self.resume_farewell(id).await {
                    tracing::warn!(topic = %id.short(), %error, "the members of a topic are not told that it was left");
                }
            }
            first_error.map_or(Ok(()), Err)
        })
    }

    /// Returns a topic that the topic book lists as joined, and starts it if it does not run yet. Returns `None` if the
    /// book does not list it.
    ///
    /// # Errors
    /// [`JoinError`].
    pub async fn resume(&self, id: TopicId) -> Result<Option<TopicHandle>, JoinError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        if !self.inner.has_distinct_names.load(Ordering::Acquire) {
            self.recorded_topics().await?;
        }
        self.resume_now(id, None).await
    }

    /// Lists the topics that are recorded as joined, after renaming private ones that share a name.
    async fn recorded_topics(&self) -> Result<Vec<JoinedTopic>, StoreError> {
        let topics = topic_names::store_distinct(self.inner.ports.book.as_ref()).await?;
        self.inner.has_distinct_names.store(true, Ordering::Release);
        Ok(topics)
    }

    /// Like `resume`, for a caller that holds the lock `changing`. `group` has the stored log and keys of a private
    /// topic, if the caller has read them already.
    async fn resume_now(
        &self,
        id: TopicId,
        group: Option<StoredGroup>,
    ) -> Result<Option<TopicHandle>, JoinError> {
        match self.inner.ports.book.joined_topic(id).await? {
            Some(topic) if topic.visibility == Visibility::Private => {
                self.resume_private(topic, group).await
            }
            Some(topic) => self.join_now(topic.name, Coming::Back).await.map(Some),
            None => Ok(None),
        }
    }

    /// The handles of all joined topics. Right after a start, it waits until the recorded topics have been joined.
    pub async fn all_topics(&self) -> Vec<TopicHandle> {
        let _come = self.inner.coming.read().await;
        self.topics()
    }

    /// Joins a public topic. The caller holds the lock `changing`.
    async fn join_now(&self, name: TopicName, coming: Coming) -> Result<TopicHandle, JoinError> {
        if self.inner.cancel.is_cancelled() {
            return Err(JoinError::Stopping);
        }
        let keys = Arc::new(TopicKeys::public(name));
        let ports = &self.inner.ports;
        let is_looked_at = coming == Coming::Asked;
        if let Some(handle) = self.topic(&keys.id) {
            if is_looked_at {
                handle.look_at();
            }
            return Ok(handle);
        }
        let joined_at = ports.clock.now().unix;
        let link = ports.network.join(keys.clone()).await?;
        if coming == Coming::Asked {
            ports.book.join(JoinedTopic::of(&keys, joined_at)).await?;
        }
        // The two `None`s say that this is neither a private topic nor a circle topic.
        let begun = self.begin(ports.clone(), keys, link, is_looked_at, None, None);
        let handle = begun.await?;
        self.begin_circle(&handle, is_looked_at).await?;
        Ok(handle)
    }

    /// Starts the actor of a topic that the caller has joined on the network.
    ///
    /// The caller passes a `group` for a private topic, and a `keeper` for a circle topic. `is_looked_at` says that the
    /// topic is in use now, so that it searches for members more often.
    fn begin(
        &self,
        ports: Ports,
        keys: Arc<TopicKeys>,
        link: TopicLink,
        is_looked_at: bool,
        group: Option<(Group, GroupLink)>,
        keeper: Option<Arc<Keeper>>,
    ) -> BoxFuture<'_, Result<TopicHandle, JoinError>> {
        Box::pin(async move {
            let (group, group_link) = group.unzip();
            let is_recorded = group.as_ref().is_none_or(Group::is_recorded);
            let seed = self.inner.settings.seed.unwrap_or_else(rand::random);
            let cancel = self.inner.cancel.child_token();
            let newest = ports.store.newest(keys.id, NEWEST, None).await?;
            let last_own_at = latest_own_post(&ports, &newest);
            // Load the muted authors and people's names when the first topic starts. Once is enough: no other process
            // writes to the store while a node runs, so every later change passes through the audience.
            let load = async || {
                let names = ports.store.names(NAMES_MAX).await?;
                let audience = &self.inner.audience;
                let own = ports.identity.author();
                audience.load(ports.store.muted().await?, names);
                let told = ports.store.profile(own).await?;
                audience.set_name(own, told.as_ref().and_then(|told| told.profile.name()));
                Ok::<_, StoreError>(())
            };
            self.inner.has_audience.get_or_try_init(load).await?;
            // The horizon is the time before which this device has dropped the topic's events to stay within its quota.
            let horizon = ports.store.horizon(keys.id).await?;
            // Anybody can write in a public topic, so the store limits what it accepts there. A topic is *full* when its
            // key-value entries and profiles have reached that limit. A circle topic or a private topic is never full.
            let limits = Limits {
                least_bytes: self.inner.settings.limit_bytes_least,
                can_be_full: keeper.is_none(),
            };
            let is_full = if group.is_none() {
                ports.store.set_limits(keys.id, limits).await?
            } else {
                watch::channel(false).1
            };
            let mut discovery = self.inner.settings.discovery.clone();
            if group.is_some() {
                // In a private topic, the source `Known` names the devices in the membership log. The topic depends on it,
                // so it is on whatever the settings say.
                discovery.sources.insert(SourceKind::Known);
            }
            let (actor, handle) = Actor::new(
                ports.clone(),
                discovery,
                Setup {
                    keys: keys.clone(),
                    link,
                    horizon,
                    is_full,
                    schedule: self.inner.schedule.clone(),
                    is_looked_at,
                    seed,
                    last_own_at,
                    local_entries: self.inner.local.clone(),
                    attempts: self.attempts(),
                    reserve: self.reserve().cloned(),
                    group: group_link,
                    keeper,
                },
                self.inner.audience.clone(),
            );
            let group = group.map(|group| (group, self.inner.presence.clone()));
            let shared = Arc::new(handle.clone());
            // If this is a circle topic, link its plain topic to it.
            if handle.keeper().is_some() {
                handle
                    .plain_topic()
                    .set_circle_topic(Arc::downgrade(&shared));
            }
            let running = run(actor, shared, group, cancel.clone());
            let span = error_span!(parent: None, "topic", id = %keys.id.short());
            // The task starts under the lock, so that a subscriber who gets its first event can look the topic up.
            self.lock_topics().insert(
                keys.id,
                Joined {
                    handle: handle.clone(),
                    cancel,
                    task: tokio::spawn(running.instrument(span)),
                },
            );
            if handle.keeper().is_some() {
                // A circle topic is not shown as a topic of its own, so the steps below are left to its plain topic.
                return Ok(handle);
            }
            // A private topic that the book does not list yet sends this event later, when its first change is stored.
            if is_recorded {
                self.inner.audience.notify(&keys, &TopicEvent::TopicJoined);
            }
            self.take_invites(&handle, &newest).await?;
            // A private topic publishes the user's profile later, once this device is a member (`introduce_when_in`).
            if handle.group().is_none() {
                introduce(&handle).await?;
            }
            Ok(handle)
        })
    }

    /// Processes the invites and the requests for new member keys among a topic's newest events, unless that was done.
    ///
    /// When such an event arrives, it is stored first, and then recorded in a local entry, from which the user sees it.
    /// The previous process may have ended between the two steps.
    async fn take_invites(
        &self,
        topic: &TopicHandle,
        newest: &[StoredEvent],
    ) -> Result<(), StoreError> {
        let events = newest.iter().map(|stored| &stored.event);
        for event in events.filter(|event| matches!(event.meaning(), Meaning::Invitation(_))) {
            let inner = &self.inner;
            let taking = tasks::take_sealed(
                inner.ports.book.as_ref(),
                &inner.local,
                &inner.audience,
                topic.keys(),
                event,
            );
            if let Some(news) = taking.await? {
                topic.announce(news);
            }
        }
        let events = newest.iter().map(|stored| &stored.event);
        for event in events.filter(|event| event.kind() == KEY_REQUEST_KIND) {
            if self
                .inner
                .local
                .take_key_request(event, topic.keys())
                .await?
            {
                self.key_requests_changed();
            }
        }
        Ok(())
    }

    /// Tells the subscribers to read again which members have asked the admins to confirm a new member key.
    pub(crate) fn key_requests_changed(&self) {
        self.inner.audience.key_requests_changed();
    }

    /// Who is online and typing in the private topics.
    pub(crate) fn presence(&self) -> &PresenceBoard {
        &self.inner.presence
    }

    /// The key-value entries that stay on this device, and are never sent to a peer.
    pub(crate) fn local(&self) -> &LocalEntries {
        &self.inner.local
    }

    /// Stores the user's profile, such as their name, and publishes it in every joined topic. It is also published in
    /// each topic that is joined later.
    ///
    /// # Errors
    /// [`PostError`]. A topic in which the profile was not published gets it when that topic is next joined.
    pub async fn set_profile(&self, profile: Profile) -> Result<(), PostError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let ports = &self.inner.ports;
        let author = ports.identity.author();
        let now = ports.clock.now().unix;
        record_own_profile(ports.store.as_ref(), author, profile.clone(), now).await?;
        self.inner.audience.set_name(author, profile.name());
        // Side by side, the topics share their commits.
        let topics = self.topics();
        let telling = Vec::from_iter(topics.iter().map(|topic| topic.tell_profile(&profile)));
        for told in join_all(telling).await {
            told?;
        }
        Ok(())
    }

    /// The handle of the running topic with this id, which may be the id of a circle topic.
    pub fn topic(&self, id: &TopicId) -> Option<TopicHandle> {
        self.lock_topics()
            .get(id)
            .map(|joined| joined.handle.clone())
    }

    /// The handles of all joined topics, sorted by name.
    pub fn topics(&self) -> Vec<TopicHandle> {
        self.topics_with(|_| true)
    }

    /// The handles of the joined topics whose keys pass `is_wanted`, sorted by name. Circle topics are left out.
    pub fn topics_with(&self, is_wanted: impl Fn(&TopicKeys) -> bool) -> Vec<TopicHandle> {
        let mut wanted: Vec<_> = self
            .lock_topics()
            .values()
            .filter(|joined| joined.handle.keeper().is_none())
            .filter(|joined| is_wanted(joined.handle.keys()))
            .map(|joined| joined.handle.clone())
            .collect();
        wanted.sort_by_cached_key(TopicHandle::name);
        wanted
    }

    /// Hides an author from everything that is shown, in every topic. Their events are still stored and passed on.
    /// Returns `false` if the author was muted already.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    pub async fn mute(&self, author: AuthorId) -> Result<bool, StoreError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let is_new = self.inner.ports.store.mute(author).await?;
        self.inner.audience.set_muted(author, true);
        Ok(is_new)
    }

    /// Shows an author again. Returns whether it was muted.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    pub async fn unmute(&self, author: AuthorId) -> Result<bool, StoreError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let was_muted = self.inner.ports.store.unmute(author).await?;
        self.inner.audience.set_muted(author, false);
        Ok(was_muted)
    }

    /// Subscribes to the events of all topics, including those of joining and leaving.
    pub fn subscribe(&self) -> broadcast::Receiver<NodeEvent> {
        self.inner.audience.subscribe()
    }

    /// Sends an event that belongs to no topic to the subscribers of all topics.
    pub(crate) fn broadcast(&self, event: NodeEvent) {
        self.inner.audience.broadcast(event);
    }

    /// Notifies `wake` of each event that passes `filter`, until `wake` is dropped. This is cheaper than `subscribe`,
    /// whose receiver wakes for every post and gets a copy of it.
    pub fn notify_on(&self, filter: EventFilter, wake: &Arc<Notify>) {
        self.inner.audience.notify_on(filter, wake);
    }

    /// Notifies `wake` whenever a joined private topic has stored keys or new statements of its membership log, until
    /// `wake` is dropped.
    pub fn notify_on_log_change(&self, wake: &Arc<Notify>) {
        self.inner.audience.notify_on_log_change(wake);
    }

    /// The record of which private topics have new events or members. Only the mailbox task reads it, to learn what it
    /// must upload to the Nostr relays for members who are offline.
    pub(crate) fn changes(&self) -> &changes::ChangeLog {
        &self.inner.audience.changes
    }

    /// Tells every topic that the machine's network has changed, or that a source such as the DHT has become reachable
    /// or unreachable.
    pub fn network_changed(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            self.changes().add(|changes| changes.has_new_network = true);
            for topic in self.topics() {
                topic.network_changed().await;
                if let Some(circle) = topic.circle_topic() {
                    circle.network_changed().await;
                }
            }
            for farewell in lock(&self.inner.farewells).values() {
                farewell.network_changed();
            }
        })
    }

    /// Lets every topic finish the posts that it has accepted, and stops it. The topics stay listed as joined in the
    /// topic book. Takes at most a few seconds.
    pub fn shutdown(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            self.inner.cancel.cancel();
            let _no_more_joins = self.inner.changing.lock().await;
            let all: Vec<Joined> = self
                .lock_topics()
                .drain()
                .map(|(_, joined)| joined)
                .collect();
            let farewells = std::mem::take(&mut *lock(&self.inner.farewells));
            let topics = join_all(all.into_iter().map(finish));
            let farewells = join_all(farewells.into_values().map(Hidden::end));
            futures_util::future::join(topics, farewells).await;
            if timeout(SAVE_PATIENCE, self.presence().save())
                .await
                .is_err()
            {
                tracing::debug!("failed to store in time when members were last seen");
            }
        })
    }

    fn lock_topics(&self) -> std::sync::MutexGuard<'_, HashMap<TopicId, Joined>> {
        lock(&self.inner.topics)
    }
}

impl Drop for Inner {
    fn drop(&mut self) {
        self.cancel.cancel();
    }
}

/// Runs a topic's actor and the tasks beside it, until `cancel` fires. The membership of a private topic ends after the
/// actor, because the session needs it to know who may write.
fn run(
    actor: Actor,
    handle: Arc<TopicHandle>,
    group: Option<(Group, Arc<PresenceBoard>)>,
    cancel: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let over = CancellationToken::new();
        let mut tasks = JoinSet::new();
        if let Some(keeper) = handle.keeper().cloned() {
            let handle = handle.clone();
            let over = over.clone();
            let keeping = async move {
                over.run_until_cancelled(keeper.run(handle)).await;
            };
            tasks.spawn(keeping.in_current_span());
        }
        if let Some((group, presence)) = group {
            let handle = (*handle).clone();
            let membership = group.run(handle.clone(), presence, over.clone());
            tasks.spawn(membership.instrument(error_span!("membership")));
            let over = over.clone();
            let introduction = async move {
                over.run_until_cancelled(private::introduce_when_in(handle))
                    .await;
            };
            tasks.spawn(introduction.in_current_span());
        }
        actor.run(cancel).await;
        over.cancel();
        while let Some(ended) = tasks.join_next().await {
            if let Err(error) = ended {
                tracing::error!(%error, "the membership or the keeper of a topic failed");
            }
        }
    })
}

/// Publishes the user's profile in a topic, if they have a name and the topic does not have that profile yet.
async fn introduce(topic: &TopicHandle) -> Result<(), StoreError> {
    let ports = &topic.ports;
    if let Some(told) = ports.store.profile(ports.identity.author()).await?
        && told.profile.name().is_some()
        && let Err(error) = topic.tell_profile(&told.profile).await
    {
        // The join still succeeds. The next join of this topic tries again.
        tracing::warn!(%error, "a topic was not told who posts here");
    }
    Ok(())
}

/// Stores the user's own profile. It is dated after the previous one, so it wins even if the clock was ahead when that
/// one was stored.
pub(crate) async fn record_own_profile(
    store: &dyn EventStore,
    author: AuthorId,
    profile: Profile,
    now: UnixMs,
) -> Result<(), StoreError> {
    let last = store.profile(author).await?;
    let at = last.map_or(now, |last| now.max(UnixMs(last.at.0 + 1)));
    store.record_profile(author, profile, at).await
}

async fn finish(joined: Joined) {
    end_task(joined.cancel, joined.task).await;
}

/// Cancels a task and waits for it to end. Aborts it after `SHUTDOWN_PATIENCE`.
async fn end_task(cancel: CancellationToken, mut task: JoinHandle<()>) {
    cancel.cancel();
    match timeout(SHUTDOWN_PATIENCE, &mut task).await {
        Ok(Ok(())) => {}
        Ok(Err(error)) => tracing::error!(%error, "a topic's task failed"),
        Err(_) => {
            tracing::warn!("a topic did not stop in time");
            task.abort();
        }
    }
}

/// The time of the user's latest event among `newest`, in milliseconds. New events are dated after it, so they keep
/// their order if the machine's clock goes back. An event that is dated far in the future is skipped ([`next_own_at`]).
fn latest_own_post(ports: &Ports, newest: &[StoredEvent]) -> u64 {
    let author = ports.identity.author();
    let now = ports.clock.now().unix;
    let own = newest
        .iter()
        .filter(|stored| stored.event.author() == author);
    let times = own.map(|stored| stored.event.order().at());
    times
        .filter(|at| next_own_at(*at, now) > *at)
        .max()
        .unwrap_or_default()
        .0
}
