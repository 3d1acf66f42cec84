//! A node in ten topics among real libtorrent nodes that keep their ban and their upload limit.
//!
//! The DHT is small, so every lookup reaches the same few nodes.

use std::{net::Ipv4Addr, time::Duration};

use kukuri_application::testing::deadline;
use kukuri_harness::{
    node::fresh_topic,
    script::unix_ms,
    stats::{Check, Report},
};
use serde_json::json;
use tokio::time::sleep;

use super::{Searches, join_topics};
use crate::{net::Net, seconds};

const TOPICS: usize = 10;

/// How long the node is alone: three of libtorrent's windows for counting packets.
const ALONE: Duration = Duration::from_secs(30);

pub(crate) async fn limits() -> anyhow::Result<Report> {
    let mut report = Report::begin(format!("alone in {TOPICS} topics among libtorrent nodes"));
    let mut net = Net::new()?;
    let mut dht = net.start_dht_with_default_limits().await?;
    let machines = net.machines(2)?;
    let mut node = net.profile(&machines[0].namespace)?;
    let topics: Vec<_> = (0..TOPICS).map(|_| fresh_topic()).collect();
    node.up().await?;
    join_topics(&node, &topics).await?;
    sleep(ALONE).await;
    let alone_until_ms = unix_ms();

    let mut newcomer = net.profile(&machines[1].namespace)?;
    let topic = &topics[TOPICS - 1];
    newcomer.up().await?;
    newcomer.join(topic).await?;
    report.check(match newcomer.meets(topic, 1, deadline()).await {
        Ok(peers) => {
            let took = seconds(Duration::from_millis(peers[0].found_after_ms));
            Check::new(format!("a newcomer finds it after {took}"), true)
        }
        Err(error) => Check::new(format!("a newcomer does not find it: {error:#}"), false),
    });

    let banned: Vec<Ipv4Addr> = serde_json::from_value(dht.ask(&json!({"do": "bans"})).await?)?;
    for (machine, who) in machines.iter().zip(["the node", "the newcomer"]) {
        let bans = banned.iter().filter(|ip| **ip == machine.address).count();
        report.check(Check::new(
            format!("{bans} bans of {who} (none)"),
            bans == 0,
        ));
    }
    report.check(Searches::of(&node, &topics, alone_until_ms).await?.check());
    Ok(report)
}
