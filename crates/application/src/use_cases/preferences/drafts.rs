//! The draft of each topic and thread.
//!
//! A draft is shared under its topic's id. Earlier releases share it under the topic's name, so they get a
//! copy there. The copy expires and their own writes do not, which tells the two apart. Must never read a
//! copy back: its name may belong to another topic by then.

use kukuri_domain::{EntryKey, EntryValue, EventId, SignedEvent, TopicId, UnixMs};

use super::{PENDING, Reader, Writer, text_of};
use crate::{
    Failure,
    engine::{EntryWrite, TopicHandle},
    use_cases::device_record::Record,
};

const BY_ID: &str = "topic-draft/";
const BY_NAME: &str = "draft/";
const COPY_TTL_MS: u64 = 30 * 24 * 60 * 60 * 1_000;

pub(super) fn is_draft(key: &str) -> bool {
    key.starts_with(BY_ID) || key.starts_with(BY_NAME)
}

fn key_of(topic: TopicId, thread: Option<EventId>) -> String {
    match thread {
        Some(root) => format!("{BY_ID}{topic}\n{root}"),
        None => format!("{BY_ID}{topic}"),
    }
}

impl Reader<'_> {
    /// The latest text on any device: empty if the draft was cleared, `None` if there never was one.
    pub(crate) async fn draft(
        &self,
        topic: TopicId,
        thread: Option<EventId>,
    ) -> Result<Option<String>, Failure> {
        let key = key_of(topic, thread);
        if let Some(text) = self.pending(&key).await? {
            return Ok(Some(text));
        }
        let by_id = self.last_write(self.shared, &key).await?;
        let by_name = match self.key_by_name(&key).await? {
            Some(key) => self.last_write(self.shared, key.as_str()).await?,
            None => None,
        };
        let by_name = by_name.as_ref().and_then(SignedEvent::entry);
        let by_name = by_name.filter(|entry| entry.expires_at.is_none());
        let writes = by_id.as_ref().and_then(SignedEvent::entry).into_iter();
        if let Some(latest) = writes.chain(by_name).max_by_key(|entry| entry.rank) {
            return Ok(Some(text_of(&latest).unwrap_or_default()));
        }
        let is_cleared = self.local().was_written(PENDING.join(&key)).await?;
        Ok(is_cleared.then(String::new))
    }

    /// The copy for earlier releases, if `key` is that of a draft.
    pub(super) async fn copy_by_name(
        &self,
        key: &str,
        text: &str,
    ) -> Result<Option<EntryWrite>, Failure> {
        let Some(key) = self.key_by_name(key).await? else {
            return Ok(None);
        };
        Ok(Some(EntryWrite {
            ttl_ms: Some(COPY_TTL_MS),
            ..EntryWrite::new(key, Some(EntryValue::new(text.into())?))
        }))
    }

    /// The key of this draft in earlier releases. `None` if two topics share the name, or it is too long.
    async fn key_by_name(&self, key: &str) -> Result<Option<EntryKey>, Failure> {
        let Some(draft) = key.strip_prefix(BY_ID) else {
            return Ok(None);
        };
        let (id, thread) = draft.split_at(draft.find('\n').unwrap_or(draft.len()));
        let id = id.parse::<TopicId>().ok();
        let joined = self.book.list_joined().await?;
        let topic = joined.iter().find(|topic| Some(topic.id) == id);
        let name = topic.map(|topic| &topic.name);
        let name = name.filter(|name| joined.iter().filter(|any| any.name == **name).count() == 1);
        Ok(name.and_then(|name| EntryKey::new(format!("{BY_NAME}{name}{thread}")).ok()))
    }
}

impl Writer {
    pub(crate) async fn set_draft(
        &self,
        shared: Option<&TopicHandle>,
        topic: TopicId,
        thread: Option<EventId>,
        text: &str,
    ) -> Result<(), Failure> {
        self.set(shared, &key_of(topic, thread), text).await
    }

    /// Erases the replaced drafts that were never shared, and those that left the sync set by `until`.
    pub(crate) async fn erase_replaced_drafts(&self, until: Option<UnixMs>) -> Result<(), Failure> {
        let local = self.engine.local();
        local.erase_replaced(PENDING.join(BY_ID).name()).await?;
        let Some(until) = until else { return Ok(()) };
        let record = Record::load(self.ports.book.as_ref()).await?;
        for topic in record.topics.into_keys() {
            for prefix in [BY_ID, BY_NAME] {
                self.ports
                    .store
                    .erase_replaced(topic, prefix, until)
                    .await?;
            }
        }
        Ok(())
    }
}
