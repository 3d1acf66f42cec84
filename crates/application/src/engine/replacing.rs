//! Chooses the time of those events of the user of which only the latest counts: their profile, a profile photo or a
//! topic's photo, and the labels and the page with which they moderate a public topic.
//!
//! The difficulty is a previous event that a wrong clock has dated in the future (`early` in the code). Members refuse
//! it now, but accept it when its time has come, and then it would win. So its replacement is written twice: once with
//! the present time, to take effect now, and once just after the future-dated event, to win later too.
//!
//! A future-dated event must never be deleted, because it may be today's clock that is wrong. It may be *repeated* with
//! the present time, but only once: a second copy would overrule what somebody else has decided since the first.

use kukuri_domain::{EventOrder, UnixMs, event::Draft};

use super::{PostError, Posted, TopicHandle};
use crate::ports::{RecordKey, StoreError};

/// The key of the record which says that a future-dated event has been repeated with the present time.
fn repeated_record(event: EventOrder) -> RecordKey<()> {
    let name = format!("repeated/{}", event.id);
    RecordKey::new(name.into(), |()| vec![1], |_| Some(()))
}

impl TopicHandle {
    /// Publishes an event that replaces those with the times `replaced`, and returns the last event that it publishes.
    ///
    /// The event is dated at `earliest` or just after the replaced events, whichever is later, leaving out those that
    /// are dated in the future. If there is such an event, a second one is published that is dated after them all.
    pub(super) async fn publish_replacing(
        &self,
        earliest: UnixMs,
        replaced: &[UnixMs],
        draft: impl Fn(UnixMs) -> Draft,
    ) -> Result<Posted, PostError> {
        let at = self.present_after(earliest, replaced);
        let posted = self.publish(draft(at)).await?;
        match replaced.iter().max().filter(|last| **last >= at) {
            Some(last) => self.publish(draft(UnixMs(last.0.saturating_add(1)))).await,
            None => Ok(posted),
        }
    }

    /// Publishes `copy`, which repeats the event `early` with the present time, unless that was done before.
    pub(crate) async fn repeat_once(
        &self,
        early: EventOrder,
        copy: Draft,
    ) -> Result<(), PostError> {
        let repeated = self.ports.book.record(repeated_record(early)).await?;
        if repeated.is_none() {
            self.publish(copy).await?;
            self.record_repeated(early).await?;
        }
        Ok(())
    }

    /// Records that a future-dated event needs no further copy. Does nothing for any other event.
    pub(super) async fn record_repeated(&self, event: EventOrder) -> Result<(), StoreError> {
        if !event.at().is_ahead_of(self.ports.clock.now().unix) {
            return Ok(());
        }
        let key = repeated_record(event);
        self.ports.book.set_record(key, Some(&())).await
    }

    /// The time for an event that replaces those with these `times`: no earlier than `earliest`, and later than each of
    /// the times that is not in the future.
    pub(crate) fn present_after(&self, earliest: UnixMs, times: &[UnixMs]) -> UnixMs {
        let now = self.ports.clock.now().unix;
        let trusted = times.iter().filter(|at| !at.is_ahead_of(now));
        let at = trusted.fold(earliest, |at, earlier| at.max(UnixMs(earlier.0 + 1)));
        if times.iter().any(|at| at.is_ahead_of(now)) {
            // The future-dated event has replaced the user's last correctly dated one, so `times` may lack that one.
            // `next_own_time` is later than it.
            at.max(self.next_own_time())
        } else {
            at
        }
    }
}
