//! The pause after a failure, and the dials that may cut it short.

use std::collections::VecDeque;

/// The first pause, in milliseconds. It doubles up to the maximum.
const PAUSE_MS: u64 = 15_000;
const PAUSE_MS_MAX: u64 = 60 * 60_000;

/// The most early dials in an hour. They are limited because each connection reads everything
/// again.
const EARLY_PER_HOUR_MAX: usize = 6;
const HOUR_MS: u64 = 60 * 60_000;

/// The pause that follows one of this length, or the first one after 0.
pub(super) fn next_pause_ms(last_ms: u64) -> u64 {
    (2 * last_ms).clamp(PAUSE_MS, PAUSE_MS_MAX)
}

/// A pause that doubles with each failure.
#[derive(Debug, Default)]
pub(super) struct Backoff {
    pause_ms: u64,
    ends_at_ms: u64,
}

impl Backoff {
    pub(super) fn fail(&mut self, now_ms: u64) {
        self.pause_ms = next_pause_ms(self.pause_ms);
        self.ends_at_ms = now_ms + self.pause_ms;
    }

    pub(super) fn ends_at_ms(&self) -> u64 {
        self.ends_at_ms
    }

    /// Whether the next failure would double the pause.
    pub(super) fn has_failed(&self) -> bool {
        self.pause_ms > 0
    }

    /// Ends this pause. The next one is still twice as long.
    pub(super) fn cut_short(&mut self) {
        self.ends_at_ms = 0;
    }
}

/// The times of the last hour's early dials.
#[derive(Debug, Default)]
pub(super) struct EarlyDials(VecDeque<u64>);

impl EarlyDials {
    /// Records an early dial and returns `true`, unless the hour's limit is reached.
    pub(super) fn take(&mut self, now_ms: u64) -> bool {
        self.0.retain(|at_ms| now_ms < at_ms + HOUR_MS);
        let is_free = self.0.len() < EARLY_PER_HOUR_MAX;
        if is_free {
            self.0.push_back(now_ms);
        }
        is_free
    }
}
