//! The adapter for iroh: everything that touches the network.
//!
//! Owns the one endpoint of a node ([`Network`]) with gossip, `/kukuri/meet/1`,
//! `/kukuri/sync/1`, `/kukuri/group/1` and `/kukuri/files/1` on it, and those that live as long as a
//! [`pairing`] or serve browsers ([`RelayTunnel`]). Owns discovery on the local network ([`MdnsSource`]) and on the BitTorrent Mainline DHT
//! ([`dht`]). Must never decide whom to dial or what to believe, and never show a type of iroh to the
//! application.

pub mod dht;
pub mod https;
pub mod meters;
pub mod pairing;
pub mod probe;
pub mod testnet;

mod address;
#[cfg(test)]
mod arbitrary;
mod by_address;
mod congestion;
mod connect;
mod connections;
mod copies;
mod dns;
mod endpoint;
mod exchange;
mod files;
mod gossip;
mod group;
mod handshake;
mod home_relay;
mod kept;
mod known;
mod machine;
mod mdns;
mod meet;
mod meetings;
mod metering;
mod network;
mod pending_dials;
mod ranking;
mod relay_limit;
mod serving;
mod shares;
mod silent_paths;
mod stream;
mod sync;
mod tasks;
mod timer;
mod topics;
mod tunnel;

pub use address::peer_id_of;
pub use copies::Copies;
pub use endpoint::{NetworkConfig, NetworkMode};
pub use mdns::MdnsSource;
pub use metering::SystemMetering;
pub use network::Network;
pub use ranking::local_addresses;
pub use tunnel::RelayTunnel;
