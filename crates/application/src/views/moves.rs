//! The views of a move from a private topic to the one that replaces it.
//!
//! The *owner key* that founded a topic cannot be revoked. So if a thief has it, the owner *recreates* the topic. The
//! old one then shows a warning, and each member decides whether to *move* to the new one or to stay.
//! `use_cases::devices::recovery` explains the steps.

use kukuri_domain::{EventId, TopicId, TopicName, UnixMs};
use serde::{Deserialize, Serialize};

use super::{AuthorView, json};

/// The warning in a topic whose owner has recreated it. Nothing can be written there until the user moves or stays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReplacedView {
    /// The owner who has recreated it. The thief can sign in the owner's name too, so the warning itself may be forged.
    pub by: AuthorView,
    /// The new topic; `None` until this person has joined it.
    pub new_topic: Option<TopicName>,
    /// Its id.
    pub new_topic_id: Option<TopicId>,
    /// Whether the user has moved. The owner's node keeps the old topic running after that, until all members have
    /// joined the new one.
    pub has_moved: bool,
    /// A topic to which the owner has invited this person, and that has not let them in yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub waits_for: Option<TopicName>,
}

/// The old topic that a recreated one replaces.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReplacesView {
    /// The old topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// What the user has chosen.
    pub state: MoveState,
    /// The time from which messages of the old topic may be missing, if this device moved without having synced the old
    /// topic since the owner announced the new one.
    #[serde(
        default,
        with = "json::time_option",
        skip_serializing_if = "Option::is_none"
    )]
    #[cfg_attr(feature = "typescript", ts(optional, type = "string"))]
    pub missing_since: Option<UnixMs>,
}

/// The user's answer to the offer of a move.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum MoveState {
    /// The user has not answered yet.
    Offered,
    /// They stay in the old topic, and can still move.
    Declined,
    /// They have moved.
    Moved,
}

/// What the user is shown before they decide to move to a recreated topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MoveOfferView {
    /// The new topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// The old topic.
    pub old_topic: TopicName,
    /// Its id.
    pub old_topic_id: TopicId,
    /// The owner of both.
    pub by: AuthorView,
    /// The safety words of the invite by which this person joined, to be compared with the owner by voice. `None` if
    /// the user is the owner.
    pub words: Option<String>,
    /// The texts of those `messages` that nobody has confirmed.
    pub unconfirmed: Vec<String>,
    /// This device's messages of the last 90 days in the old topic that a member has not confirmed, newest first. After
    /// the move, they are only delivered if the user forwards them.
    pub messages: Vec<UnconfirmedMessage>,
}

/// A message from this device that some member has not confirmed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct UnconfirmedMessage {
    /// The post.
    pub id: EventId,
    /// Its present text.
    pub text: String,
    /// Up to eight of the members who have not confirmed it.
    pub lacking: Vec<AuthorView>,
    /// How many more have not.
    #[serde(default, skip_serializing_if = "super::is_zero")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<u32>", optional))]
    pub unnamed: u64,
    /// Whether at least one member has confirmed it.
    pub is_confirmed_by_any: bool,
    /// When it disappears.
    #[serde(
        default,
        with = "json::time_option",
        skip_serializing_if = "Option::is_none"
    )]
    #[cfg_attr(feature = "typescript", ts(optional, type = "string"))]
    pub expires_at: Option<UnixMs>,
}
