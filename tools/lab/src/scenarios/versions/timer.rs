//! An older node holds the same set as this one, before and after a timer has ended a message.

use std::path::Path;

use anyhow::Context as _;
use kukuri_domain::{TopicName, timer::Timer};
use kukuri_harness::{
    netns::Lan,
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::{Check, Report},
};

use super::{equal, private::admit};
use crate::scenarios::{find_limit, post_limit, up};

pub(super) async fn pass(older: &Path, report: &mut Report) -> anyhow::Result<()> {
    let lan = Lan::new(2)?;
    let profile = |machine| Kukuri::new(machine, &[("network.mode", "lan")]);
    let nodes = lan.machines.iter().map(profile);
    let mut nodes: Vec<Kukuri> = nodes.collect::<anyhow::Result<_>>()?;
    nodes[1].set_program(Some(older));
    up(&mut nodes).await?;
    let topic = fresh_topic();
    let current = nodes[0].client()?;
    let id = current.create_private(topic.clone()).await?.id;
    admit(&nodes[0], &nodes[1], &topic).await?;

    let lasting = nodes[1].post(&topic, "lasting").await?;
    current.set_timer(&topic, Timer::DAY.ms()).await?;
    let timed = nodes[0].post(&topic, "timed").await?;
    current.edit(&topic, timed, "edited").await?;
    current.react(&topic, timed, "+").await?;
    equal(&nodes, id).await?;
    nodes[1].client()?.react(&topic, timed, "+").await?;
    equal(&nodes, id).await.context("before the end")?;

    for node in &mut nodes {
        node.stop().await?;
        node.set_clock("+2d");
    }
    up(&mut nodes).await?;
    nodes[0].meets(&topic, 1, find_limit()).await?;
    equal_fingerprints(&nodes, &topic)
        .await
        .context("the sets differ after the end")?;
    for (node, who) in nodes.iter().zip(["this version", "the older one"]) {
        let posts = node.client()?.posts(&topic, vec![lasting, timed]).await?;
        let is_right = posts.iter().map(|post| post.event.id()).eq([lasting]);
        report.check(Check::new(
            format!("timer: {who} shows only the post without an end"),
            is_right,
        ));
    }
    Ok(())
}

/// Compares the sync sets. The stored rows may differ, because each node erases in its own time.
async fn equal_fingerprints(nodes: &[Kukuri], topic: &TopicName) -> anyhow::Result<()> {
    let look = || async {
        let ours = nodes[0].client()?.topic(topic).await?.fingerprint;
        let theirs = nodes[1].client()?.topic(topic).await?.fingerprint;
        Ok((ours.is_some() && ours == theirs).then_some(()))
    };
    eventually(find_limit() + post_limit(), look).await
}
