//! Decides whether a file is the current value of its entry, part of the entry's history, or
//! neither.
//!
//! Each query derives this from the writes, so nothing needs repair here when a write is withdrawn
//! or set aside.

use std::collections::{BTreeMap, btree_map::Entry};

use kukuri_domain::{
    EntryKey, EventId, TopicId, UnixMs,
    entry::{EntryRank, LOST_KEPT_MS},
};
use kukuri_ports::{FileUse, UsedBy};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{EVENT, EVENT_COLUMNS, event_id, number, signed_event},
    sql,
};

const WINNER: &str = "SELECT id FROM entries WHERE topic = ?1 AND key = ?2";

/// The writes that may be deletions, the last one first, each with the time of its arrival.
const EMPTY_WRITES: &str = "
    SELECT e.*, e.received_at FROM entry_writes w CROSS JOIN events e ON e.id = w.id
    WHERE w.topic = ?1 AND w.key = ?2 AND e.content = ''
    ORDER BY w.ms DESC, w.counter DESC, w.author DESC, w.id DESC";

/// The last write that names a file, apart from the winner `?3`.
const LAST_OVERWRITTEN: &str = "
    SELECT w.id FROM entry_writes w
    WHERE w.topic = ?1 AND w.key = ?2 AND w.id IS NOT ?3
        AND EXISTS (SELECT 1 FROM file_uses u INDEXED BY file_uses_by_id WHERE u.topic = w.topic AND u.id = w.id)
    ORDER BY w.ms DESC, w.counter DESC, w.author DESC, w.id DESC LIMIT 1";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[WINNER, EMPTY_WRITES, LAST_OVERWRITTEN];

/// Judges the uses of one query. It reads the history of each key at most once.
pub(super) struct Values<'a> {
    conn: &'a Connection,
    now: UnixMs,
    histories: BTreeMap<(TopicId, EntryKey), History>,
}

/// The facts about one key's writes that decide how long its overwritten values are kept.
#[derive(Clone, Copy)]
struct History {
    /// The last deletion, and the time from which it counts.
    deletion: Option<(EntryRank, UnixMs)>,
    last_overwritten: Option<EventId>,
}

impl<'a> Values<'a> {
    pub(super) fn new(conn: &'a Connection, now: i64) -> Self {
        Self {
            conn,
            now: UnixMs(u64::try_from(now).unwrap_or(0)),
            histories: BTreeMap::new(),
        }
    }

    /// Marks the use of a value that is no longer current. Returns `None` for one that has left the history too.
    pub(super) fn judge(&mut self, named: FileUse) -> rusqlite::Result<Option<FileUse>> {
        if named.by != UsedBy::Entry {
            return Ok(Some(named));
        }
        let event = sql::first(self.conn, EVENT, [named.event.id.0], signed_event)?;
        let Some(write) = event.as_ref().and_then(|event| event.entry()) else {
            return Ok(Some(named));
        };
        let now = self.now;
        let is_long_ago = |at: UnixMs| at.0.saturating_add(LOST_KEPT_MS) <= now.0;
        if write.expires_at.is_some_and(is_long_ago) {
            return Ok(None);
        }
        let topic = named.key.topic;
        let position = params![topic.0, write.key.as_str().as_bytes()];
        let winner = sql::first(self.conn, WINNER, position, event_id)?;
        if winner == Some(named.event.id) {
            return Ok(Some(FileUse {
                is_overwritten: !write.is_live(now),
                ..named
            }));
        }
        let history = match self.histories.entry((topic, write.key.clone())) {
            Entry::Occupied(known) => *known.get(),
            Entry::Vacant(new) => *new.insert(History::read(self.conn, topic, &write.key, winner)?),
        };
        let has_ended = |(rank, at)| rank > write.rank && is_long_ago(at);
        Ok(
            (!history.deletion.is_some_and(has_ended)).then_some(FileUse {
                is_overwritten: true,
                is_last_overwritten: history.last_overwritten == Some(named.event.id)
                    && write.is_live(now),
                ..named
            }),
        )
    }
}

impl History {
    fn read(
        conn: &Connection,
        topic: TopicId,
        key: &EntryKey,
        winner: Option<EventId>,
    ) -> rusqlite::Result<Self> {
        let values = params![topic.0, key.as_str().as_bytes(), winner.map(|id| id.0)];
        Ok(Self {
            deletion: last_deletion(conn, topic, key)?,
            last_overwritten: sql::first(conn, LAST_OVERWRITTEN, values, event_id)?,
        })
    }
}

fn last_deletion(
    conn: &Connection,
    topic: TopicId,
    key: &EntryKey,
) -> rusqlite::Result<Option<(EntryRank, UnixMs)>> {
    let mut statement = conn.prepare_cached(EMPTY_WRITES)?;
    let read = |row: &Row<'_>| Ok((signed_event(row)?, UnixMs(number(row, EVENT_COLUMNS)?)));
    for row in statement.query_map(params![topic.0, key.as_str().as_bytes()], read)? {
        let (event, received_at) = row?;
        if let Some(write) = event.entry().filter(|write| write.value.is_none()) {
            return Ok(Some((write.rank, write.rank.clock.at().max(received_at))));
        }
    }
    Ok(None)
}
