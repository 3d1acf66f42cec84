//! The targets of network probes.

use std::net::SocketAddr;

/// A receiver of a UDP probe.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UdpTarget {
    /// A node of the DHT, as `host:port`.
    Dht(String),
    /// A relay, as the `host:port` at which it answers by HTTPS.
    Relay(String),
    /// A node of kukuri.
    Node(SocketAddr),
}

/// The protocol of a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RelayKind {
    /// A relay of iroh.
    Iroh,
    /// A Pkarr relay. Any answer from it counts as success.
    Pkarr,
}
