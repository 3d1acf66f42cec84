//! A person with several devices and several member keys.

use std::collections::BTreeSet;

use kukuri_domain::{limits::MEMBER_DEVICES_MAX, roster::MemberSecret};
use kukuri_ports::SecretBytes;
use kukuri_protocol::membership::{Command, Done, Membership, Refused, Standing};

use crate::world::{World, me};

const LAPTOP: usize = 1;
const PHONE: usize = 2;

fn keys(world: &mut World, node: usize) -> Vec<MemberSecret> {
    match world.command(node, Command::CopyMemberKeys) {
        Ok(Done::MemberKeys(keys)) => keys,
        other => panic!("{other:?}"),
    }
}

/// Laptop and phone each joined by a ticket and brought the other. The laptop has both keys.
fn two_keys() -> World {
    let mut world = World::with_members(1, 2);
    assert_eq!(world.device_of(LAPTOP), PHONE);
    let ticket = world.invite(0, true);
    world.accept(PHONE, &ticket);
    world.run_until("the phone is in", 30_000, |world| world.is_one(0..3));
    world.bring(LAPTOP, PHONE);
    world.bring(PHONE, LAPTOP);
    for key in keys(&mut world, PHONE) {
        let taken = world.command(LAPTOP, Command::TakeMemberKey(key));
        assert_eq!(taken, Ok(Done::Stored));
    }
    world.run_until("all have it", 30_000, |world| world.is_one(0..3));
    assert_eq!(world.machine(0).state().places.len(), 5);
    world
}

#[test]
fn putting_out_a_device_uses_every_key() {
    let mut world = two_keys();
    let put_out = Command::RemoveDevice(world.nodes[PHONE].me.device);
    assert_eq!(world.command(LAPTOP, put_out.clone()), Ok(Done::Stored));
    world.run_until("the phone is out", 30_000, |world| {
        world.is_one([0, LAPTOP]) && !world.sees(0, PHONE)
    });
    assert_eq!(world.command(LAPTOP, put_out), Err(Refused::NoSuchThing));
    // Neither key may lose its last device by this command.
    let itself = Command::RemoveDevice(world.nodes[LAPTOP].me.device);
    assert_eq!(world.command(LAPTOP, itself), Err(Refused::NoSuchThing));
    assert!(world.departed(0).is_empty());
}

#[test]
fn leaving_uses_every_key_and_a_new_ticket_brings_both_devices_back() {
    let mut world = two_keys();
    assert_eq!(world.command(LAPTOP, Command::Leave), Ok(Done::Stored));
    world.run_until("both keys have left", 30_000, |world| {
        world.departed(0).len() == 2 && !world.is_in(PHONE)
    });
    assert_eq!(world.machine(0).state().places.len(), 1);
    assert_eq!(keys(&mut world, LAPTOP).len(), 2);

    let ticket = world.invite(0, true);
    world.accept(PHONE, &ticket);
    world.run_until("the phone is back", 30_000, |world| {
        world.is_one([0, PHONE])
    });
    // It signs with the key that gives it a place.
    world.bring(PHONE, LAPTOP);
    assert_eq!(world.machine(LAPTOP).standing(), Standing::In);
    assert_eq!(world.machine(LAPTOP).member_key(), None);
    world.run_until("the laptop is back", 60_000, |world| world.is_one(0..3));
    world.restart(LAPTOP);
    assert_eq!(world.machine(LAPTOP).standing(), Standing::In);
}

#[test]
fn a_device_takes_no_key_of_another_person() {
    let mut world = World::with_members(1, 2);
    let key = keys(&mut world, 0).remove(0);
    assert_eq!(MemberSecret::from_text(&key.to_text()), Some(key.clone()));
    let taken = world.command(1, Command::TakeMemberKey(key));
    assert_eq!(taken, Err(Refused::OtherTopic));
}

#[test]
fn an_admins_device_without_the_key_is_told_that_it_lacks_the_key() {
    let mut world = World::with_members(1, 1);
    let phone = world.device_of(0);
    world.bring(0, phone);
    let once = true;
    let until = 0;
    let invited = world.command(phone, Command::Invite { once, until });
    assert_eq!(invited, Err(Refused::NotTheFirstDevice));
}

#[test]
fn a_restore_without_room_for_a_device_still_puts_out_the_lost_one() {
    let mut world = World::with_members(1, 2);
    for n in 0..MEMBER_DEVICES_MAX {
        let device = me(10 + n).device;
        let endpoint = me(10 + n).endpoint;
        assert!(
            world
                .command(LAPTOP, Command::AddDevice { device, endpoint })
                .is_ok()
        );
        assert!(world.command(LAPTOP, Command::RemoveDevice(device)).is_ok());
    }
    let new = world.device_of(LAPTOP);
    let backup = world.backup(LAPTOP);
    let random = SecretBytes::new([1; 32]);
    let mut machine = Membership::stored(world.nodes[new].me, backup, &random).expect("a log");
    let lost = BTreeSet::from([world.nodes[LAPTOP].me.device]);
    let change = machine
        .restore(&lost, world.now())
        .expect("it does what it can");
    assert_eq!(change.statements.len(), 1);
    assert!(!machine.is_in() && machine.other_devices().is_empty());
}
