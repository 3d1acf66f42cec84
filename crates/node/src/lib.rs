//! A node as one running thing: its profile's folder, its configuration, its start and its end.
//!
//! Owns: configuration from file, environment and flags; the profile's folder and its lock; the
//! order of starting and stopping; the control socket; the log; the machine's clocks and signals.
//! Must never know an adapter: which database, network and vault a node has
//! is chosen in `kukuri-wiring` and handed in as ports.

pub mod config;
pub mod control;
pub mod exposure;
pub mod failure;
pub mod home;
pub mod identity_file;
pub mod lock;
pub mod logs;
pub mod node;
pub mod platform;
pub mod replacement;
pub mod watch;

pub use config::{ConfigError, Settings};
pub use failure::{Code, Exit, Failure};
pub use home::Home;
pub use identity_file::{IdentityFile, PublicKeys};
pub use kukuri_application::catalogue::size;
pub use kukuri_application::client::{self, Client, NodeEvents, TopicEvents};
pub use lock::{LockError, ProfileLock};
pub use node::{Node, Parts};
