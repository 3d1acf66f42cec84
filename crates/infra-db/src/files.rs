//! The index of files: queries for uses and photos here, records and forgotten files in submodules.
//!
//! Must never return the use of a post that has expired, nor that of a value that has left its key's history: its row
//! stays as long as the event does.

pub(crate) mod forgotten;
pub(crate) mod records;
pub(crate) mod values;

use kukuri_domain::{
    Attachment, AuthorId, EventId, EventOrder, FileId, SignedEvent, TopicId, file::FileHash,
};
use kukuri_ports::{FileKey, FileUse, FileUseQuery, UsedBy, circles::merge_uses};
use rusqlite::{Connection, Params, Row, params};

use crate::{
    circles,
    convert::{
        EVENT, EVENT_COLUMNS, blobs_column, event_order, number, position_of, signed_event,
        to_column,
    },
    sql::{self, damaged},
};
use values::Values;

/// Whether `e`, a row of `events`, has an `imeta` tag. Tags are stored as JSON without blanks.
macro_rules! has_file_tag {
    () => {
        r#"instr(e.tags, '["imeta",') > 0"#
    };
}

pub(crate) use has_file_tag;

/// Selects the file uses that meet a condition and have not expired at `?1`. For entries,
/// [`Values`] decides instead when a use ends.
macro_rules! uses {
    ($condition:literal) => {
        concat!(
            "SELECT created_at, ms, id, hash, size, topic, seq, author, used_by,
                used_by = 'post' AND expires_at IS NOT NULL
            FROM file_uses
            WHERE (expires_at IS NULL OR expires_at > ?1 OR used_by = 'entry') AND ",
            $condition
        )
    };
}

const AFTER: &str = uses!("seq > ?2 ORDER BY seq");

const OF_FILE: &str =
    uses!("topic = ?2 AND hash = ?3 AND size = ?4 ORDER BY created_at, ms, id, seq");

pub(crate) const IN_TOPIC: &str = uses!("topic = ?2");

const BY_AUTHOR: &str = uses!("author = ?2");

const OF_POSTS: &str = uses!(
    "used_by = 'post' AND topic = ?2 AND (created_at, ms, id) < (?3, ?4, ?5)
    ORDER BY created_at DESC, ms DESC, id DESC, seq"
);

const DELETION: &str = "
    SELECT 1 FROM json_each(?1) wanted
    CROSS JOIN deletions d ON d.topic = unhex(wanted.value) AND d.target = ?2 AND d.author = ?3";

const PHOTOS: &str = "
    SELECT e.*, photo.topic FROM photos photo CROSS JOIN events e ON e.id = photo.id
    WHERE photo.id = (
        SELECT p.id FROM photos p
        WHERE p.topic = photo.topic AND p.author = photo.author AND p.is_topics = photo.is_topics
            AND (p.expires_at IS NULL OR p.expires_at > ?1)
        ORDER BY p.created_at DESC, p.ms DESC, p.id DESC LIMIT 1)";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[
    AFTER, OF_FILE, IN_TOPIC, BY_AUTHOR, OF_POSTS, DELETION, PHOTOS,
];

/// See `FileIndex::file_uses`.
pub(crate) fn uses(
    conn: &Connection,
    query: FileUseQuery,
    now: i64,
) -> rusqlite::Result<Vec<FileUse>> {
    let mut uses = match query {
        FileUseQuery::After { sequence, limit } => {
            judged(conn, AFTER, params![now, to_column(sequence)], limit, now)
        }
        FileUseQuery::Of(key) => of_file(&mut Values::new(conn, now), conn, key, now),
        FileUseQuery::In(topic) => in_topic(conn, topic, now),
        FileUseQuery::By(author) => judged(conn, BY_AUTHOR, params![now, author.0], u32::MAX, now),
        FileUseQuery::Posts {
            topic,
            before,
            limit,
        } => of_posts(conn, topic, before, limit, now),
    }?;
    let topics = uses.iter().map(|named| named.key.topic).collect();
    merge_uses(&mut uses, &circles::plains_of(conn, topics)?);
    Ok(uses)
}

/// The uses in a topic and in its circle topic. A chosen circle topic has none of its own.
fn in_topic(conn: &Connection, topic: TopicId, now: i64) -> rusqlite::Result<Vec<FileUse>> {
    let mut uses = Vec::new();
    if circles::plain_of(conn, topic)?.is_none() {
        for topic in [topic].into_iter().chain(circles::circle_of(conn, topic)?) {
            uses.extend(judged(
                conn,
                IN_TOPIC,
                params![now, topic.0],
                u32::MAX,
                now,
            )?);
        }
    }
    uses.sort_by_key(|named| named.sequence);
    Ok(uses)
}

/// The uses of a file in its topic and in that topic's circle topic, oldest event first.
fn of_file(
    values: &mut Values<'_>,
    conn: &Connection,
    FileKey { topic, file }: FileKey,
    now: i64,
) -> rusqlite::Result<Vec<FileUse>> {
    let mut uses = Vec::new();
    for topic in [topic].into_iter().chain(circles::circle_of(conn, topic)?) {
        let parameters = params![now, topic.0, file.hash().0, to_column(file.size())];
        for named in sql::rows(conn, OF_FILE, parameters, file_use)? {
            uses.extend(values.judge(named)?);
        }
    }
    uses.sort_by_key(|named| named.event);
    Ok(uses)
}

/// Returns whether an undeleted post names the file in any present or former circle topic of its
/// topic. The deletion of a post may be stored in another of these topics than the post.
fn is_in_a_circle(
    conn: &Connection,
    FileKey { topic, file }: FileKey,
    now: i64,
) -> rusqlite::Result<bool> {
    let circles = circles::all_of(conn, topic)?;
    let all = blobs_column(circles.iter().chain([&topic]).map(|id| id.0.as_slice()));
    for circle in &circles {
        let parameters = params![now, circle.0, file.hash().0, to_column(file.size())];
        for named in sql::rows(conn, OF_FILE, parameters, file_use)? {
            let post = params![all, named.event.id.0, named.author.0];
            if sql::first(conn, DELETION, post, |_| Ok(()))?.is_none() {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Returns the first `limit` uses that a query finds, skipping values that have left their key's
/// history.
fn judged(
    conn: &Connection,
    query: &str,
    parameters: impl Params,
    limit: u32,
    now: i64,
) -> rusqlite::Result<Vec<FileUse>> {
    let mut values = Values::new(conn, now);
    let mut statement = conn.prepare_cached(query)?;
    let rows = statement.query_map(parameters, file_use)?;
    rows.filter_map(|row| row.and_then(|named| values.judge(named)).transpose())
        .take(limit as usize)
        .collect()
}

fn of_posts(
    conn: &Connection,
    topic: TopicId,
    before: Option<EventOrder>,
    limit: u32,
    now: i64,
) -> rusqlite::Result<Vec<FileUse>> {
    let (created_at, ms, id) = before.map_or((i64::MAX, u16::MAX, [0; 32]), position_of);
    let mut statement = conn.prepare_cached(OF_POSTS)?;
    let mut uses = Vec::<FileUse>::new();
    let mut posts = 0;
    for next in statement.query_map(params![now, topic.0, created_at, ms, id], file_use)? {
        let next = next?;
        if uses.last().is_none_or(|last| last.event != next.event) {
            if posts == limit {
                break;
            }
            posts += 1;
        }
        uses.push(next);
    }
    Ok(uses)
}

/// See `FileIndex::photo_events`.
pub(crate) fn photos(conn: &Connection, now: i64) -> rusqlite::Result<Vec<(TopicId, SignedEvent)>> {
    let read = |row: &Row<'_>| Ok((TopicId(row.get(EVENT_COLUMNS)?), signed_event(row)?));
    sql::rows(conn, PHOTOS, [now], read)
}

/// Returns the files that an event names. The event is read only if [`has_file_tag`] matched it.
pub(crate) fn of_event(
    conn: &Connection,
    id: EventId,
    has_file_tag: bool,
) -> rusqlite::Result<Vec<Attachment>> {
    if !has_file_tag {
        return Ok(Vec::new());
    }
    let event = sql::first(conn, EVENT, [id.0], signed_event)?;
    Ok(event.map(|event| event.files()).unwrap_or_default())
}

pub(crate) fn used_by_column(used_by: UsedBy) -> &'static str {
    match used_by {
        UsedBy::Post => "post",
        UsedBy::Entry => "entry",
        UsedBy::Photo => "photo",
    }
}

fn file_use(row: &Row<'_>) -> rusqlite::Result<FileUse> {
    let used_by: String = row.get(8)?;
    let mut kinds = [UsedBy::Post, UsedBy::Entry, UsedBy::Photo].into_iter();
    let by = kinds.find(|kind| used_by_column(*kind) == used_by);
    Ok(FileUse {
        event: event_order(row)?,
        key: file_key(row, 3)?,
        sequence: number(row, 6)?,
        author: AuthorId(row.get(7)?),
        by: by.ok_or_else(|| damaged(format!("'{used_by}' is no use of a file")))?,
        is_overwritten: false,
        is_last_overwritten: false,
        is_disappearing: row.get(9)?,
    })
}

/// The columns `hash` and `size`, from `column` on.
fn file_id(row: &Row<'_>, column: usize) -> rusqlite::Result<FileId> {
    let size = number(row, column + 1)?;
    FileId::new(FileHash(row.get(column)?), size)
        .ok_or_else(|| damaged(format!("a file of {size} bytes")))
}

/// The columns `hash`, `size` and `topic`, from `column` on.
pub(crate) fn file_key(row: &Row<'_>, column: usize) -> rusqlite::Result<FileKey> {
    Ok(FileKey {
        file: file_id(row, column)?,
        topic: TopicId(row.get(column + 2)?),
    })
}
