//! The memory of a watch on a key-value store: the last handled write of each key.
//!
//! It decides whether another write is *news*, a change that the caller has yet to handle. A script can save the
//! positions and load them again, to continue where its last run stopped.
//!
//! Writes to a key are ordered by their *rank*, which begins with their logical timestamp, the *clock*. A key is *live*
//! while it has a value, and the *end* of a value is the time at which it expires.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{AuthorId, EntryKey, EventId, Hlc, UnixMs, entry::EntryRank, file::FileHasher};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::{
    client::cursors::Position,
    ports::PostState,
    views::{EntryView, Outcome},
};

/// The maximum number of deleted or expired keys that are remembered. Beyond that, all of them are forgotten. That does
/// no harm, because the node sends an event only for a write that is current, never for an older one.
const DEAD_MAX: usize = 10_000;

/// The last handled write of each watched key. It is independent of a node, so it can be used again after a restart.
#[derive(Debug, Default)]
pub struct EntryWatch {
    pub(super) prefix: String,
    known: BTreeMap<EntryKey, EntryPosition>,
    /// The values that expire, by the time at which to check them.
    ends: BTreeSet<(UnixMs, EntryKey)>,
    /// The number of keys that hold a value.
    live: usize,
}

/// The write to a key that was handled last, without its value.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct EntryPosition {
    key: EntryKey,
    clock: Hlc,
    author: AuthorId,
    revision: EventId,
    is_live: bool,
    end: Option<UnixMs>,
    /// The hash of its value, by which `adopt_copy` recognises a copy. A position that an older version saved has none.
    #[serde(default)]
    digest: Option<String>,
}

impl Position for EntryPosition {
    const COMMAND: &str = "kv watch";
}

impl EntryPosition {
    pub(super) fn of(entry: &EntryView) -> Self {
        let is_live = entry.outcome == Outcome::Won;
        Self {
            key: entry.key.clone(),
            clock: entry.clock,
            author: entry.author.pubkey,
            revision: entry.revision,
            is_live,
            end: entry.expires_at.filter(|_| is_live),
            digest: digest_of(entry),
        }
    }

    /// Makes up a deletion that reports this value as gone. Like an expiry, it has the write's own revision and author.
    fn to_deletion(&self, now: UnixMs) -> EntryView {
        EntryView {
            key: self.key.clone(),
            value: None,
            value_base64: None,
            file: None,
            revision: self.revision,
            author: self.author.into(),
            clock: self.clock,
            written_at: UnixMs(self.clock.ms),
            expires_at: None,
            received_at: now,
            state: PostState::default(),
            outcome: Outcome::Deleted,
            is_copy: false,
            is_repair: false,
            is_after_removal: false,
        }
    }

    fn rank(&self) -> EntryRank {
        EntryRank {
            clock: self.clock,
            author: self.author,
            id: self.revision,
        }
    }
}

fn digest_of(entry: &EntryView) -> Option<String> {
    let file = entry.file.as_ref().map(|file| file.id);
    let mut hasher = FileHasher::default();
    hasher.update(
        json!([entry.value, entry.value_base64, file])
            .to_string()
            .as_bytes(),
    );
    hasher.finish().map(|digest| digest.sha256.to_string())
}

impl EntryWatch {
    /// Creates a watch of the keys that begin with `prefix`. It has recorded nothing, so every value counts as a
    /// change.
    pub fn new(prefix: String) -> Self {
        Self {
            prefix,
            ..Self::default()
        }
    }

    pub(super) fn is_wanted(&self, key: &EntryKey) -> bool {
        key.as_str().starts_with(&self.prefix)
    }

    /// Whether a write changes what its key is known to hold. After a value has expired, its writer's node also deletes
    /// it, and that deletion is not a second change.
    pub(super) fn is_news(&self, entry: &EntryView) -> bool {
        let is_live = entry.outcome == Outcome::Won;
        match self.known.get(&entry.key) {
            None => !entry.is_expiry(),
            // The same write again is a change only if its value has expired since.
            Some(before) if entry.rank() == before.rank() => before.is_live && !is_live,
            // A newer write is a change, unless the key had no value before and has none now.
            Some(before) => entry.rank() > before.rank() && (before.is_live || is_live),
        }
    }

    /// Treats a write as the known one if it has the same clock and value.
    ///
    /// When a private topic is recreated after a theft, its entries are copied into the new topic under new ids. Those
    /// copies must not be reported as changes.
    pub(super) fn adopt_copy(&mut self, entry: &EntryView) {
        if let Some(known) = self.known.get_mut(&entry.key)
            && known.clock == entry.clock
            && known.revision != entry.revision
            && known.is_live == (entry.outcome == Outcome::Won)
            && known
                .digest
                .as_ref()
                .is_none_or(|digest| Some(digest) == digest_of(entry).as_ref())
        {
            known.author = entry.author.pubkey;
            known.revision = entry.revision;
        }
    }

    /// Like [`is_news`](Self::is_news), for a write that the store has just named as current.
    ///
    /// If the known write outranks it, the known one has been withdrawn from the store. That happens to a write whose
    /// author's system clock was ahead. Its logical timestamp is then reset here, so that it does not hide later
    /// writes.
    pub(super) fn differs_from(&mut self, present: &EntryView) -> bool {
        self.adopt_copy(present);
        if let Some(known) = self.known.get_mut(&present.key)
            && known.rank() > present.rank()
        {
            known.clock = Hlc::default();
        }
        self.is_news(present)
    }

    /// The positions from which another watch can go on.
    pub fn positions(&self) -> impl Iterator<Item = EntryPosition> {
        self.known.values().cloned()
    }

    /// Number of keys that hold a value.
    pub fn count_values(&self) -> usize {
        self.live
    }

    /// Returns a deletion for a value that has vanished from the store without one. That happens if a topic was
    /// recreated, and the value was not copied.
    pub(super) fn report_missing(
        &self,
        key: &EntryKey,
        now: UnixMs,
    ) -> Option<(EntryView, EntryPosition)> {
        let entry = self.known.get(key)?.to_deletion(now);
        // Reset the clock, so that the same write is reported again if a member brings it back, as after a restore.
        let position = EntryPosition {
            clock: Hlc::default(),
            ..EntryPosition::of(&entry)
        };
        Some((entry, position))
    }

    /// Records that a change was handled. A script also calls this to load the positions that its last run saved.
    pub fn record(&mut self, known: EntryPosition) {
        if !self.is_wanted(&known.key) {
            return;
        }
        self.forget(&known.key);
        if let Some(end) = known.end {
            self.ends.insert((end, known.key.clone()));
        }
        self.live += usize::from(known.is_live);
        self.known.insert(known.key.clone(), known);
        if self.known.len() - self.live > DEAD_MAX {
            self.known.retain(|_, known| known.is_live);
        }
    }

    fn forget(&mut self, key: &EntryKey) {
        let Some(known) = self.known.remove(key) else {
            return;
        };
        self.live -= usize::from(known.is_live);
        if let Some(end) = known.end {
            self.ends.remove(&(end, key.clone()));
        }
    }

    pub(super) fn live_keys(&self) -> BTreeSet<EntryKey> {
        let live = self.known.iter().filter(|(_, known)| known.is_live);
        live.map(|(key, _)| key.clone()).collect()
    }

    /// The next time at which a value expires.
    pub(super) fn next_end(&self) -> Option<UnixMs> {
        self.ends.first().map(|(at, _)| *at)
    }

    /// Removes and returns the keys whose values should have expired by now.
    pub(super) fn take_ended(&mut self, now: UnixMs) -> Vec<EntryKey> {
        let mut ended = Vec::new();
        while let Some((at, _)) = self.ends.first()
            && *at <= now
            && let Some((_, key)) = self.ends.pop_first()
        {
            if let Some(known) = self.known.get_mut(&key) {
                known.end = None;
            }
            ended.push(key);
        }
        ended
    }

    /// Schedules another check for a value that `take_ended` has returned, but that has not expired on the node yet.
    pub(super) fn look_again(&mut self, key: &EntryKey, at: UnixMs) {
        if let Some(known) = self.known.get_mut(key)
            && known.end.is_none()
        {
            known.end = Some(at);
            self.ends.insert((at, key.clone()));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl EntryWatch {
        /// Handles a write, and returns whether it was news.
        fn take(&mut self, entry: &EntryView) -> bool {
            let is_news = self.is_news(entry);
            if is_news {
                self.record(EntryPosition::of(entry));
            }
            is_news
        }
    }

    fn key(text: &str) -> EntryKey {
        EntryKey::new(text).expect("a key")
    }

    fn write(name: &str, ms: u64, outcome: Outcome, end: Option<u64>) -> EntryView {
        EntryView {
            key: key(name),
            value: Some(ms.to_string()),
            value_base64: None,
            file: None,
            revision: EventId([1; 32]),
            author: AuthorId([1; 32]).into(),
            clock: Hlc { ms, counter: 0 },
            written_at: UnixMs(ms),
            expires_at: end.map(UnixMs),
            received_at: UnixMs(ms),
            state: PostState::default(),
            outcome,
            is_copy: false,
            is_repair: false,
            is_after_removal: false,
        }
    }

    #[test]
    fn no_write_is_news_twice_or_after_a_greater_one() {
        let mut watch = EntryWatch::new("a".to_owned());
        assert!(watch.is_wanted(&key("ab")));
        assert!(!watch.is_wanted(&key("b")));
        assert!(watch.take(&write("a", 5, Outcome::Won, None)));
        for ms in [5, 4] {
            assert!(!watch.take(&write("a", ms, Outcome::Won, None)), "{ms}");
        }
        assert!(watch.take(&write("a", 6, Outcome::Deleted, None)));
        assert!(!watch.take(&write("a", 6, Outcome::Deleted, None)));
        assert!(!watch.take(&write("a", 5, Outcome::Won, None)));
        assert!(watch.take(&write("a", 7, Outcome::Won, None)));
        assert!(watch.take(&write("ab", 1, Outcome::Won, None)));
        assert_eq!(watch.live, 2);
    }

    #[test]
    fn a_value_ends_once_and_a_later_write_takes_its_end_away() {
        let mut watch = EntryWatch::default();
        watch.take(&write("a", 1, Outcome::Won, Some(10)));
        watch.take(&write("b", 1, Outcome::Won, Some(20)));
        assert_eq!(watch.next_end(), Some(UnixMs(10)));
        assert!(watch.take_ended(UnixMs(9)).is_empty());
        assert_eq!(watch.take_ended(UnixMs(10)), [key("a")]);
        // The node's clock is behind: it is looked at again, and then it is over.
        assert!(!watch.take(&write("a", 1, Outcome::Won, Some(10))));
        watch.look_again(&key("a"), UnixMs(11));
        assert_eq!(watch.take_ended(UnixMs(12)), [key("a")]);
        assert!(watch.take(&write("a", 1, Outcome::Deleted, Some(10))));
        assert!(!watch.take(&write("a", 2, Outcome::Deleted, Some(10))));
        assert!(watch.take(&write("b", 2, Outcome::Won, None)));
        assert_eq!(watch.next_end(), None);
        assert_eq!(watch.live_keys(), BTreeSet::from([key("b")]));
    }

    #[test]
    fn the_deletion_of_an_expired_value_is_news_only_while_a_value_is_known() {
        let expiry = EntryView {
            value: None,
            ..write("a", 2, Outcome::Deleted, Some(10))
        };
        for (known, is_news) in [(Outcome::Won, true), (Outcome::Deleted, false)] {
            let mut watch = EntryWatch::default();
            assert!(!watch.take(&expiry));
            watch.take(&write("a", 1, known, Some(10)));
            assert_eq!(watch.take(&expiry), is_news);
        }
    }

    #[test]
    fn a_write_that_left_the_store_hides_no_other() {
        let mut watch = EntryWatch::default();
        watch.take(&write("a", 900, Outcome::Won, None));
        let present = write("a", 5, Outcome::Won, None);
        assert!(!watch.is_news(&present), "as an event, it is only late");
        assert!(watch.differs_from(&present) && watch.take(&present));
        assert!(!watch.differs_from(&present));
    }

    #[test]
    fn a_copy_is_no_news_but_another_value_with_its_clock_is() {
        let first = write("a", 5, Outcome::Won, None);
        for author in [0, 2] {
            for (value, is_news) in [("5", false), ("other", true)] {
                let mut watch = EntryWatch::default();
                watch.take(&first);
                let copy = EntryView {
                    value: Some(value.to_owned()),
                    revision: EventId([2; 32]),
                    author: AuthorId([author; 32]).into(),
                    ..first.clone()
                };
                assert_eq!(watch.differs_from(&copy), is_news, "{value} by {author}");
            }
        }
    }

    #[test]
    fn keys_without_a_value_do_not_fill_the_memory() {
        let mut watch = EntryWatch::default();
        watch.take(&write("live", 1, Outcome::Won, None));
        for n in 0..=DEAD_MAX {
            let gone = write(&n.to_string(), 1, Outcome::Deleted, None);
            assert!(watch.take(&gone));
        }
        assert_eq!(watch.known.len(), 1);
        assert!(!watch.take(&write("live", 1, Outcome::Won, None)));
    }
}
