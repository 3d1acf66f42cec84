//! Tests the views of members and of the log, on unusual logs that only a partition or a modified program writes.

use kukuri_domain::{
    VerifiedEvent,
    roster::{Claim, InviteSecret, Join, KeySignature, MemberSecret},
    topic::GroupId,
};

use super::*;

const OWNER_KEY: u8 = 9;
const FOUNDER: u8 = 1;

/// The member key, and also the identity, of a person.
fn key(n: u8) -> MemberSecret {
    MemberSecret::new([n; 32]).expect("a key")
}

fn person(n: u8) -> AuthorView {
    AuthorId(key(n).key().0).into()
}

/// A topic whose founder made an invite for one.
struct Topic {
    group: GroupId,
    invite: InviteSecret,
    roster: Roster,
}

impl Topic {
    fn new() -> Self {
        let at = UnixMs(1_700_000_000_000);
        let found = key(OWNER_KEY).sign(Statement::found(&"home".parse().expect("a name"), at));
        let found: VerifiedEvent = found.expect("a short event");
        let group = GroupId(found.id().0);
        let roster = Roster {
            log: Log::new(Statement::read(&found, group).expect("a statement")),
            has_member_key: true,
            at,
            ..Roster::default()
        };
        let invite = InviteSecret::new([20; 32]).expect("a key");
        let mut topic = Self {
            group,
            invite,
            roster,
        };
        let parents = vec![found.id(), topic.join(FOUNDER)];
        topic.write_on(parents, OWNER_KEY, &Act::Admin(key(FOUNDER).key()));
        topic.invite = InviteSecret::new([21; 32]).expect("a key");
        let key = topic.invite.key();
        let once = true;
        let until = 0;
        topic.write(FOUNDER, &Act::Invite { key, once, until });
        topic
    }

    fn join(&mut self, n: u8) -> EventId {
        let claim = Claim {
            invite: self.invite.key(),
            person: person(n).pubkey,
            device: DeviceId([n; 32]),
            endpoint: PeerId([n; 32]),
        };
        let by_person = key(n).sign(claim.draft(self.group, key(n).key()));
        let by_invite = self.invite.sign(&claim, self.group, key(n).key());
        let join = Join {
            claim,
            by_person: KeySignature::of(&by_person.expect("a short event").into_signed()),
            by_invite: by_invite.expect("a short event"),
        };
        self.write_on(Vec::new(), n, &Act::Join(join))
    }

    fn write(&mut self, by: u8, act: &Act) -> EventId {
        let parents = self.roster.log.as_ref().expect("founded").parents();
        self.write_on(parents, by, act)
    }

    fn write_on(&mut self, mut parents: Vec<EventId>, by: u8, act: &Act) -> EventId {
        parents.sort_unstable();
        self.roster.at.0 += 1_000;
        let draft = Statement::draft(self.group, &parents, act, self.roster.at);
        let event = key(by)
            .sign(draft.expect("the right form"))
            .expect("a short event");
        let log = self.roster.log.as_mut().expect("founded");
        log.add(Statement::read(&event, self.group).expect("a statement"));
        self.roster.state = log.state();
        self.roster.written_at.insert(event.id(), self.roster.at);
        event.id()
    }

    fn warnings(&self) -> Vec<MemberWarning> {
        members(&self.roster).warnings
    }

    fn lines_with(&self, mark: fn(&LogEntryView) -> bool) -> Vec<EventId> {
        let lines = log(&self.roster).log.into_iter();
        lines.filter(mark).map(|line| line.id).collect()
    }
}

#[test]
fn the_log_marks_statements_that_do_not_count_and_those_of_the_owner_key() {
    let mut topic = Topic::new();
    topic.join(2);
    topic.join(3);
    let mut void = vec![
        topic.write(2, &Act::Remove(key(3).key())),
        topic.write(2, &Act::Revoke(None)),
        topic.write(2, &Act::RemoveDevice(DeviceId([3; 32]))),
    ];
    let named = topic.write(OWNER_KEY, &Act::Admin(key(2).key()));
    let removal = topic.write(2, &Act::Remove(key(3).key()));
    assert_eq!(topic.lines_with(|line| line.is_void), void);

    let undo = topic.write_on(vec![named], OWNER_KEY, &Act::Remove(key(2).key()));
    void.push(removal);
    assert_eq!(topic.lines_with(|line| line.is_void), void);
    assert_eq!(topic.lines_with(|line| line.by_owner_key), [named, undo]);
    assert_eq!(
        topic.lines_with(|line| line.device.is_some()),
        topic.lines_with(|line| matches!(line.what, LogWhat::Joined { .. }))
    );
}

#[test]
fn the_log_tells_a_refused_try_from_a_join_and_a_used_invite_from_a_revoked_one() {
    let mut topic = Topic::new();
    let used = invites(&topic.roster)[0].id;
    topic.join(2);
    let closing = topic.write(FOUNDER, &Act::Revoke(Some(used)));
    let late = topic.join(3);
    let key = InviteSecret::new([22; 32]).expect("a key").key();
    let once = true;
    let until = 0;
    let unused = topic.write_on(vec![closing], FOUNDER, &Act::Invite { key, once, until });
    topic.write_on(vec![unused], FOUNDER, &Act::Revoke(Some(unused)));
    topic.write(FOUNDER, &Act::Remove(self::key(2).key()));

    let refused = |line: &LogEntryView| {
        matches!(
            line.what,
            LogWhat::Joined {
                is_refused: true,
                ..
            }
        )
    };
    assert_eq!(topic.lines_with(refused), [late]);
    let is_used =
        |line: &LogEntryView| matches!(line.what, LogWhat::Withdrew { is_used: true, .. });
    assert_eq!(topic.lines_with(is_used), [closing]);
    let invites = invites(&topic.roster).into_iter();
    let invites: Vec<_> = invites.map(|it| (it.is_closed, it.used_by)).collect();
    assert_eq!(invites, [(true, vec![person(2)]), (true, Vec::new())]);
}

#[test]
fn a_device_knows_what_it_may_do_and_who_has_left() {
    let mut topic = Topic::new();
    let of = |topic: &Topic, n: u8, device: u8| {
        access(&topic.roster, person(n).pubkey, PeerId([device; 32]))
    };
    topic.join(2);
    assert_eq!(of(&topic, FOUNDER, FOUNDER), Access::Admin);
    assert_eq!(of(&topic, 2, 2), Access::Member);
    assert_eq!(of(&topic, FOUNDER, 7), Access::DeviceRemoved);
    topic.roster.has_member_key = false;
    assert_eq!(of(&topic, FOUNDER, FOUNDER), Access::KeyElsewhere);

    topic.write(2, &Act::RemoveDevice(DeviceId([2; 32])));
    assert_eq!(of(&topic, 2, 2), Access::Out);
    assert_eq!(members(&topic.roster).left, [person(2)]);
    topic.write(FOUNDER, &Act::Remove(key(2).key()));
    assert_eq!(members(&topic.roster).left, []);
}

#[test]
fn members_are_warned_of_a_reused_invite_and_of_a_stranger_for_some_days() {
    let mut topic = Topic::new();
    topic.join(2);
    assert_eq!(topic.warnings(), []);
    topic.join(3);
    let peer_id = PeerId([7; 32]);
    topic.roster.stranger = Some((peer_id, topic.roster.at));
    let mut members = vec![person(2), person(3)];
    members.sort_by_key(|member| member.pubkey);
    let expected = [
        MemberWarning::InviteReused { members },
        MemberWarning::Stranger { peer_id },
    ];
    assert_eq!(topic.warnings(), expected);
    topic.roster.at.0 += WARNED_MS;
    assert_eq!(topic.warnings(), []);
}

#[test]
fn a_member_over_a_quota_is_named_until_the_removal() {
    let mut topic = Topic::new();
    topic.join(2);
    // The `Join` is the first of 128.
    for _ in 1..128 {
        topic.write(2, &Act::Revoke(None));
    }
    assert_eq!(topic.warnings(), []);
    topic.write(2, &Act::Revoke(None));
    assert_eq!(
        topic.warnings(),
        [MemberWarning::OverQuota { member: person(2) }]
    );
    topic.write(FOUNDER, &Act::Remove(key(2).key()));
    assert_eq!(topic.warnings(), []);
}

#[test]
fn a_later_device_judges_posts_of_a_removed_person_by_their_own_time() {
    let mut topic = Topic::new();
    topic.join(2);
    assert_eq!(removals(&topic.roster, PeerId([FOUNDER; 32])), []);
    topic.write(FOUNDER, &Act::Remove(key(2).key()));
    let at = topic.roster.at.0;
    let device = DeviceId([7; 32]);
    let endpoint = PeerId([7; 32]);
    topic.write(FOUNDER, &Act::Device { device, endpoint });
    let is_late = |reader: u8, author: u8, written: u64, received: u64| {
        let any = Statement::found(&"home".parse().expect("a name"), UnixMs(written));
        let event = key(author).sign(any).expect("a short event").into_signed();
        let post = crate::views::PostView::bare(event, UnixMs(received), Default::default());
        let removals = removals(&topic.roster, PeerId([reader; 32]));
        removals.iter().any(|removal| removal.is_before(&post))
    };
    let before = at - 5_000;
    let after = at + 5_000;
    assert!(is_late(FOUNDER, 2, before, after));
    assert!(!is_late(FOUNDER, 2, before, at + 999));
    assert!(!is_late(FOUNDER, FOUNDER, after, after));
    assert!(!is_late(7, 2, before, after));
    assert!(is_late(7, 2, after, after));
}
