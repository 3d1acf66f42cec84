//! What happens in the topics, in batches for the page.
//!
//! Owns the pace: the page is told at most 20 times a second, in a flood twice. Must never hand on
//! more than 500 events at a time: the page is then told to read again, which costs it the same
//! however many there are.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use kukuri_application::{
    client::redact_deleted,
    views::{NodeEvent, TopicEvent},
};
use kukuri_domain::{EventId, TopicId, TopicName, TopicRef};
use kukuri_node::{Client, client::NodeEvents};
use serde::{Serialize, Serializer, ser::Error as _};
use tokio::time::{Instant, timeout_at};

/// Events of one batch. If there are more, the page reads its newest page in place of them.
const BATCH_MAX: usize = 500;

/// Least time between two batches.
const PACE: Duration = Duration::from_millis(50);

/// Events of a batch from which on it is a flood.
const FLOOD: usize = 25;

/// Least time between a batch of a flood and the next one. The page merges and draws each batch,
/// and the user's keys wait for that.
const FLOOD_PACE: Duration = Duration::from_millis(500);

/// What happened since the last batch, in order: at most 500 events.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct NewsBatch {
    /// What happened.
    #[serde(serialize_with = "redacted")]
    #[cfg_attr(feature = "typescript", ts(as = "Vec<NodeEvent>"))]
    pub events: Vec<NodeEvent>,
    /// The program was started again with this topic, which the window should show.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub named: Option<TopicName>,
    /// The program was started again by a link: `take_link` has it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub has_link: bool,
    /// The inbox was chosen in the tray, or by the notification of a request.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub opens_inbox: bool,
    /// The notification of this post was clicked.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub opens_post: Option<PostLocation>,
    /// The user closes the window. The page asks what that should do, and calls `close_window`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub asks_before_closing: bool,
    /// The node has ended. Nothing follows; the window opens the profile again.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_over: bool,
}

/// A post and its topic.
#[derive(Debug, Clone, Copy, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PostLocation {
    /// The topic.
    pub topic_id: TopicId,
    /// The post.
    pub id: EventId,
}

impl NewsBatch {
    /// The batch that tells the page to read again.
    pub fn resync() -> Self {
        Self::of(vec![resync()])
    }

    /// Leaves out the posts that are deleted by now: a deletion may arrive before its post, or with it.
    pub async fn without_deleted(mut self, client: &Client) -> Self {
        let mut arrived: BTreeMap<TopicId, Vec<EventId>> = BTreeMap::new();
        for (topic, id) in self.events.iter().filter_map(post_of) {
            arrived.entry(topic).or_default().push(id);
        }
        let mut deleted = BTreeSet::new();
        for (topic, ids) in arrived {
            let by_id = TopicRef::IdPrefix(topic.to_string());
            let Ok(mut posts) = client.posts(by_id, ids).await else {
                // The page meets the failure when it reads.
                return Self::resync();
            };
            posts.retain(|post| post.deleted_at.is_some());
            deleted.extend(posts.iter().map(|post| (topic, post.event.id())));
        }
        self.events
            .retain(|event| post_of(event).is_none_or(|post| !deleted.contains(&post)));
        self
    }

    /// The ids of the posts whose text it carries.
    pub fn posts(&self) -> impl Iterator<Item = EventId> {
        self.events.iter().filter_map(post_of).map(|(_, id)| id)
    }

    /// The ids of the posts that it reports as changed.
    pub fn changed_posts(&self) -> impl Iterator<Item = EventId> {
        self.events.iter().filter_map(|news| match news.event {
            TopicEvent::PostChanged { id } => Some(id),
            _ => None,
        })
    }

    fn of(events: Vec<NodeEvent>) -> Self {
        Self {
            events,
            ..Self::default()
        }
    }
}

/// The events of a node, at the page's pace.
pub struct Batches {
    events: NodeEvents,
    /// The earliest time of the next batch.
    due: Instant,
}

impl Batches {
    /// Batches these events.
    pub fn new(events: NodeEvents) -> Self {
        let due = Instant::now();
        Self { events, due }
    }

    /// The next batch; `None` when the node is gone. Not cancel-safe.
    pub async fn next(&mut self) -> Option<NewsBatch> {
        let mut batch = vec![self.events.next().await?];
        // After a pause it is due at once, with whatever came at the same time.
        while let Ok(Some(event)) = timeout_at(self.due, self.events.next()).await {
            match batch.len() {
                ..BATCH_MAX => batch.push(event),
                _ => batch = vec![resync()],
            }
        }
        let pace = if batch.len() < FLOOD {
            PACE
        } else {
            FLOOD_PACE
        };
        self.due = Instant::now() + pace;
        let has_gap = batch.iter().any(|event| event.event == TopicEvent::Resync);
        Some(if has_gap {
            NewsBatch::resync()
        } else {
            NewsBatch::of(batch)
        })
    }
}

fn post_of(news: &NodeEvent) -> Option<(TopicId, EventId)> {
    match &news.event {
        TopicEvent::Post { post, .. } => Some((news.topic_id?, post.event.id())),
        _ => None,
    }
}

fn redacted<S: Serializer>(events: &[NodeEvent], serializer: S) -> Result<S::Ok, S::Error> {
    let mut json = serde_json::to_value(events).map_err(S::Error::custom)?;
    redact_deleted(&mut json);
    json.serialize(serializer)
}

fn resync() -> NodeEvent {
    NodeEvent::without_topic(TopicEvent::Resync)
}

#[cfg(test)]
mod tests;
