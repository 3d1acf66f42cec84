//! Leaving a topic, and what remains of a private one.
//!
//! Must never delete an owner key, unless the user has moved it to a file.

use std::time::Duration;

use kukuri_domain::{TopicId, roster::OwnerKey};
use tokio::time::timeout;

use super::{Engine, GroupError, PrivateError, TopicHandle, finish};
use crate::{
    invitations::all_talks,
    members,
    membership::{Command, Refused},
    ports::{GroupChange, GroupSecretName, StoreError},
    views::{LeavePreview, MemberView, Role, Standing, TopicEvent},
};

/// How long the others may take to hear that somebody leaves.
const GOODBYE_PATIENCE: Duration = Duration::from_secs(5);

impl Engine {
    /// What the others lose if this person leaves the topic.
    ///
    /// # Errors
    /// [`PrivateError`] if the store fails or the topic has ended.
    pub async fn leave_preview(&self, topic: &TopicHandle) -> Result<LeavePreview, PrivateError> {
        let (id, ports) = (topic.keys().id, &self.inner.ports);
        let group = topic.group();
        let Some(group) = group.filter(|group| group.standing() == Standing::In) else {
            return Ok(LeavePreview::default());
        };
        let talks = all_talks(ports.store.as_ref()).await?;
        if talks.iter().any(|talk| talk.topic == id) {
            return Ok(LeavePreview::default());
        }
        let roster = group.roster().await.map_err(GroupError::from)?;
        let members = members::members(&roster).members.into_iter();
        let (own, others): (Vec<MemberView>, Vec<MemberView>) =
            members.partition(|member| member.author.pubkey == ports.identity.author());
        let is_admin = |member: &MemberView| member.role != Role::Member;
        let has_owner_key = self.stored_owner_key(id).await?.is_some();
        Ok(LeavePreview {
            is_owner: has_owner_key || own.iter().any(|member| member.role == Role::Owner),
            has_owner_key,
            is_last_admin: own.iter().any(is_admin) && !others.iter().any(is_admin),
            others: u32::try_from(others.len()).unwrap_or(u32::MAX),
        })
    }

    /// Leaves a topic; its events and its owner key stay in the store. Returns whether it had been joined.
    ///
    /// # Errors
    /// [`StoreError`] when the topic book cannot be written; the topic is left all the same.
    pub async fn leave(&self, id: TopicId) -> Result<bool, StoreError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let topic = self.topic(&id);
        let is_public = topic.as_ref().is_some_and(|topic| topic.group().is_none());
        if let Some(topic) = topic {
            topic.say_goodbye().await;
        }
        let joined = self.lock_topics().remove(&id);
        if let Some(joined) = joined {
            joined.handle.announce(TopicEvent::TopicLeft);
            finish(joined).await;
        }
        if !is_public {
            self.forget_membership(id).await?;
        }
        self.inner.ports.book.leave(id).await
    }

    /// The owner key of a private topic as the store has it, also after leaving.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn stored_owner_key(&self, id: TopicId) -> Result<Option<OwnerKey>, StoreError> {
        let Some(stored) = self.stored_group(id).await? else {
            return Ok(None);
        };
        let (membership, _) = self.membership_of(stored)?;
        Ok(membership.owner_key(self.inner.ports.clock.now()))
    }

    /// Deletes the owner key of a topic that was left. The caller has kept it elsewhere.
    ///
    /// # Errors
    /// [`Refused::AlreadyIn`] if the topic is joined again; [`StoreError`].
    pub async fn forget_left_owner_key(&self, id: TopicId) -> Result<(), PrivateError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        if self.topic(&id).is_some() {
            return Err(GroupError::from(Refused::AlreadyIn).into());
        }
        let is_owner_key = |name: &GroupSecretName| *name == GroupSecretName::Owner;
        Ok(self.forget_secrets(id, is_owner_key).await?)
    }

    /// Deletes the secrets by which this device took part in a private topic. The owner key stays.
    pub(super) async fn forget_membership(&self, id: TopicId) -> Result<(), StoreError> {
        self.forget_secrets(id, |name| *name != GroupSecretName::Owner)
            .await
    }

    async fn forget_secrets(
        &self,
        id: TopicId,
        is_meant: fn(&GroupSecretName) -> bool,
    ) -> Result<(), StoreError> {
        let Some(stored) = self.stored_group(id).await? else {
            return Ok(());
        };
        let names = stored.secrets.iter().map(|secret| secret.name);
        let change = GroupChange {
            forgotten: names.filter(is_meant).collect(),
            ..GroupChange::new(stored.group)
        };
        self.inner.ports.book.change_group(change).await.map(drop)
    }
}

impl TopicHandle {
    /// Tells the others that this person leaves, if it is a private topic.
    async fn say_goodbye(&self) {
        let Some(group) = self.group() else { return };
        match group.command(Command::Leave).await {
            Ok(_) => {
                if timeout(GOODBYE_PATIENCE, group.told()).await.is_err() {
                    tracing::info!("a member did not answer in time to who leaves");
                }
            }
            // A device that is not in leaves without a word.
            Err(GroupError::Refused(Refused::NotAMember) | GroupError::Closed(_)) => {}
            Err(error) => tracing::warn!(%error, "the others were not told"),
        }
    }
}
