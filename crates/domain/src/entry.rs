//! Entries: values under keys that the members of a topic share.
//!
//! Owns keys, values, the clock of writes, and which of two writes to a key counts. Must never ask
//! when a write arrived: any two members that hold the same writes see the same state.

mod clock;
mod erasure;
mod key;
mod value;

use crate::{
    id::{AuthorId, EventId},
    time::UnixMs,
};

pub use clock::{CLOCK_TAG, Hlc};
pub use erasure::Erasure;
pub use key::{EntryKey, EntryKeyError};
pub use value::{EntryValue, ValueError};

/// Kind of the events that write entries: application data of a name of its own (NIP-78).
pub const ENTRY_KIND: u16 = 30_078;

/// How long a write that lost is kept in the sync set, in milliseconds (30 days), from when it was
/// written on. So far back `history` and `why` reach.
pub const LOST_KEPT_MS: u64 = 30 * 24 * 60 * 60 * 1_000;

/// The place of a write among all to the same key. The greatest counts: that with the later clock,
/// of two with the same clock that of the greater author, and then that of the greater id. It is
/// a total order, so all members come to the same result, in whatever order they merge the writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EntryRank {
    /// When it was written, in the order of cause and effect.
    pub clock: Hlc,
    /// By whom.
    pub author: AuthorId,
    /// The event.
    pub id: EventId,
}

/// One write to a key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry<'a> {
    /// Which key.
    pub key: EntryKey,
    /// Its place among all writes to the key.
    pub rank: EntryRank,
    /// What was written; `None` if the key was deleted.
    pub value: Option<EntryValue<'a>>,
    /// From when on it counts as deleted, in the reader's clock.
    pub expires_at: Option<UnixMs>,
    /// Whether its author only repeats somebody else's write, and does not vouch for it.
    pub is_copy: bool,
    /// Whether a node wrote it by itself, to bring back an earlier write (ADR 0117).
    pub is_repair: bool,
    /// Whether, and how soon, it asks the members to [erase](Self::erases) values.
    pub erasure: Option<Erasure>,
}

impl Entry<'_> {
    /// Whether the key has a value at `now`, if no other write counts.
    pub fn is_live(&self, now: UnixMs) -> bool {
        self.value.is_some() && self.expires_at.is_none_or(|at| at > now)
    }

    /// Whether a node wrote it by itself, to delete a value that had expired. It repeats that value's expiration.
    pub fn is_expiry(&self) -> bool {
        self.value.is_none() && self.expires_at.is_some()
    }

    /// Whether a node wrote it by itself, and no user has asked for it.
    pub fn is_automatic(&self) -> bool {
        self.is_expiry() || self.is_repair
    }
}

/// Until when a write belongs to the sync set that another one, `by`, comes next after in rank.
/// It is kept for 30 days, and until the other belongs to the set: before that it is the greatest.
pub fn lost_until(lost: EntryRank, by: EntryRank) -> UnixMs {
    let kept = lost.clock.ms.saturating_add(LOST_KEPT_MS);
    UnixMs(kept.max(by.clock.ms.saturating_add(1)))
}
