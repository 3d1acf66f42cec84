//! Local entries: a key-value store for small things that stay on this device, such as received invites.
//!
//! They are stored as the entries of a topic that is on no network, so they need no table of their own. Unlike a record
//! in the topic book, the other place for small values, a local entry can expire. Both are named by a [`RecordKey`],
//! which says what happens if the stored value is [damaged](RecordKey#damage).
//!
//! Each feature adds the methods for its own entries in its own module. This module must never import one of those.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    error::Error,
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, EntryKey, EntryValue, Hlc, TopicId, UnixMs,
    entry::Entry,
    event::{Draft, TopicTag},
    topic::GroupId,
};
use tokio::sync::Mutex;

use crate::ports::{
    Clock, EntryPage, EntryStore, EventStore, Identity, LOCAL_TOPIC, Origin, RecordKey, StoreError,
};

/// The number of entries in one read from the store.
const PAGE: u32 = 500;

/// Writes the local entries. It needs a running node, because each entry is a signed event.
pub(crate) struct LocalEntries {
    pub(super) store: Arc<dyn EventStore>,
    pub(super) identity: Arc<dyn Identity>,
    pub(super) clock: Arc<dyn Clock>,
    /// Callers hold this from reading an entry until they have written it, so that no update is lost.
    pub(super) writing: Mutex<()>,
    /// Held while unsent messages are changed or posted.
    pub(super) posting: Mutex<()>,
    /// A cache of the people whom the user's recent posts in each topic reply to or mention, with the time at which it
    /// was read. `requests` uses it to judge who sends an invite.
    pub(super) friends: Mutex<HashMap<TopicId, (UnixMs, HashSet<AuthorId>)>>,
}

/// Reads the local entries. It needs no node.
#[derive(Clone, Copy)]
pub(crate) struct LocalReader<'a> {
    store: &'a dyn EntryStore,
    author: Option<AuthorId>,
}

impl<'a> LocalReader<'a> {
    pub(crate) fn new(store: &'a dyn EntryStore) -> Self {
        Self {
            store,
            author: None,
        }
    }

    /// Restricts the reader to entries signed by `author`. That leaves out those written while this device had another
    /// account key.
    pub(crate) fn written_by(self, author: AuthorId) -> Self {
        Self {
            author: Some(author),
            ..self
        }
    }

    /// The value of a key, unless it was deleted or has expired.
    pub(crate) async fn get<T>(self, key: RecordKey<T>) -> Result<Option<T>, StoreError> {
        // Read a page of one entry, because only a page leaves out expired entries. The exact key sorts before all
        // longer keys with that prefix.
        let page = EntryPage {
            prefix: key.name().to_owned(),
            after: None,
            limit: 1,
        };
        let Some(first) = self.store.entries(LOCAL_TOPIC, page).await?.pop() else {
            return Ok(None);
        };
        match first.event.entry() {
            Some(entry) if entry.key.as_str() == key.name() => self.decode(&key, &entry),
            Some(_) => Ok(None),
            None => key.read_damaged(),
        }
    }

    /// All values under a prefix, by the rest of their keys.
    pub(crate) async fn list<T>(
        self,
        prefix: RecordKey<T>,
    ) -> Result<BTreeMap<String, T>, StoreError> {
        let mut values = BTreeMap::new();
        let mut after = None;
        loop {
            let page = EntryPage {
                prefix: prefix.name().to_owned(),
                after: after.clone(),
                limit: PAGE,
            };
            let page = self.store.entries(LOCAL_TOPIC, page).await?;
            let mut last = None;
            for stored in &page {
                let entry = stored.event.entry();
                let entry = entry.filter(|entry| entry.key.as_str().starts_with(prefix.name()));
                let Some(entry) = entry else {
                    // The entry's key itself is damaged, so only the prefix can be named in the error.
                    prefix.read_damaged()?;
                    continue;
                };
                let rest = &entry.key.as_str()[prefix.name().len()..];
                if let Some(value) = self.decode(&prefix.join(rest), &entry)? {
                    values.insert(rest.to_owned(), value);
                }
                last = Some(entry.key);
            }
            // Stop after a short page, or if damaged keys kept this page from making progress.
            if page.len() < PAGE as usize || last <= after {
                return Ok(values);
            }
            after = last;
        }
    }

    /// Like `list`, but returns only the values, in the order of their keys.
    pub(crate) async fn list_values<T>(self, prefix: RecordKey<T>) -> Result<Vec<T>, StoreError> {
        Ok(self.list(prefix).await?.into_values().collect())
    }

    /// Whether a key was ever set or deleted.
    pub(crate) async fn was_written<T>(self, key: RecordKey<T>) -> Result<bool, StoreError> {
        let key = EntryKey::new(key.name()).map_err(other)?;
        let writes = self.store.entries_of(LOCAL_TOPIC, vec![key]).await?;
        Ok(writes.iter().any(|it| self.accepts(it.event.author())))
    }

    fn decode<T>(self, key: &RecordKey<T>, entry: &Entry<'_>) -> Result<Option<T>, StoreError> {
        match &entry.value {
            _ if !self.accepts(entry.rank.author) => Ok(None),
            Some(value) => key.decode_value(Some(value.as_bytes())),
            // A page lists no deletions, so an entry without a value is damaged.
            None => key.read_damaged(),
        }
    }

    fn accepts(self, author: AuthorId) -> bool {
        self.author.is_none_or(|wanted| wanted == author)
    }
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
            posting: Mutex::default(),
            friends: Mutex::default(),
        }
    }

    pub(super) fn reader(&self) -> LocalReader<'_> {
        LocalReader::new(self.store.as_ref())
    }

    /// Replaces an entry without reading it. A `value` of `None` deletes the entry, and `until` is when it expires. The
    /// caller must make sure that two writes to one key do not overlap.
    pub(crate) async fn set<T>(
        &self,
        key: RecordKey<T>,
        value: Option<&T>,
        until: Option<UnixMs>,
    ) -> Result<(), StoreError> {
        let (key, value) = key.change_to(value);
        let key = EntryKey::new(key).map_err(other)?;
        let value = value.map(EntryValue::new).transpose().map_err(other)?;
        let seen = self.store.entry_clock(LOCAL_TOPIC).await?;
        let clock = Hlc::after(seen, self.clock.now().unix);
        let tag = TopicTag::Private(GroupId::default());
        let draft = Draft::entry(tag, &key, value.as_ref(), clock, until);
        let event = self.identity.sign_verified(draft).await.map_err(other)?;
        let stored = self.store.commit(LOCAL_TOPIC, vec![event], Origin::Local);
        stored.await.map(drop)
    }

    /// Like [`set`](Self::set), but also erases the entry's earlier versions from the disk. It is for entries that hold
    /// the text of a message or a draft.
    pub(crate) async fn overwrite<T>(
        &self,
        key: RecordKey<T>,
        value: Option<&T>,
    ) -> Result<(), StoreError> {
        let name = key.name().to_owned();
        self.set(key, value, None).await?;
        if let Err(error) = self.erase_replaced(&name).await {
            tracing::debug!(%error, "a replaced entry is erased later");
        }
        Ok(())
    }

    /// Erases the earlier versions of the entries under a prefix. That is safe, because local entries are never synced.
    pub(crate) async fn erase_replaced(&self, prefix: &str) -> Result<(), StoreError> {
        self.store
            .erase_replaced(LOCAL_TOPIC, prefix, UnixMs(u64::MAX))
            .await
    }
}

fn other(error: impl Error + Send + Sync + 'static) -> StoreError {
    StoreError::Other(Box::new(error))
}

#[cfg(test)]
pub(super) mod tests;
