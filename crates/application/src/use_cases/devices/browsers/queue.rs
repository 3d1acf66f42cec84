//! The notifications that wait for one browser, and when they are due. `push` sends them.
//!
//! A browser whose page is in use needs no push. But an open event stream does not prove that the page is open, because
//! a proxy keeps the socket for minutes after the phone has gone. So the page sends a regular heartbeat, or
//! *confirmation*. A notification is held back only while there is both a stream and a recent confirmation. It is
//! dropped when the page reports that it has received all of the node's events.
//!
//! A page in the background sends no confirmations, and may show the notifications itself. The queue *announces* a due
//! one on the event stream, and the page takes it. If the page does not answer, as on a phone that has frozen it, the
//! notification is pushed. It leaves the queue by only one of these two ways, so it never shows twice (ADR 0109).

use std::{collections::BTreeMap, time::Duration};

use kukuri_domain::{EventId, TopicId};
use tokio::{sync::watch, time::Instant};

use crate::{
    use_cases::messages::notifications::{Pacer, Subject},
    views::{Notice, Withdrawal},
};

/// How long a confirmation lasts. The page confirms every 10 s.
const SILENCE_MAX: Duration = Duration::from_secs(30);

/// How long a push waits for a page in the background to answer an announcement.
const ANSWER_WITHIN: Duration = Duration::from_secs(5);

/// The pause after the first failure. It doubles with each further one.
const RETRY_AFTER_MIN: Duration = Duration::from_secs(10);

/// The longest pause, unless the service asks for more.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(10 * 60);

/// The longest pause that a service may ask for.
const ASKED_PAUSE_MAX: Duration = Duration::from_secs(60 * 60);

/// Failures in a row after which the waiting notifications are given up: about two hours.
pub(super) const RETRIES_MAX: u32 = 16;

/// After this many push messages without a confirmation, further ones replace each other at the push service.
///
/// Google stores 100 for a phone that is off, and drops them all when another comes.
pub(super) const STORED_MAX: u32 = 50;

#[derive(Default)]
pub(super) struct PushQueue {
    waiting: Pacer,
    confirmed_at: Option<Instant>,
    /// The messages that the push service has accepted since the last confirmation.
    unconfirmed: u32,
    /// The number of temporary failures in a row, and the time of the next try.
    retry: Option<(u32, Instant)>,
    /// The post of each topic whose notification the browser may still show.
    shown: BTreeMap<TopicId, EventId>,
    /// Whether the page has ever come to take notifications. Only then are they announced.
    is_taken_by_page: bool,
    /// Whether the waiting notifications have been announced since they last changed.
    is_announced: bool,
    /// The time of the first announcement that the page has not answered.
    unanswered_since: Option<Instant>,
    announcements: watch::Sender<()>,
}

impl PushQueue {
    /// Records a heartbeat of the page.
    pub(super) fn confirm(&mut self, now: Instant) {
        self.confirmed_at = Some(now);
        self.unconfirmed = 0;
    }

    /// Counts a message that the push service has accepted.
    pub(super) fn count_taken(&mut self) {
        self.unconfirmed = self.unconfirmed.saturating_add(1);
    }

    /// Whether [`STORED_MAX`] or more messages may be waiting at the push service for this browser.
    pub(super) fn is_crowded(&self) -> bool {
        self.unconfirmed >= STORED_MAX
    }

    /// Returns until when the page counts as open, provided that it also has an event stream.
    pub(super) fn confirmed_until(&self) -> Option<Instant> {
        self.confirmed_at.map(|at| at + SILENCE_MAX)
    }

    pub(super) fn add(&mut self, notice: Notice, now: Instant) {
        self.waiting.push(notice, now);
        self.is_announced = false;
    }

    /// Drops the waiting notifications, because the user has seen their posts.
    pub(super) fn clear(&mut self) {
        self.waiting = Pacer::default();
        self.unanswered_since = None;
    }

    /// Returns a receiver that changes with each announcement.
    pub(super) fn announcements(&self) -> watch::Receiver<()> {
        self.announcements.subscribe()
    }

    /// Returns when the page should next be told that a notification is due.
    pub(super) fn next_announcement(&self) -> Option<Instant> {
        let due = self.waiting.next_due();
        due.filter(|_| self.is_taken_by_page && !self.is_announced)
    }

    /// Tells the browser's event streams if a notification has become due.
    pub(super) fn announce(&mut self, now: Instant) {
        if self.next_announcement().is_some_and(|due| due <= now) {
            self.is_announced = true;
            self.unanswered_since.get_or_insert(now);
            self.announcements.send_replace(());
        }
    }

    /// Removes and returns the due notifications for a page in the background. Its last confirmation no longer counts.
    pub(super) fn take_for_page(&mut self, now: Instant) -> Vec<Notice> {
        self.is_taken_by_page = true;
        self.is_announced = false;
        self.unanswered_since = None;
        self.confirmed_at = None;
        let due = self.waiting.take_due(now);
        for notice in &due {
            self.waiting.pause(Subject::of(notice), now);
        }
        due
    }

    /// Drops or replaces a waiting notification whose post was deleted or read.
    ///
    /// Returns the post whose notification the browser already shows and must close. A post that was merely read is
    /// never returned. Browsers require every push message to show a notification, so closing one by push would only
    /// replace it with another. The page closes that notification when it is opened.
    pub(super) fn withdraw(&mut self, withdrawal: &Withdrawal) -> Option<EventId> {
        let topic = withdrawal.topic_id;
        self.waiting.withdraw(withdrawal);
        if withdrawal.is_read {
            return None;
        }
        match withdrawal.instead.as_ref().and_then(|notice| notice.post) {
            // Nothing is left to notify of in this topic, so withdraw whichever of its posts the browser shows.
            None => self.shown.remove(&topic),
            // Another post can take the place of the withdrawn one, but only if the browser shows the withdrawn one.
            Some(_) if self.shown.get(&topic) != Some(&withdrawal.post) => None,
            Some(post) => self.shown.insert(topic, post),
        }
    }

    /// Returns when the next push is due: not while the page counts as open or may still answer an announcement, nor
    /// before a pending retry.
    pub(super) fn next_due(&self, has_stream: bool) -> Option<Instant> {
        let due = self.waiting.next_due()?;
        let answer_by = self.unanswered_since.unwrap_or(due) + ANSWER_WITHIN;
        let answer_by = self.is_taken_by_page.then_some(answer_by);
        let held = self.confirmed_until().max(answer_by).filter(|_| has_stream);
        let paused = self.retry.map(|(_, at)| at);
        Some(held.max(paused).map_or(due, |until| until.max(due)))
    }

    /// Removes and returns the notifications that are due.
    pub(super) fn take_due(&mut self, has_stream: bool, now: Instant) -> Vec<Notice> {
        match self.next_due(has_stream) {
            Some(due) if due <= now => self.waiting.take_due(now),
            _ => Vec::new(),
        }
    }

    /// Records that the push service has accepted a notification (`is_taken`), or has refused it for good.
    pub(super) fn settle(&mut self, notice: &Notice, is_taken: bool, now: Instant) {
        self.retry = None;
        self.is_announced = false;
        self.waiting.pause(Subject::of(notice), now);
        if let Some(post) = notice.post.filter(|_| is_taken) {
            self.shown.insert(notice.topic_id, post);
        }
    }

    /// Queues notifications again after a temporary failure of the push service, which may have `asked` for a pause.
    pub(super) fn postpone(&mut self, notices: Vec<Notice>, asked: Option<Duration>, now: Instant) {
        let failures = self.retry.take().map_or(0, |(failures, _)| failures);
        if failures == RETRIES_MAX {
            return;
        }
        let pause = RETRY_AFTER_MAX.min(RETRY_AFTER_MIN * 2_u32.pow(failures));
        let asked = asked.unwrap_or_default().min(ASKED_PAUSE_MAX);
        self.retry = Some((failures + 1, now + pause.max(asked)));
        for notice in notices {
            self.add(notice, now);
        }
    }
}
