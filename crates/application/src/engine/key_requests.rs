//! The requests of other members for new member keys, as this profile has stored them.
//!
//! An entry outlasts the deletion of its event, which the thief can write too. Must never derive or keep the
//! safety words: an admin has to hear them from the member.

use kukuri_domain::{
    AuthorId, EntryKey, EntryValue, SignedEvent, TopicId, TopicKeys, UnixMs,
    limits::{EVENT_FUTURE_MS_MAX, KEY_REQUEST_MS, KEY_REQUESTS_OF_ONE_MAX},
    roster::KeyRequest,
    topic::Visibility,
};

use crate::{
    engine::local::{LOCAL_TOPIC, LocalEntries},
    ports::{EntryPage, EntryStore, StoreError},
};

/// Before the topic, the person and the id of the event.
const PREFIX: &str = "key-request/";

/// Most entries of one topic that are read: those of some dozen people who fill their share.
const READ_MAX: u32 = 2_000;

/// A request's event is about 1.5 KB. A larger one is padded, and would only fill the database.
const EVENT_BYTES_MAX: usize = 4_096;

/// The events with the requests that came in a topic, open or not, the newest first.
pub(crate) async fn list_received(
    store: &dyn EntryStore,
    topic: TopicId,
    person: Option<AuthorId>,
) -> Result<Vec<SignedEvent>, StoreError> {
    let person = person.map(|person| person.to_string()).unwrap_or_default();
    let page = EntryPage {
        prefix: format!("{PREFIX}{topic}/{person}"),
        after: None,
        limit: READ_MAX,
    };
    let read = |event: &SignedEvent| match event.entry()?.value? {
        // A later version may have stored it otherwise.
        EntryValue::Text(text) => SignedEvent::from_json(&text).ok(),
        EntryValue::Bytes(_) => None,
    };
    let entries = store.entries(LOCAL_TOPIC, page).await?;
    let mut events: Vec<SignedEvent> = entries.iter().filter_map(|it| read(&it.event)).collect();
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
        let other = |error: Box<dyn std::error::Error + Send + Sync>| StoreError::Other(error);
        let key = format!("{PREFIX}{}/{person}/{id}", topic.id).parse::<EntryKey>();
        let key = key.map_err(|error| other(Box::new(error)))?;
        let json = serde_json::to_vec(event).map_err(|error| other(Box::new(error)))?;
        let value = EntryValue::new(json).map_err(|error| other(Box::new(error)))?;
        self.put(&key, Some(&value), until).await?;
        Ok(true)
    }
}
