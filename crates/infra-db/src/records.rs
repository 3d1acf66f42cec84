//! Local records of a private topic, or of the profile (`None`).

use kukuri_domain::TopicId;
use kukuri_ports::{RecordChanges, Records};
use rusqlite::{Connection, params};

use crate::sql;

const ALL: &str = "SELECT name, value FROM records WHERE topic = ?1";

const SET: &str = "INSERT OR REPLACE INTO records (topic, name, value) VALUES (?1, ?2, ?3)";

const DELETE: &str = "DELETE FROM records WHERE topic = ?1 AND name = ?2";

pub(crate) fn read(conn: &Connection, topic: Option<&TopicId>) -> rusqlite::Result<Records> {
    let rows = sql::rows(conn, ALL, [column(topic)], |row| {
        Ok((row.get(0)?, row.get(1)?))
    })?;
    Ok(rows.into_iter().collect())
}

/// Only the writer calls it, in its transaction.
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
