//! Repairs what a wrong clock has left behind, when this machine's clock is set or a second clock first agrees with it.
//!
//! It corrects the starts of timed mutes, has future-dated messages and entries written again (`engine::resending`),
//! and lets the mailboxes judge their delivery marks anew.

use std::{sync::Arc, time::Duration};

use kukuri_domain::{Now, TopicName, limits::EVENT_FUTURE_MS_MAX};
use tokio::{sync::Notify, time::timeout};

use crate::{
    engine::{Engine, Ports, second_clock::ClockVerdict},
    use_cases::account::preferences::{self, ClockChange, MUTED},
    views::TopicEvent,
};

/// The interval of the check. The system does not report that its clock was set.
const PERIOD: Duration = Duration::from_secs(10);

/// Follows the clock until the future is dropped.
pub(crate) async fn follow_clock(engine: Engine, ports: Ports, preferences: preferences::Writer) {
    let clock = ports.clock.as_ref();
    let muted = Arc::new(Notify::new());
    engine.notify_on(changes_mute, &muted);
    let mut before = clock.now();
    let mut last_verdict = None;
    let mut was_behind = false;
    let mut has_new_mute = false;
    loop {
        let now = clock.now();
        let jump_ms = measure_jump(before, now);
        let verdict = engine.second_clock().judge(clock);
        let is_behind = engine.second_clock().later_now(clock).is_some();
        let is_set = jump_ms.unsigned_abs() > EVENT_FUTURE_MS_MAX;
        if is_set || has_new_mute || last_verdict != Some(verdict) {
            let change = ClockChange {
                jump_ms,
                has_caught_up: is_set && was_behind && !is_behind,
                is_confirmed: verdict == ClockVerdict::Confirmed,
            };
            if let Err(failure) = preferences.correct_mutes(change).await {
                tracing::debug!(why = %failure.in_one_line(), "failed to correct the timed mutes");
            }
            for topic in engine.all_topics().await {
                topic.correct_dates().await;
                // The mailbox loads the topic again. That also finds a new mute, which it has to carry.
                let id = topic.keys().id;
                engine.changes().add(|changes| changes.events.extend([id]));
            }
        }
        before = now;
        last_verdict = Some(verdict);
        was_behind = is_behind;
        has_new_mute = timeout(PERIOD, muted.notified()).await.is_ok();
    }
}

/// By how many milliseconds the wall clock has advanced more than the monotonic one.
fn measure_jump(before: Now, now: Now) -> i64 {
    let passed_ms = now.mono_ms.saturating_sub(before.mono_ms);
    let expected = before.unix.0.saturating_add(passed_ms);
    now.unix.0.wrapping_sub(expected).cast_signed()
}

fn changes_mute(topic: &TopicName, event: &TopicEvent) -> bool {
    topic.is_of_devices()
        && matches!(event, TopicEvent::Entry { entry } if entry.key.as_str().starts_with(MUTED))
}
