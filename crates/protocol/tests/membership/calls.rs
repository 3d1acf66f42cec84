//! Members who lost each other meet again by calls. Each rule is also played without its safeguard.

use std::collections::BTreeSet;

use kukuri_domain::{
    VerifiedEvent,
    roster::{Call, MemberSecret, SignerKey, Ticket},
};
use kukuri_ports::StoredGroup;
use kukuri_protocol::{
    membership::{Answer, Command, Done, Effect, Input, News, Question},
    safeguard::Safeguard,
};

use crate::{
    coming::founded,
    world::{World, endpoint, join, node, secret},
};

const OWNER: usize = 0;
const KEN: usize = 1;
const JUN: usize = 2;

const MINUTE_MS: u64 = 60_000;
const DAY_MS: u64 = 24 * 60 * MINUTE_MS;

/// Checks that a story ends well, and only because of the safeguard.
#[track_caller]
fn needs(safeguard: Safeguard, story: impl Fn() -> bool) {
    assert!(story(), "it fails with {safeguard:?}");
    Safeguard::turn_off(Some(safeguard));
    let ends_well = story();
    Safeguard::turn_off(None);
    assert!(!ends_well, "it ends well without {safeguard:?}");
}

/// A ticket for many that ends in a week.
fn ticket(world: &mut World, by: usize) -> Ticket {
    let once = false;
    let until = world.now().unix.secs() + 7 * DAY_MS / 1_000;
    match world.command(by, Command::Invite { once, until }) {
        Ok(Done::Invited(ticket)) => *ticket,
        other => panic!("{other:?}"),
    }
}

fn admit(world: &mut World, newcomer: usize) {
    let ticket = ticket(world, OWNER);
    world.accept(newcomer, &ticket);
    world.run_until("the newcomer is in", 30_000, |world| {
        world.is_one([OWNER, newcomer])
    });
}

/// A topic that Ken has joined, and the owner's backup from before that.
fn with_early_backup() -> (World, StoredGroup) {
    let mut world = founded(3);
    let backup = world.backup(OWNER);
    admit(&mut world, KEN);
    (world, backup)
}

/// Restores a backup in place of the device `lost`. Returns the new device.
fn replace(world: &mut World, lost: usize, backup: StoredGroup) -> usize {
    world.crash(lost);
    let new = world.device_of(lost);
    world.restore_own(backup, new, &BTreeSet::from([world.nodes[lost].me.device]));
    new
}

fn member_secret(world: &mut World, of: usize) -> MemberSecret {
    match world.command(of, Command::CopyMemberKey) {
        Ok(Done::MemberKey(key)) => key,
        other => panic!("{other:?}"),
    }
}

/// Whether the owner's device asks the caller anything.
fn dials(world: &mut World, call: Call) -> bool {
    let now = world.now();
    let machine = world.nodes[OWNER].machine.as_mut().expect("it runs");
    let effects = machine.handle(Input::Called(call), now);
    let is_dial =
        |effect: &Effect| matches!(effect, Effect::Ask { peer, .. } if *peer == call.endpoint);
    effects.iter().any(is_dial)
}

/// Whether a device gets statements when it shows `log` and a new `Join` by the ticket.
fn serves(world: &mut World, to: usize, mut log: Vec<VerifiedEvent>, ticket: &Ticket) -> bool {
    let stranger = 10 + world.probes.len();
    log.push(join(stranger, ticket));
    let ask = world.probe(stranger, to, Question::Show(log));
    world.run_for(5_000);
    matches!(world.probes[&ask], Some(Answer::Log { .. }))
}

#[test]
fn a_backup_older_than_every_member_finds_them() {
    needs(Safeguard::Call, || {
        let (mut world, backup) = with_early_backup();
        let new = replace(&mut world, OWNER, backup);
        assert!(world.machine(new).is_unanswered(world.now().unix));
        world.run_for(MINUTE_MS);
        let is_answered = !world.machine(new).is_unanswered(world.now().unix);
        is_answered && world.is_one([KEN, new]) && !world.sees(KEN, OWNER)
    });
}

#[test]
fn two_restored_people_meet_and_a_member_signs_with_his_key() {
    let mut world = World::with_members(1, 2);
    let key = SignerKey(member_secret(&mut world, KEN).key().0);
    let backups = [OWNER, KEN].map(|one| (one, world.backup(one)));
    world.crash(KEN);
    let new = backups.map(|(lost, backup)| replace(&mut world, lost, backup));
    world.run_until("they meet", MINUTE_MS, |world| world.is_one(new));
    let call = world.nodes[new[KEN]].call.expect("it calls");
    assert!(call.is_by(world.group, key));
}

#[test]
fn a_device_that_removes_another_reaches_who_stayed_with_it() {
    needs(Safeguard::CallAfterRemoval, || {
        let mut world = founded(3);
        admit(&mut world, JUN);
        world.run_for(10_000);
        let ticket = ticket(&mut world, OWNER);
        world.run_for(10_000);
        // Ken gets a log that does not name the phone, so he does not seek it.
        world.cut([JUN, KEN], 2);
        let phone = world.device_of(OWNER);
        world.bring(OWNER, phone);
        let key = Command::TakeMemberKey(member_secret(&mut world, OWNER));
        assert_eq!(world.command(phone, key), Ok(Done::Stored));
        world.accept(KEN, &ticket);
        world.run_until("Ken is in", MINUTE_MS, |world| world.is_one([JUN, KEN]));
        world.crash(JUN);
        world.cut([phone], 1);
        world.cut([KEN], 0);
        world.run_until("Ken meets the laptop", 10 * MINUTE_MS, |world| {
            world.is_one([OWNER, KEN])
        });
        let remove = Command::RemoveDevice(world.nodes[OWNER].me.device);
        assert_eq!(world.command(phone, remove), Ok(Done::Stored));
        // The thief's device asks nobody, and Ken has never seen the phone.
        world.nodes[OWNER].is_reclusive = true;
        world.run_for(MINUTE_MS);
        world.cut([phone], 0);
        world.run_for(MINUTE_MS);
        world.is_one([KEN, phone])
    });
}

#[test]
fn calls_go_on_after_the_first_answer() {
    needs(Safeguard::KeepCalling, || {
        let (mut world, backup) = with_early_backup();
        world.crash(KEN);
        admit(&mut world, JUN);
        world.crash(JUN);
        let new = replace(&mut world, OWNER, backup);
        for member in [KEN, JUN] {
            world.start(member);
            world.run_for(MINUTE_MS);
            world.crash(member);
        }
        world.sees(new, KEN) && world.sees(new, JUN)
    });
}

#[test]
fn calls_outlast_a_restart_and_end_after_ninety_days_or_with_the_place() {
    let calls_after = |days: u64, leaves: bool| {
        let (mut world, backup) = with_early_backup();
        let new = replace(&mut world, OWNER, backup);
        world.run_for(5_000);
        world.restart(new);
        world.slept_ms += days * DAY_MS;
        if leaves {
            assert_eq!(world.command(new, Command::Leave), Ok(Done::Stored));
        }
        world.run_for(5 * MINUTE_MS);
        world.nodes[new].call.is_some()
    };
    assert!(calls_after(89, false));
    assert!(!calls_after(90, false) && !calls_after(0, true));
}

/// The owner returns with a new key while her log names nobody, and Ken is away.
fn ken_stays_through_a_return() -> bool {
    let (mut world, backup) = with_early_backup();
    world.crash(KEN);
    let new = replace(&mut world, OWNER, backup);
    for _ in 0..2 {
        assert_eq!(world.command(new, Command::Return), Ok(Done::Stored));
    }
    world.run_for(MINUTE_MS);
    world.restart(new);
    world.start(KEN);
    world.run_for(2 * MINUTE_MS);
    world.is_one([KEN, new]) && world.machine(KEN).state().members.len() == 2
}

#[test]
fn a_return_after_an_early_backup_waits_for_an_answer() {
    needs(Safeguard::ReturnAfterAnswer, ken_stays_through_a_return);
}

#[test]
fn no_new_member_key_signs_a_call() {
    needs(Safeguard::SignCallWithOldKey, ken_stays_through_a_return);
}

#[test]
fn an_owner_who_was_alone_says_so() {
    let mut world = founded(1);
    let backup = world.backup(OWNER);
    let new = replace(&mut world, OWNER, backup);
    assert_eq!(world.command(new, Command::Return), Ok(Done::Stored));
    world.run_for(MINUTE_MS);
    assert_eq!(world.machine(new).state().members.len(), 2);
    assert_eq!(world.command(new, Command::ReturnAlone), Ok(Done::Stored));
    assert_eq!(world.machine(new).state().members.len(), 1);
    assert!(!world.machine(new).is_returning());
}

#[test]
fn only_a_good_key_and_an_endpoint_that_was_never_out_are_dialled() {
    let mut world = World::with_members(1, 4);
    let [good, removed, left] = [1, 2, 3].map(|of| member_secret(&mut world, of));
    world.remove(OWNER, 2);
    assert_eq!(world.command(3, Command::Leave), Ok(Done::Stored));
    world.full_disk = 0.0;
    world.run_for(MINUTE_MS);
    world.crash(2);
    world.crash(3);
    world.restart(OWNER);
    world.run_for(MINUTE_MS);
    let group = world.group;
    assert!(
        !dials(&mut world, good.call(group, endpoint(KEN))),
        "he compared logs today"
    );
    assert!(dials(&mut world, good.call(group, endpoint(10))));
    for (key, at) in [(secret(7, 0), 11), (removed, 12), (left, 13), (good, 2)] {
        let call = key.call(group, endpoint(at));
        assert!(!dials(&mut world, call), "{at}");
        Safeguard::turn_off(Some(Safeguard::CheckCalls));
        assert!(dials(&mut world, call), "{at}");
        Safeguard::turn_off(None);
    }
}

#[test]
fn a_member_who_misses_the_calls_is_sought_afterwards() {
    needs(Safeguard::KeepUnmet, || {
        let (mut world, backup) = with_early_backup();
        admit(&mut world, JUN);
        world.run_for(10_000);
        world.crash(JUN);
        let new = replace(&mut world, OWNER, backup);
        world.run_until("Ken answers", MINUTE_MS, |world| world.is_one([KEN, new]));
        world.run_for(10_000);
        world.slept_ms += 91 * DAY_MS;
        world.restart(KEN);
        world.restart(new);
        // Jun finds the thief, and is content.
        world.cut([OWNER, JUN], 1);
        world.start(OWNER);
        world.start(JUN);
        world.run_for(2 * MINUTE_MS);
        world.cut([OWNER, JUN], 0);
        world.run_for(6 * MINUTE_MS);
        !world.sees(JUN, OWNER)
    });
}

#[test]
fn calls_go_on_after_a_clock_that_was_ahead() {
    let (mut world, backup) = with_early_backup();
    let new = replace(&mut world, OWNER, backup);
    world.run_until("Ken answers", MINUTE_MS, |world| world.is_one([KEN, new]));
    for (days, is_calling) in [(365, false), (0, true)] {
        world.slept_ms = days * DAY_MS;
        world.run_for(10 * MINUTE_MS);
        assert_eq!(world.nodes[new].call.is_some(), is_calling, "on day {days}");
    }
}

#[test]
fn a_caller_admits_who_joined_by_an_invite_that_has_ended() {
    needs(Safeguard::OverlookEndedInvites, || {
        let (mut world, backup) = with_early_backup();
        world.crash(OWNER);
        world.slept_ms += 9 * DAY_MS;
        let new = replace(&mut world, OWNER, backup);
        world.run_for(MINUTE_MS);
        world.sees(new, KEN)
    });
}

/// Whether a caller serves: an invite that ended before its last comparison of logs, a ticket without a
/// log, an invite from after the loss, a withdrawn one, and one that it may have missed.
fn served_by_a_caller() -> [bool; 5] {
    let mut world = World::with_members(1, 2);
    let old = ticket(&mut world, OWNER);
    world.slept_ms += 9 * DAY_MS;
    world.run_for(5 * MINUTE_MS);
    let withdrawn = ticket(&mut world, OWNER);
    let invite = None;
    let since = None;
    let revoke = Command::Revoke { invite, since };
    let recent = ticket(&mut world, OWNER);
    let backup = world.backup(OWNER);
    world.crash(KEN);
    let new = replace(&mut world, OWNER, backup);
    let later = ticket(&mut world, new);
    world.slept_ms += 9 * DAY_MS;
    let log = world.log(new);
    let old = serves(&mut world, new, log.clone(), &old);
    let bare = serves(&mut world, new, Vec::new(), &recent);
    let later = serves(&mut world, new, log.clone(), &later);
    let recent = serves(&mut world, new, log.clone(), &recent);
    assert_eq!(world.command(new, revoke), Ok(Done::Stored));
    let withdrawn = serves(&mut world, new, log, &withdrawn);
    [old, bare, later, withdrawn, recent]
}

#[test]
fn a_caller_overlooks_the_end_of_no_other_invite() {
    assert_eq!(served_by_a_caller(), [false, false, false, false, true]);
    Safeguard::turn_off(Some(Safeguard::BoundOverlookedInvites));
    assert_eq!(served_by_a_caller(), [true, true, true, false, true]);
    Safeguard::turn_off(None);
}

#[test]
fn a_refused_member_is_warned_until_somebody_vouches() {
    needs(Safeguard::WarnWhenRefused, || {
        let mut world = World::with_members(1, 3);
        let baba = 3;
        world.nodes.push(node(baba));
        let mut ticket = ticket(&mut world, OWNER);
        ticket.peers.truncate(1);
        ticket.peers[0].peer = endpoint(JUN);
        world.run_for(5_000);
        world.cut([JUN, baba], 1);
        world.accept(baba, &ticket);
        world.run_until("Baba is in", 30_000, |world| world.is_one([JUN, baba]));
        world.crash(JUN);
        // The owner compares logs with Ken after the ticket's end.
        world.slept_ms += 9 * DAY_MS;
        world.run_for(5 * MINUTE_MS);
        world.crash(KEN);
        let backup = world.backup(OWNER);
        let new = replace(&mut world, OWNER, backup);
        world.cut([JUN, baba], 0);
        world.run_for(MINUTE_MS);
        assert!(!world.sees(new, baba) && !world.sees(baba, new));

        let hana = world.nodes[OWNER].me.person;
        let is_told = world.nodes[baba].news.contains(&News::UnknownTo(hana));
        world.restart(baba);
        let unknown_to = |world: &World| world.machine(baba).unknown_to(world.now().unix);
        let is_warned = unknown_to(&world) == BTreeSet::from([hana]);
        world.start(JUN);
        world.run_until("the warning ends", 3 * MINUTE_MS, |world| {
            world.is_one([JUN, baba, new]) && unknown_to(world).is_empty()
        });
        is_told && is_warned
    });
}

#[test]
fn a_refused_stranger_gets_no_statements() {
    needs(Safeguard::GiveRefusedNothing, || {
        let mut world = World::with_members(1, 2);
        let ticket = ticket(&mut world, OWNER);
        let log = world.log(OWNER);
        let invite = None;
        let since = None;
        let revoked = world.command(OWNER, Command::Revoke { invite, since });
        assert_eq!(revoked, Ok(Done::Stored));
        !serves(&mut world, OWNER, log, &ticket)
    });
}
