//! Erases a topic from this device: its events, its keys and its files.
//!
//! The user must have left the topic, or have been removed from it. Erasing cannot be undone, so this module must never
//! guess which of several topics with the same name is meant. Its tests are those of `leave`.

use kukuri_domain::{TopicId, TopicRef, topic::Visibility};
use kukuri_protocol::membership::Refused;

use super::leave::StoredTopic;
use crate::{
    Failure,
    catalogue::problems::{MemberProblem, TopicProblem},
    engine::{GroupError, PrivateError},
    ports::circles::{Founders, erase_with_circles, plain_record},
    use_cases::context::{Local, Stored, apart},
};

impl Local {
    /// Deletes a topic's events and keys from this device, and releases its files.
    pub(crate) async fn erase_topic(&self, topic: &TopicRef) -> Result<(), Failure> {
        let stored = self.stored();
        let id = if let Some(id) = stored.find_left_public(topic).await? {
            self.erase_left_public(id).await?;
            id
        } else {
            let found = stored.find_erasable(topic).await?;
            let id = found.id;
            self.erase_unless_member(found).await?;
            id
        };
        if let Some(library) = &stored.library {
            library.release(id).await?;
        }
        Ok(())
    }

    /// Erases the events of a public topic that was left.
    async fn erase_left_public(&self, id: TopicId) -> Result<(), Failure> {
        let Some(node) = self.running() else {
            return Ok(erase_with_circles(self.stored().book.as_ref(), id).await?);
        };
        let engine = node.engine.clone();
        apart(async move { Ok(engine.erase(id).await?) }).await
    }

    /// Erases a topic's events and keys. It refuses while this device is still in the topic.
    async fn erase_unless_member(&self, topic: StoredTopic) -> Result<(), Failure> {
        let Some(node) = self.running() else {
            // A topic from which this device was removed is still listed as joined.
            let roster = self.load_roster(topic.id).await?;
            let was_removed = roster.is_some_and(|roster| roster.is_out());
            if topic.is_joined && !was_removed {
                return Err(must_leave_first(topic));
            }
            self.stored().book.erase(topic.id).await?;
            return Ok(());
        };
        let engine = node.engine.clone();
        apart(async move {
            match engine.erase(topic.id).await {
                Err(PrivateError::Group(GroupError::Refused(Refused::AlreadyIn))) => {
                    Err(must_leave_first(topic))
                }
                erased => Ok(erased?),
            }
        })
        .await
    }
}

impl Stored {
    /// The topic that an erasure of `topic` would delete.
    pub(crate) async fn find_erasable_id(&self, topic: &TopicRef) -> Result<TopicId, Failure> {
        match self.find_left_public(topic).await? {
            Some(id) => Ok(id),
            None => Ok(self.find_erasable(topic).await?.id),
        }
    }

    /// Returns the id of a public topic that was left and still has data here, if `topic` is that whole id.
    ///
    /// Such a topic cannot be found by name, because its name is no longer stored.
    async fn find_left_public(&self, topic: &TopicRef) -> Result<Option<TopicId>, Failure> {
        let TopicRef::IdPrefix(digits) = topic else {
            return Ok(None);
        };
        let Ok(id) = digits.parse() else {
            return Ok(None);
        };
        let book = self.book.as_ref();
        if book.joined_topic(id).await?.is_some() || book.group(id).await?.is_some() {
            // The topic is joined, or it is private.
            return Ok(None);
        }
        // A community is stored as two topics, its plain topic and its circle topic. The circle topic, which has this
        // record, is erased only together with the plain one.
        if book.record(plain_record(id)).await?.is_some() {
            return Ok(None);
        }
        // A community's plain topic may have no events. It is then recognised by its stored founder.
        let has_data = self.store.count(id).await? > 0
            || Founders::read(book, id).await? != Founders::default();
        Ok(has_data.then_some(id))
    }

    /// Finds the stored topic that `topic` names. It fails if that could be any of several topics that were left.
    async fn find_erasable(&self, topic: &TopicRef) -> Result<StoredTopic, Failure> {
        let found = self.find_stored_topic(topic).await?;
        let left = self.list_stopped_private(topic).await?;
        if found.is_joined || left.len() <= 1 {
            return Ok(found);
        }
        let details = left.iter().map(|(id, name)| format!("#{name} id:{id}"));
        let topic = topic.clone();
        Err(Failure {
            details: details.collect(),
            ..TopicProblem::AmbiguousTopic { topic }.into()
        })
    }
}

/// The error for erasing a topic that has not been left yet.
fn must_leave_first(joined: StoredTopic) -> Failure {
    let topic = joined.name;
    match joined.visibility {
        Visibility::Private => MemberProblem::StillAMember { topic }.into(),
        Visibility::Public => TopicProblem::StillJoined { topic }.into(),
    }
}
