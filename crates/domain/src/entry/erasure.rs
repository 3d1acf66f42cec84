//! Which writes their author has asked the members to erase (ADR 0119).
//!
//! A deletion asks it for its author's earlier writes to the key, and an expiring value for itself. Must never let a
//! write erase somebody else's, or the one that counts.

use super::{Entry, EntryRank};
use crate::time::UnixMs;

/// When the erased writes leave the sync set. Members erase them from their disks after that.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Erasure {
    /// After their 30 days, as every write that has lost.
    Later,
    /// With the deletion or the expiry. Only for a private topic in which every device knows this rule.
    AtOnce,
}

impl Entry<'_> {
    /// Whether this write asks to erase `other`, a write to the same key, once that has lost.
    pub fn erases(&self, other: EntryRank) -> bool {
        let is_named = match self.value {
            Some(_) => other == self.rank,
            None => other.author == self.rank.author && other.clock < self.rank.clock,
        };
        self.erasure.is_some() && is_named
    }

    /// When the writes that it [erases](Self::erases) leave the sync set, if they do not wait for their 30 days.
    pub fn erases_at(&self) -> Option<UnixMs> {
        let in_set_from = UnixMs(self.rank.clock.ms.saturating_add(1));
        (self.erasure == Some(Erasure::AtOnce)).then(|| self.expires_at.unwrap_or(in_set_from))
    }

    /// Whether readers no longer get `other` at `now`, although it may still be on the disk.
    pub fn hides(&self, other: EntryRank, now: UnixMs) -> bool {
        self.erases(other) && self.erases_at().is_some() && !self.is_live(now)
    }
}
