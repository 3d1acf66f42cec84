//! The fake's index of files. It computes the uses from the events at each query.

use std::{
    cell::LazyCell,
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use async_trait::async_trait;
use kukuri_domain::{
    EntryKey, SignedEvent, TopicId, UnixMs,
    entry::{EntryRank, LOST_KEPT_MS},
    file::FileHash,
};

use super::{MemoryStore, Row, State, Topic};
use crate::{
    FileChange, FileIndex, FileKey, FileRecord, FileUse, FileUseQuery, ForgottenFile, StoreError,
    UsedBy,
    circles::{founders_record, merge_uses, topics_of_circles},
};

/// The facts about one key's writes that decide which files its values still name.
#[derive(Default)]
struct KeyHistory {
    winner: Option<EntryRank>,
    /// The last deletion, and the time from which it counts.
    deletion: Option<(EntryRank, UnixMs)>,
    /// The writes that name a file.
    with_files: BTreeSet<EntryRank>,
}

impl Topic {
    fn is_in_history(&self, ended_at: UnixMs) -> bool {
        ended_at.0.saturating_add(LOST_KEPT_MS) > self.now.0
    }

    fn counts(&self, row: &Row) -> bool {
        let deleted_at = self.deleted_at(row.event.id(), row.event.author());
        match row.event.entry() {
            Some(entry) => entry.expires_at.is_none_or(|at| self.is_in_history(at)),
            None => !row.has_expired(self.now) && deleted_at.is_none(),
        }
    }

    fn key_histories(&self) -> BTreeMap<EntryKey, KeyHistory> {
        let mut histories = BTreeMap::<EntryKey, KeyHistory>::new();
        for row in self.rows.values() {
            let Some(entry) = row.event.entry() else {
                continue;
            };
            let history = histories.entry(entry.key).or_default();
            history.winner = history.winner.max(Some(entry.rank));
            if entry.value.is_none() {
                let at = entry.rank.clock.at().max(row.received_at);
                history.deletion = history.deletion.max(Some((entry.rank, at)));
            } else if !row.files.is_empty() {
                history.with_files.insert(entry.rank);
            }
        }
        histories
    }
}

impl State {
    fn uses(&self) -> Vec<FileUse> {
        let mut uses = Vec::new();
        for (topic, state) in &self.topics {
            let histories = LazyCell::new(|| state.key_histories());
            for row in state
                .rows
                .values()
                .filter(|row| !row.files.is_empty() && state.counts(row))
            {
                let mut is_overwritten = false;
                let mut is_last_overwritten = false;
                if let Some(entry) = row.event.entry() {
                    let history = &histories[&entry.key];
                    let has_ended = |(rank, at)| rank > entry.rank && !state.is_in_history(at);
                    if history.deletion.is_some_and(has_ended) {
                        continue;
                    }
                    let is_live = entry.is_live(state.now);
                    let mut ranks = history.with_files.iter();
                    let last = ranks.rfind(|rank| Some(**rank) != history.winner);
                    is_overwritten = history.winner > Some(entry.rank) || !is_live;
                    is_last_overwritten = last == Some(&entry.rank) && is_live;
                }
                uses.extend(row.files.iter().map(|(sequence, file)| FileUse {
                    sequence: *sequence,
                    key: FileKey {
                        topic: *topic,
                        file: *file,
                    },
                    event: row.event.order(),
                    author: row.event.author(),
                    by: UsedBy::of(&row.event),
                    is_overwritten,
                    is_last_overwritten,
                    is_disappearing: row.event.is_message_part() && row.alone.until.is_some(),
                }));
            }
        }
        uses.sort_by_key(|named| named.sequence);
        uses
    }

    /// See [`FileIndex::unused_file_records`].
    pub(super) fn list_unused_files(&self) -> Vec<FileRecord> {
        let mut unused = self.files.clone();
        if !unused.is_empty() {
            let mut uses = self.uses();
            merge_uses(&mut uses, &self.plains);
            uses.iter()
                .for_each(|named| drop(unused.remove(&named.key)));
            unused.retain(|key, _| !self.is_in_a_circle(*key, &uses));
            unused.retain(|key, record| !record.is_whole() || !self.awaits_erasing(*key));
        }
        unused.into_values().collect()
    }

    /// Whether one of `uses` names the file in any circle that its topic has or had, and is deleted in none of these.
    fn is_in_a_circle(&self, key: FileKey, uses: &[FileUse]) -> bool {
        let Ok(Some(record)) = founders_record(key.topic).find_in(&self.records) else {
            return false;
        };
        let circles = topics_of_circles(record);
        let is_deleted = |named: &FileUse| {
            let ids = circles.iter().chain([&key.topic]);
            let mut topics = ids.filter_map(|id| self.topics.get(id));
            topics.any(|topic| topic.deleted_at(named.event.id, named.author).is_some())
        };
        uses.iter().any(|named| {
            named.key.file == key.file && circles.contains(&named.key.topic) && !is_deleted(named)
        })
    }
}

#[async_trait]
impl FileIndex for MemoryStore {
    async fn file_uses(&self, query: FileUseQuery) -> Result<Vec<FileUse>, StoreError> {
        let (mut uses, plains) = self.read_all(|state| (state.uses(), state.plains.clone()))?;
        match query {
            FileUseQuery::After { sequence, limit } => {
                uses.retain(|named| named.sequence > sequence);
                uses.truncate(limit as usize);
            }
            FileUseQuery::Of(key) => {
                merge_uses(&mut uses, &plains);
                uses.retain(|named| named.key == key);
                uses.sort_by_key(|named| named.event);
            }
            FileUseQuery::In(topic) => {
                merge_uses(&mut uses, &plains);
                uses.retain(|named| named.key.topic == topic);
            }
            FileUseQuery::By(author) => uses.retain(|named| named.author == author),
            FileUseQuery::Posts {
                topic,
                before,
                limit,
            } => {
                uses.retain(|named| named.key.topic == topic && named.by == UsedBy::Post);
                uses.retain(|named| before.is_none_or(|before| named.event < before));
                uses.sort_by_key(|named| Reverse(named.event));
                let posts = uses
                    .chunk_by(|a, b| a.event == b.event)
                    .take(limit as usize);
                uses = posts.flatten().copied().collect();
            }
        }
        merge_uses(&mut uses, &plains);
        Ok(uses)
    }

    async fn photo_events(&self) -> Result<Vec<(TopicId, SignedEvent)>, StoreError> {
        self.read_all(|state| {
            let mut latest = BTreeMap::new();
            for (id, topic) in &state.topics {
                for row in topic.rows.values() {
                    if let Some(of) = row.event.photo_of().filter(|_| topic.counts(row)) {
                        latest.insert((*id, row.event.author(), of), (*id, row.event.clone()));
                    }
                }
            }
            latest.into_values().collect()
        })
    }

    async fn file_records(&self, mut keys: Vec<FileKey>) -> Result<Vec<FileRecord>, StoreError> {
        keys.sort();
        keys.dedup();
        self.read_all(|state| {
            keys.iter()
                .filter_map(|key| state.files.get(key))
                .cloned()
                .collect()
        })
    }

    async fn all_file_records(
        &self,
        hash: Option<FileHash>,
    ) -> Result<Vec<FileRecord>, StoreError> {
        let is_meant =
            |record: &&FileRecord| hash.is_none_or(|hash| record.key.file.hash() == hash);
        self.read_all(|state| state.files.values().filter(is_meant).cloned().collect())
    }

    async fn file_records_in(&self, topic: TopicId) -> Result<Vec<FileRecord>, StoreError> {
        let is_meant = |record: &&FileRecord| record.key.topic == topic;
        self.read_all(|state| state.files.values().filter(is_meant).cloned().collect())
    }

    async fn unused_file_records(&self) -> Result<Vec<FileRecord>, StoreError> {
        self.read_all(State::list_unused_files)
    }

    async fn change_files(&self, changes: Vec<(FileKey, FileChange)>) -> Result<(), StoreError> {
        self.write_all(|state| {
            for (key, change) in changes {
                let changed = FileRecord::changed(state.files.remove(&key), key, &change);
                state.files.extend(changed.map(|record| (key, record)));
            }
        })
    }

    async fn forgotten_files(
        &self,
        among: Option<Vec<FileHash>>,
    ) -> Result<Vec<ForgottenFile>, StoreError> {
        let is_meant = |one: &&ForgottenFile| {
            among
                .as_ref()
                .is_none_or(|among| among.contains(&one.file.hash()))
        };
        let mut forgotten: Vec<_> = self.read_all(|state| {
            state
                .forgotten
                .iter()
                .rev()
                .filter(is_meant)
                .cloned()
                .collect()
        })?;
        forgotten.sort_by_key(|one| Reverse(one.at));
        Ok(forgotten)
    }

    async fn forget_files(&self, files: Vec<ForgottenFile>) -> Result<(), StoreError> {
        self.write_all(|state| {
            for new in files {
                if state
                    .forgotten
                    .iter()
                    .all(|old| old.file.hash() != new.file.hash())
                {
                    state.forgotten.push(new);
                }
            }
        })
    }

    async fn unforget_file(&self, hash: FileHash) -> Result<bool, StoreError> {
        self.write_all(|state| {
            state
                .forgotten
                .extract_if(.., |one| one.file.hash() == hash)
                .count()
                > 0
        })
    }
}
