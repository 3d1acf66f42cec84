//! The parts of a topic's size that do not count towards its quota.
//!
//! Owns two sums, in the transaction of the events. `current_bytes` has the latest event of each
//! slot: entries, profiles and statements. `spared_bytes` has the events before `counted_until`
//! that stand in no slot, and the table `spared` has it for each author. Must never choose what
//! goes.

use std::collections::BTreeMap;

use kukuri_domain::{
    AuthorId, TopicId, UnixMs,
    event::membership::{Member, Standing},
};
use rusqlite::{Connection, Row, params};

use super::membership::{Change, time};
use crate::{convert::to_column, sql};

/// The size of the event in `e`, as `reading::bytes_of` computes it.
macro_rules! size {
    () => {
        concat!(
            "512 + octet_length(e.tags) + octet_length(e.content) * (1 + (e.kind IN ",
            crate::kinds::kinds!(posts),
            "))"
        )
    };
}

pub(super) use size;

/// Events that are counted in one transaction, with all others of the last one's millisecond.
const COUNTED_AT_ONCE: u32 = 4_096;

const SIZE: &str = concat!("SELECT ", size!(), " FROM events e WHERE e.id = ?1");

const ADD_TO_TOPIC: &str = "
    INSERT INTO topic_totals (topic, current_bytes, spared_bytes) VALUES (?1, ?2, ?3)
    ON CONFLICT (topic) DO UPDATE SET
        current_bytes = current_bytes + excluded.current_bytes,
        spared_bytes = spared_bytes + excluded.spared_bytes";

const ADD_TO_AUTHOR: &str = "
    INSERT INTO spared (topic, author, bytes) VALUES (?1, ?2, ?3)
    ON CONFLICT (topic, author) DO UPDATE SET bytes = bytes + excluded.bytes";

const FORGET_AUTHOR: &str = "DELETE FROM spared WHERE topic = ?1 AND author = ?2 AND bytes <= 0";

/// Selects the size of each listed event that is current or spared, with the author of a spared
/// one.
const IN_SUMS: &str = concat!(
    "
    SELECT IIF(t.keyed, NULL, e.author), ",
    size!(),
    "
    FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    CROSS JOIN topic_totals s ON s.topic = ?1
    WHERE IIF(t.keyed, t.replaced_at IS NULL, t.created_at * 1000 + t.ms < s.counted_until)"
);

const PAGE_END: &str = "
    SELECT created_at * 1000 + ms + 1 FROM topic_events
    WHERE topic = ?1 AND (created_at, ms) >= (?2 / 1000, ?2 % 1000)
    ORDER BY created_at, ms, id LIMIT 1 OFFSET ?3";

const BETWEEN: &str = concat!(
    "
    SELECT e.author, ",
    size!(),
    "
    FROM topic_events t CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND (t.created_at, t.ms) >= (?2 / 1000, ?2 % 1000)
        AND (t.created_at, t.ms) < (?3 / 1000, ?3 % 1000) AND NOT t.keyed"
);

const SET_COUNTED: &str = "UPDATE topic_totals SET counted_until = ?2 WHERE topic = ?1";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[SIZE, FORGET_AUTHOR, IN_SUMS, PAGE_END, BETWEEN];

/// Updates `current_bytes` for the events that became the latest in their slot, or no longer are.
pub(super) fn record_current(conn: &Connection, changes: &[Change]) -> rusqlite::Result<()> {
    let is_current = |member: Member| i64::from(member.standing == Standing::Greatest);
    let mut gains: BTreeMap<TopicId, i64> = BTreeMap::new();
    for change in changes {
        let sign = is_current(change.member) - change.was.map_or(0, is_current);
        if sign != 0 {
            let id = change.member.order.id;
            let size: Option<i64> = sql::first(conn, SIZE, [id.0], |row| row.get(0))?;
            *gains.entry(change.topic).or_default() += sign * size.unwrap_or(0);
        }
    }
    for (topic, gain) in gains {
        sql::execute(conn, ADD_TO_TOPIC, params![topic.0, gain, 0])?;
    }
    Ok(())
}

/// Adds new events that stand in no slot and lie behind the horizon. `ids` is a list.
pub(super) fn add_late(conn: &Connection, topic: TopicId, ids: &str) -> rusqlite::Result<()> {
    let events = sql::rows(conn, IN_SUMS, params![topic.0, ids], share)?;
    add(conn, topic, events, 1)
}

/// Subtracts events that are about to be removed. `ids` is a list.
pub(super) fn subtract(conn: &Connection, topic: TopicId, ids: &str) -> rusqlite::Result<()> {
    let events = sql::rows(conn, IN_SUMS, params![topic.0, ids], share)?;
    add(conn, topic, events, -1)
}

/// Adds the next events between `counted_until` and the horizon to the spared ones.
pub(super) fn count_behind(
    conn: &Connection,
    topic: TopicId,
    counted_until: UnixMs,
    horizon: UnixMs,
) -> rusqlite::Result<()> {
    let from = to_column(counted_until.0);
    let values = params![topic.0, from, COUNTED_AT_ONCE];
    let end = sql::first(conn, PAGE_END, values, |row| time(row, 0))?;
    let until = to_column(end.map_or(horizon, |end| end.min(horizon)).0);
    let events = sql::rows(conn, BETWEEN, params![topic.0, from, until], share)?;
    add(conn, topic, events, 1)?;
    sql::execute(conn, SET_COUNTED, params![topic.0, until]).map(drop)
}

/// The size of an event, with its author if it is spared and without if it is current.
type Share = (Option<AuthorId>, i64);

fn share(row: &Row<'_>) -> rusqlite::Result<Share> {
    Ok((row.get::<_, Option<_>>(0)?.map(AuthorId), row.get(1)?))
}

fn add(conn: &Connection, topic: TopicId, events: Vec<Share>, sign: i64) -> rusqlite::Result<()> {
    if events.is_empty() {
        return Ok(());
    }
    let mut current = 0;
    let mut spared = BTreeMap::<AuthorId, i64>::new();
    for (author, size) in events {
        match author {
            Some(author) => *spared.entry(author).or_default() += sign * size,
            None => current += sign * size,
        }
    }
    for (author, bytes) in &spared {
        sql::execute(conn, ADD_TO_AUTHOR, params![topic.0, author.0, bytes])?;
        sql::execute(conn, FORGET_AUTHOR, [topic.0, author.0])?;
    }
    let values = params![topic.0, current, spared.values().sum::<i64>()];
    sql::execute(conn, ADD_TO_TOPIC, values).map(drop)
}
