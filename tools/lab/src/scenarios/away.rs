//! A newcomer comes while the inviter is away, with a ticket that names no other device.

use anyhow::ensure;
use futures_util::future::try_join_all;
use kukuri_domain::{TopicName, UnixMs, roster::Ticket};
use kukuri_harness::{
    netns::Lan,
    node::fresh_topic,
    program::Kukuri,
    stats::{Check, Report},
};

use super::{FIND_TARGET, find_limit, talk, tickets::enter, up, wide::profiles};
use crate::net::Net;

const WEEK_MS: u64 = 7 * 24 * 60 * 60_000;

pub(super) async fn in_the_dht() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let machines = net.machines(3)?;
    let mut nodes = profiles(&net, &machines)?;
    let mut report = Report::begin("an inviter, a member and a newcomer, with a DHT");
    let_in_by_a_member(&mut nodes, &mut report).await?;
    Ok(report)
}

pub(super) async fn on_a_lan() -> anyhow::Result<Report> {
    let lan = Lan::new(3)?;
    let profile = |machine| Kukuri::new(machine, &[("network.mode", "lan")]);
    let nodes: anyhow::Result<Vec<Kukuri>> = lan.machines.iter().map(profile).collect();
    let mut nodes = nodes?;
    let mut report = Report::begin("an inviter, a member and a newcomer on a switch");
    let topic = let_in_by_a_member(&mut nodes, &mut report).await?;

    // The inviter starts first, and does not know that the invite was used.
    try_join_all(nodes[1..].iter_mut().map(Kukuri::stop)).await?;
    nodes.iter_mut().for_each(|node| node.set_clock("+9d"));
    nodes[0].up().await?;
    up(&mut nodes[1..]).await?;
    try_join_all(nodes.iter().map(|node| node.meets(&topic, 2, find_limit()))).await?;
    talk(&nodes, &topic).await?;
    let members = nodes[0].client()?.members(&topic).await?.members;
    let what = "nine days later the inviter has both as members";
    report.check(Check::new(what, members.len() == 3));
    Ok(report)
}

/// The first node invites and stops. The second lets the third in.
async fn let_in_by_a_member(
    nodes: &mut [Kukuri],
    report: &mut Report,
) -> anyhow::Result<TopicName> {
    up(nodes).await?;
    let topic = fresh_topic();
    let inviter = nodes[0].client()?;
    inviter.create_private(topic.clone()).await?;
    let until = Some(UnixMs(inviter.now().0 + WEEK_MS));
    let ticket = inviter.invite(&topic, false, until).await?.ticket;
    let named = Ticket::parse(&ticket, false)?.peers;
    ensure!(named.len() == 1, "the ticket names {named:?}");
    enter(&nodes[1], &topic, &ticket).await?;
    nodes[0].stop().await?;

    let entered = enter(&nodes[2], &topic, &ticket).await?;
    report.check(Check::time("the newcomer is in", entered, 3 * FIND_TARGET));
    talk(&nodes[1..], &topic).await?;
    Ok(topic)
}
