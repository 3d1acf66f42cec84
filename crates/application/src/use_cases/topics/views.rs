//! Builds the view of a topic, with which most requests about a topic answer.
//!
//! 1. The topic's actor reports a [`TopicState`]. While no node is running, it is read from the database.
//! 2. Each service, such as `talks` for direct messages or `mailbox`, returns its part of the [`TopicDetails`] from its
//!    module `views`. It gets all topics of a list at once, so that it reads the records that they share only once.
//! 3. [`TopicView::new`] joins the two.
//!
//! Must never call a use case such as `posts` or `membership`, because they call this module.

mod joining;
mod shared_texts;
mod titles;

use kukuri_domain::{TopicRef, topic::Visibility};

use crate::{
    Failure,
    engine::{Roster, TopicHandle},
    ports::{JoinedTopic, Limits},
    use_cases::{
        context::{Local, Running, Stored},
        talks::views::TalkDetails,
    },
    views::{
        LeftTopicView, LimitsView, Standing, TopicView,
        topic_parts::{Activity, InviteDetails, TopicDetails, TopicState},
    },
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
        let topics = vec![topic.state().await?];
        Ok(self.build_topic_views(topics).await?.remove(0))
    }

    /// Returns a view for each of `topics`, in the same order.
    pub(crate) async fn build_topic_views(
        &self,
        topics: Vec<TopicState>,
    ) -> Result<Vec<TopicView>, Failure> {
        let talks = self.load_talk_details(&topics).await?;
        self.stored.join_parts(topics, talks).await
    }
}

impl Stored {
    pub(crate) async fn load_topic_view(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let topics = vec![self.find_topic(topic).await?];
        Ok(self.build_topic_views(topics).await?.remove(0))
    }

    /// The view of a topic that the user has left, but whose posts are still stored.
    pub(crate) async fn load_left_view(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let topics = vec![self.find_readable(topic).await?];
        let mut view = self.build_topic_views(topics).await?.remove(0);
        view.standing = (view.visibility == Visibility::Private).then_some(Standing::Left);
        Ok(view)
    }

    /// Lists the private topics that were left, with their titles and descriptions.
    pub(crate) async fn list_left_views(&self) -> Result<Vec<LeftTopicView>, Failure> {
        let mut left = self.list_left_topics().await?;
        let mut groups = Vec::from_iter(left.iter_mut().filter(|topic| !topic.is_talk));
        if !groups.is_empty() {
            let topics = groups.iter();
            let topics = topics.map(|it| JoinedTopic::private(it.id, it.name.clone(), self.now()));
            let views = self.describe_topics(topics.collect()).await?;
            for (topic, view) in groups.iter_mut().zip(views) {
                topic.title = view.title.filter(|_| view.shared_title.is_some());
                topic.shared_title = view.shared_title;
                topic.description = view.description;
            }
        }
        Ok(left)
    }

    /// Returns a view for each of `topics`, in the same order. Only its membership log has the current epoch of a
    /// private topic, so this reads the logs.
    pub(crate) async fn build_topic_views(
        &self,
        mut topics: Vec<JoinedTopic>,
    ) -> Result<Vec<TopicView>, Failure> {
        for topic in &mut topics {
            if topic.visibility == Visibility::Private
                && let Some(group) = self.book.group(topic.id).await?
                && let Some(roster) = Roster::stored(group, self.now())
                && let Some(best) = roster.state.epochs.first()
            {
                topic.epoch = best.epoch;
            }
        }
        self.describe_topics(topics).await
    }

    /// Like [`build_topic_views`](Self::build_topic_views), but cheaper, for a caller that does not show the epoch.
    pub(crate) async fn describe_topics(
        &self,
        joined: Vec<JoinedTopic>,
    ) -> Result<Vec<TopicView>, Failure> {
        let mut topics = Vec::new();
        for topic in joined {
            let summary = self.store.summary(topic.id, self.profile.author).await?;
            let is_full = topic.visibility == Visibility::Public
                && Limits::default().is_full(summary.bytes_max, summary.current_bytes);
            topics.push(TopicState {
                name: topic.name,
                id: topic.id,
                visibility: topic.visibility,
                epoch: topic.epoch,
                standing: None,
                summary,
                limits: LimitsView::reached(false, is_full),
                activity: Activity::default(),
            });
        }
        let talks = self.load_talk_details(&topics).await?;
        self.join_parts(topics, talks).await
    }

    /// Asks the other services for their parts, and builds the views. The caller passes the part of the talks, because
    /// a running node knows more about them than the database does.
    async fn join_parts(
        &self,
        topics: Vec<TopicState>,
        mut talks: TalkDetails,
    ) -> Result<Vec<TopicView>, Failure> {
        let is_private = |topic: &&TopicState| topic.visibility == Visibility::Private;
        let private = Vec::from_iter(topics.iter().filter(is_private).map(|topic| topic.id));
        // `groups` are the private topics that are not direct messages. Only they can be recreated.
        let groups = Vec::from_iter(private.iter().copied().filter(|id| !talks.contains_key(id)));

        let founders = self.list_founders().await?;
        // These link a recreated topic and the old one that it has replaced.
        let mut moves = self.load_move_details(&groups).await?;
        let mut mailboxes = self.load_mailbox_views(&private).await?;
        let mut timers = self.load_timer_details(&private).await?;
        let preferences = self.preferences().await?;
        let names = preferences.names().await?;
        // These are the user's choices of when each topic notifies them.
        let choices = preferences.choices().await?;
        let mut shared_texts = self.load_shared_texts(&groups, &names).await?;
        self.cache_founded_names(&topics, &groups).await?;

        let mut views = Vec::new();
        for mut topic in topics {
            let (talk, earlier_talks) = talks.remove(&topic.id).unzip();
            let moves = moves.remove(&topic.id).unwrap_or_default();
            // A topic also shows the posts of the earlier topics that it has replaced, so its counts include them.
            let earlier = match moves.replaces {
                Some(_) => self.list_earlier_topics(topic.id).await?,
                None => earlier_talks.unwrap_or_default(),
            };
            for id in earlier {
                let summary = self.store.summary(id, self.profile.author).await?;
                topic.summary.posts += summary.posts;
                topic.summary.unread += summary.unread;
                topic.summary.last_post_at = topic.summary.last_post_at.max(summary.last_post_at);
            }
            let founder = match founders.get(&topic.id) {
                Some(founder) => Some(self.get_author(*founder).await?),
                None => None,
            };
            let texts = shared_texts.remove(&topic.id).unwrap_or_default();
            let (original, chosen) = self
                .find_titles(&topic, talk.as_ref(), founder.is_some(), &texts, &names)
                .await?;
            let title = chosen.unwrap_or_else(|| original.clone());
            let founding = self.founded_names.get(topic.id);
            let invites = match talk {
                None => self.load_invite_details(topic.id).await?,
                Some(_) => InviteDetails::default(),
            };
            let details = TopicDetails {
                invites,
                has_shared_secret: founding.is_some_and(|founding| founding.has_shared_secret),
                talk,
                founder,
                moves,
                mailbox: mailboxes.remove(&topic.id),
                timer: timers.remove(&topic.id).unwrap_or_default(),
                texts,
                original_title: (original != title).then_some(original),
                title: Some(title),
                notify: Some(choices.level(topic.id, topic.visibility)),
                is_marked_unread: choices.is_marked_unread(topic.id),
            };
            let mut view = TopicView::new(topic, details);
            if self.opens_by_mailbox(&view).await?
                && let Some(talk) = &mut view.talk
            {
                talk.opens_by_mailbox = true;
            }
            views.push(view);
        }
        Ok(views)
    }
}
