//! The meters that the parts of a node keep for a monitoring system.
//!
//! Owns how durations are aggregated. A node has each meter once, however many topics it has. A
//! meter must never read a clock, run a task, or grow with what it counts.

use std::{
    sync::{Mutex, PoisonError},
    time::Duration,
};

/// The upper bound of the first bucket: a commit that does not wait for the disk.
const FIRST_BOUND: Duration = Duration::from_micros(250);

/// Each bound is twice the one before. The last is 16 s, beyond the usual time limits.
const BOUNDS: usize = 17;

/// Adds up how long an operation takes.
#[derive(Debug, Default)]
pub struct TimeMeter(Mutex<Times>);

impl TimeMeter {
    /// Counts one operation.
    pub fn record(&self, took: Duration) {
        let bucket = Times::bounds().take_while(|bound| *bound < took).count();
        let mut times = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        times.counts[bucket] += 1;
        times.sum = times.sum.saturating_add(took);
    }

    /// The sums so far.
    pub fn read(&self) -> Times {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// How long operations took, as a histogram.
#[derive(Debug, Clone, Copy, Default)]
pub struct Times {
    /// The operations in each bucket. The last bucket has those beyond every bound.
    pub counts: [u64; BOUNDS + 1],
    /// The total time of all operations.
    pub sum: Duration,
}

impl Times {
    /// The longest time that belongs to each bucket.
    pub fn bounds() -> impl Iterator<Item = Duration> {
        (0..BOUNDS).map(|step| FIRST_BOUND * (1 << step))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_falls_into_the_first_bucket_that_holds_it() {
        let meter = TimeMeter::default();
        for micros in [0, 250, 251, 16_384_000, 16_384_001] {
            meter.record(Duration::from_micros(micros));
        }
        let Times { counts, sum } = meter.read();
        assert_eq!(counts[..3], [2, 1, 0]);
        assert_eq!(counts[BOUNDS - 2..], [0, 1, 1]);
        assert_eq!(sum, Duration::from_micros(32_768_502));
    }
}
