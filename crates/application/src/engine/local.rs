//! Entries that only this profile has.
//!
//! Owns their topic, which is on no network, so that they need no table of their own. Each subject adds the
//! methods for its entries in its own module. Must never know one of these modules.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, EntryKey, EntryValue, Hlc, SignedEvent, TopicId, UnixMs,
    event::{Draft, TopicTag},
    topic::GroupId,
};
use serde::{Serialize, de::DeserializeOwned};
use tokio::sync::Mutex;

use crate::ports::{Clock, EntryPage, EntryStore, EventStore, Identity, Origin, StoreError};

/// The topic of the entries. No name and no secret leads to this id.
pub(crate) const LOCAL_TOPIC: TopicId = TopicId(*b"kukuri: notes of this profile...");

/// Entries of one kind that are read: more than are kept of invites, and than one has talks.
const READ_MAX: u32 = 5_000;

/// Writes the local entries of a profile that a node runs for.
pub(crate) struct LocalEntries {
    pub(super) store: Arc<dyn EventStore>,
    pub(super) identity: Arc<dyn Identity>,
    pub(super) clock: Arc<dyn Clock>,
    /// Held from the read of an entry to its write.
    pub(super) writing: Mutex<()>,
    /// The people whom this person answered in each topic, and when that was read.
    pub(super) friends: Mutex<HashMap<TopicId, (UnixMs, HashSet<AuthorId>)>>,
}

pub(super) async fn read<T: DeserializeOwned>(
    store: &dyn EntryStore,
    prefix: &str,
) -> Result<Vec<T>, StoreError> {
    let page = EntryPage {
        prefix: prefix.to_owned(),
        after: None,
        limit: READ_MAX,
    };
    let entries = store.entries(LOCAL_TOPIC, page).await?;
    let read = |event: &SignedEvent| match event.entry()?.value? {
        // A later version may have stored it otherwise.
        EntryValue::Text(text) => serde_json::from_str(&text).ok(),
        EntryValue::Bytes(_) => None,
    };
    let values = entries.iter().filter_map(|stored| read(&stored.event));
    Ok(values.collect())
}

impl LocalEntries {
    pub(crate) fn new(
        store: Arc<dyn EventStore>,
        identity: Arc<dyn Identity>,
        clock: Arc<dyn Clock>,
    ) -> Self {
        Self {
            store,
            identity,
            clock,
            writing: Mutex::default(),
            friends: Mutex::default(),
        }
    }

    pub(super) async fn write(
        &self,
        key: &str,
        value: &impl Serialize,
        until: Option<UnixMs>,
    ) -> Result<(), StoreError> {
        let other = |error: Box<dyn std::error::Error + Send + Sync>| StoreError::Other(error);
        let key: EntryKey = key.parse().map_err(|error| other(Box::new(error)))?;
        let json = serde_json::to_vec(value).map_err(|error| other(Box::new(error)))?;
        let value = EntryValue::new(json).map_err(|error| other(Box::new(error)))?;
        self.put(&key, Some(&value), until).await
    }

    pub(super) async fn remove(&self, key: &str) -> Result<(), StoreError> {
        let key = key.parse::<EntryKey>();
        let key = key.map_err(|error| StoreError::Other(Box::new(error)))?;
        self.put(&key, None, None).await
    }

    /// Writes an entry, or deletes it. The caller orders the writes to one key.
    pub(crate) async fn put(
        &self,
        key: &EntryKey,
        value: Option<&EntryValue<'_>>,
        until: Option<UnixMs>,
    ) -> Result<(), StoreError> {
        let other = |error: Box<dyn std::error::Error + Send + Sync>| StoreError::Other(error);
        let seen = self.store.entry_clock(LOCAL_TOPIC).await?;
        let clock = Hlc::after(seen, self.clock.now().unix);
        let tag = TopicTag::Private(GroupId::default());
        let draft = Draft::entry(tag, key, value, clock, until);
        let signed = self.identity.sign(draft).await;
        let signed = signed.map_err(|error| other(Box::new(error)))?;
        let event = signed.verify().map_err(|error| other(Box::new(error)))?;
        let stored = self.store.commit(LOCAL_TOPIC, vec![event], Origin::Local);
        stored.await.map(drop)
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::limits::INVITATION_MS;

    use super::*;
    use crate::testing::{clock::ManualClock, store::MemoryStore, vault::FakeIdentity};

    const NOW: UnixMs = UnixMs(1_800_000_000_000);
    const ENDS: UnixMs = UnixMs(NOW.0 + INVITATION_MS);

    #[tokio::test]
    async fn entries_count_and_end_after_one_under_a_clock_that_was_ahead() {
        let clock = Arc::new(ManualClock::default());
        let store = Arc::new(MemoryStore::new(clock.clone()));
        let me = Arc::new(FakeIdentity::from_seed(1));
        let local = LocalEntries::new(store.clone(), me, clock.clone());
        clock.set(UnixMs(NOW.0 + 30 * INVITATION_MS));
        local.write("count", &1, None).await.expect("stored");
        clock.set(NOW);
        local.write("count", &2, Some(ENDS)).await.expect("stored");
        let counts = async || read::<u8>(store.as_ref(), "count").await.expect("read");
        assert_eq!(counts().await, [2]);
        clock.set(ENDS);
        assert!(counts().await.is_empty());
    }
}
