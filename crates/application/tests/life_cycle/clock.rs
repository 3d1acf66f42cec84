//! The clock of one device, which may differ from the true time.
//!
//! Only a thief's clock is ever behind. So an invite that has ended by the true time has ended for all honest
//! devices, and members accept an open one, since their ten minutes of grace exceed the offsets.

use std::sync::{
    Arc,
    atomic::{AtomicI64, Ordering},
};

use kukuri_application::{ports::Clock, testing::clock::TokioClock};
use kukuri_domain::{Now, UnixMs};

/// The greatest offset that lasts, in minutes. A clock that is further ahead, or behind, is *wrong*.
pub const LASTING_MINUTES_MAX: u64 = 4;

pub struct DeviceClock {
    true_time: Arc<TokioClock>,
    ahead_minutes: AtomicI64,
}

impl DeviceClock {
    pub fn new(true_time: Arc<TokioClock>) -> Self {
        Self {
            true_time,
            ahead_minutes: AtomicI64::new(0),
        }
    }

    pub fn set_ahead_minutes(&self, minutes: i64) {
        self.ahead_minutes.store(minutes, Ordering::Relaxed);
    }

    pub fn ahead_minutes(&self) -> i64 {
        self.ahead_minutes.load(Ordering::Relaxed)
    }

    pub fn is_wrong(&self) -> bool {
        !(0..=LASTING_MINUTES_MAX.cast_signed()).contains(&self.ahead_minutes())
    }
}

impl Clock for DeviceClock {
    fn now(&self) -> Now {
        let now = self.true_time.now();
        let unix = UnixMs(
            now.unix
                .0
                .saturating_add_signed(self.ahead_minutes() * 60_000),
        );
        Now { unix, ..now }
    }
}
