//! Founding a topic and coming in by a ticket.

use kukuri_domain::{roster::InviteSecret, wire::GroupRefusal};
use kukuri_protocol::membership::{Command, Done, Input, News, Refused};

use crate::world::World;

pub fn founded(size: usize) -> World {
    let mut world = World::new(1, size);
    world.run_until("the topic is founded", 5_000, |world| world.is_one([0]));
    world
}

#[test]
fn a_founder_invites_and_members_let_others_in() {
    let mut world = founded(4);
    let ticket = world.invite(0, false);
    world.accept(1, &ticket);
    world.run_until("one is in", 5_000, |world| world.is_one([0, 1]));
    // The founder is away now.
    world.crash(0);
    let mut ticket = ticket;
    ticket.peers[0].peer = world.nodes[1].me.endpoint;
    world.accept(2, &ticket);
    world.run_until("another one is in", 10_000, |world| world.is_one([1, 2]));
    world.start(0);
    world.run_until("the founder hears of it", 10_000, |world| {
        world.is_one([0, 1, 2])
    });
    let invite = Command::Invite {
        once: true,
        until: 0,
    };
    assert_eq!(world.command(1, invite), Err(Refused::NotAnAdmin));
    world.name_admin(1);
    world.run_until("an admin is named", 5_000, |world| {
        let news = world.nodes[1].news.iter();
        news.clone().any(|news| matches!(news, News::Admin(..)))
    });
    let ticket = world.invite(1, true);
    world.accept(3, &ticket);
    world.run_until("all are in", 10_000, |world| world.is_one(0..4));
}

/// The news of a newcomer who tries a ticket.
fn refused(world: &mut World, node: usize, ticket: &kukuri_domain::roster::Ticket) -> Vec<News> {
    world.accept(node, ticket);
    world.run_for(10_000);
    assert!(!world.is_in(node));
    world.nodes[node].news.clone()
}

#[test]
fn who_cannot_come_is_told_why() {
    let mut world = founded(8);
    let used = world.invite(0, true);
    world.accept(1, &used);
    world.run_until("one is in", 5_000, |world| world.is_one([0, 1]));
    // The founder's device has closed the invite.
    let is_used = [News::NotLetIn(GroupRefusal::Used)];
    assert_eq!(refused(&mut world, 2, &used), is_used);

    let unused = world.invite(0, true);
    let withdraw = Command::Revoke {
        invite: None,
        since: None,
    };
    assert_eq!(world.command(0, withdraw), Ok(Done::Stored));
    world.run_for(2_000);
    let withdrawn = [News::NotLetIn(GroupRefusal::Withdrawn)];
    assert_eq!(refused(&mut world, 7, &unused), withdrawn);

    let until = crate::world::START.secs() + world.now_ms / 1_000 + 60;
    let invite = Command::Invite { once: false, until };
    let Ok(Done::Invited(ended)) = world.command(0, invite) else {
        panic!("the founder may invite");
    };
    world.run_for(5 * 60_000);
    world.accept(3, &ended);
    // Clocks may differ by ten minutes.
    world.run_until("it is good for a while", 5_000, |world| world.is_in(3));
    world.run_for(7 * 60_000);
    let over = [News::NotLetIn(GroupRefusal::Ended)];
    assert_eq!(refused(&mut world, 4, &ended), over);

    let mut invented = ended.clone();
    invented.secret = InviteSecret::new([7; 32]).expect("a key");
    assert_eq!(refused(&mut world, 5, &invented), []);

    let mut others = world.invite(0, false);
    others.inviter = world.nodes[1].me.person;
    assert_eq!(refused(&mut world, 6, &others), [News::FalseTicket]);
}

/// Two halves let in one each by an invite for one. The inviter sees it and removes the wrong one.
#[test]
fn an_invite_for_one_is_used_in_two_halves() {
    let mut world = World::with_members(2, 4);
    world.nodes.extend([4, 5].map(crate::world::node));
    let mut ticket = world.invite(0, true);
    world.run_for(2_000);
    world.cut([2, 3, 5], 1);
    // The founder's device would close it at once.
    world.crash(0);
    ticket.peers[0].peer = world.nodes[1].me.endpoint;
    world.accept(4, &ticket);
    ticket.peers[0].peer = world.nodes[2].me.endpoint;
    world.accept(5, &ticket);
    world.run_until("both are in", 30_000, |world| {
        world.is_one([1, 4]) && world.is_one([2, 3, 5])
    });
    world.cut([2, 3, 5], 0);
    world.run_until("the halves meet", 90_000, |world| {
        world.sees(4, 5) && world.sees(5, 4)
    });
    world.start(0);
    world.run_until("the founder closes it", 90_000, |world| {
        let is_told = world.nodes[0].news.iter();
        let mut is_told = is_told.filter(|news| matches!(news, News::UsedTwice(_)));
        is_told.next().is_some() && world.is_one(0..6)
    });
    world.remove(0, 5);
    world.run_until("the wrong one is out", 30_000, |world| {
        world.is_one(0..5) && !world.sees(0, 5)
    });
}

/// Gives a newcomer a ticket, and lets no time pass.
fn begin_accepting(world: &mut World, node: usize, ticket: kukuri_domain::roster::Ticket) {
    world.start(node);
    let command = Command::Accept(Box::new(ticket));
    world.tell(node, Input::Command { token: 0, command });
}

#[test]
fn a_newcomer_asks_again_as_soon_as_a_slow_dial_has_failed() {
    let mut world = founded(2);
    let ticket = world.invite(0, false);
    (world.timeout_ms, world.full_disk) = (10_000, 0.0);
    world.cut([1], 1);
    begin_accepting(&mut world, 1, ticket);
    world.run_for(9_500);
    world.cut([1], 0);
    world.run_until("it is in", 2_000, |world| world.is_in(1));
}

#[test]
fn a_newcomer_asks_the_peers_of_a_ticket_side_by_side() {
    let mut world = founded(3);
    let ticket = world.invite(0, false);
    world.accept(1, &ticket);
    world.run_until("one is in", 5_000, |world| world.is_one([0, 1]));
    let ticket = world.invite(0, false);
    assert_eq!(ticket.peers.len(), 2);
    world.run_for(2_000);
    (world.timeout_ms, world.full_disk) = (10_000, 0.0);
    world.crash(0);
    begin_accepting(&mut world, 2, ticket);
    world.run_until("it is in", 5_000, |world| world.is_one([1, 2]));
}
