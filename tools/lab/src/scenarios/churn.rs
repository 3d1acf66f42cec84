//! Machines that come and go.

use std::time::Duration;

use kukuri_domain::EventId;
use kukuri_harness::{
    node::fresh_topic,
    stats::{Check, Report, millis},
};
use rand::{RngExt as _, SeedableRng as _, rngs::StdRng, seq::IndexedRandom as _};
use tokio::time::{Instant, sleep};

use super::{all_hear, meet, up};
use crate::net::Net;

/// Machines, and the fewest of them that run.
const MACHINES: usize = 8;
const RUNNING_MIN: usize = 3;

/// Pause between two posts.
const PACE: Duration = Duration::from_millis(500);

/// After so many posts, on average, somebody goes or comes.
const POSTS_TO_CHANGE: u32 = 6;

/// Within this after the last change all have all.
const TARGET: Duration = Duration::from_secs(60);

pub(super) async fn churn(seconds: u64, seed: u64) -> anyhow::Result<Report> {
    let mut chance = StdRng::seed_from_u64(seed);
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let machines = net.machines(MACHINES)?;
    let profiles = machines
        .iter()
        .map(|machine| net.profile(&machine.namespace));
    let mut nodes = profiles.collect::<anyhow::Result<Vec<_>>>()?;
    // The report times a start.
    for node in &mut nodes {
        node.keep_full_cost();
    }
    let topic = fresh_topic();
    let mut report = Report::begin(format!(
        "{MACHINES} machines come and go for {seconds} s, seed {seed}"
    ));
    up(&mut nodes).await?;
    meet(&nodes, &topic, 1).await?;

    let end = Instant::now() + Duration::from_secs(seconds);
    let mut ids: Vec<EventId> = Vec::new();
    let mut stopped = 0;
    let mut killed = 0;
    let mut started = 0;
    while Instant::now() < end {
        let (running, gone): (Vec<_>, Vec<_>) =
            (0..MACHINES).partition(|index| nodes[*index].is_up());
        if let Some(index) = running.choose(&mut chance) {
            let text = format!("number {}", ids.len());
            ids.push(nodes[*index].post(&topic, &text).await?);
        }
        if chance.random_ratio(1, POSTS_TO_CHANGE) {
            let goes = running.len() > RUNNING_MIN && (gone.is_empty() || chance.random());
            let index = if goes {
                running.choose(&mut chance)
            } else {
                gone.choose(&mut chance)
            };
            match index.map(|index| &mut nodes[*index]) {
                Some(node) if !goes => {
                    node.up().await?;
                    started += 1;
                }
                Some(node) if chance.random() => {
                    node.kill();
                    killed += 1;
                }
                Some(node) => {
                    node.stop().await?;
                    stopped += 1;
                }
                None => {}
            }
        }
        sleep(PACE).await;
    }
    report.remark(format!(
        "{} posts; {stopped} stopped, {killed} killed, {started} started again",
        ids.len()
    ));
    for node in nodes.iter_mut().filter(|node| !node.is_up()) {
        report.remark(format!("the last start took {}", millis(node.up().await?)));
    }
    let same = all_hear(&nodes, &topic, &ids).await?;
    report.check(Check::time(
        "all are back, and have all posts",
        same,
        TARGET,
    ));
    Ok(report)
}
