//! The line about this machine's clock.
//!
//! Owns when the clock is looked at: soon after members came, since they tell their time when they
//! connect, and now and then. Must never say the same twice in a row.

use std::time::Duration;

use kukuri_domain::ClockView;
use tokio::time::Instant;

use crate::render;

/// How long after a member came it has told its time.
const SOON: Duration = Duration::from_millis(500);

/// How often the clock is looked at otherwise: it may be set, and members come to others.
const NOW_AND_THEN: Duration = Duration::from_secs(30);

/// What was said about the clock, and when it is looked at next.
pub(super) struct ClockWatch {
    due: Instant,
    said: Option<String>,
    /// Whether a member has told its time since the chat began.
    was_compared: bool,
}

impl ClockWatch {
    pub(super) fn new() -> Self {
        Self {
            due: Instant::now() + NOW_AND_THEN,
            said: None,
            was_compared: false,
        }
    }

    pub(super) fn due(&self) -> Instant {
        self.due
    }

    /// Somebody came.
    pub(super) fn look_soon(&mut self) {
        self.due = self.due.min(Instant::now() + SOON);
    }

    /// What there is to say that was not said last.
    pub(super) fn news(&mut self, view: &ClockView) -> Option<String> {
        self.due = Instant::now() + NOW_AND_THEN;
        self.was_compared |= view.members > 0;
        // The clock does not become doubtful again just because the last member has left.
        let said = render::clock(view).filter(|_| view.members > 0 || !self.was_compared);
        let is_news = said != self.said;
        self.said.clone_from(&said);
        said.filter(|_| is_news)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn the_same_is_said_once_until_it_changes() {
        let mut watch = ClockWatch::new();
        let wrong = ClockView::of(vec![-3_600_000, -3_600_000], None);
        let right = ClockView::of(vec![0, 0], None);
        assert_eq!(watch.news(&right), None);
        assert!(watch.news(&wrong).is_some());
        assert_eq!(watch.news(&wrong), None);
        assert_eq!(watch.news(&right), None);
        assert!(watch.news(&wrong).is_some());
    }

    #[tokio::test]
    async fn a_missing_time_server_is_not_mentioned_again_when_a_member_leaves() {
        let mut watch = ClockWatch::new();
        let alone = ClockView::of(Vec::new(), Some(false));
        assert!(watch.news(&alone).is_some());
        assert_eq!(watch.news(&ClockView::of(vec![0], Some(false))), None);
        assert_eq!(watch.news(&alone), None);
    }
}
