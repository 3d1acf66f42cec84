//! Relays in a DHT of their own on the loopback address.

use std::{
    net::{Ipv4Addr, SocketAddr, SocketAddrV4},
    time::Instant,
};

use kukuri_pkarr_relay::{Config, Relay};
use pkarr::{
    Keypair,
    dht::{DhtClient, DhtConfig},
};
use tempfile::TempDir;

use crate::{
    http::{Answer, ask, get, now, packet, path, put},
    protocol::alone,
};

/// Nodes that answer each other. They go with the value.
struct TestDht {
    nodes: Vec<DhtClient>,
    first: SocketAddrV4,
}

impl TestDht {
    async fn start() -> Self {
        let first = node(Vec::new());
        let address = first.info().await.local_addr();
        let others = (0..4).map(|_| node(vec![address]));
        let nodes = others.chain([first]).collect();
        Self {
            nodes,
            first: address,
        }
    }

    async fn relay(&self) -> (TempDir, Relay) {
        let (folder, mut config) = alone();
        in_dht(&mut config, &[self.first]);
        let relay = Relay::start(config).await.expect("started");
        (folder, relay)
    }
}

fn in_dht(config: &mut Config, nodes: &[SocketAddrV4]) {
    config.dht.enabled = true;
    config.dht.bind = SocketAddrV4::new(Ipv4Addr::LOCALHOST, 0);
    config.dht.bootstrap = nodes.iter().map(ToString::to_string).collect();
}

fn node(bootstrap: Vec<SocketAddrV4>) -> DhtClient {
    let mut config = DhtConfig::default();
    config.port = Some(0);
    config.bind_address = Some(Ipv4Addr::LOCALHOST);
    config.server_mode = true;
    config.bootstrap = Some(bootstrap);
    DhtClient::build(config).expect("a free port")
}

/// Asks away from the runtime that the relays run on.
async fn asked(question: impl FnOnce() -> Answer + Send + 'static) -> Answer {
    tokio::task::spawn_blocking(question)
        .await
        .expect("answered")
}

#[tokio::test]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_what_one_relay_takes_another_finds_in_the_dht() {
    let dht = TestDht::start().await;
    let (_one, first) = dht.relay().await;
    let (_two, second) = dht.relay().await;
    let alice = Keypair::random();
    let at = now();
    let old = packet(&alice, "old", at);
    let here = first.address();
    let there = second.address();
    let key = alice.public_key();

    let sent = old.clone();
    let taken = asked(move || put(here, &sent)).await;
    assert_eq!(taken.status, 204, "{}", taken.text());
    let nodes = taken.header("pkarr-dht-stored-nodes").expect("a number");
    assert_ne!(nodes, "0");
    let owner = alice.clone();
    let found = asked(move || get(there, &owner)).await;
    assert!(found.packet(&key).is_same_as(&old));

    // The second relay gives what it has, until somebody asks for the network's.
    let new = packet(&alice, "new", at + 1);
    let sent = new.clone();
    assert_eq!(asked(move || put(here, &sent)).await.status, 204);
    let with = |policy: &str| {
        let path = format!("{}?policy={policy}", path(&alice));
        asked(move || ask(there, "GET", &path, "", b""))
    };
    assert!(with("CacheFirst").await.packet(&key).is_same_as(&old));
    // A look-up that is still under way answers with what it has seen.
    let end = Instant::now() + crate::deadline();
    while !with("NetworkOnly").await.packet(&key).is_same_as(&new) {
        assert!(Instant::now() < end, "the DHT has a newer one");
    }
    assert!(with("CacheOnly").await.packet(&key).is_same_as(&new));
    let stranger = Keypair::random();
    assert_eq!(asked(move || get(there, &stranger)).await.status, 404);

    // It refuses what the DHT knows to be old, although it has not seen the newest.
    let newest = packet(&alice, "newest", at + 9);
    let sent = newest.clone();
    assert_eq!(asked(move || put(here, &sent)).await.status, 204);
    let stale = packet(&alice, "stale", at + 5);
    assert_eq!(asked(move || put(there, &stale)).await.status, 409);
    assert!(with("CacheFirst").await.packet(&key).is_same_as(&newest));
    first.stop().await;
    second.stop().await;
    assert_eq!(dht.nodes.len(), 5);
}

#[tokio::test]
async fn without_a_dht_in_reach_a_relay_keeps_and_gives_packets() {
    // A socket that never answers.
    let silent = std::net::UdpSocket::bind("127.0.0.1:0").expect("a free port");
    let Ok(SocketAddr::V4(nowhere)) = silent.local_addr() else {
        panic!("an IPv4 socket");
    };
    let (_folder, mut config) = alone();
    in_dht(&mut config, &[nowhere]);
    config.packets.ttl_min_secs = 0;
    let relay = Relay::start(config).await.expect("started");
    let address = relay.address();
    let alice = Keypair::random();
    let mut present = packet(&alice, "here", now());
    present.set_last_seen(&0.into());
    let sent = present.clone();
    let taken = asked(move || put(address, &sent)).await;
    assert_eq!(taken.status, 204, "{}", taken.text());
    assert_eq!(taken.header("pkarr-dht-stored-nodes"), Some("0"));
    let owner = alice.clone();
    let key = alice.public_key();
    let found = asked(move || get(address, &owner)).await;
    assert!(found.packet(&key).is_same_as(&present));
    let stranger = Keypair::random();
    assert_eq!(asked(move || get(address, &stranger)).await.status, 404);
    relay.stop().await;
}
