//! Faults of people: clocks, names, secrets, and members who are not there.

use anyhow::Context as _;
use kukuri_application::{testing::deadline, views::Standing};
use kukuri_domain::{AuthorId, TopicName};
use kukuri_harness::{
    netns::Lan,
    node::{eventually, fresh_topic},
    program::Kukuri,
};

use super::Scene;
use crate::net::{Machine, Net};

/// A member that others dial: it runs, on a machine of its own.
async fn member(net: &mut Net) -> anyhow::Result<(Machine, Kukuri, String)> {
    let machine = net.machine("member")?;
    let mut node = net.profile(&machine.namespace)?;
    node.set("discovery.dht.enabled", "false");
    node.up().await?;
    let spec = node.spec().await?;
    Ok((machine, node, spec))
}

/// Somebody who knows only these peers, and does not run yet.
fn newcomer(net: &mut Net, peers: &[String]) -> anyhow::Result<(Machine, Kukuri)> {
    let machine = net.machine("newcomer")?;
    let mut node = net.profile(&machine.namespace)?;
    node.set("discovery.dht.enabled", "false");
    node.set("network.peers", &peers.join(","));
    Ok((machine, node))
}

/// Three members, whose clocks differ by this from that of the machine. The first two are up.
async fn clocks(of_second: Option<&str>, of_third: Option<&str>) -> anyhow::Result<Scene> {
    let mut net = Net::new()?;
    let topic = fresh_topic();
    let (first_machine, first, first_spec) = member(&mut net).await?;
    first.join(&topic).await?;
    let (second_machine, mut second) = newcomer(&mut net, std::slice::from_ref(&first_spec))?;
    if let Some(clock) = of_second {
        second.set_clock(clock);
    }
    second.up().await?;
    second.join(&topic).await?;
    let peers = [first_spec, second.spec().await?];
    let (third_machine, mut third) = newcomer(&mut net, &peers)?;
    if let Some(clock) = of_third {
        third.set_clock(clock);
    }
    third.up().await?;
    third.join(&topic).await?;
    third.meets(&topic, 2, deadline()).await?;
    let scene = Scene::new(third).in_topic(topic).with(first).with(second);
    let machines = [first_machine, second_machine, third_machine];
    Ok(scene.with(machines).with(net))
}

pub(super) async fn clock_here(shift: &str) -> anyhow::Result<Scene> {
    clocks(None, Some(shift)).await
}

pub(super) async fn clock_there() -> anyhow::Result<Scene> {
    clocks(Some("+1h"), None).await
}

/// A private topic, and a member who was let in. The founder comes first.
async fn let_in(net: &mut Net, topic: &TopicName) -> anyhow::Result<[(Machine, Kukuri); 2]> {
    let (founders_machine, founder, spec) = member(net).await?;
    founder.client()?.create_private(topic.clone()).await?;
    let ticket = founder.client()?.invite(topic, false, None).await?.ticket;
    let (machine, mut node) = newcomer(net, &[spec])?;
    node.up().await?;
    node.client()?.accept(&ticket).await?;
    node.meets(topic, 1, deadline()).await?;
    Ok([(founders_machine, founder), (machine, node)])
}

pub(super) async fn removed() -> anyhow::Result<Scene> {
    let mut net = Net::new()?;
    let topic = fresh_topic();
    let [(founders_machine, founder), (machine, node)] = let_in(&mut net, &topic).await?;
    let author: AuthorId = node.client()?.author();
    let client = founder.client()?;
    client.remove_member(&topic, author, None).await?;
    let client = node.client()?;
    let is_out = || async {
        let standing = client.topic(&topic).await?.standing;
        Ok((standing == Some(Standing::Out)).then_some(()))
    };
    eventually(deadline(), is_out).await?;
    let scene = Scene::new(node).in_topic(topic).with(founder);
    Ok(scene.with([founders_machine, machine]).with(net))
}

/// Both made a private topic of the same name, so each has a secret of its own.
pub(super) async fn other_secret() -> anyhow::Result<Scene> {
    let mut net = Net::new()?;
    let topic = fresh_topic();
    let (founders_machine, founder, spec) = member(&mut net).await?;
    founder.client()?.create_private(topic.clone()).await?;
    let (machine, mut node) = newcomer(&mut net, &[spec])?;
    node.up().await?;
    node.client()?.create_private(topic.clone()).await?;
    let scene = Scene::new(node).in_topic(topic).with(founder);
    Ok(scene.with([founders_machine, machine]).with(net))
}

pub(super) async fn nobody_lets_in() -> anyhow::Result<Scene> {
    ticket_after(async |founder, _| founder.stop().await).await
}

pub(super) async fn inviter_left() -> anyhow::Result<Scene> {
    ticket_after(async |founder, topic| {
        founder.client()?.leave(topic).await?;
        Ok(())
    })
    .await
}

pub(super) async fn invite_withdrawn() -> anyhow::Result<Scene> {
    ticket_after(async |founder, topic| {
        founder.client()?.revoke(topic, None, None).await?;
        Ok(())
    })
    .await
}

/// A newcomer accepts a ticket after the founder has done this.
async fn ticket_after(
    deed: impl AsyncFnOnce(&mut Kukuri, &TopicName) -> anyhow::Result<()>,
) -> anyhow::Result<Scene> {
    let mut net = Net::new()?;
    let topic = fresh_topic();
    let (founders_machine, mut founder, spec) = member(&mut net).await?;
    founder.client()?.create_private(topic.clone()).await?;
    let ticket = founder.client()?.invite(&topic, false, None).await?.ticket;
    deed(&mut founder, &topic).await?;
    let (machine, mut node) = newcomer(&mut net, &[spec])?;
    node.up().await?;
    node.client()?.accept(&ticket).await?;
    let scene = Scene::new(node).in_topic(topic).with(founder);
    Ok(scene.with([founders_machine, machine]).with(net))
}

pub(super) async fn elsewhere() -> anyhow::Result<Scene> {
    let mut net = Net::new()?;
    let topic = fresh_topic();
    let (others_machine, other, spec) = member(&mut net).await?;
    other.join(&fresh_topic()).await?;
    let (machine, mut node) = newcomer(&mut net, &[spec])?;
    node.up().await?;
    node.join(&topic).await?;
    let scene = Scene::new(node).in_topic(topic).with(other);
    Ok(scene.with([others_machine, machine]).with(net))
}

pub(super) async fn other_name() -> anyhow::Result<Scene> {
    let lan = Lan::new(2)?;
    let topic = fresh_topic();
    let mut nodes = Vec::new();
    for (machine, topic) in lan.machines.iter().zip([&topic, &fresh_topic()]) {
        let mut node = Kukuri::new(machine, &[("network.mode", "lan")])?;
        node.up().await?;
        node.join(topic).await?;
        nodes.push(node);
    }
    let other = nodes.pop();
    let node = nodes.pop().context("there are two")?;
    Ok(Scene::new(node).in_topic(topic).with(other).with(lan))
}

pub(super) async fn all_off() -> anyhow::Result<Scene> {
    let mut net = Net::new()?;
    let topic = fresh_topic();
    let machine = net.machine("host")?;
    let mut node = net.profile(&machine.namespace)?;
    node.set("discovery.dht.enabled", "false");
    node.up().await?;
    node.join(&topic).await?;
    Ok(Scene::new(node).in_topic(topic).with(machine).with(net))
}

pub(super) async fn nobody() -> anyhow::Result<Scene> {
    let mut net = Net::new()?;
    let topic = fresh_topic();
    let dht = net.start_dht(0).await?;
    let machine = net.machine("host")?;
    let mut node = net.profile(&machine.namespace)?;
    node.set("discovery.mdns.enabled", "true");
    node.up().await?;
    node.join(&topic).await?;
    let scene = Scene::new(node).in_topic(topic);
    Ok(scene.with(machine).with(dht).with(net))
}

/// Two members with everything that a node uses by default, a relay too.
pub(super) async fn healthy() -> anyhow::Result<Scene> {
    let mut net = Net::new()?;
    let topic = fresh_topic();
    let dht = net.start_dht(0).await?;
    let relay = net.start_relay().await?;
    let mut machines = Vec::new();
    let mut nodes = Vec::new();
    for machine in net.machines(2)? {
        let mut node = net.profile(&machine.namespace)?;
        node.set("discovery.mdns.enabled", "true");
        relay.help(&mut node);
        node.up().await?;
        node.join(&topic).await?;
        machines.push(machine);
        nodes.push(node);
    }
    let other = nodes.pop();
    let node = nodes.pop().context("there are two")?;
    node.meets(&topic, 1, deadline()).await?;
    let scene = Scene::new(node).in_topic(topic).with(other).with(relay);
    Ok(scene.with(machines).with(dht).with(net))
}
