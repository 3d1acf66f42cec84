//! Records the delivery of own events: to how many neighbours they were sent, and who holds them.
//!
//! Owns the statements on `own_events` and `receipts`. Each handles one event, because for a list
//! of ids or for `RETURNING`, SQLite would create temporary tables, which cost more than the few
//! events of a conversation.

use std::ops::Range;

use kukuri_domain::{EventId, EventOrder, PeerId, TopicId, UnixMs};
use kukuri_ports::PostState;
use rusqlite::{Connection, Row, params};

use crate::{
    circles,
    convert::{event_order, position_of, to_column},
    sql,
};

const SENT: &str = "
    UPDATE own_events SET sent_to = ?3
    WHERE topic = ?1 AND (created_at, ms, id) = (SELECT created_at, ms, id FROM events WHERE id = ?2)";

const OWN: &str = "
    SELECT o.created_at, o.ms, o.id, o.sent_to, o.held_by
    FROM events e CROSS JOIN own_events o
        ON o.topic = ?1 AND o.created_at = e.created_at AND o.ms = e.ms AND o.id = e.id
    WHERE e.id = ?2";

/// Selects the own events in a time range that lack a receipt from the peer and have not ended at
/// `?5`, newest first.
const WITHOUT_RECEIPT: &str = "
    SELECT o.created_at, o.ms, o.id, o.sent_to, o.held_by FROM own_events o
    WHERE o.topic = ?1
        AND (o.created_at, o.ms) >= (?3 / 1000, ?3 % 1000) AND (o.created_at, o.ms) < (?4 / 1000, ?4 % 1000)
        AND NOT EXISTS (SELECT 1 FROM receipts r
            WHERE r.topic = ?1 AND r.created_at = o.created_at AND r.ms = o.ms AND r.event = o.id AND r.peer = ?2)
        AND NOT EXISTS (SELECT 1 FROM topic_events t
            WHERE t.topic = ?1 AND t.created_at = o.created_at AND t.ms = o.ms AND t.id = o.id AND t.until <= ?5)
    ORDER BY o.created_at DESC, o.ms DESC, o.id DESC";

const INSERT_RECEIPT: &str = "
    INSERT OR IGNORE INTO receipts (topic, created_at, ms, event, peer, at) VALUES (?1, ?2, ?3, ?4, ?5, ?6)";

const SET_STATE: &str = "
    UPDATE own_events SET sent_to = ?5, held_by = ?6
    WHERE topic = ?1 AND created_at = ?2 AND ms = ?3 AND id = ?4";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[SENT, OWN, WITHOUT_RECEIPT, SET_STATE];

/// Records that own events were broadcast.
pub(super) fn record_sent(
    conn: &Connection,
    topic: TopicId,
    ids: &[EventId],
    neighbours: u32,
) -> rusqlite::Result<()> {
    let mut sent = conn.prepare_cached(SENT)?;
    for id in ids {
        sent.execute(params![topic.0, id.0, neighbours])?;
    }
    Ok(())
}

/// A peer that confirms events. Its methods return the new state of each own event whose receipt is new.
pub(super) struct Holder<'a> {
    pub(super) conn: &'a Connection,
    pub(super) peer: PeerId,
    /// The time of the receipts.
    pub(super) at: i64,
}

impl Holder<'_> {
    /// Records that the peer holds these events.
    pub(super) fn record_held(
        &self,
        topic: TopicId,
        ids: &[EventId],
    ) -> rusqlite::Result<Vec<(EventId, PostState)>> {
        self.record(topic, self.find_own(topic, ids)?)
    }

    /// Records that the peer holds all own events that were written in the range `written` and had
    /// not ended at `cut`.
    pub(super) fn record_synced(
        &self,
        topic: TopicId,
        written: &Range<UnixMs>,
        cut: UnixMs,
    ) -> rusqlite::Result<Vec<(EventId, PostState)>> {
        let start = to_column(written.start.0);
        let end = to_column(written.end.0);
        let values = params![topic.0, self.peer.0, start, end, to_column(cut.0)];
        let own = sql::rows(self.conn, WITHOUT_RECEIPT, values, own_event)?;
        self.record(topic, own)
    }

    /// A receipt counts in both a plain topic and its circle topic.
    fn record(
        &self,
        topic: TopicId,
        own: Vec<OwnEvent>,
    ) -> rusqlite::Result<Vec<(EventId, PostState)>> {
        let conn = self.conn;
        let grown = self.insert_receipts(topic, own)?;
        if !grown.is_empty()
            && let Some(other) =
                circles::circle_of(conn, topic)?.or(circles::plain_of(conn, topic)?)
        {
            let ids = Vec::from_iter(grown.iter().map(|(id, _)| *id));
            self.insert_receipts(other, self.find_own(other, &ids)?)?;
        }
        Ok(grown)
    }

    fn find_own(&self, topic: TopicId, ids: &[EventId]) -> rusqlite::Result<Vec<OwnEvent>> {
        let mut select = self.conn.prepare_cached(OWN)?;
        let mut own = Vec::with_capacity(ids.len());
        for id in ids {
            if let Some(row) = select.query([topic.0, id.0])?.next()? {
                own.push(own_event(row)?);
            }
        }
        Ok(own)
    }

    fn insert_receipts(
        &self,
        topic: TopicId,
        own: Vec<OwnEvent>,
    ) -> rusqlite::Result<Vec<(EventId, PostState)>> {
        let mut insert = self.conn.prepare_cached(INSERT_RECEIPT)?;
        let mut set_state = self.conn.prepare_cached(SET_STATE)?;
        let mut grown = Vec::with_capacity(own.len());
        for OwnEvent { order, state } in own {
            let (created_at, ms, id) = position_of(order);
            if insert.execute(params![topic.0, created_at, ms, id, self.peer.0, self.at])? == 0 {
                continue;
            }
            // An event that a member has fetched needs no broadcast.
            let sent_to = state.sent_to.max(1);
            let held_by = state.held_by + 1;
            set_state.execute(params![topic.0, created_at, ms, id, sent_to, held_by])?;
            grown.push((order.id, PostState { sent_to, held_by }));
        }
        Ok(grown)
    }
}

/// A row of `own_events`.
struct OwnEvent {
    order: EventOrder,
    state: PostState,
}

fn own_event(row: &Row<'_>) -> rusqlite::Result<OwnEvent> {
    Ok(OwnEvent {
        order: event_order(row)?,
        state: PostState {
            sent_to: row.get(3)?,
            held_by: row.get(4)?,
        },
    })
}
