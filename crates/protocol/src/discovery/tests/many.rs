//! Very many topics on one node, which take turns on the DHT.

use super::*;

const TOPICS: u16 = 1_000;

/// Until then each of them is published.
const PUBLISHED_MS: u64 = 120_000;

/// So much time passes in one topic before the next one has its turn.
const STEP_MS: u64 = 250;

/// All topics of a node, joined in the same moment.
fn joined(is_looked_at: bool) -> Vec<World> {
    let schedule = Rc::new(RefCell::new(Schedule::default()));
    let one = |number: u16| {
        let mut id = [0; 32];
        id[..2].copy_from_slice(&number.to_be_bytes());
        let mut world = World::new(&[Dht]).script(Dht, Script::finds(20, vec![]));
        world.discovery = Discovery::new(LOCAL, world.discovery.settings.clone(), number.into());
        world.turns = Some((schedule.clone(), TopicId(id)));
        if is_looked_at {
            world.tell(Input::LookedAt);
        }
        world.tell(Input::Start);
        world
    };
    (0..TOPICS).map(one).collect()
}

fn run_all(worlds: &mut [World], until_ms: u64) {
    for at_ms in (0..=until_ms).step_by(STEP_MS as usize) {
        worlds.iter_mut().for_each(|world| world.run_until(at_ms));
    }
}

/// The most that happened within one second.
fn most_in_a_second(times: impl Iterator<Item = u64>) -> usize {
    let mut seconds: BTreeMap<u64, usize> = BTreeMap::new();
    for at_ms in times {
        *seconds.entry(at_ms / 1_000).or_default() += 1;
    }
    seconds.into_values().max().unwrap_or_default()
}

#[test]
fn a_thousand_topics_are_published_soon_and_without_a_flood() {
    for is_looked_at in [true, false] {
        let mut worlds = joined(is_looked_at);
        run_all(&mut worlds, PUBLISHED_MS);
        let late = worlds
            .iter()
            .filter(|world| world.announcements().is_empty());
        assert_eq!(late.count(), 0, "looked at: {is_looked_at}");
        let looks = worlds.iter().flat_map(|world| world.searches(Dht));
        let records = worlds.iter().flat_map(|world| world.announcements());
        let records = records.map(|(at_ms, _)| at_ms);
        let most = (most_in_a_second(looks), most_in_a_second(records));
        assert!(most.0 <= 40 && most.1 <= 40, "{most:?}, {is_looked_at}");
    }
}

#[test]
fn a_first_look_that_waits_comes_although_nobody_looks_at_the_topic_any_more() {
    let mut worlds = joined(true);
    run_all(&mut worlds, PUBLISHED_MS);
    let last = &worlds[usize::from(TOPICS) - 1];
    let first_look = last.searches(Dht)[0];
    assert!((90_000..PUBLISHED_MS).contains(&first_look), "{first_look}");
}

#[test]
fn topics_with_neighbours_let_the_others_publish_first() {
    let mut worlds = joined(false);
    for world in worlds.iter_mut().skip(1) {
        world.has_neighbours([1]);
    }
    run_all(&mut worlds, 10_000);
    let published = |world: &&World| !world.announcements().is_empty();
    assert!(published(&&worlds[0]));
    let others = worlds.iter().skip(1).filter(published).count();
    assert!((1..=30).contains(&others), "{others} in 8 s");
}

#[test]
fn a_first_record_that_was_lost_does_not_wait_behind_those_that_are_renewed() {
    let mut worlds = joined(false);
    worlds.iter_mut().for_each(|world| world.lost = 1);
    run_all(&mut worlds, 2 * PUBLISHED_MS);
    let lost = worlds
        .iter()
        .filter(|world| world.announcements().len() < 2);
    assert_eq!(lost.count(), 0);
}
