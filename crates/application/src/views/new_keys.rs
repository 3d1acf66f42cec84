//! The views of replacing the user's member keys after a device was stolen.
//!
//! A member key lets its holder back into a private topic, so removing the device is not enough. An ordinary member
//! asks an admin to confirm a new key, and an owner returns with the owner key. If the thief has the owner key too, the
//! topic must be recreated.

use kukuri_domain::{EntryKey, TopicId, TopicName};
use serde::{Deserialize, Serialize};

use super::AuthorView;

/// How this device replaces a stolen key in one topic. With it, the user need not follow the cure on the checklist.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "what", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Replacement {
    /// The thief has the owner key. Make the topic anew, and send each person a ticket.
    Remake {
        /// The new topic; `None` until it is made.
        remade: Option<RemadeView>,
    },
    /// The node has joined with a new key. It removes the old one when another person has answered.
    Returning {
        /// Whether the log names nobody else. If nobody ever joined, only the user can end the wait.
        is_alone: bool,
    },
    /// This person owns the topic, and the owner key is elsewhere. Bring it here, or return where it is.
    FetchOwnerKey,
    /// The node has sent a request. Say the words to one of these people, by voice.
    Phone {
        /// Who can confirm it: the admins, or the owner for an admin.
        people: Vec<AuthorView>,
        /// The five safety words of the request.
        words: String,
    },
}

/// A recreated topic, and which members of the old one have joined it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RemadeView {
    /// The new topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// The members of the old topic who have not come, and were not skipped.
    pub missing: Vec<AuthorView>,
    /// The id of the old topic; `None` from a node of an earlier release.
    #[serde(default)]
    pub old_topic_id: Option<TopicId>,
    /// Whether the old topic has stopped on this device, so that nothing is left to do.
    #[serde(default)]
    pub is_finished: bool,
    /// Those of the missing whom this device did not know when the theft was reported. The thief may have invited them.
    #[serde(default)]
    pub newcomers: Vec<AuthorView>,
    /// The members who have joined, each with the safety words to compare before they move. Only `topic.remake` fills
    /// it.
    #[serde(default)]
    pub joined: Vec<JoinedView>,
    /// Up to 100 keys whose last change may be the thief's, and was not copied. Only `topic.remake` fills it.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(type = "Array<string>"))]
    pub doubtful_entries: Vec<EntryKey>,
}

/// A member who has joined the new topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct JoinedView {
    /// Who.
    pub person: AuthorView,
    /// The safety words of their invite.
    pub words: String,
}

/// A member who asks for a new key after a theft. The safety words are not included: an admin must hear them from the
/// member.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct KeyRequestView {
    /// The topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// Who has lost a device.
    pub person: AuthorView,
}
