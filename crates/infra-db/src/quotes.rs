//! Loads the posts that other posts quote.
//!
//! Must never show a post from another topic unless the quote embeds it, because somebody who
//! quotes an id may not have been able to read that post.

use std::collections::{BTreeSet, HashMap};

use kukuri_domain::{AuthorId, EventId, SignedEvent, TopicId, UnixMs};
use kukuri_ports::{PostState, ReplySummary, StoredPost, StoredQuote};
use rusqlite::{Connection, Row, params};

use crate::{
    convert::{author_id, number},
    posts::{View, names_of},
    sql,
};

/// The topics that hold an event.
pub(crate) const TOPICS: &str = "
    SELECT totals.topic FROM events e
    CROSS JOIN topic_totals totals
    CROSS JOIN topic_events t
        ON t.topic = totals.topic AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE e.id = ?1";

pub(crate) const IS_MUTED: &str = "SELECT author FROM muted WHERE author = ?1";

/// Adds the quoted post to each post that has a quote.
pub(crate) fn add(view: View, conn: &Connection, posts: &mut [StoredPost]) -> rusqlite::Result<()> {
    let ids = posts.iter().filter_map(|post| post.event.quote());
    let ids: BTreeSet<EventId> = ids.map(|quote| quote.id).collect();
    if ids.is_empty() {
        return Ok(());
    }
    let here = view.of_ids_alone(conn, &ids)?.into_iter();
    let here: HashMap<EventId, StoredPost> = here.map(|post| (post.event.id(), post)).collect();
    for post in posts {
        let Some(id) = post.event.quote().map(|quote| quote.id) else {
            continue;
        };
        let (found, from) = match here.get(&id) {
            Some(known) => (Some(known.clone()), None),
            None => match post.event.brought() {
                Some((event, topic)) => {
                    let event = event.into_signed();
                    (Some(brought(view, conn, event, post)?), Some(topic))
                }
                None => (None, None),
            },
        };
        let author = found.as_ref().map(|post| post.event.author());
        let is_muted = match author.filter(|_| !view.shows_muted) {
            Some(author) => sql::first(conn, IS_MUTED, [author.0], author_id)?.is_some(),
            None => false,
        };
        post.quote = Some(StoredQuote {
            id,
            from,
            post: found.filter(|_| !is_muted).map(Box::new),
            is_muted,
        });
    }
    Ok(())
}

/// Loads a quoted post from another topic. It prefers the version stored in that topic, and falls
/// back to the copy that the quote embeds.
fn brought(
    view: View,
    conn: &Connection,
    event: SignedEvent,
    by: &StoredPost,
) -> rusqlite::Result<StoredPost> {
    let read = |row: &Row<'_>| row.get(0).map(TopicId);
    let ids = BTreeSet::from([event.id()]);
    for topic in sql::rows(conn, TOPICS, [event.id().0], read)? {
        let there = View { topic, ..view };
        if let Some(post) = there.of_ids_alone(conn, &ids)?.pop() {
            return Ok(post);
        }
    }
    let author = event.author();
    let deleted_at = deleted_at(conn, event.id(), author)?;
    Ok(StoredPost {
        event,
        received_at: by.received_at,
        state: PostState::default(),
        name: names_of(conn, BTreeSet::from([author]))?.remove(&author),
        answers: ReplySummary::default(),
        reactions: Vec::new(),
        deleted_at,
        edited: None,
        bookmarked_at: None,
        quote: None,
    })
}

/// Searches all topics for the deletion, which may still be stored after the quota has removed the
/// post.
pub(crate) const DELETED: &str = "
    SELECT d.at FROM topic_totals totals
    CROSS JOIN deletions d ON d.topic = totals.topic AND d.target = ?1 AND d.author = ?2
    LIMIT 1";

fn deleted_at(
    conn: &Connection,
    id: EventId,
    author: AuthorId,
) -> rusqlite::Result<Option<UnixMs>> {
    sql::first(conn, DELETED, params![id.0, author.0], |row| {
        number(row, 0).map(UnixMs)
    })
}
