//! What the program `kukuri` costs while it idles in one topic, with two peers, mDNS and the DHT.

use std::{net::Ipv4Addr, time::Duration};

use kukuri_harness::{
    netns::Namespace,
    node::fresh_topic,
    program::Kukuri,
    stats::{Check, Report},
    usage::{cpu_percent, memory_mb},
};
use tokio::time::sleep;

use crate::{LIMIT, lan::dht_in};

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
    let topic = fresh_topic();
    let bootstrap = format!("{host}:6881");
    let settings = [
        ("network.mode", "serverless"),
        ("discovery.dht.bootstrap", bootstrap.as_str()),
    ];
    let mut nodes = Vec::new();
    for _ in 0..3 {
        let mut node = Kukuri::new(&namespace, &settings)?;
        node.keep_full_cost();
        node.up().await?;
        node.join(&topic).await?;
        nodes.push(node);
    }
    nodes[2].meets(&topic, 2, LIMIT).await?;
    let pid = nodes[2].pid()?;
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
    for mut node in nodes {
        node.stop().await?;
    }
    Ok(())
}
