//! When a node asks and when it shows itself (RFC 6762, 5.2, 6 and 8.3).
//!
//! Owns the pauses. Must never ask more often to find a node sooner: a node that comes or changes
//! shows itself at once, and a node that is asked answers within an eighth of a second.

use std::time::Duration;

use rand::RngExt as _;
use tokio::time::Instant;

/// Between the first two questions; each further pause is twice as long.
const FIRST_PAUSE: Duration = Duration::from_secs(1);

/// The longest pause. Within the [`LIFETIME`] of a record it leaves room for three lost packets.
const LONGEST_PAUSE: Duration = Duration::from_secs(32);

/// How long a silent node counts as present.
pub(super) const LIFETIME: Duration = Duration::from_secs(super::message::TTL_S as u64);

/// A node that was heard within this time need not answer.
pub(super) const FRESH: Duration = Duration::from_secs(LIFETIME.as_secs() / 2);

/// The first question and every answer wait for a random part of this, so that machines that
/// start or hear the same thing do not speak at once.
const SPREAD_MS: std::ops::RangeInclusive<u64> = 20..=120;

/// Between two packets with the same records.
const SAME_PAUSE: Duration = Duration::from_secs(1);

/// News that may be told at once within [`NEWS_TIME`]; then they wait and are told together.
const NEWS_MAX: usize = 4;
const NEWS_TIME: Duration = Duration::from_secs(4);

fn spread() -> Duration {
    Duration::from_millis(rand::rng().random_range(SPREAD_MS))
}

/// When an interface is asked next.
#[derive(Debug)]
pub(super) struct Questions {
    pub(super) next: Instant,
    pause: Duration,
    last: Option<Instant>,
}

impl Questions {
    pub(super) fn start(now: Instant) -> Self {
        Self {
            next: now + spread(),
            pause: FIRST_PAUSE,
            last: None,
        }
    }

    /// Other machines may be there now: the short pauses begin anew.
    pub(super) fn restart(&mut self, now: Instant) {
        let earliest = self.last.map_or(now, |last| last + FIRST_PAUSE);
        self.next = earliest.max(now + spread());
        self.pause = FIRST_PAUSE;
    }

    /// This node asked, or heard another node ask the same (RFC 6762, 7.3).
    pub(super) fn asked(&mut self, now: Instant) {
        self.last = Some(now);
        self.next = now + self.pause;
        if self.pause == LONGEST_PAUSE {
            // So that it is not always the same one who asks for all.
            self.next += spread() * 20;
        }
        self.pause = (self.pause * 2).min(LONGEST_PAUSE);
    }
}

/// When this node shows itself next on one lane.
#[derive(Debug, Default)]
pub(super) struct Answers {
    pub(super) next: Option<Instant>,
    shown: Option<Instant>,
    /// Whether it is to be shown once more after the next time: news may get lost.
    again: bool,
    /// How often in a row it could not be shown.
    failures: u32,
    /// How far the last answer came in the list of calls.
    calls_shown: usize,
    /// Calls that were shown since the last question or news.
    calls_since: usize,
}

impl Answers {
    /// Somebody asks.
    pub(super) fn asked(&mut self, now: Instant) {
        let earliest = self.shown.map_or(now, |shown| shown + SAME_PAUSE);
        self.bring_forward(earliest.max(now + spread()));
    }

    /// There is something new to show, from `at` on.
    pub(super) fn changed(&mut self, at: Instant) {
        self.again = true;
        self.bring_forward(at);
    }

    /// This node has shown itself.
    pub(super) fn shown(&mut self, now: Instant) {
        self.shown = Some(now);
        self.failures = 0;
        self.next = std::mem::take(&mut self.again).then_some(now + SAME_PAUSE);
    }

    /// With which of `all` calls the next answer begins.
    pub(super) fn first_call(&self, all: usize) -> usize {
        self.calls_shown % all.max(1)
    }

    /// The answer just shown had `count` of `all` calls. The others follow, a second apart.
    pub(super) fn called(&mut self, count: usize, all: usize, now: Instant) {
        self.calls_shown = self.first_call(all) + count;
        self.calls_since += count;
        if self.calls_since < all {
            self.next = Some(now + SAME_PAUSE);
        }
    }

    /// It could not; a firewall, for example, may refuse the packet.
    pub(super) fn failed(&mut self, now: Instant) {
        let pause = FIRST_PAUSE * 2_u32.saturating_pow(self.failures.min(8));
        self.failures += 1;
        self.next = Some(now + pause.min(LONGEST_PAUSE));
    }

    /// Whether anybody may have heard of this node.
    pub(super) fn was_shown(&self) -> bool {
        self.shown.is_some()
    }

    /// Whether everybody has heard it lately.
    pub(super) fn is_fresh(&self, now: Instant) -> bool {
        self.shown
            .is_some_and(|shown| now.duration_since(shown) < FRESH)
    }

    fn bring_forward(&mut self, at: Instant) {
        self.calls_since = 0;
        self.next = Some(self.next.map_or(at, |next| next.min(at)));
    }
}

/// Keeps news from becoming a flood.
#[derive(Debug, Default)]
pub(super) struct News(std::collections::VecDeque<Instant>);

impl News {
    /// When this node may tell others of a change that happens now.
    pub(super) fn due(&mut self, now: Instant) -> Instant {
        if self.0.len() < NEWS_MAX {
            self.0.push_back(now);
            return now;
        }
        let at = (self.0[0] + NEWS_TIME).max(now);
        if at == now {
            self.0.pop_front();
            self.0.push_back(now);
        }
        at
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn questions_come_after_a_second_and_then_twice_as_late_each_time() {
        let start = Instant::now();
        let mut questions = Questions::start(start);
        assert!(questions.next >= start + Duration::from_millis(20));
        let mut pauses = Vec::new();
        for _ in 0..7 {
            let now = questions.next;
            questions.asked(now);
            pauses.push((questions.next - now).as_secs());
        }
        assert_eq!(pauses[..5], [1, 2, 4, 8, 16]);
        let is_longest = |pause| (32..=34).contains(pause);
        assert!(pauses[5..].iter().all(is_longest), "{pauses:?}");
    }

    #[tokio::test(start_paused = true)]
    async fn a_new_start_keeps_a_second_from_the_last_question() {
        let now = Instant::now();
        let mut questions = Questions::start(now);
        for _ in 0..9 {
            questions.asked(now);
        }
        questions.restart(now + Duration::from_millis(10));
        assert_eq!(questions.next, now + FIRST_PAUSE);
        questions.asked(questions.next);
        assert_eq!(questions.next, now + FIRST_PAUSE * 2);
        let later = now + Duration::from_secs(60);
        questions.restart(later);
        assert!(questions.next < later + FIRST_PAUSE);
    }

    #[tokio::test(start_paused = true)]
    async fn a_burst_of_questions_gets_one_answer_a_second() {
        let start = Instant::now();
        let mut answers = Answers::default();
        let mut times = Vec::new();
        for ms in (0..3_000).step_by(20) {
            let now = start + Duration::from_millis(ms);
            answers.asked(now);
            if answers.next.is_some_and(|next| next <= now) {
                answers.shown(now);
                times.push(now);
            }
        }
        assert_eq!(times.len(), 3, "{times:?}");
        assert!(times[0] <= start + Duration::from_millis(140));
        assert!(times.windows(2).all(|two| two[1] - two[0] >= SAME_PAUSE));
    }

    #[tokio::test(start_paused = true)]
    async fn news_are_told_at_once_and_once_more() {
        let now = Instant::now();
        let mut answers = Answers::default();
        answers.changed(now);
        assert_eq!(answers.next, Some(now));
        answers.shown(now);
        assert_eq!(answers.next, Some(now + SAME_PAUSE));
        answers.shown(now + SAME_PAUSE);
        assert_eq!(answers.next, None);
        assert!(answers.is_fresh(now + FRESH) && !answers.is_fresh(now + SAME_PAUSE + FRESH));
    }

    #[tokio::test(start_paused = true)]
    async fn a_question_is_answered_with_every_call_a_second_apart() {
        let mut answers = Answers::default();
        for expected in [[0, 3, 6], [2, 5, 1]] {
            answers.asked(Instant::now());
            let mut firsts = Vec::new();
            while let Some(now) = answers.next {
                firsts.push(answers.first_call(7));
                answers.shown(now);
                answers.called(3, 7, now);
                assert!(answers.next.is_none_or(|next| next == now + SAME_PAUSE));
            }
            assert_eq!(firsts, expected);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_flood_of_news_waits() {
        let now = Instant::now();
        let mut news = News::default();
        let due: Vec<_> = (0..6).map(|_| news.due(now) - now).collect();
        assert_eq!(due[..4], [Duration::ZERO; 4]);
        assert_eq!(due[4..], [NEWS_TIME; 2]);
        let later = now + NEWS_TIME;
        assert_eq!(news.due(later), later);
    }
}
