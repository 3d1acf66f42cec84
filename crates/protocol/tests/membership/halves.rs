//! Two halves of a network, in which admins act at the same time.

use kukuri_protocol::membership::News;

use crate::world::{World, node};

#[test]
fn two_admins_remove_one_each() {
    for seed in 0..10 {
        let mut world = World::with_members(seed, 8);
        world.name_admin(4);
        world.run_for(2_000);
        world.cut(4..8, 1);
        world.remove(0, 3);
        world.remove(4, 7);
        world.run_until("each half goes on", 20_000, |world| {
            world.is_one(0..3) && world.is_one(4..7)
        });
        world.run_for(10 * 60_000);
        world.cut(4..8, 0);
        // Both admins stop for good before the halves have met.
        world.crash(0);
        world.crash(4);
        world.run_until("all are in one epoch", 60_000, |world| {
            world.is_one([1, 2, 5, 6]) && !world.sees(1, 7) && !world.sees(1, 3)
        });
        world.run_for(120_000);
        assert!(world.is_one([1, 2, 5, 6]), "seed {seed}");
        let epoch = world.nodes[1].sends_in.expect("they talk");
        assert!(
            !world.has_secret(3, epoch) && !world.has_secret(7, epoch),
            "seed {seed}"
        );
    }
}

#[test]
fn halves_that_started_apart_meet_after_each_removed_one() {
    for seed in 0..3 {
        let mut world = World::with_members(seed, 6);
        world.name_admin(3);
        world.run_for(2_000);
        (0..6).for_each(|node| world.crash(node));
        world.cut(3..6, 1);
        (0..6).for_each(|node| world.start(node));
        world.run_for(60_000);
        world.remove(0, 2);
        world.remove(3, 5);
        world.run_for(60_000);
        world.cut(3..6, 0);
        world.run_until("all are in one epoch", 120_000, |world| {
            world.is_one([0, 1, 3, 4])
        });
    }
}

/// A removal withdraws all invites. The newcomer loses its place, and a new ticket brings it back.
#[test]
fn a_newcomer_comes_while_an_admin_removes_somebody_elsewhere() {
    for seed in 0..10 {
        let mut world = World::with_members(seed, 4);
        world.nodes.push(node(4));
        let mut ticket = world.invite(0, false);
        ticket.peers[0].peer = world.nodes[2].me.endpoint;
        world.run_for(2_000);
        world.cut(2..5, 1);
        world.remove(0, 3);
        world.accept(4, &ticket);
        world.run_until("each half goes on", 20_000, |world| {
            world.is_one(0..2) && world.is_one(2..5)
        });
        world.run_for(5_000);
        world.cut(2..5, 0);
        world.run_until("the newcomer hears that it is out", 60_000, |world| {
            world.is_one(0..3) && world.nodes[4].news.contains(&News::Out)
        });
        let epoch = world.nodes[0].sends_in.expect("they talk");
        for out in [3, 4] {
            assert!(
                !world.sees(0, out) && !world.has_secret(out, epoch),
                "seed {seed}"
            );
        }
        let ticket = world.invite(0, true);
        world.accept(4, &ticket);
        world.run_until("it is in again", 30_000, |world| world.is_one([0, 1, 2, 4]));
    }
}
