//! A change counts when another person has heard it.

use std::collections::BTreeSet;

use kukuri_protocol::membership::{Command, Done};

use crate::world::{World, endpoint};

/// Whether a device says that something is unheard and that it keeps telling.
fn is_pending(world: &World, node: usize) -> Option<bool> {
    world
        .machine(node)
        .unheard()
        .map(|unheard| unheard.is_pending)
}

#[test]
fn a_removal_is_unheard_until_another_person_has_it() {
    let mut world = World::with_members(1, 3);
    world.run_until("the invite is heard", 30_000, |world| {
        is_pending(world, 0).is_none()
    });
    world.crash(1);
    // The removed member runs, and does not count.
    world.remove(0, 2);
    world.run_for(60_000);
    world.restart(0);
    assert_eq!(is_pending(&world, 0), Some(true));
    world.start(1);
    world.run_until("it is heard", 90_000, |world| {
        is_pending(world, 0).is_none()
    });
    world.run_for(2_000);
    assert!(!world.sees(1, 2));
    world.restart(0);
    assert_eq!(is_pending(&world, 0), None);
}

#[test]
fn an_own_device_is_named_and_does_not_count() {
    let mut world = World::with_members(1, 2);
    let phone = world.device_of(0);
    world.bring(0, phone);
    world.run_until("the phone is in", 30_000, |world| world.is_one(0..3));
    world.crash(1);
    world.invite(0, true);
    world.run_for(10_000);
    let unheard = world.machine(0).unheard().expect("no member has it");
    assert_eq!(unheard.own_devices, BTreeSet::from([endpoint(phone)]));
    assert!(unheard.is_pending && unheard.statements.len() == 1);
}

#[test]
fn a_founder_alone_has_nobody_to_tell() {
    let mut world = crate::coming::founded(1);
    assert_eq!(is_pending(&world, 0), None);
    world.invite(0, true);
    assert_eq!(is_pending(&world, 0), Some(false));
}

#[test]
fn a_leave_among_running_members_is_heard_at_once() {
    for seed in 0..10 {
        let mut world = World::with_members(seed, 4);
        world.full_disk = 0.0;
        world.run_for(5_000);
        assert_eq!(world.command(3, Command::Leave), Ok(Done::Stored));
        world.run_for(1_000);
        assert_eq!(is_pending(&world, 3), None, "seed {seed}");
        assert!((0..3).all(|node| !world.sees(node, 3)), "seed {seed}");
    }
}

#[test]
fn a_device_that_left_keeps_telling_after_a_restart() {
    let mut world = World::with_members(1, 2);
    world.crash(0);
    assert_eq!(world.command(1, Command::Leave), Ok(Done::Stored));
    world.run_for(120_000);
    world.restart(1);
    assert_eq!(is_pending(&world, 1), Some(true));
    world.start(0);
    world.run_until("it is heard", 90_000, |world| {
        !world.sees(0, 1) && is_pending(world, 1).is_none()
    });
}

#[test]
fn lasting_refusals_end_the_telling_and_are_no_receipt() {
    let mut world = World::with_members(1, 2);
    world.cut([1], 1);
    world.remove(0, 1);
    assert_eq!(world.command(1, Command::Leave), Ok(Done::Stored));
    world.cut([1], 0);
    for (ms, goes_on) in [(50_000, true), (120_000, false)] {
        world.run_for(ms);
        world.restart(1);
        assert_eq!(is_pending(&world, 1), Some(goes_on));
    }
}

#[test]
fn a_device_without_a_member_key_does_not_say_that_its_leave_was_heard() {
    let mut world = World::with_members(1, 2);
    let phone = world.device_of(1);
    world.bring(1, phone);
    assert_eq!(world.command(phone, Command::Leave), Ok(Done::Stored));
    world.run_for(10_000);
    assert_eq!(is_pending(&world, phone), Some(false));
}
