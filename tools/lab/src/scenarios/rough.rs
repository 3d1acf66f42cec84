//! Lines that lose packets, or carry them late.

use std::time::Duration;

use kukuri_harness::{
    node::fresh_topic,
    stats::{Check, Report, millis},
};

use super::{all_hear, longest, meet, up};
use crate::net::Net;

/// The share of packets that is lost on the way into every machine.
const LOSS: f64 = 0.3;

/// How long members may take to find each other while packets are lost.
const LOSSY_FIND_TARGET: Duration = Duration::from_secs(30);

/// Within this after the last post all have all.
const LOSSY_TARGET: Duration = Duration::from_secs(60);

/// How long a packet takes from one machine to another: half of it on the line of each.
const DELAY: Duration = Duration::from_millis(200);

/// How long members may take to find each other over slow links (R1 for a first start).
const LATE_FIND_TARGET: Duration = Duration::from_secs(10);

/// How long a post may take over them: five times the way.
const LATE_POST_TARGET: Duration = Duration::from_secs(1);

/// Posts of all nodes together.
const POSTS: usize = 100;

pub(super) async fn loss() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let machines = net.machines(5)?;
    let mut nodes = Vec::new();
    for machine in &machines {
        machine.lose(LOSS)?;
        nodes.push(net.profile(&machine.namespace)?);
    }
    let topic = fresh_topic();
    let mut report = Report::begin(format!(
        "five machines, {:.0} % of the packets into each are lost",
        LOSS * 100.0
    ));
    up(&mut nodes).await?;
    let found = meet(&nodes, &topic, 1).await?;
    report.check(longest("each has met somebody", &found, LOSSY_FIND_TARGET));
    let mut ids = Vec::new();
    for number in 0..POSTS {
        let node = &nodes[number % nodes.len()];
        ids.push(node.post(&topic, &format!("number {number}")).await?);
    }
    let heard = all_hear(&nodes, &topic, &ids).await?;
    let what = format!("all have all {POSTS} posts");
    report.check(Check::time(&what, heard, LOSSY_TARGET));
    Ok(report)
}

pub(super) async fn delay() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let mut machines = Vec::new();
    let mut nodes = Vec::new();
    for _ in 0..4 {
        let late = net.late_machine(DELAY / 2).await?;
        nodes.push(net.profile(&late.machine.namespace)?);
        machines.push(late);
    }
    let topic = fresh_topic();
    let mut report = Report::begin(format!("four machines, {} to each other", millis(DELAY)));
    up(&mut nodes).await?;
    let found = meet(&nodes[..3], &topic, 1).await?;
    report.check(longest("each has met somebody", &found, LATE_FIND_TARGET));
    let id = nodes[0].post(&topic, "it takes its time").await?;
    let heard = all_hear(&nodes[1..3], &topic, &[id]).await?;
    report.check(Check::time("a post is with all", heard, LATE_POST_TARGET));
    let is_late = heard >= DELAY / 2;
    report.check(Check::new("the post did take its time", is_late));

    let mut ids = vec![id];
    for number in 0..POSTS {
        ids.push(nodes[0].post(&topic, &format!("number {number}")).await?);
    }
    let found = meet(&nodes[3..], &topic, 1).await?;
    report.check(longest(
        "a newcomer has met somebody",
        &found,
        LATE_FIND_TARGET,
    ));
    let caught_up = all_hear(&nodes[3..], &topic, &ids).await?;
    let what = format!("then it has {} posts", ids.len());
    report.check(Check::time(&what, caught_up, LATE_FIND_TARGET));
    Ok(report)
}
