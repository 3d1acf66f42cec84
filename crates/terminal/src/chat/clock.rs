//! The chat's warning about this machine's clock.
//!
//! The clock is checked regularly, and soon after a member connects, because members report their
//! time then. Must never print the same warning twice in a row.

use std::time::Duration;

use kukuri_domain::ClockView;
use tokio::time::Instant;

use crate::render;

/// The delay between a member's arrival and the check, by which the member has reported its time.
const SOON: Duration = Duration::from_millis(500);

/// The interval of the regular check. The clock may be set at any time, and members come and go.
const NOW_AND_THEN: Duration = Duration::from_secs(30);

/// The last warning about the clock, and the time of the next check.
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

    /// Moves the next check forward, because a member has connected.
    pub(super) fn look_soon(&mut self) {
        self.due = self.due.min(Instant::now() + SOON);
    }

    /// Returns the warning about the clock, unless it is the same as the last one.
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
