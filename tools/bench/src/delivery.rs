//! How fast a post reaches another node.

use std::time::{Duration, Instant};

use kukuri_application::views::TopicEvent;
use kukuri_domain::EventId;
use kukuri_harness::{
    node::{NodeOptions, TestNode, fresh_topic, shutdown_all},
    stats::{Check, Report, Trials},
};
use kukuri_infra_iroh::testnet::PrivateDht;
use tokio::{sync::mpsc, task::JoinSet, time::timeout};

use crate::{DHT_NODES, LIMIT};

/// Size of the text of a post, in bytes.
const POST_BYTES: usize = 300;

/// Pause between two posts of `publish`: people do not type faster.
const PAUSE: Duration = Duration::from_millis(10);

/// Arrivals that wait to be recorded.
const ARRIVALS_CAPACITY: usize = 1_024;

pub(crate) async fn publish(trials: usize) -> anyhow::Result<Report> {
    let mut report = Report::begin(format!(
        "a post of {POST_BYTES} bytes: from the call to the receiver's event after its commit"
    ));
    let dht = PrivateDht::start(DHT_NODES, None).await?;
    let writer = start(&dht).await?;
    let reader = start(&dht).await?;
    let topic = fresh_topic();
    writer.join(&topic).await?;
    reader.join_and_meet(&topic, LIMIT).await?;
    writer.wait_for_neighbours(&topic, 1, LIMIT).await?;
    let (sender, mut arrivals) = mpsc::channel(ARRIVALS_CAPACITY);
    let mut tasks = JoinSet::new();
    tasks.spawn(record_arrivals(
        reader.client().subscribe(&topic).await?,
        sender,
    ));
    let text = "x".repeat(POST_BYTES);
    let mut stored = Trials::default();
    let mut delivered = Trials::default();
    for number in 0..trials {
        let called = Instant::now();
        let posted = writer.post(&topic, &text).await?;
        stored.push(Ok(called.elapsed()));
        let arrived = async {
            loop {
                let arrival = arrivals.recv().await?;
                if arrival.id == posted.event.id() {
                    return Some(arrival.at);
                }
            }
        };
        delivered.push(match timeout(LIMIT, arrived).await {
            Ok(Some(at)) => Ok(at.duration_since(called)),
            _ => Err(format!("post {number} did not arrive")),
        });
        tokio::time::sleep(PAUSE).await;
    }
    report.trials("committed here (the call returns)", &stored);
    report.trials("delivered", &delivered);
    report.check(Check::failures(&delivered, 0));
    report.check(Check::percentile(&delivered, 50, Duration::from_millis(5)));
    report.check(Check::percentile(&delivered, 99, Duration::from_millis(20)));
    shutdown_all([writer, reader]).await?;
    Ok(report)
}

struct Arrival {
    id: EventId,
    at: Instant,
}

async fn record_arrivals(mut events: kukuri_node::TopicEvents, arrivals: mpsc::Sender<Arrival>) {
    while let Some(event) = events.next().await {
        if let TopicEvent::Post { post, .. } = event {
            let arrival = Arrival {
                id: post.event.id(),
                at: Instant::now(),
            };
            if arrivals.send(arrival).await.is_err() {
                return;
            }
        }
    }
}

async fn start(dht: &PrivateDht) -> anyhow::Result<TestNode> {
    TestNode::start(NodeOptions::on(dht)).await
}
