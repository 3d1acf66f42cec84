//! The views of a private topic's membership: its members and their devices, its invites, and its log.
//!
//! The *log* is the list of signed *statements*, such as invites, joins and removals, from which every member computes
//! who is in. A *ticket* is the secret text of an invite. `engine::members` builds these views from the log.

use kukuri_domain::{AuthorId, EventId, PeerId, TopicId, TopicName, UnixMs};
use serde::{Deserialize, Serialize};

use super::{AuthorView, PostView, json};

/// What happened to somebody in a private topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum MemberChange {
    /// They came.
    Came,
    /// They left, or were removed.
    Went,
    /// They were named admin.
    Admin,
}

/// What somebody may do in a private topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Role {
    /// Founded the topic, and is an admin.
    Owner,
    /// Invites and removes.
    Admin,
    /// Reads and posts.
    Member,
}

/// The members of a private topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MembersView {
    /// Everybody who is in: the owner, the admins, the others, each by the time they came.
    pub members: Vec<MemberView>,
    /// What the members should look into.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(
        feature = "typescript",
        ts(as = "Option<Vec<MemberWarning>>", optional)
    )]
    pub warnings: Vec<MemberWarning>,
    /// Warnings that the members have not yet accepted this device after a restore. They have their own field, because
    /// earlier clients fail on them among the `warnings`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(
        feature = "typescript",
        ts(as = "Option<Vec<MemberWarning>>", optional)
    )]
    pub loss_warnings: Vec<MemberWarning>,
    /// Those who left and were not removed. Their member key is still in, so an admin can remove them.
    #[serde(default)]
    pub left: Vec<AuthorView>,
    /// Those of `left` whose devices removed each other. An admin must remove them and invite them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<AuthorView>>", optional))]
    pub locked_out: Vec<AuthorView>,
    /// What this device may do; `None` from a node of an earlier release.
    #[serde(default)]
    pub access: Option<Access>,
}

/// What this device may do in a private topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Access {
    /// It can invite and remove.
    Admin,
    /// Its person is an admin, but the key is on another device.
    KeyElsewhere,
    /// Its person is a plain member.
    Member,
    /// It is out, and its person is still in with another device.
    DeviceRemoved,
    /// Its person is not in.
    Out,
}

/// Whether the latest removal, invite or leave of this device has reached anybody.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct HeardView {
    /// The topic, which may have been left.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// Whether a device of another person has it.
    pub heard: bool,
    /// Whether there is another person who could hear it.
    pub has_others: bool,
    /// Another device of this person that has it, and passes it on.
    pub own_device: Option<PeerId>,
}

/// A sign that somebody may be in a topic who should not be, or that members have lost each other.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "what", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum MemberWarning {
    /// A member has written more statements than the log allows one member.
    OverQuota {
        /// Who.
        member: AuthorView,
    },
    /// Several members have joined by an invite that was for one person.
    InviteReused {
        /// Who.
        members: Vec<AuthorView>,
    },
    /// A device that is not a member has connected in the topic.
    Stranger {
        /// Its endpoint.
        peer_id: PeerId,
    },
    /// A member's restored device refuses this one, because its log does not have it. If that lasts, a new invite is
    /// needed.
    UnknownTo {
        /// Whose device it is.
        member: AuthorView,
    },
    /// No member has answered since this device was restored from a backup, or entered with the owner key's file.
    Unanswered,
    /// The owner has returned, but their old member keys are removed only after a member has answered. This device
    /// knows of no other member.
    ReturnWaits,
}

/// Somebody who is in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MemberView {
    /// Who.
    pub author: AuthorView,
    /// What they may do.
    pub role: Role,
    /// When they came, by their own clock.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub since: UnixMs,
    /// Their devices.
    pub devices: Vec<DeviceView>,
}

/// A device of a member.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DeviceView {
    /// Its endpoint.
    pub peer_id: PeerId,
    /// When it was added, by the clock of the device that added it.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub since: UnixMs,
    /// When this node last saw it online; the present if it is. `None` if it does not know.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub last_seen: Option<UnixMs>,
    /// When this node first met it under the topic's present secret; `None` if it has not since it
    /// started.
    #[serde(with = "json::time_option", default)]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub secret_since: Option<UnixMs>,
}

/// What a ticket claims. Anybody could have written it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TicketPreview {
    /// The name of the topic.
    pub topic: TopicName,
    /// Who invites, with the name by which this device knows them.
    pub inviter: AuthorView,
    /// Whether it is for one person.
    pub once: bool,
    /// When it ends; `None` for never.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub expires_at: Option<UnixMs>,
    /// The safety words. The inviter sees the same if nobody has replaced the ticket.
    pub words: String,
}

/// A private topic that this person founded, or whose owner key is on this device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnedTopicView {
    /// The name of the topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// Whether this person has left the topic, or was removed from it.
    pub is_left: bool,
    /// Whether this device has the key.
    pub is_here: bool,
}

/// An invite.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InviteView {
    /// The statement that made it.
    pub id: EventId,
    /// Who invites.
    pub by: AuthorView,
    /// When it was made.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// Whether it is for one person.
    pub once: bool,
    /// When it ends; `None` for never.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub expires_at: Option<UnixMs>,
    /// Who has come by it.
    pub used_by: Vec<AuthorView>,
    /// What the inviter recorded, such as "for Oma". Only their own devices know it.
    #[serde(default)]
    pub label: Option<String>,
    /// The safety words, while it is open. Only the device that made the ticket knows them, and only if the ticket was
    /// made to be passed on by hand.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub words: Option<String>,
    /// Whether it is used up, has ended or was revoked.
    #[serde(default)]
    pub is_closed: bool,
}

/// A ticket that was made just now. It is a secret.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TicketView {
    /// The text to hand over.
    pub ticket: String,
    /// The statement that made the invite.
    pub id: EventId,
    /// Whether it is for one person.
    pub once: bool,
    /// When it ends; `None` for never.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub expires_at: Option<UnixMs>,
    /// The words that both sides see.
    pub words: String,
    /// Whether any member who is online can answer it. If not, only the devices that it names can.
    #[serde(default)]
    pub has_meeting_place: bool,
}

impl std::fmt::Debug for TicketView {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "TicketView({}, ..)", self.id)
    }
}

/// The removal of a person who has not come back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemovalView {
    /// Who was removed.
    pub person: AuthorId,
    /// When, by the clock of the admin.
    #[serde(with = "json::time")]
    pub at: UnixMs,
    /// Whether this device was in the topic then.
    pub was_here: bool,
}

impl RemovalView {
    /// Whether this is a post of the person that came after the removal, whatever time it claims.
    pub fn is_before(&self, post: &PostView) -> bool {
        let came_at = if self.was_here {
            post.received_at
        } else {
            // This device joined later, so every post arrived here after the removal. Only the post's own time is left
            // to go by.
            post.event.order().at()
        };
        // A statement has only whole seconds.
        post.event.author() == self.person && came_at.secs() > self.at.secs()
    }
}

/// The membership log of a private topic. The signature of each statement was verified.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LogView {
    /// The statements, oldest first.
    pub log: Vec<LogEntryView>,
}

/// A statement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LogEntryView {
    /// Its id.
    pub id: EventId,
    /// When it was written, by the clock of its author.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// Who wrote it; `None` where no statement says whose the key is.
    pub by: Option<AuthorView>,
    /// The device that wrote a join or a new secret. Any device with the key may have written the others.
    pub device: Option<PeerId>,
    /// Whether the owner key signed it, or let its author in, after the founding. For that key's signature `by` names
    /// the founder, although anybody who has the key could have made it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub by_owner_key: bool,
    /// Whether it does not count: its author had no right to it, or the owner undid it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_void: bool,
    /// What it says.
    #[serde(flatten)]
    pub what: LogWhat,
}

/// What a statement says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "what", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum LogWhat {
    /// The topic was founded.
    Founded,
    /// Somebody was named admin.
    NamedAdmin {
        /// Who.
        member: Option<AuthorView>,
    },
    /// Somebody was removed.
    Removed {
        /// Who.
        member: Option<AuthorView>,
    },
    /// An invite was made.
    Invited {
        /// Whether it is for one person.
        once: bool,
        /// When it ends; `None` for never.
        #[serde(with = "json::time_option")]
        #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
        expires_at: Option<UnixMs>,
    },
    /// An invite was closed.
    Withdrew {
        /// Which; `None` for all that there were.
        invite: Option<EventId>,
        /// Whether it was for one person, who had come.
        #[serde(default)]
        is_used: bool,
    },
    /// Somebody came by an invite.
    Joined {
        /// By which; `None` for the founder.
        invite: Option<EventId>,
        /// Whether the attempt failed, so that they were not let in.
        #[serde(default)]
        is_refused: bool,
    },
    /// A member added a device.
    AddedDevice {
        /// Its endpoint.
        peer_id: PeerId,
    },
    /// A member removed one of their devices.
    PutOutDevice {
        /// Its endpoint.
        peer_id: Option<PeerId>,
    },
    /// The topic got a new secret.
    NewSecret,
}
