//! The view of one topic, from the node or from the database, with what each service adds to it.
//!
//! Must never know a subject: most of them answer with such a view.

mod titles;

use kukuri_domain::{ClockView, TopicKeys, TopicRef, topic::Visibility};

use crate::{
    Failure,
    engine::{Roster, TopicHandle},
    ports::{JoinedTopic, Limits},
    use_cases::context::{Local, Running, Stored},
    views::{Counters, FlowView, LimitsView, Standing, TopicView},
};

impl Local {
    pub(crate) async fn load_topic_view(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        match self {
            Self::Running(node) => node.load_topic_view(topic).await,
            Self::Stored(stored) => stored.load_topic_view(topic).await,
        }
    }
}

impl Running {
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

    /// Like [`Stored::describe_topics`], and adds where each talk stands.
    pub(crate) async fn describe_topics(&self, topics: &mut [TopicView]) -> Result<(), Failure> {
        self.stored.describe_topics(topics).await?;
        self.add_talk_states(topics).await
    }
}

impl Stored {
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
    pub(crate) async fn complete_topic_views(
        &self,
        views: &mut [TopicView],
    ) -> Result<(), Failure> {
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
            timer: None,
            timer_change: None,
            expired_unconfirmed: 0,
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

    /// Adds what neither the engine nor the counts of the store say. The moves and the titles need the talks.
    pub(crate) async fn describe_topics(&self, topics: &mut [TopicView]) -> Result<(), Failure> {
        self.add_talks(topics).await?;
        self.add_founders(topics).await?;
        self.add_moves(topics).await?;
        self.add_mailboxes(topics).await?;
        self.add_timers(topics).await?;
        self.add_titles(topics).await
    }

    /// Adds the founder and the circle topic's id to the views that have them.
    async fn add_founders(&self, views: &mut [TopicView]) -> Result<(), Failure> {
        let founders = self.list_founders().await?;
        for view in views {
            if let Some(founder) = founders.get(&view.id) {
                view.circle_id = Some(TopicKeys::of_circle(view.name.clone(), *founder).id);
                view.founder = Some(self.get_author(*founder).await?);
            }
        }
        Ok(())
    }
}
