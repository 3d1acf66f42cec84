//! Leaves and erases topics, and lets an owner return to a private topic with the owner key.
//!
//! Leaving ends the membership and keeps the events. Erasing deletes them from this device. A leave or a removal only
//! takes effect for the other members once one of them has received it, or *heard* of it, so this module also reports
//! the topics in which that has not happened yet.
//!
//! The *owner key* is the key with which a private topic was founded. Its holder can enter again without an invite.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use kukuri_domain::{TopicId, TopicName, TopicRef, topic::Visibility};
use kukuri_protocol::membership::Refused;

use crate::{
    Code, Failure,
    catalogue::problems::{MemberProblem, TopicProblem},
    engine::{
        GroupError, PrivateError, Roster, Stopped, record_leave, talks::all_talks,
        topic_names::check_name,
    },
    ports::circles::{Founders, erase_with_circles, plain_record},
    use_cases::context::{Local, Running, Stored, apart},
    views::{HeardView, LeavePreview, TopicView},
};

/// A topic that is stored on this profile, whether it is joined or not.
struct Kept {
    id: TopicId,
    name: TopicName,
    visibility: Visibility,
    is_joined: bool,
}

impl Kept {
    /// The error for erasing a topic that has not been left yet.
    fn not_left(self) -> Failure {
        let topic = self.name;
        match self.visibility {
            Visibility::Private => MemberProblem::StillAMember { topic }.into(),
            Visibility::Public => TopicProblem::StillJoined { topic }.into(),
        }
    }
}

impl Local {
    /// Leaves a topic, and returns whether it was joined. If no node runs, the next one that starts writes the leave to
    /// a private topic's membership log and tells the members.
    pub(crate) async fn leave_topic(&self, topic: &TopicRef) -> Result<bool, Failure> {
        let stored = self.stored();
        let id = stored.find_topic(topic).await?.id;
        if let Some(node) = self.running() {
            let engine = node.engine.clone();
            return apart(async move { Ok(engine.leave(id).await?) }).await;
        }
        let Some(group) = stored.book.group(id).await? else {
            return Ok(stored.book.leave(id).await?);
        };
        let id = group.group;
        let is_in = stored.read_roster(group).is_some_and(|roster| roster.is_in);
        record_leave(stored.book.as_ref(), id, is_in).await?;
        Ok(true)
    }

    /// Deletes a topic's events and keys from this device, and releases its files.
    pub(crate) async fn erase_topic(&self, topic: &TopicRef) -> Result<(), Failure> {
        let id = self.erase_events(topic).await?;
        if let Some(library) = &self.stored().library {
            library.release(id).await?;
        }
        Ok(())
    }

    /// Erases a topic that was left, or from which this device was removed, through the engine if a node runs. Returns
    /// its id.
    async fn erase_events(&self, topic: &TopicRef) -> Result<TopicId, Failure> {
        if let Some(id) = self.stored().find_left_public(topic).await? {
            match self.running().map(|node| node.engine.clone()) {
                Some(engine) => apart(async move { Ok(engine.erase(id).await?) }).await?,
                None => erase_with_circles(self.stored().book.as_ref(), id).await?,
            }
            return Ok(id);
        }
        let kept = self.stored().find_erasable(topic).await?;
        let Some(node) = self.running() else {
            let roster = self.load_roster(kept.id).await?;
            if kept.is_joined && !roster.is_some_and(|roster| roster.is_out()) {
                return Err(kept.not_left());
            }
            self.stored().book.erase(kept.id).await?;
            return Ok(kept.id);
        };
        let engine = node.engine.clone();
        apart(async move {
            match engine.erase(kept.id).await {
                Err(PrivateError::Group(GroupError::Refused(Refused::AlreadyIn))) => {
                    Err(kept.not_left())
                }
                erased => Ok(erased.map(|()| kept.id)?),
            }
        })
        .await
    }

    /// Whether another person has received this device's changes to the membership of a private topic.
    pub(crate) async fn show_heard(&self, topic: &TopicRef) -> Result<HeardView, Failure> {
        let kept = self.stored().find_kept(topic).await?;
        let roster = self.load_roster(kept.id).await?;
        let roster = roster.ok_or_else(|| Failure::not_private(&kept.name))?;
        Ok(self.stored().build_heard_view(kept.id, kept.name, &roster))
    }

    /// The private topics with a change of membership from this device that no other person has heard of.
    pub(crate) async fn list_unheard(&self) -> Result<Vec<HeardView>, Failure> {
        let stored = self.stored();
        let joined = stored.list_joined().await?.into_iter();
        let joined = joined.filter(|it| it.visibility == Visibility::Private);
        let joined = joined.map(|it| (it.id, it.name));
        let talks = all_talks(stored.store.as_ref()).await?;
        let person_in = |id: TopicId| Some(talks.iter().find(|talk| talk.topic == id)?.person);
        let partners = BTreeSet::from_iter(joined.clone().filter_map(|(id, _)| person_in(id)));
        // Skip a direct message that was left if a new one with the same person exists. Nobody needs to hear of its
        // end, and the only device that could hear of it may be lost.
        let left = stored.list_left_topics().await?.into_iter();
        let left = left.filter(|it| person_in(it.id).is_none_or(|one| !partners.contains(&one)));
        let topics: Vec<_> = joined.chain(left.map(|it| (it.id, it.name))).collect();
        let mut views = Vec::new();
        for (id, name) in topics {
            // Reading a membership log is slow. A topic with an unheard change always has a record, so skip those
            // without any. Also skip the hidden topic of the user's devices, and a topic that the user gave up for its
            // replacement.
            let records = stored.book.group_records(id).await?;
            let is_replaced = Stopped::of(&records) == Some(Stopped::Moved);
            if name.is_of_devices() || records.is_empty() || is_replaced {
                continue;
            }
            if let Some(roster) = self
                .load_roster(id)
                .await?
                .filter(|roster| roster.is_pending)
            {
                let view = stored.build_heard_view(id, name, &roster);
                views.extend(view.has_others.then_some(view));
            }
        }
        Ok(views)
    }
}

impl Running {
    /// Enters a private topic again, with the owner key that is stored on this device.
    pub(crate) async fn return_as_owner(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let kept = self.stored.find_kept(topic).await?;
        // Prefer a private topic that was left under this name, unless a joined private topic has the name.
        let (id, name) = match self.stored.find_left(topic).await? {
            Some(left) if !kept.is_joined || kept.visibility == Visibility::Public => {
                (left.id, left.name)
            }
            _ if kept.visibility == Visibility::Public => {
                return Err(Failure::not_private(&kept.name));
            }
            _ => (kept.id, kept.name),
        };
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

    pub(crate) async fn preview_leave(&self, topic: &TopicRef) -> Result<LeavePreview, Failure> {
        let topic = self.resolve_handle(topic).await?;
        Ok(self.engine.leave_preview(&topic).await?)
    }
}

impl Stored {
    /// Finds the joined topic that `topic` names, or else the stored topic that had the name last.
    async fn find_kept(&self, topic: &TopicRef) -> Result<Kept, Failure> {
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
        Ok(Kept {
            id,
            name,
            visibility,
            is_joined: self.book.joined_topic(id).await?.is_some(),
        })
    }

    /// The id of a public topic that was left and still has events here, if `topic` is that whole id. Such a topic
    /// cannot be found by name, because its name is no longer stored.
    async fn find_left_public(&self, topic: &TopicRef) -> Result<Option<TopicId>, Failure> {
        let TopicRef::IdPrefix(digits) = topic else {
            return Ok(None);
        };
        let Ok(id) = digits.parse() else {
            return Ok(None);
        };
        let is_left_public = self.book.joined_topic(id).await?.is_none()
            && self.book.group(id).await?.is_none()
            // A moderated topic is stored as two topics. The *circle topic*, which has a `plain_record`, is erased only
            // together with the ordinary one, so it is not accepted here. The ordinary one may have no events, and is
            // then recognised by its stored founder.
            && self.book.record(plain_record(id)).await?.is_none()
            && (self.store.count(id).await? > 0
                || Founders::read(self.book.as_ref(), id).await? != Founders::default());
        Ok(is_left_public.then_some(id))
    }

    /// The topic that an erasure of `topic` would delete.
    pub(crate) async fn find_erasable_id(&self, topic: &TopicRef) -> Result<TopicId, Failure> {
        match self.find_left_public(topic).await? {
            Some(id) => Ok(id),
            None => Ok(self.find_erasable(topic).await?.id),
        }
    }

    /// Like [`find_kept`](Self::find_kept), but never guesses among several topics that were left.
    async fn find_erasable(&self, topic: &TopicRef) -> Result<Kept, Failure> {
        let kept = self.find_kept(topic).await?;
        let left = self.list_stopped_private(topic).await?;
        if kept.is_joined || left.len() <= 1 {
            return Ok(kept);
        }
        let details = left.iter().map(|(id, name)| format!("#{name} id:{id}"));
        let topic = topic.clone();
        Err(Failure {
            details: details.collect(),
            ..TopicProblem::AmbiguousTopic { topic }.into()
        })
    }

    /// The private topics that match `topic` and are stored but not joined. The one that had the name last comes last.
    async fn list_stopped_private(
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

    fn build_heard_view(&self, topic_id: TopicId, topic: TopicName, roster: &Roster) -> HeardView {
        HeardView {
            topic,
            topic_id,
            heard: roster.is_heard,
            has_others: roster.has_others(self.profile.author),
            own_device: roster.heard_by_own_device,
        }
    }
}
