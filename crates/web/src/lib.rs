//! The front end in a browser: HTTP and TLS in front of a node's [`Client`](kukuri_node::Client).
//!
//! Owns the port, the certificate, the guards of each request, and the forms on the wire. Who is signed in and
//! what a browser may ask is decided in `application`. Must never answer anything of the profile without a
//! session, and never speak plain HTTP to a browser on another machine.

mod certificate;
mod commands;
mod connections;
mod events;
mod files;
mod guard;
mod page;
mod probe;
mod rate;
mod reply;
mod routes;
mod server;
mod session;

pub use commands::{BrowserSession, COMMANDS};
pub use server::{Server, ServerConfig, check_settings};
pub use session::SignIn;

/// The self-signed certificate and its key, in [`ServerConfig::folder`].
pub const CERTIFICATE_FILE: &str = "certificate.pem";

/// The port that the profile keeps unless one is configured, in [`ServerConfig::folder`].
pub const PORT_FILE: &str = "port";

/// The files of drafts, in [`ServerConfig::folder`].
pub const UPLOADS_FOLDER: &str = "uploads";
