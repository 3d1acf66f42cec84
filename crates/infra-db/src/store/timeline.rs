//! The port `Timeline`. The longer queries are in `posts`, `edits`, `search`, `inbox` and `unread`.

use std::{
    collections::{BTreeSet, HashMap},
    ops::RangeInclusive,
};

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventId, EventOrder, SignedEvent, TopicId, UnixMs, event::Profile,
    search::SearchQuery,
};
use kukuri_ports::{
    ExpiringPost, InboxItem, Page, SearchHit, StoreError, StoredArrivals, StoredPost,
    StoredProfile, Timeline, TopicSummary, Writer,
};
use rusqlite::{Connection, Row, params};

use super::log::count_dated_ahead;
use crate::{
    arrivals,
    convert::{author_id, event_order, from_column, number, signed_event, to_column},
    database::Database,
    edits,
    expiry::{self, is_there},
    groups, inbox,
    posts::{self, View},
    sql,
    writer::Write,
};

// Muted authors are left out.
pub(super) const LAST_POST: &str = concat!(
    "
    SELECT t.created_at, t.ms, t.id
    FROM topic_events t
    CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.is_post AND e.author NOT IN (SELECT author FROM muted) AND ",
    is_there!("e.", "t.", "?2"),
    "
    ORDER BY t.created_at DESC, t.ms DESC, t.id DESC
    LIMIT 1"
);

pub(super) const TOTALS: &str = "
    SELECT events, posts, bytes, horizon, spared_bytes, current_bytes FROM topic_totals WHERE topic = ?1";

const AUTHORS_WITHIN: &str = "
    SELECT DISTINCT author FROM author_posts
    WHERE topic = ?1 AND author BETWEEN ?2 AND ?3
    ORDER BY author
    LIMIT ?4";

// With `MAX`, SQLite takes the other columns from the row that has the maximum.
const WRITERS: &str = "
    SELECT p.created_at, p.ms, p.id, p.author, COUNT(*), MAX(p.created_at * 1000 + p.ms)
    FROM author_posts p
    WHERE p.topic = ?1 AND p.author NOT IN (SELECT author FROM muted) AND NOT EXISTS (
        SELECT 1 FROM taken_back d WHERE d.topic = p.topic AND d.target = p.id AND d.author = p.author)
    GROUP BY p.author
    ORDER BY 1 DESC, 2 DESC, 3 DESC";

#[async_trait]
impl Timeline for Database {
    async fn posts(
        &self,
        topic: TopicId,
        page: Page,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        self.read(move |conn| view.page(conn, &page)).await
    }

    async fn posts_from(
        &self,
        topic: TopicId,
        from: EventOrder,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        self.read(move |conn| view.page_from(conn, from, limit))
            .await
    }

    async fn posts_with_muted_from(
        &self,
        topic: TopicId,
        from: EventOrder,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = View {
            shows_muted: true,
            ..self.view(topic, reader)
        };
        self.read(move |conn| view.page_from(conn, from, limit))
            .await
    }

    async fn arrivals(
        &self,
        topic: TopicId,
        after: u64,
        limit: u32,
    ) -> Result<StoredArrivals, StoreError> {
        self.read(move |conn| arrivals::list(conn, topic, after, limit))
            .await
    }

    async fn last_written(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<EventId>, StoreError> {
        self.read(move |conn| arrivals::find_last_written(conn, topic, author))
            .await
    }

    async fn expiring_posts(
        &self,
        after: UnixMs,
        until: UnixMs,
    ) -> Result<Vec<ExpiringPost>, StoreError> {
        self.read(move |conn| {
            let values = params![to_column(after.0), to_column(until.0)];
            sql::rows(conn, expiry::EXPIRING, values, |row| {
                let expires_at = UnixMs(number(row, 2)?);
                Ok(ExpiringPost {
                    topic: TopicId(row.get(0)?),
                    id: EventId(row.get(1)?),
                    expires_at,
                    is_deleted: number(row, 3)? < expires_at.0,
                })
            })
        })
        .await
    }

    async fn thread(
        &self,
        topic: TopicId,
        root: EventId,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        self.read(move |conn| view.thread(conn, root, limit)).await
    }

    async fn posts_by_id(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        let ids = ids.into_iter().collect();
        self.read(move |conn| view.of_ids(conn, &ids)).await
    }

    async fn posts_within(
        &self,
        topic: TopicId,
        ids: RangeInclusive<EventId>,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        self.read(move |conn| view.within(conn, &ids, limit)).await
    }

    async fn targets_of(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<Vec<EventId>, StoreError> {
        self.read(move |conn| posts::targets(conn, topic, &ids))
            .await
    }

    async fn edits_of(&self, topic: TopicId, post: EventId) -> Result<Vec<EventId>, StoreError> {
        let now = self.now();
        self.read(move |conn| edits::edits_of(conn, topic, post, now))
            .await
    }

    async fn profile(&self, author: AuthorId) -> Result<Option<StoredProfile>, StoreError> {
        self.read(move |conn| sql::first(conn, posts::PROFILE, [author.0], posts::profile))
            .await
    }

    async fn profile_in(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<StoredProfile>, StoreError> {
        let told = [author.0, topic.0];
        self.read(move |conn| sql::first(conn, posts::PROFILE_IN, told, posts::profile))
            .await
    }

    async fn profile_event(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<SignedEvent>, StoreError> {
        let told = [author.0, topic.0];
        self.read(move |conn| sql::first(conn, posts::PROFILE_EVENT, told, signed_event))
            .await
    }

    async fn record_profile(
        &self,
        author: AuthorId,
        profile: Profile,
        at: UnixMs,
    ) -> Result<(), StoreError> {
        let told = Write::Profile {
            author,
            profile,
            at,
        };
        self.write(told).await.map(drop)
    }

    async fn names_of(
        &self,
        authors: BTreeSet<AuthorId>,
    ) -> Result<HashMap<AuthorId, String>, StoreError> {
        self.read(move |conn| posts::names_of(conn, authors)).await
    }

    async fn names(&self, limit: u32) -> Result<Vec<(AuthorId, String)>, StoreError> {
        self.read(move |conn| posts::all_names(conn, limit)).await
    }

    async fn authors_within(
        &self,
        topic: TopicId,
        keys: RangeInclusive<AuthorId>,
        limit: u32,
    ) -> Result<Vec<AuthorId>, StoreError> {
        self.read(move |conn| {
            let values = params![topic.0, keys.start().0, keys.end().0, limit];
            sql::rows(conn, AUTHORS_WITHIN, values, author_id)
        })
        .await
    }

    async fn writers(&self, topic: TopicId) -> Result<Vec<Writer>, StoreError> {
        let writer = |row: &Row<'_>| {
            Ok(Writer {
                author: AuthorId(row.get(3)?),
                posts: number(row, 4)?,
                last: event_order(row)?,
            })
        };
        self.read(move |conn| sql::rows(conn, WRITERS, [topic.0], writer))
            .await
    }

    async fn search(
        &self,
        topics: Vec<TopicId>,
        query: SearchQuery,
        limit: u32,
        before: Option<EventOrder>,
        reader: AuthorId,
    ) -> Result<Vec<SearchHit>, StoreError> {
        self.find(topics, query, limit, before, reader).await
    }

    async fn inbox(
        &self,
        topics: Vec<TopicId>,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<InboxItem>, StoreError> {
        let topics = BTreeSet::from_iter(topics);
        let wanted = inbox::Wanted {
            reader,
            limit,
            before,
            now: self.now(),
        };
        self.read(move |conn| inbox::inbox(conn, &topics, wanted))
            .await
    }

    async fn late_posts(
        &self,
        topic: TopicId,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let view = self.view(topic, reader);
        self.read(move |conn| view.late_posts(conn, limit)).await
    }

    async fn unread_among(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        reader: AuthorId,
    ) -> Result<BTreeSet<EventId>, StoreError> {
        let view = self.view(topic, reader);
        self.read(move |conn| view.unread_among(conn, &ids)).await
    }

    async fn summary(&self, topic: TopicId, reader: AuthorId) -> Result<TopicSummary, StoreError> {
        let view = self.view(topic, reader);
        let ceiling = self.topic_bytes_max;
        let exempts_private = self.exempts_private;
        self.read(move |conn| {
            let is_exempt = exempts_private && groups::holds_private_events(conn, topic)?;
            Ok(TopicSummary {
                bytes_max: ceiling.filter(|_| !is_exempt),
                ..summary(conn, view)?
            })
        })
        .await
    }
}

/// See `Timeline::summary`. The caller adds the quota, which the file does not store.
fn summary(conn: &Connection, view: View) -> rusqlite::Result<TopicSummary> {
    let totals = |row: &Row<'_>| {
        Ok(TopicSummary {
            events: number(row, 0)?,
            posts: number(row, 1)?,
            bytes: number(row, 2)?,
            horizon: UnixMs(number(row, 3)?),
            spared_bytes: number(row, 4)?,
            current_bytes: number(row, 5)?,
            ..TopicSummary::default()
        })
    };
    let Some(mut summary) = sql::first(conn, TOTALS, [view.topic.0], totals)? else {
        return Ok(TopicSummary::default());
    };
    let values = params![view.topic.0, view.now];
    let last = sql::first(conn, LAST_POST, values, event_order)?;
    summary.last_post_at = last.map(|order| order.at());
    let expired = sql::first(conn, expiry::COUNTED, values, |row| number(row, 0))?;
    // Saturate, because the two counts come from different snapshots.
    summary.posts = summary.posts.saturating_sub(expired.unwrap_or(0));
    let (after_mark, late) = view.count_unread(conn)?;
    summary.unread = after_mark + late;
    summary.late = late;
    summary.dated_ahead = count_dated_ahead(conn, view.topic, UnixMs(from_column(view.now)?))?;
    Ok(summary)
}

impl Database {
    fn view(&self, topic: TopicId, reader: AuthorId) -> View {
        View::new(topic, reader, self.now())
    }
}
