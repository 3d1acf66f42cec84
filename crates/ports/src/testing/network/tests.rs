//! The fake network itself: links, dials, calls, full channels.

use futures_util::FutureExt as _;
use kukuri_domain::roster::OwnerSecret;

use super::*;
use crate::{
    Priority, Query,
    testing::contract::{calls, group_questions},
};

const A: PeerId = PeerId([1; 32]);
const B: PeerId = PeerId([2; 32]);
const C: PeerId = PeerId([3; 32]);

fn lobby() -> Arc<TopicKeys> {
    Arc::new(TopicKeys::public("lobby".parse().expect("a valid name")))
}

async fn next(link: &mut TopicLink) -> PeerEvent {
    link.events.recv().await.expect("the link is open")
}

#[tokio::test]
async fn dialling_links_members_and_messages_cross_others() {
    let hub = Hub::new();
    let keys = lobby();
    let a = hub.network(A);
    let b = hub.network(B);
    let c = hub.network(C);
    let mut at_a = a.join(keys.clone()).await.expect("open");
    assert_eq!(
        b.dial(keys.swarm, A, vec![], true)
            .await
            .expect_err("not joined")
            .to_string(),
        NetworkError::NotJoined.to_string()
    );
    let mut at_b = b.join(keys.clone()).await.expect("open");
    let mut at_c = c.join(keys.clone()).await.expect("open");
    b.dial(keys.swarm, A, vec![], true)
        .await
        .expect("reachable");
    c.dial(keys.swarm, B, vec![], false)
        .await
        .expect("reachable");
    assert!(matches!(
        next(&mut at_a).await,
        PeerEvent::NeighborUp {
            peer: B,
            inbound: true
        }
    ));
    assert!(matches!(
        next(&mut at_c).await,
        PeerEvent::NeighborUp {
            peer: B,
            inbound: false
        }
    ));
    a.broadcast(keys.swarm, Bytes::from_static(b"hi"))
        .await
        .expect("fits");
    let PeerEvent::Message { from, payload, .. } = next(&mut at_c).await else {
        panic!("a message was expected");
    };
    assert_eq!((from, &payload[..]), (B, &b"hi"[..]));
    drop(at_a);
    assert!(matches!(
        next(&mut at_b).await,
        PeerEvent::NeighborUp { peer: A, .. }
    ));
    assert!(matches!(
        next(&mut at_b).await,
        PeerEvent::NeighborUp { peer: C, .. }
    ));
    assert!(matches!(next(&mut at_b).await, PeerEvent::Message { .. }));
    assert!(matches!(next(&mut at_b).await, PeerEvent::NeighborDown(A)));
    assert!(!hub.is_joined(keys.swarm, A));
}

#[tokio::test(start_paused = true)]
async fn the_dead_fail_and_strangers_say_so() {
    let hub = Hub::new();
    let keys = lobby();
    let a = hub.network(A);
    let _b = hub.network(B);
    let _link = a.join(keys.clone()).await.expect("open");
    hub.set_unreachable_after(Duration::from_secs(10));
    let started = tokio::time::Instant::now();
    let error = a
        .dial(keys.swarm, C, vec![], true)
        .await
        .expect_err("nobody there");
    assert!(matches!(error, NetworkError::Unreachable { peer: C, .. }));
    assert_eq!(started.elapsed(), Duration::from_secs(10));
    let report = a
        .dial(keys.swarm, B, vec![], false)
        .await
        .expect("reachable");
    assert_eq!(report, DialReport::NotAMember);
    assert_eq!(hub.dials(A), [C, B]);
}

#[tokio::test]
async fn calls_are_answered_by_the_member_and_refused_by_others() {
    let hub = Hub::new();
    let keys = lobby();
    let a = hub.network(A);
    let b = hub.network(B);
    let _at_a = a.join(keys.clone()).await.expect("open");
    let ask = || a.request_sync(keys.swarm, B, SyncRequest::Get(vec![]), UnixMs(0));
    assert!(matches!(ask().await, Err(NetworkError::Refused { .. })));
    let mut at_b = b.join(keys.clone()).await.expect("open");
    let serve = async {
        let PeerEvent::Request(call) = next(&mut at_b).await else {
            panic!("a call was expected");
        };
        assert_eq!((call.peer, call.request), (A, SyncRequest::Get(vec![])));
        call.reply
            .send(SyncAnswer::Events {
                events: vec![],
                more: true,
            })
            .expect("it waits");
    };
    let (answer, ()) = tokio::join!(ask(), serve);
    assert!(answer.expect("answered").into_events().1);
}

#[tokio::test]
async fn a_full_channel_loses_messages_but_no_neighbour() {
    let hub = Hub::new();
    let keys = lobby();
    hub.set_channel_capacity(1);
    let a = hub.network(A);
    let b = hub.network(B);
    let mut at_a = a.join(keys.clone()).await.expect("open");
    let _at_b = b.join(keys.clone()).await.expect("open");
    hub.inject(keys.swarm, A, C, Bytes::from_static(b"1"));
    hub.inject(keys.swarm, A, C, Bytes::from_static(b"2"));
    hub.inject(keys.swarm, A, C, Bytes::from_static(b"3"));
    b.dial(keys.swarm, A, vec![], true)
        .await
        .expect("reachable");
    assert!(matches!(next(&mut at_a).await, PeerEvent::Message { .. }));
    hub.inject(keys.swarm, A, C, Bytes::from_static(b"4"));
    assert!(matches!(next(&mut at_a).await, PeerEvent::Lagged));
    hub.inject(keys.swarm, A, C, Bytes::from_static(b"5"));
    assert!(matches!(
        next(&mut at_a).await,
        PeerEvent::NeighborUp { peer: B, .. }
    ));
}

#[tokio::test(start_paused = true)]
async fn private_topics_are_asked_about() {
    let hub = Hub::new();
    let a = hub.network(A);
    let b = hub.network(B);
    group_questions(&*a, &*b, vec![address_of(B)]).await;
}

#[tokio::test(start_paused = true)]
async fn calls_are_carried_by_the_directory_and_by_the_lan() {
    let hub = Hub::new();
    let directory = FakeDirectory::default();
    let peers = [A, B, C].map(|peer| hub.network(peer).local_peer());
    let in_directory = peers.map(|peer| directory.source(peer));
    for [a, b, c] in [in_directory, peers.map(|peer| hub.lan(peer))] {
        calls([(A, &*a), (B, &*b), (C, &*c)], UnixMs(0)).await;
    }
}

fn call_of_a() -> Call {
    let owner = OwnerSecret::new([1; 32]).expect("a key");
    owner.call(GroupId([1; 32]), A)
}

fn query(minute: u64) -> Query {
    Query {
        topic: Arc::new(TopicKeys::of_calls(GroupId([1; 32]), &[2; 32])),
        now: UnixMs(minute * 60_000),
        timeout_ms: 1_000,
        priority: Priority::background(),
    }
}

#[tokio::test]
async fn a_call_in_the_directory_expires_and_a_deaf_peer_reads_none() {
    let directory = FakeDirectory::default();
    let a = directory.source(A);
    let b = directory.source(B);
    let written = a.write_call(query(0), call_of_a()).await;
    written.expect("it is written");
    assert_eq!(b.calls(query(119)).count().await, 1);
    assert_eq!(b.calls(query(120)).count().await, 0);
    directory.set_reads_calls(B, false);
    assert_eq!(b.calls(query(0)).count().await, 0);
}

#[tokio::test]
async fn a_call_on_the_lan_crosses_no_cut_link_and_ends_with_its_offer() {
    let hub = Hub::new();
    let _node = hub.network(A);
    let a = hub.lan(A);
    let b = hub.lan(B);
    hub.set_connected(A, B, false);
    let mut offer = a.offer_call(query(0).topic, call_of_a());
    assert_eq!((&mut offer).now_or_never(), None);
    let mut heard = b.calls(query(0));
    assert!(heard.next().now_or_never().is_none());
    hub.set_connected(A, B, true);
    assert!(matches!(heard.next().await, Some(Ok(call)) if call == call_of_a()));
    drop(offer);
    assert!(b.calls(query(0)).next().now_or_never().is_none());
}
