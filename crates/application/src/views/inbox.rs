//! What others wrote for the reader.

use std::iter::successors;

use kukuri_domain::{EventId, TopicId, TopicName, UnixMs, circle::CircleRole};
use serde::{Deserialize, Serialize};

use super::{AuthorView, PostView, TopicView, json, topics};
use crate::ports::{InboxItem, InboxReason};

/// Something in the inbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InboxItemView {
    /// In which topic.
    pub topic: TopicName,
    /// The id of that topic.
    #[serde(default = "topics::unknown_id")]
    pub topic_id: TopicId,
    /// Why it is there.
    pub reason: InboxReason,
    /// When it was written, by its author's clock; of several reactions the latest.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// By whom.
    pub by: AuthorView,
    /// How many others reacted to the same post.
    pub others: u32,
    /// The latest reaction, which is that of `by`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub reaction: Option<String>,
    /// What they wrote, or to which post they reacted.
    pub post: PostView,
    /// Its id, the same on each device. Another reaction to the post gives it a new one.
    #[serde(default)]
    pub id: String,
    /// Whether no device of this person has marked it as read.
    #[serde(default)]
    pub is_new: bool,
}

impl InboxItemView {
    /// The view of an item in the topic of this name.
    pub fn of(item: InboxItem, topic: TopicName) -> Self {
        Self {
            id: id_of(&item),
            is_new: false,
            topic,
            topic_id: item.topic,
            reason: item.reason,
            at: item.at,
            by: AuthorView {
                pubkey: item.by,
                name: item.name,
            },
            others: item.others,
            reaction: item.reaction,
            post: item.post.into(),
        }
    }
}

/// The last 16 digits of the post's id; for a reaction, `+` and its time in base 36 follow.
fn id_of(item: &InboxItem) -> String {
    let mut id = item.post.event.id().to_string().split_off(48);
    if item.reason == InboxReason::Reaction {
        let rests = successors(Some(item.at.0), |rest| (*rest >= 36).then_some(rest / 36));
        let digits = rests.filter_map(|rest| char::from_digit((rest % 36) as u32, 36));
        id.push('+');
        id.extend(Vec::from_iter(digits).into_iter().rev());
    }
    id
}

/// Somebody invites this person to a private topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RequestView {
    /// The event by which they ask.
    pub id: EventId,
    /// Who.
    pub by: AuthorView,
    /// The topic that both share, through which it came.
    pub topic: TopicName,
    /// The id of that topic.
    #[serde(default = "topics::unknown_id")]
    pub topic_id: TopicId,
    /// To which topic; `None` for a talk between the two.
    pub invited_to: Option<TopicName>,
    /// When it came.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// When it ends.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub expires_at: UnixMs,
    /// Whether this person ever wrote with them.
    pub is_known: bool,
    /// The safety words, if the two have a talk already. A thief could ask too, so only `talk` accepts.
    #[serde(default)]
    pub anew_words: Option<String>,
    /// The newest that they wrote in the talk, if they ask for a first one through a private topic.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub message: Option<FirstMessage>,
    /// All lines that came, oldest first, with those that the user wrote on another device.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<FirstLine>>", optional))]
    pub lines: Vec<FirstLine>,
    /// Their role, if the topic through which it came has a founder.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub role: Option<CircleRole>,
}

impl RequestView {
    /// Whether it notifies and counts as unread. That of somebody outside the circle does not.
    pub fn notifies(&self) -> bool {
        !matches!(self.role, Some(CircleRole::Newcomer | CircleRole::Hidden))
    }
}

/// A message of a talk whose post is not on this device yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FirstLine {
    /// The id for `edit` and `delete`, if the line waits on this device.
    pub id: Option<EventId>,
    /// Who wrote it.
    pub author: AuthorView,
    /// When, by their clock. Its post has the same time.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// Its text, up to 500 characters.
    pub text: String,
    /// How many files its post has.
    pub files: usize,
    /// Whether its post has more text.
    pub is_cut: bool,
    /// Whether the other person wrote it, and the user has not seen it on this device.
    pub is_new: bool,
    /// Whether the user wrote it, and it waits in the mailbox of a shared topic.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_in_mailbox: bool,
}

/// Why messages stay on this device until their talk opens.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Hold {
    /// The two share no private topic.
    NoPrivateTopic,
    /// One of the two was removed from a private topic that they shared.
    Removed,
    /// One of the two has a warning of a lost device.
    LostDevice,
    /// The request has ended. The lines go with the next one.
    RequestEnded,
    /// The first 20 lines go, each up to 500 characters. The rest and the files stay.
    OverLimit,
}

/// The newest post of a talk that this person has not entered yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FirstMessage {
    /// The talk.
    pub topic_id: TopicId,
    /// The start of its text.
    pub text: String,
    /// How many files it has.
    pub files: usize,
    /// How many posts wait, with this one.
    pub posts: usize,
}

/// A request of this person of which the other has not confirmed the receipt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SentRequestView {
    /// To whom.
    pub to: AuthorView,
    /// The topic or talk to which it invites.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// Whether that is a talk.
    pub is_talk: bool,
    /// The topics in which it waits.
    pub through: Vec<TopicId>,
    /// Whether the node has stopped sending it: after 90 days, or because it has no way to.
    pub is_undelivered: bool,
    /// Whether that is because a thief may read each topic that the two share. It leaves by itself when one is safe.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub waits_for_safe_topic: bool,
}

/// The other one in a private topic of two.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TalkView {
    /// Who.
    pub with: AuthorView,
    /// Whether they are in; `None` while no node is running.
    pub has_come: Option<bool>,
    /// Whether either has left it, or somebody else has used its ticket. `talk` then founds a new one.
    #[serde(default)]
    pub is_over: bool,
    /// Whether it is over because they have lost every device that was in it. Meeting a restored one undoes that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub has_lost_device: bool,
    /// The safety words of the request, until the other has come. They see them if the two had a talk.
    #[serde(default)]
    pub words: Option<String>,
    /// The newest that they wrote, until the posts of the talk have arrived.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub message: Option<FirstMessage>,
    /// The lines of both people whose posts are not on this device yet, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<FirstLine>>", optional))]
    pub lines: Vec<FirstLine>,
    /// Why own messages stay on this device until the talk opens; `None` also while no node is running.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub hold: Option<Hold>,
}

/// A private topic that was founded for the people of another one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FoundedView {
    /// The new topic.
    pub topic: TopicView,
    /// Who was invited.
    pub invited: Vec<InvitedView>,
}

/// Somebody who was invited through the topic that they were in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InvitedView {
    /// Who.
    pub author: AuthorView,
    /// Whether they were connected. Others get the invite when they are back.
    pub is_here: bool,
}
