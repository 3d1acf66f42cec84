//! Publishes this device's call, which asks members to dial it even if its log does not name them
//! (ADR 0061).
//!
//! Decides when the device calls, which key signs the call, and which expired invites it accepts
//! meanwhile. Must never stop at the first answer, or members who do not know each other would stay
//! in separate groups.

use std::collections::BTreeSet;

use kukuri_domain::{
    EventId, Now, PeerId, TopicKeys, UnixMs, VerifiedEvent,
    roster::{Call, Log, MemberKey, MemberSecret, OwnerSecret, SignerKey},
};
use kukuri_ports::{GroupChange, RecordKey, Records};
use serde::{Deserialize, Serialize};

use super::{Effect, KEPT_END, Membership, admission::has_ended, records};
use crate::safeguard::Safeguard;

/// The losses because of which this device calls.
const CALLS: RecordKey<Record> = records::make_key("membership/calls");

/// The record of when this device last compared logs, accurate to an hour.
const COMPARED: RecordKey<UnixMs> = records::make_key("membership/compared");

/// How long a device calls after a loss, in milliseconds.
const CALLS_MS: u64 = 90 * 24 * 60 * 60_000;

/// The least time between two writes of the time of the last comparison, in milliseconds.
const COMPARISON_STORED_EVERY_MS: u64 = 60 * 60_000;

/// The call of this device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OwnCall {
    /// The call that members read.
    pub call: Call,
    /// The time of the latest reason to call.
    pub since: UnixMs,
}

#[derive(Debug, Default)]
pub(super) struct Calling {
    record: Record,
    /// When this device last compared logs with another one.
    compared_at: Option<UnixMs>,
    /// The value of `compared_at` that was last written to the disk.
    stored_compared_at: Option<UnixMs>,
    /// The endpoints that had access at the last look.
    known: BTreeSet<PeerId>,
    /// The signer and the time of the call that the driver has.
    published: Option<(SignerKey, UnixMs)>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct Record {
    /// The calling periods, the newest last.
    periods: Vec<Period>,
    /// Whether no device has answered this one since it was restored from a backup or joined by the
    /// owner's file.
    is_unanswered: bool,
    /// The peers of the owner's file, until a device has answered.
    file_peers: Vec<PeerId>,
}

/// The 90 days after one loss.
#[derive(Debug, Serialize, Deserialize)]
struct Period {
    since: UnixMs,
    /// The statement that began it. A device that is restored onto itself writes none.
    began: Option<EventId>,
    /// The member key from before the loss.
    member: Option<MemberKey>,
    /// The last comparison of logs before it.
    compared_at: Option<UnixMs>,
}

impl Period {
    fn lasts(&self, now: UnixMs) -> bool {
        now.0 < self.since.0.saturating_add(CALLS_MS)
    }
}

impl Calling {
    pub(super) fn stored(stored: &Records) -> Self {
        let compared_at = records::read(stored, &COMPARED);
        Self {
            record: records::read(stored, &CALLS).unwrap_or_default(),
            compared_at,
            stored_compared_at: compared_at,
            ..Self::default()
        }
    }

    /// The peers of the owner's file that are still to be shown the log.
    pub(super) fn file_peers(&self) -> &[PeerId] {
        &self.record.file_peers
    }

    /// Sets the peers of the owner's file. They are stored when the calls begin.
    pub(super) fn set_file_peers(&mut self, peers: Vec<PeerId>) {
        self.record.file_peers = peers;
    }

    fn periods(&self, now: UnixMs) -> impl DoubleEndedIterator<Item = &Period> {
        let periods = self.record.periods.iter();
        periods.filter(move |period| period.lasts(now))
    }

    /// Whether a loss lies less than 90 days back.
    pub(super) fn has_recent_loss(&self, now: UnixMs) -> bool {
        self.periods(now).next().is_some()
    }
}

impl Membership {
    /// The keys under which the topic's calls are found; `None` without a log.
    pub fn call_keys(&self) -> Option<TopicKeys> {
        Some(TopicKeys::of_calls(self.group, &self.owner_signer()?.0))
    }

    /// Whether no device has answered this one since it came from a backup or by the owner's file. An
    /// answer is a comparison of logs, or a parcel whose writer knows the same devices. If the log names
    /// no other person, that ends with the calls.
    pub fn is_unanswered(&self, now: UnixMs) -> bool {
        self.calling.record.is_unanswered
            && self.is_in()
            && (self.calling.has_recent_loss(now) || self.others_places().next().is_some())
    }

    /// Uses the date of a backup as the time of the last comparison of logs, if the backup records
    /// none.
    pub fn assume_compared_at(&mut self, made_at: UnixMs) {
        self.calling.compared_at.get_or_insert(made_at);
    }

    /// The public half of the owner key.
    pub(super) fn owner_signer(&self) -> Option<SignerKey> {
        Some(self.log.as_ref()?.statements().next()?.by())
    }

    /// Calls for 90 days from now. `member` is the key that this device had before the statement `began`.
    pub(super) fn begin_calls(
        &mut self,
        began: Option<EventId>,
        member: Option<MemberKey>,
        now: Now,
    ) {
        self.calling.record.periods.push(Period {
            since: now.unix,
            began,
            member,
            compared_at: self.calling.compared_at,
        });
        self.remember_places();
        self.ledger.set_record(&CALLS, &self.calling.record);
    }

    /// Like `begin_calls`, for a device whose log may be far behind.
    pub(super) fn begin_calls_unanswered(&mut self, began: Option<EventId>, now: Now) {
        self.calling.record.is_unanswered = true;
        self.begin_calls(began, self.member_key(), now);
    }

    /// Records that a device with access has compared logs with this one, whichever of them asked.
    pub(super) fn exchanged_logs(&mut self, peer: PeerId, now: Now) {
        self.caller_answered(peer, now);
        if !self.is_in() || !self.state.has_place(peer) {
            return;
        }
        self.ledger.push(Effect::Reached(peer));
        let stops = !Safeguard::KeepCalling.is_on()
            && self.is_calling(now)
            && self.others_places().any(|place| place.endpoint == peer);
        if stops {
            self.calling.record.periods.clear();
            self.ledger.set_record(&CALLS, &self.calling.record);
        }
        self.record_answer();
        let calling = &mut self.calling;
        calling.compared_at = Some(now.unix);
        let is_fresh = |at: UnixMs| at.0.abs_diff(now.unix.0) < COMPARISON_STORED_EVERY_MS;
        if !calling.stored_compared_at.is_some_and(is_fresh) {
            calling.stored_compared_at = Some(now.unix);
            let mut change = GroupChange::new(self.group);
            change.records.extend([COMPARED.change_to(Some(&now.unix))]);
            self.ledger.push(Effect::TryStore(change));
        }
    }

    /// Ends [`is_unanswered`](Self::is_unanswered).
    pub(super) fn record_answer(&mut self) {
        let record = &mut self.calling.record;
        if record.is_unanswered {
            record.is_unanswered = false;
            record.file_peers.clear();
            self.ledger.set_record(&CALLS, record);
        }
    }

    /// Returns whether this device accepts a new `Join` with `invite` although the invite expired
    /// at `until`. Somebody may have joined in time while this device was away, and nobody else may
    /// be left to vouch for them.
    ///
    /// `shown` is the log of the peer, and `joined` the union of both.
    pub(super) fn overlooks_end(
        &self,
        (invite, until): (EventId, u64),
        shown: &[VerifiedEvent],
        joined: &Log,
        now: Now,
    ) -> bool {
        if until == KEPT_END || !self.is_calling(now) || !Safeguard::OverlookEndedInvites.is_on() {
            return false;
        }
        if !Safeguard::BoundOverlookedInvites.is_on() {
            return true;
        }
        // Somebody who has only the invite's text, and never joined, cannot show the `Invite`
        // statement.
        let Some(event) = shown.iter().find(|event| event.id() == invite) else {
            return false;
        };
        let history = joined.history(invite);
        self.calling.periods(now.unix).any(|period| {
            let is_from_before = match period.began {
                Some(began) => !history.contains(&began),
                None => event.order().at() < period.since,
            };
            is_from_before && period.compared_at.is_none_or(|at| !has_ended(until, at))
        })
    }

    /// Tells the driver which call to publish, and seeks the devices that this one has just learned
    /// of. It needs no timer, because a member's device compares logs with a neighbour every few
    /// minutes.
    pub(super) fn keep_calling(&mut self, now: Now) {
        // A period that has ended stays in the record, because the clock may be ahead.
        if !self.calling.has_recent_loss(now.unix) && self.claiming.is_none() {
            self.calling.record.file_peers.clear();
        }
        let is_calling = self.is_calling(now);
        if is_calling && Safeguard::KeepUnmet.is_on() {
            let places = self.state.places.iter().map(|place| place.endpoint);
            let new = Vec::from_iter(places.filter(|peer| !self.calling.known.contains(peer)));
            if !new.is_empty() {
                self.remember_places();
                self.seek(new, now);
            }
        }
        let newest = self.calling.periods(now.unix).next_back();
        let wanted = newest.filter(|_| is_calling);
        let wanted = wanted.and_then(|period| Some((self.call_signer(period)?, period.since)));
        if wanted != self.calling.published {
            self.calling.published = wanted;
            let own = wanted.and_then(|(signer, since)| {
                let call = self.sign_call(signer)?;
                Some(OwnCall { call, since })
            });
            self.ledger.push(Effect::Call(own));
        }
    }

    /// Records the endpoints that have access now, so that only later ones count as new.
    pub(super) fn remember_places(&mut self) {
        let places = self.state.places.iter();
        self.calling.known = places.map(|place| place.endpoint).collect();
    }

    fn is_calling(&self, now: Now) -> bool {
        Safeguard::Call.is_on() && self.calling.has_recent_loss(now.unix) && self.is_in()
    }

    /// Returns the key that signs the call: the owner key, or else the member key from before the
    /// loss. Absent members know no newer key.
    fn call_signer(&self, period: &Period) -> Option<SignerKey> {
        let present = || self.member_key().map(|key| SignerKey(key.0));
        if !Safeguard::SignCallWithOldKey.is_on() {
            return present();
        }
        let owner = self.owner.as_ref().map(OwnerSecret::key);
        let old = period.member.map(|key| SignerKey(key.0));
        owner.or(old).or_else(present)
    }

    /// The member key by which this device calls in the mailbox, if it calls. The owner key has no
    /// address there.
    pub(super) fn mailbox_call_key(&self, now: Now) -> Option<&MemberSecret> {
        let newest = self.calling.periods(now.unix).next_back();
        let period = newest.filter(|_| self.is_calling(now))?;
        self.member_secret(period.member.or_else(|| self.member_key())?)
    }

    fn sign_call(&self, signer: SignerKey) -> Option<Call> {
        let group = self.group;
        let endpoint = self.me.endpoint;
        match self.owner.as_ref().filter(|owner| owner.key() == signer) {
            Some(owner) => Some(owner.call(group, endpoint)),
            None => Some(
                self.member_secret(MemberKey(signer.0))?
                    .call(group, endpoint),
            ),
        }
    }
}
