//! A node in very many topics.

use std::time::Duration;

use futures_util::future::try_join_all;
use kukuri_domain::TopicName;
use kukuri_harness::{
    node::fresh_topic,
    stats::{Check, Report},
    usage::{cpu_percent, cpu_seconds, memory_mb},
};
use tokio::time::{Instant, sleep};

use super::{POST_TARGET, all_hear, find_limit, up};
use crate::{net::Net, seconds};

/// In so many of them somebody else is.
const WITH_NEIGHBOURS: usize = 10;

/// Topics that are joined at the same time.
const JOINED_AT_ONCE: usize = 20;

/// Pause before the measurement: a new topic counts as looked at for a while.
const SETTLE: Duration = Duration::from_secs(60);

/// How long the node is measured.
const MEASURED: Duration = Duration::from_secs(60);

/// Share of a core, in percent.
const CPU_PERCENT_MAX: f64 = 3.0;

/// Resident memory, in MB.
const RESIDENT_MB_MAX: f64 = 200.0;

/// How long the node may take for each topic until newcomers find it in all. The lab's DHT is small,
/// so the limit for each of its nodes sets the pace.
const LISTING_TARGET_PER_TOPIC: Duration = Duration::from_millis(800);

pub(super) async fn topics(count: usize) -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let machines = net.machines(2)?;
    let profiles = machines
        .iter()
        .map(|machine| net.profile(&machine.namespace));
    let mut nodes = profiles.collect::<anyhow::Result<Vec<_>>>()?;
    let mut report = Report::begin(format!("a node in {count} topics"));
    up(&mut nodes).await?;

    let prefix = fresh_topic();
    let topics = (0..count).map(|number| format!("{prefix}-{number}").parse());
    let topics = topics.collect::<Result<Vec<TopicName>, _>>()?;
    let joining = Instant::now();
    for topics in topics.chunks(JOINED_AT_ONCE) {
        // Each waits for the disk, and several wait for it together.
        try_join_all(topics.iter().map(|topic| nodes[0].join(topic))).await?;
    }
    report.remark(format!("joined in {}", seconds(joining.elapsed())));
    sleep(SETTLE).await;
    let pid = nodes[0].pid()?;
    report.remark(format!(
        "{:.1} s of processor time until then",
        cpu_seconds(pid)?
    ));

    let listing_target = SETTLE + LISTING_TARGET_PER_TOPIC * u32::try_from(count)?;
    for topic in topics
        .iter()
        .step_by(count.div_ceil(WITH_NEIGHBOURS).max(1))
    {
        nodes[1].join(topic).await?;
        nodes[1]
            .meets(topic, 1, listing_target + find_limit())
            .await?;
        let id = nodes[1].post(topic, "is anybody there?").await?;
        let heard = all_hear(&nodes[..1], topic, &[id]).await?;
        report.check(Check::time("a post is there", heard, POST_TARGET));
    }
    let found = joining.elapsed();
    report.check(Check::new(
        format!(
            "a newcomer found it in each topic tried after {} (at most {})",
            seconds(found),
            seconds(listing_target)
        ),
        found <= listing_target,
    ));

    let percent = cpu_percent(pid, MEASURED).await?;
    let resident = memory_mb(pid, "VmRSS")?;
    report.check(Check::new(
        format!("{percent:.2} % of a core (at most {CPU_PERCENT_MAX} %)"),
        percent <= CPU_PERCENT_MAX,
    ));
    report.check(Check::new(
        format!("{resident:.1} MB resident (at most {RESIDENT_MB_MAX} MB)"),
        resident <= RESIDENT_MB_MAX,
    ));
    Ok(report)
}
