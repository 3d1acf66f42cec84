//! Sets aside the events of people who turned out never to have been members of a private topic.
//!
//! Their events move to a companion topic that nobody joins, so no reader sees them and no member
//! syncs them. They move back if their author is admitted after all. Must never leave such an event
//! in the topic, even one that was in flight.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, SignedEvent, TopicId, UnixMs};
use rusqlite::{Connection, Row, params};

use super::{
    Write,
    events::{self, Inserted},
    removal, withdrawal,
};
use crate::{
    convert::{BEFORE_ALL, Mark, mark_of, signed_event},
    first_seen,
    sets::SyncSets,
    sql,
};

/// Events that are moved at a time.
const PAGE: u32 = 2_048;

const ALL: &str = "SELECT topic, author FROM shut_out";

const SHUT_OUT: &str = "INSERT OR IGNORE INTO shut_out (topic, author) VALUES (?1, ?2)";

const LET_IN: &str = "DELETE FROM shut_out WHERE topic = ?1 AND author = ?2";

// Scans the whole topic, because no index lists all events of an author. It runs rarely.
const EVENTS: &str = "
    SELECT e.* FROM topic_events t CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND (t.created_at, t.ms, t.id) > (?2, ?3, ?4) AND e.author = ?5
    ORDER BY t.created_at, t.ms, t.id LIMIT ?6";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[EVENTS];

/// Returns the people who are shut out, each with their topic.
pub(super) fn shut_out(conn: &Connection) -> rusqlite::Result<BTreeSet<(TopicId, AuthorId)>> {
    let read = |row: &Row<'_>| Ok((TopicId(row.get(0)?), AuthorId(row.get(1)?)));
    Ok(sql::rows(conn, ALL, [], read)?.into_iter().collect())
}

/// Shuts people out of a topic and lets others in again, with their events. Returns what that changed.
pub(super) fn change(
    conn: &Connection,
    topic: TopicId,
    (shut_out, let_in): (&[AuthorId], &[AuthorId]),
    now: UnixMs,
    sets: &SyncSets,
    user: Option<AuthorId>,
) -> rusqlite::Result<Inserted> {
    let mut changed = Inserted::default();
    for author in shut_out {
        if sql::execute(conn, SHUT_OUT, [topic.0, author.0])? > 0 {
            let moving = (topic, topic.aside(), *author);
            move_events(conn, moving, now, sets, user, &mut changed)?;
        }
    }
    for author in let_in {
        if sql::execute(conn, LET_IN, [topic.0, author.0])? > 0 {
            let moving = (topic.aside(), topic, *author);
            move_events(conn, moving, now, sets, user, &mut changed)?;
        }
    }
    Ok(changed)
}

fn move_events(
    conn: &Connection,
    (from, to, author): (TopicId, TopicId, AuthorId),
    now: UnixMs,
    sets: &SyncSets,
    user: Option<AuthorId>,
    changed: &mut Inserted,
) -> rusqlite::Result<()> {
    first_seen::move_to(conn, from, to, author)?;
    let mut after: Mark = BEFORE_ALL;
    loop {
        let (created_at, ms, id) = after;
        let values = params![from.0, created_at, ms, id, author.0, PAGE];
        let page = sql::rows(conn, EVENTS, values, signed_event)?;
        let Some(last) = page.last() else {
            return Ok(());
        };
        after = mark_of(last.order());
        // Insert into the other topic first, because an event that belongs to no topic is deleted.
        let genuine = page.iter().cloned().map(SignedEvent::verify);
        // Drop damaged and erased events, which no peer would accept.
        let mut events = Vec::from_iter(genuine.filter_map(Result::ok));
        events.retain(|event| !event.member().is_behind(sets.horizon(&to)));
        // Use a transfer, because a commit would drop events that have expired by this clock alone.
        let moved = Write::Transfer {
            from,
            to,
            events,
            is_move: true,
            received_at: now,
        };
        let inserted = events::insert(conn, &[moved], sets, user)?;
        changed.changes.extend(inserted.changes);
        changed.totals.extend(inserted.totals);
        for event in &page {
            withdrawal::take_out(conn, from, event, &mut changed.changes)?;
        }
        removal::remove(conn, from, &page)?;
    }
}
