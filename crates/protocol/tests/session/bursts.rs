//! More at once than gossip's trickle carries.

use std::sync::Arc;

use kukuri_domain::{
    EventId, TopicKeys, UnixMs, VerifiedEvent, event::Draft, limits::IDS_PER_REQUEST_MAX,
    topic::GroupId,
};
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
fn a_private_topic_offers_what_does_not_fit_into_the_trickle() {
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
fn a_public_topic_has_the_same_trickle() {
    let mut bench = Bench::with_neighbours(&[1]);
    let events = posts(1, 300);
    let seen = post_all(&mut bench, &events);
    assert_eq!(count(&seen, "broadcast event"), 250);
    assert_eq!(offered(&bench, 1), ids(&events[250..]));
}

/// A hundred posts whose frames have a little over 3,000 bytes, of which the trickle holds 25.
fn long_posts() -> Vec<VerifiedEvent> {
    let author = Author::new(1);
    let text = "x".repeat(3_000);
    (0..100).map(|n| author.post(&text, n)).collect()
}

#[test]
fn the_trickle_counts_bytes() {
    let mut bench = Bench::with_neighbours(&[1]);
    let events = long_posts();
    let seen = post_all(&mut bench, &events[..50]);
    assert_eq!(count(&seen, "broadcast event"), 25);
    assert_eq!(offered(&bench, 1), ids(&events[25..50]));
    bench.pass(1_000);
    let seen = post_all(&mut bench, &events[50..]);
    assert_eq!(count(&seen, "broadcast event"), 5);
}

#[test]
fn what_was_written_alone_goes_out_by_the_same_rule() {
    let mut bench = Bench::new();
    let events = long_posts();
    bench.unsent = signed(&events);
    let seen = bench.tell(Input::NeighborUp(peer(1)));
    assert_eq!(count(&seen, "broadcast event"), 25);
    assert_eq!(count(&seen, "note 100 sent 1"), 1);
    assert_eq!(offered(&bench, 1), ids(&events[25..]));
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

/// Neighbour 1 offers the events, and gives them. Returns the ids that neighbour 2 is offered.
fn passed_on(bench: &mut Bench, events: &[VerifiedEvent]) -> Vec<EventId> {
    let mut passed_on = Vec::new();
    for some in events.chunks(IDS_PER_REQUEST_MAX) {
        bench.tell(Input::Offered {
            peer: peer(1),
            ids: ids(some),
            more: false,
        });
        bench.answer_with(signed(some));
        assert_eq!(offered(bench, 1), [], "it gave them");
        passed_on.extend(offered(bench, 2));
        while !bench.calls.is_empty() {
            bench.answer(Some(SyncAnswer::nothing()));
        }
    }
    passed_on
}

#[test]
fn what_was_offered_is_offered_on_whenever_it_was_written() {
    for at in [START, UnixMs(START.0 - 3_600_000)] {
        let events = burst(2, 100, at);
        assert_eq!(passed_on(&mut member(), &events), ids(&events));
    }
}

#[test]
fn of_a_history_only_what_a_summary_leaves_out_is_offered_on() {
    for (at, offers, summaries) in [(START, 36, 0), (UnixMs(START.0 - 60_000), 0, 1)] {
        let mut bench = member();
        let events = burst(2, 100, at);
        bench.tell(Input::Missing {
            from: peer(1),
            ids: ids(&events),
        });
        let seen = bench.answer_with(signed(&events));
        assert_eq!(count(&seen, "neighbours have 64"), 1);
        assert_eq!(offered(&bench, 2), ids(&events[..offers]));
        assert_eq!(count(&seen, "neighbours summary"), summaries);
    }
}

#[test]
fn a_strangers_flood_is_offered_on_only_at_an_authors_rate() {
    let mut bench = Bench::with_neighbours(&[1, 2]);
    let flood = posts(2, 4_500);
    assert_eq!(passed_on(&mut bench, &flood[..4_200]).len(), 4_096);
    assert_eq!(passed_on(&mut bench, &posts(3, 10)).len(), 10);
    bench.pass(1_000);
    while !bench.calls.is_empty() {
        bench.answer(Some(SyncAnswer::nothing()));
    }
    assert_eq!(passed_on(&mut bench, &flood[4_200..]).len(), 100);
}

#[test]
fn invented_authors_gain_nothing_beyond_their_givers_rate() {
    let mut bench = Bench::with_neighbours(&[1, 2]);
    let flood: Vec<VerifiedEvent> = (2..5).flat_map(|author| posts(author, 2_800)).collect();
    assert_eq!(passed_on(&mut bench, &flood).len(), 8_192);
}
