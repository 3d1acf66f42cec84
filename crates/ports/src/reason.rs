//! The reasons why an attempt on the network ended, as data.

mod words;

use std::fmt;

use kukuri_domain::PeerId;
use serde::{Deserialize, Serialize};

/// Why an attempt of discovery ended as it did, or what came of asking a source.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Reason {
    /// The search found somebody.
    Found {
        /// How many.
        count: usize,
    },
    /// The ticket names no member.
    EmptyTicket,
    /// No member of the topic was met before.
    NoneRemembered,
    /// Nobody on the local network shows this topic.
    NobodyOnLan,
    /// The local network has nodes of kukuri, and none of them shows this topic.
    StrangersOnLan,
    /// The DHT has no record of another member.
    NoRecord,
    /// The configuration names no peers.
    NoneConfigured,
    /// The configuration has the source off.
    SwitchedOff,
    /// The configuration has multicast DNS off.
    MdnsSwitchedOff,
    /// These members were reached.
    Reached {
        /// Who.
        peers: Vec<PeerId>,
    },

    /// Our own record was published.
    Published,
    /// Our own record was published for the first time.
    PublishedAt {
        /// Milliseconds from joining the topic.
        after_ms: u64,
    },
    /// Our own record is in the directory, and the slot of the minute shows somebody else's.
    SlotShowsAnother,
    /// Our own record is in the slot of the minute, and the directory does not list us.
    NotInDirectory,
    /// Our own record was read for the first time.
    ReadBackAt {
        /// Milliseconds from joining the topic.
        after_ms: u64,
    },
    /// The source publishes nothing.
    NotNeeded,
    /// The topic has published as often as it may.
    RateLimited,
    /// Our own record was not published.
    NotPublished {
        /// Why.
        why: Box<Reason>,
    },

    /// The peer became a neighbour.
    Joined {
        /// Milliseconds from joining the topic.
        after_ms: u64,
    },
    /// The peer answers, and did not become a neighbour.
    DidNotJoin,
    /// The peer answers, and is not in this topic.
    NotInTopic,

    /// The time for the attempt was over.
    TimedOut,
    /// The source cannot be reached at the moment.
    Unreachable {
        /// Why.
        why: Box<Reason>,
    },
    /// The source failed.
    Failed {
        /// Why.
        why: Box<Reason>,
    },

    /// The peer gave no answer.
    NoAnswer {
        /// For how long it was waited.
        secs: u64,
    },
    /// The peer's id is not a public key.
    NotAKey,
    /// The peer is this node.
    ThisNode,
    /// Nobody knows an address of the peer.
    NoAddress,
    /// The search for the peer's address ran out of time.
    AddressTimedOut,
    /// The peer refused the connection.
    ConnectionRefused,
    /// The peer does not know the connection any more.
    Restarted,
    /// The peer does not speak the protocol.
    OtherProtocol,
    /// The peer broke the protocol.
    ProtocolBroken {
        /// Who.
        peer: PeerId,
        /// How.
        why: Box<Reason>,
    },
    /// The peer could not be asked whether it is in the topic.
    MeetingFailed {
        /// Why.
        why: Box<Reason>,
    },
    /// The peer sent a frame that was not due.
    OutOfTurn,
    /// A frame is longer than the protocol allows.
    LongFrame {
        /// Its length.
        bytes: u64,
    },
    /// The stream ended within a frame, or before one that was due.
    StreamEnded,
    /// The connection failed.
    ConnectionFailed {
        /// Why.
        why: Box<Reason>,
    },
    /// This node has not joined the topic.
    NotJoined,
    /// This node's network is closed.
    NetworkClosed,

    /// No network interface carries packets.
    NoInterface,
    /// This machine can send no multicast.
    NoMulticast {
        /// Why.
        why: Box<Reason>,
    },

    /// No node of the DHT answers.
    NoDhtNode,
    /// No node of the DHT near the record's place answered.
    NoDhtNodeNear,
    /// Another record is being stored at the same place.
    PlaceTaken,
    /// The nodes of the DHT refused the record.
    RefusedByDht {
        /// Why.
        why: Box<Reason>,
    },
    /// The DHT client is closed.
    DhtClosed,

    /// What the system or another program says, in its own words.
    Other {
        /// The words.
        text: String,
    },
}

impl Reason {
    /// Wraps a message of the system or of another program, verbatim.
    pub fn other(words: impl fmt::Display) -> Self {
        Self::Other {
            text: words.to_string(),
        }
    }
}

/// Milliseconds as seconds: "7.9".
pub fn seconds(ms: u64) -> String {
    format!("{:.1}", ms as f64 / 1_000.0)
}
