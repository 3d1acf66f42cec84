//! The posts that are unread although they lie behind the read mark.
//!
//! Owns their table, and their number for each topic. Must never hold a post of the user, of a muted author, or one
//! that is deleted: the count subtracts none of them.

use kukuri_domain::{
    AuthorId, EventId, EventOrder, TopicId, UnixMs,
    event::{Meaning, is_post, membership::is_deletion},
};
use kukuri_ports::{LISTED_POSTS_MAX, Reading};
use rusqlite::{Connection, Params, params};

use super::{events::Candidate, marks::MarksBefore, membership::time};
use crate::{
    circles,
    convert::{event_order, ids_column, position_of, to_column},
    sql, unread,
};

const HISTORY_END: &str = "SELECT history_end FROM late_totals WHERE topic = ?1";

const END_HISTORY: &str = "
    INSERT INTO late_totals (topic, history_end) VALUES (?1, ?2)
    ON CONFLICT (topic) DO UPDATE SET history_end = max(history_end, excluded.history_end)";

const COUNT: &str = "
    INSERT INTO late_totals (topic, posts) VALUES (?1, ?2)
    ON CONFLICT (topic) DO UPDATE SET posts = posts + excluded.posts";

const ADD: &str = "
    INSERT OR IGNORE INTO late_posts (topic, created_at, ms, id) SELECT ?1, ?2, ?3, ?4
    WHERE NOT EXISTS (SELECT 1 FROM muted WHERE author = ?5)
        AND NOT EXISTS (SELECT 1 FROM deletions WHERE topic = ?1 AND target = ?4 AND author = ?5)";

const NEWEST: &str = "
    SELECT created_at, ms, id FROM late_posts
    WHERE topic = ?1 AND (created_at, ms, id) <= (?2, ?3, ?4)
    ORDER BY created_at DESC, ms DESC, id DESC LIMIT ?5";

const AMONG: &str = "
    SELECT l.created_at, l.ms, l.id FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN late_posts l
        ON l.topic = ?1 AND l.created_at = e.created_at AND l.ms = e.ms AND l.id = e.id";

const CLEAR: &str = "
    DELETE FROM late_posts WHERE topic = ?1 AND created_at = ?2 AND ms = ?3 AND id = ?4";

const CLEAR_UP_TO: &str = "
    DELETE FROM late_posts WHERE topic = ?1 AND (created_at, ms, id) <= (?2, ?3, ?4)";

const CLEAR_BEFORE: &str =
    "DELETE FROM late_posts WHERE topic = ?1 AND (created_at, ms) < (?2, ?3)";

const CLEAR_DELETED: &str = "
    DELETE FROM late_posts
    WHERE (topic, created_at, ms, id) IN (
        SELECT ?1, e.created_at, e.ms, e.id FROM json_each(?2) wanted
        CROSS JOIN events e ON e.id = unhex(wanted.value) AND e.author = ?3)";

const CLEAR_AUTHOR: &str = "
    DELETE FROM late_posts
    WHERE (topic, created_at, ms, id) IN (
        SELECT topic, created_at, ms, id FROM author_posts WHERE topic = ?1 AND author = ?2)";

const TOPICS: &str = "SELECT topic FROM late_totals totals WHERE posts > 0";

// A reading lists only a prefix of each id, so this scans all late posts of the topic.
const ALL: &str = "SELECT created_at, ms, id FROM late_posts WHERE topic = ?1";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[
    HISTORY_END,
    ADD,
    NEWEST,
    AMONG,
    CLEAR,
    CLEAR_UP_TO,
    CLEAR_BEFORE,
    CLEAR_DELETED,
    CLEAR_AUTHOR,
    TOPICS,
];

/// See `PreferenceStore::end_history`.
pub(super) fn end_history(conn: &Connection, topic: TopicId, at: UnixMs) -> rusqlite::Result<()> {
    sql::execute(conn, END_HISTORY, params![topic.0, to_column(at.0)]).map(drop)
}

/// The time before which no post of a topic becomes late.
pub(super) fn history_end(
    conn: &Connection,
    topic: TopicId,
    now: UnixMs,
) -> rusqlite::Result<UnixMs> {
    let mut latest = UnixMs(0);
    for topic in [topic].into_iter().chain(circles::plain_of(conn, topic)?) {
        let end = sql::first(conn, HISTORY_END, [topic.0], |row| time(row, 0))?;
        latest = latest.max(end.filter(|end| !end.is_ahead_of(now)).unwrap_or_default());
    }
    Ok(latest)
}

/// Marks the new posts behind their topic's read mark as late, and clears the late posts that new
/// deletions name.
pub(super) fn record_new(
    conn: &Connection,
    fresh: &[&Candidate<'_>],
    marks: &MarksBefore,
    user: Option<AuthorId>,
) -> rusqlite::Result<()> {
    for (topic, mark) in marks {
        let is_late = |new: &&&Candidate<'_>| {
            let event = new.event;
            let is_of_others = !new.is_own && Some(event.author()) != user;
            let is_behind = new.topic == *topic && Some(event.order()) <= *mark;
            is_behind && is_of_others && is_post(event.kind())
        };
        let late = Vec::from_iter(fresh.iter().filter(is_late));
        if let Some(first) = late.first() {
            let posts = late.iter().map(|it| (it.event.order(), it.event.author()));
            add(conn, *topic, posts.collect(), first.received_at)?;
        }
    }
    for new in fresh.iter().filter(|new| is_deletion(new.event.kind())) {
        if let Meaning::Deletion { targets } = new.event.meaning() {
            let values = params![new.topic.0, ids_column(&targets), new.event.author().0];
            clear(conn, new.topic, CLEAR_DELETED, values)?;
        }
    }
    Ok(())
}

/// Marks these posts of other people as late, unless they are history or a device has read them.
pub(super) fn add(
    conn: &Connection,
    topic: TopicId,
    mut posts: Vec<(EventOrder, AuthorId)>,
    now: UnixMs,
) -> rusqlite::Result<()> {
    let history_end = history_end(conn, topic, now)?;
    let readings = unread::readings_of(conn, topic)?;
    posts.retain(|(post, _)| {
        post.at() >= history_end && !readings.values().any(|it| it.lists(post.id))
    });
    let mut added = 0;
    for (post, author) in posts {
        let (created_at, ms, id) = position_of(post);
        added += sql::execute(conn, ADD, params![topic.0, created_at, ms, id, author.0])?;
    }
    count(conn, topic, to_column(added as u64))
}

/// Clears the late posts up to a position: those among `seen`, or all without it. Returns at least as many of the
/// newest of them as a reading needs, oldest first.
pub(super) fn clear_up_to(
    conn: &Connection,
    topic: TopicId,
    up_to: EventOrder,
    seen: Option<&[EventId]>,
) -> rusqlite::Result<Vec<EventOrder>> {
    let mut cleared = if let Some(seen) = seen {
        let mut seen = among(conn, topic, &ids_column(seen))?;
        seen.retain(|post| *post <= up_to);
        clear_each(conn, topic, &seen)?;
        seen
    } else {
        let (created_at, ms, id) = position_of(up_to);
        let limit = to_column(LISTED_POSTS_MAX as u64 + 1);
        let values = params![topic.0, created_at, ms, id, limit];
        let newest = sql::rows(conn, NEWEST, values, event_order)?;
        clear(
            conn,
            topic,
            CLEAR_UP_TO,
            params![topic.0, created_at, ms, id],
        )?;
        newest
    };
    cleared.sort_unstable();
    cleared.dedup();
    Ok(cleared)
}

/// Clears the posts that another device has listed, and all that were written before `missed_before`.
pub(super) fn clear_read(
    conn: &Connection,
    topic: TopicId,
    reading: &Reading,
    missed_before: UnixMs,
) -> rusqlite::Result<()> {
    let second = to_column(missed_before.secs());
    let values = params![topic.0, second, missed_before.subsec_ms()];
    clear(conn, topic, CLEAR_BEFORE, values)?;
    let mut listed = sql::rows(conn, ALL, [topic.0], event_order)?;
    listed.retain(|post| reading.lists(post.id));
    clear_each(conn, topic, &listed)
}

/// Clears the posts of a muted author in every topic.
pub(super) fn clear_author(conn: &Connection, author: AuthorId) -> rusqlite::Result<()> {
    for topic in sql::rows(conn, TOPICS, [], |row| row.get(0).map(TopicId))? {
        clear(conn, topic, CLEAR_AUTHOR, [topic.0, author.0])?;
    }
    Ok(())
}

/// Clears the posts in a list of ids, before their events are removed.
pub(super) fn clear_removed(conn: &Connection, topic: TopicId, ids: &str) -> rusqlite::Result<()> {
    clear_each(conn, topic, &among(conn, topic, ids)?)
}

fn among(conn: &Connection, topic: TopicId, ids: &str) -> rusqlite::Result<Vec<EventOrder>> {
    sql::rows(conn, AMONG, params![topic.0, ids], event_order)
}

fn clear_each(conn: &Connection, topic: TopicId, posts: &[EventOrder]) -> rusqlite::Result<()> {
    for post in posts {
        let (created_at, ms, id) = position_of(*post);
        clear(conn, topic, CLEAR, params![topic.0, created_at, ms, id])?;
    }
    Ok(())
}

fn clear(
    conn: &Connection,
    topic: TopicId,
    statement: &str,
    values: impl Params,
) -> rusqlite::Result<()> {
    let cleared = sql::execute(conn, statement, values)?;
    count(conn, topic, -to_column(cleared as u64))
}

fn count(conn: &Connection, topic: TopicId, change: i64) -> rusqlite::Result<()> {
    if change != 0 {
        sql::execute(conn, COUNT, params![topic.0, change])?;
    }
    Ok(())
}
