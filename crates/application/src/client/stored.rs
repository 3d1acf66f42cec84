//! The requests that need only a profile's database, and so work without a running node.
//!
//! A running node reads through them too, so both give the same answers. Must never wait for the
//! network.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, ClockView, Epoch, EventId, EventOrder, EventRef, TopicId, TopicKeys, TopicName,
    TopicRef, UnixMs, event, search::SearchQuery, topic::Visibility,
};

use super::{
    Before, FindQuery, InboxQuery, Profile, ReadQuery,
    safety_words::SafetyWordsCache,
    scope::{Source, merged},
    titles::FoundedNames,
};
use crate::{
    Code, Failure,
    engine::{Engine, Roster},
    ports::{
        Clock, EventStore, InboxItem, InboxReason, JoinedTopic, Limits, Page, SearchHit, TopicBook,
    },
    use_cases::{browsers::Browsers, files::Library},
    views::{
        AuthorView, Counters, DiscoveryView, FlowView, FoundView, InboxItemView, LimitsView,
        PostView, ProcessView, ProfileView, Standing, StatusView, TopicView, TrafficView,
    },
};

/// Most posts of one page.
pub const PAGE_POSTS_MAX: u32 = 1_000;

/// Most posts that the error for an ambiguous id lists.
const MATCHES_MAX: u32 = 5;

/// How many of a topic's newest events are searched for its name.
const NAMING_EVENTS_MAX: u32 = 64;

/// Page size and page limit of the search for mentions. It is bounded because a name may be a common word.
const MENTIONS_PAGE: u32 = 100;
const MENTION_PAGES_MAX: u32 = 20;

/// The database of a profile, with what is known about the profile.
pub(crate) struct Stored {
    pub(crate) store: Arc<dyn EventStore>,
    pub(crate) book: Arc<dyn TopicBook>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) profile: Profile,
    pub(crate) library: Option<Arc<Library>>,
    pub(crate) browsers: Option<Arc<Browsers>>,
    /// The engine of a running node, which has the circles at hand.
    pub(crate) engine: Option<Engine>,
    pub(crate) safety_words: SafetyWordsCache,
    pub(crate) founded_names: FoundedNames,
}

impl Stored {
    pub(super) async fn topics(&self) -> Result<Vec<TopicView>, Failure> {
        let mut views = Vec::new();
        for topic in self.list_joined().await? {
            let is_private = topic.visibility == Visibility::Private;
            if !(is_private && topic.name.is_of_devices()) {
                views.push(self.view(topic).await?);
            }
        }
        self.complete(&mut views).await?;
        Ok(views)
    }

    pub(super) async fn topic(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let mut view = [self.view(self.find(topic).await?).await?];
        self.complete(&mut view).await?;
        let [view] = view;
        Ok(view)
    }

    /// Resolves a topic for reading: a joined one, or one that was left and still has events.
    pub(super) async fn find_readable(&self, topic: &TopicRef) -> Result<JoinedTopic, Failure> {
        let not_joined = match self.find(topic).await {
            Err(error) if error.code == Code::NotJoined => error,
            found => return found,
        };
        if let Some(left) = self.left_private(topic).await? {
            return Ok(left);
        }
        // The book forgets a topic that was left. The id of a public one follows from its name.
        let names = match topic {
            TopicRef::Name(name) => vec![name.clone(), name.current()],
            TopicRef::IdPrefix(digits) => Vec::from_iter(self.public_name(digits).await?),
        };
        for name in names {
            let keys = TopicKeys::public(name);
            if self.store.count(keys.id).await? > 0 {
                return Ok(JoinedTopic::of(&keys, UnixMs(0)));
            }
        }
        Err(not_joined)
    }

    /// The name of the public topic with this whole id, as its events tell it.
    async fn public_name(&self, digits: &str) -> Result<Option<TopicName>, Failure> {
        let Ok(id) = digits.parse::<TopicId>() else {
            return Ok(None);
        };
        let events = self.store.newest(id, NAMING_EVENTS_MAX, None).await?;
        let tags = events.iter().flat_map(|stored| stored.event.tags());
        let mut names = tags.filter_map(|tag| match tag {
            [kind, name, ..] if kind == event::TOPIC_TAG => TopicName::kept(name).ok(),
            _ => None,
        });
        Ok(names.find(|name| TopicKeys::public(name.clone()).id == id))
    }

    /// The private topic or talk that had this name last, and is not joined and not erased.
    async fn left_private(&self, topic: &TopicRef) -> Result<Option<JoinedTopic>, Failure> {
        // For a topic that an earlier version left, only the log still has a name.
        let left = self.left_topics().await?.into_iter();
        let names = left.map(|left| (left.id, left.name));
        let names = names.chain(self.book.private_names().await?);
        let names = names.filter(|(_, name)| !name.is_of_devices());
        for (id, name) in topic
            .resolve(names, |(id, name)| (name, id))
            .into_iter()
            .rev()
        {
            if self.book.joined_topic(id).await?.is_none() && self.store.count(id).await? > 0 {
                return Ok(Some(JoinedTopic {
                    id,
                    name,
                    visibility: Visibility::Private,
                    epoch: Epoch(0),
                    joined_at: UnixMs(0),
                }));
            }
        }
        Ok(None)
    }

    /// The view of a topic that was left, as [`find_readable`](Self::find_readable) resolves it.
    pub(super) async fn left_view(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let mut view = [self.view(self.find_readable(topic).await?).await?];
        self.complete(&mut view).await?;
        let [mut view] = view;
        view.standing = (view.visibility == Visibility::Private).then_some(Standing::Left);
        Ok(view)
    }

    /// Adds to the views of private topics the epoch that the log names, and describes all.
    async fn complete(&self, views: &mut [TopicView]) -> Result<(), Failure> {
        if views
            .iter()
            .all(|view| view.visibility == Visibility::Public)
        {
            return self.describe(views).await;
        }
        for group in self.book.groups().await? {
            if let Some(view) = views
                .iter_mut()
                .find(|view| view.id == group.group.local_id())
                && let Some(roster) = Roster::stored(group, self.now())
                && let Some(best) = roster.state.epochs.first()
            {
                view.epoch = best.epoch;
            }
        }
        self.describe(views).await
    }

    pub(super) async fn read(
        &self,
        source: &Source,
        query: &ReadQuery,
    ) -> Result<Vec<PostView>, Failure> {
        let before = match query.before {
            None => None,
            Some(Before::Time(at)) => Some(EventOrder::before(at)),
            Some(Before::Event(id)) => Some(self.order_in(source, id).await?),
        };
        let page = Page {
            limit: query.limit.min(PAGE_POSTS_MAX),
            before,
            author: query.author,
            roots: query.roots,
        };
        let mut posts = self.own_outside(source, page).await?;
        for topic in source.all_shown() {
            let more = self.store.posts(topic, page, self.profile.author).await?;
            posts = merged(source.views_of(topic, more), posts);
        }
        posts.truncate(page.limit as usize);
        Ok(posts)
    }

    pub(super) async fn read_from(
        &self,
        source: &Source,
        id: EventId,
        limit: u32,
    ) -> Result<Vec<PostView>, Failure> {
        let from = self.order_in(source, id).await?;
        let limit = limit.min(PAGE_POSTS_MAX);
        let reader = self.profile.author;
        let mut posts = Vec::new();
        for topic in source.all_shown() {
            let more = self.store.posts_from(topic, from, limit, reader).await?;
            posts.extend(source.views_of(topic, more));
        }
        let mut own = self
            .own_outside(source, Page::newest(PAGE_POSTS_MAX))
            .await?;
        own.retain(|post| post.event.order() >= from);
        let posts = merged(posts, own).into_iter().rev();
        Ok(posts.take(limit as usize).collect())
    }

    pub(super) async fn thread(
        &self,
        source: &Source,
        root: EventId,
    ) -> Result<Vec<PostView>, Failure> {
        let limit = PAGE_POSTS_MAX;
        let reader = self.profile.author;
        let mut posts = Vec::new();
        // A thread lies in one topic.
        for topic in source.all_shown() {
            posts.extend(
                source.views_of(topic, self.store.thread(topic, root, limit, reader).await?),
            );
        }
        let mut own = self.own_outside(source, Page::newest(limit)).await?;
        own.retain(|post| post.event.id() == root || post.reply.is_some_and(|it| it.root == root));
        if !own.is_empty() {
            posts = merged(posts, own);
            posts.sort_by_key(|post| (post.event.id() != root, post.event.order()));
        }
        Ok(posts)
    }

    pub(super) async fn posts(
        &self,
        topic: TopicId,
        mut ids: Vec<EventId>,
    ) -> Result<Vec<PostView>, Failure> {
        let reader = self.profile.author;
        ids.truncate(PAGE_POSTS_MAX as usize);
        let posts = self.store.posts_by_id(topic, ids, reader).await?;
        Ok(posts.into_iter().map(PostView::from).collect())
    }

    /// A post of either topic: whoever names it wants it, also from outside the circle.
    pub(super) async fn find_post(
        &self,
        joined: &JoinedTopic,
        source: &Source,
        post: EventRef,
    ) -> Result<PostView, Failure> {
        let reader = self.profile.author;
        let mut matches = Vec::new();
        for topic in source.topics() {
            if matches.is_empty() {
                let within = self
                    .store
                    .posts_within(topic, post.ids(), MATCHES_MAX, reader);
                matches = source.views_of(topic, within.await?);
            }
        }
        if matches.len() > 1 {
            let ids: Vec<EventId> = matches.iter().map(|post| post.event.id()).collect();
            return Err(Failure::ambiguous_post(post, &ids));
        }
        let matches = matches.into_iter().next();
        matches.ok_or_else(|| Failure::no_post(&joined.name, post))
    }

    /// An author's profile. Name and description are `None` if none is stored.
    pub(super) async fn profile_of(&self, author: AuthorId) -> Result<ProfileView, Failure> {
        let (name, about) = match self.store.profile(author).await? {
            Some(stored) => (
                stored.profile.name().map(str::to_owned),
                stored.profile.about,
            ),
            None => (None, None),
        };
        let pubkey = author;
        Ok(ProfileView {
            author: AuthorView { pubkey, name },
            about,
        })
    }

    /// This profile's author, with their name.
    pub(super) async fn own_author(&self) -> Result<AuthorView, Failure> {
        Ok(self.profile_of(self.profile.author).await?.author)
    }

    /// Searches these topics.
    pub(super) async fn search(
        &self,
        topics: &[JoinedTopic],
        sources: &BTreeMap<TopicId, Source>,
        words: SearchQuery,
        query: &FindQuery,
    ) -> Result<Vec<FoundView>, Failure> {
        let before = query.before.map(EventOrder::before);
        let mut ids = Vec::from_iter(sources.values().flat_map(Source::all_shown));
        ids.sort();
        ids.dedup();
        let limit = query.limit.min(PAGE_POSTS_MAX);
        let reader = self.profile.author;
        let found = self.store.search(ids, words, limit, before, reader).await?;
        let view = |found: SearchHit| {
            let topic = showing(topics, sources, found.topic, found.stored.event.id())?;
            Some(FoundView {
                topic: topic.name.clone(),
                topic_id: topic.id,
                post: sources.get(&topic.id)?.view_of(found.topic, found.stored),
                matches: found.matches,
            })
        };
        Ok(found.into_iter().filter_map(view).collect())
    }

    pub(super) async fn inbox(
        &self,
        topics: &[JoinedTopic],
        sources: &BTreeMap<TopicId, Source>,
        query: InboxQuery,
    ) -> Result<Vec<InboxItemView>, Failure> {
        let ids = shown_ids(topics, sources);
        let limit = query.limit.min(PAGE_POSTS_MAX);
        let reader = self.profile.author;
        let before = query.before;
        let mut items = self.store.inbox(ids.clone(), reader, limit, before).await?;
        let replies = items.iter().map(|item| (item.topic, item.post.event.id()));
        let replies: BTreeSet<(TopicId, EventId)> = replies.collect();
        let mut mentions = self.mentions(ids, limit, before).await?;
        mentions.retain(|item| !replies.contains(&(item.topic, item.post.event.id())));
        items.append(&mut mentions);
        items.sort_by_key(|item| Reverse((item.at, item.post.event.id())));
        items.truncate(limit as usize);
        let view = |mut item: InboxItem| {
            let topic = showing(topics, sources, item.topic, item.post.event.id())?;
            item.topic = topic.id;
            Some(InboxItemView::of(item, topic.name.clone()))
        };
        Ok(items.into_iter().filter_map(view).collect())
    }

    /// Posts of others that mention this author: by name, or by `npub` as other clients do.
    async fn mentions(
        &self,
        topics: Vec<TopicId>,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<InboxItem>, Failure> {
        let own = self.own_author().await?;
        let name = own.name.unwrap_or_default();
        let key = own.pubkey.npub();
        let is_mention = |found: &SearchHit| {
            let text = found.stored.text();
            let is_named = event::is_mentioned(text, &name) || text.contains(&key);
            is_named && found.stored.event.author() != own.pubkey
        };
        let mut items: Vec<InboxItem> = Vec::new();
        for words in [&name, &key] {
            // A name may contain no searchable word.
            let Ok(words) = SearchQuery::parse(words) else {
                continue;
            };
            let mut next = before.map(EventOrder::before);
            let wanted = items.len() + limit as usize;
            for _ in 0..MENTION_PAGES_MAX {
                let topics = topics.clone();
                let words = words.clone();
                let search = self
                    .store
                    .search(topics, words, MENTIONS_PAGE, next, own.pubkey);
                let found = search.await?;
                let is_last = found.len() < MENTIONS_PAGE as usize;
                next = found.last().map(|found| found.stored.event.order());
                items.extend(found.into_iter().filter(is_mention).map(mention));
                if is_last || items.len() >= wanted {
                    break;
                }
            }
        }
        let mut seen = BTreeSet::new();
        items.retain(|item| seen.insert((item.topic, item.post.event.id())));
        Ok(items)
    }

    pub(super) async fn muted(&self) -> Result<Vec<AuthorView>, Failure> {
        let mut muted = Vec::new();
        for author in self.store.muted().await? {
            muted.push(self.profile_of(author).await?.author);
        }
        Ok(muted)
    }

    pub(super) async fn status(&self) -> Result<StatusView, Failure> {
        Ok(self.status_of(self.topics().await?, self.own_author().await?))
    }

    /// The status, with only the fields that need no running node filled in.
    pub(super) fn status_of(&self, topics: Vec<TopicView>, author: AuthorView) -> StatusView {
        let profile = &self.profile;
        StatusView {
            version: profile.version.clone(),
            profile: profile.name.clone(),
            author,
            peer_id: profile.peer_id,
            key_store: profile.key_store,
            pid: None,
            uptime_ms: 0,
            listen: Vec::new(),
            addresses: Vec::new(),
            clock: self.clock_view(&topics),
            topics,
            discovery: DiscoveryView::default(),
            other_copy: None,
            traffic: TrafficView::default(),
            process: ProcessView::default(),
        }
    }

    /// The clock estimate of the topic in which the most members reported their time.
    fn clock_view(&self, topics: &[TopicView]) -> ClockView {
        let estimates = topics.iter().map(|topic| topic.clock);
        estimates
            .filter(|clock| clock.members > 0)
            .max_by_key(|clock| clock.members)
            .unwrap_or_else(|| ClockView::of(Vec::new(), self.clock.is_synchronised()))
    }

    pub(super) fn now(&self) -> UnixMs {
        self.clock.now().unix
    }

    pub(super) async fn view(&self, topic: JoinedTopic) -> Result<TopicView, Failure> {
        let reader = self.profile.author;
        let summary = self.store.summary(topic.id, reader).await?;
        let is_full = topic.visibility == Visibility::Public
            && Limits::default().is_full(summary.bytes_max, summary.current_bytes);
        Ok(TopicView {
            posts: summary.posts,
            unread: summary.unread,
            late: summary.late,
            dated_ahead: summary.dated_ahead,
            last_post_at: summary.last_post_at,
            name: topic.name,
            id: topic.id,
            visibility: topic.visibility,
            epoch: topic.epoch,
            standing: None,
            talk: None,
            founder: None,
            replaced: None,
            replaces: None,
            circle_id: None,
            title: None,
            original_title: None,
            notify: None,
            last_post: None,
            state: None,
            neighbours: 0,
            complete_since: summary.complete_since(),
            stored_bytes: summary.bytes,
            spared_bytes: summary.spared_bytes,
            current_bytes: summary.current_bytes,
            ceiling_bytes: summary.bytes_max,
            fingerprint: None,
            complete_with: None,
            in_step: Vec::new(),
            out_of_step: Vec::new(),
            stalled: None,
            limits: LimitsView::reached(false, is_full),
            clock: ClockView::default(),
            counters: Counters::default(),
            flow: FlowView::default(),
        })
    }
}

fn shown_ids(topics: &[JoinedTopic], sources: &BTreeMap<TopicId, Source>) -> Vec<TopicId> {
    let shown = |topic: &JoinedTopic| sources.get(&topic.id).map(Source::shown);
    topics.iter().filter_map(shown).collect()
}

/// The topic that shows this post of the store's topic `holder`; `None` if a host has hidden it.
fn showing<'a>(
    topics: &'a [JoinedTopic],
    sources: &BTreeMap<TopicId, Source>,
    holder: TopicId,
    post: EventId,
) -> Option<&'a JoinedTopic> {
    let own = sources.values().find(|source| source.shown() == holder);
    let source = own.or_else(|| {
        sources
            .values()
            .find(|source| source.earlier.contains(&holder))
    })?;
    let topic = topics.iter().find(|topic| topic.id == source.topic)?;
    (!source.hides(post)).then_some(topic)
}

fn mention(found: SearchHit) -> InboxItem {
    let post = found.stored;
    InboxItem {
        topic: found.topic,
        reason: InboxReason::Mention,
        at: post.event.order().at(),
        by: post.event.author(),
        name: post.name.clone(),
        others: 0,
        reaction: None,
        post,
    }
}
