//! The views of how far one of the user's own posts has been delivered: a count for its icon, and who has received it.
//!
//! `use_cases::messages::delivery` computes them from the receipts that other devices send.

use kukuri_domain::UnixMs;
use serde::{Deserialize, Serialize};

use super::{AuthorView, MailboxFiles, json};

/// How far one of the user's posts has been delivered. The user's other devices never count as recipients.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Reach {
    /// Nobody has confirmed it.
    #[default]
    Waiting,
    /// Somebody has confirmed it. This is the last stage in a public topic, whose members nobody can count.
    Somebody,
    /// Every other member has confirmed it.
    Everybody,
}

/// How many people have received one of the user's posts. A person has it when one of their devices confirms it, or
/// when they have replied or reacted to it. After an edit or a deletion, they must have confirmed that change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DeliveryView {
    /// How far it has come.
    pub reach: Reach,
    /// How many other members have confirmed it; `None` in a public topic.
    pub confirmed: Option<usize>,
    /// How many other members there are; `None` in a public topic.
    pub people: Option<usize>,
    /// Since when a counted member's confirmation of the post's files is out of date. Devices repeat that they still
    /// have a file, and this is `None` if all have done so within ten minutes.
    #[serde(default, with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub files_unconfirmed_since: Option<UnixMs>,
    /// Whether another of the user's devices has it, while nobody else has confirmed it. That device may have passed it
    /// on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_on_own_device: bool,
    /// Whether it waits in the topic's mailbox: the node has read it back from a Nostr relay that another member uses
    /// too. That says nothing of the post's files, and only a running node knows it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_in_mailbox: bool,
    /// Whether the post's files wait at a file server, or why not. Absent without files or a mailbox, and once every
    /// device has them. Only a running node knows it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub files: Option<MailboxFiles>,
}

impl DeliveryView {
    /// The delivery in a public topic, whose members nobody can count.
    pub fn public(is_confirmed: bool) -> Self {
        Self {
            reach: if is_confirmed {
                Reach::Somebody
            } else {
                Reach::Waiting
            },
            confirmed: None,
            people: None,
            files_unconfirmed_since: None,
            is_on_own_device: false,
            is_in_mailbox: false,
            files: None,
        }
    }

    /// The delivery in a private topic with this many other `people`.
    pub fn private(confirmed: usize, people: usize) -> Self {
        Self {
            reach: match confirmed {
                0 => Reach::Waiting,
                some if some < people => Reach::Somebody,
                _ => Reach::Everybody,
            },
            confirmed: Some(confirmed),
            people: Some(people),
            files_unconfirmed_since: None,
            is_on_own_device: false,
            is_in_mailbox: false,
            files: None,
        }
    }
}

/// The members who have received one of the user's events, and those who have not.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReceiptsView {
    /// The count. `None` unless the event was written on this device, because receipts go only to the writing device.
    pub delivery: Option<DeliveryView>,
    /// The other members, in the order in which they confirmed it. Empty in a public topic.
    pub recipients: Vec<RecipientView>,
}

/// Another member, and whether they have received the user's event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RecipientView {
    /// Who.
    pub author: AuthorView,
    /// Whether one of their devices has confirmed it.
    pub has_it: bool,
    /// Whether their read mark covers the post and its latest edit. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_read: bool,
    /// When the first of their devices confirmed it. `None` if none has, or if an older version stored the receipt.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub at: Option<UnixMs>,
}
