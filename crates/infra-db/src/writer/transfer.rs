//! Copying and moving events from one topic to another.
//!
//! Owns what follows their insertion: own events keep their receipts, and moved ones leave their topic.

use kukuri_domain::{TopicId, VerifiedEvent};
use rusqlite::{Connection, params};

use super::{membership::Change, withdrawal};
use crate::{convert::ids_column, sql};

const COPY_OWN: &str = "
    INSERT OR IGNORE INTO own_events (topic, created_at, ms, id, sent_to, held_by)
    SELECT ?2, o.created_at, o.ms, o.id, o.sent_to, o.held_by FROM json_each(?3) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN own_events o
        ON o.topic = ?1 AND o.created_at = e.created_at AND o.ms = e.ms AND o.id = e.id";

const COPY_RECEIPTS: &str = "
    INSERT OR IGNORE INTO receipts (topic, created_at, ms, event, peer, at)
    SELECT ?2, r.created_at, r.ms, r.event, r.peer, r.at FROM json_each(?3) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN receipts r
        ON r.topic = ?1 AND r.created_at = e.created_at AND r.ms = e.ms AND r.event = e.id";

// Every quota is greater than 0, so the next start treats it as raised, and resets the horizon.
const RESET_HORIZON: &str = "UPDATE topic_totals SET horizon_ceiling = 0 WHERE topic = ?1";

/// Ends a transfer whose events are in `to`. Returns how the set of `from` changed.
pub(super) fn finish(
    conn: &Connection,
    (from, to): (TopicId, TopicId),
    events: &[VerifiedEvent],
    is_move: bool,
) -> rusqlite::Result<Vec<Change>> {
    let ids = ids_column(&Vec::from_iter(events.iter().map(VerifiedEvent::id)));
    for statement in [COPY_OWN, COPY_RECEIPTS] {
        sql::execute(conn, statement, params![from.0, to.0, ids])?;
    }
    if !is_move {
        return Ok(Vec::new());
    }
    let moved = Vec::from_iter(events.iter().cloned().map(VerifiedEvent::into_signed));
    let changes = withdrawal::remove(conn, from, &moved)?;
    sql::execute(conn, RESET_HORIZON, [from.0])?;
    Ok(changes)
}
