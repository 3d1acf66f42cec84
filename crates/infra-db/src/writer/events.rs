//! Inserts the events of a batch.
//!
//! Owns the rows of events and their order within a batch. Every insert says `OR IGNORE` or
//! `OR FAIL`. With the default, SQLite would keep a statement journal in order to undo that
//! statement alone, although an error here rolls back the whole transaction.

use std::collections::{BTreeSet, HashMap, HashSet};

use kukuri_domain::{AuthorId, EventId, TopicId, UnixMs, VerifiedEvent, event::is_post};
use kukuri_ports::{Commit, is_long_expired};
use rusqlite::{Connection, params};

use super::{
    Write, aside, erased_values, erasing, file_uses, late, marks,
    membership::{self, Change, Fresh},
    reading::{self, Total},
    sizes,
};
use crate::{
    arrivals,
    convert::{ids_column, position_of, tags_column, to_column},
    first_seen, migrations,
    sets::SyncSets,
};

/// An event in a topic.
type EventKey = (TopicId, EventId);

/// The first occurrence of an event in the batch.
pub(super) struct Candidate<'a> {
    pub(super) topic: TopicId,
    pub(super) event: &'a VerifiedEvent,
    /// Whether this device wrote it. The database counts the receipts of such events.
    pub(super) is_own: bool,
    is_promised: bool,
    pub(super) received_at: UnixMs,
}

/// The results of a batch's commits.
#[derive(Default)]
pub(super) struct Inserted {
    /// The outcome of each commit.
    pub(super) commits: Vec<Vec<Commit>>,
    /// The changes to the sync sets.
    pub(super) changes: Vec<Change>,
    /// The new totals of the topics.
    pub(super) totals: Vec<Total>,
}

/// Inserts the events of all commits among `writes`.
pub(super) fn insert(
    conn: &Connection,
    writes: &[Write],
    sets: &SyncSets,
    user: Option<AuthorId>,
) -> rusqlite::Result<Inserted> {
    let shut_out = aside::shut_out(conn)?;
    let candidates = candidates(writes, sets, &shut_out);
    if candidates.is_empty() {
        return Ok(Inserted {
            commits: outcomes(writes, HashSet::new()),
            ..Inserted::default()
        });
    }
    let marks = marks::before_arrivals(conn, &candidates)?;
    let fresh = insert_positions(conn, &candidates)?;
    let bytes = insert_events(conn, &fresh)?;
    insert_own(conn, &fresh)?;
    let gains = reading::record_new(conn, &fresh, &bytes, &marks)?;
    late::record_new(conn, &fresh, &marks, user)?;
    file_uses::record(conn, &fresh)?;
    let authors = fresh
        .iter()
        .map(|c| (c.topic, c.event.author(), c.received_at));
    first_seen::record(conn, authors)?;
    let members = fresh.iter().map(|c| Fresh::of_verified(c.topic, c.event));
    let mut changes = membership::record(conn, &members.collect::<Vec<_>>())?;
    erasing::queue_deleted(conn, &fresh, &changes)?;
    for new in &fresh {
        if let Some(write) = new.event.entry() {
            let ended = erased_values::record(conn, new.topic, &write, new.received_at, new.is_own);
            changes.extend(ended?);
        }
    }
    sizes::record_current(conn, &changes)?;
    // Check only local events, because a peer's events behind the horizon were dropped above.
    for new in fresh.iter().filter(|c| c.is_promised) {
        if new.event.order().at() < sets.horizon(&new.topic) && !new.event.member().is_keyed() {
            sizes::add_late(conn, new.topic, &ids_column(&[new.event.id()]))?;
        }
    }
    let totals = reading::count(conn, gains)?;
    let posts = fresh.iter().filter(|c| is_post(c.event.kind()));
    let posts = posts.map(|c| (c.topic, c.event.order(), c.received_at));
    arrivals::record(conn, posts)?;
    if candidates.iter().any(|c| c.is_promised) && fresh.len() < candidates.len() {
        // An event that must now be durable may have been stored earlier without a sync. A
        // transaction that changes nothing is not synced either, so force a write.
        let same = format!("PRAGMA user_version = {}", migrations::known());
        conn.execute_batch(&same)?;
    }
    let new = fresh.iter().map(|c| (c.topic, c.event.id())).collect();
    Ok(Inserted {
        commits: outcomes(writes, new),
        changes,
        totals,
    })
}

/// Collects the events of the commits, each once. It drops a peer's events that lie behind the
/// horizon, or expired so long ago that they were erased. The events of people who are `shut_out`
/// are set aside.
fn candidates<'a>(
    writes: &'a [Write],
    sets: &SyncSets,
    shut_out: &BTreeSet<(TopicId, AuthorId)>,
) -> Vec<Candidate<'a>> {
    let mut seen: HashMap<EventKey, usize> = HashMap::new();
    let mut candidates: Vec<Candidate<'_>> = Vec::new();
    for write in writes {
        let (topic, events, received_at) = match write {
            Write::Commit {
                topic,
                events,
                received_at,
                ..
            }
            | Write::Transfer {
                to: topic,
                events,
                received_at,
                ..
            } => (topic, events, received_at),
            Write::Group {
                topic,
                statements,
                received_at,
                ..
            } => (topic, statements, received_at),
            _ => continue,
        };
        let is_promised = write.is_promised();
        let horizon = if is_promised {
            UnixMs(0)
        } else {
            sets.horizon(topic)
        };
        // Compare the time first, which saves parsing the slot of most events.
        let is_behind = |event: &VerifiedEvent| {
            event.order().at() < horizon && event.member().is_behind(horizon)
        };
        let is_gone = |event: &VerifiedEvent| !is_promised && is_long_expired(event, *received_at);
        for event in events
            .iter()
            .filter(|event| !is_behind(event) && !is_gone(event))
        {
            let is_aside = !shut_out.is_empty() && shut_out.contains(&(*topic, event.author()));
            let topic = if is_aside { topic.aside() } else { *topic };
            seen.entry((topic, event.id())).or_insert_with(|| {
                candidates.push(Candidate {
                    topic,
                    event,
                    is_own: is_promised && matches!(write, Write::Commit { .. }),
                    is_promised,
                    received_at: *received_at,
                });
                candidates.len()
            });
        }
    }
    candidates
}

/// Returns the outcome of each commit. If an event occurs several times in a batch, only the first
/// counts as new.
fn outcomes(writes: &[Write], mut new: HashSet<EventKey>) -> Vec<Vec<Commit>> {
    let mut outcomes = Vec::new();
    for write in writes {
        let Write::Commit { topic, events, .. } = write else {
            continue;
        };
        let ids = events.iter().map(VerifiedEvent::id);
        outcomes.push(
            ids.map(|id| Commit {
                id,
                is_new: new.remove(&(*topic, id)),
            })
            .collect(),
        );
    }
    outcomes
}

const INSERT_POSITION: &str = "
    INSERT OR IGNORE INTO topic_events
        (topic, created_at, ms, id, is_post, until, keyed, replaced_at)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)";

/// Adds the candidates to their topics, and returns those that were not there before.
fn insert_positions<'c, 'e>(
    conn: &Connection,
    candidates: &'c [Candidate<'e>],
) -> rusqlite::Result<Vec<&'c Candidate<'e>>> {
    let mut insert = conn.prepare_cached(INSERT_POSITION)?;
    let mut new = Vec::with_capacity(candidates.len());
    for candidate in candidates {
        let member = candidate.event.member();
        let (created_at, ms, id) = position_of(member.order);
        let (until, keyed, replaced_at) = membership::columns_of(member);
        let is_post = is_post(candidate.event.kind());
        let topic = candidate.topic.0;
        let values = params![
            topic,
            created_at,
            ms,
            id,
            is_post,
            until,
            keyed,
            replaced_at
        ];
        if insert.execute(values)? > 0 {
            new.push(candidate);
        }
    }
    Ok(new)
}

const INSERT_EVENT: &str = "
    INSERT OR IGNORE INTO events
        (id, author, created_at, ms, kind, tags, content, sig, received_at)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)";

/// Inserts the rows of `events`, except for events that another topic already holds. Returns the
/// size of each event.
fn insert_events(conn: &Connection, fresh: &[&Candidate<'_>]) -> rusqlite::Result<Vec<u64>> {
    let mut insert = conn.prepare_cached(INSERT_EVENT)?;
    let mut bytes = Vec::with_capacity(fresh.len());
    for new in fresh {
        let event = new.event;
        let (created_at, ms, id) = position_of(event.order());
        let tags = tags_column(event.tags());
        let content = event.content();
        let inserted = insert.execute(params![
            id,
            event.author().0,
            created_at,
            ms,
            event.kind(),
            tags,
            content,
            event.as_nostr().sig.as_bytes(),
            to_column(new.received_at.0),
        ])?;
        if inserted == 0 {
            erasing::restore(conn, new, fresh)?;
        }
        let room = reading::bytes_of(event.kind(), tags.len(), content.len());
        bytes.push(room);
    }
    Ok(bytes)
}

const INSERT_OWN: &str = "
    INSERT OR IGNORE INTO own_events (topic, created_at, ms, id) VALUES (?1, ?2, ?3, ?4)";

fn insert_own(conn: &Connection, fresh: &[&Candidate<'_>]) -> rusqlite::Result<()> {
    let mut insert = conn.prepare_cached(INSERT_OWN)?;
    for own in fresh.iter().filter(|c| c.is_own) {
        let (created_at, ms, id) = position_of(own.event.order());
        insert.execute(params![own.topic.0, created_at, ms, id])?;
    }
    Ok(())
}
