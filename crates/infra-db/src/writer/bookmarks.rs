//! Stores bookmark records.

use kukuri_ports::BookmarkRecord;
use rusqlite::{Connection, params};

use crate::{convert::to_column, sql};

const RECORD: &str = "
    INSERT INTO bookmarks (topic, post, name, at, is_kept) VALUES (?1, ?2, ?3, ?4, ?5)
    ON CONFLICT (topic, post) DO UPDATE SET
        name = excluded.name, at = excluded.at, is_kept = excluded.is_kept
    WHERE (excluded.at, excluded.is_kept) > (at, is_kept)";

/// Stores the record unless a later one exists. Returns whether it was stored.
pub(super) fn store(conn: &Connection, record: &BookmarkRecord) -> rusqlite::Result<bool> {
    let values = params![
        record.topic.0,
        record.post.0,
        record.name.as_str(),
        to_column(record.at.0),
        record.is_kept,
    ];
    Ok(sql::execute(conn, RECORD, values)? > 0)
}
