//! Remembers which posts the chat has shown, and in what state, so that it shows none twice and can
//! report later changes.

use std::collections::{HashMap, VecDeque};

use kukuri_application::views::{PostView, ReactionView};
use kukuri_domain::EventId;

/// The most posts that are remembered. That is far more than can arrive twice, once as an event and
/// once in a reread history.
const REMEMBERED_MAX: usize = 8_192;

/// The posts shown last.
#[derive(Debug, Default)]
pub(super) struct Shown {
    posts: HashMap<EventId, Standing>,
    order: VecDeque<EventId>,
}

/// The state in which a post was shown.
#[derive(Debug, Default)]
struct Standing {
    reactions: Vec<ReactionView>,
    edit: Option<EventId>,
    is_deleted: bool,
    is_hidden: bool,
}

/// What changed about a post that was shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Change {
    /// Its reactions have changed.
    Reactions,
    /// Its author has edited it.
    Text,
    /// Its author has deleted it.
    Deleted,
    /// A moderator has hidden it, or made it visible again.
    Hidden,
}

impl Shown {
    /// Records a post as shown. Returns `false`, and changes nothing, if it was shown before.
    pub(super) fn add(&mut self, post: &PostView) -> bool {
        let id = post.event.id();
        if self.holds(id) {
            return false;
        }
        let standing = Standing {
            reactions: post.reactions.clone(),
            edit: edit_of(post),
            is_deleted: post.deleted_at.is_some(),
            is_hidden: post.hidden_by.is_some(),
        };
        self.posts.insert(id, standing);
        self.order.push_back(id);
        if self.order.len() > REMEMBERED_MAX
            && let Some(oldest) = self.order.pop_front()
        {
            self.posts.remove(&oldest);
        }
        true
    }

    /// The posts that were shown, the last one first.
    pub(super) fn last(&self) -> impl Iterator<Item = EventId> {
        self.order.iter().rev().copied()
    }

    /// Whether a post was shown.
    pub(super) fn holds(&self, id: EventId) -> bool {
        self.posts.contains_key(&id)
    }

    /// Returns the changes to a post since it was shown, or since the last call.
    pub(super) fn changed(&mut self, post: &PostView) -> Vec<Change> {
        let Some(standing) = self.posts.get_mut(&post.event.id()) else {
            return Vec::new();
        };
        let mut changes = Vec::new();
        if post.deleted_at.is_some() {
            let was_deleted = std::mem::replace(&mut standing.is_deleted, true);
            changes.extend((!was_deleted).then_some(Change::Deleted));
            return changes;
        }
        let is_hidden = post.hidden_by.is_some();
        if std::mem::replace(&mut standing.is_hidden, is_hidden) != is_hidden {
            changes.push(Change::Hidden);
        }
        if is_hidden {
            return changes;
        }
        if standing.edit != edit_of(post) {
            standing.edit = edit_of(post);
            changes.push(Change::Text);
        }
        if standing.reactions != post.reactions {
            standing.reactions.clone_from(&post.reactions);
            changes.push(Change::Reactions);
        }
        changes
    }
}

fn edit_of(post: &PostView) -> Option<EventId> {
    post.edited.as_ref().map(|edited| edited.id)
}

#[cfg(test)]
mod tests {
    use kukuri_application::{ports::PostState, views::EditedView};
    use kukuri_domain::{SignedEvent, UnixMs};

    use super::*;

    fn post(n: usize) -> PostView {
        let json = format!(
            r#"{{"id":"{n:064x}","pubkey":"{}","created_at":1,"kind":1,"tags":[],"content":"","sig":"{}"}}"#,
            "01".repeat(32),
            "00".repeat(64),
        );
        let event = SignedEvent::from_json(&json).expect("an event");
        PostView::bare(event, UnixMs(0), PostState::default())
    }

    #[test]
    fn a_post_is_new_once_and_memory_is_bounded() {
        let mut shown = Shown::default();
        assert!(shown.add(&post(0)));
        assert!(!shown.add(&post(0)));
        for n in 1..=REMEMBERED_MAX {
            assert!(shown.add(&post(n)));
        }
        assert_eq!(shown.posts.len(), REMEMBERED_MAX);
        assert!(shown.add(&post(0)), "the oldest was forgotten");
    }

    #[test]
    fn what_changed_is_told_once() {
        let mut shown = Shown::default();
        let mut post = post(0);
        assert_eq!(shown.changed(&post), [], "it was not shown");
        shown.add(&post);
        assert_eq!(shown.changed(&post), []);
        post.replies.count = 1;
        assert_eq!(shown.changed(&post), [], "an answer shows itself");
        post.reactions.push(ReactionView {
            content: "+".to_owned(),
            count: 1,
            own: None,
            by: Vec::new(),
        });
        assert!(!shown.add(&post), "it is read again, and not shown again");
        assert_eq!(shown.changed(&post), [Change::Reactions]);
        assert_eq!(shown.changed(&post), []);
        post.edited = Some(EditedView {
            id: EventId([1; 32]),
            text: "new".to_owned(),
            at: UnixMs(1),
        });
        post.reactions.clear();
        let expected = [Change::Text, Change::Reactions];
        assert_eq!(shown.changed(&post), expected);
        assert_eq!(shown.changed(&post), []);
        post.deleted_at = Some(UnixMs(1));
        assert_eq!(shown.changed(&post), [Change::Deleted]);
        assert_eq!(shown.changed(&post), []);
    }
}
