//! What is left to do after the loss of a device.

use kukuri_domain::{AuthorId, PeerId, TopicId, TopicName};
use serde::{Deserialize, Serialize};

/// The steps until no removed device can read or return. It knows only the topics of this device.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ChecklistView {
    /// The removed devices. Without any, the list is empty.
    pub removed: Vec<RemovedDeviceView>,
    /// Devices that act as this person and are not paired. Pair each again or remove it.
    pub unpaired: Vec<PeerId>,
    /// One line for each private topic.
    pub lines: Vec<ChecklistLine>,
    /// The senders of open requests that a removed device could still accept.
    pub open_requests: Vec<AuthorId>,
}

impl ChecklistView {
    /// Whether something is left to do.
    pub fn is_open(&self) -> bool {
        !self.unpaired.is_empty() || self.lines.iter().any(|line| line.cure != Cure::ShutOut)
    }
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
}

/// What one private topic needs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ChecklistLine {
    /// The topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// The most urgent step for any removed device.
    pub cure: Cure,
}

/// The next step in one topic, most urgent first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(tag = "what", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Cure {
    /// The device had a key of this talk. When all else is done, leave the talk and begin a new one.
    TalkAnew {
        /// The other person.
        with: AuthorId,
    },
    /// It had the owner key. Found a new topic, send its tickets by another way, and leave this one.
    FoundAnew,
    /// It had a member key that is in, and the owner key is here. Return with the owner key.
    ReturnAsOwner,
    /// It had an admin's member key that is in. Ask the owner for a removal, then for a ticket.
    AskOwner,
    /// It had a member key that is in. Ask an admin for a removal, then for a ticket.
    AskAdmin,
    /// No key here can put it out. Remove it on a full device, or ask an admin for a removal.
    UseFullDevice,
    /// It is put out, but no other member has heard of that. Keep the node running.
    KeepRunning,
    /// It can neither read nor return.
    ShutOut,
}
