//! Whether this device belongs to a private topic.

use std::fmt;

use kukuri_domain::{language::Words, wire::GroupRefusal, words};
use serde::{Deserialize, Serialize};

/// Whether this device belongs to a private topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Standing {
    /// It waits for a member who lets it in.
    Waiting,
    /// It is in.
    In,
    /// Somebody removed it, or the invite by which it came was withdrawn.
    Out,
    /// The user left.
    Left,
    /// The invite has ended.
    InviteEnded,
    /// The invite was withdrawn.
    InviteWithdrawn,
    /// The invite was for one person, who has come.
    InviteUsed,
    /// The topic has as many members as it can have.
    Full,
    /// What the ticket says is not true.
    FalseTicket,
    /// The key of the person could not sign.
    Unsigned,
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

    /// The standing in every language.
    pub fn words(self) -> Words {
        match self {
            Standing::Waiting => words!(
                "waiting for a member who lets you in",
                "入れてくれるメンバーを待っています"
            ),
            Standing::In => words!("you are a member", "メンバーです"),
            Standing::Out => words!(
                "this device is not in it any more",
                "このデバイスはもう参加していません"
            ),
            Standing::Left => words!("you have left", "退出しました"),
            Standing::InviteEnded => words!("the invite has expired", "招待の期限が切れています"),
            Standing::InviteWithdrawn => {
                words!("the invite was revoked", "招待は取り消されました")
            }
            Standing::InviteUsed => words!(
                "somebody else has used the invite",
                "招待はほかの人が使いました"
            ),
            Standing::Full => words!("the topic is full", "トピックは満員です"),
            Standing::FalseTicket => {
                words!("the invite is not genuine", "招待の内容が正しくありません")
            }
            Standing::Unsigned => words!("your key could not sign", "鍵で署名できませんでした"),
        }
    }
}

impl fmt::Display for Standing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words().en)
    }
}
