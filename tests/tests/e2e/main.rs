//! Whole nodes against each other, on loopback or in network namespaces of their own.
//!
//! Owns one test binary, because linking is what takes long. Must never reach the internet.

mod conversation;
mod deletion;
mod entries;
mod full_disk;
mod history;
mod hostile;
mod interop;
mod islands;
mod kills;
mod lan;
mod locked_out;
mod machines;
mod mailbox;
mod meeting;
mod name_servers;
mod offline;
mod pkarr_relay;
mod private;
mod processes;
mod reconnect;
mod rendezvous;
mod replay;
mod shared_secret;
mod simulated;
mod sources;
mod stolen;
mod swallowing;

use std::time::Duration;

/// The deadline of tests in which a node must not wait for its next rendezvous tick or the next
/// minute's slot. Unless it is scaled, it is shorter than both.
fn half_deadline() -> Duration {
    kukuri_application::testing::deadline() / 2
}
