//! Joins the gossip topics of a private topic's epochs, and merges them into one stream of events for the session.
//!
//! An *epoch* is the period in which the members use one secret, and each has its own gossip topic. A device may follow
//! several while the members move from one to the next. The *session*, which is the state machine that exchanges the
//! topic's posts, gets the decrypted messages of all of them, but only the neighbours of the present one.
//!
//! Two things must never get through. One is a request from a device that is not a member. The other is anything but
//! statements of the membership log from an epoch that is *over*, which means that a removed device knows its secret.

use std::{
    collections::{BTreeMap, BTreeSet},
    future::poll_fn,
    sync::Arc,
    task::Poll,
};

use bytes::Bytes;
use kukuri_domain::{
    EventId, PeerId,
    roster::EpochKeys,
    wire::{self, GossipFrame, PresenceFrame},
};
use kukuri_protocol::membership::Followed;
use tokio::sync::{mpsc, watch};
use tokio_util::sync::CancellationToken;

use crate::{
    engine::{current_epoch::Current, group_handle::PresenceInput},
    ports::{PeerEvent, TopicLink, TopicNetwork},
};

/// The epochs whose gossip topics the membership wants this device to join.
#[derive(Debug, Clone, Default)]
pub(super) struct Following {
    /// The epochs in order of preference.
    pub(super) epochs: Vec<Followed>,
    /// The epoch in which the user's posts are sent. With `None`, no epoch is safe, and the posts wait.
    pub(super) talks_in: Option<EventId>,
    /// Raised to make the task leave all gossip topics and join them again.
    pub(super) tries: u64,
}

/// A neighbour has connected or disconnected in the gossip topic of an epoch.
#[derive(Debug)]
pub(super) struct NeighbourNews {
    pub(super) epoch: EventId,
    pub(super) peer: PeerId,
    pub(super) is_up: bool,
}

/// What the task begins with.
pub(super) struct Epochs {
    pub(super) network: Arc<dyn TopicNetwork>,
    pub(super) wanted: watch::Receiver<Following>,
    /// The endpoints of the members' devices.
    pub(super) places: watch::Receiver<Arc<BTreeSet<PeerId>>>,
    pub(super) current: Current,
    /// The channel to the topic's actor, which runs the session.
    pub(super) topic: mpsc::Sender<PeerEvent>,
    /// The channel to the membership.
    pub(super) neighbours: mpsc::Sender<NeighbourNews>,
    pub(super) presence: mpsc::Sender<PresenceInput>,
}

/// The joined gossip topic of one epoch.
struct Joined {
    id: EventId,
    keys: Arc<EpochKeys>,
    link: TopicLink,
    /// See [`Followed::is_over`].
    is_over: bool,
    /// The neighbours in this epoch. The value is `true` if the neighbour opened the connection.
    neighbours: BTreeMap<PeerId, bool>,
}

/// The topic, or the membership, has ended.
struct Ended;

impl Epochs {
    pub(super) async fn run(mut self, over: CancellationToken) {
        let mut followed = Joint {
            joined: Vec::new(),
            present: None,
            may_talk: false,
            tries: 0,
        };
        let network = self.network.clone();
        // When another task of the topic ends, its channels close, so `follow_all` never waits for it in vain.
        let following = self.follow_all(&mut followed);
        if over.run_until_cancelled(following).await.is_some() {
            tracing::debug!("the network of a private topic has ended");
        }
        for joined in followed.joined {
            leave(network.as_ref(), &joined).await;
        }
    }

    async fn follow_all(&mut self, followed: &mut Joint) -> Ended {
        self.wanted.mark_changed();
        loop {
            let outcome = tokio::select! {
                biased;
                changed = self.wanted.changed() => match changed {
                    Ok(()) => {
                        let wanted = self.wanted.borrow_and_update().clone();
                        self.follow(followed, wanted).await
                    }
                    Err(_) => return Ended,
                },
                (id, event) = next_event(&mut followed.joined) => match event {
                    Some(event) => self.take(followed, id, event).await,
                    // The network is closed.
                    None => return Ended,
                },
            };
            if let Err(ended) = outcome {
                return ended;
            }
        }
    }

    /// Joins and leaves gossip topics to match `wanted`, and tells the session of a new present epoch and its
    /// neighbours.
    async fn follow(&mut self, followed: &mut Joint, wanted: Following) -> Result<(), Ended> {
        // The present epoch is the one to send in. Without one, the session still listens in the best safe epoch.
        let best = wanted.epochs.iter().find(|epoch| !epoch.is_over);
        let present = wanted.talks_in.or(best.map(|epoch| epoch.id));
        let may_talk = wanted.talks_in.is_some();
        let is_anew = wanted.tries != followed.tries;
        let has_moved = present != followed.present;
        // The order of the steps matters. First stop the session from sending, and take its old neighbours away.
        if followed.may_talk && !may_talk {
            followed.may_talk = false;
            self.notify(PeerEvent::MayTalk(false)).await?;
        }
        if has_moved || is_anew {
            for peer in followed.present_neighbours().into_keys() {
                self.notify(PeerEvent::NeighborDown(peer)).await?;
            }
        }

        // Then leave the gossip topics that are no longer wanted, and join the new ones.
        let is_kept =
            |joined: &Joined| !is_anew && wanted.epochs.iter().any(|epoch| epoch.id == joined.id);
        for joined in followed.joined.extract_if(.., |joined| !is_kept(joined)) {
            leave(self.network.as_ref(), &joined).await;
            for peer in joined.neighbours.into_keys() {
                self.tell_of_neighbour(joined.id, peer, false).await?;
            }
        }
        for epoch in &wanted.epochs {
            if let Some(joined) = followed.joined.iter_mut().find(|it| it.id == epoch.id) {
                joined.is_over = epoch.is_over;
                continue;
            }
            match self.network.join(Arc::new(epoch.keys.topic.clone())).await {
                Ok(link) => followed.joined.push(Joined {
                    id: epoch.id,
                    keys: epoch.keys.clone(),
                    link,
                    is_over: epoch.is_over,
                    neighbours: BTreeMap::new(),
                }),
                Err(error) => {
                    tracing::debug!(%error, "an epoch was not joined");
                    return Err(Ended);
                }
            }
        }

        // Last, give the session the new keys and neighbours, and let it send again.
        followed.tries = wanted.tries;
        if has_moved {
            followed.present = present;
            let keys = followed.present().map(|joined| joined.keys.clone());
            self.current.set(present.zip(keys.clone()));
            let keys = keys.map(|keys| Arc::new(keys.topic.clone()));
            self.notify(PeerEvent::Epoch(keys)).await?;
            for (peer, inbound) in followed.present_neighbours() {
                self.notify(PeerEvent::NeighborUp { peer, inbound }).await?;
            }
        }
        if may_talk && !followed.may_talk {
            followed.may_talk = true;
            self.notify(PeerEvent::MayTalk(true)).await?;
        }
        Ok(())
    }

    /// Handles an event of the gossip topic of epoch `id`. The membership hears of the neighbours of every epoch, and
    /// the session only of those of the present one.
    async fn take(&self, followed: &mut Joint, id: EventId, event: PeerEvent) -> Result<(), Ended> {
        let is_present = followed.present == Some(id);
        let Some(joined) = followed.joined.iter_mut().find(|joined| joined.id == id) else {
            return Ok(());
        };
        match event {
            PeerEvent::NeighborUp { peer, inbound } => {
                joined.neighbours.insert(peer, inbound);
                self.tell_of_neighbour(id, peer, true).await?;
                if is_present {
                    self.notify(event).await
                } else {
                    Ok(())
                }
            }
            PeerEvent::NeighborDown(peer) => {
                joined.neighbours.remove(&peer);
                self.tell_of_neighbour(id, peer, false).await?;
                if is_present {
                    self.notify(event).await
                } else {
                    Ok(())
                }
            }
            PeerEvent::Message {
                from,
                is_direct,
                payload,
            } => {
                // A message is either for the session, or a presence frame, which says who is online or typing.
                let opened = wire::open(&joined.keys, &payload);
                if opened.is_err()
                    && let Ok(frame) = PresenceFrame::open(&joined.keys, &payload)
                {
                    if let Some(frame) = frame.filter(|_| !joined.is_over) {
                        // If the presence is too busy, drop the frame. Senders repeat their frames.
                        let _ = self.presence.try_send(PresenceInput::Frame(frame));
                    }
                    return Ok(());
                }
                // A message that cannot be decrypted is passed on as an empty one, so that the session counts it as not
                // belonging to the topic.
                let payload = opened.map_or_else(|_| Bytes::new(), Bytes::from);
                // A removed device can still write in an epoch that is over, so drop all but statements. The posts that
                // other members sent there arrive later by sync.
                if joined.is_over && !is_statement(&payload) {
                    return Ok(());
                }
                self.notify(PeerEvent::Message {
                    from,
                    is_direct,
                    payload,
                })
                .await
            }
            // Refuse a request from a device that is not a member, by dropping it.
            PeerEvent::Request(incoming) if !self.places.borrow().contains(&incoming.peer) => {
                tracing::debug!(peer = %incoming.peer.short(), "somebody without a place asks");
                Ok(())
            }
            PeerEvent::Request(_) | PeerEvent::Lagged => self.notify(event).await,
            // Only this module produces these two. The network never does.
            PeerEvent::Epoch(_) | PeerEvent::MayTalk(_) => Ok(()),
        }
    }

    /// Sends an event to the session.
    async fn notify(&self, event: PeerEvent) -> Result<(), Ended> {
        self.topic.send(event).await.map_err(|_| Ended)
    }

    /// Tells the membership that a neighbour has come or gone.
    async fn tell_of_neighbour(
        &self,
        epoch: EventId,
        peer: PeerId,
        is_up: bool,
    ) -> Result<(), Ended> {
        let news = NeighbourNews { epoch, peer, is_up };
        self.neighbours.send(news).await.map_err(|_| Ended)
    }
}

/// The epochs that are joined at the moment.
struct Joint {
    joined: Vec<Joined>,
    /// The present epoch, whose neighbours the session has been given.
    present: Option<EventId>,
    /// Whether the session was last told that it may send.
    may_talk: bool,
    /// The last value of `Following::tries` that was acted on.
    tries: u64,
}

impl Joint {
    fn present(&self) -> Option<&Joined> {
        let mut joined = self.joined.iter();
        joined.find(|joined| Some(joined.id) == self.present)
    }

    fn present_neighbours(&self) -> BTreeMap<PeerId, bool> {
        let present = self.present();
        present.map_or_else(BTreeMap::new, |joined| joined.neighbours.clone())
    }
}

/// Whether a decrypted message is a statement of the membership log.
fn is_statement(payload: &[u8]) -> bool {
    match GossipFrame::decode(payload) {
        Ok(GossipFrame::Event(event)) => {
            event.into_signed().is_ok_and(|event| event.is_statement())
        }
        _ => false,
    }
}

async fn leave(network: &dyn TopicNetwork, joined: &Joined) {
    if let Err(error) = network.leave(joined.keys.topic.swarm).await {
        tracing::debug!(%error, "leaving an epoch of a closed network");
    }
}

/// Waits for the next event in any joined epoch. The event is `None` if that epoch's link has closed.
async fn next_event(joined: &mut [Joined]) -> (EventId, Option<PeerEvent>) {
    poll_fn(|context| {
        for joined in joined.iter_mut() {
            if let Poll::Ready(event) = joined.link.events.poll_recv(context) {
                return Poll::Ready((joined.id, event));
            }
        }
        Poll::Pending
    })
    .await
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{
        Epoch, UnixMs,
        roster::{EpochSecret, GoodEpoch},
    };

    use super::*;
    use crate::testing::{contract, network::Hub};

    #[tokio::test]
    async fn an_epoch_that_is_over_brings_only_statements() {
        let at = UnixMs(1_000);
        let (group, found) = contract::founded(1, at);
        let (statement, _) = contract::epoch(group, found.id(), [7; 32]);
        let id = statement.id();
        let secret = EpochSecret::from_bytes([7; 32]);
        let epoch = GoodEpoch {
            id,
            epoch: Epoch(1),
            check: secret.check(),
        };
        let keys = secret.keys(&epoch, group, "home".parse().expect("a name"));
        let keys = Arc::new(keys.expect("its secret"));
        let (topic, mut session) = mpsc::channel(8);
        let (presence, mut frames) = mpsc::channel(8);
        let mut epochs = Epochs {
            network: Hub::new().network(PeerId([1; 32])),
            wanted: watch::channel(Following::default()).1,
            places: watch::channel(Arc::default()).1,
            current: Current::default(),
            topic,
            neighbours: mpsc::channel(1).0,
            presence,
        };
        let mut followed = Joint {
            joined: Vec::new(),
            present: None,
            may_talk: false,
            tries: 0,
        };
        let statement = statement.verify().expect("genuine");
        let post = contract::event(1, "hi", at);
        for (is_over, event, passes) in [
            (false, &post, true),
            (true, &post, false),
            (true, &statement, true),
        ] {
            let wanted = Following {
                epochs: vec![Followed {
                    id,
                    keys: keys.clone(),
                    is_over,
                }],
                ..Following::default()
            };
            assert!(epochs.follow(&mut followed, wanted).await.is_ok());
            while session.try_recv().is_ok() {}
            let sealed = GossipFrame::Event(event.to_wire()).seal(&keys, rand::random());
            let message = PeerEvent::Message {
                from: PeerId([2; 32]),
                is_direct: true,
                payload: sealed.expect("a short frame").into(),
            };
            assert!(epochs.take(&mut followed, id, message).await.is_ok());
            assert_eq!(session.try_recv().is_ok(), passes, "is_over: {is_over}");

            let typing = PresenceFrame {
                device: PeerId([2; 32]),
                sequence: 1,
                body: wire::PresenceBody::Typing { for_ms: 1 },
            };
            let sealed = typing.seal(&keys, rand::random());
            let message = PeerEvent::Message {
                from: typing.device,
                is_direct: true,
                payload: sealed.expect("a short frame").into(),
            };
            assert!(epochs.take(&mut followed, id, message).await.is_ok());
            assert_eq!(frames.try_recv().is_ok(), !is_over);
            assert!(session.try_recv().is_err(), "the session would count it");
        }
    }
}
