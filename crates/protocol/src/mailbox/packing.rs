//! Compares the own parcels at one relay with what is wanted, and says which to overwrite.
//!
//! Must never move a wanted event to another parcel: an interrupted repair would lose it.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    limits::{MAILBOX_PARCELS, PARCEL_EVENTS_BYTES_MAX, PARCEL_LIFE_MS_LEAST},
    mailbox::{Address, Contents, HEAD, ParcelLabel, is_small_copy, packed_len},
};

use super::{
    Role,
    budget::Urgency,
    wanted::{LIFE_MS_MAX, Wanted},
};
use crate::{membership::SideParcel, safeguard::Safeguard};

/// The own parcels at a relay, by number.
pub(super) type OwnParcels = BTreeMap<u8, OwnParcel>;

/// An own parcel as a relay gave it.
#[derive(Debug)]
pub(super) struct OwnParcel {
    pub(super) label: ParcelLabel,
    /// `None` if it is blank, or does not open.
    pub(super) summary: Option<Summary>,
    /// Its address if it is a request or a call, which are not at this device's own.
    pub(super) address: Option<Address>,
}

/// The ids in a parcel.
#[derive(Debug)]
pub(super) struct Summary {
    pub(super) sealed_for: [u8; 32],
    pub(super) events: Vec<EventId>,
    /// The receipt that stands for all of them.
    pub(super) receipt: Option<EventId>,
    /// When its events expire, by their tags. The store may have erased them by then.
    ends: BTreeMap<EventId, UnixMs>,
    epoch: Option<EventId>,
    receipts: BTreeSet<EventId>,
}

/// A parcel that has to be written.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Due {
    pub(super) number: u8,
    pub(super) urgency: Urgency,
    pub(super) load: Load,
}

/// What a parcel is to hold.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Load {
    /// Nothing. The parcel is sealed for no reader.
    Blank,
    /// The epoch's secret and these receipts.
    Head(Vec<EventId>),
    /// These wanted events.
    Events(Vec<EventId>),
    /// The wanted side parcel with this index.
    Side(usize),
    /// The request at this address of an invite: this device's own, or a blank one.
    Request(Address),
    /// This device's call.
    Call,
}

impl OwnParcel {
    pub(super) fn new(label: ParcelLabel, contents: Option<&Contents>) -> Self {
        let summary = contents.map(|contents| Summary {
            sealed_for: contents.sealed_for,
            events: contents.events.iter().map(SignedEvent::id).collect(),
            receipt: contents.receipt(),
            ends: (contents.events.iter())
                .filter_map(|event| Some((event.id(), event.member().until?)))
                .collect(),
            epoch: contents.secret.as_ref().map(|(epoch, _)| *epoch),
            receipts: contents.receipts.iter().copied().collect(),
        });
        Self {
            label,
            summary,
            address: None,
        }
    }

    /// The events that it holds for the members. A side parcel has none.
    pub(super) fn events(&self) -> impl Iterator<Item = EventId> {
        let summary = self.summary.iter();
        let for_members = summary.filter(|it| !SideParcel::is_marked(&it.sealed_for));
        for_members.flat_map(|it| it.events.iter().copied())
    }

    pub(super) fn holds(&self, side: &SideParcel) -> bool {
        self.summary.as_ref().is_some_and(|it| {
            let ids = side.events.iter().map(SignedEvent::id);
            it.sealed_for == side.sealed_for() && ids.eq(it.events.iter().copied())
        })
    }

    fn has_expired(&self, event: EventId, now: UnixMs) -> bool {
        let end = self.summary.as_ref().and_then(|it| it.ends.get(&event));
        end.is_some_and(|end| *end <= now)
    }

    fn is_for_other_devices(&self, wanted: &Wanted) -> bool {
        let summary = self.summary.as_ref();
        summary.is_some_and(|it| it.sealed_for != wanted.sealed_for)
            && Safeguard::ResealParcels.is_on()
    }

    pub(super) fn needs_renewal(&self, now: UnixMs) -> bool {
        let life_ms = self.label.expires_at.0.saturating_sub(now.0);
        !(PARCEL_LIFE_MS_LEAST..=LIFE_MS_MAX).contains(&life_ms) && Safeguard::RenewParcels.is_on()
    }
}

/// The parcels that have to be written, by number. `receipts` are those of others' parcels at this relay.
pub(super) fn plan(
    role: Role,
    own: &OwnParcels,
    wanted: Option<&Wanted>,
    mut receipts: Vec<EventId>,
    now: UnixMs,
) -> Vec<Due> {
    match (role, wanted.filter(|wanted| wanted.may_write())) {
        (Role::Use, None) => Vec::new(),
        // No device may admit this one, so blank its parcels: no head may claim that it reads this
        // mailbox.
        (Role::Use, Some(wanted)) if wanted.is_waiting && wanted.members.devices.is_empty() => {
            own.values().filter_map(blank).collect()
        }
        (Role::Use, Some(wanted)) => {
            // Send no receipt for events in our own parcels. Two copies of a profile have each
            // received the other's events, and would otherwise overwrite the head in turn.
            let held = BTreeSet::from_iter(own.values().flat_map(OwnParcel::events));
            receipts.extend(wanted.receipts.iter().filter(|id| !held.contains(id)));
            // A former member who waits must not tell its inviters which events it has either.
            receipts.retain(|_| !wanted.has_lost_device() && !wanted.is_waiting);
            let head = plan_head(own.get(&HEAD), wanted, receipts, now);
            let mut plan = Vec::from_iter(head.into_iter().chain(pack(role, own, wanted, now)));
            // Until these parcels are written, a newcomer waits for them.
            for due in plan.iter_mut().filter(|_| wanted.is_awaited) {
                if matches!(due.urgency, Urgency::Upkeep | Urgency::Erase) {
                    due.urgency = Urgency::Post;
                }
            }
            plan
        }
        (Role::Leave, Some(wanted)) => {
            let head = own.get(&HEAD).and_then(blank);
            head.into_iter()
                .chain(pack(role, own, wanted, now))
                .collect()
        }
        (Role::Leave, None) | (Role::Clear, _) => own.values().filter_map(blank).collect(),
    }
}

fn blank(parcel: &OwnParcel) -> Option<Due> {
    parcel.summary.as_ref().map(|_| Due {
        number: parcel.label.number,
        urgency: Urgency::Erase,
        load: Load::Blank,
    })
}

fn plan_head(
    head: Option<&OwnParcel>,
    wanted: &Wanted,
    receipts: Vec<EventId>,
    now: UnixMs,
) -> Option<Due> {
    let urgency = match head.and_then(|head| Some((head, head.summary.as_ref()?))) {
        None => Urgency::Upkeep,
        Some((head, _)) if head.is_for_other_devices(wanted) => Urgency::Erase,
        Some((_, has)) if has.epoch.is_some() && wanted.has_lost_device() => Urgency::Erase,
        Some((head, has)) if has.epoch != wanted.epoch() || head.needs_renewal(now) => {
            Urgency::Upkeep
        }
        Some((_, has)) if receipts.iter().all(|id| has.receipts.contains(id)) => {
            return None;
        }
        Some(_) => Urgency::Receipts,
    };
    Some(Due {
        number: HEAD,
        urgency,
        load: Load::Head(receipts),
    })
}

/// Puts each missing event into the first parcel with room. Events that are no longer wanted count
/// as free room.
fn pack(role: Role, own: &OwnParcels, wanted: &Wanted, now: UnixMs) -> Vec<Due> {
    let present = BTreeSet::from_iter(own.values().flat_map(OwnParcel::events));
    // A device that has left adds only statements, and keeps the events that it has shown as
    // deposited.
    let missing = wanted
        .events
        .iter()
        .filter(|event| role == Role::Use || event.is_statement());
    let mut missing = Vec::from_iter(missing.filter(|event| !present.contains(&event.id())));
    // A removal or a leave counts only with the statements on which it builds, so they share its
    // urgency.
    let lacks_taking = missing
        .iter()
        .any(|event| wanted.members.takings.contains(&event.id()));
    let urgency_of = |event: &&SignedEvent| match event {
        _ if event.is_statement() && lacks_taking => Urgency::Removal,
        _ if event.is_statement() => Urgency::Upkeep,
        _ if is_small_copy(event) => Urgency::Picture,
        _ => Urgency::Post,
    };
    let mut plan = Vec::new();
    let mut free = Vec::new();
    for number in HEAD + 1..MAILBOX_PARCELS {
        let old = own.get(&number);
        let mut kept = Vec::new();
        let mut must_erase = old.is_some_and(|old| old.is_for_other_devices(wanted));
        for id in old.into_iter().flat_map(OwnParcel::events) {
            match wanted.get(id) {
                Some(event) => kept.push(event),
                None if wanted.ended.contains(&id)
                    || old.is_some_and(|old| old.has_expired(id, now)) =>
                {
                    must_erase |= Safeguard::EraseFromParcels.is_on()
                }
                None => must_erase |= wanted.has_lost_device(),
            }
        }
        let must_renew = !kept.is_empty() && old.is_some_and(|old| old.needs_renewal(now));
        let used: usize = kept.iter().map(|event| packed_len(event)).sum();
        let mut room = PARCEL_EVENTS_BYTES_MAX.saturating_sub(used);
        let added = Vec::from_iter(missing.extract_if(.., |event| {
            let rest = room.checked_sub(packed_len(event));
            room = rest.unwrap_or(room);
            rest.is_some()
        }));
        if kept.is_empty() && added.is_empty() {
            free.push(number);
        }
        let reasons = added.iter().map(urgency_of);
        let reasons = reasons.chain(must_erase.then_some(Urgency::Erase));
        let Some(urgency) = reasons.chain(must_renew.then_some(Urgency::Upkeep)).max() else {
            continue;
        };
        let events = Vec::from_iter(kept.into_iter().chain(added).map(SignedEvent::id));
        let load = if events.is_empty() {
            Load::Blank
        } else {
            Load::Events(events)
        };
        plan.push(Due {
            number,
            urgency,
            load,
        });
    }
    if role == Role::Use {
        plan_side_parcels(own, wanted, free, &mut plan, now);
    }
    plan
}

/// Assigns each side parcel to one of the `free` parcels, and drops any erasure that `plan` has for
/// that number. New side parcels take the highest numbers, which events need last.
fn plan_side_parcels(
    own: &OwnParcels,
    wanted: &Wanted,
    mut free: Vec<u8>,
    plan: &mut Vec<Due>,
    now: UnixMs,
) {
    let mut missing = Vec::new();
    for (index, side) in wanted.side_parcels.iter().enumerate() {
        let is_there = |number: &mut u8| {
            own.get(number)
                .is_some_and(|old| old.holds(side) && !old.needs_renewal(now))
        };
        match free.extract_if(.., is_there).next() {
            Some(number) => plan.retain(|due| due.number != number),
            None => missing.push(index),
        }
    }
    for (index, number) in missing.into_iter().zip(free.into_iter().rev()) {
        plan.retain(|due| due.number != number);
        plan.push(Due {
            number,
            urgency: Urgency::Post,
            load: Load::Side(index),
        });
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::DeviceId;

    use super::*;
    use crate::mailbox::Snapshot;

    #[test]
    fn a_device_that_waits_gives_its_inviter_no_receipts() {
        let now = UnixMs(1_800_000_000_000);
        let (fetched, stored) = (EventId([1; 32]), EventId([2; 32]));
        let plan_loads = |inviters: Option<BTreeSet<DeviceId>>| {
            let snapshot = Snapshot {
                receipts: vec![stored],
                inviters,
                ..Snapshot::default()
            };
            let wanted = Wanted::new(snapshot, now);
            let due = plan(
                Role::Use,
                &OwnParcels::new(),
                Some(&wanted),
                vec![fetched],
                now,
            );
            Vec::from_iter(due.into_iter().map(|due| due.load))
        };
        assert_eq!(plan_loads(None), [Load::Head(vec![fetched, stored])]);
        let inviters = BTreeSet::from([DeviceId([3; 32])]);
        assert_eq!(plan_loads(Some(inviters)), [Load::Head(Vec::new())]);
    }
}
