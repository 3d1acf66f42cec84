//! Refuses to send a disappearing message that would expire at once, because this device's clock is behind.
//!
//! A message's expiry is computed from the writer's clock. If that is behind by more than the timer, as after a dead
//! battery, the message has already expired for everybody else when it arrives. Its writer loses it too, once the clock
//! is right.
//!
//! The other clocks may be the wrong ones, and a mailbox server may lie. So the user can overrule the refusal by saying
//! that this clock is right. The check must never leave anybody unable to write.

use chrono::DateTime;
use kukuri_domain::{ClockView, TopicRef, UnixMs, is_deceptive, timer::Timer};

use crate::{
    Failure,
    catalogue::problems::PostProblem,
    engine::TopicHandle,
    use_cases::{
        context::{Running, Stored},
        messages::timer::{NOTICES, Notices, update_notices},
    },
};

/// How long the check is skipped after the user has said that the clock is right. A jump of the clock out of that
/// period ends it too.
const TRUSTED_MS: u64 = Timer::WEEK.ms();

impl Running {
    /// Fails if the clocks of the connected members and the mailbox servers agree that ours is behind (ADR 0027), and
    /// by their time a message with this timer would have expired already. A clock that follows a time server is always
    /// trusted.
    pub(crate) async fn refuse_late_clock(
        &self,
        topic: &TopicHandle,
        timer: Timer,
    ) -> Result<(), Failure> {
        let clock = &self.stored.clock;
        if clock.is_synchronised() == Some(true) {
            return Ok(());
        }
        let now = clock.now();
        let mut others = topic.list_member_clocks().await?;
        others.extend(self.engine.second_clock().list_relay_clocks(now));
        let votes = others.iter().map(|(_, ahead_ms)| *ahead_ms).collect();
        // This is the time by the other clocks if they outvote ours, and otherwise our own time.
        let present = ClockView::of(votes, None).present(now.unix);
        let end = timer.end_after(now.unix);
        if present < end {
            return Ok(());
        }
        let notices = self.stored.book.record(NOTICES).await?.unwrap_or_default();
        let notices = notices.get(&topic.keys().id);
        let trusted_at = notices.and_then(|it| it.clock_trusted_at);
        if trusted_at.is_some_and(|at| at.is_within(TRUSTED_MS, now.unix)) {
            return Ok(());
        }
        // The error names the members and servers by whose clocks the message would have expired.
        others.retain(|(_, ahead_ms)| now.unix.0.saturating_add_signed(*ahead_ms) >= end.0);
        // Members choose their own names, so remove the characters that a terminal would act on.
        let names = others.iter().map(|(it, _)| it.replace(is_deceptive, ""));
        let mut names = Vec::from_iter(names);
        names.sort();
        names.dedup();
        let problem = PostProblem::LateClock {
            topic: topic.name(),
            clocks: names.join(", "),
            their_date: date_of(present),
            own_date: date_of(now.unix),
        };
        Err(problem.into())
    }
}

impl Stored {
    /// Records the user's word that this device's clock is right, whatever the others in a topic say.
    pub(crate) async fn trust_clock(&self, topic: &TopicRef) -> Result<(), Failure> {
        let topic = self.find_topic(topic).await?.id;
        let now = self.now();
        let trust = |notices: &mut Notices| notices.clock_trusted_at = Some(now);
        Ok(update_notices(self.book.as_ref(), topic, trust).await?)
    }
}

/// The day in UTC, such as `2027-01-04`, or `?` for a time beyond the calendar.
fn date_of(at: UnixMs) -> String {
    let time = DateTime::from_timestamp(at.secs().cast_signed(), 0);
    time.map_or_else(|| "?".to_owned(), |time| time.date_naive().to_string())
}
