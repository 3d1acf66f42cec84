//! An owner who leaves keeps the owner key.

use kukuri_application::membership::{Command, Done, Refused};
use kukuri_domain::roster::OwnerKey;

use crate::world::World;

/// A topic whose founder has left, and the key that the founder's device still gives.
fn left_by_owner(is_restarted: bool) -> (World, Box<OwnerKey>) {
    let mut world = World::with_members(1, 3);
    world.name_admin(1);
    assert_eq!(world.command(0, Command::Leave), Ok(Done::Stored));
    world.run_until("the others go on", 30_000, |world| {
        world.is_one([1, 2]) && !world.sees(1, 0)
    });
    if is_restarted {
        world.crash(0);
        world.start(0);
    }
    match world.command(0, Command::CopyOwnerKey) {
        Ok(Done::OwnerKey(key)) => (world, key),
        other => panic!("{other:?}"),
    }
}

#[test]
fn an_owner_who_left_writes_nothing() {
    for is_restarted in [false, true] {
        let (mut world, _) = left_by_owner(is_restarted);
        let person = world.nodes[2].me.person;
        let since = None;
        for command in [
            Command::Remove { person, since },
            Command::NameAdmin(person),
            Command::Rotate,
            Command::Leave,
        ] {
            assert_eq!(world.command(0, command), Err(Refused::NotAMember));
        }
        world.run_for(15_000);
        assert!(!world.is_in(0));
        assert_eq!(world.nodes[0].sends_in, None);
    }
}

#[test]
fn an_owner_who_left_returns_by_the_owner_key() {
    for is_restarted in [false, true] {
        let (mut world, key) = left_by_owner(is_restarted);
        let taken = world.command(0, Command::TakeOwnerKey(key));
        assert_eq!(taken, Ok(Done::Stored));
        world.run_until("the owner is back", 60_000, |world| world.is_one(0..3));
        world.name_admin(2);
    }
}

#[test]
fn an_owner_who_left_returns_by_a_ticket() {
    for is_restarted in [false, true] {
        let (mut world, _) = left_by_owner(is_restarted);
        let ticket = world.invite(1, true);
        world.accept(0, &ticket);
        world.run_until("the owner is back", 60_000, |world| world.is_one(0..3));
        world.name_admin(2);
    }
}
