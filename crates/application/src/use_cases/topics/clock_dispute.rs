//! Remembers that a sync failed because of a wrong clock, so that `status` can say so without a node.
//!
//! Only a comparison with the members' clocks shows that a clock is wrong, and a node that runs for one command forgets
//! the result. The record must never be shown once the clock may have been corrected.

use kukuri_domain::{ClockView, UnixMs};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    catalogue::causes::Cause,
    ports::RecordKey,
    use_cases::context::{Running, Stored},
    views::{NamedTopic, SyncView},
};

/// A damaged record is ignored. `status` then only lacks a warning until the next sync.
const DISPUTE: RecordKey<Dispute> = record_key("sync/clock-dispute").expendable();

/// The record is shown for at most this long, because the wrong clock may be a member's, and be corrected meanwhile.
const SHOWN_MS_MAX: u64 = 60 * 60_000;

/// A disagreement between this machine's clock and the members' clocks.
#[derive(Serialize, Deserialize)]
struct Dispute {
    /// When the sync failed, by this machine's clock.
    at: UnixMs,
    clock: ClockView,
}

impl Dispute {
    /// Whether the record still applies.
    ///
    /// Correcting this machine's clock makes it jump by the whole difference to the members' clocks, forwards or
    /// backwards. So the record no longer applies if the time has gone back, or has advanced by half that difference.
    fn holds_at(&self, now: UnixMs) -> bool {
        let difference_ms = self
            .clock
            .dispute
            .map_or(0, |it| it.ahead_ms.unsigned_abs());
        let age_ms = now.0.checked_sub(self.at.0);
        age_ms.is_some_and(|age_ms| age_ms < SHOWN_MS_MAX.min(difference_ms / 2))
    }
}

impl Running {
    /// Records the dispute if a wrong clock has kept the members from answering a sync. Deletes the record once a
    /// member has answered.
    pub(super) async fn record_clock_dispute(&self, synced: &[SyncView]) -> Result<(), Failure> {
        let book = &self.stored.book;
        let is_of_clock = |view: &&SyncView| {
            matches!(
                view.cause,
                Some(
                    Cause::ClockAhead
                        | Cause::ClockBehind
                        | Cause::ClocksDiffer
                        | Cause::ClockOfMember
                )
            )
        };
        if let Some(view) = synced.iter().find(is_of_clock) {
            let topic = NamedTopic {
                name: view.topic.clone(),
                id: view.topic_id,
            };
            let topic = self.resolve_handle(&(&topic).into()).await?;
            let dispute = Dispute {
                at: self.stored.now(),
                clock: topic.view().await?.clock,
            };
            book.set_record(DISPUTE, Some(&dispute)).await?;
        } else if synced.iter().any(|view| view.met) && book.record(DISPUTE).await?.is_some() {
            book.set_record(DISPUTE, None).await?;
        }
        Ok(())
    }
}

impl Stored {
    /// What the members said about this machine's clock at the last sync, if that failed and the clock was not set
    /// since.
    pub(super) async fn load_clock_dispute(&self) -> Result<Option<ClockView>, Failure> {
        let dispute = self.book.record(DISPUTE).await?;
        let dispute = dispute.filter(|it| it.holds_at(self.now()));
        Ok(dispute.map(|it| it.clock))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE_MS: i64 = 60_000;
    const DAY_MS: i64 = 24 * 60 * MINUTE_MS;

    #[test]
    fn a_dispute_ends_after_an_hour_or_when_the_clock_is_set() {
        let at = UnixMs(1_800_000_000_000);
        for (theirs_ahead_ms, passed_ms, holds) in [
            (3 * DAY_MS, 59 * MINUTE_MS, true),
            (3 * DAY_MS, 60 * MINUTE_MS, false),
            (-3 * DAY_MS, -3 * DAY_MS, false),
            (30 * MINUTE_MS, MINUTE_MS, true),
            (30 * MINUTE_MS, 30 * MINUTE_MS, false),
        ] {
            let clock = ClockView::of(vec![theirs_ahead_ms], None);
            let now = UnixMs(at.0.saturating_add_signed(passed_ms));
            let found = Dispute { at, clock }.holds_at(now);
            assert_eq!(found, holds, "{theirs_ahead_ms} and {passed_ms}");
        }
    }
}
