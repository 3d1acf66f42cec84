//! Tells the members of one private topic whether this device is online, whether its user is typing and how far they
//! have read. It also receives the same reports from the members.
//!
//! The rules are in the state machine `Presence`. This task sends its frames by gossip, and copies its state to the
//! node's `PresenceBoard`, where front ends read it. It must never hold up the topic, so senders drop an input if its
//! channel is full.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use kukuri_domain::{
    EventId, PeerAddress, PeerId, TopicId,
    wire::{PresenceBody, PresenceFrame},
};
use kukuri_protocol::{membership::Membership, presence::Presence};
use tokio::{
    sync::{mpsc, watch},
    task::JoinSet,
    time::sleep,
};
use tokio_util::sync::CancellationToken;
use tracing::Instrument as _;

use super::epochs::Following;
use crate::engine::{
    Ports,
    group_handle::PresenceInput,
    presence::{PersonDevice, PresenceBoard, SAVE_EVERY_MS, Sharing, TopicPresence},
};

/// Capacity of the channel of inputs. It has room for the reports of all members of a large topic, who answer a request
/// at the same time.
pub(super) const INPUTS_CAPACITY: usize = 256;

/// The shortest time between two calls of `round`. It bounds the work and the events that a flood of frames causes.
const ROUND_PAUSE: Duration = Duration::from_millis(50);

/// How long the endpoint may take to notice its addresses after a change of the network.
const NETWORK_SETTLES_MS: u64 = 5_000;

/// Interval of the checks of the machine's network during that time.
const NETWORK_CHECK_MS: u64 = 1_000;

/// The member devices of the topic, and those that this device is connected to.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Peers {
    /// The members' devices. Empty while this device is not a member.
    members: BTreeSet<PersonDevice>,
    /// The neighbours in any epoch (a period with one secret), so that nobody shows as offline while the topic changes
    /// its secret.
    neighbours: BTreeSet<PeerId>,
}

impl Peers {
    pub(super) fn of(membership: &Membership, neighbours: &BTreeSet<(PeerId, EventId)>) -> Self {
        let state = membership.state();
        let places = state.places.iter().filter(|_| membership.is_in());
        let mut members = BTreeSet::new();
        for place in places {
            let endpoint = place.endpoint;
            let people = state.members.get(&place.member).map(|it| &it.people);
            let people = people.into_iter().flatten();
            members.extend(people.map(|&person| PersonDevice { person, endpoint }));
        }
        Self {
            members,
            neighbours: neighbours.iter().map(|(peer, _)| *peer).collect(),
        }
    }
}

/// What the task begins with.
pub(super) struct Channels {
    pub(super) inputs: mpsc::Receiver<PresenceInput>,
    pub(super) peers: watch::Receiver<Peers>,
    pub(super) following: watch::Receiver<Following>,
}

pub(super) struct PresenceActor {
    ports: Ports,
    topic: TopicId,
    board: Arc<PresenceBoard>,
    channels: Channels,
    /// The user's settings for sharing typing and read marks, and until when the user counts as active.
    sharing: watch::Receiver<Sharing>,
    presence: Presence,
    /// The epoch in which frames go out.
    epoch: Option<EventId>,
    /// Until this monotonic time, each round checks whether the machine has lost its network.
    checks_network_until_ms: u64,
    /// When to store next the times at which members were last seen.
    save_at_ms: Option<u64>,
    saving: JoinSet<()>,
}

impl PresenceActor {
    pub(super) fn new(
        ports: Ports,
        topic: TopicId,
        board: Arc<PresenceBoard>,
        channels: Channels,
    ) -> Self {
        Self {
            presence: Presence::new(ports.network.local_peer()),
            sharing: board.sharing(),
            ports,
            topic,
            board,
            channels,
            epoch: None,
            checks_network_until_ms: 0,
            save_at_ms: None,
            saving: JoinSet::new(),
        }
    }

    /// Runs until `over` is cancelled.
    pub(super) async fn run(mut self, over: CancellationToken) {
        over.run_until_cancelled(self.serve()).await;
    }

    async fn serve(&mut self) {
        if let Err(error) = self.board.load().await {
            tracing::debug!(%error, "typing and read marks stay off until their settings can be read");
        }
        self.presence.restore_marks(self.board.marks_in(self.topic));
        let mut inputs = Vec::new();
        loop {
            let next_ms = self.round(std::mem::take(&mut inputs)).await;
            sleep(ROUND_PAUSE).await;
            let now_ms = self.ports.clock.now().mono_ms;
            let pause = Duration::from_millis(next_ms.unwrap_or(0).saturating_sub(now_ms));
            let channels = &mut self.channels;
            let is_open = tokio::select! {
                biased;
                count = channels.inputs.recv_many(&mut inputs, INPUTS_CAPACITY) => count > 0,
                changed = channels.peers.changed() => changed.is_ok(),
                changed = channels.following.changed() => changed.is_ok(),
                changed = self.sharing.changed() => changed.is_ok(),
                () = sleep(pause), if next_ms.is_some() => true,
            };
            if !is_open {
                return;
            }
        }
    }

    /// Gives the state machine all changes and inputs, sends the frames that are due, and publishes the result. Returns
    /// the monotonic time at which the next round is due, if one is.
    async fn round(&mut self, inputs: Vec<PresenceInput>) -> Option<u64> {
        let Peers {
            members,
            mut neighbours,
        } = self.channels.peers.borrow_and_update().clone();
        if inputs
            .iter()
            .any(|it| matches!(it, PresenceInput::NetworkChanged))
        {
            self.extend_network_checks();
        }
        if self.ports.clock.now().mono_ms < self.checks_network_until_ms {
            self.drop_unreachable(&mut neighbours).await;
        }

        let now = self.ports.clock.now();
        let endpoints = members.iter().map(|device| device.endpoint).collect();
        self.presence.set_peers(endpoints, &neighbours, now);
        let people = members.iter().map(|it| (it.endpoint, it.person));
        self.presence.set_people(people.collect());
        // After a change of epoch, tell the members again under the new secret that this device is online.
        let epoch = self.channels.following.borrow_and_update().talks_in;
        if std::mem::replace(&mut self.epoch, epoch) != epoch {
            self.presence.announce(now);
        }
        // Sharing is mutual: a user who does not share read marks or typing does not see those of others either.
        let sharing = *self.sharing.borrow_and_update();
        let is_shared = |frame: &PresenceFrame| {
            sharing.reading || !matches!(frame.body, PresenceBody::Read { .. })
        };
        for input in inputs {
            match input {
                PresenceInput::Frame(frame) if is_shared(&frame) => {
                    self.presence.receive(frame, now)
                }
                PresenceInput::Typing(is_typing) => self.presence.set_typing(is_typing, now),
                PresenceInput::Read(marks) if sharing.reading => {
                    self.presence.mark_read(marks, now)
                }
                PresenceInput::Frame(_)
                | PresenceInput::Read(_)
                | PresenceInput::NetworkChanged => {}
            }
        }
        self.presence.set_active_until(sharing.active_until_ms, now);
        if !sharing.typing {
            self.presence.set_typing(false, now);
        }
        for frame in self.presence.poll(now) {
            if is_shared(&frame) {
                self.send(&frame).await;
            }
        }
        self.board
            .publish_marks(self.topic, self.presence.read_marks());

        let mut shown = TopicPresence::default();
        for device in members {
            if self.presence.is_online(device.endpoint) {
                shown.online.insert(device);
            }
            let is_typing = sharing.typing && self.presence.is_typing(device.endpoint, now);
            if is_typing {
                shown.typing.insert(device.person);
            }
            // Somebody who types is active, even if their front end does not report that.
            if is_typing || self.presence.is_active(device.endpoint, now) {
                shown.active.insert(device.person);
            }
        }
        let has_company = !shown.online.is_empty();
        self.board.publish(self.topic, shown);
        self.save_now_and_then(has_company, now.mono_ms);

        let checks = now.mono_ms < self.checks_network_until_ms;
        let check_at_ms = checks.then_some(now.mono_ms + NETWORK_CHECK_MS);
        let deadlines = [
            self.presence.next_poll_ms(now),
            self.save_at_ms,
            check_at_ms,
        ];
        deadlines.into_iter().flatten().min()
    }

    /// If the machine has no network, keeps only the neighbours on this machine. QUIC would take 30 s to give up on the
    /// others, who would show as online meanwhile.
    async fn drop_unreachable(&mut self, neighbours: &mut BTreeSet<PeerId>) {
        let network = &self.ports.network;
        if neighbours.is_empty() || !network.status().await.is_without_network() {
            return;
        }
        let is_loopback =
            |address: &PeerAddress| matches!(address, PeerAddress::Ip(at) if at.ip().is_loopback());
        let mut paths = network.paths(neighbours.iter().copied().collect()).await;
        paths.retain(|path| path.addresses.iter().any(is_loopback));
        if paths.len() < neighbours.len() {
            *neighbours = paths.iter().map(|path| path.peer).collect();
            self.extend_network_checks();
        }
    }

    fn extend_network_checks(&mut self) {
        self.checks_network_until_ms = self.ports.clock.now().mono_ms + NETWORK_SETTLES_MS;
    }

    /// Stores when members were last seen, regularly while any is online and once afterwards, so that a crash loses
    /// little.
    fn save_now_and_then(&mut self, has_company: bool, now_ms: u64) {
        while self.saving.try_join_next().is_some() {}
        if self.save_at_ms.take_if(|at_ms| *at_ms <= now_ms).is_some() && self.saving.is_empty() {
            let board = self.board.clone();
            self.saving
                .spawn(async move { board.save_if_due().await }.in_current_span());
        }
        if has_company {
            self.save_at_ms.get_or_insert(now_ms + SAVE_EVERY_MS);
        }
    }

    /// Encrypts a frame and sends it by gossip. Drops it while no epoch is safe to send in.
    async fn send(&self, frame: &PresenceFrame) {
        let keys = {
            let following = self.channels.following.borrow();
            let mut epochs = following.epochs.iter();
            let present = epochs.find(|epoch| Some(epoch.id) == following.talks_in);
            present.map(|epoch| epoch.keys.clone())
        };
        if let Some(keys) = keys
            && let Some(sealed) = frame.seal(&keys, rand::random())
            && let Err(error) = (self.ports.network)
                .broadcast(keys.topic.swarm, sealed.into())
                .await
        {
            tracing::debug!(%error, "a presence frame was not handed to gossip");
        }
    }
}

impl Drop for PresenceActor {
    fn drop(&mut self) {
        self.board.publish(self.topic, TopicPresence::default());
    }
}
