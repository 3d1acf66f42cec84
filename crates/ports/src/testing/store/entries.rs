//! The fake's entries. Every query scans all rows.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use async_trait::async_trait;
use kukuri_domain::{AuthorId, EntryKey, Hlc, SignedEvent, TopicId, UnixMs, entry::EntryRank};

use super::{MemoryStore, Row, State, Topic};
use crate::{EntryPage, EntryStore, StoreError, StoredEntry};

#[async_trait]
impl EntryStore for MemoryStore {
    async fn entries(
        &self,
        topic: TopicId,
        page: EntryPage,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read_all(|state| state.entries(topic, &page))
    }

    async fn winning_writes(
        &self,
        topic: TopicId,
        page: EntryPage,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read_all(|state| state.page_of(topic, &page, |_| true))
    }

    async fn entries_of(
        &self,
        topic: TopicId,
        keys: Vec<EntryKey>,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read_all(|state| state.entries_of(topic, &keys))
    }

    async fn entry_keys(&self, topic: TopicId) -> Result<Vec<EntryKey>, StoreError> {
        self.read_all(|state| Vec::from_iter(state.greatest(topic).into_keys()))
    }

    async fn entry_writes(
        &self,
        topic: TopicId,
        key: EntryKey,
        limit: u32,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read_all(|state| state.entry_writes(topic, &key, limit))
    }

    async fn topics_with_key(&self, key: EntryKey) -> Result<BTreeSet<TopicId>, StoreError> {
        self.read_all(|state| {
            let has_it = |id: &TopicId| state.writes(*id).into_iter().any(|((it, _), _)| it == key);
            state.topics.keys().copied().filter(has_it).collect()
        })
    }

    async fn last_arrived_writes(
        &self,
        topic: TopicId,
        key: EntryKey,
        limit: u32,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read_all(|state| {
            let writes = state.writes(topic).into_iter();
            let mut rows =
                Vec::from_iter(writes.filter(|((it, _), _)| *it == key).map(|(_, row)| row));
            rows.sort_by_key(|row| Reverse(row.arrived));
            let mut counts: BTreeMap<AuthorId, u32> = BTreeMap::new();
            rows.retain(|row| {
                let count = counts.entry(row.event.author()).or_default();
                *count += 1;
                *count <= limit
            });
            Vec::from_iter(rows.into_iter().rev().map(|row| state.entry(row)))
        })
    }

    async fn own_writes(
        &self,
        topic: TopicId,
        keys: Vec<EntryKey>,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        let is_chosen = |row: &Row| row.event.entry().is_some_and(|entry| !entry.is_automatic());
        self.read_all(|state| {
            let writes = state.writes(topic).into_iter();
            let own = writes.filter(|((key, _), row)| {
                keys.contains(key) && row.own.is_some() && is_chosen(row)
            });
            let greatest = BTreeMap::from_iter(own.map(|((key, _), row)| (key, row.event.clone())));
            Vec::from_iter(greatest.into_values())
        })
    }

    async fn keys_won_by(
        &self,
        topic: TopicId,
        author: AuthorId,
        since: UnixMs,
    ) -> Result<Vec<(EntryKey, UnixMs)>, StoreError> {
        self.read_all(|state| {
            let winning = state.greatest(topic).into_iter();
            let won = winning.filter(|(_, row)| row.event.author() == author);
            let won = won.map(|(key, row)| (key, row.stored().received_at));
            won.filter(|(_, at)| *at >= since).collect()
        })
    }

    async fn expired_entries(
        &self,
        topic: TopicId,
        author: AuthorId,
        at: UnixMs,
        limit: u32,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        let has_expired = |event: &&SignedEvent| {
            let entry = event.entry();
            entry.is_some_and(|entry| entry.value.is_some() && !entry.is_live(at))
        };
        self.read_all(|state| {
            let winning = state.greatest(topic).into_values().map(|row| &row.event);
            let own = winning.filter(|event| event.author() == author);
            own.filter(has_expired)
                .take(limit as usize)
                .cloned()
                .collect()
        })
    }

    async fn entry_clock(&self, topic: TopicId) -> Result<Hlc, StoreError> {
        self.look(|state| state.entry_clock(topic))
    }

    async fn withdraw_entries(
        &self,
        topic: TopicId,
        after: UnixMs,
    ) -> Result<Vec<(SignedEvent, bool)>, StoreError> {
        self.write_all(|state| {
            state.revision += 1;
            let topic = state.topics.entry(topic).or_default();
            topic.withdraw_entries(after)
        })
    }
}

impl State {
    /// Every write of a topic, by key and rank.
    fn writes(&self, topic: TopicId) -> BTreeMap<(EntryKey, EntryRank), &Row> {
        let rows = self.topics.get(&topic).into_iter();
        let rows = rows.flat_map(|t| t.rows.values());
        let writes = rows.filter_map(|row| {
            let entry = row.event.entry()?;
            Some(((entry.key, entry.rank), row))
        });
        writes.collect()
    }

    /// The greatest write of each key.
    fn greatest(&self, topic: TopicId) -> BTreeMap<EntryKey, &Row> {
        let writes = self.writes(topic).into_iter();
        writes.map(|((key, _), row)| (key, row)).collect()
    }

    pub(super) fn entries(&self, topic: TopicId, page: &EntryPage) -> Vec<StoredEntry> {
        self.page_of(topic, page, |row| {
            let entry = row.event.entry();
            entry.is_some_and(|entry| entry.is_live(self.now))
        })
    }

    /// A page of the greatest writes that `is_listed` accepts.
    fn page_of(
        &self,
        topic: TopicId,
        page: &EntryPage,
        is_listed: impl Fn(&Row) -> bool,
    ) -> Vec<StoredEntry> {
        let meant = self.greatest(topic).into_iter().filter(|(key, _)| {
            key.as_str().starts_with(&page.prefix)
                && page.after.as_ref().is_none_or(|after| key > after)
        });
        let listed = meant.map(|(_, row)| row).filter(|row| is_listed(row));
        let listed = listed.take(page.limit as usize);
        listed.map(|row| self.entry(row)).collect()
    }

    pub(super) fn entries_of(&self, topic: TopicId, keys: &[EntryKey]) -> Vec<StoredEntry> {
        let greatest = self.greatest(topic).into_iter();
        let meant = greatest.filter(|(key, _)| keys.contains(key));
        meant.map(|(_, row)| self.entry(row)).collect()
    }

    pub(super) fn entry_writes(
        &self,
        topic: TopicId,
        wanted: &EntryKey,
        limit: u32,
    ) -> Vec<StoredEntry> {
        let writes = self.writes(topic).into_iter().rev();
        let meant = writes.filter(|((key, _), _)| key == wanted);
        let meant = meant.take(limit as usize);
        meant.map(|(_, row)| self.entry(row)).collect()
    }

    pub(super) fn entry_clock(&self, topic: TopicId) -> Hlc {
        let clocks = self.writes(topic).into_keys();
        let clocks = clocks.map(|(_, rank)| rank.clock);
        clocks.max().unwrap_or_default()
    }

    fn entry(&self, row: &Row) -> StoredEntry {
        let stored = row.stored();
        StoredEntry {
            name: self.name(row.event.author()),
            event: stored.event,
            received_at: stored.received_at,
            state: stored.state,
        }
    }
}

impl Topic {
    pub(super) fn withdraw_entries(&mut self, after: UnixMs) -> Vec<(SignedEvent, bool)> {
        let is_meant = |row: &Row| {
            let is_unheld = row.own.as_ref().is_some_and(|own| own.holders.is_empty());
            is_unheld && row.event.entry().is_some() && row.event.order().at() > after
        };
        let rank = |row: &Row| row.event.entry().map(|entry| entry.rank);
        let gone = self.rows.extract_if(.., |_, row| is_meant(row));
        let mut gone: Vec<Row> = gone.map(|(_, row)| row).collect();
        self.reindex();
        self.dequeue_writes();
        gone.sort_by_key(|row| Reverse(rank(row)));
        let mut keys = BTreeSet::new();
        let withdrawn = gone.into_iter().map(|row| {
            self.positions.remove(&row.event.id());
            let key = row.event.entry().map(|entry| entry.key);
            let others = self.rows.values();
            let mut others =
                others.filter(|other| other.event.entry().map(|entry| entry.key) == key);
            let is_beaten =
                others.any(|other| rank(other) > rank(&row) || other.arrived > row.arrived);
            let is_wanted = keys.insert(key) && !is_beaten;
            (row.event, is_wanted)
        });
        withdrawn.collect()
    }
}
