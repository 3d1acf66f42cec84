//! Topics over iroh-gossip's protocol: joining, and asking a peer to become a neighbour.
//!
//! `driver` runs the protocol, `outbox` sends, and `delivery` passes what arrives to the engine. Must never leave a
//! dial that the engine has asked for to the driver, which does not report how it ended. Besides, a peer that runs the
//! library's own driver can be in a state in which it never answers us again, and only a new connection mends that.

mod delivery;
mod driver;
mod outbox;
mod wire;

use std::{sync::Arc, time::Duration};

use iroh::{EndpointAddr, EndpointId, endpoint::Connection};
use iroh_gossip::{net::GOSSIP_ALPN, proto::Command};
use kukuri_domain::TopicKeys;
use kukuri_ports::{NetworkError, TopicLink};
use tokio::{sync::mpsc, time::Instant};
use tracing::{Instrument as _, debug, error_span};

use crate::{
    address::{connection_addresses, peer_id},
    by_address::ByAddress,
    connect::Dialler,
    connections::Connections,
    meetings::Meetings,
    tasks::Tasks,
    topics::{Topic, Topics},
};
pub(crate) use driver::Driver;

/// Capacity of a topic's channel to the engine: a burst of a second at the rate that one peer is
/// allowed, twice over.
const TOPIC_EVENTS_CAPACITY: usize = 1_024;

/// How long a connection that a newer one took the place of stays open, for what is under way.
const SUPERSEDED_GRACE: Duration = Duration::from_secs(5);

/// Connections over which a peer is asked in vain before all with it are closed first.
const ASKED_IN_VAIN_MAX: usize = 2;

/// What the peer is given to notice that, before a new connection comes.
const RESET_PAUSE: Duration = Duration::from_millis(100);

/// Least time between two resets that end a neighbourship in other topics. A peer that is only slow
/// must not lose them again and again.
const RESET_INTERVAL: Duration = Duration::from_secs(60);

/// How long a peer that is known to be in the topic may stay silent before such a reset.
const REPLY_PATIENCE: Duration = Duration::from_secs(2);

/// What it takes to join topics.
#[derive(Debug, Clone)]
pub(crate) struct Links {
    pub(crate) dialler: Dialler,
    pub(crate) gossip: Driver,
    pub(crate) connections: Connections,
    pub(crate) meetings: Meetings,
    /// Held while a connection is opened: all topics use the same. It has the time of the last reset that
    /// ended a neighbourship.
    pub(crate) opening: ByAddress<Option<Instant>>,
    pub(crate) topics: Topics,
    pub(crate) tasks: Tasks,
}

impl Links {
    /// Subscribes without dialling anybody. Dropping the link leaves the topic.
    pub(crate) fn join(&self, keys: Arc<TopicKeys>) -> TopicLink {
        let (events, link) = mpsc::channel(TOPIC_EVENTS_CAPACITY);
        let left = self.tasks.shutdown().child_token();
        let topic = Arc::new(Topic::new(keys, events, left));
        let serving = self.gossip.join(topic.clone());
        self.topics.insert(topic.clone());
        let topics = self.topics.clone();
        self.tasks.spawn(async move {
            let span = error_span!("gossip", topic = %topic.keys.id.short());
            serving.instrument(span).await;
            topics.remove_ended(&topic);
        });
        TopicLink { events: link }
    }

    /// Connects to a peer and asks it to become a neighbour in the topic. Asking again really
    /// asks again: over the connection that there is, or over a new one when that was in vain. If the
    /// peer has become a neighbour in another topic since, the connection is not to blame.
    pub(crate) async fn ask(
        &self,
        topic: &Topic,
        addr: EndpointAddr,
    ) -> Result<Vec<kukuri_domain::PeerAddress>, NetworkError> {
        let id = addr.id;
        if self.is_ignored_by(topic, &addr).await {
            let mut reset_at = self.opening.lock(&addr).await;
            if reset_at.is_none_or(|at| at.elapsed() >= RESET_INTERVAL) {
                *reset_at = Some(Instant::now());
                self.reset(id).await;
            }
        }
        let usable = || {
            let is_good = |current: &Connection| {
                let asked_at = topic.asked_in_vain_at(current);
                asked_at.is_none_or(|at| self.connections.has_joined_since(current, at))
            };
            self.connections.gossip(id).filter(is_good)
        };
        let connection = match usable() {
            Some(connection) => connection,
            None => {
                let _opening = self.opening.lock(&addr).await;
                match usable() {
                    Some(connection) => connection,
                    None => {
                        // No neighbourship is at stake, so less proof is needed.
                        if topic.asked_in_vain(id) >= ASKED_IN_VAIN_MAX
                            && !self.topics.have_neighbour(id)
                        {
                            self.reset(id).await;
                        }
                        self.open(addr).await?
                    }
                }
            }
        };
        topic.record_asked(&connection);
        self.gossip.command(topic, Command::Join(vec![id]));
        Ok(connection_addresses(&connection))
    }

    /// Whether a neighbour in other topics is in this one too, and has left our requests here unanswered.
    ///
    /// Its gossip then still takes us for its neighbour of before: our address changed, or we restarted.
    /// It does not reply to a neighbour that it had dialled itself, so this hits some topics and spares others.
    async fn is_ignored_by(&self, topic: &Topic, addr: &EndpointAddr) -> bool {
        if topic.asked_in_vain(addr.id) == 0 || !self.topics.have_neighbour(addr.id) {
            return false;
        }
        // A peer that is not in the topic is silent, too.
        let is_member = self.meetings.is_member(&topic.keys, addr.clone()).await;
        // It may have joined since the last request, so it gets another one first.
        let member_since = topic.record_member(addr.id, matches!(is_member, Ok(true)));
        member_since.is_some_and(|at| at.elapsed() >= REPLY_PATIENCE)
    }

    /// Closes all gossip connections with the peer, whose gossip then forgets us in every topic.
    async fn reset(&self, peer: EndpointId) {
        let mut was_open = false;
        while let Some(connection) = self.connections.gossip(peer) {
            connection.close(0_u32.into(), b"begins anew");
            was_open = true;
        }
        if was_open {
            debug!(peer = %peer.fmt_short(), "asked in vain; begins anew");
            tokio::time::sleep(RESET_PAUSE).await;
        }
    }

    /// Opens a connection and gives it to gossip, which from now on sends over it.
    async fn open(&self, addr: EndpointAddr) -> Result<Connection, NetworkError> {
        let peer = peer_id(addr.id);
        let opened = self.dialler.connect(addr, GOSSIP_ALPN).await;
        let connection = opened.map_err(|failure| failure.into_error(peer))?;
        let superseded = self.connections.superseded_gossip(&connection);
        self.gossip.adopt(connection.clone());
        if !superseded.is_empty() {
            // Gossip no longer sends over them, and would keep them open for ever.
            self.tasks.spawn(async move {
                tokio::time::sleep(SUPERSEDED_GRACE).await;
                for connection in superseded.iter().filter_map(|handle| handle.upgrade()) {
                    connection.close(0_u32.into(), b"superseded");
                }
            });
        }
        Ok(connection)
    }
}
