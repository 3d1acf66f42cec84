//! The port `EntryStore`: the queries over keys and their writes.
//!
//! [`crate::writer::entries`] records which write wins. Must never scan more of a topic than the
//! requested keys.

use std::collections::BTreeSet;

use async_trait::async_trait;
use kukuri_domain::{AuthorId, EntryKey, Hlc, SignedEvent, TopicId, UnixMs};
use kukuri_ports::{EntryPage, EntryStore, StoreError, StoredEntry, StoredEvent};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{blobs_column, number, signed_event, stored_event, to_column},
    database::Database,
    posts::names_of,
    sql,
    writer::{Write, Written},
};

/// An upper bound for all keys, since the byte 0xff does not occur in UTF-8.
const END: &[u8] = &[0xff];

/// SQLite seeks by only one lower bound, so the prefix and the last key of the page before must make one.
pub(super) const PAGE: &str = "
    SELECT e.*, o.sent_to, o.held_by
    FROM entries n INDEXED BY entries_with_value
    CROSS JOIN events e ON e.id = n.id
    LEFT JOIN own_events o
        ON o.topic = n.topic AND o.created_at = e.created_at AND o.ms = e.ms AND o.id = e.id
    WHERE n.topic = ?1 AND n.is_deleted = 0 AND n.key >= max(?2, ?4) AND n.key < ?3 AND n.key != ?4
        AND (n.expires_at IS NULL OR n.expires_at > ?5)
    ORDER BY n.key
    LIMIT ?6";

pub(super) const WINNERS: &str = "
    SELECT e.*, o.sent_to, o.held_by
    FROM entries n
    CROSS JOIN events e ON e.id = n.id
    LEFT JOIN own_events o
        ON o.topic = n.topic AND o.created_at = e.created_at AND o.ms = e.ms AND o.id = e.id
    WHERE n.topic = ?1 AND n.key >= max(?2, ?4) AND n.key < ?3 AND n.key != ?4
    ORDER BY n.key
    LIMIT ?5";

pub(super) const OF_KEYS: &str = "
    SELECT e.*, o.sent_to, o.held_by
    FROM json_each(?2) wanted
    CROSS JOIN entries n ON n.topic = ?1 AND n.key = unhex(wanted.value)
    CROSS JOIN events e ON e.id = n.id
    LEFT JOIN own_events o
        ON o.topic = n.topic AND o.created_at = e.created_at AND o.ms = e.ms AND o.id = e.id";

const KEYS: &str = "SELECT key FROM entries WHERE topic = ?1 ORDER BY key";

pub(super) const WRITES: &str = "
    SELECT e.*, o.sent_to, o.held_by
    FROM entry_writes w
    CROSS JOIN events e ON e.id = w.id
    LEFT JOIN own_events o
        ON o.topic = w.topic AND o.created_at = e.created_at AND o.ms = e.ms AND o.id = e.id
    WHERE w.topic = ?1 AND w.key = ?2
    ORDER BY w.ms DESC, w.counter DESC, w.author DESC, w.id DESC
    LIMIT ?3";

const WITH_KEY: &str = "
    SELECT t.topic FROM topic_totals t
    WHERE EXISTS (SELECT 1 FROM entry_writes w WHERE w.topic = t.topic AND w.key = ?1)";

/// Rows of `events` are numbered as they are stored, and `VACUUM` keeps their order.
const LAST_ARRIVED: &str = "
    SELECT e.*, o.sent_to, o.held_by
    FROM (
        SELECT s.rowid AS arrival, row_number() OVER (PARTITION BY w.author ORDER BY s.rowid DESC) AS age
        FROM entry_writes w CROSS JOIN events s ON s.id = w.id
        WHERE w.topic = ?1 AND w.key = ?2
    ) a
    CROSS JOIN events e ON e.rowid = a.arrival
    LEFT JOIN own_events o
        ON o.topic = ?1 AND o.created_at = e.created_at AND o.ms = e.ms AND o.id = e.id
    WHERE a.age <= ?3
    ORDER BY a.arrival";

pub(super) const OWN_WRITES: &str = "
    SELECT e.*
    FROM entry_writes w
    CROSS JOIN events e ON e.id = w.id
    CROSS JOIN own_events o
        ON o.topic = w.topic AND o.created_at = e.created_at AND o.ms = e.ms AND o.id = e.id
    WHERE w.topic = ?1 AND w.key = ?2
    ORDER BY w.ms DESC, w.counter DESC, w.author DESC, w.id DESC";

/// Scans all keys of a topic. It runs only in a topic from which this device has removed somebody.
const WON_BY: &str = "
    SELECT n.key, e.received_at FROM entries n CROSS JOIN events e ON e.id = n.id
    WHERE n.topic = ?1 AND e.author = ?2 AND e.received_at >= ?3
    ORDER BY n.key";

pub(super) const EXPIRED: &str = "
    SELECT e.* FROM entries n CROSS JOIN events e ON e.id = n.id
    WHERE n.topic = ?1 AND n.expires_at <= ?3 AND NOT n.is_deleted AND e.author = ?2
    ORDER BY n.key
    LIMIT ?4";

pub(super) const CLOCK: &str = "
    SELECT entry_ms, entry_counter FROM topic_totals WHERE topic = ?1";

#[async_trait]
impl EntryStore for Database {
    async fn entries(
        &self,
        topic: TopicId,
        page: EntryPage,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        let now = self.now();
        self.read(move |conn| read_page(conn, topic, &page, now))
            .await
    }

    async fn winning_writes(
        &self,
        topic: TopicId,
        page: EntryPage,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read(move |conn| {
            let after = page.after.as_ref().map_or("", EntryKey::as_str);
            let values = params![
                topic.0,
                page.prefix.as_bytes(),
                beyond(&page.prefix),
                after.as_bytes(),
                page.limit,
            ];
            named(conn, sql::rows(conn, WINNERS, values, stored_event)?)
        })
        .await
    }

    async fn entries_of(
        &self,
        topic: TopicId,
        keys: Vec<EntryKey>,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read(move |conn| of_keys(conn, topic, &keys)).await
    }

    async fn entry_keys(&self, topic: TopicId) -> Result<Vec<EntryKey>, StoreError> {
        let read =
            move |conn: &Connection| sql::rows(conn, KEYS, params![topic.0], |row| row.get(0));
        let keys: Vec<Vec<u8>> = self.read(read).await?;
        Ok(keys.into_iter().filter_map(parse_key).collect())
    }

    async fn entry_writes(
        &self,
        topic: TopicId,
        key: EntryKey,
        limit: u32,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read(move |conn| writes(conn, topic, &key, limit))
            .await
    }

    async fn topics_with_key(&self, key: EntryKey) -> Result<BTreeSet<TopicId>, StoreError> {
        let found = self.read(move |conn| {
            let read = |row: &Row<'_>| row.get(0).map(TopicId);
            sql::rows(conn, WITH_KEY, [key.as_str().as_bytes()], read)
        });
        Ok(BTreeSet::from_iter(found.await?))
    }

    async fn last_arrived_writes(
        &self,
        topic: TopicId,
        key: EntryKey,
        limit: u32,
    ) -> Result<Vec<StoredEntry>, StoreError> {
        self.read(move |conn| {
            let values = params![topic.0, key.as_str().as_bytes(), limit];
            named(conn, sql::rows(conn, LAST_ARRIVED, values, stored_event)?)
        })
        .await
    }

    async fn own_writes(
        &self,
        topic: TopicId,
        keys: Vec<EntryKey>,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(move |conn| {
            let writes = BTreeSet::from_iter(keys).into_iter();
            let writes = writes.filter_map(|key| own_write(conn, topic, &key).transpose());
            writes.collect()
        })
        .await
    }

    async fn keys_won_by(
        &self,
        topic: TopicId,
        author: AuthorId,
        since: UnixMs,
    ) -> Result<Vec<(EntryKey, UnixMs)>, StoreError> {
        let read = move |conn: &Connection| {
            let values = params![topic.0, author.0, to_column(since.0)];
            sql::rows(conn, WON_BY, values, |row| {
                Ok((row.get(0)?, number(row, 1)?))
            })
        };
        let rows: Vec<(Vec<u8>, u64)> = self.read(read).await?;
        let parse = |(key, at)| Some((parse_key(key)?, UnixMs(at)));
        Ok(rows.into_iter().filter_map(parse).collect())
    }

    async fn expired_entries(
        &self,
        topic: TopicId,
        author: AuthorId,
        at: UnixMs,
        limit: u32,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(move |conn| {
            let values = params![topic.0, author.0, to_column(at.0), limit];
            sql::rows(conn, EXPIRED, values, signed_event)
        })
        .await
    }

    async fn entry_clock(&self, topic: TopicId) -> Result<Hlc, StoreError> {
        match self.entry_clocks.get(&topic) {
            Some(clock) => Ok(clock),
            None => self.read(move |conn| read_clock(conn, topic)).await,
        }
    }

    async fn withdraw_entries(
        &self,
        topic: TopicId,
        after: UnixMs,
    ) -> Result<Vec<(SignedEvent, bool)>, StoreError> {
        match self.write(Write::Withdraw { topic, after }).await? {
            Written::Withdrawn(events) => Ok(events),
            _ => unreachable!("a withdrawal is answered by what went"),
        }
    }
}

/// Returns `None` only for damage, because only valid keys are stored.
fn parse_key(bytes: Vec<u8>) -> Option<EntryKey> {
    EntryKey::new(String::from_utf8(bytes).ok()?).ok()
}

fn read_page(
    conn: &Connection,
    topic: TopicId,
    page: &EntryPage,
    now: i64,
) -> rusqlite::Result<Vec<StoredEntry>> {
    let after = page.after.as_ref().map_or("", EntryKey::as_str);
    let values = params![
        topic.0,
        page.prefix.as_bytes(),
        beyond(&page.prefix),
        after.as_bytes(),
        now,
        page.limit,
    ];
    named(conn, sql::rows(conn, PAGE, values, stored_event)?)
}

fn of_keys(
    conn: &Connection,
    topic: TopicId,
    keys: &[EntryKey],
) -> rusqlite::Result<Vec<StoredEntry>> {
    let keys: BTreeSet<&str> = keys.iter().map(EntryKey::as_str).collect();
    let keys = blobs_column(keys.into_iter().map(str::as_bytes));
    let values = params![topic.0, keys];
    named(conn, sql::rows(conn, OF_KEYS, values, stored_event)?)
}

fn writes(
    conn: &Connection,
    topic: TopicId,
    key: &EntryKey,
    limit: u32,
) -> rusqlite::Result<Vec<StoredEntry>> {
    let values = params![topic.0, key.as_str().as_bytes(), limit];
    named(conn, sql::rows(conn, WRITES, values, stored_event)?)
}

fn own_write(
    conn: &Connection,
    topic: TopicId,
    key: &EntryKey,
) -> rusqlite::Result<Option<SignedEvent>> {
    let mut statement = conn.prepare_cached(OWN_WRITES)?;
    for write in statement.query_map(params![topic.0, key.as_str().as_bytes()], signed_event)? {
        let write = write?;
        if write.entry().is_some_and(|entry| !entry.is_automatic()) {
            return Ok(Some(write));
        }
    }
    Ok(None)
}

fn read_clock(conn: &Connection, topic: TopicId) -> rusqlite::Result<Hlc> {
    let read = |row: &Row<'_>| {
        Ok(Hlc {
            ms: number(row, 0)?,
            counter: row.get(1)?,
        })
    };
    Ok(sql::first(conn, CLOCK, [topic.0], read)?.unwrap_or_default())
}

/// Adds the authors' profile names to these entries.
fn named(conn: &Connection, stored: Vec<StoredEvent>) -> rusqlite::Result<Vec<StoredEntry>> {
    let authors = stored.iter().map(|stored| stored.event.author());
    let names = names_of(conn, authors.collect())?;
    let named = stored.into_iter().map(|stored| StoredEntry {
        name: names.get(&stored.event.author()).cloned(),
        event: stored.event,
        received_at: stored.received_at,
        state: stored.state,
    });
    Ok(named.collect())
}

/// Returns the exclusive upper bound of the keys that begin with `prefix`.
fn beyond(prefix: &str) -> Vec<u8> {
    let mut bytes = prefix.as_bytes().to_vec();
    match bytes.last_mut() {
        // This cannot overflow, because 0xff does not occur in UTF-8.
        Some(last) => *last += 1,
        None => bytes.extend(END),
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_holds_what_begins_with_the_prefix_and_nothing_else() {
        for (prefix, within, without) in [
            ("", "a", None),
            ("config/", "config/", Some("config")),
            ("config/", "config/\u{10ffff}", Some("config0")),
            ("\u{10ffff}", "\u{10ffff}\u{10ffff}", Some("\u{10fffe}")),
        ] {
            let range = prefix.as_bytes().to_vec()..beyond(prefix);
            assert!(range.contains(&within.as_bytes().to_vec()), "{within:?}");
            let is_out = |text: &str| !range.contains(&text.as_bytes().to_vec());
            assert!(without.is_none_or(is_out), "{without:?}");
        }
    }
}
