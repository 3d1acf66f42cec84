//! A neighbour that answers, but does not read its gossip.

use bytes::Bytes;
use iroh::{
    Endpoint,
    endpoint::{Connection, RecvStream, SendStream},
};
use iroh_gossip::net::GOSSIP_ALPN;
use kukuri_domain::{PeerId, TopicKeys, limits::GOSSIP_PAYLOAD_BYTES_MAX};
use kukuri_infra_iroh::Network;
use kukuri_ports::{PeerEvent, TopicLink, TopicNetwork as _, testing::within};

use crate::support::{
    addresses, framed, message, next, pair, raw_addr, raw_peer_with_window, read_frame,
};

/// iroh-gossip's messages `Join` and `Neighbor` without addresses, and how its `Disconnect` and `Gossip` begin.
const JOIN: &[u8] = &[0, 0, 0];
const NEIGHBOR: &[u8] = &[0, 4, 0, 0];
const DISCONNECT: &[u8] = &[0, 5];
const GOSSIP: &[u8] = &[1, 0];

/// Twice as many of the longest messages as a neighbour's queue holds.
const FLOOD: u32 = 512;

struct SlowPeer {
    id: PeerId,
    send: SendStream,
    recv: RecvStream,
    connection: Connection,
    _endpoint: Endpoint,
}

/// Joins the topic at `node`, and reads nothing until the test does.
async fn slow_peer(node: &Network, link: &mut TopicLink, keys: &TopicKeys) -> SlowPeer {
    let endpoint = raw_peer_with_window(&[], 16_384).await;
    let addr = raw_addr(node, &addresses(node).await);
    let connection = endpoint.connect(addr, GOSSIP_ALPN).await.expect("it is up");
    let mut send = connection.open_uni().await.expect("a stream");
    let opening = [framed(&keys.swarm.0), framed(JOIN)].concat();
    send.write_all(&opening).await.expect("open");
    let id = PeerId(*endpoint.id().as_bytes());
    assert!(matches!(next(link).await, PeerEvent::NeighborUp { peer, .. } if peer == id));
    let recv = within(connection.accept_uni()).await.expect("an answer");
    SlowPeer {
        id,
        send,
        recv,
        connection,
        _endpoint: endpoint,
    }
}

#[tokio::test]
async fn a_full_queue_delays_nobody_else_and_drops_only_data() {
    let ((a, mut at_a), (_b, mut at_b), keys) = pair("lobby").await;
    let mut slow = slow_peer(&a, &mut at_a, &keys).await;
    for n in 0..FLOOD {
        let mut payload = n.to_be_bytes().to_vec();
        payload.resize(GOSSIP_PAYLOAD_BYTES_MAX, 0);
        let sent = a.broadcast(keys.swarm, Bytes::from(payload.clone()));
        within(sent).await.expect("fits");
        assert_eq!(message(&mut at_b).await.1, payload);
    }

    // The goodbye waits behind the full queue.
    a.leave(keys.swarm).await.expect("open");
    assert!(within(at_a.events.recv()).await.is_none());
    assert_eq!(read_frame(&mut slow.recv).await, keys.swarm.0);
    let mut received = 0;
    loop {
        let frame = within(read_frame(&mut slow.recv)).await;
        if frame.starts_with(DISCONNECT) {
            break;
        }
        received += u32::from(frame.starts_with(GOSSIP));
    }
    assert!((250..270).contains(&received), "{received} of {FLOOD}");
}

#[tokio::test]
async fn a_peer_that_asks_without_end_and_reads_no_answer_is_disconnected() {
    let ((a, mut at_a), _b, keys) = pair("lobby").await;
    let mut slow = slow_peer(&a, &mut at_a, &keys).await;
    // Every second one is answered.
    let requests = framed(NEIGHBOR).repeat(1_000);
    within(async { while slow.send.write_all(&requests).await.is_ok() {} }).await;
    let reason = slow.connection.closed().await.to_string();
    assert!(reason.contains("does not read"), "{reason}");
    assert!(matches!(next(&mut at_a).await, PeerEvent::NeighborDown(peer) if peer == slow.id));
}
