//! Kept invites, and logs that have only a part of an admission.

use kukuri_domain::{
    EventId, VerifiedEvent,
    roster::{Act, Appendix, Statement, Ticket},
    wire::GroupRefusal,
};
use kukuri_protocol::{
    membership::{Answer, Command, Done, Question, Review, Standing},
    safeguard::Safeguard,
};
use rstest::rstest;

use crate::world::{World, join, node, secret};

const MAKER: usize = 0;
const MEMBER: usize = 1;
const FIRST: usize = 2;
const SECOND: usize = 3;

/// Two members and two other devices, none of which reaches another, and a kept ticket.
fn apart() -> (World, Ticket) {
    let mut world = World::with_members(1, 2);
    world.nodes.extend([FIRST, SECOND].map(node));
    for node in [MAKER, MEMBER, FIRST, SECOND] {
        world.cut([node], node as u8);
    }
    let Ok(Done::Invited(ticket)) = world.command(MAKER, Command::KeepInvite { until: 0 }) else {
        panic!("the founder may invite");
    };
    (world, *ticket)
}

/// Lets the maker review these requests. Returns the statements that it writes.
fn review(world: &mut World, joins: Vec<VerifiedEvent>) -> Vec<VerifiedEvent> {
    let before = world.log(MAKER).len();
    let review = Review {
        joins,
        may_admit: true,
        is_read: true,
        ..Review::default()
    };
    let done = world.command(MAKER, Command::ReviewInvites(review));
    assert_eq!(done, Ok(Done::Stored));
    world.log(MAKER).split_off(before)
}

/// Lets a device accept a ticket, and returns its `Join`.
fn request(world: &mut World, node: usize, ticket: &Ticket) -> VerifiedEvent {
    world.accept(node, ticket);
    match world.command(node, Command::CopyJoin) {
        Ok(Done::Statements(mut joins)) => joins.remove(0),
        other => panic!("{other:?}"),
    }
}

/// A statement by the member key of the first holder.
fn forge(world: &World, parents: &[EventId], act: &Act) -> VerifiedEvent {
    let mut parents = parents.to_vec();
    parents.sort();
    let draft = Statement::draft(world.group, &parents, act, world.now().unix);
    let draft = draft.expect("the right form");
    secret(3, FIRST).sign(draft).expect("a short event")
}

/// What the first holder adds to the log in place of the maker's `Revoke`.
#[derive(Debug, Clone, Copy)]
enum Forgery {
    Nothing,
    /// A `Revoke` of his own that knows the second holder's `Join`.
    Revoke,
    /// An `Invite` of his own for the same key, which is not a kept one.
    Invite,
}

/// The first holder is admitted. Returns the standing of the second one after he has shown her a log with her `Join`.
fn pose(forgery: Forgery, has_appendix: bool) -> Standing {
    let (mut world, mut ticket) = apart();
    let mut log = world.log(MAKER);
    let admission = review(&mut world, vec![join(FIRST, &ticket)]);
    let [invite, his, _revoke] = &admission[..] else {
        panic!("{admission:?}");
    };
    if !has_appendix {
        ticket.appendix = Appendix::default();
    }
    let hers = request(&mut world, SECOND, &ticket);
    let parents = [invite.id(), his.id(), hers.id()];
    log.extend([invite.clone(), his.clone(), hers]);
    let open = Act::Invite {
        key: ticket.secret.key(),
        once: false,
        until: 0,
    };
    log.extend(match forgery {
        Forgery::Nothing => None,
        Forgery::Revoke => Some(forge(&world, &parents, &Act::Revoke(Some(invite.id())))),
        Forgery::Invite => Some(forge(&world, &parents, &open)),
    });
    let done = world.command(SECOND, Command::TakeAdmission(log));
    assert_eq!(done, Ok(Done::Stored));
    world.restart(SECOND);
    world.machine(SECOND).standing()
}

#[rstest]
fn a_second_holder_who_is_shown_the_log_without_the_revoke_is_not_in(
    #[values(Forgery::Nothing, Forgery::Revoke, Forgery::Invite)] forgery: Forgery,
    #[values(true, false)] has_appendix: bool,
) {
    assert_eq!(pose(forgery, has_appendix), Standing::Waiting);
    Safeguard::turn_off([Safeguard::CheckAdmissions]);
    let unguarded = pose(forgery, has_appendix);
    Safeguard::turn_off([]);
    assert_eq!(unguarded, Standing::In, "the log would not have fooled her");
}

#[test]
fn of_two_requests_one_is_admitted_and_the_whole_log_lets_only_that_one_in() {
    let (mut world, ticket) = apart();
    let joins = [FIRST, SECOND].map(|node| request(&mut world, node, &ticket));
    assert_eq!(review(&mut world, joins.to_vec()).len(), 3);
    assert!(review(&mut world, joins.to_vec()).is_empty());
    for node in [FIRST, SECOND] {
        let log = [world.log(MAKER), joins.to_vec()].concat();
        let done = world.command(node, Command::TakeAdmission(log));
        assert_eq!(done, Ok(Done::Stored));
        assert_eq!(world.machine(node).is_in(), node == FIRST);
        assert_eq!(world.sees(MAKER, node), node == FIRST);
    }
}

#[test]
fn a_member_who_has_only_the_invite_admits_nobody() {
    let (mut world, ticket) = apart();
    let invite = review(&mut world, vec![join(FIRST, &ticket)]).remove(0);
    let id = invite.id();
    world.hear(MAKER, MEMBER, vec![invite]);
    world.run_for(2_000);
    assert!(world.machine(MEMBER).state().open_invites.contains(&id));
    for node in [FIRST, SECOND] {
        let enter = world.probe(node, MEMBER, Question::Enter(join(node, &ticket)));
        let show = world.probe(node, MEMBER, Question::Show(vec![join(node, &ticket)]));
        world.run_for(5_000);
        let refusal = |reason| Some(Answer::Refuse(reason));
        assert_eq!(world.probes[&enter], refusal(GroupRefusal::Ended));
        assert_eq!(world.probes[&show], refusal(GroupRefusal::Unknown));
        assert!(!world.sees(MEMBER, node));
    }
}
