//! A private topic that takes the place of another.

use kukuri_domain::{TopicId, TopicName};
use serde::{Deserialize, Serialize};

use super::AuthorView;

/// The warning in a topic whose owner has recreated it. Nothing can be written there until the user moves or stays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReplacedView {
    /// The owner. Her thief can write in her name too.
    pub by: AuthorView,
    /// The new topic; `None` until this person has joined it.
    pub new_topic: Option<TopicName>,
    /// Its id.
    pub new_topic_id: Option<TopicId>,
    /// Whether the user has moved. The founder's node runs the old topic until everybody has come.
    pub has_moved: bool,
}

/// The topic whose place a new one takes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReplacesView {
    /// The old topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// What the user has chosen.
    pub state: MoveState,
}

/// The user's answer to the offer of a move.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum MoveState {
    /// There is none yet.
    Offered,
    /// They stay in the old topic, and can still move.
    Declined,
    /// They have moved.
    Moved,
}

/// The question before a move.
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
    /// The safety words of the invite by which this person joined, to be compared with the owner by voice. `None` for
    /// the owner herself.
    pub words: Option<String>,
    /// The texts of own posts and the keys of own entries in the old topic that no other member has confirmed, newest
    /// first. After the move they are never sent.
    pub unconfirmed: Vec<String>,
}
