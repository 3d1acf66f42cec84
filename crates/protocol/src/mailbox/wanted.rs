//! What a device wants to have in a topic's mailbox, and why it sometimes writes less.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    limits::{
        EVENT_FUTURE_MS_MAX, MAILBOX_BYTES_MAX, MAILBOX_DEVICES_MAX, PARCEL_LIFE_MS,
        PARCEL_TAKINGS_MAX,
    },
    mailbox::{fingerprint, packed_len},
};
use serde::{Deserialize, Serialize};

use super::Snapshot;
use crate::{membership::Members, safeguard::Safeguard};

pub(super) const DAY_MS: u64 = 24 * 60 * 60_000;

/// How long a parcel with something wanted lives at least, in milliseconds.
pub(super) const LIFE_MS_LEAST: u64 = 21 * DAY_MS;

/// A parcel that expires later than this was written by a clock that was ahead, in milliseconds.
pub(super) const LIFE_MS_MAX: u64 = PARCEL_LIFE_MS + DAY_MS;

/// Why a device keeps its posts out of a mailbox. It still reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "MailboxPause"))]
pub enum Pause {
    /// The topic warns of a lost device, which could open them. Statements still go in.
    LostDevice,
    /// This device came from a backup, and has not yet compared logs with a member.
    Restored,
    /// The topic has more than 32 devices.
    TooManyDevices,
    /// A member has flooded the log with removals.
    FloodedLog,
}

/// When the own events were written that belong into a mailbox.
///
/// An event is wanted as long as a parcel lives. Otherwise a deletion could leave the mailbox before its post,
/// which another device of the same person has put there.
pub fn wanted_times(now: UnixMs) -> Range<UnixMs> {
    let span_ms = if Safeguard::WantForParcelLife.is_on() {
        PARCEL_LIFE_MS
    } else {
        LIFE_MS_LEAST
    };
    UnixMs(now.0.saturating_sub(span_ms))..UnixMs(now.0.saturating_add(EVENT_FUTURE_MS_MAX))
}

#[derive(Debug)]
pub(super) struct Wanted {
    pub(super) members: Members,
    pub(super) sealed_for: [u8; 32],
    pub(super) pause: Option<Pause>,
    /// Statements, then other events, then small copies.
    pub(super) events: Vec<SignedEvent>,
    positions: BTreeMap<EventId, usize>,
    pub(super) ended: BTreeSet<EventId>,
    pub(super) receipts: Vec<EventId>,
    pub(super) active_at: UnixMs,
}

impl Wanted {
    pub(super) fn new(snapshot: Snapshot) -> Self {
        let Snapshot {
            events,
            small_copies,
            ended,
            mut receipts,
            active_at,
            mut members,
            has_lost_device,
        } = snapshot;
        if has_lost_device {
            receipts.clear();
        }
        if has_lost_device || !Safeguard::DepositSecret.is_on() {
            members.secret = None;
        }
        let mut room = MAILBOX_BYTES_MAX;
        let all = members
            .statements
            .drain(..)
            .chain(events)
            .chain(small_copies);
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
        Self {
            sealed_for: fingerprint(&members.readers),
            members,
            pause,
            positions: events.iter().map(SignedEvent::id).zip(0..).collect(),
            events,
            ended,
            receipts,
            active_at,
        }
    }

    pub(super) fn get(&self, id: EventId) -> Option<&SignedEvent> {
        self.positions.get(&id).map(|at| &self.events[*at])
    }

    /// Whether the device writes anything but blank parcels.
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
