//! Stores *unsent messages*: what the user wrote in a private topic or a direct message (a *talk*) while this device
//! waited to be let in.
//!
//! The topic takes no post from this device yet, so each message is a local entry of its own, until `posting` has
//! posted it.

mod posting;

use kukuri_domain::{AuthorId, EventId, SignedEvent, TopicId, UnixMs};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use super::talks::{Talk, find_talk, first_messages};
use crate::{
    engine::local::{LocalEntries, LocalReader},
    ports::{EntryStore, RecordKey, StoreError},
};

/// The prefix of the keys, which go on with the other person and the time. Not expendable: an entry may be the only
/// copy of its message.
const UNSENT: RecordKey<UnsentMessage> = record_key(PREFIX);
const PREFIX: &str = "waiting-line/";

/// The prefixes of the local entries that hold the text of messages.
pub(crate) const MESSAGE_PREFIXES: [&str; 2] = [first_messages::PREFIX, PREFIX];

/// A message of the user that cannot be posted before this device is let in.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct UnsentMessage {
    /// The other person of a talk. In any other topic it is the user.
    pub(crate) to: AuthorId,
    /// Its topic. `None` after the node has left a talk for a newer talk with the person, which gets the message.
    pub(crate) talk: Option<TopicId>,
    pub(crate) at: UnixMs,
    /// The signed post. `None` if the user has deleted it: the entry stays, so that the other person's node learns to
    /// delete its first message too.
    pub(crate) post: Option<SignedEvent>,
    /// Whether `post` has the time and the timer with which it is posted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_final: bool,
}

impl UnsentMessage {
    pub(crate) fn is_in(&self, talk: &Talk) -> bool {
        self.to == talk.person && self.talk.is_none_or(|id| id == talk.topic)
    }

    pub(crate) fn id(&self) -> Option<EventId> {
        self.post.as_ref().map(SignedEvent::id)
    }

    fn key(&self) -> RecordKey<Self> {
        UNSENT.join(format!("{}/{}", self.to, self.at.0))
    }
}

/// The unsent messages of all topics, oldest first.
pub(crate) async fn all_unsent(store: &dyn EntryStore) -> Result<Vec<UnsentMessage>, StoreError> {
    let mut messages = LocalReader::new(store).list_values(UNSENT).await?;
    messages.sort_by_key(|message| message.at);
    Ok(messages)
}

/// The unsent messages of one talk, oldest first.
pub(crate) async fn unsent_in(
    store: &dyn EntryStore,
    talk: &Talk,
) -> Result<Vec<UnsentMessage>, StoreError> {
    let mut messages = all_unsent(store).await?;
    messages.retain(|message| message.is_in(talk));
    Ok(messages)
}

/// The unsent messages of one topic, which may be a talk, oldest first.
pub(crate) async fn list_unsent(
    store: &dyn EntryStore,
    topic: TopicId,
) -> Result<Vec<UnsentMessage>, StoreError> {
    let mut messages = all_unsent(store).await?;
    if !messages.is_empty() {
        let talk = find_talk(store, topic).await?;
        messages.retain(|it| {
            it.talk == Some(topic) || talk.as_ref().is_some_and(|talk| it.is_in(talk))
        });
    }
    Ok(messages)
}

impl LocalEntries {
    /// Stores a message, in place of its earlier version.
    pub(crate) async fn store_unsent(&self, message: &UnsentMessage) -> Result<(), StoreError> {
        let _one_at_a_time = self.writing.lock().await;
        self.overwrite(message.key(), Some(message)).await
    }

    pub(crate) async fn forget_unsent(&self, message: &UnsentMessage) -> Result<(), StoreError> {
        let _one_at_a_time = self.writing.lock().await;
        self.overwrite(message.key(), None).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        Code, Failure,
        engine::local::tests::{open, raw},
    };

    #[tokio::test]
    async fn a_damaged_message_is_an_error_that_names_it_and_stays_stored() {
        let (local, _) = open();
        let name = format!("waiting-line/{}/7", AuthorId([2; 32]));
        local.set_raw(&name, b"{\"to\":").await;
        let failed = all_unsent(local.store.as_ref()).await;
        let failure = Failure::from(failed.expect_err("it is damaged"));
        assert_eq!(failure.code, Code::Corrupt);
        assert!(failure.details[0].contains(&name), "{failure:?}");
        let kept = local.reader().get(raw(&name)).await;
        assert_eq!(kept.expect("read"), Some(b"{\"to\":".to_vec()));
    }
}
