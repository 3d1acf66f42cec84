//! Lists the joined topics, or shows one of them.
//!
//! In a moderated public topic, the counts of posts depend on the *scope*: `Circle` counts only what approved people
//! wrote, and `Plain` counts everything. The topic that the user's own devices share is never listed.

use futures_util::{StreamExt as _, TryStreamExt as _, future::try_join_all, stream};
use kukuri_domain::{TopicRef, topic::Visibility};

use crate::{
    Failure,
    use_cases::{
        context::{Local, Running, Stored},
        lookup::{scope::Scope, topics::names_circle},
    },
    views::TopicView,
};

/// The number of topics whose views are read concurrently. Each waits for its actor and for the database.
pub(crate) const VIEWS_AT_ONCE: usize = 16;

/// The number of topics in each part of a list. The parts are built side by side, because each read waits for a thread.
const PART_TOPICS: usize = 32;

/// Builds the views of `topics` part by part, and keeps their order.
async fn build_in_parts<T, F>(
    topics: Vec<T>,
    build: impl Fn(Vec<T>) -> F,
) -> Result<Vec<TopicView>, Failure>
where
    F: Future<Output = Result<Vec<TopicView>, Failure>>,
{
    let mut topics = topics.into_iter();
    let mut parts = Vec::new();
    while topics.len() > 0 {
        parts.push(build(topics.by_ref().take(PART_TOPICS).collect()));
    }
    Ok(try_join_all(parts).await?.into_iter().flatten().collect())
}

impl Local {
    pub(crate) async fn list_topic_views(&self) -> Result<Vec<TopicView>, Failure> {
        let mut views = match self {
            Self::Running(node) => node.list_topic_views().await?,
            Self::Stored(stored) => stored.list_topic_views().await?,
        };
        let parts = views.chunks_mut(PART_TOPICS);
        try_join_all(Vec::from_iter(parts.map(|part| self.add_last_posts(part)))).await?;
        Ok(views)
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

    /// The view of one topic. Naming a moderated topic by the id of its circle topic selects the scope `Circle`.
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
        let states = stream::iter(topics)
            .map(|handle| async move { self.engine.skip_ended(handle.state().await) });
        let states: Vec<Option<_>> = states.buffered(VIEWS_AT_ONCE).try_collect().await?;
        let states = Vec::from_iter(states.into_iter().flatten());
        build_in_parts(states, |part| self.build_topic_views(part)).await
    }
}

impl Stored {
    pub(crate) async fn list_topic_views(&self) -> Result<Vec<TopicView>, Failure> {
        let mut topics = self.list_joined().await?;
        topics.retain(|it| !(it.visibility == Visibility::Private && it.name.is_of_devices()));
        build_in_parts(topics, |part| self.build_topic_views(part)).await
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;
    use kukuri_domain::TopicName;

    use super::{PART_TOPICS, VIEWS_AT_ONCE};
    use crate::{
        Client, Code,
        testing::{network::Hub, pairing::FakeLink, profile::FakeProfile},
    };

    /// Joins one topic more than a list asks at once. Returns the last, which a list asks only after a pause.
    async fn join_many(client: &Client) -> TopicName {
        let name = |n: usize| format!("t{n:02}").parse::<TopicName>().expect("a name");
        for n in 0..=VIEWS_AT_ONCE {
            client.join(name(n)).await.expect("joined");
        }
        name(VIEWS_AT_ONCE)
    }

    #[tokio::test(start_paused = true)]
    async fn a_topic_that_is_left_meanwhile_is_left_out() {
        let hub = Hub::new();
        let profile = FakeProfile::default();
        let node = profile.start(&hub, &FakeLink::default()).await;
        let client = &node.client;
        let last = join_many(client).await;
        let mut topics = Box::pin(client.topics());
        let mut peers = Box::pin(client.all_peers());
        assert!(topics.as_mut().now_or_never().is_none());
        assert!(peers.as_mut().now_or_never().is_none());
        client.leave(last).await.expect("left");
        assert_eq!(topics.await.expect("listed").len(), VIEWS_AT_ONCE);
        assert!(peers.await.expect("listed").is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn a_list_of_several_parts_keeps_its_order_and_its_last_posts() {
        let profile = FakeProfile::default();
        let node = profile.start(&Hub::new(), &FakeLink::default()).await;
        let names = Vec::from_iter((0..=PART_TOPICS).map(|n| format!("t{n:02}")));
        for text in &names {
            let name: TopicName = text.parse().expect("a name");
            node.client
                .create_private(name.clone())
                .await
                .expect("founded");
            node.client.post(&name, text).await.expect("posted");
        }
        let views = node.client.topics().await.expect("listed").into_iter();
        let texts = views.filter_map(|view| Some(view.last_post?.text().to_owned()));
        assert_eq!(Vec::from_iter(texts), names);
    }

    #[tokio::test(start_paused = true)]
    async fn a_list_fails_if_the_node_stops_meanwhile() {
        let hub = Hub::new();
        let profile = FakeProfile::default();
        let node = profile.start(&hub, &FakeLink::default()).await;
        let client = node.client.clone();
        join_many(&client).await;
        let mut topics = Box::pin(client.topics());
        assert!(topics.as_mut().now_or_never().is_none());
        node.stop().await;
        assert_eq!(topics.await.expect_err("it stopped").code, Code::Closed);
    }
}
