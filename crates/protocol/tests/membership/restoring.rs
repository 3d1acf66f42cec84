//! A backup on another device: the same person, in place of what was lost.

use std::collections::BTreeSet;

use kukuri_domain::roster::Act;
use kukuri_protocol::membership::{Command, Input};

use crate::world::World;

#[test]
fn a_restored_device_takes_the_place_of_the_lost_one() {
    for seed in 0..5 {
        let mut world = World::with_members(seed, 4);
        let backup = world.nodes[0].disk.clone().expect("it is stored");
        // Node 3 leaves, and becomes the new machine of the founder.
        assert!(world.command(3, Command::Leave).is_ok());
        world.run_for(5_000);
        world.crash(0);
        world.crash(3);
        let lost = BTreeSet::from([world.nodes[0].me.device]);
        world.restore(backup, 3, &lost);
        world.run_until("the others go on with the new device", 120_000, |world| {
            world.is_one(1..4) && !world.sees(1, 0)
        });
        assert!(world.command(3, Command::Rotate).is_ok(), "seed {seed}");

        // The lost one wakes up with all its keys, and nobody answers it.
        world.start(0);
        world.run_for(120_000);
        assert!(!(1..4).any(|other| world.sees(other, 0)), "seed {seed}");
        world.run_until("the others are one", 60_000, |world| world.is_one(1..4));
        let epoch = world.nodes[1].sends_in.expect("they talk");
        assert!(!world.has_secret(0, epoch), "seed {seed}");
    }
}

/// The backup's secret is old, so the device begins an epoch before it hears of the members' epoch.
#[test]
fn a_restored_device_leaves_its_own_epoch_for_the_members_within_seconds() {
    for seed in 0..5 {
        let mut world = World::new(seed, 3);
        world.full_disk = 0.0;
        world.run_until("the topic is founded", 5_000, |world| world.is_one([0]));
        let backup = world.backup(0);
        let ticket = world.invite(0, false);
        world.accept(1, &ticket);
        world.accept(2, &ticket);
        world.run_until("all are in", 60_000, |world| world.is_one(0..3));
        assert!(world.command(0, Command::Rotate).is_ok());
        world.run_for(5_000);
        world.crash(0);
        world.crash(2);
        world.slept_ms = 9 * 24 * 60 * 60_000;
        world.run_for(5 * 60_000);

        let spare = world.device_of(0);
        world.cut([spare], 1);
        world.restore_own(backup, spare, &BTreeSet::new());
        let old = world.nodes[spare].sends_in;
        world.run_for(9_000);
        assert_ne!(world.nodes[spare].sends_in, old, "seed {seed}");

        world.cut([spare], 0);
        let call = world.nodes[spare].call.expect("it calls");
        world.tell(1, Input::Called(call));
        // A question for the secret may overtake the log that answers the member, and then goes to the
        // absent devices first. The change of the epoch takes two more seconds.
        world.run_for(8_000);
        assert!(world.is_one([1, spare]), "seed {seed}");
    }
}

#[test]
fn the_new_device_comes_before_the_old_one_goes() {
    let mut world = World::with_members(7, 2);
    let backup = world.nodes[0].disk.clone().expect("it is stored");
    let before = backup.statements.len();
    world.crash(0);
    world.crash(1);
    let lost = BTreeSet::from([world.nodes[0].me.device]);
    world.restore(backup, 1, &lost);
    let log = world.machine(1).log().expect("it has one");
    let new: Vec<&Act> = log.statements().skip(before).map(|new| new.act()).collect();
    let device = world.nodes[1].me.device;
    let endpoint = world.nodes[1].me.endpoint;
    let expected = [
        Act::Device { device, endpoint },
        Act::RemoveDevice(world.nodes[0].me.device),
    ];
    assert_eq!(new[..2], [&expected[0], &expected[1]]);
    assert!(world.is_in(1));
}

/// Two devices with one member key write the same statement if they do the same at the same time.
#[test]
fn an_own_statement_stores_those_that_waited_for_it() {
    let mut world = World::with_members(1, 2);
    let phone = world.device_of(1);
    world.bring(1, phone);
    let copy = world.device_of(1);
    world.restore_own(world.backup(1), copy, &BTreeSet::new());
    world.run_until("all are in", 60_000, |world| world.is_one(0..4));
    world.run_for(10_000);
    world.cut([1], 1);
    world.cut([copy], 2);
    let lost = world.nodes[phone].me.device;
    let before = world.log(1).len();

    world.slept_ms = 60_000;
    let removed_at = world.now().unix;
    assert!(world.command(1, Command::RemoveDevice(lost)).is_ok());
    world.run_until("it begins an epoch", 30_000, |world| {
        world.log(1).len() == before + 2
    });
    let written = world.log(1).split_off(before);
    // The epoch overtakes the removal, and the copy's clock is behind.
    world.hear(1, copy, written[1..].to_vec());
    world.slept_ms -= world.now().unix.0 - removed_at.0;
    let removed = world.command(copy, Command::RemoveDevice(lost));
    assert!(removed.is_ok(), "{removed:?}");

    // Its own epoch follows them.
    let stored = world.log(copy).split_off(before);
    assert_eq!(stored[..2], written);
}
