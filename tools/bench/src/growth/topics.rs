//! One node in many topics, another member in each of them, beside the stock driver in one.

use std::{path::Path, sync::Arc};

use futures_util::future::try_join_all;
use kukuri_application::ports::{Clock as _, EventStore as _, JoinedTopic, TopicBook as _};
use kukuri_domain::{TopicKeys, TopicName};
use kukuri_harness::{
    node::fresh_topic,
    script::{NodeArgs, Request},
    stats::{Check, Report},
};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_node::platform::SystemClock;
use tempfile::TempDir;

use super::{
    Cost, DATABASE, at_most, per_one, record_slopes, short,
    stage::{CPU, MEMORY, Machines, NEIGHBOURS_WAIT_MAX, SOCKETS, Stage, THREADS, TRAFFIC},
    stock,
};
use crate::lan::node_in;

/// Threads that read the database at times, however many topics there are.
const READERS: f64 = 4.0;

/// Topics for which there are targets.
const TOPICS: usize = 1_000;

/// Share of a core, in percent.
const CPU_PERCENT_MAX: f64 = 3.0;

/// Resident memory.
const RESIDENT_KB_MAX: f64 = 200_000.0;

/// How much less traffic a topic makes than the stock driver.
const TIMES_LESS: f64 = 10.0;

pub(super) async fn measure(stage: &Stage, sizes: &[usize]) -> anyhow::Result<Report> {
    let mut report = Report::begin("topics of a node, each with another member, mDNS and DHT on");
    let mut costs = Vec::new();
    for size in sizes {
        costs.push(one(stage, *size).await?);
    }
    record_slopes(&mut report, &costs);
    if let [first, .., last] = costs.as_slice() {
        report.check(at_most(last, SOCKETS, first.of(SOCKETS)));
        report.check(at_most(last, THREADS, first.of(THREADS) + READERS));
        let each = per_one(first, last, TRAFFIC);
        let stock = stock::traffic(stage).await?;
        report.check(Check::new(
            format!(
                "one more topic: {} bytes/s, the stock driver alone in one: {} (target: {TIMES_LESS} \
                 times less)",
                short(each),
                short(stock)
            ),
            each * TIMES_LESS <= stock,
        ));
    }
    if let Some(cost) = costs.iter().find(|cost| cost.size == TOPICS) {
        report.check(at_most(cost, CPU, CPU_PERCENT_MAX));
        report.check(at_most(cost, MEMORY, RESIDENT_KB_MAX));
    }
    Ok(report)
}

async fn one(stage: &Stage, topics: usize) -> anyhow::Result<Cost> {
    let machines = Machines::new().await?;
    let home = tempfile::tempdir()?;
    let others = tempfile::tempdir()?;
    let prefix = fresh_topic();
    let names = (0..topics).map(|number| format!("{prefix}-{number}").parse());
    let names: Vec<TopicName> = names.collect::<Result<_, _>>()?;
    let args = async |home: &TempDir, seed| {
        join(home.path(), &names).await?;
        anyhow::Ok(NodeArgs {
            home: Some(home.path().to_owned()),
            seed,
            ..machines.args.clone()
        })
    };
    let mut other = node_in(machines.others(), &args(&others, 2).await?).await?;
    other
        .ask_within(NEIGHBOURS_WAIT_MAX, &Request::JoinNoted)
        .await?;
    let args = args(&home, 1).await?;
    let cost = stage
        .cost(topics, &machines, &args, &Request::JoinNoted, topics)
        .await?;
    other.stop().await?;
    Ok(cost)
}

/// A profile that was in these topics: a node joins them again without anybody looking at them.
async fn join(home: &Path, names: &[TopicName]) -> anyhow::Result<()> {
    let clock = Arc::new(SystemClock::start());
    let path = home.join(DATABASE);
    let database = Database::open(&path, OpenOptions::default(), clock.clone()).await?;
    let joined = names.iter().map(|name| {
        let keys = TopicKeys::public(name.clone());
        database.join(JoinedTopic {
            id: keys.id,
            name: keys.name,
            visibility: keys.visibility,
            epoch: keys.epoch,
            joined_at: clock.now().unix,
        })
    });
    // Each waits for the disk, and all wait for it together.
    try_join_all(joined).await?;
    Ok(database.close().await?)
}
