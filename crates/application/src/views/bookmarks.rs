//! The posts that a reader keeps.

use kukuri_domain::{EventId, TopicId, TopicName, UnixMs};
use serde::{Deserialize, Serialize};

use super::{PostView, json, topics};
use crate::ports::StoredBookmark;

/// A post that the reader keeps.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BookmarkView {
    /// In which topic, which may have been left.
    pub topic: TopicName,
    /// The id of that topic.
    #[serde(default = "topics::unknown_id")]
    pub topic_id: TopicId,
    /// Which post.
    pub id: EventId,
    /// Since when.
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
