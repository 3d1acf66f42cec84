//! The requests that set a private topic's timer for disappearing messages, and dismiss the notices about it.
//!
//! The timer is an entry in the topic's key-value store, so setting it is a write that reaches all members.

mod late_clock;

use kukuri_domain::{
    EventId, TopicRef,
    timer::{TIMER_KEY, Timer},
};

use super::update_notices;
use crate::{
    Failure,
    catalogue::problems::PostProblem,
    use_cases::{
        account::preferences::write,
        context::{Running, Stored},
    },
    views::{Changed, NodeEvent, SentView},
};

impl Running {
    /// Sets the timer, or with 0 switches it off. Returns `None` if it already had this value.
    pub(crate) async fn set_timer(
        &self,
        topic: &TopicRef,
        duration_ms: u64,
    ) -> Result<Option<SentView>, Failure> {
        let timer = match duration_ms {
            0 => None,
            ms => Some(Timer::from_ms(ms).ok_or(PostProblem::InvalidTimer)?),
        };
        let handle = self.resolve_handle(topic).await?;
        if handle.group().is_none() {
            let topic = handle.name();
            return Err(PostProblem::TimerNeedsPrivateTopic { topic }.into());
        }
        if self.stored.find_timer(&handle).await? == timer {
            return Ok(None);
        }
        if timer.is_some() {
            // A direct message (`talk`) may get a timer only once both people have joined. Until then its messages
            // travel through another topic, where they would not disappear. The user's notes, a direct message with
            // themselves, need not wait.
            let talk = self.build_topic_view(&handle).await?.talk;
            let me = self.stored.profile.author;
            if talk.is_some_and(|talk| talk.with.pubkey != me && talk.has_come != Some(true)) {
                return Err(PostProblem::TimerNeedsOpenTalk.into());
            }
        }
        let change = write(TIMER_KEY, timer.map(Timer::to_value))?;
        let mut written = self.write_any_entries(topic, vec![change]).await?;
        Ok(written.pop().map(|entry| SentView {
            id: entry.revision,
            state: entry.state,
        }))
    }
}

impl Stored {
    /// Records that the user has seen the timer's `change`, and the notice that `unconfirmed` of their posts expired
    /// before every member had confirmed them.
    ///
    /// The count is subtracted and not reset, because more posts may have expired since the notice was shown.
    pub(crate) async fn dismiss_timer_notices(
        &self,
        topic: &TopicRef,
        change: Option<EventId>,
        unconfirmed: u64,
    ) -> Result<(), Failure> {
        let topic = self.find_readable(topic).await?.id;
        update_notices(self.book.as_ref(), topic, |notices| {
            notices.seen_change = change.or(notices.seen_change);
            notices.expired_unconfirmed = notices.expired_unconfirmed.saturating_sub(unconfirmed);
        })
        .await?;
        // `Changed::Names` makes the screens read the topics' views again, which carry the notices.
        if let Some(engine) = &self.engine {
            engine.broadcast(NodeEvent::changed(Changed::Names));
        }
        Ok(())
    }
}
