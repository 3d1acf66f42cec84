//! Records the replies, edits, reactions, deletions and profiles among new events.
//!
//! The statements run in the transaction that inserts the events. Must never refuse anything: a
//! reference to an unknown event is recorded too, because that event may arrive later.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use kukuri_domain::{
    AuthorId, EventId, EventOrder, SignedEvent, TopicId, UnixMs,
    event::{Meaning, Profile},
};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{event_id, ids_column, position_of, to_column},
    sql,
};

/// A new event, reduced to its position and its meaning.
pub(crate) struct Reference<'a> {
    pub(crate) topic: TopicId,
    pub(crate) author: AuthorId,
    pub(crate) order: EventOrder,
    pub(crate) meaning: Meaning<'a>,
}

impl<'a> Reference<'a> {
    pub(crate) fn of(topic: TopicId, event: &'a SignedEvent) -> Self {
        Self {
            topic,
            author: event.author(),
            order: event.order(),
            meaning: event.meaning(),
        }
    }
}

/// Records the references of newly stored events. `posts` lists all new posts, because stored
/// replies may be waiting for one of them as their root.
pub(crate) fn record(
    conn: &Connection,
    references: &[Reference<'_>],
    posts: &[(TopicId, EventId)],
) -> rusqlite::Result<()> {
    record_answers(conn, references)?;
    gather_answers(conn, posts)?;
    record_reactions(conn, references)?;
    for reference in references {
        match &reference.meaning {
            Meaning::Edit { target, .. } => record_edit(conn, reference, *target)?,
            Meaning::Deletion { targets } => record_deletion(conn, reference, targets)?,
            Meaning::Profile(profile) => record_profile(conn, reference, profile)?,
            _ => {}
        }
    }
    Ok(())
}

// --- answers ---

/// An answer and the root that it names.
type Answer<'a> = (&'a Reference<'a>, EventId);

fn record_answers(conn: &Connection, references: &[Reference<'_>]) -> rusqlite::Result<()> {
    let mut topics: BTreeMap<TopicId, Vec<Answer<'_>>> = BTreeMap::new();
    for reference in references {
        if let Meaning::Post { reply: Some(reply) } = &reference.meaning {
            topics
                .entry(reference.topic)
                .or_default()
                .push((reference, reply.root));
        }
    }
    for (topic, answers) in topics {
        let named: BTreeSet<EventId> = answers.iter().map(|(_, root)| *root).collect();
        let mut roots = roots_of(conn, &topic, &named)?;
        // A reply may refer to another reply of this batch, whatever their timestamps are.
        roots.extend(
            answers
                .iter()
                .map(|(reference, root)| (reference.order.id, *root)),
        );
        let mut at_last: Vec<(EventId, EventId)> = Vec::new();
        for (reference, named) in &answers {
            let mut root = *named;
            while let Some(upper) = roots.get(&root) {
                root = *upper;
            }
            at_last.push((reference.order.id, root));
            let (created_at, ms, id) = position_of(reference.order);
            let values = params![topic.0, root.0, created_at, ms, id];
            sql::execute(conn, ANSWER, values)?;
        }
        let roots: BTreeSet<EventId> = at_last.iter().map(|(_, root)| *root).collect();
        let held = held(conn, &topic, &roots)?;
        at_last.retain(|(_, root)| held.contains(root));
        let answered: Vec<EventId> = at_last.into_iter().map(|(id, _)| id).collect();
        mark_answers(conn, &topic, &answered)?;
        for missing in roots.difference(&held) {
            sql::execute(conn, WAIT_FOR, [topic.0, missing.0])?;
        }
    }
    Ok(())
}

const ANSWER: &str = "
    INSERT OR IGNORE INTO answers (topic, root, created_at, ms, id) VALUES (?1, ?2, ?3, ?4, ?5)";

const WAIT_FOR: &str = "INSERT OR IGNORE INTO missing_roots (topic, root) VALUES (?1, ?2)";

const ROOTS: &str = "
    SELECT a.id, a.root FROM json_each(?2) wanted
    CROSS JOIN answers a ON a.topic = ?1 AND a.id = unhex(wanted.value)";

/// Returns the root of each of these posts that is itself a reply. Nostr clients differ in which
/// post they name as the root.
fn roots_of(
    conn: &Connection,
    topic: &TopicId,
    ids: &BTreeSet<EventId>,
) -> rusqlite::Result<HashMap<EventId, EventId>> {
    let read = |row: &Row<'_>| Ok((event_id(row)?, EventId(row.get(1)?)));
    let roots = sql::rows(conn, ROOTS, params![topic.0, ids_column(ids)], read)?;
    Ok(roots.into_iter().collect())
}

const HELD: &str = "
    SELECT e.id FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE t.is_post";

/// Returns the ids among `ids` that are posts of the topic.
fn held(
    conn: &Connection,
    topic: &TopicId,
    ids: &BTreeSet<EventId>,
) -> rusqlite::Result<BTreeSet<EventId>> {
    let held = sql::rows(conn, HELD, params![topic.0, ids_column(ids)], event_id)?;
    Ok(held.into_iter().collect())
}

const MARK: &str = "
    UPDATE topic_events SET is_post = 2
    WHERE topic = ?1 AND (created_at, ms, id) IN (
        SELECT e.created_at, e.ms, e.id FROM json_each(?2) wanted
        CROSS JOIN events e ON e.id = unhex(wanted.value))";

/// Marks these replies to be shown only in their threads.
fn mark_answers(conn: &Connection, topic: &TopicId, ids: &[EventId]) -> rusqlite::Result<()> {
    if !ids.is_empty() {
        sql::execute(conn, MARK, params![topic.0, ids_column(ids)])?;
    }
    Ok(())
}

const IS_ONE_MISSING: &str = "SELECT EXISTS (SELECT 1 FROM missing_roots)";

const FOUND: &str = "
    SELECT m.root FROM json_each(?2) wanted
    CROSS JOIN missing_roots m ON m.topic = ?1 AND m.root = unhex(wanted.value)";

const WAITING: &str = "SELECT id FROM answers WHERE topic = ?1 AND root = ?2";

/// Moves waiting replies into the threads whose roots have now arrived.
fn gather_answers(conn: &Connection, posts: &[(TopicId, EventId)]) -> rusqlite::Result<()> {
    if posts.is_empty() || sql::integer(conn, IS_ONE_MISSING)? == 0 {
        return Ok(());
    }
    let mut topics: BTreeMap<TopicId, BTreeSet<EventId>> = BTreeMap::new();
    for (topic, id) in posts {
        topics.entry(*topic).or_default().insert(*id);
    }
    for (topic, ids) in topics {
        let values = params![topic.0, ids_column(&ids)];
        for root in sql::rows(conn, FOUND, values, event_id)? {
            gather_thread(conn, &topic, root)?;
        }
    }
    Ok(())
}

/// Attaches the waiting replies to `root`, which has just arrived. If `root` is itself a reply,
/// they join its thread.
fn gather_thread(conn: &Connection, topic: &TopicId, root: EventId) -> rusqlite::Result<()> {
    let here = [topic.0, root.0];
    let waiting = sql::rows(conn, WAITING, here, event_id)?;
    let of_root = roots_of(conn, topic, &BTreeSet::from([root]))?;
    let forget = "DELETE FROM missing_roots WHERE topic = ?1 AND root = ?2";
    sql::execute(conn, forget, here)?;
    let Some(upper) = of_root.get(&root).filter(|upper| **upper != root) else {
        return mark_answers(conn, topic, &waiting);
    };
    let moved = "UPDATE OR IGNORE answers SET root = ?3 WHERE topic = ?1 AND root = ?2";
    sql::execute(conn, moved, [topic.0, root.0, upper.0])?;
    if held(conn, topic, &BTreeSet::from([*upper]))?.is_empty() {
        // The thread's real root is still missing, so the replies go on waiting.
        return Ok(());
    }
    mark_answers(conn, topic, &waiting)
}

// --- reactions ---

const REACT: &str = "
    INSERT INTO reactions (topic, target, content, author, created_at, ms, id)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)
    ON CONFLICT (topic, target, content, author) DO UPDATE SET
        created_at = excluded.created_at, ms = excluded.ms, id = excluded.id
    WHERE (excluded.created_at, excluded.ms, excluded.id) > (created_at, ms, id)";

fn record_reactions(conn: &Connection, references: &[Reference<'_>]) -> rusqlite::Result<()> {
    for reference in references {
        if let Meaning::Reaction { target, content } = reference.meaning {
            let topic = reference.topic.0;
            let author = reference.author.0;
            let (created_at, ms, id) = position_of(reference.order);
            let values = params![topic, target.0, content, author, created_at, ms, id];
            sql::execute(conn, REACT, values)?;
        }
    }
    Ok(())
}

// --- edits, deletions and profiles ---

const EDIT: &str = "
    INSERT OR IGNORE INTO edits (topic, target, author, created_at, ms, id)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6)";

fn record_edit(
    conn: &Connection,
    reference: &Reference<'_>,
    target: EventId,
) -> rusqlite::Result<()> {
    let (created_at, ms, id) = position_of(reference.order);
    let values = params![
        reference.topic.0,
        target.0,
        reference.author.0,
        created_at,
        ms,
        id
    ];
    sql::execute(conn, EDIT, values)?;
    Ok(())
}

const DELETE: &str = "
    INSERT INTO deletions (topic, target, author, at)
    SELECT ?1, unhex(wanted.value), ?3, ?4 FROM json_each(?2) wanted WHERE true
    ON CONFLICT (topic, target, author) DO UPDATE SET at = min(at, excluded.at)";

fn record_deletion(
    conn: &Connection,
    reference: &Reference<'_>,
    targets: &[EventId],
) -> rusqlite::Result<()> {
    let at = to_column(reference.order.at().0);
    let values = params![
        reference.topic.0,
        ids_column(targets),
        reference.author.0,
        at
    ];
    sql::execute(conn, DELETE, values)?;
    Ok(())
}

// Of two profiles with the same timestamp, the one with the lower id wins (NIP-01).
const TELL: &str = "
    INSERT INTO profiles (author, topic, at, id, name, about) VALUES (?1, ?2, ?3, ?4, ?5, ?6)
    ON CONFLICT (author, topic) DO UPDATE SET
        at = excluded.at, id = excluded.id, name = excluded.name, about = excluded.about
    WHERE excluded.at > at OR (excluded.at = at AND excluded.id < id)";

fn record_profile(
    conn: &Connection,
    reference: &Reference<'_>,
    profile: &Profile,
) -> rusqlite::Result<()> {
    let topic = &reference.topic.0;
    let id = &reference.order.id.0;
    store_profile(
        conn,
        reference.author,
        (topic, reference.order.at(), id),
        profile,
    )
}

/// Records the user's own profile, before it has been published in any topic.
pub(super) fn record_own_profile(
    conn: &Connection,
    author: AuthorId,
    profile: &Profile,
    at: UnixMs,
) -> rusqlite::Result<()> {
    store_profile(conn, author, (&[], at, &[]), profile)
}

fn store_profile(
    conn: &Connection,
    author: AuthorId,
    (topic, at, id): (&[u8], UnixMs, &[u8]),
    profile: &Profile,
) -> rusqlite::Result<()> {
    let name = &profile.name;
    let about = &profile.about;
    sql::execute(
        conn,
        TELL,
        params![author.0, topic, to_column(at.0), id, name, about],
    )?;
    Ok(())
}

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[ROOTS, HELD, MARK, FOUND, WAITING];
