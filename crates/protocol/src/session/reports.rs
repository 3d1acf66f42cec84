//! What a session reports about its topic.

use kukuri_domain::{EventId, PeerId, SignedEvent, UnixMs};
use kukuri_ports::{PostState, StoreTrouble};
use serde::{Deserialize, Serialize};

use crate::json;

/// What happened in a session, for whoever listens to the topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Event {
    /// A new post is stored.
    Post {
        /// The post.
        event: SignedEvent,
        /// When it was stored.
        received_at: UnixMs,
        /// How it came.
        arrival: Arrival,
    },
    /// A stored event changes how a post reads, such as a reply or a reaction.
    PostChanged {
        /// The post.
        id: EventId,
    },
    /// An own post has come further.
    PostState {
        /// The post.
        id: EventId,
        /// How far.
        state: PostState,
    },
    /// Missing events were fetched.
    Fetched {
        /// From whom.
        peer: PeerId,
        /// How many were new.
        new: u64,
    },
    /// A long fetch is under way.
    Progress {
        /// From whom.
        peer: PeerId,
        /// Events so far.
        fetched: u64,
        /// Events expected.
        of: u64,
    },
    /// The store has stopped taking events, or takes them again.
    Storage {
        /// Why and since when it takes none.
        stalled: Option<StalledView>,
    },
}

/// How an event reached this node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Arrival {
    /// Written here.
    Local,
    /// By gossip, just now.
    Live,
    /// Over a stream, because it was asked for.
    Fetched,
}

/// Nothing that others hold is stored, nor fetched, until the store takes it again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct StalledView {
    /// What is wrong with it.
    pub reason: StoreTrouble,
    /// Since when.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub since: UnixMs,
}

/// How fast posts arrive in a topic, and what waits in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FlowView {
    /// Posts of others that came by gossip since the topic was joined.
    pub delivered: u64,
    /// Milliseconds from writing a post until it was stored here, by the clocks of both: the median of
    /// the latest ones. `None` before the first.
    pub delivery_ms: Option<u64>,
    /// The same of the slowest twentieth of them.
    pub delivery_slow_ms: Option<u64>,
    /// Events that have come and are not stored yet.
    pub incoming: u64,
    /// Events that members have and that are still to be fetched.
    pub missing: u64,
}
