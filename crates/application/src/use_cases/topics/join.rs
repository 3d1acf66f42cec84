//! Joins a public topic by its name, or opens a private one that is already joined.
//!
//! Without a node, the topic is only recorded in the database, and the next node joins it.

use kukuri_domain::{TopicKeys, TopicRef};

use crate::{
    Failure,
    ports::JoinedTopic,
    use_cases::{context::Local, lookup::topics::JoinTarget},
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
