//! The use cases that work with or without a node.
//!
//! Each is written once. Where a node runs, its engine makes the change, so that it can tell the topics
//! and the subscribers; otherwise the next node finds the change in the database.

use std::sync::Arc;

use kukuri_domain::{AuthorId, TopicKeys, TopicRef, event};

use super::{
    Client, NodeEvents, Posts, ReadQuery, Running, Scope, Stored, TopicEvents, Way, events::Filter,
    names::JoinTarget, scope::names_circle,
};
use crate::{
    Code, Failure,
    engine::record_own_profile,
    ports::JoinedTopic,
    views::{ProfileView, StatusView, TopicView},
};

#[derive(Clone)]
pub(super) enum Local {
    /// The node runs.
    Running(Arc<Running>),
    /// No node runs.
    Stored(Arc<Stored>),
}

impl Local {
    /// The node, for a request that needs one.
    pub(super) fn node(&self) -> Result<&Running, Failure> {
        self.running().ok_or_else(Failure::no_node)
    }

    pub(super) fn running(&self) -> Option<&Running> {
        match self {
            Self::Running(node) => Some(node),
            Self::Stored(_) => None,
        }
    }

    /// A client of this profile, for a use case that makes requests itself.
    pub(super) fn client(&self) -> Client {
        let way = Way::Local(self.clone());
        let scope = Scope::Plain;
        Client { way, scope }
    }

    /// The database.
    pub(super) fn stored(&self) -> &Stored {
        match self {
            Self::Running(node) => &node.stored,
            Self::Stored(stored) => stored,
        }
    }

    pub(super) async fn join(
        &self,
        topic: &TopicRef,
        is_public: bool,
        spelling: Option<&str>,
    ) -> Result<TopicView, Failure> {
        let target = self.stored().join_target(topic, is_public).await?;
        self.enter(target, spelling).await
    }

    /// Joins the topic that a name or a link has resolved to.
    pub(super) async fn enter(
        &self,
        target: JoinTarget,
        spelling: Option<&str>,
    ) -> Result<TopicView, Failure> {
        let stored = self.stored();
        let id = match (target, self.running()) {
            (JoinTarget::Private(joined), _) => joined.id,
            (JoinTarget::Public(name), Some(node)) => {
                let id = TopicKeys::public(name.clone()).id;
                let is_new = spelling.is_some() && stored.book.joined_topic(id).await?.is_none();
                let topic = node.engine.join(name.clone()).await?;
                node.keep_spelling(&topic, &name, spelling.filter(|_| is_new))
                    .await;
                topic.keys().id
            }
            (JoinTarget::Public(name), None) => {
                let keys = TopicKeys::public(name);
                stored
                    .book
                    .join(JoinedTopic::of(&keys, stored.now()))
                    .await?;
                keys.id
            }
        };
        self.topic(&TopicRef::IdPrefix(id.to_string())).await
    }

    pub(super) async fn topics(&self) -> Result<Vec<TopicView>, Failure> {
        let mut views = match self {
            Self::Running(node) => node.topics().await?,
            Self::Stored(stored) => stored.topics().await?,
        };
        self.add_last_posts(&mut views).await?;
        Ok(views)
    }

    pub(super) async fn topic(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        match self {
            Self::Running(node) => node.topic(topic).await,
            Self::Stored(stored) => stored.topic(topic).await,
        }
    }

    /// The joined topics with the counts of a scope.
    pub(super) async fn shown_topics(&self, scope: Scope) -> Result<Vec<TopicView>, Failure> {
        let mut views = self.topics().await?;
        if scope == Scope::Circle {
            for view in &mut views {
                self.stored().count_circle(view).await?;
            }
        }
        Ok(views)
    }

    pub(super) async fn shown_topic(
        &self,
        topic: &TopicRef,
        scope: Scope,
    ) -> Result<TopicView, Failure> {
        let mut view = self.topic(topic).await?;
        if scope == Scope::Circle || view.circle_id.is_some_and(|id| names_circle(topic, id)) {
            self.stored().count_circle(&mut view).await?;
        }
        Ok(view)
    }

    pub(super) async fn read(&self, query: &ReadQuery, scope: Scope) -> Result<Posts, Failure> {
        let stored = self.stored();
        let mut topic = match self.topic(&query.topic).await {
            Err(error) if error.code == Code::NotJoined => stored.left_view(&query.topic).await?,
            joined => joined?,
        };
        let mut source = stored.source_of(topic.id, &topic.name, scope).await?;
        source.select(&query.topic);
        if source.shown_circle().is_some() {
            stored.count_circle(&mut topic).await?;
        }
        let posts = stored.read(&source, query).await?;
        let posts = self.completed(&source, posts).await?;
        let mut earlier = Vec::new();
        if topic.late > 0 && query.before.is_none() && query.author.is_none() && !query.roots {
            earlier = self.late_posts(&query.topic, query.limit, scope).await?;
            let oldest = posts.last().map(|post| post.event.order());
            earlier.retain(|post| Some(post.event.order()) < oldest);
        }
        Ok(Posts {
            topic,
            posts,
            earlier,
        })
    }

    pub(super) async fn subscribe(
        &self,
        topic: &TopicRef,
        mut scope: Scope,
    ) -> Result<TopicEvents, Failure> {
        let handle = self.node()?.handle(topic).await?;
        if handle
            .circle()
            .is_some_and(|it| names_circle(topic, it.id()))
        {
            scope = Scope::Circle;
        }
        Ok(TopicEvents::local(&handle, self.filter(scope)))
    }

    pub(super) fn subscribe_all(&self, scope: Scope) -> Result<NodeEvents, Failure> {
        let events = self.node()?.engine.subscribe();
        Ok(NodeEvents::filtered(events, self.filter(scope)))
    }

    fn filter(&self, scope: Scope) -> Filter {
        let node = self.client().downgrade().0;
        Filter { node, scope }
    }

    pub(super) async fn set_profile(
        &self,
        name: &str,
        about: Option<&str>,
    ) -> Result<ProfileView, Failure> {
        let stored = self.stored();
        let profile = event::Profile::new(name, about)?;
        let author = stored.profile.author;
        match self.running() {
            Some(node) => node.engine.set_profile(profile).await?,
            None => {
                record_own_profile(stored.store.as_ref(), author, profile, stored.now()).await?
            }
        }
        stored.profile_of(author).await
    }

    pub(super) async fn set_muted(
        &self,
        author: AuthorId,
        is_muted: bool,
    ) -> Result<bool, Failure> {
        let store = &self.stored().store;
        let has_changed = match (self.running(), is_muted) {
            (Some(node), true) => node.engine.mute(author).await?,
            (Some(node), false) => node.engine.unmute(author).await?,
            (None, true) => store.mute(author).await?,
            (None, false) => store.unmute(author).await?,
        };
        if let Some(node) = self.running() {
            node.devices.changed();
        }
        Ok(has_changed)
    }

    pub(super) async fn look_again(&self) -> Result<(), Failure> {
        let node = self.node()?;
        node.network.renew().await;
        node.engine.network_changed().await;
        Ok(())
    }

    /// The status with the unread counts of a scope. Its other figures are about storage, and stay.
    pub(super) async fn shown_status(&self, scope: Scope) -> Result<StatusView, Failure> {
        let stored = self.stored();
        let mut status = self.status().await?;
        for topic in &mut status.topics {
            if scope == Scope::Circle
                && let Some(summary) = stored.circle_summary(topic).await?
            {
                topic.unread = summary.unread;
                topic.late = summary.late;
            }
        }
        Ok(status)
    }

    pub(super) async fn status(&self) -> Result<StatusView, Failure> {
        match self {
            Self::Running(node) => node.status().await,
            Self::Stored(stored) => stored.status().await,
        }
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{PeerId, UnixMs};

    use super::*;
    use crate::{
        client::Profile,
        ports::KeyStore,
        testing::{book::MemoryBook, clock::ManualClock, store::MemoryStore},
    };

    #[tokio::test]
    async fn without_a_node_a_new_name_counts_also_after_the_clock_was_ahead() {
        let clock = Arc::new(ManualClock::new(UnixMs(9_000)));
        let store = Arc::new(MemoryStore::new(clock.clone()));
        let profile = Profile {
            name: "default".to_owned(),
            home: "~/kukuri".to_owned(),
            version: "1.2.3".to_owned(),
            author: AuthorId([1; 32]),
            peer_id: PeerId([2; 32]),
            key_store: KeyStore::Memory,
        };
        let book = Arc::new(MemoryBook::default());
        let client = Client::offline(store, book, clock.clone(), profile, None, None);
        client.set_profile("Mika", None).await.expect("stored");
        clock.set(UnixMs(1_000));
        let stored = client.set_profile("Mika K", None).await.expect("stored");
        assert_eq!(stored.author.name.as_deref(), Some("Mika K"));
    }
}
