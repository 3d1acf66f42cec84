//! Tracks whether this device may have missed messages in a topic's mailbox, and which warnings the user has dismissed.
//!
//! The mailbox keeps messages at Nostr relays for members who are offline, but they are sure to stay there for only
//! three weeks. A device that has neither read the mailbox nor synced with a member for longer may have missed some,
//! and that period is its *gap*. A second warning counts the user's own messages that are *left out*: a member has not
//! confirmed receiving them, but they are too old for the mailbox or do not fit into it.

use std::collections::BTreeMap;

use kukuri_domain::{TopicId, UnixMs, limits::PARCEL_LIFE_MS_LEAST};
use kukuri_protocol::{json::record_key, safeguard::Safeguard};
use serde::{Deserialize, Serialize};

use crate::{
    engine::Engine,
    ports::{RecordKey, StoreError, TopicBook},
    views::MailboxGap,
};

/// A damaged record may be dropped, because it is only shown to the user.
const WARNINGS: RecordKey<BTreeMap<TopicId, Warnings>> =
    record_key("mailbox/warnings").expendable();

/// The precision of `current_at`, in milliseconds. A finer one would cost a database write at each sync.
const STEP_MS: u64 = 60 * 60_000;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Warnings {
    /// When this device was last up to date in the topic, by reading its mailbox or by syncing with a member.
    current_at: Option<UnixMs>,
    /// An earlier period from which messages may be missing.
    gap: Option<MailboxGap>,
    /// The user has dismissed the warning about left-out messages that were written up to this time.
    dismissed_until: UnixMs,
}

impl Warnings {
    /// Loads a topic's warnings. If the topic runs, its last sync with a member is taken into account.
    pub(super) async fn load(
        book: &dyn TopicBook,
        engine: Option<&Engine>,
        topic: TopicId,
    ) -> Result<Self, StoreError> {
        let mut this = book
            .record(WARNINGS)
            .await?
            .unwrap_or_default()
            .remove(&topic)
            .unwrap_or_default();
        if let Some(engine) = engine {
            this.record_sync(last_in_sync(engine, topic).await);
        }
        Ok(this)
    }

    /// Updates a topic's stored warnings with its last sync and with `change`. Returns whether the gap has changed.
    pub(super) async fn update(
        book: &dyn TopicBook,
        engine: &Engine,
        topic: TopicId,
        change: impl FnOnce(&mut Self),
    ) -> Result<bool, StoreError> {
        let synced_at = last_in_sync(engine, topic).await;
        let update = |all: &mut BTreeMap<TopicId, Self>| {
            let this = all.entry(topic).or_default();
            let before = this.gap;
            this.record_sync(synced_at);
            change(this);
            this.gap != before
        };
        book.update_record(WARNINGS, update).await
    }

    /// Forgets a topic that has no mailbox any more.
    pub(super) async fn forget(book: &dyn TopicBook, topic: TopicId) -> Result<(), StoreError> {
        book.update_record(WARNINGS, |all| all.remove(&topic))
            .await
            .map(drop)
    }

    /// Returns the period from which messages may be missing, even if the mailbox is read now.
    ///
    /// It runs from when this device was last up to date until three weeks ago, and is merged with an earlier gap.
    pub(super) fn gap(&self, now: UnixMs) -> Option<MailboxGap> {
        let to = UnixMs(now.0.saturating_sub(PARCEL_LIFE_MS_LEAST));
        // The safeguard is always on, except in simulations.
        let from = self
            .current_at
            .filter(|at| *at < to && Safeguard::TellOfGaps.is_on());
        let new = from.map(|from| MailboxGap {
            from: self.gap.map_or(from, |earlier| earlier.from),
            to,
        });
        new.or(self.gap)
    }

    /// Counts the left-out messages, given by their times, whose warning the user has not dismissed.
    pub(super) fn count_left_out(&self, written_at: &[UnixMs]) -> usize {
        written_at
            .iter()
            .filter(|at| **at > self.dismissed_until)
            .count()
    }

    /// Sets `current_at` for a mailbox that was never read, so that a gap is counted from its first use.
    pub(super) fn begin(&mut self, now: UnixMs) {
        self.current_at.get_or_insert(now);
    }

    /// Records that the mailbox was read. A gap up to now is stored first, because reading does not close it.
    pub(super) fn record_read(&mut self, now: UnixMs) {
        self.gap = self.gap(now);
        // A stored time in the future came from a wrong clock, so drop it.
        self.current_at.take_if(|at| *at > now);
        self.advance(now);
    }

    /// Clears the gap, and hides the warning for the left-out messages that were written at the given times.
    pub(super) fn dismiss(&mut self, left_out: &[UnixMs], now: UnixMs) {
        self.gap = None;
        self.current_at = Some(now);
        self.dismissed_until = left_out
            .iter()
            .copied()
            .fold(self.dismissed_until, UnixMs::max);
    }

    /// Records a sync with a member. That closes a gap which ended before it, since the sync brings what was missed.
    fn record_sync(&mut self, at: Option<UnixMs>) {
        if let Some(at) = at {
            self.gap.take_if(|gap| gap.to < at);
            self.advance(at);
        }
    }

    /// Moves `current_at` forward to `at`, if that is at least `STEP_MS` later.
    fn advance(&mut self, at: UnixMs) {
        if self
            .current_at
            .is_none_or(|known| known.0.saturating_add(STEP_MS) <= at.0)
        {
            self.current_at = Some(at);
        }
    }
}

async fn last_in_sync(engine: &Engine, topic: TopicId) -> Option<UnixMs> {
    engine.topic(&topic)?.last_in_sync().await
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(number: u64) -> UnixMs {
        UnixMs(1_800_000_000_000 + number * 24 * 60 * 60_000)
    }

    fn gap(from: u64, to: u64) -> Option<MailboxGap> {
        Some(MailboxGap {
            from: day(from),
            to: day(to),
        })
    }

    #[test]
    fn a_gap_stays_through_later_reads_and_ends_with_a_later_sync() {
        let mut warnings = Warnings::default();
        warnings.record_read(day(0));
        assert_eq!(warnings.gap(day(21)), None);
        warnings.record_read(day(35));
        warnings.record_read(day(36));
        assert_eq!(warnings.gap(day(36)), gap(0, 14));
        assert_eq!(warnings.gap(day(60)), gap(0, 39));
        warnings.record_sync(Some(day(0)));
        assert_eq!(warnings.gap(day(36)), gap(0, 14));
        warnings.record_sync(Some(day(37)));
        assert_eq!(warnings.gap(day(58)), None);
    }

    #[test]
    fn a_clock_that_was_ahead_hides_no_later_gap() {
        let mut warnings = Warnings::default();
        warnings.record_sync(Some(day(400)));
        warnings.record_read(day(1));
        assert_eq!(warnings.gap(day(30)), gap(1, 9));
    }
}
