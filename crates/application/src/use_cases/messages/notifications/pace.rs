//! Limits notifications to one per topic in 5 seconds. Later ones wait, and are merged into one.

use std::{collections::HashMap, time::Duration};

use kukuri_domain::TopicId;
use tokio::time::Instant;

use crate::views::{Notice, Withdrawal};

const PACE: Duration = Duration::from_secs(5);

/// What a notification is about. A newer one with the same subject replaces it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Subject {
    /// Posts in a topic.
    Posts(TopicId),
    /// Requests for a direct message, and invites.
    Requests,
}

impl Subject {
    /// The subject of a notice.
    pub fn of(notice: &Notice) -> Self {
        match notice.post {
            Some(_) => Self::Posts(notice.topic_id),
            None => Self::Requests,
        }
    }
}

/// The notifications that wait to be shown, at most one for each subject.
#[derive(Debug, Default)]
pub struct Pacer {
    waiting: HashMap<Subject, (Instant, Notice)>,
    paused_until: HashMap<Subject, Instant>,
}

impl Pacer {
    /// Queues a notification. It replaces a waiting one of the same subject, which is then counted in `more`.
    pub fn push(&mut self, mut notice: Notice, now: Instant) {
        self.paused_until.retain(|_, until| *until > now);
        let subject = Subject::of(&notice);
        if let Some((_, older)) = self.waiting.remove(&subject) {
            notice.more += older.more + 1;
        }
        let due = self.paused_until.get(&subject).copied().unwrap_or(now);
        self.waiting.insert(subject, (due, notice));
    }

    /// Drops or replaces the waiting notice about a post that should no longer be shown, such as a deleted one.
    pub fn withdraw(&mut self, withdrawal: &Withdrawal) {
        let subject = Subject::Posts(withdrawal.topic_id);
        let Some((_, notice)) = self.waiting.get_mut(&subject) else {
            return;
        };
        match &withdrawal.instead {
            _ if notice.post != Some(withdrawal.post) => {}
            // `instead` names another post of the topic. Use it only if more posts were waiting: otherwise that post
            // has already been shown.
            Some(instead) if notice.more > 0 => *notice = instead.clone(),
            _ => drop(self.waiting.remove(&subject)),
        }
    }

    /// Records that a notification was just shown, so that the next one of its subject waits.
    pub fn pause(&mut self, subject: Subject, now: Instant) {
        self.paused_until.insert(subject, now + PACE);
    }

    /// When the next notice is due.
    pub fn next_due(&self) -> Option<Instant> {
        self.waiting.values().map(|(due, _)| *due).min()
    }

    /// Removes and returns the notices that are due.
    pub fn take_due(&mut self, now: Instant) -> Vec<Notice> {
        let due = self.waiting.extract_if(|_, (due, _)| *due <= now);
        due.map(|(_, (_, notice))| notice).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::{super::words::tests::notice, *};
    use crate::views::NoticeKind;

    #[test]
    fn a_burst_waits_and_comes_as_one() {
        let mut pacer = Pacer::default();
        let start = Instant::now();
        let first = notice(NoticeKind::Talk, "one");
        pacer.pause(Subject::of(&first), start);
        pacer.push(first, start);
        let mut last = notice(NoticeKind::Talk, "four");
        last.more = 2;
        pacer.push(last, start + PACE / 2);
        assert!(pacer.take_due(start + PACE / 2).is_empty());
        assert_eq!(pacer.next_due(), Some(start + PACE));
        let due = pacer.take_due(start + PACE);
        let due: Vec<_> = due.iter().map(|n| (n.text.as_deref(), n.more)).collect();
        assert_eq!(due, [(Some("four"), 3)]);
        assert_eq!(pacer.next_due(), None);
    }

    #[test]
    fn a_busy_topic_delays_no_other_subject() {
        let mut pacer = Pacer::default();
        let now = Instant::now();
        let busy = notice(NoticeKind::Post, "busy");
        pacer.pause(Subject::of(&busy), now);
        let mut other = notice(NoticeKind::Post, "other");
        other.topic_id = TopicId([9; 32]);
        for notice in [busy, other, notice(NoticeKind::TalkRequest, "")] {
            pacer.push(notice, now);
        }
        assert_eq!(pacer.take_due(now).len(), 2);
    }
}
