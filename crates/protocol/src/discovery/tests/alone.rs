//! Who is alone, who comes and goes, and what of it is told.

use super::*;

#[test]
fn a_node_calls_itself_alone_only_after_a_while() {
    let mut world = World::new(&[Known, Dht])
        .script(Known, Script::finds(1, vec![]))
        .script(Dht, Script::finds(1, vec![]));
    world.start();
    world.run_until(1_999);
    assert_eq!(world.discovery.state(), ConnectionState::Discovering);
    world.run_until(2_000);
    assert_eq!(world.discovery.state(), ConnectionState::Alone);
}

#[test]
fn a_lone_node_stays_alone_while_it_dials_peers_that_have_gone() {
    let mut world = World::new(&[Dht])
        .script(Dht, Script::finds(1, vec![candidate(1, true)]))
        .dead(1);
    world.start();
    world.run_until(60_000);
    assert_eq!(world.discovery.state(), ConnectionState::Alone);
    let states = |world: &World| {
        let is_state = |effect: &Effect| matches!(effect, Effect::Emit(Event::State { .. }));
        world.times(is_state).len()
    };
    let told = states(&world);
    let dials = world.dials_to(1);
    world.run_until(30 * 60_000);
    assert!(world.dials_to(1) > dials, "it goes on dialling");
    assert_eq!(states(&world), told);
}

#[test]
fn a_lonely_node_publishes_in_every_minute() {
    let mut world = World::new(&[Dht]).script(Dht, Script::finds(1, vec![]));
    world.start();
    let first = world.now().unix.minute();
    world.run_until(10 * 60_000);
    let minutes: Vec<u64> = world
        .announcements()
        .into_iter()
        .map(|(_, minute)| minute)
        .collect();
    assert_eq!(minutes, (first..=first + 10).collect::<Vec<_>>());
}

#[test]
fn two_that_start_together_look_again_soon() {
    let mut world = World::new(&[Dht]).script(Dht, Script::finds(1, vec![]));
    world.start();
    world.run_until(3_000);
    assert!(world.searches(Dht).len() >= 4, "{:?}", world.searches(Dht));
}

#[test]
fn being_connected_never_ends_discovery() {
    let mut world = World::new(&[Dht])
        .script(Dht, Script::finds(1, vec![candidate(1, true)]))
        .member(1);
    world.start();
    world.run_until(60 * 60_000);
    let ticks = world.searches(Dht);
    let pauses: Vec<u64> = ticks.windows(2).skip(1).map(|w| w[1] - w[0]).collect();
    assert!(
        pauses.iter().all(|p| (48_000..=72_000).contains(p)),
        "{pauses:?}"
    );
    assert!(ticks.len() >= 50);
    assert!(world.announcements().len() >= 50);
}

#[test]
fn a_node_whose_last_neighbour_leaves_looks_again_at_once() {
    let mut world = World::new(&[Known, Dht, Bootstrap])
        .script(Dht, Script::finds(1, vec![candidate(1, true)]))
        .script(Known, Script::finds(1, vec![]))
        .script(Bootstrap, Script::finds(1, vec![]))
        .member(1);
    world.start();
    world.run_until(10_000);
    world.joins.clear();
    world.tell(Input::NeighborDown(peer(1)));
    let known = world.searches(Known);
    let dht = world.searches(Dht);
    assert_eq!((known.last(), dht.last()), (Some(&10_000), Some(&10_000)));
    let left = world.times(|e| *e == Effect::Emit(Event::PeerLeft { peer: peer(1) }));
    assert_eq!(left, [10_000]);
    world.run_until(14_000);
    assert!(!world.searches(Bootstrap).is_empty());
}

#[test]
fn how_a_peer_was_found_is_told_truly() {
    let mut world = World::new(&[Dht]);
    world.start();
    world.tell(Input::NeighborUp {
        peer: peer(1),
        inbound: true,
    });
    world.tell(Input::NeighborUp {
        peer: peer(2),
        inbound: false,
    });
    let by = |n: u8| world.discovery.neighbours()[&peer(n)].found_by;
    assert_eq!((by(1), by(2)), (FoundBy::Inbound, FoundBy::Neighbour));
}

#[test]
fn the_network_that_comes_back_is_used_within_seconds() {
    let down = SourceFailure::Unreachable(Reason::other("no route"));
    let mut world = World::new(&[Dht])
        .script(Dht, Script::fails(5, down))
        .member(1);
    world.start();
    world.run_until(20_000);
    world
        .scripts
        .insert(Dht, Script::finds(1, vec![candidate(1, true)]));
    world.run_until(23_000);
    assert!(
        world.joined_by().is_some(),
        "joined within 3 s without being told"
    );
}

#[test]
fn the_same_seed_gives_the_same_story() {
    let story = || {
        let mut world = World::new(&[Known, Dht, Bootstrap]).script(
            Dht,
            Script::finds(3, (1..9).map(|n| candidate(n, true)).collect()),
        );
        world.start();
        world.run_until(120_000);
        format!("{:?}", world.seen)
    };
    assert_eq!(story(), story());
}

/// A lone node whose only known peer says that it is not in the topic.
fn with_absent_member() -> World {
    let mut world = World::new(&[Known]).script(Known, Script::finds(0, vec![candidate(1, false)]));
    let absent = (0, Ok(DialReport::NotAMember));
    world.answers.insert(peer(1), absent);
    world.start();
    world.run_until(3_000);
    world
}

#[test]
fn a_member_that_was_reached_is_dialled_at_once_and_then_with_growing_pauses() {
    let mut world = with_absent_member();
    world.tell(Input::MemberReached(peer(1)));
    world.run_until(31_000);
    let times = Vec::from_iter(world.dials().into_iter().map(|(at_ms, _)| at_ms));
    let expected = [0, 3_000, 3_250, 3_750, 4_750, 6_750, 10_750, 30_750];
    assert_eq!(times, expected);
}

#[test]
fn a_member_that_was_reached_needs_no_source() {
    let mut world = with_absent_member().member(2);
    world.tell(Input::MemberReached(peer(2)));
    world.run_until(3_100);
    assert_eq!(world.discovery.state(), ConnectionState::Joined);
}

#[test]
fn a_member_that_was_reached_is_not_dialled_before_the_start_or_with_enough_neighbours() {
    let mut world = World::new(&[Known])
        .script(Known, Script::finds(0, vec![]))
        .member(9);
    world.tell(Input::MemberReached(peer(9)));
    world.start();
    world.has_neighbours(1..=3);
    world.tell(Input::MemberReached(peer(9)));
    world.run_until(60_000);
    assert_eq!(world.dials_to(9), 0);
}
