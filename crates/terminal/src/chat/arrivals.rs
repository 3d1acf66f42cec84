//! Buffers arriving posts, so that the chat shows them in order.
//!
//! Decides how long to wait for more. A newcomer receives the newest posts first and the older ones
//! afterwards. So their first page waits until no more posts arrive, and older posts that come
//! later are only counted. Must never hold a post back for long.

use std::{collections::BTreeMap, time::Duration};

use kukuri_application::views::{Arrival, PostView};
use kukuri_domain::EventOrder;
use tokio::time::Instant;

/// The most posts that are shown at once. Of more, only the newest are shown.
const SHOWN_MAX: usize = 200;

/// The buffered posts are shown when no further post has arrived for this long.
const QUIET: Duration = Duration::from_millis(600);

/// The longest time that a post is buffered, however many follow it.
const HELD_MAX: Duration = Duration::from_secs(4);

/// The time after a newcomer's first page during which posts older than its last one are only
/// counted.
const SETTLING: Duration = Duration::from_secs(30);

/// The posts that have arrived and are not shown yet.
#[derive(Debug, Default)]
pub(super) struct Arrivals {
    posts: BTreeMap<EventOrder, PostView>,
    /// The number of posts that arrived but are too old to be shown below the others.
    older: u64,
    due: Option<Instant>,
    latest: Option<Instant>,
    /// The first post of the page on the screen. Older posts are only counted.
    begin: Option<EventOrder>,
    /// Whether the topic was empty when it was joined, and no page has been shown yet.
    is_newcomer: bool,
    /// The last post of a newcomer's first page, and the time until which older posts are only
    /// counted.
    first_page: Option<(EventOrder, Instant)>,
}

/// The posts to show now.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Due {
    /// Posts in their order.
    pub(super) posts: Vec<PostView>,
    /// The number of older posts that arrived and are not shown.
    pub(super) older: u64,
}

impl Arrivals {
    /// Records that the topic was empty when it was joined, so the first page is still to come.
    pub(super) fn expect_first_page(&mut self) {
        self.is_newcomer = true;
    }

    /// Records the first post of a page that was shown. No older post has been shown.
    pub(super) fn page_begins(&mut self, begin: EventOrder) {
        self.begin = Some(begin);
    }

    /// Returns whether a post that arrives now must be buffered. A member sends all their unsent
    /// posts as live ones, so even a live post may belong to a newcomer's first page.
    pub(super) fn must_wait(&self, arrival: Arrival) -> bool {
        (self.is_newcomer && arrival == Arrival::Live) || !self.posts.is_empty()
    }

    /// Buffers a post that may be older than others still to be shown.
    pub(super) fn add(&mut self, post: PostView, now: Instant) {
        let order = post.event.order();
        let page = self.first_page.filter(|(_, until)| now < *until);
        if Some(order) < self.begin || page.is_some_and(|(end, _)| order < end) {
            self.older += 1;
            self.due = Some(now + QUIET);
            return;
        }
        self.posts.insert(order, post);
        if self.posts.len() > SHOWN_MAX
            && let Some((_, oldest)) = self.posts.pop_first()
        {
            self.begin = Some(oldest.event.order());
            self.older += 1;
        }
        let latest = *self.latest.get_or_insert(now + HELD_MAX);
        self.due = Some(latest.min(now + QUIET));
    }

    /// Returns when the buffered posts are to be shown.
    pub(super) fn due(&self) -> Option<Instant> {
        self.due
    }

    /// Ends the wait, because a sync has fetched all missing posts. A newcomer keeps waiting, since
    /// their older posts arrive after the newest.
    pub(super) fn are_complete(&mut self, now: Instant) {
        if !self.is_newcomer && !self.posts.is_empty() {
            self.due = Some(now);
        }
    }

    /// Takes the buffered posts, and the count of those that are too old to show.
    pub(super) fn take(&mut self, now: Instant) -> Due {
        (self.due, self.latest) = (None, None);
        let posts = std::mem::take(&mut self.posts);
        if let (true, Some(end)) = (self.is_newcomer, posts.keys().next_back()) {
            self.first_page = Some((*end, now + SETTLING));
            self.begin = posts.keys().next().copied();
            self.is_newcomer = false;
        }
        Due {
            posts: posts.into_values().collect(),
            older: std::mem::take(&mut self.older),
        }
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::ports::PostState;
    use kukuri_domain::{SignedEvent, UnixMs};

    use super::*;

    fn post(at: u64) -> PostView {
        let json = format!(
            r#"{{"id":"{at:064x}","pubkey":"{}","created_at":{at},"kind":1,"tags":[],"content":"{at}","sig":"{}"}}"#,
            "01".repeat(32),
            "00".repeat(64),
        );
        let event = SignedEvent::from_json(&json).expect("an event");
        PostView::bare(event, UnixMs(0), PostState::default())
    }

    fn times(due: &Due) -> Vec<u64> {
        due.posts
            .iter()
            .map(|post| post.event.order().created_at)
            .collect()
    }

    fn came(arrivals: &mut Arrivals, times: impl IntoIterator<Item = u64>, now: Instant) {
        for at in times {
            arrivals.add(post(at), now);
        }
    }

    #[test]
    fn a_newcomers_first_page_is_the_newest_posts_in_their_order() {
        let now = Instant::now();
        let mut arrivals = Arrivals::default();
        arrivals.expect_first_page();
        came(&mut arrivals, (101..=300).rev(), now);
        arrivals.are_complete(now);
        assert_eq!(arrivals.due(), Some(now + QUIET), "more may follow");
        came(&mut arrivals, (51..=100).rev(), now);
        let first = arrivals.take(now + QUIET);
        assert_eq!(times(&first), (101..=300).collect::<Vec<_>>());
        assert_eq!(first.older, 50);
        // What comes after it is older, and never shown below it.
        came(&mut arrivals, 1..=50, now + QUIET);
        let rest = arrivals.take(now + 2 * QUIET);
        assert_eq!((times(&rest), rest.older), (Vec::new(), 50));
        came(&mut arrivals, [301], now + 2 * QUIET);
        assert_eq!(times(&arrivals.take(now + 3 * QUIET)), [301]);
    }

    #[test]
    fn the_first_post_of_a_newcomer_waits_for_the_rest_of_the_page() {
        let now = Instant::now();
        let mut arrivals = Arrivals::default();
        assert!(!arrivals.must_wait(Arrival::Live));
        arrivals.expect_first_page();
        assert!(arrivals.must_wait(Arrival::Live));
        assert!(!arrivals.must_wait(Arrival::Local));
        came(&mut arrivals, [2, 1], now);
        assert_eq!(times(&arrivals.take(now + QUIET)), [1, 2]);
        assert!(!arrivals.must_wait(Arrival::Live));
    }

    #[test]
    fn what_another_member_adds_to_a_first_page_is_not_shown_out_of_order() {
        let now = Instant::now();
        let mut arrivals = Arrivals::default();
        arrivals.expect_first_page();
        came(&mut arrivals, [10, 30], now);
        assert_eq!(times(&arrivals.take(now)), [10, 30]);
        came(&mut arrivals, [20], now);
        assert_eq!(arrivals.take(now).older, 1);
        // Later it is news for somebody who has read the page.
        came(&mut arrivals, [21], now + SETTLING);
        assert_eq!(times(&arrivals.take(now + SETTLING)), [21]);
    }

    #[test]
    fn who_was_away_sees_what_was_missed() {
        let now = Instant::now();
        let mut arrivals = Arrivals::default();
        arrivals.page_begins(post(5).event.order());
        came(&mut arrivals, [9, 7, 3], now);
        arrivals.are_complete(now);
        assert_eq!(arrivals.due(), Some(now));
        let due = arrivals.take(now);
        assert_eq!((times(&due), due.older), (vec![7, 9], 1));
        assert!(!arrivals.must_wait(Arrival::Live));
    }

    #[test]
    fn a_stream_without_end_is_shown_all_the_same() {
        let start = Instant::now();
        let mut arrivals = Arrivals::default();
        let mut now = start;
        for at in 0..100 {
            arrivals.add(post(at), now);
            now += QUIET / 2;
        }
        assert_eq!(arrivals.due(), Some(start + HELD_MAX));
    }
}
