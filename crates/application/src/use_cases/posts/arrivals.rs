//! Reads posts in the order in which they arrived, from a cursor on.
//!
//! Must never move a cursor past a post that the reader would see and has not got. Where that cannot be known, a
//! post comes twice.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{EventId, TopicId, TopicRef, UnixMs};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    ports::ARRIVALS_PER_MS,
    use_cases::{
        context::{Local, PAGE_POSTS_MAX, Stored},
        scope::{Scope, Source},
    },
    views::PostView,
};

/// A position in the order in which this device received the posts of a topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cursor {
    /// The topic of the store that numbered the posts. A new founder or a move puts another one in its place.
    source: TopicId,
    /// The arrival number of the last post before the position.
    arrival: u64,
    /// When the reader came to the position.
    reached_at: UnixMs,
    /// The position in the source before this one, whose posts may come again as copies.
    earlier: Option<EarlierPosition>,
}

impl Cursor {
    fn moved_to(self, arrival: u64, now: UnixMs) -> Self {
        if arrival == self.arrival {
            return self;
        }
        Self {
            arrival,
            reached_at: now,
            ..self
        }
    }
}

/// Where a reader left a source.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct EarlierPosition {
    source: TopicId,
    arrival: u64,
}

/// A post, and the position behind it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArrivedPost {
    /// The post as it is now.
    pub post: PostView,
    /// Where to go on once it is handled.
    pub cursor: Cursor,
}

/// Posts in the order of their arrival.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrivals {
    /// The posts, without those of muted authors.
    pub posts: Vec<ArrivedPost>,
    /// Where to go on once all of them are handled.
    pub cursor: Cursor,
    /// Whether more has arrived behind `cursor`. It can be so although `posts` is empty.
    pub has_more: bool,
}

impl Local {
    pub(crate) async fn list_arrivals(
        &self,
        topic: &TopicRef,
        after: Option<Cursor>,
        limit: u32,
        scope: Scope,
    ) -> Result<Arrivals, Failure> {
        // Without a node the database may have a schema that numbers nothing.
        self.node()?;
        let stored = self.stored();
        let (_, source) = stored.resolve_source(topic, scope).await?;
        let shown = source.shown();
        let after = stored.adapt_cursor(after, &source).await?;
        let limit = limit.clamp(1, PAGE_POSTS_MAX);
        let found = stored.store.arrivals(shown, after.arrival, limit).await?;
        let ids = Vec::from_iter(found.posts.iter().map(|(_, id)| *id));
        let mut posts = stored.get_stored_posts(shown, ids).await?;
        let muted = stored.store.muted().await?;
        posts.retain(|post| !muted.contains(&post.author.pubkey));
        if let Some(earlier) = after.earlier {
            let passed = stored.find_passed(earlier, &posts).await?;
            posts.retain(|post| !passed.contains(&post.event.id()));
        }
        let posts = self.complete_posts(&source, posts).await?;
        let mut posts = BTreeMap::from_iter(posts.into_iter().map(|it| (it.event.id(), it)));
        let now = stored.now();
        let arrived = found.posts.iter().filter_map(|&(arrival, id)| {
            let post = posts.remove(&id)?;
            let cursor = after.moved_to(arrival, now);
            Some(ArrivedPost { post, cursor })
        });
        // A cursor beyond `last` is from a database that this one has replaced, and comes back to it here.
        let end_of_full_page = found.posts.get(limit as usize - 1);
        let arrival = end_of_full_page.map_or(found.last, |(arrival, _)| *arrival);
        Ok(Arrivals {
            posts: arrived.collect(),
            cursor: after.moved_to(arrival, now),
            has_more: arrival < found.last,
        })
    }
}

impl Stored {
    /// The same position among the posts of `source`. Without a cursor it is behind all of them.
    async fn adapt_cursor(
        &self,
        cursor: Option<Cursor>,
        source: &Source,
    ) -> Result<Cursor, Failure> {
        let shown = source.shown();
        let Some(mut cursor) = cursor else {
            return Ok(Cursor {
                source: shown,
                arrival: u64::MAX,
                reached_at: self.now(),
                earlier: None,
            });
        };
        if cursor.source != shown {
            cursor.earlier = Some(EarlierPosition {
                source: cursor.source,
                arrival: cursor.arrival,
            });
            // The reader has no post of a recreated topic yet. Other sources agree only on the millisecond.
            cursor.arrival = if source.earlier.contains(&cursor.source) {
                0
            } else {
                arrival_before(time_of(cursor.arrival))
            };
            cursor.source = shown;
        }
        // A clock that was once ahead leaves its numbers ahead. A restored database numbers by the true time again.
        if time_of(cursor.arrival) > cursor.reached_at
            && self.store.arrivals(shown, cursor.arrival, 1).await?.last < cursor.arrival
        {
            cursor.arrival = arrival_before(cursor.reached_at);
        }
        Ok(cursor)
    }

    /// Those of `posts` that the reader had passed when it left the earlier source.
    async fn find_passed(
        &self,
        earlier: EarlierPosition,
        posts: &[PostView],
    ) -> Result<BTreeSet<EventId>, Failure> {
        let EarlierPosition { source, arrival } = earlier;
        let older = posts
            .iter()
            .filter(|post| post.received_at <= time_of(arrival));
        let older = Vec::from_iter(older.map(|post| post.event.id()));
        let mut passed = BTreeSet::from_iter(older.iter().copied());
        if passed.is_empty() {
            return Ok(passed);
        }
        let missing = self.store.missing(source, older).await?;
        let due = self.store.arrivals(source, arrival, u32::MAX).await?.posts;
        for id in missing.iter().chain(due.iter().map(|(_, id)| id)) {
            passed.remove(id);
        }
        Ok(passed)
    }
}

/// The latest time at which the post with this number can have arrived.
fn time_of(arrival: u64) -> UnixMs {
    UnixMs(arrival / ARRIVALS_PER_MS)
}

/// The position before all posts that arrived at this time or later.
fn arrival_before(at: UnixMs) -> u64 {
    at.0.saturating_mul(ARRIVALS_PER_MS).saturating_sub(1)
}
