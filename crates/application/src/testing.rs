//! Support for tests: fakes of all ports, and a whole node that runs on them in memory (`profile`).
//!
//! It re-exports the fakes of `kukuri-ports`, and adds those of the ports that the use cases define. A *contract* is a
//! suite of assertions that runs on both a fake and the real adapter, so that the two cannot drift apart.
//!
//! The shipped programs must never use this module. It is compiled only with the feature `testing`.

pub mod browsers;
pub mod contract_probe;
pub mod contract_profile;
pub mod export;
pub mod owner_key_file;
pub mod probe;
pub mod profile;

pub use kukuri_ports::testing::*;
