//! When the first event of each author came for a topic.
//!
//! Must never forget it because old events go: the author would count as a newcomer again.

use std::collections::BTreeMap;

use kukuri_domain::{AuthorId, TopicId, UnixMs};
use rusqlite::{Connection, params};

use crate::{convert::to_column, sql};

// For a known author it changes no page.
const NOTE: &str = "
    INSERT OR FAIL INTO first_seen (topic, author, at) VALUES (?1, ?2, ?3)
    ON CONFLICT (topic, author) DO UPDATE SET at = excluded.at WHERE excluded.at < at";

const MOVE: &str = "UPDATE OR REPLACE first_seen SET topic = ?2 WHERE topic = ?1 AND author = ?3";

const WAS_SEEN: &str = "SELECT 1 FROM first_seen WHERE topic = ?1 AND author = ?2 AND at <= ?3";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[MOVE, WAS_SEEN];

/// Notes that events of these authors came.
pub(crate) fn note(
    conn: &Connection,
    arrivals: impl Iterator<Item = (TopicId, AuthorId, UnixMs)>,
) -> rusqlite::Result<()> {
    let mut first = BTreeMap::new();
    for (topic, author, at) in arrivals {
        first.entry((topic, author)).or_insert(at);
    }
    for ((topic, author), at) in first {
        sql::execute(conn, NOTE, params![topic.0, author.0, to_column(at.0)])?;
    }
    Ok(())
}

/// Follows the events of an author into another topic.
pub(crate) fn move_to(
    conn: &Connection,
    from: TopicId,
    to: TopicId,
    author: AuthorId,
) -> rusqlite::Result<()> {
    sql::execute(conn, MOVE, [from.0, to.0, author.0]).map(drop)
}

/// Whether the first event of an author came at or before `at`.
pub(crate) fn was_seen(
    conn: &Connection,
    topic: TopicId,
    author: AuthorId,
    at: UnixMs,
) -> rusqlite::Result<bool> {
    let values = params![topic.0, author.0, to_column(at.0)];
    Ok(sql::first(conn, WAS_SEEN, values, |_| Ok(()))?.is_some())
}
