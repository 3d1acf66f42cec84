//! Topics that nobody looks at: what they cost, and that their members are found all the same.

use std::collections::BTreeSet;

use super::*;

const MINUTE: u64 = 60_000;

/// A lonely topic of before, on a node that has just started.
fn left_alone() -> World {
    World::new(&[Dht]).script(Dht, Script::finds(1, vec![]))
}

/// Looks and announcements between two times.
fn between(world: &World, from_ms: u64, until_ms: u64) -> (usize, usize) {
    let is_in = |at: &&u64| (from_ms..until_ms).contains(*at);
    let announcements: Vec<u64> = world.announcements().iter().map(|(at, _)| *at).collect();
    (
        world.searches(Dht).iter().filter(is_in).count(),
        announcements.iter().filter(is_in).count(),
    )
}

#[test]
fn a_topic_that_nobody_looks_at_looks_every_other_minute_for_ever() {
    let mut world = left_alone();
    world.tell(Input::Start);
    world.run_until(24 * 60 * MINUTE);
    let looks = world.searches(Dht);
    assert_eq!(looks[0], 0, "there is no other topic to wait for");
    let pauses: Vec<u64> = looks.windows(2).map(|two| two[1] - two[0]).collect();
    assert!(pauses.iter().all(|ms| *ms <= 2 * MINUTE + 1), "{pauses:?}");
    let seldom = pauses.iter().skip(1).all(|ms| *ms >= MINUTE);
    assert!(seldom, "{pauses:?}");
}

#[test]
fn a_newcomer_reads_its_record_at_any_time() {
    for seed in 0..20 {
        let mut world = left_alone();
        world.discovery = Discovery::new(LOCAL, Settings::default(), seed);
        world.discovery.settings.sources = [Dht].into();
        if seed % 2 == 0 {
            // Looked at for a while, then not any more.
            world.tell(Input::LookedAt);
        }
        world.tell(Input::Start);
        world.run_until(3 * 60 * MINUTE);
        let mut readable_from: BTreeMap<u64, u64> = BTreeMap::new();
        for (at, minute) in world.announcements() {
            readable_from.entry(minute).or_insert(at);
        }
        // A stock program reads the last minute and this one.
        for second in (2 * 60..170 * 60).step_by(5) {
            let at_ms = second * 1_000;
            let minute = (world.unix0 + at_ms) / MINUTE;
            let is_found = [minute - 1, minute]
                .iter()
                .any(|slot| readable_from.get(slot).is_some_and(|put| *put <= at_ms));
            assert!(is_found, "seed {seed}, after {second} s");
        }
        let (_, puts) = between(&world, 10 * MINUTE, 110 * MINUTE);
        assert!((49..=51).contains(&puts), "every other minute: {puts}");
    }
}

#[test]
fn topics_that_were_left_alone_together_publish_at_different_times() {
    let moments: BTreeSet<u64> = (0..50)
        .flat_map(|seed| {
            let mut world = left_alone();
            world.discovery = Discovery::new(LOCAL, Settings::default(), seed);
            world.tell(Input::LookedAt);
            world.tell(Input::Start);
            world.run_until(12 * MINUTE);
            let late = world.announcements().into_iter().map(|(at, _)| at);
            late.filter(|at| (10 * MINUTE..12 * MINUTE).contains(at))
                .map(|at| at / 10_000)
                .collect::<Vec<_>>()
        })
        .collect();
    assert!(moments.len() >= 10, "of 12 times ten seconds: {moments:?}");
}

#[test]
fn a_look_at_a_topic_finds_as_fast_as_joining_it() {
    let mut world = left_alone();
    world.tell(Input::Start);
    world.run_until(60 * MINUTE);
    world
        .scripts
        .insert(Dht, Script::finds(1, vec![candidate(1, true)]));
    let mut world = world.member(1);
    world.tell(Input::LookedAt);
    world.run_until(60 * MINUTE + 100);
    assert!(world.joined_by().is_some(), "{:?}", world.searches(Dht));
}

#[test]
fn a_look_at_a_lonely_topic_soon_says_that_it_is_alone() {
    let mut world = World::new(&[Known, Dht, Bootstrap])
        .script(Known, Script::finds(1, vec![candidate(1, false)]))
        .script(Dht, Script::finds(1, vec![]))
        .script(Bootstrap, Script::finds(1, vec![candidate(9, false)]))
        .dead(1)
        .dead(9);
    world.tell(Input::Start);
    let looked_at_ms = 62 * MINUTE;
    world.run_until(looked_at_ms);
    assert_eq!(world.discovery.state(), ConnectionState::Alone);
    world.tell(Input::LookedAt);
    world.run_until(looked_at_ms + 10_000);
    let asked = world.searches(Bootstrap);
    assert_eq!(asked.last(), Some(&(looked_at_ms + 3_000)));
    assert_eq!(world.discovery.state(), ConnectionState::Alone);
}

#[test]
fn attention_that_ends_costs_nothing_in_the_minute_after() {
    let mut world = left_alone();
    world.tell(Input::LookedAt);
    world.tell(Input::Start);
    world.run_until(10 * MINUTE);
    let (at_first, _) = between(&world, 0, 45_000);
    assert!(at_first >= 8, "{at_first} looks while somebody looks");
    let (looks, puts) = between(&world, MINUTE, 3 * MINUTE);
    assert!(looks <= 2 && puts <= 2, "{looks} looks, {puts} records");
}

#[test]
fn a_listener_looks_at_the_topic_for_as_long_as_it_listens() {
    let mut world = left_alone();
    world.tell(Input::Listeners(true));
    world.tell(Input::Start);
    world.run_until(20 * MINUTE);
    let (looks, _) = between(&world, 19 * MINUTE, 20 * MINUTE);
    assert!(looks >= 6, "{looks}");
    world.tell(Input::Listeners(false));
    world.run_until(30 * MINUTE);
    let (looks, _) = between(&world, 21 * MINUTE, 25 * MINUTE);
    assert!(looks <= 4, "{looks}");
}

#[test]
fn neighbours_do_not_end_the_search_of_a_topic_that_nobody_looks_at() {
    let mut world = World::new(&[Dht])
        .script(Dht, Script::finds(1, vec![candidate(1, true)]))
        .member(1);
    world.tell(Input::Start);
    world.run_until(120 * MINUTE);
    assert_eq!(world.discovery.neighbours().len(), 1);
    let looks = world.searches(Dht);
    let pauses: Vec<u64> = looks
        .windows(2)
        .skip(1)
        .map(|two| two[1] - two[0])
        .collect();
    assert!(pauses.iter().all(|ms| *ms <= 6 * MINUTE), "{pauses:?}");
    let (_, puts) = between(&world, 60 * MINUTE, 120 * MINUTE);
    assert!((29..=31).contains(&puts), "{puts}");
}

#[test]
fn of_two_neighbours_one_publishes_for_both_in_half_of_their_topics() {
    let publishes = |local: u8, other: u8, topic: u8| {
        let mut world = left_alone();
        let settings = world.discovery.settings.clone();
        world.discovery = Discovery::new(peer(local), settings, 7).of_topic(TopicId([topic; 32]));
        world.tell(Input::Start);
        world.has_neighbours([other]);
        world.run_until(30 * MINUTE);
        !world.announcements().is_empty()
    };
    let by_first: Vec<bool> = (0..32).map(|topic| publishes(3, 12, topic)).collect();
    let by_second: Vec<bool> = (0..32).map(|topic| publishes(12, 3, topic)).collect();
    assert!(
        by_first
            .iter()
            .zip(by_second)
            .all(|(first, second)| *first != second)
    );
    let count = by_first.iter().filter(|publishes| **publishes).count();
    assert_eq!(count, 16);
}
