//! Applies a batch of changes.
//!
//! Owns the statements about topics, and the order within a batch: events are inserted first, so
//! that the changes that refer to them find them. Must never begin or end a transaction.

use kukuri_domain::{AuthorId, PeerId, TopicId, TopicName, UnixMs, topic::Visibility};
use kukuri_ports::{BookChange, JoinedTopic};
use rusqlite::{Connection, params};

use super::{
    Write, Written, aside, bookmarks, conversation,
    delivery::{self, Holder},
    erasure, events,
    full_disk::Room,
    groups, late,
    marks::Marks,
    membership::Change,
    peers,
    reading::{self, Total},
    transfer, withdrawal,
};
use crate::{
    convert::{to_column, visibility_column},
    erasing, files, records,
    sets::SyncSets,
    sql,
};

/// The results of a batch of changes.
pub(super) struct Applied {
    /// Their outcomes, in the same order.
    pub(super) written: Vec<Written>,
    /// The changes to the sync sets.
    pub(super) changes: Vec<Change>,
    /// The new totals of the topics that grew.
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
    let holder = |peer: &PeerId, at: &i64| Holder {
        conn,
        peer: *peer,
        at: *at,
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
            } => {
                delivery::record_sent(conn, *topic, ids, *neighbours)?;
                Written::Done
            }
            Write::Held {
                topic,
                peer,
                ids,
                at,
            } => Written::Grown(holder(peer, at).record_held(*topic, ids)?),
            Write::Complete {
                topic,
                peer,
                written,
                cut,
                at,
            } => Written::Grown(holder(peer, at).record_synced(*topic, written, *cut)?),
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
            Write::EraseEvents(_) => unreachable!("erasing joins no batch"),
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
