//! The checklist that tells the user what is left to do after one of their devices was lost or stolen.
//!
//! It has a *line* for each private topic that the removed device may know. A line names the next step, its *cure*, and
//! the members who have *heard* of the removal. Only those members refuse the device. A line is *open* while a step is
//! left. `use_cases::devices::recovery` builds the list, and explains the steps.

use kukuri_domain::{AuthorId, PeerId, TopicId, TopicName};
use serde::{Deserialize, Serialize};

use super::{AuthorView, Replacement};

/// The steps that are left until no removed device can read or come back. It covers only the topics of this device.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ChecklistView {
    /// The user's removed devices. Without any, this device has no lines of its own.
    pub removed: Vec<RemovedDeviceView>,
    /// The devices that have access in the user's name, but do not sync with this one. The user should pair each again
    /// or remove it. After a theft, it also has those that have lost their access since the report.
    pub unpaired: Vec<PeerId>,
    /// The device that has the checklist for a theft which was not reported here. This device then shows no tick.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub reported_on: Option<PeerId>,
    /// One line for each private topic that a removed device may know.
    pub lines: Vec<ChecklistLine>,
    /// The senders of unanswered requests, such as for a direct message, that a stolen device could still accept.
    pub open_requests: Vec<AuthorId>,
    /// The direct messages that were begun anew after a theft, and that the other person has yet to accept.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub renewed_talks: Vec<RenewedTalkView>,
    /// The open lines of paired devices, for topics that only they know.
    pub elsewhere: Vec<PairedLinesView>,
    /// The devices that another person has removed from one topic, but that still have access to another.
    pub still_in: Vec<StillInView>,
    /// The warnings that two devices of one person have removed each other from a topic.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub disputes: Vec<DisputeView>,
    /// Whether this device has lost access to a topic because it and another device removed each other. It then needs a
    /// new invite.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_locked_out: bool,
    /// Whether a backup has this device's present keys, which is the checklist's last step. Absent if the user wants no
    /// backups, or there is no key to back up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub is_backed_up: Option<bool>,
}

impl ChecklistView {
    /// Whether something is left to do until the devices are shut out. A missing backup does not count, because it has
    /// a warning of its own.
    pub fn is_open(&self) -> bool {
        !self.unpaired.is_empty() || self.all_lines().any(ChecklistLine::is_open)
    }

    /// Whether `status` and `doctor` warn of something that is left to do.
    pub fn warns(&self) -> bool {
        let mut lines = self.all_lines();
        !self.unpaired.is_empty() || lines.any(|line| line.is_open() && !line.is_quiet)
    }

    /// The lines of this device, then those of the paired ones.
    pub fn all_lines(&self) -> impl Iterator<Item = &ChecklistLine> {
        let elsewhere = self.elsewhere.iter().flat_map(|device| &device.lines);
        self.lines.iter().chain(elsewhere)
    }
}

/// A direct message that replaces one whose keys a thief has.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RenewedTalkView {
    /// The other person, who asks the user for the words before they accept.
    pub with: AuthorView,
    /// The five safety words of the request.
    pub words: String,
}

/// The open lines of a paired device. The steps are taken on that device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PairedLinesView {
    /// The paired device's endpoint id.
    pub peer_id: PeerId,
    /// Its lines, as it last wrote them.
    pub lines: Vec<ChecklistLine>,
}

/// A device that its person has removed from one topic, and that can still read another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct StillInView {
    /// The topic that the device can still read.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// Whose device it is.
    pub person: AuthorView,
    /// The device's endpoint id.
    pub peer_id: PeerId,
    /// A topic in which it was removed.
    pub removed_in: TopicName,
}

/// A warning that two devices of one person have removed each other, so one of them may be a thief's.
///
/// It lists the devices and people who joined, and of whom only one of the two devices knew.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DisputeView {
    /// The topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// Whose devices were removed.
    pub person: AuthorView,
    /// Whether that is the user.
    pub is_own: bool,
    /// The devices that were added without the knowledge of one of the two.
    pub devices: Vec<PeerId>,
    /// The other people who joined without the knowledge of one of the two.
    pub people: Vec<AuthorView>,
    /// The code with which `topic.all_clear` dismisses this warning. It changes with the warning.
    pub code: String,
}

/// A device that was removed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RemovedDeviceView {
    /// Its endpoint.
    pub peer_id: PeerId,
    /// Its last name.
    pub name: Option<String>,
    /// Whether the user said that nobody can get into it.
    pub is_wiped: bool,
    /// Whether it is a limited device that has always reported that it holds no topic's owner key.
    pub has_no_owner_keys: bool,
}

/// What one private topic needs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ChecklistLine {
    /// The topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// Whether machines join the topic by a shared secret. The cure `found_anew` then means changing that secret.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_shared_secret: bool,
    /// The most urgent step for any removed device.
    pub cure: Cure,
    /// The other members who have confirmed that they know of the removal: after a theft, with all their devices.
    #[serde(default)]
    pub heard: Vec<AuthorView>,
    /// The members who have not confirmed the removal, and may still serve the device. After a theft, it has everybody
    /// with such a device, also the user. For a wiped device, it is empty once the removal is 30 days old.
    #[serde(default)]
    pub unheard: Vec<AuthorView>,
    /// Whether the line waits until the devices in the checklist's `unpaired` are paired again or removed. The user is
    /// then in `unheard`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub awaits_own_devices: bool,
    /// The people who have lost a device too, and whose thief may still be in the topic. The line waits for them, so
    /// they are also in `unheard`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub robbed: Vec<AuthorView>,
    /// Whether nobody has answered for 30 days. The line stays open, but no longer causes a warning.
    #[serde(default)]
    pub is_quiet: bool,
    /// How this device replaces the stolen key by itself. If it is absent, the user has to follow the cure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub replacement: Option<Replacement>,
    /// The unrevoked invites that the thief may have read, if nothing else is left to do. The cure is then `keep_running`,
    /// because older front ends know no cure for this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub open_invites: Option<OpenInvites>,
    /// The other people who came in during the 30 days before the theft was reported, or since. Any of them may be the
    /// thief, so the line is open until they are removed or have the all-clear. If no other step is left, the cure is
    /// `keep_running`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub newcomers: Vec<AuthorView>,
    /// The same people, each with the person who invited them. Only this device's own lines have it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub named: Vec<NamedMember>,
    /// The code with which `topic.all_clear` declares all those newcomers genuine. Only this device's own lines have
    /// it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub all_clear: Option<String>,
    /// Whether the line is open and the topic has a mailbox, where a thief can fetch posts without meeting a member.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_mailbox: bool,
    /// Whether the topic was left in the 30 days before the theft was reported, perhaps by the thief. This device
    /// cannot see who is in it, so the line is open until the user ends it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_left: bool,
    /// Whether `topic.end_line` can end the line: it waits only for devices or an admin, or its topic was left.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub can_end: bool,
    /// Whether the user has ended the line, although the people in `unheard` had not confirmed the removal.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_ended: bool,
}

/// Somebody who came in around the time of a theft, and whom the user has to check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct NamedMember {
    /// Who. Anybody can choose any name, so show the start of the key too.
    pub person: AuthorView,
    /// Whose invite they used. A thief invites in his victim's name. `None` if they came in by the owner key.
    pub invited_by: Option<AuthorView>,
}

/// The invites of a topic that a thief may have read, and that are not revoked. They may have ended or been used.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct OpenInvites {
    /// How many the log shows. It is 0 if only another device may have some, which it keeps out of the log.
    pub count: usize,
    /// Whether this device can revoke them.
    pub can_revoke: bool,
    /// The other people who can revoke them. If nobody can, the user must do it on one of their full devices.
    pub admins: Vec<AuthorView>,
}

impl ChecklistLine {
    /// Makes a line with this step, and without any people or further details.
    pub fn new(topic: TopicName, topic_id: TopicId, cure: Cure) -> Self {
        Self {
            topic,
            topic_id,
            has_shared_secret: false,
            cure,
            heard: Vec::new(),
            unheard: Vec::new(),
            awaits_own_devices: false,
            robbed: Vec::new(),
            is_quiet: false,
            replacement: None,
            open_invites: None,
            newcomers: Vec::new(),
            named: Vec::new(),
            all_clear: None,
            has_mailbox: false,
            is_left: false,
            can_end: false,
            is_ended: false,
        }
    }

    /// Returns how the line's box is ticked.
    pub fn state(&self) -> LineState {
        match self.cure {
            Cure::ShutOut if self.is_ended => LineState::Done,
            Cure::ShutOut if self.unheard.is_empty() && self.newcomers.is_empty() => {
                LineState::Done
            }
            Cure::ShutOut => LineState::Partly,
            _ => LineState::Open,
        }
    }

    /// Lists the admins of whom one has to revoke the invites, because this device cannot.
    pub fn awaited_admins(&self) -> &[AuthorView] {
        match &self.open_invites {
            Some(invites) if !invites.can_revoke => &invites.admins,
            _ => &[],
        }
    }

    /// Whether a step is left, or nobody has heard.
    pub fn is_open(&self) -> bool {
        self.state() == LineState::Open
    }
}

/// How a line's box is ticked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LineState {
    /// `[ ]`: a step is left, or nobody has heard.
    Open,
    /// `[~]`: some devices have heard and others have not.
    Partly,
    /// `[x]`: the removed devices are shut out, or the user has ended the line.
    Done,
}

/// The next step in one topic, most urgent first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(tag = "what", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Cure {
    /// The lost device had a key of this direct message. When all else is done, leave it and begin a new one.
    TalkAnew {
        /// The other person.
        with: AuthorId,
    },
    /// The lost device had the owner key, which cannot be revoked. Found a new topic, send its invites outside kukuri,
    /// and leave this one.
    FoundAnew,
    /// The lost device had a member key that is still valid. Use the owner key on this device to join with a new one.
    ReturnAsOwner,
    /// The lost device had an admin's member key that is still valid. Ask the owner to remove you and invite you again.
    AskOwner,
    /// The lost device had a member key that is still valid. Ask an admin to remove you and invite you again.
    AskAdmin,
    /// No key on this device can remove the lost one. Remove it on a full device, ask an admin to, or begin a new
    /// direct message.
    UseFullDevice,
    /// The lost device is removed here. Check the line's `newcomers`, or have its `open_invites` revoked. If it has
    /// neither, no other member has confirmed the removal yet: keep the node running.
    KeepRunning,
    /// The lost device can neither read nor return through the members who have heard of its removal.
    ShutOut,
}
