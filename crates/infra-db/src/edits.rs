//! The queries for edits of posts.
//!
//! The edit that counts is the latest one by the post's author that is neither deleted nor expired.
//! Must never show somebody else's text as the author's.

use std::collections::HashMap;

use kukuri_domain::{EventId, EventOrder, TopicId};
use kukuri_ports::{EDITS_DELETED_MAX, Edited};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{event_id, hex_id, ids_column, number},
    sql,
};

/// Tests that `c`, a row of `edits`, is neither deleted nor expired at the time `$now`.
macro_rules! stands {
    ($now:literal) => {
        concat!(
            "NOT EXISTS (SELECT 1 FROM deletions d
                WHERE d.topic = c.topic AND d.target = c.id AND d.author = c.author)
            AND NOT EXISTS (SELECT 1 FROM topic_events t
                WHERE t.topic = c.topic AND t.created_at = c.created_at AND t.ms = c.ms
                    AND t.id = c.id AND t.until <= ",
            $now,
            ")"
        )
    };
}

/// The edit that counts for a post, a row of `events`, in a topic.
macro_rules! latest_edit {
    ($topic:literal, $post:literal, $now:literal) => {
        concat!(
            "(SELECT c.id FROM edits c WHERE c.topic = ",
            $topic,
            " AND c.target = ",
            $post,
            ".id AND c.author = ",
            $post,
            ".author AND ",
            crate::edits::stands!($now),
            " ORDER BY c.created_at DESC, c.ms DESC, c.id DESC LIMIT 1)"
        )
    };
}

pub(crate) use {latest_edit, stands};

/// The edit that counts for each of these posts.
pub(crate) const EDITED: &str = concat!(
    "SELECT wanted.value, x.id, x.content, x.created_at, x.ms
    FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN events x ON x.id = ",
    latest_edit!("?1", "e", "?3")
);

pub(crate) const EDITS_OF: &str = concat!(
    "SELECT c.id FROM events e
    CROSS JOIN edits c ON c.topic = ?1 AND c.target = e.id AND c.author = e.author
    WHERE e.id = ?2 AND ",
    stands!("?3"),
    " ORDER BY c.created_at DESC, c.ms DESC, c.id DESC
    LIMIT ?4"
);

/// The edits that count, by their posts.
pub(crate) fn edited(
    conn: &Connection,
    topic: TopicId,
    posts: &[EventId],
    now: i64,
) -> rusqlite::Result<HashMap<EventId, Edited>> {
    let read = |row: &Row<'_>| {
        let order = EventOrder {
            created_at: number(row, 3)?,
            ms: row.get(4)?,
            id: EventId(row.get(1)?),
        };
        let edited = Edited {
            id: order.id,
            text: row.get(2)?,
            at: order.at(),
        };
        Ok((EventId(hex_id(row, 0)?), edited))
    };
    let values = params![topic.0, ids_column(posts), now];
    let edited = sql::rows(conn, EDITED, values, read)?;
    Ok(edited.into_iter().collect())
}

/// See `Timeline::edits_of`.
pub(crate) fn edits_of(
    conn: &Connection,
    topic: TopicId,
    post: EventId,
    now: i64,
) -> rusqlite::Result<Vec<EventId>> {
    let values = params![topic.0, post.0, now, EDITS_DELETED_MAX];
    sql::rows(conn, EDITS_OF, values, event_id)
}
