//! An owner replaces their member key by the owner key.

use kukuri_protocol::membership::{Command, Done, Refused};

use crate::{
    coming::founded,
    world::{World, endpoint, node},
};

#[test]
fn only_the_owner_key_returns() {
    let mut world = World::with_members(1, 2);
    assert_eq!(world.command(1, Command::Return), Err(Refused::NotTheOwner));
}

#[test]
fn an_owner_alone_replaces_the_key_at_once() {
    let mut world = founded(1);
    let old = world.machine(0).member_key();
    assert_eq!(world.command(0, Command::Return), Ok(Done::Stored));
    let machine = world.machine(0);
    assert!(!machine.is_returning() && machine.member_key() != old);
    assert_eq!(machine.state().members.len(), 1);
}

#[test]
fn an_owner_who_left_returns() {
    let mut world = World::with_members(1, 2);
    assert_eq!(world.command(0, Command::Leave), Ok(Done::Stored));
    world.run_for(30_000);
    world.restart(0);
    assert_eq!(world.command(0, Command::Return), Ok(Done::Stored));
    world.run_until("the old key is removed", 60_000, |world| {
        world.is_one([0, 1])
            && world.machine(1).state().members.len() == 2
            && !world.machine(0).is_returning()
    });
    world.invite(0, true);
}

#[test]
fn the_old_key_goes_only_after_a_comparison_with_another_person() {
    let mut world = World::with_members(1, 2);
    let stolen = world.device_of(0);
    world.bring(0, stolen);
    let newcomer = world.nodes.len();
    world.nodes.push(node(newcomer));
    let mut ticket = world.invite(0, false);
    ticket.peers.truncate(1);
    ticket.peers[0].peer = endpoint(1);
    world.run_until("all have it", 30_000, |world| world.is_one(0..3));
    world.run_for(5_000);
    world.cut([0, stolen], 1);
    world.accept(newcomer, &ticket);
    world.run_until("a newcomer is in", 30_000, |world| {
        world.is_one([1, newcomer])
    });

    for _ in 0..2 {
        assert_eq!(world.command(0, Command::Return), Ok(Done::Stored));
    }
    world.run_for(60_000);
    world.restart(0);
    assert!(world.machine(0).is_returning() && world.sees(0, stolen));
    assert_eq!(world.machine(0).member_keys().len(), 2);

    world.cut([0, stolen], 0);
    world.run_until("the old key is removed", 120_000, |world| {
        world.is_one([0, 1, newcomer]) && !world.sees(1, stolen)
    });
    assert!(world.sees(0, newcomer) && !world.machine(0).is_returning());
    assert!(world.machine(1).state().open_invites.is_empty());
}
