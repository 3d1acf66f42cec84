//! One topic's way from gossip to the engine.
//!
//! Owns the rules for full channels. While the engine's channel is full, messages are lost, which
//! the engine is told, and notices about neighbours wait. Gossip's own channel holds 256 events, and
//! loses notices too while this task waits. After such a loss this task subscribes again, because
//! gossip names all present neighbours to a new subscriber. Must never leave the engine with a
//! neighbour that is none.

use std::{collections::BTreeSet, time::Duration};

use futures_util::{Stream, StreamExt as _};
use iroh::EndpointId;
use iroh_gossip::api::{ApiError, Event};
use kukuri_ports::PeerEvent;
use tokio::{
    sync::mpsc::error::TrySendError,
    time::{Instant, sleep_until},
};
use tracing::debug;

use crate::{address::peer_id, connections::Connections, topics::Topic};

/// Gossip names all present neighbours at once to a new subscriber. This long after the first, the
/// last of them is surely there.
const ALL_TOLD_AFTER: Duration = Duration::from_millis(100);

/// Without neighbours it says nothing. It may also be busy for a while.
const NONE_TOLD_AFTER: Duration = Duration::from_secs(5);

pub(super) struct Forwarding<'a> {
    topic: &'a Topic,
    connections: &'a Connections,
    /// Messages were lost and the engine has not been told yet.
    has_lagged: bool,
    /// Notices may have been lost.
    must_compare: bool,
}

/// A second subscription, from which the present neighbours are learned.
struct Comparison<S> {
    events: S,
    neighbours: BTreeSet<EndpointId>,
    until: Instant,
}

impl<'a> Forwarding<'a> {
    pub(super) fn new(topic: &'a Topic, connections: &'a Connections) -> Self {
        Self {
            topic,
            connections,
            has_lagged: false,
            must_compare: false,
        }
    }

    /// Runs until the topic is left, its link dropped, or gossip closed. `subscribe` gives another
    /// subscription to the same topic.
    pub(super) async fn run<S, F>(
        mut self,
        mut events: impl Stream<Item = Result<Event, ApiError>> + Unpin,
        subscribe: impl Fn() -> F,
    ) where
        S: Stream<Item = Result<Event, ApiError>> + Unpin,
        F: Future<Output = Result<S, ApiError>>,
    {
        let topic = self.topic;
        let mut comparison: Option<Comparison<S>> = None;
        loop {
            if std::mem::take(&mut self.must_compare) {
                comparison = match subscribe().await {
                    Ok(events) => Some(Comparison::new(events)),
                    Err(error) => return debug!(%error, "gossip ended the topic"),
                };
            }
            let event = tokio::select! {
                biased;
                () = topic.left.cancelled() => return,
                () = topic.events.closed() => return,
                room = topic.events.reserve(), if self.has_lagged => {
                    // The topic was left.
                    let Ok(room) = room else { return };
                    room.send(PeerEvent::Lagged);
                    self.has_lagged = false;
                    continue;
                }
                neighbours = told(&mut comparison), if comparison.is_some() => {
                    comparison = None;
                    match neighbours {
                        Some(neighbours) => self.compare(&neighbours).await,
                        None => self.must_compare = true,
                    }
                    continue;
                }
                event = events.next() => event,
            };
            match event {
                Some(Ok(event)) => self.forward(event).await,
                Some(Err(error)) => return debug!(%error, "gossip ended the topic"),
                None => return,
            }
        }
    }

    async fn forward(&mut self, event: Event) {
        match event {
            Event::NeighborUp(peer) => self.neighbour_up(peer).await,
            Event::NeighborDown(peer) => self.neighbour_down(peer).await,
            Event::Received(message) => {
                let from = peer_id(message.delivered_from);
                self.message(PeerEvent::Message {
                    from,
                    is_direct: message.scope.is_direct(),
                    payload: message.content,
                });
            }
            Event::Lagged => {
                self.has_lagged = true;
                self.must_compare = true;
            }
        }
    }

    /// Sends the notices that were lost. Those that are still on their way follow in their order.
    async fn compare(&mut self, present: &BTreeSet<EndpointId>) {
        let told = self.topic.neighbours();
        for gone in told.difference(present) {
            self.neighbour_down(*gone).await;
        }
        for new in present.difference(&told) {
            self.neighbour_up(*new).await;
        }
    }

    async fn neighbour_up(&mut self, peer: EndpointId) {
        self.topic.record_neighbour(peer);
        self.connections.record_joined(peer);
        let inbound = self.connections.is_gossip_inbound(peer);
        self.notice(PeerEvent::NeighborUp {
            peer: peer_id(peer),
            inbound,
        })
        .await;
    }

    async fn neighbour_down(&mut self, peer: EndpointId) {
        self.topic.record_gone(peer);
        self.distrust(peer);
        self.notice(PeerEvent::NeighborDown(peer_id(peer))).await;
    }

    /// Gossip may have let go of the connection to a neighbour that is gone, though it still
    /// looks open: the next dial takes a new one.
    fn distrust(&self, peer: EndpointId) {
        if let Some(connection) = self.connections.gossip(peer) {
            self.topic.record_asked(&connection);
        }
    }

    fn message(&mut self, event: PeerEvent) {
        match self.topic.events.try_send(event) {
            Ok(()) => {}
            Err(TrySendError::Full(_)) => self.has_lagged = true,
            // The link was dropped; the loop sees it next.
            Err(TrySendError::Closed(_)) => {}
        }
    }

    /// Neighbour notices wait for room: gossip's own buffer takes what comes meanwhile. A loss
    /// before one is told before it.
    async fn notice(&mut self, event: PeerEvent) {
        let events = &self.topic.events;
        let told = async {
            if self.has_lagged {
                events.send(PeerEvent::Lagged).await?;
            }
            events.send(event).await
        };
        tokio::select! {
            biased;
            () = self.topic.left.cancelled() => {}
            // An error means that the link was dropped; the loop sees it next.
            _ = told => self.has_lagged = false,
        }
    }
}

impl<S> Comparison<S> {
    fn new(events: S) -> Self {
        Self {
            events,
            neighbours: BTreeSet::new(),
            until: Instant::now() + NONE_TOLD_AFTER,
        }
    }
}

/// The present neighbours, once all were told; `None` if this subscription lost something too. Can
/// be dropped and called again.
async fn told<S>(comparison: &mut Option<Comparison<S>>) -> Option<BTreeSet<EndpointId>>
where
    S: Stream<Item = Result<Event, ApiError>> + Unpin,
{
    let comparison = comparison.as_mut()?;
    loop {
        let event = tokio::select! {
            biased;
            event = comparison.events.next() => event,
            () = sleep_until(comparison.until) => break,
        };
        match event {
            Some(Ok(Event::NeighborUp(peer))) => drop(comparison.neighbours.insert(peer)),
            Some(Ok(Event::NeighborDown(peer))) => drop(comparison.neighbours.remove(&peer)),
            // Messages come after the neighbours.
            Some(Ok(Event::Received(_))) => break,
            Some(Ok(Event::Lagged)) => return None,
            // Gossip is closed, which the first subscription tells, too.
            Some(Err(_)) | None => std::future::pending().await,
        }
        let soon = Instant::now() + ALL_TOLD_AFTER;
        comparison.until = comparison.until.min(soon);
    }
    Some(std::mem::take(&mut comparison.neighbours))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use futures_util::{future::ready, stream};
    use iroh::{Endpoint, SecretKey, endpoint::presets};
    use iroh_gossip::{Gossip, api::GossipTopic};
    use kukuri_domain::{PeerId, TopicKeys};
    use tokio::sync::mpsc;
    use tokio_util::sync::CancellationToken;

    use super::*;

    fn peer(n: u8) -> EndpointId {
        SecretKey::from_bytes(&[n; 32]).public()
    }

    /// The notices that the engine gets when gossip yields `events`, and `anew` to a second
    /// subscriber.
    async fn notices(events: Vec<Event>, anew: Vec<Event>) -> Vec<(bool, PeerId)> {
        let endpoint = Endpoint::builder(presets::Minimal)
            .clear_ip_transports()
            .bind_addr("127.0.0.1:0")
            .expect("an address")
            .bind()
            .await
            .expect("loopback is there");
        let gossip = Gossip::builder().spawn(endpoint);
        let keys = Arc::new(TopicKeys::public("lobby".parse().expect("a valid name")));
        let subscribed = gossip.subscribe(keys.swarm.0.into(), Vec::new()).await;
        let (sender, _) = GossipTopic::split(subscribed.expect("gossip runs"));
        let (to_engine, mut engine) = mpsc::channel(64);
        let topic = Topic::new(keys, sender, to_engine, CancellationToken::new());
        let connections = Connections::default();

        // Neither ends before the topic is left.
        let go_on =
            |events: Vec<Event>| stream::iter(events.into_iter().map(Ok)).chain(stream::pending());
        let run = Forwarding::new(&topic, &connections)
            .run(go_on(events), || ready(Ok(go_on(anew.clone()))));
        // From here on the clock jumps to whatever is next.
        tokio::time::pause();
        let leave = async {
            tokio::time::sleep(2 * NONE_TOLD_AFTER).await;
            topic.left.cancel();
        };
        tokio::join!(run, leave);
        let mut notices = Vec::new();
        while let Ok(event) = engine.try_recv() {
            match event {
                PeerEvent::NeighborUp { peer, .. } => notices.push((true, peer)),
                PeerEvent::NeighborDown(peer) => notices.push((false, peer)),
                _ => {}
            }
        }
        notices
    }

    #[tokio::test]
    async fn lost_notices_are_made_up_for() {
        let stays = peer(1);
        let goes = peer(2);
        let comes = peer(3);
        let events = vec![
            Event::NeighborUp(stays),
            Event::NeighborUp(goes),
            Event::Lagged,
        ];
        let present = vec![Event::NeighborUp(stays), Event::NeighborUp(comes)];
        let expected = [
            (true, peer_id(stays)),
            (true, peer_id(goes)),
            (false, peer_id(goes)),
            (true, peer_id(comes)),
        ];
        assert_eq!(notices(events, present).await, expected);
    }

    #[tokio::test]
    async fn after_a_loss_of_the_last_notice_nobody_is_left() {
        let events = vec![Event::NeighborUp(peer(1)), Event::Lagged];
        let expected = [(true, peer_id(peer(1))), (false, peer_id(peer(1)))];
        assert_eq!(notices(events, vec![]).await, expected);
    }
}
