//! New epochs that nobody asked for: the secret is old, or a stranger has it.

use kukuri_protocol::membership::{Command, Input, News};

use crate::world::{World, endpoint};

const MINUTE_MS: u64 = 60_000;
const HOUR_MS: u64 = 60 * MINUTE_MS;
const DAY_MS: u64 = 24 * HOUR_MS;

const SIZE: usize = 3;
const STRANGER: usize = 70;

/// Members who started with this setting.
fn rotating_after(days: u64) -> World {
    let mut world = World::with_members(1, SIZE);
    for node in 0..SIZE {
        world.crash(node);
        world.nodes[node].rotate_days = days;
        world.start(node);
    }
    world.run_for(MINUTE_MS);
    world
}

/// How many epochs the members have begun. All of them must talk in the newest.
#[track_caller]
fn epochs(world: &World) -> usize {
    let epochs = &world.machine(0).state().epochs;
    assert!(world.is_one(0..SIZE), "seed {}", world.seed);
    assert_eq!(world.nodes[0].sends_in, Some(epochs[0].id));
    epochs.len()
}

#[test]
fn one_member_replaces_an_old_secret_within_an_hour() {
    let mut world = rotating_after(1);
    world.slept_ms = DAY_MS - HOUR_MS;
    world.run_for(HOUR_MS - world.now_ms);
    assert_eq!(epochs(&world), 1);
    world.run_for(HOUR_MS + MINUTE_MS);
    assert_eq!(epochs(&world), 2);
}

#[test]
fn a_secret_ages_while_the_devices_sleep() {
    for seed in 0..4 {
        let mut world = World::with_members(seed, SIZE);
        world.full_disk = 0.0;
        for (days, begun) in [(6, 1), (2, 2), (6, 2), (2, 3)] {
            world.slept_ms += days * DAY_MS;
            world.run_for(5 * MINUTE_MS);
            assert_eq!(epochs(&world), begun, "seed {seed}");
        }
    }
}

#[test]
fn a_secret_that_is_dated_ahead_ages_from_the_one_before() {
    let mut world = World::with_members(0, SIZE);
    world.full_disk = 0.0;
    for (days, begun) in [(365, 2), (0, 2), (6, 2), (8, 3), (9, 3)] {
        world.slept_ms = days * DAY_MS;
        world.run_for(5 * MINUTE_MS);
        assert_eq!(epochs(&world), begun, "on day {days}");
    }
}

#[test]
fn zero_days_mean_never() {
    let mut world = rotating_after(0);
    world.slept_ms += 400 * DAY_MS;
    world.run_for(2 * HOUR_MS);
    assert_eq!(epochs(&world), 1);
}

#[test]
fn members_follow_the_epochs_of_another_device_once_a_minute() {
    let mut world = rotating_after(0);
    world.full_disk = 0.0;
    assert!(world.command(0, Command::Rotate).is_ok());
    world.run_for(5_000);
    assert_eq!(epochs(&world), 2);
    let second = world.nodes[1].sends_in;
    let changed_by_ms = world.now_ms;

    assert!(world.command(0, Command::Rotate).is_ok());
    world.run_for(changed_by_ms + 40_000 - world.now_ms);
    assert_eq!(world.nodes[1].sends_in, second);
    world.run_for(20_000);
    assert_eq!(epochs(&world), 3);
}

/// The stranger becomes everybody's neighbour in the present epoch.
fn stranger_comes(world: &mut World) {
    let epoch = world.nodes[0].sends_in.expect("they talk");
    let peer = endpoint(STRANGER);
    for node in 0..SIZE {
        world.tell(node, Input::NeighbourUp { epoch, peer });
    }
}

fn alarms(world: &World, node: usize) -> usize {
    let alarm = News::Stranger(endpoint(STRANGER));
    let news = world.nodes[node].news.iter();
    news.filter(|news| **news == alarm).count()
}

#[test]
fn a_stranger_causes_one_new_epoch() {
    for seed in 0..10 {
        let mut world = World::with_members(seed, SIZE);
        stranger_comes(&mut world);
        world.run_for(29_000);
        assert_eq!((epochs(&world), alarms(&world, 0)), (1, 0), "seed {seed}");
        world.run_for(4 * MINUTE_MS);
        assert_eq!((epochs(&world), alarms(&world, 0)), (2, 1), "seed {seed}");
    }
}

#[test]
fn a_stranger_who_follows_causes_one_epoch_an_hour() {
    let mut world = World::with_members(1, SIZE);
    // The members compare their logs long before and after it comes, each at another time.
    world.run_for(10 * MINUTE_MS);
    stranger_comes(&mut world);
    world.run_for(4 * MINUTE_MS);
    stranger_comes(&mut world);
    world.run_for(55 * MINUTE_MS);
    assert_eq!(epochs(&world), 2);
    world.run_for(10 * MINUTE_MS);
    assert_eq!(epochs(&world), 3);
    // It stays behind in the old epochs, where nobody posts.
    world.run_for(2 * HOUR_MS);
    assert_eq!(epochs(&world), 3);
}

/// The neighbour may be a newcomer of whom only the others have heard.
#[test]
fn a_member_who_can_ask_nobody_calls_nobody_a_stranger() {
    let mut world = World::with_members(1, SIZE);
    world.crash(1);
    world.crash(2);
    world.run_for(2_000);
    stranger_comes(&mut world);
    world.run_for(10 * MINUTE_MS);
    assert_eq!(alarms(&world, 0), 0);
    world.start(1);
    world.run_until("it knows", MINUTE_MS, |world| alarms(world, 0) == 1);
}

#[test]
fn a_plain_member_saves_half_of_its_epochs() {
    let mut world = World::with_members(1, 2);
    world.crash(0);
    let device = world.nodes[1].me.device;
    let left = |world: &World| world.machine(1).log().expect("a log").epochs_left(device);
    for _ in 0..40 {
        world.slept_ms += 8 * DAY_MS;
        world.run_for(5 * MINUTE_MS);
    }
    assert_eq!(left(&world), 32);
    assert!(world.command(1, Command::Rotate).is_ok());
    assert_eq!(left(&world), 31);
}
