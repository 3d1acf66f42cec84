//! Dates the own events of which only the latest counts: profiles, pages, labels and photos.
//!
//! Others take no event that is dated ahead, and take it when its time has come. So what replaces one is
//! written twice. Must never delete one: today's clock may be behind. Must never repeat one twice: the second
//! copy would overrule what somebody else has decided since the first.

use kukuri_domain::{EventOrder, UnixMs, event::Draft};

use super::{PostError, Posted, TopicHandle};
use crate::ports::{RecordKey, StoreError};

/// The record that says that the others have a copy of this event.
fn repeated_record(event: EventOrder) -> RecordKey<()> {
    let name = format!("repeated/{}", event.id);
    RecordKey::new(name.into(), |()| vec![1], |_| Some(()))
}

impl TopicHandle {
    /// Publishes an event that others take now: at `earliest`, or just after the times in `replaced` that do
    /// not lie ahead. If any does, it also publishes one that follows them all. Returns the last one.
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

    /// Publishes `copy` for the present, unless the event `early` has one.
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

    /// Records that the others have a copy of an event, if it lies ahead.
    pub(super) async fn record_repeated(&self, event: EventOrder) -> Result<(), StoreError> {
        if !event.at().is_ahead_of(self.ports.clock.now().unix) {
            return Ok(());
        }
        let key = repeated_record(event);
        self.ports.book.set_record(key, Some(&())).await
    }

    /// `earliest`, or just after those of these times that do not lie ahead.
    pub(crate) fn present_after(&self, earliest: UnixMs, times: &[UnixMs]) -> UnixMs {
        let now = self.ports.clock.now().unix;
        let trusted = times.iter().filter(|at| !at.is_ahead_of(now));
        let at = trusted.fold(earliest, |at, earlier| at.max(UnixMs(earlier.0 + 1)));
        if times.iter().any(|at| at.is_ahead_of(now)) {
            // The one that lies ahead hides the last that this author wrote for the present.
            at.max(self.next_own_time())
        } else {
            at
        }
    }
}
