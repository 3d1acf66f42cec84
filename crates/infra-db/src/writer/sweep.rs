//! Removes the events behind a topic's horizon, and chooses which are spared.
//!
//! Must never remove the latest event of a slot, an own post that has not been sent yet, a
//! bookmarked post, a post with a kept file, or a post with a file that the user wrote in a private
//! topic.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, SignedEvent, TopicId, UnixMs};
use kukuri_ports::{AuthorBehind, spared_authors};
use rusqlite::{Connection, Row, params};

use super::{membership::optional_time, removal, retention::BATCH};
use crate::{
    bookmarks::is_kept,
    circles,
    convert::{BEFORE_ALL, EVENT, Mark, event_order, mark_of, number, signed_event, to_column},
    sql,
};

/// The most events that one transaction examines. Most of them may be spared.
const PAGE: u32 = 2_048;

const REPLACED: &str = "
    SELECT e.* FROM topic_events t INDEXED BY topic_events_replaced
    CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.replaced_at < ?2
    LIMIT ?3";

const IS_PRIVATE: &str = "SELECT 1 FROM private_topics WHERE topic = ?1";

// Goes through all authors of a topic who have something behind its horizon.
const AUTHORS: &str = "
    SELECT s.author, s.bytes, f.at FROM spared s
    LEFT JOIN first_seen f ON f.topic = s.topic AND f.author = s.author
    WHERE s.topic = ?1 AND s.author NOT IN (SELECT author FROM muted)";

/// Selects the events behind the horizon, each with its author and with whether it stays even if
/// its author is not spared. An edit stays with its post. `?6` is the user in a private topic, and
/// null in a public one. `?8` is the topic under which the files are recorded.
const BEHIND: &str = concat!(
    "
    SELECT t.created_at, t.ms, t.id, e.author, t.keyed OR o.sent_to IS 0 OR ",
    is_kept!(),
    " OR EXISTS (SELECT 1 FROM file_uses u INDEXED BY file_uses_by_id
            WHERE u.topic = t.topic AND u.author = e.author AND u.used_by = 'post' AND u.expires_at IS NOT 0
                AND u.id = COALESCE(
                    (SELECT c.target FROM edits c INDEXED BY edits_by_id
                        WHERE c.topic = t.topic AND c.id = t.id), t.id)
                AND (u.author = ?6 OR EXISTS (SELECT 1 FROM file_records r
                    WHERE r.hash = u.hash AND r.size = u.size AND r.topic = ?8 AND r.is_kept)))
    FROM topic_events t
    CROSS JOIN events e ON e.id = t.id
    LEFT JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    WHERE t.topic = ?1 AND (t.created_at, t.ms, t.id) > (?2, ?3, ?4)
        AND (t.created_at, t.ms) < (?5 / 1000, ?5 % 1000)
    ORDER BY t.created_at, t.ms, t.id
    LIMIT ?7"
);

const SET_SWEPT: &str = "UPDATE topic_totals SET swept_until = ?2 WHERE topic = ?1";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[REPLACED, BEHIND];

/// Removes the next profiles and entries that were replaced before the horizon. Returns whether there
/// were any.
pub(super) fn remove_replaced(
    conn: &Connection,
    topic: TopicId,
    horizon: UnixMs,
) -> rusqlite::Result<bool> {
    let values = params![topic.0, to_column(horizon.0), BATCH];
    let events = sql::rows(conn, REPLACED, values, signed_event)?;
    if !events.is_empty() {
        removal::remove(conn, topic, &events)?;
    }
    Ok(!events.is_empty())
}

/// One pass over the events behind a horizon that stand in no slot.
pub(super) struct Sweep {
    topic: TopicId,
    horizon: UnixMs,
    /// The user, if the topic is private.
    user: Option<AuthorId>,
    spared: BTreeSet<AuthorId>,
    after: Mark,
}

impl Sweep {
    /// Chooses the authors who are spared. All events behind the horizon must have been counted.
    pub(super) fn begin(
        conn: &Connection,
        (topic, horizon): (TopicId, UnixMs),
        user: AuthorId,
        ceiling: u64,
    ) -> rusqlite::Result<Self> {
        let is_private = sql::first(conn, IS_PRIVATE, [topic.0], |_| Ok(()))?.is_some();
        let read = |row: &Row<'_>| {
            Ok(AuthorBehind {
                author: AuthorId(row.get(0)?),
                bytes: number(row, 1)?,
                first_seen: optional_time(row, 2)?,
            })
        };
        let spared = if is_private {
            BTreeSet::new()
        } else {
            spared_authors(sql::rows(conn, AUTHORS, [topic.0], read)?, user, ceiling)
        };
        Ok(Self {
            topic,
            horizon,
            user: is_private.then_some(user),
            spared,
            after: BEFORE_ALL,
        })
    }

    /// Removes the next events, with all rows that derive from them. Returns whether the pass has
    /// ended.
    pub(super) fn advance(&mut self, conn: &Connection) -> rusqlite::Result<bool> {
        let (created_at, ms, id) = self.after.clone();
        let horizon = to_column(self.horizon.0);
        let user = self.user.map(|user| user.0);
        let files = circles::plain_of(conn, self.topic)?.unwrap_or(self.topic);
        let values = params![
            self.topic.0,
            created_at,
            ms,
            id,
            horizon,
            user,
            PAGE,
            files.0
        ];
        let mut statement = conn.prepare_cached(BEHIND)?;
        let mut rows = statement.query(values)?;
        let mut seen = 0;
        let mut events = Vec::<SignedEvent>::new();
        while events.len() < BATCH as usize
            && let Some(row) = rows.next()?
        {
            let order = event_order(row)?;
            let stays = row.get::<_, bool>(4)?;
            (seen, self.after) = (seen + 1, mark_of(order));
            if !stays && !self.spared.contains(&AuthorId(row.get(3)?)) {
                events.extend(sql::first(conn, EVENT, [order.id.0], signed_event)?);
            }
        }
        drop(rows);
        removal::remove(conn, self.topic, &events)?;
        let has_ended = seen < PAGE && events.len() < BATCH as usize;
        if has_ended {
            sql::execute(conn, SET_SWEPT, params![self.topic.0, horizon])?;
        }
        Ok(has_ended)
    }
}
