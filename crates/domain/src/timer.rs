//! The timer of a private topic: how long its new messages last.
//!
//! Only the writer of a message reads it, and signs the end into the message. Must never decide whether a stored
//! event has ended: members would then hold different sets, and one of them could erase the past.

use crate::{entry::Entry, time::UnixMs};

/// The key of the entry that holds a topic's timer, in decimal seconds.
pub const TIMER_KEY: &str = ".kukuri/timer";

const DAY_SECS: u64 = 24 * 60 * 60;

/// The lifetime of a message: whole seconds, from a day to four weeks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Timer {
    secs: u64,
}

impl Timer {
    /// The shortest timer. With less, few messages would arrive in time.
    pub const DAY: Self = Self { secs: DAY_SECS };
    /// The timer that is offered first.
    pub const WEEK: Self = Self { secs: 7 * DAY_SECS };
    /// The longest timer.
    pub const FOUR_WEEKS: Self = Self {
        secs: 28 * DAY_SECS,
    };

    /// Returns `None` for a duration that is out of range or not in whole seconds.
    pub fn from_ms(ms: u64) -> Option<Self> {
        let is_in_range = (Self::DAY.ms()..=Self::FOUR_WEEKS.ms()).contains(&ms);
        (is_in_range && ms.is_multiple_of(1_000)).then_some(Self { secs: ms / 1_000 })
    }

    /// Reads a write to [`TIMER_KEY`]. A deletion and any other value mean off. So does a write that expires: it
    /// would switch the timer off later, and nobody would be told.
    pub fn from_entry(entry: &Entry<'_>) -> Option<Self> {
        let value = entry
            .value
            .as_ref()
            .filter(|_| entry.expires_at.is_none())?;
        Self::parse(value.as_bytes())
    }

    fn parse(value: &[u8]) -> Option<Self> {
        let secs: u64 = str::from_utf8(value).ok()?.parse().ok()?;
        Self::from_ms(secs.checked_mul(1_000)?).filter(|timer| timer.to_value().as_bytes() == value)
    }

    /// The value of its entry.
    pub fn to_value(self) -> String {
        self.secs.to_string()
    }

    /// Its duration in milliseconds.
    pub const fn ms(self) -> u64 {
        self.secs * 1_000
    }

    /// The end of a message that is written at this time.
    pub fn end_after(self, written_at: UnixMs) -> UnixMs {
        UnixMs((written_at.secs() * 1_000).saturating_add(self.ms()))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn only_plain_seconds_from_a_day_to_four_weeks_are_a_timer() {
        assert_eq!(Timer::parse(b"86400"), Some(Timer::DAY));
        assert_eq!(Timer::parse(b"2419200"), Some(Timer::FOUR_WEEKS));
        let huge = u64::MAX.to_string();
        for off in [
            "", "0", "86399", "2419201", "+86400", "086400", "86400\n", "1w", &huge,
        ] {
            assert_eq!(Timer::parse(off.as_bytes()), None, "{off:?}");
        }
    }

    proptest! {
        #[test]
        fn parser_of_timers_accepts_only_the_range(number in 0..5_000_000_u64, rest: Vec<u8>) {
            let value = number.to_string().into_bytes();
            prop_assert_eq!(Timer::parse(&value).is_some(), (86_400..=2_419_200).contains(&number));
            let is_number = rest.iter().all(u8::is_ascii_digit);
            prop_assert!(is_number || Timer::parse(&[value, rest].concat()).is_none());
        }
    }
}
