//! Numbers the posts of each topic in their order of arrival, so that a follower can continue where
//! it stopped.
//!
//! Must never use a number twice in a topic, even after its post has been removed.

use std::collections::BTreeMap;

use kukuri_domain::{AuthorId, EventId, EventOrder, TopicId, UnixMs};
use kukuri_ports::{COPY_AFTER_MS, StoredArrivals, next_arrival};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{number, position_of, to_column},
    sql,
};

const LAST: &str = "SELECT last_arrival FROM topic_totals WHERE topic = ?1";

const SET_LAST: &str = "UPDATE OR FAIL topic_totals SET last_arrival = ?2 WHERE topic = ?1";

const NUMBER: &str = "
    UPDATE OR FAIL topic_events SET arrival = ?5
    WHERE topic = ?1 AND created_at = ?2 AND ms = ?3 AND id = ?4";

const BETWEEN: &str = "
    SELECT arrival, id FROM topic_events INDEXED BY topic_events_arrival
    WHERE topic = ?1 AND arrival > ?2 AND arrival <= ?3
    ORDER BY arrival
    LIMIT ?4";

const LAST_WRITTEN_HERE: &str = "
    SELECT t.arrival FROM topic_events t INDEXED BY topic_events_arrival
    CROSS JOIN own_events o
        ON o.topic = ?1 AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.arrival > 0 AND e.author = ?2
        AND e.received_at < t.created_at * 1000 + t.ms + ?3
    ORDER BY t.arrival DESC
    LIMIT 1";

const NEWEST_SINCE: &str = "
    SELECT t.id, max(t.created_at * 1000 + t.ms) FROM topic_events t INDEXED BY topic_events_arrival
    CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.arrival >= ?3 AND e.author = ?2";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[
    LAST,
    SET_LAST,
    NUMBER,
    BETWEEN,
    LAST_WRITTEN_HERE,
    NEWEST_SINCE,
];

/// Gives new posts their arrival numbers. The posts must already be counted in `topic_totals`.
pub(crate) fn record(
    conn: &Connection,
    posts: impl Iterator<Item = (TopicId, EventOrder, UnixMs)>,
) -> rusqlite::Result<()> {
    let mut by_topic: BTreeMap<TopicId, BTreeMap<EventOrder, UnixMs>> = BTreeMap::new();
    for (topic, order, received_at) in posts {
        by_topic
            .entry(topic)
            .or_default()
            .insert(order, received_at);
    }
    for (topic, posts) in by_topic {
        let mut last = read_last(conn, topic)?;
        for (order, received_at) in posts {
            last = next_arrival(last, received_at);
            let (created_at, ms, id) = position_of(order);
            let values = params![topic.0, created_at, ms, id, to_column(last)];
            sql::execute(conn, NUMBER, values)?;
        }
        sql::execute(conn, SET_LAST, params![topic.0, to_column(last)])?;
    }
    Ok(())
}

/// See `Timeline::arrivals`.
pub(crate) fn list(
    conn: &Connection,
    topic: TopicId,
    after: u64,
    limit: u32,
) -> rusqlite::Result<StoredArrivals> {
    // A post that is committed between the two statements belongs to the next call.
    let last = read_last(conn, topic)?;
    let values = params![topic.0, to_column(after), to_column(last), limit];
    let read = |row: &Row<'_>| Ok((number(row, 0)?, EventId(row.get(1)?)));
    let posts = sql::rows(conn, BETWEEN, values, read)?;
    Ok(StoredArrivals { posts, last })
}

/// See `Timeline::last_written`.
pub(crate) fn find_last_written(
    conn: &Connection,
    topic: TopicId,
    author: AuthorId,
) -> rusqlite::Result<Option<EventId>> {
    let values = params![topic.0, author.0, to_column(COPY_AFTER_MS)];
    let since = sql::first(conn, LAST_WRITTEN_HERE, values, |row| number(row, 0))?;
    let values = params![topic.0, author.0, to_column(since.unwrap_or(0))];
    let id: Option<Option<[u8; 32]>> = sql::first(conn, NEWEST_SINCE, values, |row| row.get(0))?;
    Ok(id.flatten().map(EventId))
}

fn read_last(conn: &Connection, topic: TopicId) -> rusqlite::Result<u64> {
    let last = sql::first(conn, LAST, [topic.0], |row| number(row, 0))?;
    Ok(last.unwrap_or(0))
}
