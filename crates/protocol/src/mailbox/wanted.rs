//! The events that a device wants to have in a topic's mailbox, and the reasons for which it
//! pauses.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    limits::{
        EVENT_FUTURE_MS_MAX, MAILBOX_BYTES_MAX, MAILBOX_DEVICES_MAX, PARCEL_EVENTS_BYTES_MAX,
        PARCEL_LIFE_MS, PARCEL_LIFE_MS_LEAST, PARCEL_TAKINGS_MAX, UNCONFIRMED_LIFE_MS,
    },
    mailbox::{fingerprint, is_small_copy, packed_len},
};
use serde::{Deserialize, Serialize};

use super::Snapshot;
use crate::{
    membership::{Members, SideParcel},
    safeguard::Safeguard,
};

pub(super) const DAY_MS: u64 = 24 * 60 * 60_000;

/// The longest plausible remaining life of a parcel, in milliseconds. A parcel with a longer one
/// was written by a clock that was ahead.
pub(super) const LIFE_MS_MAX: u64 = PARCEL_LIFE_MS + DAY_MS;

/// Why a device keeps its posts out of a mailbox. It still reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "MailboxPause"))]
pub enum Pause {
    /// The topic warns of a lost device, which could open them. Statements still go in.
    LostDevice,
    /// This device came from a backup, or by an owner key or a shared secret, and no member has answered it
    /// yet.
    Restored,
    /// The topic has more than 32 devices.
    TooManyDevices,
    /// A member has flooded the log with removals.
    FloodedLog,
}

/// Returns the range of times from which a [`Snapshot`] loads own events. It includes events that
/// were wanted until recently, so that their writer can be told that they have left the mailbox.
pub fn loaded_times(now: UnixMs) -> Range<UnixMs> {
    let span_ms = UNCONFIRMED_LIFE_MS + PARCEL_LIFE_MS;
    UnixMs(now.0.saturating_sub(span_ms))..UnixMs(now.0.saturating_add(EVENT_FUTURE_MS_MAX))
}

/// The reason why an own event belongs in a mailbox. Earlier variants get room first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Unconfirmed,
    SmallCopy,
    UnconfirmedAndOld,
    /// Everybody has confirmed it, but newcomers and new devices may still lack it.
    Confirmed,
}

impl Rank {
    /// Ranks an event, or returns `None` if it is too old. Every event is wanted for as long as a
    /// parcel lives. Otherwise a deletion could leave the mailbox before its post, which another
    /// device of the same person may have put there.
    fn of(event: &SignedEvent, is_confirmed: bool, now: UnixMs) -> Option<Self> {
        let age_ms = now.0.saturating_sub(event.order().at().0);
        match age_ms {
            _ if age_ms > PARCEL_LIFE_MS_LEAST && !Safeguard::WantForParcelLife.is_on() => None,
            ..=PARCEL_LIFE_MS if is_small_copy(event) => Some(Self::SmallCopy),
            ..=PARCEL_LIFE_MS if is_confirmed => Some(Self::Confirmed),
            ..=PARCEL_LIFE_MS => Some(Self::Unconfirmed),
            ..=UNCONFIRMED_LIFE_MS if !is_confirmed => Some(Self::UnconfirmedAndOld),
            _ => None,
        }
    }
}

#[derive(Debug)]
pub(super) struct Wanted {
    pub(super) members: Members,
    pub(super) sealed_for: [u8; 32],
    pub(super) pause: Option<Pause>,
    /// Statements, the [welcome](Snapshot::welcome), and then the other events by their [`Rank`].
    pub(super) events: Vec<SignedEvent>,
    positions: BTreeMap<EventId, usize>,
    /// The side parcels, by priority. They get only the parcels that `events` leave free.
    pub(super) side_parcels: Vec<SideParcel>,
    pub(super) is_clock_doubted: bool,
    pub(super) ended: BTreeSet<EventId>,
    /// The own messages that a member has not confirmed, wanted or not, with their times.
    pub(super) messages: Vec<(EventId, UnixMs)>,
    pub(super) receipts: Vec<EventId>,
    pub(super) active_at: UnixMs,
    /// Whether this device waits to be let in, and `members` has only its [inviters](Snapshot::inviters).
    pub(super) is_waiting: bool,
    /// Whether this device takes part in an admission: it waits by a kept invite, or has just admitted by one.
    pub(super) is_awaited: bool,
}

impl Wanted {
    pub(super) fn new(snapshot: Snapshot, now: UnixMs) -> Self {
        let Snapshot {
            mut events,
            confirmed,
            messages,
            ended,
            receipts,
            active_at,
            mut members,
            has_lost_device,
            for_own_devices,
            is_clock_doubted,
            inviters,
            profile: _,
            mut welcome,
        } = snapshot;
        // A former member who waits has old events, which the inviters must not get from it.
        events.retain(|event| inviters.is_none() && !welcome.contains(event));
        welcome.retain(|event| packed_len(event) <= PARCEL_EVENTS_BYTES_MAX);
        let invites = &members.invites;
        let is_awaited = inviters.is_some() && invites.awaited.is_some()
            || invites
                .admitted_at
                .is_some_and(|at| at.is_within(DAY_MS, now));
        for inviter in inviters.iter().flatten() {
            members.devices.entry(*inviter).or_default();
            members.readers.insert(*inviter);
        }
        if has_lost_device || !Safeguard::DepositSecret.is_on() {
            members.secret = None;
        }
        let fitting = events
            .into_iter()
            .filter(|event| packed_len(event) <= PARCEL_EVENTS_BYTES_MAX);
        let ranked = fitting.filter_map(|event| {
            Some((
                Rank::of(&event, confirmed.contains(&event.id()), now)?,
                event,
            ))
        });
        let mut ranked = Vec::from_iter(ranked);
        ranked.sort_by_key(|(rank, _)| *rank);
        let mut room = MAILBOX_BYTES_MAX;
        let others = ranked.into_iter().map(|(_, event)| event);
        let all = members.statements.drain(..).chain(welcome).chain(others);
        let events = Vec::from_iter(all.map_while(|event| {
            room = room.checked_sub(packed_len(&event))?;
            Some(event)
        }));
        let pause = if members.is_unanswered && Safeguard::CompareBeforeWriting.is_on() {
            Some(Pause::Restored)
        } else if members.readers.len() > MAILBOX_DEVICES_MAX {
            Some(Pause::TooManyDevices)
        } else if members.last_takings.len() > PARCEL_TAKINGS_MAX {
            Some(Pause::FloodedLog)
        } else {
            has_lost_device.then_some(Pause::LostDevice)
        };
        let mut side_parcels = std::mem::take(&mut members.dismissals);
        let own_devices = members
            .devices
            .iter()
            .filter(|(_, it)| it.others.is_empty());
        let own_devices = BTreeSet::from_iter(own_devices.map(|(id, _)| *id));
        if members.is_in && own_devices.len() > 1 && !for_own_devices.is_empty() {
            side_parcels.insert(0, SideParcel::new(own_devices, for_own_devices.into_iter()));
        }
        side_parcels.retain(|_| !has_lost_device);
        Self {
            side_parcels,
            is_clock_doubted,
            sealed_for: fingerprint(&members.readers),
            members,
            pause,
            positions: events.iter().map(SignedEvent::id).zip(0..).collect(),
            events,
            ended,
            messages,
            receipts,
            active_at,
            is_waiting: inviters.is_some(),
            is_awaited,
        }
    }

    pub(super) fn get(&self, id: EventId) -> Option<&SignedEvent> {
        self.positions.get(&id).map(|at| &self.events[*at])
    }

    /// Whether it has an event or a removal that `earlier` lacks.
    pub(super) fn has_news_after(&self, earlier: &Self) -> bool {
        let mut new = self
            .events
            .iter()
            .filter(|it| earlier.get(it.id()).is_none());
        new.any(|event| !event.is_statement() || self.members.takings.contains(&event.id()))
    }

    /// Whether the device writes anything but blank parcels and its call.
    pub(super) fn may_write(&self) -> bool {
        matches!(self.pause, None | Some(Pause::LostDevice))
    }

    pub(super) fn has_lost_device(&self) -> bool {
        self.pause == Some(Pause::LostDevice)
    }

    pub(super) fn epoch(&self) -> Option<EventId> {
        self.members.secret.as_ref().map(|(epoch, _)| *epoch)
    }
}
