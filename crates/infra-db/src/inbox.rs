//! The queries for the inbox: replies to the reader's posts, quotes of them, and reactions.
//!
//! The queries start from the reader's posts and look up what refers to them, so the writer need
//! not record anything for the inbox. Must never show a post that the topic's own pages would hide.

use std::{cmp::Reverse, collections::BTreeSet};

use kukuri_domain::{
    AuthorId, EventId, EventOrder, TopicId, UnixMs,
    event::{Meaning, Reply},
};
use kukuri_ports::{InboxItem, InboxReason, StoredPost};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{Mark, event_id, event_order, ids_column, mark_of, number, to_column},
    posts::{load_across_topics, names_of},
    sql,
};

/// A time in seconds that is later than any event, and still fits SQLite's integers as
/// milliseconds.
const END_SECS: i64 = 1 << 50;

/// Selects the replies in threads in which the reader has written, newest first. The last column
/// says whether a reply belongs in the inbox: the reader began its thread, or it names the reader.
pub(crate) const ANSWERS: &str = "
    WITH threads AS MATERIALIZED (
        SELECT DISTINCT COALESCE(
            (SELECT a.root FROM answers a WHERE a.topic = ?1 AND a.id = w.id), w.id) AS root
        FROM (
            SELECT o.id FROM author_posts o
            WHERE o.topic = ?1 AND o.author = ?2 AND (o.created_at, o.ms, o.id) < (?3, ?4, ?5)
            ORDER BY o.created_at DESC, o.ms DESC, o.id DESC
            LIMIT 3000) w)
    SELECT n.created_at, n.ms, n.id,
        e.author <> ?2 AND e.author NOT IN (SELECT author FROM muted)
        AND (t.until IS NULL OR t.until > ?6)
        AND (instr(e.tags, lower(hex(?2))) > 0
            OR EXISTS (SELECT 1 FROM events r WHERE r.id = n.root AND r.author = ?2))
        AND NOT EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = ?1 AND d.target = n.id AND d.author = e.author)
    FROM (
        SELECT a.created_at, a.ms, a.id, a.root FROM threads
        CROSS JOIN answers a ON a.topic = ?1 AND a.root = threads.root
        WHERE (a.created_at, a.ms, a.id) < (?3, ?4, ?5)
        ORDER BY a.created_at DESC, a.ms DESC, a.id DESC
        LIMIT ?7) n
    CROSS JOIN events e ON e.id = n.id
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = n.created_at AND t.ms = n.ms AND t.id = n.id
    ORDER BY n.created_at DESC, n.ms DESC, n.id DESC";

/// Selects the reader's posts in the order of their latest reaction, with that reaction's author
/// and content. SQLite takes these columns from the row with the maximum
/// (https://www.sqlite.org/lang_select.html#bareagg).
pub(crate) const REACTIONS: &str = "
    SELECT r.target, MAX(r.created_at * 1000 + r.ms) AS at, r.author, COUNT(DISTINCT r.author) - 1,
        r.content
    FROM (
        SELECT o.id FROM author_posts o
        WHERE o.topic = ?1 AND o.author = ?2 AND (o.created_at, o.ms, o.id) < (?3, ?4, ?5)
        ORDER BY o.created_at DESC, o.ms DESC, o.id DESC
        LIMIT 3000) w
    CROSS JOIN reactions r ON r.topic = ?1 AND r.target = w.id
    WHERE r.author <> ?2 AND r.author NOT IN (SELECT author FROM muted)
        AND NOT EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = ?1 AND d.target = r.id AND d.author = r.author)
        AND NOT EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = ?1 AND d.target = r.target AND d.author = ?2)
        AND NOT EXISTS (SELECT 1 FROM topic_events t
            WHERE t.topic = ?1 AND t.created_at = r.created_at AND t.ms = r.ms
                AND t.id = r.id AND t.until <= ?6)
    GROUP BY r.target
    HAVING at < ?3 * 1000 + ?4
    ORDER BY at DESC
    LIMIT ?7";

/// Quotes of what the reader wrote, newest first.
pub(crate) const QUOTES: &str = "
    SELECT q.created_at, q.ms, q.id
    FROM quotes q
    CROSS JOIN events o ON o.id = q.target AND o.author = ?2
    CROSS JOIN events e ON e.id = q.id
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = q.created_at AND t.ms = q.ms AND t.id = q.id
    WHERE q.topic = ?1 AND q.quoted = ?2 AND (q.created_at, q.ms, q.id) < (?3, ?4, ?5)
        AND e.author <> ?2 AND e.author NOT IN (SELECT author FROM muted)
        AND (t.until IS NULL OR t.until > ?6)
        AND NOT EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = ?1 AND d.target = q.id AND d.author = e.author)
    ORDER BY q.created_at DESC, q.ms DESC, q.id DESC
    LIMIT ?7";

/// Selects the events among the given ids that the reader wrote.
pub(crate) const OWN: &str = "
    SELECT e.id FROM json_each(?1) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    WHERE e.author = ?2";

/// An answer, or the reactions to a post.
struct Found {
    topic: TopicId,
    post: EventId,
    at: UnixMs,
    /// Who reacted last, how many others did, and that last reaction; `None` for an answer.
    reacted: Option<(AuthorId, u32, String)>,
}

impl Found {
    /// An answer or a quote.
    fn post(topic: TopicId, order: EventOrder) -> Self {
        Self {
            topic,
            post: order.id,
            at: order.at(),
            reacted: None,
        }
    }
}

/// A page of the inbox.
#[derive(Clone, Copy)]
pub(crate) struct Wanted {
    pub(crate) reader: AuthorId,
    pub(crate) limit: u32,
    pub(crate) before: Option<UnixMs>,
    pub(crate) now: i64,
}

impl Wanted {
    /// Returns the position before which the page begins.
    fn end(&self) -> Mark {
        match self.before {
            Some(before) => (
                to_column(before.secs()),
                before.subsec_ms().into(),
                Vec::new(),
            ),
            None => (END_SECS, 0, Vec::new()),
        }
    }

    /// Runs one of the inbox's statements for the items before `end`, newest first. The statements
    /// consider at most 3,000 of the reader's posts, since the reader may have written for years.
    fn page<T>(
        &self,
        conn: &Connection,
        (sql, topic): (&str, TopicId),
        end: &Mark,
        limit: u32,
        read: impl FnMut(&Row<'_>) -> rusqlite::Result<T>,
    ) -> rusqlite::Result<Vec<T>> {
        let (at, ms, id) = end;
        let values = params![topic.0, self.reader.0, at, ms, id, self.now, limit];
        sql::rows(conn, sql, values, read)
    }

    /// Reads replies, newest first, until it has found enough that belong in the inbox.
    fn answers(&self, conn: &Connection, topic: TopicId) -> rusqlite::Result<Vec<Found>> {
        let mut end = self.end();
        let mut limit = self.limit.saturating_mul(2);
        let mut found = Vec::new();
        loop {
            let read = |row: &Row<'_>| Ok((event_order(row)?, row.get::<_, bool>(3)?));
            let answers = self.page(conn, (ANSWERS, topic), &end, limit, read)?;
            let is_last = answers.len() < limit as usize;
            if let Some((last, _)) = answers.last() {
                end = mark_of(*last);
            }
            let wanted = answers.into_iter().filter(|(_, is_wanted)| *is_wanted);
            found.extend(wanted.map(|(order, _)| Found::post(topic, order)));
            if is_last || found.len() >= self.limit as usize {
                return Ok(found);
            }
            limit = limit.saturating_mul(2);
        }
    }

    fn quotes(&self, conn: &Connection, topic: TopicId) -> rusqlite::Result<Vec<Found>> {
        self.page(conn, (QUOTES, topic), &self.end(), self.limit, |row| {
            Ok(Found::post(topic, event_order(row)?))
        })
    }

    fn reactions(&self, conn: &Connection, topic: TopicId) -> rusqlite::Result<Vec<Found>> {
        self.page(conn, (REACTIONS, topic), &self.end(), self.limit, |row| {
            Ok(Found {
                topic,
                post: event_id(row)?,
                at: UnixMs(number(row, 1)?),
                reacted: Some((AuthorId(row.get(2)?), row.get(3)?, row.get(4)?)),
            })
        })
    }
}

/// See `Timeline::inbox`.
pub(crate) fn inbox(
    conn: &Connection,
    topics: &BTreeSet<TopicId>,
    wanted: Wanted,
) -> rusqlite::Result<Vec<InboxItem>> {
    let Wanted {
        reader, limit, now, ..
    } = wanted;
    let mut found = Vec::new();
    if limit == 0 {
        return Ok(Vec::new());
    }
    for topic in topics {
        found.extend(wanted.answers(conn, *topic)?);
        found.extend(wanted.reactions(conn, *topic)?);
        found.extend(wanted.quotes(conn, *topic)?);
    }
    found.sort_by_key(|found| Reverse((found.at, found.post)));
    // A quote may be an answer, too.
    found.dedup_by_key(|found| (found.topic, found.post));
    found.truncate(limit as usize);
    let wanted = found.iter().map(|found| (found.topic, found.post));
    let mut posts = load_across_topics(conn, wanted, reader, now)?;
    let own = own_parents(conn, posts.values(), reader)?;
    let mut items = Vec::new();
    for Found {
        topic,
        post,
        at,
        reacted,
    } in found
    {
        // The post has expired in the meantime. No post is needed twice, because replies are other
        // people's posts, while reactions refer to the reader's.
        let Some(post) = posts.remove(&(topic, post)) else {
            continue;
        };
        let (reason, by, others) = match reacted {
            Some((by, others, _)) => (InboxReason::Reaction, by, others),
            None if parent(&post).is_some_and(|parent| own.contains(&parent)) => {
                (InboxReason::Answer, post.event.author(), 0)
            }
            None if parent(&post).is_none() => (InboxReason::Quote, post.event.author(), 0),
            None => (InboxReason::Thread, post.event.author(), 0),
        };
        items.push(InboxItem {
            topic,
            reason,
            at,
            by,
            name: None,
            others,
            reaction: reacted.map(|(_, _, content)| content),
            post,
        });
    }
    let names = names_of(conn, items.iter().map(|item| item.by).collect())?;
    for item in &mut items {
        item.name = names.get(&item.by).cloned();
    }
    Ok(items)
}

fn parent(post: &StoredPost) -> Option<EventId> {
    match post.event.meaning() {
        Meaning::Post {
            reply: Some(Reply { parent, .. }),
        } => Some(parent),
        _ => None,
    }
}

/// Returns the reader's own posts among those to which `posts` reply.
fn own_parents<'a>(
    conn: &Connection,
    posts: impl Iterator<Item = &'a StoredPost>,
    reader: AuthorId,
) -> rusqlite::Result<BTreeSet<EventId>> {
    let parents: BTreeSet<EventId> = posts.filter_map(parent).collect();
    let own = sql::rows(conn, OWN, params![ids_column(&parents), reader.0], event_id)?;
    Ok(own.into_iter().collect())
}
