//! The view of a bookmark: a post that the user has saved for later, in any topic.

use kukuri_domain::{EventId, TopicId, TopicName, UnixMs};
use serde::{Deserialize, Serialize};

use super::{PostView, json};
use crate::ports::StoredBookmark;

/// A bookmarked post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BookmarkView {
    /// In which topic, which may have been left.
    pub topic: TopicName,
    /// The id of that topic.
    pub topic_id: TopicId,
    /// The id of the post.
    pub id: EventId,
    /// When it was bookmarked.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// The post; `None` while this device does not have it.
    pub post: Option<PostView>,
}

impl From<StoredBookmark> for BookmarkView {
    fn from(StoredBookmark { record, post }: StoredBookmark) -> Self {
        Self {
            topic: record.name,
            topic_id: record.topic,
            id: record.post,
            at: record.at,
            post: post.map(PostView::from),
        }
    }
}
