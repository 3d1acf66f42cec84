//! Whose writes to a private topic's key-value store should stand. `repairs` reads this from the membership log, and the
//! topic's cache keeps it.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, UnixMs};

use crate::{ports::StoredEntry, views::RemovalView};

/// What the membership log says about the writers of a private topic.
#[derive(Default)]
pub(super) struct Rights {
    /// The people whose title and description count.
    pub(super) editors: Vec<AuthorId>,
    /// The members whose title and description do not count. Empty unless this device is an admin's.
    pub(super) plain: BTreeSet<AuthorId>,
    pub(super) removals: Vec<RemovalView>,
    /// The removals that this device has made, each with its time from `repairs::REMOVED_HERE`.
    pub(super) removed_here: Vec<(RemovalView, UnixMs)>,
}

impl Rights {
    /// Whether it is this device's duty to undo the write, because it came after a removal.
    pub(super) fn is_late(&self, write: &StoredEntry) -> bool {
        self.removed_here.iter().any(|(removal, since)| {
            write.received_at >= *since && removal.precedes(&write.event, write.received_at)
        })
    }
}
