//! Revokes invites that are used up.
//!
//! The inviter's first device does so at once, and those of other admins a day later. A `Revoke`
//! shuts out every newcomer whose `Join` it does not know. So this must never write one before the
//! device has caught up with the others. Nor must it revoke an expired invite, which members
//! already refuse by their clocks.

use std::collections::BTreeMap;

use kukuri_domain::{
    EventId, Now,
    limits::INVITE_JOINS_MAX,
    roster::{Act, InviteKey, MemberKey},
};

use super::{Effect, Membership, News};
use crate::{membership::is_open_invite, safeguard::Safeguard};

const DAY_MS: u64 = 24 * 60 * 60_000;

/// The used invites that are to be revoked.
#[derive(Debug, Default)]
pub(super) struct Closing {
    /// When each is due, by the monotonic clock, so that none falls due while the device sleeps and
    /// its log becomes outdated.
    due: BTreeMap<EventId, u64>,
    /// Whether the state has changed since the invites were last checked.
    is_stale: bool,
    used_twice: Vec<InviteKey>,
}

impl Closing {
    pub(super) fn look_anew(&mut self) {
        self.is_stale = true;
    }
}

impl Membership {
    pub(super) fn close_invites(&mut self, now: Now) -> Option<u64> {
        if std::mem::take(&mut self.closing.is_stale) {
            self.record_closings(now);
        }
        if !self.is_in() {
            return None;
        }
        if !Safeguard::KeepEndedInvites.is_on() {
            self.withdraw_ended_invites(now);
        }
        if !self.returning.is_up_to_date() {
            return None;
        }
        let due = self
            .closing
            .due
            .extract_if(.., |_, at_ms| *at_ms <= now.mono_ms);
        let due: Vec<EventId> = due.map(|(id, _)| id).collect();
        for id in due {
            let is_open = self.is_open(id, now);
            let withdraw = Act::Revoke(Some(id));
            // If this key's quota is used up, leave the revocation to other admins.
            if is_open && self.write_as_member(&withdraw, None, now).is_ok() {
                self.look_anew();
            }
        }
        self.closing.due.values().min().copied()
    }

    fn is_open(&self, invite: EventId, now: Now) -> bool {
        let invite = self.log.as_ref().and_then(|log| log.get(invite));
        invite.is_some_and(|invite| is_open_invite(invite, &self.state, now.unix))
    }

    /// The fault that [`Safeguard::KeepEndedInvites`] prevents. Only the simulation gets here.
    fn withdraw_ended_invites(&mut self, now: Now) {
        for id in self.state.open_invites.clone() {
            let is_due = self.admin().is_some() && !self.is_open(id, now);
            if is_due
                && self
                    .write_as_member(&Act::Revoke(Some(id)), None, now)
                    .is_ok()
            {
                self.look_anew();
            }
        }
    }

    fn record_closings(&mut self, now: Now) {
        let (Some(own), Some(log)) = (self.admin(), &self.log) else {
            self.closing.due.clear();
            return;
        };
        let mut comers: BTreeMap<InviteKey, Vec<MemberKey>> = BTreeMap::new();
        for statement in log.statements() {
            if let Act::Join(join) = statement.act() {
                let comers = comers.entry(join.claim.invite).or_default();
                let member = MemberKey(statement.by().0);
                if !comers.contains(&member) {
                    comers.push(member);
                }
            }
        }
        let mut due = BTreeMap::new();
        for statement in log.statements() {
            let Act::Invite { key, once, .. } = statement.act() else {
                continue;
            };
            if !self.state.open_invites.contains(&statement.id()) {
                continue;
            }
            let count = comers.get(key).map_or(0, Vec::len);
            if *once && count > 1 && !self.closing.used_twice.contains(key) {
                self.closing.used_twice.push(*key);
                self.ledger.push(Effect::Tell(News::UsedTwice(*key)));
            }
            let patience_ms = if statement.by().0 == own.0 { 0 } else { DAY_MS };
            let is_used = count >= if *once { 1 } else { INVITE_JOINS_MAX };
            if !is_used || !is_open_invite(statement, &self.state, now.unix) {
                continue;
            }
            let at_ms = now.mono_ms + patience_ms;
            let before = self.closing.due.get(&statement.id()).copied();
            due.insert(statement.id(), before.map_or(at_ms, |at| at.min(at_ms)));
        }
        self.closing.due = due;
    }
}
