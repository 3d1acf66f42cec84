//! The checks of `doctor` for what can keep a node from its peers: the clock, its port, the DHT, the LAN and UDP.
//!
//! They must never contact a host that a node would not contact.

use std::{net::IpAddr, time::Duration};

use kukuri_domain::{ClockView, peer::PathKind};

use super::{Doctor, Node, Outcome, Setup, judge, relays::RelayCheck};
use crate::{
    catalogue::{causes::Cause, findings::Finding},
    ports::UdpTarget,
    views::CheckResult,
};

/// How long the DHT may take to answer.
const DHT_MAX: Duration = Duration::from_secs(5);

/// Up to this many DHT nodes may be known only because the bootstrap nodes named them. That does not prove that any of
/// them answers, so the DHT is probed.
const NAMED_BY_BOOTSTRAP_MAX: usize = 64;

/// How long a TCP connection may take to open.
const TCP_MAX: Duration = Duration::from_secs(3);

/// How long the probe waits for an answer by UDP, including one retry.
const UDP_MAX: Duration = Duration::from_secs(2);

/// How long a multicast packet may take to come back.
const MULTICAST_MAX: Duration = Duration::from_secs(1);

/// Compares this machine's clock with the members' clocks, as far as a running node knows them.
pub(super) fn clock(doctor: &Doctor, node: Option<&Node>) -> Outcome {
    let alone = || ClockView::of(Vec::new(), doctor.probe.is_clock_synchronised());
    let estimate = node
        .map(|node| node.status.clock)
        .filter(|it| it.members > 0);
    judge::clock(&estimate.unwrap_or_else(alone))
}

/// Checks the port of the running node, or whether the ports that a node would need are free.
pub(super) async fn port(Doctor { setup, probe }: &Doctor, node: Option<&Node>) -> Outcome {
    if let Some(Node { status, .. }) = node {
        let is_alone = status.topics.iter().all(|topic| topic.neighbours == 0);
        let usual = if is_alone && !status.topics.is_empty() {
            probe.usual_address().await
        } else {
            // A node with a neighbour evidently listens on a usable interface, and one without topics needs none.
            None
        };
        return judge::listening(&status.listen, usual);
    }
    let udp = setup.bind.iter().map(|at| (*at, probe.bind_udp(*at)));
    let metrics = setup.metrics.map(|at| (at, probe.bind_tcp(at)));
    judge::ports(udp.chain(metrics))
}

/// Checks whether the DHT answers. A running node that knows many DHT nodes proves that without a probe.
pub(super) async fn dht(Doctor { setup, probe }: &Doctor, node: Option<&Node>) -> Outcome {
    if !setup.dht_enabled {
        return Outcome::skipped(Finding::SwitchedOff);
    }
    let of_node = node.map(|node| &node.status.discovery.dht);
    let known = of_node.filter(|dht| dht.bootstrapped);
    let known = known.map(|dht| dht.table_nodes);
    if let Some(nodes) = known.filter(|nodes| *nodes > NAMED_BY_BOOTSTRAP_MAX) {
        return Outcome::ok(Finding::DhtKnown { nodes });
    }
    // `known` is the size of the running node's routing table. A probe that returns `Ok(0)` has reached the bootstrap
    // nodes, but none of the nodes that they named.
    match (probe.dht(&setup.dht_bootstrap, DHT_MAX).await, known) {
        (Ok(0), _) => Outcome::fails(Finding::OnlyBootstrapAnswers).with_cause(Cause::Dht),
        (_, Some(nodes)) => Outcome::ok(Finding::DhtKnown { nodes }),
        (Ok(nodes), None) => Outcome::ok(Finding::DhtAnswers { nodes }),
        (Err(why), None) => {
            let asked = setup.dht_bootstrap.len();
            let secs = DHT_MAX.as_secs();
            Outcome::fails(Finding::DhtSilent { asked, secs, why }).with_cause(Cause::Dht)
        }
    }
}

/// Checks whether multicast works, which finding members on the LAN needs.
pub(super) async fn lan(Doctor { setup, probe }: &Doctor) -> Outcome {
    if !setup.mdns_enabled {
        return Outcome::skipped(Finding::SwitchedOff);
    }
    match probe.multicast(MULTICAST_MAX).await {
        Ok(()) => Outcome::ok(Finding::MulticastWorks),
        Err(why) => Outcome::warn(Finding::NoMulticast { why }).with_cause(Cause::Multicast),
    }
}

/// If the DHT is silent, tries other hosts by UDP and then by TCP. This tells a network that blocks
/// UDP from one that is down. Behind a proxy, TCP goes to the proxy.
pub(super) async fn udp(
    doctor: &Doctor,
    dht: CheckResult,
    node: Option<&Node>,
    relay: &RelayCheck<'_>,
) -> Outcome {
    if let Some(outcome) = judge::udp_by_dht(dht, doctor.setup.is_dht_configured) {
        return outcome;
    }
    let (relay, outcome) = tokio::join!(relay.outcome(), udp_without_dht(doctor, node));
    let has_internet = matches!(
        outcome.finding,
        Finding::UdpBlocked | Finding::UdpWorksWithoutDht
    );
    // On a network with only IPv6, the silence of UDP proves nothing, because the probe uses IPv4, as the DHT does.
    if has_internet && matches!(doctor.probe.usual_address().await, Some(IpAddr::V6(_))) {
        return Outcome::warn(Finding::OnlyIpv6).with_cause(Cause::OnlyIpv6);
    }
    judge::udp_beside_relay(outcome, relay.result == CheckResult::Ok)
}

/// Finds out why the DHT is silent: a name server that answers for every name (as a login page's does), a fault of the
/// DHT alone, blocked UDP, or no internet at all.
async fn udp_without_dht(Doctor { setup, probe }: &Doctor, node: Option<&Node>) -> Outcome {
    if probe.has_false_names().await {
        return Outcome::fails(Finding::FalseNames).with_cause(Cause::FalseNames);
    }
    if has_direct_peer(node).await || probe.udp(&udp_targets(setup), UDP_MAX).await {
        return Outcome::ok(Finding::UdpWorksWithoutDht);
    }
    let mut hosts = setup.dht_bootstrap.clone();
    if !setup.is_dht_configured {
        match probe.proxy() {
            Ok(Some(proxy)) => hosts = vec![proxy],
            // An error means that the proxy is ignored, which the check of the relay reports.
            Ok(None) | Err(_) => hosts.extend_from_slice(&setup.relay_hosts),
        }
    }
    judge::udp_by_tcp(
        probe.tcp(&hosts, TCP_MAX).await.err(),
        setup.is_dht_configured,
    )
}

/// Whether the node has a direct connection over the internet, which proves that UDP works.
async fn has_direct_peer(node: Option<&Node>) -> bool {
    let Some(node) = node else { return false };
    // A node that has just ended has no peers.
    let peers = node.client.all_peers().await.unwrap_or_default();
    peers.iter().any(|peer| peer.path == PathKind::Direct)
}

/// The hosts to try by UDP. Relays are left out if the DHT is configured, because that network may have no internet.
fn udp_targets(setup: &Setup) -> Vec<UdpTarget> {
    let mut targets = Vec::from_iter(setup.peers.iter().copied().map(UdpTarget::Node));
    targets.extend(setup.dht_bootstrap.iter().cloned().map(UdpTarget::Dht));
    if !setup.is_dht_configured {
        targets.extend(setup.relay_hosts.iter().cloned().map(UdpTarget::Relay));
    }
    targets
}
