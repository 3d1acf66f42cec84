//! The posts that the reader keeps, and how this profile notes them.
//!
//! Owns which note is made. Must never tell other people: a bookmark is for the reader alone.

use std::collections::BTreeSet;

use kukuri_domain::{EventId, EventRef, TopicRef, UnixMs};
use serde::{Deserialize, Serialize};

use super::{Local, PAGE_POSTS_MAX, Stored};
use crate::{
    Failure,
    catalogue::problems::PostProblem,
    ports::{BookmarkRecord, StoredBookmark},
    views::BookmarkView,
};

/// Which bookmarks are wanted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BookmarkQuery {
    /// How many at most, up to [`PAGE_POSTS_MAX`].
    pub limit: u32,
    /// Only posts that were kept before this time.
    #[serde(default)]
    pub before: Option<UnixMs>,
}

impl Local {
    pub(super) async fn add_bookmark(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<bool, Failure> {
        match self.stored().new_bookmark(topic, id).await? {
            Some(note) => self.set_bookmark(note).await,
            None => Ok(false),
        }
    }

    pub(super) async fn remove_bookmark(&self, id: EventRef) -> Result<EventId, Failure> {
        let (post, notes) = self.stored().without_bookmark(id).await?;
        for note in notes {
            self.set_bookmark(note).await?;
        }
        Ok(post)
    }

    async fn set_bookmark(&self, note: BookmarkRecord) -> Result<bool, Failure> {
        let node = match self {
            Self::Running(node) => node,
            Self::Stored(stored) => return Ok(stored.store.set_bookmark(note).await?),
        };
        let counts = match node.engine.topic(&note.topic) {
            Some(topic) => topic.set_bookmark(note).await?,
            // It was left, and can still be read.
            None => node.stored.store.set_bookmark(note).await?,
        };
        node.devices.changed();
        Ok(counts)
    }
}

impl Stored {
    pub(super) async fn bookmarks(
        &self,
        query: BookmarkQuery,
    ) -> Result<Vec<BookmarkView>, Failure> {
        let limit = query.limit.min(PAGE_POSTS_MAX);
        let reader = self.profile.author;
        let kept = self.store.bookmarks(reader, limit, query.before).await?;
        let joined = self.joined().await?;
        let view = |mut kept: StoredBookmark| {
            // The topic may have been renamed since.
            if let Some(topic) = joined.iter().find(|topic| topic.id == kept.note.topic) {
                kept.note.name = topic.name.clone();
            }
            BookmarkView::from(kept)
        };
        Ok(kept.into_iter().map(view).collect())
    }

    /// The note that keeps a post; `None` if it is kept already.
    async fn new_bookmark(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<Option<BookmarkRecord>, Failure> {
        let topic = self.find_kept(topic).await?;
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
        let notes = self.store.bookmark_records().await?;
        let is_same = |note: &&BookmarkRecord| note.topic == topic.id && note.post == id;
        Ok(Some(BookmarkRecord {
            topic: topic.id,
            name: topic.name,
            post: id,
            at: self.after(notes.iter().find(is_same)),
            is_kept: true,
        }))
    }

    /// The post that is meant, and the notes that it is kept no longer: one for each topic.
    async fn without_bookmark(
        &self,
        id: EventRef,
    ) -> Result<(EventId, Vec<BookmarkRecord>), Failure> {
        let mut notes = self.store.bookmark_records().await?;
        notes.retain(|note| note.is_kept && id.ids().contains(&note.post));
        let posts: BTreeSet<EventId> = notes.iter().map(|note| note.post).collect();
        let posts: Vec<EventId> = posts.into_iter().collect();
        let [post] = posts.as_slice() else {
            return Err(match posts.is_empty() {
                true => PostProblem::NoBookmark { post: id }.into(),
                false => Failure::ambiguous_post(id, &posts),
            });
        };
        for note in &mut notes {
            note.at = self.after(Some(note));
            note.is_kept = false;
        }
        Ok((*post, notes))
    }

    /// The time of a note that counts in place of this one, which another device may have made by a
    /// clock that is ahead.
    fn after(&self, note: Option<&BookmarkRecord>) -> UnixMs {
        let next = note.map_or(UnixMs(0), |note| UnixMs(note.at.0.saturating_add(1)));
        self.now().max(next)
    }
}
