//! How long to wait for a DHT node, from the round trips seen so far (after RFC 6298).

use std::time::Duration;

/// Samples that are averaged. More than TCP takes, because each comes from another host.
const SPAN: u32 = 16;

/// Bounds of [`RoundTrip::overdue_after`]. The lower one allows for a busy machine.
const OVERDUE_MIN: Duration = Duration::from_millis(250);
const OVERDUE_MAX: Duration = Duration::from_secs(2);

/// Least time before a query counts as lost.
const LOST_MIN: Duration = Duration::from_millis(1_500);

/// Smoothed round-trip time and its mean deviation.
#[derive(Debug, Clone, Copy)]
pub(super) struct RoundTrip {
    mean: Duration,
    deviation: Duration,
}

impl Default for RoundTrip {
    fn default() -> Self {
        Self {
            mean: Duration::from_millis(200),
            deviation: Duration::from_millis(75),
        }
    }
}

impl RoundTrip {
    pub(super) fn record(&mut self, sample: Duration) {
        self.deviation = (self.deviation * (SPAN - 1) + self.mean.abs_diff(sample)) / SPAN;
        self.mean = (self.mean * (SPAN - 1) + sample) / SPAN;
    }

    /// When to go on without a node.
    pub(super) fn overdue_after(&self) -> Duration {
        (self.mean + 3 * self.deviation).clamp(OVERDUE_MIN, OVERDUE_MAX)
    }

    /// When to stop listening for it.
    pub(super) fn lost_after(&self) -> Duration {
        (3 * self.overdue_after()).max(LOST_MIN)
    }
}
