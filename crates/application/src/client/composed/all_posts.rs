//! Follows the posts of all topics and direct messages, also of those that are joined later.
//!
//! As in `post_feed`, an event only wakes the feed, which then reads after that topic's cursor. The topics take turns,
//! so that a long history in one delays no other.

use std::collections::{BTreeMap, VecDeque};

use kukuri_domain::{TopicId, TopicRef, UnixMs};
use serde::{Deserialize, Serialize};

use super::post_feed::infer_arrival;
use crate::{
    Code, Failure,
    client::{ArrivedPost, Client, Cursor, NodeEvents},
    views::{Arrival, NodeEvent, PostView, TopicEvent, TopicView},
};

/// How far a reader of all topics has come. It outlasts a node.
#[derive(Debug, Clone, Default)]
pub struct AllCursors {
    /// When the reader first started. Nothing that was written before is read.
    since: UnixMs,
    cursors: BTreeMap<TopicId, Cursor>,
}

/// One part of [`AllCursors`], as a line of a cursor file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum FeedPosition {
    /// The position in one topic.
    In {
        /// The topic.
        topic_id: TopicId,
        /// The position.
        cursor: Cursor,
    },
    /// The reader's first start.
    Start {
        /// Its time.
        since: UnixMs,
    },
}

impl AllCursors {
    /// Takes a position that was saved or handled.
    pub fn record(&mut self, position: FeedPosition) {
        match position {
            FeedPosition::Start { since } => self.since = since,
            FeedPosition::In { topic_id, cursor } => drop(self.cursors.insert(topic_id, cursor)),
        }
    }

    /// All that has to be saved.
    pub fn positions(&self) -> impl Iterator<Item = FeedPosition> {
        let cursors = self.cursors.iter().map(|(id, cursor)| FeedPosition::In {
            topic_id: *id,
            cursor: *cursor,
        });
        let start = FeedPosition::Start { since: self.since };
        [start].into_iter().chain(cursors)
    }
}

/// An item of [`AllPosts`].
#[derive(Debug)]
pub enum InAnyTopic {
    /// A post, which may be a deleted one. Record the position once it is handled.
    Post(Box<TopicView>, Box<PostView>, Arrival, FeedPosition),
    /// The owner has recreated this topic, and a thief may write in it. Its posts wait until the user chooses to stay.
    Held(Box<TopicView>),
}

/// A feed of the posts of all topics.
pub struct AllPosts<'a> {
    client: &'a Client,
    events: NodeEvents,
    /// How far the feed has read, which may be further than its caller has come.
    read: AllCursors,
    /// The topics that may have posts after their cursors.
    behind: VecDeque<TopicId>,
    /// Whether any topic may be behind.
    must_list: bool,
    /// The last event about a new post. Only that says whether the post arrived live.
    announced: Option<NodeEvent>,
    holds_recreated: bool,
}

impl Client {
    /// The position after all posts that are here now.
    ///
    /// # Errors
    /// Those of [`arrivals`](Self::arrivals).
    pub async fn all_cursors(&self) -> Result<AllCursors, Failure> {
        let since = self.now();
        let mut cursors = BTreeMap::new();
        for topic in self.topics().await? {
            let now = self.arrivals(&topic.named(), None, 1).await?.cursor;
            cursors.insert(topic.id, now.written_since(since));
        }
        Ok(AllCursors { since, cursors })
    }

    /// Follows the posts of all topics after these cursors. A caller that acts on posts sets `holds_recreated`.
    ///
    /// # Errors
    /// Those of [`subscribe_all`](Self::subscribe_all).
    pub async fn follow_all_posts(
        &self,
        cursors: &AllCursors,
        holds_recreated: bool,
    ) -> Result<AllPosts<'_>, Failure> {
        Ok(AllPosts {
            client: self,
            events: self.subscribe_all().await?,
            read: cursors.clone(),
            behind: VecDeque::new(),
            must_list: true,
            announced: None,
            holds_recreated,
        })
    }
}

impl AllPosts<'_> {
    /// The next item; `None` once the node is gone. After an error or a cancelled call, drop this feed.
    ///
    /// # Errors
    /// Those of [`Client::arrivals`].
    pub async fn next_item(&mut self) -> Result<Option<InAnyTopic>, Failure> {
        loop {
            if std::mem::take(&mut self.must_list) {
                let topics = self.client.topics().await?;
                self.behind = topics.iter().map(|topic| topic.id).collect();
            }
            if let Some(topic) = self.behind.pop_front() {
                match self.read_one(topic).await {
                    Ok(None) => {}
                    Err(failure) if failure.code == Code::NotJoined => {}
                    read => return read,
                }
                continue;
            }
            let Some(event) = self.events.next().await else {
                return Ok(None);
            };
            match (event.topic_id, &event.event) {
                (None, _) => self.must_list = true,
                (Some(topic), TopicEvent::Post { .. }) => {
                    self.behind.push_back(topic);
                    self.announced = Some(event);
                }
                (
                    Some(topic),
                    TopicEvent::Fetched { .. }
                    | TopicEvent::Community
                    | TopicEvent::TopicJoined
                    | TopicEvent::Resync,
                ) => self.behind.push_back(topic),
                _ => {}
            }
        }
    }

    /// Reads the next post of a topic, in its present state.
    async fn read_one(&mut self, topic_id: TopicId) -> Result<Option<InAnyTopic>, Failure> {
        let topic = TopicRef::IdPrefix(topic_id.to_string());
        let first = Cursor::before_all(topic_id, self.read.since);
        let after = self.read.cursors.get(&topic_id).copied().unwrap_or(first);
        let mut page = self.client.arrivals(&topic, Some(after), 1).await?;
        let mut item = None;
        if let Some(ArrivedPost { post, cursor }) = page.posts.pop() {
            let announced = self.announced.as_ref().map(|it| &it.event);
            let arrival = match announced {
                Some(TopicEvent::Post {
                    post: told,
                    arrival,
                }) if told.event == post.event => *arrival,
                _ => infer_arrival(&post),
            };
            if !after.leaves_out(&post, arrival, self.client.now()) {
                // The notice of a recreation that came with the post is stored by now.
                let view = Box::new(self.client.topic(&topic).await?);
                if self.holds_recreated && view.replaced.is_some() {
                    return Ok(Some(InAnyTopic::Held(view)));
                }
                let position = FeedPosition::In { topic_id, cursor };
                item = Some(InAnyTopic::Post(view, Box::new(post), arrival, position));
            }
        }
        self.read.cursors.insert(topic_id, page.cursor);
        if page.has_more {
            self.behind.push_back(topic_id);
        }
        Ok(item)
    }
}
