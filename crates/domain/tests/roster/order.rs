//! What the log does with statements that come early, twice, or from somebody without a part.

use std::collections::BTreeSet;

use kukuri_domain::{
    DeviceId, EventId,
    roster::{Act, Added, Log, MemberKey, Statement},
};
use proptest::{collection::vec, prelude::*, sample::Index};

use crate::topic::{Founded, Topic, endpoint, epoch, founded, invite};

fn ids(log: &Log) -> BTreeSet<EventId> {
    log.statements().map(Statement::id).collect()
}

#[test]
fn a_statement_waits_for_its_parents() {
    let Founded {
        join,
        admin,
        invite,
        topic,
    } = founded();
    let mut log = topic.log();
    assert_eq!(log.add(invite.clone()), Added::Waits);
    assert_eq!(log.add(invite.clone()), Added::Known);
    assert_eq!(log.missing(), BTreeSet::from([admin.id()]));
    assert_eq!(log.add(admin.clone()), Added::Waits);
    assert_eq!(log.missing(), BTreeSet::from([join.id()]));
    let all = vec![join.id(), admin.id(), invite.id()];
    assert_eq!(log.add(join), Added::Entered(all));
    assert_eq!(log.missing(), BTreeSet::new());
    assert_eq!(log.parents(), [invite.id()]);
}

#[test]
fn a_newcomer_waits_for_an_invite_or_for_the_owner() {
    let Founded {
        join,
        admin,
        invite,
        mut topic,
    } = founded();
    let bob = topic.join("bob", "link", "b1");
    let bob = topic.write("bob", &bob, &[], 3);
    let stranger = topic.join("eve", "made up", "e1");
    let stranger = topic.write("eve", &stranger, &[], 4);

    let mut log = topic.log();
    for statement in [&join, &bob, &stranger] {
        assert_eq!(log.add(statement.clone()), Added::Waits);
    }
    let entered = vec![join.id(), admin.id()];
    assert_eq!(log.add(admin), Added::Entered(entered));
    let entered = vec![invite.id(), bob.id()];
    assert_eq!(log.add(invite), Added::Entered(entered));
    assert!(!log.contains(stranger.id()));
    assert_eq!(log.state().members.len(), 2);
}

#[test]
fn who_has_no_part_is_refused_with_all_that_builds_on_it() {
    let Founded {
        join,
        admin,
        invite: link,
        mut topic,
    } = founded();
    let known = [link.id()];
    let ann = MemberKey(topic.key("ann"));
    let device = Act::Device {
        device: DeviceId(topic.key("a2")),
        endpoint: endpoint("a2"),
    };
    let more = invite(&mut topic, "more");
    let by_owner = topic.join("owner", "link", "o1");
    let attempts = [
        ("eve", Act::Remove(ann)),
        ("ann", Act::Admin(ann)),
        ("ann", epoch()),
        ("a1", more.clone()),
        ("a2", epoch()),
        ("owner", more),
        ("owner", device),
        ("owner", by_owner),
    ];
    let mut log = topic.log();
    for statement in [join, admin, link] {
        log.add(statement);
    }
    let before = ids(&log);
    for (by, act) in attempts {
        let parents = match act {
            Act::Join(_) => &[][..],
            _ => &known,
        };
        let refused = topic.write(by, &act, parents, 5);
        let child = topic.write("a1", &epoch(), &[refused.id()], 6);
        assert_eq!(log.add(child.clone()), Added::Waits);
        assert_eq!(log.add(refused.clone()), Added::Refused, "{by} {act:?}");
        assert_eq!(log.add(refused), Added::Refused);
        assert_eq!(log.add(child), Added::Refused);
    }
    assert_eq!(ids(&log), before);
    assert_eq!(log.missing(), BTreeSet::new());
}

#[test]
fn a_part_counts_only_if_the_statement_knows_it() {
    let Founded {
        join,
        admin,
        invite,
        mut topic,
    } = founded();
    let bob = topic.join("bob", "link", "b1");
    let bob = topic.write("bob", &bob, &[], 3);
    let early = topic.write("b1", &epoch(), &[invite.id()], 4);
    let late = topic.write("b1", &epoch(), &[invite.id(), bob.id()], 5);
    let mut log = topic.log();
    for statement in [join, admin, invite, bob] {
        log.add(statement);
    }
    assert_eq!(log.add(early), Added::Refused);
    assert_eq!(log.add(late.clone()), Added::Entered(vec![late.id()]));
}

#[test]
fn who_builds_on_a_refused_statement_vouches_for_nobody() {
    let Founded {
        join, mut topic, ..
    } = founded();
    let bob = topic.join("bob", "made up", "b1");
    let bob = topic.write("bob", &bob, &[], 3);
    let no_device = topic.write("b2", &epoch(), &[bob.id()], 4);
    let admin = Act::Admin(MemberKey(topic.key("ann")));
    let parents = [topic.found.id(), join.id(), no_device.id()];
    let admin = topic.write("owner", &admin, &parents, 5);
    let mut log = topic.log();
    for statement in [join, bob, no_device, admin] {
        assert_eq!(log.add(statement), Added::Waits);
    }
    assert_eq!(log.statements().count(), 1);
}

#[test]
fn of_too_many_that_wait_the_oldest_goes() {
    let mut topic = Topic::new();
    let mut log = topic.log();
    let early: Vec<Statement> = (0..=1_000)
        .map(|n| topic.write("a1", &epoch(), &[EventId([9; 32])], n))
        .collect();
    for statement in &early {
        assert_eq!(log.add(statement.clone()), Added::Waits);
    }
    assert_eq!(log.add(early[1].clone()), Added::Known);
    assert_eq!(log.add(early[0].clone()), Added::Waits);
    assert_eq!(log.add(early[1].clone()), Added::Waits);
}

/// What somebody tries to write: who, what, and on which of the earlier statements.
type Attempt = (usize, usize, usize, Vec<Index>);

/// Statements by people with and without a part, each on some of the earlier ones.
fn written(topic: &mut Topic, attempts: &[Attempt]) -> Vec<Statement> {
    const PEOPLE: [&str; 4] = ["ann", "bob", "cat", "eve"];
    const DEVICES: [&str; 4] = ["a1", "b1", "c1", "e1"];
    const INVITES: [&str; 3] = ["link", "more", "made up"];
    let mut all = vec![topic.found.clone()];
    for (n, (by, op, what, parents)) in attempts.iter().enumerate() {
        let person = PEOPLE[by % 4];
        let device = DEVICES[by % 4];
        let whom = MemberKey(topic.key(PEOPLE[what % 4]));
        let name = INVITES[what % 3];
        let (by, act) = match op % 9 {
            0 => ("owner", Act::Admin(whom)),
            1 => ("owner", Act::Remove(whom)),
            2 | 3 => (person, topic.join(person, name, device)),
            4 => (person, invite(topic, name)),
            5 => (person, Act::Revoke(None)),
            6 => (person, Act::Remove(whom)),
            7 => (
                person,
                Act::RemoveDevice(DeviceId(topic.key(DEVICES[what % 4]))),
            ),
            _ => (device, epoch()),
        };
        let parents: BTreeSet<EventId> = match act {
            Act::Join(_) => BTreeSet::new(),
            _ => parents.iter().map(|index| index.get(&all).id()).collect(),
        };
        let parents: Vec<EventId> = parents.into_iter().collect();
        all.push(topic.write(by, &act, &parents, n as u64));
    }
    all
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]
    #[test]
    fn the_order_of_arrival_plays_no_part(
        attempts in vec((0..4_usize, 0..9_usize, 0..12_usize, vec(any::<Index>(), 1..4)), 1..24),
        order in vec(any::<u64>(), 24),
    ) {
        let mut topic = Topic::new();
        let all = written(&mut topic, &attempts);
        let mut mixed: Vec<(&u64, &Statement)> = order.iter().zip(&all[1..]).collect();
        mixed.sort_by_key(|(order, _)| **order);
        let mut first = topic.log();
        let mut second = topic.log();
        for statement in &all[1..] {
            first.add(statement.clone());
        }
        for (_, statement) in mixed {
            second.add(statement.clone());
        }
        prop_assert_eq!(ids(&first), ids(&second));
        prop_assert_eq!(first.parents(), second.parents());
        prop_assert_eq!(first.state(), second.state());
    }
}
