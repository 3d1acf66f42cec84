//! Leaves a topic, and lets an owner return to a private topic that they have left or were removed from.
//!
//! Leaving ends the membership and keeps the topic's events on this device, until `erase_topic` deletes them. To return
//! without an invite, the user needs the *owner key*, with which the topic was founded.

#[cfg(test)]
mod tests;

use kukuri_domain::{TopicId, TopicName, TopicRef, topic::Visibility};
use kukuri_protocol::membership::Refused;

use crate::{
    Code, Failure,
    catalogue::problems::MemberProblem,
    engine::{GroupError, PrivateError, record_leave, topic_names::check_name},
    use_cases::context::{Local, Running, Stored, apart},
    views::{LeavePreview, TopicView},
};

/// A topic that is stored on this profile, whether it is joined or not.
pub(super) struct StoredTopic {
    pub(super) id: TopicId,
    pub(super) name: TopicName,
    pub(super) visibility: Visibility,
    pub(super) is_joined: bool,
}

impl Local {
    /// Leaves a topic, and returns whether it was joined.
    pub(crate) async fn leave_topic(&self, topic: &TopicRef) -> Result<bool, Failure> {
        let stored = self.stored();
        let id = stored.find_topic(topic).await?.id;
        if let Some(node) = self.running() {
            let engine = node.engine.clone();
            return apart(async move { Ok(engine.leave(id).await?) }).await;
        }
        let Some(private) = stored.book.group(id).await? else {
            // A public topic has no members to tell.
            return Ok(stored.book.leave(id).await?);
        };
        // Only record the leave. The next node that starts writes it to the membership log, and tells the members.
        let group = private.group;
        let is_in = stored
            .read_roster(private)
            .is_some_and(|roster| roster.is_in);
        record_leave(stored.book.as_ref(), group, is_in).await?;
        Ok(true)
    }
}

impl Running {
    /// Returns what the user should know before leaving a topic.
    pub(crate) async fn preview_leave(&self, topic: &TopicRef) -> Result<LeavePreview, Failure> {
        let topic = self.resolve_handle(topic).await?;
        Ok(self.engine.leave_preview(&topic).await?)
    }

    /// Enters a private topic again, with the owner key that is stored on this device.
    pub(crate) async fn return_as_owner(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let (id, name) = self.stored.find_topic_to_return_to(topic).await?;
        check_name(&name)?;
        let engine = self.engine.clone();
        let topic = topic.clone();
        let returned = apart(async move {
            match engine.return_as_owner(id, name).await {
                Err(PrivateError::Group(GroupError::Refused(Refused::NotTheOwner))) => {
                    Err(MemberProblem::OwnerKeyElsewhere { topic }.into())
                }
                returned => Ok(returned?),
            }
        });
        self.build_topic_view(&returned.await?).await
    }
}

impl Stored {
    /// Finds the private topic to which an owner wants to return.
    ///
    /// Several topics can have had the same name. A joined private topic comes first, then one that was left.
    async fn find_topic_to_return_to(
        &self,
        topic: &TopicRef,
    ) -> Result<(TopicId, TopicName), Failure> {
        let found = self.find_stored_topic(topic).await?;
        let left = self.find_left(topic).await?;
        let is_private = found.visibility == Visibility::Private;
        if is_private && found.is_joined {
            return Ok((found.id, found.name));
        }
        match left {
            Some(left) => Ok((left.id, left.name)),
            None if is_private => Ok((found.id, found.name)),
            None => Err(Failure::not_private(&found.name)),
        }
    }

    /// Finds the joined topic that `topic` names, or else the stored topic that had the name last.
    pub(super) async fn find_stored_topic(&self, topic: &TopicRef) -> Result<StoredTopic, Failure> {
        let (id, name, visibility) = match self.find_readable(topic).await {
            Ok(found) => (found.id, found.name, found.visibility),
            Err(failure) if failure.code == Code::NotJoined => {
                // The topic may have keys but no events, if nobody ever let this device in.
                let (id, name) = self
                    .list_stopped_private(topic)
                    .await?
                    .pop()
                    .ok_or(failure)?;
                (id, name, Visibility::Private)
            }
            Err(failure) => return Err(failure),
        };
        Ok(StoredTopic {
            id,
            name,
            visibility,
            is_joined: self.book.joined_topic(id).await?.is_some(),
        })
    }

    /// The private topics that match `topic` and are stored but not joined. The one that had the name last comes last.
    pub(super) async fn list_stopped_private(
        &self,
        topic: &TopicRef,
    ) -> Result<Vec<(TopicId, TopicName)>, Failure> {
        let names = self.book.private_names().await?.into_iter();
        let names = names.filter(|(_, name)| !name.is_of_devices());
        let mut stopped: Vec<(TopicId, TopicName)> = Vec::new();
        for (id, name) in topic.resolve(names, |(id, name)| (name, id)) {
            if self.book.joined_topic(id).await?.is_none() && self.book.group(id).await?.is_some() {
                stopped.retain(|(known, _)| *known != id);
                stopped.push((id, name));
            }
        }
        Ok(stopped)
    }
}
