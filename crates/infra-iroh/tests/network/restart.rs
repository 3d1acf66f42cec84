//! A node that ended without a goodbye, and starts again before its neighbour has noticed.

use std::{sync::Arc, time::Duration};

use bytes::Bytes;
use futures_util::FutureExt as _;
use kukuri_domain::TopicKeys;
use kukuri_infra_iroh::{Network, NetworkConfig};
use kukuri_ports::{TopicLink, TopicNetwork as _, testing::within};
use tokio::time::timeout;

use crate::support::{dial, fresh_secret, message, neighbour_up, node, start_as, topic};

/// The times that discovery gives its first three dials. After the fourth it pauses for longer than a command waits.
const REDIAL_AFTER_MS: [u64; 3] = [600, 1_200, 2_400];

async fn join(node: &Network, keys: &Arc<TopicKeys>) -> TopicLink {
    node.join(keys.clone()).await.expect("it joins")
}

/// Dials as discovery does, at most four times.
async fn connect(from: &Network, link: &mut TopicLink, keys: &TopicKeys, to: &Network) {
    for patience in REDIAL_AFTER_MS.map(Duration::from_millis) {
        // A dial that fails is repeated like one that gets no reply.
        let _ = dial(from, keys, to).await;
        if timeout(patience, neighbour_up(link, to)).await.is_ok() {
            return;
        }
    }
    dial(from, keys, to).await.expect("it answers");
    within(neighbour_up(link, to)).await;
}

#[tokio::test]
async fn a_killed_node_gets_its_neighbour_back_whoever_had_dialled() {
    let dialled = topic("dialled");
    let accepted = topic("accepted");
    let secret = fresh_secret();
    let peer = node().await;
    let mut peer_dialled = join(&peer, &dialled).await;
    let mut peer_accepted = join(&peer, &accepted).await;

    let process = tokio::runtime::Runtime::new().expect("a runtime");
    let keys = (dialled.clone(), accepted.clone());
    let other = peer.clone();
    let first = process.spawn(async move {
        let first = start_as(secret, NetworkConfig::loopback()).await;
        let mut links = (join(&first, &keys.0).await, join(&first, &keys.1).await);
        connect(&first, &mut links.0, &keys.0, &other).await;
        let sent = first.broadcast(keys.0.swarm, Bytes::from_static(b"hi"));
        sent.await.expect("it is sent");
        (first, links)
    });
    let (first, _links) = first.await.expect("it connects");
    // The message follows the last frame of the handshake.
    message(&mut peer_dialled).await;
    connect(&peer, &mut peer_accepted, &accepted, &first).await;
    process.shutdown_background();

    let second = start_as(secret, NetworkConfig::loopback()).await;
    let mut links = (
        join(&second, &dialled).await,
        join(&second, &accepted).await,
    );
    // At once, so that the connection is good in one topic after the other has asked over it.
    tokio::join!(
        connect(&second, &mut links.1, &accepted, &peer),
        connect(&second, &mut links.0, &dialled, &peer),
    );
}

#[tokio::test]
async fn asking_in_vain_in_a_topic_that_the_peer_lacks_costs_no_other_neighbour() {
    let shared = topic("shared");
    let ours = topic("ours");
    let a = node().await;
    let b = node().await;
    let mut at_a = join(&a, &shared).await;
    let mut at_b = join(&b, &shared).await;
    let _ours = join(&a, &ours).await;
    connect(&a, &mut at_a, &shared, &b).await;
    neighbour_up(&mut at_b, &a).await;
    for _ in 0..4 {
        dial(&a, &ours, &b).await.expect("it answers");
    }
    let lost = at_a.events.recv().now_or_never();
    assert!(lost.is_none(), "{lost:?}");
}
