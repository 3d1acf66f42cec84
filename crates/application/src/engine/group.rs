//! Drives the membership of one private topic, which the code also calls a *group*.
//!
//! The membership is a pure state machine (`kukuri_protocol::membership`). It keeps the *log* of signed *statements*,
//! such as invites, joins and removals, from which every member computes who belongs to the topic. A device's access to
//! the topic is called its *place*. The members share one secret for each *epoch*, and a removal begins a new epoch.
//!
//! The *session* is the other state machine of a topic. It exchanges the posts, and runs in the topic's own actor.
//!
//! The actor here runs beside the topic's own actor. It turns the membership's effects into tasks, and their results
//! into its inputs. It must never decide who belongs to the topic, and never send a statement that is not on the disk.
//!
//! - `epochs` joins a gossip topic for each epoch, and `network` makes them look like one topic to the session.
//! - `questions` exchanges logs and secrets with single devices.
//! - `members` lets discovery dial the devices in the log.
//! - `rendezvous` lets a newcomer find members by an invite, and `calls` lets members find a restored device.
//! - `presence` finds out who is online.

mod calls;
mod epochs;
mod members;
mod network;
mod presence;
mod questions;
mod rendezvous;

use std::{
    collections::{BTreeMap, BTreeSet, HashMap, HashSet},
    sync::{Arc, Mutex},
    time::Duration,
};

use futures_util::{StreamExt as _, future::BoxFuture};
use kukuri_domain::{
    AuthorId, EventId, PeerId, SignedEvent, TopicId, TopicKeys, UnixMs, VerifiedEvent,
    peer::{PeerSpec, SourceKind},
    topic::GroupId,
    wire::GossipFrame,
};
use kukuri_protocol::{
    membership::{
        Answer, AskToken, Command, CommandToken, Done, Effect, Input, InviteNews, Membership, News,
        Question, WITNESSES, Way,
    },
    schedule::Schedule,
    session::Writers,
};
use rand::{TryRng as _, rngs::SysRng};
use tokio::{
    sync::{mpsc, oneshot, watch},
    time::{Instant, sleep_until, timeout},
};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument as _, error_span};

use super::{
    Ports,
    current_epoch::Current,
    group_handle::{FromTopic, GroupError, GroupHandle, GroupLink, PresenceInput, Request, Stands},
    handle::TopicHandle,
    presence::PresenceBoard,
    roster::Roster,
    stopped,
    task_set::TaskSet,
};
use crate::{
    ports::{
        GroupChange, GroupReply, IncomingQuestion, JoinedTopic, KnownPeer, PeerContact, PeerSource,
        Priority, Query, SecretBytes, StoreTrouble, TopicLink, TopicNetwork,
    },
    views::{self, Arrival, MemberChange, NodeEvent, Standing, TopicEvent},
};
use calls::Calls;
use epochs::{Epochs, Following, NeighbourNews};
use members::MembersSource;
use network::EpochNetwork;
use presence::{Peers, PresenceActor};
use questions::Asked;
use rendezvous::Rendezvous;

pub(super) use questions::genuine;

/// Capacity of the channel of requests from use cases. Further callers wait.
const REQUESTS_CAPACITY: usize = 16;

/// Capacity of the channel from the topic's actor, which mostly carries batches of statements. Further batches are
/// dropped, and members send them again.
const TOLD_CAPACITY: usize = 64;

/// Capacity of the channel that reports neighbours coming and going.
const NEIGHBOURS_CAPACITY: usize = 64;

/// Capacity of the channel of network events for the session. It is the same as in a public topic.
const EVENTS_CAPACITY: usize = 1_024;

/// How long an exchange with one device may take.
const ASK_TIMEOUT: Duration = Duration::from_secs(30);

/// In a comparison of logs, how long the asking device may take to send the statements that this device lacks.
const GIVEN_TIMEOUT: Duration = Duration::from_secs(60);

/// The most remembered peers whose addresses are loaded when the topic starts.
const KNOWN_MAX: u32 = 64;

/// The parts of a private topic that run beside its session.
pub(super) struct Group {
    actor: GroupActor,
    epochs: Epochs,
    presence: presence::Channels,
}

/// The links through which the topic's actor reaches the membership, the epochs' network and the members.
pub(super) struct GroupEnds {
    pub(super) link: GroupLink,
    pub(super) events: TopicLink,
    pub(super) network: Arc<dyn TopicNetwork>,
    pub(super) members: Arc<dyn PeerSource>,
}

impl Group {
    /// Builds the parts without starting them. `stored` is the log as it is on the disk. If the topic book does not
    /// list the topic yet, `joined` is the row to store together with the first change.
    pub(super) fn new(
        membership: Membership,
        ports: Ports,
        schedule: Arc<Mutex<Schedule>>,
        stored: Vec<SignedEvent>,
        joined: Option<JoinedTopic>,
    ) -> (Self, GroupEnds) {
        let id = membership.group();
        let (requests, wanted) = mpsc::channel(REQUESTS_CAPACITY);
        let (told, heard) = mpsc::channel(TOLD_CAPACITY);
        let (news, neighbours) = mpsc::channel(NEIGHBOURS_CAPACITY);
        let (topic, events) = mpsc::channel(EVENTS_CAPACITY);
        let (following, followed) = watch::channel(Following::default());
        let me = ports.network.local_peer();
        let (writers, endpoints_in) = shown(&membership);
        let (places, endpoints) = watch::channel(Arc::new(endpoints_in));
        let (writers, written_by) = watch::channel(Arc::new(writers));
        let (standing, stands) = watch::channel(Stands {
            standing: membership.standing(),
            trouble: None,
            put_off_as: None,
            is_device_removed: membership.is_device_removed(),
        });
        let invites = watch::Sender::new(membership.invite_news());
        let (to_presence, inputs) = mpsc::channel(presence::INPUTS_CAPACITY);
        let peers = watch::Sender::new(Peers::default());
        let presence = presence::Channels {
            inputs,
            peers: peers.subscribe(),
            following: followed.clone(),
        };
        let current = Current::default();
        let epochs = Epochs {
            network: ports.network.clone(),
            wanted: followed,
            places: endpoints.clone(),
            current: current.clone(),
            topic,
            neighbours: news,
            presence: to_presence.clone(),
        };
        let network = Arc::new(EpochNetwork {
            network: ports.network.clone(),
            current: current.clone(),
        });
        let questions = ports.network.serve_group(id);
        ports.network.set_group_members(id, places.borrow().clone());
        let actor = GroupActor {
            questions,
            calls: Calls::new(&ports.sources, ports.clock.clone(), schedule),
            rendezvous: Rendezvous::new(id, &ports),
            ports,
            topic: None,
            id,
            membership,
            stored,
            joined,
            requests: wanted,
            heard,
            neighbours,
            following,
            current: current.clone(),
            places,
            writers,
            standing,
            invites: invites.clone(),
            presence: to_presence.clone(),
            peers,
            links: BTreeSet::new(),
            tasks: TaskSet::new(),
            asked: HashMap::new(),
            next_ask: 0,
            waiting: HashMap::new(),
            next_command: 0,
            stores: TaskSet::new(),
            is_storing: false,
            ends_when_told: false,
            seen_at: BTreeMap::new(),
            met_at: BTreeMap::new(),
            stranger: None,
            wakes_at: None,
        };
        let handle = GroupHandle {
            id,
            requests,
            standing: stands,
            invites: invites.subscribe(),
            presence: to_presence,
            places: endpoints.clone(),
            current,
        };
        let link = GroupLink {
            handle,
            writers: written_by,
            told,
        };
        let ends = GroupEnds {
            link,
            events: TopicLink { events },
            network,
            members: Arc::new(MembersSource {
                local: me,
                places: endpoints,
            }),
        };
        (
            Self {
                actor,
                epochs,
                presence,
            },
            ends,
        )
    }

    /// Whether the topic book lists the topic. If not, the first stored change adds it and tells the subscribers.
    pub(super) fn is_recorded(&self) -> bool {
        self.actor.joined.is_none()
    }

    /// Runs the membership, the epochs and the presence until `over` is cancelled.
    pub(super) fn run(
        self,
        topic: TopicHandle,
        board: Arc<PresenceBoard>,
        over: CancellationToken,
    ) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let Self {
                actor,
                epochs,
                presence,
            } = self;
            // Keep the epochs running until the end, so that the last messages of the membership and the presence can still
            // be sent.
            let _keeps_epochs = actor.following.clone();
            let mut following = TaskSet::new();
            let followed = CancellationToken::new();
            following.spawn(
                epochs
                    .run(followed.clone())
                    .instrument(error_span!("epochs")),
            );
            let mut presences = TaskSet::new();
            let ending = over.child_token();
            // The topic that the user's own devices share has no other person in it, so it needs no presence.
            if !topic.keys.is_of_devices() {
                let presence =
                    PresenceActor::new(actor.ports.clone(), topic.keys.id, board, presence);
                presences.spawn(
                    presence
                        .run(ending.clone())
                        .instrument(error_span!("presence")),
                );
            }
            actor.run(Some(topic), over).await;
            ending.cancel();
            if let Some(Err(error)) = presences.join_next().await {
                tracing::error!(%error, "the presence of a private topic failed");
            }
            followed.cancel();
            while let Some(ended) = following.join_next().await {
                if let Err(error) = ended {
                    tracing::error!(%error, "the network of a private topic failed");
                }
            }
        })
    }

    /// Runs only the membership, for a topic that is not joined, for example to tell the members that the user has
    /// left. It starts with the first request, talks to single devices directly and joins no gossip topic.
    pub(super) fn run_hidden(self, over: CancellationToken) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            // Take the whole group along. Its other parts hold the ends of the actor's channels.
            let group = self;
            group.actor.run(None, over).await;
        })
    }
}

/// What a task of the membership ends with.
enum Ended {
    Input(Input),
    /// Remembered or configured peers, which the membership may ask.
    Known(Vec<PeerId>),
    /// A peer's question, whose signatures have been checked, and the channel for the reply.
    Asked(PeerId, Question, oneshot::Sender<GroupReply>),
    Nothing,
}

/// The result of a change that was stored.
struct Changed {
    statements: Vec<SignedEvent>,
    /// Whether the change hid the events of a removed author, or brought back those of an author who is a member again.
    has_moved: bool,
    /// Whether it stored statements, keys, or the record of which devices have heard that a device was lost.
    has_changed_roster: bool,
}

/// Owns the membership's state machine, and runs its loop.
struct GroupActor {
    ports: Ports,
    /// The topic, whose listeners get the news about members. `None` if only the membership runs.
    topic: Option<TopicHandle>,
    id: GroupId,
    membership: Membership,
    /// The log as it is on the disk, parents first.
    stored: Vec<SignedEvent>,
    /// The topic's row for the topic book, if the book does not list it yet. It is stored with the first change.
    joined: Option<JoinedTopic>,
    requests: mpsc::Receiver<Request>,
    /// Messages from the topic's actor.
    heard: mpsc::Receiver<FromTopic>,
    neighbours: mpsc::Receiver<NeighbourNews>,
    /// Questions that other devices ask this one directly.
    questions: mpsc::Receiver<IncomingQuestion>,
    calls: Calls,
    rendezvous: Rendezvous,
    /// Tells the task `epochs` which gossip topics to join, and in which of them to send.
    following: watch::Sender<Following>,
    /// The keys of the epoch in which this device sends.
    current: Current,
    /// Publishes the endpoints of the members' devices.
    places: watch::Sender<Arc<BTreeSet<PeerId>>>,
    /// Publishes the authors whose events the session accepts.
    writers: watch::Sender<Arc<Writers>>,
    /// Publishes whether this device is a member.
    standing: watch::Sender<Stands>,
    /// Publishes what has become of the invites.
    invites: watch::Sender<InviteNews>,
    presence: mpsc::Sender<PresenceInput>,
    /// Publishes the members and the neighbours to the presence task.
    peers: watch::Sender<Peers>,
    /// The neighbours, each with its epoch.
    links: BTreeSet<(PeerId, EventId)>,
    tasks: TaskSet<Ended>,
    /// Peers that wait for an answer.
    asked: HashMap<AskToken, (PeerId, oneshot::Sender<GroupReply>)>,
    next_ask: AskToken,
    /// Callers that wait for the outcome of their command.
    waiting: HashMap<CommandToken, oneshot::Sender<Result<Done, GroupError>>>,
    next_command: CommandToken,
    /// The running write to the store. There is at most one, and it is never aborted, so that whoever reads the store
    /// next finds its change.
    stores: TaskSet<Result<Changed, StoreTrouble>>,
    /// Whether a change is being stored, or waits for another try.
    is_storing: bool,
    /// See [`GroupHandle::end_when_told`].
    ends_when_told: bool,
    /// When each member's device was last in contact with this one.
    seen_at: BTreeMap<PeerId, UnixMs>,
    /// When each device was first seen in each epoch, since this task started.
    met_at: BTreeMap<(EventId, PeerId), UnixMs>,
    /// The last neighbour that had the topic's secret without being a member, and when it was noticed.
    stranger: Option<(PeerId, UnixMs)>,
    /// When the membership wants its next `Input::Tick`.
    wakes_at: Option<Instant>,
}

impl GroupActor {
    async fn run(mut self, handle: Option<TopicHandle>, over: CancellationToken) {
        let known = known_peers(self.ports.clone(), self.id.local_id());
        match &handle {
            Some(topic) => {
                self.tasks.spawn(known);
                let keys = topic.keys.clone();
                self.tasks.spawn(configured_peers(self.ports.clone(), keys));
            }
            None => {
                // Without a topic, no discovery runs. The remembered peers are the only ones to ask, so their addresses
                // must be loaded before the first question.
                let known = known.await;
                self.tasks.spawn(async { known });
                // Handle the first command before starting. A device that leaves then asks each member only once, with
                // the leave already in its log, so any answer proves that the member has received the leave.
                let first = over.run_until_cancelled(self.requests.recv()).await;
                let Some(request) = first.flatten() else {
                    return;
                };
                self.on_request(request);
            }
        }
        self.topic = handle;
        self.drive(Input::Start);
        // Run until cancelled. After `EndWhenTold`, also stop once everything is stored and a member has received it.
        while !self.ends_when_told || self.is_storing || self.membership.is_telling() {
            let wakes_at = self.wakes_at;
            tokio::select! {
                biased;
                () = over.cancelled() => break,
                Some(stored) = self.stores.join_next() => match stored {
                    Ok(outcome) => self.on_stored(outcome),
                    Err(error) => tracing::error!(%error, "storing a private topic failed"),
                },
                Some(ended) = self.tasks.join_next() => match ended {
                    Ok(ended) => self.on_ended(ended),
                    Err(error) => tracing::error!(%error, "a task of a private topic failed"),
                },
                Some(request) = self.requests.recv() => self.on_request(request),
                Some(news) = self.neighbours.recv() => self.on_neighbour(news),
                Some(heard) = self.heard.recv() => self.on_heard(heard),
                Some(asked) = self.questions.recv() => self.on_question(asked),
                call = self.calls.found() => self.drive(Input::Called(call)),
                peer = self.rendezvous.found() => self.drive(Input::Listed(peer)),
                () = sleep_until(wakes_at.unwrap_or_else(Instant::now)), if wakes_at.is_some() => {
                    self.wakes_at = None;
                    self.drive(Input::Tick);
                }
            }
        }
        // Let a running write finish. Whatever a user was told is stored already, and the next start redoes any other
        // work that is dropped here.
        while self.stores.join_next().await.is_some() {}
    }

    /// Handles the end of a write: updates the copy of the stored log, and tells the subscribers and the membership.
    fn on_stored(&mut self, outcome: Result<Changed, StoreTrouble>) {
        let is_done = outcome.is_ok();
        self.is_storing = !is_done;
        match outcome {
            Ok(Changed {
                statements,
                has_moved,
                has_changed_roster,
            }) => {
                let has_joined = self.joined.take().is_some();
                let known: HashSet<EventId> = self.stored.iter().map(SignedEvent::id).collect();
                let new = statements.into_iter();
                self.stored
                    .extend(new.filter(|event| !known.contains(&event.id())));
                if let Some(topic) = &self.topic {
                    if has_joined {
                        topic.audience.notify(&topic.keys, &TopicEvent::TopicJoined);
                    }
                    if has_moved {
                        topic.announce(TopicEvent::Resync);
                    }
                    if has_changed_roster {
                        topic.audience.log_changed();
                    }
                    // Let the mailbox task know that the topic's members may have changed.
                    let changes = &topic.audience.changes;
                    changes.add(|changes| changes.members.extend([topic.keys.id]));
                }
            }
            Err(trouble) => self.not_stored(trouble),
        }
        self.drive(Input::Stored(is_done));
    }

    fn on_ended(&mut self, ended: Ended) {
        match ended {
            Ended::Input(input) => self.drive(input),
            Ended::Known(peers) => {
                for peer in peers {
                    self.drive(Input::Candidate(peer));
                }
            }
            Ended::Asked(peer, question, reply) => {
                self.next_ask += 1;
                let ask = self.next_ask;
                self.asked.insert(ask, (peer, reply));
                self.drive(Input::Asked {
                    ask,
                    peer,
                    question,
                });
            }
            Ended::Nothing => {}
        }
    }

    fn on_request(&mut self, request: Request) {
        match request {
            Request::Do(command, reply) => {
                match &command {
                    Command::Accept(ticket) => self.remember(&ticket.peers),
                    Command::TakeOwnerKey(key) if self.membership.log().is_none() => {
                        self.remember(key.way_back.as_ref().map_or(&[], |way| &way.peers));
                    }
                    _ => {}
                }
                self.next_command += 1;
                let token = self.next_command;
                self.waiting.insert(token, reply);
                self.drive(Input::Command { token, command });
                // Publish `Waiting` at once, so that a caller who now waits for the members' answer does not see the
                // old standing.
                if self.membership.standing() == Standing::Waiting {
                    self.stand(Standing::Waiting);
                }
            }
            Request::Roster(reply) => {
                let person = self.ports.identity.author();
                let at = self.ports.clock.now().unix;
                let roster = Roster {
                    seen_at: self.seen_at.clone(),
                    secret_since: self.secret_since(),
                    stranger: self.stranger,
                    ..Roster::of(&self.membership, person, &self.stored, at)
                };
                // The asker may have gone; then nobody misses the answer.
                let _ = reply.send(roster);
            }
            Request::EndWhenTold => self.ends_when_told = true,
        }
    }

    /// Fails the waiting commands at once after a failed write. The membership itself tries the write again.
    fn not_stored(&mut self, trouble: StoreTrouble) {
        for (_, reply) in self.waiting.drain() {
            // The caller may have gone.
            let _ = reply.send(Err(GroupError::NotStored(trouble)));
        }
        if self.joined.is_some() {
            self.standing
                .send_modify(|stands| stands.trouble = Some(trouble));
        }
    }

    /// Stores the peers that an invite or an owner key's file names, so that they can also be asked after a restart.
    fn remember(&mut self, peers: &[PeerSpec]) {
        for spec in peers {
            let peer = spec.peer;
            let addresses = spec.addresses.clone();
            self.ports.network.remember(peer, addresses.clone());
            let ports = self.ports.clone();
            let topic = self.id.local_id();
            self.tasks.spawn(async move {
                let at = ports.clock.now().unix;
                let contact = PeerContact::Reached(addresses);
                if let Err(error) = ports.book.record_contact(topic, peer, contact, at).await {
                    tracing::warn!(%error, "a peer of a ticket was not recorded");
                }
                Ended::Nothing
            });
        }
    }

    fn on_neighbour(&mut self, news: NeighbourNews) {
        let NeighbourNews { epoch, peer, is_up } = news;
        self.see(peer);
        self.meet(epoch, peer);
        if is_up {
            self.links.insert((peer, epoch))
        } else {
            self.links.remove(&(peer, epoch))
        };
        if self.links.is_empty() {
            // The last neighbour has gone. It may come back as a restored device, which publishes a *call* to be found.
            self.calls.read_soon();
        } else if is_up && !self.membership.state().has_place(peer) {
            // The log does not name this neighbour. It may be a device that was restored from a backup, which it can
            // only prove by publishing a signed *call* in the DHT or on the LAN. Look for that call now.
            self.calls.read_eagerly();
        }
        self.drive(if is_up {
            Input::NeighbourUp { epoch, peer }
        } else {
            Input::NeighbourDown { epoch, peer }
        });
    }

    fn on_heard(&mut self, heard: FromTopic) {
        match heard {
            FromTopic::Statements {
                from,
                arrival,
                events,
            } => {
                let way = match arrival {
                    Arrival::Live => Way::Gossip,
                    Arrival::Fetched | Arrival::Local => Way::Stream,
                };
                self.drive(Input::Heard { from, way, events });
            }
            FromTopic::NetworkChanged => {
                self.rendezvous.network_changed();
                self.calls.network_changed();
                // If this input is dropped, unreachable neighbours show as online until their connections time out.
                let _ = self.presence.try_send(PresenceInput::NetworkChanged);
                self.drive(Input::NetworkChanged);
            }
            FromTopic::Deaf => {
                tracing::info!("no message comes through: joining the epochs anew");
                self.following.send_modify(|following| following.tries += 1);
            }
        }
    }

    fn on_question(&mut self, question: IncomingQuestion) {
        let IncomingQuestion { peer, asked, reply } = question;
        self.tasks.spawn(async move {
            match questions::question_of(asked).await {
                Some(question) => Ended::Asked(peer, question, reply),
                // Dropping `reply` refuses the question.
                None => Ended::Nothing,
            }
        });
    }

    /// Records that a device was in contact just now.
    fn see(&mut self, peer: PeerId) {
        self.seen_at.insert(peer, self.ports.clock.now().unix);
    }

    /// Records when a device was first met in an epoch. That proves that it has the epoch's secret.
    fn meet(&mut self, epoch: EventId, peer: PeerId) {
        let now = self.ports.clock.now().unix;
        self.met_at.entry((epoch, peer)).or_insert(now);
    }

    /// For each device, when it was first seen to have the present secret.
    fn secret_since(&self) -> BTreeMap<PeerId, UnixMs> {
        let present = self.following.borrow().talks_in;
        let met = self.met_at.iter();
        let met = met.filter(|((epoch, _), _)| Some(*epoch) == present);
        met.map(|((_, peer), at)| (*peer, *at)).collect()
    }

    /// Gives the membership an input, and carries out its effects.
    fn drive(&mut self, input: Input) {
        let now = self.ports.clock.now();
        let effects = self.membership.handle(input, now);
        // Publish the new state before the effects, so that nobody hears of a removal while this node still serves the
        // removed device.
        self.show_state();
        for effect in effects {
            self.carry_out(effect);
        }
        if self.topic.is_some() {
            self.rendezvous.follow(&self.membership);
            self.calls.follow(&self.membership);
        }
    }

    /// Publishes the present members to the parts that check events and requests: the session, the network and the
    /// presence.
    fn show_state(&mut self) {
        // Stop sending in an epoch as soon as it is no longer safe, because a removed device has its secret.
        let good = self.membership.state().epochs.iter();
        self.current
            .allow_only(good.map(|epoch| epoch.id).collect());
        // Update these two without waking the receivers, who only wait for the standing itself.
        self.standing.send_if_modified(|stands| {
            stands.put_off_as = self.membership.put_off_as();
            stands.is_device_removed = self.membership.is_device_removed();
            false
        });
        let invites = self.membership.invite_news();
        if *self.invites.borrow() != invites {
            self.invites.send_replace(invites);
            if let Some(topic) = &self.topic {
                topic
                    .audience
                    .broadcast(NodeEvent::changed(views::Changed::Names));
            }
        }
        let (writers, places) = shown(&self.membership);
        self.seen_at.retain(|peer, _| places.contains(peer));
        let peers = Peers::of(&self.membership, &self.links);
        if *self.peers.borrow() != peers {
            self.peers.send_replace(peers);
        }
        self.writers.send_if_modified(|shown| {
            let has_changed = **shown != writers;
            if has_changed {
                *shown = Arc::new(writers);
            }
            has_changed
        });
        if **self.places.borrow() != places {
            let network = &self.ports.network;
            let places = Arc::new(places);
            network.set_group_members(self.id, places.clone());
            self.places.send_replace(places);
        }
    }

    /// Carries out one effect of the membership, usually by starting a task. `membership::Effect` documents each.
    fn carry_out(&mut self, effect: Effect) {
        match effect {
            Effect::Store(mut change) => {
                if let Some(joined) = self.joined.clone() {
                    stopped::join_with(&mut change, joined);
                }
                self.is_storing = true;
                self.stores.spawn(store(self.ports.clone(), change));
            }
            Effect::TryStore(change) => {
                let book = self.ports.book.clone();
                self.tasks.spawn(async move {
                    if let Err(error) = book.change_group(change).await {
                        tracing::debug!(%error, "a record of a private topic was not stored");
                    }
                    Ended::Nothing
                });
            }
            Effect::Reached(peer) => {
                if let Some(topic) = &self.topic {
                    topic.member_reached(peer);
                }
            }
            Effect::Call(own) => self.calls.publish(own),
            Effect::Broadcast(events) => self.broadcast(events),
            Effect::Ask {
                ask,
                peer,
                question,
            } => {
                let asking = self.ask(peer, question);
                self.tasks.spawn(async move {
                    let answer = asking.await;
                    Ended::Input(Input::Answered { ask, answer })
                });
            }
            Effect::Give { peer, events } => {
                // Statements are delivered by another comparison of logs, in which the peer may also send some back.
                let held = events.iter().map(VerifiedEvent::id).collect();
                let giving = self.ask(peer, Question::Log(held));
                self.tasks.spawn(async move {
                    match giving.await {
                        Some(Answer::Log { give, .. }) => heard(peer, give),
                        _ => Ended::Nothing,
                    }
                });
            }
            Effect::Answer { ask, answer } => self.answer(ask, answer),
            Effect::SignClaim(draft) => {
                let identity = self.ports.identity.clone();
                self.tasks.spawn(async move {
                    let signed = identity.sign(draft).await;
                    let signed = signed.inspect_err(|error| tracing::error!(%error, "no claim"));
                    Ended::Input(Input::ClaimSigned(signed.ok()))
                });
            }
            Effect::SignEpoch(draft) => {
                let device = self.ports.device.clone();
                self.tasks.spawn(async move {
                    let signed = device.sign(draft).await;
                    let signed = signed.inspect_err(|error| tracing::error!(%error, "no epoch"));
                    let genuine = signed.ok().and_then(|event| event.verify().ok());
                    Ended::Input(Input::EpochSigned(genuine))
                });
            }
            Effect::Draw => {
                self.tasks
                    .spawn(async { Ended::Input(Input::Drawn(drawn())) });
            }
            Effect::Follow { epochs, send } => {
                let is_followed = |id| epochs.iter().any(|epoch| epoch.id == id);
                self.met_at.retain(|(epoch, _), _| is_followed(*epoch));
                if let Some(present) = send {
                    self.meet(present, self.ports.network.local_peer());
                }
                self.following.send_modify(|following| {
                    following.epochs = epochs;
                    following.talks_in = send;
                });
            }
            Effect::Done { token, outcome } => {
                // A command can change the standing without an `Effect::Tell`, for example when a device that is
                // already a member accepts an invite.
                if outcome.is_ok() && !self.is_storing {
                    self.stand(self.membership.standing());
                }
                if let Some(reply) = self.waiting.remove(&token) {
                    // The caller may have gone. That does not undo the command.
                    let _ = reply.send(outcome.map_err(GroupError::from));
                }
            }
            Effect::Tell(news) => self.on_news(news),
            Effect::Wake { at_ms } => {
                let after_ms = at_ms.saturating_sub(self.ports.clock.now().mono_ms);
                self.wakes_at = Some(Instant::now() + Duration::from_millis(after_ms));
            }
        }
    }

    /// Passes a change of the membership on to the handle and the local subscribers.
    fn on_news(&mut self, news: News) {
        tracing::info!(?news, "the members of a topic");
        match news {
            News::In => self.stand(Standing::In),
            News::Waiting => self.stand(Standing::Waiting),
            // If the user left by themselves, say so, and not that somebody removed them.
            News::Out if self.membership.has_left() => self.stand(Standing::Left),
            News::Out => self.stand(Standing::Out),
            News::Left => self.stand(Standing::Left),
            News::NotLetIn(reason) => self.stand(Standing::refused(reason)),
            News::FalseTicket => self.stand(Standing::FalseTicket),
            News::NotFounded => self.stand(Standing::Unsigned),
            News::Came(_, person) => self.announce(person, MemberChange::Came),
            News::Went(_, person) => self.announce(person, MemberChange::Went),
            News::Admin(_, person) => self.announce(person, MemberChange::Admin),
            // The mailbox task admits, once it has read the relays.
            News::Knocked => {
                if let Some(topic) = &self.topic {
                    let changes = &topic.audience.changes;
                    changes.add(|changes| changes.members.extend([topic.keys.id]));
                }
            }
            News::Stranger(peer) => self.stranger = Some((peer, self.ports.clock.now().unix)),
            News::UnknownTo(person) => {
                if let Some(topic) = &self.topic {
                    let author = person.into();
                    topic.announce(TopicEvent::UnknownTo { author });
                }
            }
            // These are warnings, which `engine::members` works out from the roster when the members are listed.
            News::UsedTwice(_) | News::Exceeds(_) | News::Spread { .. } => {}
        }
    }

    /// Tells the local subscribers that a person has joined, has gone or has become an admin.
    fn announce(&self, person: AuthorId, change: MemberChange) {
        let author = person.into();
        if let Some(topic) = &self.topic {
            topic.announce(TopicEvent::Member { author, change });
        }
    }

    /// Publishes this device's standing, and tells the local subscribers if it has changed.
    fn stand(&mut self, standing: Standing) {
        let has_changed = self.standing.send_if_modified(|stands| {
            std::mem::replace(&mut stands.standing, standing) != standing
        });
        if let Some(topic) = self.topic.as_ref().filter(|_| has_changed) {
            topic.announce(TopicEvent::Standing { standing });
        }
    }

    /// Sends statements by gossip in every epoch that this device follows.
    fn broadcast(&mut self, events: Vec<VerifiedEvent>) {
        let network = self.ports.network.clone();
        let epochs = self.following.borrow().epochs.clone();
        self.tasks.spawn(async move {
            for event in events {
                let whole = GossipFrame::Event(event.to_wire());
                for epoch in &epochs {
                    let sealed = whole.seal(&epoch.keys, rand::random());
                    // A statement with very many parents does not fit into a frame. Send its id, and the members fetch
                    // it.
                    let sealed = sealed.or_else(|| {
                        let id = GossipFrame::Have(vec![event.id()]);
                        id.seal(&epoch.keys, rand::random())
                    });
                    let swarm = epoch.keys.topic.swarm;
                    let sent = network.broadcast(swarm, sealed.unwrap_or_default().into());
                    if let Err(error) = sent.await {
                        tracing::debug!(%error, "a statement was not handed to gossip");
                    }
                }
            }
            Ended::Nothing
        });
    }

    /// Asks one device a question. The future yields `None` if the device was not reached or did not answer in time.
    fn ask(
        &self,
        peer: PeerId,
        question: Question,
    ) -> impl Future<Output = Option<Answer>> + Send + 'static {
        let network = self.ports.network.clone();
        let log = self.stored.clone();
        let asked = Asked {
            group: self.id,
            peer,
            addresses: Vec::new(),
        };
        async move {
            let asking = questions::ask(network.as_ref(), asked, question, log);
            timeout(ASK_TIMEOUT, asking).await.unwrap_or_default()
        }
    }

    /// Sends the membership's answer to the peer that asked. In a comparison of logs, also waits for the statements
    /// that the peer sends in return.
    fn answer(&mut self, ask: AskToken, answer: Answer) {
        let Some((peer, reply)) = self.asked.remove(&ask) else {
            return;
        };
        if !matches!(answer, Answer::Refuse(_)) {
            self.see(peer);
        }
        let (answer, given) = questions::reply_of(answer);
        // The peer may have hung up.
        let _ = reply.send(answer);
        if let Some(given) = given {
            self.tasks.spawn(async move {
                match timeout(GIVEN_TIMEOUT, given).await {
                    Ok(Ok(events)) => heard(peer, questions::genuine(events).await),
                    // It hung up, or had nothing to give.
                    Ok(Err(_)) | Err(_) => Ended::Nothing,
                }
            });
        }
    }
}

/// The authors whose events the session accepts, and the devices whose requests are answered.
fn shown(membership: &Membership) -> (Writers, BTreeSet<PeerId>) {
    let state = membership.state();
    let writers = Writers {
        authors: state.authors.clone(),
        are_we_in: membership.is_in(),
    };
    let places = state.places.iter().map(|place| place.endpoint);
    (writers, places.collect())
}

/// Turns the statements that a peer has sent directly into an input for the membership.
fn heard(from: PeerId, events: Vec<VerifiedEvent>) -> Ended {
    if events.is_empty() {
        Ended::Nothing
    } else {
        Ended::Input(Input::Heard {
            from,
            way: Way::Stream,
            events,
        })
    }
}

async fn store(ports: Ports, change: GroupChange) -> Result<Changed, StoreTrouble> {
    let statements = change.statements.clone();
    let has_changed_roster = !statements.is_empty()
        || !change.learned.is_empty()
        || change.records.contains_key(WITNESSES);
    match ports.book.change_group(change).await {
        Ok(has_moved) => Ok(Changed {
            statements,
            has_moved,
            has_changed_roster,
        }),
        Err(error) => {
            tracing::warn!(%error, "a change of a private topic was not stored yet");
            Err(StoreTrouble::from(&error))
        }
    }
}

/// The peers in the setting `network.peers`. A device that waits to be let in asks them too.
async fn configured_peers(ports: Ports, topic: Arc<TopicKeys>) -> Ended {
    let query = Query {
        topic,
        now: ports.clock.now().unix,
        // This source only reads the configuration, so it needs no time.
        timeout_ms: 0,
        priority: Priority::background(),
    };
    let mut peers = Vec::new();
    for source in &ports.sources {
        if source.kind() != SourceKind::Manual {
            continue;
        }
        let mut found = source.find(query.clone());
        while let Some(Ok(candidate)) = found.next().await {
            ports.network.remember(candidate.peer, candidate.addresses);
            peers.push(candidate.peer);
        }
    }
    Ended::Known(peers)
}

/// Loads the peers that the topic book remembers for this topic, and gives their addresses to the network.
async fn known_peers(ports: Ports, topic: TopicId) -> Ended {
    match ports.book.known_peers(topic, KNOWN_MAX).await {
        Ok(known) => {
            let remember = |known: KnownPeer| {
                ports.network.remember(known.peer, known.addresses);
                known.peer
            };
            Ended::Known(known.into_iter().map(remember).collect())
        }
        Err(error) => {
            tracing::warn!(%error, "the database did not say who is known");
            Ended::Nothing
        }
    }
}

/// Draws 32 random bytes from the operating system, for a new key or secret.
pub(super) fn drawn() -> SecretBytes {
    let mut bytes = [0; 32];
    if let Err(error) = SysRng.try_fill_bytes(&mut bytes) {
        // Fall back on the thread's generator, which the operating system has seeded.
        tracing::error!(%error, "the operating system gives no random bytes");
        bytes = rand::random();
    }
    SecretBytes::new(bytes)
}
