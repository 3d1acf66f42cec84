//! The views of the user's choices about notifications, of a post that causes one, and of what a change affects.

use kukuri_domain::{EventId, TopicId, TopicName, UnixMs, topic::Visibility};
use serde::{Deserialize, Serialize};

use super::{PostView, json};

/// Which posts of a topic cause a notification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum NotifyLevel {
    /// Every post of somebody else.
    All,
    /// Posts that mention this person or reply to them.
    Mine,
    /// No post.
    None,
}

impl NotifyLevel {
    /// The level of a topic for which the user has chosen none.
    pub fn default_for(visibility: Visibility) -> Self {
        match visibility {
            Visibility::Private => Self::All,
            Visibility::Public => Self::Mine,
        }
    }
}

/// The text that the user has typed in a topic or in one of its threads, and not sent yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DraftView {
    /// The topic.
    pub topic_id: TopicId,
    /// The first post of the thread, if the draft is in one.
    pub thread: Option<EventId>,
    /// The text, which is never empty.
    pub text: String,
}

/// A person's choices for one topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TopicPreferences {
    /// The topic.
    pub topic_id: TopicId,
    /// Whether it is muted on all devices. A muted topic never notifies.
    pub is_muted: bool,
    /// When the mute ends. Absent if it has no end, or if the topic is not muted.
    #[serde(
        default,
        with = "json::time_option",
        skip_serializing_if = "Option::is_none"
    )]
    #[cfg_attr(feature = "typescript", ts(optional, type = "string"))]
    pub muted_until: Option<UnixMs>,
    /// Which posts notify on this device.
    pub notify: NotifyLevel,
}

/// A post that causes a notification, with what is needed to word it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NotificationView {
    /// The name of its topic.
    pub topic: TopicName,
    /// Whether it mentions this person or replies to them.
    pub is_for_me: bool,
    /// The post.
    pub post: PostView,
    /// The id of its topic.
    pub topic_id: TopicId,
    /// The title of its topic.
    pub title: Option<String>,
    /// Whether its topic is a direct message.
    pub is_talk: bool,
    /// The user's nickname for its author.
    pub nickname: Option<String>,
    /// Whether it is old news: a device of this person has read it, or it was written before this device joined the
    /// topic.
    pub is_old: bool,
}

/// The data that a screen should read again, after a change on any of the user's devices.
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
    /// A nickname or the spelling of a topic. It is also sent for other changes to a topic's view, such as a move,
    /// and when a topic is erased.
    Names,
    /// Who is online or typing.
    Presence,
    /// A person's profile photo, or a topic's photo.
    Photos,
    /// The list of members who ask for a new key after a theft.
    KeyRequests,
}
