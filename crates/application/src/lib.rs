//! The application layer of kukuri: everything that it does, independent of how data is stored and sent.
//!
//! The command line, the desktop app and the web server all use it through [`Client`]. It has five layers, called
//! *floors*, each of which depends only on those below it:
//!
//! | floor | what it has |
//! |---|---|
//! | [`client`] | the table of requests, by which every front end reaches the rest |
//! | use cases, such as [`files`] and [`backup`] | what a person does with a profile |
//! | [`engine`] | tasks and timers that drive the state machines of [`protocol`] through the [`ports`] |
//! | [`views`] | the plain data that requests return, for screens and for JSON |
//! | [`catalogue`] | every error and finding, in English and Japanese |
//!
//! This crate must never depend on an adapter, so it has no SQL, QUIC, file access or keyring. No use case may show,
//! send or acknowledge an event before the store has committed it.

// See "The stack" in `docs/architecture.md`.
#![warn(clippy::large_futures)]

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
    account::{erase_profile as erase, keys, profile},
    devices::{browsers, pairing},
    files, mailbox,
    maintenance::{backup, doctor, export_disk, operations, rescue},
    messages::notifications as notices,
};
