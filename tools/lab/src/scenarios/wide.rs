//! Machines that all others reach, with a DHT.

use std::time::Duration;

use futures_util::future::try_join_all;
use kukuri_domain::{EventId, peer::PathKind};
use kukuri_harness::{
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::{Check, Report, millis},
};
use tokio::time::Instant;

use super::{FIND_TARGET, POST_TARGET, all_hear, longest, meet, paths, talk, up};
use crate::net::{Machine, Net};

/// How long the halves are apart at least; QUIC gives a silent connection up after 15 s.
const CUT: Duration = Duration::from_secs(30);

/// When the halves have failed to lose each other.
const CUT_LIMIT: Duration = Duration::from_secs(90);

/// Within this after the healing all have the same.
const HEALED_TARGET: Duration = Duration::from_secs(60);

/// A client uses at most this many DHT nodes of one public address (BEP 42).
const DHT_NODES_PER_ADDRESS: usize = 8;

/// Posts of each node while something is wrong.
const POSTS: usize = 20;

pub(super) fn profiles(net: &Net, machines: &[Machine]) -> anyhow::Result<Vec<Kukuri>> {
    let profile = |machine: &Machine| net.profile(&machine.namespace);
    machines.iter().map(profile).collect()
}

pub(super) async fn internet(dead: usize) -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(dead).await?;
    let machines = net.machines(3)?;
    let mut nodes = profiles(&net, &machines)?;
    let topic = fresh_topic();
    let mut report = Report::begin(format!("three machines, a DHT with {dead} dead nodes"));
    up(&mut nodes).await?;
    let found = meet(&nodes, &topic, 1).await?;
    report.check(longest("each has met somebody", &found, FIND_TARGET));
    let heard = talk(&nodes, &topic).await?;
    report.check(Check::time("a post is with all", heard, POST_TARGET));
    let paths = paths(&nodes, &topic).await?;
    let are_direct = paths.iter().all(|path| *path == PathKind::Direct);
    report.check(Check::new("all paths are direct", are_direct));
    for node in &nodes {
        let known = node.client()?.status().await?.discovery.dht.table_nodes;
        let text = format!("a node uses {known} DHT nodes (more than {DHT_NODES_PER_ADDRESS})");
        report.check(Check::new(text, known > DHT_NODES_PER_ADDRESS));
    }
    Ok(report)
}

/// Each node posts as much as it may; all ids.
async fn post(nodes: &[Kukuri], topic: &kukuri_domain::TopicName) -> anyhow::Result<Vec<EventId>> {
    let posting = nodes.iter().map(async |node| {
        let mut ids = Vec::new();
        for number in 0..POSTS {
            ids.push(node.post(topic, &format!("number {number}")).await?);
        }
        anyhow::Ok(ids)
    });
    Ok(try_join_all(posting).await?.concat())
}

pub(super) async fn partition() -> anyhow::Result<Report> {
    const HALF: usize = 3;
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let machines = net.machines(2 * HALF)?;
    let mut nodes = profiles(&net, &machines)?;
    let topic = fresh_topic();
    let mut report = Report::begin(format!(
        "two halves of {HALF}, apart for at least {} s, each with posts of its own",
        CUT.as_secs()
    ));
    up(&mut nodes).await?;
    meet(&nodes, &topic, 2).await?;
    talk(&nodes, &topic).await?;

    let cut = Instant::now();
    for one in &machines[..HALF] {
        for other in &machines[HALF..] {
            net.cut(one, other)?;
        }
    }
    let (left, right) = nodes.split_at(HALF);
    let mut ids = Vec::new();
    for (half, others) in [(left, right), (right, left)] {
        let others = others.iter().map(|node| Ok(node.client()?.peer_id()));
        let others = others.collect::<anyhow::Result<Vec<_>>>()?;
        let posted = post(half, &topic).await?;
        let heard = all_hear(half, &topic, &posted).await?;
        report.remark(format!("a half has its own posts after {}", millis(heard)));
        ids.extend(posted);
        for node in half {
            let client = node.client()?;
            let is_apart = || async {
                let peers = client.peers(&topic).await?;
                let is_apart = peers.iter().all(|peer| !others.contains(&peer.id));
                Ok((is_apart && cut.elapsed() >= CUT).then_some(()))
            };
            eventually(CUT_LIMIT, is_apart).await?;
        }
    }
    let apart = !left[0].holds(&topic, &ids).await? && !right[0].holds(&topic, &ids).await?;
    report.check(Check::new("nothing crossed the cut", apart));

    net.heal()?;
    let healed = all_hear(&nodes, &topic, &ids).await?;
    report.check(Check::time(
        "healed, all have the same",
        healed,
        HEALED_TARGET,
    ));
    Ok(report)
}

pub(super) async fn restart() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let dht = net.start_dht(0).await?;
    let machines = net.machines(4)?;
    let mut nodes = profiles(&net, &machines)?;
    let topic = fresh_topic();
    let mut report = Report::begin("four nodes and the DHT are killed and started again");
    up(&mut nodes).await?;
    meet(&nodes, &topic, 1).await?;
    let ids = post(&nodes, &topic).await?;
    all_hear(&nodes, &topic, &ids).await?;

    nodes.iter_mut().for_each(Kukuri::kill);
    drop(dht);
    let _dht = net.start_dht(0).await?;
    up(&mut nodes).await?;
    // The topic is joined by itself: people join once.
    let meeting = nodes.iter().map(|node| async {
        let peers = node.meets(&topic, 1, super::find_limit()).await?;
        let first = peers.iter().map(|peer| peer.found_after_ms).min();
        anyhow::Ok(Duration::from_millis(first.unwrap_or(u64::MAX)))
    });
    let found = try_join_all(meeting).await?;
    report.check(longest("each has met somebody again", &found, FIND_TARGET));
    for node in &nodes {
        let is_there = node.holds(&topic, &ids).await?;
        report.check(Check::new("a node kept all posts", is_there));
    }
    let heard = talk(&nodes, &topic).await?;
    report.check(Check::time("a new post is with all", heard, POST_TARGET));
    Ok(report)
}
