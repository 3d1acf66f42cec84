//! A public topic with a founder: its page, its hosts, and who waits or was hidden.

use kukuri_domain::{EventId, TopicId, TopicName, UnixMs, circle::CircleRole};
use serde::{Deserialize, Serialize};

use super::{AuthorView, PostView, json};

/// What the founder and the moderators have made of a topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CommunityView {
    /// The founder whom the reader follows.
    pub founder: AuthorView,
    /// The founder, and then the moderators.
    pub hosts: Vec<AuthorView>,
    /// The founder's description; empty if there is none.
    pub about: String,
    /// The pinned posts that can be shown, newest first.
    pub pinned: Vec<PostView>,
    /// The reader's role.
    pub role: CircleRole,
    /// Who hid the reader.
    pub hidden_by: Option<AuthorView>,
    /// The hosts and the people whom they welcomed.
    pub members: usize,
    /// The newcomers who have posted, without the reader and muted ones.
    pub newcomers: usize,
}

/// A newcomer who has posted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct WaitingView {
    /// Who.
    pub author: AuthorView,
    /// How many of their posts wait.
    pub posts: u64,
    /// The newest of those.
    pub last_post: PostView,
    /// Whether a former moderator or an earlier founder had welcomed them.
    pub was_member: bool,
}

/// A person or a post that a host has hidden.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct HiddenView {
    /// The person, or the author of the post; `None` for a post that is not here.
    pub author: Option<AuthorView>,
    /// The post; `None` if the person is hidden.
    pub post: Option<EventId>,
    /// The host.
    pub by: AuthorView,
    /// When, by the host's clock. For what a successor has inherited, when that arrived here.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
}

/// The people whom a founder is offered to welcome.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CandidatesView {
    /// Who.
    pub people: Vec<AuthorView>,
    /// Whether they are the circle of another founder. Otherwise they have written in the topic.
    pub is_earlier_circle: bool,
    /// The first hundred of those who have written, each with a post to judge them by. Empty for an earlier circle.
    #[serde(default)]
    pub writers: Vec<WaitingView>,
    /// Whether anybody else has written in the topic. Otherwise founding posts no link.
    #[serde(default)]
    pub has_others: bool,
}

/// A host or a member.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CircleMember {
    /// Who.
    pub author: AuthorView,
    /// Which of the two.
    pub role: CircleRole,
}

/// Somebody else who has posted their link in a topic, or has welcomed the reader there.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FounderView {
    /// Who.
    pub author: AuthorView,
    /// When their oldest event in the topic arrived on this device. They could choose the event's own date.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub first_seen_at: UnixMs,
    /// Whether they have welcomed the reader, who follows nobody and has never followed them.
    pub is_offered: bool,
}

/// What changes when a moderator's labels stop counting.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DismissalView {
    /// The people who get another role.
    pub changes: Vec<RoleChange>,
    /// How many posts are shown again, or hidden again.
    pub posts: usize,
}

/// A person's role before and after a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RoleChange {
    /// Who.
    pub author: AuthorView,
    /// Their role now.
    pub from: CircleRole,
    /// Their role then.
    pub to: CircleRole,
}

/// An item of the inbox: the reader's role has changed, a founder offers to be followed, or newcomers wait for the
/// reader as a host.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CommunityNews {
    /// Its id for `inbox.mark_read`. The item about newcomers has another one each day.
    pub id: String,
    /// In which topic.
    pub topic: TopicName,
    /// The id of that topic.
    pub topic_id: TopicId,
    /// The time of the label, or of the newest post that waits.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// Whether no device of this person has marked it as read.
    pub is_new: bool,
    /// How many newcomers wait; 0 in an item about a role.
    pub newcomers: usize,
    /// The reader's new role; `None` in an item about newcomers.
    pub role: Option<CircleRole>,
    /// The host who changed the role.
    pub by: Option<AuthorView>,
    /// Whether `by` is a founder whom the reader could follow. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_offer: bool,
}
