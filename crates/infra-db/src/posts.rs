//! The queries for posts as a reader sees them: pages, threads, and each post's details.
//!
//! A page takes one statement, plus five for the details of all its posts: names, replies,
//! reactions, edits and bookmarks. Must never count without a limit, because a stranger may reply
//! or react any number of times.

use std::{
    collections::{BTreeSet, HashMap},
    ops::RangeInclusive,
};

use kukuri_domain::{AuthorId, EventId, EventOrder, TopicId, UnixMs, event::Profile};
use kukuri_ports::{
    DELETED_SHOWN_MS, LastReply, Page, REACTIONS_COUNTED_MAX, REACTORS_NAMED_MAX,
    REPLIES_COUNTED_MAX, ReactionCount, ReplySummary, StoredPost, StoredProfile,
};
use rusqlite::{Connection, Row, ToSql, params};

use crate::{
    bookmarks,
    convert::{
        EVENT_COLUMNS, author_id, blobs_column, event_id, from_column, hex_id, ids_column, number,
        position_of, stored_event, to_column,
    },
    edits::edited,
    expiry::{ended_posts, has_expired, is_there},
    quotes, sql,
};

/// A position after every event.
const END: EventOrder = EventOrder {
    created_at: u64::MAX,
    ms: u16::MAX,
    id: EventId([0xff; 32]),
};

// Muted authors are left out of pages and threads. A deleted root stays while it has answers.

/// Tests whether the post `t` belongs on the page. `?7` is 2 for all posts, and 1 to leave out the
/// replies that are shown only in their threads. A reply whose root has expired is always included,
/// even while the root is still stored.
macro_rules! is_asked_for {
    () => {
        concat!(
            "(t.is_post <= ?7 OR (
            EXISTS (SELECT 1 FROM events x WHERE ",
            ended_posts!("x.", "?8"),
            ")
            AND EXISTS (
                SELECT 1 FROM answers n
                CROSS JOIN events r ON r.id = n.root
                CROSS JOIN topic_events p ON p.topic = n.topic
                    AND p.created_at = r.created_at AND p.ms = r.ms AND p.id = r.id
                WHERE n.topic = t.topic AND n.id = t.id AND ",
            has_expired!("r.", "p.", "?8"),
            ")))"
        )
    };
}

/// A page of everybody's posts on one side of a position. It includes muted authors if `$shows_muted` is true.
macro_rules! posts {
    ($side:literal, $order:literal, $shows_muted:literal) => {
        concat!(
            "
        SELECT e.*, o.sent_to, o.held_by, d.at AS deleted_at
        FROM topic_events t
        CROSS JOIN events e ON e.id = t.id
        LEFT JOIN own_events o
            ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
        LEFT JOIN deletions d ON d.topic = t.topic AND d.target = t.id AND d.author = e.author
        WHERE t.topic = ?1 AND t.is_post AND ",
            is_asked_for!(),
            "
            AND (t.created_at, t.ms, t.id) ",
            $side,
            " (?3, ?4, ?5)
            AND (",
            $shows_muted,
            " OR e.author NOT IN (SELECT author FROM muted))
            AND (d.at IS NULL OR d.at > ?6
                OR EXISTS (SELECT 1 FROM answers a WHERE a.topic = t.topic AND a.root = t.id))
            AND ",
            is_there!("e.", "t.", "?8"),
            "
        ORDER BY ",
            $order,
            "
        LIMIT ?2"
        )
    };
}

pub(crate) const POSTS: &str = posts!("<", "t.created_at DESC, t.ms DESC, t.id DESC", "FALSE");

pub(crate) const POSTS_FROM: &str = posts!(">=", "t.created_at, t.ms, t.id", "?9");

pub(crate) const POSTS_OF_AUTHOR: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by, d.at AS deleted_at
    FROM author_posts w
    CROSS JOIN topic_events t ON t.topic = w.topic
        AND t.created_at = w.created_at AND t.ms = w.ms AND t.id = w.id
    CROSS JOIN events e ON e.id = w.id
    LEFT JOIN own_events o
        ON o.topic = w.topic AND o.created_at = w.created_at AND o.ms = w.ms AND o.id = w.id
    LEFT JOIN deletions d ON d.topic = w.topic AND d.target = w.id AND d.author = w.author
    WHERE w.topic = ?1 AND w.author = ?9 AND (w.created_at, w.ms, w.id) < (?3, ?4, ?5)
        AND ",
    is_asked_for!(),
    "
        AND w.author NOT IN (SELECT author FROM muted)
        AND (d.at IS NULL OR d.at > ?6)
        AND ",
    is_there!("e.", "t.", "?8"),
    "
    ORDER BY w.created_at DESC, w.ms DESC, w.id DESC
    LIMIT ?2"
);

pub(crate) const THREAD: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by, d.at AS deleted_at
    FROM answers a
    CROSS JOIN topic_events t ON t.topic = a.topic
        AND t.created_at = a.created_at AND t.ms = a.ms AND t.id = a.id
    CROSS JOIN events e ON e.id = a.id
    LEFT JOIN own_events o
        ON o.topic = a.topic AND o.created_at = a.created_at AND o.ms = a.ms AND o.id = a.id
    LEFT JOIN deletions d ON d.topic = a.topic AND d.target = a.id AND d.author = e.author
    WHERE a.topic = ?1 AND a.root = ?2
        AND e.author NOT IN (SELECT author FROM muted)
        AND ",
    is_there!("e.", "t.", "?4"),
    "
    ORDER BY a.created_at DESC, a.ms DESC, a.id DESC
    LIMIT ?3"
);

pub(crate) const BY_ID: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by, d.at AS deleted_at
    FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    LEFT JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    LEFT JOIN deletions d ON d.topic = t.topic AND d.target = t.id AND d.author = e.author
    WHERE t.is_post AND ",
    is_there!("e.", "t.", "?3"),
);

pub(crate) const WITHIN: &str = concat!(
    "
    SELECT e.*, o.sent_to, o.held_by, d.at AS deleted_at
    FROM events e
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    LEFT JOIN own_events o
        ON o.topic = t.topic AND o.created_at = t.created_at AND o.ms = t.ms AND o.id = t.id
    LEFT JOIN deletions d ON d.topic = t.topic AND d.target = t.id AND d.author = e.author
    WHERE e.id BETWEEN ?2 AND ?3 AND t.is_post AND ",
    is_there!("e.", "t.", "?5"),
    "
    ORDER BY e.id
    LIMIT ?4"
);

/// The latest names of these authors. An author has a profile in each of their topics.
pub(crate) const NAMES: &str = "
    SELECT wanted.value, (
        SELECT name FROM (
            SELECT p.name, MAX(p.at) FROM profiles p WHERE p.author = unhex(wanted.value)))
    FROM json_each(?1) wanted";

pub(crate) const ANSWERS: &str = "
    SELECT w.value, w.count, e.author, e.created_at, e.ms
    FROM (
        SELECT wanted.value AS value,
            (SELECT COUNT(*) FROM (
                SELECT 1 FROM answers a CROSS JOIN events e ON e.id = a.id
                CROSS JOIN topic_events t ON t.topic = a.topic
                    AND t.created_at = a.created_at AND t.ms = a.ms AND t.id = a.id
                WHERE a.topic = ?1 AND a.root = unhex(wanted.value)
                    AND (t.until IS NULL OR t.until > ?4)
                    AND (?5 OR e.author NOT IN (SELECT author FROM muted))
                    AND NOT EXISTS (SELECT 1 FROM deletions d
                        WHERE d.topic = ?1 AND d.target = a.id AND d.author = e.author)
                LIMIT ?3)) AS count,
            (SELECT a.id FROM answers a CROSS JOIN events e ON e.id = a.id
                CROSS JOIN topic_events t ON t.topic = a.topic
                    AND t.created_at = a.created_at AND t.ms = a.ms AND t.id = a.id
                WHERE a.topic = ?1 AND a.root = unhex(wanted.value)
                    AND (t.until IS NULL OR t.until > ?4)
                    AND (?5 OR e.author NOT IN (SELECT author FROM muted))
                    AND NOT EXISTS (SELECT 1 FROM deletions d
                        WHERE d.topic = ?1 AND d.target = a.id AND d.author = e.author)
                ORDER BY a.created_at DESC, a.ms DESC, a.id DESC LIMIT 1) AS last
        FROM json_each(?2) wanted) w
    CROSS JOIN events e ON e.id = w.last";

/// Every reaction to one post, in the order of their contents.
pub(crate) const REACTIONS: &str = "
    SELECT r.content, r.author, r.id
    FROM reactions r
    WHERE r.topic = ?1 AND r.target = ?2
        AND (?5 OR r.author NOT IN (SELECT author FROM muted))
        AND NOT EXISTS (SELECT 1 FROM deletions d
            WHERE d.topic = r.topic AND d.target = r.id AND d.author = r.author)
        AND NOT EXISTS (SELECT 1 FROM topic_events t
            WHERE t.topic = r.topic AND t.created_at = r.created_at AND t.ms = r.ms
                AND t.id = r.id AND t.until <= ?4)
    ORDER BY r.content, r.author
    LIMIT ?3";

/// Selects the posts among the given ids that have any reaction.
pub(crate) const REACTED: &str = "
    SELECT wanted.value FROM json_each(?2) wanted
    WHERE EXISTS (SELECT 1 FROM reactions r
        WHERE r.topic = ?1 AND r.target = unhex(wanted.value))";

/// Selects the posts to which the given reactions and edits refer.
pub(crate) const TARGETS: &str = "
    SELECT r.target FROM json_each(?2) wanted
    CROSS JOIN reactions r INDEXED BY reactions_by_id
        ON r.topic = ?1 AND r.id = unhex(wanted.value)
    UNION ALL
    SELECT c.target FROM json_each(?2) wanted
    CROSS JOIN edits c INDEXED BY edits_by_id
        ON c.topic = ?1 AND c.id = unhex(wanted.value)";

pub(crate) const PROFILE: &str = "
    SELECT name, about, at FROM profiles p
    WHERE p.author = ?1 AND p.at = (SELECT MAX(at) FROM profiles WHERE author = ?1)
    LIMIT 1";

pub(crate) const PROFILE_IN: &str = "
    SELECT name, about, at FROM profiles WHERE author = ?1 AND topic = ?2";

pub(crate) const PROFILE_EVENT: &str = "
    SELECT e.* FROM profiles p CROSS JOIN events e ON e.id = p.id WHERE p.author = ?1 AND p.topic = ?2";

pub(crate) const ALL_NAMES: &str = "
    SELECT p.author, p.name FROM profiles p INDEXED BY profiles_by_time
    WHERE p.at >= 0 AND p.name <> ''
        AND NOT EXISTS (SELECT 1 FROM profiles q
            WHERE q.author = p.author AND q.at > p.at AND q.name = '')
    ORDER BY p.at DESC
    LIMIT ?1";

/// The context of a query: the topic, the reader and the current time.
#[derive(Clone, Copy)]
pub(crate) struct View {
    pub(crate) topic: TopicId,
    pub(crate) reader: AuthorId,
    pub(crate) now: i64,
    /// Whether to read as if nobody were muted. Only [`page_from`](Self::page_from) supports it.
    pub(crate) shows_muted: bool,
}

/// Loads posts of several topics by their ids, as `reader` sees them.
pub(crate) fn load_across_topics(
    conn: &Connection,
    wanted: impl Iterator<Item = (TopicId, EventId)>,
    reader: AuthorId,
    now: i64,
) -> rusqlite::Result<HashMap<(TopicId, EventId), StoredPost>> {
    let mut ids: HashMap<TopicId, BTreeSet<EventId>> = HashMap::new();
    for (topic, id) in wanted {
        ids.entry(topic).or_default().insert(id);
    }
    let mut posts = HashMap::new();
    for (topic, ids) in ids {
        let of_topic = View::new(topic, reader, now).of_ids(conn, &ids)?;
        posts.extend(of_topic.into_iter().map(|it| ((topic, it.event.id()), it)));
    }
    Ok(posts)
}

impl View {
    pub(crate) fn new(topic: TopicId, reader: AuthorId, now: i64) -> Self {
        Self {
            topic,
            reader,
            now,
            shows_muted: false,
        }
    }

    /// See `Timeline::posts`.
    pub(crate) fn page(self, conn: &Connection, page: &Page) -> rusqlite::Result<Vec<StoredPost>> {
        let (created_at, ms, id) = position_of(page.before.unwrap_or(END));
        let deleted_after = self.now.saturating_sub(to_column(DELETED_SHOWN_MS));
        let is_post_max = 1 + i32::from(!page.roots);
        let mut values: Vec<&dyn ToSql> = vec![
            &self.topic.0,
            &page.limit,
            &created_at,
            &ms,
            &id,
            &deleted_after,
            &is_post_max,
            &self.now,
        ];
        let query = match &page.author {
            None => POSTS,
            Some(author) => {
                values.push(&author.0);
                POSTS_OF_AUTHOR
            }
        };
        let posts = sql::rows(conn, query, &*values, post)?;
        self.with_surroundings(conn, posts)
    }

    /// See `Timeline::posts_from`.
    pub(crate) fn page_from(
        self,
        conn: &Connection,
        from: EventOrder,
        limit: u32,
    ) -> rusqlite::Result<Vec<StoredPost>> {
        let (created_at, ms, id) = position_of(from);
        let deleted_after = self.now.saturating_sub(to_column(DELETED_SHOWN_MS));
        // Include the replies in threads.
        let is_post_max = 2_i32;
        let values = params![
            self.topic.0,
            limit,
            created_at,
            ms,
            id,
            deleted_after,
            is_post_max,
            self.now,
            self.shows_muted
        ];
        self.with_surroundings(conn, sql::rows(conn, POSTS_FROM, values, post)?)
    }

    /// See `Timeline::thread`.
    pub(crate) fn thread(
        self,
        conn: &Connection,
        root: EventId,
        limit: u32,
    ) -> rusqlite::Result<Vec<StoredPost>> {
        let mut posts = self.of_ids(conn, &BTreeSet::from([root]))?;
        let values = params![self.topic.0, root.0, limit, self.now];
        let answers = sql::rows(conn, THREAD, values, post)?;
        let answers = self.with_surroundings(conn, answers)?;
        posts.extend(answers.into_iter().rev());
        Ok(posts)
    }

    /// See `Timeline::posts_by_id`.
    pub(crate) fn of_ids(
        self,
        conn: &Connection,
        ids: &BTreeSet<EventId>,
    ) -> rusqlite::Result<Vec<StoredPost>> {
        let values = params![self.topic.0, ids_column(ids), self.now];
        self.with_surroundings(conn, sql::rows(conn, BY_ID, values, post)?)
    }

    /// Loads posts by id, without the posts that they quote.
    pub(crate) fn of_ids_alone(
        self,
        conn: &Connection,
        ids: &BTreeSet<EventId>,
    ) -> rusqlite::Result<Vec<StoredPost>> {
        let values = params![self.topic.0, ids_column(ids), self.now];
        self.with_details(conn, sql::rows(conn, BY_ID, values, post)?)
    }

    /// See `Timeline::posts_within`.
    pub(crate) fn within(
        self,
        conn: &Connection,
        ids: &RangeInclusive<EventId>,
        limit: u32,
    ) -> rusqlite::Result<Vec<StoredPost>> {
        let first = ids.start().0;
        let last = ids.end().0;
        let values = params![self.topic.0, first, last, limit, self.now];
        self.with_surroundings(conn, sql::rows(conn, WITHIN, values, post)?)
    }

    /// Adds the details and the quoted posts to these posts.
    fn with_surroundings(
        self,
        conn: &Connection,
        posts: Vec<StoredPost>,
    ) -> rusqlite::Result<Vec<StoredPost>> {
        let mut posts = self.with_details(conn, posts)?;
        quotes::add(self, conn, &mut posts)?;
        Ok(posts)
    }

    /// Adds the details to these posts: replies, reactions, edits, bookmarks and names.
    fn with_details(
        self,
        conn: &Connection,
        mut posts: Vec<StoredPost>,
    ) -> rusqlite::Result<Vec<StoredPost>> {
        if posts.is_empty() {
            return Ok(posts);
        }
        let ids: Vec<EventId> = posts.iter().map(|post| post.event.id()).collect();
        let mut answers = self.answers(conn, &ids)?;
        let mut reactions = self.reactions(conn, &ids)?;
        let mut edited = edited(conn, self.topic, &ids, self.now)?;
        let bookmarked = bookmarks::since(conn, self.topic, &ids)?;
        for post in &mut posts {
            let id = post.event.id();
            post.answers = answers.remove(&id).unwrap_or_default();
            post.reactions = reactions.remove(&id).unwrap_or_default();
            post.edited = edited.remove(&id);
            post.bookmarked_at = bookmarked.get(&id).copied();
        }
        name_all(conn, &mut posts)?;
        Ok(posts)
    }

    fn answers(
        self,
        conn: &Connection,
        ids: &[EventId],
    ) -> rusqlite::Result<HashMap<EventId, ReplySummary>> {
        let read = |row: &Row<'_>| {
            let order = EventOrder {
                created_at: number(row, 3)?,
                ms: row.get(4)?,
                id: EventId([0; 32]),
            };
            let last = LastReply {
                author: AuthorId(row.get(2)?),
                name: None,
                at: order.at(),
            };
            let answers = ReplySummary {
                count: row.get(1)?,
                last: Some(last),
            };
            Ok((EventId(hex_id(row, 0)?), answers))
        };
        let values = params![
            self.topic.0,
            ids_column(ids),
            REPLIES_COUNTED_MAX,
            self.now,
            self.shows_muted
        ];
        let answers = sql::rows(conn, ANSWERS, values, read)?;
        Ok(answers.into_iter().collect())
    }

    fn reactions(
        self,
        conn: &Connection,
        ids: &[EventId],
    ) -> rusqlite::Result<HashMap<EventId, Vec<ReactionCount>>> {
        let values = params![self.topic.0, ids_column(ids)];
        let reacted = sql::rows(conn, REACTED, values, |row| hex_id(row, 0))?;
        let mut reactions = HashMap::new();
        for target in reacted {
            let values = params![
                self.topic.0,
                target,
                REACTIONS_COUNTED_MAX,
                self.now,
                self.shows_muted
            ];
            let found = sql::rows(conn, REACTIONS, values, reaction)?;
            reactions.insert(EventId(target), counted(found, self.reader));
        }
        Ok(reactions)
    }
}

/// See `Timeline::targets_of`.
pub(crate) fn targets(
    conn: &Connection,
    topic: TopicId,
    ids: &[EventId],
) -> rusqlite::Result<Vec<EventId>> {
    sql::rows(conn, TARGETS, params![topic.0, ids_column(ids)], event_id)
}

/// See `Timeline::names`.
pub(crate) fn all_names(
    conn: &Connection,
    limit: u32,
) -> rusqlite::Result<Vec<(AuthorId, String)>> {
    let read = |row: &Row<'_>| Ok((author_id(row)?, row.get(1)?));
    let mut names = sql::rows(conn, ALL_NAMES, [limit], read)?;
    let mut seen = BTreeSet::new();
    // An author has a row for each topic that holds their profile. Keep the first, which is the
    // latest.
    names.retain(|(author, _)| seen.insert(*author));
    Ok(names)
}

fn name_all(conn: &Connection, posts: &mut [StoredPost]) -> rusqlite::Result<()> {
    let authors = posts.iter().flat_map(|post| {
        let last = post.answers.last.as_ref().map(|last| last.author);
        let reactors = post.reactions.iter().flat_map(|reaction| &reaction.by);
        let reactors = reactors.map(|(author, _)| *author);
        reactors.chain(last).chain([post.event.author()])
    });
    let names = names_of(conn, authors.collect())?;
    for post in posts {
        post.name = names.get(&post.event.author()).cloned();
        if let Some(last) = &mut post.answers.last {
            last.name = names.get(&last.author).cloned();
        }
        for (author, name) in post.reactions.iter_mut().flat_map(|one| &mut one.by) {
            *name = names.get(author).cloned();
        }
    }
    Ok(())
}

/// Returns the profile names of these authors, where they are known.
pub(crate) fn names_of(
    conn: &Connection,
    authors: BTreeSet<AuthorId>,
) -> rusqlite::Result<HashMap<AuthorId, String>> {
    if authors.is_empty() {
        return Ok(HashMap::new());
    }
    let wanted = blobs_column(authors.iter().map(|author| author.0.as_slice()));
    let read = |row: &Row<'_>| -> rusqlite::Result<(AuthorId, Option<String>)> {
        Ok((AuthorId(hex_id(row, 0)?), row.get(1)?))
    };
    let names = sql::rows(conn, NAMES, [wanted], read)?.into_iter();
    let known = names.filter_map(|(author, name)| Some((author, name?)));
    Ok(known.filter(|(_, name)| !name.is_empty()).collect())
}

/// Reads a post from a row that has the columns of [`stored_event`], followed by the time of its
/// deletion.
fn post(row: &Row<'_>) -> rusqlite::Result<StoredPost> {
    let stored = stored_event(row)?;
    let deleted_at: Option<i64> = row.get(EVENT_COLUMNS + 2)?;
    Ok(StoredPost {
        event: stored.event,
        received_at: stored.received_at,
        state: stored.state,
        name: None,
        answers: ReplySummary::default(),
        reactions: Vec::new(),
        deleted_at: deleted_at.map(from_column).transpose()?.map(UnixMs),
        edited: None,
        bookmarked_at: None,
        quote: None,
    })
}

/// Reads an author's profile from a row.
pub(crate) fn profile(row: &Row<'_>) -> rusqlite::Result<StoredProfile> {
    Ok(StoredProfile {
        profile: Profile {
            name: row.get(0)?,
            about: row.get(1)?,
        },
        at: UnixMs(number(row, 2)?),
    })
}

/// A reaction's content, author and event id.
type Reaction = (String, AuthorId, EventId);

fn reaction(row: &Row<'_>) -> rusqlite::Result<Reaction> {
    Ok((row.get(0)?, AuthorId(row.get(1)?), EventId(row.get(2)?)))
}

/// Counts the reactions by content. `found` must be sorted by content.
fn counted(found: Vec<Reaction>, reader: AuthorId) -> Vec<ReactionCount> {
    let mut reactions: Vec<ReactionCount> = Vec::new();
    for (content, author, event) in found {
        let own = (author == reader).then_some(event);
        match reactions.last_mut().filter(|last| last.content == content) {
            Some(last) => {
                last.count += 1;
                last.own = last.own.or(own);
                if last.by.len() < REACTORS_NAMED_MAX {
                    last.by.push((author, None));
                }
            }
            None => reactions.push(ReactionCount {
                content,
                count: 1,
                own,
                by: vec![(author, None)],
            }),
        }
    }
    ReactionCount::drop_rare(&mut reactions);
    reactions
}

#[cfg(test)]
mod tests {
    use rusqlite::StatementStatus;

    use super::*;
    use crate::migrations;

    #[test]
    fn finding_a_name_reads_each_of_the_authors_profiles_once() {
        const TOPICS: i32 = 200;
        let mut conn = Connection::open_in_memory().expect("opens");
        migrations::migrate(&mut conn).expect("migrated");
        let author = AuthorId([1; 32]);
        for n in 0..TOPICS {
            let insert = "INSERT INTO profiles VALUES (?1, ?2, ?3, ?2, ?4, NULL)";
            let values = params![author.0, n.to_be_bytes(), n, format!("Aya {n}")];
            conn.execute(insert, values).expect("inserted");
        }
        let names = names_of(&conn, [author].into()).expect("read");
        assert_eq!(names[&author], "Aya 199");
        let statement = conn.prepare_cached(NAMES).expect("prepared");
        let steps = statement.get_status(StatementStatus::VmStep);
        assert!((TOPICS..20 * TOPICS).contains(&steps), "{steps}");
    }
}
