//! What kukuri does, apart from how it is stored and sent.
//!
//! Owns the ports, the pure machines of one topic (`session` handles its events, `discovery` finds
//! its members, `membership` decides who belongs to a private one), the turns of all topics on the
//! DHT (`schedule`), which invites are kept (`invitations`), the engine that drives these with tasks and timers, the use cases, and the
//! data that people are shown (`views`, `reasons`, `findings`, `causes`, `catalogue`). Must never know an
//! adapter: no SQL, no QUIC, no file, no keyring. No use case may announce an event before the
//! store has committed it.

pub mod backup;
pub mod browsers;
pub mod catalogue;
pub mod causes;
pub mod client;
mod confirmations;
mod contacts;
mod devices;
pub mod diagnosis;
pub mod doctor;
pub mod engine;
pub mod erase;
pub mod failure;
pub mod files;
pub mod findings;
pub mod invitations;
pub mod keys;
mod last_copies;
pub mod members;
pub mod notices;
pub mod operations;
pub mod pairing;
pub mod ports;
mod preferences;
pub mod rescue;
mod reserve;
pub mod size;
mod talks;
pub mod topic_names;
pub mod views;

pub use client::Client;
pub use failure::{Code, Failure};
pub use kukuri_protocol as protocol;

#[cfg(any(test, feature = "testing"))]
pub mod testing;
