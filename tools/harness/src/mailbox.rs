//! What people do with a mailbox, and what they wait for.

use std::fs;

use anyhow::{Context as _, ensure};
use kukuri_application::{
    testing::deadline,
    views::{MailboxRelayState, MailboxView},
};
use kukuri_domain::{EventId, TopicName};

use crate::{netns::Namespace, node::eventually, program::Kukuri};

/// A profile that may use these relays, and asks neither a public one nor the DHT.
///
/// # Errors
/// When its folder cannot be made.
pub fn make_profile(machine: &Namespace, relays: &[&str]) -> anyhow::Result<Kukuri> {
    let relays = relays.join(",");
    let settings = [
        ("network.mode", "serverless"),
        ("discovery.dht.enabled", "false"),
        ("mailbox.allow", &relays),
        ("mailbox.suggested", &relays),
    ];
    Kukuri::new(machine, &settings)
}

/// Switches on the mailbox with the relays of the profile.
///
/// # Errors
/// When the command fails.
pub async fn switch_on(node: &Kukuri, topic: &TopicName) -> anyhow::Result<()> {
    run_command(node, topic, "--on").await
}

/// Waits for a member's proposal.
///
/// # Errors
/// When none comes.
pub async fn wait_for_proposal(node: &Kukuri, topic: &TopicName) -> anyhow::Result<()> {
    let look = || async { Ok(node.client()?.mailbox(topic).await?.proposal) };
    let proposal = eventually(deadline(), look).await;
    proposal.map(drop).context("no proposal arrives")
}

/// Waits for a member's proposal, and accepts it.
///
/// # Errors
/// When none comes, or the command fails.
pub async fn accept(node: &Kukuri, topic: &TopicName) -> anyhow::Result<()> {
    wait_for_proposal(node, topic).await?;
    run_command(node, topic, "--accept").await
}

/// Whether it is on, and each relay was read and has all that the device may put there.
pub fn is_ready(mailbox: &MailboxView) -> bool {
    let mut relays = mailbox.relays.iter();
    mailbox.is_on() && relays.all(|relay| relay.state == MailboxRelayState::Ready)
}

/// Waits until the topic's mailbox [`is_ready`].
///
/// # Errors
/// With the mailbox as it stands, when it is not in time.
pub async fn wait_until_ready(node: &Kukuri, topic: &TopicName) -> anyhow::Result<()> {
    let look = || async { Ok(is_ready(&node.client()?.mailbox(topic).await?).then_some(())) };
    let ended = eventually(deadline(), look).await;
    with_mailbox(ended.context("the mailbox is not ready"), node, topic).await
}

/// Waits until an own post is shown as in the mailbox.
///
/// # Errors
/// With the mailbox as it stands, when it is not in time.
pub async fn wait_for_dot(node: &Kukuri, topic: &TopicName, id: EventId) -> anyhow::Result<()> {
    let look = || async {
        let post = node.client()?.posts(topic, vec![id]).await?.pop();
        let delivery = post.and_then(|post| post.delivery);
        Ok(delivery.filter(|it| it.is_in_mailbox).map(drop))
    };
    let ended = eventually(deadline(), look).await;
    with_mailbox(ended.context("a post gets no dot"), node, topic).await
}

/// The TCP connections that the machine of a running node has ever tried to open.
///
/// # Errors
/// When the node does not run.
pub fn count_connections(node: &Kukuri) -> anyhow::Result<u64> {
    let table = fs::read_to_string(format!("/proc/{}/net/snmp", node.pid()?))?;
    let mut rows = table.lines().filter(|line| line.starts_with("Tcp:"));
    let (names, values) = rows.next().zip(rows.next()).context("TCP has two rows")?;
    let mut columns = names.split(' ').zip(values.split(' '));
    let opens = columns.find(|(name, _)| *name == "ActiveOpens");
    Ok(opens.context("it counts connections")?.1.parse()?)
}

async fn run_command(node: &Kukuri, topic: &TopicName, flag: &str) -> anyhow::Result<()> {
    let said = node
        .run(&["topic", "mailbox", topic.as_str(), flag])
        .await?;
    ensure!(said.code == Some(0), "{flag}: {said:?}");
    Ok(())
}

async fn with_mailbox(
    ended: anyhow::Result<()>,
    node: &Kukuri,
    topic: &TopicName,
) -> anyhow::Result<()> {
    let Err(error) = ended else {
        return Ok(());
    };
    Err(error.context(format!("{:?}", node.client()?.mailbox(topic).await?)))
}
