//! The harness of the end-to-end tests, the lab and the bench: whole nodes, private networks, figures.
//!
//! Must never be known by a crate of the product, and never send a packet to the internet: nodes
//! bind loopback, or live in network namespaces of their own.

#[cfg(feature = "window")]
pub mod burst;
pub mod disk;
pub mod large_dht;
pub mod mailbox;
pub mod netns;
pub mod node;
pub mod nostr_relay;
#[cfg(feature = "window")]
pub mod notices;
pub mod posts;
pub mod program;
pub mod public_dht;
pub mod raw;
pub mod rendezvous;
pub mod script;
pub mod stats;
pub mod stock;
pub mod tickets;
pub mod trace;
#[cfg(feature = "window")]
pub mod tray;
pub mod usage;
#[cfg(feature = "window")]
pub mod window;
#[cfg(target_os = "linux")]
pub mod x11;
