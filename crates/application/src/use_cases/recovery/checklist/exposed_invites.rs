//! Finds the invites by which a thief could get back into a private topic, and the people who have joined by them.
//!
//! An invite may appear in a post or a note that the stolen device has read. The thief can use it with a new identity,
//! so anybody who joined by one (a *newcomer*) may be him. The checklist shows these invites and newcomers. Must never
//! count an invite as revoked while no other member knows of the revocation, since they would still accept the invite.
//! This module does no I/O.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, UnixMs,
    roster::{Act, Log, Statement},
};
use kukuri_protocol::{
    membership::{end_of, is_open_invite},
    safeguard::Safeguard,
};

use crate::{
    engine::{Roster, members},
    use_cases::{device_record::Record, devices::own_keys::OwnKeys},
};

/// The ways in which a thief could return to one topic.
#[derive(Debug, Default)]
pub(super) struct ExposedInvites {
    /// The invites from before a theft that can still be used.
    pub(super) invites: BTreeSet<EventId>,
    /// Whether this device has revoked such an invite, and no other person's device has confirmed the revocation yet.
    pub(super) has_unheard_revocation: bool,
    /// The members who joined by such an invite and were not known when the device was removed, each with their `Join`.
    /// Any of them may be the thief, whatever time the `Join` states.
    pub(super) newcomers: BTreeMap<AuthorId, EventId>,
}

/// One reported theft, with the membership log in which it is looked up.
struct Theft<'a> {
    roster: &'a Roster,
    log: &'a Log,
    /// When the stolen device was removed.
    at: UnixMs,
    /// The statements that removed the stolen device. There are none if it never had access to this topic.
    removals: Vec<EventId>,
}

impl ExposedInvites {
    /// Finds the exposed invites of a topic. It skips the newcomers whose `Join` the user has `dismissed` as harmless.
    pub(super) fn find(
        record: &Record,
        roster: &Roster,
        own: &OwnKeys,
        me: AuthorId,
        dismissed: &BTreeSet<EventId>,
    ) -> Self {
        let mut exposed = Self::default();
        let log = roster.log.as_ref();
        let Some(log) = log.filter(|_| Safeguard::CountOpenInvites.is_on()) else {
            return exposed;
        };
        for (device, removal) in record.removed.iter().filter(|(_, it)| !it.is_wiped()) {
            let theft = Theft {
                roster,
                log,
                at: removal.at,
                removals: removals_of(own, *device),
            };
            exposed.add_invites(&theft);
            exposed.newcomers.extend(theft.list_newcomers(me));
        }
        exposed
            .newcomers
            .retain(|_, join| !dismissed.contains(join));
        exposed
    }

    /// The `Join`s of the newcomers, which the user can dismiss as harmless.
    pub(super) fn list_joins(&self) -> BTreeSet<EventId> {
        self.newcomers.values().copied().collect()
    }

    /// Adds the usable invites that this thief may have read, and checks whether the revocation of another is
    /// unconfirmed.
    fn add_invites(&mut self, theft: &Theft<'_>) {
        let Theft { roster, log, .. } = *theft;
        let used = members::invites(roster).into_iter();
        let used = used.filter(|invite| invite.once && !invite.used_by.is_empty());
        let used = BTreeSet::from_iter(used.map(|invite| invite.id));
        for statement in log.statements() {
            let id = statement.id();
            let Act::Invite { until, .. } = statement.act() else {
                continue;
            };
            let has_ended = end_of(*until).is_some_and(|end| end <= roster.at);
            if has_ended || used.contains(&id) || !theft.may_have_read(id) {
                continue;
            }
            if is_open_invite(statement, &roster.state, roster.at) {
                self.invites.insert(id);
            } else if !roster.unheard.is_empty() {
                let revocations = log.statements().filter(|it| revokes(log, it, id));
                let revocations = BTreeSet::from_iter(revocations.map(Statement::id));
                self.has_unheard_revocation |=
                    !revocations.is_empty() && revocations.is_subset(&roster.unheard);
            }
        }
    }
}

impl Theft<'_> {
    /// Whether the thief may have read this invite: its author did not know of the removal yet.
    ///
    /// If the topic's log has no such removal, the time of the invite decides.
    fn may_have_read(&self, invite: EventId) -> bool {
        if self.removals.is_empty() {
            return self.written_at(invite).secs() < self.at.secs();
        }
        let known = self.log.history(invite);
        !self.removals.iter().any(|removal| known.contains(removal))
    }

    /// Lists the members who joined by an invite that the thief may have read or made, and who were not known when the
    /// device was removed.
    ///
    /// "Known" means that their `Join` statement is an ancestor, in the membership log, of the removal or of the user's
    /// own first `Join`. The thief can state any time in a `Join`, so a time can only add somebody to the list, and
    /// never clear them.
    fn list_newcomers(&self, me: AuthorId) -> BTreeMap<AuthorId, EventId> {
        let mut invites = HashMap::new();
        let mut first_joins = BTreeMap::new();
        for statement in self.log.statements() {
            match statement.act() {
                Act::Invite { key, .. } => {
                    invites.entry(*key).or_insert(statement.id());
                }
                Act::Join(join) => {
                    let invite = invites.get(&join.claim.invite).copied();
                    first_joins
                        .entry(join.claim.person)
                        .or_insert((statement.id(), invite));
                }
                _ => {}
            }
        }
        let own_join = first_joins.remove(&me).map(|(id, _)| id);
        let last_known = self.removals.iter().copied().chain(own_join);
        let known = BTreeSet::from_iter(last_known.flat_map(|id| self.log.history(id)));
        let people = self.roster.people();
        first_joins.retain(|person, (join, invite)| {
            people.contains(person)
                && invite.is_some_and(|it| self.may_have_read(it))
                && (!known.contains(join) || self.written_at(*join).secs() > self.at.secs())
        });
        first_joins
            .into_iter()
            .map(|(person, (join, _))| (person, join))
            .collect()
    }

    fn written_at(&self, id: EventId) -> UnixMs {
        self.roster.written_at.get(&id).copied().unwrap_or_default()
    }
}

/// Lists the statements by which the user's member keys have removed `device`.
fn removals_of(own: &OwnKeys, device: DeviceId) -> Vec<EventId> {
    let removals = own.keys.values().flat_map(|key| &key.device_removals);
    removals
        .filter(|it| it.device == device)
        .map(|it| it.id)
        .collect()
}

/// Whether a statement withdraws this invite.
fn revokes(log: &Log, statement: &Statement, invite: EventId) -> bool {
    match statement.act() {
        Act::Revoke(Some(revoked)) => *revoked == invite,
        Act::Revoke(None) => log.history(statement.id()).contains(&invite),
        _ => false,
    }
}
