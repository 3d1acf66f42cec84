//! The views of joined topics, from the node or from the database.

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use kukuri_domain::{ClockView, TopicRef, topic::Visibility};

use crate::{
    Failure,
    engine::{Roster, TopicHandle},
    ports::{JoinedTopic, Limits},
    use_cases::{
        context::{Local, Running, Stored},
        scope::{Scope, names_circle},
    },
    views::{Counters, FlowView, LimitsView, Standing, TopicView},
};

/// Topics that are looked at together: each waits for its actor and for the database.
pub(crate) const VIEWS_AT_ONCE: usize = 16;

impl Local {
    pub(crate) async fn list_topic_views(&self) -> Result<Vec<TopicView>, Failure> {
        let mut views = match self {
            Self::Running(node) => node.list_topic_views().await?,
            Self::Stored(stored) => stored.list_topic_views().await?,
        };
        self.add_last_posts(&mut views).await?;
        Ok(views)
    }

    pub(crate) async fn load_topic_view(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        match self {
            Self::Running(node) => node.load_topic_view(topic).await,
            Self::Stored(stored) => stored.load_topic_view(topic).await,
        }
    }

    /// The joined topics with the counts of a scope.
    pub(crate) async fn list_topics(&self, scope: Scope) -> Result<Vec<TopicView>, Failure> {
        let mut views = self.list_topic_views().await?;
        if scope == Scope::Circle {
            for view in &mut views {
                self.stored().count_circle(view).await?;
            }
        }
        Ok(views)
    }

    pub(crate) async fn show_topic(
        &self,
        topic: &TopicRef,
        scope: Scope,
    ) -> Result<TopicView, Failure> {
        let mut view = self.load_topic_view(topic).await?;
        if scope == Scope::Circle || view.circle_id.is_some_and(|id| names_circle(topic, id)) {
            self.stored().count_circle(&mut view).await?;
        }
        Ok(view)
    }
}

impl Running {
    pub(crate) async fn list_topic_views(&self) -> Result<Vec<TopicView>, Failure> {
        let mut topics = self.engine.all_topics().await;
        topics.retain(|topic| !topic.keys().is_of_devices());
        let views = stream::iter(topics).map(|handle| async move { handle.view().await });
        let mut views: Vec<TopicView> = views.buffered(VIEWS_AT_ONCE).try_collect().await?;
        self.describe_topics(&mut views).await?;
        Ok(views)
    }

    pub(crate) async fn load_topic_view(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        self.build_topic_view(&self.resolve_handle(topic).await?)
            .await
    }

    pub(crate) async fn build_topic_view(&self, topic: &TopicHandle) -> Result<TopicView, Failure> {
        let mut view = [topic.view().await?];
        self.describe_topics(&mut view).await?;
        let [view] = view;
        Ok(view)
    }
}

impl Stored {
    pub(crate) async fn list_topic_views(&self) -> Result<Vec<TopicView>, Failure> {
        let mut views = Vec::new();
        for topic in self.list_joined().await? {
            let is_private = topic.visibility == Visibility::Private;
            if !(is_private && topic.name.is_of_devices()) {
                views.push(self.build_topic_view(topic).await?);
            }
        }
        self.complete_topic_views(&mut views).await?;
        Ok(views)
    }

    pub(crate) async fn load_topic_view(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let mut view = [self.build_topic_view(self.find_topic(topic).await?).await?];
        self.complete_topic_views(&mut view).await?;
        let [view] = view;
        Ok(view)
    }

    /// The view of a topic that was left, as [`find_readable`](Self::find_readable) resolves it.
    pub(crate) async fn load_left_view(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let mut view = [self
            .build_topic_view(self.find_readable(topic).await?)
            .await?];
        self.complete_topic_views(&mut view).await?;
        let [mut view] = view;
        view.standing = (view.visibility == Visibility::Private).then_some(Standing::Left);
        Ok(view)
    }

    /// Adds to the views of private topics the epoch that the log names, and describes all.
    async fn complete_topic_views(&self, views: &mut [TopicView]) -> Result<(), Failure> {
        if views
            .iter()
            .all(|view| view.visibility == Visibility::Public)
        {
            return self.describe_topics(views).await;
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
        self.describe_topics(views).await
    }

    pub(crate) async fn build_topic_view(&self, topic: JoinedTopic) -> Result<TopicView, Failure> {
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
            mailbox: None,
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
