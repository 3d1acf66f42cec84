//! Records which write to each key wins.
//!
//! Owns the statements that store all writes in [`EntryRank`]'s order, and the winner of each key,
//! in the transaction of the events. Must never depend on when a write arrived.

use kukuri_domain::{
    AuthorId, EntryKey, EventId, EventOrder, TopicId, UnixMs,
    entry::{Entry, EntryRank, Hlc},
    event::membership::Member,
};
use rusqlite::{Connection, Row, params};

use super::{
    erased_values,
    membership::{optional_time, standing, time},
};
use crate::{convert::to_column, sql};

/// A write as the tables record it.
pub(crate) struct Written {
    key: EntryKey,
    rank: EntryRank,
    is_deleted: bool,
    expires_at: Option<UnixMs>,
}

impl From<Entry<'_>> for Written {
    fn from(entry: Entry<'_>) -> Self {
        Self {
            is_deleted: entry.value.is_none(),
            key: entry.key,
            rank: entry.rank,
            expires_at: entry.expires_at,
        }
    }
}

// Selects the next lower write to the key, together with its state in the sync set, which changes
// because it loses to the new write.
const BEFORE: &str = "
    SELECT w.ms, w.counter, w.author, w.id, t.keyed, t.replaced_at, t.until
    FROM entry_writes w
    LEFT JOIN topic_events t ON t.topic = w.topic AND t.created_at = w.ms / 1000
        AND t.ms = w.ms % 1000 AND t.id = w.id
    WHERE w.topic = ?1 AND w.key = ?2 AND (w.ms, w.counter, w.author, w.id) < (?3, ?4, ?5, ?6)
    ORDER BY w.ms DESC, w.counter DESC, w.author DESC, w.id DESC LIMIT 1";

const AFTER: &str = "
    SELECT ms, counter, author, id FROM entry_writes
    WHERE topic = ?1 AND key = ?2 AND (ms, counter, author, id) > (?3, ?4, ?5, ?6)
    ORDER BY ms, counter, author, id LIMIT 1";

const FORGET: &str = "
    DELETE FROM entry_writes
    WHERE topic = ?1 AND key = ?2 AND ms = ?3 AND counter = ?4 AND author = ?5 AND id = ?6";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[BEFORE, AFTER, FORGET];

/// The row of a write.
macro_rules! position {
    ($topic:expr, $write:expr) => {
        position!($topic, $write.key, $write.rank)
    };
    ($topic:expr, $key:expr, $rank:expr) => {
        params![
            $topic.0,
            $key.as_str().as_bytes(),
            to_column($rank.clock.ms),
            $rank.clock.counter,
            $rank.author.0,
            $rank.id.0,
        ]
    };
}

/// A write that lost.
pub(super) struct Lost {
    pub(super) rank: EntryRank,
    pub(super) by: EntryRank,
    /// The loser's state in the sync set so far, if it has been read.
    pub(super) member: Option<Member>,
}

/// Records new writes, and returns the writes that lose as a result: each new write that has a
/// greater one, and the write just below each new one. Still lower writes have lost already.
pub(super) fn record(
    conn: &Connection,
    topic: TopicId,
    written: &[&Written],
) -> rusqlite::Result<Vec<Lost>> {
    insert(conn, topic, written)?;
    let mut lost = Vec::new();
    let mut greatest = Vec::new();
    for new in written {
        if let Some((rank, member)) =
            sql::first(conn, BEFORE, position!(topic, new), ranked_member)?
        {
            let by = new.rank;
            lost.push(Lost { rank, by, member });
        }
        match after(conn, topic, &new.key, new.rank)? {
            Some(by) => lost.push(Lost {
                rank: new.rank,
                by,
                member: None,
            }),
            None => greatest.push(*new),
        }
    }
    keep(conn, topic, &greatest)?;
    Ok(lost)
}

const INSERT: &str = "
    INSERT OR IGNORE INTO entry_writes (topic, key, ms, counter, author, id)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6)";

fn insert(conn: &Connection, topic: TopicId, written: &[&Written]) -> rusqlite::Result<()> {
    let mut insert = conn.prepare_cached(INSERT)?;
    for new in written {
        insert.execute(position!(topic, new))?;
    }
    Ok(())
}

const KEEP: &str = "
    INSERT OR REPLACE INTO entries (topic, key, id, is_deleted, expires_at)
    VALUES (?1, ?2, ?3, ?4, ?5)";

/// Stores these writes as the winners of their keys. No key may occur twice.
fn keep(conn: &Connection, topic: TopicId, greatest: &[&Written]) -> rusqlite::Result<()> {
    let mut keep = conn.prepare_cached(KEEP)?;
    for new in greatest {
        let expires_at = new.expires_at.map(|at| to_column(at.0));
        keep.execute(params![
            topic.0,
            new.key.as_str().as_bytes(),
            new.rank.id.0,
            new.is_deleted,
            expires_at,
        ])?;
    }
    Ok(())
}

/// The next lower write to the same key.
pub(super) fn before(
    conn: &Connection,
    topic: TopicId,
    entry: &Entry<'_>,
) -> rusqlite::Result<Option<EntryRank>> {
    sql::first(conn, BEFORE, position!(topic, entry), rank)
}

/// Returns the next greater write to the same key, or `None` if this one is the winner.
pub(super) fn after(
    conn: &Connection,
    topic: TopicId,
    key: &EntryKey,
    write: EntryRank,
) -> rusqlite::Result<Option<EntryRank>> {
    sql::first(conn, AFTER, position!(topic, key, write), rank)
}

const FORGET_GREATEST: &str = "DELETE FROM entries WHERE topic = ?1 AND key = ?2";

/// Sets the winner of a key after a greater write was removed. With `None`, the key has no writes
/// left.
pub(super) fn set_greatest(
    conn: &Connection,
    topic: TopicId,
    key: &EntryKey,
    greatest: Option<Written>,
) -> rusqlite::Result<()> {
    match greatest {
        Some(greatest) => keep(conn, topic, &[&greatest]),
        None => {
            let values = params![topic.0, key.as_str().as_bytes()];
            sql::execute(conn, FORGET_GREATEST, values)?;
            Ok(())
        }
    }
}

/// Removes the rows of a write that has lost or is being withdrawn.
pub(super) fn forget(conn: &Connection, topic: TopicId, entry: &Entry<'_>) -> rusqlite::Result<()> {
    sql::execute(conn, FORGET, position!(topic, entry))?;
    erased_values::forget(conn, topic, entry)
}

/// Returns the position of a write's event in its topic. A write's logical timestamp agrees with
/// its event's time.
pub(super) fn order(rank: EntryRank) -> EventOrder {
    EventOrder {
        created_at: rank.clock.at().secs(),
        ms: rank.clock.at().subsec_ms(),
        id: rank.id,
    }
}

/// Reads a row of `BEFORE`: the write's rank, and its state in the sync set if the event is stored.
fn ranked_member(row: &Row<'_>) -> rusqlite::Result<(EntryRank, Option<Member>)> {
    let rank = rank(row)?;
    let is_keyed: Option<bool> = row.get(4)?;
    let replaced_at = optional_time(row, 5)?;
    let until = optional_time(row, 6)?;
    let member = is_keyed.map(|is_keyed| Member {
        order: order(rank),
        standing: standing(is_keyed, replaced_at),
        until,
    });
    Ok((rank, member))
}

/// The rank in the first four columns.
pub(super) fn rank(row: &Row<'_>) -> rusqlite::Result<EntryRank> {
    Ok(EntryRank {
        clock: Hlc {
            ms: time(row, 0)?.0,
            counter: row.get(1)?,
        },
        author: AuthorId(row.get(2)?),
        id: EventId(row.get(3)?),
    })
}
