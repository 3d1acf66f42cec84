//! How fast a node sends parcels to one relay. Public relays allow a few events in a minute.

/// Parcels that go at once.
const BURST: u64 = 5;

/// The part of the burst that only removals and posts may use.
const RESERVE: u64 = 2;

/// The time in which the budget grows by one parcel, in milliseconds.
const REFILL_MS: u64 = 12_000;

/// The pause after a relay has said `rate-limited`, in milliseconds.
const RATE_LIMITED_MS: u64 = 60_000;

/// Why a parcel is written, the least urgent reason first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Urgency {
    /// The head lacks receipts.
    Receipts,
    /// A statement or the secret is missing, or the parcel expires soon.
    Upkeep,
    /// A small copy is missing.
    Picture,
    /// It holds something that was deleted, or is sealed for other devices.
    Erase,
    /// An own event is missing.
    Post,
    /// A statement that took somebody out is missing.
    Removal,
}

/// A token bucket.
#[derive(Debug, Default)]
pub(super) struct Budget {
    full_at_ms: u64,
    paused_until_ms: u64,
}

impl Budget {
    /// From when on a parcel may be sent.
    pub(super) fn allows_at_ms(&self, urgency: Urgency) -> u64 {
        let spared = if urgency >= Urgency::Post { 0 } else { RESERVE };
        let at_ms = self
            .full_at_ms
            .saturating_sub((BURST - 1 - spared) * REFILL_MS);
        at_ms.max(self.paused_until_ms)
    }

    pub(super) fn spend(&mut self, now_ms: u64) {
        self.full_at_ms = self.full_at_ms.max(now_ms) + REFILL_MS;
    }

    /// The relay has said `rate-limited`.
    pub(super) fn pause(&mut self, now_ms: u64) {
        self.paused_until_ms = now_ms + RATE_LIMITED_MS;
    }

    pub(super) fn paused_until_ms(&self) -> u64 {
        self.paused_until_ms
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The seconds at which parcels of these urgencies go, one after another.
    fn seconds(urgencies: &[Urgency]) -> Vec<u64> {
        let mut budget = Budget::default();
        let mut now_ms = 0;
        let mut send = |urgency: &Urgency| {
            now_ms = budget.allows_at_ms(*urgency).max(now_ms);
            budget.spend(now_ms);
            now_ms / 1_000
        };
        urgencies.iter().map(&mut send).collect()
    }

    #[test]
    fn five_posts_go_at_once_and_then_one_in_twelve_seconds() {
        assert_eq!(seconds(&[Urgency::Post; 7]), [0, 0, 0, 0, 0, 12, 24]);
    }

    #[test]
    fn other_parcels_leave_two_for_posts_and_removals() {
        use Urgency::{Erase, Post, Removal};
        let urgencies = [Erase, Erase, Erase, Erase, Post, Removal, Post];
        assert_eq!(seconds(&urgencies), [0, 0, 0, 12, 12, 12, 24]);
    }
}
