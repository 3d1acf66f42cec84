//! Searches posts, both in the index and in the queue of posts that are not indexed yet.
//!
//! Must never trust the index alone: it yields candidates, whose texts are then checked. The queue
//! is read before the index, so a post that moves from one to the other meanwhile is seen twice
//! rather than missed.

use std::{cmp::Reverse, collections::BTreeMap, ops::Range, sync::Arc};

use kukuri_domain::{
    Attachment, AuthorId, EventId, EventOrder, TopicId,
    event::{EDIT_KIND, find_in_post},
    search::SearchQuery,
};
use kukuri_ports::{SearchHit, StoreError};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{event_order, ids_column},
    database::Database,
    edits::{latest_edit, stands},
    files::{self, has_file_tag},
    posts::load_across_topics,
    sql, terms,
};

/// The most posts that one statement reads from the queue or the index.
const PAGE: u32 = 1_000;

/// Tests whether the author has edited the post `e`. The search then uses the edit's text instead.
macro_rules! is_edited {
    ($topic:literal, $now:literal) => {
        concat!(
            "EXISTS (SELECT 1 FROM edits c
            WHERE c.topic = ",
            $topic,
            " AND c.target = e.id AND c.author = e.author AND ",
            stands!($now),
            ")"
        )
    };
}

pub(crate) const TAIL: &str = concat!(
    "
    SELECT e.created_at, e.ms, e.id, u.topic, e.content, u.seq, e.kind, ",
    has_file_tag!(),
    "
    FROM unindexed u
    CROSS JOIN events e ON e.id = u.id
    CROSS JOIN topic_events p
        ON p.topic = u.topic AND p.created_at = e.created_at AND p.ms = e.ms AND p.id = e.id
    WHERE u.seq > ?1 AND e.author NOT IN (SELECT author FROM muted)
        AND NOT EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = u.topic AND d.target = e.id AND d.author = e.author)
        AND (p.until IS NULL OR p.until > ?3)
        AND NOT ",
    is_edited!("u.topic", "?3"),
    "
    ORDER BY u.seq
    LIMIT ?2"
);

pub(crate) const INDEXED: &str = concat!(
    "
    SELECT e.created_at, e.ms, e.id, i.topic, e.content, i.place, e.kind, ",
    has_file_tag!(),
    "
    FROM terms t
    CROSS JOIN indexed i ON i.place = t.rowid
    CROSS JOIN events e ON e.id = i.id
    CROSS JOIN topic_events p
        ON p.topic = i.topic AND p.created_at = e.created_at AND p.ms = e.ms AND p.id = e.id
    WHERE t.terms MATCH ?1 AND t.rowid <= ?2
        AND e.author NOT IN (SELECT author FROM muted)
        AND NOT EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = i.topic AND d.target = e.id AND d.author = e.author)
        AND (p.until IS NULL OR p.until > ?4)
        AND NOT ",
    is_edited!("i.topic", "?4"),
    "
    ORDER BY t.rowid DESC
    LIMIT ?3"
);

/// Selects the posts to which the given edits refer, with their current texts.
pub(crate) const EDITED: &str = concat!(
    "
    SELECT e.created_at, e.ms, e.id, c.topic, x.content, 0, e.kind, ",
    has_file_tag!(),
    "
    FROM json_each(?2) wanted
    CROSS JOIN edits c INDEXED BY edits_by_id ON c.topic = ?1 AND c.id = unhex(wanted.value)
    CROSS JOIN events e ON e.id = c.target AND e.author = c.author
    CROSS JOIN topic_events p
        ON p.topic = c.topic AND p.created_at = e.created_at AND p.ms = e.ms AND p.id = e.id
    CROSS JOIN events x ON x.id = ",
    latest_edit!("?1", "e", "?3"),
    "
    WHERE p.is_post AND e.author NOT IN (SELECT author FROM muted)
        AND NOT EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = c.topic AND d.target = e.id AND d.author = e.author)
        AND (p.until IS NULL OR p.until > ?3)"
);

/// The edited posts with files in a topic, with the texts that they have now. The uses of deleted posts have ended.
pub(crate) const EDITED_WITH_FILES: &str = concat!(
    "
    SELECT e.created_at, e.ms, e.id, f.topic, x.content, f.seq, e.kind, 1
    FROM file_uses f INDEXED BY file_uses_edited
    CROSS JOIN events e ON e.id = f.id
    CROSS JOIN events x ON x.id = ",
    latest_edit!("?1", "e", "?3"),
    "
    WHERE f.topic = ?1 AND f.has_edits = 1 AND f.number = 0 AND f.seq > ?2 AND f.used_by = 'post'
        AND e.author NOT IN (SELECT author FROM muted)
        AND (f.expires_at IS NULL OR f.expires_at > ?3)
    ORDER BY f.seq
    LIMIT ?4"
);

pub(crate) const WAITING: &str = "
    SELECT COALESCE((SELECT MAX(seq) FROM unindexed) - (SELECT MIN(seq) FROM unindexed) + 1, 0)";

/// The sort key of a search result, newest first.
type Rank = (Reverse<EventOrder>, TopicId);

/// The byte ranges at which the query's words occur in a text.
type Matches = Vec<Range<usize>>;

/// The best results so far, up to a limit.
struct Best {
    found: BTreeMap<Rank, Matches>,
    limit: usize,
}

impl Best {
    fn add(&mut self, found: Vec<(Rank, Matches)>) {
        for (rank, matches) in found {
            self.found.insert(rank, matches);
            if self.found.len() > self.limit {
                self.found.pop_last();
            }
        }
    }
}

/// The parameters of a search.
struct Wanted {
    topics: Vec<TopicId>,
    query: SearchQuery,
    before: Option<EventOrder>,
    now: i64,
}

/// A text that may match.
struct Text {
    order: EventOrder,
    topic: TopicId,
    content: String,
    files: Vec<Attachment>,
    /// Its position in the queue or the index.
    at: i64,
    kind: u16,
}

/// The result of searching one page of texts.
struct Looked {
    found: Vec<(Rank, Matches)>,
    /// The position of the page's last text, or `None` if this was the last page.
    last: Option<i64>,
}

impl Wanted {
    /// Looks through the next texts of the queue.
    fn look_at_waiting(&self, conn: &Connection, after: i64) -> rusqlite::Result<Looked> {
        let texts = sql::rows(conn, TAIL, params![after, PAGE, self.now], |row| {
            text(conn, row)
        })?;
        self.look_at(conn, texts, PAGE)
    }

    /// Searches the texts that the index returns for the FTS5 query `question`, from the position
    /// `from` backwards.
    fn look_at_indexed(
        &self,
        conn: &Connection,
        question: &str,
        from: i64,
        page: u32,
    ) -> rusqlite::Result<Looked> {
        let values = params![question, from, page, self.now];
        let texts = sql::rows(conn, INDEXED, values, |row| text(conn, row))?;
        self.look_at(conn, texts, page)
    }

    /// Looks through the next edited posts with files of a topic.
    fn look_at_edited_with_files(
        &self,
        conn: &Connection,
        topic: TopicId,
        after: i64,
    ) -> rusqlite::Result<Looked> {
        let values = params![topic.0, after, self.now, PAGE];
        let texts = sql::rows(conn, EDITED_WITH_FILES, values, |row| text(conn, row))?;
        self.look_at(conn, texts, PAGE)
    }

    /// Finds the matches in a page of texts. A post matches by its own text. For an edit, the
    /// edited post matches if its current text does.
    fn look_at(&self, conn: &Connection, texts: Vec<Text>, page: u32) -> rusqlite::Result<Looked> {
        let is_full = texts.len() >= page as usize;
        let last = texts.last().map(|text| text.at).filter(|_| is_full);
        let (edits, posts): (Vec<Text>, Vec<Text>) =
            texts.into_iter().partition(|text| text.kind == EDIT_KIND);
        let mut found: Vec<_> = posts.iter().filter_map(|post| self.ranked(post)).collect();
        let mut ids: BTreeMap<TopicId, Vec<EventId>> = BTreeMap::new();
        for edit in edits.iter().filter(|edit| self.is_wanted_edit(edit)) {
            ids.entry(edit.topic).or_default().push(edit.order.id);
        }
        for (topic, ids) in ids {
            let values = params![topic.0, ids_column(&ids), self.now];
            let edited = sql::rows(conn, EDITED, values, |row| text(conn, row))?;
            found.extend(edited.iter().filter_map(|post| self.ranked(post)));
        }
        Ok(Looked { found, last })
    }

    /// Returns whether an edit is in one of the searched topics and matches the query.
    fn is_wanted_edit(&self, edit: &Text) -> bool {
        self.topics.contains(&edit.topic) && self.query.find(&edit.content).is_some()
    }

    /// Returns the rank and the matches of a post, if it matches. Quoted text is not searched; it
    /// is found in the original post.
    fn ranked(&self, post: &Text) -> Option<(Rank, Matches)> {
        let is_asked_for = self.topics.contains(&post.topic)
            && self.before.is_none_or(|before| post.order < before);
        let matches =
            is_asked_for.then(|| find_in_post(&self.query, &post.content, &post.files))??;
        Some(((Reverse(post.order), post.topic), matches))
    }
}

impl Database {
    /// See `Timeline::search`. It reads one page at a time, so that a cancelled search stops soon.
    pub(crate) async fn find(
        &self,
        topics: Vec<TopicId>,
        query: SearchQuery,
        limit: u32,
        before: Option<EventOrder>,
        reader: AuthorId,
    ) -> Result<Vec<SearchHit>, StoreError> {
        if topics.is_empty() || limit == 0 {
            // FTS5 cannot express a query that matches nothing.
            return self.check_open().map(|()| Vec::new());
        }
        let mut best = Best {
            found: BTreeMap::new(),
            limit: limit as usize,
        };
        let wanted = Arc::new(Wanted {
            topics,
            query,
            before,
            now: self.now(),
        });
        self.find_waiting(&wanted, &mut best).await?;
        self.find_indexed(&wanted, &mut best).await?;
        self.find_edited(&wanted, &mut best).await?;
        self.find_edited_with_files(&wanted, &mut best).await?;
        let now = wanted.now;
        self.read(move |conn| load(conn, best, reader, now)).await
    }

    async fn find_waiting(&self, wanted: &Arc<Wanted>, best: &mut Best) -> Result<(), StoreError> {
        let mut next = Some(i64::MIN);
        while let Some(after) = next {
            let asked = wanted.clone();
            let looked = self.read(move |conn| asked.look_at_waiting(conn, after));
            let looked = looked.await?;
            best.add(looked.found);
            next = looked.last;
        }
        Ok(())
    }

    /// Goes back in time until enough posts match.
    async fn find_indexed(&self, wanted: &Arc<Wanted>, best: &mut Best) -> Result<(), StoreError> {
        let question: Arc<str> = terms::question(&wanted.topics, &wanted.query).into();
        let mut next = Some(wanted.before.map_or(i64::MAX, |b| terms::position(&b)));
        let mut page = u32::try_from(best.limit).map_or(PAGE, |limit| limit.min(PAGE));
        let mut matching = 0;
        while let Some(from) = next
            && matching < best.limit
        {
            let asked = wanted.clone();
            let question = question.clone();
            let looked = self.read(move |conn| asked.look_at_indexed(conn, &question, from, page));
            let looked = looked.await?;
            matching += looked.found.len();
            best.add(looked.found);
            next = looked.last.and_then(|last| last.checked_sub(1));
            page = (2 * page).min(PAGE);
        }
        Ok(())
    }

    /// Goes through all edits that match: they may be much later than their posts.
    async fn find_edited(&self, wanted: &Arc<Wanted>, best: &mut Best) -> Result<(), StoreError> {
        let question: Arc<str> = terms::question_of_edits(&wanted.topics, &wanted.query).into();
        let mut next = Some(i64::MAX);
        while let Some(from) = next {
            let asked = wanted.clone();
            let question = question.clone();
            let looked = self.read(move |conn| asked.look_at_indexed(conn, &question, from, PAGE));
            let looked = looked.await?;
            best.add(looked.found);
            next = looked.last.and_then(|last| last.checked_sub(1));
        }
        Ok(())
    }

    /// Goes through all edited posts with files. The index cannot find one if some words of the query
    /// are in the edit and others in a file's description: these are two documents.
    async fn find_edited_with_files(
        &self,
        wanted: &Arc<Wanted>,
        best: &mut Best,
    ) -> Result<(), StoreError> {
        for &topic in &wanted.topics {
            let mut next = Some(0);
            while let Some(after) = next {
                let asked = wanted.clone();
                let looked =
                    self.read(move |conn| asked.look_at_edited_with_files(conn, topic, after));
                let looked = looked.await?;
                best.add(looked.found);
                next = looked.last;
            }
        }
        Ok(())
    }

    /// Number of posts that wait for the search index. Searches find them all the same, only not
    /// as fast.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn unindexed(&self) -> Result<u64, StoreError> {
        let waiting = self.read(|conn| sql::integer(conn, WAITING)).await?;
        Ok(u64::try_from(waiting).unwrap_or(0))
    }
}

/// Loads the posts that were found, as the reader sees them.
fn load(
    conn: &Connection,
    best: Best,
    reader: AuthorId,
    now: i64,
) -> rusqlite::Result<Vec<SearchHit>> {
    let found = best.found.keys();
    let wanted = found.map(|(Reverse(order), topic)| (*topic, order.id));
    let mut stored = load_across_topics(conn, wanted, reader, now)?;
    let found = best.found.into_iter();
    let found = found.filter_map(|((Reverse(order), topic), matches)| {
        let stored = stored.remove(&(topic, order.id))?;
        Some(SearchHit {
            topic,
            stored,
            matches,
        })
    });
    Ok(found.collect())
}

fn text(conn: &Connection, row: &Row<'_>) -> rusqlite::Result<Text> {
    let order = event_order(row)?;
    Ok(Text {
        order,
        files: files::of_event(conn, order.id, row.get(7)?)?,
        topic: TopicId(row.get(3)?),
        content: row.get(4)?,
        at: row.get(5)?,
        kind: row.get(6)?,
    })
}
