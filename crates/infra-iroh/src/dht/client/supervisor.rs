//! Keeps the client connected: opens a socket, finds nodes, and starts over when the network
//! changes or the nodes fall silent. It never gives up, and waits between attempts.

use std::net::{SocketAddr, SocketAddrV4};
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{join, join_all};
use n0_mainline::Id;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep, sleep_until};
use tokio_util::sync::CancellationToken;
use tracing::{debug, info};

use super::krpc::Query;
use super::socket::{Socket, Traffic};
use super::state::SharedState;
use super::table::Table;
use super::{CHECK_PERIOD, Connection, DhtConfig, KNOWN_NODES_MAX};
use crate::dns::Resolver;

/// How long one attempt waits for the name of a bootstrap node. A later answer serves the next attempt,
/// so a slow name keeps nobody from asking the other nodes again.
const NAME_WAIT: Duration = Duration::from_secs(2);

/// Addresses taken from one name.
const ADDRESSES_PER_NAME_MAX: usize = 4;

/// When a bootstrap node is asked, as long as no node has answered.
const BOOTSTRAP_TRIES: [Duration; 2] = [Duration::ZERO, Duration::from_millis(600)];

/// Bounds of the wait between attempts, which is a tenth of the time without a connection.
const RETRY_MIN: Duration = Duration::from_millis(500);
const RETRY_MAX: Duration = Duration::from_secs(20);

/// Changes of the network come in bursts (interface, address, route), so a socket is not replaced
/// before this age.
const SOCKET_AGE_MIN: Duration = Duration::from_secs(2);

/// After this time without any answer, the client checks that it is still connected.
const IDLE_MAX: Duration = Duration::from_secs(10 * 60);

/// What others tell the supervisor.
#[derive(Debug, Clone, Copy)]
pub(super) enum Command {
    /// Routes or addresses of this machine changed.
    NetworkChanged,
    /// Nobody answered an operation on the connection of this generation.
    Unanswered(u64),
}

pub(super) struct Supervisor {
    pub(super) config: DhtConfig,
    pub(super) current: watch::Sender<Option<Connection>>,
    pub(super) commands: mpsc::Receiver<Command>,
    pub(super) state: SharedState,
    pub(super) traffic: Arc<Traffic>,
}

impl Supervisor {
    pub(super) async fn run(mut self) {
        self.config.known_nodes.truncate(KNOWN_NODES_MAX);
        let mut failing_since = Instant::now();
        loop {
            let opened_at = Instant::now();
            match self.connect().await {
                Ok(connection) => {
                    self.watch(&connection, opened_at).await;
                    failing_since = Instant::now();
                }
                Err(reason) => {
                    debug!(%reason, "DHT client not connected");
                    self.disconnect(reason);
                    let pause = (failing_since.elapsed() / 10).clamp(RETRY_MIN, RETRY_MAX);
                    if self.network_changes_within(pause).await {
                        failing_since = Instant::now();
                    }
                }
            }
        }
    }

    /// Opens a new socket. An earlier one serves until a node answers on this one.
    async fn connect(&self) -> Result<Connection, String> {
        let socket = Socket::open(Arc::clone(&self.traffic)).await;
        let socket =
            socket.map_err(|error| format!("failed to open a UDP socket for the DHT: {error}"))?;
        let connection = {
            let mut state = self.state.lock();
            state.builds += 1;
            state.budget.forget_silence();
            Connection {
                generation: state.builds,
                socket: Arc::new(socket),
            }
        };
        self.probe(&connection).await?;
        info!(generation = connection.generation, "DHT client connected");
        Ok(connection)
    }

    /// Asks the remembered nodes and the bootstrap nodes side by side, each name as soon as it
    /// resolves. The first answer makes `connection` the current one; the others fill the table.
    async fn probe(&self, connection: &Connection) -> Result<(), String> {
        let answered = &CancellationToken::new();
        let ask = move |node: SocketAddrV4, delay: Duration| async move {
            let is_due =
                delay.is_zero() || answered.run_until_cancelled(sleep(delay)).await.is_some();
            if is_due && self.learn_from(connection, node).await {
                answered.cancel();
            }
        };
        let remembered = self.config.known_nodes.iter();
        let remembered = join_all(remembered.map(|node| ask(*node, Duration::ZERO)));
        let named = join_all(self.config.bootstrap.iter().map(|name| async move {
            let resolved = resolve_bootstrap(name).await?;
            let nodes = resolved.iter();
            join_all(nodes.flat_map(|node| BOOTSTRAP_TRIES.map(|delay| ask(*node, delay)))).await;
            Ok::<usize, String>(resolved.len())
        }));
        let (remembered, named) = join(remembered, named).await;
        if answered.is_cancelled() {
            return Ok(());
        }
        let resolved: usize = named.iter().flatten().sum();
        let unresolved = named.into_iter().find_map(Result::err);
        Err(match (unresolved, resolved + remembered.len()) {
            (Some(error), _) if resolved == 0 => error,
            (_, 0) => "no bootstrap node is configured".to_owned(),
            (_, asked) => format!("none of {asked} bootstrap nodes answered"),
        })
    }

    /// Adds the nodes that `node` knows in a random part of the id space. Returns whether it
    /// answered.
    async fn learn_from(&self, connection: &Connection, node: SocketAddrV4) -> bool {
        self.state.spend(node).await;
        let query = Query::FindNode(Id::random());
        let reply = self.state.request(&connection.socket, node, &query).await;
        let Some(Ok(response)) = reply.map(|reply| reply.body) else {
            return false;
        };
        let mut state = self.state.lock();
        for contact in response.nodes {
            state.table.add_unverified(contact);
        }
        state.last_error = None;
        drop(state);
        self.current.send_replace(Some(connection.clone()));
        true
    }

    /// Returns when the connection has to be replaced.
    async fn watch(&mut self, connection: &Connection, opened_at: Instant) {
        let mut active_at = Instant::now();
        loop {
            self.remember_nodes();
            let command = tokio::select! {
                Some(command) = self.commands.recv() => Some(command),
                () = sleep(CHECK_PERIOD) => None,
            };
            match command {
                Some(Command::NetworkChanged) => {
                    return sleep_until(opened_at + SOCKET_AGE_MIN).await;
                }
                Some(Command::Unanswered(generation)) if generation == connection.generation => {
                    return self.disconnect("no DHT node answered".to_owned());
                }
                _ if self.state.lock().has_answer_since(active_at) => active_at = Instant::now(),
                _ if active_at.elapsed() >= IDLE_MAX => {
                    if let Err(reason) = self.probe(connection).await {
                        return self.disconnect(reason);
                    }
                }
                _ => {}
            }
        }
    }

    /// Keeps nodes for the next attempt, which then needs no bootstrap node.
    fn remember_nodes(&mut self) {
        let state = self.state.lock();
        self.config.known_nodes = state.table.addresses().take(KNOWN_NODES_MAX).collect();
    }

    /// Makes operations wait. The nodes in the table may be of a network that is gone.
    fn disconnect(&self, reason: String) {
        self.current.send_replace(None);
        let mut state = self.state.lock();
        state.table = Table::default();
        state.last_error = Some(reason);
    }

    async fn network_changes_within(&mut self, wait: Duration) -> bool {
        let until = Instant::now() + wait;
        loop {
            tokio::select! {
                () = sleep_until(until) => return false,
                Some(command) = self.commands.recv() => {
                    if matches!(command, Command::NetworkChanged) {
                        return true;
                    }
                }
            }
        }
    }
}

/// The IPv4 addresses of a bootstrap node (`host:port`). The client speaks nothing else.
async fn resolve_bootstrap(name: &str) -> Result<Vec<SocketAddrV4>, String> {
    let addresses = Resolver::system().resolve_within(name, NAME_WAIT).await?;
    let addresses = addresses.into_iter().filter_map(|address| match address {
        SocketAddr::V4(address) => Some(address),
        SocketAddr::V6(_) => None,
    });
    let addresses: Vec<_> = addresses.take(ADDRESSES_PER_NAME_MAX).collect();
    if addresses.is_empty() {
        return Err(format!("{name} has no IPv4 address"));
    }
    Ok(addresses)
}
