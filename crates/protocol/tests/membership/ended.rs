//! Invites that have ended or are used, and admins whose logs are stale.

use std::collections::BTreeSet;

use kukuri_domain::{
    limits::OPEN_INVITES_MAX,
    roster::{Act, Ticket},
    wire::GroupRefusal,
};
use kukuri_protocol::membership::{Answer, Command, Done, Input, News, Question, is_open_invite};

use crate::world::{World, endpoint, join, node};

const INVITER: usize = 0;
const SERVER: usize = 1;
const OTHER: usize = 2;
const NEWCOMER: usize = 3;
const SPARE: usize = 4;

const DAY_MS: u64 = 24 * 60 * 60_000;

/// Three members, and two devices that are not in. No epoch begins because of its age.
fn topic() -> World {
    let mut world = World::with_members(1, 3);
    world.nodes.extend([NEWCOMER, SPARE].map(node));
    for node in &mut world.nodes {
        node.rotate_days = 1_000;
        if let Some(machine) = &mut node.machine {
            machine.rotate_after(node.rotate_days);
        }
    }
    world
}

/// A ticket for seven days that names the server alone.
fn ticket(world: &mut World, once: bool) -> Ticket {
    let until = world.now().unix.secs() + 7 * DAY_MS / 1_000;
    let Ok(Done::Invited(mut ticket)) = world.command(INVITER, Command::Invite { once, until })
    else {
        panic!("the founder may invite");
    };
    ticket.peers.truncate(1);
    ticket.peers[0].peer = endpoint(SERVER);
    world.run_for(2_000);
    *ticket
}

/// The inviter goes offline, and the server lets the newcomer in.
fn admit_without_inviter(world: &mut World, ticket: &Ticket) {
    world.crash(INVITER);
    world.accept(NEWCOMER, ticket);
    world.run_until("the newcomer is in", 30_000, |world| {
        world.is_one([SERVER, NEWCOMER])
    });
}

fn assert_newcomer_stays(world: &mut World, nodes: &[usize]) {
    world.run_until("they agree", 180_000, |world| {
        world.is_one(nodes.iter().copied())
    });
    world.run_for(60_000);
    assert!(nodes.iter().all(|node| world.sees(*node, NEWCOMER)));
    assert!(!world.nodes[NEWCOMER].news.contains(&News::Out));
}

fn withdrawals(world: &World, node: usize) -> usize {
    let statements = world.machine(node).log().expect("a log").statements();
    statements
        .filter(|one| matches!(one.act(), Act::Revoke(_)))
        .count()
}

/// Whether `to` serves the spare device when it shows a `Join` by this ticket.
fn serves_show(world: &mut World, to: usize, ticket: &Ticket) -> bool {
    let ask = world.probe(SPARE, to, Question::Show(vec![join(SPARE, ticket)]));
    world.run_for(5_000);
    let is_refused = world.probes[&ask] == Some(Answer::Refuse(GroupRefusal::Unknown));
    assert_eq!(world.sees(to, SPARE), !is_refused);
    !is_refused
}

#[test]
fn a_newcomer_stays_when_the_inviter_returns_nine_days_later() {
    for once in [true, false] {
        let mut world = topic();
        let ticket = ticket(&mut world, once);
        admit_without_inviter(&mut world, &ticket);
        world.slept_ms += 9 * DAY_MS;
        world.start(INVITER);
        assert_newcomer_stays(&mut world, &[INVITER, SERVER, OTHER, NEWCOMER]);
        assert_eq!(withdrawals(&world, INVITER), 0);
    }
}

#[test]
fn a_newcomer_stays_when_the_inviter_restores_a_backup() {
    let mut world = topic();
    let ticket = ticket(&mut world, true);
    let backup = world.nodes[INVITER].disk.clone().expect("it is stored");
    admit_without_inviter(&mut world, &ticket);
    world.slept_ms += 9 * DAY_MS;
    let lost = BTreeSet::from([world.nodes[INVITER].me.device]);
    world.restore(backup, SPARE, &lost);
    assert_newcomer_stays(&mut world, &[SPARE, SERVER, OTHER, NEWCOMER]);
}

#[test]
fn a_newcomer_stays_when_another_admin_returns() {
    let mut world = topic();
    world.name_admin(OTHER);
    let ticket = ticket(&mut world, false);
    world.crash(OTHER);
    admit_without_inviter(&mut world, &ticket);
    world.slept_ms += 40 * DAY_MS;
    world.start(OTHER);
    assert_newcomer_stays(&mut world, &[SERVER, OTHER, NEWCOMER]);
}

#[test]
fn a_used_invite_is_withdrawn_only_after_a_comparison_of_logs() {
    let mut world = topic();
    let ticket = ticket(&mut world, true);
    admit_without_inviter(&mut world, &ticket);
    // The inviter starts offline, and learns of another use of the ticket first.
    world.cut([INVITER], 1);
    world.start(INVITER);
    world.hear(SPARE, INVITER, vec![join(SPARE, &ticket)]);
    world.run_for(60_000);
    assert_eq!(withdrawals(&world, INVITER), 0);
    world.cut([INVITER], 0);
    assert_newcomer_stays(&mut world, &[INVITER, SERVER, OTHER, NEWCOMER]);
    assert_eq!(withdrawals(&world, INVITER), 1);
}

#[test]
fn a_removal_or_withdrawal_right_after_the_start_keeps_the_newcomer() {
    let invite = None;
    let since = None;
    let person = node(OTHER).me.person;
    for command in [
        Command::Remove { person, since },
        Command::Revoke { invite, since },
    ] {
        let mut world = topic();
        let ticket = ticket(&mut world, false);
        admit_without_inviter(&mut world, &ticket);
        world.start(INVITER);
        assert_eq!(world.command(INVITER, command), Ok(Done::Stored));
        assert_newcomer_stays(&mut world, &[INVITER, SERVER, NEWCOMER]);
        assert!(world.machine(SERVER).state().open_invites.is_empty());
    }
}

#[test]
fn a_removal_waits_ten_seconds_for_members_who_are_offline() {
    let mut world = topic();
    world.full_disk = 0.0;
    world.crash(SERVER);
    let person = world.nodes[OTHER].me.person;
    let since = None;
    let command = Command::Remove { person, since };
    let token = u64::MAX;
    let input = Input::Command { token, command };
    world.tell(INVITER, input);
    world.run_for(9_900);
    assert!(world.sees(INVITER, OTHER));
    world.run_for(200);
    assert!(!world.sees(INVITER, OTHER));
}

#[test]
fn a_shown_join_passes_the_checks_of_enter() {
    let mut world = topic();
    let ended = ticket(&mut world, false);
    world.slept_ms += 9 * DAY_MS;
    let used = ticket(&mut world, true);
    let open = ticket(&mut world, true);
    admit_without_inviter(&mut world, &used);
    assert_eq!(withdrawals(&world, SERVER), 0);
    assert!(!serves_show(&mut world, SERVER, &ended));
    assert!(!serves_show(&mut world, SERVER, &used));
    assert!(serves_show(&mut world, SERVER, &open));
}

/// The inviter meets only the newcomer, after the ticket's end.
#[test]
fn a_shown_join_counts_after_the_end_if_a_member_built_on_it() {
    for (rotates, is_admitted) in [(SERVER, true), (NEWCOMER, false)] {
        let mut world = topic();
        let ticket = ticket(&mut world, true);
        admit_without_inviter(&mut world, &ticket);
        assert_eq!(world.command(rotates, Command::Rotate), Ok(Done::Stored));
        world.run_for(5_000);
        world.crash(SERVER);
        world.crash(OTHER);
        world.slept_ms += 9 * DAY_MS;
        world.start(INVITER);
        world.run_for(120_000);
        assert_eq!(world.sees(INVITER, NEWCOMER), is_admitted);
        world.start(SERVER);
        assert_newcomer_stays(&mut world, &[INVITER, SERVER, NEWCOMER]);
    }
}

#[test]
fn ended_invites_are_neither_listed_nor_counted() {
    let mut world = topic();
    let listed = |world: &World| {
        let machine = world.machine(INVITER);
        let statements = machine.log().expect("a log").statements();
        statements
            .filter(|it| is_open_invite(it, machine.state(), world.now().unix))
            .count()
    };
    // The members came by an invite without an end.
    for _ in 1..OPEN_INVITES_MAX {
        ticket(&mut world, true);
    }
    assert_eq!(listed(&world), OPEN_INVITES_MAX);
    world.slept_ms += 7 * DAY_MS;
    assert_eq!(listed(&world), 1);
    ticket(&mut world, true);
    assert_eq!(listed(&world), 2);
    assert_eq!(withdrawals(&world, INVITER), 0);
}
