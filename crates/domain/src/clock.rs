//! Whether this machine's clock is right, as far as others can tell.
//!
//! Owns what follows from the clocks of members, and from what the system says about its own. Must
//! never take one voice for the truth: a member says what it likes, and its clock may be the wrong
//! one.

use serde::{Deserialize, Serialize};

use crate::{limits::EVENT_FUTURE_MS_MAX, time::UnixMs};

/// Clocks that are nearer to each other than this agree, in milliseconds: what a greeting takes on
/// its way, and the error of ordinary machines.
pub const CLOCKS_AGREE_MS: u64 = 5_000;

/// Whose clock is probably wrong.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Suspect {
    /// Ours: more members agree with each other than with us.
    Ours,
    /// That of the members who differ: more agree with us, or our system keeps its clock right.
    Theirs,
    /// One of both.
    Unclear,
}

/// What two clocks that differ do to what is said.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum ClockEffect {
    /// Their nodes refuse our events until the time of these has come.
    Refused,
    /// Our node refuses their events until the time of these has come.
    Unseen,
    /// Their events and ours stand in a wrong order.
    Misplaced,
}

/// Members whose clocks differ from ours, and agree with each other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ClockDispute {
    /// How many they are.
    pub members: u32,
    /// By how many milliseconds our clock is ahead of theirs; less than 0 if it is behind.
    pub ahead_ms: i64,
    /// Whose clock is probably wrong.
    pub suspect: Suspect,
    /// What follows.
    pub effect: ClockEffect,
}

/// What is known about this machine's clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ClockView {
    /// Members that have told their time.
    pub members: u32,
    /// The most of them that agree on another time than ours; `None` if there are none.
    pub dispute: Option<ClockDispute>,
    /// Whether the system says that its clock follows a time server; `None` if it does not say.
    pub is_synchronised: Option<bool>,
}

impl ClockView {
    /// Judges by how far the clocks of members are ahead of ours, in milliseconds.
    pub fn of(mut ahead_of_us_ms: Vec<i64>, is_synchronised: Option<bool>) -> Self {
        let all = ahead_of_us_ms.len();
        ahead_of_us_ms.retain(|ahead_ms| ahead_ms.unsigned_abs() > CLOCKS_AGREE_MS);
        ahead_of_us_ms.sort_unstable();
        let agreeing = all - ahead_of_us_ms.len();
        Self {
            members: count(all),
            dispute: largest_group(&ahead_of_us_ms)
                .map(|group| dispute(group, agreeing, is_synchronised)),
            is_synchronised,
        }
    }

    /// The present by the clocks of members, if ours may be the wrong one and is so far from theirs
    /// that one side refuses what the other writes; otherwise ours.
    pub fn present(&self, now: UnixMs) -> UnixMs {
        let counts = |dispute: &ClockDispute| {
            dispute.suspect != Suspect::Theirs && dispute.effect != ClockEffect::Misplaced
        };
        let ahead_ms = self.dispute.filter(counts).map_or(0, |d| d.ahead_ms);
        UnixMs(now.0.saturating_add_signed(ahead_ms.saturating_neg()))
    }
}

fn dispute(group: &[i64], agreeing: usize, is_synchronised: Option<bool>) -> ClockDispute {
    let ahead_ms = group[group.len() / 2].saturating_neg();
    // We are one of those who agree with us.
    let suspect = match group.len().cmp(&(agreeing + 1)) {
        std::cmp::Ordering::Greater => Suspect::Ours,
        std::cmp::Ordering::Less => Suspect::Theirs,
        std::cmp::Ordering::Equal if is_synchronised == Some(true) => Suspect::Theirs,
        std::cmp::Ordering::Equal => Suspect::Unclear,
    };
    let effect = if ahead_ms.unsigned_abs() <= EVENT_FUTURE_MS_MAX {
        ClockEffect::Misplaced
    } else if ahead_ms > 0 {
        ClockEffect::Refused
    } else {
        ClockEffect::Unseen
    };
    ClockDispute {
        members: count(group.len()),
        ahead_ms,
        suspect,
        effect,
    }
}

/// The most of these that agree with one of them. They are in order.
fn largest_group(sorted: &[i64]) -> Option<&[i64]> {
    let groups = sorted.iter().enumerate().map(|(first, start)| {
        let (_, rest) = sorted.split_at(first);
        let group = rest.partition_point(|other| other.abs_diff(*start) <= CLOCKS_AGREE_MS);
        &rest[..group]
    });
    // Of equal ones the first.
    groups.rev().max_by_key(|group| group.len())
}

fn count(members: usize) -> u32 {
    u32::try_from(members).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use rstest::rstest;

    use super::{ClockEffect::*, Suspect::*, *};

    const MIN: i64 = 60_000;

    #[rstest]
    #[case::three_against_us(&[-58 * MIN, -58 * MIN - 300, -58 * MIN + 90], None,
        Some((3, 58 * MIN, Ours, Refused)))]
    #[case::we_are_behind(&[30 * MIN, 30 * MIN], Some(true), Some((2, -30 * MIN, Ours, Unseen)))]
    #[case::one_of_two_is_off(&[120, -90 * MIN], None, Some((1, 90 * MIN, Theirs, Refused)))]
    #[case::one_against_one(&[-11 * MIN], None, Some((1, 11 * MIN, Unclear, Refused)))]
    #[case::the_system_knows(&[-11 * MIN], Some(true), Some((1, 11 * MIN, Theirs, Refused)))]
    #[case::not_synchronised_is_not_wrong(&[-11 * MIN], Some(false),
        Some((1, 11 * MIN, Unclear, Refused)))]
    #[case::a_little(&[-9 * MIN, -9 * MIN], None, Some((2, 9 * MIN, Ours, Misplaced)))]
    #[case::each_says_something_else(&[-60 * MIN, 60 * MIN, 600 * MIN], None,
        Some((1, 60 * MIN, Unclear, Refused)))]
    #[case::all_agree(&[0, 4_999, -4_999], None, None)]
    #[case::nobody(&[], None, None)]
    #[case::nonsense(&[i64::MIN, i64::MIN], None, Some((2, i64::MAX, Ours, Refused)))]
    fn the_majority_is_believed(
        #[case] ahead_of_us_ms: &[i64],
        #[case] is_synchronised: Option<bool>,
        #[case] expected: Option<(u32, i64, Suspect, ClockEffect)>,
    ) {
        let view = ClockView::of(ahead_of_us_ms.to_vec(), is_synchronised);
        assert_eq!(view.members as usize, ahead_of_us_ms.len());
        let found = view.dispute;
        let found = found.map(|d| (d.members, d.ahead_ms, d.suspect, d.effect));
        assert_eq!(found, expected);
    }

    #[test]
    fn only_a_clock_that_may_be_wrong_is_put_right() {
        let now = UnixMs(1_800_000_000_000);
        let ahead = |ahead_of_us_ms: &[i64], is_synchronised| {
            let present = ClockView::of(ahead_of_us_ms.to_vec(), is_synchronised).present(now);
            present.0 as i64 - now.0 as i64
        };
        assert_eq!(ahead(&[-60 * MIN], None), -60 * MIN);
        assert_eq!(ahead(&[60 * MIN], None), 60 * MIN);
        assert_eq!(ahead(&[-60 * MIN], Some(true)), 0);
        assert_eq!(ahead(&[-60 * MIN, 0], None), 0);
        assert_eq!(ahead(&[-9 * MIN, -9 * MIN], None), 0);
        assert_eq!(ahead(&[i64::MIN], None), -(now.0 as i64));
    }
}
