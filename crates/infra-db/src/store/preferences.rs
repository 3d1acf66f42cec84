//! The port `PreferenceStore`. The queries for bookmarks are in `bookmarks`.

use async_trait::async_trait;
use kukuri_domain::{AuthorId, DeviceId, EventId, EventOrder, TopicId, UnixMs};
use kukuri_ports::{
    BookmarkRecord, PreferenceStore, Reading, Readings, StoreError, StoredBookmark,
};
use rusqlite::Row;

use crate::{
    bookmarks,
    convert::{author_id, event_order},
    database::Database,
    sql, unread,
    writer::Write,
};

const READ_MARKS: &str =
    "SELECT read_at, read_ms, read_id, topic FROM topic_totals WHERE read_at >= 0";

pub(super) const MUTED: &str = "SELECT author FROM muted ORDER BY author";

#[async_trait]
impl PreferenceStore for Database {
    async fn mark_read(
        &self,
        topic: TopicId,
        up_to: EventOrder,
        seen: Option<Vec<EventId>>,
    ) -> Result<(), StoreError> {
        let now = self.clock.now().unix;
        self.write(Write::Read {
            topic,
            up_to,
            seen,
            now,
        })
        .await
        .map(drop)
    }

    async fn merge_reading(
        &self,
        topic: TopicId,
        device: Option<DeviceId>,
        reading: Reading,
    ) -> Result<(), StoreError> {
        let now = self.clock.now().unix;
        self.write(Write::ReadElsewhere {
            topic,
            device,
            reading,
            now,
        })
        .await
        .map(drop)
    }

    async fn readings(&self) -> Result<Readings, StoreError> {
        self.read(unread::readings).await
    }

    async fn end_history(&self, topic: TopicId, at: UnixMs) -> Result<(), StoreError> {
        self.write(Write::EndHistory { topic, at }).await.map(drop)
    }

    async fn read_marks(&self) -> Result<Vec<(TopicId, EventOrder)>, StoreError> {
        let mark = |row: &Row<'_>| Ok((TopicId(row.get(3)?), event_order(row)?));
        self.read(move |conn| sql::rows(conn, READ_MARKS, [], mark))
            .await
    }

    async fn set_bookmark(&self, record: BookmarkRecord) -> Result<bool, StoreError> {
        Ok(self.write(Write::Bookmark(record)).await?.has_changed())
    }

    async fn bookmark_records(&self) -> Result<Vec<BookmarkRecord>, StoreError> {
        self.read(bookmarks::records).await
    }

    async fn bookmarks(
        &self,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<StoredBookmark>, StoreError> {
        let now = self.now();
        self.read(move |conn| bookmarks::page(conn, reader, limit, before, now))
            .await
    }

    async fn mute(&self, author: AuthorId) -> Result<bool, StoreError> {
        self.set_muted(author, true).await
    }

    async fn unmute(&self, author: AuthorId) -> Result<bool, StoreError> {
        self.set_muted(author, false).await
    }

    async fn muted(&self) -> Result<Vec<AuthorId>, StoreError> {
        self.read(|conn| sql::rows(conn, MUTED, [], author_id))
            .await
    }
}

impl Database {
    async fn set_muted(&self, author: AuthorId, is_muted: bool) -> Result<bool, StoreError> {
        let written = self.write(Write::Mute { author, is_muted }).await?;
        Ok(written.has_changed())
    }
}
