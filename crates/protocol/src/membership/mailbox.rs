//! Merges statements and secrets from the mailbox, and gives the mailbox its view of the log.
//!
//! Must never count a parcel as a comparison of logs, because a relay may have withheld any other
//! parcel.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, Now, PeerId, SignedEvent, UnixMs, VerifiedEvent,
    limits::{MAILBOX_DEVICES_MAX, MAILBOX_STATEMENT_BYTES_MAX, PARCEL_EVENTS_BYTES_MAX},
    mailbox::{fingerprint, packed_len},
    roster::{Act, EpochSecret, Log, MemberKey, MemberSecret, State, Statement},
};

use super::{Done, KEPT_END, MailboxInvites, Membership, Way, crossing::Crossings};
use crate::safeguard::Safeguard;

/// The bytes with which `sealed_for` begins in a side parcel.
const SIDE_MARK: [u8; 16] = [0xff; 16];

/// A private topic's log as its mailbox sees it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Members {
    /// The devices that have access.
    pub devices: BTreeMap<DeviceId, PlacedDevice>,
    /// The devices for which parcels are sealed: those with access, and this one.
    pub readers: BTreeSet<DeviceId>,
    /// The devices that have left of their own accord and that no other statement removes, each
    /// with the statement of its leave.
    pub leaves: BTreeMap<DeviceId, EventId>,
    /// When this device was last given access, by the clock of that statement's author.
    pub joined_at: UnixMs,
    /// The ids of all statements.
    pub log: BTreeSet<EventId>,
    /// The statements that removed somebody, which the code calls *takings*.
    pub takings: BTreeSet<EventId>,
    /// The takings that no other taking builds on.
    pub last_takings: Vec<EventId>,
    /// The statements that entered last, parents first.
    pub statements: Vec<SignedEvent>,
    /// The best valid epoch whose secret this device has.
    pub secret: Option<(EventId, EpochSecret)>,
    /// See [`Membership::is_in`].
    pub is_in: bool,
    /// See [`Membership::is_unanswered`].
    pub is_unanswered: bool,
    /// The writers who remove each other in the statements that were just taken.
    pub crossed_writers: BTreeSet<DeviceId>,
    /// The parcels that tell people of their recent removal, newest first.
    pub dismissals: Vec<SideParcel>,
    /// The kept invites of this device, and the one by which it waits.
    pub invites: MailboxInvites,
    /// The member keys whose calls are read.
    pub callers: BTreeSet<MemberKey>,
    /// This device's call, with the key at whose address it waits.
    pub call: Option<(MemberSecret, SideParcel)>,
}

/// Who has written a parcel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Writer {
    /// A device, at its own address.
    Device(DeviceId),
    /// Any device that holds this key. The parcel is a call.
    Caller(MemberKey),
}

/// Events that are kept apart from a device's other parcels: those for a removed person, those that are only for the
/// user's own devices, or a call.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SideParcel {
    /// The devices that can open it. This device is among them, so that it can see what a relay has.
    pub readers: BTreeSet<DeviceId>,
    /// The events, which fit into one parcel.
    pub events: Vec<SignedEvent>,
}

impl SideParcel {
    /// Keeps the first of these events that fit.
    pub fn new(readers: BTreeSet<DeviceId>, events: impl Iterator<Item = SignedEvent>) -> Self {
        let mut room = PARCEL_EVENTS_BYTES_MAX;
        let fitting = events.map_while(|event| {
            room = room.checked_sub(packed_len(&event))?;
            Some(event)
        });
        Self {
            readers,
            events: fitting.collect(),
        }
    }

    /// Keeps the last of these statements that fit. The readers most likely have the earlier ones.
    pub(super) fn with_newest(
        readers: BTreeSet<DeviceId>,
        statements: impl DoubleEndedIterator<Item = SignedEvent>,
    ) -> Self {
        let mut parcel = Self::new(readers, statements.rev());
        parcel.events.reverse();
        parcel
    }

    /// Whether a parcel with this `sealed_for` is a side parcel.
    pub fn is_marked(sealed_for: &[u8; 32]) -> bool {
        sealed_for.starts_with(&SIDE_MARK)
    }

    /// The value of its field `sealed_for`.
    pub fn sealed_for(&self) -> [u8; 32] {
        let mut sealed_for = fingerprint(&self.readers);
        sealed_for[..SIDE_MARK.len()].copy_from_slice(&SIDE_MARK);
        sealed_for
    }
}

/// A device that has access.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PlacedDevice {
    /// The other people to whom the device belongs. Empty if it is this person's.
    pub others: BTreeSet<AuthorId>,
    /// The device's endpoints that no other device claims. A member could otherwise claim another's
    /// endpoint, and confirm posts for it.
    pub endpoints: BTreeSet<PeerId>,
}

impl Membership {
    pub(super) fn take_mail(
        &mut self,
        by_writer: BTreeMap<Writer, Vec<VerifiedEvent>>,
        secrets: Vec<(EventId, EpochSecret)>,
        now: Now,
    ) -> Done {
        let mut statements = BTreeMap::new();
        let mut calls = BTreeMap::new();
        for (writer, events) in by_writer {
            match writer {
                Writer::Device(device) => statements.insert(device, events),
                Writer::Caller(key) => calls.insert(key, events),
            };
        }
        if (self.log.is_none() || self.entering.maker().is_some()) && !statements.is_empty() {
            // Ignore a refusal. It means that the parcels lack part of the admission, and the
            // device keeps waiting.
            let _ = self.take_admission(statements.values().flatten().cloned().collect(), now);
        }
        // Only the ticket vouches for its maker, who must not be able to bring in more than this device's admission.
        statements.retain(|writer, _| {
            self.entering.maker() != Some(*writer)
                || self.state.places.iter().any(|it| it.device == *writer)
        });
        let crossed_writers = self.hear_writers(statements);
        // Calls come last, so that a key adds nothing in the read that brings its removal.
        for (key, events) in calls {
            if self.may_call(key) {
                self.hear(None, Way::Stream, events);
            }
        }
        for (epoch, secret) in secrets {
            if self.is_in() && !self.secrets.contains_key(&epoch) {
                self.told_secret(epoch, secret);
            }
        }
        Done::Members(Box::new(Members {
            crossed_writers,
            ..self.members(now)
        }))
    }

    /// Merges the statements of the writers who remain members, and then those of each other writer
    /// who still has access, such as one who is leaving. A removed device thus adds nothing in the
    /// read that brings its removal. Otherwise it could add a new identity with an expired invite.
    ///
    /// The removals of writers who remove each other are merged before both. Returns those writers.
    fn hear_writers(
        &mut self,
        mut statements: BTreeMap<DeviceId, Vec<VerifiedEvent>>,
    ) -> BTreeSet<DeviceId> {
        let Some(log) = self.log.as_ref().filter(|_| !statements.is_empty()) else {
            return BTreeSet::new();
        };
        let has_place =
            |state: &State, writer: &DeviceId| state.places.iter().any(|it| it.device == *writer);
        let mut joined = log.clone();
        let all = statements.values().flatten();
        joined.add_all(all.filter_map(|event| Statement::read(event, self.group).ok()));
        let state = joined.state();
        let crossings = Crossings::find(&statements, &self.state, &joined, &state);
        let all = statements.values().flatten();
        let mut events =
            Vec::from_iter(all.filter(|it| crossings.heard.contains(&it.id())).cloned());
        statements.retain(|writer, _| !crossings.removed.contains(writer));
        let staying = statements.extract_if(.., |writer, _| has_place(&state, writer));
        events.extend(staying.flat_map(|(_, events)| events));
        self.hear(None, Way::Stream, events);
        for (writer, events) in statements {
            if has_place(&self.state, &writer) {
                self.hear(None, Way::Stream, events);
            }
        }
        crossings.writers
    }

    /// The log as the mailbox sees it. It may hold statements that are not stored yet.
    pub fn members(&self, now: Now) -> Members {
        let statements = Vec::from_iter(self.log.iter().flat_map(Log::statements));
        let log = statements.iter().map(|one| one.id()).collect();
        let invites = self.mailbox_invites();
        if invites.awaited.is_some() && !self.is_in() {
            // A former member's log is outdated, so nothing is sealed for the devices that it names.
            return Members {
                readers: [self.me.device].into(),
                log,
                invites,
                ..Members::default()
            };
        }
        let devices = self.placed_devices();
        let mut readers = BTreeSet::from_iter(devices.keys().copied());
        readers.insert(self.me.device);
        if !Safeguard::SealForPlaces.is_on() {
            readers.extend(statements.iter().filter_map(|one| match one.act() {
                Act::Join(join) => Some(join.claim.device),
                Act::Device { device, .. } => Some(*device),
                _ => None,
            }));
        }
        let best = self.best_epoch().filter(|_| self.is_in());
        let brings_this = |one: &&&Statement| match one.act() {
            Act::Join(join) => join.claim.device == self.me.device,
            Act::Device { device, .. } => *device == self.me.device,
            _ => false,
        };
        // A `Join` by a kept invite may have waited for days, until its `Invite` was written.
        let admission_of = |one: &Statement| {
            let Act::Join(join) = one.act() else {
                return None;
            };
            let is_its = |act: &Act| matches!(act, Act::Invite { key, until: KEPT_END, .. } if *key == join.claim.invite);
            statements
                .iter()
                .find(|it| is_its(it.act()))
                .map(|it| it.id())
        };
        let joins = statements.iter().filter(brings_this);
        let joins = joins.filter_map(|one| self.events.get(&admission_of(one).unwrap_or(one.id())));
        let last_statements = self.last_statements(&statements);
        // In a larger topic no parcel can be sealed, and nobody would answer.
        let has_calls = readers.len() <= MAILBOX_DEVICES_MAX;
        let callers = self.state.members.keys().copied();
        let call_key = self.mailbox_call_key(now);
        let call = call_key
            .filter(|_| has_calls && readers.len() > 1)
            .map(|key| {
                let events = last_statements.iter().cloned();
                (
                    key.clone(),
                    SideParcel::with_newest(readers.clone(), events),
                )
            });
        Members {
            callers: callers
                .filter(|key| has_calls && self.may_call(*key))
                .collect(),
            call,
            devices,
            readers,
            leaves: self.list_leaves(&statements),
            joined_at: joins
                .map(|event| event.order().at())
                .max()
                .unwrap_or_default(),
            log,
            takings: self.state.takings.clone(),
            last_takings: last_takings(&statements, &self.state.takings),
            statements: last_statements,
            secret: best.and_then(|epoch| Some((epoch, self.secrets.get(&epoch)?.clone()))),
            is_in: self.is_in(),
            is_unanswered: self.is_unanswered(now.unix),
            crossed_writers: BTreeSet::new(),
            dismissals: self.list_dismissals(now.unix),
            invites,
        }
    }

    /// Lists the devices that have left of their own accord. The last statement of a leave names
    /// the device that wrote it. A thief who leaves after being removed has a second removal, and
    /// is not listed.
    fn list_leaves(&self, statements: &[&Statement]) -> BTreeMap<DeviceId, EventId> {
        let Some(log) = self.log.as_ref().filter(|_| !self.departed.is_empty()) else {
            return BTreeMap::new();
        };
        let departures = log.departures();
        let mut leaves = BTreeMap::new();
        let mut removed = BTreeSet::from_iter(self.state.places.iter().map(|place| place.device));
        for one in statements {
            let Act::RemoveDevice(device) = *one.act() else {
                continue;
            };
            let key = MemberKey(one.by().0);
            if departures.get(&key) != Some(&one.id()) {
                removed.insert(device);
            } else if self.state.members.contains_key(&key) {
                leaves.insert(device, one.id());
            }
        }
        leaves.retain(|device, _| !removed.contains(device));
        leaves
    }

    fn placed_devices(&self) -> BTreeMap<DeviceId, PlacedDevice> {
        let places = &self.state.places;
        let mut named_by: BTreeMap<PeerId, BTreeSet<DeviceId>> = BTreeMap::new();
        let mut devices: BTreeMap<DeviceId, PlacedDevice> = BTreeMap::new();
        for place in places {
            named_by
                .entry(place.endpoint)
                .or_default()
                .insert(place.device);
        }
        for place in places {
            let device = devices.entry(place.device).or_default();
            let member = self.state.members.get(&place.member);
            device
                .others
                .extend(member.iter().flat_map(|member| &member.people));
            if named_by[&place.endpoint].len() == 1 {
                device.endpoints.insert(place.endpoint);
            }
        }
        for device in devices.values_mut() {
            if device.others.contains(&self.me.person) {
                device.others.clear();
            }
        }
        devices
    }

    fn last_statements(&self, statements: &[&Statement]) -> Vec<SignedEvent> {
        let is_own = |one: &Statement| {
            let mut keys = self.members.iter().map(|member| member.key().0);
            one.by().0 == self.me.device.0
                || self
                    .owner
                    .as_ref()
                    .is_some_and(|owner| owner.key() == one.by())
                || keys.any(|key| key == one.by().0)
        };
        let mut room = MAILBOX_STATEMENT_BYTES_MAX;
        let newest = statements.iter().rev();
        let mut events: Vec<SignedEvent> = newest
            .filter(|one| Safeguard::DepositOthersStatements.is_on() || is_own(one))
            .filter_map(|one| Some(self.events.get(&one.id())?.clone().into_signed()))
            .filter(|event| packed_len(event) <= PARCEL_EVENTS_BYTES_MAX)
            .map_while(|event| {
                room = room.checked_sub(packed_len(&event))?;
                Some(event)
            })
            .collect();
        events.reverse();
        events
    }
}

/// Returns the takings that no other taking builds on. `statements` has parents first.
fn last_takings(statements: &[&Statement], takings: &BTreeSet<EventId>) -> Vec<EventId> {
    let mut known = BTreeSet::new();
    let mut last = Vec::new();
    for one in statements.iter().rev() {
        let is_known = known.contains(&one.id());
        let is_taking = takings.contains(&one.id());
        if is_taking && !is_known {
            last.push(one.id());
        }
        if is_taking || is_known {
            known.extend(one.parents().iter().copied());
        }
    }
    last
}
