//! Follows the posts of a topic in the order of their arrival, for bots and scripts.
//!
//! The store numbers posts as they arrive, and a *cursor* is a position in that order. An event only wakes the feed,
//! which then reads the posts after its cursor. So a full queue or a restart loses no post, and each is returned in its
//! present state.

use std::collections::VecDeque;

use kukuri_domain::{EventId, TopicRef, circle::CircleRole};

use crate::{
    Failure,
    client::{ArrivedPost, Client, Cursor, Pending, Scope, TopicEvents},
    views::{Arrival, PostView, TopicEvent},
};

/// The number of posts that one request reads by default.
const PAGE_POSTS: u32 = 100;

/// An item of a [`PostFeed`].
#[derive(Debug)]
pub enum Followed {
    /// A post, which may be a deleted one. Save the cursor once it is handled. In a moderated topic, the user's own
    /// post has no cursor while they are not approved, and comes again after the approval.
    Post(Box<PostView>, Arrival, Option<Cursor>),
    /// The cursor has passed posts that the reader does not see.
    Skipped(Cursor),
    /// Something else has happened in the topic.
    Event(Box<TopicEvent>),
}

/// A feed of the posts after a cursor.
pub struct PostFeed<'a> {
    client: &'a Client,
    topic: TopicRef,
    events: TopicEvents,
    cursor: Cursor,
    page_posts: u32,
    ready: VecDeque<Followed>,
    /// Whether the store may have posts after the cursor.
    is_behind: bool,
    /// The post whose event has woken the feed.
    announced: Option<(EventId, Arrival)>,
    /// An event such as `Fetched`, which is held back until the posts that it reports have been returned.
    deferred: Option<TopicEvent>,
}

impl Client {
    /// Follows the posts of a topic after a cursor, or without one those that are written from now on.
    ///
    /// # Errors
    /// Those of [`subscribe`](Self::subscribe) and [`arrivals`](Self::arrivals).
    pub async fn follow_posts(
        &self,
        topic: impl Into<TopicRef>,
        cursor: Option<Cursor>,
    ) -> Result<PostFeed<'_>, Failure> {
        let topic = topic.into();
        let events = self.subscribe(&topic).await?;
        let cursor = match cursor {
            Some(cursor) => cursor,
            None => (self.arrivals(&topic, None, 1).await?.cursor).written_since(self.now()),
        };
        Ok(PostFeed {
            client: self,
            // Follow the topic by its id, because its name may pass to another topic.
            topic: TopicRef::from(&self.topic(&topic).await?.named()),
            events,
            cursor,
            page_posts: PAGE_POSTS,
            ready: VecDeque::new(),
            is_behind: true,
            announced: None,
            deferred: None,
        })
    }
}

impl PostFeed<'_> {
    /// Reads each post only when the caller asks for it, so that a slow caller still gets each post in its present
    /// state.
    pub fn read_one_by_one(&mut self) {
        self.page_posts = 1;
    }

    /// The next item; `None` once the topic was left or the node is gone. Cancel-safe.
    ///
    /// # Errors
    /// Those of [`Client::arrivals`].
    pub fn next_item(&mut self) -> Pending<'_, Option<Followed>> {
        Box::pin(async move {
            while self.ready.is_empty() {
                if self.is_behind {
                    self.read_page().await?;
                } else if let Some(event) = self.deferred.take() {
                    self.ready.push_back(Followed::Event(Box::new(event)));
                } else if let Some(event) = self.events.next().await {
                    self.take_event(event);
                } else {
                    break;
                }
            }
            Ok(self.ready.pop_front())
        })
    }

    fn take_event(&mut self, event: TopicEvent) {
        self.announced = None;
        match event {
            TopicEvent::Post { post, arrival } => {
                // In this scope the cursor counts only the posts of approved people. If the user is not approved, their
                // own post would never be read by it, so pass it on directly.
                let is_outside = self.client.scope() == Scope::Circle
                    && matches!(post.role, Some(CircleRole::Newcomer | CircleRole::Hidden));
                if is_outside {
                    self.ready
                        .push_back(Followed::Post(Box::new(post), arrival, None));
                } else {
                    self.is_behind = true;
                    self.announced = Some((post.event.id(), arrival));
                }
            }
            // Posts may have arrived without an event each, as the earlier posts of a newly approved person do.
            TopicEvent::Community | TopicEvent::Fetched { .. } => {
                self.is_behind = true;
                self.deferred = Some(event);
            }
            event => {
                self.is_behind = event == TopicEvent::Resync;
                self.ready.push_back(Followed::Event(Box::new(event)));
            }
        }
    }

    /// Reads the posts after the cursor.
    ///
    /// Only a post's event says whether it arrived live. So after such an event, reading stops at that post, and leaves
    /// the later ones to their own events.
    async fn read_page(&mut self) -> Result<(), Failure> {
        let limit = self.announced.map_or(self.page_posts, |_| 1);
        let page = self
            .client
            .arrivals(&self.topic, Some(self.cursor), limit)
            .await?;
        self.is_behind = page.has_more;
        for ArrivedPost { post, cursor } in page.posts {
            let announced = self.announced.filter(|(id, _)| *id == post.event.id());
            self.is_behind &= announced.is_none();
            let arrival = announced.map_or_else(|| infer_arrival(&post), |(_, arrival)| arrival);
            if !cursor.leaves_out(&post, arrival, self.client.now()) {
                self.cursor = cursor;
                let item = Followed::Post(Box::new(post), arrival, Some(cursor));
                self.ready.push_back(item);
            }
        }
        if self.cursor != page.cursor {
            self.cursor = page.cursor;
            self.ready.push_back(Followed::Skipped(page.cursor));
        }
        Ok(())
    }
}

/// How a post has arrived whose event was missed. Only a post that was written here has a `delivery`.
pub(super) fn infer_arrival(post: &PostView) -> Arrival {
    match post.delivery {
        Some(_) => Arrival::Local,
        None => Arrival::Fetched,
    }
}
