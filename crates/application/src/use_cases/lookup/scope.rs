//! Decides where a request reads its posts, because what the user sees as one topic may be several in the store.
//!
//! That happens in two cases:
//!
//! - A moderated public topic is stored twice. The *plain topic* has everybody's posts, and the *circle topic* only
//!   those of the *circle*: the founder, the moderators and the people whom they have approved. The client's [`Scope`]
//!   chooses between them.
//! - A private topic can replace *earlier* ones, for example when its owner recreates it after a theft. Their posts are
//!   shown with its own.
//!
//! The use cases that read posts first resolve their topic to a [`Source`], which lists those stored topics. Views and
//! events always carry the plain topic's id. For a topic that is neither moderated nor a replacement, this module must
//! change no answer. The plain scope, which scripts use, must never hide a post.

pub(crate) mod communities;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, EventId, EventOrder, TopicId, TopicName, TopicRef,
    circle::{Circle, Subject},
};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    ports::{
        JoinedTopic, Page, StoredPost, TopicSummary,
        circles::{Founders, read_circle},
    },
    use_cases::{
        context::{PAGE_POSTS_MAX, Stored},
        lookup::topics::names_circle,
    },
    views::{PostView, TopicView},
};

/// Whose posts a [`Client`](crate::Client) shows in a moderated public topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// Everybody's posts, as scripts see them.
    #[default]
    Plain,
    /// Only the posts of approved people and the reader's own, as screens show them.
    Circle,
}

/// The stored topics from which one request reads a topic, and the roles if it is moderated.
#[derive(Clone)]
pub(crate) struct Source {
    /// The plain or private topic.
    pub(crate) topic: TopicId,
    /// The roles and moderation decisions, if the user follows a founder in this topic. Its id is the circle topic's.
    pub(crate) circle: Option<Arc<Circle>>,
    pub(crate) scope: Scope,
    /// The private topics that this one has replaced, or the earlier direct messages with the same person.
    pub(crate) earlier: Vec<TopicId>,
}

impl Source {
    /// The source for a topic that is read by itself, without moderation or earlier topics.
    pub(crate) fn single(topic: TopicId) -> Self {
        Self {
            topic,
            circle: None,
            scope: Scope::Plain,
            earlier: Vec::new(),
        }
    }

    /// The roles, if the topic is moderated and the scope shows only approved people.
    pub(crate) fn shown_circle(&self) -> Option<&Circle> {
        self.circle
            .as_deref()
            .filter(|_| self.scope == Scope::Circle)
    }

    /// The stored topic from which pages of posts and counts come: the circle topic if the scope shows it, and
    /// otherwise `topic`.
    pub(crate) fn shown(&self) -> TopicId {
        self.shown_circle().map_or(self.topic, Circle::id)
    }

    /// In a moderated topic, the half that is not [`shown`](Self::shown): the plain topic if the circle topic is shown,
    /// and the reverse.
    pub(crate) fn other(&self) -> Option<TopicId> {
        let circle = self.circle.as_ref()?;
        Some(match self.scope {
            Scope::Plain => circle.id(),
            Scope::Circle => self.topic,
        })
    }

    /// Whether the founder or a moderator has hidden this post, and the scope leaves it out.
    pub(crate) fn hides(&self, post: EventId) -> bool {
        self.shown_circle()
            .is_some_and(|circle| circle.hidden_by(Subject::Post(post)).is_some())
    }

    /// Whether this author's posts are missing from the shown topic, because the author is not approved.
    pub(crate) fn lacks(&self, author: AuthorId) -> bool {
        self.shown_circle()
            .is_some_and(|circle| !circle.is_in(author))
    }

    /// All stored topics of this source, the shown one first.
    pub(crate) fn topics(&self) -> Vec<TopicId> {
        let mut topics = self.all_shown();
        topics.extend(self.other());
        topics
    }

    /// The [`shown`](Self::shown) topic, and the earlier ones.
    pub(crate) fn all_shown(&self) -> Vec<TopicId> {
        [&[self.shown()], &self.earlier[..]].concat()
    }

    /// The view of a post that is stored in the topic `holder`. If that is an earlier topic, the view names it.
    pub(crate) fn view_of(&self, holder: TopicId, post: StoredPost) -> PostView {
        PostView {
            earlier_topic_id: self.earlier.contains(&holder).then_some(holder),
            ..post.into()
        }
    }

    /// Like `view_of`, for several posts.
    pub(crate) fn views_of(&self, holder: TopicId, posts: Vec<StoredPost>) -> Vec<PostView> {
        posts
            .into_iter()
            .map(|post| self.view_of(holder, post))
            .collect()
    }

    /// Switches to the circle's scope if the request has named the circle topic by its id.
    pub(crate) fn select(&mut self, topic: &TopicRef) {
        if self
            .circle
            .as_ref()
            .is_some_and(|it| names_circle(topic, it.id()))
        {
            self.scope = Scope::Circle;
        }
    }
}

/// The founder or moderator who has hidden this post or its author, if any has.
pub(crate) fn hider(circle: &Circle, post: &PostView) -> Option<AuthorId> {
    circle
        .hidden_by(Subject::Post(post.event.id()))
        .or_else(|| circle.hidden_by(Subject::Key(post.author.pubkey)))
}

impl Stored {
    /// Finds the topic that a request names, even if the user has left it, and returns it with its source.
    pub(crate) async fn resolve_source(
        &self,
        topic: &TopicRef,
        scope: Scope,
    ) -> Result<(JoinedTopic, Source), Failure> {
        let joined = self.find_readable(topic).await?;
        let mut source = self.load_source(joined.id, &joined.name, scope).await?;
        source.select(topic);
        Ok((joined, source))
    }

    pub(crate) async fn load_source(
        &self,
        topic: TopicId,
        name: &TopicName,
        scope: Scope,
    ) -> Result<Source, Failure> {
        let founder = Founders::read(self.book.as_ref(), topic).await?.chosen;
        let mut source = self.build_source(topic, name, founder, scope).await?;
        source.earlier = self.list_earlier_topics(topic).await?;
        Ok(source)
    }

    /// The sources of these topics, by the id of the plain or private topic.
    pub(crate) async fn load_sources(
        &self,
        topics: &[JoinedTopic],
        scope: Scope,
    ) -> Result<BTreeMap<TopicId, Source>, Failure> {
        let founders = self.list_founders().await?;
        let continuing = self.list_continuing_topics().await?;
        let mut sources = BTreeMap::new();
        for topic in topics {
            let founder = founders.get(&topic.id).copied();
            let source = self.build_source(topic.id, &topic.name, founder, scope);
            let mut source = source.await?;
            if continuing.contains(&topic.id) {
                source.earlier = self.list_earlier_topics(topic.id).await?;
            }
            sources.insert(topic.id, source);
        }
        Ok(sources)
    }

    /// Builds a source without its earlier topics.
    async fn build_source(
        &self,
        topic: TopicId,
        name: &TopicName,
        founder: Option<AuthorId>,
        scope: Scope,
    ) -> Result<Source, Failure> {
        // Take the roles from the running topic, which has them in memory. Without a node, or if the topic still
        // follows another founder, compute them from the store.
        let running = || self.engine.as_ref()?.topic(&topic)?.circle();
        let circle = match founder {
            None => None,
            Some(founder) => Some(match running().filter(|it| it.founder() == founder) {
                Some(circle) => circle,
                None => Arc::new(read_circle(self.store.as_ref(), name, founder).await?),
            }),
        };
        Ok(Source {
            topic,
            circle,
            scope,
            earlier: Vec::new(),
        })
    }

    /// The counts of the shown topic. A post that the founder or a moderator has hidden does not count as unread.
    pub(crate) async fn summarise_shown(&self, source: &Source) -> Result<TopicSummary, Failure> {
        let topic = source.shown();
        let me = self.profile.author;
        let mut summary = self.store.summary(topic, me).await?;
        let Some(circle) = source.shown_circle().filter(|_| summary.unread > 0) else {
            return Ok(summary);
        };
        // The store knows nothing of moderation. So find the hidden posts that it has counted as unread, and subtract
        // them. A label is one signed decision of a moderator.
        let hidden = circle.labels().filter_map(|label| match label.subject {
            Subject::Post(id) if source.hides(id) => Some(id),
            _ => None,
        });
        let hidden = Vec::from_iter(BTreeSet::from_iter(hidden));
        if hidden.is_empty() {
            return Ok(summary);
        }
        let unread = self.store.unread_among(topic, hidden, me).await?;
        let marks = self.store.read_marks().await?;
        let mark = marks.into_iter().find(|(id, _)| *id == topic);
        for post in self.store.get(topic, Vec::from_iter(unread)).await? {
            // An unread post is *late* if it sorts before the read mark, because it arrived after later ones were read.
            let is_late = mark.is_some_and(|(_, mark)| post.event.order() <= mark);
            summary.unread = summary.unread.saturating_sub(1);
            summary.late = summary.late.saturating_sub(is_late.into());
        }
        Ok(summary)
    }

    /// The counts of the circle topic, if the topic has a founder.
    pub(crate) async fn summarise_circle(
        &self,
        view: &TopicView,
    ) -> Result<Option<TopicSummary>, Failure> {
        let Some(founder) = &view.founder else {
            return Ok(None);
        };
        let source = self.build_source(view.id, &view.name, Some(founder.pubkey), Scope::Circle);
        Ok(Some(self.summarise_shown(&source.await?).await?))
    }

    /// Replaces the counts of the plain topic with those of its circle topic.
    pub(crate) async fn count_circle(&self, view: &mut TopicView) -> Result<(), Failure> {
        if let Some(summary) = self.summarise_circle(view).await? {
            view.posts = summary.posts;
            view.unread = summary.unread;
            view.late = summary.late;
            view.last_post_at = summary.last_post_at;
            view.complete_since = summary.complete_since();
        }
        Ok(())
    }

    /// Finds the stored topic that holds an event, trying the shown one first. Returns it with the event's position.
    pub(crate) async fn locate_event(
        &self,
        source: &Source,
        id: EventId,
    ) -> Result<Option<(TopicId, EventOrder)>, Failure> {
        for topic in source.topics() {
            if let Some(stored) = self.store.get(topic, vec![id]).await?.pop() {
                return Ok(Some((topic, stored.event.order())));
            }
        }
        Ok(None)
    }

    /// The position of an event in whichever of the source's topics has it.
    pub(crate) async fn find_order(
        &self,
        source: &Source,
        id: EventId,
    ) -> Result<EventOrder, Failure> {
        let found = self.locate_event(source, id).await?;
        Ok(found.ok_or_else(|| Failure::no_event(id))?.1)
    }

    /// The stored topic that has a post of `topic`. If a flood of spam has pushed the post out of the plain topic, the
    /// circle topic may still have it.
    pub(crate) async fn find_holder(
        &self,
        topic: &JoinedTopic,
        id: EventId,
    ) -> Result<TopicId, Failure> {
        let source = self
            .load_source(topic.id, &topic.name, Scope::Plain)
            .await?;
        let found = self.locate_event(&source, id).await?;
        Ok(found.map_or(topic.id, |(holder, _)| holder))
    }

    /// Returns the posts with these ids from one stored topic. An id that is not a post there is skipped.
    pub(crate) async fn get_stored_posts(
        &self,
        topic: TopicId,
        mut ids: Vec<EventId>,
    ) -> Result<Vec<PostView>, Failure> {
        let reader = self.profile.author;
        ids.truncate(PAGE_POSTS_MAX as usize);
        let posts = self.store.posts_by_id(topic, ids, reader).await?;
        Ok(posts.into_iter().map(PostView::from).collect())
    }

    /// Returns the posts with these ids from all of a source's topics, leaving out what the scope does not show.
    pub(crate) async fn get_shown_posts(
        &self,
        source: &Source,
        mut ids: Vec<EventId>,
    ) -> Result<Vec<PostView>, Failure> {
        ids.truncate(PAGE_POSTS_MAX as usize);
        let mut posts = Vec::new();
        for topic in source.all_shown() {
            let found = self
                .store
                .posts_by_id(topic, ids.clone(), self.profile.author);
            posts.extend(source.views_of(topic, found.await?));
        }
        // Look for the rest in the other half of a moderated topic. The plain scope takes all that it finds there. The
        // circle scope takes only the user's own posts, which they see even while they are not approved.
        if let Some(other) = source.other() {
            ids.retain(|id| posts.iter().all(|post| post.event.id() != *id));
            let more = self.get_stored_posts(other, ids).await?.into_iter();
            let me = self.profile.author;
            posts.extend(more.filter(|it| source.scope == Scope::Plain || it.author.pubkey == me));
        }
        Ok(posts)
    }

    /// A page of the user's own posts while the user is not approved. They are only in the plain topic, but are shown
    /// to their author all the same.
    pub(crate) async fn list_own_outside(
        &self,
        source: &Source,
        page: Page,
    ) -> Result<Vec<PostView>, Failure> {
        let me = self.profile.author;
        if !source.lacks(me) || page.author.is_some_and(|author| author != me) {
            return Ok(Vec::new());
        }
        let page = Page {
            author: Some(me),
            ..page
        };
        let posts = self.store.posts(source.topic, page, me).await?;
        Ok(posts.into_iter().map(PostView::from).collect())
    }

    /// In a moderated topic, adds to each post its author's role and who has hidden it. If the scope leaves out hidden
    /// posts, a quote of one loses the quoted post.
    pub(crate) async fn add_roles(
        &self,
        source: &Source,
        posts: &mut [&mut PostView],
    ) -> Result<(), Failure> {
        let Some(circle) = &source.circle else {
            return Ok(());
        };
        // A bookmark is stored under only one of the two topics, so look for it under the other one too.
        let mut bookmarks = self.store.bookmark_records().await?;
        bookmarks.retain(|it| it.is_kept && Some(it.topic) == source.other());
        for post in posts {
            post.role = Some(circle.role(post.author.pubkey));
            if let Some(host) = hider(circle, post) {
                post.hidden_by = Some(self.get_author(host).await?);
            }
            if let Some(kept) = bookmarks.iter().find(|it| it.post == post.event.id()) {
                post.bookmarked_at = Some(kept.at);
            }
            if let Some(quote) = &mut post.quote
                && let Some(circle) = source.shown_circle()
                && let Some(host) = quote.post.as_ref().and_then(|it| hider(circle, it))
            {
                (quote.post, quote.hidden_by) = (None, Some(self.get_author(host).await?));
            }
        }
        Ok(())
    }
}

/// Merges two lists of posts into one, newest first and without duplicates.
pub(crate) fn merged(mut posts: Vec<PostView>, more: Vec<PostView>) -> Vec<PostView> {
    posts.extend(more);
    posts.sort_by_key(|post| Reverse(post.event.order()));
    posts.dedup_by_key(|post| post.event.id());
    posts
}
