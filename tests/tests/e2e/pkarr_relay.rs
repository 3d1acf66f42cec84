//! Members who learn each other's addresses from this repository's own Pkarr relay.

use std::{net::SocketAddr, sync::Arc};

use kukuri_application::{
    ports::{PeerEvent, TopicNetwork as _},
    testing::deadline,
};
use kukuri_domain::TopicKeys;
use kukuri_infra_iroh::{Network, NetworkConfig, NetworkMode, dht::PublishedAddresses};
use kukuri_node::platform::SystemClock;
use kukuri_pkarr_relay::{Config, Relay};
use tokio::time::{sleep, timeout};

async fn node(relay: &str, secret: u8, published: PublishedAddresses) -> Network {
    let config = NetworkConfig {
        mode: NetworkMode::Serverless,
        pkarr_relays: vec![relay.to_owned()],
        published,
        ..NetworkConfig::loopback()
    };
    let clock = Arc::new(SystemClock::start());
    let started = Network::start(&[secret; 32], config, Vec::new(), clock).await;
    started.expect("loopback is there")
}

#[tokio::test]
async fn a_member_is_reached_by_its_id_through_our_pkarr_relay() {
    let folder = tempfile::tempdir().expect("a folder");
    let mut config = Config {
        bind: SocketAddr::from(([127, 0, 0, 1], 0)),
        data: Some(folder.path().to_owned()),
        ..Config::default()
    };
    config.dht.enabled = false;
    let relay = Relay::start(config).await.expect("started");
    let url = format!("http://{}", relay.address());

    let alice = node(&url, 0xa1, PublishedAddresses::Direct).await;
    let published = timeout(deadline(), async {
        while relay.kept().0 == 0 {
            sleep(std::time::Duration::from_millis(20)).await;
        }
    });
    published.await.expect("the relay takes alice's addresses");
    let bob = node(&url, 0xb0, PublishedAddresses::None).await;
    let keys = Arc::new(TopicKeys::public("lobby".parse().expect("a name")));
    let _at_bob = bob.join(keys.clone()).await.expect("open");
    let mut at_alice = alice.join(keys.clone()).await.expect("open");
    let dialled = bob.dial(keys.swarm, alice.local_peer(), Vec::new(), true);
    dialled.await.expect("the relay knows where");
    let met = timeout(deadline(), async {
        while let Some(event) = at_alice.events.recv().await {
            if matches!(event, PeerEvent::NeighborUp { peer, .. } if peer == bob.local_peer()) {
                return;
            }
        }
    });
    met.await.expect("alice sees bob");
    assert_eq!(relay.kept().0, 1, "bob publishes nothing");
    relay.stop().await;
}
