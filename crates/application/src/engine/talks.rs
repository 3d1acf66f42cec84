//! The private topics of two people, as this profile has stored them.
//!
//! Owns which topics are talks, and with whom. Must never know the requests that begin them.

pub(crate) mod first_messages;
pub(crate) mod opening;
pub(crate) mod unsent;

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, PeerId, TopicId, UnixMs};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use crate::{
    engine::local::{LocalEntries, LocalReader},
    ports::{EntryStore, RecordKey, StoreError},
};

/// The prefixes of the local entries that hold the text of messages.
pub(crate) const MESSAGE_PREFIXES: [&str; 2] = [first_messages::PREFIX, unsent::PREFIX];

/// Before the topic of a talk. Not expendable: without it a talk would pass for a topic of several.
const TALK: RecordKey<Talk> = record_key("talk/");

/// A private topic of two.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Talk {
    /// The topic.
    pub(crate) topic: TopicId,
    /// The other one; in notes to oneself, the user.
    pub(crate) person: AuthorId,
    /// When this person asked them last.
    #[serde(default)]
    pub(crate) asked_at: Option<UnixMs>,
    /// The topic from which own posts are to be brought here: both had asked at the same time.
    #[serde(default)]
    pub(crate) moved_from: Option<TopicId>,
    /// The devices of the other person that they have removed in another topic, and not here.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) lost: BTreeSet<PeerId>,
}

impl Talk {
    pub(crate) fn new(topic: TopicId, person: AuthorId) -> Self {
        Self {
            topic,
            person,
            asked_at: None,
            moved_from: None,
            lost: BTreeSet::new(),
        }
    }
}

/// The topics of two that this profile has or had.
pub(crate) async fn all_talks(store: &dyn EntryStore) -> Result<Vec<Talk>, StoreError> {
    LocalReader::new(store).list_values(TALK).await
}

/// The talk that a topic is.
pub(crate) async fn find_talk(
    store: &dyn EntryStore,
    topic: TopicId,
) -> Result<Option<Talk>, StoreError> {
    LocalReader::new(store).get(TALK.join(topic)).await
}

/// Which of two people's topics stays if each has asked the other: that of the lower key. Both come to the
/// same answer.
pub(crate) fn stays_mine(me: AuthorId, other: AuthorId) -> bool {
    me < other
}

impl LocalEntries {
    /// Stores a talk, in place of the earlier entry of its topic.
    pub(crate) async fn store_talk(&self, talk: &Talk) -> Result<(), StoreError> {
        let _one_at_a_time = self.writing.lock().await;
        self.set(TALK.join(talk.topic), Some(talk), None).await
    }

    /// Deletes the entry of a talk.
    pub(crate) async fn forget_talk(&self, topic: TopicId) -> Result<(), StoreError> {
        let _one_at_a_time = self.writing.lock().await;
        self.set(TALK.join(topic), None, None).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_two_topics_both_people_choose_the_same() {
        let a = AuthorId([1; 32]);
        let b = AuthorId([2; 32]);
        assert_ne!(stays_mine(a, b), stays_mine(b, a));
    }
}
