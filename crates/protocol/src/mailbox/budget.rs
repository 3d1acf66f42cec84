//! How fast a node sends parcels to one relay. Public relays allow a few events in a minute.

/// The number of parcels that may be sent at once.
const BURST: u64 = 5;

/// The part of the burst that only removals and posts may use.
const RESERVE: u64 = 2;

/// The time in which the budget grows by one parcel, in milliseconds.
const REFILL_MS: u64 = 12_000;

/// The pause after a relay has said `rate-limited`, in milliseconds.
pub(super) const RATE_LIMITED_MS: u64 = 60_000;

/// The most times that `rate-limited` halves the rate. Eight devices may share an IP address.
const HALVINGS_MAX: u32 = 3;

/// The time without `rate-limited` after which the rate returns to normal, in milliseconds.
const SLOWED_MS: u64 = 60 * 60_000;

/// Why a parcel is written, the least urgent reason first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Urgency {
    /// The head lacks receipts.
    Receipts,
    /// A statement or the secret is missing, or the parcel expires soon.
    Upkeep,
    /// A small copy is missing.
    Picture,
    /// The parcel holds a deleted event, or is sealed for an outdated set of devices.
    Erase,
    /// An own event is missing.
    Post,
    /// A statement that removed somebody is missing.
    Removal,
}

/// A token bucket.
#[derive(Debug, Default)]
pub(super) struct Budget {
    full_at_ms: u64,
    halvings: u32,
    /// When the relay last said `rate-limited`.
    limited_at_ms: Option<u64>,
}

impl Budget {
    /// Returns the earliest time at which a parcel of this urgency may be sent.
    pub(super) fn allows_at_ms(&self, urgency: Urgency) -> u64 {
        let spared = match urgency {
            Urgency::Post | Urgency::Removal => 0,
            Urgency::Receipts if self.halvings > 0 => BURST - 1,
            _ => RESERVE,
        };
        let at_ms = self
            .full_at_ms
            .saturating_sub((BURST - 1 - spared) * self.refill_ms());
        at_ms.max(
            self.limited_at_ms
                .map_or(0, |at_ms| at_ms + RATE_LIMITED_MS),
        )
    }

    pub(super) fn spend(&mut self, now_ms: u64) {
        if self
            .limited_at_ms
            .is_some_and(|at_ms| at_ms + SLOWED_MS <= now_ms)
        {
            self.halvings = 0;
        }
        self.full_at_ms = self.full_at_ms.max(now_ms) + self.refill_ms();
    }

    /// Slows down after the relay has answered `rate-limited`. The refusals of one burst count
    /// once.
    pub(super) fn slow_down(&mut self, now_ms: u64) {
        if self
            .limited_at_ms
            .is_none_or(|at_ms| at_ms + RATE_LIMITED_MS <= now_ms)
        {
            self.halvings = HALVINGS_MAX.min(self.halvings + 1);
        }
        self.limited_at_ms = Some(now_ms);
        // Allow one parcel when the pause ends.
        self.full_at_ms = now_ms + RATE_LIMITED_MS + (BURST - 1) * self.refill_ms();
    }

    fn refill_ms(&self) -> u64 {
        REFILL_MS << self.halvings
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The seconds at which parcels of these urgencies go, one after another.
    fn seconds(urgencies: &[Urgency]) -> Vec<u64> {
        seconds_of(Budget::default(), urgencies)
    }

    fn seconds_of(mut budget: Budget, urgencies: &[Urgency]) -> Vec<u64> {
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
    fn a_refusal_halves_the_pace_and_receipts_wait_for_a_full_budget() {
        use Urgency::{Post, Receipts};
        let mut budget = Budget::default();
        budget.slow_down(0);
        budget.slow_down(0);
        assert_eq!(
            seconds_of(budget, &[Post, Post, Receipts, Post]),
            [60, 84, 204, 204]
        );
    }

    #[test]
    fn other_parcels_leave_two_for_posts_and_removals() {
        use Urgency::{Erase, Post, Removal};
        let urgencies = [Erase, Erase, Erase, Erase, Post, Removal, Post];
        assert_eq!(seconds(&urgencies), [0, 0, 0, 12, 12, 12, 24]);
    }
}
