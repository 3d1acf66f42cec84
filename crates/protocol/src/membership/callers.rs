//! Answers the calls of other devices (ADR 0061).
//!
//! Decides whom to dial, and warns the user when a caller keeps refusing this device. `Show`
//! reveals the whole log before the receiver has proved anything. So this must never send it to an
//! endpoint that was removed, nor in answer to a key that was removed or has left.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, Now, PeerId, UnixMs,
    roster::{Act, Call, Log, MemberKey, SignerKey},
};
use kukuri_ports::{RecordKey, Records};
use serde::{Deserialize, Serialize};

use super::{Effect, Membership, News, asking::About, records, tries::Tries};
use crate::safeguard::Safeguard;

/// The callers that keep refusing this device.
const REFUSALS: RecordKey<Vec<Refusal>> = records::make_key("membership/refusals");

const MINUTE_MS: u64 = 60_000;
const DAY_MS: u64 = 24 * 60 * MINUTE_MS;

/// The time for which a caller is dialled after its call was read. Reading the call again restarts
/// it.
const DIALLED_MS: u64 = 2 * MINUTE_MS;

/// The most comparisons of logs that may be running when another one begins.
const ASKED_AT_ONCE_MAX: usize = 32;

/// The most callers that are remembered, and the most refusals that are stored. One member key can
/// sign any number of calls.
const CALLERS_MAX: usize = 32;

/// The number of refusals in a row after which the user is warned.
const REFUSALS_MAX: u32 = 3;

/// The least time between two dials of a caller once the user has been warned.
const REFUSED_PAUSE_MS: u64 = 10 * MINUTE_MS;

/// How long the warning outlasts the last refusal.
const WARNED_MS: u64 = 90 * DAY_MS;

#[derive(Debug, Default)]
pub(super) struct Callers {
    heard: BTreeMap<PeerId, Caller>,
    /// The callers that are dialled now, and the peers of an owner's file.
    tries: Tries,
    /// When logs were last compared with each peer, for a day.
    compared_at_ms: BTreeMap<PeerId, u64>,
    refusals: Vec<Refusal>,
}

#[derive(Debug)]
struct Caller {
    /// The key that vouches for it.
    key: SignerKey,
    dialled_until_ms: u64,
    refusals: u32,
    not_before_ms: u64,
}

/// A caller that keeps refusing this device.
#[derive(Debug, Serialize, Deserialize)]
struct Refusal {
    peer: PeerId,
    person: AuthorId,
    at: UnixMs,
}

impl Callers {
    pub(super) fn stored(stored: &Records) -> Self {
        Self {
            refusals: records::read(stored, &REFUSALS).unwrap_or_default(),
            ..Self::default()
        }
    }
}

impl Membership {
    /// Returns the people whose calling devices refuse this device as unknown.
    pub fn unknown_to(&self, now: UnixMs) -> BTreeSet<AuthorId> {
        let refusals = self.callers.refusals.iter().filter(|refusal| {
            now.0 < refusal.at.0.saturating_add(WARNED_MS)
                && self.is_in()
                && !self.is_put_out(refusal.peer)
        });
        refusals.map(|refusal| refusal.person).collect()
    }

    /// Handles a call that a source has found. Anybody who ever had the log can publish one.
    pub(super) fn called(&mut self, call: Call, now: Now) {
        let peer = call.endpoint;
        let now_ms = now.mono_ms;
        let compared_at_ms = self.callers.compared_at_ms.get(&peer);
        let earlier = self.callers.heard.get(&peer);
        if !self.is_in()
            || peer == self.me.endpoint
            || compared_at_ms.is_some_and(|at_ms| now_ms < at_ms + DAY_MS)
            || earlier.is_some_and(|caller| now_ms < caller.not_before_ms)
        {
            return;
        }
        let refusals = earlier.map_or(0, |caller| caller.refusals);
        let Some(key) = self.voucher(&call).filter(|key| self.may_dial(peer, *key)) else {
            return;
        };
        let heard = &mut self.callers.heard;
        let caller = Caller {
            key,
            dialled_until_ms: now_ms + DIALLED_MS,
            refusals,
            not_before_ms: 0,
        };
        heard.insert(peer, caller);
        if heard.len() > CALLERS_MAX
            && let Some((&oldest, _)) = heard.iter().min_by_key(|(_, it)| it.dialled_until_ms)
        {
            heard.remove(&oldest);
        }
        self.callers.tries.hurry(peer, now_ms);
    }

    pub(super) fn dial_callers(&mut self, now: Now) -> Option<u64> {
        if !self.is_in() {
            return None;
        }
        let file_peers = self.calling.file_peers();
        let Callers { heard, tries, .. } = &mut self.callers;
        for peer in file_peers {
            tries.add(*peer, now.mono_ms);
        }
        tries.retain(|peer| {
            let is_dialled = |caller: &Caller| now.mono_ms < caller.dialled_until_ms;
            file_peers.contains(peer) || heard.get(peer).is_some_and(is_dialled)
        });
        tries.next_ms()?;
        let mut busy = self.peers_asked(|about| matches!(about, About::Log | About::Show));
        let free = ASKED_AT_ONCE_MAX.saturating_sub(busy.len());
        let tries = &mut self.callers.tries;
        for peer in tries.take_due_except(&busy, now.mono_ms, free, &mut self.rng) {
            // The log may have grown since the call.
            let may_dial = match self.callers.heard.get(&peer) {
                Some(caller) => self.may_dial(peer, caller.key),
                None => !self.is_put_out(peer),
            };
            match (may_dial, self.state.has_place(peer)) {
                (false, _) => continue,
                (true, true) => self.compare_with(peer),
                (true, false) => self.show_log(peer),
            }
            busy.insert(peer);
        }
        // Peers that are already due need no timer. They are asked when another one has answered.
        let next_ms = self.callers.tries.next_ms_except(&busy);
        next_ms.filter(|at_ms| *at_ms > now.mono_ms)
    }

    /// Records that `peer` and this device have compared logs.
    pub(super) fn caller_answered(&mut self, peer: PeerId, now: Now) {
        let callers = &mut self.callers;
        let compared = &mut callers.compared_at_ms;
        compared.retain(|_, at_ms| now.mono_ms < *at_ms + DAY_MS);
        compared.insert(peer, now.mono_ms);
        callers.heard.remove(&peer);
        if callers.refusals.iter().any(|refusal| refusal.peer == peer) {
            callers.refusals.retain(|refusal| refusal.peer != peer);
            self.store_refusals();
        }
    }

    /// Records that `peer` has refused a `Show`.
    pub(super) fn show_refused(&mut self, peer: PeerId, now: Now) {
        let Some(caller) = self.callers.heard.get_mut(&peer) else {
            return;
        };
        caller.refusals = caller.refusals.saturating_add(1);
        if caller.refusals < REFUSALS_MAX {
            return;
        }
        caller.dialled_until_ms = now.mono_ms;
        caller.not_before_ms = now.mono_ms + REFUSED_PAUSE_MS;
        let key = caller.key;
        let person = self.person_of(key);
        let Some(person) = person.filter(|_| Safeguard::WarnWhenRefused.is_on()) else {
            return;
        };
        let is_news = !self.unknown_to(now.unix).contains(&person);
        let refusals = &mut self.callers.refusals;
        let at = now.unix;
        let is_stored = |one: &Refusal| one.peer == peer && at.0.abs_diff(one.at.0) < DAY_MS;
        if refusals.iter().any(is_stored) {
            return;
        }
        refusals.retain(|one| one.peer != peer);
        refusals.push(Refusal { peer, person, at });
        refusals.drain(..refusals.len().saturating_sub(CALLERS_MAX));
        self.store_refusals();
        if is_news {
            self.ledger.push(Effect::Tell(News::UnknownTo(person)));
        }
    }

    /// Clears the stored refusals. After a restore, they are those of the device that made the
    /// backup.
    pub(super) fn forget_refusals(&mut self) {
        self.callers.refusals.clear();
        self.store_refusals();
    }

    /// Returns the endpoints of all devices that the log names, including removed ones. With
    /// `person`, it returns only that person's.
    pub(super) fn endpoints_named(&self, person: Option<AuthorId>) -> BTreeSet<PeerId> {
        let mut keys = BTreeSet::new();
        let mut endpoints = BTreeSet::new();
        for statement in self.log.iter().flat_map(Log::statements) {
            match statement.act() {
                Act::Join(join) if person.is_none_or(|person| person == join.claim.person) => {
                    keys.insert(statement.by());
                    endpoints.insert(join.claim.endpoint);
                }
                Act::Device { endpoint, .. } if keys.contains(&statement.by()) => {
                    endpoints.insert(*endpoint);
                }
                _ => {}
            }
        }
        endpoints
    }

    /// The key that gives the caller access, or else the owner key or member key that signed its
    /// call.
    fn voucher(&self, call: &Call) -> Option<SignerKey> {
        let mut places = self.state.places.iter();
        if let Some(place) = places.find(|place| place.endpoint == call.endpoint) {
            return Some(SignerKey(place.member.0));
        }
        let owner = self.owner_signer();
        let members = self.state.members.keys().map(|key| SignerKey(key.0));
        let mut keys = owner.into_iter().chain(members);
        keys.find(|key| call.is_by(self.group, *key))
            .or(owner.filter(|_| !Safeguard::CheckCalls.is_on()))
    }

    /// Whether a member key is in, and has not left.
    pub(super) fn may_call(&self, key: MemberKey) -> bool {
        self.state.members.contains_key(&key) && !self.departed.contains(&key)
    }

    fn may_dial(&self, peer: PeerId, key: SignerKey) -> bool {
        let is_good = self.owner_signer() == Some(key) || self.may_call(MemberKey(key.0));
        self.state.has_place(peer)
            || (is_good && !self.is_put_out(peer))
            || !Safeguard::CheckCalls.is_on()
    }

    /// Returns whether the log names the endpoint, but gives it no access.
    fn is_put_out(&self, peer: PeerId) -> bool {
        !self.state.has_place(peer) && self.endpoints_named(None).contains(&peer)
    }

    /// Returns the person to whom a key belongs. The owner key stands for the founder, who is the
    /// first admin that it named.
    fn person_of(&self, key: SignerKey) -> Option<AuthorId> {
        let log = self.log.as_ref()?;
        let namings = log.statements().filter_map(|one| match one.act() {
            Act::Admin(member) if one.by() == key => Some((log.depth(one.id()), *member)),
            _ => None,
        });
        let first = namings.min_by_key(|(depth, _)| *depth);
        let member = first.map_or(key.0, |(_, member)| member.0);
        log.statements().find_map(|one| match one.act() {
            Act::Join(join) if one.by().0 == member => Some(join.claim.person),
            _ => None,
        })
    }

    fn store_refusals(&mut self) {
        let refusals = &self.callers.refusals;
        if refusals.is_empty() {
            self.ledger.delete_record(&REFUSALS)
        } else {
            self.ledger.set_record(&REFUSALS, refusals)
        }
    }
}
