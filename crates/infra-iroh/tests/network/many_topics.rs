//! Two nodes that share very many topics, and what is done once for all of them.

use std::{
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use bytes::Bytes;
use futures_util::future::{join_all, try_join_all};
use iroh::Endpoint;
use iroh_gossip::net::GOSSIP_ALPN;
use kukuri_domain::{
    TopicKeys,
    limits::MEET_TAGS_MAX,
    wire::{MEET_ALPN, MeetFrame},
};
use kukuri_infra_iroh::Network;
use kukuri_ports::{DialReport, SyncAnswer, SyncRequest, TopicLink, TopicNetwork as _};
use tokio::task::JoinSet;

use crate::support::{
    addresses, call, framed, message, neighbour_up, node, now, raw_id, raw_peer, read_frame, topic,
};

/// More than one meeting shows, and more than the streams that QUIC allows where nobody says a number.
const TOPICS: usize = MEET_TAGS_MAX + 88;

/// Topics that are dialled at the same time.
const AT_ONCE: usize = 50;

fn topics(count: usize) -> Vec<Arc<TopicKeys>> {
    (0..count).map(|n| topic(&format!("topic {n}"))).collect()
}

async fn joined(node: &Network, topics: &[Arc<TopicKeys>]) -> Vec<TopicLink> {
    let links = topics.iter().map(|keys| node.join(keys.clone()));
    try_join_all(links).await.expect("open")
}

#[tokio::test]
async fn strangers_find_out_that_they_share_six_hundred_topics() {
    let a = node().await;
    let b = node().await;
    let topics = topics(TOPICS);
    let mut at_a = joined(&a, &topics).await;
    let mut at_b = joined(&b, &topics).await;
    let to = addresses(&a).await;
    let dials = topics
        .iter()
        .map(|keys| b.dial(keys.swarm, a.local_peer(), to.clone(), false));
    for report in try_join_all(dials).await.expect("reachable") {
        assert!(matches!(report, DialReport::Asked { .. }), "{report:?}");
    }
    for (at_a, at_b) in at_a.iter_mut().zip(&mut at_b) {
        neighbour_up(at_a, &b).await;
        neighbour_up(at_b, &a).await;
    }
    for (keys, at_a) in topics.iter().zip(&mut at_a) {
        let text = Bytes::from(keys.name.to_string());
        b.broadcast(keys.swarm, text.clone()).await.expect("fits");
        assert_eq!(message(at_a).await.1, text);
    }
}

/// Accepts connections, and counts those of a protocol. To a meeting it shows no topic.
async fn counted(peer: Endpoint, alpn: &'static [u8], count: Arc<AtomicUsize>) {
    while let Some(incoming) = peer.accept().await {
        let Ok(connection) = incoming.await else {
            continue;
        };
        if connection.alpn() != alpn {
            continue;
        }
        count.fetch_add(1, Ordering::Relaxed);
        tokio::spawn(async move {
            if alpn == MEET_ALPN {
                let (mut send, mut recv) = connection.accept_bi().await.expect("a stream");
                let opened = MeetFrame::decode(&read_frame(&mut recv).await);
                assert!(matches!(opened, Ok(MeetFrame::Open { .. })), "{opened:?}");
                let nonce = [1; 32];
                let tags = vec![[2; 16]; 16];
                let shown = MeetFrame::Tags { nonce, tags }.encode();
                send.write_all(&framed(&shown)).await.expect("open");
                read_frame(&mut recv).await;
            }
            connection.closed().await;
        });
    }
}

/// The reports of dials in all topics at the same time, and how many connections that took.
async fn dialled(alpn: &'static [u8], is_member: bool) -> (Vec<DialReport>, usize) {
    let a = node().await;
    let topics = topics(AT_ONCE);
    let _links = joined(&a, &topics).await;
    let peer = raw_peer(&[alpn]).await;
    let (id, at) = raw_id(&peer);
    let count = Arc::default();
    let counting = tokio::spawn(counted(peer, alpn, Arc::clone(&count)));
    let dials = topics
        .iter()
        .map(|keys| a.dial(keys.swarm, id, at.clone(), is_member));
    let reports = join_all(dials).await.into_iter();
    let reports = reports.map(|report| report.expect("reachable")).collect();
    counting.abort();
    (reports, count.load(Ordering::Relaxed))
}

#[tokio::test]
async fn one_meeting_is_enough_for_all_topics() {
    let (reports, meetings) = dialled(MEET_ALPN, false).await;
    assert!(
        reports
            .iter()
            .all(|report| *report == DialReport::NotAMember)
    );
    // One more for those who asked when the first had begun.
    assert!((1..=2).contains(&meetings), "{meetings} meetings");
}

#[tokio::test]
async fn one_connection_carries_the_gossip_of_all_topics() {
    let (reports, connections) = dialled(GOSSIP_ALPN, true).await;
    let is_asked = |report: &DialReport| matches!(report, DialReport::Asked { .. });
    assert!(reports.iter().all(is_asked));
    assert_eq!(connections, 1);
}

#[tokio::test]
async fn a_slow_member_that_is_asked_in_many_topics_sends_nobody_away() {
    // Four are answered at once: with all of them waiting it would lose patience with the last.
    const SLOW: Duration = Duration::from_millis(700);
    let a = node().await;
    let b = node().await;
    let topics = topics(20);
    let _at_a = joined(&a, &topics).await;
    let mut answering = JoinSet::new();
    for mut at_b in joined(&b, &topics).await {
        answering.spawn(async move {
            let asked = call(&mut at_b).await;
            tokio::time::sleep(SLOW).await;
            let events = Vec::new();
            let more = false;
            asked.reply.send(SyncAnswer::Events { events, more })
        });
    }
    a.remember(b.local_peer(), addresses(&b).await);
    let calls = topics
        .iter()
        .map(|keys| a.request_sync(keys.swarm, b.local_peer(), SyncRequest::Author, now()));
    for answer in join_all(calls).await {
        answer.expect("it has its turn");
    }
}
