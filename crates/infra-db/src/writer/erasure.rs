//! Erasing a topic.
//!
//! Owns the list of the tables that have rows of a topic. Must never delete the names of a private
//! topic: they keep a later post under such a name out of a public topic.

use kukuri_domain::TopicId;
use rusqlite::{Connection, params};

use super::{drafts, full_disk::Room, removal};
use crate::{connection::set_overwriting, convert::signed_event, sql};

/// The number of events that are removed at a time.
const PAGE: u32 = 256;

const EVENTS: &str = "
    SELECT e.* FROM topic_events t CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 ORDER BY t.created_at, t.ms, t.id LIMIT ?2";

// Leaves out the statements, so that a private topic's membership log stays complete until the
// topic itself is erased.
const EVENTS_BUT_STATEMENTS: &str = "
    SELECT e.* FROM topic_events t CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1
        AND NOT EXISTS (SELECT 1 FROM statements s WHERE s.topic = t.topic AND s.id = t.id)
    ORDER BY t.created_at, t.ms, t.id LIMIT ?2";

/// The number of pages of the search index that are merged at a time.
const MERGED_PAGES: i64 = 32;

/// The tables that have a column `topic`, with three exceptions: `private_names` is kept, the rows
/// of `indexed` are removed with their terms, and those of `file_records` with the files' bytes.
const TABLES: &[&str] = &[
    "answers",
    "author_posts",
    "bookmarks",
    "deletions",
    "edits",
    "entries",
    "entry_erasures",
    "entry_writes",
    "erase_queue",
    "file_uses",
    "first_seen",
    "known_peers",
    "late_posts",
    "late_totals",
    "missing_roots",
    "own_events",
    "photos",
    "places",
    "private_topics",
    "profiles",
    "quotes",
    "reactions",
    "readings",
    "receipts",
    "records",
    "shut_out",
    "spared",
    "spared_deletions",
    "statements",
    "taken_back",
    "topic_events",
    "topic_secrets",
    "topic_totals",
    "unindexed",
];

/// Deletes a topic and the events that were set aside from it, while SQLite overwrites the freed
/// pages. If the disk is nearly full, it overwrites only pages that it writes anyway, and leaves
/// the search index to [`merge_some_terms`].
pub(super) fn erase(conn: &Connection, topic: TopicId, room: Room) -> rusqlite::Result<()> {
    for topic in [topic, topic.aside()] {
        overwriting(conn, room == Room::Enough, || remove_events(conn, topic))?;
        for table in TABLES {
            let delete = format!("DELETE FROM {table} WHERE topic = ?1");
            conn.execute(&delete, [topic.0])?;
        }
    }
    drafts::remove(conn, drafts::list_local(conn, topic)?)?;
    conn.execute("DELETE FROM topics WHERE id = ?1", [topic.0])?;
    if room == Room::Enough {
        // FTS5 keeps deleted terms until it merges their segments.
        conn.execute("INSERT INTO terms (terms) VALUES ('optimize')", [])?;
    }
    Ok(())
}

/// Removes up to `limit` events of a topic that is being erased. Returns whether there were any.
pub(super) fn remove_some(conn: &Connection, topic: TopicId, limit: u32) -> rusqlite::Result<bool> {
    let values = params![topic.0, limit];
    let events = sql::rows(conn, EVENTS_BUT_STATEMENTS, values, signed_event)?;
    removal::remove(conn, topic, &events)?;
    Ok(!events.is_empty())
}

/// Does a part of what `optimize` does (<https://www.sqlite.org/fts5.html#the_optimize_command>).
/// Returns whether there was anything to do.
pub(super) fn merge_some_terms(
    conn: &Connection,
    is_first: bool,
    overwrites: bool,
) -> rusqlite::Result<bool> {
    let pages = if is_first {
        -MERGED_PAGES
    } else {
        MERGED_PAGES
    };
    let merge = "INSERT INTO terms (terms, rank) VALUES ('merge', ?1)";
    let before = conn.total_changes();
    overwriting(conn, overwrites, || conn.execute(merge, [pages]))?;
    Ok(conn.total_changes() - before >= 2)
}

/// Runs `delete` while SQLite overwrites what it frees: everything if `is_thorough`, and otherwise
/// only what needs no extra write.
pub(super) fn overwriting<T>(
    conn: &Connection,
    is_thorough: bool,
    delete: impl FnOnce() -> rusqlite::Result<T>,
) -> rusqlite::Result<T> {
    if is_thorough {
        return delete();
    }
    set_overwriting(conn, false)?;
    let deleted = delete()?;
    // An error above needs no reset, because the writer then replaces the connection.
    set_overwriting(conn, true)?;
    Ok(deleted)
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
