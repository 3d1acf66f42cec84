//! The views of presence in private topics: who is online, who is typing, and how far they have read the user's posts.

use kukuri_domain::{AuthorId, PeerId, TopicId, UnixMs};
use serde::{Deserialize, Serialize};

use super::{AuthorView, json};

/// Who is online and who is typing. Neither is shared in public topics.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PresenceView {
    /// The other people whom this device has ever seen online in a joined private topic.
    pub people: Vec<PersonPresence>,
    /// This person's other devices that are online in such a topic.
    pub own_devices: Vec<PeerId>,
    /// The other people who are typing, without muted ones.
    pub typing: Vec<TypingView>,
    /// Whether this device sends and shows typing indicators.
    pub shares_typing: bool,
    /// How far the others have read this person's posts. Empty unless this device shares read marks.
    pub read: Vec<ReadView>,
    /// Whether this device sends and shows read marks.
    pub shares_reading: bool,
}

/// Whether a person is online.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PersonPresence {
    /// Who.
    pub person: AuthorId,
    /// Whether one of their devices is connected to this one, directly or through other members.
    pub is_online: bool,
    /// When this device last saw them online; `None` while they are.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub last_seen: Option<UnixMs>,
    /// Their devices that are online.
    pub online_devices: Vec<PeerId>,
    /// Whether they are using kukuri now. A node that merely runs is not active.
    pub is_active: bool,
    /// When this device last saw them active; `None` while they are, or if it never did.
    #[serde(default, with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub last_active: Option<UnixMs>,
}

/// How far somebody has read this person's posts in a topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReadView {
    /// Where.
    pub topic_id: TopicId,
    /// Who.
    pub person: AuthorId,
    /// When the newest post or edit that they have read was written.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub until: UnixMs,
}

/// Somebody who is typing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TypingView {
    /// Where.
    pub topic_id: TopicId,
    /// Who.
    pub author: AuthorView,
}
