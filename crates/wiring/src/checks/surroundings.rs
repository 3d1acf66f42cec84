//! Looks at what lies between a node and others: its port, the LAN, the DHT and UDP.
//!
//! Must never use the port of a node that runs, and asks nobody whom a node would not ask.

use std::{
    io,
    net::{SocketAddr, TcpListener, UdpSocket},
    time::Duration,
};

use kukuri_application::{
    causes::Cause,
    findings::Finding,
    views::{CheckResult, StatusView},
};
use kukuri_domain::{PeerAddress, peer::PathKind};
use kukuri_infra_iroh::{
    dht::{DhtClient, DhtConfig, PUBLIC_BOOTSTRAP},
    probe::{self, UdpPlace},
};
use kukuri_node::Client;
use tokio_util::sync::CancellationToken;

use super::{Outcome, judge, relays::RelayCheck};
use crate::{https, place::Place};

/// How long the DHT may take to answer.
const DHT_MAX: Duration = Duration::from_secs(5);

/// How long TCP may take.
const TCP_MAX: Duration = Duration::from_secs(3);

/// How long UDP may take, with one repetition.
const UDP_MAX: Duration = Duration::from_secs(2);

/// How long a multicast packet may take to come back.
const MULTICAST_MAX: Duration = Duration::from_secs(1);

/// The port of the running node, or the ports that one would need.
pub(super) async fn port(place: &Place, status: Option<&StatusView>) -> Outcome {
    if let Some(status) = status {
        let is_alone = status.topics.iter().all(|topic| topic.neighbours == 0);
        let usual = match is_alone && !status.topics.is_empty() {
            true => probe::usual_address().await,
            // Where somebody is connected, it is no wrong one.
            false => None,
        };
        return judge::listening(&status.listen, usual);
    }
    let settings = &place.settings;
    let wanted = settings.network.bind.iter();
    let wanted = wanted.map(|address| (*address, bind_udp(*address)));
    let metrics = settings.metrics.addr.iter();
    let metrics = metrics.map(|address| (*address, TcpListener::bind(address).map(drop)));
    judge::ports(wanted.chain(metrics))
}

fn bind_udp(address: SocketAddr) -> io::Result<()> {
    UdpSocket::bind(address).map(drop)
}

pub(super) async fn dht(place: &Place, status: Option<&StatusView>) -> Outcome {
    if !place.settings.dht_enabled() {
        return Outcome::skipped(Finding::SwitchedOff);
    }
    if let Some(dht) = status.map(|status| &status.discovery.dht)
        && dht.bootstrapped
    {
        let nodes = dht.table_nodes;
        return Outcome::ok(Finding::DhtKnown { nodes });
    }
    let config = DhtConfig {
        bootstrap: bootstrap(place),
        ..DhtConfig::default()
    };
    let asked = config.bootstrap.len();
    let cancel = CancellationToken::new();
    let client = DhtClient::start(config, &cancel);
    let ready = client.ready(DHT_MAX).await;
    let status = client.status();
    client.shutdown();
    cancel.cancel();
    match ready {
        Ok(()) => Outcome::ok(Finding::DhtAnswers {
            nodes: status.table_nodes,
        }),
        Err(_) => {
            let finding = Finding::DhtSilent {
                asked,
                secs: DHT_MAX.as_secs(),
                why: status.last_error,
            };
            Outcome::fails(finding).with_cause(Cause::Dht)
        }
    }
}

/// The nodes by which the DHT is entered.
fn bootstrap(place: &Place) -> Vec<String> {
    let configured = &place.settings.discovery.dht.bootstrap;
    match configured.is_empty() {
        true => PUBLIC_BOOTSTRAP.map(str::to_owned).into(),
        false => configured.clone(),
    }
}

pub(super) async fn lan(place: &Place) -> Outcome {
    if !place.settings.discovery.mdns_enabled {
        return Outcome::skipped(Finding::SwitchedOff);
    }
    match probe::multicast(MULTICAST_MAX).await {
        Ok(_) => Outcome::ok(Finding::MulticastWorks),
        Err(why) => Outcome::warn(Finding::NoMulticast { why }).with_cause(Cause::Multicast),
    }
}

/// Where the DHT says nothing about it, others are asked: by UDP, and then by TCP, which tells a network
/// that blocks UDP from one that is not there. Behind a proxy, TCP goes to the proxy.
pub(super) async fn udp(
    place: &Place,
    dht: CheckResult,
    client: Option<&Client>,
    relay: &RelayCheck<'_>,
) -> Outcome {
    let is_configured = !place.settings.discovery.dht.bootstrap.is_empty();
    if let Some(outcome) = judge::udp_by_dht(dht, is_configured) {
        return outcome;
    }
    let has_relay = async { relay.outcome().await.result == CheckResult::Ok };
    let (has_relay, outcome) =
        tokio::join!(has_relay, udp_without_dht(place, client, is_configured));
    judge::udp_beside_relay(outcome, has_relay)
}

async fn udp_without_dht(place: &Place, client: Option<&Client>, is_configured: bool) -> Outcome {
    if probe::has_false_names().await {
        return Outcome::fails(Finding::FalseNames).with_cause(Cause::FalseNames);
    }
    if has_direct_peer(client).await || probe::udp(&udp_places(place), UDP_MAX).await.is_ok() {
        return Outcome::ok(Finding::UdpWorksWithoutDht);
    }
    let mut places = bootstrap(place);
    if !is_configured {
        match https::proxy(&place.settings) {
            Ok(Some(proxy)) => places = vec![proxy.to_string()],
            // The check of the relay names a variable that cannot be used.
            Ok(None) | Err(_) => places.extend(relays(place)),
        }
    }
    judge::udp_by_tcp(probe::tcp(&places, TCP_MAX).await.err(), is_configured)
}

/// Packets of somebody beyond this network arrive.
async fn has_direct_peer(client: Option<&Client>) -> bool {
    let Some(client) = client else { return false };
    // A node that has just ended has nobody.
    let peers = client.all_peers().await.unwrap_or_default();
    peers.iter().any(|peer| peer.path == PathKind::Direct)
}

fn udp_places(place: &Place) -> Vec<UdpPlace> {
    let network = &place.settings.network;
    let known = network.peers.iter().chain(&network.bootstrap);
    let known = known.flat_map(|peer| &peer.addresses);
    let known = known.filter_map(|address| match address {
        PeerAddress::Ip(address) => Some(UdpPlace::Node(*address)),
        PeerAddress::Relay(_) => None,
    });
    let mut places: Vec<UdpPlace> = known.collect();
    places.extend(bootstrap(place).into_iter().map(UdpPlace::Dht));
    if place.settings.discovery.dht.bootstrap.is_empty() {
        places.extend(relays(place).into_iter().map(UdpPlace::Relay));
    }
    places
}

/// `host:port` of the relays of this configuration, or of those that a node uses by default.
fn relays(place: &Place) -> Vec<String> {
    probe::relay_places(&https::relay_urls(&place.settings))
}
