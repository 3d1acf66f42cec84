//! One topic's way from gossip to the engine.
//!
//! Owns the rule for the engine's full channel. From the first event that does not fit, nothing is delivered until
//! there is room again. The engine is then told that it has lagged, and which neighbours have come and gone
//! meanwhile. Must never wait, or leave the engine with a neighbour that is none.

use std::{collections::BTreeSet, sync::Arc};

use iroh::EndpointId;
use iroh_gossip::proto::Event;
use kukuri_ports::PeerEvent;
use tokio::sync::mpsc::PermitIterator;

use crate::{address::peer_id, connections::Connections, topics::Topic};

/// The room that catching up needs in the engine's channel. A node has at most five neighbours in a topic, so the
/// notices are at most eleven.
pub(super) const CATCH_UP_ROOM: usize = 64;

pub(super) struct Delivery {
    pub(super) topic: Arc<Topic>,
    connections: Connections,
    /// The neighbours as the engine knew them when its channel became full; `None` while it keeps up.
    lagged_with: Option<BTreeSet<EndpointId>>,
}

impl Delivery {
    pub(super) fn new(topic: Arc<Topic>, connections: Connections) -> Self {
        Self {
            topic,
            connections,
            lagged_with: None,
        }
    }

    /// Whether events were lost, so that [`Self::catch_up`] is due.
    pub(super) fn has_lagged(&self) -> bool {
        self.lagged_with.is_some()
    }

    /// Passes an event to the engine, if it has room.
    pub(super) fn deliver(&mut self, event: Event<EndpointId>) {
        let room = self.topic.events.try_reserve().ok();
        let room = room.filter(|_| !self.has_lagged());
        if room.is_none() {
            self.lagged_with
                .get_or_insert_with(|| self.topic.neighbours());
        }
        let event = match event {
            Event::NeighborUp(peer) => {
                self.topic.record_neighbour(peer);
                self.connections.record_joined(peer);
                self.neighbour_up(peer)
            }
            Event::NeighborDown(peer) => {
                self.topic.record_gone(peer);
                // The peer's gossip may have let go of the connection, though it still looks open. So the next
                // dial takes a new one.
                if let Some(connection) = self.connections.gossip(peer) {
                    self.topic.record_asked(&connection);
                }
                PeerEvent::NeighborDown(peer_id(peer))
            }
            Event::Received(message) => PeerEvent::Message {
                from: peer_id(message.delivered_from),
                is_direct: message.scope.is_direct(),
                payload: message.content,
            },
        };
        if let Some(room) = room {
            room.send(event);
        }
    }

    /// Tells the engine what it has missed, in [`CATCH_UP_ROOM`] reserved places of its channel.
    pub(super) fn catch_up(&mut self, room: PermitIterator<'_, PeerEvent>) {
        let Some(told) = self.lagged_with.take() else {
            return;
        };
        let present = self.topic.neighbours();
        let gone = told.difference(&present);
        let new = present.difference(&told);
        let missed = std::iter::once(PeerEvent::Lagged)
            .chain(gone.map(|peer| PeerEvent::NeighborDown(peer_id(*peer))))
            .chain(new.map(|peer| self.neighbour_up(*peer)));
        for (place, event) in room.zip(missed) {
            place.send(event);
        }
    }

    fn neighbour_up(&self, peer: EndpointId) -> PeerEvent {
        PeerEvent::NeighborUp {
            peer: peer_id(peer),
            inbound: self.connections.is_gossip_inbound(peer),
        }
    }
}

#[cfg(test)]
mod tests {
    use iroh::SecretKey;
    use kukuri_domain::TopicKeys;
    use tokio::sync::mpsc;
    use tokio_util::sync::CancellationToken;

    use super::*;

    fn peer(n: u8) -> EndpointId {
        SecretKey::from_bytes(&[n; 32]).public()
    }

    fn drain(engine: &mut mpsc::Receiver<PeerEvent>) -> Vec<String> {
        let number = |id| (1..9).find(|n| peer_id(peer(*n)) == id).expect("a peer");
        std::iter::from_fn(|| engine.try_recv().ok())
            .map(|event| match event {
                PeerEvent::NeighborUp { peer, .. } => format!("up {}", number(peer)),
                PeerEvent::NeighborDown(peer) => format!("down {}", number(peer)),
                other => format!("{other:?}"),
            })
            .collect()
    }

    #[test]
    fn an_engine_that_has_lagged_learns_who_came_and_went() {
        let keys = Arc::new(TopicKeys::public("lobby".parse().expect("a valid name")));
        let (events, mut engine) = mpsc::channel(3);
        let topic = Arc::new(Topic::new(keys, events, CancellationToken::new()));
        let mut delivery = Delivery::new(topic.clone(), Connections::default());
        for n in 1..=4 {
            delivery.deliver(Event::NeighborUp(peer(n)));
        }
        assert_eq!(drain(&mut engine), ["up 1", "up 2", "up 3"]);

        // Later events must not overtake the lost one, although there is room now.
        delivery.deliver(Event::NeighborDown(peer(2)));
        delivery.deliver(Event::NeighborUp(peer(5)));
        delivery.deliver(Event::NeighborDown(peer(5)));
        assert!(drain(&mut engine).is_empty());

        delivery.catch_up(topic.events.try_reserve_many(3).expect("it is empty"));
        assert_eq!(drain(&mut engine), ["Lagged", "down 2", "up 4"]);
        delivery.deliver(Event::NeighborDown(peer(1)));
        assert_eq!(drain(&mut engine), ["down 1"]);
    }
}
