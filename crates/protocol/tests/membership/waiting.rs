//! A `Join` waits outside the log until a member has taken it.

use kukuri_domain::roster::Ticket;
use kukuri_protocol::membership::{Command, Done, EndingInvite, Input, News, Standing};

use crate::{
    coming::founded,
    world::{World, endpoint, node},
};

fn standing(world: &World, node: usize) -> Standing {
    world.machine(node).standing()
}

fn invite_for_a_day(world: &mut World) -> Ticket {
    let until = world.now().unix.secs() + 24 * 60 * 60;
    match world.command(0, Command::Invite { once: true, until }) {
        Ok(Done::Invited(ticket)) => *ticket,
        other => panic!("{other:?}"),
    }
}

fn withdraw_all(world: &mut World) {
    let invite = None;
    let since = None;
    assert!(world.command(0, Command::Revoke { invite, since }).is_ok());
}

fn ending(ticket: &Ticket) -> EndingInvite {
    EndingInvite {
        key: ticket.secret.key(),
        until: ticket.until,
    }
}

#[test]
fn the_same_ticket_reuses_the_join_after_a_restart() {
    let mut world = founded(2);
    let ticket = world.invite(0, true);
    world.cut([1], 1);
    world.accept(1, &ticket);
    let before = world.backup(1);
    assert_eq!(before.statements, []);
    world.restart(1);
    assert_eq!(standing(&world, 1), Standing::Waiting);
    world.accept(1, &ticket);
    assert_eq!(world.backup(1), before);
    world.restart(1);
    world.cut([1], 0);
    world.run_until("it is in", 30_000, |world| world.is_one([0, 1]));
    assert_eq!(world.nodes[1].news, [News::In]);
    assert!(!world.backup(1).records.contains_key("membership/joins"));
}

#[test]
fn a_false_ticket_is_found_out_after_a_restart() {
    let mut world = founded(2);
    let mut ticket = world.invite(0, true);
    ticket.name = "bank".parse().expect("a name");
    world.cut([1], 1);
    world.accept(1, &ticket);
    world.restart(1);
    world.cut([1], 0);
    world.run_for(30_000);
    assert_eq!(standing(&world, 1), Standing::FalseTicket);
    assert_eq!(world.backup(1).statements, []);
}

#[test]
fn a_refused_join_never_counts() {
    let mut world = World::with_members(1, 2);
    let ended = invite_for_a_day(&mut world);
    world.run_for(5_000);
    assert_eq!(world.command(1, Command::Leave), Ok(Done::Stored));
    world.run_for(30_000);
    world.slept_ms += 2 * 24 * 60 * 60_000;
    world.accept(1, &ended);
    world.run_for(10_000);
    world.restart(1);
    assert_eq!(standing(&world, 1), Standing::InviteEnded);
    assert!(!world.is_in(1));
    assert_eq!(world.machine(1).member_keys().len(), 2);

    let good = world.invite(0, true);
    world.accept(1, &good);
    world.run_until("it is in", 30_000, |world| world.is_one([0, 1]));
    assert_eq!(standing(&world, 1), Standing::In);
    assert_eq!(world.machine(0).state().places.len(), 2);
}

#[test]
fn a_join_that_an_earlier_release_stored_still_enters() {
    let mut world = founded(2);
    let ticket = world.invite(0, true);
    world.cut([1], 1);
    world.accept(1, &ticket);
    world.crash(1);
    let disk = world.nodes[1].disk.as_mut().expect("it is stored");
    let (_, record) = disk.records.pop_first().expect("the waiting join");
    let record: serde_json::Value = serde_json::from_slice(&record).expect("JSON");
    let join = serde_json::from_value(record[0]["join"].clone());
    disk.statements.push(join.expect("an event"));
    world.cut([1], 0);
    world.start(1);
    assert_eq!(standing(&world, 1), Standing::Waiting);
    world.tell(1, Input::Candidate(endpoint(0)));
    world.run_until("it is in", 30_000, |world| world.is_one([0, 1]));
}

#[test]
fn a_member_does_not_use_up_a_ticket() {
    for knows_invite in [true, false] {
        let mut world = World::with_members(1, 2);
        world.cut([1], u8::from(!knows_invite));
        let ticket = world.invite(0, true);
        world.run_for(5_000);
        world.accept(1, &ticket);
        assert_eq!(standing(&world, 1) == Standing::In, knows_invite);
        world.cut([1], 0);
        world.run_for(30_000);
        assert_eq!(standing(&world, 1), Standing::In);
        assert_eq!(world.machine(0).state().members.len(), 2);
    }
}

#[test]
fn a_member_who_was_removed_while_offline_uses_a_new_ticket() {
    let mut world = World::with_members(1, 2);
    world.cut([1], 1);
    world.remove(0, 1);
    let ticket = world.invite(0, true);
    world.accept(1, &ticket);
    world.nodes[1].news.clear();
    world.cut([1], 0);
    world.run_until("it is in again", 60_000, |world| {
        world.sees(0, 1) && world.is_one([0, 1])
    });
    assert_eq!(world.nodes[1].news, [News::In]);
}

#[test]
fn a_peer_from_the_rendezvous_point_admits_but_ends_no_wait() {
    let mut world = World::with_members(1, 2);
    world.nodes.push(node(2));
    let mut withdrawn = invite_for_a_day(&mut world);
    withdraw_all(&mut world);
    let mut open = invite_for_a_day(&mut world);
    withdrawn.peers.truncate(1);
    open.peers.truncate(1);
    world.run_for(5_000);
    world.crash(0);
    let listed = world.machine(1).meeting_invites(world.now().unix);
    assert_eq!(listed, [ending(&open)]);

    world.accept(2, &withdrawn);
    world.tell(2, Input::Listed(endpoint(1)));
    world.run_for(10_000);
    assert_eq!(standing(&world, 2), Standing::Waiting);
    assert_eq!(
        world.machine(2).put_off_as(),
        Some(Standing::InviteWithdrawn)
    );

    world.accept(2, &open);
    assert_eq!(world.machine(2).awaited_invite(), Some(ending(&open)));
    world.tell(2, Input::Listed(endpoint(1)));
    world.run_until("it is in", 30_000, |world| world.is_one([1, 2]));
    assert_eq!(world.machine(2).awaited_invite(), None);
}

#[test]
fn the_eight_newest_invites_with_an_end_have_rendezvous_points() {
    let mut world = founded(1);
    let mut newest: Vec<_> = (0..9)
        .map(|_| ending(&invite_for_a_day(&mut world)))
        .collect();
    world.invite(0, true);
    newest.reverse();
    assert_eq!(
        world.machine(0).meeting_invites(world.now().unix),
        newest[..8]
    );
    world.slept_ms += 24 * 60 * 60_000;
    assert_eq!(world.machine(0).meeting_invites(world.now().unix), []);
}
