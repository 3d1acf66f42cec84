//! An in-memory cache of the greatest logical timestamp among each topic's entries.
//!
//! The writer updates it after each commit, so that the next write need not read the timestamp from
//! the file. Must never be behind the file: a topic is absent until the writer has reported it.

use std::collections::HashMap;

use kukuri_domain::{TopicId, entry::Hlc};
use parking_lot::Mutex;

#[derive(Default)]
pub(crate) struct EntryClocks(Mutex<HashMap<TopicId, Hlc>>);

impl EntryClocks {
    /// Records the topic's greatest timestamp as of the last commit.
    pub(crate) fn record(&self, topic: TopicId, clock: Hlc) {
        let mut clocks = self.0.lock();
        clocks.insert(topic, clock);
    }

    /// Forgets a topic that was erased.
    pub(crate) fn forget(&self, topic: &TopicId) {
        let mut clocks = self.0.lock();
        clocks.remove(topic);
    }

    pub(crate) fn get(&self, topic: &TopicId) -> Option<Hlc> {
        let clocks = self.0.lock();
        clocks.get(topic).copied()
    }
}
