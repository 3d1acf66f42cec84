//! The fake's read marks, bookmarks and muted authors.

use std::cmp::Reverse;

use async_trait::async_trait;
use kukuri_domain::{AuthorId, DeviceId, EventId, EventOrder, TopicId, UnixMs, event::Meaning};

use super::{MemoryStore, Row, State, Topic};
use crate::{BookmarkRecord, PreferenceStore, Reading, Readings, StoreError, StoredBookmark};

#[async_trait]
impl PreferenceStore for MemoryStore {
    async fn mark_read(
        &self,
        topic: TopicId,
        up_to: EventOrder,
        seen: Option<Vec<EventId>>,
    ) -> Result<(), StoreError> {
        self.write_all(|state| state.mark_read(topic, up_to, seen))
    }

    async fn merge_reading(
        &self,
        topic: TopicId,
        device: Option<DeviceId>,
        reading: Reading,
    ) -> Result<(), StoreError> {
        self.write_all(|state| state.merge_reading(topic, device, reading))
    }

    async fn readings(&self) -> Result<Readings, StoreError> {
        self.read_all(|state| {
            let mut all = Readings::new();
            for (id, topic) in &state.topics {
                for (device, reading) in &topic.marks.readings {
                    all.insert((*id, *device), reading.clone());
                }
            }
            all
        })
    }

    async fn end_history(&self, topic: TopicId, at: UnixMs) -> Result<(), StoreError> {
        self.write(topic, |t| t.end_history(at))
    }

    async fn read_marks(&self) -> Result<Vec<(TopicId, EventOrder)>, StoreError> {
        self.read_all(|state| {
            let topics = state.topics.iter();
            let marks = topics.filter_map(|(id, topic)| Some((*id, topic.marks.up_to?)));
            marks.collect()
        })
    }

    async fn set_bookmark(&self, record: BookmarkRecord) -> Result<bool, StoreError> {
        self.write(record.topic, |t| t.set_bookmark(record))
    }

    async fn bookmark_records(&self) -> Result<Vec<BookmarkRecord>, StoreError> {
        self.read_all(|state| {
            let records = state.topics.values().flat_map(|t| t.bookmarks.values());
            records.cloned().collect()
        })
    }

    async fn bookmarks(
        &self,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<StoredBookmark>, StoreError> {
        self.read_all(|state| state.bookmarks(reader, limit, before))
    }

    async fn mute(&self, author: AuthorId) -> Result<bool, StoreError> {
        self.write_all(|state| {
            state.forget_late_posts_of(author);
            state.muted.insert(author)
        })
    }

    async fn unmute(&self, author: AuthorId) -> Result<bool, StoreError> {
        self.write_all(|state| state.muted.remove(&author))
    }

    async fn muted(&self) -> Result<Vec<AuthorId>, StoreError> {
        self.read_all(|state| state.muted.iter().copied().collect())
    }
}

impl Topic {
    pub(super) fn set_bookmark(&mut self, record: BookmarkRecord) -> bool {
        let known = self.bookmarks.get(&record.post);
        let counts = known.is_none_or(|known| record.replaces(known));
        if counts {
            self.bookmarks.insert(record.post, record);
        }
        counts
    }

    pub(super) fn bookmarked_at(&self, post: EventId) -> Option<UnixMs> {
        let record = self.bookmarks.get(&post)?;
        record.is_kept.then_some(record.at)
    }

    /// Returns whether a row is a bookmarked post, or an edit of one.
    pub(super) fn is_bookmarked(&self, row: &Row) -> bool {
        let post = match row.event.meaning() {
            Meaning::Edit { target, .. } => target,
            _ => row.event.id(),
        };
        self.bookmarked_at(post).is_some()
    }
}

impl State {
    pub(super) fn bookmarks(
        &self,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Vec<StoredBookmark> {
        let mut kept = Vec::new();
        for t in self.topics.values() {
            for record in t.bookmarks.values() {
                let is_asked_for = record.is_kept && before.is_none_or(|before| record.at < before);
                let is_muted = t.row(&record.post).is_some_and(|row| self.is_muted(row));
                if is_asked_for && !is_muted {
                    kept.push(StoredBookmark {
                        record: record.clone(),
                        post: t.post(&record.post).map(|row| self.seen(t, row, reader)),
                    });
                }
            }
        }
        kept.sort_by_key(|kept| Reverse((kept.record.at, kept.record.topic, kept.record.post)));
        kept.truncate(limit as usize);
        kept
    }
}
