//! Private topics between nodes: a newcomer finds the members by each way alone, and members who were
//! apart come together again.

use std::{net::UdpSocket, time::Duration};

use kukuri_application::{
    testing::deadline,
    views::{LogWhat, Role},
};
use kukuri_domain::TopicName;
use kukuri_harness::{
    netns::{Internet, Lan, Namespace},
    node::{NodeOptions, Profile, TestNode, dht_config, eventually, shutdown_all},
    script::{NodeArgs, Process},
    tickets::{Says, enter, hears, post},
};
use kukuri_infra_iroh::testnet::PrivateDht;

use crate::entries::dht;

const TOPIC: &str = "family";

async fn node(machine: &Namespace, args: &NodeArgs) -> anyhow::Result<Process> {
    Process::start(Some(machine), env!("CARGO_BIN_EXE_node"), &args.to_words()).await
}

/// The second machine comes by a ticket of the first one, and both hear each other.
async fn they_meet(machines: [&Namespace; 2], args: NodeArgs, ticket: Says) -> anyhow::Result<()> {
    let args = NodeArgs {
        everywhere: true,
        ..args
    };
    let mut founder = node(machines[0], &args).await?;
    let mut newcomer = node(machines[1], &args).await?;
    enter(&mut founder, &mut newcomer, TOPIC, ticket, deadline()).await?;
    let thanks = post(&mut newcomer, TOPIC, "thank you").await?;
    hears(&mut founder, &thanks, deadline()).await?;
    founder.stop().await?;
    newcomer.stop().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_ticket_leads_to_the_members_by_its_addresses_alone() -> anyhow::Result<()> {
    let Internet { lans, .. } = &Internet::new([1, 1])?;
    let machines = [&lans[0].machines[0], &lans[1].machines[0]];
    they_meet(machines, NodeArgs::default(), Says::Where).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_ticket_leads_to_the_members_on_a_lan_alone() -> anyhow::Result<()> {
    let lan = Lan::new(2)?;
    let args = NodeArgs {
        mdns: true,
        ..NodeArgs::default()
    };
    they_meet([&lan.machines[0], &lan.machines[1]], args, Says::Who).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_ticket_leads_to_the_members_by_the_dht_alone() -> anyhow::Result<()> {
    let Internet { lans, .. } = &Internet::new([1, 2])?;
    let (_dht, bootstrap) = dht(&lans[1], 1).await?;
    let args = NodeArgs {
        dht: bootstrap,
        ..NodeArgs::default()
    };
    let machines = [&lans[0].machines[0], &lans[1].machines[0]];
    they_meet(machines, args, Says::Who).await
}

/// A node that came by a ticket and has all that the members hold.
async fn member(dht: &PrivateDht, ticket: &str) -> anyhow::Result<TestNode> {
    member_at(NodeOptions::on(dht), ticket).await
}

/// The same with a node of these options.
pub(crate) async fn member_at(options: NodeOptions, ticket: &str) -> anyhow::Result<TestNode> {
    let node = TestNode::start(options).await?;
    let topic = node.client().accept(ticket).await?.name;
    let is_complete = || async {
        let view = node.client().topic(&topic).await?;
        Ok((view.complete_with > Some(0)).then_some(()))
    };
    eventually(deadline(), is_complete).await?;
    Ok(node)
}

/// Epochs that pass while somebody is away.
const EPOCHS: usize = 50;

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_who_comes_back_after_many_epochs_goes_on() -> anyhow::Result<()> {
    let dht = PrivateDht::start(8, None).await?;
    let topic: TopicName = TOPIC.parse()?;
    let owners = Profile::new()?;
    let start = async |profile: &Profile| {
        let options = NodeOptions {
            profile: Some(profile.clone()),
            ..NodeOptions::on(&dht)
        };
        TestNode::start(options).await
    };
    let owner = start(&owners).await?;
    owner.client().create_private(topic.clone()).await?;
    let ticket = owner.client().invite(&topic, false, None).await?.ticket;
    let away = Profile::new()?;
    let member = start(&away).await?;
    member.client().accept(&ticket).await?;
    let is_complete = || async {
        let view = member.client().topic(&topic).await?;
        Ok((view.complete_with > Some(0)).then_some(()))
    };
    eventually(deadline(), is_complete).await?;
    member.shutdown().await?;

    for _ in 0..EPOCHS {
        owner.client().rotate(&topic).await?;
    }
    owner.client().post(&topic, "while you were away").await?;
    // The one member who is online has another address.
    owner.shutdown().await?;
    let owner = start(&owners).await?;
    owner.client().join(&topic).await?;
    let back = start(&away).await?;
    back.client().join(&topic).await?;
    let has_all = || async {
        let view = back.client().topic(&topic).await?;
        Ok((view.posts == 1).then_some(()))
    };
    eventually(deadline(), has_all).await?;
    back.client().post(&topic, "I am back").await?;
    let hears = || async {
        let view = owner.client().topic(&topic).await?;
        Ok((view.posts == 2).then_some(()))
    };
    eventually(deadline(), hears).await?;
    shutdown_all([owner, back]).await
}

/// Two halves that share a DHT find each other within two rendezvous ticks.
const TWO_TICKS: Duration = Duration::from_secs(120);

/// Starts two members. They know each other's address, and find others through the DHT at `bootstrap`.
async fn half(
    profiles: &[Profile],
    topic: &TopicName,
    bootstrap: &str,
) -> anyhow::Result<[TestNode; 2]> {
    let start = async |profile: &Profile, manual| {
        let options = NodeOptions {
            profile: Some(profile.clone()),
            dht: Some(dht_config(&[bootstrap.to_owned()])),
            manual,
            ..NodeOptions::default()
        };
        let node = TestNode::start(options).await?;
        node.join(topic).await?;
        anyhow::Ok(node)
    };
    let first = start(&profiles[0], Vec::new()).await?;
    let second = start(&profiles[1], vec![first.spec().await]).await?;
    second.wait_for_neighbours(topic, 1, deadline()).await?;
    Ok([first, second])
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_halves_that_each_removed_somebody_become_one_topic() -> anyhow::Result<()> {
    let topic: TopicName = TOPIC.parse()?;
    let first_dht = PrivateDht::start(8, None).await?;
    let owner = TestNode::start(NodeOptions::on(&first_dht)).await?;
    let client = owner.client().clone();
    client.create_private(topic.clone()).await?;
    let ticket = client.invite(&topic, false, None).await?.ticket;
    let mut nodes = vec![owner];
    for _ in 1..6 {
        nodes.push(member(&first_dht, &ticket).await?);
    }
    // Of the owner's half, of the admin's half, and those whom they remove.
    let admin = nodes[2].client().author();
    let removed = [nodes[4].client().author(), nodes[5].client().author()];
    client.name_admin(&topic, admin).await?;
    for node in &nodes[..4] {
        let knows_all = || async {
            let members = node.client().members(&topic).await?.members;
            let has_admin = members.iter().any(|member| member.role == Role::Admin);
            Ok((members.len() == 6 && has_admin).then_some(()))
        };
        eventually(deadline(), knows_all).await?;
    }
    let profiles: Vec<Profile> = nodes.iter().map(TestNode::profile).collect();
    shutdown_all(nodes).await?;
    drop(first_dht);

    // A port that is free now, so that the DHT can come up on it later.
    let port = UdpSocket::bind("127.0.0.1:0")?.local_addr()?.port();
    let bootstrap = format!("127.0.0.1:{port}");
    let [owner, one] = half(&profiles[..2], &topic, &bootstrap).await?;
    let [admin, other] = half(&profiles[2..4], &topic, &bootstrap).await?;
    let client = owner.client();
    client.remove_member(&topic, removed[0], None).await?;
    let client = admin.client();
    client.remove_member(&topic, removed[1], None).await?;
    let posted = [
        one.post(&topic, "from one half").await?.id,
        other.post(&topic, "from the other").await?.id,
    ];
    let removals = async |node: &TestNode| {
        let log = node.client().topic_log(&topic).await?.log;
        let removals = log
            .iter()
            .filter(|entry| matches!(entry.what, LogWhat::Removed { .. }));
        anyhow::Ok(removals.count())
    };
    for node in [&one, &other] {
        let knows_its_own = || async { Ok((removals(node).await? > 0).then_some(())) };
        eventually(deadline(), knows_its_own).await?;
        assert_eq!(removals(node).await?, 1, "the halves are not apart");
    }

    let _dht = PrivateDht::start(10, Some(port)).await?;
    let knows_both = || async { Ok((removals(&one).await? == 2).then_some(())) };
    eventually(TWO_TICKS + deadline(), knows_both).await?;
    // The other two go on without them.
    shutdown_all([owner, admin]).await?;
    let agree = || async {
        let views = [
            one.client().topic(&topic).await?,
            other.client().topic(&topic).await?,
        ];
        let are_together = views[0].epoch == views[1].epoch
            && views
                .iter()
                .all(|view| view.neighbours == 1 && view.posts == 2);
        Ok(are_together.then_some(()))
    };
    eventually(deadline(), agree).await?;
    for node in [&one, &other] {
        let ids = node.ids(&topic).await?;
        assert!(posted.iter().all(|id| ids.contains(id)));
        assert_eq!(node.client().members(&topic).await?.members.len(), 4);
    }
    let again = one.post(&topic, "all together").await?.id;
    other.wait_for_event(&topic, again, deadline()).await?;
    shutdown_all([one, other]).await
}
