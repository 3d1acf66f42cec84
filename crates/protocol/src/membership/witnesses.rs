//! Which other people know that this person has lost a device.
//!
//! A witness is another person's device that answered a comparison of logs after the loss, and whose answer
//! listed every statement that takes out a device or a key of this person. So it has those, and this device
//! has all that it knew. Must never count what was only sent.

use std::{
    collections::{BTreeSet, HashSet},
    mem,
};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, Now, PeerId, UnixMs,
    roster::{Act, Log, Statement},
};
use kukuri_ports::{RecordKey, Records};
use serde::{Deserialize, Serialize};

use super::{AskToken, Done, Membership, asking::About, records, tries::Tries};

/// The name of the record of the devices that are known to have heard of a loss.
pub const WITNESSES: &str = "membership/witnesses";

const RECORD: RecordKey<Record> = records::make_key(WITNESSES);

/// How long people who have not heard of a loss are dialled and named, in milliseconds.
pub const UNHEARD_MS: u64 = 30 * 24 * 60 * 60_000;

/// The time that a peer gets to store new statements before it is asked, in milliseconds.
const ASK_AFTER_MS: u64 = 200;

/// Comparisons that may be under way when another one is begun.
const ASKED_AT_ONCE_MAX: usize = 8;

/// Who has heard of the loss of this person's devices.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Witnessed {
    /// The lost devices.
    pub devices: BTreeSet<DeviceId>,
    /// The statements that take out a device or a key of this person.
    pub statements: BTreeSet<EventId>,
    /// The other people who have a witness with a place.
    pub people: BTreeSet<AuthorId>,
}

#[derive(Debug)]
pub(super) struct Witnesses {
    record: Record,
    /// The last question that was asked before the present search began.
    last_ask: AskToken,
    /// The log may have statements that the record lacks.
    is_stale: bool,
    tries: Tries,
    /// The peers that were asked again at once. The next time they wait for their turn.
    hurried: BTreeSet<PeerId>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct Record {
    devices: BTreeSet<DeviceId>,
    statements: BTreeSet<EventId>,
    since: UnixMs,
    peers: BTreeSet<PeerId>,
}

impl Default for Witnesses {
    fn default() -> Self {
        Self::stored(&Records::new())
    }
}

impl Witnesses {
    pub(super) fn stored(stored: &Records) -> Self {
        Self {
            record: records::read(stored, &RECORD).unwrap_or_default(),
            last_ask: 0,
            is_stale: true,
            tries: Tries::patient(),
            hurried: BTreeSet::new(),
        }
    }

    /// The log has more than before.
    pub(super) fn look_anew(&mut self) {
        self.is_stale = true;
    }
}

impl Membership {
    /// Who has heard of the lost devices.
    pub fn witnessed(&self) -> Witnessed {
        let record = &self.witnesses.record;
        Witnessed {
            devices: record.devices.clone(),
            statements: record.statements.clone(),
            people: self.people_with_witness(),
        }
    }

    /// Begins to look for witnesses, unless it does so for these devices already.
    pub(super) fn await_witnesses(&mut self, devices: BTreeSet<DeviceId>, now: Now) -> Done {
        if !devices.is_subset(&self.witnesses.record.devices) {
            self.witnesses.record.devices.extend(devices);
            self.forget_witnesses(self.own_takings(), now);
        }
        Done::Stored
    }

    /// Takes the answer of `peer` to the comparison `ask`, which lists the statements `held`. The answer
    /// to a `Show` has no `ask`: it lists what was shown, even if the peer took none of it.
    pub(super) fn hear_witness(
        &mut self,
        peer: PeerId,
        ask: Option<AskToken>,
        held: &[EventId],
        now: Now,
    ) {
        self.review_witnesses(now);
        let record = &self.witnesses.record;
        if record.devices.is_empty()
            || record.peers.contains(&peer)
            || !self.is_in()
            || self.others_places().all(|place| place.endpoint != peer)
        {
            return;
        }
        // A statement that waits for its parents is listed too, and does not count there yet.
        let held: HashSet<&EventId> = held.iter().collect();
        let is_held = |id: &EventId| {
            let mut history = self.log.iter().flat_map(|log| log.history(*id));
            history.all(|id| held.contains(&id))
        };
        let is_witness =
            ask > Some(self.witnesses.last_ask) && record.statements.iter().all(is_held);
        let witnesses = &mut self.witnesses;
        if is_witness {
            witnesses.record.peers.insert(peer);
            self.ledger.set_record(&RECORD, &witnesses.record);
        } else if witnesses.hurried.insert(peer) {
            witnesses.tries.hurry(peer, now.mono_ms + ASK_AFTER_MS);
        }
    }

    /// Dials the devices of people who have no witness.
    pub(super) fn seek_witnesses(&mut self, now: Now) -> Option<u64> {
        self.review_witnesses(now);
        let record = &self.witnesses.record;
        let is_over = record.since.0.saturating_add(UNHEARD_MS) <= now.unix.0;
        if record.devices.is_empty() || is_over || !self.is_in() {
            return None;
        }
        let heard = self.people_with_witness();
        let endpoints = self.others_places().map(|place| place.endpoint);
        // Those in `unmet` are dialled already.
        let audience: BTreeSet<PeerId> = endpoints
            .filter(|peer| !self.unmet.contains(*peer))
            .filter(|peer| self.persons_at(*peer).any(|one| !heard.contains(&one)))
            .collect();
        let mut busy = self.peers_asked(|about| matches!(about, About::Log | About::Show));
        let free = ASKED_AT_ONCE_MAX.saturating_sub(busy.len());
        let tries = &mut self.witnesses.tries;
        tries.retain(|peer| audience.contains(peer));
        for peer in audience {
            tries.add(peer, now.mono_ms + ASK_AFTER_MS);
        }
        let due = tries.take_due_except(&busy, now.mono_ms, free, &mut self.rng);
        busy.extend(&due);
        // Peers that are due already have their turn when another one has answered.
        let next_ms = tries.next_ms_except(&busy);
        for peer in due {
            self.compare_with(peer);
        }
        next_ms.filter(|at_ms| *at_ms > now.mono_ms)
    }

    /// Begins again if a further device or key of this person was taken out.
    fn review_witnesses(&mut self, now: Now) {
        if !mem::take(&mut self.witnesses.is_stale) || self.witnesses.record.devices.is_empty() {
            return;
        }
        let statements = self.own_takings();
        if statements != self.witnesses.record.statements {
            self.forget_witnesses(statements, now);
        }
    }

    fn forget_witnesses(&mut self, statements: BTreeSet<EventId>, now: Now) {
        let witnesses = &mut self.witnesses;
        witnesses.record.statements = statements;
        witnesses.record.since = now.unix;
        witnesses.record.peers.clear();
        witnesses.last_ask = self.next_ask;
        witnesses.tries = Tries::patient();
        witnesses.hurried.clear();
        self.ledger.set_record(&RECORD, &witnesses.record);
    }

    /// The statements that take out a device or a member key of this person.
    fn own_takings(&self) -> BTreeSet<EventId> {
        let statements = || self.log.iter().flat_map(Log::statements);
        let joins = statements().filter(
            |one| matches!(one.act(), Act::Join(join) if join.claim.person == self.me.person),
        );
        let keys: BTreeSet<[u8; 32]> = joins.map(|join| join.by().0).collect();
        let takings = statements().filter(|one| match one.act() {
            Act::RemoveDevice(_) => keys.contains(&one.by().0),
            Act::Remove(key) => keys.contains(&key.0),
            _ => false,
        });
        takings.map(Statement::id).collect()
    }

    fn people_with_witness(&self) -> BTreeSet<AuthorId> {
        let peers = self.witnesses.record.peers.iter();
        let people = peers.flat_map(|peer| self.persons_at(*peer));
        people.filter(|person| *person != self.me.person).collect()
    }
}
