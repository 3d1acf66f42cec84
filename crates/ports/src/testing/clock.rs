//! Clocks that a test controls.
//!
//! [`ManualClock`] stands still until the test moves it. [`TokioClock`] follows tokio's clock, and
//! so pauses with it. Must never read the machine's wall clock, or a test would depend on the time
//! of day.

use std::sync::{
    Arc, Mutex, MutexGuard,
    atomic::{AtomicI64, Ordering},
};

use kukuri_domain::{Now, UnixMs};
use tokio::time::Instant;

use crate::Clock;

/// A clock that stands still until it is set or advanced.
#[derive(Debug, Default)]
pub struct ManualClock {
    now: Mutex<Now>,
}

impl ManualClock {
    /// A clock that shows `unix`; its monotonic time begins at zero.
    pub fn new(unix: UnixMs) -> Self {
        Self {
            now: Mutex::new(Now { unix, mono_ms: 0 }),
        }
    }

    /// Turns the wall clock, in either direction, as a user or NTP does. Monotonic time goes on.
    pub fn set(&self, unix: UnixMs) {
        self.hands().unix = unix;
    }

    /// Lets time pass on both clocks.
    pub fn advance(&self, by_ms: u64) {
        let mut now = self.hands();
        now.unix = UnixMs(now.unix.0 + by_ms);
        now.mono_ms += by_ms;
    }

    fn hands(&self) -> MutexGuard<'_, Now> {
        self.now.lock().expect("no holder of the lock panics")
    }
}

impl Clock for ManualClock {
    fn now(&self) -> Now {
        *self.hands()
    }
}

/// Tokio's clock, read as wall time from a given moment on. Pausing tokio's time pauses both the
/// wall and the monotonic time.
#[derive(Debug, Clone)]
pub struct TokioClock {
    base: UnixMs,
    start: Instant,
    /// How far the wall time is ahead, for all clones.
    ahead_ms: Arc<AtomicI64>,
}

impl TokioClock {
    /// A clock that shows `base` now.
    pub fn new(base: UnixMs) -> Self {
        Self {
            base,
            start: Instant::now(),
            ahead_ms: Arc::default(),
        }
    }

    /// Sets how far the wall clock is ahead. Monotonic time is not affected.
    pub fn set_ahead_ms(&self, ahead_ms: i64) {
        self.ahead_ms.store(ahead_ms, Ordering::Relaxed);
    }
}

impl Clock for TokioClock {
    fn now(&self) -> Now {
        let mono_ms = u64::try_from(self.start.elapsed().as_millis())
            .expect("no program runs for 500 million years");
        let ahead_ms = self.ahead_ms.load(Ordering::Relaxed);
        Now {
            unix: UnixMs(
                self.base
                    .0
                    .saturating_add(mono_ms)
                    .saturating_add_signed(ahead_ms),
            ),
            mono_ms,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn the_manual_clock_does_as_told() {
        let clock = ManualClock::new(UnixMs(1_000));
        clock.advance(5);
        assert_eq!(
            clock.now(),
            Now {
                unix: UnixMs(1_005),
                mono_ms: 5
            }
        );
        clock.set(UnixMs(10));
        assert_eq!(
            clock.now(),
            Now {
                unix: UnixMs(10),
                mono_ms: 5
            }
        );
    }

    #[tokio::test(start_paused = true)]
    async fn the_tokio_clock_follows_a_paused_runtime() {
        let clock = TokioClock::new(UnixMs(1_000));
        assert_eq!(
            clock.now(),
            Now {
                unix: UnixMs(1_000),
                mono_ms: 0
            }
        );
        tokio::time::sleep(Duration::from_secs(2)).await;
        let later = clock.now();
        assert_eq!(later.unix.0 - 1_000, later.mono_ms);
        assert!((2_000..2_010).contains(&later.mono_ms), "{later:?}");
    }
}
