//! The joined topics of one network.
//!
//! Owns the table that every protocol looks topics up in: gossip by id, sync by proof, meet and
//! mDNS by presence key. Must never hold its lock across an await.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    sync::Arc,
    time::Instant,
};

use iroh::{EndpointId, endpoint::Connection};
use kukuri_domain::{SwarmId, TopicKeys};
use kukuri_ports::PeerEvent;
use parking_lot::Mutex;
use tokio::sync::{mpsc, watch};
use tokio_util::sync::CancellationToken;

/// Peers whose last dial a topic remembers; beyond that it forgets them all, which costs a new
/// connection at most.
const ASKED_MAX: usize = 1_024;

/// One joined topic.
#[derive(Debug)]
pub(crate) struct Topic {
    pub(crate) keys: Arc<TopicKeys>,
    pub(crate) events: mpsc::Sender<PeerEvent>,
    /// Cancelled when the topic is left.
    pub(crate) left: CancellationToken,
    links: Mutex<LinkHistory>,
}

impl Topic {
    pub(crate) fn new(
        keys: Arc<TopicKeys>,
        events: mpsc::Sender<PeerEvent>,
        left: CancellationToken,
    ) -> Self {
        Self {
            keys,
            events,
            left,
            links: Mutex::default(),
        }
    }

    /// Records that the peer was asked over this connection.
    pub(crate) fn record_asked(&self, connection: &Connection) {
        let mut links = self.links.lock();
        if links.asked.len() >= ASKED_MAX {
            links.asked.clear();
        }
        let id = connection.stable_id();
        let asked = links.asked.entry(connection.remote_id()).or_default();
        if asked.last.is_none_or(|(last, _)| last != id) {
            asked.connections += 1;
        }
        asked.last = Some((id, Instant::now()));
    }

    /// When the peer was asked over this connection, if it did not become a neighbour.
    pub(crate) fn asked_in_vain_at(&self, connection: &Connection) -> Option<Instant> {
        let links = self.links.lock();
        let (last, at) = links.asked.get(&connection.remote_id())?.last?;
        (last == connection.stable_id()).then_some(at)
    }

    /// Over how many connections the peer was asked, one after the other, without becoming a
    /// neighbour.
    pub(crate) fn asked_in_vain(&self, peer: EndpointId) -> usize {
        let links = self.links.lock();
        links.asked.get(&peer).map_or(0, |asked| asked.connections)
    }

    /// Records what a meeting said of a peer that was asked in vain. Returns since when it is known to be in
    /// the topic.
    pub(crate) fn record_member(&self, peer: EndpointId, is_member: bool) -> Option<Instant> {
        let mut links = self.links.lock();
        let asked = links.asked.get_mut(&peer)?;
        asked.member_since = is_member.then(|| asked.member_since.unwrap_or_else(Instant::now));
        asked.member_since
    }

    /// Records that the peer became a neighbour.
    pub(crate) fn record_neighbour(&self, peer: EndpointId) {
        let mut links = self.links.lock();
        links.asked.remove(&peer);
        links.neighbours.insert(peer);
    }

    /// Records that it is none any more.
    pub(crate) fn record_gone(&self, peer: EndpointId) {
        self.links.lock().neighbours.remove(&peer);
    }

    /// The present neighbours.
    pub(crate) fn neighbours(&self) -> BTreeSet<EndpointId> {
        self.links.lock().neighbours.clone()
    }
}

/// What a topic remembers of its links.
#[derive(Debug, Default)]
struct LinkHistory {
    /// Who was asked to become a neighbour, in vain as far as we know.
    asked: HashMap<EndpointId, Asked>,
    /// Who is one.
    neighbours: BTreeSet<EndpointId>,
}

#[derive(Debug, Default)]
struct Asked {
    /// The connection over which it was asked last, and when.
    last: Option<(usize, Instant)>,
    connections: usize,
    /// Since when every meeting has shown the peer to be in the topic.
    member_since: Option<Instant>,
}

/// Every joined topic. Cheap to clone.
#[derive(Debug, Clone)]
pub(crate) struct Topics {
    table: Arc<Mutex<BTreeMap<SwarmId, Arc<Topic>>>>,
    changes: watch::Sender<()>,
}

impl Topics {
    pub(crate) fn new() -> Self {
        Self {
            table: Arc::default(),
            changes: watch::Sender::new(()),
        }
    }

    /// Adds a topic; the one of the same id that was joined before ends.
    pub(crate) fn insert(&self, topic: Arc<Topic>) {
        let earlier = self.table.lock().insert(topic.keys.swarm, topic);
        if let Some(earlier) = earlier {
            earlier.left.cancel();
        }
        self.changes.send_replace(());
    }

    /// Ends a topic.
    pub(crate) fn remove(&self, id: SwarmId) {
        let removed = self.table.lock().remove(&id);
        if let Some(topic) = removed {
            topic.left.cancel();
            self.changes.send_replace(());
        }
    }

    /// Removes a topic that has ended, unless it was joined again meanwhile.
    pub(crate) fn remove_ended(&self, topic: &Arc<Topic>) {
        let mut table = self.table.lock();
        if table
            .get(&topic.keys.swarm)
            .is_some_and(|current| Arc::ptr_eq(current, topic))
        {
            table.remove(&topic.keys.swarm);
            drop(table);
            self.changes.send_replace(());
        }
    }

    pub(crate) fn get(&self, id: SwarmId) -> Option<Arc<Topic>> {
        self.table.lock().get(&id).cloned()
    }

    /// Whether the peer is a neighbour in any topic.
    pub(crate) fn have_neighbour(&self, peer: EndpointId) -> bool {
        let table = self.table.lock();
        table
            .values()
            .any(|topic| topic.links.lock().neighbours.contains(&peer))
    }

    /// The keys of every joined topic, in the order of their ids.
    pub(crate) fn keys(&self) -> Vec<Arc<TopicKeys>> {
        self.table
            .lock()
            .values()
            .map(|topic| topic.keys.clone())
            .collect()
    }

    /// The first topic whose keys pass.
    pub(crate) fn find(&self, passes: impl Fn(&TopicKeys) -> bool) -> Option<Arc<Topic>> {
        self.table
            .lock()
            .values()
            .find(|topic| passes(&topic.keys))
            .cloned()
    }

    /// Ends every topic.
    pub(crate) fn clear(&self) {
        let topics = std::mem::take(&mut *self.table.lock());
        for topic in topics.values() {
            topic.left.cancel();
        }
        self.changes.send_replace(());
    }

    /// Changes whenever a topic was joined or left.
    pub(crate) fn changes(&self) -> watch::Receiver<()> {
        self.changes.subscribe()
    }
}
