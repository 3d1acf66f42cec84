//! How a profile's node is put together and come by: what both programs, `kukuri` and
//! `kukuri-desktop`, do alike.
//!
//! Owns the choice of adapters (SQLite, iroh, the DHT, keyring or sealed file), the order in which
//! a node comes up, and the way to a client of a profile. Must never talk to a screen: [`Person`]
//! passes on questions and news.
//!
//! A Rust program of your own needs only this crate: see [`open`], and the examples `bot`, `watcher` and `fleet`.

pub mod access;
pub mod archive;
pub mod author_key;
mod browsers;
pub mod checks;
#[cfg(test)]
mod codes;
mod dht_nodes;
mod export;
mod https;
pub mod keys;
mod mailbox;
mod metrics;
pub mod mirror;
mod open;
pub mod owner_key_file;
mod place;
mod profile;
pub mod report;
pub mod secret_file;
pub mod start;
pub mod user_file;

pub use access::{Access, Need, Role};
pub use kukuri_application::{Client, Code, Failure, client, views};
pub use kukuri_domain::{
    AuthorId, EntryKey, TopicName, TopicRef,
    language::{Language, Words},
};
pub use kukuri_infra_keyring::{Ask, Passphrase, PassphraseSource};
pub use kukuri_web::write_site;
pub use mailbox::file_server_list;
pub use open::open;
pub use place::{Nobody, Person, Place, Reason};
pub use start::{Plan, Running};
