//! Drafts, the preferences of topics, nicknames, whose pictures are shown, the labels of invites, moves to new
//! topics, and the read marks of the inbox.
//!
//! They are entries in the devices' topic, in the forms that released windows read. While this device cannot
//! write there, a change waits among the local entries and overrides the shared entry. What concerns only
//! this device stays there. Must never share a key that a caller chose.

mod drafts;
mod founders;
mod inbox;
mod labels;
mod moves;
mod names;
mod requests;
mod shown;
mod topics;
mod writes;

use std::{borrow::Cow, collections::BTreeMap, sync::Arc};

use kukuri_domain::{AuthorId, EntryKey, EntryValue, SignedEvent, TopicId, UnixMs, entry::Entry};
use serde::de::IgnoredAny;
use tokio::sync::Mutex;

use crate::{
    Failure,
    engine::{Engine, Ports, TopicHandle, local::LocalReader},
    ports::{EntryPage, EventStore, RecordKey, TopicBook},
    use_cases::device_record::preferences_topic,
    views::{Changed, NodeEvent},
};

pub use inbox::INBOX_MARKS_MAX;
pub(crate) use inbox::NEWS_ID_PREFIX;
pub(crate) use labels::InviteLabel;
pub(crate) use moves::{Move, MoveList, TopicNames};
pub(crate) use names::{Named, Nickname};
pub(crate) use writes::{json, write};

/// The prefix of a local entry that waits to become the shared entry with the rest of its key. Not expendable:
/// it may be the only copy of a draft.
const PENDING: RecordKey<String> = text_key("pending/");

/// The prefixes of the shared entries that outlast their devices' topic.
const COPIED: [&str; 7] = [
    "topic-draft/",
    topics::MUTED,
    "invite-label/",
    names::PREFIX,
    shown::PREFIX,
    moves::MOVE,
    moves::STAY,
];

/// Entries that are read at once.
const PAGE: u32 = 500;

/// Reads the preferences of a profile. It needs no node.
pub(crate) struct Reader<'a> {
    store: &'a dyn EventStore,
    book: &'a dyn TopicBook,
    author: AuthorId,
    /// When it was opened.
    now: UnixMs,
    /// The devices' topic, also if this device was removed from it; not a closed one.
    shared: Option<TopicId>,
}

/// Changes the preferences of a profile. Cheap to clone.
///
/// Its methods take the devices' topic if this device can write there.
#[derive(Clone)]
pub(crate) struct Writer {
    engine: Engine,
    ports: Ports,
    /// Held during a change, so that an older value is never written last.
    writing: Arc<Mutex<()>>,
}

/// What a write to this key of the devices' topic changes, if it is a preference.
pub(crate) fn changed_by(key: &str) -> Option<Changed> {
    if key == inbox::SHARED {
        Some(Changed::Inbox)
    } else if key.starts_with(topics::MUTED) || key.starts_with(shown::PREFIX) {
        Some(Changed::Preferences)
    } else if [names::PREFIX, moves::MOVE, moves::STAY]
        .iter()
        .any(|prefix| key.starts_with(prefix))
    {
        Some(Changed::Names)
    } else {
        drafts::is_draft(key).then_some(Changed::Drafts)
    }
}

impl<'a> Reader<'a> {
    pub(crate) async fn open(
        store: &'a dyn EventStore,
        book: &'a dyn TopicBook,
        author: AuthorId,
        now: UnixMs,
    ) -> Result<Self, Failure> {
        Ok(Self {
            store,
            book,
            author,
            now,
            shared: preferences_topic(book).await?,
        })
    }

    fn local(&self) -> LocalReader<'a> {
        LocalReader::new(self.store).written_by(self.author)
    }

    /// The write that counts of a key, also a deletion.
    async fn last_write(
        &self,
        topic: Option<TopicId>,
        key: &str,
    ) -> Result<Option<SignedEvent>, Failure> {
        // Nobody can have written a key that is too long.
        let (Some(topic), Ok(key)) = (topic, EntryKey::new(key)) else {
            return Ok(None);
        };
        let found = self.store.entries_of(topic, vec![key]).await?.pop();
        let event = found.map(|stored| stored.event);
        Ok(event.filter(|event| event.author() == self.author))
    }

    async fn text(&self, topic: Option<TopicId>, key: &str) -> Result<Option<String>, Failure> {
        let event = self.last_write(topic, key).await?;
        Ok(event.and_then(|event| text_of(&event.entry()?)))
    }

    /// The values under a prefix, by the rest of their keys.
    async fn texts(
        &self,
        topic: Option<TopicId>,
        prefix: &str,
    ) -> Result<BTreeMap<String, String>, Failure> {
        let mut texts = BTreeMap::new();
        let mut after = None;
        let Some(topic) = topic else { return Ok(texts) };
        loop {
            let page = EntryPage {
                prefix: prefix.to_owned(),
                after: after.take(),
                limit: PAGE,
            };
            let page = self.store.entries(topic, page).await?;
            for stored in &page {
                let Some(entry) = stored.event.entry() else {
                    continue;
                };
                if stored.event.author() == self.author
                    && let Some(rest) = entry.key.as_str().strip_prefix(prefix)
                {
                    texts.extend(text_of(&entry).map(|text| (rest.to_owned(), text)));
                }
                after = Some(entry.key);
            }
            if page.len() < PAGE as usize || after.is_none() {
                return Ok(texts);
            }
        }
    }

    /// The shared values under a prefix, with the changes that wait. An empty text is a deletion that waits.
    async fn current(&self, prefix: &str) -> Result<BTreeMap<String, String>, Failure> {
        let mut texts = self.texts(self.shared, prefix).await?;
        texts.extend(self.local().list(PENDING.join(prefix)).await?);
        Ok(texts)
    }

    async fn pending(&self, key: &str) -> Result<Option<String>, Failure> {
        Ok(self.local().get(PENDING.join(key)).await?)
    }
}

impl Writer {
    pub(crate) fn new(engine: Engine, ports: Ports) -> Self {
        Self {
            engine,
            ports,
            writing: Arc::default(),
        }
    }

    /// Shares the changes that wait, and the read marks that the other devices lack.
    pub(crate) async fn share_pending(&self, shared: &TopicHandle) -> Result<(), Failure> {
        let _one_at_a_time = self.writing.lock().await;
        let reader = self.reader().await?;
        for (key, text) in reader.local().list(PENDING).await? {
            self.share(&reader, shared, &key, &text).await?;
        }
        self.share_inbox(&reader, shared).await
    }

    /// Copies the preferences of a closed devices' topic into the local entries, where they wait for the next one.
    pub(crate) async fn keep_locally(&self, closed: TopicId) -> Result<(), Failure> {
        let writing = self.writing.lock().await;
        let reader = self.reader().await?;
        let closed = Some(closed);
        for prefix in COPIED {
            for (rest, text) in reader.texts(closed, prefix).await? {
                let key = format!("{prefix}{rest}");
                // No release writes a longer key.
                let fits = EntryKey::new(PENDING.join(&key).name()).is_ok();
                if fits && reader.pending(&key).await?.is_none() {
                    self.set_pending(&key, Some(&text)).await?;
                }
            }
        }
        let list = reader.text(closed, inbox::SHARED).await?;
        drop(writing);
        let read =
            list.and_then(|list| serde_json::from_str::<BTreeMap<String, IgnoredAny>>(&list).ok());
        if let Some(read) = read
            && let Err(failure) = self
                .mark_inbox_read(None, read.into_keys().collect(), None, &[])
                .await
        {
            // The thief may have written an invalid list, which must not block the sync.
            tracing::info!(why = %failure.in_one_line(), "failed to keep the inbox's read marks");
        }
        Ok(())
    }

    pub(crate) async fn reader(&self) -> Result<Reader<'_>, Failure> {
        let Ports { store, book, .. } = &self.ports;
        let now = self.ports.clock.now().unix;
        Reader::open(
            store.as_ref(),
            book.as_ref(),
            self.ports.identity.author(),
            now,
        )
        .await
    }

    /// Sets an entry for all devices. An empty text deletes it.
    async fn set(
        &self,
        shared: Option<&TopicHandle>,
        key: &str,
        text: &str,
    ) -> Result<(), Failure> {
        let _one_at_a_time = self.writing.lock().await;
        let reader = self.reader().await?;
        if let Some(shared) = shared {
            return self.share(&reader, shared, key, text).await;
        }
        // Without a devices' topic there is no entry to delete later.
        let text = Some(text).filter(|text| !text.is_empty() || reader.shared.is_some());
        self.set_pending(key, text).await?;
        if let Some(changed) = changed_by(key) {
            self.notify(changed);
        }
        Ok(())
    }

    async fn share(
        &self,
        reader: &Reader<'_>,
        shared: &TopicHandle,
        key: &str,
        text: &str,
    ) -> Result<(), Failure> {
        let value = (!text.is_empty()).then(|| text.to_owned());
        let mut writes = vec![write(key, value)?];
        writes.extend(reader.copy_by_name(key, text).await?);
        shared.write_entries(writes).await?;
        if reader.pending(key).await?.is_some() {
            self.set_pending(key, None).await?;
        }
        Ok(())
    }

    /// Stores the text that waits for a shared key, or with `None` deletes it.
    async fn set_pending(&self, key: &str, text: Option<&str>) -> Result<(), Failure> {
        if let Some(text) = text {
            // A text that is too long is no fault of the database.
            EntryValue::new(text.into())?;
        }
        let text = text.map(str::to_owned);
        if drafts::is_draft(key) {
            let local = self.engine.local();
            return Ok(local.overwrite(PENDING.join(key), text.as_ref()).await?);
        }
        self.set_local(PENDING.join(key), text.as_ref()).await
    }

    async fn set_local<T>(&self, key: RecordKey<T>, value: Option<&T>) -> Result<(), Failure> {
        Ok(self.engine.local().set(key, value, None).await?)
    }

    /// Reports a change to a local entry. The engine reports those to shared ones.
    fn notify(&self, changed: Changed) {
        self.engine.broadcast(NodeEvent::changed(changed));
    }
}

/// Makes the key of a local entry whose value is plain text.
const fn text_key(name: &'static str) -> RecordKey<String> {
    RecordKey::new(
        Cow::Borrowed(name),
        |text: &String| text.as_bytes().to_vec(),
        // The key decides whether the damage is an error.
        |bytes| String::from_utf8(bytes.to_vec()).ok(),
    )
}

fn text_of(entry: &Entry<'_>) -> Option<String> {
    let value = entry.value.as_ref()?;
    Some(String::from_utf8_lossy(value.as_bytes()).into_owned())
}

#[cfg(test)]
mod tests;
