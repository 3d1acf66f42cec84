//! Where the control socket of a profile is.

#[cfg_attr(unix, path = "socket_path/unix.rs")]
#[cfg_attr(windows, path = "socket_path/windows.rs")]
mod system;

use std::{
    io,
    path::{Path, PathBuf},
};

use interprocess::local_socket::tokio::{Listener, Stream};

use kukuri_application::catalogue::problems::NodeProblem;

use crate::{Failure, home::Home, lock};

/// The path of a control socket.
#[derive(Debug, Clone, PartialEq, Eq, derive_more::Display)]
#[display("{}", path.display())]
pub struct SocketPath {
    path: PathBuf,
}

impl SocketPath {
    /// The failure of a node that cannot serve this socket.
    pub(crate) fn not_made(&self, error: &io::Error) -> Failure {
        let socket = self.to_string();
        let cause = error.to_string();
        NodeProblem::SocketNotMade { socket, cause }.into()
    }

    /// Where a node of this profile will serve.
    pub(crate) fn to_serve(home: &Home) -> Self {
        let path = system::path_of(home);
        Self { path }
    }

    /// Where the node that holds this profile serves.
    pub(crate) fn of_running(home: &Home) -> Self {
        match lock::recorded_socket(home) {
            Some(path) => Self { path },
            None => Self::to_serve(home),
        }
    }

    /// The path.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Connects, unless another user made the socket, as anybody can in the folder for temporary files.
    /// Commands send tickets and passphrases over it.
    pub(crate) async fn connect(&self, home: &Home) -> io::Result<Stream> {
        system::connect(&self.path, home).await
    }

    /// Listens. Only the process that holds the profile's lock may call it: what lies at the
    /// place then is what a process left behind that was killed.
    pub(crate) fn listen(&mut self) -> io::Result<Listener> {
        #[cfg(unix)]
        return system::listen(&mut self.path);
        #[cfg(windows)]
        system::listen(&self.path)
    }
}

/// A name that stands for a path.
fn short_name(path: &Path) -> String {
    let hash = blake3::hash(path.as_os_str().as_encoded_bytes());
    format!("kukuri-{}", &hash.to_hex()[..16])
}
