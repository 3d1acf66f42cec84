//! Statements and secrets that come by the mailbox.

use std::collections::BTreeMap;

use kukuri_domain::{DeviceId, VerifiedEvent};
use kukuri_protocol::membership::{Command, Done, Me, Members, Writer};

use crate::world::{World, join, me};

const ADMIN: usize = 0;
const READER: usize = 1;
const REMOVED: usize = 2;
const PUPPET: usize = 3;

/// Three members who no longer meet.
fn apart() -> World {
    let mut world = World::with_members(1, 3);
    for node in [ADMIN, READER, REMOVED] {
        world.cut([node], node as u8);
    }
    world
}

fn take_mail(world: &mut World, node: usize, parcels: Vec<(usize, Vec<VerifiedEvent>)>) -> Members {
    let of_device = |(writer, log)| (Writer::Device(me(writer).device), log);
    take_statements(world, node, parcels.into_iter().map(of_device).collect())
}

fn take_statements(
    world: &mut World,
    node: usize,
    statements: BTreeMap<Writer, Vec<VerifiedEvent>>,
) -> Members {
    let command = Command::TakeMail {
        statements,
        secrets: Vec::new(),
    };
    match world.command(node, command) {
        Ok(Done::Members(members)) => *members,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_removed_device_adds_nothing_in_the_read_that_brings_its_removal() {
    for is_removed in [false, true] {
        let mut world = apart();
        let ticket = world.invite(ADMIN, false);
        if is_removed {
            world.remove(ADMIN, REMOVED);
        }
        let parcels = vec![
            (ADMIN, world.log(ADMIN)),
            (REMOVED, vec![join(PUPPET, &ticket)]),
        ];
        let devices = take_mail(&mut world, READER, parcels).devices;
        assert_eq!(devices.contains_key(&me(REMOVED).device), !is_removed);
        assert_eq!(devices.contains_key(&me(PUPPET).device), !is_removed);
    }
}

#[test]
fn a_call_adds_nothing_in_the_read_that_brings_the_removal_of_its_key() {
    for is_removed in [false, true] {
        let mut world = apart();
        let ticket = world.invite(ADMIN, false);
        let Ok(Done::MemberKey(key)) = world.command(REMOVED, Command::CopyMemberKey) else {
            panic!("it has the key");
        };
        if is_removed {
            world.remove(ADMIN, REMOVED);
        }
        let statements = BTreeMap::from([
            (Writer::Device(me(ADMIN).device), world.log(ADMIN)),
            (Writer::Caller(key.key()), vec![join(PUPPET, &ticket)]),
        ]);
        let members = take_statements(&mut world, READER, statements);
        assert_eq!(members.callers.contains(&key.key()), !is_removed);
        let has_puppet = members.devices.contains_key(&me(PUPPET).device);
        assert_eq!(has_puppet, !is_removed);
    }
}

/// `REMOVED` and a second device of that person, which `READER` knows. Nobody meets any more.
fn with_two_devices() -> (World, [usize; 2]) {
    let mut world = apart();
    let second = world.device_of(REMOVED);
    world.cut([second], second as u8);
    world.bring(REMOVED, second);
    let Ok(Done::MemberKey(key)) = world.command(REMOVED, Command::CopyMemberKey) else {
        panic!("it has the key");
    };
    let taken = world.command(second, Command::TakeMemberKey(key));
    taken.expect("taken");
    for node in [ADMIN, READER] {
        let parcels = vec![(REMOVED, world.log(REMOVED))];
        take_mail(&mut world, node, parcels);
    }
    (world, [REMOVED, second])
}

fn remove_device(world: &mut World, by: usize, whom: usize) {
    let removed = world.command(by, Command::RemoveDevice(me(whom).device));
    removed.expect("removed");
}

/// Gives a further device access, and returns its key.
fn add_device(world: &mut World, by: usize, n: usize) -> DeviceId {
    let Me {
        device, endpoint, ..
    } = me(n);
    let added = world.command(by, Command::AddDevice { device, endpoint });
    added.expect("added");
    device
}

#[test]
fn of_writers_who_remove_each_other_only_the_removals_and_their_past_are_heard() {
    for thief in 0..2 {
        let (mut world, pair) = with_two_devices();
        let before = add_device(&mut world, pair[thief], 8);
        remove_device(&mut world, pair[0], pair[1]);
        remove_device(&mut world, pair[1], pair[0]);
        add_device(&mut world, pair[thief], 9);
        let parcels = pair.map(|node| (node, world.log(node))).to_vec();
        let members = take_mail(&mut world, READER, parcels);
        assert_eq!(
            members.readers,
            [me(ADMIN).device, me(READER).device, before].into()
        );
        assert_eq!(
            members.crossed_writers,
            pair.map(|node| me(node).device).into()
        );
    }
}

#[test]
fn a_removal_that_knows_the_opposite_one_is_not_heard() {
    for first in 0..2 {
        let (mut world, pair) = with_two_devices();
        let honest = pair[first];
        let thief = pair[1 - first];
        remove_device(&mut world, honest, thief);
        let parcel = world.log(honest);
        // An unchanged program writes nothing once it knows that it is out, so the other one signs for it.
        world.command(honest, Command::Leave).expect("left");
        let parcels = vec![(honest, parcel), (thief, world.log(honest))];
        let readers = take_mail(&mut world, READER, parcels).readers;
        assert!(readers.contains(&me(honest).device));
        assert!(!readers.contains(&me(thief).device));
    }
}

#[test]
fn a_removed_member_adds_nothing_by_two_devices_that_remove_each_other() {
    let (mut world, pair) = with_two_devices();
    let ticket = world.invite(ADMIN, false);
    let puppet = 8;
    let mut log = world.log(ADMIN);
    let joined = join(puppet, &ticket);
    log.push(joined.clone());
    let members = take_mail(&mut world, pair[0], vec![(ADMIN, log)]);
    assert!(members.readers.contains(&me(puppet).device));
    remove_device(&mut world, pair[0], pair[1]);
    remove_device(&mut world, pair[1], pair[0]);
    world.remove(ADMIN, REMOVED);
    let parcels = [ADMIN, pair[0], pair[1]].map(|node| (node, world.log(node)));
    let members = take_mail(&mut world, READER, parcels.to_vec());
    assert!(!members.readers.contains(&me(REMOVED).device));
    assert!(!members.log.contains(&joined.id()));
}

#[test]
fn a_leave_counts_from_the_parcel_of_who_leaves() {
    let mut world = apart();
    world.command(READER, Command::Leave).expect("left");
    let parcels = vec![(READER, world.log(READER))];
    let members = take_mail(&mut world, ADMIN, parcels);
    assert!(!members.readers.contains(&me(READER).device));
}

#[test]
fn a_parcel_names_only_the_takings_that_no_other_knows() {
    let mut world = apart();
    world.remove(ADMIN, REMOVED);
    let first = take_mail(&mut world, ADMIN, Vec::new()).last_takings;
    world.remove(ADMIN, READER);
    let members = take_mail(&mut world, ADMIN, Vec::new());
    assert_eq!((members.takings.len(), members.last_takings.len()), (2, 1));
    assert_ne!(members.last_takings, first);
}
