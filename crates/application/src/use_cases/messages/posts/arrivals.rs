//! Reads posts in the order in which they arrived, from a cursor on. Bots use this to handle each post, also after a
//! restart.
//!
//! The store gives each post an *arrival number*: the millisecond of its arrival times [`ARRIVALS_PER_MS`], plus a
//! count. Each topic of the store numbers its own posts, so a cursor also names that topic, its *source*. When a topic
//! is recreated, or the user follows another founder in a community, the posts come from another stored topic. The
//! cursor is then translated into the numbers of that one.
//!
//! Must never move a cursor past a post that the reader would see and has not got. Where that cannot be known, a post
//! comes twice.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{EventId, TopicId, TopicRef, UnixMs};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    ports::ARRIVALS_PER_MS,
    use_cases::{
        context::{Local, PAGE_POSTS_MAX, Stored},
        lookup::scope::{Scope, Source},
    },
    views::{Arrival, PostView},
};

/// A position in the order in which this device received the posts of a topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cursor {
    /// The topic of the store that numbered the posts.
    source: TopicId,
    /// The arrival number of the last post before the position.
    arrival: u64,
    /// When the reader came to the position.
    reached_at: UnixMs,
    /// The position in the previous source. The new source may have copies of posts that the reader got there.
    earlier: Option<EarlierPosition>,
    /// When a bot first started. It takes no post that was written before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    since: Option<UnixMs>,
}

impl Cursor {
    /// The position before all posts of a topic, for a bot that first started at `since`.
    pub(crate) fn before_all(topic: TopicId, since: UnixMs) -> Self {
        Self {
            source: topic,
            arrival: 0,
            reached_at: since,
            earlier: None,
            since: Some(since),
        }
    }

    /// Makes a feed leave out the posts that were written before this time, such as the history that a new member gets.
    #[must_use]
    pub fn written_since(self, since: UnixMs) -> Self {
        let since = Some(since);
        Self { since, ..self }
    }

    /// Whether a post is too old for the reader. One that arrives live is new, whatever its writer's clock says. A start
    /// that lies in the future comes from a wrong clock, and must not silence a bot.
    pub(crate) fn leaves_out(&self, post: &PostView, arrival: Arrival, now: UnixMs) -> bool {
        let since = self.since.filter(|since| !since.is_ahead_of(now));
        arrival != Arrival::Live && since.is_some_and(|since| post.event.order().at() < since)
    }

    /// Returns the cursor at another arrival number. `reached_at` changes only if the position does.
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

/// The position at which a reader left a source.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct EarlierPosition {
    source: TopicId,
    arrival: u64,
}

/// A post, and the position just after it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArrivedPost {
    /// The post as it is now.
    pub post: PostView,
    /// The cursor to continue from once the post is handled.
    pub cursor: Cursor,
}

/// Posts in the order of their arrival.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrivals {
    /// The posts, without those of muted authors.
    pub posts: Vec<ArrivedPost>,
    /// The cursor to continue from once all of them are handled.
    pub cursor: Cursor,
    /// Whether more posts have arrived after `cursor`. This can be true although `posts` is empty.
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
        // Require a running node. Only a node migrates the database, and an old schema has no arrival numbers.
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
        // If the cursor has come from another source, leave out the posts that the reader has already got there.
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
        // A page that is not full ends at the store's last number. That also brings back a cursor that lies beyond it,
        // as one does after the database was restored from a backup.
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
    /// Translates a cursor into the same position among the posts of `source`. Without a cursor, the position is after
    /// the last post.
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
                since: None,
            });
        };
        if cursor.source != shown {
            cursor.earlier = Some(EarlierPosition {
                source: cursor.source,
                arrival: cursor.arrival,
            });
            // A recreated topic has only posts that are new to the reader, so begin at its start. Any other source has
            // the same posts under other numbers, so begin at the millisecond of the old position.
            cursor.arrival = if source.earlier.contains(&cursor.source) {
                0
            } else {
                arrival_before(time_of(cursor.arrival))
            };
            cursor.source = shown;
        }
        // If the system clock was once ahead, the store goes on numbering from that future time, and so the cursor lies
        // in the future too. A database that is then restored from a backup numbers by the true time again, and the
        // cursor would skip its new posts. In that case, go back to the time at which the reader really came to the
        // position.
        if time_of(cursor.arrival) > cursor.reached_at
            && self.store.arrivals(shown, cursor.arrival, 1).await?.last < cursor.arrival
        {
            cursor.arrival = arrival_before(cursor.reached_at);
        }
        Ok(cursor)
    }

    /// Returns those of `posts` that the reader had already got from the previous source.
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
        // The reader has not got a post that the previous source lacks, or that comes after the old position there.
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
