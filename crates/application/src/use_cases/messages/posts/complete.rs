//! Completes the views of posts before a request returns them.
//!
//! The store returns a post with its edits and reactions. This file adds the author's role, the post that it replies to
//! (its *parent*), the state of its files and, for an own post, its delivery. Must never show the text of a parent that
//! was deleted or hidden, that a thief may have written, or whose author is muted.
//!
//! A private topic also shows the posts of the *earlier* topics that it has replaced, for example after a theft. A
//! `Source` lists those topics, and `earlier_topic_id` says in which of them a post is stored.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{TopicId, topic::Visibility};

use crate::{
    Failure,
    ports::Page,
    use_cases::{
        context::{Local, Stored},
        lookup::scope::Source,
    },
    views::{DeliveryView, FileView, ParentState, ParentView, PostView, Reach, TopicView},
};

/// The number of newest posts that are searched for one that is not deleted.
const LAST_POSTS_MAX: u32 = 32;

impl Local {
    /// Adds the newest post to the view of each private topic. If the topic has none, that of an earlier topic is used.
    pub(crate) async fn add_last_posts(&self, views: &mut [TopicView]) -> Result<(), Failure> {
        for view in views {
            if view.visibility == Visibility::Private && view.posts > 0 {
                let mut source = Source::single(view.id);
                let mut last = self.stored().find_last_post(&source).await?;
                if last.is_none() {
                    source.earlier = self.stored().list_earlier_topics(view.id).await?;
                    last = self.stored().find_last_post(&source).await?;
                }
                view.last_post = last.map(Box::new);
                if let Some(post) = view.last_post.as_deref_mut() {
                    self.complete_views(&source, vec![post]).await?;
                }
            }
        }
        Ok(())
    }

    pub(crate) async fn complete_posts(
        &self,
        source: &Source,
        mut posts: Vec<PostView>,
    ) -> Result<Vec<PostView>, Failure> {
        if !posts.is_empty() {
            self.complete_views(source, posts.iter_mut().collect())
                .await?;
        }
        Ok(posts)
    }

    /// Completes posts of several topics, such as the results of a search.
    pub(crate) async fn complete_posts_by_topic(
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
                self.complete_views(source, posts).await?;
            }
        }
        Ok(())
    }

    /// Completes posts that were all read from `source`.
    pub(crate) async fn complete_views(
        &self,
        source: &Source,
        mut posts: Vec<&mut PostView>,
    ) -> Result<(), Failure> {
        let stored = self.stored();
        let topic = source.topic;
        stored.add_roles(source, &mut posts).await?;
        stored.add_parents(source, &mut posts).await?;
        // Mark the posts that a thief may have written, and those that will not disappear although the topic had a
        // timer.
        stored.mark_doubtful(topic, &mut posts).await?;
        stored.mark_missed_timers(topic, &mut posts).await?;
        // Add how much of each file this device has. A file belongs to the topic in which its post is stored.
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
        for post in &mut posts {
            let topic = post.earlier_topic_id.unwrap_or(topic);
            // If a picture is not on this device, show the scaled-down copy that its author sent for the mailbox.
            stored.add_small_copies(topic, post).await?;
        }
        // The rest is only for the user's own posts: it adds who has received them.
        posts.retain(|post| post.author.pubkey == stored.profile.author);
        let deliveries = self.deliveries();
        for holder in [topic].iter().chain(&source.earlier) {
            let is_held = |post: &PostView| post.earlier_topic_id.unwrap_or(topic) == *holder;
            let own = posts.iter_mut().filter(|post| is_held(post));
            let own = Vec::from_iter(own.map(|post| &mut **post));
            deliveries.add_to(*holder, own).await?;
        }
        for post in posts {
            if post.earlier_topic_id.is_some_and(|holder| holder != topic) {
                // This post is in an earlier topic, where nothing is delivered any more. So it is never shown as on its
                // way. It is marked as undelivered if that topic had other members, and none has received it.
                let is_missed =
                    |it: DeliveryView| it.reach == Reach::Waiting && it.people != Some(0);
                let delivery = post.delivery.take();
                post.is_undelivered = post.deleted_at.is_none() && delivery.is_some_and(is_missed);
            }
        }
        Ok(())
    }
}

impl Stored {
    /// Adds to each reply the post that it replies to.
    pub(crate) async fn add_parents(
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
        let mut found = self.get_shown_posts(source, Vec::from_iter(ids)).await?;
        self.mark_doubtful(source.topic, &mut Vec::from_iter(&mut found))
            .await?;
        for parent in found {
            let view = match parent.deleted_at {
                _ if muted.contains(&parent.author.pubkey) => hidden(ParentState::Muted),
                _ if source.hides(parent.event.id()) || parent.is_doubtful => {
                    hidden(ParentState::Missing)
                }
                Some(_) => ParentView {
                    author: Some(parent.author),
                    ..hidden(ParentState::Deleted)
                },
                None => ParentView {
                    state: ParentState::Here,
                    line: parent.line(),
                    files: parent.kinds_without_text(),
                    expires_at: parent.expires_at,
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

    async fn find_last_post(&self, source: &Source) -> Result<Option<PostView>, Failure> {
        for topic in source.all_shown() {
            // Read one post first, because the newest is seldom deleted.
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

/// The view of a parent whose text is not shown.
fn hidden(state: ParentState) -> ParentView {
    ParentView {
        state,
        author: None,
        line: String::new(),
        files: Vec::new(),
        expires_at: None,
    }
}
