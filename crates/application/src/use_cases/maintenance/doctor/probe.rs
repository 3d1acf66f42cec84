//! The port through which `doctor` observes a profile, its machine and the network.
//!
//! A probe reports what it saw, and `doctor` judges it. A probe must never change anything: it makes no key, asks for
//! no passphrase, takes no lock, and uses no socket of a running node.

use std::{
    io,
    net::{IpAddr, SocketAddr},
    sync::Arc,
    time::Duration,
};

use async_trait::async_trait;
use kukuri_domain::{TopicName, TopicRef, UnixMs};

use crate::{
    Failure,
    catalogue::problems::BrowserProblem,
    ports::{Reason, RelayKind, UdpTarget},
    views::{
        AutoBackupView, ExplainView, FileUsage, OwnDevicesView, PeerView, PushObservation,
        SiteObservation, StatusView, TopicView, WebObservation,
    },
};

/// Makes single observations for `doctor`.
///
/// A method with a `limit` gives up after that time, not counting the time to resolve names. [`dht`](Self::dht) and
/// [`relay`](Self::relay) wait for a slow name server as long as a node does. [`udp`](Self::udp) and [`tcp`](Self::tcp)
/// wait only briefly, because they are for hosts that those two have already tried.
#[async_trait]
pub trait Probe: Send + Sync {
    /// Finds out whether a node or another process has the profile open.
    async fn node(&self) -> NodeState;

    /// Tests whether the disk can be written: writes a file beside the database and removes it. Does nothing if the
    /// profile has no folder.
    ///
    /// # Errors
    /// The failure that a write to the database would have.
    async fn room(&self) -> Result<(), Failure>;

    /// Opens the database for reading. Returns `None` if there is none yet.
    ///
    /// # Errors
    /// The failure that a command would have.
    async fn database(&self) -> Result<Option<DatabaseFile>, Failure>;

    /// Searches the whole database for damage, which takes seconds for a large one.
    ///
    /// # Errors
    /// The first damage found, or those of [`database`](Self::database).
    async fn integrity(&self) -> Result<(), Failure>;

    /// The disk space that files use, and what is left for them. Returns `None` if there is no database yet.
    ///
    /// # Errors
    /// Those of [`database`](Self::database); `read_only` for a file that this user may not open.
    async fn files(&self) -> Result<Option<FileRoom>, Failure>;

    /// The state of automatic backups. Returns `None` while they are off.
    ///
    /// # Errors
    /// If their settings cannot be read.
    fn auto_backups(&self) -> Result<Option<AutoBackupView>, Failure>;

    /// The private topics whose keys are on this device only, and would be lost with it.
    ///
    /// # Errors
    /// Those of [`database`](Self::database).
    async fn unsaved_topics(&self) -> Result<Vec<TopicName>, Failure>;

    /// The joined topics as the database has them, and the present time.
    ///
    /// # Errors
    /// Those of [`database`](Self::database). It also fails if there is no database yet.
    async fn stored_topics(&self) -> Result<(Vec<TopicView>, UnixMs), Failure>;

    /// Tests the vault that has the keys, or that a new profile would use.
    ///
    /// # Errors
    /// The failure that a start would have.
    async fn vault(&self) -> Result<VaultState, Failure>;

    /// Tries the page, the certificate and the port that the configuration names for browsers.
    ///
    /// # Errors
    /// The failure that a node would have.
    async fn web_settings(&self) -> Result<(), Failure>;

    /// Compares the files on the host of the web app with that host's list of them.
    ///
    /// # Errors
    /// What is wrong with the host, or the setting that leaves it unused.
    async fn app_host(&self) -> Result<SiteObservation, BrowserProblem>;

    /// Whether the system's clock follows a time server; `None` if the system does not say.
    fn is_clock_synchronised(&self) -> Option<bool>;

    /// This machine's address on its default route, or `None` without a network. Sends nothing.
    async fn usual_address(&self) -> Option<IpAddr>;

    /// Binds a UDP port and releases it.
    ///
    /// # Errors
    /// The system's, such as [`io::ErrorKind::AddrInUse`].
    fn bind_udp(&self, address: SocketAddr) -> io::Result<()>;

    /// Binds a TCP port and releases it.
    ///
    /// # Errors
    /// As [`bind_udp`](Self::bind_udp).
    fn bind_tcp(&self, address: SocketAddr) -> io::Result<()>;

    /// Enters the DHT through these bootstrap nodes (`host:port`), and returns how many nodes it knows then. That is 0
    /// if the bootstrap nodes answer, but none of the nodes that they name does.
    ///
    /// # Errors
    /// If no node answered. It holds the last error, if there was one.
    async fn dht(&self, bootstrap: &[String], limit: Duration) -> Result<usize, Option<String>>;

    /// Sends a multicast packet on every interface, and waits until this machine hears one.
    ///
    /// # Errors
    /// Why no interface carries multicast.
    async fn multicast(&self, limit: Duration) -> Result<(), Reason>;

    /// Whether the name server resolves a name that does not exist, as that of a network with a login page does.
    async fn has_false_names(&self) -> bool;

    /// Whether UDP reaches one of these: it answers, or its machine reports a closed port.
    async fn udp(&self, targets: &[UdpTarget], limit: Duration) -> bool;

    /// Connects by TCP to one of these (`host:port`).
    ///
    /// # Errors
    /// [`io::ErrorKind::ConnectionRefused`] if a machine refused; otherwise the last error.
    async fn tcp(&self, hosts: &[String], limit: Duration) -> io::Result<()>;

    /// The proxy that a node would use, as `host:port`. Never with its password.
    ///
    /// # Errors
    /// Why a node ignores the proxy of the environment.
    fn proxy(&self) -> Result<Option<String>, String>;

    /// Connects to one of these relays, with the proxy and the certificate authorities that a node would use.
    ///
    /// # Errors
    /// The most specific error of all attempts.
    async fn relay(
        &self,
        kind: RelayKind,
        urls: &[String],
        limit: Duration,
    ) -> Result<(), RelayError>;
}

/// What `doctor` asks of a profile's node, which may run in another process. Each method is the request of that
/// name, and has its errors.
#[async_trait]
pub trait NodeReports: Send + Sync {
    /// Whether a node runs. If not, the answers come from the database.
    fn has_node(&self) -> bool;

    /// The version of its program.
    fn version(&self) -> &str;

    /// Its wall time.
    fn now(&self) -> UnixMs;

    /// Its state and its topics.
    async fn status(&self) -> Result<StatusView, Failure>;

    /// Why a topic is connected the way it is.
    async fn explain(&self, topic: TopicRef) -> Result<ExplainView, Failure>;

    /// Who is connected in any topic.
    async fn all_peers(&self) -> Result<Vec<PeerView>, Failure>;

    /// The person's devices.
    async fn own_devices(&self) -> Result<OwnDevicesView, Failure>;

    /// The state of the browsers' push notifications.
    async fn check_push(&self) -> Result<PushObservation, Failure>;

    /// The state of the web server for browsers. `None` if no browser needs it.
    async fn check_web(&self) -> Result<Option<WebObservation>, Failure>;
}

/// Who uses a profile.
#[derive(Clone)]
pub enum NodeState {
    /// A node runs and answers.
    Running(Arc<dyn NodeReports>),
    /// No process has the profile open.
    Absent,
    /// No process has the profile open, and the last node did not shut down cleanly.
    Killed,
    /// A node holds the lock, and has no control socket yet.
    Starting,
    /// The process that is described here holds the lock, and serves no control socket.
    Locked(String),
    /// The control socket does not answer.
    Silent,
    /// The node refuses clients.
    Refused(Failure),
    /// Another program serves the control socket.
    Foreign(Failure),
    /// The node speaks another version of the control protocol.
    OtherVersion(Failure),
}

/// A database that opens.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DatabaseFile {
    /// The size of the file.
    pub bytes: u64,
    /// The joined topics. Empty if they cannot be read.
    pub topics: Vec<TopicUsage>,
}

/// The room that a topic takes in the database.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TopicUsage {
    /// The topic.
    pub name: TopicName,
    /// Its size.
    pub bytes: u64,
    /// Its quota, if it has one.
    pub bytes_max: Option<u64>,
    /// The number of the user's events that are dated in the future.
    pub dated_ahead: u64,
}

/// The disk space that files use, and what is left for them.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct FileRoom {
    /// The space that the files take, and their quota.
    pub usage: FileUsage,
    /// The size of the largest file that is to be fetched; 0 without one.
    pub wanted_bytes: u64,
    /// The free bytes of the disk; `None` if the system does not say.
    pub free_bytes: Option<u64>,
    /// The free bytes below which nothing is fetched.
    pub free_bytes_min: u64,
}

/// The state of a usable vault, which is where the secret keys are: the system's keyring or an encrypted (*sealed*)
/// file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VaultState {
    /// The keyring passed its self-test in this time.
    Keyring(Duration),
    /// The sealed file is readable. No passphrase was tried.
    SealedFile,
    /// The first start will make the sealed file.
    NoSealedFile,
}

/// Why no relay was reached, with the details in English.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RelayError {
    /// It does not answer, or not as a relay.
    Unreachable(String),
    /// The proxy does not answer, or does not open the tunnel.
    Proxy(String),
    /// Its certificate is not trusted.
    Certificate(String),
    /// It demands another version of the protocol.
    Version(String),
    /// It refuses the handshake of the probe, whose key is not the node's.
    Refused(String),
    /// The configured CAs cannot be read.
    Authorities(Failure),
}
