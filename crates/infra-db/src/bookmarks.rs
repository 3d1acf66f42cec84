//! The queries for bookmarks.
//!
//! Also defines the condition that keeps a bookmarked post when the quota removes older posts.

use std::collections::HashMap;

use kukuri_domain::{AuthorId, EventId, TopicId, TopicName, UnixMs};
use kukuri_ports::{BookmarkRecord, StoredBookmark};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{hex_id, ids_column, number, to_column},
    posts::load_across_topics,
    sql::{self, damaged},
};

/// Tests whether `t`, a row of `topic_events`, is a bookmarked post or an edit of one.
macro_rules! is_kept {
    () => {
        "EXISTS (SELECT 1 FROM bookmarks b
            WHERE b.topic = t.topic AND b.is_kept AND b.post IN (t.id,
                (SELECT c.target FROM edits c WHERE c.topic = t.topic AND c.id = t.id)))"
    };
}

pub(crate) use is_kept;

pub(crate) const KEPT: &str = "
    SELECT b.topic, b.name, b.post, b.at, b.is_kept
    FROM bookmarks b
    WHERE b.is_kept AND b.at < ?1
        AND NOT EXISTS (SELECT 1 FROM events e
            WHERE e.id = b.post AND e.author IN (SELECT author FROM muted))
    ORDER BY b.at DESC, b.topic DESC, b.post DESC
    LIMIT ?2";

/// Selects all bookmark records. It needs no limit, because the user makes each one by hand.
pub(crate) const RECORDS: &str = "SELECT topic, name, post, at, is_kept FROM bookmarks";

/// Selects the bookmarked posts among the given ones, with the time of each bookmark.
pub(crate) const SINCE: &str = "
    SELECT wanted.value, b.at FROM json_each(?2) wanted
    CROSS JOIN bookmarks b ON b.topic = ?1 AND b.post = unhex(wanted.value)
    WHERE b.is_kept";

/// See `PreferenceStore::bookmark_records`.
pub(crate) fn records(conn: &Connection) -> rusqlite::Result<Vec<BookmarkRecord>> {
    sql::rows(conn, RECORDS, [], read_record)
}

fn read_record(row: &Row<'_>) -> rusqlite::Result<BookmarkRecord> {
    let name: String = row.get(1)?;
    Ok(BookmarkRecord {
        topic: TopicId(row.get(0)?),
        name: TopicName::kept(&name).map_err(damaged)?,
        post: EventId(row.get(2)?),
        at: UnixMs(number(row, 3)?),
        is_kept: row.get(4)?,
    })
}

/// See `PreferenceStore::bookmarks`.
pub(crate) fn page(
    conn: &Connection,
    reader: AuthorId,
    limit: u32,
    before: Option<UnixMs>,
    now: i64,
) -> rusqlite::Result<Vec<StoredBookmark>> {
    let before = before.map_or(i64::MAX, |before| to_column(before.0));
    let records = sql::rows(conn, KEPT, params![before, limit], read_record)?;
    let wanted = records.iter().map(|record| (record.topic, record.post));
    let mut posts = load_across_topics(conn, wanted, reader, now)?;
    let with_post = |record: BookmarkRecord| StoredBookmark {
        post: posts.remove(&(record.topic, record.post)),
        record,
    };
    Ok(records.into_iter().map(with_post).collect())
}

/// Returns the time of the bookmark for each of these posts that has one.
pub(crate) fn since(
    conn: &Connection,
    topic: TopicId,
    posts: &[EventId],
) -> rusqlite::Result<HashMap<EventId, UnixMs>> {
    let read = |row: &Row<'_>| Ok((EventId(hex_id(row, 0)?), UnixMs(number(row, 1)?)));
    let kept = sql::rows(conn, SINCE, params![topic.0, ids_column(posts)], read)?;
    Ok(kept.into_iter().collect())
}
