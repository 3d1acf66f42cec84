//! The cost of a node that is alone in many topics, while nobody looks at them.

use std::{net::Ipv4Addr, time::Duration};

use anyhow::Context as _;
use kukuri_tests::{
    netns::Namespace,
    node::fresh_topic,
    script::{NodeArgs, Request},
    stats::{Check, Report},
    usage::{cpu_percent, cpu_seconds, memory_mb},
};
use tokio::time::{Instant, sleep};

use crate::lan::{dht_in, node_in};

/// Pause between the last join and the measurement: a new topic counts as looked at for a while.
const SETTLE: Duration = Duration::from_secs(60);

/// Topics for which there are targets.
const TOPICS: usize = 200;

/// Topics in one request, which has to be answered within half a minute.
const JOINED_AT_ONCE: usize = 20;

/// Share of a core, in percent.
const CPU_PERCENT_MAX: f64 = 2.0;

/// Resident memory, in MB.
const RESIDENT_MB_MAX: f64 = 100.0;

pub(crate) async fn measure(numbers: &[usize], seconds: u64) -> anyhow::Result<Report> {
    let mut report = Report::begin(format!(
        "a node alone in many topics, mDNS and DHT on, {seconds} s after {} s",
        SETTLE.as_secs()
    ));
    for topics in numbers {
        one(&mut report, *topics, Duration::from_secs(seconds)).await?;
    }
    Ok(report)
}

async fn one(report: &mut Report, topics: usize, period: Duration) -> anyhow::Result<()> {
    let host = Ipv4Addr::new(10, 81, 0, 1);
    let namespace = Namespace::new("topics")?;
    namespace.add_lan_of_one(host)?;
    let _dht = dht_in(&namespace, host).await?;
    let args = NodeArgs {
        dht: vec![format!("{host}:6881")],
        mdns: true,
        everywhere: true,
        ..NodeArgs::default()
    };
    let mut node = node_in(&namespace, &args).await?;
    let pid = node.id().context("it runs")?;
    let joining = Instant::now();
    for first in (0..topics).step_by(JOINED_AT_ONCE) {
        let join = Request::JoinMany {
            prefix: fresh_topic().as_str().to_owned(),
            topics: JOINED_AT_ONCE.min(topics - first),
        };
        node.ask(&join).await?;
    }
    let joined = joining.elapsed().as_secs_f64();
    sleep(SETTLE).await;
    let before = cpu_seconds(pid)?;
    let percent = cpu_percent(pid, period).await?;
    let resident = memory_mb(pid, "VmRSS")?;
    let has_target = topics == TOPICS;
    let target = |text: String| {
        if has_target {
            format!(" (target: at most {text})")
        } else {
            String::new()
        }
    };
    report.check(Check::new(
        format!(
            "{topics} topics: {percent:.2} % of a core{}, joined in {joined:.1} s with {before:.1} s \
             of processor time until the measurement",
            target(format!("{CPU_PERCENT_MAX} %"))
        ),
        !has_target || percent <= CPU_PERCENT_MAX,
    ));
    report.check(Check::new(
        format!(
            "{topics} topics: {resident:.1} MB resident{}",
            target(format!("{RESIDENT_MB_MAX} MB"))
        ),
        !has_target || resident <= RESIDENT_MB_MAX,
    ));
    // Killed: how long it takes to leave the topics is another figure.
    drop(node);
    Ok(())
}
