//! Series of messages, dials and calls, storage and application apart. Each must succeed; how long
//! they took is only printed.

use std::time::{Duration, Instant};

use bytes::Bytes;
use kukuri_ports::{PeerEvent, SyncAnswer, SyncRequest, TopicNetwork as _};

use crate::support::{answer_one, dial, neighbour_up, next, node, now, pair, topic};

fn report(what: &str, mut times: Vec<Duration>) {
    times.sort_unstable();
    let at = |part: f64| times[((times.len() - 1) as f64 * part) as usize];
    eprintln!(
        "{what}: p50 {:?}, p95 {:?}, p99 {:?}, max {:?} ({} trials)",
        at(0.5),
        at(0.95),
        at(0.99),
        at(1.0),
        times.len()
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn messages_cross_one_after_the_other() {
    let ((a, mut at_a), (_b, mut at_b), keys) = pair("lobby").await;
    let mut times = Vec::new();
    for n in 0..100_u32 {
        let mut payload = vec![0; 300];
        payload[..4].copy_from_slice(&n.to_be_bytes());
        let started = Instant::now();
        a.broadcast(keys.swarm, Bytes::from(payload))
            .await
            .expect("fits");
        loop {
            if let PeerEvent::Message { payload, .. } = next(&mut at_b).await {
                assert_eq!(payload[..4], n.to_be_bytes());
                break;
            }
        }
        times.push(started.elapsed());
    }
    report("message of 300 bytes, one way", times);
    at_a.events.close();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_dial_ends_in_a_neighbour() {
    let keys = topic("lobby");
    let mut dials = Vec::new();
    let mut neighbours = Vec::new();
    let mut met = Vec::new();
    for trial in 0..9 {
        let a = node().await;
        let b = node().await;
        let _at_a = a.join(keys.clone()).await.expect("open");
        let mut at_b = b.join(keys.clone()).await.expect("open");
        let started = Instant::now();
        if trial % 3 == 2 {
            let to = crate::support::addresses(&a).await;
            b.dial(keys.swarm, a.local_peer(), to, false)
                .await
                .expect("reachable");
            neighbour_up(&mut at_b, &a).await;
            met.push(started.elapsed());
        } else {
            dial(&b, &keys, &a).await.expect("reachable");
            dials.push(started.elapsed());
            neighbour_up(&mut at_b, &a).await;
            neighbours.push(started.elapsed());
        }
        tokio::join!(a.shutdown(), b.shutdown());
    }
    report("dial to report", dials);
    report("dial of a stranger to neighbour (meet first)", met);
    report("dial to neighbour", neighbours);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn calls_are_answered_one_after_the_other() {
    let ((a, mut at_a), (b, _at_b), keys) = pair("lobby").await;
    let mut times = Vec::new();
    for _ in 0..50 {
        let started = Instant::now();
        let request = SyncRequest::Newest { n: 1, before: None };
        let ask = b.request_sync(keys.swarm, a.local_peer(), request, now());
        let (answer, _) = tokio::join!(ask, answer_one(&mut at_a, SyncAnswer::nothing()));
        answer.expect("answered");
        times.push(started.elapsed());
    }
    eprintln!("first call, connection included: {:?}", times[0]);
    report("call over the kept connection", times.split_off(1));
}
