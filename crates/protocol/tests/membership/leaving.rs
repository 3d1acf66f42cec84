//! Who leaves keeps their keys, and stays out.

use std::collections::BTreeSet;

use kukuri_domain::roster::OwnerKey;
use kukuri_ports::SecretBytes;
use kukuri_protocol::membership::{Command, Done, Membership, Refused, Standing, is_left};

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

#[test]
fn leaving_is_stored_and_a_second_leave_changes_nothing() {
    let (mut world, _) = left_by_owner(true);
    assert_eq!(world.machine(0).standing(), Standing::Left);
    assert_eq!(world.machine(0).member_keys().len(), 1);
    let before = world.backup(0);
    assert!(is_left(&before));
    assert_eq!(world.command(0, Command::Leave), Ok(Done::Stored));
    assert_eq!(world.backup(0), before);
}

#[test]
fn a_device_that_is_out_leaves_only_for_itself() {
    let mut world = World::with_members(1, 2);
    let phone = world.device_of(1);
    world.bring(1, phone);
    world.run_until("the phone is in", 30_000, |world| world.is_one(0..3));
    // It has the member key, and could leave for the person.
    let Ok(Done::MemberKey(key)) = world.command(1, Command::CopyMemberKey) else {
        panic!("the laptop has the key");
    };
    assert!(world.command(phone, Command::TakeMemberKey(key)).is_ok());
    let put_out = Command::RemoveDevice(world.nodes[phone].me.device);
    assert_eq!(world.command(1, put_out), Ok(Done::Stored));
    world.run_until("it is out", 30_000, |world| !world.is_in(phone));
    assert_eq!(world.command(phone, Command::Leave), Ok(Done::Stored));
    world.run_for(30_000);
    assert_eq!(world.machine(phone).standing(), Standing::Left);
    assert!(world.sees(phone, 1) && world.is_one([0, 1]));
}

#[test]
fn a_backup_from_before_the_leave_brings_nobody_back() {
    let mut world = World::with_members(1, 3);
    let backup = world.backup(2);
    assert_eq!(world.command(2, Command::Leave), Ok(Done::Stored));
    world.run_until("the others go on", 30_000, |world| {
        world.is_one([0, 1]) && !world.sees(1, 2)
    });
    let restored = world.device_of(2);
    world.restore_own(backup, restored, &BTreeSet::new());
    assert_eq!(world.machine(restored).standing(), Standing::In);
    world.run_for(60_000);
    assert!(!world.sees(0, restored) && !world.sees(1, restored));
    assert_eq!(world.machine(restored).standing(), Standing::Out);
    assert!(!world.has_secret(restored, world.nodes[0].sends_in.expect("they talk")));

    // A backup that knows of the leave is not used at all.
    let new = world.device_of(2);
    let me = world.nodes[new].me;
    for node in [2, restored] {
        let machine = Membership::stored(me, world.backup(node), &SecretBytes::new([1; 32]));
        let change = machine
            .expect("a log")
            .restore(&BTreeSet::new(), world.now());
        assert_eq!(change, Err(Refused::NotTheFirstDevice));
    }
}

#[test]
fn an_admin_removes_a_key_that_left_but_names_it_no_admin() {
    let mut world = World::with_members(1, 3);
    let key = world.machine(2).member_key().expect("it is in");
    assert_eq!(world.command(2, Command::Leave), Ok(Done::Stored));
    world.run_until("it is heard", 30_000, |world| !world.sees(0, 2));
    assert_eq!(world.departed(0), BTreeSet::from([key]));
    let name = Command::NameAdmin(world.nodes[2].me.person);
    assert_eq!(world.command(0, name), Err(Refused::NoSuchPerson));
    world.remove(0, 2);
    assert!(!world.machine(0).state().members.contains_key(&key));
}
