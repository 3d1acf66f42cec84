//! Writes to entries that came before their time.
//!
//! Owns which writes this member refused because they lie too far ahead, and when. They come again
//! when others take them, and would then count before what was written since. Must never keep them
//! out then: members would end with different sets.

use std::collections::HashMap;

use kukuri_domain::{EntryKey, EventId, UnixMs};

use super::{Effect, Session};

/// Refused writes that are remembered. With more, all are forgotten.
const EARLY_MAX: usize = 4_096;

/// When each was refused first.
#[derive(Default)]
pub(super) struct Early(HashMap<EventId, UnixMs>);

impl Session {
    /// A write was refused for its time.
    pub(super) fn came_early(&mut self, id: EventId, now: UnixMs) {
        let early = &mut self.early.0;
        if early.len() >= EARLY_MAX {
            early.clear();
        }
        early.entry(id).or_insert(now);
    }

    /// A write is stored now. If it was refused before, what this author wrote since is to count.
    pub(super) fn came_in_time(&mut self, key: &EntryKey, id: EventId) {
        if let Some(since) = self.early.0.remove(&id) {
            let key = key.clone();
            self.push(Effect::Uphold { key, id, since });
        }
    }
}
