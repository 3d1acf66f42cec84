//! The limits that a device keeps when it writes or admits others.

use kukuri_domain::{roster::Ticket, wire::GroupRefusal};
use kukuri_protocol::membership::{Answer, Command, Done, Question, Refused};

use crate::{
    coming::founded,
    world::{World, endpoint, join, me},
};

/// A founder whose disk takes everything, so that only a limit makes it refuse.
fn founder() -> World {
    let mut world = founded(1);
    world.full_disk = 0.0;
    world
}

/// Asks the founder in the name of a device.
fn ask(world: &mut World, from: usize, question: Question) -> Result<(), GroupRefusal> {
    let ask = world.probe(from, 0, question);
    world.run_for(100);
    let has_place = world.machine(0).state().has_place(endpoint(from));
    let outcome = match world.probes[&ask].as_ref().expect("it answers") {
        Answer::Refuse(reason) => Err(*reason),
        Answer::Log { .. } | Answer::Key(_) => Ok(()),
    };
    assert_eq!(has_place, outcome.is_ok(), "{outcome:?}");
    outcome
}

fn enter(world: &mut World, from: usize, ticket: &Ticket) -> Result<(), GroupRefusal> {
    ask(world, from, Question::Enter(join(from, ticket)))
}

#[test]
fn a_join_admits_its_own_endpoint_only() {
    let mut world = founder();
    let ticket = world.invite(0, true);
    let copied = Question::Enter(join(1, &ticket));
    // The copies use up neither the invite nor its allowance.
    for from in 2..14 {
        assert_eq!(
            ask(&mut world, from, copied.clone()),
            Err(GroupRefusal::Unknown)
        );
    }
    assert_eq!(world.machine(0).state().members.len(), 1);
    assert_eq!(enter(&mut world, 1, &ticket), Ok(()));
    assert_eq!(ask(&mut world, 2, copied), Err(GroupRefusal::Unknown));
}

#[test]
fn a_topic_takes_a_hundred_persons() {
    let mut world = founder();
    let ticket = world.invite(0, false);
    world.hear(1, 0, (1..99).map(|n| join(n, &ticket)).collect());
    assert_eq!(enter(&mut world, 99, &ticket), Ok(()));
    assert_eq!(enter(&mut world, 100, &ticket), Err(GroupRefusal::Full));
    let remove = Command::Remove {
        person: me(1).person,
        since: None,
    };
    assert_eq!(world.command(0, remove), Ok(Done::Stored));
    let ticket = world.invite(0, false);
    assert_eq!(enter(&mut world, 100, &ticket), Ok(()));
    // A person whom another half of the network let in stays.
    world.hear(2, 0, vec![join(101, &ticket)]);
    assert_eq!(world.machine(0).state().members.len(), 101);
}

#[test]
fn ten_a_minute_enter_by_one_invite() {
    let mut world = founder();
    let ticket = world.invite(0, false);
    let other = world.invite(0, false);
    for from in 1..=10 {
        assert_eq!(enter(&mut world, from, &ticket), Ok(()));
    }
    world.run_for(58_000);
    assert_eq!(enter(&mut world, 11, &ticket), Err(GroupRefusal::Busy));
    assert_eq!(enter(&mut world, 12, &other), Ok(()));
    world.run_for(1_000);
    assert_eq!(enter(&mut world, 11, &ticket), Ok(()));
}

#[test]
fn ten_a_minute_show_their_logs() {
    let mut world = founder();
    let ticket = world.invite(0, false);
    let show =
        |world: &mut World, from| ask(world, from, Question::Show(vec![join(from, &ticket)]));
    for from in 1..=10 {
        assert_eq!(show(&mut world, from), Ok(()));
    }
    world.run_for(58_000);
    assert_eq!(show(&mut world, 11), Err(GroupRefusal::Unknown));
    assert_eq!(show(&mut world, 1), Ok(()), "a member needs no allowance");
    world.run_for(1_000);
    assert_eq!(show(&mut world, 11), Ok(()));
}

#[test]
fn a_hundred_and_twenty_eight_invites_are_open_at_once() {
    let mut world = founder();
    for _ in 0..128 {
        world.invite(0, true);
    }
    let another = Command::Invite {
        once: true,
        until: 0,
    };
    assert_eq!(world.command(0, another.clone()), Err(Refused::Full));
    let invite = world.machine(0).state().open_invites.first().copied();
    let withdraw = Command::Revoke {
        invite,
        since: None,
    };
    assert_eq!(world.command(0, withdraw), Ok(Done::Stored));
    assert!(world.command(0, another).is_ok());
}

#[test]
fn a_member_has_sixteen_devices_at_once() {
    let mut world = founder();
    let add = |n| Command::AddDevice {
        device: me(n).device,
        endpoint: endpoint(n),
    };
    for n in 1..16 {
        assert_eq!(world.command(0, add(n)), Ok(Done::Stored));
    }
    assert_eq!(world.command(0, add(16)), Err(Refused::Full));
    assert_eq!(
        world.command(0, Command::RemoveDevice(me(1).device)),
        Ok(Done::Stored)
    );
    assert_eq!(world.command(0, add(16)), Ok(Done::Stored));
}

#[test]
fn a_plain_member_is_told_when_his_epochs_are_used_up() {
    let mut world = World::with_members(1, 2);
    for _ in 0..64 {
        assert_eq!(world.command(1, Command::Rotate), Ok(Done::Stored));
    }
    assert_eq!(
        world.command(1, Command::Rotate),
        Err(Refused::NoEpochsLeft)
    );
    assert_eq!(world.command(0, Command::Rotate), Ok(Done::Stored));
}
