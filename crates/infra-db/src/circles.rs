//! The queries for a community's circle topics: which one is chosen, its labels, and the events of
//! given authors.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{AuthorId, EventOrder, SignedEvent, TopicId, event::membership::PROFILE_SLOT};
use kukuri_ports::circles::{circle_record, founders_record, plain_record, topics_of_circles};
use rusqlite::{Connection, params};

use crate::{
    convert::{BEFORE_ALL, blobs_column, mark_of, signed_event},
    records, sql,
};

// Scans the slots of a topic. In a circle topic, they hold the labels and the profiles of approved
// people.
const LABELS: &str = "
    SELECT e.* FROM places p
    CROSS JOIN topic_events t
        ON t.topic = p.topic AND t.created_at = p.created_at AND t.ms = p.ms AND t.id = p.id
    CROSS JOIN events e ON e.id = p.id
    WHERE p.topic = ?1 AND p.place <> ?2 AND t.replaced_at IS NULL";

// Scans the whole topic, because no index lists all events of an author. It runs only when the
// approved people change.
const EVENTS_BY: &str = "
    SELECT e.* FROM topic_events t CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND (t.created_at, t.ms, t.id) > (?2, ?3, ?4)
        AND e.author IN (SELECT unhex(wanted.value) FROM json_each(?5) wanted)
    ORDER BY t.created_at, t.ms, t.id LIMIT ?6";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[EVENTS_BY];

/// The chosen circle topic of a plain topic.
pub(crate) fn circle_of(conn: &Connection, plain: TopicId) -> rusqlite::Result<Option<TopicId>> {
    records::read_value(conn, &circle_record(plain))
}

/// The plain topic of a chosen circle topic.
pub(crate) fn plain_of(conn: &Connection, circle: TopicId) -> rusqlite::Result<Option<TopicId>> {
    records::read_value(conn, &plain_record(circle))
}

/// The plain topic of each of these that is a chosen circle topic.
pub(crate) fn plains_of(
    conn: &Connection,
    topics: BTreeSet<TopicId>,
) -> rusqlite::Result<BTreeMap<TopicId, TopicId>> {
    let mut plains = BTreeMap::new();
    for topic in topics {
        plains.extend(plain_of(conn, topic)?.map(|plain| (topic, plain)));
    }
    Ok(plains)
}

/// See [`topics_of_circles`].
pub(crate) fn all_of(conn: &Connection, plain: TopicId) -> rusqlite::Result<Vec<TopicId>> {
    let circles = records::read_value(conn, &founders_record(plain))?;
    Ok(topics_of_circles(circles.unwrap_or_default()))
}

/// See `EventLog::labels`.
pub(crate) fn labels(conn: &Connection, topic: TopicId) -> rusqlite::Result<Vec<SignedEvent>> {
    sql::rows(conn, LABELS, params![topic.0, PROFILE_SLOT], signed_event)
}

/// See `EventLog::events_by`.
pub(crate) fn events_by(
    conn: &Connection,
    topic: TopicId,
    authors: &BTreeSet<AuthorId>,
    after: Option<EventOrder>,
    limit: u32,
) -> rusqlite::Result<Vec<SignedEvent>> {
    let (created_at, ms, id) = after.map_or(BEFORE_ALL, mark_of);
    let authors = blobs_column(authors.iter().map(|author| author.0.as_slice()));
    let values = params![topic.0, created_at, ms, id, authors, limit];
    sql::rows(conn, EVENTS_BY, values, signed_event)
}
