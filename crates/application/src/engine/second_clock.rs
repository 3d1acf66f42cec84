//! The present time, as far as a second clock has confirmed it: that of a member, a relay or the system's time service.
//!
//! Expired messages are erased by this time and not by the wall clock alone. Otherwise, one hour with a clock that is a
//! year ahead would erase every message that expires in that year. After the last agreement with a member or a relay,
//! the time advances monotonically, so a later jump of the wall clock cannot move it forward.
//!
//! The other clocks also show when ours may be behind. `talks::resending` then sends requests again. And they give the
//! [`ClockVerdict`], on which `resending` and the mailbox's delivery mark depend.

use std::{collections::BTreeMap, sync::Mutex};

use kukuri_domain::{Now, UnixMs, limits::EVENT_FUTURE_MS_MAX};
use tokio::sync::Notify;

use crate::{engine::lock, ports::Clock};

/// What is known of this machine's clock as it is set now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClockVerdict {
    /// A second clock agrees with it.
    Confirmed,
    /// None agrees, and either another clock disagrees or the system says that it follows no time server.
    Doubted,
    /// Nothing speaks for or against it.
    Unknown,
}

#[derive(Debug, Default)]
pub(crate) struct SecondClock {
    /// The time that any other clock told last, and the milliseconds by which it was ahead of ours then.
    last_told: Mutex<Option<(Now, i64)>>,
    /// When a second clock last agreed with this machine's. The wall time is the earlier of the two.
    last: Mutex<Option<Now>>,
    caught_up: Notify,
    /// The last time that a clock far ahead of ours has told, unless another clock has confirmed ours.
    ahead: Mutex<Option<Now>>,
    fell_behind: Notify,
    /// The time that each mailbox relay told last, by its host, with our monotonic time at that moment.
    relays: Mutex<BTreeMap<String, Now>>,
}

impl SecondClock {
    /// Records that the clock of a member or a relay is `ahead_ms` ahead of `now`.
    pub(crate) fn record(&self, ahead_ms: i64, now: Now) {
        let theirs = UnixMs(now.unix.0.saturating_add_signed(ahead_ms));
        let is_confirmed = lock(&self.last).is_some_and(|last| agree(advance(last, now), now.unix));
        let told = Now {
            unix: theirs,
            ..now
        };
        *lock(&self.last_told) = Some((told, ahead_ms));
        if agree(theirs, now.unix) {
            let unix = theirs.min(now.unix);
            *lock(&self.last) = Some(Now { unix, ..now });
            *lock(&self.ahead) = None;
            if !is_confirmed {
                self.caught_up.notify_one();
            }
        } else if theirs > now.unix && !is_confirmed && lock(&self.ahead).replace(told).is_none() {
            self.fell_behind.notify_one();
        }
    }

    /// Judges our clock. The other clocks run on monotonically, so a correction of ours counts at once.
    pub(crate) fn judge(&self, clock: &dyn Clock) -> ClockVerdict {
        let now = clock.now();
        let is_synchronised = clock.is_synchronised();
        let last_told = *lock(&self.last_told);
        let mut others = [*lock(&self.last), last_told.map(|(told, _)| told)]
            .into_iter()
            .flatten();
        if is_synchronised == Some(true) || others.any(|it| agree(advance(it, now), now.unix)) {
            return ClockVerdict::Confirmed;
        }
        // Monotonic time stands still while the machine sleeps. So a difference counts only if it was told like that.
        let differs = last_told.is_some_and(|(told, then_ms)| {
            ahead_ms(advance(told, now), now).abs_diff(then_ms) <= EVENT_FUTURE_MS_MAX
        });
        if differs || is_synchronised == Some(false) {
            ClockVerdict::Doubted
        } else {
            ClockVerdict::Unknown
        }
    }

    /// The present time by another clock, if ours is far behind that one and no clock has confirmed ours.
    pub(crate) fn later_now(&self, clock: &dyn Clock) -> Option<UnixMs> {
        let now = clock.now();
        let theirs = advance((*lock(&self.ahead))?, now);
        (theirs.is_ahead_of(now.unix) && clock.is_synchronised() != Some(true)).then_some(theirs)
    }

    /// Waits until another clock first shows that ours may be behind. Cancel safe.
    pub(crate) async fn fell_behind(&self) {
        self.fell_behind.notified().await;
    }

    /// The latest time that has passed by both clocks. `None` if no second clock has agreed since the node started.
    pub(crate) fn agreed_now(&self, clock: &dyn Clock) -> Option<UnixMs> {
        let now = clock.now();
        if clock.is_synchronised() == Some(true) {
            return Some(now.unix);
        }
        lock(&self.last).map(|last| advance(last, now).min(now.unix))
    }

    /// Waits for the first agreement after a start, a sleep or a jump of the clock. Cancel safe.
    pub(crate) async fn caught_up(&self) {
        self.caught_up.notified().await;
    }

    /// Records the time that a mailbox relay has told, whether or not it agrees with ours.
    pub(crate) fn record_relay(&self, host: &str, unix: UnixMs, now: Now) {
        self.record(ahead_ms(unix, now), now);
        let mut relays = lock(&self.relays);
        relays.insert(host.to_owned(), Now { unix, ..now });
    }

    /// Records the date of a member's parcel if it agrees with our clock. Any other date proves nothing, because the
    /// parcel may be old.
    ///
    /// An old parcel also agrees with a clock that is behind, so none counts while the last told clock disagrees.
    pub(crate) fn record_parcel(&self, written_at: UnixMs, now: Now) {
        let last_told = *lock(&self.last_told);
        let is_disputed = last_told.is_some_and(|(told, then_ms)| {
            let theirs = advance(told, now);
            // After a sleep, any other clock seems to be behind. So that counts only if it was told like that.
            let is_as_told = ahead_ms(theirs, now).abs_diff(then_ms) <= EVENT_FUTURE_MS_MAX;
            !agree(theirs, now.unix) && (theirs > now.unix || is_as_told)
        });
        if !is_disputed && agree(written_at, now.unix) {
            self.record(ahead_ms(written_at, now), now);
        }
    }

    /// The host of each relay that has told its time, and the milliseconds by which its clock is ahead of ours.
    pub(crate) fn list_relay_clocks(&self, now: Now) -> Vec<(String, i64)> {
        let relays = lock(&self.relays);
        let clocks = relays.iter();
        Vec::from_iter(
            clocks.map(|(host, told)| (host.clone(), ahead_ms(advance(*told, now), now))),
        )
    }
}

/// Whether two clocks are close enough for their nodes to accept each other's events.
fn agree(one: UnixMs, other: UnixMs) -> bool {
    one.0.abs_diff(other.0) <= EVENT_FUTURE_MS_MAX
}

/// The wall time of `then`, plus the monotonic time since.
fn advance(then: Now, now: Now) -> UnixMs {
    let passed_ms = now.mono_ms.saturating_sub(then.mono_ms);
    UnixMs(then.unix.0.saturating_add(passed_ms))
}

fn ahead_ms(theirs: UnixMs, now: Now) -> i64 {
    theirs.0.wrapping_sub(now.unix.0).cast_signed()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::clock::ManualClock;

    const START: u64 = 1_800_000_000_000;
    const YEAR_MS: u64 = 365 * 24 * 60 * 60_000;

    #[test]
    fn a_jump_of_one_clock_does_not_move_the_agreed_time_forward() {
        let clock = ManualClock::new(UnixMs(START));
        let second = SecondClock::default();
        second.record(YEAR_MS.cast_signed(), clock.now());
        assert_eq!(second.agreed_now(&clock), None);

        second.record(-7, clock.now());
        clock.advance(10);
        clock.set(UnixMs(START + YEAR_MS));
        second.record(-YEAR_MS.cast_signed(), clock.now());
        assert_eq!(second.agreed_now(&clock), Some(UnixMs(START + 3)));

        clock.set(UnixMs(START - YEAR_MS));
        assert_eq!(second.agreed_now(&clock), Some(UnixMs(START - YEAR_MS)));
    }

    #[test]
    fn a_later_clock_counts_only_while_none_confirms_ours() {
        const HOUR_MS: i64 = 60 * 60_000;
        let clock = ManualClock::new(UnixMs(START));
        let second = SecondClock::default();
        second.record(-HOUR_MS, clock.now());
        assert_eq!(second.later_now(&clock), None);

        second.record(HOUR_MS, clock.now());
        clock.advance(10);
        let later = UnixMs(START + HOUR_MS.cast_unsigned() + 10);
        assert_eq!(second.later_now(&clock), Some(later));

        for ahead_ms in [0, HOUR_MS] {
            second.record(ahead_ms, clock.now());
            assert_eq!(second.later_now(&clock), None);
        }
    }

    #[test]
    fn a_corrected_clock_is_confirmed_and_a_sleep_raises_no_doubt() {
        let clock = ManualClock::new(UnixMs(START + YEAR_MS));
        let second = SecondClock::default();
        assert_eq!(second.judge(&clock), ClockVerdict::Unknown);
        second.record(-YEAR_MS.cast_signed(), clock.now());
        assert_eq!(second.judge(&clock), ClockVerdict::Doubted);
        clock.set(UnixMs(START));
        assert_eq!(second.judge(&clock), ClockVerdict::Confirmed);

        second.record(0, clock.now());
        for unix in [START + YEAR_MS, START - YEAR_MS] {
            clock.set(UnixMs(unix));
            assert_eq!(second.judge(&clock), ClockVerdict::Unknown);
        }
    }

    #[test]
    fn a_time_server_is_a_second_clock() {
        struct Synchronised;
        impl Clock for Synchronised {
            fn now(&self) -> Now {
                ManualClock::new(UnixMs(START)).now()
            }

            fn is_synchronised(&self) -> Option<bool> {
                Some(true)
            }
        }
        let second = SecondClock::default();
        second.record(YEAR_MS.cast_signed(), Synchronised.now());
        assert_eq!(second.agreed_now(&Synchronised), Some(UnixMs(START)));
        assert_eq!(second.later_now(&Synchronised), None);
    }

    #[test]
    fn a_parcel_confirms_no_clock_that_another_disputes() {
        for ahead_ms in [YEAR_MS.cast_signed(), -YEAR_MS.cast_signed()] {
            let clock = ManualClock::new(UnixMs(START));
            let second = SecondClock::default();
            second.record(ahead_ms, clock.now());
            second.record_parcel(UnixMs(START), clock.now());
            assert_eq!(second.judge(&clock), ClockVerdict::Doubted);
            assert_eq!(second.agreed_now(&clock), None);
        }
    }

    #[test]
    fn a_parcel_confirms_the_clock_after_a_start_and_after_a_sleep() {
        let clock = ManualClock::new(UnixMs(START));
        let second = SecondClock::default();
        for unix in [UnixMs(START), UnixMs(START + YEAR_MS)] {
            clock.set(unix);
            assert_eq!(second.judge(&clock), ClockVerdict::Unknown);
            second.record_parcel(unix, clock.now());
            assert_eq!(second.judge(&clock), ClockVerdict::Confirmed);
        }
    }
}
