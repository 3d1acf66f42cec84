//! The simulator beside real nodes: what it says of a large swarm is worth as much as it is like a
//! swarm of a size that one process can hold.

use std::time::{Duration, Instant};

use kukuri_application::testing::deadline;
use kukuri_domain::TopicName;
use kukuri_harness::{
    node::{NodeOptions, TestNode, eventually, fresh_topic, shutdown_all},
    usage::cpu_seconds,
};
use kukuri_infra_iroh::meters::{Count, GossipMeter};
use kukuri_sim::{Plan, World};
use tokio::time::sleep;

const NODES: usize = 50;
const POSTS: usize = 100;

/// The nodes rest if they use less than this share of a core for this time.
const RESTING_CORES: f64 = 0.6;
const SAMPLE: Duration = Duration::from_millis(100);

/// Runs of the simulator of which the mean is taken.
const RUNS: u64 = 5;

/// What a post takes to half of the nodes when nothing else runs on the machine, many times over.
const IDLE_P50_MS: f64 = 200.0;

/// Days with real nodes that are waited for a quiet one.
const ATTEMPTS: usize = 5;

/// What one side of the comparison saw.
#[derive(Debug, Clone, Copy)]
struct Seen {
    /// Others that a message passed on its way.
    hops: f64,
    /// Messages with content that a node got for each that it did not have.
    copies: f64,
    p50_ms: f64,
    p99_ms: f64,
    /// From one post to the next.
    pause: Duration,
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs the machine for itself: cargo xtask test sim-fidelity"]
async fn alone_the_simulator_is_like_fifty_real_nodes() -> anyhow::Result<()> {
    let real = real_on_an_idle_machine().await?;
    let runs: Vec<_> = (1..=RUNS).map(|seed| simulated(seed, real.pause)).collect();
    let mean = |of: fn(&Seen) -> f64| runs.iter().map(of).sum::<f64>() / runs.len() as f64;
    let simulated = Seen {
        hops: mean(|seen| seen.hops),
        copies: mean(|seen| seen.copies),
        p50_ms: mean(|seen| seen.p50_ms),
        p99_ms: mean(|seen| seen.p99_ms),
        pause: real.pause,
    };
    // Times are only told: those of real nodes are the machine's.
    println!("real      {real:?}\nsimulated {simulated:?}");
    for (what, real, simulated) in [
        ("hops", real.hops, simulated.hops),
        ("copies", real.copies, simulated.copies),
    ] {
        let ratio = simulated / real;
        assert!(
            (0.75..=1.25).contains(&ratio),
            "{what}: {simulated:.2} simulated, {real:.2} real"
        );
    }
    Ok(())
}

fn simulated(seed: u64, pause: Duration) -> Seen {
    let plan = Plan::calm(seed, NODES, POSTS, pause.as_micros() as u64);
    let outcome = World::new(plan, None).run();
    let report = outcome.unwrap_or_else(|broken| panic!("{broken}"));
    assert_eq!(report.posts, POSTS);
    Seen {
        hops: report.mean_hops(),
        copies: 1.0 + report.redundancy(),
        p50_ms: percentile(report.delays_us.iter().copied(), 50),
        p99_ms: percentile(report.delays_us.iter().copied(), 99),
        pause,
    }
}

fn percentile(us: impl Iterator<Item = u64>, percent: usize) -> f64 {
    let mut us: Vec<_> = us.collect();
    us.sort_unstable();
    us.get(us.len().saturating_sub(1) * percent / 100)
        .map_or(f64::NAN, |us| *us as f64 / 1e3)
}

/// On a busy machine real nodes take long, and gossip then sends copies that it would not. So the
/// day is repeated until it was a quiet one.
async fn real_on_an_idle_machine() -> anyhow::Result<Seen> {
    for _ in 0..ATTEMPTS {
        let seen = real().await?;
        if seen.p50_ms < IDLE_P50_MS {
            return Ok(seen);
        }
        println!("too busy: {seen:?}");
    }
    anyhow::bail!("something else keeps this machine busy")
}

/// The same day in real nodes: each joins 20 ms after the last, through the first.
async fn real() -> anyhow::Result<Seen> {
    let topic = fresh_topic();
    let hub = TestNode::start(NodeOptions::default()).await?;
    hub.join(&topic).await?;
    let through_hub = NodeOptions::with_manual(vec![hub.spec().await]);
    let mut nodes = vec![hub];
    for _ in 1..NODES {
        let node = TestNode::start(through_hub.clone()).await?;
        node.join(&topic).await?;
        nodes.push(node);
    }
    for node in &nodes {
        node.wait_for_neighbours(&topic, 2, deadline()).await?;
    }

    until_at_rest().await?;

    // From here on it is counted what gossip brings.
    let before = Gossiped::by(&nodes);
    let pause = post_all(&nodes, &topic).await?;
    let mut delays_us = Vec::new();
    for node in &nodes {
        eventually(deadline(), || async {
            let held = node.ids(&topic).await?.len();
            Ok((held == POSTS).then_some(()))
        })
        .await?;
        for post in node.posts(&topic).await? {
            let written_at = post.event.order().at();
            let us = post.received_at.0.saturating_sub(written_at.0) * 1_000;
            if post.event.author() != node.client().author() {
                delays_us.push(us);
            }
        }
    }
    let after = Gossiped::by(&nodes);
    let delivered = (after.delivered - before.delivered) as f64;
    let seen = Seen {
        hops: (after.hops - before.hops) as f64 / delivered,
        copies: (after.copies - before.copies) as f64 / delivered,
        p50_ms: percentile(delays_us.iter().copied(), 50),
        p99_ms: percentile(delays_us.iter().copied(), 99),
        pause,
    };
    shutdown_all(nodes).await?;
    Ok(seen)
}

/// The messages to the whole topic that all nodes have received so far.
struct Gossiped {
    delivered: u64,
    hops: u64,
    /// With those that came again.
    copies: u64,
}

impl Gossiped {
    fn by(nodes: &[TestNode]) -> Self {
        let sum = |count: fn(&GossipMeter) -> &Count| -> u64 {
            let meters = nodes.iter().map(|node| node.network.gossip_meter());
            meters.map(|meter| count(meter).read()).sum()
        };
        Self {
            delivered: sum(|meter| &meter.delivered),
            hops: sum(|meter| &meter.hops),
            copies: sum(|meter| &meter.msgs_data_recv) - sum(|meter| &meter.delivered_near),
        }
    }
}

/// Posts in turn. Simulated nodes need no processor, so each post waits until the real ones are done
/// with the last. Returns the mean time from one post to the next.
async fn post_all(nodes: &[TestNode], topic: &TopicName) -> anyhow::Result<Duration> {
    let started = Instant::now();
    for number in 0..POSTS {
        let client = nodes[number % nodes.len()].client();
        client.post(topic, &format!("post {number}")).await?;
        until_at_rest().await?;
    }
    Ok(started.elapsed() / POSTS as u32)
}

/// Waits until this process leaves the processor mostly unused.
async fn until_at_rest() -> anyhow::Result<()> {
    let is_at_rest = || async {
        let before = cpu_seconds(std::process::id())?;
        sleep(SAMPLE).await;
        let used = cpu_seconds(std::process::id())? - before;
        Ok((used < SAMPLE.as_secs_f64() * RESTING_CORES).then_some(()))
    };
    eventually(deadline(), is_at_rest).await
}
