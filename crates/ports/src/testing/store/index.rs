//! The fake's index of the events that end others, and the sync set that follows from it.
//!
//! Without them, each row's state would need a scan of all rows. Neither supports removal, so both
//! are rebuilt when rows are removed.

use std::collections::BTreeMap;

use kukuri_domain::{
    AuthorId, EntryKey, EventId, EventOrder, SignedEvent, UnixMs,
    entry::{Entry, EntryRank},
    event::{
        Meaning,
        membership::{Member, deleted_at, is_deletable, replaces},
    },
};

use super::{Row, Topic};
use crate::sync_set::SyncSet;

/// The data that is derived from the rows of a topic.
#[derive(Clone, Default)]
pub(super) struct Index {
    /// The dates of the deletions by an author that name an event.
    deletions: BTreeMap<(AuthorId, EventId), Vec<UnixMs>>,
    /// The writes to each key.
    writes: BTreeMap<EntryKey, Vec<EntryRank>>,
    /// Those of them that ask for an erasure.
    erasers: BTreeMap<EntryKey, Vec<SignedEvent>>,
    /// The events in each slot of an author.
    slots: BTreeMap<(AuthorId, String), Vec<EventOrder>>,
    /// The sync set, and the time at which it was last read.
    set: Option<(SyncSet, UnixMs)>,
}

impl Index {
    /// Takes in a new row.
    pub(super) fn add(&mut self, row: &Row) {
        if let Some(at) = row.deleted_at {
            let key = (row.event.author(), row.event.id());
            self.deletions.entry(key).or_default().push(at);
        }
        if self.record(&row.event) {
            self.set = None;
        } else if let Some((mut set, at)) = self.set.take() {
            set.insert(self.member(row), at);
            self.set = Some((set, at));
        }
    }

    /// Returns whether the event may end another one.
    fn record(&mut self, event: &SignedEvent) -> bool {
        let author = event.author();
        if let Some(entry) = event.entry() {
            if entry.erasure.is_some() {
                let erasers = self.erasers.entry(entry.key.clone()).or_default();
                erasers.push(event.clone());
            }
            let writes = self.writes.entry(entry.key).or_default();
            writes.push(entry.rank);
            writes.len() > 1
        } else if let Some(slot) = event.slot() {
            let events = self.slots.entry((author, slot)).or_default();
            events.push(event.order());
            events.len() > 1
        } else if let Meaning::Deletion { targets } = event.meaning() {
            for target in targets {
                let dates = self.deletions.entry((author, target)).or_default();
                dates.push(event.order().at());
            }
            true
        } else {
            false
        }
    }

    /// The dates of the deletions by `author` that name an event.
    pub(super) fn deletions_of(&self, id: EventId, author: AuthorId) -> &[UnixMs] {
        let dates = self.deletions.get(&(author, id));
        dates.map(Vec::as_slice).unwrap_or_default()
    }

    /// The writes to the keys with this prefix.
    pub(super) fn writes_under(&self, prefix: &str) -> impl Iterator<Item = EventId> {
        let keys = self.writes.iter();
        let under = keys.filter(move |(key, _)| key.as_str().starts_with(prefix));
        under.flat_map(|(_, writes)| writes.iter().map(|rank| rank.id))
    }

    /// The ids of the writes to a key.
    pub(super) fn writes_to(&self, key: &EntryKey) -> Vec<EventId> {
        Vec::from_iter(self.writes[key].iter().map(|rank| rank.id))
    }

    /// The writes that erase this one.
    pub(super) fn erasers_of(&self, write: &Entry<'_>) -> Vec<Entry<'_>> {
        let all = self.erasers.get(&write.key).into_iter().flatten();
        let all = all.filter_map(SignedEvent::entry);
        all.filter(|eraser| eraser.erases(write.rank)).collect()
    }

    pub(super) fn member(&self, row: &Row) -> Member {
        let event = &row.event;
        let mut member = row.alone;
        let order = member.order;
        if is_deletable(event.kind(), member.is_keyed()) {
            for at in self.deletions_of(order.id, event.author()) {
                if let Some(until) = deleted_at(order, *at) {
                    member.end(until);
                }
            }
        } else if let Some(entry) = event.entry() {
            for other in &self.writes[&entry.key] {
                if *other > entry.rank {
                    member.lose(entry.rank, *other);
                }
            }
            for eraser in self.erasers_of(&entry) {
                member.erase(eraser.erases_at());
            }
        } else if let Some(slot) = event.slot() {
            for other in &self.slots[&(event.author(), slot)] {
                if replaces((other.at(), other.id), (order.at(), order.id)) {
                    member.surpass(other.at());
                    member.end(other.at());
                }
            }
        }
        member
    }
}

impl Topic {
    /// Returns a row's state in the sync set, after the deletions and replacements that affect it.
    pub(super) fn member(&self, row: &Row) -> Member {
        self.index.member(row)
    }

    /// Builds the index anew. Call it after rows have gone, or the horizon has moved.
    pub(super) fn reindex(&mut self) {
        self.index = Index::default();
        for row in self.rows.values() {
            self.index.add(row);
        }
    }

    /// The sync set as of now.
    pub(super) fn sync_set(&mut self) -> &SyncSet {
        let now = self.now;
        let mut set = match self.index.set.take() {
            // A set cannot follow a clock that was put back.
            Some((set, at)) if at <= now => set,
            _ => SyncSet::new(self.rows.values().map(|row| self.member(row)), now),
        };
        set.advance(now);
        set.forget_before(self.horizon());
        &self.index.set.insert((set, now)).0
    }
}
