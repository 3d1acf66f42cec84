//! A group of changes as SQL.
//!
//! Owns the order within a group (events first, so that what is said about them finds them) and
//! the statements about topics and posts. Must never begin or end a transaction.

use std::ops::Range;

use kukuri_domain::{AuthorId, EventId, PeerId, TopicId, TopicName, UnixMs, topic::Visibility};
use kukuri_ports::{BookChange, JoinedTopic, PostState};
use rusqlite::{Connection, Row, params};

use super::{
    Write, Written, aside, bookmarks, conversation, erasure, events,
    full_disk::Room,
    groups, late,
    marks::Marks,
    membership::Change,
    peers,
    reading::{self, Total},
    transfer, withdrawal,
};
use crate::{
    circles,
    convert::{event_id, to_column, visibility_column},
    erasing, files, records,
    sets::SyncSets,
    sql,
};

/// What the changes of a group came to.
pub(super) struct Applied {
    /// Their outcomes, in the same order.
    pub(super) written: Vec<Written>,
    /// How the sync sets changed.
    pub(super) changes: Vec<Change>,
    /// What topics have come to that grew.
    pub(super) totals: Vec<Total>,
}

/// Carries the changes out.
pub(super) fn all(
    conn: &Connection,
    writes: &[Write],
    sets: &SyncSets,
    user: Option<AuthorId>,
    room: Room,
) -> rusqlite::Result<Applied> {
    let mut inserted = events::insert(conn, writes, sets, user)?;
    let marks = |topic: &TopicId, now: &UnixMs| Marks {
        conn,
        topic: *topic,
        user,
        now: *now,
    };
    let mut commits = inserted.commits.into_iter();
    let mut results = Vec::with_capacity(writes.len());
    for write in writes {
        results.push(match write {
            Write::Commit { .. } => {
                Written::Commits(commits.next().expect("one outcome for each commit"))
            }
            Write::Transfer {
                from,
                to,
                events,
                is_move,
                ..
            } => {
                let changes = transfer::finish(conn, (*from, *to), events, *is_move)?;
                inserted.changes.extend(changes);
                Written::Done
            }
            Write::Sent {
                topic,
                ids,
                neighbours,
            } => sent(conn, topic, ids, *neighbours)?,
            Write::Held {
                topic,
                peer,
                ids,
                at,
            } => held(conn, topic, peer, ids, *at)?,
            Write::Complete {
                topic,
                peer,
                written,
                at,
            } => complete(conn, topic, peer, written, *at)?,
            Write::Withdraw { topic, after } => {
                let withdrawn = withdrawal::withdraw(conn, *topic, *after)?;
                inserted.changes.extend(withdrawn.changes);
                inserted.totals.extend(withdrawn.total);
                Written::Withdrawn(withdrawn.events)
            }
            Write::WithdrawEvents { topic, events } => {
                inserted
                    .changes
                    .extend(withdrawal::remove(conn, *topic, events)?);
                Written::Done
            }
            Write::Group {
                topic,
                group,
                statements,
                learned,
                forgotten,
                shut_out,
                let_in,
                records,
                book,
                received_at,
            } => {
                groups::change(conn, (*topic, *group), statements, learned, forgotten)?;
                records::change(conn, Some(topic), records)?;
                match book {
                    Some(BookChange::Join(joined)) => join(conn, joined)?,
                    Some(BookChange::Leave) => leave(conn, topic)?,
                    None => Written::Done,
                };
                let people = (&shut_out[..], &let_in[..]);
                let moved = aside::change(conn, *topic, people, *received_at, sets, user)?;
                let has_moved = !moved.changes.is_empty();
                inserted.changes.extend(moved.changes);
                inserted.totals.extend(moved.totals);
                Written::Changed(has_moved)
            }
            Write::Records(changes) => {
                records::change(conn, None, changes)?;
                Written::Done
            }
            Write::User(_) => Written::Done,
            Write::Erase(topic) => {
                erasure::erase(conn, *topic, room)?;
                Written::Done
            }
            Write::EraseEvents(_) => unreachable!("erasing joins no group"),
            Write::CancelErasing { topic, author } => {
                erasing::cancel(conn, *topic, *author)?;
                Written::Done
            }
            Write::Join(topic) => join(conn, topic)?,
            Write::NamePrivate(topic, name) => name_private(conn, topic, name)?,
            Write::Leave(topic) => leave(conn, topic)?,
            Write::Contact {
                topic,
                peer,
                contact,
                at,
            } => {
                peers::record_contact(conn, topic, peer, contact, *at)?;
                Written::Done
            }
            Write::DhtNodes(nodes) => {
                peers::remember_dht_nodes(conn, nodes)?;
                Written::Done
            }
            Write::Read {
                topic,
                up_to,
                seen,
                now,
            } => {
                marks(topic, now).mark_read(*up_to, seen.as_deref())?;
                Written::Done
            }
            Write::ReadElsewhere {
                topic,
                device,
                reading,
                now,
            } => {
                marks(topic, now).merge(*device, reading)?;
                Written::Done
            }
            Write::EndHistory { topic, at } => {
                late::end_history(conn, *topic, *at)?;
                Written::Done
            }
            Write::Mute { author, is_muted } => {
                Written::Changed(reading::set_muted(conn, author, *is_muted)?)
            }
            Write::Bookmark(record) => Written::Changed(bookmarks::store(conn, record)?),
            Write::Files(changes) => {
                files::records::change(conn, changes)?;
                Written::Done
            }
            Write::ForgetFiles(forgotten) => {
                files::forgotten::add(conn, forgotten)?;
                Written::Done
            }
            Write::UnforgetFile(hash) => Written::Changed(files::forgotten::remove(conn, *hash)?),
            Write::Profile {
                author,
                profile,
                at,
            } => {
                conversation::record_own_profile(conn, *author, profile, *at)?;
                Written::Done
            }
        });
    }
    Ok(Applied {
        written: results,
        changes: inserted.changes,
        totals: inserted.totals,
    })
}

// These statements take one event. For a list of ids and for `RETURNING`, SQLite would make temporary
// tables, which cost more than the few events of a conversation.
const SENT: &str = "UPDATE own_events SET sent_to = ?3 WHERE topic = ?1 AND id = ?2";

const HELD: &str = "
    INSERT OR IGNORE INTO receipts (topic, event, peer, at)
    SELECT topic, id, ?3, ?4 FROM own_events WHERE topic = ?1 AND id = ?2";

// An event that a member has fetched needs no broadcast.
const GROW: &str = "
    UPDATE own_events SET held_by = held_by + 1, sent_to = max(sent_to, 1)
    WHERE topic = ?1 AND id = ?2";

const STATE: &str = "SELECT sent_to, held_by FROM own_events WHERE topic = ?1 AND id = ?2";

fn sent(
    conn: &Connection,
    topic: &TopicId,
    ids: &[EventId],
    neighbours: u32,
) -> rusqlite::Result<Written> {
    for id in ids {
        sql::execute(conn, SENT, params![topic.0, id.0, neighbours])?;
    }
    Ok(Written::Done)
}

fn held(
    conn: &Connection,
    topic: &TopicId,
    peer: &PeerId,
    ids: &[EventId],
    at: i64,
) -> rusqlite::Result<Written> {
    let new = insert_receipts(conn, topic, peer, ids, at)?;
    share_receipts(conn, topic, peer, &new, at)?;
    count_holder(conn, topic, new)
}

/// Records new receipts in the other one of a plain topic and its circle topic.
fn share_receipts(
    conn: &Connection,
    topic: &TopicId,
    peer: &PeerId,
    ids: &[EventId],
    at: i64,
) -> rusqlite::Result<()> {
    if !ids.is_empty()
        && let Some(other) = circles::circle_of(conn, *topic)?.or(circles::plain_of(conn, *topic)?)
    {
        count_holder(conn, &other, insert_receipts(conn, &other, peer, ids, at)?)?;
    }
    Ok(())
}

/// Returns the own events whose receipt is new.
fn insert_receipts(
    conn: &Connection,
    topic: &TopicId,
    peer: &PeerId,
    ids: &[EventId],
    at: i64,
) -> rusqlite::Result<Vec<EventId>> {
    let mut new = Vec::new();
    for id in ids {
        if sql::execute(conn, HELD, params![topic.0, id.0, peer.0, at])? > 0 {
            new.push(*id);
        }
    }
    Ok(new)
}

// Each meeting repeats it, so an event that has its receipt is passed over before it is read.
const COMPLETE: &str = "
    INSERT OR IGNORE INTO receipts (topic, event, peer, at)
    SELECT o.topic, o.id, ?2, ?5 FROM own_events o CROSS JOIN events e ON e.id = o.id
    WHERE o.topic = ?1
        AND NOT EXISTS (SELECT 1 FROM receipts r WHERE r.topic = ?1 AND r.event = o.id AND r.peer = ?2)
        AND e.created_at * 1000 + e.ms >= ?3 AND e.created_at * 1000 + e.ms < ?4
    RETURNING event";

/// A peer holds all own events that were written within a time.
fn complete(
    conn: &Connection,
    topic: &TopicId,
    peer: &PeerId,
    written: &Range<UnixMs>,
    at: i64,
) -> rusqlite::Result<Written> {
    let start = to_column(written.start.0);
    let end = to_column(written.end.0);
    let values = params![topic.0, peer.0, start, end, at];
    let new = sql::rows(conn, COMPLETE, values, event_id)?;
    share_receipts(conn, topic, peer, &new, at)?;
    count_holder(conn, topic, new)
}

/// Counts one more holder for each of these own events.
fn count_holder(
    conn: &Connection,
    topic: &TopicId,
    ids: Vec<EventId>,
) -> rusqlite::Result<Written> {
    let state = |row: &Row<'_>| {
        Ok(PostState {
            sent_to: row.get(0)?,
            held_by: row.get(1)?,
        })
    };
    let mut grown = Vec::with_capacity(ids.len());
    for id in ids {
        sql::execute(conn, GROW, [topic.0, id.0])?;
        let state = sql::first(conn, STATE, [topic.0, id.0], state)?;
        grown.extend(state.map(|state| (id, state)));
    }
    Ok(Written::Grown(grown))
}

const JOIN: &str = "
    INSERT INTO topics (id, name, visibility, epoch, joined_at) VALUES (?1, ?2, ?3, ?4, ?5)
    ON CONFLICT (id) DO NOTHING";

fn join(conn: &Connection, topic: &JoinedTopic) -> rusqlite::Result<Written> {
    let values = params![
        topic.id.0,
        topic.name.as_str(),
        visibility_column(topic.visibility),
        to_column(topic.epoch.0),
        to_column(topic.joined_at.0),
    ];
    let is_new = sql::execute(conn, JOIN, values)? > 0;
    if is_new {
        late::end_history(conn, topic.id, topic.joined_at)?;
    }
    if is_new && topic.visibility == Visibility::Private {
        return name_private(conn, &topic.id, &topic.name);
    }
    Ok(Written::Done)
}

const RENAME: &str = "UPDATE topics SET name = ?2 WHERE id = ?1 AND visibility = 'private'";

const ADD_NAME: &str = "INSERT OR REPLACE INTO private_names (topic, name) VALUES (?1, ?2)";

fn name_private(conn: &Connection, topic: &TopicId, name: &TopicName) -> rusqlite::Result<Written> {
    for statement in [RENAME, ADD_NAME] {
        sql::execute(conn, statement, params![topic.0, name.as_str()])?;
    }
    Ok(Written::Done)
}

fn leave(conn: &Connection, topic: &TopicId) -> rusqlite::Result<Written> {
    let left = sql::execute(conn, "DELETE FROM topics WHERE id = ?1", [topic.0])?;
    Ok(Written::Changed(left > 0))
}
