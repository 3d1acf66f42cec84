//! Notifications and the unread count, which a front end shows while the user is not looking at the conversation.
//!
//! `Client::alerts` produces them, and `use_cases::messages::notifications` turns a [`Notice`] into text.

use kukuri_domain::{EventId, TopicId};
use serde::{Deserialize, Serialize};

/// The counts of what is unread. Muted topics and muted people never count.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct UnreadView {
    /// The sum of the three other fields.
    pub total: u64,
    /// Unread posts of the topics in which every post notifies.
    pub posts: u64,
    /// New mentions, replies and quotes in the topics in which only those notify.
    pub mentions: u64,
    /// Invites and requests for a direct message that wait for the user's answer.
    pub requests: u64,
}

/// Something to show outside the conversation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Alert {
    /// The new [`UnreadView::total`].
    Count(u64),
    /// A notification.
    Notice(Notice),
    /// The latest notification of a topic should be removed.
    Withdrawal(Withdrawal),
}

/// An instruction to remove a notification, because its post was read, deleted or muted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Withdrawal {
    /// The topic.
    pub topic_id: TopicId,
    /// The post.
    pub post: EventId,
    /// Whether the user has read it.
    pub is_read: bool,
    /// The notification to show in its place, if other posts of the topic are still new.
    pub instead: Option<Notice>,
}

/// A notification. Its texts are single lines that others wrote, and are not escaped for any markup.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    /// What happened.
    pub kind: NoticeKind,
    /// The author's nickname or name, or the start of their key.
    pub author: String,
    /// Whether the author is a stranger, or shares their name with somebody else.
    pub mark: super::NameMark,
    /// The author's key.
    pub pubkey: kukuri_domain::AuthorId,
    /// The topic of the post, or the one that carried the request.
    pub topic_id: TopicId,
    /// The title of that topic; for [`NoticeKind::Invite`], the name of the topic to join.
    pub topic: String,
    /// The post to open; `None` for a request, which is in the inbox.
    pub post: Option<EventId>,
    /// The start of the post.
    pub text: Option<String>,
    /// The kinds of the post's files, if it has no text.
    pub files: Vec<kukuri_domain::file::MediaKind>,
    /// The number of further posts or requests that were merged into this notification.
    pub more: usize,
}

/// The reason for a notification.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoticeKind {
    /// A post in a direct message.
    Talk,
    /// A post in a topic in which every post notifies.
    Post,
    /// A post that mentions the user or replies to them.
    ForMe,
    /// A request for a direct message.
    TalkRequest,
    /// A request to join a private topic.
    Invite,
    /// A member has lost a device, and asks the user to confirm their new key for a private topic.
    KeyRequest,
    /// A founder or moderator has given the user this role in a moderated topic.
    Role(kukuri_domain::circle::CircleRole),
}
