//! Whether this device belongs to a private topic.

use kukuri_domain::{wire::GroupRefusal, worded};
use serde::{Deserialize, Serialize};

worded! {
    /// Whether this device belongs to a private topic.
    #[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum Standing {
        /// The device waits for a member to admit it.
        Waiting => "waiting for a member who lets you in", "入れてくれるメンバーを待っています";
        /// The device is a member.
        In => "you are a member", "メンバーです";
        /// The device was removed, or the invite by which it joined was revoked.
        Out => "this device is not in it", "このデバイスは参加していません";
        /// The user has left the topic.
        Left => "you have left", "退出しました";
        /// The invite has expired.
        InviteEnded => "the invite has expired", "招待の期限が切れています";
        /// The invite was revoked before it was used.
        InviteWithdrawn => "the invite was revoked", "招待は取り消されました";
        /// The invite was for one person, and somebody else has used it.
        InviteUsed => "somebody else has used the invite", "招待はほかの人が使いました";
        /// The topic has reached its limit of members.
        Full => "the topic is full", "トピックは満員です";
        /// The invite's claims do not match the topic's membership log.
        FalseTicket => "the invite is not genuine", "招待の内容が正しくありません";
        /// The user's account key could not sign the request to join.
        Unsigned => "your key could not sign", "鍵で署名できませんでした";
    }
}

impl Standing {
    /// Converts the refusal of an admission into a standing.
    pub fn refused(reason: GroupRefusal) -> Self {
        match reason {
            GroupRefusal::Ended => Self::InviteEnded,
            GroupRefusal::Withdrawn => Self::InviteWithdrawn,
            GroupRefusal::Used => Self::InviteUsed,
            GroupRefusal::Full => Self::Full,
            // Another member may say something else.
            GroupRefusal::Unknown | GroupRefusal::Busy | GroupRefusal::NoSecret => Self::Waiting,
        }
    }
}
