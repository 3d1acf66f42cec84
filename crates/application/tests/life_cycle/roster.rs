//! What a log of statements says about devices and keys. It uses only the domain's rules.

use std::collections::BTreeSet;

use kukuri_application::protocol::membership::KEPT_END;
use kukuri_domain::{
    AuthorId, DeviceId, EventId, PeerId, UnixMs,
    roster::{Act, InviteKey, Log, MemberKey, State, Statement},
};

pub struct Roster {
    pub state: State,
    log: Log,
    left: BTreeSet<MemberKey>,
}

impl Roster {
    /// `None` without a `Found`. Parents come first.
    pub fn of(statements: impl IntoIterator<Item = Statement>) -> Option<Self> {
        let is_found = |one: &Statement| matches!(one.act(), Act::Found { .. });
        let (mut found, rest): (Vec<_>, Vec<_>) = statements.into_iter().partition(is_found);
        let mut log = Log::new(found.pop()?)?;
        log.add_all(rest);
        Some(Self {
            state: log.state(),
            left: log.departures().into_keys().collect(),
            log,
        })
    }

    pub fn contains(&self, id: EventId) -> bool {
        self.log.contains(id)
    }

    /// Whether the key is in, and has not left.
    pub fn counts(&self, key: MemberKey) -> bool {
        self.state.members.contains_key(&key) && !self.left.contains(&key)
    }

    pub fn is_admin(&self, key: MemberKey) -> bool {
        self.counts(key) && self.state.members[&key].is_admin
    }

    /// The keys of a person that are in, also those that have left.
    pub fn keys_of(&self, person: AuthorId) -> impl Iterator<Item = MemberKey> {
        let members = self.state.members.iter();
        let theirs = members.filter(move |(_, member)| member.people.contains(&person));
        theirs.map(|(key, _)| *key)
    }

    /// The keys that count and give the device a place.
    pub fn keys_at(&self, peer: PeerId) -> impl Iterator<Item = MemberKey> {
        let places = self.state.places.iter();
        let keys = places.filter_map(move |place| (place.endpoint == peer).then_some(place.member));
        keys.filter(|key| self.counts(*key))
    }

    /// Whether the device has a place by a key that counts.
    pub fn serves(&self, peer: PeerId) -> bool {
        self.keys_at(peer).next().is_some()
    }

    /// Whether the device has ever had a place.
    pub fn names(&self, peer: PeerId) -> bool {
        !self.device_ids(peer).is_empty()
    }

    /// How often the device was given a place, if it has none now.
    pub fn ended_places(&self, peer: PeerId) -> Option<usize> {
        let brought = self.log.statements().filter_map(brought);
        let count = brought.filter(|(_, endpoint)| *endpoint == peer).count();
        (count > 0 && !self.state.has_place(peer)).then_some(count)
    }

    /// The statements by which keys that count have put the device out.
    pub fn removals_of(&self, peer: PeerId) -> Vec<EventId> {
        let ids = self.device_ids(peer);
        let removals = self.log.statements().filter(|one| {
            matches!(one.act(), Act::RemoveDevice(id) if ids.contains(id))
                && self.counts(MemberKey(one.by().0))
        });
        removals.map(Statement::id).collect()
    }

    /// The statement by which the device has left, if nothing else removes it or its key.
    pub fn leave_of(&self, peer: PeerId) -> Option<EventId> {
        let ids = self.device_ids(peer);
        let departures = self.log.departures();
        let mut leave = None;
        for one in self
            .log
            .statements()
            .filter(|one| matches!(one.act(), Act::RemoveDevice(id) if ids.contains(id)))
        {
            let key = MemberKey(one.by().0);
            if departures.get(&key) != Some(&one.id()) {
                return None;
            }
            leave = leave.or(self.state.members.contains_key(&key).then_some(one.id()));
        }
        leave.filter(|_| !self.state.has_place(peer))
    }

    /// The `Join` of a key, and the invite that it names.
    pub fn join_of(&self, key: MemberKey) -> Option<(EventId, InviteKey)> {
        self.log.statements().find_map(|one| match one.act() {
            Act::Join(join) if one.by().0 == key.0 => Some((one.id(), join.claim.invite)),
            _ => None,
        })
    }

    /// Whose key it is or was.
    pub fn person_of(&self, key: MemberKey) -> Option<AuthorId> {
        self.log.statements().find_map(|one| match one.act() {
            Act::Join(join) if one.by().0 == key.0 => Some(join.claim.person),
            _ => None,
        })
    }

    /// The people who have entered by the owner key. It names them without knowing anything but the `Found`.
    pub fn owners(&self) -> impl Iterator<Item = AuthorId> {
        self.log.statements().filter_map(|one| match *one.act() {
            Act::Admin(key) if self.log.depth(one.id()) == Some(1) => self.person_of(key),
            _ => None,
        })
    }

    /// The `Invite` of a key, and its end in seconds. `None` if it has no end, or if the owner needed none.
    ///
    /// The end of a kept invite keeps nobody out, because its maker's `Revoke` vouches for the `Join`.
    pub fn end_of(&self, invite: InviteKey) -> Option<(EventId, u64)> {
        self.log.statements().find_map(|one| match *one.act() {
            Act::Invite { key, until, .. } if key == invite && until > KEPT_END => {
                Some((one.id(), until))
            }
            _ => None,
        })
    }

    /// Whether a statement builds on another.
    pub fn knows(&self, statement: EventId, other: EventId) -> bool {
        self.log.history(statement).contains(&other)
    }

    /// What a statement and those on which it builds say. `None` if it is not in the log.
    pub fn known_to(&self, statement: EventId) -> Option<Self> {
        let history = self.log.history(statement);
        let known = self
            .log
            .statements()
            .filter(|it| history.contains(&it.id()));
        Self::of(known.cloned())
    }

    /// Whether the log has the `Invite` of a key. The owner's `Join` names one that never existed.
    pub fn has_invite(&self, invite: InviteKey) -> bool {
        let mut statements = self.log.statements();
        statements.any(|one| matches!(one.act(), Act::Invite { key, .. } if *key == invite))
    }

    /// Whether somebody can still come by an invite.
    pub fn is_open(&self, invite: InviteKey, now: UnixMs) -> bool {
        let mut acts = self.log.statements().map(Statement::act);
        let is_used = acts.any(|act| matches!(act, Act::Join(it) if it.claim.invite == invite));
        self.log.statements().any(|one| match *one.act() {
            Act::Invite {
                key, once, until, ..
            } if key == invite => {
                self.state.open_invites.contains(&one.id())
                    && !(once && is_used)
                    && (until == 0 || now.secs() < until)
            }
            _ => false,
        })
    }

    /// The people who are in by an invite.
    pub fn guests_of(&self, invite: InviteKey) -> impl Iterator<Item = AuthorId> {
        self.log
            .statements()
            .filter_map(move |one| match one.act() {
                Act::Join(join)
                    if join.claim.invite == invite && self.counts(MemberKey(one.by().0)) =>
                {
                    Some(join.claim.person)
                }
                _ => None,
            })
    }

    /// Whether an admin has ever withdrawn all invites.
    pub fn has_withdrawal(&self) -> bool {
        let mut statements = self.log.statements();
        statements.any(|one| *one.act() == Act::Revoke(None))
    }

    /// The revocations of all invites, and the statements that took somebody out who has not left by themselves.
    pub fn list_removals_and_withdrawals(&self) -> BTreeSet<EventId> {
        let found = self.log.statements().filter(|one| {
            let is_leave = self.left.contains(&MemberKey(one.by().0));
            *one.act() == Act::Revoke(None) || (self.state.takings.contains(&one.id()) && !is_leave)
        });
        found.map(Statement::id).collect()
    }

    /// The number of `Join`s that name an invite, whether they count or not.
    pub fn count_joins(&self, invite: InviteKey) -> usize {
        let acts = self.log.statements().map(Statement::act);
        acts.filter(|act| matches!(act, Act::Join(it) if it.claim.invite == invite))
            .count()
    }

    /// The `Revoke` that completes an admission by a kept invite: it names the `Invite`, and builds on a `Join` by it.
    pub fn find_admission(&self, invite: InviteKey) -> Option<EventId> {
        let act_of = |id: &EventId| self.log.get(*id).map(Statement::act);
        let is_join =
            |id: &EventId| matches!(act_of(id), Some(Act::Join(it)) if it.claim.invite == invite);
        let is_invite =
            |id: &EventId| matches!(act_of(id), Some(Act::Invite { key, .. }) if *key == invite);
        let revoke = self.log.statements().find(|one| {
            matches!(one.act(), Act::Revoke(Some(id)) if is_invite(id))
                && one.parents().iter().any(is_join)
        });
        revoke.map(Statement::id)
    }

    /// Whether several keys have come by an invite that was for one.
    pub fn is_overused(&self, invite: InviteKey) -> bool {
        let acts = || self.log.statements().map(Statement::act);
        self.count_joins(invite) > 1
            && acts()
                .any(|act| matches!(act, Act::Invite { key, once: true, .. } if *key == invite))
    }

    fn device_ids(&self, peer: PeerId) -> BTreeSet<DeviceId> {
        let brought = self.log.statements().filter_map(brought);
        let at_peer = brought.filter(|(_, endpoint)| *endpoint == peer);
        at_peer.map(|(device, _)| device).collect()
    }
}

fn brought(statement: &Statement) -> Option<(DeviceId, PeerId)> {
    match statement.act() {
        Act::Join(join) => Some((join.claim.device, join.claim.endpoint)),
        Act::Device { device, endpoint } => Some((*device, *endpoint)),
        _ => None,
    }
}
