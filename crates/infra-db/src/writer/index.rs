//! Adds posts to the search index, a batch at a time.
//!
//! Each batch moves from the queue into the index in one transaction, so a search finds every post
//! in one of the two. Must never hold up a commit: the writer indexes when it is idle, and a batch
//! is small.

use std::{
    collections::{BTreeMap, HashSet},
    ops::Range,
    panic::resume_unwind,
    thread::{self, JoinHandle},
};

use kukuri_domain::{EventId, SignedEvent, TopicId, event::indexed_text, search::TermSet};
use rusqlite::{Connection, Row, ToSql, params, params_from_iter};

use super::reading::{Waiting, waiting};
use crate::{sql, terms};

/// The number of posts in one batch, for which a local post may have to wait. They fit into one
/// statement; before each further statement, FTS5 would flush its buffer and later have to merge
/// it.
pub(super) const BATCH: usize = 1_024;

/// The row counts for which an insert statement is prepared, largest first. A statement for every
/// count would overflow the statement cache.
const ROWS: [usize; 5] = [BATCH, 256, 32, 4, 1];

/// A post as the index takes it.
struct Document<'a> {
    post: &'a Waiting,
    terms: &'a str,
}

/// Posts with their terms. One text holds all terms, and the posts return to the thread that read them:
/// the allocator takes a lock to free the memory of another thread.
struct Split {
    posts: Vec<Waiting>,
    terms: String,
    /// Where the terms of each post are.
    ranges: Vec<Range<usize>>,
}

impl Split {
    fn of(posts: Vec<Waiting>) -> Self {
        let mut terms = String::new();
        let mut ranges = Vec::with_capacity(posts.len());
        for of_topic in posts.chunk_by(|a, b| a.topic == b.topic) {
            let topic_term = terms::topic_term(&of_topic[0].topic);
            for post in of_topic {
                let start = terms.len();
                let text = indexed_text(&post.content, &post.files);
                let set = post.indexed_at.map_or(TermSet::All, |_| TermSet::LooseOnly);
                terms::push_document(&mut terms, &topic_term, post.kind, &text, set);
                ranges.push(start..terms.len());
            }
        }
        Self {
            posts,
            terms,
            ranges,
        }
    }

    /// Returns each post with its preferred position in the index.
    fn documents(&self) -> Vec<(i64, Document<'_>)> {
        let terms = self.ranges.iter().map(|range| &self.terms[range.clone()]);
        let posts = self.posts.iter().zip(terms);
        let assigned =
            posts.map(|(post, terms)| (terms::position(&post.order), Document { post, terms }));
        assigned.collect()
    }
}

/// A batch whose texts are being split.
pub(super) struct Splitting {
    /// The queue position of its last post.
    last: i64,
    posts: usize,
    split: JoinHandle<Split>,
}

/// Moves one batch into the index, and returns its number of posts. If the next batch is full, it
/// is left in `ahead`, so that its texts are split while this one is written.
pub(super) fn advance(conn: &Connection, ahead: &mut Option<Splitting>) -> rusqlite::Result<usize> {
    let batch = match ahead.take() {
        Some(batch) => Some(batch),
        None => split(conn, 0)?,
    };
    let Some(batch) = batch else {
        // Any rows left in the queue refer to events that have been removed or erased.
        sql::execute(conn, "DELETE FROM unindexed", [])?;
        return Ok(0);
    };
    if batch.posts == BATCH {
        *ahead = split(conn, batch.last)?.filter(|b| b.posts == BATCH);
    }
    let split = batch.split.join();
    let split = split.unwrap_or_else(|panic| resume_unwind(panic));
    insert(conn, &free_positions(conn, split.documents())?)?;
    let done = "DELETE FROM unindexed WHERE seq <= ?1";
    sql::execute(conn, done, [batch.last])?;
    Ok(batch.posts)
}

/// Starts a thread that splits the texts of the next posts in the queue after `after`.
fn split(conn: &Connection, after: i64) -> rusqlite::Result<Option<Splitting>> {
    let batch = waiting(conn, after, BATCH)?;
    Ok(batch.last().map(|post| post.seq).map(|last| Splitting {
        last,
        posts: batch.len(),
        split: thread::spawn(|| Split::of(batch)),
    }))
}

const TAKEN: &str = "
    SELECT i.place FROM json_each(?1) wanted CROSS JOIN indexed i ON i.place = wanted.value";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[TAKEN, POSITIONS, FORGET_POSITIONS, UNQUEUE];

/// Gives each document a unique position: its preferred one, or else the next free one. Returns
/// them sorted, because FTS5 flushes its buffer whenever a position is lower than the previous one.
fn free_positions<'a>(
    conn: &Connection,
    mut documents: Vec<(i64, Document<'a>)>,
) -> rusqlite::Result<BTreeMap<i64, Document<'a>>> {
    let mut assigned: BTreeMap<i64, Document<'a>> = BTreeMap::new();
    while !documents.is_empty() {
        let wanted: Vec<String> = documents
            .iter()
            .map(|(position, _)| position.to_string())
            .collect();
        let wanted = format!("[{}]", wanted.join(","));
        let taken = sql::rows(conn, TAKEN, [wanted], |row| row.get(0))?;
        let taken: HashSet<i64> = taken.into_iter().collect();
        let mut displaced = Vec::new();
        for (position, document) in documents {
            if let Some(own) = document.post.indexed_at {
                // A contentless FTS5 table accepts more terms for an existing row.
                assigned.insert(own, document);
            } else if taken.contains(&position) || assigned.contains_key(&position) {
                // Wrap around after the last position.
                displaced.push((position.checked_add(1).unwrap_or(0), document));
            } else {
                assigned.insert(position, document);
            }
        }
        documents = displaced;
    }
    Ok(assigned)
}

fn insert(conn: &Connection, documents: &BTreeMap<i64, Document<'_>>) -> rusqlite::Result<()> {
    let mut insert_position = conn.prepare_cached(INSERT_POSITION)?;
    for (position, Document { post, .. }) in documents {
        if post.indexed_at.is_none() {
            insert_position.execute(params![position, post.topic.0, post.order.id.0])?;
        }
    }
    let documents: Vec<(&i64, &Document<'_>)> = documents.iter().collect();
    for chunk in chunks(&documents) {
        let values = chunk
            .iter()
            .flat_map(|(position, d)| [*position as &dyn ToSql, &d.terms]);
        sql::execute(conn, &insert_terms(chunk.len()), params_from_iter(values))?;
    }
    Ok(())
}

const INSERT_POSITION: &str = "INSERT OR FAIL INTO indexed (place, topic, id) VALUES (?1, ?2, ?3)";

/// Builds the statement that inserts `rows` documents.
fn insert_terms(rows: usize) -> String {
    let rows = vec!["(?, ?)"; rows].join(", ");
    format!("INSERT OR FAIL INTO terms (rowid, words) VALUES {rows}")
}

/// Cuts a list into pieces of the lengths in [`ROWS`].
fn chunks<T>(mut list: &[T]) -> impl Iterator<Item = &[T]> {
    std::iter::from_fn(move || {
        let rows = ROWS.into_iter().find(|rows| *rows <= list.len())?;
        let (chunk, rest) = list.split_at(rows);
        list = rest;
        Some(chunk)
    })
}

const POSITIONS: &str = "
    SELECT i.place, i.id FROM json_each(?2) wanted
    CROSS JOIN indexed i ON i.place BETWEEN wanted.value ->> 0 AND (wanted.value ->> 0) + 16
    WHERE i.topic = ?1 AND i.id = unhex(wanted.value ->> 1)";

const UNINDEX: &str = "
    INSERT INTO terms (terms, rowid, words)
    SELECT 'delete', wanted.value ->> 0, wanted.value ->> 1 FROM json_each(?1) wanted";

const FORGET_POSITIONS: &str =
    "DELETE FROM indexed WHERE place IN (SELECT wanted.value FROM json_each(?1) wanted)";

const UNQUEUE: &str = "
    DELETE FROM unindexed WHERE place IN (SELECT wanted.value FROM json_each(?1) wanted)
    RETURNING place";

/// Removes events from the index. FTS5 must be given the same terms with which each was added.
pub(super) fn remove(
    conn: &Connection,
    topic: TopicId,
    events: &[&SignedEvent],
) -> rusqlite::Result<()> {
    let wanted = events.iter().map(|event| {
        let position = terms::position(&event.order());
        let id = event.id();
        format!("[{position},\"{id}\"]")
    });
    let wanted = format!("[{}]", wanted.collect::<Vec<_>>().join(","));
    let read = |row: &Row<'_>| -> rusqlite::Result<(i64, EventId)> {
        Ok((row.get(0)?, EventId(row.get(1)?)))
    };
    // Sort by position, because FTS5 flushes its buffer whenever a position is lower than the last.
    let mut found = BTreeMap::new();
    for (position, id) in sql::rows(conn, POSITIONS, params![topic.0, wanted], read)? {
        if let Some(event) = events.iter().find(|event| event.id() == id) {
            found.insert(position, *event);
        }
    }
    let positions = serde_json::Value::from_iter(found.keys().copied()).to_string();
    let incomplete = sql::rows(conn, UNQUEUE, [&positions], |row| row.get::<_, i64>(0))?;
    let documents = found.iter().map(|(position, event)| {
        let text = indexed_text(event.content(), &event.files());
        let set = if incomplete.contains(position) {
            TermSet::Written
        } else {
            TermSet::All
        };
        let document = terms::document_to_delete(&topic, event.kind(), &text, set);
        serde_json::json!([position, document])
    });
    let documents: serde_json::Value = documents.collect();
    sql::execute(conn, UNINDEX, [documents.to_string()])?;
    sql::execute(conn, FORGET_POSITIONS, [positions])?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chunks_cover_the_list_in_order() {
        for n in [0, 1, 3, 4, 37, 256, 1_000, 1_024, 3_000] {
            let list: Vec<usize> = (0..n).collect();
            let chunks: Vec<&[usize]> = chunks(&list).collect();
            assert_eq!(chunks.concat(), list);
            assert!(chunks.iter().all(|chunk| ROWS.contains(&chunk.len())));
        }
    }

    #[test]
    fn a_statement_has_a_parameter_for_each_column_of_each_row() {
        let text = "INSERT OR FAIL INTO terms (rowid, words) VALUES (?, ?), (?, ?)";
        assert_eq!(insert_terms(2), text);
    }
}
