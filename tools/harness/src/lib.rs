//! The harness of the end-to-end tests, the lab and the bench: whole nodes, private networks, figures.
//!
//! Must never be known by a crate of the product, and never send a packet to the internet: nodes
//! bind loopback, or live in network namespaces of their own.

pub mod disk;
pub mod large_dht;
pub mod mailbox;
pub mod netns;
pub mod node;
pub mod nostr_relay;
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
pub mod usage;
