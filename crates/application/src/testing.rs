//! The fakes of `kukuri-ports`, those of the use cases' own ports, and a whole node on them.
//!
//! Must never be reached by an ordinary command: it is compiled for tests and under the feature `testing` only.

pub mod browsers;
pub mod contract_probe;
pub mod contract_profile;
pub mod export;
pub mod owner_key_file;
pub mod probe;
pub mod profile;

pub use kukuri_ports::testing::*;
