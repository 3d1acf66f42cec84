//! Local records of a private topic, or of the profile (`None`).
//!
//! Must never parse a value: only its [`RecordKey`] does.

use kukuri_domain::TopicId;
use kukuri_ports::{RecordChanges, RecordKey, Records};
use rusqlite::{Connection, params};

use crate::sql;

// 1114111 is the last code point.
const LIST: &str = "
    SELECT name, value FROM records
    WHERE topic = ?1 AND name >= ?2 AND name < ?2 || char(1114111)";

const ONE: &str = "SELECT value FROM records WHERE topic = x'' AND name = ?1";

const SET: &str = "INSERT OR REPLACE INTO records (topic, name, value) VALUES (?1, ?2, ?3)";

const DELETE: &str = "DELETE FROM records WHERE topic = ?1 AND name = ?2";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[LIST, ONE];

/// Reads the bytes of one record of the profile.
pub(crate) fn read_bytes(conn: &Connection, name: &str) -> rusqlite::Result<Option<Vec<u8>>> {
    sql::first(conn, ONE, [name], |row| row.get(0))
}

/// Reads and decodes one record of the profile.
pub(crate) fn read_value<T>(conn: &Connection, key: &RecordKey<T>) -> rusqlite::Result<Option<T>> {
    let stored = read_bytes(conn, key.name())?;
    key.decode_value(stored.as_deref()).map_err(sql::damaged)
}

/// Lists the records whose names begin with `prefix`.
pub(crate) fn list(
    conn: &Connection,
    topic: Option<&TopicId>,
    prefix: &str,
) -> rusqlite::Result<Records> {
    let rows = sql::rows(conn, LIST, params![column(topic), prefix], |row| {
        Ok((row.get(0)?, row.get(1)?))
    })?;
    Ok(rows.into_iter().collect())
}

/// Applies changes to records. Only the writer calls this, inside its transaction.
pub(crate) fn change(
    conn: &Connection,
    topic: Option<&TopicId>,
    changes: &RecordChanges,
) -> rusqlite::Result<()> {
    for (name, value) in changes {
        match value {
            Some(value) => sql::execute(conn, SET, params![column(topic), name, value])?,
            None => sql::execute(conn, DELETE, params![column(topic), name])?,
        };
    }
    Ok(())
}

fn column(topic: Option<&TopicId>) -> &[u8] {
    topic.map(|topic| topic.0.as_slice()).unwrap_or_default()
}
