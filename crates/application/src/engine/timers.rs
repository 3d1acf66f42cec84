//! The timers that a topic's session and discovery have started. The actor sleeps until the next one is due.
//!
//! A topic has few timers, so a map is enough.

use std::{collections::HashMap, sync::LazyLock, time::Duration};

use kukuri_protocol::{discovery, session};
use tokio::time::Instant;

/// A timer of at least this length is rounded up to a multiple of `TOGETHER_MS`.
const LONG_MS: u64 = 10_000;

/// Long timers of all topics fire together, at this interval. What a thousand topics send to one peer then fits into
/// few packets, and the node sleeps in between. The interval is short enough that the topics of one tick need no
/// further threads for their database reads.
const TOGETHER_MS: u64 = 200;

/// The instant from which those intervals are counted.
static BEGINNING: LazyLock<Instant> = LazyLock::new(Instant::now);

/// A timer of the session, of discovery, or of the actor itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Timer {
    Session(session::Timer),
    Discovery(discovery::Timer),
    /// When it fires, the actor drops the user's key-value writes that it has cached.
    OwnWrites,
}

#[derive(Debug, Default)]
pub(super) struct Timers {
    due: HashMap<Timer, Instant>,
}

impl Timers {
    /// Starts a timer, or replaces the one of the same name.
    pub(super) fn start(&mut self, timer: Timer, after_ms: u64) {
        let at = Instant::now() + Duration::from_millis(after_ms);
        let at = if after_ms < LONG_MS { at } else { together(at) };
        self.due.insert(timer, at);
    }

    /// Cancels the timers of discovery.
    pub(super) fn end_discovery(&mut self) {
        self.due
            .retain(|timer, _| !matches!(timer, Timer::Discovery(_)));
    }

    /// When the next one fires.
    pub(super) fn next(&self) -> Option<Instant> {
        self.due.values().min().copied()
    }

    /// Removes and returns those that are due.
    pub(super) fn take_due(&mut self) -> Vec<Timer> {
        let now = Instant::now();
        let due: Vec<Timer> = self
            .due
            .iter()
            .filter(|(_, at)| **at <= now)
            .map(|(timer, _)| *timer)
            .collect();
        for timer in &due {
            self.due.remove(timer);
        }
        due
    }
}

/// Rounds `at` up to the next moment at which long timers fire.
fn together(at: Instant) -> Instant {
    let passed_ms = at.saturating_duration_since(*BEGINNING).as_millis();
    let early_ms = u64::try_from(passed_ms).unwrap_or_default() % TOGETHER_MS;
    at + Duration::from_millis(TOGETHER_MS - early_ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LONG: Timer = Timer::Session(session::Timer::Summary);
    const SHORT: Timer = Timer::Session(session::Timer::Settled);

    #[tokio::test(start_paused = true)]
    async fn long_timers_of_all_topics_fire_together_and_short_ones_in_time() {
        let began = Instant::now();
        let after = |timer, after_ms| {
            let mut timers = Timers::default();
            timers.start(timer, after_ms);
            let next = timers.next().expect("it runs");
            next.duration_since(began).as_millis()
        };
        assert_eq!(after(SHORT, 3_001), 3_001);
        let times: Vec<u128> = (0..TOGETHER_MS)
            .map(|ms| after(LONG, 30_000 + ms))
            .collect();
        let different: std::collections::BTreeSet<&u128> = times.iter().collect();
        assert!(different.len() <= 2, "{different:?}");
        for (asked_ms, fires_ms) in (30_000..).zip(times) {
            let late_ms = fires_ms - asked_ms;
            assert!(
                (1..=u128::from(TOGETHER_MS)).contains(&late_ms),
                "{late_ms}"
            );
        }
    }
}
