//! One node in a topic with many others, each a process of its own.

use futures_util::future::try_join_all;
use kukuri_harness::{
    node::fresh_topic,
    script::{NodeArgs, Request},
    stats::Report,
};

use super::{
    Cost, at_most, record_slopes,
    stage::{CPU, MEMORY, Machines, Stage},
};
use crate::lan::node_in;

/// Processes that start at the same time.
const STARTED_AT_ONCE: usize = 10;

/// Share of a core, in percent.
const CPU_PERCENT_MAX: f64 = 1.0;

/// Resident memory.
const RESIDENT_KB_MAX: f64 = 60_000.0;

pub(super) async fn measure(stage: &Stage, sizes: &[usize]) -> anyhow::Result<Report> {
    let mut report = Report::begin("members of a topic, mDNS and DHT on");
    let mut costs = Vec::new();
    for size in sizes {
        costs.push(one(stage, *size).await?);
    }
    record_slopes(&mut report, &costs);
    if let Some(last) = costs.last() {
        report.check(at_most(last, CPU, CPU_PERCENT_MAX));
        report.check(at_most(last, MEMORY, RESIDENT_KB_MAX));
    }
    Ok(report)
}

async fn one(stage: &Stage, members: usize) -> anyhow::Result<Cost> {
    let machines = Machines::new().await?;
    let topic = fresh_topic().to_string();
    let there = NodeArgs {
        join: Some(topic.clone()),
        ..machines.args.clone()
    };
    let mut others = Vec::new();
    for first in (1..members).step_by(STARTED_AT_ONCE) {
        let some = (first..members).take(STARTED_AT_ONCE);
        others.extend(try_join_all(some.map(|_| node_in(machines.others(), &there))).await?);
    }
    let join = Request::Join { topic };
    stage
        .cost(members, &machines, &machines.args, &join, 1)
        .await
}
