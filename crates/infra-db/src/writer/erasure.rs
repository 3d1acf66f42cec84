//! Erasing a topic.
//!
//! Owns the list of the tables that have rows of a topic. Must never delete the names of a private
//! topic: they keep a later post under such a name out of a public topic.

use kukuri_domain::TopicId;
use rusqlite::{Connection, params};

use super::{aside, removal};
use crate::{convert::signed_event, sql};

/// Events that are removed at a time.
const PAGE: u32 = 256;

const EVENTS: &str = "
    SELECT e.* FROM topic_events t CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 ORDER BY t.created_at, t.ms, t.id LIMIT ?2";

/// The tables with a column `topic`, except `private_names`, `indexed`, whose rows go with their terms,
/// and `file_records`, whose rows go with their bytes.
const TABLES: &[&str] = &[
    "answers",
    "author_posts",
    "bookmarks",
    "deletions",
    "edits",
    "entries",
    "entry_writes",
    "file_uses",
    "first_seen",
    "known_peers",
    "missing_roots",
    "own_events",
    "photos",
    "places",
    "private_topics",
    "profiles",
    "quotes",
    "reactions",
    "receipts",
    "records",
    "shut_out",
    "spared",
    "statements",
    "taken_back",
    "topic_events",
    "topic_secrets",
    "topic_totals",
    "unindexed",
];

/// Deletes the topic and the one beside it. SQLite overwrites what it frees meanwhile.
pub(super) fn erase(conn: &Connection, topic: TopicId) -> rusqlite::Result<()> {
    conn.pragma_update(None, "secure_delete", true)?;
    for topic in [topic, aside::beside(topic)] {
        remove_events(conn, topic)?;
        for table in TABLES {
            conn.execute(&format!("DELETE FROM {table} WHERE topic = ?1"), [topic.0])?;
        }
    }
    conn.execute("DELETE FROM topics WHERE id = ?1", [topic.0])?;
    // FTS5 keeps deleted terms until it merges their segments.
    conn.execute("INSERT INTO terms (terms) VALUES ('optimize')", [])?;
    // An error ends the connection, and this setting with it.
    conn.pragma_update(None, "secure_delete", false)
}

fn remove_events(conn: &Connection, topic: TopicId) -> rusqlite::Result<()> {
    loop {
        let events = sql::rows(conn, EVENTS, params![topic.0, PAGE], signed_event)?;
        if events.is_empty() {
            return Ok(());
        }
        removal::remove(conn, topic, &events)?;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::migrations;

    #[test]
    fn every_table_with_rows_of_a_topic_is_listed() {
        let mut conn = Connection::open_in_memory().expect("opens");
        migrations::migrate(&mut conn).expect("migrated");
        let query = "
            SELECT s.name FROM sqlite_schema s, pragma_table_info(s.name) c
            WHERE s.type = 'table' AND c.name = 'topic'
                AND s.name NOT IN ('private_names', 'indexed', 'file_records')
            ORDER BY s.name";
        let tables = sql::rows(&conn, query, [], |row| row.get::<_, String>(0));
        assert_eq!(tables.expect("readable"), TABLES);
    }
}
