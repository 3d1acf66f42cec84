//! Removes a person from the topic.
//!
//! A removal also revokes all invites, because an old one could bring the person back. But that `Revoke` shuts out
//! every newcomer whose `Join` it does not know. So if no other device has given its log, the `Revoke` is *postponed*
//! (ADR 0133). The whole removal then runs again as soon as a device has given its log, the mailbox was read, the
//! removed person connects, or the user invites or leaves. This device must never admit anybody meanwhile.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use kukuri_domain::{
    AuthorId, EventId, Now, PeerId,
    roster::{Act, MemberKey},
};
use kukuri_ports::{RecordKey, Records};

use super::{Done, Membership, Refused, records};
use crate::safeguard::Safeguard;

/// The removed people whose `Revoke` is postponed, each with the endpoints that they had.
const POSTPONED: RecordKey<Removed> = records::make_key("membership/postponed-removals");

type Removed = BTreeMap<AuthorId, BTreeSet<PeerId>>;

#[derive(Debug, Default)]
pub(super) struct Postponed(Removed);

impl Postponed {
    pub(super) fn stored(stored: &Records) -> Self {
        Self(records::read(stored, &POSTPONED).unwrap_or_default())
    }

    pub(super) fn is_due(&self) -> bool {
        !self.0.is_empty()
    }
}

impl Membership {
    /// The member keys to remove, and whether the owner key must sign.
    pub(super) fn plan_removal(
        &self,
        person: AuthorId,
        since: Option<EventId>,
    ) -> Result<(Vec<MemberKey>, bool), Refused> {
        let keys = self.keys_of(person)?;
        self.check_there(since)?;
        let is_admin = |key: &MemberKey| self.state.members[key].is_admin;
        let by_owner = since.is_some() || keys.iter().any(is_admin) || self.admin().is_none();
        if by_owner && self.owner.is_none() {
            return Err(match self.admin() {
                Some(_) => Refused::NotTheOwner,
                None => self.why_no_admin(),
            });
        }
        Ok((keys, by_owner))
    }

    /// Removes a person, after revoking all invites. That includes expired ones, which a member with a wrong clock
    /// would still accept.
    pub(super) fn remove(
        &mut self,
        person: AuthorId,
        since: Option<EventId>,
        now: Now,
    ) -> Result<Done, Refused> {
        let plan = self.plan_removal(person, since)?;
        self.revoke_for_removal(now)?;
        self.remove_keys(plan, since, now)
    }

    /// Removes a person although none of the other devices has answered.
    pub(super) fn remove_unanswered(
        &mut self,
        person: AuthorId,
        now: Now,
    ) -> Result<Done, Refused> {
        let endpoints = BTreeSet::from_iter(self.state.places_of(person).map(|it| it.endpoint));
        // Without an open invite, a `Revoke` shuts nobody out. A person who is connected learns of the removal at
        // once, and could hurry to use an old invite.
        let is_postponed = !self.state.open_invites.is_empty()
            && endpoints.is_disjoint(&self.presence.neighbours())
            && person != self.me.person
            && Safeguard::PostponeRevoke.is_on();
        if !is_postponed {
            return self.remove(person, None, now);
        }
        let plan = self.plan_removal(person, None)?;
        self.postponed.0.insert(person, endpoints);
        self.ledger.set_record(&POSTPONED, &self.postponed.0);
        self.remove_keys(plan, None, now)
    }

    /// Runs the postponed removals again, with their `Revoke`. A person may have come back by an old invite.
    pub(super) fn finish_removals(&mut self, now: Now) {
        if !self.postponed.is_due() {
            return;
        }
        let people = mem::take(&mut self.postponed.0);
        self.ledger.delete_record(&POSTPONED);
        if !self.is_in() {
            return;
        }
        match self.revoke_for_removal(now) {
            Ok(revoke) => revoke.into_iter().for_each(|id| self.await_hearing(id)),
            Err(refused) => {
                tracing::warn!(%refused, "the invites were not revoked after a removal")
            }
        }
        self.look_anew();
        for person in people.into_keys() {
            if let Ok(plan) = self.plan_removal(person, None)
                && let Err(refused) = self.remove_keys(plan, None, now)
            {
                tracing::warn!(%refused, "a person who came back was not removed again");
            }
        }
    }

    /// Reacts to a peer that has connected while a `Revoke` is postponed.
    pub(super) fn hurry_removals(&mut self, peer: PeerId, now: Now) {
        if self.postponed.0.values().any(|its| its.contains(&peer)) {
            self.finish_removals(now);
        } else if self.postponed.is_due() && self.state.has_place(peer) {
            self.compare_with(peer);
        }
    }

    /// Revokes all invites. Returns `None` if this device is no admin and none is open.
    fn revoke_for_removal(&mut self, now: Now) -> Result<Option<EventId>, Refused> {
        if self.admin().is_none() && !self.state.open_invites.is_empty() {
            // The owner key cannot revoke invites, so its holder becomes an admin.
            let own = self.member_key().ok_or(Refused::NotTheFirstDevice)?;
            self.write_as_owner(&Act::Admin(own), None, now)?;
            self.look_anew();
        }
        let admin = self.admin();
        let revoke = admin.map(|key| self.write_as(key, &Act::Revoke(None), None, now));
        revoke.transpose()
    }

    fn remove_keys(
        &mut self,
        (keys, by_owner): (Vec<MemberKey>, bool),
        since: Option<EventId>,
        now: Now,
    ) -> Result<Done, Refused> {
        let parents = since.as_ref().map(std::slice::from_ref);
        for key in keys {
            let remove = Act::Remove(key);
            let id = if by_owner {
                self.write_as_owner(&remove, parents, now)?
            } else {
                self.write_as_member(&remove, parents, now)?
            };
            self.await_hearing(id);
        }
        self.look_anew();
        if self.is_in() {
            self.returning.record_removal(now);
            self.begin_epoch(None, now);
        }
        Ok(Done::Stored)
    }
}
