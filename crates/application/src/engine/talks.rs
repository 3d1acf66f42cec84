//! The stored state of talks, which are direct messages: private topics of two people.
//!
//! This file records which topics are talks, and with whom. Its modules store the messages and events that exist before
//! a talk opens. `use_cases::talks` acts on all of them, and explains the steps. Must never know the requests that
//! begin a talk.

pub(crate) mod first_messages;
pub(crate) mod opening;

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, PeerId, TopicId, UnixMs};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use crate::{
    engine::local::{LocalEntries, LocalReader},
    ports::{EntryStore, RecordKey, StoreError},
};

/// The prefix of the keys, which go on with the topic. Not expendable: without its entry, a talk would pass for an
/// ordinary private topic.
const TALK: RecordKey<Talk> = record_key("talk/");

/// A private topic of two.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Talk {
    /// The topic.
    pub(crate) topic: TopicId,
    /// The other person. In the notes to self it is the user.
    pub(crate) person: AuthorId,
    /// The time when this device last sent them the request.
    #[serde(default)]
    pub(crate) asked_at: Option<UnixMs>,
    /// The user's own talk that this one has replaced, because both people had asked. It is set until the user's posts
    /// are copied from there.
    #[serde(default)]
    pub(crate) moved_from: Option<TopicId>,
    /// The earlier talk with the same person that this one has replaced. It is set until its values and its timer are
    /// copied from there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) values_from: Option<TopicId>,
    /// The devices that the other person has removed from another topic, but that are still in this one.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) lost: BTreeSet<PeerId>,
    /// The other person's devices that the accepted request names. They stand in for the members until this device is
    /// let in.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) inviters: BTreeSet<PeerId>,
}

impl Talk {
    pub(crate) fn new(topic: TopicId, person: AuthorId) -> Self {
        Self {
            topic,
            person,
            asked_at: None,
            moved_from: None,
            values_from: None,
            lost: BTreeSet::new(),
            inviters: BTreeSet::new(),
        }
    }
}

/// Lists all talks of this profile, also those that it has left.
pub(crate) async fn all_talks(store: &dyn EntryStore) -> Result<Vec<Talk>, StoreError> {
    LocalReader::new(store).list_values(TALK).await
}

/// Returns the talk with this topic, or `None` if the topic is no talk.
pub(crate) async fn find_talk(
    store: &dyn EntryStore,
    topic: TopicId,
) -> Result<Option<Talk>, StoreError> {
    LocalReader::new(store).get(TALK.join(topic)).await
}

/// Whether the user's talk stays when two people have asked each other. The talk of the lower key stays, so both nodes
/// decide alike.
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
