//! What a member of a large swarm sends and does, by the simulator.

use std::time::Instant;

use anyhow::anyhow;
use kukuri_harness::stats::Report;
use kukuri_sim::{Plan, World};

use super::{Cost, at_most, record_slopes};

/// Posts of a run, and the time between two of them.
const POSTS: usize = 100;
const EVERY_US: u64 = 200_000;

const COPIES: &str = "copies of a post";
const DIALS: &str = "dials";

/// Copies of a post that a member gets, whatever the size of the swarm.
const COPIES_MAX: f64 = 2.0;

pub(super) async fn measure(sizes: &[usize]) -> anyhow::Result<Report> {
    let mut report = Report::begin(format!(
        "members of a topic in the simulator, {POSTS} posts; figures of each member"
    ));
    let mut costs = Vec::new();
    for size in sizes {
        let size = *size;
        costs.push(tokio::task::spawn_blocking(move || one(size)).await??);
    }
    record_slopes(&mut report, &costs);
    if let Some(last) = costs.last() {
        report.check(at_most(last, COPIES, COPIES_MAX));
    }
    Ok(report)
}

fn one(nodes: usize) -> anyhow::Result<Cost> {
    let started = Instant::now();
    let plan = Plan::calm(1, nodes, POSTS, EVERY_US);
    let ran = World::new(plan, None).run();
    let ran = ran.map_err(|broken| anyhow!("{broken}"))?;
    let each = |all: u64| all as f64 / nodes as f64;
    let cost = Cost {
        size: nodes,
        figures: vec![
            (COPIES, ran.redundancy() + 1.0),
            ("hops of a post", ran.mean_hops()),
            (DIALS, each(ran.dials)),
            ("exchanges over streams", each(ran.calls.values().sum())),
            (
                "ms to simulate it",
                each(started.elapsed().as_millis() as u64),
            ),
        ],
    };
    eprintln!("{cost}");
    Ok(cost)
}
