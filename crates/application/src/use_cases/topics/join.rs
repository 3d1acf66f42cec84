//! Joins a public topic by its name, or opens a private one that is already joined.
//!
//! Without a node, the topic is only recorded in the database, and the next node joins it. The title or nickname of a
//! private topic must never join a public one, unless the user asks for the public topic.

use kukuri_domain::{TopicKeys, TopicName, TopicRef, topic::Visibility};

use crate::{
    Failure,
    catalogue::problems::{TopicProblem, TopicRemedy},
    ports::JoinedTopic,
    use_cases::{
        context::{Local, Stored},
        lookup::topics::JoinTarget,
    },
    views::TopicView,
};

impl Local {
    /// Joins the topic that the user has named. `is_public` asks for the public topic even if a private one has or had
    /// that name. `spelling` is the name as the user typed it, with its capitals.
    pub(crate) async fn join_topic(
        &self,
        topic: &TopicRef,
        is_public: bool,
        spelling: Option<&str>,
    ) -> Result<TopicView, Failure> {
        let target = self.stored().resolve_join_target(topic, is_public).await?;
        if let (JoinTarget::Public(name), false) = (&target, is_public) {
            self.stored().refuse_title(name).await?;
        }
        self.enter_topic(target, spelling).await
    }

    /// Joins the topic that a name or a link has resolved to.
    pub(crate) async fn enter_topic(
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
        self.load_topic_view(&TopicRef::IdPrefix(id.to_string()))
            .await
    }
}

impl Stored {
    /// Fails if the user must confirm that a typed name means a public topic. In a profile that has a private topic,
    /// they must if the public one is not joined yet, or if it is named like the title of a private one.
    pub(crate) async fn check_join(&self, topic: &TopicRef) -> Result<(), Failure> {
        let target = self.resolve_join_target(topic, false).await?;
        let (TopicRef::Name(_), JoinTarget::Public(name)) = (topic, target) else {
            return Ok(());
        };
        self.refuse_title(&name).await?;
        let similar = if self.has_joined_public(&name).await? {
            match self.find_by_title(&name).await? {
                Some(private) => vec![private],
                None => return Ok(()),
            }
        } else if self.list_private_topics().await?.is_empty() {
            return Ok(());
        } else {
            self.list_similar_topics(&name).await?
        };
        let failure = Failure::from(TopicProblem::UnconfirmedPublicTopic { topic: name });
        if similar.is_empty() {
            return Err(failure);
        }
        Err(failure.remedy(TopicRemedy::UseOwnTopic { similar }))
    }

    /// Fails if the name of a new public topic is the title or nickname of a private one.
    ///
    /// A joined public topic keeps its name. Other people choose titles, and could otherwise stop a user's program.
    async fn refuse_title(&self, name: &TopicName) -> Result<(), Failure> {
        if !self.has_joined_public(name).await?
            && let Some(private) = self.find_by_title(name).await?
        {
            let topic = name.clone();
            return Err(TopicProblem::TitleOfPrivateTopic { topic, private }.into());
        }
        Ok(())
    }

    async fn has_joined_public(&self, name: &TopicName) -> Result<bool, Failure> {
        let mut joined = self.list_joined().await?.into_iter();
        Ok(joined.any(|topic| topic.visibility == Visibility::Public && topic.name == *name))
    }
}
