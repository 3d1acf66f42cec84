//! Lists the members of a topic whom this node can ask for a file, the most promising first.
//!
//! `fetching` takes its candidates from here, and `serving` the members to whom it refers an asker. In a private topic
//! the list comes from the membership log, and in a public one from the neighbours and the peers that were met earlier.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    sync::{Arc, Mutex},
    time::Duration,
};

use kukuri_domain::{AuthorId, PeerId, TopicId, UnixMs};
use tokio::time::Instant;

use super::lock;
use crate::{
    engine::{Ports, TopicHandle, members},
    ports::{FileNetwork, Route},
};

/// How long a list of members is cached, so that thousands of small files can share one.
const FRESH_FOR: Duration = Duration::from_secs(1);

/// The most peers from earlier connections in a public topic that are asked, after the current neighbours.
const KNOWN_MAX: u32 = 16;

/// The members of a topic at one moment.
#[derive(Debug, Default)]
pub(super) struct Members {
    /// Each neighbour, with the time at which it connected.
    pub(super) neighbours: BTreeMap<PeerId, UnixMs>,
    /// The devices of each person. In a private topic these are all member devices, and in a public one the neighbours.
    pub(super) endpoints: BTreeMap<AuthorId, BTreeSet<PeerId>>,
    /// Whether there are neighbours, and all are reached over a public relay.
    pub(super) is_relayed: bool,
    /// Whom to ask last: all member devices of a private topic, or the peers met earlier in a public one.
    others: Vec<PeerId>,
}

impl Members {
    /// The endpoints of an author.
    pub(super) fn of(&self, author: AuthorId) -> impl Iterator<Item = PeerId> {
        self.endpoints.get(&author).into_iter().flatten().copied()
    }

    /// Lists whom to ask for a file of this author, the most promising first. A member may appear twice.
    pub(super) fn candidates(&self, author: AuthorId, holders: &[PeerId]) -> Vec<PeerId> {
        // The author's devices and the known holders probably have the file, but neighbours need no new connection, so
        // all neighbours come first.
        let likely = || self.of(author).chain(holders.iter().copied());
        let near = likely().filter(|peer| self.neighbours.contains_key(peer));
        let neighbours = self.neighbours.keys().copied();
        near.chain(neighbours)
            .chain(likely())
            .chain(self.others.iter().copied())
            .collect()
    }
}

/// Reads the members of topics.
pub(super) struct Directory {
    ports: Ports,
    network: Arc<dyn FileNetwork>,
    recent: Mutex<HashMap<TopicId, (Instant, Arc<Members>)>>,
    /// The neighbours of each topic at the last [`Directory::new_neighbours`].
    met: Mutex<HashMap<TopicId, BTreeMap<PeerId, UnixMs>>>,
}

impl Directory {
    pub(super) fn new(ports: Ports, network: Arc<dyn FileNetwork>) -> Self {
        Self {
            ports,
            network,
            recent: Mutex::default(),
            met: Mutex::default(),
        }
    }

    /// Returns the members of a topic, from a cache that is at most a second old.
    pub(super) async fn members(&self, topic: &TopicHandle) -> Arc<Members> {
        let recent = lock(&self.recent).get(&topic.keys().id).cloned();
        match recent {
            Some((at, members)) if at.elapsed() < FRESH_FOR && !members.neighbours.is_empty() => {
                members
            }
            _ => self.read(topic).await,
        }
    }

    /// The neighbours that have come, or come back, since the last call.
    pub(super) async fn new_neighbours(&self, topic: &TopicHandle) -> Vec<PeerId> {
        let now = self.read(topic).await.neighbours.clone();
        let before = lock(&self.met)
            .insert(topic.keys().id, now.clone())
            .unwrap_or_default();
        let new = now
            .into_iter()
            .filter(|(peer, since)| before.get(peer) != Some(since));
        new.map(|(peer, _)| peer).collect()
    }

    /// Reads the members of a topic. Failures are ignored, since a topic that was left simply has no members.
    async fn read(&self, topic: &TopicHandle) -> Arc<Members> {
        let id = topic.keys().id;
        let peers = topic.peers().await.unwrap_or_default();
        let mut members = Members {
            neighbours: peers
                .iter()
                .map(|peer| (peer.id, peer.connected_at))
                .collect(),
            is_relayed: !peers.is_empty()
                && peers
                    .iter()
                    .all(|peer| self.network.route_to(peer.id) == Route::PublicRelay),
            ..Members::default()
        };
        if let Some(group) = topic.group() {
            members.endpoints = members::endpoints(&group.roster().await.unwrap_or_default());
            members.others = group.endpoints().iter().copied().collect();
        } else {
            for (peer, author) in peers
                .iter()
                .filter_map(|peer| Some((peer.id, peer.author.as_ref()?)))
            {
                members
                    .endpoints
                    .entry(author.pubkey)
                    .or_default()
                    .insert(peer);
            }
            for known in self
                .ports
                .book
                .known_peers(id, KNOWN_MAX)
                .await
                .unwrap_or_default()
            {
                members.others.push(known.peer);
                // Give the network the stored addresses, so that it can dial this peer.
                if !members.neighbours.contains_key(&known.peer) {
                    self.ports.network.remember(known.peer, known.addresses);
                }
            }
        }
        let members = Arc::new(members);
        let mut recent = lock(&self.recent);
        recent.retain(|_, (at, _)| at.elapsed() < FRESH_FOR);
        recent.insert(id, (Instant::now(), members.clone()));
        members
    }
}
