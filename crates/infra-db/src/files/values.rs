//! Whether a file is still the value of its entry, was overwritten, or was deleted.
//!
//! It follows from the writes at each query, so a write that is withdrawn or set aside needs no repair here.

use std::collections::{BTreeMap, btree_map::Entry};

use kukuri_domain::{EntryKey, EventId, TopicId, entry::EntryRank};
use kukuri_ports::{FileUse, UsedBy};
use rusqlite::{Connection, params};

use crate::{
    convert::{EVENT, signed_event},
    sql,
};

const WINNER: &str = "SELECT id FROM entries WHERE topic = ?1 AND key = ?2";

/// The writes that may be deletions, the last one first.
const EMPTY_WRITES: &str = "
    SELECT e.* FROM entry_writes w CROSS JOIN events e ON e.id = w.id
    WHERE w.topic = ?1 AND w.key = ?2 AND e.content = ''
    ORDER BY w.ms DESC, w.counter DESC, w.author DESC, w.id DESC";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[WINNER, EMPTY_WRITES];

/// Judges the uses of one query. It reads the writes to each key at most once.
pub(super) struct Values<'a> {
    conn: &'a Connection,
    deletions: BTreeMap<(TopicId, EntryKey), Option<EntryRank>>,
}

impl<'a> Values<'a> {
    pub(super) fn new(conn: &'a Connection) -> Self {
        Self {
            conn,
            deletions: BTreeMap::new(),
        }
    }

    /// Marks the use of an overwritten value. Returns `None` for that of a deleted one.
    pub(super) fn judge(&mut self, named: FileUse) -> rusqlite::Result<Option<FileUse>> {
        if named.by != UsedBy::Entry {
            return Ok(Some(named));
        }
        let event = sql::first(self.conn, EVENT, [named.event.id.0], signed_event)?;
        let Some(write) = event.as_ref().and_then(|event| event.entry()) else {
            return Ok(Some(named));
        };
        let topic = named.key.topic;
        let position = params![topic.0, write.key.as_str().as_bytes()];
        let winner = sql::first(self.conn, WINNER, position, |row| row.get(0).map(EventId))?;
        if winner == Some(named.event.id) {
            return Ok(Some(named));
        }
        let deletion = match self.deletions.entry((topic, write.key.clone())) {
            Entry::Occupied(known) => *known.get(),
            Entry::Vacant(new) => *new.insert(last_deletion(self.conn, topic, &write.key)?),
        };
        Ok((deletion < Some(write.rank)).then_some(FileUse {
            is_overwritten: true,
            ..named
        }))
    }
}

fn last_deletion(
    conn: &Connection,
    topic: TopicId,
    key: &EntryKey,
) -> rusqlite::Result<Option<EntryRank>> {
    let mut statement = conn.prepare_cached(EMPTY_WRITES)?;
    for event in statement.query_map(params![topic.0, key.as_str().as_bytes()], signed_event)? {
        if let Some(write) = event?.entry().filter(|write| write.value.is_none()) {
            return Ok(Some(write.rank));
        }
    }
    Ok(None)
}
