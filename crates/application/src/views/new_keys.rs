//! The views of replacing the user's member keys after a device was stolen.
//!
//! Each person has a *member key* for each private topic, with which they add devices. A thief who has it can come
//! back, so removing the stolen device is not enough. An ordinary member asks an admin to confirm a new key. An owner
//! *returns*: they let their new key in with the *owner key*, which founded the topic. If the thief has the owner key
//! too, the topic must be recreated.

use kukuri_domain::{EntryKey, TopicId, TopicName};
use serde::{Deserialize, Serialize};

use super::AuthorView;

/// How this device replaces a stolen key in one topic. The checklist that follows a theft shows this in place of the
/// manual steps (`Cure`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "what", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Replacement {
    /// The thief has the owner key. The user must recreate the topic, and send each member an invite.
    Remake {
        /// The new topic; `None` until it is made.
        remade: Option<RemadeView>,
    },
    /// The node has joined with a new key. It removes the old one when another person has answered.
    Returning {
        /// Whether the membership log names no other person. If nobody ever joined, only the user can end the wait.
        is_alone: bool,
    },
    /// This person owns the topic, and the owner key is elsewhere. They must bring it to this device, or replace their
    /// member key on the device that has it.
    FetchOwnerKey,
    /// The node has asked for its new key to be confirmed. The user must tell one of these people the safety words by
    /// voice, because the thief could send such a request too.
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
    /// The members of the old topic who have not joined the new one, except those for whom the owner has stopped
    /// waiting.
    pub missing: Vec<AuthorView>,
    /// The id of the old topic; `None` in a checklist line that a device stored before 0.5.0.
    pub old_topic_id: Option<TopicId>,
    /// Whether the old topic has stopped on this device, so that nothing is left to do.
    #[serde(default)]
    pub is_finished: bool,
    /// Those of the missing whom this device did not know when the theft was reported. The thief may have invited them.
    #[serde(default)]
    pub newcomers: Vec<AuthorView>,
    /// The people who were members when the theft was reported, and are out of the old topic now. The thief may have
    /// removed them, or the owner did after her backup. The new topic does not wait for them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub removed: Vec<AuthorView>,
    /// The members who have joined, each with the safety words to compare before they move. Only `topic.remake` fills
    /// it.
    #[serde(default)]
    pub joined: Vec<JoinedView>,
    /// Up to 100 keys of the key-value store whose last change was not copied, because the thief may have made it. Only
    /// `topic.remake` fills it.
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
