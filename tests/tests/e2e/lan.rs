//! Machines on one switch, each a network namespace.

use std::time::Duration;

use kukuri_application::testing::deadline;
use kukuri_harness::{
    netns::{self, Lan},
    node::fresh_topic,
    script::{NodeArgs, Process, Request},
};
use serde_json::Value;

use crate::{
    half_deadline,
    machines::{dht, node},
};

fn is_joined(line: &Value) -> bool {
    line["type"] == "peer_joined"
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_member_is_found_by_mdns_alone() -> anyhow::Result<()> {
    let lan = Lan::new(2)?;
    let topic = fresh_topic().as_str().to_owned();
    let args = NodeArgs {
        mdns: true,
        // Nobody answers there: the DHT is broken and must not be missed.
        dht: vec!["10.77.0.2:9".to_owned()],
        ..NodeArgs::in_topic(&topic)
    };
    let mut first = node(&lan.machines[0], &args).await?;
    let mut second = node(&lan.machines[1], &args).await?;

    let (one, other) = tokio::join!(
        first.wait_for(deadline(), is_joined),
        second.wait_for(deadline(), is_joined)
    );

    assert_eq!(one?["peer"], second.peer());
    assert_eq!(other?["peer"], first.peer());
    let peers = second
        .ask(&Request::Peers {
            topic: topic.clone(),
        })
        .await?;
    let found_by = peers[0]["found_by"].as_str().unwrap_or_default().to_owned();
    assert!(["mdns", "inbound"].contains(&found_by.as_str()), "{peers}");
    let story = second.story(&topic).await?;
    let dht = story
        .lines()
        .find(|line| line.trim_start().starts_with("Dht:"))
        .unwrap_or_default();
    assert!(
        dht.contains("not reachable") || dht.contains("no answer") || dht.contains("asking since"),
        "{story}"
    );

    let post = Request::Post {
        topic: topic.clone(),
        text: "over the switch".to_owned(),
    };
    let posted = first.ask(&post).await?;
    second
        .wait_for(deadline(), |line| {
            line["type"] == "post" && line["id"] == posted["id"]
        })
        .await?;
    first.stop().await?;
    second.stop().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_node_whose_clock_is_a_day_off_is_told_to_check_it() -> anyhow::Result<()> {
    let lan = Lan::new(2)?;
    let topic = fresh_topic().as_str().to_owned();
    let args = NodeArgs {
        mdns: true,
        ..NodeArgs::in_topic(&topic)
    };
    let mut right = node(&lan.machines[0], &args).await?;
    let program = env!("CARGO_BIN_EXE_node");
    let machine = Some(&lan.machines[1]);
    let mut wrong = Process::start_with_clock(machine, "+1d", program, &args.to_words()).await?;

    let is_told = |story: &Value| {
        let told = "Mdns: listening; nodes of kukuri are here, none in this topic";
        story.as_str().is_some_and(|story| story.contains(told))
    };
    let explain = Request::Explain { topic };
    right.ask_until(deadline(), &explain, is_told).await?;
    wrong.ask_until(deadline(), &explain, is_told).await?;
    right.stop().await?;
    wrong.stop().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_two_nodes_on_one_machine_find_each_other_by_mdns() -> anyhow::Result<()> {
    let machine = netns::Namespace::new("one")?;
    machine.add_lan_of_one(std::net::Ipv4Addr::new(10, 76, 0, 1))?;
    let topic = fresh_topic().as_str().to_owned();
    let args = NodeArgs {
        mdns: true,
        ..NodeArgs::in_topic(&topic)
    };
    let mut first = node(&machine, &args).await?;
    let mut second = node(&machine, &args).await?;
    first.wait_for(deadline(), is_joined).await?;
    second.wait_for(deadline(), is_joined).await?;
    first.stop().await?;
    second.stop().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_node_without_a_network_joins_once_it_has_one() -> anyhow::Result<()> {
    let lan = Lan::new(2)?;
    let host = lan.address(0);
    let _dht = dht(&lan, 0).await?;
    lan.machines[0].set_hosts(&[(host, "bootstrap.lab")])?;
    lan.disconnect(1)?;
    let topic = fresh_topic().as_str().to_owned();
    let args = NodeArgs {
        dht: vec!["bootstrap.lab:6881".to_owned()],
        ..NodeArgs::in_topic(&topic)
    };
    let member = node(&lan.machines[0], &args).await?;
    let mut late = node(&lan.machines[1], &args).await?;
    // Long enough for pauses between attempts to have grown.
    let alone = late.wait_for(Duration::from_secs(8), is_joined).await;
    assert!(alone.is_err(), "there was no network: {alone:?}");

    lan.connect(1)?;
    lan.machines[1].set_hosts(&[(host, "bootstrap.lab")])?;

    if let Err(error) = late.wait_for(half_deadline(), is_joined).await {
        return Err(error.context(late.story(&topic).await?));
    }
    late.stop().await?;
    member.stop().await
}
