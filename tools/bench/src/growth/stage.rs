//! A node on a machine of its own, with others at the other end of the cable.
//!
//! Owns how a node is measured: all traffic of its namespace is its own. The DHT and the other nodes are
//! on another machine.

use std::{fs, time::Duration};

use anyhow::{Context as _, ensure};
use kukuri_harness::{
    netns::{Lan, Namespace},
    script::{NodeArgs, Process, Request},
    usage::{cpu_seconds, memory_mb},
};
use tokio::time::{Instant, sleep};

use super::Cost;
use crate::lan::{dht_in, node_in};

/// How long members may take to meet in all topics.
pub(super) const NEIGHBOURS_WAIT_MAX: Duration = Duration::from_secs(5 * 60);

/// Pause between the start and the measurement.
const SETTLE: Duration = Duration::from_secs(20);

/// Least time between two looks at the neighbours, and how many times as long as the look it is.
const LOOKS_PAUSE: Duration = Duration::from_millis(20);
const LOOKS_SHARE: u32 = 10;

pub(super) const MEMORY: &str = "kB of memory";
pub(super) const CPU: &str = "% of a core";
pub(super) const TRAFFIC: &str = "bytes/s";
pub(super) const THREADS: &str = "threads";
pub(super) const SOCKETS: &str = "UDP sockets";
const START: &str = "ms to start until everybody is there";
const START_CPU: &str = "ms of processor time for that";

/// How it is measured.
pub(super) struct Stage {
    /// For how long.
    pub(super) period: Duration,
}

/// Two machines: the others and the DHT are on the first, the measured node is on the second.
pub(super) struct Machines {
    lan: Lan,
    _dht: Process,
    /// How a node starts there.
    pub(super) args: NodeArgs,
}

impl Machines {
    pub(super) async fn new() -> anyhow::Result<Self> {
        let lan = Lan::new(2)?;
        let host = lan.address(0);
        let _dht = dht_in(&lan.machines[0], host).await?;
        let args = NodeArgs {
            dht: vec![format!("{host}:6881")],
            mdns: true,
            everywhere: true,
            ..NodeArgs::default()
        };
        Ok(Self { lan, _dht, args })
    }

    /// Where the others are.
    pub(super) fn others(&self) -> &Namespace {
        &self.lan.machines[0]
    }

    /// Where the measured node is.
    pub(super) fn own(&self) -> &Namespace {
        &self.lan.machines[1]
    }
}

impl Stage {
    /// Starts a node, lets it join with `join`, waits until it has neighbours in so many topics, and
    /// measures it.
    pub(super) async fn cost(
        &self,
        size: usize,
        machines: &Machines,
        args: &NodeArgs,
        join: &Request,
        topics: usize,
    ) -> anyhow::Result<Cost> {
        let starting = Instant::now();
        let mut node = node_in(machines.own(), args).await?;
        let pid = node.id().context("it runs")?;
        node.ask_within(NEIGHBOURS_WAIT_MAX, join).await?;
        until_connected(&mut node, topics).await?;
        let start = (starting.elapsed().as_secs_f64(), cpu_seconds(pid)?);
        sleep(SETTLE).await;
        let (cpu, traffic) = self.running(pid).await?;
        let cost = Cost {
            size,
            figures: vec![
                (MEMORY, memory_mb(pid, "VmRSS")? * 1_000.0),
                (CPU, cpu),
                (TRAFFIC, traffic),
                (START, start.0 * 1_000.0),
                (START_CPU, start.1 * 1_000.0),
                (
                    THREADS,
                    fs::read_dir(format!("/proc/{pid}/task"))?.count() as f64,
                ),
                (SOCKETS, udp_sockets(pid)? as f64),
            ],
        };
        // So long a measurement says how far it is.
        eprintln!("{cost}");
        node.stop().await?;
        Ok(cost)
    }

    /// The share of a core and the traffic of a process from now on.
    pub(super) async fn running(&self, pid: u32) -> anyhow::Result<(f64, f64)> {
        let before = (cpu_seconds(pid)?, traffic(pid)?);
        let began = Instant::now();
        sleep(self.period).await;
        let elapsed = began.elapsed().as_secs_f64();
        let cpu = (cpu_seconds(pid)? - before.0) / elapsed * 100.0;
        Ok((cpu, (traffic(pid)? - before.1) as f64 / elapsed))
    }
}

/// Waits until there is a neighbour in so many topics.
async fn until_connected(node: &mut Process, topics: usize) -> anyhow::Result<()> {
    let end = Instant::now() + NEIGHBOURS_WAIT_MAX;
    loop {
        let asked = Instant::now();
        let count = node
            .ask_within(NEIGHBOURS_WAIT_MAX, &Request::ConnectedTopics)
            .await?;
        if count.as_u64() == Some(topics as u64) {
            return Ok(());
        }
        ensure!(
            asked < end,
            "neighbours in {count} of {topics} topics after {NEIGHBOURS_WAIT_MAX:?}"
        );
        // The answer is work too, which is not to be measured.
        sleep((asked.elapsed() * LOOKS_SHARE).max(LOOKS_PAUSE)).await;
    }
}

/// Bytes that went through the cable of a process's namespace, in both directions.
fn traffic(pid: u32) -> anyhow::Result<u64> {
    let devices = fs::read_to_string(format!("/proc/{pid}/net/dev"))?;
    let mut lines = devices.lines();
    let line = lines.find_map(|line| line.trim().strip_prefix("lan0:"));
    let fields = line.context("it has a cable")?.split_whitespace();
    let fields: Vec<u64> = fields.map(str::parse).collect::<Result<_, _>>()?;
    // Eight figures of what came, then those of what went.
    match fields.as_slice() {
        [came, _, _, _, _, _, _, _, went, ..] => Ok(came + went),
        _ => anyhow::bail!("a line of the kernel is too short"),
    }
}

/// UDP sockets in a process's namespace, which it has for itself.
fn udp_sockets(pid: u32) -> anyhow::Result<usize> {
    let mut sockets = 0;
    for table in ["udp", "udp6"] {
        let table = fs::read_to_string(format!("/proc/{pid}/net/{table}"))?;
        sockets += table.lines().count().saturating_sub(1);
    }
    Ok(sockets)
}
