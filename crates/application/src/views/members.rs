//! The views of a private topic's membership: its members and their devices, its invites, and its log.
//!
//! The *membership log* is the list of signed *statements*, such as invites, joins and removals, from which every
//! member computes who belongs to the topic. `engine::members` builds these views from it. A *ticket* is the secret
//! text of an invite. Each person has a *member key*, which gives their devices access. The *owner key* founded the
//! topic and names its admins.

use kukuri_domain::{
    AuthorId, EventId, PeerId, SignedEvent, TopicId, TopicName, UnixMs, mailbox::RelayUrl,
};
use serde::{Deserialize, Serialize};

use super::{AuthorView, PostView, json};

/// What happened to somebody in a private topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum MemberChange {
    /// They joined.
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
    /// All members: first the owner, then the admins, then the others, each group in the order of joining.
    pub members: Vec<MemberView>,
    /// Signs of trouble that the members should check.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<MemberWarning>,
    /// Warnings that the members have not yet accepted this device after a restore. They have their own field, because
    /// the clients of older versions would fail to parse them in `warnings`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub loss_warnings: Vec<MemberWarning>,
    /// The people who left, and were not removed. Their member key is still valid, so an admin may want to remove them.
    pub left: Vec<AuthorView>,
    /// Those of `left` whose devices removed each other. An admin must remove them and invite them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub locked_out: Vec<AuthorView>,
    /// What this device may do. Every answer of a node has it; only the lists that use cases make for themselves
    /// do not.
    pub access: Option<Access>,
}

/// What this device may do in a private topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Access {
    /// It can invite and remove.
    Admin,
    /// Its person is an admin, but the member key that signs invites and removals is on another of their devices.
    KeyElsewhere,
    /// Its person is a plain member.
    Member,
    /// It was removed, but its person is still a member with another device.
    DeviceRemoved,
    /// Its person is not a member.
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
    /// Whether a device of another person has received that statement.
    pub heard: bool,
    /// Whether there is another person who could receive it.
    pub has_others: bool,
    /// Another of the user's devices that has received it, and will pass it on.
    pub own_device: Option<PeerId>,
    /// Whether it waits in the topic's mailbox, so that this device may be switched off. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_in_mailbox: bool,
}

/// A sign that somebody may be in a topic who should not be, or that members can no longer reach each other.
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
    /// A member's device refuses this one. It was restored from a backup, and its membership log does not list this
    /// device. If that lasts, the user needs a new invite.
    UnknownTo {
        /// Whose device it is.
        member: AuthorView,
    },
    /// No member has answered since this device was restored from a backup, or joined with an owner key from a file.
    Unanswered,
    /// The owner has joined again with the owner key and a new member key. Their old member keys are removed only after
    /// another member has answered, but this device knows of no other member. `topic.return_alone` ends the wait.
    ReturnWaits,
}

/// A member of a private topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MemberView {
    /// Who.
    pub author: AuthorView,
    /// What they may do.
    pub role: Role,
    /// When they joined, by their own clock.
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
    /// When this node first saw it use the topic's present secret; `None` if it has not since the node started.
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
    /// That name as the founder typed it, if that differs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub spelling: Option<String>,
    /// The title that an admin has given the topic, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub title: Option<String>,
    /// Who invites, with the name by which this device knows them.
    pub inviter: AuthorView,
    /// Whether it is for one person.
    pub once: bool,
    /// When it expires; `None` if it never does.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub expires_at: Option<UnixMs>,
    /// The five safety words, to compare by voice. The inviter sees the same ones if nobody has replaced the ticket.
    pub words: String,
    /// The relays of the inviter's mailbox. After `topic.accept`, `mailbox.answer` accepts or declines them.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<RelayUrl>>", optional))]
    pub relays: Vec<RelayUrl>,
    /// Whether only the device that made the invite can let somebody in by it. It does so through those relays, or
    /// at a meeting.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_kept: bool,
    /// Whether the end of the invite is missing or changed. It then works only at a meeting.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_cut: bool,
    /// A topic in which the inviter has said that they recreated it. The invite is probably to its replacement, so a
    /// front end asks once whether to join and to move, and then calls `topic.agree_to_move`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub replaces: Option<RecreatedTopic>,
}

/// A joined topic whose owner has recreated it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RecreatedTopic {
    /// Its name on this device.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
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
    /// The statement that made it, or the key of a kept invite.
    pub id: EventId,
    /// Who invites.
    pub by: AuthorView,
    /// When it was made.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// Whether it is for one person.
    pub once: bool,
    /// When it expires; `None` if it never does.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub expires_at: Option<UnixMs>,
    /// The people who have joined with it.
    pub used_by: Vec<AuthorView>,
    /// The person to whom it was sent within kukuri. Only the device that sent it knows that, until it expires.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub to: Option<AuthorView>,
    /// The inviter's label for it, such as "for Oma". Only their own devices know it.
    pub label: Option<String>,
    /// The safety words, while it is open and after somebody has joined by it. The device that made a ticket to be
    /// passed on by hand has them, and so have the people who have joined by it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub words: Option<String>,
    /// Whether it is used up, has expired or was revoked.
    pub is_closed: bool,
    /// Whether it was kept out of the log, so that only the device that made it lets somebody in.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_kept: bool,
}

/// A ticket that was made just now. It is a secret.
#[derive(derive_more::Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[debug("TicketView({}, ..)", self.id)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TicketView {
    /// The text to hand over.
    pub ticket: String,
    /// The id of the invite.
    pub id: EventId,
    /// Whether it is for one person.
    pub once: bool,
    /// When it expires; `None` if it never does.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub expires_at: Option<UnixMs>,
    /// The five safety words, which the invited person sees too. The two compare them by voice.
    pub words: String,
    /// Whether any member who is online can let the invited person in. If not, only the devices that the ticket names
    /// can. It is set for an invite that expires and is not kept.
    pub has_meeting_place: bool,
    /// Whether it is *kept*: it stays out of the log, and this device lets the person in when it next runs, through the
    /// mailbox. That is so for an invite for one person in a topic with a mailbox.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_kept: bool,
}

/// The removal of a person who has not joined again since.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemovalView {
    /// Who was removed.
    pub person: AuthorId,
    /// When, by the clock of the admin.
    #[serde(with = "json::time")]
    pub at: UnixMs,
    /// Whether this device was already a member at that time.
    pub was_here: bool,
}

impl RemovalView {
    /// Whether the removed person wrote this post after the removal.
    pub fn is_before(&self, post: &PostView) -> bool {
        self.precedes(&post.event, post.received_at)
    }

    /// The same for any event.
    pub(crate) fn precedes(&self, event: &SignedEvent, received_at: UnixMs) -> bool {
        self.precedes_times(event.author(), event.order().at(), received_at)
    }

    /// The test itself. The person could backdate an event, so its time of arrival decides where possible.
    pub(super) fn precedes_times(
        &self,
        author: AuthorId,
        written_at: UnixMs,
        received_at: UnixMs,
    ) -> bool {
        let came_at = if self.was_here {
            received_at
        } else {
            // This device joined later, so every event arrived here after the removal. Only the event's own time is
            // left to go by.
            written_at
        };
        // Compare whole seconds, because the time of a statement has no milliseconds.
        author == self.person && came_at.secs() > self.at.secs()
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
    /// Who wrote it; `None` if no statement says to whom the signing key belongs.
    pub by: Option<AuthorView>,
    /// The device that wrote a join or a new secret. `None` for other statements, which any device with the signing key
    /// may have written.
    pub device: Option<PeerId>,
    /// Whether the owner key was used after the founding: it signed this statement, or let its author in. If it signed,
    /// `by` names the founder, although a thief with that key could have done so too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_owner_key: bool,
    /// Whether it does not count: its author had no right to it, or the owner undid it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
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
        /// When it expires; `None` if it never does.
        #[serde(with = "json::time_option")]
        #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
        expires_at: Option<UnixMs>,
    },
    /// An invite was closed.
    Withdrew {
        /// The invite; `None` if all invites up to then were closed.
        invite: Option<EventId>,
        /// Whether the invite is used up: one person has joined with a single-use invite, or 100 with any other.
        is_used: bool,
    },
    /// Somebody joined, or tried to.
    Joined {
        /// The invite; `None` if they used the owner key instead, as the founder does and anybody with that key can.
        invite: Option<EventId>,
        /// Whether the attempt failed, so that they were not let in.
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
