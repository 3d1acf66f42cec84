//! Delivers the changes that no other member has confirmed yet.
//!
//! A statement counts as heard when another person's device with access has completed a comparison
//! of logs that began after the statement was stored, or has put the statement into its own parcels
//! in the mailbox. Until then this device keeps asking members, even after a restart or after
//! leaving. Must never count gossip, which has no receipt.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    DeviceId, EventId, Now, PeerId, UnixMs,
    roster::{Act, Statement},
};
use kukuri_ports::{RecordKey, Records};
use serde::{Deserialize, Serialize};

use super::{AskToken, Done, Membership, asking::About, records, tries::Tries};
use crate::safeguard::Safeguard;

/// The statements that no other person has heard.
const UNHEARD: RecordKey<Record> = records::make_key("membership/unheard");

/// The most devices that are asked at once, apart from the neighbours.
const DIALLED_AT_ONCE_MAX: usize = 8;

/// How long neighbours have to answer before other devices are dialled, in milliseconds.
const NEIGHBOURS_FIRST_MS: u64 = 2_000;

/// The time for which members must keep refusing a device without access before it gives up, in
/// milliseconds. One refusal is not enough, because a node that is starting or stopping refuses in
/// the same way.
const REFUSED_FOR_MS: u64 = 60_000;

/// The changes of this device that no other person has heard.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Unheard {
    /// The statements. Empty if the device left and had no key to say so.
    pub statements: BTreeSet<EventId>,
    /// The person's other devices that are known to have all of them.
    pub own_devices: BTreeSet<PeerId>,
    /// Whether this device is still trying to tell somebody. It stops if no other person has
    /// access, if it has lost its own access and members keep refusing it, or if only used invites
    /// are left.
    pub is_pending: bool,
}

#[derive(Debug)]
pub(super) struct Outbox {
    /// The unheard statements, each with the last question that was asked before it was written.
    statements: BTreeMap<EventId, AskToken>,
    own_devices: BTreeSet<PeerId>,
    /// When a member first refused this device after it lost its access.
    refused_at: Option<UnixMs>,
    /// Whether a member still refused it [`REFUSED_FOR_MS`] later.
    is_refused: bool,
    tries: Tries,
}

#[derive(Default, Serialize, Deserialize)]
struct Record {
    statements: Vec<EventId>,
    #[serde(default)]
    refused_at: Option<u64>,
    is_refused: bool,
}

impl Default for Outbox {
    fn default() -> Self {
        Self::stored(&Records::new())
    }
}

impl Outbox {
    pub(super) fn stored(stored: &Records) -> Self {
        let record: Record = records::read(stored, &UNHEARD).unwrap_or_default();
        Self {
            statements: record.statements.into_iter().map(|id| (id, 0)).collect(),
            own_devices: BTreeSet::new(),
            refused_at: record.refused_at.map(UnixMs),
            is_refused: record.is_refused,
            tries: Tries::eager(),
        }
    }

    pub(super) fn is_unheard(&self, id: EventId) -> bool {
        self.statements.contains_key(&id)
    }

    /// Asks a peer next, because it can be reached now.
    pub(super) fn hurry(&mut self, peer: PeerId, now: Now) {
        if self.tries.contains(peer) {
            self.tries.hurry(peer, now.mono_ms);
        }
    }
}

impl Membership {
    /// Returns the changes that no other person has heard yet, or `None` if there are none.
    pub fn unheard(&self) -> Option<Unheard> {
        let Outbox {
            statements,
            own_devices,
            ..
        } = &self.outbox;
        let has_left_silently = self.has_left && self.own_places().next().is_some();
        (!statements.is_empty() || has_left_silently).then(|| Unheard {
            statements: statements.keys().copied().collect(),
            own_devices: own_devices.clone(),
            is_pending: self.is_telling(),
        })
    }

    /// Whether this device has to keep running, so that another person hears of a change.
    pub fn is_telling(&self) -> bool {
        self.has_news() && self.others_places().next().is_some()
    }

    /// Records that a statement has to reach another person.
    pub(super) fn await_hearing(&mut self, id: EventId) {
        self.outbox.statements.insert(id, self.next_ask);
        self.outbox.own_devices.clear();
        (self.outbox.refused_at, self.outbox.is_refused) = (None, false);
        self.outbox.tries = Tries::eager();
        self.store_unheard();
    }

    /// Like `await_hearing`, for statements that the own device `from` delivered. That device may
    /// not have told anybody else.
    pub(super) fn await_hearing_of_own_device(&mut self, from: PeerId, ids: &[EventId]) {
        let has_all = self.outbox.statements.is_empty();
        for id in ids {
            self.await_hearing(*id);
        }
        if has_all && !ids.is_empty() {
            self.outbox.own_devices.insert(from);
        }
    }

    /// Records that `peer` has served the comparison `ask`, and so has all that was written before it.
    pub(super) fn told(&mut self, peer: PeerId, ask: AskToken) {
        let statements = &self.outbox.statements;
        if statements.is_empty() {
            return;
        }
        if self.is_of_another_person(peer) {
            self.outbox.statements.retain(|_, before| *before >= ask);
            self.store_unheard();
        } else if statements.values().all(|before| *before < ask)
            && self.endpoints_named(Some(self.me.person)).contains(&peer)
        {
            self.outbox.own_devices.insert(peer);
        }
    }

    /// Records that the parcels of these devices name these statements, so the devices have stored them.
    pub(super) fn confirm_by_mail(
        &mut self,
        held: &BTreeMap<DeviceId, BTreeSet<EventId>>,
        now: Now,
    ) -> Done {
        // The maker of an awaited invite seals its parcels for this device, so the device is a member already.
        if self
            .entering
            .maker()
            .is_some_and(|it| held.contains_key(&it))
        {
            self.entering.served(now);
        }
        // An owner who has returned waits for a comparison, which also brings the statements that she lacks.
        if self.comeback.is_some() {
            return Done::Stored;
        }
        let of_others = self.others_places().filter_map(|it| held.get(&it.device));
        let mut heard = Vec::from_iter(of_others.flatten());
        heard.retain(|id| self.outbox.is_unheard(**id));
        if !heard.is_empty() {
            self.outbox.statements.retain(|id, _| !heard.contains(&id));
            self.store_unheard();
        }
        Done::Stored
    }

    /// Records that `peer` has refused this device. Members answer that way once they know that it
    /// has no access.
    pub(super) fn refused_by(&mut self, peer: PeerId, now: Now) {
        if self.has_news() && !self.is_in() && self.is_of_another_person(peer) {
            let first = self.outbox.refused_at.get_or_insert(now.unix);
            self.outbox.is_refused = now.unix.0.abs_diff(first.0) >= REFUSED_FOR_MS;
            self.store_unheard();
        }
    }

    pub(super) fn keep_telling(&mut self, now: Now) -> Option<u64> {
        if !self.has_news() {
            return None;
        }
        let endpoints = self.state.places.iter().map(|place| place.endpoint);
        let audience: BTreeSet<PeerId> = endpoints
            .filter(|peer| *peer != self.me.endpoint && !self.outbox.own_devices.contains(peer))
            .collect();
        let neighbours = self.presence.neighbours();
        let is_one_near = self
            .others_places()
            .any(|place| neighbours.contains(&place.endpoint));
        let mut busy = self.peers_asked(|about| matches!(about, About::Log | About::Show));
        let free = DIALLED_AT_ONCE_MAX.saturating_sub(busy.difference(&neighbours).count());

        let tries = &mut self.outbox.tries;
        tries.retain(|peer| audience.contains(peer));
        for peer in &audience {
            let is_later = is_one_near && !neighbours.contains(peer);
            let after_ms = if is_later { NEIGHBOURS_FIRST_MS } else { 0 };
            tries.add(*peer, now.mono_ms + after_ms);
        }
        let far = audience.difference(&neighbours).chain(&busy).copied();
        let mut due = tries.take_due_except(&far.collect(), now.mono_ms, usize::MAX, &mut self.rng);
        due.extend(tries.take_due_except(&busy, now.mono_ms, free, &mut self.rng));
        busy.extend(&due);
        // Peers that are already due need no timer. They are asked when another one has answered.
        let next_ms = tries.next_ms_except(&busy);
        for peer in due {
            self.compare_with(peer);
        }
        next_ms.filter(|at_ms| *at_ms > now.mono_ms)
    }

    /// Whether something is unheard and this device has not given up.
    fn has_news(&self) -> bool {
        let mut statements = self.outbox.statements.keys();
        statements.any(|id| !self.is_used_invite(*id))
            && (self.is_in() || (!self.outbox.is_refused && Safeguard::KeepTelling.is_on()))
    }

    /// Returns whether another person has joined with this invite. The member who admitted them
    /// gave them the log, so they have heard of it.
    fn is_used_invite(&self, id: EventId) -> bool {
        let Some(log) = &self.log else {
            return false;
        };
        let Some(Act::Invite { key, .. }) = log.get(id).map(Statement::act) else {
            return false;
        };
        log.statements().any(|one| {
            matches!(one.act(), Act::Join(join) if join.claim.invite == *key)
                && self
                    .others_places()
                    .any(|place| place.member.0 == one.by().0)
        })
    }

    fn is_of_another_person(&self, peer: PeerId) -> bool {
        self.others_places().any(|place| place.endpoint == peer)
    }

    fn store_unheard(&mut self) {
        let record = Record {
            statements: self.outbox.statements.keys().copied().collect(),
            refused_at: self.outbox.refused_at.map(|at| at.0),
            is_refused: self.outbox.is_refused,
        };
        if record.statements.is_empty() {
            self.outbox = Outbox::default();
            self.ledger.delete_record(&UNHEARD);
        } else {
            self.ledger.set_record(&UNHEARD, &record);
        }
    }
}
