//! The lab's internet with the simulated DHT of four million nodes.
//!
//! Owns the DHT's process, its route, and the bootstrap names that lead to it. The DHT and the stock
//! tracker's nodes run as [`Role`]s of this program, so the lab needs only `kukuri` beside it.

use std::{
    collections::BTreeSet,
    net::Ipv4Addr,
    ops::Range,
    path::{Path, PathBuf},
    time::Duration,
};

use anyhow::Context as _;
use kukuri_harness::{
    large_dht::{self, Population, Request, Traffic},
    netns::Namespace,
    program::Kukuri,
    script::Process,
    stock,
};
use kukuri_infra_iroh::dht::PUBLIC_BOOTSTRAP;
use tokio::sync::Mutex;

use crate::{
    flooder::Flood,
    link::{self, Line},
    net::{Machine, Net, Relay},
};

/// The median round trip to a node of the DHT. It is an assumption, like the share of silent nodes.
pub(crate) const ROUND_TRIP: Duration = Duration::from_millis(175);

/// The same in the DHT with liars.
const ROUND_TRIP_WITH_LIARS: Duration = Duration::from_millis(250);

/// The machines' /16. It counts as public, because kukuri publishes no other address in a DHT of public
/// nodes. The simulated DHT has no node in it.
const NETWORK: [u8; 2] = [100, 128];

/// What the lab starts itself as, on one of its machines.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct Role {
    /// Serve the simulated DHT with this median round trip
    #[arg(long, hide = true, value_name = "MS")]
    serve_dht: Option<u64>,

    /// The same with every kind of node that misbehaves
    #[arg(long, hide = true, value_name = "MS")]
    serve_liars: Option<u64>,

    /// Run a node of the stock tracker on this address
    #[arg(long, hide = true, value_name = "ADDRESS")]
    serve_stock: Option<Ipv4Addr>,

    /// Run the example of the stock tracker's README, which trusts the CA in this file
    #[arg(long, hide = true, value_name = "FILE")]
    serve_readme: Option<PathBuf>,

    /// Carry frames as this line does
    #[arg(long, hide = true, value_name = "LINE")]
    serve_link: Option<Line>,

    /// Flood a topic of the lab
    #[arg(long, hide = true, value_name = "JSON")]
    serve_flood: Option<String>,
}

impl Role {
    /// Plays the role until standard input ends. Returns `None` if none was given.
    pub(crate) async fn serve(&self) -> Option<anyhow::Result<()>> {
        if let Some(line) = self.serve_link {
            // It blocks, and this process has nothing else to do.
            return Some(link::serve(line).context("failed to run the line"));
        }
        if let Some(flood) = &self.serve_flood {
            return Some(match serde_json::from_str::<Flood>(flood) {
                Ok(flood) => flood.serve().await,
                Err(error) => Err(error.into()),
            });
        }
        if let Some(ms) = self.serve_dht.or(self.serve_liars) {
            let ports = bootstrap_nodes().map(|(_, port)| port);
            let population = match self.serve_liars {
                Some(_) => Population::WITH_LIARS,
                None => Population::HONEST,
            };
            return Some(large_dht::serve(population, Duration::from_millis(ms), ports).await);
        }
        if let Some(ca_file) = &self.serve_readme {
            return Some(stock::serve_readme(ca_file).await);
        }
        let bootstrap = stock::PUBLIC_BOOTSTRAP.map(str::to_owned);
        Some(stock::serve(self.serve_stock?, &bootstrap).await)
    }
}

/// A net whose default bootstrap names lead to the simulated DHT.
pub(crate) struct LargeNet {
    // Dropped before the namespace in which it runs.
    dht: Mutex<Process>,
    net: Mutex<Net>,
}

impl LargeNet {
    pub(crate) async fn start(round_trip: Duration) -> anyhow::Result<Self> {
        Self::serving(format!("--serve-dht={}", round_trip.as_millis())).await
    }

    /// The same with [`Population::WITH_LIARS`].
    pub(crate) async fn start_with_liars() -> anyhow::Result<Self> {
        Self::serving(format!(
            "--serve-liars={}",
            ROUND_TRIP_WITH_LIARS.as_millis()
        ))
        .await
    }

    async fn serving(role: String) -> anyhow::Result<Self> {
        let net = Net::in_network(NETWORK)?;
        for range in large_dht::ranges() {
            net.route_to_servers(&range)?;
        }
        let dht = start_role(net.servers(), role);
        Ok(Self {
            dht: Mutex::new(dht.await?),
            net: Mutex::new(net),
        })
    }

    /// A machine with an address of its own, by which the DHT counts its traffic.
    pub(crate) async fn machine(&self) -> anyhow::Result<Machine> {
        let machine = self.net.lock().await.machine("host")?;
        machine.namespace.set_hosts(&bootstrap_hosts())?;
        Ok(machine)
    }

    pub(crate) async fn start_relay(&self) -> anyhow::Result<Relay> {
        self.net.lock().await.start_relay().await
    }

    /// A machine whose puts the DHT discards. If a node on it meets a member, it has found that
    /// member, and not the other way round.
    pub(crate) async fn hidden_machine(&self) -> anyhow::Result<Machine> {
        let machine = self.machine().await?;
        let client = machine.address;
        self.dht.lock().await.ask(&Request::Hide { client }).await?;
        Ok(machine)
    }

    /// The machine's traffic with the DHT in a span of Unix time.
    pub(crate) async fn traffic(
        &self,
        machine: &Machine,
        span_ms: Range<u64>,
    ) -> anyhow::Result<Traffic> {
        self.traffic_at(machine, span_ms, None).await
    }

    /// The same for the items without salt that have these public keys, if any are given.
    pub(crate) async fn traffic_at(
        &self,
        machine: &Machine,
        span_ms: Range<u64>,
        keys: Option<Vec<[u8; 32]>>,
    ) -> anyhow::Result<Traffic> {
        let client = machine.address;
        let request = Request::Traffic {
            client,
            span_ms,
            keys,
        };
        let traffic = self.dht.lock().await.ask(&request).await?;
        Ok(serde_json::from_value(traffic)?)
    }
}

/// A fresh profile that finds members only by the default DHT. `program` replaces this build's.
pub(crate) fn profile(machine: &Machine, program: Option<&Path>) -> anyhow::Result<Kukuri> {
    let settings = [
        ("discovery.mdns.enabled", "false"),
        ("network.mode", "serverless"),
    ];
    let mut node = Kukuri::new(&machine.namespace, &settings)?;
    node.set_program(program);
    node.keep_full_cost();
    Ok(node)
}

/// Starts a node of the stock tracker, which takes [`stock::Request`]s.
pub(crate) async fn start_stock(machine: &Machine) -> anyhow::Result<Process> {
    let role = format!("--serve-stock={}", machine.address);
    start_role(&machine.namespace, role).await
}

pub(crate) async fn start_role(machine: &Namespace, role: String) -> anyhow::Result<Process> {
    let lab = std::env::current_exe()?;
    let lab = lab.to_str().context("the lab's path is not UTF-8")?;
    Process::start(Some(machine), lab, &[role]).await
}

/// The lines of a `hosts` file that lead the default bootstrap names to the simulated DHT.
pub(crate) fn bootstrap_hosts() -> Vec<(Ipv4Addr, &'static str)> {
    let names: BTreeSet<_> = bootstrap_nodes().map(|(name, _)| name).collect();
    large_dht::bootstrap_addresses().zip(names).collect()
}

/// Name and port of the default bootstrap nodes: this build's, and those of the stock tracker, which
/// the released programs use too.
pub(crate) fn bootstrap_nodes() -> impl Iterator<Item = (&'static str, u16)> {
    let nodes = PUBLIC_BOOTSTRAP.iter().chain(&stock::PUBLIC_BOOTSTRAP);
    nodes.map(|node| {
        let (name, port) = node.rsplit_once(':').expect("it is host:port");
        (name, port.parse().expect("it is a port"))
    })
}
