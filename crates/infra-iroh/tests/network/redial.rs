//! A dial that is under way takes a new path at once, and not at QUIC's next retransmission.

use std::{
    net::SocketAddr,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
};

use futures_util::{
    StreamExt as _,
    stream::{self, BoxStream},
};
use iroh::{
    EndpointId, TransportAddr,
    address_lookup::{AddressLookup, EndpointData, EndpointInfo, Error, Item},
};
use kukuri_domain::PeerAddress;
use kukuri_infra_iroh::{Network, NetworkConfig};
use kukuri_ports::{DialReport, TopicNetwork as _, testing::deadline};
use tokio::{net::UdpSocket, sync::watch, time::timeout};

use crate::support::{MachineClock, addresses, fresh_secret, node, topic};

/// A socket that answers nothing.
struct Silent(UdpSocket);

impl Silent {
    async fn new() -> Self {
        Self(UdpSocket::bind("127.0.0.1:0").await.expect("a free port"))
    }

    fn address(&self) -> SocketAddr {
        self.0.local_addr().expect("bound")
    }

    /// The connection id of the next packet, which names its handshake (RFC 9000, 17.2).
    async fn handshake(&self) -> Vec<u8> {
        let mut packet = [0; 2_048];
        let received = timeout(deadline(), self.0.recv(&mut packet)).await;
        received.expect("in time").expect("a packet");
        packet[6..6 + usize::from(packet[5])].to_vec()
    }
}

/// Yields one address when the test says so, and counts how often it is asked.
#[derive(Debug, Clone, Default)]
struct LateLookup {
    address: watch::Sender<Option<SocketAddr>>,
    asked: Arc<AtomicUsize>,
}

impl AddressLookup for LateLookup {
    fn resolve(&self, peer: EndpointId) -> Option<BoxStream<'static, Result<Item, Error>>> {
        self.asked.fetch_add(1, Ordering::Relaxed);
        let mut address = self.address.subscribe();
        let item = async move {
            let address = *address.wait_for(Option::is_some).await.expect("kept");
            let data = EndpointData::from_iter(address.map(TransportAddr::Ip));
            Ok(Item::new(
                EndpointInfo::from_parts(peer, data),
                "late",
                None,
            ))
        };
        Some(stream::once(item).boxed())
    }
}

#[tokio::test]
async fn an_address_from_a_lookup_gets_a_new_handshake_and_no_second_lookup() {
    let lookup = LateLookup::default();
    let lookups: Vec<Box<dyn AddressLookup>> = vec![Box::new(lookup.clone())];
    let secret = fresh_secret();
    let config = NetworkConfig::loopback();
    let from = Network::start(&secret, config, lookups, Arc::new(MachineClock));
    let from = from.await.expect("loopback is there");
    let keys = topic("lobby");
    let _link = from.join(keys.clone()).await.expect("open");
    let old = Silent::new().await;
    let new = Silent::new().await;
    let peer = kukuri_infra_iroh::peer_id_of(&fresh_secret());
    let dial = from.dial(keys.swarm, peer, vec![PeerAddress::Ip(old.address())], true);
    let watched = async {
        let first = old.handshake().await;
        lookup.address.send_replace(Some(new.address()));
        // One packet of the first handshake may come there too: the one that closes it.
        let next = [new.handshake().await, new.handshake().await];
        assert_ne!(next, [first.clone(), first], "only retransmissions came");
    };
    tokio::select! {
        ended = dial => panic!("nobody answers: {ended:?}"),
        () = watched => assert_eq!(lookup.asked.load(Ordering::Relaxed), 1),
    }
}

#[tokio::test]
async fn an_address_from_a_ticket_or_the_lan_reaches_a_dial_that_is_under_way() {
    let from = node().await;
    let to = node().await;
    let keys = topic("lobby");
    let _at_from = from.join(keys.clone()).await.expect("open");
    let _at_to = to.join(keys.clone()).await.expect("open");
    let old = Silent::new().await;
    let at = vec![PeerAddress::Ip(old.address())];
    let dial = from.dial(keys.swarm, to.local_peer(), at, true);
    let (report, ()) = tokio::join!(dial, async {
        old.handshake().await;
        from.remember(to.local_peer(), addresses(&to).await);
    });
    assert!(matches!(report, Ok(DialReport::Asked { .. })), "{report:?}");
}

#[tokio::test]
async fn a_handshake_that_stalls_is_replaced() {
    let from = node().await;
    let keys = topic("lobby");
    let _link = from.join(keys.clone()).await.expect("open");
    let silent = Silent::new().await;
    let peer = kukuri_infra_iroh::peer_id_of(&fresh_secret());
    let at = vec![PeerAddress::Ip(silent.address())];
    let replaced = async {
        let first = silent.handshake().await;
        while silent.handshake().await == first {}
    };
    tokio::select! {
        ended = from.dial(keys.swarm, peer, at, true) => panic!("one handshake only: {ended:?}"),
        () = replaced => {}
    }
}

#[tokio::test]
async fn a_member_that_is_not_connected_has_its_remembered_addresses_for_a_ticket() {
    let network = node().await;
    let peer = kukuri_infra_iroh::peer_id_of(&fresh_secret());
    let at = vec![PeerAddress::Ip(Silent::new().await.address())];
    network.remember(peer, at.clone());
    assert_eq!(network.addresses_of(peer).await, at);
}
