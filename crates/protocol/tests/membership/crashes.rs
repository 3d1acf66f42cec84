//! Devices end at any moment, also between a change and what follows from it.

use std::collections::BTreeSet;

use kukuri_domain::roster::Act;
use kukuri_protocol::membership::{Command, Input};
use rand::RngExt as _;

use crate::world::{World, node};

#[test]
fn a_crash_leaves_the_old_or_the_new_state() {
    for seed in 0..12 {
        let mut world = World::with_members(seed, 5);
        world.name_admin(1);
        world.run_for(1_000);
        for _ in 0..6 {
            let who = world.rng.random_range(0..2);
            let command = match world.rng.random_range(0..3) {
                0 => Command::Rotate,
                1 => Command::Revoke {
                    invite: None,
                    since: None,
                },
                _ => Command::Invite {
                    once: true,
                    until: 0,
                },
            };
            world.tell(who, Input::Command { token: 1, command });
            let after_ms = world.rng.random_range(0..60);
            world.run_for(after_ms);
            world.crash(who);
            let away_ms = world.rng.random_range(0..5_000);
            world.run_for(away_ms);
            world.start(who);
            world.run_for(2_000);
        }
        world.remove(0, 4);
        let after_ms = world.rng.random_range(0..100);
        world.run_for(after_ms);
        world.crash(0);
        world.start(0);
        world.run_until("all who are in are one", 90_000, |world| {
            world.is_one(0..4) && !world.sees(0, 4)
        });
    }
}

/// Whatever was stored of a founding and of a joining is a whole topic, or nothing.
#[test]
fn a_crash_while_founding_and_joining() {
    for seed in 0..40 {
        let mut world = World::new(seed, 2);
        let after_ms = world.rng.random_range(0..80);
        world.run_for(after_ms);
        world.crash(0);
        if world.nodes[0].disk.is_none() {
            continue;
        }
        world.start(0);
        world.run_until("the founder goes on", 10_000, |world| world.is_one([0]));
        let ticket = world.invite(0, true);
        world.accept(1, &ticket);
        let after_ms = world.rng.random_range(0..300);
        world.run_for(after_ms);
        world.crash(1);
        world.start(1);
        let peer = world.nodes[0].me.endpoint;
        world.tell(1, Input::Candidate(peer));
        world.run_until("the newcomer is in", 20_000, |world| world.is_one([0, 1]));
    }
}

/// Kills a device after each input that it takes in the 15 s after `begin`, each time in a new world.
/// It starts again, and must come to the same end. If a change is on its way, the disk takes it in one
/// world and loses it in another.
fn kill_at_every_step(device: usize, begin: impl Fn() -> World, is_done: impl Fn(&World) -> bool) {
    let mut writes = 0;
    for step in 0.. {
        for is_written in [false, true] {
            let mut world = begin();
            if !world.run_inputs(device, step, 15_000) {
                assert!(is_done(&world), "the steps cover all of it");
                assert!(writes >= 2, "{writes} kills during a write");
                return;
            }
            let is_writing = world.storing(device).is_some();
            writes += usize::from(is_written);
            world.kill(device, is_written);
            world.start(device);
            let what = format!("killed at step {step}, written: {is_written}");
            assert!(world.is_in(device), "{what}");
            assert!(has_its_own_secrets(&world, device), "{what}");
            world.run_until(&what, 30_000, &is_done);
            if !is_writing {
                break;
            }
        }
    }
}

/// Whether a device has the secret of each good epoch that it began.
fn has_its_own_secrets(world: &World, device: usize) -> bool {
    let machine = world.machine(device);
    let statements = machine.log().expect("it is in").statements();
    statements
        .filter(|one| matches!(one.act(), Act::Epoch { .. }))
        .filter(|one| one.by().0 == world.nodes[device].me.device.0)
        .filter(|one| {
            machine
                .state()
                .epochs
                .iter()
                .any(|good| good.id == one.id())
        })
        .all(|one| world.has_secret(device, one.id()))
}

#[test]
fn a_follower_is_killed_at_every_step() {
    let settled = || {
        let mut world = World::with_members(1, 3);
        world.run_for(2_000);
        world
    };
    let old = settled().nodes[1].sends_in.expect("they talk");
    let begin = || {
        let mut world = settled();
        assert!(world.has_secret(1, old));
        let person = world.nodes[2].me.person;
        let command = Command::Remove {
            person,
            since: None,
        };
        world.tell(0, Input::Command { token: 1, command });
        world
    };
    kill_at_every_step(1, begin, |world| {
        world.is_one([0, 1]) && !world.sees(1, 2) && !world.has_secret(1, old)
    });
}

#[test]
fn a_restored_device_is_killed_at_every_step() {
    // In one case nobody else is there, so the restored device begins the epoch.
    for size in [1, 2] {
        let begin = || {
            let mut world = World::with_members(1, size);
            world.nodes.push(node(size));
            let backup = world.nodes[0].disk.clone().expect("it is stored");
            world.crash(0);
            let lost = BTreeSet::from([world.nodes[0].me.device]);
            world.restore(backup, size, &lost);
            world
        };
        kill_at_every_step(size, begin, |world| {
            world.is_one(1..=size) && !world.sees(1, 0)
        });
    }
}

/// The world fails if a device asks to be woken at once, again and again.
#[test]
fn a_full_disk_waits_for_a_signature_that_is_under_way() {
    let mut world = crate::coming::founded(1);
    world.full_disk = 1.0;
    // One signature follows the other, also when the disk is due for its next try.
    let rotate = |token| Input::Command {
        token,
        command: Command::Rotate,
    };
    world.tell(0, rotate(0));
    world.run_for(990);
    for token in 1..60 {
        world.tell(0, rotate(token));
        world.run_for(1);
    }
    world.full_disk = 0.0;
    world.run_for(3_000);
    assert!(has_its_own_secrets(&world, 0));
}
