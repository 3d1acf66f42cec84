//! The hard limits of a public topic, to which anybody can write.
//!
//! The quota alone does not bound such a topic: the horizon never enters the last ten minutes, and
//! removes no current entry or profile.

use kukuri_domain::limits::TOPIC_LIMIT_BYTES_LEAST;

/// The limit on what a topic accepts from other people. It is the store's quota, but at least
/// `least_bytes`. Without a quota there is no limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// The limit that applies if the quota is lower.
    pub least_bytes: u64,
    /// Whether the limit applies to current entries and profiles too.
    pub can_be_full: bool,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            least_bytes: TOPIC_LIMIT_BYTES_LEAST,
            can_be_full: true,
        }
    }
}

impl Limits {
    /// Returns whether the recent events take twice the limit. The topic then refuses all events of
    /// other people.
    pub fn is_flooded(self, ceiling: Option<u64>, recent_bytes: u64) -> bool {
        self.is_reached(ceiling, recent_bytes / 2)
    }

    /// Returns whether the current events have reached the limit. The topic then refuses other
    /// people's entries and profiles.
    pub fn is_full(self, ceiling: Option<u64>, current_bytes: u64) -> bool {
        self.can_be_full && self.is_reached(ceiling, current_bytes)
    }

    fn is_reached(self, ceiling: Option<u64>, bytes: u64) -> bool {
        ceiling.is_some_and(|ceiling| bytes >= ceiling.max(self.least_bytes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    #[test]
    fn the_limit_is_the_ceiling_but_at_least_64_mib() {
        let limits = Limits::default();
        for (ceiling, limit) in [(MIB, 64 * MIB), (100 * MIB, 100 * MIB)] {
            assert!(!limits.is_full(Some(ceiling), limit - 1));
            assert!(limits.is_full(Some(ceiling), limit));
            assert!(!limits.is_flooded(Some(ceiling), 2 * limit - 1));
            assert!(limits.is_flooded(Some(ceiling), 2 * limit));
        }
        assert!(!limits.is_full(None, u64::MAX) && !limits.is_flooded(None, u64::MAX));
        let never = Limits {
            can_be_full: false,
            ..limits
        };
        assert!(!never.is_full(Some(MIB), u64::MAX) && never.is_flooded(Some(MIB), u64::MAX));
    }
}
