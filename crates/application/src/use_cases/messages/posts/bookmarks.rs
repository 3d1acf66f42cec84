//! Adds, removes and lists bookmarks.
//!
//! Each change stores a record with its time, and a removal is a record too, so that the newest change wins among the
//! user's devices. Must never reveal a bookmark to other people.

use std::collections::BTreeSet;

use kukuri_domain::{EventId, EventRef, TopicRef, UnixMs};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    catalogue::problems::PostProblem,
    ports::{BookmarkRecord, StoredBookmark},
    use_cases::{
        context::{Local, PAGE_POSTS_MAX, Stored},
        lookup::scope::Scope,
    },
    views::BookmarkView,
};

/// A request for a page of bookmarks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BookmarkQuery {
    /// The most bookmarks to return, up to [`PAGE_POSTS_MAX`].
    pub limit: u32,
    /// Only posts that were bookmarked before this time.
    #[serde(default)]
    pub before: Option<UnixMs>,
}

impl Local {
    pub(crate) async fn list_bookmarks(
        &self,
        query: BookmarkQuery,
        scope: Scope,
    ) -> Result<Vec<BookmarkView>, Failure> {
        let stored = self.stored();
        let sources = stored
            .load_sources(&stored.list_joined().await?, scope)
            .await?;
        let mut kept = stored.list_bookmarks(query).await?;
        let posts = kept.iter_mut();
        let posts = posts.filter_map(|one| Some((one.topic_id, one.post.as_mut()?)));
        self.complete_posts_by_topic(&sources, posts.collect())
            .await?;
        Ok(kept)
    }

    /// Bookmarks a post. Returns whether that has changed anything.
    pub(crate) async fn add_bookmark(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<bool, Failure> {
        match self.stored().new_bookmark(topic, id).await? {
            Some(record) => self.set_bookmark(record).await,
            None => Ok(false),
        }
    }

    pub(crate) async fn remove_bookmark(&self, id: EventRef) -> Result<EventId, Failure> {
        let (post, records) = self.stored().build_tombstones(id).await?;
        for record in records {
            self.set_bookmark(record).await?;
        }
        Ok(post)
    }

    async fn set_bookmark(&self, record: BookmarkRecord) -> Result<bool, Failure> {
        let node = match self {
            Self::Running(node) => node,
            Self::Stored(stored) => return Ok(stored.store.set_bookmark(record).await?),
        };
        let is_applied = match node.engine.topic(&record.topic) {
            Some(topic) => topic.set_bookmark(record).await?,
            // A topic that was left has no actor, but its posts can still be read and bookmarked.
            None => node.stored.store.set_bookmark(record).await?,
        };
        // Wake the task that syncs the user's devices, so that the others get the change.
        node.devices.changed();
        Ok(is_applied)
    }
}

impl Stored {
    pub(crate) async fn list_bookmarks(
        &self,
        query: BookmarkQuery,
    ) -> Result<Vec<BookmarkView>, Failure> {
        let limit = query.limit.min(PAGE_POSTS_MAX);
        let reader = self.profile.author;
        let kept = self.store.bookmarks(reader, limit, query.before).await?;
        let joined = self.list_joined().await?;
        let communities = self.list_communities().await?;
        let view = |mut kept: StoredBookmark| {
            // A bookmark in a community may be stored under the circle topic, which has the posts of approved people.
            // Views never show that topic, so name the community's public topic instead.
            if let Some(community) = communities
                .iter()
                .find(|it| it.circle.id() == kept.record.topic)
            {
                kept.record.topic = community.topic.id;
            }
            // The topic may have been renamed since.
            if let Some(topic) = joined.iter().find(|topic| topic.id == kept.record.topic) {
                kept.record.name = topic.name.clone();
            }
            BookmarkView::from(kept)
        };
        Ok(kept.into_iter().map(view).collect())
    }

    /// The record that bookmarks a post. Returns `None` if it is bookmarked already.
    async fn new_bookmark(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<Option<BookmarkRecord>, Failure> {
        let mut topic = self.find_readable(topic).await?;
        // Store the bookmark under the stored topic that has the post, which may be a circle topic or a replaced one.
        topic.id = self.find_holder(&topic, id).await?;
        let reader = self.profile.author;
        let posts = self.store.posts_by_id(topic.id, vec![id], reader).await?;
        let post = posts.first();
        let post = post.ok_or_else(|| Failure::no_post(&topic.name, id.into()))?;
        if post.bookmarked_at.is_some() {
            return Ok(None);
        }
        if post.deleted_at.is_some() {
            return Err(PostProblem::PostDeleted { id }.into());
        }
        let records = self.store.bookmark_records().await?;
        let is_same = |record: &&BookmarkRecord| record.topic == topic.id && record.post == id;
        Ok(Some(BookmarkRecord {
            topic: topic.id,
            name: topic.name,
            post: id,
            at: self.timestamp_after(records.iter().find(is_same)),
            is_kept: true,
        }))
    }

    /// Finds the bookmarked post whose id is or begins with `id`. Returns it with the records that remove its bookmark
    /// (*tombstones*), one for each topic in which it is bookmarked.
    async fn build_tombstones(
        &self,
        id: EventRef,
    ) -> Result<(EventId, Vec<BookmarkRecord>), Failure> {
        let mut records = self.store.bookmark_records().await?;
        records.retain(|record| record.is_kept && id.ids().contains(&record.post));
        let posts: BTreeSet<EventId> = records.iter().map(|record| record.post).collect();
        let posts: Vec<EventId> = posts.into_iter().collect();
        let [post] = posts.as_slice() else {
            return Err(if posts.is_empty() {
                PostProblem::NoBookmark { post: id }.into()
            } else {
                Failure::ambiguous_post(id, &posts)
            });
        };
        for record in &mut records {
            record.at = self.timestamp_after(Some(record));
            record.is_kept = false;
        }
        Ok((*post, records))
    }

    /// A timestamp that supersedes `record`, even if the clock of the device that wrote it is ahead.
    fn timestamp_after(&self, record: Option<&BookmarkRecord>) -> UnixMs {
        let next = record.map_or(UnixMs(0), |record| UnixMs(record.at.0.saturating_add(1)));
        self.now().max(next)
    }
}
