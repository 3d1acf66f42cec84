//! Explains why a write lost.
//!
//! The order of [`EntryView::rank`] has already decided which write wins. This module must never
//! decide that, and only describes the comparison.

use kukuri_application::views::EntryView;
use serde::Serialize;

/// The part of the rank by which a write lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "lost_by", rename_all = "snake_case")]
pub enum LostBy {
    /// It was written earlier.
    Clock {
        /// By how much.
        older_ms: u64,
    },
    /// It was written in the same millisecond, and its counter is less.
    Counter,
    /// Both have the same clock, and its author's key is less.
    Author,
    /// Both have the same clock and author, and its id is less.
    Revision,
}

impl LostBy {
    /// Compares the winning write of a key with one that lost.
    pub fn of(won: &EntryView, lost: &EntryView) -> Self {
        let older_ms = won.clock.ms.saturating_sub(lost.clock.ms);
        if older_ms > 0 {
            LostBy::Clock { older_ms }
        } else if won.clock.counter != lost.clock.counter {
            LostBy::Counter
        } else if won.author.pubkey != lost.author.pubkey {
            LostBy::Author
        } else {
            LostBy::Revision
        }
    }
}
