//! The user's own settings and marks, which no other person sees and most of which follow them to all their devices.
//!
//! They are drafts, muted topics, topics marked as unread, nicknames, the people whose pictures are always shown, the
//! labels of invites, the moderation that the user follows, their decisions after a theft, and the read marks of the
//! inbox. Front ends change them through `requests`, and other use cases read them with a `Reader`.
//!
//! A preference is stored in one of two places:
//!
//! - A *shared* one is a key-value entry in the *devices' topic*, the hidden private topic through which a person's
//!   devices sync. Its format must stay readable for released versions.
//! - A *local* one is in a store that never leaves this device. Drafts are local, for example.
//!
//! This device cannot always write to the devices' topic, for example before it has been paired. A change to a shared
//! preference is then *pending*: it waits in the local store, overrides the shared value, and is shared later.
//!
//! This module must never write a shared entry under a key that a caller chose, because the same topic also holds the
//! secret keys that the devices share.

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
    ports::{EntryPage, EventStore, RecordKey, TopicBook, draft_keys},
    use_cases::devices::known_devices::preferences_topic,
    views::{Changed, NodeEvent},
};

pub use inbox::INBOX_MARKS_MAX;
pub(crate) use inbox::NEWS_ID_PREFIX;
pub(crate) use labels::InviteLabel;
pub(crate) use moves::{Move, MoveList, TopicNames};
pub(crate) use names::{Named, Names, Nickname};
pub(crate) use topics::{ClockChange, MUTED};
pub(crate) use writes::{json, write};

/// The prefix of a pending change in the local store. The key of the shared entry follows.
///
/// A draft has this prefix too, but is never shared. A damaged entry is an error and is not dropped (the key is not
/// `expendable`), because it is the only copy.
const PENDING: RecordKey<String> = text_key("pending/");

/// The prefixes of the shared entries that `Writer::keep_locally` saves from a devices' topic that has been closed.
const COPIED: [&str; 8] = [
    draft_keys::SHARED_BY_ID,
    topics::MUTED,
    topics::UNREAD,
    "invite-label/",
    names::PREFIX,
    shown::PREFIX,
    moves::MOVE,
    moves::STAY,
];

/// The number of entries that one query of the store returns.
const PAGE: u32 = 500;

/// Reads the preferences of a profile. It needs no node.
pub(crate) struct Reader<'a> {
    store: &'a dyn EventStore,
    book: &'a dyn TopicBook,
    author: AuthorId,
    /// The time at which this reader was opened.
    now: UnixMs,
    /// The devices' topic, even if this device was removed from it. `None` if there is none, or if it was closed after
    /// the loss of a device and its entries have been copied.
    shared: Option<TopicId>,
}

/// Changes the preferences of a profile. Cheap to clone.
///
/// The parameter `shared` of its methods is the devices' topic. It is `None` if this device cannot write there, and the
/// change is then stored as pending.
#[derive(Clone)]
pub(crate) struct Writer {
    engine: Engine,
    ports: Ports,
    /// Held during each change, so that two changes cannot overlap and leave the older value in place.
    writing: Arc<Mutex<()>>,
}

/// Returns what a screen has to read again after a write to this key of the devices' topic. Returns `None` if the key
/// is not a preference.
pub(crate) fn changed_by(key: &str) -> Option<Changed> {
    if key == inbox::SHARED {
        Some(Changed::Inbox)
    } else if [topics::MUTED, topics::UNREAD, shown::PREFIX]
        .iter()
        .any(|prefix| key.starts_with(prefix))
    {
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

    /// The current write of a key, which may be a deletion. `None` if there is none, or if the user is not its author.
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

    /// The values that the user has written under a prefix in `topic`. The map's keys have the prefix removed.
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

    /// The shared values under a prefix, overridden by the pending changes. An empty text is a pending deletion.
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

    /// Writes the pending changes to the devices' topic, and the inbox's read marks that the other devices lack.
    pub(crate) async fn share_pending(&self, shared: &TopicHandle) -> Result<(), Failure> {
        let _one_at_a_time = self.writing.lock().await;
        let reader = self.reader().await?;
        for (key, text) in reader.local().list(PENDING).await? {
            // Never share the text of a draft. An empty text is shared, because it deletes a draft that an older
            // version has put into the devices' topic.
            if !drafts::is_draft(&key) || text.is_empty() {
                self.share(&reader, shared, &key, &text).await?;
            }
        }
        self.share_inbox(&reader, shared).await
    }

    /// Copies the preferences out of a devices' topic that was closed because a device is lost.
    ///
    /// The lost device can still read and write that topic, so the other devices stop using it. The preferences become
    /// pending changes, and are shared again once the user has paired the devices anew.
    pub(crate) async fn keep_locally(&self, closed: TopicId) -> Result<(), Failure> {
        let writing = self.writing.lock().await;
        let reader = self.reader().await?;
        let closed = Some(closed);
        for prefix in COPIED {
            for (rest, text) in reader.texts(closed, prefix).await? {
                let key = format!("{prefix}{rest}");
                // Skip a key that is too long with the pending prefix. No release writes such a key.
                let fits = EntryKey::new(PENDING.join(&key).name()).is_ok();
                if fits && reader.pending(&key).await?.is_none() {
                    self.set_pending(&key, Some(&text)).await?;
                }
            }
        }
        // The inbox's shared read marks become this device's own. `mark_inbox_read` takes the mutex itself.
        let list = reader.text(closed, inbox::SHARED).await?;
        drop(writing);
        let read =
            list.and_then(|list| serde_json::from_str::<BTreeMap<String, IgnoredAny>>(&list).ok());
        if let Some(read) = read
            && let Err(failure) = self
                .mark_inbox_read(None, read.into_keys().collect(), None, &[])
                .await
        {
            // Whoever has the lost device may have written an invalid list. Only log that, so that it cannot block the
            // sync.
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
        // A deletion needs to be pending only if there is a devices' topic with an entry to delete later.
        let text = Some(text).filter(|text| !text.is_empty() || reader.shared.is_some());
        self.set_pending(key, text).await?;
        if let Some(changed) = changed_by(key) {
            self.notify(changed);
        }
        Ok(())
    }

    /// Writes an entry to the devices' topic, and drops the pending change for its key. An empty text deletes the
    /// entry.
    async fn share(
        &self,
        reader: &Reader<'_>,
        shared: &TopicHandle,
        key: &str,
        text: &str,
    ) -> Result<(), Failure> {
        let value = (!text.is_empty()).then(|| text.to_owned());
        shared.write_entries(vec![write(key, value)?]).await?;
        if reader.pending(key).await?.is_some() {
            self.set_pending(key, None).await?;
        }
        Ok(())
    }

    /// Stores `text` as the pending change for a shared key. `None` drops the pending change.
    async fn set_pending(&self, key: &str, text: Option<&str>) -> Result<(), Failure> {
        if let Some(text) = text {
            // Check the length here, so that a text that is too long is not reported as a failure of the database.
            EntryValue::new(text.into())?;
        }
        let text = text.map(str::to_owned);
        if drafts::is_draft(key) {
            let local = self.engine.local();
            // `overwrite` also erases the earlier versions of the draft from the disk.
            return Ok(local.overwrite(PENDING.join(key), text.as_ref()).await?);
        }
        self.set_local(PENDING.join(key), text.as_ref()).await
    }

    async fn set_local<T>(&self, key: RecordKey<T>, value: Option<&T>) -> Result<(), Failure> {
        Ok(self.engine.local().set(key, value, None).await?)
    }

    /// Tells the subscribers that a local entry has changed. A shared one needs no such call, because its write causes
    /// an event in the devices' topic.
    fn notify(&self, changed: Changed) {
        self.engine.broadcast(NodeEvent::changed(changed));
    }
}

/// Makes the key of a local entry whose value is plain text.
const fn text_key(name: &'static str) -> RecordKey<String> {
    RecordKey::new(
        Cow::Borrowed(name),
        |text: &String| text.as_bytes().to_vec(),
        // Invalid UTF-8 counts as damage, which is an error unless the key is expendable.
        |bytes| String::from_utf8(bytes.to_vec()).ok(),
    )
}

fn text_of(entry: &Entry<'_>) -> Option<String> {
    let value = entry.value.as_ref()?;
    Some(String::from_utf8_lossy(value.as_bytes()).into_owned())
}

#[cfg(test)]
mod tests;
