//! What an idle node costs: one topic, two peers, mDNS and DHT on.

use std::{net::Ipv4Addr, time::Duration};

use anyhow::Context as _;
use kukuri_harness::{
    netns::Namespace,
    node::fresh_topic,
    script::{NodeArgs, Request},
    stats::{Check, Report},
    usage::{cpu_percent, memory_mb},
};
use serde_json::Value;
use tokio::time::sleep;

use crate::{
    LIMIT,
    lan::{dht_in, node_in},
};

/// How long the node may settle before it is measured.
const SETTLE: Duration = Duration::from_secs(60);

/// Share of a core, in percent.
const CPU_PERCENT_MAX: f64 = 0.5;

/// Resident memory, in MB.
const RESIDENT_MB_MAX: f64 = 60.0;

pub(crate) async fn measure(trials: usize, seconds: u64) -> anyhow::Result<Report> {
    let mut report = Report::begin(format!(
        "idle node, one topic, two peers, mDNS and DHT on, {seconds} s after {} s",
        SETTLE.as_secs()
    ));
    for _ in 0..trials {
        one(&mut report, Duration::from_secs(seconds)).await?;
    }
    Ok(report)
}

async fn one(report: &mut Report, period: Duration) -> anyhow::Result<()> {
    let host = Ipv4Addr::new(10, 81, 0, 1);
    let namespace = Namespace::new("idle")?;
    namespace.add_lan_of_one(host)?;
    let _dht = dht_in(&namespace, host).await?;
    let topic = fresh_topic().as_str().to_owned();
    let args = NodeArgs {
        dht: vec![format!("{host}:6881")],
        mdns: true,
        ..NodeArgs::in_topic(&topic)
    };
    let mut nodes = Vec::new();
    for _ in 0..3 {
        nodes.push(node_in(&namespace, &args).await?);
    }
    let node = &mut nodes[2];
    let pid = node.id().context("it runs")?;
    let has_two = |peers: &Value| peers.as_array().is_some_and(|peers| peers.len() >= 2);
    let peers = Request::Peers { topic };
    node.ask_until(LIMIT, &peers, has_two).await?;
    sleep(SETTLE).await;
    let percent = cpu_percent(pid, period).await?;
    let resident = memory_mb(pid, "VmRSS")?;
    report.check(Check::new(
        format!("{percent:.2} % of a core (target: at most {CPU_PERCENT_MAX} %)"),
        percent <= CPU_PERCENT_MAX,
    ));
    report.check(Check::new(
        format!("{resident:.1} MB resident (target: under {RESIDENT_MB_MAX} MB)"),
        resident < RESIDENT_MB_MAX,
    ));
    for node in nodes {
        node.stop().await?;
    }
    Ok(())
}
