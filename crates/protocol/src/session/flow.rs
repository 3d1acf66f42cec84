//! How fast posts arrive, and how much waits.
//!
//! Owns the latest delivery times. Must never decide anything by them: the clock of a member may be
//! wrong.

use std::collections::VecDeque;

use kukuri_domain::UnixMs;

use super::Session;
use crate::session::FlowView;

/// Posts whose delivery is remembered: an hour of a lively chat, and 512 bytes.
const REMEMBERED_MAX: usize = 64;

/// What was measured.
#[derive(Debug, Default)]
pub(super) struct Deliveries {
    count: u64,
    /// Milliseconds, the latest last.
    latest: VecDeque<u64>,
}

impl Deliveries {
    /// A post came by gossip.
    pub(super) fn record(&mut self, written_at: UnixMs, now: UnixMs) {
        self.count += 1;
        if self.latest.len() == REMEMBERED_MAX {
            self.latest.pop_front();
        }
        self.latest.push_back(now.0.saturating_sub(written_at.0));
    }

    /// The time within which this share of them came, in percent.
    fn within(&self, percent: usize) -> Option<u64> {
        let mut sorted: Vec<u64> = self.latest.iter().copied().collect();
        sorted.sort_unstable();
        let last = sorted.len().checked_sub(1)?;
        sorted.get(last * percent / 100).copied()
    }
}

impl Session {
    /// How fast posts arrive, and how much waits.
    pub fn flow(&self) -> FlowView {
        let waits = self.unverified.len() + self.unaffordable.len();
        let at_work = self.verifications.len() + self.commits.len();
        let missing = self.fetches.len() + self.postponed.len();
        FlowView {
            delivered: self.deliveries.count,
            delivery_ms: self.deliveries.within(50),
            delivery_slow_ms: self.deliveries.within(95),
            incoming: (waits + at_work) as u64,
            missing: missing as u64,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_latest_deliveries_count() {
        let mut deliveries = Deliveries::default();
        assert_eq!(deliveries.within(50), None);
        for took_ms in 1..=200 {
            deliveries.record(UnixMs(1_000), UnixMs(1_000 + took_ms));
        }
        assert_eq!(deliveries.count, 200);
        assert_eq!(deliveries.latest.len(), REMEMBERED_MAX);
        assert_eq!(deliveries.within(0), Some(137));
        assert_eq!(deliveries.within(50), Some(168));
        assert_eq!(deliveries.within(95), Some(196));
        assert_eq!(deliveries.within(100), Some(200));
        // The author's clock is ahead.
        deliveries.record(UnixMs(5_000), UnixMs(1_000));
        assert_eq!(deliveries.latest.back(), Some(&0));
    }
}
