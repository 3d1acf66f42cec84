//! The control socket: how other processes of the same user reach a running node.
//!
//! Owns the protocol (JSON-RPC 2.0, one message per line, `hello` first), the socket's path, and
//! both ends. Must never answer another user, and never let a client that reads slowly or writes too
//! much grow this process. Must never carry the keys of the profile: the only secrets on the socket
//! are tickets, owner keys of private topics, and the passphrase of a backup.

mod message;
mod methods;
mod remote;
mod server;
mod socket_path;

use std::{io, time::Duration};

use thiserror::Error;

use crate::{Code, Failure, client::Client, home::Home};

pub use methods::request;
pub use server::ControlServer;
pub use socket_path::SocketPath;

use remote::Remote;

/// Version of the protocol. A client of another major version is told so.
pub const PROTOCOL: u32 = 1;

/// Longest line that a node takes: a post of the greatest size, escaped. A client that writes many
/// entries may need several requests.
pub const LINE_BYTES_MAX: usize = 1024 * 1024;

/// How long a node may take to say hello.
pub(crate) const HELLO_MAX: Duration = Duration::from_secs(2);

/// For how long a process runs its node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tenure {
    /// Until its one command is done, which may be in a moment.
    Brief,
    /// Until its user ends it, or `kukuri up` asks for the profile.
    Follower,
    /// Until its user ends it.
    Lasting,
}

/// A node in another process that has answered the greeting.
pub struct Greeted(Remote);

impl Greeted {
    /// For how long it runs.
    pub fn tenure(&self) -> Tenure {
        self.0.tenure()
    }

    /// Asks a follower to stop its node. The profile is free once the node has stopped.
    pub async fn ask_to_hand_over(&self) {
        // The node may stop before it has answered.
        let _ = self.0.ask_to_hand_over().await;
    }

    /// Its client.
    pub fn into_client(self) -> Client {
        Client::remote(self.0)
    }
}

/// Why a node that seems to run cannot be used.
#[derive(Debug, Error)]
pub enum AttachError {
    /// There is a socket, but no answer.
    #[error("the node's control socket exists but did not reply within {} s", HELLO_MAX.as_secs())]
    Silent,
    /// Another program serves the socket.
    #[error("the control socket {socket} belongs to another program: {reason}")]
    Foreign {
        /// Where.
        socket: SocketPath,
        /// What it did.
        reason: String,
    },
    /// The node is of another version.
    #[error("the running node speaks protocol {found}, this program {PROTOCOL}")]
    Version {
        /// What the node speaks.
        found: u32,
    },
    /// The node refused.
    #[error("the running node refused: {0}")]
    Refused(Failure),
}

/// The client of the node that runs for this profile; `None` when none does. The socket of a
/// process that died is no node.
///
/// # Errors
/// [`AttachError`].
pub async fn attach(home: &Home) -> Result<Option<Client>, AttachError> {
    Ok(greet(home).await?.map(Greeted::into_client))
}

/// The same node, for a caller that must know for how long it runs.
///
/// # Errors
/// [`AttachError`].
pub async fn greet(home: &Home) -> Result<Option<Greeted>, AttachError> {
    let socket = SocketPath::of_running(home);
    let stream = match socket.connect(home).await {
        Ok(stream) => stream,
        Err(error) if is_absent(&error) => return Ok(None),
        Err(error) => {
            let reason = error.to_string();
            return Err(AttachError::Foreign { socket, reason });
        }
    };
    let remote = tokio::time::timeout(HELLO_MAX, Remote::open(stream))
        .await
        .map_err(|_| AttachError::Silent)?;
    match remote {
        Ok(remote) if remote.protocol() != PROTOCOL => Err(AttachError::Version {
            found: remote.protocol(),
        }),
        Ok(remote) => Ok(Some(Greeted(remote))),
        // It ended just now.
        Err(error) if error.code == Code::Closed => Ok(None),
        Err(error) if error.code == Code::Protocol => Err(AttachError::Foreign {
            socket,
            reason: error.message,
        }),
        Err(error) => Err(AttachError::Refused(error)),
    }
}

fn is_absent(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        io::ErrorKind::NotFound | io::ErrorKind::NotADirectory | io::ErrorKind::ConnectionRefused
    )
}

#[cfg(all(test, unix))]
mod tests;
