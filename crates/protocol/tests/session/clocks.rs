//! Clocks that differ: who takes what, and what came before its time.

use kukuri_domain::{
    EntryKey, EntryValue, Hlc, UnixMs, VerifiedEvent, event::Draft, limits::EVENT_FUTURE_MS_MAX,
};
use kukuri_protocol::session::Input;

use crate::bench::{Author, Bench, START, peer, topic};

const HOUR_MS: i64 = 3_600_000;

fn told(n: u8, ahead_ms: i64) -> Input {
    let peer = peer(n);
    Input::ClockTold { peer, ahead_ms }
}

#[test]
fn a_peer_that_refuses_a_post_for_its_time_was_not_sent_it() {
    let mut bench = Bench::with_neighbours(&[1, 2]);
    bench.tell(told(1, -HOUR_MS));
    let first = Author::new(1).post("hello", 0);
    let seen = bench.post(&first);
    assert!(
        seen.contains(&"done 7 sent 1 held 0".to_owned()),
        "{seen:?}"
    );
    bench.tell(told(2, -HOUR_MS));
    let second = Author::new(1).post("anybody?", 1);
    let seen = bench.post(&second);
    let expected = [
        "commit 1 local",
        "done 7 sent 0 held 0",
        "emit anybody? Local",
    ];
    assert_eq!(seen, expected);
    // The wall clock is put right, and nobody has to tell the time again.
    bench.now.unix = UnixMs(START.0 - HOUR_MS as u64);
    let third = Author::new(1).sign(Draft::post(&topic().name, "now", bench.now.unix));
    let seen = bench.post(&third);
    assert!(
        seen.contains(&"done 7 sent 2 held 0".to_owned()),
        "{seen:?}"
    );
    let ahead = bench.session.clocks(bench.now).into_values();
    assert_eq!(ahead.collect::<Vec<_>>(), [0, 0]);
}

#[test]
fn what_nobody_takes_yet_stays_unsent() {
    let mut bench = Bench::new();
    bench.unsent = vec![Author::new(1).post("early", 0).into_signed()];
    bench.tell(told(1, -HOUR_MS));
    let seen = bench.tell(Input::NeighborUp(peer(1)));
    assert!(!seen.iter().any(|seen| seen.contains("early")), "{seen:?}");
}

#[test]
fn an_author_can_end_what_a_wrong_clock_wrote() {
    let mut bench = Bench::new();
    let author = Author::new(1);
    let at = UnixMs(START.0 + 9 * HOUR_MS as u64);
    let early = author.sign(Draft::post(&topic().name, "early", at));
    assert_eq!(bench.post(&early), ["done 7 NotAdmitted(Future)"]);
    let deletion = Draft::deletion(&topic().name, &[(early.id(), early.kind())], at);
    assert_eq!(bench.post(&author.sign(deletion))[0], "commit 1 local");
}

fn write(author: u8, value: &str, at_ms: u64) -> VerifiedEvent {
    let key = EntryKey::new("k").expect("a key");
    let value = EntryValue::new(value.into()).expect("a value");
    let clock = Hlc::after(Hlc::default(), UnixMs(START.0 + at_ms));
    let draft = Draft::entry(&topic().name, &key, Some(&value), clock, None);
    Author::new(author).sign(draft)
}

#[test]
fn a_write_that_was_refused_for_its_time_is_known_when_it_comes_again() {
    let mut bench = Bench::with_neighbours(&[2]);
    let early = write(2, "early", HOUR_MS as u64);
    assert!(bench.event(2, &early).is_empty());
    assert_eq!(bench.session.counters().refused, 1);
    bench.pass(HOUR_MS as u64 - EVENT_FUTURE_MS_MAX);
    let seen = bench.event(2, &early);
    assert!(seen.contains(&"uphold k since 0".to_owned()), "{seen:?}");
    // One that came in time is nothing special.
    let other = write(2, "in time", HOUR_MS as u64 + 1);
    let seen = bench.event(2, &other);
    assert!(
        !seen.iter().any(|seen| seen.starts_with("uphold")),
        "{seen:?}"
    );
}
