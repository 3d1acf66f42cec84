//! The views of joining by an invite: what the newcomer sees while she waits, and what the inviter has to know.

use kukuri_domain::EventId;
use serde::{Deserialize, Serialize};

use super::AuthorView;

/// The wait of a device that has accepted an invite to a private topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct JoiningView {
    /// Who invites, as the invite claims.
    pub inviter: AuthorView,
    /// The invite's five safety words, to compare by voice.
    pub words: String,
    /// Whether the invite is *kept*: only the device that made it can let this one in.
    pub is_kept: bool,
    /// Whether the request waits in the mailbox, and the inviter uses that too. The node may then stop.
    pub is_in_mailbox: bool,
    /// Whether the mailbox says that the invite has expired, is closed, or has somebody else's request. Any holder
    /// of the invite can cause that, so the device goes on waiting.
    pub is_no_longer_valid: bool,
    /// Whether the invite's time is over. The device goes on waiting, because a request from before the end may still
    /// be admitted.
    pub has_expired: bool,
}

/// What has become of a topic's invites, as far as the user has to know.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InviteNewsView {
    /// The people whom this device has let in by a kept invite, until a member has confirmed that.
    pub admitted: Vec<AuthorView>,
    /// Whether the mailbox has all that they need. Until then the node must keep running.
    pub is_in_mailbox: bool,
    /// The kept invites that a removal, a theft or a restore has ended. A new invite ends this notice, and so does
    /// `topic.revoke` with one of these ids.
    pub outdated: Vec<EventId>,
    /// The people who had joined lately, and whom a revocation has shut out because it did not know of them. An admin
    /// can invite them again.
    pub shut_out: Vec<AuthorView>,
}
