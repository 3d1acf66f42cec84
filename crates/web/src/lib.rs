//! The front end in a browser: HTTP and TLS in front of a node's [`Client`](kukuri_node::Client).
//!
//! Owns the port, the tunnel's requests, the certificate, the guards of each request, and the forms on the wire. Who is signed in and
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
mod site;
mod tunnel;

pub use commands::{BrowserSession, COMMANDS};
pub use server::{Server, ServerConfig, check_settings};
pub use session::SignIn;
pub use site::{check_site, write_site};

/// The number of the API between page and node. It rises when the page needs something new of the node.
pub const INTERFACE: u32 = 1;

/// The earliest [`INTERFACE`] whose page this node serves. Raising it locks out the phones of every host that
/// nobody updates.
pub const OLDEST_INTERFACE: u32 = 1;

/// The self-signed certificate and its key, in [`ServerConfig::folder`].
pub const CERTIFICATE_FILE: &str = "certificate.pem";

/// The file of the certificate that stands in while the start of that in [`CERTIFICATE_FILE`] lies ahead.
pub const INTERIM_CERTIFICATE_FILE: &str = "certificate-interim.pem";

/// The port that the profile keeps unless one is configured, in [`ServerConfig::folder`].
pub const PORT_FILE: &str = "port";

/// The files of drafts, in [`ServerConfig::folder`].
pub const UPLOADS_FOLDER: &str = "uploads";
