//! Tells a device that it has been removed.
//!
//! A device that was offline when it lost its access shows its log. In answer, it gets the
//! statement that ended its access, with that statement's ancestors. A removed person who meets
//! nobody finds the same in the mailbox. Must never send a later statement, nor accept any in
//! return.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kukuri_domain::{
    DeviceId, EventId, PeerId, UnixMs, VerifiedEvent,
    limits::{MAILBOX_DEVICES_MAX, UNCONFIRMED_LIFE_MS},
    roster::{Act, Log, MemberKey, State, Statement},
};

use super::{Answer, Membership, SideParcel};
use crate::safeguard::Safeguard;

/// The most dismissed peers that are remembered. Fewer than this can show a log during one
/// exchange.
const DISMISSED_MAX: usize = 32;

/// The most removals that are announced through the mailbox. Each takes a parcel.
const MAILED_REMOVALS_MAX: usize = 4;

/// The peers that were most recently told of their removal.
#[derive(Debug, Default)]
pub(super) struct Dismissed(VecDeque<PeerId>);

impl Dismissed {
    pub(super) fn contains(&self, peer: PeerId) -> bool {
        self.0.contains(&peer)
    }

    fn add(&mut self, peer: PeerId) {
        self.0.push_front(peer);
        self.0.truncate(DISMISSED_MAX);
    }
}

impl Membership {
    /// Builds the answer to a `Show` that gives `peer` no access. Returns `None` if there is
    /// nothing to tell it. `joined` is the union of both logs.
    pub(super) fn dismiss(
        &mut self,
        peer: PeerId,
        joined: &Log,
        shown: &[VerifiedEvent],
    ) -> Option<Answer> {
        let log = self.log.as_ref();
        let log = log.filter(|_| Safeguard::TellWhoIsOut.is_on())?;
        let mut held: BTreeSet<EventId> = shown.iter().map(VerifiedEvent::id).collect();
        let departures = log.departures();
        let places = joined.statements().filter_map(|one| {
            let (device, endpoint) = match one.act() {
                Act::Join(join) => (join.claim.device, join.claim.endpoint),
                Act::Device { device, endpoint } => (*device, *endpoint),
                _ => return None,
            };
            (endpoint == peer).then_some((MemberKey(one.by().0), device))
        });
        let union = (!Safeguard::GiveRefusedNothing.is_on()).then(|| joined.state());
        let known = union
            .as_ref()
            .map_or((log, &self.state), |state| (joined, state));
        let endings = places
            .filter_map(|(member, device)| self.ending(log, known, &departures, member, device))
            .filter(|ending| !held.contains(ending));
        let endings: BTreeSet<EventId> = endings.collect();
        if endings.is_empty() {
            return None;
        }
        let history: BTreeSet<EventId> = endings.iter().flat_map(|id| log.history(*id)).collect();
        let ids = log.statements().map(Statement::id);
        let lacked = ids.filter(|id| history.contains(id) && !held.contains(id));
        let give = lacked
            .filter_map(|id| self.events.get(&id).cloned())
            .collect();
        // Report the peer's own statements as held, so that it sends nothing back.
        held.extend(history);
        self.dismissed.add(peer);
        let held = held.into_iter().collect();
        Some(Answer::Log { give, held })
    }

    /// The parcels that tell people of their recent removal, newest first.
    pub(super) fn list_dismissals(&self, now: UnixMs) -> Vec<SideParcel> {
        let log = self.log.as_ref();
        let Some(log) = log.filter(|_| self.is_in() && Safeguard::TellWhoIsOut.is_on()) else {
            return Vec::new();
        };
        let is_recent = |id: EventId| {
            let written_at = self.events.get(&id).map(|event| event.order().at());
            written_at.is_some_and(|at| now.0.saturating_sub(at.0) <= UNCONFIRMED_LIFE_MS)
        };
        let removals = log.statements().filter_map(|one| match one.act() {
            Act::Remove(key) if self.state.takings.contains(&one.id()) && is_recent(one.id()) => {
                Some((one.id(), *key))
            }
            _ => None,
        });
        let newest = Vec::from_iter(removals).into_iter().rev();
        newest
            .take(MAILED_REMOVALS_MAX)
            .filter_map(|(removal, key)| self.build_dismissal(log, removal, key))
            .collect()
    }

    /// Builds the parcel for the devices of a removed member key. A possible thief gets none:
    /// neither a device that its own person has removed, nor the old key of a person who is still a
    /// member.
    fn build_dismissal(&self, log: &Log, removal: EventId, key: MemberKey) -> Option<SideParcel> {
        let history = log.history(removal);
        let known = Vec::from_iter(log.statements().filter(|one| history.contains(&one.id())));
        let mut devices: BTreeSet<DeviceId> = BTreeSet::new();
        for one in known.iter().filter(|one| one.by().0 == key.0) {
            match one.act() {
                Act::Join(join) if self.state.places_of(join.claim.person).next().is_some() => {
                    return None;
                }
                Act::Join(join) => devices.extend([join.claim.device]),
                Act::Device { device, .. } => devices.extend([*device]),
                _ => {}
            }
        }
        for one in log.statements() {
            if let Act::RemoveDevice(device) = one.act() {
                devices.remove(device);
            }
        }
        if devices.is_empty() {
            return None;
        }
        let readers = devices.into_iter().take(MAILBOX_DEVICES_MAX - 1);
        let readers = readers.chain([self.me.device]).collect();
        let events = known.iter().filter_map(|one| self.events.get(&one.id()));
        let events = events.map(|event| event.clone().into_signed());
        Some(SideParcel::with_newest(readers, events))
    }

    /// Returns the first statement that ended the access that `member` gave `device`. Returns
    /// `None` if `known`, the own log, has no `Join` of that key, because otherwise anybody with a
    /// revoked invite could fetch the log.
    fn ending(
        &self,
        log: &Log,
        (known, state): (&Log, &State),
        departures: &BTreeMap<MemberKey, EventId>,
        member: MemberKey,
        device: DeviceId,
    ) -> Option<EventId> {
        let (join, key) = known.statements().find_map(|one| match one.act() {
            Act::Join(join) if one.by().0 == member.0 => Some((one.id(), join.claim.invite)),
            _ => None,
        })?;
        // The invite matters only if the `Join` does not count.
        let invite = log
            .statements()
            .find(|one| matches!(one.act(), Act::Invite { key: of, .. } if *of == key))
            .filter(|_| !self.state.members.contains_key(&member));
        let endings = log.statements().filter(|one| match (one.act(), invite) {
            (Act::RemoveDevice(out), _) if one.by().0 == member.0 => {
                *out == device || departures.get(&member) == Some(&one.id())
            }
            _ if !state.takings.contains(&one.id()) => false,
            (Act::Remove(removed), _) if *removed == member => true,
            // The removal of an admin voids the invites that it does not know.
            (Act::Remove(removed), Some(invite)) if removed.0 == invite.by().0 => {
                !log.history(one.id()).contains(&invite.id())
            }
            (Act::Revoke(which), Some(invite)) if which.is_none_or(|id| id == invite.id()) => {
                let history = log.history(one.id());
                history.contains(&invite.id()) && !history.contains(&join)
            }
            _ => false,
        });
        endings
            .map(Statement::id)
            .min_by_key(|id| (log.depth(*id), *id))
    }
}
