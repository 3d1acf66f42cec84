//! Which peers have lately proved the key of which topic.
//!
//! Such a peer is asked without waiting for its next proof, which saves a round trip. Must never stand
//! in for that proof: the answer counts only after it.

use std::{num::NonZeroUsize, sync::Arc};

use kukuri_domain::{PeerId, SwarmId};
use lru::LruCache;
use parking_lot::Mutex;

/// Proofs that are remembered. Forgetting one costs a round trip.
const PROOFS_MAX: NonZeroUsize = NonZeroUsize::new(256).expect("it is not zero");

/// The latest proofs. A topic has a new `SwarmId` with each key. Cheap to clone.
#[derive(Debug, Clone)]
pub(super) struct Proofs(Arc<Mutex<LruCache<(PeerId, SwarmId), ()>>>);

impl Proofs {
    pub(super) fn new() -> Self {
        Self(Arc::new(Mutex::new(LruCache::new(PROOFS_MAX))))
    }

    pub(super) fn contains(&self, peer: PeerId, swarm: SwarmId) -> bool {
        self.0.lock().contains(&(peer, swarm))
    }

    pub(super) fn insert(&self, peer: PeerId, swarm: SwarmId) {
        self.0.lock().put((peer, swarm), ());
    }

    pub(super) fn remove(&self, peer: PeerId, swarm: SwarmId) {
        self.0.lock().pop(&(peer, swarm));
    }
}
