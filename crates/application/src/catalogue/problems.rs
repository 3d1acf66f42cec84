//! Problems and remedies as data, with their words.
//!
//! A problem says why a request failed, and a remedy what the user can do about it. No text here names a flag or a
//! command: each front end turns a remedy into its own.
//!
//! # Adding a problem
//!
//! Add a row to the `problems!` table of its area, and make a failure with `.into()`, or with
//! [`Failure::caused`](crate::catalogue::failure::Failure::caused) to add the causes of an underlying error:
//!
//! ```text
//! NoBookmark { post: EventRef } => NoEvent,                  // variant, fields and public code
//!     "you have no bookmark {post}",
//!     "ブックマーク {post} はありません",
//!     remedy = PostRemedy::ListBookmarks,                    // optional; may use the fields
//!     note = ("nothing was changed", "何も変更していません");   // optional second sentence
//! ```
//!
//! A row compiles only if both languages use every field. The variant's name in snake case is the
//! `kind` in JSON, and is unique among all areas.
//!
//! A remedy is a row of `remedies!`, and an arm in `terminal/src/remedies.rs`. An *area* is a subject, such as backups.
//! A new one needs a file with both tables, and a line in each of the lists below.

#[macro_use]
mod table;

mod attachments;
mod backups;
mod browsers;
mod communities;
mod devices;
mod fields;
mod files;
mod front_ends;
mod keys;
mod mailboxes;
mod membership;
mod mirrors;
mod moves;
mod node;
mod operations;
mod pairing;
mod posts;
mod talks;
#[cfg(test)]
mod tests;
mod topics;
mod trust;
mod user_files;

pub use attachments::{AttachmentProblem, AttachmentRemedy};
pub use backups::{BackupProblem, BackupRemedy};
pub use browsers::{BrowserProblem, BrowserRemedy};
pub use communities::{CommunityProblem, CommunityRemedy};
pub use devices::DeviceProblem;
pub use fields::MisplacedSecret;
pub use files::{FileProblem, FileRemedy};
pub use front_ends::FrontEndProblem;
pub use keys::{KeyProblem, KeyRemedy};
pub use mailboxes::{MailboxProblem, MailboxRemedy};
pub use membership::{MemberProblem, MemberRemedy};
pub use mirrors::MirrorProblem;
pub use moves::{MoveProblem, MoveRemedy};
pub use node::{NodeProblem, NodeRemedy};
pub use operations::OperationProblem;
pub use pairing::{PairingProblem, PairingRemedy};
pub use posts::{PostProblem, PostRemedy};
pub use talks::{TalkProblem, TalkRemedy};
pub use topics::{TopicProblem, TopicRemedy};
pub use trust::{TrustProblem, TrustRemedy};
pub use user_files::{UserFileProblem, UserFileRemedy};

problem_areas! {
    Attachment(AttachmentProblem),
    Backup(BackupProblem),
    Browser(BrowserProblem),
    Community(CommunityProblem),
    Device(DeviceProblem),
    File(FileProblem),
    FrontEnd(FrontEndProblem),
    Key(KeyProblem),
    Mailbox(MailboxProblem),
    Member(MemberProblem),
    Mirror(MirrorProblem),
    Move(MoveProblem),
    Node(NodeProblem),
    Operation(OperationProblem),
    Pairing(PairingProblem),
    Post(PostProblem),
    Talk(TalkProblem),
    Topic(TopicProblem),
    Trust(TrustProblem),
    UserFile(UserFileProblem),
}

remedy_areas! {
    Attachment(AttachmentRemedy),
    Backup(BackupRemedy),
    Browser(BrowserRemedy),
    Community(CommunityRemedy),
    File(FileRemedy),
    Key(KeyRemedy),
    Mailbox(MailboxRemedy),
    Member(MemberRemedy),
    Move(MoveRemedy),
    Node(NodeRemedy),
    Pairing(PairingRemedy),
    Post(PostRemedy),
    Talk(TalkRemedy),
    Topic(TopicRemedy),
    Trust(TrustRemedy),
    UserFile(UserFileRemedy),
}
