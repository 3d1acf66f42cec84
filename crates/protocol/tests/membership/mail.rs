//! Statements and secrets that come by the mailbox.

use std::collections::BTreeMap;

use kukuri_domain::VerifiedEvent;
use kukuri_protocol::membership::{Command, Done, Members};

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
    let parcels = parcels.into_iter();
    let command = Command::TakeMail {
        statements: BTreeMap::from_iter(parcels.map(|(writer, log)| (me(writer).device, log))),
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
