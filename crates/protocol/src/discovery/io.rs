//! What goes into the policy and what comes out of it: the events it is told, the effects it wants
//! done.
//!
//! Owns the words that the policy and its driver share; decides nothing.

use kukuri_domain::{PeerAddress, PeerId, peer::SourceKind};
use kukuri_ports::{Announced, Candidate, DialReport, PeerContact, Reason};

use crate::{discovery::Event, schedule::Turn};

/// What the policy is told.
#[derive(Debug)]
pub enum Input {
    /// The topic was joined; members are to be found.
    Start,
    /// A source found somebody.
    Found {
        /// Which source.
        source: SourceKind,
        /// Whom.
        candidate: Candidate,
    },
    /// A search ended.
    SearchEnded {
        /// Which source.
        source: SourceKind,
        /// Why it failed, if it did.
        outcome: Result<(), SourceFailure>,
    },
    /// An announcement ended.
    AnnounceEnded {
        /// For which minute.
        minute: u64,
        /// What became of it.
        outcome: Result<Announced, SourceFailure>,
    },
    /// A dial ended.
    DialEnded {
        /// Whom.
        peer: PeerId,
        /// How, or why not.
        outcome: Result<DialReport, Reason>,
    },
    /// A peer became a neighbour.
    NeighborUp {
        /// Who.
        peer: PeerId,
        /// Whether it dialled us.
        inbound: bool,
    },
    /// A neighbour is gone.
    NeighborDown(PeerId),
    /// A member has what gossip did not bring: there is no way from it to our neighbours.
    Apart(PeerId),
    /// A member of a private topic has just answered outside gossip. It is in this epoch, or about to join it.
    MemberReached(PeerId),
    /// A neighbour does not seem to count us as its neighbour.
    OneSided(PeerId),
    /// No message comes through: the topic is about to be joined anew, through others.
    Deaf,
    /// The machine's network changed, or a source that was unreachable can be reached again.
    NetworkChanged,
    /// Somebody joined the topic, opened it, read it or wrote to it just now.
    LookedAt,
    /// Whether somebody listens to what happens in the topic.
    Listeners(bool),
    /// A timer fired.
    Timer(Timer),
}

/// Why a search or an announcement failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SourceFailure {
    /// No answer in time.
    TimedOut,
    /// The source cannot be reached at the moment.
    Unreachable(Reason),
    /// Anything else.
    Failed(Reason),
}

/// A timer; starting one again replaces it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Timer {
    /// Ask a source (again).
    Search(SourceKind),
    /// Publish our record (again).
    Announce,
    /// Read the slots and publish, although connected.
    Rendezvous,
    /// A dial may be due.
    Dials,
    /// Neighbours have been few for a while.
    FewNeighbours,
    /// Members that are missed may have published.
    Missing,
    /// Nobody has been there for a while.
    Alone,
}

/// What the policy wants done.
#[derive(Debug, PartialEq)]
pub enum Effect {
    /// Ask a source; every candidate comes back at once.
    Search {
        /// Which.
        source: SourceKind,
        /// How long it may take; `None` for a source that watches.
        timeout_ms: Option<u64>,
    },
    /// Publish our record in the DHT.
    Announce {
        /// For which minute.
        minute: u64,
        /// Neighbours to list.
        neighbours: Vec<PeerId>,
        /// How long it may take.
        timeout_ms: u64,
    },
    /// Connect to a peer.
    Dial {
        /// Whom.
        peer: PeerId,
        /// Where, as far as known.
        addresses: Vec<PeerAddress>,
        /// Whether it is known to be in the topic.
        is_member: bool,
    },
    /// Record in the topic book how an attempt to reach a peer ended.
    Remember {
        /// Who.
        peer: PeerId,
        /// How.
        contact: PeerContact,
    },
    /// Start or replace a timer.
    StartTimer {
        /// Which.
        timer: Timer,
        /// Milliseconds from now.
        after_ms: u64,
    },
    /// Start or replace a timer that fires when the topic has its turn among all topics of the
    /// node.
    AwaitTurn {
        /// Which.
        timer: Timer,
        /// What for.
        turn: Turn,
        /// Milliseconds from now, at least.
        after_ms: u64,
    },
    /// Tell the listeners.
    Emit(Event),
}
