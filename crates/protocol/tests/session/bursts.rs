//! More events at once than gossip takes from one author.

use std::sync::Arc;

use kukuri_domain::{EventId, TopicKeys, UnixMs, VerifiedEvent, event::Draft, topic::GroupId};
use kukuri_ports::{SyncAnswer, SyncRequest};
use kukuri_protocol::session::{Input, Session, Writers};

use crate::bench::{Author, Bench, LOCAL, START, ids, peer, posts, signed};

fn keys() -> TopicKeys {
    TopicKeys::without_epoch("lab".parse().expect("a valid name"), GroupId([3; 32]))
}

/// A member of a private topic with the neighbours 1 and 2.
fn member() -> Bench {
    let mut bench = Bench::new();
    bench.session = Session::new(Arc::new(keys()), LOCAL, Author::new(1).id(), 1);
    bench.tell(Input::Writers(Arc::new(Writers {
        authors: [1, 2].map(|n| Author::new(n).id()).into(),
        are_we_in: true,
    })));
    bench.tell(Input::MayTalk(true));
    for n in [1, 2] {
        bench.tell(Input::NeighborUp(peer(n)));
        bench.answer(Some(SyncAnswer::nothing()));
    }
    bench
}

fn burst(author: u8, count: u64, at: UnixMs) -> Vec<VerifiedEvent> {
    let author = Author::new(author);
    let keys = keys();
    let post = |n| author.sign(Draft::post(keys.tag(), "p", UnixMs(at.0 + n)));
    (0..count).map(post).collect()
}

fn post_all(bench: &mut Bench, events: &[VerifiedEvent]) -> Vec<String> {
    bench.tell(Input::Posts((0..).zip(events.to_vec()).collect()))
}

fn count(seen: &[String], start: &str) -> usize {
    seen.iter().filter(|line| line.starts_with(start)).count()
}

/// The ids in the open offers to a neighbour.
fn offered(bench: &Bench, to: u8) -> Vec<EventId> {
    let offers = bench.calls.iter().filter_map(|call| match call {
        (asked, SyncRequest::Offer { ids, .. }) if *asked == peer(to) => Some(ids.clone()),
        _ => None,
    });
    offers.flatten().collect()
}

#[test]
fn a_private_topic_offers_what_gossip_would_delay() {
    let mut bench = member();
    let events = burst(1, 321, START);
    let seen = post_all(&mut bench, &events[..300]);
    assert_eq!(seen[0], "commit 300 local");
    assert_eq!(count(&seen, "done"), 300);
    assert_eq!(count(&seen, "note 300 sent 2"), 1);
    assert_eq!(count(&seen, "broadcast event"), 250);
    for neighbour in [1, 2] {
        assert_eq!(offered(&bench, neighbour), ids(&events[250..300]));
    }

    // Single posts wait for the call that is under way, and then go together.
    for event in &events[300..320] {
        assert_eq!(count(&bench.post(event), "call"), 0);
    }
    assert_eq!(
        bench.answer(Some(SyncAnswer::nothing())),
        ["call 1 offer 20"]
    );

    bench.pass(1_000);
    assert_eq!(count(&bench.post(&events[320]), "broadcast event"), 1);
}

#[test]
fn a_public_topic_offers_nothing() {
    let mut bench = Bench::with_neighbours(&[1]);
    let seen = post_all(&mut bench, &posts(1, 300));
    assert_eq!(count(&seen, "broadcast event"), 300);
    assert!(bench.calls.is_empty());
}

#[test]
fn every_post_of_a_failed_commit_is_answered() {
    let mut bench = member();
    bench.store_works = false;
    let seen = post_all(&mut bench, &burst(1, 2, START));
    assert_eq!(
        seen,
        ["commit 2 local", "done 0 NotStored", "done 1 NotStored"]
    );
}

#[test]
fn a_run_follows_a_failed_offer() {
    let mut bench = member();
    post_all(&mut bench, &burst(1, 260, START));
    bench.others_agree = false;
    bench.answer(None);
    let last = bench.calls.back();
    assert!(matches!(last, Some((asked, SyncRequest::Summary(_))) if *asked == peer(1)));
}

#[test]
fn a_fetched_burst_is_offered_to_the_others_and_a_history_is_not() {
    for (at, passed_on) in [(START, 36), (UnixMs(START.0 - 60_000), 0)] {
        let mut bench = member();
        let events = burst(2, 100, at);
        bench.tell(Input::Offered {
            peer: peer(1),
            ids: ids(&events),
            more: false,
        });
        let seen = bench.answer_with(signed(&events));
        assert_eq!(count(&seen, "neighbours have 64"), 1);
        assert_eq!(offered(&bench, 2), ids(&events[..passed_on]));
        assert_eq!(offered(&bench, 1), []);
    }
}
