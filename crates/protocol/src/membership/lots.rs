//! Decides which device begins an automatic new epoch, and when.
//!
//! The devices draw lots: each sorts the devices that it has seen recently into an order that all
//! compute alike, and waits one turn for each device before its own. It does no harm if two begin
//! an epoch at once. Must never begin one while the current epoch is still good.

use std::{cmp::Reverse, collections::BTreeSet};

use kukuri_domain::{
    DeviceId, EventId, Now, PeerId, UnixMs,
    roster::{Act, Log},
};

use super::Membership;
use crate::safeguard::Safeguard;

/// How long a device waits for each one before it, in milliseconds.
const TURN_MS: u64 = 2_000;

/// The member who takes somebody out begins an epoch at once. Others give it this time to arrive, in
/// milliseconds.
const GRACE_MS: u64 = 1_000;

/// The time for which members must keep answering that they lack the secret before a new epoch is
/// due.
const IN_VAIN_MS: u64 = 10_000;

/// The least time between two epochs that this device begins by lot, in milliseconds.
const BEGUN_EVERY_MS: u64 = 5_000;

/// The least time between two epochs that are begun because of a stranger, in milliseconds.
const STRANGER_EVERY_MS: u64 = 60 * 60_000;

/// The period over which a topic's devices spread their attempts to replace an old epoch.
const SPREAD_MS: u64 = 60 * 60_000;

/// Epochs of its quota that a device saves for removals and leaks. It spends none of them because an
/// epoch is old.
const SAVED_EPOCHS: usize = 32;

const DAY_MS: u64 = 24 * 60 * 60_000;

/// The default age in days at which an epoch is replaced.
pub const ROTATE_DAYS: u64 = 7;

/// The lot that this device drew.
#[derive(Debug)]
pub(super) struct Lots {
    drawn: Option<Drawn>,
    not_before_ms: u64,
    stranger_at_ms: Option<u64>,
    /// The epoch whose secret a stranger has.
    leaked: Option<EventId>,
    rotate_days: u64,
}

#[derive(Debug)]
struct Drawn {
    about: EventId,
    /// The time of the first device's turn. `at_ms` is that of this device.
    from_ms: u64,
    at_ms: u64,
}

impl Default for Lots {
    fn default() -> Self {
        Self {
            drawn: None,
            not_before_ms: 0,
            stranger_at_ms: None,
            leaked: None,
            rotate_days: ROTATE_DAYS,
        }
    }
}

impl Lots {
    /// Records that a non-member has obtained the secret. `leaked` is `None` if another member has
    /// already replaced that secret.
    pub(super) fn stranger(&mut self, leaked: Option<EventId>, now: Now) {
        let last = self.stranger_at_ms;
        if last.is_none_or(|at| at + STRANGER_EVERY_MS <= now.mono_ms) {
            self.stranger_at_ms = Some(now.mono_ms);
            self.leaked = leaked;
        }
    }
}

impl Membership {
    /// Sets the number of days after which a new epoch is due. 0 means never.
    pub fn rotate_after(&mut self, days: u64) {
        self.lots.rotate_days = days;
    }

    pub(super) fn draw_lot(&mut self, now: Now) -> Option<u64> {
        let (about, from_ms) = match self.due(now) {
            Some(due)
                if self.is_in()
                    && self.beginning.is_none()
                    && self.has_epochs(self.me.device, 0) =>
            {
                due
            }
            _ => {
                self.lots.drawn = None;
                return None;
            }
        };
        let from_ms = from_ms.max(now.mono_ms).max(self.lots.not_before_ms);
        // Draw again if a stranger or a sleep of the machine has made the epoch due sooner.
        let holds = |drawn: &Drawn| drawn.about == about && drawn.from_ms <= from_ms;
        let drawn = self.lots.drawn.take().filter(holds);
        let drawn = drawn.unwrap_or_else(|| Drawn {
            about,
            from_ms,
            at_ms: from_ms.saturating_add(self.rank(about, now) * TURN_MS),
        });
        if drawn.at_ms > now.mono_ms {
            return Some(self.lots.drawn.insert(drawn).at_ms);
        }
        self.lots.leaked = None;
        self.lots.not_before_ms = now.mono_ms + BEGUN_EVERY_MS;
        self.begin_epoch(None, now);
        None
    }

    /// Returns the statement from which the next lot is drawn, and the time at which a new epoch is
    /// due.
    fn due(&self, now: Now) -> Option<(EventId, u64)> {
        let log = self.log.as_ref()?;
        let takings = self.state.takings.iter();
        let last_taking = takings.min_by_key(|id| (Reverse(log.depth(**id)), **id));
        let last_taking = last_taking.copied().unwrap_or(EventId(self.group.0));
        if self.state.epochs.is_empty() {
            return Some((last_taking, now.mono_ms + GRACE_MS));
        }
        if let Some(since_ms) = self.seeking.in_vain_since_ms() {
            return Some((last_taking, since_ms + IN_VAIN_MS));
        }
        let current = self.best_epoch()?;
        let begun = self.events.get(&current)?;
        // If the epoch's author has exceeded its quota, some members may not know this epoch. This
        // device's own epochs are safe, because it sends nothing beyond its quota.
        let author = begun.author().0;
        let is_uncertain =
            author != self.me.device.0 && log.exceeding().iter().any(|key| key.0 == author);
        if self.lots.leaked == Some(current) || is_uncertain {
            // The secret of another member's new epoch may be on its way.
            return Some((current, now.mono_ms + GRACE_MS));
        }
        if !self.has_epochs(self.me.device, SAVED_EPOCHS) {
            return None;
        }
        let old_ms = self
            .lots
            .rotate_days
            .checked_mul(DAY_MS)
            .filter(|ms| *ms > 0)?;
        let spread_ms = self.lot(current, self.me.device) % u128::from(SPREAD_MS);
        let mut begun_at = begun.order().at();
        if begun_at.is_ahead_of(now.unix) {
            begun_at = self.last_trusted_epoch_at(log, now.unix);
        }
        let due = begun_at.0.saturating_add(old_ms + spread_ms as u64);
        let mut after_ms = due.saturating_sub(now.unix.0);
        if self.state.epochs[0].id != current {
            // Another member has replaced it, and the new secret may be on its way.
            after_ms = after_ms.max(IN_VAIN_MS);
        }
        Some((current, now.mono_ms.saturating_add(after_ms)))
    }

    /// The latest time of an epoch that is not dated ahead; 0 if there is none.
    ///
    /// An epoch that is dated ahead is treated as if it had begun at this time. If it were due at
    /// once, two devices whose clocks differ would replace each other's epochs without end.
    fn last_trusted_epoch_at(&self, log: &Log, now: UnixMs) -> UnixMs {
        let epochs = log
            .statements()
            .filter(|one| matches!(one.act(), Act::Epoch { .. }));
        let events = epochs.filter_map(|one| self.events.get(&one.id()));
        let times = events.map(|event| event.order().at());
        times
            .filter(|at| !at.is_ahead_of(now))
            .max()
            .unwrap_or_default()
    }

    /// Returns the number of devices whose turn comes before this one's.
    fn rank(&self, about: EventId, now: Now) -> u64 {
        let seen: BTreeSet<PeerId> = self.presence.seen_lately(now).collect();
        let places = self.state.places.iter();
        let seen = places.filter(|place| seen.contains(&place.endpoint));
        let devices: BTreeSet<DeviceId> = seen.map(|place| place.device).collect();
        let own = self.lot(about, self.me.device);
        let before = devices
            .iter()
            .filter(|id| self.lot(about, **id) < own && self.has_epochs(**id, 0));
        before.count() as u64
    }

    /// Whether the quota of a device allows more than `saved` further epochs.
    pub(super) fn has_epochs(&self, device: DeviceId, saved: usize) -> bool {
        let left = self.log.as_ref().map_or(0, |log| log.epochs_left(device));
        left > saved || !Safeguard::SaveEpochs.is_on()
    }

    fn lot(&self, about: EventId, device: DeviceId) -> u128 {
        let lot = self.group.recognition_key().lot(about, device);
        let (first, _) = lot.split_first_chunk().expect("it has 32 bytes");
        u128::from_be_bytes(*first)
    }
}
