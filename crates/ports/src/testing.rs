//! An in-memory fake and a contract suite for each port.
//!
//! Must never be reached by an ordinary command: it is compiled for tests and under the feature `testing` only.

pub mod book;
pub mod clock;
pub mod contract;
pub mod contract_relays;
pub mod contract_vault;
pub mod file_servers;
pub mod files;
pub mod network;
pub mod nostr_relays;
pub mod pairing;
pub mod store;
pub mod vault;
mod wait;

use std::sync::{Mutex, MutexGuard, PoisonError};

pub use wait::{deadline, eventually, eventually_blocking, within};

/// Locks the state of a fake, also after a test has panicked with it.
pub fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
