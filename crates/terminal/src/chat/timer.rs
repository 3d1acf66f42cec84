//! Disappearing messages in the chat: the prompt, the notices, and taking ended messages off the screen.
//!
//! Must never clear the screen in a public topic, where any stranger can write a post with an end.

use kukuri_application::views::{PostView, TopicView};
use kukuri_domain::{EventId, UnixMs, topic::Visibility};
use kukuri_node::{Code, Failure};

use super::{Chat, Output, shown::Shown};
use crate::{failure::is_late_clock, language::say, render::timer, screen::Screen};

/// What the chat has shown of the timer.
#[derive(Default)]
pub(super) struct TimerWatch {
    is_private: bool,
    duration_ms: u64,
    change: Option<EventId>,
    unconfirmed: u64,
    /// The earliest end among the posts on the screen.
    next_end: Option<UnixMs>,
}

impl TimerWatch {
    /// Records that a post is printed.
    pub(super) fn add_post(&mut self, post: &PostView) {
        self.next_end = self.next_end.into_iter().chain(post.expires_at).min();
    }
}

impl Chat {
    /// Returns the timer that the user sees. For piped lines it returns `None`, so they use the
    /// topic's current timer.
    pub(super) fn shown_timer_ms(&self) -> Option<u64> {
        self.has_commands.then_some(self.timer.duration_ms)
    }

    /// Shows what has changed about the timer.
    pub(super) async fn show_timer(&mut self, topic: &TopicView) {
        let change = topic.timer_change.as_ref().map(|change| change.revision);
        if let Some(line) = timer::change(topic).filter(|_| change != self.timer.change) {
            self.remark_plainly(&line);
            for line in timer::missed(topic).into_iter().flatten() {
                self.remark_plainly(&line);
            }
            if self.has_commands {
                // After a failure, the next chat says it again.
                let _ = self
                    .client
                    .dismiss_timer_notices(&self.topic, change, 0)
                    .await;
            }
        }
        if topic.timer_ms() != self.timer.duration_ms {
            self.remark(&timer::setting(topic));
            let label = topic
                .timer
                .as_ref()
                .map(|it| timer::lifetime(it.duration_ms));
            self.output
                .on_screen(|screen| screen.label_prompt(label.as_deref()));
        }
        if topic.expired_unconfirmed > self.timer.unconfirmed
            && let Some(line) = timer::unconfirmed(topic)
        {
            self.remark_plainly(&line);
            self.remark(&timer::how_to_dismiss(topic));
        }
        self.timer = TimerWatch {
            is_private: topic.visibility == Visibility::Private,
            duration_ms: topic.timer_ms(),
            change,
            unconfirmed: topic.expired_unconfirmed,
            next_end: self.timer.next_end,
        };
    }

    /// Gives a line back to the user if the node refused it because the timer had changed, or because of the clock.
    pub(super) async fn restore_refused_line(&mut self, failure: &Failure, line: &str) {
        if failure.code == Code::Conflict {
            self.show_notices().await;
        } else if is_late_clock(failure) && self.has_commands {
            self.late_line = Some(line.trim().to_owned());
            self.remark(&say!(
                "or send the same line again to send it anyway",
                "同じ行をもう一度送ると、そのまま送信します"
            ));
        } else {
            return;
        }
        self.output.on_screen(|screen| screen.restore_line(line));
    }

    /// Redraws the conversation once a post on the screen has expired, because a terminal cannot
    /// remove single lines.
    pub(super) async fn drop_ended_posts(&mut self) -> Result<(), Failure> {
        let has_ended = self
            .timer
            .next_end
            .is_some_and(|end| end <= self.client.now());
        if !has_ended || !self.timer.is_private || !matches!(self.output, Output::Screen(_)) {
            return Ok(());
        }
        self.output.on_screen(Screen::forget_all);
        self.timer.next_end = None;
        self.shown = Shown::default();
        self.last_at = None;
        self.oldest = None;
        self.newest = None;
        self.show_history(false).await?;
        self.remark(&say!(
            "a message has disappeared, so the screen was drawn anew",
            "メッセージが期限で消えたため、画面を表示し直しました"
        ));
        Ok(())
    }
}
