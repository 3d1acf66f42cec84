//! The views of what other people have sent to the user: replies, mentions and reactions, invites, and direct messages.
//!
//! A direct message, a *talk* in the code, is a private topic of two. It begins with a *request* that travels through a
//! topic which both people share. Until the other person has joined, the first messages travel with that request, and
//! are called *lines*. `use_cases::talks` explains how they become posts.

use std::iter::successors;

use kukuri_domain::{EventId, TopicId, TopicName, UnixMs, circle::CircleRole};
use serde::{Deserialize, Serialize};

use super::{AuthorView, PostView, TopicView, json};
use crate::ports::{InboxItem, InboxReason};

/// Something in the inbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InboxItemView {
    /// In which topic.
    pub topic: TopicName,
    /// The id of that topic.
    pub topic_id: TopicId,
    /// Why it is there.
    pub reason: InboxReason,
    /// When it was written, by its author's clock. For several reactions to one post, it is the time of the latest.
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
    /// The post that they wrote, or the one to which they reacted.
    pub post: PostView,
    /// Its id, the same on each device. Another reaction to the post gives it a new one.
    pub id: String,
    /// Whether no device of this person has marked it as read.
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

/// Builds an item's id from the last 16 hexadecimal digits of its post's id. For a reaction, `+` and its time in base
/// 36 follow, so that a further reaction makes the item unread again.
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

/// An invite to a private topic, or a request for a direct message, that waits for the user's answer.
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
    pub topic_id: TopicId,
    /// The name of the topic to join; `None` for a direct message.
    pub invited_to: Option<TopicName>,
    /// The title that an admin has given that topic, as the invite claims it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub invited_to_title: Option<String>,
    /// When it came.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// When it expires.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub expires_at: UnixMs,
    /// Whether the sender is no stranger: the request came through a private topic, or the user has replied to them
    /// there or has a direct message with them.
    pub is_known: bool,
    /// The five safety words to compare with the sender by voice, if the two already have a direct message.
    ///
    /// A request for another one could come from a thief with the sender's stolen device. So `request.accept` refuses
    /// it, and only the request `talk` accepts it.
    pub anew_words: Option<String>,
    /// Their newest message, if they ask for their first direct message with the user through a private topic.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub message: Option<FirstMessage>,
    /// All first messages that came with it, oldest first, including those that the user wrote on another device.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lines: Vec<FirstLine>,
    /// Their role, if the topic through which it came has a founder.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub role: Option<CircleRole>,
}

impl RequestView {
    /// Whether it causes a notification and counts as unread. One from an unapproved person in a moderated topic does
    /// not.
    pub fn notifies(&self) -> bool {
        !matches!(self.role, Some(CircleRole::Newcomer | CircleRole::Hidden))
    }
}

/// A short copy of a message that was sent along with the request for a direct message.
///
/// It is shown until the full post reaches this device, which needs both people to have joined.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FirstLine {
    /// The id for `edit` and `delete`, if the message was written on this device and still waits there.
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
    /// Whether the user wrote it, and it waits at the Nostr relays (the mailbox) of a topic that the two share.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_in_mailbox: bool,
}

/// Why the user's messages stay on this device until the other person has joined the direct message.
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
    /// The request has expired. The messages go with the next one.
    RequestEnded,
    /// Only the first 20 messages go with the request, each up to 500 characters. The rest and the files stay.
    OverLimit,
}

/// The newest message of a direct message that the user has not joined yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FirstMessage {
    /// The id of the direct message's topic.
    pub topic_id: TopicId,
    /// The start of its text.
    pub text: String,
    /// How many files it has.
    pub files: usize,
    /// How many posts wait, with this one.
    pub posts: usize,
}

/// An invite or a request for a direct message that the user has sent, and whose receipt is not confirmed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SentRequestView {
    /// To whom.
    pub to: AuthorView,
    /// The private topic or direct message to which it invites.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// Whether that is a direct message.
    pub is_talk: bool,
    /// The shared topics through which it is sent.
    pub through: Vec<TopicId>,
    /// Whether the node has stopped sending it: after 90 days, or because it has no way to.
    pub is_undelivered: bool,
    /// Whether it is held back because a stolen device may still read every topic that the two share, and a thief could
    /// then use the invite. It is sent as soon as one of those topics is safe.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub waits_for_safe_topic: bool,
}

/// The other person in a direct message, and the state of the conversation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TalkView {
    /// Who.
    pub with: AuthorView,
    /// Whether they have joined; `None` while no node is running.
    pub has_come: Option<bool>,
    /// Whether either has left it, or somebody else has used its invite. The request `talk` then founds a new one.
    pub is_over: bool,
    /// Whether it is over because the other person has lost every device that had access to it. It resumes if this node
    /// meets a device that they have restored from a backup.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_lost_device: bool,
    /// The five safety words of the request, which the two can compare by voice. They are present until the other
    /// person has joined. That person is shown them too if the two had a direct message before.
    pub words: Option<String>,
    /// The newest message that came with their request, until the posts of the direct message have arrived.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub message: Option<FirstMessage>,
    /// The first messages of both people whose posts are not on this device yet, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lines: Vec<FirstLine>,
    /// The other person's first messages in the direct messages that this one has replaced, if their posts never
    /// arrived. They come oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub earlier_lines: Vec<FirstLine>,
    /// Why the user's messages stay on this device until the other person has joined. `None` if they do not, and while
    /// no node is running.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub hold: Option<Hold>,
    /// Whether it has not opened yet, and can do so through the mailbox while the two are never online together. Absent
    /// if not, and while no node is running.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub opens_by_mailbox: bool,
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

/// Somebody to whom an invite was sent through a topic that they share with the user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InvitedView {
    /// Who.
    pub author: AuthorView,
    /// Whether they were connected. Others get the invite when they are back.
    pub is_here: bool,
}
