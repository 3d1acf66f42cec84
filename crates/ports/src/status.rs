//! What the network and the sources report about themselves, in the form that JSON shows.

use serde::{Deserialize, Serialize};

/// The ways of finding members, for the whole node.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DiscoveryView {
    /// Mainline DHT.
    pub dht: DhtView,
    /// Multicast DNS.
    pub mdns: MdnsView,
    /// The relays.
    pub relay: RelayView,
}

/// Where the client of the Mainline DHT stands.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DhtView {
    /// Whether it is on.
    pub enabled: bool,
    /// Whether a node has answered.
    pub bootstrapped: bool,
    /// Nodes in the routing table.
    pub table_nodes: usize,
    /// What the client sent and received since the node started.
    pub traffic: TrafficView,
}

/// Where discovery on the local network stands.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MdnsView {
    /// Whether it is on.
    pub enabled: bool,
}

/// Where the connection to a relay stands, by which members behind NATs are reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RelayView {
    /// Whether relays are used.
    pub enabled: bool,
    /// Whether the node is connected to one.
    pub connected: bool,
    /// Whether a relay has limited how fast this node sends, in the last five minutes.
    #[serde(default)]
    pub limited: bool,
}

/// What a part of the node carried since it started.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TrafficView {
    /// Bytes of UDP that went out.
    pub sent_bytes: u64,
    /// Bytes of UDP that came in.
    pub received_bytes: u64,
}
