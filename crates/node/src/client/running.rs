//! The client of a node in this process.

use std::sync::Arc;

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use kukuri_application::{
    engine::{Engine, Posted, TopicHandle},
    ports::{PeerSource, TopicNetwork},
    views::{DiscoveryView, ExplainView, PeerView, PostView, SentView, StatusView, TopicView},
};
use kukuri_domain::{EventId, TopicKeys, TopicName, TopicRef, topic::Visibility};

use super::{NodeEvents, Stored, TopicEvents, stored::private_first};
use crate::{Failure, devices::Devices, platform, talks::Talks};

/// Topics that are looked at together: each waits for its actor and for the database.
const VIEWS_AT_ONCE: usize = 16;

/// A node in this process, as its client sees it.
pub(crate) struct Running {
    pub(crate) stored: Stored,
    pub(crate) engine: Engine,
    pub(crate) network: Arc<dyn TopicNetwork>,
    pub(crate) sources: Vec<Arc<dyn PeerSource>>,
    pub(crate) started_mono_ms: u64,
    pub(crate) devices: Devices,
    pub(crate) talks: Talks,
}

impl Running {
    pub(super) async fn join(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        // A name does not let anybody into a private topic, but a member may open the topic by it.
        if let Ok(noted) = self.stored.find(topic).await
            && noted.visibility == Visibility::Private
        {
            return self.topic(topic).await;
        }
        let name = self.stored.name_to_join(topic).await?;
        Ok(self.engine.join(name).await?.view().await?)
    }

    pub(super) async fn leave(&self, topic: &TopicRef) -> Result<bool, Failure> {
        let id = self.handle(topic).await?.keys().id;
        Ok(self.engine.leave(id).await?)
    }

    pub(super) async fn topics(&self) -> Result<Vec<TopicView>, Failure> {
        let mut topics = self.engine.all_topics().await;
        topics.retain(|topic| !topic.keys().is_of_devices());
        let views = stream::iter(topics).map(async |handle| handle.view().await);
        let mut views: Vec<TopicView> = views.buffered(VIEWS_AT_ONCE).try_collect().await?;
        self.name_talks(&mut views).await?;
        Ok(views)
    }

    pub(super) async fn topic(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let mut view = [self.handle(topic).await?.view().await?];
        self.name_talks(&mut view).await?;
        let [view] = view;
        Ok(view)
    }

    pub(super) async fn publish(
        &self,
        topic: &TopicRef,
        text: &str,
        reply_to: Option<EventId>,
    ) -> Result<PostView, Failure> {
        let handle = self.handle(topic).await?;
        let posted = match reply_to {
            None => handle.post(text).await?,
            Some(to) => handle.reply(to, text).await?,
        };
        let author = handle.own_author();
        let post = PostView::bare(posted.event, self.stored.now(), posted.state);
        Ok(PostView { author, ..post })
    }

    pub(super) async fn edit(
        &self,
        topic: &TopicRef,
        id: EventId,
        text: &str,
    ) -> Result<SentView, Failure> {
        let Posted { id, state, .. } = self.handle(topic).await?.edit(id, text).await?;
        Ok(SentView { id, state })
    }

    pub(super) async fn react(
        &self,
        topic: &TopicRef,
        to: EventId,
        content: &str,
    ) -> Result<SentView, Failure> {
        let Posted { id, state, .. } = self.handle(topic).await?.react(to, content).await?;
        Ok(SentView { id, state })
    }

    pub(super) async fn delete(&self, topic: &TopicRef, id: EventId) -> Result<SentView, Failure> {
        let Posted { id, state, .. } = self.handle(topic).await?.delete(id).await?;
        Ok(SentView { id, state })
    }

    pub(super) async fn subscribe(&self, topic: &TopicRef) -> Result<TopicEvents, Failure> {
        Ok(TopicEvents::local(self.handle(topic).await?.subscribe()))
    }

    pub(super) fn subscribe_all(&self) -> NodeEvents {
        NodeEvents::local(self.engine.subscribe())
    }

    pub(super) async fn peers(&self, topic: Option<&TopicRef>) -> Result<Vec<PeerView>, Failure> {
        match topic {
            Some(topic) => Ok(self.handle(topic).await?.peers().await?),
            None => self.peers_of_all().await,
        }
    }

    /// Every peer once, with the topics in which it is a neighbour, as it was first found.
    async fn peers_of_all(&self) -> Result<Vec<PeerView>, Failure> {
        let mut all: Vec<PeerView> = Vec::new();
        let mut topics = self.engine.topics();
        topics.retain(|topic| !topic.keys().is_of_devices());
        let peers = stream::iter(topics).map(async |handle| handle.peers().await);
        let peers: Vec<Vec<PeerView>> = peers.buffered(VIEWS_AT_ONCE).try_collect().await?;
        for peers in peers {
            for peer in peers {
                match all.iter_mut().find(|known| known.id == peer.id) {
                    None => all.push(peer),
                    Some(known) => {
                        known.topics.extend(peer.topics);
                        if peer.connected_at < known.connected_at {
                            known.connected_at = peer.connected_at;
                            known.found_by = peer.found_by;
                            known.found_after_ms = peer.found_after_ms;
                        }
                    }
                }
            }
        }
        Ok(all)
    }

    pub(super) async fn mark_read(&self, topic: &TopicRef, up_to: EventId) -> Result<(), Failure> {
        let (id, order) = self.stored.place_of(topic, up_to).await?;
        match self.engine.topic(&id) {
            Some(topic) => topic.mark_read(order).await?,
            // It was left, and can still be read.
            None => self.stored.store.mark_read(id, order).await?,
        }
        Ok(())
    }

    pub(super) async fn explain(&self, topic: &TopicRef) -> Result<ExplainView, Failure> {
        Ok(self.handle(topic).await?.explain().await?)
    }

    pub(super) async fn status(&self) -> Result<StatusView, Failure> {
        let network = self.network.status().await;
        let now_mono_ms = self.stored.clock.now().mono_ms;
        let mut discovery = DiscoveryView::default();
        for source in &self.sources {
            source.describe(&mut discovery).await;
        }
        discovery.relay = network.relay;
        let topics = self.topics().await?;
        Ok(StatusView {
            pid: Some(std::process::id()),
            uptime_ms: now_mono_ms.saturating_sub(self.started_mono_ms),
            listen: network.listen,
            addresses: network.addresses,
            discovery,
            other_copy: network.other_copy.map(Into::into),
            traffic: network.traffic,
            process: platform::process(),
            ..self
                .stored
                .status_of(topics, self.stored.own_author().await?)
        })
    }

    /// The joined topic that is meant. A node that has just started may not have come to it yet.
    /// Each request for a topic counts as a look at it.
    pub(super) async fn handle(&self, topic: &TopicRef) -> Result<TopicHandle, Failure> {
        let handle = match self.joined(topic)? {
            Some(handle) => handle,
            None => {
                let noted = self.stored.find(topic).await?;
                let handle = self.engine.resume(noted.id).await?;
                handle.ok_or_else(|| Failure::not_joined(topic))?
            }
        };
        handle.look_at();
        Ok(handle)
    }

    fn joined(&self, topic: &TopicRef) -> Result<Option<TopicHandle>, Failure> {
        // Most requests name a topic exactly, and need neither a copy of each handle nor a look at
        // each name's Unicode forms.
        let is_named = |keys: &TopicKeys| topic.is_exactly(&keys.name, &keys.id);
        let mut meant = self.engine.topics_with(is_named);
        if meant.is_empty() {
            meant = topic.meant(self.engine.topics(), |handle| {
                (&handle.keys().name, &handle.keys().id)
            });
        }
        let mut meant = private_first(topic, meant, |handle| handle.keys().visibility);
        if meant.len() > 1 {
            let names: Vec<TopicName> = meant
                .iter()
                .map(|handle| handle.keys().name.clone())
                .collect();
            return Err(Failure::ambiguous(topic, &names));
        }
        Ok(meant.pop())
    }
}
