//! Finds out which other people know that this person has lost a device.
//!
//! A witness is another person's device that answered a comparison of logs after the loss, and
//! whose answer listed every statement that removes a device or a key of this person. So the
//! witness has those statements, and this device has everything that the witness knew. Must never
//! count a statement that was only sent.
//!
//! After a theft that is not enough, because a single device that has missed a removal or a
//! revocation can serve the thief or readmit them. The search is then *of every device*: each other
//! member's device must list every removal and every revocation, and the search does not end by
//! itself.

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

/// The most comparisons of logs that may be running when another one begins.
const ASKED_AT_ONCE_MAX: usize = 8;

/// The progress of the search for witnesses of this person's lost devices.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Witnessed {
    /// The lost devices.
    pub devices: BTreeSet<DeviceId>,
    /// The statements that a witness has.
    pub statements: BTreeSet<EventId>,
    /// The other people who have a witness with access.
    pub people: BTreeSet<AuthorId>,
    /// The witnesses of a search of every device. `None` if the search is the usual one.
    pub of_every_device: Option<BTreeSet<PeerId>>,
}

#[derive(Debug)]
pub(super) struct Witnesses {
    record: Record,
    /// The last question that was asked before the present search began.
    last_ask: AskToken,
    /// The log may have statements that the record lacks.
    is_stale: bool,
    tries: Tries,
    /// The peers that have already had one immediate retry. From now on they wait for their turn.
    hurried: BTreeSet<PeerId>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct Record {
    devices: BTreeSet<DeviceId>,
    statements: BTreeSet<EventId>,
    since: UnixMs,
    peers: BTreeSet<PeerId>,
    #[serde(default)]
    is_of_every_device: bool,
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

    /// Records that the log has grown.
    pub(super) fn look_anew(&mut self) {
        self.is_stale = true;
    }
}

impl Membership {
    /// Returns who has heard of the lost devices.
    pub fn witnessed(&self) -> Witnessed {
        let record = &self.witnesses.record;
        let current_peers = || {
            // Count no witness if the log has a removal that the search has not asked about yet.
            if self.statements_to_hear().is_subset(&record.statements) {
                record.peers.clone()
            } else {
                BTreeSet::new()
            }
        };
        Witnessed {
            of_every_device: record.is_of_every_device.then(current_peers),
            devices: record.devices.clone(),
            statements: record.statements.clone(),
            people: self.people_with_witness(),
        }
    }

    /// Begins to look for witnesses, unless it does so for these devices already.
    pub(super) fn await_witnesses(&mut self, devices: BTreeSet<DeviceId>, now: Now) -> Done {
        if !devices.is_subset(&self.witnesses.record.devices) {
            self.witnesses.record.devices.extend(devices);
            self.forget_witnesses(self.statements_to_hear(), now);
        }
        Done::Stored
    }

    /// Begins or ends the search of every device.
    pub(super) fn await_every_device(&mut self, is_on: bool, now: Now) -> Done {
        let was_on = mem::replace(&mut self.witnesses.record.is_of_every_device, is_on);
        if is_on && !was_on {
            self.forget_witnesses(self.statements_to_hear(), now);
        } else if was_on && !is_on {
            self.ledger.set_record(&RECORD, &self.witnesses.record);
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
            || !self.possible_witnesses().any(|endpoint| endpoint == peer)
        {
            return;
        }
        let is_witness = ask > Some(self.witnesses.last_ask) && self.is_all_held(held);
        let witnesses = &mut self.witnesses;
        if is_witness {
            witnesses.record.peers.insert(peer);
            self.ledger.set_record(&RECORD, &witnesses.record);
        } else if witnesses.hurried.insert(peer) {
            witnesses.tries.hurry(peer, now.mono_ms + ASK_AFTER_MS);
        }
    }

    /// Returns whether `held` has the statements of the search and all their ancestors. A peer also
    /// lists a statement that waits for its parents, although it does not apply it yet.
    fn is_all_held(&self, held: &[EventId]) -> bool {
        let held: HashSet<&EventId> = held.iter().collect();
        let mut visited = HashSet::new();
        let mut stack = Vec::from_iter(self.witnesses.record.statements.iter().copied());
        while let Some(id) = stack.pop() {
            let Some(statement) = self.log.as_ref().and_then(|log| log.get(id)) else {
                continue;
            };
            if visited.insert(id) {
                if !held.contains(&id) {
                    return false;
                }
                stack.extend(statement.parents());
            }
        }
        true
    }

    /// The endpoints of other people's devices, and in a search of every device those of this person's others too.
    fn possible_witnesses(&self) -> impl Iterator<Item = PeerId> {
        let is_of_every_device = self.witnesses.record.is_of_every_device;
        let places = self.state.places.iter();
        let places = places.filter(move |place| is_of_every_device || !self.is_own(place.member));
        places
            .map(|place| place.endpoint)
            .filter(|endpoint| *endpoint != self.me.endpoint)
    }

    /// Dials the devices that are not witnesses yet. The usual search needs only one device of each
    /// person.
    pub(super) fn seek_witnesses(&mut self, now: Now) -> Option<u64> {
        self.review_witnesses(now);
        let record = &self.witnesses.record;
        let is_over =
            !record.is_of_every_device && record.since.0.saturating_add(UNHEARD_MS) <= now.unix.0;
        if record.devices.is_empty() || is_over || !self.is_in() {
            return None;
        }
        let heard = self.people_with_witness();
        let is_needed = |peer: &PeerId| {
            if record.is_of_every_device {
                !record.peers.contains(peer)
            } else {
                self.persons_at(*peer).any(|one| !heard.contains(&one))
            }
        };
        // Those in `unmet` are dialled already.
        let audience: BTreeSet<PeerId> = self
            .possible_witnesses()
            .filter(|peer| !self.unmet.contains(*peer) && is_needed(peer))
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
        // Peers that are already due need no timer. They are asked when another one has answered.
        let next_ms = tries.next_ms_except(&busy);
        for peer in due {
            self.compare_with(peer);
        }
        next_ms.filter(|at_ms| *at_ms > now.mono_ms)
    }

    /// Restarts the search if there is a new statement that witnesses must have.
    fn review_witnesses(&mut self, now: Now) {
        if !mem::take(&mut self.witnesses.is_stale) || self.witnesses.record.devices.is_empty() {
            return;
        }
        let statements = self.statements_to_hear();
        if !statements.is_subset(&self.witnesses.record.statements) {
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

    fn statements_to_hear(&self) -> BTreeSet<EventId> {
        let mut ids = self.own_takings();
        if self.witnesses.record.is_of_every_device {
            let statements = self.log.iter().flat_map(Log::statements);
            let revocations = statements.filter(|one| matches!(one.act(), Act::Revoke(_)));
            ids.extend(revocations.map(Statement::id));
            ids.extend(&self.state.takings);
        }
        ids
    }

    /// Returns the statements that remove a device or a member key of this person.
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
