//! The network as a joined topic sees it: messages, neighbours and streams.

use std::{collections::BTreeSet, sync::Arc};

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::stream::BoxStream;
use kukuri_domain::{
    EventId, EventOrder, PeerAddress, PeerId, SignedEvent, SwarmId, TopicKeys, UnixMs,
    peer::PathKind, topic::GroupId, wire::SetSummary,
};
use thiserror::Error;
use tokio::sync::{mpsc, oneshot};

use super::{GroupAnswer, GroupError, GroupQuestion, IncomingQuestion, Source};
use crate::{Reason, RelayView, TrafficView};

/// An event of the network in a joined topic.
#[derive(Debug)]
pub enum PeerEvent {
    /// A peer became a neighbour.
    NeighborUp {
        /// The peer's id.
        peer: PeerId,
        /// Whether it opened the connection (it dialled us) rather than we.
        inbound: bool,
    },
    /// A neighbour is gone.
    NeighborDown(PeerId),
    /// A message arrived; `from` delivered it and need not have written it.
    Message {
        /// The neighbour that delivered it.
        from: PeerId,
        /// Whether that neighbour is the original sender, rather than a forwarder. The message may
        /// be for everybody or only for its neighbours.
        is_direct: bool,
        /// The payload.
        payload: Bytes,
    },
    /// A member asks for events over a stream and waits for the answer.
    Request(IncomingSync),
    /// Messages were lost because the receiver did not read them in time.
    Lagged,
    /// A private topic continues under these keys, or `None` while this device has no valid ones.
    /// Its neighbours were reported as gone before, and will be reported again. The engine sends
    /// this event, not the network.
    Epoch(Option<Arc<TopicKeys>>),
    /// Whether this device may send its own posts in a private topic. At first it may not. The
    /// engine sends this event, not the network.
    MayTalk(bool),
}

/// A request of a member, to be answered.
#[derive(Debug)]
pub struct IncomingSync {
    /// The asker, who has proved the topic's handshake key.
    pub peer: PeerId,
    /// The peer's clock minus ours, in milliseconds, as its greeting said.
    pub clock_skew_ms: i64,
    /// The request.
    pub request: SyncRequest,
    /// The channel for the answer. Dropping it refuses the request.
    pub reply: oneshot::Sender<SyncAnswer>,
}

/// A request of the sync protocol.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SyncRequest {
    /// Asks for these events.
    Get(Vec<EventId>),
    /// Asks for the newest events, newest first.
    Newest {
        /// The most events to return.
        n: u16,
        /// Return only events before this position.
        before: Option<EventOrder>,
    },
    /// The sender holds these events.
    Receipt(Vec<EventId>),
    /// Asks for the signed statement of who owns this endpoint (`Draft::endpoint`).
    Author,
    /// Sends the summary of the sender's sync set, and asks for the receiver's at the same cut.
    Summary(SetSummary),
    /// The next message of a reconciliation ([`crate::sync_set`]).
    Reconcile {
        /// Both sets leave out the events that were written before this time.
        since: UnixMs,
        /// The sender's message.
        message: Vec<u8>,
    },
    /// The sender holds these events, which the receiver lacks.
    Offer {
        /// The ids of the events.
        ids: Vec<EventId>,
        /// Whether the sender has more to offer.
        more: bool,
    },
}

/// The answer to a [`SyncRequest`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SyncAnswer {
    /// The answer to `Get`, `Newest` and `Author`. It also answers `Receipt` and `Offer`, without
    /// events.
    Events {
        /// Events, unverified.
        events: Vec<SignedEvent>,
        /// Whether there are more events than fit into one answer.
        more: bool,
    },
    /// The answer to `Summary`, at the same cut and from the later of the two horizons.
    Summary(SetSummary),
    /// The answer to `Reconcile`: the next message.
    Reconciled(Vec<u8>),
}

impl SyncAnswer {
    /// No events.
    pub fn nothing() -> Self {
        Self::all(Vec::new())
    }

    /// These events and no more.
    pub fn all(events: Vec<SignedEvent>) -> Self {
        Self::Events {
            events,
            more: false,
        }
    }

    /// Returns the events, and whether there are more. An answer of another kind has no events.
    pub fn into_events(self) -> (Vec<SignedEvent>, bool) {
        match self {
            Self::Events { events, more } => (events, more),
            Self::Summary(_) | Self::Reconciled(_) => (Vec::new(), false),
        }
    }
}

/// A joined topic. Dropping it leaves the topic.
#[derive(Debug)]
pub struct TopicLink {
    /// The topic's events, in order.
    pub events: mpsc::Receiver<PeerEvent>,
}

/// How a dial ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DialReport {
    /// The peer answers, and was asked to become a neighbour; `NeighborUp` follows if it agrees.
    Asked {
        /// Addresses at which it answered.
        addresses: Vec<PeerAddress>,
    },
    /// The peer answered the meeting protocol, but is not in this topic.
    NotAMember,
}

/// The path to a peer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PeerPath {
    /// The peer's id.
    pub peer: PeerId,
    /// Kind of path in use.
    pub kind: PathKind,
    /// Round-trip time in milliseconds, where it was measured.
    pub rtt_ms: Option<u64>,
    /// How far its clock is ahead of ours in milliseconds, where it has said so.
    pub clock_skew_ms: Option<i64>,
    /// Addresses at which it is reached now.
    pub addresses: Vec<PeerAddress>,
}

/// The status of this node on the network.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NetworkStatus {
    /// Local UDP sockets.
    pub listen: Vec<std::net::SocketAddr>,
    /// Addresses at which others may reach this node, the best first.
    pub addresses: Vec<PeerAddress>,
    /// Another process that uses the key of this endpoint, if one was seen.
    pub other_copy: Option<OtherCopy>,
    /// The state of the connection to a relay.
    pub relay: RelayView,
    /// The traffic of the connections.
    pub traffic: TrafficView,
}

impl NetworkStatus {
    /// Whether no interface but the loopback is up. A node that is bound to the loopback needs no other.
    pub fn is_without_network(&self) -> bool {
        // A relay stays listed while it cannot be reached.
        let leads_out = |address: &PeerAddress| matches!(address, PeerAddress::Ip(at) if !at.ip().is_loopback());
        let needs_one = self.listen.iter().any(|at| !at.ip().is_loopback());
        needs_one && !self.addresses.iter().any(leads_out)
    }
}

/// Another process with the endpoint key of this one: a profile that was copied and runs twice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OtherCopy {
    /// The address of the other process.
    pub address: PeerAddress,
    /// When it was seen last.
    pub seen_at: UnixMs,
}

/// A stream that yields whenever the machine's network changes: its interfaces, addresses or
/// routes, or the network behind them. It ends when the network is closed.
pub type NetworkChanges = BoxStream<'static, ()>;

/// An error of the network.
#[derive(Debug, Error)]
pub enum NetworkError {
    /// The configured port is taken.
    #[error("UDP port {port} is in use")]
    PortTaken {
        /// Which port.
        port: u16,
    },
    /// The peer cannot be reached.
    #[error("no connection to {}: {reason}", peer.short())]
    Unreachable {
        /// The peer's id.
        peer: PeerId,
        /// The cause.
        reason: Reason,
    },
    /// The peer does not speak the protocol, or broke it.
    #[error("{} broke the protocol: {reason}", peer.short())]
    Protocol {
        /// The peer's id.
        peer: PeerId,
        /// The cause.
        reason: Reason,
    },
    /// The peer does not serve the request.
    #[error("{} refused: {reason}", peer.short())]
    Refused {
        /// The peer's id.
        peer: PeerId,
        /// The cause, in plain words.
        reason: String,
    },
    /// The topic is not joined.
    #[error("{}", Reason::NotJoined)]
    NotJoined,
    /// The message is larger than gossip carries.
    #[error("the message has {0} bytes, more than gossip carries")]
    TooLarge(usize),
    /// The network was shut down.
    #[error("{}", Reason::NetworkClosed)]
    Closed,
    /// Anything else.
    #[error("the network failed")]
    Other(#[source] Source),
}

/// Converts the error of a dial. The caller already knows which peer was dialled.
impl From<NetworkError> for Reason {
    fn from(error: NetworkError) -> Self {
        match error {
            NetworkError::Unreachable { reason, .. } => reason,
            NetworkError::Protocol { peer, reason } => Reason::ProtocolBroken {
                peer,
                why: Box::new(reason),
            },
            NetworkError::NotJoined => Reason::NotJoined,
            NetworkError::Closed => Reason::NetworkClosed,
            // No dial ends with these.
            error @ (NetworkError::PortTaken { .. }
            | NetworkError::Refused { .. }
            | NetworkError::TooLarge(_)
            | NetworkError::Other(_)) => Reason::other(error),
        }
    }
}

/// Neighbours, messages and streams, for any number of topics over one endpoint.
#[async_trait]
pub trait TopicNetwork: Send + Sync {
    /// This node's endpoint id.
    fn local_peer(&self) -> PeerId;

    /// Joins a topic without dialling anybody. From now on, the node advertises the topic on the
    /// LAN and answers its members.
    ///
    /// # Errors
    /// [`NetworkError::Closed`].
    async fn join(&self, topic: Arc<TopicKeys>) -> Result<TopicLink, NetworkError>;

    /// Leaves a topic. Leaving one that is not joined does nothing.
    ///
    /// # Errors
    /// [`NetworkError::Closed`].
    async fn leave(&self, topic: SwarmId) -> Result<(), NetworkError>;

    /// Connects to a peer and asks it to become a neighbour. If `is_member` is false, the meeting
    /// protocol first checks whether the peer is in the topic.
    ///
    /// # Errors
    /// [`NetworkError::Unreachable`], [`NetworkError::NotJoined`], [`NetworkError::Closed`].
    async fn dial(
        &self,
        topic: SwarmId,
        peer: PeerId,
        addresses: Vec<PeerAddress>,
        is_member: bool,
    ) -> Result<DialReport, NetworkError>;

    /// Hands a message to gossip. Delivery is not guaranteed.
    ///
    /// # Errors
    /// [`NetworkError::TooLarge`], [`NetworkError::NotJoined`], [`NetworkError::Closed`].
    async fn broadcast(&self, topic: SwarmId, payload: Bytes) -> Result<(), NetworkError>;

    /// Hands a message to the neighbours only.
    ///
    /// # Errors
    /// As [`TopicNetwork::broadcast`].
    async fn broadcast_neighbours(
        &self,
        topic: SwarmId,
        payload: Bytes,
    ) -> Result<(), NetworkError>;

    /// Asks a member over a stream.
    ///
    /// # Errors
    /// [`NetworkError::Unreachable`], [`NetworkError::Protocol`], [`NetworkError::Refused`],
    /// [`NetworkError::NotJoined`], [`NetworkError::Closed`].
    async fn request_sync(
        &self,
        topic: SwarmId,
        peer: PeerId,
        request: SyncRequest,
        now: UnixMs,
    ) -> Result<SyncAnswer, NetworkError>;

    /// Starts serving questions about a private topic, in any epoch. The receiver gets the
    /// questions of peers that know the group id. Serving ends when the receiver is dropped or the
    /// topic is served again. On a closed network, the receiver is closed from the start.
    fn serve_group(&self, group: GroupId) -> mpsc::Receiver<IncomingQuestion>;

    /// Tells the network which endpoints have access to a served topic. It keeps half of its group
    /// streams for them. A network without such a limit does nothing.
    fn set_group_members(&self, _group: GroupId, _endpoints: Arc<BTreeSet<PeerId>>) {}

    /// Asks a device of a private topic. The topic need not be joined or served here.
    ///
    /// # Errors
    /// [`GroupError::Refused`]; of the others [`NetworkError::Unreachable`],
    /// [`NetworkError::Protocol`], [`NetworkError::Closed`].
    async fn ask_group(
        &self,
        group: GroupId,
        peer: PeerId,
        addresses: Vec<PeerAddress>,
        question: GroupQuestion,
    ) -> Result<GroupAnswer, GroupError>;

    /// The paths to these peers at this moment.
    async fn paths(&self, peers: Vec<PeerId>) -> Vec<PeerPath>;

    /// Where others may reach a peer, or this node: the best address first. Right after the start it
    /// may wait some seconds for this node's relay.
    async fn addresses_of(&self, peer: PeerId) -> Vec<PeerAddress> {
        if peer == self.local_peer() {
            return self.status().await.addresses;
        }
        let paths = self.paths(vec![peer]).await;
        paths.into_iter().flat_map(|path| path.addresses).collect()
    }

    /// The node's own sockets and addresses.
    async fn status(&self) -> NetworkStatus;

    /// Records the addresses at which a peer was reached before, for use by sync requests. Dials
    /// get their addresses as an argument.
    fn remember(&self, peer: PeerId, addresses: Vec<PeerAddress>);

    /// Subscribes to changes of the machine's network. The adapter has already reacted to a change
    /// when it reports it.
    fn changes(&self) -> NetworkChanges;

    /// Tells the adapter that the machine may have moved unnoticed, for example while it slept, so
    /// that it checks its paths and sockets again. This is not reported to
    /// [`TopicNetwork::changes`].
    async fn renew(&self);

    /// Closes every connection, within a second or two.
    async fn shutdown(&self);
}
