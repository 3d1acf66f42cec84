//! Records when each author's first event arrived in a topic.
//!
//! When a public topic exceeds its quota, it spares its authors in this order. Must never forget an
//! author who still has a post or a profile, and never keep one who has neither, because throw-away
//! keys would fill the table.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{AuthorId, TopicId, UnixMs};
use rusqlite::{Connection, params};

use crate::{convert::to_column, sql};

// For a known author, this statement writes nothing unless the new time is earlier.
const RECORD: &str = "
    INSERT OR FAIL INTO first_seen (topic, author, at) VALUES (?1, ?2, ?3)
    ON CONFLICT (topic, author) DO UPDATE SET at = excluded.at WHERE excluded.at < at";

const MOVE: &str = "UPDATE OR REPLACE first_seen SET topic = ?2 WHERE topic = ?1 AND author = ?3";

const FORGET: &str = "
    DELETE FROM first_seen WHERE topic = ?1 AND author = ?2
        AND NOT EXISTS (SELECT 1 FROM author_posts WHERE topic = ?1 AND author = ?2)
        AND NOT EXISTS (SELECT 1 FROM places WHERE topic = ?1 AND author = ?2)";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[FORGET, MOVE];

/// Records that events of these authors came.
pub(crate) fn record(
    conn: &Connection,
    arrivals: impl Iterator<Item = (TopicId, AuthorId, UnixMs)>,
) -> rusqlite::Result<()> {
    let mut first = BTreeMap::new();
    for (topic, author, at) in arrivals {
        first.entry((topic, author)).or_insert(at);
    }
    for ((topic, author), at) in first {
        sql::execute(conn, RECORD, params![topic.0, author.0, to_column(at.0)])?;
    }
    Ok(())
}

/// Forgets those of these authors who have no post or profile left in the topic.
pub(crate) fn forget_gone(
    conn: &Connection,
    topic: TopicId,
    authors: BTreeSet<AuthorId>,
) -> rusqlite::Result<()> {
    for author in authors {
        sql::execute(conn, FORGET, [topic.0, author.0])?;
    }
    Ok(())
}

/// Moves an author's row to another topic, to which their events have been moved.
pub(crate) fn move_to(
    conn: &Connection,
    from: TopicId,
    to: TopicId,
    author: AuthorId,
) -> rusqlite::Result<()> {
    sql::execute(conn, MOVE, [from.0, to.0, author.0]).map(drop)
}
