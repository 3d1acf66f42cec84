//! The fake's timeline. Every query scans all rows: the plain reference for the adapter's indexes.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet, HashMap},
    ops::RangeInclusive,
};

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventId, EventOrder, SignedEvent, TopicId, UnixMs,
    event::{EDIT_KIND, Meaning, Profile, Reply, find_in_post, is_post},
    search::SearchQuery,
};

use super::{MemoryStore, Row, State, Topic};
use crate::{
    DATED_AHEAD_COUNTED_MAX, DELETED_SHOWN_MS, Edited, ExpiringPost, InboxItem, InboxReason,
    LastReply, Page, REACTORS_NAMED_MAX, ReactionCount, ReplySummary, SearchHit, StoreError,
    StoredArrivals, StoredPost, StoredProfile, Timeline, TopicSummary, Writer,
};

#[async_trait]
impl Timeline for MemoryStore {
    async fn posts(
        &self,
        topic: TopicId,
        page: Page,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        self.read_all(|state| state.page(topic, page, reader))
    }

    async fn posts_from(
        &self,
        topic: TopicId,
        from: EventOrder,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        self.read_all(|state| state.page_from(topic, from, limit, reader))
    }

    async fn posts_with_muted_from(
        &self,
        topic: TopicId,
        from: EventOrder,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        let mut state = self.state();
        if state.is_closed {
            return Err(StoreError::Closed);
        }
        let muted = std::mem::take(&mut state.muted);
        let posts = state.page_from(topic, from, limit, reader);
        state.muted = muted;
        Ok(posts)
    }

    async fn arrivals(
        &self,
        topic: TopicId,
        after: u64,
        limit: u32,
    ) -> Result<StoredArrivals, StoreError> {
        self.read(topic, |t| {
            let later = t.rows.values().filter(|row| row.arrival > after);
            let mut posts = Vec::from_iter(later.map(|row| (row.arrival, row.event.id())));
            posts.sort_unstable();
            posts.truncate(limit as usize);
            StoredArrivals {
                posts,
                last: t.last_arrival,
            }
        })
    }

    async fn last_written(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<EventId>, StoreError> {
        self.read(topic, |t| {
            let posts = t.rows.values();
            let posts = posts.filter(|row| row.arrival > 0 && row.event.author() == author);
            let written_here = posts.clone().filter(|row| {
                row.own.is_some()
                    && row.received_at.0 < row.event.order().at().0 + crate::COPY_AFTER_MS
            });
            let since = written_here.map(|row| row.arrival).max().unwrap_or(0);
            let later = posts.filter(|row| row.arrival >= since);
            later
                .map(|row| row.event.order())
                .max()
                .map(|order| order.id)
        })
    }

    async fn expiring_posts(
        &self,
        after: UnixMs,
        until: UnixMs,
    ) -> Result<Vec<ExpiringPost>, StoreError> {
        self.read_all(|state| {
            let mut posts = Vec::new();
            for (topic, t) in &state.topics {
                for row in t.rows.values().filter(|row| is_post(row.event.kind())) {
                    let end = row.alone.until.filter(|end| after < *end && *end <= until);
                    posts.extend(end.map(|expires_at| ExpiringPost {
                        topic: *topic,
                        id: row.event.id(),
                        expires_at,
                        is_deleted: t.member(row).until != end,
                    }));
                }
            }
            posts
        })
    }

    async fn thread(
        &self,
        topic: TopicId,
        root: EventId,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        self.read_all(|state| state.thread(topic, root, limit, reader))
    }

    async fn posts_by_id(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        self.read_all(|state| state.by_id(topic, &ids, reader))
    }

    async fn posts_within(
        &self,
        topic: TopicId,
        ids: RangeInclusive<EventId>,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        self.read_all(|state| state.within(topic, &ids, limit, reader))
    }

    async fn targets_of(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<Vec<EventId>, StoreError> {
        self.read_all(|state| state.targets_of(topic, &ids))
    }

    async fn edits_of(&self, topic: TopicId, post: EventId) -> Result<Vec<EventId>, StoreError> {
        self.read_all(|state| state.edits_of(topic, post))
    }

    async fn profile(&self, author: AuthorId) -> Result<Option<StoredProfile>, StoreError> {
        self.read_all(|state| state.profile(author))
    }

    async fn profile_in(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<StoredProfile>, StoreError> {
        self.read_all(|state| state.profile_in(state.topics.get(&topic)?, author))
    }

    async fn profile_event(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<SignedEvent>, StoreError> {
        self.read_all(|state| Some(state.topics.get(&topic)?.latest_profile(author)?.0.clone()))
    }

    async fn record_profile(
        &self,
        author: AuthorId,
        profile: Profile,
        at: UnixMs,
    ) -> Result<(), StoreError> {
        self.write_all(|state| {
            let recorded = state.profiles.entry(author).or_insert(StoredProfile {
                profile: profile.clone(),
                at,
            });
            if at > recorded.at {
                *recorded = StoredProfile { profile, at };
            }
        })
    }

    async fn names_of(
        &self,
        authors: BTreeSet<AuthorId>,
    ) -> Result<HashMap<AuthorId, String>, StoreError> {
        self.read_all(|state| {
            let name_of = |it| Some((it, state.profile(it)?.profile.name()?.to_owned()));
            authors.iter().copied().filter_map(name_of).collect()
        })
    }

    async fn names(&self, limit: u32) -> Result<Vec<(AuthorId, String)>, StoreError> {
        self.read_all(|state| state.names(limit))
    }

    async fn authors_within(
        &self,
        topic: TopicId,
        keys: RangeInclusive<AuthorId>,
        limit: u32,
    ) -> Result<Vec<AuthorId>, StoreError> {
        self.read_all(|state| {
            let rows = state.topics.get(&topic).into_iter();
            let posts = rows.flat_map(|t| t.rows.values());
            let posts = posts.filter(|row| is_post(row.event.kind()));
            let authors = posts.map(|row| row.event.author());
            let authors: BTreeSet<AuthorId> =
                authors.filter(|author| keys.contains(author)).collect();
            authors.into_iter().take(limit as usize).collect()
        })
    }

    async fn writers(&self, topic: TopicId) -> Result<Vec<Writer>, StoreError> {
        self.read_all(|state| {
            let mut writers: BTreeMap<AuthorId, Writer> = BTreeMap::new();
            for row in state.shown(topic) {
                let author = row.event.author();
                let last = row.event.order();
                let held = state.topics.get(&topic);
                if held.is_some_and(|t| t.deleted_at(last.id, author).is_none()) {
                    let first = Writer {
                        author,
                        posts: 0,
                        last,
                    };
                    writers.entry(author).or_insert(first).posts += 1;
                }
            }
            let mut writers = Vec::from_iter(writers.into_values());
            writers.sort_by_key(|writer| Reverse(writer.last));
            writers
        })
    }

    async fn search(
        &self,
        topics: Vec<TopicId>,
        query: SearchQuery,
        limit: u32,
        before: Option<EventOrder>,
        reader: AuthorId,
    ) -> Result<Vec<SearchHit>, StoreError> {
        self.read_all(|state| {
            let mut found = Vec::new();
            for topic in BTreeSet::from_iter(topics) {
                let Some(t) = state.topics.get(&topic) else {
                    continue;
                };
                for row in state.shown(topic) {
                    if before.is_none_or(|before| row.event.order() < before)
                        && !state.is_deleted(topic, row)
                        && let stored = state.seen(t, row, reader)
                        && let files = row.event.files()
                        && let Some(matches) = find_in_post(&query, stored.text(), &files)
                    {
                        found.push(SearchHit {
                            topic,
                            stored,
                            matches,
                        });
                    }
                }
            }
            found.sort_by_key(|f| (Reverse(f.stored.event.order()), f.topic));
            found.truncate(limit as usize);
            found
        })
    }

    async fn inbox(
        &self,
        topics: Vec<TopicId>,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<InboxItem>, StoreError> {
        self.read_all(|state| state.inbox(&BTreeSet::from_iter(topics), reader, limit, before))
    }

    async fn late_posts(
        &self,
        topic: TopicId,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError> {
        self.read_all(|state| {
            let Some(t) = state.topics.get(&topic) else {
                return Vec::new();
            };
            let unread = state.unread(topic, reader).into_iter().rev();
            let late = unread.filter(|row| t.is_late(row)).take(limit as usize);
            late.map(|row| state.seen(t, row, reader)).collect()
        })
    }

    async fn unread_among(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        reader: AuthorId,
    ) -> Result<BTreeSet<EventId>, StoreError> {
        self.read_all(|state| {
            let unread = state.unread(topic, reader).into_iter();
            let unread = unread.map(|row| row.event.id());
            unread.filter(|id| ids.contains(id)).collect()
        })
    }

    async fn summary(&self, topic: TopicId, reader: AuthorId) -> Result<TopicSummary, StoreError> {
        let summary = self.read_all(|state| state.summary(topic, reader))?;
        Ok(TopicSummary {
            bytes_max: self.ceiling,
            ..summary
        })
    }
}

impl Topic {
    pub(super) fn row(&self, id: &EventId) -> Option<&Row> {
        self.rows.get(self.positions.get(id)?)
    }

    /// A post that a reader may see.
    pub(super) fn post(&self, id: &EventId) -> Option<&Row> {
        self.row(id).filter(|row| row.is_post_at(self.now))
    }

    /// The first post of the thread that a post answers in.
    fn root(&self, row: &Row) -> Option<EventId> {
        let mut root = row.named_root?;
        while let Some(upper) = self.row(&root).and_then(|upper| upper.named_root) {
            root = upper;
        }
        Some(root)
    }

    fn is_in_a_thread_only(&self, row: &Row) -> bool {
        self.root(row)
            .is_some_and(|root| self.post(&root).is_some())
    }

    pub(super) fn deleted_at(&self, id: EventId, author: AuthorId) -> Option<UnixMs> {
        self.index.deletions_of(id, author).iter().copied().min()
    }

    fn is_deleted(&self, row: &Row) -> bool {
        let id = row.event.id();
        let author = row.event.author();
        self.deleted_at(id, author).is_some()
    }

    /// Returns the edits of a post by its author, the latest first.
    fn edits(&self, post: &Row) -> impl Iterator<Item = Edited> {
        let id = post.event.id();
        let author = post.event.author();
        let rows = self.rows.values().rev();
        let own = rows.filter(move |row| {
            row.event.kind() == EDIT_KIND
                && row.event.author() == author
                && !row.has_expired(self.now)
                && !self.is_deleted(row)
        });
        own.filter_map(move |row| match row.event.meaning() {
            Meaning::Edit { target, text } if target == id => Some(Edited {
                id: row.event.id(),
                text: text.to_owned(),
                at: row.event.order().at(),
            }),
            _ => None,
        })
    }

    /// Why an answer of somebody else is for this reader, if it is.
    fn why_in_inbox(&self, row: &Row, reply: Reply, reader: AuthorId) -> Option<InboxReason> {
        let is_own = |id: &EventId| self.row(id).is_some_and(|row| row.event.author() == reader);
        let root = self.root(row)?;
        let is_begun = is_own(&root);
        let has_written = is_begun || self.answers(root).any(|row| row.event.author() == reader);
        let key = reader.to_string();
        let is_named = row.event.tags().flatten().any(|part| *part == key);
        let is_theirs = is_begun || (has_written && is_named);
        is_theirs.then(|| {
            if is_own(&reply.parent) {
                InboxReason::Answer
            } else {
                InboxReason::Thread
            }
        })
    }

    fn answers(&self, root: EventId) -> impl Iterator<Item = &Row> {
        let posts = self.rows.values();
        posts.filter(move |row| self.root(row) == Some(root) && row.is_post_at(self.now))
    }
}

pub(super) fn named_root(event: &SignedEvent) -> Option<EventId> {
    match event.meaning() {
        Meaning::Post {
            reply: Some(Reply { root, .. }),
        } => Some(root),
        _ => None,
    }
}

impl State {
    /// The topic's rows that a reader sees, newest first.
    fn shown(&self, topic: TopicId) -> impl Iterator<Item = &Row> {
        let rows = self.topics.get(&topic).into_iter();
        rows.flat_map(|t| t.rows.values().rev())
            .filter(|row| row.is_post_at(self.now) && !self.muted.contains(&row.event.author()))
    }

    /// The topic's unread posts, newest first.
    fn unread(&self, topic: TopicId, reader: AuthorId) -> Vec<&Row> {
        let Some(t) = self.topics.get(&topic) else {
            return Vec::new();
        };
        let is_unread = |row: &&Row| {
            let event = &row.event;
            (Some(event.order()) > t.marks.up_to || t.is_late(row))
                && event.author() != reader
                && !t.is_deleted(row)
        };
        self.shown(topic).filter(is_unread).collect()
    }

    fn summary(&self, topic: TopicId, reader: AuthorId) -> TopicSummary {
        let Some(t) = self.topics.get(&topic) else {
            return TopicSummary::default();
        };
        let unread = self.unread(topic, reader);
        TopicSummary {
            events: t.rows.len() as u64,
            posts: t.rows.values().filter(|r| r.is_post_at(t.now)).count() as u64,
            unread: unread.len() as u64,
            dated_ahead: t.dated_ahead(self.now, DATED_AHEAD_COUNTED_MAX).count() as u64,
            late: unread.iter().filter(|row| t.is_late(row)).count() as u64,
            last_post_at: self.shown(topic).next().map(|row| row.event.order().at()),
            horizon: t.horizon(),
            ..t.sizes()
        }
    }

    pub(super) fn page(&self, topic: TopicId, page: Page, reader: AuthorId) -> Vec<StoredPost> {
        let Some(t) = self.topics.get(&topic) else {
            return Vec::new();
        };
        let long_ago = UnixMs(self.now.0.saturating_sub(DELETED_SHOWN_MS));
        let is_asked_for = |row: &&Row| {
            let order = row.event.order();
            let is_gone = t
                .deleted_at(order.id, row.event.author())
                .is_some_and(|at| at <= long_ago);
            page.before.is_none_or(|before| order < before)
                && page
                    .author
                    .is_none_or(|author| row.event.author() == author)
                && !(page.roots && t.is_in_a_thread_only(row))
                && (!is_gone || (page.author.is_none() && t.answers(order.id).next().is_some()))
        };
        let asked = self.shown(topic).filter(is_asked_for);
        let asked = asked.take(page.limit as usize);
        asked.map(|row| self.seen(t, row, reader)).collect()
    }

    fn page_from(
        &self,
        topic: TopicId,
        from: EventOrder,
        limit: u32,
        reader: AuthorId,
    ) -> Vec<StoredPost> {
        let all = self.page(topic, Page::newest(u32::MAX), reader);
        let oldest_first = all.into_iter().rev();
        let later = oldest_first.filter(|post| post.event.order() >= from);
        later.take(limit as usize).collect()
    }

    pub(super) fn thread(
        &self,
        topic: TopicId,
        root: EventId,
        limit: u32,
        reader: AuthorId,
    ) -> Vec<StoredPost> {
        let Some(t) = self.topics.get(&topic) else {
            return Vec::new();
        };
        let answers: Vec<&Row> = t.answers(root).filter(|row| !self.is_muted(row)).collect();
        let first = answers.len().saturating_sub(limit as usize);
        let thread = t
            .post(&root)
            .into_iter()
            .chain(answers[first..].iter().copied());
        thread.map(|row| self.seen(t, row, reader)).collect()
    }

    pub(super) fn by_id(
        &self,
        topic: TopicId,
        ids: &[EventId],
        reader: AuthorId,
    ) -> Vec<StoredPost> {
        let Some(t) = self.topics.get(&topic) else {
            return Vec::new();
        };
        let held = ids.iter().filter_map(|id| t.post(id));
        held.map(|row| self.seen(t, row, reader)).collect()
    }

    pub(super) fn within(
        &self,
        topic: TopicId,
        ids: &RangeInclusive<EventId>,
        limit: u32,
        reader: AuthorId,
    ) -> Vec<StoredPost> {
        let Some(t) = self.topics.get(&topic) else {
            return Vec::new();
        };
        let held = t.positions.keys().filter(|id| ids.contains(id));
        let mut held: Vec<&Row> = held.filter_map(|id| t.post(id)).collect();
        held.sort_by_key(|row| row.event.id());
        let held = held.into_iter().take(limit as usize);
        held.map(|row| self.seen(t, row, reader)).collect()
    }

    /// See `Timeline::inbox`.
    pub(super) fn inbox(
        &self,
        topics: &BTreeSet<TopicId>,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Vec<InboxItem> {
        let mut all = Vec::new();
        for topic in topics {
            let Some(t) = self.topics.get(topic) else {
                continue;
            };
            let mut items = Vec::new();
            let is_shown = |row: &&Row| {
                row.event.author() != reader
                    && !self.is_muted(row)
                    && !t.is_deleted(row)
                    && !row.has_expired(self.now)
            };
            let mut reacted: BTreeMap<EventId, (&Row, BTreeSet<AuthorId>)> = BTreeMap::new();
            for row in t.rows.values().filter(is_shown) {
                match row.event.meaning() {
                    Meaning::Post { reply } => {
                        let reason = reply.and_then(|reply| t.why_in_inbox(row, reply, reader));
                        let reason = reason.or_else(|| {
                            let quote = row.event.quote()?;
                            let is_own = quote.author == Some(reader)
                                && self.topics.values().any(|t| {
                                    let quoted = t.row(&quote.id);
                                    quoted.is_some_and(|row| row.event.author() == reader)
                                });
                            let reason = match reply {
                                None => InboxReason::Quote,
                                Some(_) => InboxReason::Thread,
                            };
                            is_own.then_some(reason)
                        });
                        items.extend(reason.map(|reason| (reason, row, 0, row)));
                    }
                    Meaning::Reaction { target, .. } => {
                        let (last, who) = reacted
                            .entry(target)
                            .or_insert_with(|| (row, BTreeSet::new()));
                        *last = row;
                        who.insert(row.event.author());
                    }
                    _ => {}
                }
            }
            for (target, (last, who)) in reacted {
                let own = t.post(&target).filter(|post| post.event.author() == reader);
                let Some(post) = own.filter(|post| !t.is_deleted(post)) else {
                    continue;
                };
                let others = u32::try_from(who.len() - 1).expect("few");
                items.push((InboxReason::Reaction, last, others, post));
            }
            all.extend(
                items
                    .into_iter()
                    .map(|(reason, last, others, post)| InboxItem {
                        topic: *topic,
                        reason,
                        at: last.event.order().at(),
                        by: last.event.author(),
                        name: self.name(last.event.author()),
                        others,
                        reaction: match last.event.meaning() {
                            Meaning::Reaction { content, .. } => Some(content.to_owned()),
                            _ => None,
                        },
                        post: self.seen(t, post, reader),
                    }),
            );
        }
        all.retain(|item: &InboxItem| before.is_none_or(|before| item.at < before));
        all.sort_by_key(|item| Reverse((item.at, item.post.event.id())));
        all.truncate(limit as usize);
        all
    }

    pub(super) fn targets_of(&self, topic: TopicId, ids: &[EventId]) -> Vec<EventId> {
        let Some(t) = self.topics.get(&topic) else {
            return Vec::new();
        };
        let target = |id: &EventId| match t.row(id)?.event.meaning() {
            Meaning::Reaction { target, .. } | Meaning::Edit { target, .. } => Some(target),
            _ => None,
        };
        ids.iter().filter_map(target).collect()
    }

    pub(super) fn edits_of(&self, topic: TopicId, post: EventId) -> Vec<EventId> {
        let t = self.topics.get(&topic);
        let post = t.and_then(|t| Some((t, t.post(&post)?)));
        let edits = post.map(|(t, post)| t.edits(post).map(|edit| edit.id).collect());
        edits.unwrap_or_default()
    }

    /// Whether a search passes over a post.
    pub(super) fn is_deleted(&self, topic: TopicId, row: &Row) -> bool {
        self.topics.get(&topic).is_some_and(|t| t.is_deleted(row))
    }

    pub(super) fn seen(&self, t: &Topic, row: &Row, reader: AuthorId) -> StoredPost {
        let quote = self.quote(t, &row.event, row.received_at, reader);
        StoredPost {
            quote,
            ..self.seen_alone(t, row, reader)
        }
    }

    /// Builds a post as the reader sees it, without the post that it quotes.
    pub(super) fn seen_alone(&self, t: &Topic, row: &Row, reader: AuthorId) -> StoredPost {
        let id = row.event.id();
        let author = row.event.author();
        let stored = row.stored();
        StoredPost {
            event: stored.event,
            received_at: stored.received_at,
            state: stored.state,
            name: self.name(author),
            answers: self.count_answers(t, id),
            reactions: self.count_reactions(t, id, reader),
            deleted_at: t.deleted_at(id, author),
            edited: t.edits(row).next(),
            bookmarked_at: t.bookmarked_at(id),
            quote: None,
        }
    }

    pub(super) fn is_muted(&self, row: &Row) -> bool {
        self.muted.contains(&row.event.author())
    }

    fn count_answers(&self, t: &Topic, root: EventId) -> ReplySummary {
        let answers = t.answers(root);
        let counted = answers.filter(|row| !self.is_muted(row) && !t.is_deleted(row));
        let counted: Vec<&Row> = counted.collect();
        ReplySummary {
            count: u32::try_from(counted.len()).expect("few"),
            last: counted.last().map(|row| LastReply {
                author: row.event.author(),
                name: self.name(row.event.author()),
                at: row.event.order().at(),
            }),
        }
    }

    fn count_reactions(&self, t: &Topic, id: EventId, reader: AuthorId) -> Vec<ReactionCount> {
        // Later ones of the same author take the place of earlier ones.
        let mut latest: BTreeMap<(&str, AuthorId), &Row> = BTreeMap::new();
        let is_there = |row: &&Row| {
            row.event.as_nostr().kind == nostr::event::Kind::Reaction
                && !self.is_muted(row)
                && !row.has_expired(t.now)
        };
        for row in t.rows.values().filter(is_there) {
            if let Meaning::Reaction { target, content } = row.event.meaning()
                && target == id
            {
                latest.insert((content, row.event.author()), row);
            }
        }
        let mut counts: Vec<ReactionCount> = Vec::new();
        for ((content, author), row) in latest {
            if t.is_deleted(row) {
                continue;
            }
            if counts.last().is_none_or(|last| last.content != content) {
                counts.push(ReactionCount {
                    content: content.to_owned(),
                    count: 0,
                    own: None,
                    by: Vec::new(),
                });
            }
            if let Some(last) = counts.last_mut() {
                last.count += 1;
                if last.by.len() < REACTORS_NAMED_MAX {
                    last.by.push((author, self.name(author)));
                }
                last.own = last.own.or((author == reader).then(|| row.event.id()));
            }
        }
        ReactionCount::drop_rare(&mut counts);
        counts
    }

    pub(super) fn name(&self, author: AuthorId) -> Option<String> {
        let told = self.profile(author)?;
        told.profile.name().map(str::to_owned)
    }

    pub(super) fn profile_in(&self, t: &Topic, author: AuthorId) -> Option<StoredProfile> {
        let (event, profile) = t.latest_profile(author)?;
        let at = event.order().at();
        Some(StoredProfile { profile, at })
    }

    pub(super) fn profile(&self, author: AuthorId) -> Option<StoredProfile> {
        let told = self.topics.values();
        let told = told.filter_map(|t| self.profile_in(t, author));
        let recorded = self.profiles.get(&author).cloned();
        told.chain(recorded).max_by_key(|told| told.at)
    }

    pub(super) fn names(&self, limit: u32) -> Vec<(AuthorId, String)> {
        let authors = self.topics.values().flat_map(|t| t.rows.values());
        let authors = authors.map(|row| row.event.author());
        let mut authors: Vec<AuthorId> = authors.chain(self.profiles.keys().copied()).collect();
        authors.sort();
        authors.dedup();
        let told = authors.into_iter();
        let told = told.filter_map(|author| Some((author, self.profile(author)?)));
        let told = told.filter(|(_, told)| told.profile.name().is_some());
        let mut told: Vec<(AuthorId, StoredProfile)> = told.collect();
        told.sort_by_key(|(_, told)| std::cmp::Reverse(told.at));
        told.truncate(limit as usize);
        told.into_iter()
            .map(|(author, told)| (author, told.profile.name))
            .collect()
    }
}

impl Topic {
    fn latest_profile(&self, author: AuthorId) -> Option<(&SignedEvent, Profile)> {
        // Check the kind first, because this runs for the author of every post.
        let is_profile = |row: &&Row| row.event.as_nostr().kind == nostr::event::Kind::Metadata;
        let told = self.rows.values().filter(is_profile);
        let told = told.filter(|row| row.event.author() == author);
        let told = told.filter_map(|row| match row.event.meaning() {
            Meaning::Profile(profile) => Some((&row.event, profile)),
            _ => None,
        });
        // Of two profiles with the same timestamp, the one with the lower id wins (NIP-01).
        told.max_by_key(|(event, _)| (event.order().at(), Reverse(event.id())))
    }
}
