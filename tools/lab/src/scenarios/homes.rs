//! Machines behind home routers, which have the only address and let in only answers.

use std::time::Duration;

use kukuri_application::{client::FileForm, testing::deadline, views::FileState};
use kukuri_domain::peer::PathKind;
use kukuri_harness::{
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::{Check, Report},
};
use tokio::time::sleep;

use super::{
    FIND_TARGET, POST_TARGET, all_hear, find_limit, longest, meet, paths, talk, tickets::enter, up,
};
use crate::net::{Home, Net};

/// How long two that cannot meet are watched: longer than any attempt of theirs takes.
const WATCHED: Duration = Duration::from_secs(25);

/// How long members may take to find each other by a relay: the first bootstrap by name alone.
const RELAY_FIND_TARGET: Duration = Duration::from_secs(10);

/// How long the first post may take after a router has got a new address.
const NEW_ADDRESS_TARGET: Duration = Duration::from_secs(10);

/// The machine of a home at which somebody sits.
fn profile(net: &Net, home: &Home) -> anyhow::Result<Kukuri> {
    net.profile(&home.lan.machines[0])
}

pub(super) async fn hybrid() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let relay = net.start_relay().await?;
    let home = net.home(2)?;
    let beyond = net.machine("beyond")?;
    let mut nodes = Vec::new();
    for machine in std::iter::once(&beyond.namespace).chain(&home.lan.machines) {
        let mut node = net.profile(machine)?;
        node.set("discovery.mdns.enabled", "true");
        relay.help(&mut node);
        nodes.push(node);
    }
    let topic = fresh_topic();
    let mut report =
        Report::begin("two behind one router and one beyond: multicast, a DHT and a relay");
    up(&mut nodes).await?;
    let found = meet(&nodes, &topic, 1).await?;
    report.check(longest("each has met somebody", &found, RELAY_FIND_TARGET));
    let heard = talk(&nodes, &topic).await?;
    report.check(Check::time("a post is with all", heard, POST_TARGET));
    let paths = paths(&nodes[1..], &topic).await?;
    let is_local = paths.contains(&PathKind::Lan);
    report.check(Check::new(
        "the two of the home are connected locally",
        is_local,
    ));
    Ok(report)
}

/// Two at home, who meet and talk; over which paths.
async fn two_homes(
    nodes: &[Kukuri],
    most: Duration,
    report: &mut Report,
) -> anyhow::Result<Vec<PathKind>> {
    let topic = fresh_topic();
    let found = meet(nodes, &topic, 1).await?;
    report.check(longest("they have met", &found, most));
    let heard = talk(nodes, &topic).await?;
    report.check(Check::time("a post is there", heard, POST_TARGET));
    paths(nodes, &topic).await
}

pub(super) async fn by_relay() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let relay = net.start_relay().await?;
    let homes = [net.home(1)?, net.home(1)?];
    let mut nodes = Vec::new();
    for home in &homes {
        let mut node = profile(&net, home)?;
        relay.help(&mut node);
        nodes.push(node);
    }
    let mut report = Report::begin("two homes behind NAT, a DHT and a relay");
    up(&mut nodes).await?;
    let paths = two_homes(&nodes, FIND_TARGET, &mut report).await?;
    report.remark(format!("paths: {paths:?}"));
    let are_real = !paths.is_empty() && !paths.contains(&PathKind::Lan);
    report.check(Check::new("no path is local", are_real));
    Ok(report)
}

/// The sender has a limit for the relay, between the sizes of its two videos.
pub(super) async fn video_by_relay() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let relay = net.start_relay().await?;
    let homes = [net.home(1)?, net.home(1)?];
    net.cut(&homes[0].router, &homes[1].router)?;
    let mut nodes = [profile(&net, &homes[0])?, profile(&net, &homes[1])?];
    for node in &mut nodes {
        relay.help(node);
        node.set("discovery.dht.enabled", "false");
    }
    nodes[0].set("files.relay_bytes_max", "10 MiB");
    let mut report = Report::begin("two homes that reach each other only by a configured relay");
    up(&mut nodes).await?;
    let topic = fresh_topic();
    let sender = nodes[0].client()?;
    sender.create_private(topic.clone()).await?;
    let ticket = sender.invite(&topic, false, None).await?.ticket;
    enter(&nodes[1], &topic, &ticket).await?;
    let folder = tempfile::tempdir()?;
    let receiver = nodes[1].client()?;
    for (mib, expected) in [(9, FileState::Here), (11, FileState::Relayed)] {
        let path = folder.path().join("video.bin");
        std::fs::write(&path, vec![0_u8; mib << 20])?;
        let forms = vec![FileForm::new(path.display().to_string())];
        let file = sender.publish(&topic, "", None, forms).await?.files[0].id;
        let look = || async {
            // It fails until the post is there.
            let found = receiver.file(&topic, file).await.ok();
            Ok(found.filter(|found| found.file.availability.state == expected))
        };
        let is_met = eventually(deadline(), look).await.is_ok();
        let what = format!("a video of {mib} MiB is {expected:?} without being asked for");
        report.check(Check::new(what, is_met));
    }
    let listed = nodes[1].run(&["file", "list", &topic.to_string()]).await?;
    let says_why = listed.out.contains("too large for a relay");
    report.check(Check::new("the list says why it waits", says_why));
    let are_relayed = paths(&nodes, &topic).await? == [PathKind::Relay; 2];
    report.check(Check::new("the paths are relayed", are_relayed));
    Ok(report)
}

/// A home's router gets a new public address, which the machine behind it cannot see. Then one side posts.
pub(super) async fn new_address() -> anyhow::Result<Report> {
    let mut report = Report::begin("a router gets a new public address; a DHT and a relay");
    for peer in [Peer::Public, Peer::BehindOpenPort, Peer::BehindNat] {
        for (writer, who) in [(0, "from"), (1, "to")] {
            let took = post_after_new_address(peer, writer).await?.took;
            let what = format!("a post {who} that home, with a peer that is {peer:?}");
            report.check(Check::time(&what, took, NEW_ADDRESS_TARGET));
        }
    }
    Ok(report)
}

/// The one case of [`new_address`] in which the direct path stays silent. iroh gives it up too, only later, so on a
/// busy machine the time cannot show that kukuri did. The log does.
pub(super) async fn silent_path() -> anyhow::Result<Report> {
    let mut report = Report::begin("a direct path goes silent while a relay works");
    let delivery = post_after_new_address(Peer::BehindOpenPort, 0).await?;
    report.check(Check::time(
        "a post is there",
        delivery.took,
        NEW_ADDRESS_TARGET,
    ));
    let is_given_up = delivery.logs.contains("a direct path has gone silent");
    report.check(Check::new("a node has given up the path", is_given_up));
    Ok(report)
}

/// How the first post after a new address has arrived.
struct Delivery {
    took: Duration,
    /// The logs of both nodes.
    logs: String,
}

/// Where the other member is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Peer {
    /// On a machine with an address of its own.
    Public,
    /// In a home, from which it has dialled a port that the first router has opened.
    BehindOpenPort,
    /// In a home, and reached through the relay.
    BehindNat,
}

async fn post_after_new_address(peer: Peer, writer: usize) -> anyhow::Result<Delivery> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let relay = net.start_relay().await?;
    let mut homes = [net.home(1)?, net.home(1)?];
    let public = net.machine("public")?;
    let mut nodes = [profile(&net, &homes[0])?, profile(&net, &homes[1])?];
    let mut _mapper = None;
    let expected = match peer {
        Peer::Public => {
            nodes[1] = net.profile(&public.namespace)?;
            PathKind::Direct
        }
        Peer::BehindOpenPort => {
            _mapper = Some(homes[0].open_ports().await?);
            nodes[0].set("network.port_mapping", "true");
            PathKind::Direct
        }
        Peer::BehindNat => PathKind::Relay,
    };
    nodes.iter_mut().for_each(|node| relay.help(node));
    up(&mut nodes).await?;
    let topic = fresh_topic();
    meet(&nodes, &topic, 1).await?;
    let has_path = || async { Ok((paths(&nodes, &topic).await? == [expected; 2]).then_some(())) };
    eventually(find_limit(), has_path).await?;
    talk(&nodes, &topic).await?;

    net.renumber(&mut homes[0].router)?;
    let post = nodes[writer].post(&topic, "still there?").await?;
    let took = all_hear(&nodes, &topic, &[post]).await?;
    let mut logs = String::new();
    for node in &nodes {
        logs.push_str(&std::fs::read_to_string(
            node.home().join("logs/kukuri.log"),
        )?);
    }
    Ok(Delivery { took, logs })
}

pub(super) async fn by_port_mapping() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let homes = [net.home(1)?, net.home(1)?];
    let _mapper = homes[0].open_ports().await?;
    let mut nodes = vec![profile(&net, &homes[0])?, profile(&net, &homes[1])?];
    nodes[0].set("network.port_mapping", "true");
    let mut report = Report::begin("two homes behind NAT, one router opens ports, no relay");
    up(&mut nodes).await?;
    let client = nodes[0].client()?;
    let outer = homes[0].router.address.to_string();
    let is_open = || async {
        let addresses = client.status().await?.addresses;
        let is_outer = |address: &kukuri_domain::PeerAddress| {
            let text = address.to_string();
            text.rsplit_once(':').is_some_and(|(ip, _)| ip == outer)
        };
        Ok(addresses.iter().any(is_outer).then_some(()))
    };
    eventually(deadline(), is_open).await?;
    let paths = two_homes(&nodes, FIND_TARGET, &mut report).await?;
    let are_direct = paths.iter().all(|path| *path == PathKind::Direct);
    report.check(Check::new("the paths are direct", are_direct));
    Ok(report)
}

pub(super) async fn apart() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let homes = [net.home(1)?, net.home(1)?];
    let mut nodes = vec![profile(&net, &homes[0])?, profile(&net, &homes[1])?];
    let topic = fresh_topic();
    let mut report = Report::begin("two homes behind NAT, without relay and open port");
    up(&mut nodes).await?;
    for node in &nodes {
        node.join(&topic).await?;
    }
    sleep(WATCHED).await;
    for node in &nodes {
        let explained = node.client()?.explain(&topic).await?;
        report.check(Check::new("nobody is met", explained.peers.is_empty()));
        let dialled = explained
            .attempts
            .iter()
            .any(|attempt| attempt.peer.is_some());
        report.check(Check::new("the other one was found, and dialled", dialled));
    }
    Ok(report)
}
