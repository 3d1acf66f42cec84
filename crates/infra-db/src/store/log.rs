//! The port `EventLog`: the queries for events, and the writes that go to the writer.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventId, EventOrder, PeerId, SignedEvent, TopicId, UnixMs, VerifiedEvent,
    event::STATEMENT_KIND,
    limits::{EVENT_FUTURE_MS_MAX, POST_FILES_MAX, POST_POINTERS_MAX},
    mailbox::{Pointer, SMALL_COPY_KIND},
    wire::SetSummary,
};
use kukuri_ports::{
    COMPLETE_SHOWN_MAX, Commit, DATED_AHEAD_COUNTED_MAX, EventLog, Limits, Origin, OwnEvents,
    PostState, RECEIVED_SEARCHED_MAX, Receipt, ReconcileError, StoreError, StoredEvent,
    sync_set::{Step, SyncSet},
};
use rusqlite::{Connection, Row, params};
use tokio::sync::watch;

use crate::{
    circles,
    convert::{
        blobs_column, event_id, event_order, from_column, ids_column, number, position_of,
        signed_event, stored_event, to_column,
    },
    database::Database,
    limits::sizes,
    sql,
    writer::{Write, Written},
};

// The joins are written as CROSS JOIN where the order matters: SQLite then keeps it. Without
// statistics it might walk a whole topic to find two ids.

/// Whether the event in `e`, `t` and `o` is live at a time. See `EventLog::get_live`.
macro_rules! is_live {
    ($now:literal) => {
        concat!(
            "(t.until IS NULL OR (t.until > ",
            $now,
            " AND NOT ",
            crate::erasing::is_erased!(),
            " AND NOT (o.id IS NOT NULL AND NOT t.keyed AND e.kind <> ",
            crate::kinds::kinds!(deletion),
            " AND EXISTS (
                SELECT 1 FROM taken_back b
                WHERE b.topic = t.topic AND b.target = t.id AND b.author = e.author
                    AND b.at >= t.created_at * 1000 + t.ms))))"
        )
    };
}

pub(super) const NEWEST: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by
    FROM topic_events t
    CROSS JOIN events e ON e.id = t.id
    LEFT JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    WHERE t.topic = ?1 AND ",
    is_live!("?3"),
    "
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC
    LIMIT ?2"
);

pub(super) const NEWEST_BEFORE: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by
    FROM topic_events t
    CROSS JOIN events e ON e.id = t.id
    LEFT JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    WHERE t.topic = ?1 AND (t.created_at, t.ms, t.id) < (?4, ?5, ?6) AND ",
    is_live!("?3"),
    "
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC
    LIMIT ?2"
);

/// The events of a topic with the ids in a list.
macro_rules! by_ids {
    () => {
        "
    SELECT e.*, o.sent_to, o.held_by
    FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    LEFT JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id"
    };
}

pub(super) const GET: &str = by_ids!();

pub(super) const GET_LIVE: &str = concat!(by_ids!(), " WHERE ", is_live!("?3"));

pub(super) const HELD: &str = "
    SELECT e.id
    FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id";

pub(super) const COUNT: &str = "SELECT events FROM topic_totals WHERE topic = ?1";

const STORED_TOPICS: &str = "SELECT topic FROM topic_totals WHERE events > 0";

pub(super) const UNSENT: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by
    FROM own_events o
    CROSS JOIN events e ON e.id = o.id
    CROSS JOIN topic_events t
        ON t.topic = o.topic AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE o.topic = ?1 AND o.sent_to = 0 AND ",
    is_live!("?3"),
    "
    ORDER BY o.created_at, o.ms, o.id
    LIMIT ?2"
);

/// `?2` is a time in seconds.
pub(super) const OLDEST_UNCONFIRMED: &str = concat!(
    "
    SELECT o.created_at, o.ms, o.id
    FROM own_events o
    CROSS JOIN events e ON e.id = o.id
    CROSS JOIN topic_events t
        ON t.topic = o.topic AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE o.topic = ?1 AND o.created_at >= ?2 AND o.held_by = 0 AND (e.kind IN ",
    crate::kinds::kinds!(posts),
    " OR e.kind = ",
    crate::kinds::kinds!(entry),
    ") AND ",
    is_live!("?3"),
    "
    ORDER BY o.created_at, o.ms, o.id
    LIMIT 1"
);

/// A keyed event has an `until` only after a newer one has replaced it. `?2` and `?3` are times in
/// seconds, so that SQLite can use the index.
pub(super) const OWN_EVENTS: &str = concat!(
    "
    SELECT e.*
    FROM topic_events t
    LEFT JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.created_at BETWEEN ?2 AND ?3
        AND NOT (t.keyed AND t.until IS NOT NULL)
        AND (o.id IS NOT NULL OR t.id IN (SELECT unhex(wanted.value) FROM json_each(?4) wanted))
        AND (e.kind = ?5) = ?6 AND ",
    is_live!("?7"),
    "
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC"
);

const UNCONFIRMED_OWN: &str = concat!(
    "
    SELECT e.*
    FROM own_events o
    CROSS JOIN topic_events t
        ON t.topic = o.topic AND t.created_at = o.created_at AND t.ms = o.ms AND t.id = o.id
    CROSS JOIN events e ON e.id = o.id
    WHERE o.topic = ?1 AND NOT (t.keyed AND t.until IS NOT NULL) AND e.kind <> ?3
        AND NOT EXISTS (SELECT 1 FROM receipts r
            WHERE r.topic = o.topic AND r.created_at = o.created_at AND r.ms = o.ms AND r.event = o.id
                AND +r.peer IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted))
        AND ",
    is_live!("?4")
);

pub(super) const SMALL_COPIES: &str = "
    SELECT e.*
    FROM topic_events t CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.created_at = ?2 AND t.ms = ?3 AND e.author = ?4 AND e.kind = ?5
    ORDER BY t.id
    LIMIT ?6";

pub(super) const POINTERS: &str = concat!(
    "
    SELECT e.*
    FROM topic_events t
    LEFT JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.created_at = ?2 AND t.ms = ?3 AND e.author = ?4 AND e.kind = ?5
        AND e.content = '' AND ",
    is_live!("?7"),
    "
    ORDER BY t.id
    LIMIT ?6"
);

/// Selects the newest events of a topic. The second column is true if another device wrote the
/// event and its kind is not `?3`.
pub(super) const RECEIVED: &str = "
    SELECT t.id, o.id IS NULL AND (SELECT e.kind FROM events e WHERE e.id = t.id) <> ?3
    FROM topic_events t
    LEFT JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    WHERE t.topic = ?1
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC
    LIMIT ?2";

/// The own events in `e` that are dated ahead of the second `?2` and the millisecond `?3`, at most `?4`.
macro_rules! dated_ahead {
    () => {
        concat!(
            "
    FROM own_events o CROSS JOIN events e ON e.id = o.id
    WHERE o.topic = ?1 AND o.held_by = 0 AND (o.created_at, o.ms) > (?2, ?3)
        AND e.kind IN ",
            crate::kinds::kinds!(message_parts_and_deletions),
            "
    ORDER BY o.created_at, o.ms, o.id
    LIMIT ?4"
        )
    };
}

pub(super) const DATED_AHEAD: &str = concat!("SELECT e.*", dated_ahead!());

const COUNT_DATED_AHEAD: &str = concat!("SELECT COUNT(*) FROM (SELECT 1", dated_ahead!(), ")");

/// See `TopicSummary::dated_ahead`.
pub(super) fn count_dated_ahead(
    conn: &Connection,
    topic: TopicId,
    now: UnixMs,
) -> rusqlite::Result<u64> {
    let values = dated_ahead_values(topic, now, DATED_AHEAD_COUNTED_MAX);
    let count = sql::first(conn, COUNT_DATED_AHEAD, values, |row| number(row, 0))?;
    Ok(count.unwrap_or(0))
}

fn dated_ahead_values(topic: TopicId, now: UnixMs, limit: u32) -> ([u8; 32], i64, u16, u32) {
    let latest = UnixMs(now.0.saturating_add(EVENT_FUTURE_MS_MAX));
    (topic.0, to_column(latest.secs()), latest.subsec_ms(), limit)
}

pub(super) const OWN: &str = "
    SELECT o.created_at, o.ms, o.id FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN own_events o
        ON o.topic = ?1 AND o.created_at = e.created_at AND o.ms = e.ms AND o.id = e.id";

pub(super) const RECEIPTS: &str = "
    SELECT peer, at FROM receipts WHERE topic = ?1 AND created_at = ?2 AND ms = ?3 AND event = ?4
    ORDER BY peer LIMIT ?5";

fn receipt(row: &Row<'_>) -> rusqlite::Result<Receipt> {
    let at: Option<i64> = row.get(1)?;
    Ok(Receipt {
        peer: PeerId(row.get(0)?),
        at: at.map(from_column).transpose()?.map(UnixMs),
    })
}

#[async_trait]
impl EventLog for Database {
    fn set_user(&self, user: AuthorId) {
        self.tell_user(user);
    }

    async fn commit(
        &self,
        topic: TopicId,
        events: Vec<VerifiedEvent>,
        origin: Origin,
    ) -> Result<Vec<Commit>, StoreError> {
        let received_at = self.clock.now().unix;
        let ids: Vec<EventId> = events.iter().map(VerifiedEvent::id).collect();
        match self
            .write(Write::Commit {
                topic,
                events,
                origin,
                received_at,
            })
            .await?
        {
            Written::Commits(commits) => {
                // The writer omits the events that a full topic refused. Report them as not new.
                let mut commits = commits.into_iter().peekable();
                let outcome = |id: EventId| {
                    let commit = commits.next_if(|commit| commit.id == id);
                    commit.unwrap_or(Commit { id, is_new: false })
                };
                Ok(ids.into_iter().map(outcome).collect())
            }
            _ => unreachable!("a commit is answered by commits"),
        }
    }

    async fn newest(
        &self,
        topic: TopicId,
        limit: u32,
        before: Option<EventOrder>,
    ) -> Result<Vec<StoredEvent>, StoreError> {
        let now = self.now();
        self.read(move |conn| match before.map(position_of) {
            None => sql::rows(conn, NEWEST, params![topic.0, limit, now], stored_event),
            Some((created_at, ms, id)) => {
                let values = params![topic.0, limit, now, created_at, ms, id];
                sql::rows(conn, NEWEST_BEFORE, values, stored_event)
            }
        })
        .await
    }

    async fn get(&self, topic: TopicId, ids: Vec<EventId>) -> Result<Vec<StoredEvent>, StoreError> {
        let ids: BTreeSet<EventId> = ids.into_iter().collect();
        self.read(move |conn| {
            let values = params![topic.0, ids_column(&ids)];
            sql::rows(conn, GET, values, stored_event)
        })
        .await
    }

    async fn get_live(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<Vec<StoredEvent>, StoreError> {
        let ids: BTreeSet<EventId> = ids.into_iter().collect();
        let now = self.now();
        self.read(move |conn| {
            let values = params![topic.0, ids_column(&ids), now];
            sql::rows(conn, GET_LIVE, values, stored_event)
        })
        .await
    }

    async fn missing(
        &self,
        topic: TopicId,
        mut ids: Vec<EventId>,
    ) -> Result<Vec<EventId>, StoreError> {
        self.read(move |conn| {
            let held = sql::rows(conn, HELD, params![topic.0, ids_column(&ids)], event_id)?;
            let held: BTreeSet<EventId> = held.into_iter().collect();
            ids.retain(|id| !held.contains(id));
            Ok(ids)
        })
        .await
    }

    async fn count(&self, topic: TopicId) -> Result<u64, StoreError> {
        let count =
            move |conn: &Connection| sql::first(conn, COUNT, [topic.0], |row| number(row, 0));
        Ok(self.read(count).await?.unwrap_or(0))
    }

    async fn stored_topics(&self) -> Result<Vec<TopicId>, StoreError> {
        self.read(|conn| sql::rows(conn, STORED_TOPICS, [], |row| row.get(0).map(TopicId)))
            .await
    }

    async fn labels(&self, topic: TopicId) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(move |conn| circles::labels(conn, topic)).await
    }

    async fn events_by(
        &self,
        topic: TopicId,
        authors: BTreeSet<AuthorId>,
        after: Option<EventOrder>,
        limit: u32,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(move |conn| circles::events_by(conn, topic, &authors, after, limit))
            .await
    }

    async fn transfer(
        &self,
        from: TopicId,
        to: TopicId,
        events: Vec<VerifiedEvent>,
        is_move: bool,
    ) -> Result<(), StoreError> {
        let transfer = Write::Transfer {
            from,
            to,
            events,
            is_move,
            received_at: self.clock.now().unix,
        };
        self.write(transfer).await.map(drop)
    }

    async fn record_sent(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        neighbours: u32,
    ) -> Result<(), StoreError> {
        // A broadcast that reached nobody must not overwrite the record of an earlier one.
        if neighbours == 0 || ids.is_empty() {
            return Ok(());
        }
        self.write(Write::Sent {
            topic,
            ids,
            neighbours,
        })
        .await
        .map(drop)
    }

    async fn record_held(
        &self,
        topic: TopicId,
        peer: PeerId,
        ids: Vec<EventId>,
    ) -> Result<Vec<(EventId, PostState)>, StoreError> {
        let at = self.now();
        match self
            .write(Write::Held {
                topic,
                peer,
                ids,
                at,
            })
            .await?
        {
            Written::Grown(grown) => Ok(grown),
            _ => unreachable!("holders are answered by what grew"),
        }
    }

    async fn record_synced(
        &self,
        topic: TopicId,
        peer: PeerId,
        written: Range<UnixMs>,
        cut: UnixMs,
    ) -> Result<Vec<(EventId, PostState)>, StoreError> {
        let complete = Write::Complete {
            topic,
            peer,
            written,
            cut,
            at: self.now(),
        };
        match self.write(complete).await? {
            Written::Grown(mut grown) => {
                grown.truncate(COMPLETE_SHOWN_MAX);
                Ok(grown)
            }
            _ => unreachable!("holders are answered by what grew"),
        }
    }

    async fn receipts(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        limit: u32,
    ) -> Result<BTreeMap<EventId, Vec<Receipt>>, StoreError> {
        self.read(move |conn| {
            let own = sql::rows(conn, OWN, params![topic.0, ids_column(&ids)], event_order)?;
            let of_event = |order: EventOrder| {
                let (created_at, ms, id) = position_of(order);
                let values = params![topic.0, created_at, ms, id, limit];
                Ok((order.id, sql::rows(conn, RECEIPTS, values, receipt)?))
            };
            own.into_iter().map(of_event).collect()
        })
        .await
    }

    async fn unsent(&self, topic: TopicId, limit: u32) -> Result<Vec<StoredEvent>, StoreError> {
        let now = self.now();
        self.read(move |conn| sql::rows(conn, UNSENT, params![topic.0, limit, now], stored_event))
            .await
    }

    async fn oldest_unconfirmed(
        &self,
        topic: TopicId,
        since: UnixMs,
    ) -> Result<Option<UnixMs>, StoreError> {
        let now = self.now();
        self.read(move |conn| {
            let values = params![topic.0, to_column(since.secs()), now];
            let oldest = sql::first(conn, OLDEST_UNCONFIRMED, values, event_order)?;
            Ok(oldest.map(|order| order.at()))
        })
        .await
    }

    async fn own_events(
        &self,
        topic: TopicId,
        query: OwnEvents,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        let now = self.now();
        self.read(move |conn| {
            let values = params![
                topic.0,
                to_column(query.written.start.secs()),
                to_column(query.written.end.secs()),
                ids_column(&query.also),
                SMALL_COPY_KIND,
                query.are_small_copies,
                now,
            ];
            let mut statement = conn.prepare_cached(OWN_EVENTS)?;
            let events = statement.query_map(values, signed_event)?;
            let is_outside = |event: &SignedEvent| !query.written.contains(&event.order().at());
            query.fill(events.filter(|event| !event.as_ref().is_ok_and(is_outside)))
        })
        .await
    }

    async fn count_unconfirmed(
        &self,
        topic: TopicId,
        peers: BTreeSet<PeerId>,
        is_meant: for<'event> fn(&'event SignedEvent) -> bool,
    ) -> Result<u64, StoreError> {
        let now = self.now();
        self.read(move |conn| {
            let peers = blobs_column(peers.iter().map(|peer| &peer.0[..]));
            let values = params![topic.0, peers, SMALL_COPY_KIND, now];
            let mut statement = conn.prepare_cached(UNCONFIRMED_OWN)?;
            let events = statement.query_map(values, signed_event)?;
            let count = |event: SignedEvent| u64::from(!event.is_statement() && is_meant(&event));
            events.map(|event| event.map(count)).sum()
        })
        .await
    }

    async fn small_copies(
        &self,
        topic: TopicId,
        post: &SignedEvent,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        let (created_at, ms, _) = position_of(post.order());
        let author = post.author();
        let limit = to_column(POST_FILES_MAX as u64);
        self.read(move |conn| {
            let values = params![topic.0, created_at, ms, author.0, SMALL_COPY_KIND, limit];
            sql::rows(conn, SMALL_COPIES, values, signed_event)
        })
        .await
    }

    async fn pointers(
        &self,
        topic: TopicId,
        posts: Vec<(EventOrder, AuthorId)>,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        let now = self.now();
        let limit = to_column(POST_POINTERS_MAX as u64);
        self.read(move |conn| {
            let mut pointers = Vec::new();
            for (post, author) in &posts {
                let at = Pointer::time_for(*post);
                let secs = to_column(at.secs());
                let ms = at.subsec_ms();
                let values = params![topic.0, secs, ms, author.0, SMALL_COPY_KIND, limit, now];
                pointers.extend(sql::rows(conn, POINTERS, values, signed_event)?);
            }
            Ok(pointers)
        })
        .await
    }

    async fn newest_received(
        &self,
        topic: TopicId,
        limit: u32,
    ) -> Result<Vec<EventId>, StoreError> {
        self.read(move |conn| {
            let values = params![topic.0, RECEIVED_SEARCHED_MAX, STATEMENT_KIND];
            let id_if_received = |row: &Row<'_>| {
                let is_received: bool = row.get(1)?;
                is_received.then(|| event_id(row)).transpose()
            };
            let mut statement = conn.prepare_cached(RECEIVED)?;
            let ids = statement.query_map(values, id_if_received)?;
            let ids = ids.filter_map(Result::transpose);
            ids.take(limit as usize).collect()
        })
        .await
    }

    async fn dated_ahead(
        &self,
        topic: TopicId,
        now: UnixMs,
        limit: u32,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        let values = dated_ahead_values(topic, now, limit);
        self.read(move |conn| sql::rows(conn, DATED_AHEAD, values, signed_event))
            .await
    }

    async fn withdraw(&self, topic: TopicId, events: Vec<SignedEvent>) -> Result<(), StoreError> {
        self.write(Write::WithdrawEvents { topic, events })
            .await
            .map(drop)
    }

    async fn horizon(&self, topic: TopicId) -> Result<watch::Receiver<UnixMs>, StoreError> {
        self.check_open()?;
        Ok(self.sets.watch_horizon(topic))
    }

    async fn set_limits(
        &self,
        topic: TopicId,
        limits: Limits,
    ) -> Result<watch::Receiver<bool>, StoreError> {
        let sizes = self.read(move |conn| sizes(conn, topic)).await?;
        Ok(self.limits.set(topic, limits, self.topic_bytes_max, &sizes))
    }

    async fn sync_summary(
        &self,
        topic: TopicId,
        cut: UnixMs,
        since: UnixMs,
    ) -> Result<SetSummary, StoreError> {
        let look = move |set: &SyncSet| set.summary(cut, since);
        match self.sets.look_at_once(topic, look) {
            Some(summary) => Ok(summary),
            None => self.with_set(topic, look).await,
        }
    }

    async fn reconcile(
        &self,
        topic: TopicId,
        since: UnixMs,
        answer: Option<Vec<u8>>,
    ) -> Result<Step, ReconcileError> {
        let step = move |set: &SyncSet| set.step(since, answer.as_deref());
        Ok(self.with_set(topic, step).await??)
    }

    async fn reconcile_answer(
        &self,
        topic: TopicId,
        since: UnixMs,
        message: Vec<u8>,
    ) -> Result<Vec<u8>, ReconcileError> {
        let answer = move |set: &SyncSet| set.respond(since, &message);
        Ok(self.with_set(topic, answer).await??)
    }
}
