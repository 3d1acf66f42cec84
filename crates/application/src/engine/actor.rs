//! The actor of one topic: the loop that drives its two state machines.
//!
//! The *session* exchanges events with the neighbours, and *discovery* finds members. The actor turns each command,
//! network event, timer and finished task into an input for one of them. It carries out the effects that they return as
//! tasks (`super::tasks`).
//!
//! The loop waits only for the next thing to happen, so a slow disk, a hanging source or a silent peer cannot hold it
//! up. `discovery_tasks` carries out the effects of discovery, and `intake` paces the events that come in.
//!
//! The same actor runs every kind of topic:
//! - A private topic has a `group`, the link to its *membership*. That separate task decides who is a member and which
//!   secret is in use.
//! - A moderated public topic has two actors. One runs the *plain topic*, in which anybody can write. The other runs
//!   the *circle topic*, which keeps only the events of approved people, and has a `keeper` that copies them there.

mod discovery_tasks;
mod intake;

use std::{
    collections::HashMap,
    sync::{Arc, Mutex},
};

use kukuri_domain::{
    Now, PeerId, SignedEvent, TopicKeys, UnixMs, VerifiedEvent,
    event::Verifier,
    peer::{ConnectionState, SourceKind},
};
use kukuri_protocol::{
    discovery::{self, Discovery},
    schedule::Schedule,
    session::{self, PostRefused, PostToken, Session},
};
use tokio::{
    sync::{Notify, mpsc, oneshot, watch},
    task::coop,
    time::{Instant, sleep_until},
};
use tokio_util::sync::CancellationToken;

use self::intake::{Intake, Unverified};
use super::{
    Ports,
    audience::Audience,
    cache::{OWN_WRITES_KEPT_MS, OwnWrites},
    group_handle::{FromTopic, GroupLink},
    handle::{Command, Keeper, PostError, Snapshot, TopicHandle, Twin},
    listeners::Listeners,
    lock,
    task_set::TaskSet,
    tasks::{
        Done, Outgoing, answer, ask_author, failed_record, find_partner, load_unsent, none_of,
        open_invitation, reconcile, rejoin, request_sync, send_in_order, show_entries,
        show_profile, show_taken_back, store_key_request, summarise,
    },
    timers::{Timer, Timers},
};
use crate::{
    engine::{attempts::AttemptMeter, local::LocalEntries, reserve::DiskReserve},
    ports::{
        Candidate, Origin, PeerEvent, PostState, Priority, StoreError, StoreTrouble, SyncAnswer,
        SyncRequest, TopicLink,
    },
    views::{Arrival, LimitsView, Standing, TopicEvent},
};

/// Capacity of the channel of commands. It holds the posts of many clients at once, and further callers wait.
const COMMANDS_CAPACITY: usize = 64;

/// Capacity of the channel of peers that searches have found. A search waits while the channel is full.
const FOUND_CAPACITY: usize = 64;

/// Capacity of the queue of outgoing gossip messages. Further ones are dropped: their events are stored, and the
/// members get them in a later sync.
const OUTBOX_CAPACITY: usize = 1_024;

/// With this many running tasks, the actor stops reading commands and network events, which then wait in their
/// channels.
const TASKS_MAX: usize = 256;

/// The most network events that one turn of the loop handles. Commands and finished tasks wait until the turn is over.
const NETWORK_EVENTS_PER_TURN: usize = 64;

/// The signatures of up to this many events are checked on the async runtime. Waking a blocking thread would take
/// longer than the check.
const VERIFY_HERE_EVENTS: usize = 2;

/// Interval of the check for the user's key-value writes that are dated in the future because the local clock was
/// wrong.
const MEND_EVERY_MS: u64 = 60_000;

/// Interval of the search for the user's expired key-value entries. It is long because the search reads every key, and
/// an expired value is kept for 30 days anyway.
const EXPIRED_EVERY_MS: u64 = 10 * 60_000;

/// What the actor of a topic begins with.
pub(super) struct Setup {
    pub(super) keys: Arc<TopicKeys>,
    pub(super) link: TopicLink,
    /// The time before which this device has dropped the topic's events to stay within its quota.
    pub(super) horizon: watch::Receiver<UnixMs>,
    /// Whether the topic's entries and profiles have reached their limit, so that it accepts no more from other people.
    pub(super) is_full: watch::Receiver<bool>,
    /// Spreads the searches of all the node's topics over time.
    pub(super) schedule: Arc<Mutex<Schedule>>,
    /// Whether a user has just asked for the topic. It is `false` when a starting node joins its recorded topics.
    pub(super) is_looked_at: bool,
    pub(super) seed: u64,
    /// The time of the user's latest event in the topic, in Unix milliseconds.
    pub(super) last_own_at: u64,
    pub(super) local_entries: Arc<LocalEntries>,
    pub(super) attempts: Arc<AttemptMeter>,
    /// With less free disk space than this, a public or very large topic stores no events of other people.
    pub(super) reserve: Option<DiskReserve>,
    /// The link to the membership, in a private topic.
    pub(super) group: Option<GroupLink>,
    /// In a circle topic, the state of the task that copies the approved people's events into it.
    pub(super) keeper: Option<Arc<Keeper>>,
}

pub(super) struct Actor {
    ports: Ports,
    keys: Arc<TopicKeys>,
    session: Session,
    discovery: Discovery,
    discovery_settings: discovery::Settings,
    attempts: Arc<AttemptMeter>,
    seed: u64,
    /// The number of times that the topic's keys have changed. A result of discovery from an earlier round is ignored.
    round: u64,
    /// Cancelled when the keys change, which ends the tasks of discovery that use the old keys.
    keys_over: CancellationToken,
    reserve: Option<DiskReserve>,
    group: Option<GroupLink>,
    link: TopicLink,
    /// See `Setup::horizon`.
    horizon: watch::Receiver<UnixMs>,
    /// See `Setup::is_full`.
    is_full: watch::Receiver<bool>,
    schedule: Arc<Mutex<Schedule>>,
    /// Notified when a user or a program uses the topic, which makes discovery search more often for a while.
    attention: Arc<Notify>,
    commands: mpsc::Receiver<Command>,
    /// The sending end of `found`. Each search gets a clone.
    finders: mpsc::Sender<(SourceKind, Candidate)>,
    /// Tells the sources whether the topic is in use, so that they serve its searches first.
    priority: Priority,
    /// The peers that the searches have found, each with its source.
    found: mpsc::Receiver<(SourceKind, Candidate)>,
    /// The queue of gossip messages to send.
    outbox: mpsc::Sender<Outgoing>,
    /// The receiving end of `outbox`, until `run` hands it to the sending task.
    outgoing: Option<mpsc::Receiver<Outgoing>>,
    listeners: Arc<Listeners>,
    /// The number of events sent to subscribers in this turn of the loop.
    emitted: usize,
    /// Whether discovery was last told that the topic has subscribers.
    is_listened_to: bool,
    audience: Arc<Audience>,
    local_entries: Arc<LocalEntries>,
    tasks: TaskSet<Done>,
    timers: Timers,
    intake: Intake,
    /// Each running commit holds a receiver. To wait for the commits that have begun so far, a caller takes this
    /// sender, leaves a new one in its place, and waits until all receivers are dropped.
    commits: watch::Sender<()>,
    verifier: Arc<Verifier>,
    /// Key-value writes that are stored, and have yet to be reported to the listeners.
    written: Vec<SignedEvent>,
    /// Whether a task of `show_written` is running.
    is_showing_written: bool,
    /// The user's latest key-value writes, kept in memory for the members that will fetch them.
    own_writes: OwnWrites,
    /// The callers that wait for their post to be stored.
    posts: HashMap<PostToken, oneshot::Sender<Result<PostState, PostError>>>,
    next_post: PostToken,
    /// The error of the commit whose failure the session is handling, so that `finish_post` can return it.
    store_error: Option<StoreError>,
    /// The topic is being left and joined anew on the network.
    is_rejoining: bool,
    /// The state of the connection, as the subscribers were last told.
    shown_state: ConnectionState,
    /// The limits that the topic has reached, as the subscribers were last told.
    shown_limits: Option<LimitsView>,
    handle: TopicHandle,
    /// When `mend_entries` last started a check, on the monotonic clock.
    mended_at_ms: Option<u64>,
    /// The earliest time for the next search of `delete_expired`, on the monotonic clock.
    next_expiry_ms: u64,
}

impl Actor {
    pub(super) fn new(
        ports: Ports,
        settings: discovery::Settings,
        topic: Setup,
        audience: Arc<Audience>,
    ) -> (Self, TopicHandle) {
        let Setup {
            keys,
            link,
            horizon,
            is_full,
            schedule,
            is_looked_at,
            seed,
            last_own_at,
            local_entries,
            attempts,
            reserve,
            group,
            keeper,
        } = topic;
        let (commands_tx, commands) = mpsc::channel(COMMANDS_CAPACITY);
        let (outbox, outgoing) = mpsc::channel(OUTBOX_CAPACITY);
        let (finders, found) = mpsc::channel(FOUND_CAPACITY);
        let listeners = Arc::new(Listeners::default());
        let attention = Arc::new(Notify::new());
        if is_looked_at {
            attention.notify_one();
        }
        let local = ports.network.local_peer();
        let handle = TopicHandle {
            ports: ports.clone(),
            keys: keys.clone(),
            commands: commands_tx,
            listeners: Arc::downgrade(&listeners),
            attention: attention.clone(),
            last_own_at: Arc::new(last_own_at.into()),
            entry_writing: Arc::default(),
            repair_due: Arc::default(),
            audience: audience.clone(),
            cache: Arc::default(),
            group: group.as_ref().map(|group| group.handle.clone()),
            twin: keeper.map_or_else(|| Twin::Circle(Arc::default()), Twin::Plain),
        };
        let actor = Self {
            session: Session::new(keys.clone(), local, ports.identity.author(), seed),
            discovery: Discovery::new(local, settings.clone(), seed.rotate_left(32))
                .of_topic(keys.id),
            discovery_settings: settings,
            attempts,
            seed,
            round: 0,
            keys_over: CancellationToken::new(),
            reserve,
            group,
            ports,
            keys,
            link,
            horizon,
            is_full,
            schedule,
            attention,
            commands,
            finders,
            priority: Priority::background(),
            found,
            outbox,
            outgoing: Some(outgoing),
            listeners,
            emitted: 0,
            is_listened_to: false,
            audience,
            local_entries,
            tasks: TaskSet::new(),
            timers: Timers::default(),
            intake: Intake::default(),
            commits: watch::Sender::new(()),
            verifier: Arc::default(),
            written: Vec::new(),
            is_showing_written: false,
            own_writes: OwnWrites::default(),
            posts: HashMap::new(),
            next_post: 0,
            store_error: None,
            is_rejoining: false,
            shown_state: ConnectionState::Starting,
            shown_limits: None,
            handle: handle.clone(),
            mended_at_ms: None,
            next_expiry_ms: 0,
        };
        (actor, handle)
    }

    pub(super) async fn run(mut self, cancel: CancellationToken) {
        let mut sending = TaskSet::new();
        if let Some(outgoing) = self.outgoing.take() {
            sending.spawn(send_in_order(
                self.ports.clone(),
                self.keys.clone(),
                outgoing,
            ));
        }
        let mut repairing = TaskSet::new();
        if self.group.is_some() {
            repairing.spawn(self.handle.clone().follow_repairs());
        }
        // Give the session its starting state. In a circle topic, that includes who is approved.
        self.tell_horizon();
        self.tell_full();
        self.tell_writers();
        if let Some(circle) = self.handle.keeper().map(|keeper| keeper.circle()) {
            self.tell_session(session::Input::Circle(circle));
        }
        // A private topic has no keys yet. Its discovery starts when `PeerEvent::Epoch` brings them.
        if self.group.is_none() {
            self.start_discovery();
        }
        let mut arrived = Vec::new();
        loop {
            let next_timer = self.timers.next();
            let has_room = self.tasks.len() < TASKS_MAX;
            let reads_network = has_room && !self.is_rejoining;
            tokio::select! {
                biased;
                () = cancel.cancelled() => break,
                Some(command) = self.commands.recv(), if has_room => self.on_command(command),
                // This arm comes before that of the tasks, so that discovery gets the peers that a search has found
                // before it hears that the search has ended.
                Some((source, candidate)) = self.found.recv() => {
                    self.tell_discovery(discovery::Input::Found { source, candidate });
                }
                Some(done) = self.tasks.join_next() => self.on_done(done),
                // Events are taken in batches. Many are duplicates, and handling one costs less than a turn of this
                // loop or waking the sender.
                count = self.link.events.recv_many(&mut arrived, NETWORK_EVENTS_PER_TURN), if reads_network => {
                    if count == 0 {
                        break;
                    }
                    self.on_network_events(std::mem::take(&mut arrived));
                }
                Ok(()) = self.horizon.changed() => self.tell_horizon(),
                Ok(()) = self.is_full.changed() => self.tell_full(),
                () = writers_changed(&mut self.group) => self.tell_writers(),
                () = self.attention.notified() => self.on_looked_at(),
                () = sleep_until(next_timer.unwrap_or_else(Instant::now)), if next_timer.is_some() => {
                    self.on_timers();
                }
            }
            self.yield_to_subscribers().await;
        }
        drop(repairing);
        self.finish().await;
    }

    /// Lets subscribers on this thread receive what was emitted, without waiting for a slow one.
    ///
    /// Tokio charges a task's budget for receiving a broadcast, but not for sending one. Without the same charge
    /// here, commits that end together would overflow the channel before a subscriber gets to run.
    async fn yield_to_subscribers(&mut self) {
        for _ in 0..std::mem::take(&mut self.emitted) {
            coop::consume_budget().await;
        }
    }

    /// Waits until the accepted posts are stored and answered, then leaves the topic on the network.
    async fn finish(mut self) {
        self.commands.close();
        while !self.posts.is_empty() {
            let Some(done) = self.tasks.join_next().await else {
                break;
            };
            self.on_done(done);
        }
        if let Err(error) = self.ports.network.leave(self.keys.swarm).await {
            tracing::debug!(%error, "leaving a topic of a closed network");
        }
        lock(&self.schedule).leave(&self.keys.id);
    }

    // --- what happens ----------------------------------------------------------------------

    fn on_command(&mut self, command: Command) {
        match command {
            Command::Post { event, reply } => {
                let token = self.await_post(reply);
                self.tell_session(session::Input::Post { token, event });
            }
            Command::Posts(posts) => {
                let posts = posts.into_iter();
                let posts = posts.map(|(event, reply)| (self.await_post(reply), event));
                let input = session::Input::Posts(posts.collect());
                self.tell_session(input);
            }
            Command::Snapshot {
                with_attempts,
                reply,
            } => {
                // Only a diagnosis needs the state of the sources and the history of the attempts.
                let (sources, attempts) = if with_attempts {
                    let lan = self.source(SourceKind::Mdns);
                    let strangers = lan.map_or(0, |lan| lan.strangers(&self.keys));
                    (self.discovery.sources(strangers), self.discovery.attempts())
                } else {
                    Default::default()
                };
                let neighbours = self
                    .discovery
                    .neighbours()
                    .iter()
                    .map(|(p, n)| (*p, *n))
                    .collect();
                let snapshot = Snapshot {
                    state: self.shown_state,
                    epoch: self.keys.epoch,
                    neighbours,
                    clocks: self.session.clocks(self.ports.clock.now()),
                    confirmed_time: self.session.confirmed_time(self.ports.clock.now()),
                    evidence: self.session.evidence(self.ports.clock.now()),
                    summary: self.session.summary(),
                    counters: self.session.counters(),
                    flow: self.session.flow(),
                    stalled: self.session.stalled(),
                    limits: self.shown_limits,
                    sources,
                    attempts,
                };
                // The asker may have gone; then nobody misses the answer.
                let _ = reply.send(snapshot);
            }
            Command::Withdrawn(ids) => self.tell_session(session::Input::Withdrawn(ids)),
            Command::SyncWith(peer) => self.tell_session(session::Input::Partner(peer)),
            Command::Agreed { peer, set, at } => {
                self.tell_session(session::Input::Agreed { peer, set, at });
            }
            Command::MemberReached(peer) => {
                self.tell_discovery(discovery::Input::MemberReached(peer));
                self.tell_session(session::Input::MemberReached(peer));
                // While the peer did not know that this device is a member, it may have refused to say which author it
                // belongs to. Ask again.
                if self.discovery.neighbours().contains_key(&peer)
                    && self.audience.author_of(peer).is_none()
                {
                    self.identify_neighbour(peer);
                }
            }
            Command::Circle { circle, reply } => {
                self.tell_session(session::Input::Circle(circle));
                let commits = std::mem::replace(&mut self.commits, watch::Sender::new(()));
                // This fails if the keeper was cancelled. It sends the command again when it next runs.
                let _ = reply.send(commits);
            }
            Command::CircleGrew => self.tell_session(session::Input::CircleGrew),
            Command::Hand { events, arrival } => {
                self.tell_session(session::Input::Handed { events, arrival });
            }
            Command::Mail { events, reply } => {
                // These events come from the topic's mailbox on a Nostr relay, which may also have brought statements
                // that add members. The loop handles commands before changes of the set of writers, so update that set
                // now, or a new member's events would be refused.
                self.tell_writers();
                let arrival = Arrival::Fetched;
                self.tell_session(session::Input::Handed { events, arrival });
                let commits = std::mem::replace(&mut self.commits, watch::Sender::new(()));
                // The mailbox may have stopped.
                let _ = reply.send(commits);
            }
            Command::NetworkChanged => {
                self.tell_discovery(discovery::Input::NetworkChanged);
                if let Some(group) = &self.group
                    && group.told.try_send(FromTopic::NetworkChanged).is_err()
                {
                    tracing::debug!("members are looked for at the usual time");
                }
            }
        }
    }

    fn on_network_events(&mut self, events: Vec<PeerEvent>) {
        for event in events {
            // The remaining events came over the link that is being replaced, so they are stale.
            if self.is_rejoining {
                break;
            }
            self.on_network(event);
        }
    }

    fn on_network(&mut self, event: PeerEvent) {
        match event {
            PeerEvent::NeighborUp { peer, inbound } => {
                self.tell_discovery(discovery::Input::NeighborUp { peer, inbound });
                self.tell_session(session::Input::NeighborUp(peer));
                self.identify_neighbour(peer);
                self.mend_entries();
            }
            PeerEvent::NeighborDown(peer) => {
                self.tell_discovery(discovery::Input::NeighborDown(peer));
                self.tell_session(session::Input::NeighborDown(peer));
            }
            PeerEvent::Message {
                from,
                is_direct,
                payload,
            } => self.tell_session(session::Input::Message {
                from,
                is_direct,
                payload,
            }),
            PeerEvent::Request(incoming) => {
                // Every request carries the peer's time. It serves as a second opinion on the local clock, before
                // anything expired is erased.
                let peer = incoming.peer;
                let ahead_ms = incoming.clock_skew_ms;
                self.audience
                    .second_clock
                    .record(ahead_ms, self.ports.clock.now());
                self.tell_session(session::Input::ClockTold { peer, ahead_ms });
                if matches!(incoming.request, SyncRequest::Receipt(_)) {
                    self.tell_session(session::Input::Receipt(peer));
                }
                self.mend_entries();
                // This is `false` while a private topic has no secret that is safe to send with. The user's posts must
                // then not reach a peer, not even in an answer.
                let may_talk = self.session.is_allowed_to_talk();
                // Returning drops the request, and the peer gets the answer "unavailable".
                if self.session.refuses(&incoming.request) {
                    return;
                }
                // Serve the user's latest key-value writes from memory. Every other request is answered by a task.
                if let SyncRequest::Get(ids) = &incoming.request
                    && may_talk
                    && let Some(events) = self.own_writes.get(self.ports.book.as_ref(), ids)
                {
                    // The peer may have hung up.
                    let _ = incoming.reply.send(SyncAnswer::all(events));
                } else {
                    self.tasks
                        .spawn(answer(self.ports.clone(), self.keys.id, incoming, may_talk));
                }
            }
            PeerEvent::Lagged => self.tell_session(session::Input::Lagged),
            PeerEvent::Epoch(keys) => self.on_epoch(keys),
            PeerEvent::MayTalk(may_talk) => {
                self.tell_session(session::Input::MayTalk(may_talk));
            }
        }
    }

    /// Tells the session which author a neighbour's device belongs to. Asks the neighbour if that is not known yet.
    fn identify_neighbour(&mut self, peer: PeerId) {
        if let Some(author) = self.audience.author_of(peer) {
            let author = author.pubkey;
            self.tell_session(session::Input::NeighborIs { peer, author });
        } else {
            self.tasks.spawn(ask_author(
                self.ports.clone(),
                self.keys.clone(),
                self.audience.clone(),
                peer,
            ));
        }
    }

    /// Writes again, with the right time, the user's entries and posts that are dated in the future because the local
    /// clock was wrong. Checks at most once in `MEND_EVERY_MS`.
    ///
    /// The check needs a neighbour's clock to compare with. A peer's request carries its time, but may arrive before
    /// the peer is a neighbour, so the actor calls this both for a request and for a new neighbour.
    fn mend_entries(&mut self) {
        let now = self.ports.clock.now();
        let is_due = self
            .mended_at_ms
            .is_none_or(|at| now.mono_ms >= at + MEND_EVERY_MS);
        if !is_due || self.session.clocks(now).is_empty() {
            return;
        }
        self.mended_at_ms = Some(now.mono_ms);
        let handle = self.handle.clone();
        self.spawn_write(async move {
            handle.correct_dates().await;
            handle.mend_entries().await?;
            handle.declare_erasure().await
        });
    }

    /// Deletes the user's expired key-value entries, at most once in `EXPIRED_EVERY_MS`, and only after a member's
    /// clock has confirmed the time. It needs no timer, because the neighbours regularly send summaries of their
    /// events, and each one leads here.
    fn delete_expired(&mut self, now: Now) {
        if now.mono_ms < self.next_expiry_ms || self.session.confirmed_time(now).is_none() {
            return;
        }
        self.next_expiry_ms = now.mono_ms + EXPIRED_EVERY_MS;
        let handle = self.handle.clone();
        self.spawn_write(async move { handle.delete_expired().await.map(drop) });
    }

    /// Runs a write that the node makes by itself. No caller waits for it, so a failure is only logged.
    fn spawn_write(&mut self, write: impl Future<Output = Result<(), PostError>> + Send + 'static) {
        self.tasks.spawn(async move {
            match write.await {
                // A topic that was left writes nothing more.
                Ok(()) | Err(PostError::Closed(_)) => {}
                Err(error) => tracing::warn!(%error, "an entry was not written anew"),
            }
            Done::Nothing
        });
    }

    /// Passes the result of a finished task to the session, to discovery or to the subscribers.
    fn on_done(&mut self, done: Result<Done, tokio::task::JoinError>) {
        match done {
            Ok(Done::Session(input)) => self.tell_session(input),
            Ok(Done::Verified(inputs)) => {
                self.intake.end_check();
                // Start the next checks first, so that they run while the session handles these results.
                self.advance_intake();
                for input in inputs {
                    self.hand_over_profiles(&input);
                    self.tell_session(input);
                }
            }
            Ok(Done::Discovery { round, input }) if round == self.round => {
                self.tell_discovery(input);
            }
            // The task began before the topic's keys changed, so its result is stale.
            Ok(Done::Discovery { .. }) => {}
            Ok(Done::Stored {
                commit,
                events,
                revision,
                own_writes,
                outcome,
            }) => {
                self.intake.end_commit(events);
                match outcome {
                    Ok(commits) => {
                        self.keep_own_writes(revision, own_writes);
                        // Let the mailbox task know that this private topic has new events.
                        if self.group.is_some() {
                            let changes = &self.audience.changes;
                            changes.add(|changes| changes.events.extend([self.keys.id]));
                        }
                        let is_new = commits.iter().map(|c| c.is_new).collect();
                        self.tell_session(session::Input::Committed { commit, is_new });
                    }
                    Err(StoreError::Flooded) => {
                        self.tell_session(session::Input::Flooded { commit });
                    }
                    Err(error) => {
                        self.log_not_stored(&error);
                        let trouble = StoreTrouble::from(&error);
                        // The session answers the failed posts during the next call, in which `finish_post` takes this
                        // error.
                        self.store_error = Some(error);
                        self.tell_session(session::Input::CommitFailed { commit, trouble });
                        self.store_error = None;
                    }
                }
                self.advance_intake();
            }
            Ok(Done::BelowReserve { commit, events }) => {
                self.intake.end_commit(events);
                // Warn only of the first failure in a row.
                if self.session.stalled().is_none() {
                    tracing::warn!("the disk is nearly full: events were not stored");
                }
                let trouble = StoreTrouble::DiskLow;
                self.tell_session(session::Input::CommitFailed { commit, trouble });
                self.advance_intake();
            }
            Ok(Done::Rejoined(link)) => self.rejoined(link),
            Ok(Done::Entries(events)) => {
                self.is_showing_written = false;
                for event in events {
                    self.emit(event);
                }
                self.show_written();
            }
            Ok(Done::Tell(events)) => {
                for event in events {
                    if let TopicEvent::PeerAuthor { peer, author } = &event {
                        let peer = *peer;
                        let author = author.pubkey;
                        self.tell_session(session::Input::NeighborIs { peer, author });
                    }
                    self.emit(event);
                }
            }
            Ok(Done::Nothing) => {}
            Err(error) => tracing::error!(%error, "a task of a topic failed"),
        }
    }

    /// Keeps the user's newly committed key-value writes in memory for a few seconds. In a private topic, the members
    /// fetch a burst of writes by their ids, and can then be answered without reading the store.
    fn keep_own_writes(&mut self, revision: Option<u64>, mut events: Vec<VerifiedEvent>) {
        // Keep only recent key-value writes, which cannot expire while they are cached. A post is not kept, because it
        // can be deleted at any moment and must then no longer be served.
        let now = self.ports.clock.now().unix;
        events.retain(|event| {
            event.entry().is_some() && event.order().at().is_within(OWN_WRITES_KEPT_MS, now)
        });
        if self.group.is_none() || events.is_empty() {
            return;
        }
        if self.own_writes.is_empty() {
            self.timers.start(Timer::OwnWrites, OWN_WRITES_KEPT_MS);
        }
        self.own_writes.add(revision, events);
    }

    /// Logs a failed commit as an error only if it is the first in a row. On a full disk, every commit fails.
    fn log_not_stored(&self, error: &StoreError) {
        if self.session.stalled().is_none() {
            tracing::error!(%error, "events were not stored");
        } else {
            tracing::debug!(%error, "events were not stored again");
        }
    }

    fn on_timers(&mut self) {
        self.record_listeners();
        for timer in self.timers.take_due() {
            match timer {
                Timer::Session(timer) => self.tell_session(session::Input::Timer(timer)),
                Timer::Discovery(timer) => self.tell_discovery(discovery::Input::Timer(timer)),
                Timer::OwnWrites => self.own_writes = OwnWrites::default(),
            }
        }
    }

    // --- what is to be done ----------------------------------------------------------------

    /// Gives the session an input and carries out its effects. Then reports any change of state to the subscribers.
    fn tell_session(&mut self, input: session::Input) {
        let now = self.ports.clock.now();
        for effect in self.session.handle(input, now) {
            self.do_session(effect);
        }
        self.show_state();
        self.show_limits();
        self.delete_expired(now);
    }

    fn tell_full(&mut self) {
        let is_full = *self.is_full.borrow_and_update();
        self.tell_session(session::Input::Full(is_full));
    }

    /// Tells the subscribers when the topic reaches or leaves a limit. It is *flooded* when too many events came in the
    /// last minutes, and *full* when its entries and profiles take too much space.
    fn show_limits(&mut self) {
        let limits = LimitsView::reached(self.session.is_flooded(), self.session.is_full());
        if std::mem::replace(&mut self.shown_limits, limits) == limits {
            return;
        }
        if let Some(LimitsView {
            is_flooded,
            is_full,
            ..
        }) = limits
        {
            tracing::warn!(is_flooded, is_full, "the topic is at a limit");
        }
        // There is no event for limits, because a program built on 0.5.0 fails on an unknown type of event. `State`
        // makes a screen read the topic's view again, and the view has the limits.
        let plain = self.handle.plain_topic();
        let state = self.shown_state;
        self.audience
            .notify(plain.keys(), &TopicEvent::State { state });
    }

    fn tell_horizon(&mut self) {
        let horizon = *self.horizon.borrow_and_update();
        self.tell_session(session::Input::Horizon(horizon));
    }

    /// Tells the session who may write in a private topic.
    fn tell_writers(&mut self) {
        if let Some(group) = &mut self.group {
            let writers = group.writers.borrow_and_update().clone();
            self.tell_session(session::Input::Writers(writers));
        }
    }

    /// Carries out one effect of the session, usually by starting a task. `session::Effect` documents each of them.
    fn do_session(&mut self, effect: session::Effect) {
        use session::Effect;
        let topic = self.keys.id;
        match effect {
            Effect::Verify { verify, events, .. } => {
                self.intake.queue_check(verify, events);
                self.advance_intake();
            }
            Effect::Commit {
                commit,
                events,
                origin,
            } => {
                let store = self.ports.store.clone();
                self.intake.begin_commit(events.len());
                // When the disk is nearly full, only commits with other people's events are refused. The user can still
                // post.
                let own = self.ports.identity.author();
                let is_of_others = events.iter().any(|event| event.author() != own);
                let reserve = self.reserve.clone().filter(|_| is_of_others);
                let is_private = self.group.is_some();
                let after = self.after_commit(commit, &events);
                let revision = self.ports.book.revision();
                let own_writes = match origin {
                    Origin::Local => events.clone(),
                    Origin::Peer => Vec::new(),
                };
                let committing = async move {
                    if let Some(reserve) = reserve
                        && reserve
                            .refuses_events(store.as_ref(), topic, is_private, own)
                            .await
                    {
                        let events = events.len();
                        return Done::BelowReserve { commit, events };
                    }
                    Done::Stored {
                        commit,
                        events: events.len(),
                        revision,
                        own_writes,
                        outcome: store.commit(topic, events, origin).await,
                    }
                };
                self.tasks.spawn(async move {
                    let done = committing.await;
                    after.await;
                    done
                });
            }
            Effect::Statements {
                from,
                arrival,
                events,
            } => self.hand_to_group(from, arrival, events),
            Effect::PostDone { token, result } => self.finish_post(token, result),
            Effect::Broadcast(payload) => self.hand_out(Outgoing::All(payload)),
            Effect::BroadcastNeighbours(payload) => self.hand_out(Outgoing::Neighbours(payload)),
            Effect::RecordSent { ids, neighbours } => {
                let store = self.ports.store.clone();
                self.spawn_record(async move { store.record_sent(topic, ids, neighbours).await });
            }
            Effect::RecordHeld { peer, ids } => {
                let store = self.ports.store.clone();
                self.tasks.spawn(async move {
                    let held = store.record_held(topic, peer, ids).await;
                    Done::Session(session::Input::Held(held.unwrap_or_else(none_of)))
                });
            }
            Effect::FindMissing { from, ids } => {
                let store = self.ports.store.clone();
                self.tasks.spawn(async move {
                    let ids = store.missing(topic, ids).await.unwrap_or_else(none_of);
                    Done::Session(session::Input::Missing { from, ids })
                });
            }
            Effect::Request {
                peer,
                request: SyncRequest::Get(ids),
            } => {
                self.intake.queue_fetch(peer, ids);
                self.advance_intake();
            }
            Effect::Request { peer, request } => self.request_sync(peer, request),
            Effect::Summarise {
                purpose,
                cut,
                since,
            } => {
                let store = self.ports.store.clone();
                self.tasks
                    .spawn(summarise(store, topic, purpose, cut, since));
            }
            Effect::Reconcile {
                peer,
                since,
                answer,
            } => {
                let store = self.ports.store.clone();
                self.tasks
                    .spawn(reconcile(store, topic, peer, since, answer));
            }
            Effect::RecordComplete {
                peer,
                since,
                before,
                cut,
            } => {
                let store = self.ports.store.clone();
                self.tasks.spawn(async move {
                    let held = store.record_synced(topic, peer, since..before, cut).await;
                    Done::Session(session::Input::Held(held.unwrap_or_else(none_of)))
                });
            }
            Effect::FindPartner => {
                let neighbours = self.session.neighbours();
                self.tasks
                    .spawn(find_partner(self.ports.clone(), topic, neighbours));
            }
            // These two repair the gossip connections: to a member whose messages do not arrive, and to a neighbour
            // that does not count this node as its neighbour.
            Effect::Meet(peer) => self.tell_discovery(discovery::Input::Apart(peer)),
            Effect::AskAgain(peer) => self.tell_discovery(discovery::Input::OneSided(peer)),
            Effect::Rejoin => self.rejoin(),
            Effect::LoadUnsent => {
                let store = self.ports.store.clone();
                self.tasks.spawn(load_unsent(store, topic));
            }
            Effect::Emit(event) => {
                // In a moderated topic, the user's post is in both the plain and the circle topic. When a peer confirms
                // that it holds the post in one of them, tell the subscribers of the other too.
                if matches!(&event, session::Event::PostState { state, .. } if state.held_by > 0)
                    && let Some(other) = self.handle.other_half()
                {
                    other.announce(event.clone().into());
                }
                self.emit(event.into());
            }
            Effect::ShowProfile(author) => {
                let store = self.ports.store.clone();
                let audience = self.audience.clone();
                self.tasks.spawn(show_profile(store, audience, author));
            }
            Effect::OpenInvitation(event) => {
                // The user sees no circle topic, so an invite that arrives there is recorded under its plain topic.
                let plain = self.handle.keeper().map(|_| self.handle.plain_topic().keys);
                let local = self.local_entries.clone();
                let keys = plain.unwrap_or(self.keys.clone());
                let audience = self.audience.clone();
                self.tasks.spawn(open_invitation(
                    self.ports.book.clone(),
                    local,
                    audience,
                    keys,
                    event,
                ));
            }
            Effect::RecordKeyRequest(event) => {
                let local = self.local_entries.clone();
                let keys = self.keys.clone();
                let audience = self.audience.clone();
                self.tasks
                    .spawn(store_key_request(local, audience, keys, event));
            }
            Effect::ShowTakenBack(ids) => {
                let store = self.ports.store.clone();
                self.tasks.spawn(show_taken_back(store, topic, ids));
            }
            Effect::ShowEntries(written) => {
                self.written.extend(written);
                self.show_written();
            }
            // A write that was dated in the future has been accepted at last, and may have replaced a value that the
            // user really wrote later. `uphold_entry` then writes the user's value again.
            Effect::Uphold { key, id, since } => {
                let handle = self.handle.clone();
                self.spawn_write(async move { handle.uphold_entry(key, id, since).await });
            }
            Effect::StartTimer { timer, after_ms } => {
                self.timers.start(Timer::Session(timer), after_ms);
            }
        }
    }

    /// Passes people's verified profiles (their names and the like) to the circle topic while this plain topic is full.
    ///
    /// The circle topic normally gets events after their commit here. A full topic commits no profiles of other people,
    /// but the circle topic still has room for those of the approved people.
    fn hand_over_profiles(&mut self, input: &session::Input) {
        if let session::Input::Verified { genuine, .. } = input
            && self.session.is_full()
            && self.handle.circle_topic().is_some()
        {
            let profiles = genuine.iter().filter(|event| event.slot().is_some());
            let topic = self.handle.clone();
            let profiles = Vec::from_iter(profiles.cloned());
            self.tasks.spawn(async move {
                topic.hand_to_circle(profiles, Arrival::Fetched).await;
                Done::Nothing
            });
        }
    }

    /// Returns the work that follows a commit, whether or not the commit succeeds.
    ///
    /// It marks the commit as ended for those who wait on `commits`. In a moderated topic, the plain topic then hands
    /// the events to its circle topic. The circle topic instead wakes its keeper if the events include a moderator's
    /// label, which may change who is approved, or the founder's page about the topic.
    fn after_commit(
        &self,
        commit: session::CommitToken,
        events: &[VerifiedEvent],
    ) -> impl Future<Output = ()> + Send + use<> {
        let topic = self.handle.circle_topic().map(|_| self.handle.clone());
        let with_events = topic.map(|topic| (topic, events.to_vec()));
        let arrival = self.session.arrival_of(commit);
        let under_way = self.commits.subscribe();
        async move {
            // `topic` is `None` unless the topic is moderated. Of its two actors, only the circle topic has a keeper.
            drop(under_way);
            let Some((topic, events)) = with_events else {
                return;
            };
            match topic.keeper() {
                None => topic.hand_to_circle(events, arrival).await,
                Some(keeper) if events.iter().any(|event| event.circle().is_some()) => {
                    keeper.mark_stale();
                    keeper.labelled.notify_one();
                }
                Some(_) => {}
            }
        }
    }

    /// Starts a task that finds which writes in `written` are now the values of their keys, to report those to the
    /// subscribers. Only one such task runs at a time, because an older one could end last and report an outdated
    /// value.
    fn show_written(&mut self) {
        if !self.is_showing_written && !self.written.is_empty() {
            self.is_showing_written = true;
            let written = std::mem::take(&mut self.written);
            self.tasks.spawn(show_entries(self.handle.clone(), written));
        }
    }

    /// Passes statements of the membership log, such as invites and removals, to the membership. They arrive from peers
    /// like any other event.
    fn hand_to_group(&mut self, from: PeerId, arrival: Arrival, events: Vec<VerifiedEvent>) {
        let Some(group) = &self.group else { return };
        let ids = events.iter().map(VerifiedEvent::id).collect();
        let heard = FromTopic::Statements {
            from,
            arrival,
            events,
        };
        if group.told.try_send(heard).is_err() {
            // The membership is too busy. Make the session forget the statements, so that it takes them when a member
            // offers them again.
            self.tell_session(session::Input::Withdrawn(ids));
        }
    }

    /// Leaves the topic on the network and joins it again through other members. The session asks for this when the
    /// node has neighbours but their messages do not reach it.
    fn rejoin(&mut self) {
        if let Some(group) = &self.group {
            // In a private topic, the membership joins the gossip topics again and reports the lost neighbours.
            if group.told.try_send(FromTopic::Deaf).is_ok() {
                self.tell_discovery(discovery::Input::Deaf);
            }
            return;
        }
        if self.is_rejoining {
            return;
        }
        tracing::info!("no message comes through: joining anew");
        self.is_rejoining = true;
        self.tell_discovery(discovery::Input::Deaf);
        for peer in self.session.neighbours() {
            self.tell_discovery(discovery::Input::NeighborDown(peer));
            self.tell_session(session::Input::NeighborDown(peer));
        }
        self.tasks
            .spawn(rejoin(self.ports.clone(), self.keys.clone()));
    }

    /// Takes the new link after `rejoin`. `None` means that the network is closed, and the topic will end soon.
    fn rejoined(&mut self, link: Option<TopicLink>) {
        self.is_rejoining = false;
        if let Some(link) = link {
            self.link = link;
            self.tell_discovery(discovery::Input::NetworkChanged);
        }
    }

    /// Begins as many of the queued signature checks and fetches as the limits of `intake` allow.
    fn advance_intake(&mut self) {
        while let Some(batch) = self.intake.next_check() {
            let verifier = self.verifier.clone();
            let events: usize = batch.iter().map(|next| next.events.len()).sum();
            let check = move || {
                let check =
                    |next: Unverified| session::Input::checked(next.verify, next.events, &verifier);
                Done::Verified(batch.into_iter().map(check).collect())
            };
            match events {
                ..=VERIFY_HERE_EVENTS => self.tasks.spawn(async { check() }),
                _ => self.tasks.spawn_blocking(check),
            };
        }
        while let Some((peer, ids)) = self.intake.next_fetch() {
            self.request_sync(peer, SyncRequest::Get(ids));
        }
    }

    fn request_sync(&mut self, peer: PeerId, request: SyncRequest) {
        self.tasks.spawn(request_sync(
            self.ports.clone(),
            self.keys.clone(),
            peer,
            request,
        ));
    }

    /// Registers a caller that waits for its post. The session returns the token with the outcome.
    fn await_post(&mut self, reply: oneshot::Sender<Result<PostState, PostError>>) -> PostToken {
        self.next_post += 1;
        self.posts.insert(self.next_post, reply);
        self.next_post
    }

    /// Answers the caller that waits for a post, and turns the session's refusal into a precise error.
    fn finish_post(&mut self, token: PostToken, result: Result<PostState, PostRefused>) {
        let Some(reply) = self.posts.remove(&token) else {
            return;
        };
        let group = self.group.as_ref().map(|group| &group.handle);
        let result = result.map_err(|refused| match refused {
            PostRefused::NotAdmitted(error) => PostError::Refused(error),
            PostRefused::NotAMember => match group {
                Some(group) if group.standing() == Standing::Waiting => PostError::Waiting,
                Some(group) if group.is_device_removed() => PostError::DeviceRemoved,
                _ => PostError::NotAMember,
            },
            PostRefused::NotStored => {
                PostError::Store(self.store_error.take().unwrap_or(StoreError::Closed))
            }
        });
        // The caller may have gone. That does not undo the post.
        let _ = reply.send(result);
    }

    /// Queues a message for gossip, or drops it if the queue is full.
    fn hand_out(&mut self, outgoing: Outgoing) {
        if self.outbox.try_send(outgoing).is_err() {
            tracing::warn!("gossip is too slow, a message was not sent");
        }
    }

    /// Runs a write to the database whose result nobody needs. A failure is only logged.
    fn spawn_record(
        &mut self,
        record: impl Future<Output = Result<(), StoreError>> + Send + 'static,
    ) {
        self.tasks.spawn(async move {
            match record.await {
                Ok(()) => Done::Nothing,
                Err(error) => failed_record(error),
            }
        });
    }

    /// Emits the state of the connection if it has changed. A joined topic shows as `Syncing` while it fetches history.
    fn show_state(&mut self) {
        let state = match self.discovery.state() {
            ConnectionState::Joined if self.session.is_syncing() => ConnectionState::Syncing,
            state => state,
        };
        if state != self.shown_state {
            self.shown_state = state;
            self.emit(TopicEvent::State { state });
        }
    }

    /// Sends an event to the subscribers of this topic and to those of all topics, unless its author is muted.
    fn emit(&mut self, event: TopicEvent) {
        let Some(event) = self.audience.shown(&self.keys, event) else {
            return;
        };
        self.audience.notify(&self.keys, &event);
        self.listeners.notify(event);
        self.emitted += 1;
    }
}

/// Waits until the set of people who may write in a private topic changes. In a public topic it waits for ever.
async fn writers_changed(group: &mut Option<GroupLink>) {
    if let Some(group) = group
        && group.writers.changed().await.is_ok()
    {
        return;
    }
    std::future::pending().await
}
