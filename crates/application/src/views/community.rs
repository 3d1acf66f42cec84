//! The views of a moderated public topic, a *community*.
//!
//! Each reader chooses a *founder*, whose moderation they follow. The founder names moderators, and both are called
//! *hosts*. Hosts *welcome* (approve) people or hide them, with signed *labels*. Hosts and approved people form the
//! *circle*, and everybody else who posts is a *newcomer*.

use kukuri_domain::{EventId, TopicId, TopicName, UnixMs, circle::CircleRole};
use serde::{Deserialize, Serialize};

use super::{AuthorView, PostView, json};

/// A moderated topic's description, hosts and pinned posts, with the reader's role in it.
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
    /// The host who has hidden the reader, if one has.
    pub hidden_by: Option<AuthorView>,
    /// The number of hosts and of people whom they have approved.
    pub members: usize,
    /// The number of unapproved people who have posted, without the reader and muted ones.
    pub newcomers: usize,
}

/// An unapproved person who has posted in a moderated topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct WaitingView {
    /// Who.
    pub author: AuthorView,
    /// How many posts they have written, all of which wait for the approval.
    pub posts: u64,
    /// The newest of those.
    pub last_post: PostView,
    /// Whether a former moderator or an earlier founder had approved them.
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
    /// When it was hidden, by the host's clock. If a new founder has adopted the decision of an earlier one, it is the
    /// time at which that arrived here.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
}

/// The people whom the user can approve on becoming the founder.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CandidatesView {
    /// Who.
    pub people: Vec<AuthorView>,
    /// Whether an earlier founder had approved them. Otherwise they are the people who have posted in the topic.
    pub is_earlier_circle: bool,
    /// The first hundred of those who have posted, each with a post to judge them by. Empty if `is_earlier_circle`.
    pub writers: Vec<WaitingView>,
    /// Whether anybody else has written in the topic. If not, there is nobody to tell, and founding does not post the
    /// new founder's link.
    pub has_others: bool,
}

/// A founder, a moderator or an approved person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CircleMember {
    /// Who.
    pub author: AuthorView,
    /// Whether they are a host or an approved member.
    pub role: CircleRole,
}

/// A founder whom the reader could follow: somebody who has posted a link in the topic that names them as its founder,
/// or has approved the reader there.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FounderView {
    /// Who.
    pub author: AuthorView,
    /// When their oldest event in the topic arrived on this device. The event's own date is not used, because they
    /// could forge it.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub first_seen_at: UnixMs,
    /// Whether the reader is offered to follow them: they have approved the reader, who follows no founder now and has
    /// never followed them.
    pub is_offered: bool,
}

/// What would change if the founder dismissed a moderator, whose decisions then stop counting.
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
    /// Their role after the change.
    pub to: CircleRole,
}

/// An item of the inbox: the reader's role has changed, a founder offers to be followed, or newcomers wait for the
/// reader as a host.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CommunityNews {
    /// Its id for `inbox.mark_read`. The item about newcomers gets a new id each day, and so becomes unread again.
    pub id: String,
    /// In which topic.
    pub topic: TopicName,
    /// The id of that topic.
    pub topic_id: TopicId,
    /// When the role was changed, or the time of the newest post that waits for approval.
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
    pub is_offer: bool,
}
