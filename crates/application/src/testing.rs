//! Fakes, mocks and contract suites for tests of this crate and of the adapters.
//!
//! Owns in-memory stand-ins for every port. Must never be reached by an ordinary command: it is
//! compiled for tests and under the feature `testing` only.

pub mod book;
pub mod browsers;
pub mod clock;
pub mod contract;
pub mod contract_probe;
pub mod contract_profile;
pub mod contract_vault;
pub mod files;
pub mod network;
pub mod owner_key_file;
pub mod pairing;
pub mod probe;
pub mod profile;
pub mod store;
pub mod vault;
mod wait;

pub use wait::{deadline, eventually, eventually_blocking, within};
