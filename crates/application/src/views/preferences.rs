//! What a person has chosen for a topic, and what follows from it.

use kukuri_domain::{TopicId, TopicName};
use serde::{Deserialize, Serialize};

use super::PostView;

/// Which posts of a topic notify.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum NotifyLevel {
    /// Every post of somebody else.
    All,
    /// Posts that mention this person or reply to them.
    #[default]
    Mine,
    /// No post.
    None,
}

/// A person's choices for one topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TopicPreferences {
    /// The topic.
    pub topic_id: TopicId,
    /// Whether it is muted on all devices. A muted topic never notifies.
    pub is_muted: bool,
    /// Which posts notify on this device.
    pub notify: NotifyLevel,
}

/// A post that notifies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NotificationView {
    /// The name of its topic.
    pub topic: TopicName,
    /// Whether it mentions this person or replies to them.
    pub is_for_me: bool,
    /// The post.
    pub post: PostView,
}

/// What to read again after a change on any device of this person.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Changed {
    /// Which items of the inbox are new.
    Inbox,
    /// The preferences of topics.
    Preferences,
    /// A draft.
    Drafts,
}
