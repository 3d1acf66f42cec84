//! The views of a private topic's mailbox: Nostr relays at which messages wait for members who are offline.
//!
//! Each device uploads its messages there in encrypted *parcels*. A member can *propose* relays, but a node contacts
//! only those that its own user has accepted.

use kukuri_domain::{
    TopicId, TopicName, UnixMs,
    mailbox::{FileServerUrl, RelayUrl},
};
use serde::{Deserialize, Serialize};

use super::{AuthorView, MailboxPause, MailboxRelayState, json};
use crate::ports::RelayError;

/// The mailbox of a private topic on this device.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MailboxView {
    /// The relays that this device uses, and those from which it is still erasing its parcels.
    pub relays: Vec<MailboxRelay>,
    /// The proposal that the user has yet to answer. For a newcomer, the invite makes it.
    pub proposal: Option<MailboxProposal>,
    /// The proposal, if the user has declined all of its relays. They can still accept it.
    pub declined: Option<MailboxProposal>,
    /// Whether the user has said no to any mailbox in this topic.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_off: bool,
    /// The other members of whom no parcel was found at these relays; `None` until a relay has been read.
    pub missing: Option<Vec<AuthorView>>,
    /// The members who use it but encrypt nothing for this device. They have not yet learnt that this device is a
    /// member, or it was removed.
    pub unaware: Vec<AuthorView>,
    /// Why posts are not put into it at the moment.
    pub pause: Option<MailboxPause>,
    /// The number of parcels that wait to be uploaded, at all relays together.
    pub waiting: usize,
    /// Whether the topic's membership log, with every removal, is in the mailbox.
    pub has_log: bool,
    /// The period from which this device may lack messages, because the mailbox was not read for three weeks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub gap: Option<MailboxGap>,
    /// How many of the user's messages are neither confirmed by every member nor in the mailbox yet.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(as = "Option<usize>", optional))]
    pub unsent: usize,
    /// How many of the user's unconfirmed messages were dropped from the mailbox or did not fit into it. Only the
    /// newest few thousand are checked. They may have reached the members directly all the same.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(as = "Option<usize>", optional))]
    pub left_out: usize,
    /// Whether a copy of this profile runs elsewhere. The two overwrite each other's parcels.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub runs_twice: bool,
    /// Whether a message that a relay has is not shown as in the mailbox, because this device's clock may be ahead.
    /// Another clock disagrees with it, or none is known and the system follows no time server.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_clock_doubted: bool,
    /// The servers at which the files of its posts can wait. Absent if the settings have none for its relays.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub files: Option<FileServersView>,
}

/// The file servers of a mailbox.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FileServersView {
    /// The user's answer, which holds for all topics. `None` until they have been asked.
    pub is_accepted: Option<bool>,
    /// The servers that go with the relays in use. They are contacted only after a yes.
    pub servers: Vec<FileServerView>,
    /// The servers that the question about the open or declined proposal must name, because its yes covers them.
    pub with_proposal: Vec<FileServerUrl>,
}

/// One file server. Its results are the same for all topics.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FileServerView {
    /// Its URL. The path may be a secret.
    pub url: FileServerUrl,
    /// When it last did what was asked.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub worked_at: Option<UnixMs>,
    /// Its last failure, unless it has recovered.
    pub failure: Option<MailboxFailure>,
}

/// The result of trying a file server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TriedFileServer {
    /// Its URL.
    pub url: FileServerUrl,
    /// Why it has failed; `None` if it stored a part, gave it back and accepted its deletion.
    pub error: Option<RelayError>,
}

/// A period from which messages may be missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MailboxGap {
    /// Its start.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub from: UnixMs,
    /// Its end.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub to: UnixMs,
}

impl MailboxView {
    /// Whether this device uses a relay. One from which it is only erasing its parcels does not count.
    pub fn is_on(&self) -> bool {
        let mut relays = self.relays.iter();
        relays.any(|relay| relay.state != MailboxRelayState::Clearing)
    }

    /// Whether this device has just read all that a relay has.
    pub fn is_read(&self) -> bool {
        self.relays.iter().any(|relay| relay.is_read)
    }

    /// The file servers about which the user is to be asked now. An open proposal comes first, and may cover them.
    pub fn unanswered_file_servers(&self) -> &[FileServerView] {
        match &self.files {
            Some(files) if files.is_accepted.is_none() && self.proposal.is_none() => &files.servers,
            _ => &[],
        }
    }

    /// The relays that should be replaced.
    pub fn replaceable(&self) -> Vec<RelayUrl> {
        let relays = self.relays.iter().filter(|relay| relay.is_replaceable);
        relays.map(|relay| relay.url.clone()).collect()
    }
}

/// One relay of a mailbox. Its times and its failure belong to the relay, and are the same for all topics that use it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MailboxRelay {
    /// Its URL. The path may be a secret of the members.
    pub url: RelayUrl,
    /// Its state.
    pub state: MailboxRelayState,
    /// Whether the topic is a direct message, and has taken this relay over from a topic which its two people share.
    pub is_inherited: bool,
    /// When it last answered a fetch.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub read_at: Option<UnixMs>,
    /// When a parcel that was uploaded there was last read back.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub stored_at: Option<UnixMs>,
    /// Its last failure, unless it has recovered.
    pub failure: Option<MailboxFailure>,
    /// Whether the node has read all of this topic's parcels there since it last connected. That can be true even if
    /// the relay refuses writes.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_read: bool,
    /// Whether it has failed for a week while another relay worked.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_replaceable: bool,
}

/// A failure of a relay or a file server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MailboxFailure {
    /// What went wrong.
    pub error: RelayError,
    /// When.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
}

/// Relays that a member proposes, and that this device does not use.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MailboxProposal {
    /// The member who proposes them. This proves little, since a thief with their device could sign in their name.
    pub by: AuthorView,
    /// The relays.
    pub relays: Vec<RelayUrl>,
}

/// The changes that a browser has made to a topic's mailbox, and that nobody has changed since. The user can revert
/// them if that browser's phone is lost. They also affect the direct messages that get their relays from this topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MailboxChangeView {
    /// The topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// The relays that it added or accepted.
    pub added: Vec<RelayUrl>,
    /// The relays that it dropped.
    pub dropped: Vec<RelayUrl>,
    /// The proposed relays that it declined.
    pub declined: Vec<RelayUrl>,
    /// Whether it switched the mailbox off.
    pub is_switched_off: bool,
    /// The proposal that it wrote to the members. Empty if it withdrew one.
    pub proposed: Option<Vec<RelayUrl>>,
}

/// A mailbox after relays were added.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SwitchedOnView {
    /// The mailbox.
    pub mailbox: MailboxView,
    /// The suggested relays that were tried, and failed.
    pub unfit: Vec<UnfitRelay>,
}

/// A relay that failed the test which a node runs before it uses one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct UnfitRelay {
    /// Its URL.
    pub url: RelayUrl,
    /// Why.
    pub error: RelayError,
}
