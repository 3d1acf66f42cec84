//! Somebody comes back after a long time.

use kukuri_protocol::membership::{Command, Input};

use crate::world::{World, node};

/// The founder begins fifty epochs while the next two members are away. Then they come back.
fn fifty_epochs(world: &mut World) {
    world.crash(1);
    world.crash(2);
    for token in 0..50 {
        let command = Command::Rotate;
        world.tell(0, Input::Command { token, command });
        world.run_for(20);
    }
    world.start(1);
    world.start(2);
    world.run_until("they have all epochs", 30_000, |world| {
        world.is_one(0..3) && world.machine(2).state().epochs.len() == 51
    });
}

#[test]
fn back_after_fifty_epochs() {
    for seed in 0..10 {
        let mut world = World::with_members(seed, 5);
        let old = world.nodes[3].sends_in;
        world.crash(3);
        // It never hears of its removal, so it still answers.
        world.crash(4);
        fifty_epochs(&mut world);
        world.remove(0, 4);
        world.run_for(15_000);
        // No admin is there.
        world.crash(0);
        world.crash(1);
        world.start(4);
        world.start(3);
        for _ in 0..300 {
            world.run_for(100);
            assert_ne!(world.nodes[3].sends_in, old, "seed {seed}");
        }
        assert!(world.is_one([2, 3]) && !world.sees(3, 4), "seed {seed}");
    }
}

#[test]
fn back_as_somebody_of_whom_the_other_has_not_heard() {
    for seed in 0..10 {
        let mut world = World::with_members(seed, 4);
        world.nodes.push(node(4));
        let mut ticket = world.invite(0, false);
        ticket.peers[0].peer = world.nodes[3].me.endpoint;
        world.run_for(2_000);
        // The only member who saw the newcomer never comes back.
        world.cut([3, 4], 1);
        world.accept(4, &ticket);
        world.run_until("it is in", 10_000, |world| world.is_one([3, 4]));
        world.crash(3);
        world.crash(4);
        fifty_epochs(&mut world);
        world.crash(0);
        world.crash(1);
        assert!(!world.sees(2, 4), "seed {seed}");
        world.cut([4], 0);
        world.start(4);
        world.run_until("it is up to date", 30_000, |world| world.is_one([2, 4]));
    }
}

/// Before the first post several people are asked, so that a removed one alone does not hear it.
#[test]
fn nothing_is_posted_to_a_removed_member_alone() {
    for seed in 0..10 {
        let mut world = World::with_members(seed, 5);
        world.crash(3);
        world.cut([4], 1);
        let old = world.nodes[0].sends_in;
        world.remove(0, 4);
        world.run_for(70_000);
        world.cut([4], 0);
        world.start(3);
        for _ in 0..300 {
            world.run_for(100);
            assert!(world.nodes[3].sends_in != old, "seed {seed}");
        }
        assert!(world.is_one(0..4), "seed {seed}");
    }
}
