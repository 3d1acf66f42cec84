//! Nodes and a private DHT on machines of their own, each a network namespace.

use kukuri_harness::{
    netns::{Lan, Namespace},
    script::{NodeArgs, Process},
};

/// UDP port of the first node of a DHT.
const DHT_PORT: u16 = 6_881;

/// Starts a node on a machine.
pub async fn node(machine: &Namespace, args: &NodeArgs) -> anyhow::Result<Process> {
    Process::start(Some(machine), env!("CARGO_BIN_EXE_node"), &args.to_words()).await
}

/// Starts a private DHT on a machine, and returns its bootstrap nodes, too.
pub async fn dht(lan: &Lan, machine: usize) -> anyhow::Result<(Process, Vec<String>)> {
    let host = lan.address(machine).to_string();
    let words = ["--json", "--host", &host].map(str::to_owned);
    let namespace = Some(&lan.machines[machine]);
    let dht = Process::start(namespace, env!("CARGO_BIN_EXE_dht"), &words).await?;
    Ok((dht, vec![format!("{host}:{DHT_PORT}")]))
}
