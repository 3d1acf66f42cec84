//! Withdraws own writes that were made while this machine's clock was ahead.
//!
//! Afterwards, the winner of each key, the sync set and the greatest logical timestamp are as if
//! those writes had never been made. Must never withdraw a write that a member holds.

use std::{cmp::Reverse, collections::BTreeMap};

use kukuri_domain::{EntryKey, SignedEvent, TopicId, UnixMs};
use rusqlite::{Connection, Row, params};

use super::{
    entries::{self, Written},
    erased_values,
    membership::{self, Change},
    reading::Total,
    removal, sizes,
};
use crate::{
    convert::{EVENT, EVENT_COLUMNS, signed_event, to_column},
    erasing,
    kinds::kinds,
    sql,
};

/// Selects the own writes after a time that no peer holds, each with its position in the order of
/// arrival.
const WRITTEN_AFTER: &str = concat!(
    "
    SELECT e.*, e.rowid AS place
    FROM topic_events t
    CROSS JOIN events e ON e.id = t.id
    CROSS JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    WHERE t.topic = ?1 AND (t.created_at, t.ms) > (?2, ?3) AND o.held_by = 0 AND e.kind = ",
    kinds!(entry)
);

const CAME_AFTER: &str = "
    SELECT EXISTS (
        SELECT 1 FROM entry_writes w CROSS JOIN events e ON e.id = w.id
        WHERE w.topic = ?1 AND w.key = ?2 AND e.rowid > ?3)";

const SET_CLOCK: &str = "
    UPDATE topic_totals SET
        entry_ms = COALESCE((SELECT MAX(w.ms) FROM entry_writes w WHERE w.topic = ?1), 0),
        entry_counter = COALESCE((SELECT w.counter FROM entry_writes w WHERE w.topic = ?1
            ORDER BY w.ms DESC, w.counter DESC LIMIT 1), 0)
    WHERE topic = ?1
    RETURNING bytes - current_bytes - spared_bytes, entry_ms, entry_counter";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[WRITTEN_AFTER, CAME_AFTER, EVENT];

/// The result of a withdrawal.
#[derive(Default)]
pub(super) struct Withdrawn {
    pub(super) events: Vec<(SignedEvent, bool)>,
    pub(super) changes: Vec<Change>,
    pub(super) total: Option<Total>,
}

/// Withdraws a topic's own writes that are dated after `after` and that no peer holds. Returns each
/// with whether it is still wanted: it was the winner, and no other write to its key has arrived
/// since.
pub(super) fn withdraw(
    conn: &Connection,
    topic: TopicId,
    after: UnixMs,
) -> rusqlite::Result<Withdrawn> {
    let mut withdrawn = Withdrawn::default();
    let values = params![topic.0, to_column(after.secs()), after.subsec_ms()];
    let read = |row: &Row<'_>| -> rusqlite::Result<(SignedEvent, i64)> {
        Ok((signed_event(row)?, row.get(EVENT_COLUMNS)?))
    };
    let mut written = sql::rows(conn, WRITTEN_AFTER, values, read)?;
    written.sort_by_key(|(event, _)| Reverse(event.entry().map(|entry| entry.rank)));
    let mut positions: BTreeMap<EntryKey, i64> = BTreeMap::new();
    for (event, position) in &written {
        let Some(entry) = event.entry() else { continue };
        let counted = take_out(conn, topic, event, &mut withdrawn.changes)?;
        // Of several writes to one key, the greatest comes first.
        let is_wanted = counted && !positions.contains_key(&entry.key);
        positions.entry(entry.key).or_insert(*position);
        withdrawn.events.push((event.clone(), is_wanted));
    }
    if withdrawn.events.is_empty() {
        return Ok(withdrawn);
    }
    for (event, is_wanted) in &mut withdrawn.events {
        let key = event.entry().map(|entry| entry.key);
        if let Some((key, position)) = key.and_then(|key| positions.get_key_value(&key)) {
            let values = params![topic.0, key.as_str().as_bytes(), position];
            let came_after = sql::first(conn, CAME_AFTER, values, |row| row.get(0))?;
            *is_wanted &= came_after != Some(true);
        }
    }
    let events: Vec<SignedEvent> = withdrawn.events.iter().map(|(e, _)| e.clone()).collect();
    removal::remove(conn, topic, &events)?;
    withdrawn.total = sql::first(conn, SET_CLOCK, [topic.0], |row| Total::of(topic, row))?;
    Ok(withdrawn)
}

/// Removes those of these events that the topic holds. Returns how its set changed.
pub(super) fn remove(
    conn: &Connection,
    topic: TopicId,
    events: &[SignedEvent],
) -> rusqlite::Result<Vec<Change>> {
    let mut changes = Vec::new();
    let mut held = Vec::new();
    for event in events {
        // The quota may have removed the event since the caller read it.
        if membership::stored(conn, topic, event.order())?.is_some() {
            take_out(conn, topic, event, &mut changes)?;
            held.push(event.clone());
        }
    }
    removal::remove(conn, topic, &held)?;
    Ok(changes)
}

/// Takes an event out of the sync set and, if it writes to an entry, out of the writes to its key.
/// Its rows stay. Returns `false` if it is a write that had already lost.
pub(super) fn take_out(
    conn: &Connection,
    topic: TopicId,
    event: &SignedEvent,
    changes: &mut Vec<Change>,
) -> rusqlite::Result<bool> {
    if let Some(was) = membership::stored(conn, topic, event.order())? {
        let mut member = was;
        member.end(UnixMs(0));
        let was = Some(was);
        changes.push(Change { topic, member, was });
    }
    let Some(entry) = event.entry() else {
        return Ok(true);
    };
    let key = &entry.key;
    let counted = entries::after(conn, topic, key, entry.rank)?.is_none();
    let before = entries::before(conn, topic, &entry)?;
    entries::forget(conn, topic, &entry)?;
    if counted {
        let event = before.map(|rank| sql::first(conn, EVENT, [rank.id.0], signed_event));
        let event = event.transpose()?.flatten();
        let written = event.as_ref().and_then(|event| event.entry());
        entries::set_greatest(conn, topic, key, written.map(Written::from))?;
    }
    // Judge the previous write again: it now wins, or loses to the next one instead. The writes
    // that the withdrawn one would have erased stay after all.
    let erased = erased_values::list_newly_erased(conn, topic, &entry)?;
    for rank in before.into_iter().chain(erased) {
        let judged = erased_values::judge(conn, topic, key, rank)?;
        if judged.erased_from.is_none() {
            erasing::dequeue(conn, topic, rank.id)?;
        }
        sizes::record_current(conn, judged.change.as_slice())?;
        changes.extend(judged.change);
    }
    Ok(counted)
}
