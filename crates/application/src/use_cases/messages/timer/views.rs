//! Reads a private topic's timer for disappearing messages, for a new post and for the topic's view.
//!
//! The timer is an entry in the topic's key-value store.

mod missed;

use std::collections::BTreeMap;

use kukuri_domain::{
    SignedEvent, TopicId,
    timer::{TIMER_KEY, Timer},
};

use super::NOTICES;
use crate::{
    Failure,
    catalogue::problems::PostProblem,
    engine::{TopicHandle, reserved_keys::find_reserved},
    use_cases::context::Stored,
    views::{TimerView, topic_parts::TimerDetails},
};

impl Stored {
    /// The timer for a new post. A public topic never has one, because any stranger could write that entry.
    pub(crate) async fn find_timer(&self, topic: &TopicHandle) -> Result<Option<Timer>, Failure> {
        if topic.group().is_none() {
            return Ok(None);
        }
        let read = || async {
            let write = self.find_timer_write(topic.keys().id).await?;
            Ok(write.as_ref().and_then(timer_of))
        };
        topic.cache.timer.get(self.book.as_ref(), read).await
    }

    /// Like `find_timer`, but fails if the timer is not the one that the user was shown. `shown_ms` is 0 if they saw
    /// none, and `None` skips the check.
    pub(crate) async fn find_shown_timer(
        &self,
        topic: &TopicHandle,
        shown_ms: Option<u64>,
    ) -> Result<Option<Timer>, Failure> {
        let timer = self.find_timer(topic).await?;
        if shown_ms.is_some_and(|shown| shown != timer.map_or(0, Timer::ms)) {
            return Err(PostProblem::TimerChanged.into());
        }
        Ok(timer)
    }

    /// Returns the timer and its notices for each of these private topics.
    pub(crate) async fn load_timer_details(
        &self,
        private: &[TopicId],
    ) -> Result<BTreeMap<TopicId, TimerDetails>, Failure> {
        let mut timers = BTreeMap::<TopicId, TimerDetails>::new();
        if private.is_empty() {
            return Ok(timers);
        }
        let mut all = self.book.record(NOTICES).await?.unwrap_or_default();
        for &topic in private {
            let details = timers.entry(topic).or_default();
            let notices = all.remove(&topic).unwrap_or_default();
            details.expired_unconfirmed = notices.expired_unconfirmed;
            let Some(write) = self.find_timer_write(topic).await? else {
                continue;
            };
            let timer = Box::new(TimerView {
                duration_ms: timer_of(&write).map_or(0, Timer::ms),
                by: self.get_author(write.author()).await?,
                revision: write.id(),
                missed_posts: Vec::new(),
            });
            // Show the notice of a change unless the user has seen it, or this device made it. The write's author does
            // not show which device made it, because a stolen device signs with the user's key too. So ask the store.
            let id = write.id();
            let is_new = notices.seen_change != Some(id)
                && self.store.written_here(topic, vec![id]).await?.is_empty();
            if is_new {
                let mut change = timer.clone();
                change.missed_posts = self.list_missed_posts(topic).await?;
                details.change = Some(change);
            }
            details.current = (timer.duration_ms > 0).then_some(timer);
        }
        Ok(timers)
    }

    async fn find_timer_write(&self, topic: TopicId) -> Result<Option<SignedEvent>, Failure> {
        Ok(find_reserved(self.store.as_ref(), topic, &[TIMER_KEY])
            .await?
            .pop())
    }
}

fn timer_of(write: &SignedEvent) -> Option<Timer> {
    Timer::from_entry(&write.entry()?)
}
