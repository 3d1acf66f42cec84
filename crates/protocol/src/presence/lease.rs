//! A state of the devices' users that ends by itself: typing, or being active.
//!
//! A frame says how much longer the state lasts, so it ends on time also if the last frame is lost.

use std::collections::BTreeMap;

use kukuri_domain::PeerId;

use super::Stamp;

/// Least time between the end of the state and its next start.
const RESTART_AFTER_MS: u64 = 500;

#[derive(Debug, Default)]
pub(super) struct Lease {
    /// The longest time for which one frame is valid.
    lasts_ms: u16,
    /// Least time between two frames while the state lasts. The next one comes before the last has run out.
    extend_after_ms: u64,
    /// When this user's state ends.
    ends_ms: u64,
    /// The end that was last sent to the others.
    sent_end_ms: u64,
    sent_at_ms: Option<u64>,
    /// The last frame of each device, and when its state ends.
    others: BTreeMap<PeerId, (Stamp, u64)>,
}

impl Lease {
    pub(super) fn new(lasts_ms: u16, extend_after_ms: u64) -> Self {
        Self {
            lasts_ms,
            extend_after_ms,
            ..Self::default()
        }
    }

    /// Sets when this user's state ends. A time that has passed ends it now.
    pub(super) fn set_end(&mut self, ends_ms: u64, now_ms: u64) {
        self.ends_ms = if ends_ms > now_ms {
            ends_ms
        } else {
            self.ends_ms.min(self.sent_end_ms).min(now_ms)
        };
    }

    pub(super) fn is_own_running(&self, now_ms: u64) -> bool {
        now_ms < self.ends_ms
    }

    pub(super) fn receive(&mut self, device: PeerId, stamp: Stamp, for_ms: u16) {
        let known = self.others.get(&device);
        if known.is_none_or(|(known, _)| stamp.replaces(*known)) {
            let ends_ms = stamp.at_ms + u64::from(for_ms.min(self.lasts_ms));
            self.others.insert(device, (stamp, ends_ms));
        }
    }

    pub(super) fn is_running(&self, device: PeerId, now_ms: u64) -> bool {
        let known = self.others.get(&device);
        known.is_some_and(|(_, ends_ms)| now_ms < *ends_ms)
    }

    /// Returns the `for_ms` of this device's frame if one is due. `repeats` asks for one while the state lasts.
    pub(super) fn poll(&mut self, now_ms: u64, repeats: bool) -> Option<u16> {
        let is_repeat = repeats && self.is_own_running(now_ms);
        if !is_repeat && self.due_ms()? > now_ms {
            return None;
        }
        (self.sent_end_ms, self.sent_at_ms) = (self.ends_ms, Some(now_ms));
        Some(u16::try_from(self.ends_ms.saturating_sub(now_ms)).unwrap_or(self.lasts_ms))
    }

    /// The times at which a frame is due or somebody's state ends.
    pub(super) fn deadlines(&self) -> impl Iterator<Item = u64> {
        let ends = self.others.values().map(|(_, ends_ms)| *ends_ms);
        ends.chain(self.due_ms())
    }

    fn due_ms(&self) -> Option<u64> {
        if self.ends_ms == self.sent_end_ms {
            return None;
        }
        Some(match self.sent_at_ms {
            Some(at_ms) if self.ends_ms > self.sent_end_ms => {
                if self.sent_end_ms > at_ms {
                    at_ms + self.extend_after_ms
                } else {
                    at_ms + RESTART_AFTER_MS
                }
            }
            // Send the first frame, and a stop, at once.
            _ => 0,
        })
    }
}
