//! A burst of values among many real nodes in one process, until the last of them has stored it.

use std::time::{Duration, Instant};

use anyhow::ensure;
use kukuri_application::views::Standing;
use kukuri_domain::TopicName;
use kukuri_harness::{
    node::{NodeOptions, TestNode, eventually, fresh_topic, shutdown_all},
    stats::{Check, Report, Trials},
};

use crate::{
    crowd::{LIMIT, crowd, greet},
    entries::fill,
};

const TARGET: Duration = Duration::from_secs(10);

pub(crate) async fn measure(trials: usize, nodes: usize, values: usize) -> anyhow::Result<Report> {
    let mut report = Report::begin(format!(
        "one of {nodes} nodes writes {values} values: until the last has stored them"
    ));
    for (kind, is_private) in [("a public topic", false), ("a private topic", true)] {
        let mut took = Trials::default();
        for _ in 0..trials {
            let topic = fresh_topic();
            let members = if is_private {
                private_crowd(nodes, &topic).await?
            } else {
                crowd(nodes, &topic).await?
            };
            took.push(Ok(spread(&members, &topic, values).await?));
            shutdown_all(members).await?;
        }
        report.trials(kind, &took);
        report.check(Check::percentile(&took, 100, TARGET));
    }
    Ok(report)
}

/// Starts nodes that the first one lets into a new private topic.
async fn private_crowd(nodes: usize, topic: &TopicName) -> anyhow::Result<Vec<TestNode>> {
    let owner = TestNode::start(NodeOptions::default()).await?;
    owner.client().create_private(topic.clone()).await?;
    let through_owner = NodeOptions::with_manual(vec![owner.spec().await]);
    let mut all = vec![owner];
    for _ in 1..nodes {
        let ticket = all[0].client().invite(topic, true, None).await?.ticket;
        let node = TestNode::start(through_owner.clone()).await?;
        node.client().accept(&ticket).await?;
        let is_in = || async {
            let standing = node.client().topic(topic).await?.standing;
            Ok((standing == Some(Standing::In)).then_some(()))
        };
        eventually(LIMIT, is_in).await?;
        all.push(node);
    }
    Ok(all)
}

async fn spread(nodes: &[TestNode], topic: &TopicName, values: usize) -> anyhow::Result<Duration> {
    greet(nodes, topic).await?;
    let mut stored_before = Vec::new();
    for node in nodes {
        stored_before.push(node.counters(topic).await?.stored);
    }
    let started = Instant::now();
    fill(nodes[0].client(), topic, values).await?;
    for (node, before) in nodes.iter().zip(stored_before) {
        let has_all = || async {
            let stored = node.counters(topic).await?.stored - before;
            Ok((stored >= values as u64).then_some(()))
        };
        eventually(LIMIT, has_all).await?;
    }
    let took = started.elapsed();
    let expected = nodes[0].entries_state(topic).await?;
    for node in nodes {
        ensure!(node.entries_state(topic).await? == expected, "they differ");
    }
    Ok(took)
}
