//! Records why a private topic is not joined although its log and keys are still stored.
//!
//! Leaving takes two steps: the leave is recorded here as *due*, and a running node then writes it to the membership
//! log (`farewell`). So the user can leave without a node, and a crash between the steps loses nothing.

use kukuri_domain::topic::GroupId;

use crate::ports::{
    BookChange, GroupChange, JoinedTopic, RecordChanges, Records, StoreError, TopicBook,
};

/// The record that says why the topic is stopped.
const STOPPED: &str = "engine/stopped";

/// The record that the membership has yet to carry out a leave.
const LEAVE_DUE: &str = "engine/leave-due";

/// Why a private topic that is stored is not joined.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stopped {
    /// The user left it while this device was a member. That ends the membership of all their devices.
    Left,
    /// It was stopped on this device only, for example because the device had already been removed.
    Out,
    /// The owner has replaced the topic after a theft, and the user has moved to the new one. This device remains a
    /// member of the old one, so that they can move back.
    Moved,
}

impl Stopped {
    /// Reads the reason from the records of a topic that is not joined. `None` if it was left with an older version of
    /// kukuri, which recorded no reason.
    pub fn of(records: &Records) -> Option<Self> {
        let value = records.get(STOPPED)?;
        let mut known = [Self::Left, Self::Moved].into_iter();
        Some(known.find(|why| why.value() == value).unwrap_or(Self::Out))
    }

    fn value(self) -> &'static [u8] {
        match self {
            Self::Left => b"left",
            Self::Out => b"out",
            Self::Moved => b"replaced",
        }
    }
}

/// Removes a private topic from the joined ones, and records that a node has yet to write the leave to the log. `is_in`
/// says whether this device was a member.
pub(crate) async fn record_leave(
    book: &dyn TopicBook,
    group: GroupId,
    is_in: bool,
) -> Result<(), StoreError> {
    let why = if is_in { Stopped::Left } else { Stopped::Out };
    let mut change = stop(group, Some(why));
    change.records.insert(LEAVE_DUE.into(), Some(Vec::new()));
    book.change_group(change).await.map(drop)
}

/// The change that takes a topic out of the joined ones, and writes nothing to its log.
pub(super) fn stop(group: GroupId, why: Option<Stopped>) -> GroupChange {
    GroupChange {
        records: records(why),
        book: Some(BookChange::Leave),
        ..GroupChange::new(group)
    }
}

/// Extends `change` so that it also lists the topic as joined, and clears the records of this module.
pub(super) fn join_with(change: &mut GroupChange, topic: JoinedTopic) {
    change.records.extend(records(None));
    change.book = Some(BookChange::Join(topic));
}

pub(super) fn is_leave_due(records: &Records) -> bool {
    records.contains_key(LEAVE_DUE)
}

/// The change that records that the membership has carried out the leave.
pub(super) fn leave_done(group: GroupId) -> GroupChange {
    GroupChange {
        records: [(LEAVE_DUE.into(), None)].into(),
        ..GroupChange::new(group)
    }
}

/// The changes that record `why` the topic is stopped, or clear that with `None`. They always clear a due leave.
fn records(why: Option<Stopped>) -> RecordChanges {
    let why = why.map(|why| why.value().to_vec());
    [(STOPPED.into(), why), (LEAVE_DUE.into(), None)].into()
}
