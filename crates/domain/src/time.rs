//! Points in time as plain numbers.
//!
//! Owns the two clocks that rules need: wall time, which peers share and which may jump, and
//! monotonic time, which only measures. Must never read either.

use serde::{Deserialize, Serialize};

use crate::limits::EVENT_FUTURE_MS_MAX;

/// Milliseconds since the Unix epoch, UTC.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Default,
    Serialize,
    Deserialize,
    derive_more::Display,
)]
#[display("{_0} ms")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct UnixMs(pub u64);

impl UnixMs {
    /// Whether this time lies less than `span_ms` before `now`. A time that is
    /// [ahead](Self::is_ahead_of) does not count.
    pub fn is_within(self, span_ms: u64, now: Self) -> bool {
        !self.is_ahead_of(now) && now.0 < self.0.saturating_add(span_ms)
    }

    /// Whole seconds since the Unix epoch.
    pub fn secs(self) -> u64 {
        self.0 / 1_000
    }

    /// The millisecond within the second, 0 to 999.
    pub fn subsec_ms(self) -> u16 {
        (self.0 % 1_000) as u16
    }

    /// Whole minutes since the Unix epoch: the slot of the topic tracker.
    pub fn minute(self) -> u64 {
        self.0 / 60_000
    }

    /// Whole hours since the Unix epoch: the period of mDNS presence tags.
    pub fn hour(self) -> u64 {
        self.0 / 3_600_000
    }

    /// Whether this time lies further ahead of `now` than clocks may differ. Such a stored time is not to be
    /// trusted, and nothing is deleted for it: it may be today's clock that is behind.
    pub fn is_ahead_of(self, now: Self) -> bool {
        self.0 > now.0.saturating_add(EVENT_FUTURE_MS_MAX)
    }
}

/// What a rule is told about the present.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Now {
    /// Wall time, shared with peers as far as their clocks agree.
    pub unix: UnixMs,
    /// Monotonic milliseconds since some start; differences are durations.
    pub mono_ms: u64,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_within_a_span_unless_it_is_older_or_ahead() {
        let now = UnixMs(1_000);
        for (at, is_within) in [
            (900, false),
            (901, true),
            (now.0 + EVENT_FUTURE_MS_MAX, true),
            (now.0 + EVENT_FUTURE_MS_MAX + 1, false),
            (u64::MAX, false),
        ] {
            assert_eq!(UnixMs(at).is_within(100, now), is_within, "{at}");
        }
    }
}
