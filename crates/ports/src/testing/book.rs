//! A topic book in memory.
//!
//! Owns the fake of `TopicBook`, with the adapter's rules for scores and forgetting. Must never
//! be used outside tests: nothing in it survives.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, HashMap},
    sync::{Arc, Mutex, MutexGuard},
};

use async_trait::async_trait;
use kukuri_domain::{
    EventId, PeerId, SignedEvent, TopicId, TopicName, UnixMs, VerifiedEvent,
    limits::PEER_ADDRESSES_MAX, topic::Visibility,
};

use super::{
    clock::ManualClock,
    store::{MemoryStore, StoreFault},
};
use crate::{
    BookChange, GroupChange, GroupSecretName, JoinedTopic, KnownPeer, PeerContact, RecordChanges,
    Records, StoreError, StoredGroup, TopicBook, apply_records,
};

/// Peers that are remembered per topic.
pub const KNOWN_PEERS_MAX: usize = 200;

/// A peer without a success for this long is forgotten (30 days).
pub const FORGET_AFTER_MS: u64 = 30 * 24 * 60 * 60 * 1_000;

/// The peers that were reached last are not forgotten for their age.
pub const NEWEST_KEPT: usize = 20;

/// A peer that failed this often in a row is forgotten.
pub const FORGET_AFTER_FAILURES: u32 = 20;

const SCORE_MAX: i32 = 10;

/// A remembered peer, and how often it failed since it was reached.
#[derive(Debug, Clone)]
struct Remembered {
    known: KnownPeer,
    failures: u32,
}

/// Topics and peers in memory.
pub struct MemoryBook {
    state: Mutex<State>,
    record_lock: tokio::sync::Mutex<()>,
    /// The store that holds the statements of private topics, because they are events.
    store: Arc<MemoryStore>,
}

impl Default for MemoryBook {
    fn default() -> Self {
        Self::beside(Arc::new(MemoryStore::new(Arc::new(ManualClock::default()))))
    }
}

#[derive(Debug, Clone, Default)]
struct State {
    topics: Vec<JoinedTopic>,
    private_names: Vec<(TopicId, TopicName)>,
    peers: HashMap<TopicId, Vec<Remembered>>,
    dht_nodes: Vec<String>,
    groups: BTreeMap<TopicId, StoredGroup>,
    records: Records,
    fault: Option<StoreFault>,
    /// Writes that still succeed before `fault` applies.
    writes_left: usize,
    /// The number of times that all topics were listed.
    listed: usize,
}

impl State {
    fn join(&mut self, topic: JoinedTopic, store: &MemoryStore) {
        if self.topics.iter().all(|t| t.id != topic.id) {
            store.record_joined(topic.id, topic.joined_at);
            if topic.visibility == Visibility::Private {
                self.add_private_name(topic.id, topic.name.clone());
            }
            self.topics.push(topic);
        }
    }

    fn leave(&mut self, topic: TopicId) -> bool {
        let before = self.topics.len();
        self.topics.retain(|t| t.id != topic);
        self.topics.len() < before
    }

    fn add_private_name(&mut self, topic: TopicId, name: TopicName) {
        let named = (topic, name);
        self.private_names.retain(|known| *known != named);
        self.private_names.push(named);
    }
}

impl MemoryBook {
    /// Creates a book that acts as one database with this store.
    pub fn beside(store: Arc<MemoryStore>) -> Self {
        Self {
            state: Mutex::default(),
            record_lock: tokio::sync::Mutex::default(),
            store,
        }
    }

    /// A copy of all that is stored, without faults, beside the [fork](MemoryStore::fork) of its store.
    #[must_use]
    pub fn fork(&self, store: Arc<MemoryStore>) -> Self {
        let state = Mutex::new(State {
            fault: None,
            ..self.state().clone()
        });
        Self {
            state,
            ..Self::beside(store)
        }
    }

    /// Makes every write fail without changing anything. `None` ends the fault.
    pub fn set_fault(&self, fault: Option<StoreFault>) {
        self.set_fault_after(0, fault);
    }

    /// Like [`set_fault`](Self::set_fault), but lets the next `writes` writes succeed.
    pub fn set_fault_after(&self, writes: usize, fault: Option<StoreFault>) {
        let mut state = self.state();
        (state.writes_left, state.fault) = (writes, fault);
    }

    /// Returns the number of times that all joined topics were listed.
    pub fn listed(&self) -> usize {
        self.state().listed
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no holder of the lock panics")
    }

    #[track_caller]
    fn readable(&self) -> MutexGuard<'_, State> {
        self.store.count_read();
        self.state()
    }

    /// The state for a write that does not go to the store.
    fn writable(&self) -> Result<MutexGuard<'_, State>, StoreError> {
        self.store.count_write()?;
        self.unless_faulty()
    }

    fn unless_faulty(&self) -> Result<MutexGuard<'_, State>, StoreError> {
        let mut state = self.state();
        if let Some(fault) = state.fault {
            let left = state.writes_left.checked_sub(1);
            state.writes_left = left.ok_or_else(|| fault.error())?;
        }
        Ok(state)
    }
}

/// Best first: score, then the latest success.
fn rank(peer: &Remembered) -> (Reverse<i32>, Reverse<Option<UnixMs>>, PeerId) {
    let peer = &peer.known;
    (Reverse(peer.score), Reverse(peer.last_success), peer.peer)
}

#[async_trait]
impl TopicBook for MemoryBook {
    fn revision(&self) -> Option<u64> {
        self.store.revision()
    }

    async fn join(&self, topic: JoinedTopic) -> Result<(), StoreError> {
        let mut state = self.writable()?;
        self.store.change_revision();
        state.join(topic, &self.store);
        Ok(())
    }

    async fn name_private(&self, topic: TopicId, name: TopicName) -> Result<(), StoreError> {
        let mut state = self.writable()?;
        self.store.change_revision();
        let is_meant = |t: &&mut JoinedTopic| t.id == topic && t.visibility == Visibility::Private;
        if let Some(joined) = state.topics.iter_mut().find(is_meant) {
            joined.name = name.clone();
        }
        state.add_private_name(topic, name);
        Ok(())
    }

    async fn private_names(&self) -> Result<Vec<(TopicId, TopicName)>, StoreError> {
        Ok(self.readable().private_names.clone())
    }

    async fn leave(&self, topic: TopicId) -> Result<bool, StoreError> {
        let mut state = self.writable()?;
        self.store.change_revision();
        Ok(state.leave(topic))
    }

    async fn joined_topic(&self, topic: TopicId) -> Result<Option<JoinedTopic>, StoreError> {
        let state = self.readable();
        let joined = state.topics.iter().find(|joined| joined.id == topic);
        Ok(joined.cloned())
    }

    async fn list_joined(&self) -> Result<Vec<JoinedTopic>, StoreError> {
        let mut state = self.readable();
        state.listed += 1;
        let mut topics = state.topics.clone();
        topics.sort_by(|a, b| (&a.name, a.id).cmp(&(&b.name, b.id)));
        Ok(topics)
    }

    async fn record_contact(
        &self,
        topic: TopicId,
        peer: PeerId,
        contact: PeerContact,
        at: UnixMs,
    ) -> Result<(), StoreError> {
        // This write is no crash point, because a node can learn a contact again.
        let mut state = if self.store.has_crashed() {
            self.writable()?
        } else {
            self.unless_faulty()?
        };
        let peers = state.peers.entry(topic).or_default();
        let place = peers.iter().position(|p| p.known.peer == peer);
        match (contact, place) {
            (PeerContact::Failed, None) => {}
            (PeerContact::Failed, Some(i)) => {
                peers[i].failures += 1;
                let score = &mut peers[i].known.score;
                *score = if *score > 0 {
                    *score / 2
                } else {
                    (*score - 1).max(-SCORE_MAX)
                };
            }
            (PeerContact::Reached(latest), place) => {
                let old = place.map(|i| peers.remove(i).known);
                let score = old.as_ref().map_or(0, |p| p.score.max(0));
                let mut addresses = Vec::new();
                for address in latest
                    .into_iter()
                    .chain(old.into_iter().flat_map(|p| p.addresses))
                {
                    if !addresses.contains(&address) {
                        addresses.push(address);
                    }
                }
                addresses.truncate(PEER_ADDRESSES_MAX);
                let oldest = UnixMs(at.0.saturating_sub(FORGET_AFTER_MS));
                peers.sort_by_key(|p| (Reverse(p.known.last_success), p.known.peer));
                let recent = peers.partition_point(|p| p.known.last_success >= Some(oldest));
                // The peer that was just reached is one of the newest.
                peers.truncate(recent.max(NEWEST_KEPT - 1));
                peers.retain(|p| p.failures < FORGET_AFTER_FAILURES);
                peers.sort_by_key(rank);
                peers.truncate(KNOWN_PEERS_MAX - 1);
                let score = (score + 1).min(SCORE_MAX);
                let known = KnownPeer {
                    peer,
                    addresses,
                    last_success: Some(at),
                    score,
                };
                peers.push(Remembered { known, failures: 0 });
            }
        }
        peers.sort_by_key(rank);
        Ok(())
    }

    async fn known_peers(&self, topic: TopicId, limit: u32) -> Result<Vec<KnownPeer>, StoreError> {
        let state = self.readable();
        let peers = state.peers.get(&topic).into_iter().flatten();
        Ok(peers
            .take(limit as usize)
            .map(|p| p.known.clone())
            .collect())
    }

    async fn remember_dht_nodes(&self, nodes: Vec<String>) -> Result<(), StoreError> {
        let mut state = self.writable()?;
        state.dht_nodes.clear();
        for node in nodes {
            if !state.dht_nodes.contains(&node) {
                state.dht_nodes.push(node);
            }
        }
        Ok(())
    }

    async fn dht_nodes(&self) -> Result<Vec<String>, StoreError> {
        Ok(self.readable().dht_nodes.clone())
    }

    async fn change_group(&self, change: GroupChange) -> Result<bool, StoreError> {
        let topic = change.group.local_id();
        let needed = change.needed();
        let mut state = self.unless_faulty()?;
        let known = state.groups.get(&topic).into_iter();
        let known: HashMap<EventId, &SignedEvent> = known
            .flat_map(|group| &group.statements)
            .map(|statement| (statement.id(), statement))
            .collect();
        let new = change.statements.iter();
        let new = new.filter(|statement| known.get(&statement.id()) != Some(statement));
        let new: Vec<SignedEvent> = new.cloned().collect();
        let statements = new.iter().cloned().map(SignedEvent::verify);
        let statements = statements.collect::<Result<Vec<VerifiedEvent>, _>>();
        let statements = statements.map_err(|error| StoreError::Other(Box::new(error)))?;
        if !needed.iter().all(|id| known.contains_key(id)) {
            return Err(StoreError::Other("a secret without its statement".into()));
        }
        let has_moved = self.store.change_group(&change, statements)?;
        match change.book {
            Some(BookChange::Join(joined)) => state.join(joined, &self.store),
            Some(BookChange::Leave) => {
                state.leave(topic);
            }
            None => {}
        }
        let group = state.groups.entry(topic);
        let StoredGroup {
            statements,
            secrets,
            records,
            ..
        } = group.or_insert_with(|| StoredGroup::new(change.group));
        apply_records(records, &change.records);
        for statement in new {
            if statements.iter().all(|known| known.id() != statement.id()) {
                statements.push(statement);
            }
        }
        secrets.retain(|secret| !change.forgotten.contains(&secret.name));
        for secret in change.learned {
            if secrets.iter().all(|known| known.name != secret.name) {
                secrets.push(secret);
            }
        }
        Ok(has_moved)
    }

    async fn groups(&self) -> Result<Vec<StoredGroup>, StoreError> {
        Ok(self.readable().groups.values().cloned().collect())
    }

    async fn group(&self, topic: TopicId) -> Result<Option<StoredGroup>, StoreError> {
        Ok(self.readable().groups.get(&topic).cloned())
    }

    async fn secret_names(&self, topic: TopicId) -> Result<Vec<GroupSecretName>, StoreError> {
        let state = self.readable();
        let secrets = state.groups.get(&topic).into_iter();
        let secrets = secrets.flat_map(|group| &group.secrets);
        let mut names: Vec<_> = secrets.map(|secret| secret.name).collect();
        names.sort();
        Ok(names)
    }

    async fn group_records(&self, topic: TopicId) -> Result<Records, StoreError> {
        let state = self.readable();
        let records = state.groups.get(&topic).map(|group| group.records.clone());
        Ok(records.unwrap_or_default())
    }

    async fn record_bytes(&self, name: &str) -> Result<Option<Vec<u8>>, StoreError> {
        Ok(self.readable().records.get(name).cloned())
    }

    async fn list_records(&self, prefix: &str) -> Result<Records, StoreError> {
        let mut records = self.readable().records.clone();
        records.retain(|name, _| name.starts_with(prefix));
        Ok(records)
    }

    fn record_lock(&self) -> &tokio::sync::Mutex<()> {
        &self.record_lock
    }

    async fn change_records(&self, changes: RecordChanges) -> Result<(), StoreError> {
        let mut state = self.writable()?;
        apply_records(&mut state.records, &changes);
        self.store.set_circles(&state.records);
        Ok(())
    }

    async fn erase(&self, topic: TopicId) -> Result<(), StoreError> {
        let mut state = self.unless_faulty()?;
        self.store.erase(topic)?;
        state.leave(topic);
        state.peers.remove(&topic);
        state.groups.remove(&topic);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::contract;

    #[tokio::test]
    async fn the_fake_keeps_the_contract() {
        contract::topic_book(|| async { Box::new(MemoryBook::default()) }).await;
    }

    #[tokio::test]
    async fn the_fakes_keep_the_contract_of_private_topics() {
        contract::private_topics(|| async {
            let store = Arc::new(MemoryStore::new(Arc::new(ManualClock::default())));
            (store.clone(), Box::new(MemoryBook::beside(store)))
        })
        .await;
    }

    #[tokio::test]
    async fn faults_change_nothing_and_heal() {
        let book = MemoryBook::default();
        book.set_fault(Some(StoreFault::ReadOnly));
        let failed = book.remember_dht_nodes(vec!["127.0.0.1:1".into()]).await;
        assert!(matches!(failed, Err(StoreError::ReadOnly(_))), "{failed:?}");
        book.set_fault(None);
        assert!(book.dht_nodes().await.expect("readable").is_empty());
    }
}
