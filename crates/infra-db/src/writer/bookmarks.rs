//! Notes about posts that the reader keeps.

use kukuri_ports::BookmarkRecord;
use rusqlite::{Connection, params};

use crate::{convert::to_column, sql};

const NOTE: &str = "
    INSERT INTO bookmarks (topic, post, name, at, is_kept) VALUES (?1, ?2, ?3, ?4, ?5)
    ON CONFLICT (topic, post) DO UPDATE SET
        name = excluded.name, at = excluded.at, is_kept = excluded.is_kept
    WHERE (excluded.at, excluded.is_kept) > (at, is_kept)";

/// Returns whether the note counts now.
pub(super) fn record(conn: &Connection, note: &BookmarkRecord) -> rusqlite::Result<bool> {
    let values = params![
        note.topic.0,
        note.post.0,
        note.name.as_str(),
        to_column(note.at.0),
        note.is_kept,
    ];
    Ok(sql::execute(conn, NOTE, values)? > 0)
}
