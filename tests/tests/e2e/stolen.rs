//! Devices of a private topic in the wrong hands, with all that is on them: who they belong to comes
//! back, and the thief stays out. And one device that runs twice.

use kukuri_application::{
    testing::deadline,
    views::{Role, Standing},
};
use kukuri_domain::TopicName;
use kukuri_harness::node::{NodeOptions, Profile, TestNode, eventually, shutdown_all};
use kukuri_infra_iroh::testnet::PrivateDht;

use crate::private::member_at;

const TOPIC: &str = "family";

/// Posts that are written after the theft.
const LATER: u64 = 50;

fn at(dht: &PrivateDht, profile: Profile) -> NodeOptions {
    NodeOptions {
        profile: Some(profile),
        ..NodeOptions::on(dht)
    }
}

async fn waits_for_posts(node: &TestNode, topic: &TopicName, posts: u64) -> anyhow::Result<()> {
    let has_all = || async { Ok((node.client().topic(topic).await?.posts == posts).then_some(())) };
    eventually(deadline(), has_all).await
}

async fn waits_until_out(node: &TestNode, topic: &TopicName) -> anyhow::Result<()> {
    let is_out = || async {
        let standing = node.client().topic(topic).await?.standing;
        Ok((standing == Some(Standing::Out)).then_some(()))
    };
    eventually(deadline(), is_out).await
}

#[tokio::test(flavor = "multi_thread")]
async fn a_stolen_first_device_stays_out_while_its_owner_comes_back() -> anyhow::Result<()> {
    let dht = PrivateDht::start(8, None).await?;
    let topic = TOPIC.parse()?;
    let admin = TestNode::start(NodeOptions::on(&dht)).await?;
    admin.client().create_private(TOPIC.parse()?).await?;
    let first = admin.client().invite(&topic, false, None).await?.ticket;
    let stolen = member_at(NodeOptions::on(&dht), &first).await?;
    let person = stolen.client().author();
    admin.client().post(&topic, "before the theft").await?;
    waits_for_posts(&stolen, &topic, 1).await?;

    admin.client().remove_member(&topic, person, None).await?;
    let new = stolen.profile().another_device().await?;
    let again = admin.client().invite(&topic, true, None).await?.ticket;
    let back = member_at(at(&dht, new), &again).await?;
    assert_eq!(back.client().author(), person);
    waits_until_out(&stolen, &topic).await?;

    // The thief has the identity too, and every ticket that the device ever saw.
    let thiefs = stolen.profile().another_device().await?;
    let thief = TestNode::start(at(&dht, thiefs)).await?;
    thief.client().accept(&first).await?;
    let is_refused = || async {
        let standing = thief.client().topic(&topic).await?.standing;
        Ok((standing == Some(Standing::InviteWithdrawn)).then_some(()))
    };
    eventually(deadline(), is_refused).await?;

    for number in 0..LATER {
        let writer = if number % 2 == 0 { &admin } else { &back };
        writer.post(&topic, &format!("later {number}")).await?;
    }
    for node in [&admin, &back] {
        waits_for_posts(node, &topic, 1 + LATER).await?;
    }
    assert_eq!(stolen.client().topic(&topic).await?.posts, 1);
    assert_eq!(thief.client().topic(&topic).await?.posts, 0);
    shutdown_all([admin, stolen, back, thief]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn the_owner_key_in_a_file_takes_a_topic_back_from_a_stolen_phone() -> anyhow::Result<()> {
    let dht = PrivateDht::start(8, None).await?;
    let topic = TOPIC.parse()?;
    let phone = TestNode::start(NodeOptions::on(&dht)).await?;
    phone.client().create_private(TOPIC.parse()?).await?;
    let ticket = phone.client().invite(&topic, false, None).await?.ticket;
    let trusted = member_at(NodeOptions::on(&dht), &ticket).await?;
    let file = phone.client().owner_key(&topic).await?;
    phone.client().forget_owner_key(&topic).await?;

    let founder = phone.client().author();
    let refused = trusted.client().remove_member(&topic, founder, None).await;
    assert!(refused.is_err(), "only the owner removes an admin");
    trusted.client().take_owner_key(&topic, &file).await?;
    trusted
        .client()
        .remove_member(&topic, founder, None)
        .await?;
    waits_until_out(&phone, &topic).await?;
    // The thief has the old ticket.
    assert_eq!(trusted.client().invites(&topic).await?, []);
    // The phone cannot do the same in return.
    let member = trusted.client().author();
    let refused = phone.client().remove_member(&topic, member, None).await;
    assert!(refused.is_err(), "the phone was removed");

    trusted.post(&topic, "among ourselves").await?;
    let new = phone.profile().another_device().await?;
    let again = trusted.client().invite(&topic, true, None).await?.ticket;
    let back = member_at(at(&dht, new), &again).await?;
    waits_for_posts(&back, &topic, 1).await?;
    assert_eq!(phone.client().topic(&topic).await?.posts, 0);
    let members = trusted.client().members(&topic).await?.members;
    let roles: Vec<Role> = members.iter().map(|one| one.role).collect();
    assert_eq!(roles, [Role::Admin, Role::Member]);
    shutdown_all([phone, trusted, back]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn no_member_notices_that_a_device_runs_twice() -> anyhow::Result<()> {
    let dht = PrivateDht::start(8, None).await?;
    let topic = TOPIC.parse()?;
    let owner = TestNode::start(NodeOptions::on(&dht)).await?;
    owner.client().create_private(TOPIC.parse()?).await?;
    let ticket = owner.client().invite(&topic, false, None).await?.ticket;
    let member = member_at(NodeOptions::on(&dht), &ticket).await?;
    let profile = member.profile();
    member.shutdown().await?;
    let copies = [profile.copied()?, profile];
    let mut nodes = Vec::new();
    for copy in copies {
        let node = TestNode::start(at(&dht, copy)).await?;
        node.join_noted_topics().await?;
        nodes.push(node);
    }
    for (number, node) in nodes.iter().enumerate() {
        node.post(&topic, &format!("of copy {number}")).await?;
    }
    owner.post(&topic, "of the owner").await?;
    for node in nodes.iter().chain([&owner]) {
        waits_for_posts(node, &topic, 3).await?;
    }
    let members = owner.client().members(&topic).await?.members;
    let devices: Vec<usize> = members.iter().map(|one| one.devices.len()).collect();
    assert_eq!(devices, [1, 1]);
    nodes.push(owner);
    shutdown_all(nodes).await
}
