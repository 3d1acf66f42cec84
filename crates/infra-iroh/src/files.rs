//! `/kukuri/files/1`: the streams over which members give each other files.
//!
//! Owns the connections, which carry nothing else, and the handshake of each stream. Must never hand
//! over a stream whose peer has not proved a topic's key, and never look into a later frame: requests,
//! their pace and their timeouts belong to the application.

mod client;
mod frames;
mod route;
mod server;

pub(crate) use client::{FilesClient, transport_config};
pub(crate) use route::{route_of, route_over};
pub(crate) use server::FilesServer;

/// Greatest size of an opener's frame, and of a `Welcome`. The longest request names 64 files in 2,371
/// bytes.
const SMALL_FRAME_BYTES_MAX: usize = 4_096;
