//! Admits one person by a kept invite.
//!
//! An admission is three statements in one transaction: an `Invite` that ended in 1970, so that a member who gets it
//! alone admits nobody; the `Join`; and a `Revoke` of that `Invite` which knows the `Join`. Must never admit outside
//! a review.

use std::mem;

use kukuri_domain::{
    Now, PeerId, VerifiedEvent,
    roster::{Act, Claim, InviteKey, Statement},
    wire::GroupRefusal,
};

use super::{Closed, Record};
use crate::{
    membership::{Answer, AskToken, Done, Effect, Membership, News, Refused, invites::KEPT_END},
    safeguard::Safeguard,
};

/// How long an `Enter` waits for a review, in milliseconds. The mailbox waits 15 s for a relay that hangs.
const KNOCK_MS: u64 = 20_000;

/// What the mailbox has found at its relays. It gives this only while it may write.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Review {
    /// The `Join`s in the requests.
    pub joins: Vec<VerifiedEvent>,
    /// Whether anybody may be admitted. Nobody may while the mailbox is paused.
    pub may_admit: bool,
    /// Whether a relay was read, so that the log has what the members have deposited there.
    pub is_read: bool,
    /// The open invites whose time is over, and whose requests are all among `joins`.
    pub expired: Vec<InviteKey>,
    /// The closed invites that need no further blank parcel.
    pub blanked: Vec<InviteKey>,
}

/// An `Enter` that is not answered yet.
#[derive(Debug)]
pub(super) struct Knock {
    ask: AskToken,
    join: VerifiedEvent,
    until_ms: u64,
}

impl Membership {
    /// Handles an `Enter` by a kept invite of this device. Returns `false` for any other, and for one that has
    /// been admitted.
    pub(in crate::membership) fn knock(
        &mut self,
        ask: AskToken,
        peer: PeerId,
        join: &VerifiedEvent,
        now: Now,
    ) -> bool {
        let claim = self.read_claim(join).filter(|it| it.endpoint == peer);
        let Some(claim) = claim.filter(|it| self.kept.contains(it.invite)) else {
            return false;
        };
        if self.events.contains_key(&join.id()) {
            return false;
        }
        if let Err(refusal) = self.check_request(&claim, join, now) {
            self.answer_knock(ask, Err(refusal));
        } else if !self.admission.may_enter(claim.invite, now) {
            self.answer_knock(ask, Err(GroupRefusal::Busy));
        } else if !Safeguard::AdmitAfterReading.is_on() {
            let outcome = self.admit_kept(join, now);
            self.answer_knock(ask, outcome);
        } else {
            let knock = Knock {
                ask,
                join: join.clone(),
                until_ms: now.mono_ms + KNOCK_MS,
            };
            if let Some(earlier) = self.kept.knocks.insert(claim.invite, knock) {
                self.answer_knock(earlier.ask, Err(GroupRefusal::Busy));
            }
            self.ledger.push(Effect::Tell(News::Knocked));
        }
        true
    }

    pub(super) fn expire_knocks(&mut self, now: Now) -> Option<u64> {
        let knocks = &mut self.kept.knocks;
        let late = Vec::from_iter(knocks.extract_if(.., |_, it| it.until_ms <= now.mono_ms));
        for (_, knock) in late {
            self.answer_knock(knock.ask, Err(GroupRefusal::Busy));
        }
        self.kept.knocks.values().map(|it| it.until_ms).min()
    }

    /// Carries out [`Command::ReviewInvites`](crate::membership::Command::ReviewInvites).
    pub(in crate::membership) fn review_invites(&mut self, review: Review, now: Now) -> Done {
        if review.is_read {
            self.finish_removals(now);
        }
        if review.may_admit {
            // The earliest request wins, so that the order of the relays does not matter.
            let mut joins = review.joins;
            joins.sort_by_key(|join| join.order());
            for join in joins {
                if let Err(refusal) = self.admit_kept(&join, now) {
                    tracing::debug!(?refusal, "a request in the mailbox was refused");
                }
            }
            for knock in mem::take(&mut self.kept.knocks).into_values() {
                let outcome = self.admit_kept(&knock.join, now);
                self.answer_knock(knock.ask, outcome);
            }
            self.close_kept(Closed::Expired, now, |it| review.expired.contains(&it.key));
        }
        for key in review.blanked {
            self.forget_kept_secret(key);
        }
        Done::Stored
    }

    fn admit_kept(&mut self, join: &VerifiedEvent, now: Now) -> Result<(), GroupRefusal> {
        let claim = self.read_claim(join).ok_or(GroupRefusal::Unknown)?;
        // The same `Join` can come through each relay, and by `Enter`.
        if self.events.contains_key(&join.id()) && self.state.has_place(claim.endpoint) {
            return Ok(());
        }
        self.check_request(&claim, join, now)?;
        let written = self.write_admission(&claim, join, now);
        // Close it even if a quota has stopped the writes. Each further try would cost another statement.
        let why = written.unwrap_or(Closed::Outdated);
        self.close_kept(why, now, |it| it.key == claim.invite);
        self.look_anew();
        written.map(drop).map_err(|_| GroupRefusal::Full)
    }

    fn write_admission(
        &mut self,
        claim: &Claim,
        join: &VerifiedEvent,
        now: Now,
    ) -> Result<Closed, Refused> {
        let invite = Act::Invite {
            key: claim.invite,
            once: true,
            until: KEPT_END,
        };
        let invite = self.write_as_member(&invite, None, now)?;
        // A `Join` that a member had sent ahead has entered with the `Invite`.
        if !self.events.contains_key(&join.id()) {
            self.take_own(join.clone())?;
        }
        // Build on this `Join` alone, so that the `Revoke` shuts out any other one by the same invite.
        let parents = [invite, join.id()];
        let revoke = self.write_as_member(&Act::Revoke(Some(invite)), Some(&parents), now)?;
        self.await_hearing(revoke);
        let person = claim.person;
        Ok(Closed::Used { person, revoke })
    }

    /// Checks that a kept invite admits this `Join` now.
    fn check_request(
        &mut self,
        claim: &Claim,
        join: &VerifiedEvent,
        now: Now,
    ) -> Result<(), GroupRefusal> {
        self.check_kept(now);
        let record = self.kept.get(claim.invite).ok_or(GroupRefusal::Unknown)?;
        // A member who tries somebody else's invite must not use it up.
        let mut places = self.state.places_of(claim.person);
        if places.any(|it| it.endpoint == claim.endpoint) || self.is_removed(join.author().0) {
            return Err(GroupRefusal::Unknown);
        }
        check_record(record, join, now)?;
        if !self.kept.secrets.contains_key(&claim.invite) || self.admin().is_none() {
            return Err(GroupRefusal::Withdrawn);
        }
        self.check_room(claim.person)
    }

    /// Reads the claim of a `Join`. That checks the signatures of the invite key and of the person.
    fn read_claim(&self, join: &VerifiedEvent) -> Option<Claim> {
        match Statement::read(join, self.group).ok()?.act() {
            Act::Join(join) => Some(join.claim),
            _ => None,
        }
    }

    fn answer_knock(&mut self, ask: AskToken, outcome: Result<(), GroupRefusal>) {
        let answer = outcome.map_or_else(Answer::Refuse, |()| self.log_beyond(&[]));
        self.ledger.push(Effect::Answer { ask, answer });
    }
}

/// Checks that an invite is not closed, and that the request was made in time. It may be read after the end.
fn check_record(record: &Record, join: &VerifiedEvent, now: Now) -> Result<(), GroupRefusal> {
    let is_late = record.ends_at().is_some_and(|end| end <= join.order().at())
        || record.lapses_at().is_some_and(|end| end <= now.unix);
    match record.closed {
        Some((Closed::Used { .. }, _)) => Err(GroupRefusal::Used),
        Some((Closed::Revoked | Closed::Outdated, _)) => Err(GroupRefusal::Withdrawn),
        Some((Closed::Expired, _)) => Err(GroupRefusal::Ended),
        None if is_late => Err(GroupRefusal::Ended),
        None => Ok(()),
    }
}
