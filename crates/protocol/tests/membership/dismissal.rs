//! A device that lost its place while it was offline is told so, and nothing else.

use std::collections::BTreeSet;

use kukuri_domain::{EventId, VerifiedEvent, wire::GroupRefusal};
use kukuri_protocol::membership::{Answer, Command, Done, Input, Question, Standing, Way};

use crate::{
    coming::founded,
    world::{World, endpoint, join, node},
};

fn ids(world: &World, node: usize) -> BTreeSet<EventId> {
    world.log(node).iter().map(VerifiedEvent::id).collect()
}

#[test]
fn a_removed_member_learns_of_the_removal_and_of_nothing_later() {
    let mut world = World::with_members(1, 3);
    world.crash(2);
    world.remove(0, 2);
    world.invite(0, true);
    world.run_for(30_000);
    world.start(2);
    world.run_until("it knows", 30_000, |world| {
        world.machine(2).standing() == Standing::Out
    });
    world.run_for(60_000);
    let state = world.machine(2).state();
    assert!(state.epochs.is_empty() && state.open_invites.is_empty());
}

#[test]
fn a_member_takes_nothing_from_a_device_that_is_out() {
    let mut world = World::with_members(1, 3);
    world.cut([2], 1);
    world.remove(0, 2);
    assert_eq!(world.command(2, Command::Rotate), Ok(Done::Stored));
    world.run_for(30_000);
    let before = ids(&world, 0);
    let events = world.log(2);
    let ask = world.probe(2, 0, Question::Show(events.clone()));
    let from = endpoint(2);
    let way = Way::Stream;
    world.tell(0, Input::Heard { from, way, events });
    world.run_for(5_000);
    assert!(matches!(world.probes[&ask], Some(Answer::Log { .. })));
    assert_eq!(ids(&world, 0), before);
}

#[test]
fn a_device_that_was_put_out_learns_nothing_by_a_later_removal() {
    let mut world = World::with_members(1, 2);
    let phone = world.device_of(1);
    world.bring(1, phone);
    let put_out = Command::RemoveDevice(world.nodes[phone].me.device);
    world.crash(phone);
    assert_eq!(world.command(1, put_out), Ok(Done::Stored));
    world.run_for(10_000);
    world.remove(0, 1);
    world.start(phone);
    world.run_until("it knows", 30_000, |world| !world.is_in(phone));
    world.run_for(5_000);
    assert!(world.sees(phone, 1));
    let ask = world.probe(phone, 0, Question::Show(world.log(phone)));
    world.run_for(5_000);
    assert_eq!(
        world.probes[&ask],
        Some(Answer::Refuse(GroupRefusal::Unknown))
    );
}

#[test]
fn a_newcomer_whom_a_withdrawal_shut_out_is_told() {
    let mut world = World::with_members(1, 2);
    world.nodes.push(node(2));
    let mut ticket = world.invite(0, false);
    ticket.peers[0].peer = endpoint(1);
    world.run_for(5_000);
    world.cut([0], 1);
    world.accept(2, &ticket);
    world.run_until("it is in", 30_000, |world| world.is_one([1, 2]));
    world.crash(2);
    let invite = None;
    let since = None;
    assert!(world.command(0, Command::Revoke { invite, since }).is_ok());
    world.cut([0], 0);
    world.run_until("it is out", 90_000, |world| !world.sees(1, 2));
    world.start(2);
    world.run_until("it knows", 30_000, |world| !world.is_in(2));
}

#[test]
fn a_withdrawn_ticket_fetches_no_log() {
    let mut world = founded(1);
    let ticket = world.invite(0, false);
    let invite = None;
    let since = None;
    assert!(world.command(0, Command::Revoke { invite, since }).is_ok());
    let ask = world.probe(1, 0, Question::Show(vec![join(1, &ticket)]));
    world.run_for(5_000);
    assert_eq!(
        world.probes[&ask],
        Some(Answer::Refuse(GroupRefusal::Unknown))
    );
}
