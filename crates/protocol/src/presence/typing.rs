//! Whose users are typing, and when this device says that its own is.
//!
//! A frame says how much longer the typing lasts, so it ends on time also if the last frame is lost.

use std::collections::BTreeMap;

use kukuri_domain::{PeerId, limits::TYPING_MS, wire::PresenceBody};

use super::Stamp;

/// Least time between two frames while the user types. The next one comes before the last has run out.
const EXTEND_AFTER_MS: u64 = 2_000;

/// Least time between the end of typing and its next start.
const RESTART_AFTER_MS: u64 = 500;

#[derive(Debug, Default)]
pub(super) struct Typing {
    /// When this user's typing ends.
    ends_ms: u64,
    /// What the others believe of that.
    sent_end_ms: u64,
    sent_at_ms: Option<u64>,
    /// The last frame of each device, and when its typing ends.
    others: BTreeMap<PeerId, (Stamp, u64)>,
}

impl Typing {
    pub(super) fn press(&mut self, now_ms: u64) {
        self.ends_ms = now_ms + u64::from(TYPING_MS);
    }

    pub(super) fn stop(&mut self, now_ms: u64) {
        self.ends_ms = self.ends_ms.min(self.sent_end_ms).min(now_ms);
    }

    pub(super) fn receive(&mut self, device: PeerId, stamp: Stamp, for_ms: u16) {
        let known = self.others.get(&device);
        if known.is_none_or(|(known, _)| stamp.replaces(*known)) {
            let ends_ms = stamp.at_ms + u64::from(for_ms.min(TYPING_MS));
            self.others.insert(device, (stamp, ends_ms));
        }
    }

    pub(super) fn is_typing(&self, device: PeerId, now_ms: u64) -> bool {
        let known = self.others.get(&device);
        known.is_some_and(|(_, ends_ms)| now_ms < *ends_ms)
    }

    /// Returns this device's frame if one is due.
    pub(super) fn poll(&mut self, now_ms: u64) -> Option<PresenceBody> {
        if self.due_ms()? > now_ms {
            return None;
        }
        (self.sent_end_ms, self.sent_at_ms) = (self.ends_ms, Some(now_ms));
        let for_ms = u16::try_from(self.ends_ms.saturating_sub(now_ms)).unwrap_or(TYPING_MS);
        Some(PresenceBody::Typing { for_ms })
    }

    /// The times at which a frame is due or somebody's typing ends.
    pub(super) fn deadlines(&self) -> impl Iterator<Item = u64> {
        let ends = self.others.values().map(|(_, ends_ms)| *ends_ms);
        ends.chain(self.due_ms())
    }

    fn due_ms(&self) -> Option<u64> {
        if self.ends_ms == self.sent_end_ms {
            return None;
        }
        Some(match self.sent_at_ms {
            Some(at_ms) if self.ends_ms > self.sent_end_ms => match self.sent_end_ms > at_ms {
                true => at_ms + EXTEND_AFTER_MS,
                false => at_ms + RESTART_AFTER_MS,
            },
            // The first frame and a stop go at once.
            _ => 0,
        })
    }
}
