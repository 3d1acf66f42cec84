//! Collects which private topics have stored something new, so that their mailboxes can be updated. A mailbox is a set
//! of Nostr relays at which messages wait for members who are offline.
//!
//! The actors add to it, and `use_cases::mailbox` is its only reader. Unlike a subscriber, that reader misses nothing,
//! and is not woken once for each event.

use std::{
    collections::BTreeSet,
    mem,
    sync::{Mutex, PoisonError},
};

use kukuri_domain::TopicId;
use tokio::sync::Notify;

/// The changes since the reader last called `take`.
#[derive(Debug, Default)]
pub(crate) struct Changes {
    /// The topics that have stored or erased events.
    pub(crate) events: BTreeSet<TopicId>,
    /// The topics whose membership has stored something.
    pub(crate) members: BTreeSet<TopicId>,
    /// Whether the machine has slept, or has another network.
    pub(crate) has_new_network: bool,
}

/// Collects [`Changes`] for one reader.
#[derive(Debug, Default)]
pub(crate) struct ChangeLog {
    pending: Mutex<Changes>,
    added: Notify,
}

impl ChangeLog {
    pub(crate) fn add(&self, change: impl FnOnce(&mut Changes)) {
        change(&mut self.pending.lock().unwrap_or_else(PoisonError::into_inner));
        self.added.notify_one();
    }

    /// Waits until there may be something to [`take`](Self::take). Cancel safe.
    pub(crate) async fn wait(&self) {
        self.added.notified().await;
    }

    pub(crate) fn take(&self) -> Changes {
        mem::take(&mut self.pending.lock().unwrap_or_else(PoisonError::into_inner))
    }
}
