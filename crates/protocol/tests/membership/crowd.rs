//! A hundred members, with loss, and floods.

use crate::world::World;

#[test]
#[ignore = "takes minutes: cargo xtask release-check heavy"]
fn heavy_a_hundred_members_hear_of_a_removal() {
    let mut world = World::with_crowd(7, 100);
    world.loss = 0.05;
    let before = world.nodes[0].sends_in;
    world.remove(0, 99);
    world.run_until("all have the new secret", 5_000, |world| {
        let have = |node: usize| {
            let epoch = world.nodes[node].sends_in;
            epoch.is_some() && epoch != before
        };
        (0..99).all(have)
    });
    world.run_until("all use the same", 120_000, |world| world.is_one(0..99));
}
