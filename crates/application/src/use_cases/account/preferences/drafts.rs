//! Stores the draft of each topic and thread: the text that the user has typed there and not sent yet.
//!
//! A draft belongs to the node on which it was typed. It is a *local entry*, a key-value entry that never leaves this
//! device, and each write erases the one before. Must never *share* a draft, which means to write it into the topic
//! through which the user's devices sync. That topic keeps an overwritten entry for 30 days, long after the message may
//! have been deleted.
//!
//! The devices' topic may still hold shared drafts. A node shows such a draft if it has none of its own. When the user changes
//! or clears it here, the node deletes the shared one, which would otherwise come back after sending.
//!
//! `pending` and `set_pending` read and write the local entry. They have these names because other preferences wait in
//! the same place until they can be shared.

use kukuri_domain::{EntryKey, EventId, SignedEvent, TopicId, UnixMs};

use super::{PENDING, Reader, Writer, text_of, write};
use crate::{
    Failure,
    engine::{EntryWrite, TopicHandle},
    ports::draft_keys::{LOCAL, SHARED_BY_ID, SHARED_BY_NAME},
    use_cases::devices::known_devices::Record,
    views::{Changed, DraftView},
};

/// Whether this key of the devices' topic is that of a shared draft.
pub(super) fn is_draft(key: &str) -> bool {
    key.starts_with(SHARED_BY_ID) || key.starts_with(SHARED_BY_NAME)
}

/// The key of a draft in the devices' topic. Its local entry has the same key, with [`PENDING`] before it.
fn key_of(topic: TopicId, thread: Option<EventId>) -> String {
    match thread {
        Some(root) => format!("{SHARED_BY_ID}{topic}\n{root}"),
        None => format!("{SHARED_BY_ID}{topic}"),
    }
}

impl Reader<'_> {
    /// The text of a draft: empty if it was cleared, `None` if there never was one.
    pub(crate) async fn draft(
        &self,
        topic: TopicId,
        thread: Option<EventId>,
    ) -> Result<Option<String>, Failure> {
        let key = key_of(topic, thread);
        if let Some(text) = self.pending(&key).await? {
            return Ok(Some(text));
        }
        if let Some(text) = self.shared_draft(topic, thread).await? {
            return Ok(Some(text));
        }
        let is_cleared = self.local().was_written(PENDING.join(&key)).await?;
        Ok(is_cleared.then(String::new))
    }

    /// The drafts of the joined topics. It leaves out a shared draft whose key has only the name of its topic.
    pub(crate) async fn drafts(&self) -> Result<Vec<DraftView>, Failure> {
        let joined = self.book.list_joined().await?;
        let texts = self.current(SHARED_BY_ID).await?;
        let drafts = texts.into_iter().filter_map(|(key, text)| {
            let (topic, thread) = match key.split_once('\n') {
                Some((topic, root)) => (topic, Some(root.parse().ok()?)),
                None => (key.as_str(), None),
            };
            let topic_id = joined.iter().find(|it| it.id.to_string() == topic)?.id;
            (!text.is_empty()).then_some(DraftView {
                topic_id,
                thread,
                text,
            })
        });
        Ok(drafts.collect())
    }

    /// Returns the draft that an earlier release has shared. Its key may have the topic's id or the topic's name, and
    /// the later of the two writes counts.
    async fn shared_draft(
        &self,
        topic: TopicId,
        thread: Option<EventId>,
    ) -> Result<Option<String>, Failure> {
        if self.shared.is_none() {
            return Ok(None);
        }
        let by_id = self.last_write(self.shared, &key_of(topic, thread)).await?;
        let by_name = match self.key_by_name(topic, thread).await? {
            Some(key) => self.last_write(self.shared, key.as_str()).await?,
            None => None,
        };
        // Ignore a write under the name if it expires. It is only a copy of the draft under the id, and the name may
        // belong to another topic by now.
        let by_name = by_name.as_ref().and_then(SignedEvent::entry);
        let by_name = by_name.filter(|entry| entry.expires_at.is_none());
        let writes = by_id.as_ref().and_then(SignedEvent::entry).into_iter();
        let latest = writes.chain(by_name).max_by_key(|entry| entry.rank);
        Ok(latest.map(|entry| text_of(&entry).unwrap_or_default()))
    }

    /// The key of a draft by the name of its topic. `None` if two topics share the name, or it is too long.
    async fn key_by_name(
        &self,
        topic: TopicId,
        thread: Option<EventId>,
    ) -> Result<Option<EntryKey>, Failure> {
        let joined = self.book.list_joined().await?;
        let name = joined.iter().find(|it| it.id == topic).map(|it| &it.name);
        let name = name.filter(|name| joined.iter().filter(|any| any.name == **name).count() == 1);
        let thread = thread.map(|root| format!("\n{root}")).unwrap_or_default();
        Ok(name.and_then(|name| EntryKey::new(format!("{SHARED_BY_NAME}{name}{thread}")).ok()))
    }
}

impl Writer {
    /// Stores a draft on this node. An empty text clears it. `shared` is the devices' topic, if this device can write
    /// there.
    pub(crate) async fn set_draft(
        &self,
        shared: Option<&TopicHandle>,
        topic: TopicId,
        thread: Option<EventId>,
        text: &str,
    ) -> Result<(), Failure> {
        let _one_at_a_time = self.writing.lock().await;
        let reader = self.reader().await?;
        let key = key_of(topic, thread);
        let own_text = reader.pending(&key).await?.unwrap_or_default();
        let shared_text = reader.shared_draft(topic, thread).await?;
        let has_shared = shared_text.is_some_and(|text| !text.is_empty());
        // If this device cannot delete the shared draft now, an empty text hides it until it can.
        let is_stored = !text.is_empty() || (has_shared && shared.is_none());
        self.set_pending(&key, is_stored.then_some(text)).await?;
        // Delete the shared draft only if the user has seen it here. If this node had a draft of its own, that one was
        // shown instead, and the shared one stays for the device that wrote it.
        if has_shared
            && own_text.is_empty()
            && let Some(shared) = shared
        {
            let mut deletions = vec![write(&key, None)?];
            let by_name = reader.key_by_name(topic, thread).await?;
            deletions.extend(by_name.map(|key| EntryWrite::new(key, None)));
            shared.write_entries(deletions).await?;
        }
        self.notify(Changed::Drafts);
        Ok(())
    }

    /// Erases the old texts of drafts: the overwritten local ones that a crash has left behind, and the overwritten
    /// shared ones that the devices have stopped syncing by `until`. Without `until`, the shared ones stay.
    pub(crate) async fn erase_replaced_drafts(&self, until: Option<UnixMs>) -> Result<(), Failure> {
        self.engine.local().erase_replaced(LOCAL).await?;
        let Some(until) = until else { return Ok(()) };
        let record = Record::load(self.ports.book.as_ref()).await?;
        for topic in record.topics.into_keys() {
            for prefix in [SHARED_BY_ID, SHARED_BY_NAME] {
                self.ports
                    .store
                    .erase_replaced(topic, prefix, until)
                    .await?;
            }
        }
        Ok(())
    }
}
