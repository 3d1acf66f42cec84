//! The keys under which a private topic sends at the moment, shared by its tasks and its handle.
//!
//! An *epoch* is the period in which the members use one secret. Removing a member begins a new one, and nothing may be
//! sent in the old one afterwards, because the removed member could read it.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex},
};

use kukuri_domain::{EventId, roster::EpochKeys};

use crate::{engine::lock, ports::NetworkError};

/// The epoch in which a topic sends. Clones share it.
#[derive(derive_more::Debug, Clone, Default)]
#[debug("Current(..)")]
pub(super) struct Current(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    /// The epoch whose gossip topic is joined for sending, with its keys.
    joined: Option<(EventId, Arc<EpochKeys>)>,
    /// The epochs in which it is safe to send.
    good: BTreeSet<EventId>,
}

impl Current {
    /// Moves to an epoch whose gossip topic is joined.
    pub(super) fn set(&self, epoch: Option<(EventId, Arc<EpochKeys>)>) {
        lock(&self.0).joined = epoch;
    }

    /// Allows sending only in the epochs `good`, with immediate effect.
    ///
    /// The news of a removal takes a moment to reach the topic's actor, which may meanwhile try to send a post under
    /// the old keys. That send fails here, and the sync in the next epoch delivers the post.
    pub(super) fn allow_only(&self, good: BTreeSet<EventId>) {
        lock(&self.0).good = good;
    }

    /// The keys to send with. Fails if no epoch is joined, or if the joined one is no longer allowed.
    pub(super) fn get(&self) -> Result<Arc<EpochKeys>, NetworkError> {
        let state = lock(&self.0);
        match &state.joined {
            Some((id, keys)) if state.good.contains(id) => Ok(keys.clone()),
            _ => Err(NetworkError::NotJoined),
        }
    }
}
