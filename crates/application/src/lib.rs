//! What kukuri does, apart from how it is stored and sent.
//!
//! Each floor knows only those below it:
//!
//! | floor | what it has |
//! |---|---|
//! | [`client`] | the request table, by which every front end reaches the rest |
//! | use cases, such as [`files`] and [`backup`] | what a person does with a profile |
//! | [`engine`] | tasks and timers that drive the machines of [`protocol`] through the [`ports`] |
//! | [`views`] | what people and JSON see |
//! | [`catalogue`] | what can go wrong, in every language |
//!
//! Must never know an adapter: no SQL, no QUIC, no file, no keyring. No use case may announce an event before the
//! store has committed it.

pub mod catalogue;
pub mod client;
pub mod engine;
#[cfg(feature = "testing")]
pub mod testing;
mod use_cases;
pub mod views;

pub use catalogue::failure::{Code, Failure};
pub use client::Client;
pub use kukuri_ports as ports;
pub use kukuri_protocol as protocol;
pub use use_cases::{
    backup, browsers, doctor, erase, export_disk, files, keys, mailbox, notices, operations,
    pairing, profile, rescue,
};
