//! Tracks the delivery of the posts that the user wrote in this chat, and the lines still to be
//! printed about it.

use std::{collections::HashMap, time::Duration};

use kukuri_application::{ports::PostState, views::DeliveryView};
use kukuri_domain::{EventId, SignedEvent};
use tokio::time::Instant;

use crate::{
    delivery::{Delivery, is_only_in_mailbox, mark},
    language::say,
    render,
};

/// The time for which a delivery state may still change before it gets a line of its own.
const SETTLE: Duration = Duration::from_secs(1);

/// Posts of this conversation.
#[derive(Debug, Default)]
pub(super) struct OwnPosts {
    posts: HashMap<EventId, OwnPost>,
    /// The edits and deletions that are not handed over, each with the post that it changes.
    changes: HashMap<EventId, (EventId, Delivery)>,
}

#[derive(Debug)]
struct OwnPost {
    event: SignedEvent,
    delivery: Delivery,
    /// When a line about the state is due.
    settled_at: Option<Instant>,
    /// Whether the post has had its line. Each gets one, apart from the line about the mailbox.
    is_told: bool,
}

impl OwnPosts {
    pub(super) fn add(&mut self, event: SignedEvent, delivery: Delivery) {
        // The number of posts at which the confirmed ones are dropped. Unconfirmed ones are kept.
        const KEPT_MAX: usize = 1_024;
        if self.posts.len() >= KEPT_MAX {
            self.posts
                .retain(|_, post| post.delivery.state.held_by == 0);
        }
        let post = OwnPost {
            event,
            delivery,
            settled_at: None,
            is_told: false,
        };
        self.posts.insert(post.event.id(), post);
    }

    pub(super) fn event(&self, id: EventId) -> Option<&SignedEvent> {
        self.posts.get(&id).map(|post| &post.event)
    }

    /// The post that an awaited edit or deletion changes.
    pub(super) fn changed_post(&self, change: EventId) -> Option<EventId> {
        self.changes.get(&change).map(|(post, _)| *post)
    }

    /// Records how far the latest edit or deletion of a post has come. Returns whether that is worth a line: it waits
    /// for a member, or has waited and is now handed over.
    pub(super) fn record_change(&mut self, change: EventId, post: EventId, now: Delivery) -> bool {
        let before = self.changes.remove(&change).map(|(_, before)| before);
        self.changes.retain(|_, (other, _)| *other != post);
        if !now.is_handed_over() {
            self.changes.insert(change, (post, now));
        }
        match before {
            Some(before) => before.state.sent_to == 0 && now.is_handed_over(),
            None => now.state.sent_to == 0,
        }
    }

    fn deliveries(&self) -> impl Iterator<Item = Delivery> {
        let changes = self.changes.values().map(|(_, delivery)| *delivery);
        self.posts.values().map(|post| post.delivery).chain(changes)
    }

    /// Records a post's new delivery state. `is_shown` means that the screen already shows it.
    pub(super) fn record(&mut self, id: EventId, delivery: Delivery, is_shown: bool, now: Instant) {
        let Some(post) = self.posts.get_mut(&id) else {
            return;
        };
        let has_same_mark = mark(post.delivery.people) == mark(delivery.people);
        post.delivery = delivery;
        if has_same_mark {
            return;
        }
        post.settled_at = if is_shown || post.is_told {
            None
        } else {
            post.settled_at.or(Some(now + SETTLE))
        };
    }

    /// When the next line is due.
    pub(super) fn next_settled(&self) -> Option<Instant> {
        self.posts.values().filter_map(|post| post.settled_at).min()
    }

    /// The posts about which a line is due now, oldest first.
    pub(super) fn take_settled(&mut self, now: Instant) -> Vec<(SignedEvent, DeliveryView)> {
        let mut due = Vec::new();
        for post in self.posts.values_mut() {
            if post.settled_at.is_some_and(|at| at <= now) {
                post.settled_at = None;
                post.is_told = !is_only_in_mailbox(post.delivery.people);
                due.push((post.event.clone(), post.delivery.people));
            }
        }
        due.sort_by_key(|(event, _)| event.order());
        due
    }

    /// All posts about which a line is still due, oldest first.
    pub(super) fn take_all(&mut self) -> Vec<(SignedEvent, DeliveryView)> {
        match self.posts.values().filter_map(|post| post.settled_at).max() {
            Some(last) => self.take_settled(last),
            None => Vec::new(),
        }
    }

    /// Whether every post and change is with another member, or in the mailbox.
    pub(super) fn are_handed_over(&self) -> bool {
        self.deliveries().all(Delivery::is_handed_over)
    }

    /// Returns the line for the end of the chat about the posts that nobody has confirmed.
    pub(super) fn what_is_open(&self) -> Option<String> {
        let open: Vec<PostState> = self
            .deliveries()
            .filter(|delivery| !delivery.is_handed_over())
            .map(|delivery| delivery.state)
            .collect();
        let unsent = open.iter().filter(|state| state.sent_to == 0).count() as u64;
        let unconfirmed = open.len() as u64 - unsent;
        let mut parts = Vec::new();
        let has_mailbox = self.deliveries().any(|delivery| delivery.has_mailbox);
        if unsent > 0 && has_mailbox {
            let posts = render::counted::posts(unsent);
            parts.push(say!(
                "{posts} stored here, and not known to be in the mailbox; kukuri tries again whenever it runs",
                "{posts}を保存しました。メールボックスに入ったかは確認できていません。kukuri の起動中に再び送ります",
                posts = posts
            ));
        } else if unsent > 0 {
            let posts = render::counted::posts(unsent);
            parts.push(say!(
                "{posts} stored here, not sent yet; kukuri tries again when it finds a member",
                "{posts}を保存しました。まだ送っていません。次にメンバーが見つかったときに送ります",
                posts = posts
            ));
        }
        if unconfirmed > 0 {
            let posts = render::counted::posts(unconfirmed);
            parts.push(say!(
                "{posts} sent, but no member has confirmed the receipt yet",
                "{posts}を送りましたが、受け取ったという確認はまだありません",
                posts = posts
            ));
        }
        (!parts.is_empty()).then(|| parts.join("\n"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event(n: u8) -> SignedEvent {
        let json = format!(
            r#"{{"id":"{}","pubkey":"{}","created_at":{n},"kind":1,"tags":[],"content":"","sig":"{}"}}"#,
            format!("{n:02x}").repeat(32),
            "01".repeat(32),
            "00".repeat(64),
        );
        SignedEvent::from_json(&json).expect("an event")
    }

    fn state(sent_to: u32, held_by: u32) -> Delivery {
        Delivery {
            state: PostState { sent_to, held_by },
            people: DeliveryView::private(held_by as usize, 4),
            has_mailbox: false,
        }
    }

    #[test]
    fn a_post_in_the_mailbox_is_not_open_and_gets_another_line_when_somebody_has_it() {
        let now = Instant::now();
        let mut own = OwnPosts::default();
        own.add(event(1), state(0, 0));
        let mut deposited = state(0, 0);
        deposited.people.is_in_mailbox = true;
        for delivery in [deposited, state(0, 1)] {
            own.record(event(1).id(), delivery, false, now);
            assert_eq!(own.take_all(), [(event(1), delivery.people)]);
            assert!(own.are_handed_over());
            assert_eq!(own.what_is_open(), None);
        }
    }

    #[test]
    fn a_state_that_the_screen_cannot_show_gets_one_line_once_it_settled() {
        let now = Instant::now();
        let mut own = OwnPosts::default();
        own.add(event(1), state(2, 0));
        own.record(event(1).id(), state(2, 1), false, now);
        own.record(event(1).id(), state(2, 2), false, now);
        assert_eq!(own.next_settled(), Some(now + SETTLE));
        assert!(own.take_settled(now).is_empty());
        assert_eq!(
            own.take_settled(now + SETTLE),
            [(event(1), state(2, 2).people)]
        );
        own.record(event(1).id(), state(2, 3), false, now);
        assert_eq!(own.next_settled(), None);
    }

    #[test]
    fn a_post_that_was_only_sent_or_reached_an_own_device_gets_no_line() {
        let mut own = OwnPosts::default();
        own.add(event(1), state(0, 0));
        let on_own_device = Delivery {
            people: DeliveryView::private(0, 4),
            ..state(1, 1)
        };
        for delivery in [state(1, 0), on_own_device] {
            own.record(event(1).id(), delivery, false, Instant::now());
            assert_eq!(own.next_settled(), None);
        }
        assert!(own.are_handed_over());
    }

    #[test]
    fn a_state_that_the_screen_shows_gets_none() {
        let now = Instant::now();
        let mut own = OwnPosts::default();
        own.add(event(1), state(0, 0));
        own.record(event(1).id(), state(1, 1), true, now);
        assert_eq!(own.next_settled(), None);
        assert!(own.are_handed_over());
        assert_eq!(own.what_is_open(), None);
    }

    #[test]
    fn what_nobody_confirmed_is_told_at_the_end() {
        let mut own = OwnPosts::default();
        assert!(own.are_handed_over());
        own.add(event(1), state(0, 0));
        own.add(event(2), state(1, 0));
        own.add(event(3), state(1, 1));
        assert!(!own.are_handed_over());
        let open = own.what_is_open().expect("two are open");
        assert!(
            open.contains("1 message stored here, not sent yet"),
            "{open}"
        );
        assert!(open.contains("1 message sent"), "{open}");
    }

    #[test]
    fn a_change_that_waits_gets_a_line_then_and_when_it_is_handed_over() {
        let mut own = OwnPosts::default();
        let [post, edit, deletion] = [1, 2, 3].map(|n| event(n).id());
        assert!(own.record_change(edit, post, state(0, 0)));
        assert!(!own.record_change(edit, post, state(0, 0)));
        assert!(!own.are_handed_over());

        // Only the latest change of a post is awaited.
        assert!(own.record_change(deletion, post, state(0, 0)));
        assert_eq!(own.changed_post(edit), None);
        assert_eq!(own.changed_post(deletion), Some(post));
        assert!(own.record_change(deletion, post, state(1, 1)));
        assert!(own.are_handed_over());
    }

    #[test]
    fn a_change_that_is_sent_at_once_gets_no_line() {
        let mut own = OwnPosts::default();
        let [post, edit] = [1, 2].map(|n| event(n).id());
        assert!(!own.record_change(edit, post, state(1, 0)));
        assert!(!own.are_handed_over());
        assert!(!own.record_change(edit, post, state(1, 1)));
        assert!(own.are_handed_over());
    }
}
