//! The requests of other members for new member keys, as this profile has stored them.
//!
//! An entry outlasts the deletion of its event, which the thief can write too. Must never derive or keep the
//! safety words: an admin has to hear them from the member.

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

/// Before the topic, the person and the id of the event. Not expendable: it may be the only sign of a theft.
const REQUEST: RecordKey<SignedEvent> = record_key("key-request/");

/// A request's event is about 1.5 KB. A larger one is padded, and would only fill the database.
const EVENT_BYTES_MAX: usize = 4_096;

/// The events with the requests that came in a topic, open or not, the newest first.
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
