//! Stores other members' requests for a new member key, which they send after one of their devices was stolen.
//!
//! A *member key* gives one person's devices access to a private topic, so a stolen one must be replaced. The request
//! arrives as an event in the topic, and is copied into a local entry, which stays on this device. The thief can sign
//! as that member, so he could delete the event, but he cannot delete the copy.
//!
//! An admin confirms a request by entering safety words that they hear from the member in person or by voice. That
//! proves who sent it, so this module must never derive or keep those words.

use kukuri_domain::{
    AuthorId, SignedEvent, TopicId, TopicKeys, UnixMs,
    limits::{EVENT_FUTURE_MS_MAX, KEY_REQUEST_MS, KEY_REQUESTS_OF_ONE_MAX},
    roster::KeyRequest,
    topic::Visibility,
};
use kukuri_protocol::json::record_key;

use crate::{
    engine::local::{LocalEntries, LocalReader},
    ports::{EntryStore, RecordKey, StoreError},
};

/// The prefix of the entries' keys, followed by `topic/person/event id`. Reading a damaged entry is an error, because a
/// request may be the only sign of a theft.
const REQUEST: RecordKey<SignedEvent> = record_key("key-request/");

/// The largest event that is stored. A request is about 1.5 KB, so a larger one is padded and would only fill the
/// database.
const EVENT_BYTES_MAX: usize = 4_096;

/// The requests that were received in a topic, from one `person` or from all, newest first. They include those that an
/// admin has confirmed already.
pub(crate) async fn list_received(
    store: &dyn EntryStore,
    topic: TopicId,
    person: Option<AuthorId>,
) -> Result<Vec<SignedEvent>, StoreError> {
    let person = person.map(|person| person.to_string()).unwrap_or_default();
    let prefix = REQUEST.join(format!("{topic}/{person}"));
    let mut events = LocalReader::new(store).list_values(prefix).await?;
    events.sort_by_key(|event| std::cmp::Reverse(event.order()));
    Ok(events)
}

impl LocalEntries {
    /// Stores the request in an event of `topic`. Returns whether it is new.
    pub(super) async fn take_key_request(
        &self,
        event: &SignedEvent,
        topic: &TopicKeys,
    ) -> Result<bool, StoreError> {
        let person = event.author();
        let id = event.id();
        let _one_at_a_time = self.writing.lock().await;
        let now = self.clock.now().unix;
        // Ignore a request that has expired, or that claims a longer life than a request may have.
        let latest = UnixMs(now.0 + KEY_REQUEST_MS + EVENT_FUTURE_MS_MAX);
        let until = event.member().until;
        let until = until.filter(|until| now < *until && *until <= latest);
        if topic.visibility == Visibility::Public
            || person == self.identity.author()
            || until.is_none()
            || event.encoded_len() > EVENT_BYTES_MAX
        {
            return Ok(false);
        }
        let known = list_received(self.store.as_ref(), topic.id, Some(person)).await?;
        if known.len() >= KEY_REQUESTS_OF_ONE_MAX
            || known.iter().any(|known| known.id() == id)
            || KeyRequest::read(event, topic.group).is_none()
        {
            return Ok(false);
        }
        let key = REQUEST.join(format!("{}/{person}/{id}", topic.id));
        self.set(key, Some(event), until).await?;
        Ok(true)
    }
}
