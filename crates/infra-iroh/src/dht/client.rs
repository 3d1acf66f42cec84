//! The process's one Mainline DHT client: get and put of mutable items (BEP 44), within one budget
//! of datagrams. It only asks, and serves no queries. Why it is our own: ADR 0054.
//!
//! [`DhtClient::get`] waits in the `queue`, starts from the nodes in the `table`, and asks the
//! `candidates` as the `budget` allows. A put goes to the nodes that such a look-up found.

mod budget;
mod candidates;
mod contact;
mod krpc;
mod lookup;
mod poll;
mod put;
mod queue;
mod round_trip;
mod socket;
mod state;
mod supervisor;
mod table;
#[cfg(test)]
mod tests;

use std::net::SocketAddrV4;
use std::sync::Arc;
use std::time::Duration;

use kukuri_ports::{
    Priority, Reason,
    meters::{TimeMeter, Times},
};
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout_at};
use tokio_util::sync::CancellationToken;

pub(crate) use lookup::{Lookup, LookupOptions, Width, put_timeout};
pub(crate) use put::Overwrite;
use queue::Queue;
pub use socket::Volume;
use socket::{Socket, Traffic};
use state::SharedState;
use supervisor::{Command, Supervisor};

/// The public bootstrap nodes of Mainline, each of another operator.
pub const PUBLIC_BOOTSTRAP: [&str; 4] = [
    "dht.libtorrent.org:25401",
    "dht.transmissionbt.com:6881",
    "router.bt.ouinet.work:6881",
    "relay.pkarr.org:6881",
];

/// Nodes that are remembered for the next connection. Some of so many are still there after weeks.
const KNOWN_NODES_MAX: usize = 32;
/// Commands to the supervisor. They only say "look again": one that finds the channel full adds
/// nothing to those in it.
const COMMAND_CAPACITY: usize = 4;
/// How often the supervisor looks at a connected client.
const CHECK_PERIOD: Duration = Duration::from_secs(10);

/// What a [`DhtClient`] starts from.
#[derive(Debug, Clone)]
pub struct DhtConfig {
    /// `host:port` of the bootstrap nodes (`discovery.dht.bootstrap`).
    pub bootstrap: Vec<String>,
    /// Nodes that answered last time ([`DhtClient::known_nodes`]); they are asked beside the
    /// bootstrap nodes.
    pub known_nodes: Vec<SocketAddrV4>,
}

impl Default for DhtConfig {
    fn default() -> Self {
        Self {
            bootstrap: PUBLIC_BOOTSTRAP.map(str::to_owned).to_vec(),
            known_nodes: Vec::new(),
        }
    }
}

/// Why a DHT operation gave nothing.
#[derive(Debug, Clone, thiserror::Error)]
pub enum DhtError {
    /// No DHT node has answered yet; trying goes on in the background.
    #[error("the DHT is not reachable{}", cause(.0.as_deref()))]
    NotReady(Option<String>),
    /// Nobody near the target answered. If nobody answered anything else meanwhile either, the routing
    /// table is stale, and a rebuild has been asked for.
    #[error("{}", Reason::NoDhtNodeNear)]
    NoNodes,
    /// No node answered in time, or a search did not reach the nearest node in time.
    #[error("the DHT did not answer within {} ms", .0.as_millis())]
    TimedOut(Duration),
    /// Most nodes hold a newer item, or another one than the put expected.
    #[error("{}", Reason::PlaceTaken)]
    Conflict,
    /// The nodes refused the item.
    #[error("the DHT refused the item: {0}")]
    Refused(String),
    /// The client was shut down.
    #[error("{}", Reason::DhtClosed)]
    Closed,
}

fn cause(cause: Option<&str>) -> String {
    cause.map(|cause| format!(": {cause}")).unwrap_or_default()
}

/// The state of the client, for `explain` and `status`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DhtStatus {
    /// Whether there is a client with a routing table.
    pub bootstrapped: bool,
    /// Nodes in that table.
    pub table_nodes: usize,
    /// The local UDP port.
    pub port: Option<u16>,
    /// Sockets that the client has opened.
    pub builds: u64,
    /// Why the last attempt to connect failed; `None` while connected.
    pub last_error: Option<String>,
    /// What it sent since the start.
    pub sent: Volume,
    /// What it received.
    pub received: Volume,
}

/// A socket on which a node has answered.
#[derive(Debug, Clone)]
struct Connection {
    /// Which socket this is, so that a complaint about an old one does no harm to its successor.
    generation: u64,
    socket: Arc<Socket>,
}

/// Handle to the process's DHT client; cloning it is cheap. Dropping the last handle, or the
/// token given to [`DhtClient::start`], ends it.
#[derive(Debug, Clone)]
pub struct DhtClient {
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    current: watch::Receiver<Option<Connection>>,
    commands: mpsc::Sender<Command>,
    state: SharedState,
    queue: Queue,
    traffic: Arc<Traffic>,
    shutdown: CancellationToken,
    lookup_times: TimeMeter,
    put_times: TimeMeter,
    /// Holds the supervisor; dropping it aborts what is left of it.
    _tasks: JoinSet<()>,
}

impl Drop for Shared {
    fn drop(&mut self) {
        self.shutdown.cancel();
    }
}

impl DhtClient {
    /// Starts the client in the background and returns at once; must be called in a tokio
    /// runtime. Without a route or DNS it keeps trying, ever less often.
    #[must_use]
    pub fn start(config: DhtConfig, shutdown: &CancellationToken) -> Self {
        let (current_sender, current) = watch::channel(None);
        let last = current_sender.clone();
        let (commands, command_receiver) = mpsc::channel(COMMAND_CAPACITY);
        let state = SharedState::new();
        let traffic = Arc::<Traffic>::default();
        let shutdown = shutdown.child_token();
        let supervisor = Supervisor {
            config,
            current: current_sender,
            commands: command_receiver,
            state: state.clone(),
            traffic: Arc::clone(&traffic),
        };
        let mut tasks = JoinSet::new();
        let token = shutdown.clone();
        tasks.spawn(async move {
            // `None` means cancelled, which is how a supervisor ends.
            token.run_until_cancelled(supervisor.run()).await;
            // The socket closes with the last handle to it, and this is one.
            last.send_replace(None);
        });
        Self {
            shared: Arc::new(Shared {
                current,
                commands,
                state,
                queue: Queue::default(),
                traffic,
                shutdown,
                lookup_times: TimeMeter::default(),
                put_times: TimeMeter::default(),
                _tasks: tasks,
            }),
        }
    }

    /// Waits until the client has a routing table.
    ///
    /// # Errors
    /// [`DhtError::NotReady`] after `timeout`, [`DhtError::Closed`] after a shutdown.
    pub async fn ready(&self, timeout: Duration) -> Result<(), DhtError> {
        self.connected(Instant::now() + timeout).await.map(drop)
    }

    /// The state of the client now.
    pub fn status(&self) -> DhtStatus {
        let port = self
            .shared
            .current
            .borrow()
            .as_ref()
            .map(|c| c.socket.port());
        let state = self.shared.state.lock();
        DhtStatus {
            bootstrapped: port.is_some(),
            table_nodes: port.map_or(0, |_| state.table.len()),
            port,
            builds: state.builds,
            last_error: state.last_error.clone(),
            sent: self.shared.traffic.sent.read(),
            received: self.shared.traffic.received.read(),
        }
    }

    /// How long each look-up took, until it ended or its caller had enough.
    pub fn lookup_times(&self) -> Times {
        self.shared.lookup_times.read()
    }

    /// How long each put took, also one that failed.
    pub fn put_times(&self) -> Times {
        self.shared.put_times.read()
    }

    /// Nodes that are known to be good now, for [`DhtConfig::known_nodes`] of the next start.
    pub fn known_nodes(&self) -> Vec<SocketAddrV4> {
        let state = self.shared.state.lock();
        state.table.addresses().take(KNOWN_NODES_MAX).collect()
    }

    /// Whether a look-up would wait for others or for the budget, so that optional ones should not
    /// start.
    pub(crate) fn is_busy(&self, priority: &Priority) -> bool {
        self.shared.queue.is_full_for(priority)
            || self.shared.state.lock().budget.is_tight(Instant::now())
    }

    /// Says that addresses or routes of this machine changed: the client is built anew, the old
    /// one serves until the new one has a routing table.
    pub fn network_changed(&self) {
        self.command(Command::NetworkChanged);
    }

    /// Ends the client; every later operation gives [`DhtError::Closed`].
    pub fn shutdown(&self) {
        self.shared.shutdown.cancel();
    }

    /// Asks for a rebuild if no node has answered anything since `began`. One of many look-ups can
    /// stay without an answer because they were so many; a new client would end them all.
    fn report_silence(&self, connection: &Connection, began: Instant) {
        if !self.shared.state.lock().has_answer_since(began) {
            self.command(Command::Unanswered(connection.generation));
        }
    }

    fn command(&self, command: Command) {
        // A full channel already holds a command of the same meaning, a closed one needs none.
        let _ = self.shared.commands.try_send(command);
    }

    /// Waits until the client has a routing table, however long that takes.
    ///
    /// # Errors
    /// [`DhtError::Closed`] after a shutdown.
    pub(crate) async fn ready_at_last(&self) -> Result<(), DhtError> {
        while let Err(error) = self.ready(CHECK_PERIOD).await {
            if matches!(error, DhtError::Closed) {
                return Err(error);
            }
        }
        Ok(())
    }

    async fn connected(&self, deadline: Instant) -> Result<Connection, DhtError> {
        let mut current = self.shared.current.clone();
        let waiting = current.wait_for(Option::is_some);
        let connected = tokio::select! {
            biased;
            () = self.shared.shutdown.cancelled() => return Err(DhtError::Closed),
            waited = timeout_at(deadline, waiting) => match waited {
                Ok(Ok(connected)) => connected.clone(),
                Ok(Err(_sender_gone)) => return Err(DhtError::Closed),
                Err(_elapsed) => {
                    let cause = self.shared.state.lock().last_error.clone();
                    return Err(DhtError::NotReady(cause));
                }
            },
        };
        connected.ok_or(DhtError::Closed)
    }
}
