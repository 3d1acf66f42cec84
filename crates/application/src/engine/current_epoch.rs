//! The present epoch of a private topic, which its tasks and its handle share.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use kukuri_domain::{EventId, roster::EpochKeys};

use crate::ports::NetworkError;

/// The epoch in which a topic talks.
#[derive(Clone, Default)]
pub(super) struct Current(Arc<Mutex<State>>);

impl std::fmt::Debug for Current {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Current(..)")
    }
}

#[derive(Default)]
struct State {
    joined: Option<(EventId, Arc<EpochKeys>)>,
    good: BTreeSet<EventId>,
}

impl Current {
    /// Moves to an epoch whose gossip topic is joined.
    pub(super) fn set(&self, epoch: Option<(EventId, Arc<EpochKeys>)>) {
        self.lock().joined = epoch;
    }

    /// Closes every other epoch at once. News of a removal reaches the session through two channels,
    /// and a post can overtake it. The sync in the next epoch delivers such a post.
    pub(super) fn allow_only(&self, good: BTreeSet<EventId>) {
        self.lock().good = good;
    }

    pub(super) fn get(&self) -> Result<Arc<EpochKeys>, NetworkError> {
        let state = self.lock();
        match &state.joined {
            Some((id, keys)) if state.good.contains(id) => Ok(keys.clone()),
            _ => Err(NetworkError::NotJoined),
        }
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
