//! Reads pages of posts, threads and single posts.
//!
//! What the user sees as one topic may be several in the store: a community has a second topic with only the posts of
//! approved people, and a private topic also shows the posts of the topics that it has replaced. So each request first
//! loads the `Source`, which lists the stored topics to read. The `Scope` says whether a community shows everybody's
//! posts, or only those of approved people.
//!
//! A request reads from those topics and merges the results. Then it completes each post with its author's role, its
//! delivery and the like.

use kukuri_domain::{
    AuthorId, EventId, EventOrder, EventRef, TopicId, TopicRef, UnixMs, topic::Visibility,
};
use serde::{Deserialize, Serialize};

use crate::{
    Code, Failure,
    catalogue::problems::PostProblem,
    ports::{JoinedTopic, Page},
    use_cases::{
        context::{Local, PAGE_POSTS_MAX, Stored},
        lookup::scope::{Scope, Source, merged},
    },
    views::{PostView, TopicView},
};

/// Most posts that the error for an ambiguous id lists.
const MATCHES_MAX: u32 = 5;

/// Where a page of posts ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Before {
    /// Before this event.
    Event(EventId),
    /// Before this time, by the clocks of the authors.
    Time(UnixMs),
}

/// A request for a page of posts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReadQuery {
    /// The topic to read.
    pub topic: TopicRef,
    /// The most posts to return, up to [`PAGE_POSTS_MAX`].
    pub limit: u32,
    /// Only posts before this point. `None` asks for the newest.
    #[serde(default)]
    pub before: Option<Before>,
    /// Only posts of this author.
    #[serde(default)]
    pub author: Option<AuthorId>,
    /// Only the first posts of threads, and answers to posts that are not here.
    #[serde(default)]
    pub roots: bool,
}

impl ReadQuery {
    /// The newest posts of a topic.
    pub fn newest(topic: impl Into<TopicRef>, limit: u32) -> Self {
        Self {
            topic: topic.into(),
            limit,
            before: None,
            author: None,
            roots: false,
        }
    }
}

/// Posts of a topic, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Posts {
    /// The topic.
    pub topic: TopicView,
    /// Its posts.
    pub posts: Vec<PostView>,
    /// Unread posts that arrived late, and so are older than this page. They come oldest first, up to the same limit,
    /// and only with the newest page of an unfiltered query. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub earlier: Vec<PostView>,
}

impl Local {
    pub(crate) async fn read_posts(
        &self,
        query: &ReadQuery,
        scope: Scope,
    ) -> Result<Posts, Failure> {
        let stored = self.stored();
        // A topic that was left can still be read.
        let mut topic = match self.load_topic_view(&query.topic).await {
            Err(error) if error.code == Code::NotJoined => {
                stored.load_left_view(&query.topic).await?
            }
            joined => joined?,
        };
        let mut source = stored.load_source(topic.id, &topic.name, scope).await?;
        // A request that names a community's circle topic by its id gets only the posts of approved people. Whenever
        // only those are shown, the topic's view counts only those too.
        source.select(&query.topic);
        if source.shown_circle().is_some() {
            stored.count_circle(&mut topic).await?;
        }
        let posts = stored.read_posts(&source, query).await?;
        let mut posts = self.complete_posts(&source, posts).await?;
        // The newest page begins with what the user has written while waiting to be let in. A direct message has those
        // in its view.
        let is_newest = query.before.is_none() && query.author.is_none();
        if is_newest && topic.visibility == Visibility::Private && topic.talk.is_none() {
            let mut unsent = stored.list_unsent_posts(topic.id).await?;
            unsent.retain(|it| posts.iter().all(|post| post.event.id() != it.event.id()));
            posts.splice(..0, unsent.into_iter().rev());
            posts.truncate(query.limit as usize);
        }
        // A post that arrives late sorts among older ones, and may lie before this page. Return such unread posts too,
        // so that the user does not miss them.
        let mut earlier = Vec::new();
        if topic.late > 0 && query.before.is_none() && query.author.is_none() && !query.roots {
            earlier = self
                .list_late_posts(&query.topic, query.limit, scope)
                .await?;
            let oldest = posts.last().map(|post| post.event.order());
            earlier.retain(|post| Some(post.event.order()) < oldest);
        }
        Ok(Posts {
            topic,
            posts,
            earlier,
        })
    }

    /// Reads the post `id` and those after it, oldest first.
    pub(crate) async fn read_posts_from(
        &self,
        topic: &TopicRef,
        id: EventId,
        limit: u32,
        scope: Scope,
    ) -> Result<Vec<PostView>, Failure> {
        let stored = self.stored();
        let (_, source) = stored.resolve_source(topic, scope).await?;
        let from = stored.find_order(&source, id).await?;
        let limit = limit.min(PAGE_POSTS_MAX);
        let reader = stored.profile.author;
        let mut posts = Vec::new();
        for topic in source.all_shown() {
            let more = stored.store.posts_from(topic, from, limit, reader).await?;
            posts.extend(source.views_of(topic, more));
        }
        let mut own = stored
            .list_own_outside(&source, Page::newest(PAGE_POSTS_MAX))
            .await?;
        own.retain(|post| post.event.order() >= from);
        let oldest_first = merged(posts, own).into_iter().rev();
        let posts = oldest_first.take(limit as usize).collect();
        self.complete_posts(&source, posts).await
    }

    pub(crate) async fn read_thread(
        &self,
        topic: &TopicRef,
        root: EventId,
        scope: Scope,
    ) -> Result<Vec<PostView>, Failure> {
        let stored = self.stored();
        let (_, source) = stored.resolve_source(topic, scope).await?;
        let limit = PAGE_POSTS_MAX;
        let reader = stored.profile.author;
        let mut posts = Vec::new();
        // A thread never spans topics, so at most one of these has it.
        for topic in source.all_shown() {
            let more = stored.store.thread(topic, root, limit, reader).await?;
            posts.extend(source.views_of(topic, more));
        }
        let mut own = stored
            .list_own_outside(&source, Page::newest(limit))
            .await?;
        own.retain(|post| post.event.id() == root || post.reply.is_some_and(|it| it.root == root));
        if !own.is_empty() {
            posts = merged(posts, own);
            posts.sort_by_key(|post| (post.event.id() != root, post.event.order()));
        }
        self.complete_posts(&source, posts).await
    }

    /// Reads posts by their ids.
    ///
    /// If none is stored, it looks among the *unsent* messages. The user wrote those in a topic that has not
    /// let this device in yet, and they become posts when it does.
    pub(crate) async fn get_posts(
        &self,
        topic: &TopicRef,
        ids: Vec<EventId>,
        scope: Scope,
    ) -> Result<Vec<PostView>, Failure> {
        let (_, source) = self.stored().resolve_source(topic, scope).await?;
        let posts = self.stored().get_shown_posts(&source, ids.clone()).await?;
        let mut posts = self.complete_posts(&source, posts).await?;
        if posts.is_empty() {
            posts = self.stored().list_unsent_posts(source.topic).await?;
            posts.retain(|post| ids.contains(&post.event.id()));
        }
        Ok(posts)
    }

    /// Finds a post by its id or the start of it. Like `get_posts`, it also looks among the unsent messages.
    pub(crate) async fn find_post(
        &self,
        topic: &TopicRef,
        id: EventRef,
        scope: Scope,
    ) -> Result<PostView, Failure> {
        let (topic, source) = self.stored().resolve_source(topic, scope).await?;
        let ids = id.ids();
        let mut post = match self.stored().find_post(&topic, &source, id).await {
            Ok(post) => post,
            Err(failure) => {
                let waiting = self.stored().list_unsent_posts(source.topic).await?;
                let mut waiting = waiting.into_iter();
                return waiting
                    .find(|post| ids.contains(&post.event.id()))
                    .ok_or(failure);
            }
        };
        self.complete_views(&source, vec![&mut post]).await?;
        Ok(post)
    }

    /// Finds the post that the user wrote last in a topic. Returns `None` if there is none, or it is no longer shown.
    pub(crate) async fn find_last_own_post(
        &self,
        topic: &TopicRef,
        scope: Scope,
    ) -> Result<Option<PostView>, Failure> {
        // Require a running node. Only a node migrates the database, and an old schema has no order of arrival.
        self.node()?;
        let stored = self.stored();
        let id = stored.find_readable(topic).await?.id;
        let last = stored.store.last_written(id, stored.profile.author).await?;
        Ok(self
            .get_posts(topic, Vec::from_iter(last), scope)
            .await?
            .pop())
    }

    /// Lists the unread posts that arrived after a newer one had been read.
    pub(crate) async fn list_late_posts(
        &self,
        topic: &TopicRef,
        limit: u32,
        scope: Scope,
    ) -> Result<Vec<PostView>, Failure> {
        let stored = self.stored();
        let (_, source) = stored.resolve_source(topic, scope).await?;
        let limit = limit.min(PAGE_POSTS_MAX);
        let mut posts = stored
            .store
            .late_posts(source.shown(), limit, stored.profile.author)
            .await?;
        posts.retain(|post| !source.hides(post.event.id()));
        self.complete_posts(&source, posts.into_iter().map(PostView::from).collect())
            .await
    }
}

impl Stored {
    pub(crate) async fn read_posts(
        &self,
        source: &Source,
        query: &ReadQuery,
    ) -> Result<Vec<PostView>, Failure> {
        let before = match query.before {
            None => None,
            Some(Before::Time(at)) => Some(EventOrder::before(at)),
            Some(Before::Event(id)) => Some(self.find_order(source, id).await?),
        };
        let page = Page {
            limit: query.limit.min(PAGE_POSTS_MAX),
            before,
            author: query.author,
            roots: query.roots,
        };
        // If a community has not approved the user, the shown topic lacks their own posts. They see them all the same,
        // so `list_own_outside` reads them from the topic that has everybody's posts.
        let mut posts = self.list_own_outside(source, page).await?;
        for topic in source.all_shown() {
            let more = self.store.posts(topic, page, self.profile.author).await?;
            posts = merged(source.views_of(topic, more), posts);
        }
        posts.truncate(page.limit as usize);
        Ok(posts)
    }

    /// Finds the post that a quote or a forward of `id` copies: that post, or the original if it is a repost.
    /// `holder` is the topic of the store that has `id`. Also returns whether the original is from another topic.
    pub(super) async fn find_copyable(
        &self,
        topic: &JoinedTopic,
        holder: TopicId,
        id: EventId,
    ) -> Result<(PostView, bool), Failure> {
        let post = self.get_stored_posts(holder, vec![id]).await?.pop();
        let mut post = post.ok_or_else(|| Failure::no_post(&topic.name, id.into()))?;
        let is_repost = post.deleted_at.is_none() && post.words().is_empty();
        let mut is_foreign = false;
        if let Some(quote) = post.quote.take_if(|_| is_repost) {
            is_foreign = quote.from.is_some();
            let missing = || Failure::no_post(&topic.name, quote.id.into());
            post = *quote.post.ok_or_else(missing)?;
        }
        if post.deleted_at.is_some() {
            let id = post.event.id();
            return Err(PostProblem::PostDeleted { id }.into());
        }
        if post.event.expires_at().is_some() {
            return Err(PostProblem::CopyOfExpiringPost.into());
        }
        Ok((post, is_foreign))
    }

    /// Finds a post by its id or the start of it. In a community this also finds a post that is not approved, because
    /// the user has asked for exactly that one.
    pub(crate) async fn find_post(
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
}
