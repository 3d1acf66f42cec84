//! A topic at its limits: full of entries and profiles, or flooded.

use kukuri_domain::{
    UnixMs, VerifiedEvent,
    event::{Draft, Profile},
};
use kukuri_ports::{SyncRequest, sync_set::SKIP_CURRENT};
use kukuri_protocol::session::{Effect, Input};

use crate::{
    bench::{Author, Bench, START, ids, peer, posts, topic},
    pair::Pair,
};

fn profile(author: u8) -> VerifiedEvent {
    let profile = Profile {
        name: "Aya".to_owned(),
        about: None,
    };
    Author::new(author).sign(Draft::profile(&topic().name, &profile, START))
}

fn holds(bench: &Bench, events: &[VerifiedEvent]) -> bool {
    ids(events).iter().all(|id| bench.stored.contains_key(id))
}

#[test]
fn a_full_topic_takes_posts_and_own_profiles_until_it_has_room_again() {
    let mut bench = Bench::with_neighbours(&[1]);
    bench.tell(Input::Full(true));
    let theirs = [profile(3)];
    let taken = [profile(1), Author::new(3).post("hi", 0)];
    for event in theirs.iter().chain(&taken) {
        bench.event(1, event);
    }
    assert!(holds(&bench, &taken) && !holds(&bench, &theirs));
    let offer = || Input::Offered {
        peer: peer(1),
        ids: ids(&theirs),
        more: false,
    };
    assert_eq!(bench.tell(offer()), [""; 0], "its id is remembered");
    bench.tell(Input::Full(false));
    assert_eq!(bench.tell(offer()), ["call 1 get 1"]);
}

#[test]
fn a_full_topic_exchanges_only_posts_and_once_in_ten_minutes() {
    let all = posts(2, 100);
    let ours = [&all[..60], &[profile(3)]].concat();
    let theirs = [&all[40..], &[profile(4)]].concat();
    let mut pair = Pair::of(&ours, &theirs);
    pair.ours.tell(Input::Full(true));
    pair.ours.tell(Input::NeighborUp(peer(1)));
    let seen = pair.run();
    assert!(seen.contains(&"call 1 get 40".to_owned()), "{seen:?}");
    pair.let_them_fetch();
    assert!(holds(&pair.ours, &all) && holds(&pair.theirs, &all));
    assert_eq!(
        (pair.ours.stored.len(), pair.theirs.stored.len()),
        (101, 101)
    );

    for (wait_ms, runs) in [(599_999, false), (1, true)] {
        pair.ours.pass(wait_ms);
        pair.ours.tell(Input::Partner(peer(1)));
        let mut calls = pair.ours.calls.iter();
        assert_eq!(
            calls.any(|(_, call)| matches!(call, SyncRequest::Summary(_))),
            runs
        );
    }
    let since = UnixMs(0);
    let refuses = |message| {
        let request = SyncRequest::Reconcile { since, message };
        pair.ours.session.refuses(&request)
    };
    assert!(refuses(pair.theirs.set().initiate(since)));
    assert!(!refuses(SKIP_CURRENT.to_vec()));
}

#[test]
fn a_neighbour_of_a_full_topic_fetches_its_posts() {
    let all = posts(2, 100);
    let mut pair = Pair::of(&all[..1], &all);
    pair.theirs.tell(Input::Full(true));
    pair.ours.tell(Input::NeighborUp(peer(1)));
    let mut refused = 0;
    for _ in 0..3 {
        while let Some((_, request)) = pair.ours.calls.front().cloned() {
            let is_refused = pair.theirs.session.refuses(&request);
            refused += u32::from(is_refused);
            let answer = (!is_refused).then(|| pair.serve(&request));
            pair.ours.answer(answer);
        }
        pair.ours.tell(Input::Partner(peer(1)));
    }
    assert_eq!(refused, 2);
    assert!(holds(&pair.ours, &all));
}

#[test]
fn a_flooded_topic_pauses_without_a_trouble_of_the_store() {
    let mut bench = Bench::with_neighbours(&[1]);
    let all = posts(2, 2);
    let message = Input::Message {
        from: peer(1),
        is_direct: true,
        payload: crate::bench::event_frame(all[0].to_wire()),
    };
    let Some(Effect::Verify { verify, events, .. }) =
        bench.session.handle(message, bench.now).pop()
    else {
        panic!("it is checked first");
    };
    let checked = Input::checked(verify, events, &Default::default());
    let Some(Effect::Commit { commit, .. }) = bench.session.handle(checked, bench.now).pop() else {
        panic!("it is to be stored");
    };
    assert_eq!(bench.tell(Input::Flooded { commit }), [""; 0]);
    assert!(bench.session.is_flooded() && bench.session.stalled().is_none());
    let offer = Input::Offered {
        peer: peer(1),
        ids: ids(&all[1..]),
        more: false,
    };
    assert_eq!(bench.tell(offer), [""; 0]);
    bench.pass(1_000);
    assert!(!bench.session.is_flooded() && holds(&bench, &all[..1]));
}
