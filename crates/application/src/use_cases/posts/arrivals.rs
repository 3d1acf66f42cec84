//! Reads posts in the order in which they arrived, from a cursor on.
//!
//! Must never move a cursor past a post that the reader would see and has not got. Where that cannot be known, a
//! post comes twice.

use std::collections::BTreeMap;

use kukuri_domain::{TopicId, TopicRef, UnixMs};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    ports::ARRIVALS_PER_MS,
    use_cases::{
        context::{Local, PAGE_POSTS_MAX, Stored},
        scope::Scope,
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
    /// Posts that this device received before this time are copies from the earlier source.
    since: UnixMs,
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
        let after = stored.adapt_cursor(after, shown).await?;
        let limit = limit.clamp(1, PAGE_POSTS_MAX);
        let found = stored.store.arrivals(shown, after.arrival, limit).await?;
        let ids = Vec::from_iter(found.posts.iter().map(|(_, id)| *id));
        let mut posts = stored.get_posts(shown, ids).await?;
        let muted = stored.store.muted().await?;
        posts
            .retain(|post| post.received_at >= after.since && !muted.contains(&post.author.pubkey));
        let posts = self.complete_posts(&source, posts).await?;
        let mut posts = BTreeMap::from_iter(posts.into_iter().map(|it| (it.event.id(), it)));
        let arrived = found.posts.iter().filter_map(|&(arrival, id)| {
            let post = posts.remove(&id)?;
            let cursor = Cursor { arrival, ..after };
            Some(ArrivedPost { post, cursor })
        });
        // A cursor beyond `last` is from a database that this one has replaced, and comes back to it here.
        let end_of_full_page = found.posts.get(limit as usize - 1);
        let arrival = end_of_full_page.map_or(found.last, |(arrival, _)| *arrival);
        Ok(Arrivals {
            posts: arrived.collect(),
            cursor: Cursor { arrival, ..after },
            has_more: arrival < found.last,
        })
    }
}

impl Stored {
    /// The same position among the posts of `source`. Without a cursor it is behind all of them.
    async fn adapt_cursor(
        &self,
        cursor: Option<Cursor>,
        source: TopicId,
    ) -> Result<Cursor, Failure> {
        let mut cursor = cursor.unwrap_or(Cursor {
            source,
            arrival: u64::MAX,
            since: UnixMs(0),
        });
        if cursor.source != source {
            let due = self
                .store
                .arrivals(cursor.source, cursor.arrival, 1)
                .await?;
            let since = match due.posts.first() {
                Some((first, _)) => first / ARRIVALS_PER_MS,
                None => cursor.arrival / ARRIVALS_PER_MS + 1,
            };
            cursor = Cursor {
                source,
                arrival: since.saturating_mul(ARRIVALS_PER_MS).saturating_sub(1),
                since: UnixMs(since),
            };
        }
        // The clock was put back, and new posts would look like copies.
        if cursor.since > UnixMs(self.now().0 + 1) {
            cursor.since = UnixMs(0);
        }
        Ok(cursor)
    }
}
