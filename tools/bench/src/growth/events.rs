//! One node in a topic with many events, beside another member that has the same.

use std::{fs, sync::Arc};

use kukuri_harness::{
    node::fresh_topic,
    script::{NodeArgs, Request},
    stats::Report,
};

use super::{
    Cost, DATABASE, at_most, record_slopes,
    stage::{CPU, MEMORY, Machines, Stage},
};
use crate::{lan::node_in, posts::Writers, store::fill};

/// Share of a core, in percent.
const CPU_PERCENT_MAX: f64 = 1.0;

/// Resident memory.
const RESIDENT_KB_MAX: f64 = 250_000.0;

pub(super) async fn measure(stage: &Stage, sizes: &[usize]) -> anyhow::Result<Report> {
    let mut report = Report::begin("events of a topic, with another member that has the same");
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

async fn one(stage: &Stage, events: usize) -> anyhow::Result<Cost> {
    let machines = Machines::new().await?;
    let home = tempfile::tempdir()?;
    let others = tempfile::tempdir()?;
    let topic = fresh_topic();
    let database = home.path().join(DATABASE);
    let writers = Arc::new(Writers::new(topic.clone()));
    fill(&database, &writers, &topic, events as u64).await?;
    fs::copy(&database, others.path().join(DATABASE))?;
    let args = |home: &tempfile::TempDir, seed| NodeArgs {
        home: Some(home.path().to_owned()),
        seed,
        ..machines.args.clone()
    };
    let topic = topic.to_string();
    let mut other = node_in(machines.others(), &args(&others, 2)).await?;
    let join = Request::Join { topic };
    other.ask(&join).await?;
    let cost = stage
        .cost(events, &machines, &args(&home, 1), &join, 1)
        .await?;
    other.stop().await?;
    Ok(cost)
}
