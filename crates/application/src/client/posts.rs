//! Posts as requests return them: with the post that each replies to, the state of its files, and the delivery of own ones.
//!
//! Must never show the text of a parent that was deleted or hidden, or whose author is muted.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{EventId, EventRef, TopicId, TopicRef, search::SearchQuery, topic::Visibility};

use super::{
    BookmarkQuery, FindQuery, InboxQuery, Local, Scope, Stored, delivery::Deliveries, scope::Source,
};
use crate::{
    Failure,
    ports::Page,
    views::{
        BookmarkView, FileView, FoundView, InboxItemView, ParentState, ParentView, PostView,
        ReceiptsView, TopicView,
    },
};

/// How many of a topic's newest posts are searched for one that is not deleted.
const LAST_POSTS_MAX: u32 = 32;

impl Local {
    pub(super) async fn read_from(
        &self,
        topic: &TopicRef,
        id: EventId,
        limit: u32,
        scope: Scope,
    ) -> Result<Vec<PostView>, Failure> {
        let (_, source) = self.stored().source(topic, scope).await?;
        let posts = self.stored().read_from(&source, id, limit).await?;
        self.completed(&source, posts).await
    }

    pub(super) async fn thread(
        &self,
        topic: &TopicRef,
        root: EventId,
        scope: Scope,
    ) -> Result<Vec<PostView>, Failure> {
        let (_, source) = self.stored().source(topic, scope).await?;
        let posts = self.stored().thread(&source, root).await?;
        self.completed(&source, posts).await
    }

    pub(super) async fn posts(
        &self,
        topic: &TopicRef,
        ids: Vec<EventId>,
        scope: Scope,
    ) -> Result<Vec<PostView>, Failure> {
        let (_, source) = self.stored().source(topic, scope).await?;
        let posts = self.stored().shown_posts(&source, ids.clone()).await?;
        let mut posts = self.completed(&source, posts).await?;
        if posts.is_empty() {
            posts = Box::pin(self.stored().waiting_posts(source.topic)).await?;
            posts.retain(|post| ids.contains(&post.event.id()));
        }
        Ok(posts)
    }

    pub(super) async fn find_post(
        &self,
        topic: &TopicRef,
        id: EventRef,
        scope: Scope,
    ) -> Result<PostView, Failure> {
        let (topic, source) = self.stored().source(topic, scope).await?;
        let ids = id.ids();
        let mut post = match self.stored().find_post(&topic, &source, id).await {
            Ok(post) => post,
            Err(failure) => {
                let waiting = Box::pin(self.stored().waiting_posts(source.topic)).await?;
                let mut waiting = waiting.into_iter();
                return waiting
                    .find(|post| ids.contains(&post.event.id()))
                    .ok_or(failure);
            }
        };
        self.complete(&source, vec![&mut post]).await?;
        Ok(post)
    }

    /// Searches one topic, or all that are joined.
    pub(super) async fn search(
        &self,
        query: &FindQuery,
        scope: Scope,
    ) -> Result<Vec<FoundView>, Failure> {
        let stored = self.stored();
        let words = SearchQuery::parse(&query.text)?;
        let (topics, scope) = match &query.topic {
            Some(topic) => {
                let (topic, source) = stored.source(topic, scope).await?;
                (vec![topic], source.scope)
            }
            None => (stored.list_joined().await?, scope),
        };
        let sources = stored.sources(&topics, scope).await?;
        let mut found = stored.search(&topics, &sources, words, query).await?;
        let posts = Vec::from_iter(found.iter_mut().map(|one| (one.topic_id, &mut one.post)));
        self.complete_all(&sources, posts).await?;
        Ok(found)
    }

    pub(super) async fn bookmarks(
        &self,
        query: BookmarkQuery,
        scope: Scope,
    ) -> Result<Vec<BookmarkView>, Failure> {
        let stored = self.stored();
        let sources = stored.sources(&stored.list_joined().await?, scope).await?;
        let mut kept = stored.bookmarks(query).await?;
        let posts = kept.iter_mut();
        let posts = posts.filter_map(|one| Some((one.topic_id, one.post.as_mut()?)));
        self.complete_all(&sources, posts.collect()).await?;
        Ok(kept)
    }

    pub(super) async fn inbox(
        &self,
        query: InboxQuery,
        scope: Scope,
    ) -> Result<Vec<InboxItemView>, Failure> {
        let stored = self.stored();
        let topics = stored.list_joined().await?;
        let sources = stored.sources(&topics, scope).await?;
        let mut items = stored.flagged_inbox(&topics, &sources, query).await?;
        let posts = Vec::from_iter(items.iter_mut().map(|one| (one.topic_id, &mut one.post)));
        self.complete_all(&sources, posts).await?;
        Ok(items)
    }

    pub(super) async fn receipts(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<ReceiptsView, Failure> {
        self.deliveries().receipts(topic, id).await
    }

    /// Adds the newest post to the view of each private topic.
    pub(super) async fn add_last_posts(&self, views: &mut [TopicView]) -> Result<(), Failure> {
        for view in views {
            if view.visibility == Visibility::Private && view.posts > 0 {
                let mut source = Source::single(view.id);
                if view.replaces.is_some() {
                    source.earlier = self.stored().earlier_topics(view.id).await?;
                }
                view.last_post = self.stored().last_post(&source).await?.map(Box::new);
                if let Some(post) = view.last_post.as_deref_mut() {
                    self.complete(&source, vec![post]).await?;
                }
            }
        }
        Ok(())
    }

    pub(super) async fn completed(
        &self,
        source: &Source,
        mut posts: Vec<PostView>,
    ) -> Result<Vec<PostView>, Failure> {
        if !posts.is_empty() {
            self.complete(source, posts.iter_mut().collect()).await?;
        }
        Ok(posts)
    }

    async fn complete_all(
        &self,
        sources: &BTreeMap<TopicId, Source>,
        posts: Vec<(TopicId, &mut PostView)>,
    ) -> Result<(), Failure> {
        let mut by_topic: BTreeMap<TopicId, Vec<&mut PostView>> = BTreeMap::new();
        for (topic, post) in posts {
            by_topic.entry(topic).or_default().push(post);
        }
        for (topic, posts) in by_topic {
            if let Some(source) = sources.get(&topic) {
                self.complete(source, posts).await?;
            }
        }
        Ok(())
    }

    async fn complete(
        &self,
        source: &Source,
        mut posts: Vec<&mut PostView>,
    ) -> Result<(), Failure> {
        let stored = self.stored();
        let topic = source.topic;
        stored.add_roles(source, &mut posts).await?;
        stored.add_parents(source, &mut posts).await?;
        let mut files: BTreeMap<TopicId, Vec<&mut FileView>> = BTreeMap::new();
        for post in &mut posts {
            let of_topic = files
                .entry(post.earlier_topic_id.unwrap_or(topic))
                .or_default();
            of_topic.extend(&mut post.files);
            let quoted = post
                .quote
                .as_mut()
                .and_then(|quote| quote.post.as_deref_mut());
            of_topic.extend(quoted.into_iter().flat_map(|quoted| &mut quoted.files));
        }
        for (topic, files) in files {
            stored
                .add_availability(self.running(), topic, files)
                .await?;
        }
        posts.retain(|post| post.earlier_topic_id.is_none());
        let me = stored.profile.author;
        let own = posts.iter().filter(|post| post.author.pubkey == me);
        let own = Vec::from_iter(own.map(|post| post.event.clone()));
        let delivered = self.deliveries().of(topic, own).await?;
        for post in posts {
            post.delivery = delivered.get(&post.event.id()).copied();
        }
        Ok(())
    }

    fn deliveries(&self) -> Deliveries<'_> {
        Deliveries::new(self.stored(), self.running())
    }
}

impl Stored {
    /// Adds to each reply the post that it replies to.
    pub(super) async fn add_parents(
        &self,
        source: &Source,
        posts: &mut [&mut PostView],
    ) -> Result<(), Failure> {
        let ids = BTreeSet::from_iter(posts.iter().filter_map(|post| Some(post.reply?.parent)));
        if ids.is_empty() {
            return Ok(());
        }
        let muted = self.store.muted().await?;
        let mut parents = BTreeMap::new();
        for parent in self.shown_posts(source, Vec::from_iter(ids)).await? {
            let view = match parent.deleted_at {
                _ if muted.contains(&parent.author.pubkey) => hidden(ParentState::Muted),
                _ if source.hides(parent.event.id()) => hidden(ParentState::Missing),
                Some(_) => ParentView {
                    author: Some(parent.author),
                    ..hidden(ParentState::Deleted)
                },
                None => ParentView {
                    state: ParentState::Here,
                    line: parent.line(),
                    files: parent.kinds_without_text(),
                    author: Some(parent.author),
                },
            };
            parents.insert(parent.event.id(), view);
        }
        for post in posts {
            let parent = post.reply.map(|reply| parents.get(&reply.parent).cloned());
            post.parent = parent.map(|found| found.unwrap_or(hidden(ParentState::Missing)));
        }
        Ok(())
    }

    async fn last_post(&self, source: &Source) -> Result<Option<PostView>, Failure> {
        for topic in source.all_shown() {
            // The newest is seldom deleted.
            for limit in [1, LAST_POSTS_MAX] {
                let page = self
                    .store
                    .posts(topic, Page::newest(limit), self.profile.author)
                    .await?;
                if let Some(post) = page.into_iter().find(|post| post.deleted_at.is_none()) {
                    return Ok(Some(source.view_of(topic, post)));
                }
            }
        }
        Ok(None)
    }
}

fn hidden(state: ParentState) -> ParentView {
    ParentView {
        state,
        author: None,
        line: String::new(),
        files: Vec::new(),
    }
}
