//! How often the checks had something to decide, and how often a limit decided instead.

use std::{collections::BTreeMap, fmt, ops::AddAssign};

/// What a check has found, if not a violation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Finding {
    /// The model's verdicts at a settle. People who never tried to join do not count.
    Must,
    May,
    MustNot,
    /// Two members have found each other.
    Together,
    /// A stolen device reads, and somebody is told.
    LeakTold,
    /// A line is ticked at the end.
    ShutOut,
    /// At a settle, the model knows the unread count of a topic that was read, or only its bounds.
    UnreadExact,
    UnreadBounded,
    /// A parcel was sent, and checked.
    Parcel,
    /// A visit has left a deposit at an honest relay, or the device has said why it keeps its posts out.
    Deposited,
    Paused,
    /// A visit has found another device's deposit.
    Collected,
    /// A post had the dot at the end of a visit.
    Dot,
    /// A device has all that another one has, although they no longer meet.
    Converged,
    /// A visitor has the posts that had their dot when their writer left.
    FarewellRead,
    /// A visitor lacks a post that has expired at the relay, and says that some may be missing.
    ReaderTold,
    /// A post has lost its room in the mailbox, and its writer is told.
    WriterTold,
    /// One of two copies of a profile says that it runs twice.
    CopyTold,
    /// A topic was recreated, somebody pressed *Invite* there, and a thief then opened all that he could.
    ThiefKeptOut,
    /// A topic was recreated, and the owner's device has a write of the thief that came after her report.
    LateWriteKeptOut,
    /// A device has erased a post that had an end.
    Erased,
    /// A visitor has left a request to join in the mailbox, and says so.
    Requested,
    /// A kept invite has admitted somebody.
    Admitted,
    /// A text of a waiting device has become a post.
    PostedLater,
    Limit(Limit),
}

/// What kukuri does not solve. The guide "I lost a device" tells users of each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Limit {
    /// Two members do not know each other, and neither reads a call of the other.
    NoCall,
    /// A member does not know the key that signed the call.
    UnknownCaller,
    /// Nobody is left to vouch for a member whose invite has ended, or was used twice.
    EndedInvite,
    /// A member has accepted an invite that she does not know, and nobody is there to confirm her place.
    NobodyToConfirm,
    /// No honest device that knows a topic can know of the theft, or that the thief has joined it since.
    UnknownTopic,
    /// The person has left a topic that the thief keeps, and has not moved to a new one.
    LeftTopic,
    /// No other member from before the theft can be reached, so a line stays open.
    NobodyToHear,
    /// Nobody has a key that can remove the stolen one, or revoke the open invites, so a line stays open.
    NobodyToRemove,
    /// The member who could hear or remove is never online at the same time, and no third one meets both.
    NobodyToCarry,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Tally(BTreeMap<Finding, u64>);

impl Tally {
    pub fn add(&mut self, finding: Finding) {
        *self.0.entry(finding).or_default() += 1;
    }

    pub fn of(&self, finding: Finding) -> u64 {
        self.0.get(&finding).copied().unwrap_or(0)
    }
}

impl AddAssign<&Self> for Tally {
    fn add_assign(&mut self, other: &Self) {
        for (finding, count) in &other.0 {
            *self.0.entry(*finding).or_default() += count;
        }
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut counts = self.0.iter();
        counts.try_for_each(|(finding, count)| writeln!(f, "{count:>8} {finding:?}"))
    }
}
