//! Which posts arrived after the removal of their authors from a private topic.

use std::collections::{HashMap, HashSet};

use kukuri_application::views::{PostView, RemovalView};
use kukuri_domain::{EventId, TopicRef, UnixMs};

/// The removals of the topics on this screen, and the posts that came after them.
#[derive(Debug, Clone, Default)]
pub struct Removals {
    /// Each with the time at which the node was asked; `None` for a public topic.
    topics: HashMap<TopicRef, Option<(UnixMs, Vec<RemovalView>)>>,
    late: HashSet<EventId>,
}

impl Removals {
    /// Whether the removals are known up to the arrival of this post.
    pub fn cover(&self, topic: &TopicRef, post: &PostView) -> bool {
        match self.topics.get(topic) {
            None => false,
            Some(None) => true,
            Some(Some((asked_at, _))) => post.received_at <= *asked_at,
        }
    }

    /// Records the answer of the node.
    pub fn record(
        &mut self,
        topic: TopicRef,
        asked_at: UnixMs,
        removals: Option<Vec<RemovalView>>,
    ) {
        self.topics
            .insert(topic, removals.map(|removals| (asked_at, removals)));
    }

    /// Records whether a post of the topic is late.
    pub fn check(&mut self, topic: &TopicRef, post: &PostView) {
        if let Some(Some((_, removals))) = self.topics.get(topic)
            && removals.iter().any(|removal| removal.is_before(post))
        {
            self.late.insert(post.event.id());
        }
    }

    pub(super) fn is_late(&self, post: &PostView) -> bool {
        self.late.contains(&post.event.id())
    }
}
