//! Asking about private topics: what members get, and what strangers see.

use std::{collections::BTreeSet, time::Duration};

use iroh::endpoint::Connection;
use kukuri_domain::{
    AuthorId, EventId, PeerId, SignedEvent,
    presence::{Side, group_proof},
    topic::GroupId,
    wire::{GROUP_ALPN, GroupFrame, GroupRefusal, GroupRequest, WireEvent},
};
use kukuri_infra_iroh::Network;
use kukuri_ports::{
    GroupAnswer, GroupError, GroupLog, GroupQuestion, GroupReply, IncomingQuestion,
    TopicNetwork as _, testing::contract::group_questions,
};
use tokio::{
    sync::{mpsc, oneshot},
    time::{Instant, sleep},
};

use crate::{
    group_liars::RawStream,
    support::{addresses, node, raw_addr, raw_id, raw_peer},
};

pub const GROUP: GroupId = GroupId([1; 32]);
const OTHER: GroupId = GroupId([2; 32]);

/// Something as long as a statement. Its signature is nobody's.
pub fn statement(n: u32) -> SignedEvent {
    statement_of(n, 100)
}

fn statement_of(n: u32, content_bytes: usize) -> SignedEvent {
    let mut id = [0; 32];
    id[..4].copy_from_slice(&n.to_be_bytes());
    let wire = WireEvent {
        id: EventId(id),
        author: AuthorId([0x79; 32]),
        created_at: 1_700_000_000,
        kind: 9_478,
        tags: vec![vec!["h".into(), "0".repeat(64)], vec!["-".into()]],
        content: "x".repeat(content_bytes),
        sig_r: [1; 32],
        sig_s: [2; 32],
    };
    wire.into_signed().expect("within the limits")
}

/// Asks `to` as `from`.
pub async fn ask(
    from: &Network,
    to: &Network,
    question: GroupQuestion,
) -> Result<GroupAnswer, GroupError> {
    let at = addresses(to).await;
    from.ask_group(GROUP, to.local_peer(), at, question).await
}

fn served_with(log: GroupLog) -> (GroupReply, oneshot::Receiver<Vec<SignedEvent>>) {
    let (learned, taken) = oneshot::channel();
    (GroupReply::Log { log, learned }, taken)
}

/// Serves everybody with this log.
pub async fn serve_all(mut calls: mpsc::Receiver<IncomingQuestion>, log: GroupLog) {
    while let Some(call) = calls.recv().await {
        // The asker may have gone.
        let _ = call.reply.send(served_with(log.clone()).0);
    }
}

#[tokio::test]
async fn the_promises_about_private_topics_hold() {
    let opener = node().await;
    let accepter = node().await;
    let at = addresses(&accepter).await;
    group_questions(&opener, &accepter, at).await;
}

#[tokio::test]
async fn thousands_of_statements_on_both_sides_become_one_log() {
    let a = node().await;
    let b = node().await;
    let log = |range: std::ops::Range<u32>| GroupLog::new(range.map(statement).collect());
    let ours = log(0..9_000);
    let theirs = log(5_000..15_000);
    let mut calls = b.serve_group(GROUP);
    let (reply, taken) = served_with(theirs.clone());
    let decision = async {
        let call = calls.recv().await.expect("it is asked");
        call.reply.send(reply).expect("the asker waits");
        taken.await.expect("handed over")
    };
    let asked = ask(&a, &b, GroupQuestion::Log(ours.clone()));
    let (answer, learned) = tokio::join!(asked, decision);
    let Ok(GroupAnswer::Log {
        lacked,
        is_complete: true,
    }) = answer
    else {
        panic!("the exchange is not complete");
    };
    assert_eq!((lacked.len(), learned.len()), (6_000, 5_000));
    let all = |log: &GroupLog, more: &[SignedEvent]| -> BTreeSet<EventId> {
        log.ids().chain(more.iter().map(SignedEvent::id)).collect()
    };
    assert_eq!(all(&ours, &lacked), all(&theirs, &learned));
}

#[tokio::test]
async fn more_than_one_exchange_may_have_takes_another_one() {
    let a = node().await;
    let b = node().await;
    // Some 11 MiB.
    let many = (0..12_000).map(|n| statement_of(n, 800)).collect();
    let many = GroupLog::new(many);
    let serving = serve_all(b.serve_group(GROUP), many.clone());
    let asking = async {
        let mut held = Vec::new();
        let mut exchanges = 0;
        loop {
            let question = GroupQuestion::Log(GroupLog::new(held.clone()));
            exchanges += 1;
            match ask(&a, &b, question).await.expect("answered") {
                GroupAnswer::Log {
                    lacked,
                    is_complete,
                } => {
                    held.extend(lacked);
                    if is_complete {
                        return (held, exchanges);
                    }
                }
                GroupAnswer::Key(_) => panic!("a log was expected"),
            }
        }
    };
    let (held, exchanges) = tokio::select! {
        done = asking => done,
        () = serving => unreachable!("it serves for ever"),
    };
    assert!(held[..] == many.statements[..]);
    assert_eq!(exchanges, 2);
}

/// What a raw peer sees after its question: the bytes, and how long they took.
async fn seen(
    connection: &Connection,
    ends: (PeerId, PeerId),
    group: GroupId,
    request: GroupRequest,
) -> (Vec<u8>, Duration) {
    let mut stream = RawStream::open(connection).await;
    stream.send(&GroupFrame::Open { nonce: [7; 32] }).await;
    let GroupFrame::Open { nonce } = stream.next().await else {
        panic!("it opens the exchange");
    };
    let opener = (&ends.0, &[7; 32]);
    let accepter = (&ends.1, &nonce);
    let proof = group_proof(&group.recognition_key(), Side::Opener, opener, accepter);
    let is_shown = request == GroupRequest::Show;
    stream.send(&GroupFrame::Ask { proof, request }).await;
    if is_shown {
        for more in [true, false] {
            let statements = vec![statement(more.into()).to_wire()];
            stream.send(&GroupFrame::Give { statements, more }).await;
        }
    }
    let asked_at = Instant::now();
    (stream.rest().await, asked_at.elapsed())
}

#[tokio::test]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_a_refused_device_sees_what_a_stranger_sees() {
    let node = node().await;
    let peer = raw_peer(&[]).await;
    let at = raw_addr(&node, &addresses(&node).await);
    let connection = peer.connect(at, GROUP_ALPN).await.expect("reachable");
    let ends = (raw_id(&peer).0, node.local_peer());
    let mut calls = node.serve_group(GROUP);
    // Deciding takes almost as long as a stranger waits.
    let refusing = async {
        while let Some(call) = calls.recv().await {
            sleep(Duration::from_millis(900)).await;
            let refused = GroupReply::Refuse(GroupRefusal::Unknown);
            call.reply.send(refused).expect("the asker waits");
        }
    };
    let refusal = GroupFrame::Refuse(GroupRefusal::Unknown).encode();
    let asking = async {
        let requests = [
            GroupRequest::Log,
            GroupRequest::Show,
            GroupRequest::Enter(statement(1).to_wire()),
            GroupRequest::Key(EventId([3; 32])),
        ];
        for request in requests {
            let refused_at = async |group, ask_after| {
                sleep(ask_after).await;
                let (bytes, took) = seen(&connection, ends, group, request.clone()).await;
                assert_eq!(bytes[4..], refusal, "{request:?}");
                let is_delayed = took >= Duration::from_secs(1);
                assert!(is_delayed, "{request:?} in {group:?}: {took:?}");
                Instant::now()
            };
            // If the decision added to either delay, the later question would overtake the earlier.
            for (earlier, later) in [(GROUP, OTHER), (OTHER, GROUP)] {
                let (first, second) = tokio::join!(
                    refused_at(earlier, Duration::ZERO),
                    refused_at(later, Duration::from_millis(600))
                );
                assert!(first < second, "{request:?} in {earlier:?} was overtaken");
            }
        }
    };
    tokio::select! {
        () = asking => {}
        () = refusing => unreachable!("it refuses for ever"),
    }
}

#[tokio::test]
async fn a_peer_has_four_questions_at_once_and_others_are_served() {
    let a = node().await;
    let b = node().await;
    let c = node().await;
    let mut calls = a.serve_group(GROUP);
    let key = || GroupQuestion::Key(EventId([3; 32]));
    let undecided = async {
        let mut waiting = Vec::new();
        for _ in 0..4 {
            waiting.push(calls.recv().await.expect("it is asked"));
        }
        let fifth = ask(&b, &a, key()).await;
        let of_another = async {
            let call = calls.recv().await.expect("it is asked");
            assert_eq!(call.peer, c.local_peer());
            waiting.push(call);
            for call in waiting {
                let refused = GroupReply::Refuse(GroupRefusal::NoSecret);
                call.reply.send(refused).expect("the asker waits");
            }
        };
        let (other, ()) = tokio::join!(ask(&c, &a, key()), of_another);
        (fifth, other)
    };
    let ask_b = || ask(&b, &a, key());
    let (b1, b2, b3, b4, (fifth, other)) =
        tokio::join!(ask_b(), ask_b(), ask_b(), ask_b(), undecided);
    let is = |answer: Result<GroupAnswer, GroupError>, expected| matches!(answer, Err(GroupError::Refused(refusal)) if refusal == expected);
    assert!(is(fifth, GroupRefusal::Busy));
    for answer in [b1, b2, b3, b4, other] {
        assert!(is(answer, GroupRefusal::NoSecret));
    }
}

#[tokio::test]
async fn a_third_log_at_once_is_not_looked_at() {
    let a = node().await;
    let b = node().await;
    let mut calls = a.serve_group(GROUP);
    let show = || ask(&b, &a, GroupQuestion::Show(GroupLog::default()));
    let undecided = async {
        let first = calls.recv().await.expect("it is asked");
        let second = calls.recv().await.expect("it is asked");
        let third = show().await;
        assert!(calls.try_recv().is_err());
        drop((first, second));
        third
    };
    let (first, second, third) = tokio::join!(show(), show(), undecided);
    for answer in [first, second, third] {
        let is_unknown = matches!(answer, Err(GroupError::Refused(GroupRefusal::Unknown)));
        assert!(is_unknown, "{answer:?}");
    }
}
