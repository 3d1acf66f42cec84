//! Leaves, stops and erases topics, and reads what is still stored of a private topic afterwards.
//!
//! Leaving keeps the topic's events and must never delete a key. Keys are deleted only when the user erases the topic,
//! or moves its *owner key*, with which it was founded, into a file.
//!
//! A private topic's *roster* is a snapshot of its members, computed from its membership log. After a leave, the task
//! that keeps this log goes on running without the topic, until it has told a member (see `farewell`).

use kukuri_domain::{TopicId, roster::OwnerKey};
use kukuri_protocol::membership::Refused;

use super::{
    Engine, GroupError, PrivateError, Roster, Stopped, TopicHandle, finish, lock,
    private::{damaged, me},
    stopped::{self, record_leave},
};
use crate::{
    engine::{members, talks::all_talks},
    ports::{GroupChange, GroupSecretName, StoreError, circles::erase_with_circles},
    views::{Changed, LeavePreview, MemberView, NodeEvent, Role, Standing, TopicEvent},
};

impl Engine {
    /// Finds out what leaving would mean for the other members, such as losing the last admin.
    ///
    /// # Errors
    /// [`PrivateError`] if the store fails or the topic has ended.
    pub async fn leave_preview(&self, topic: &TopicHandle) -> Result<LeavePreview, PrivateError> {
        let id = topic.keys().id;
        let ports = &self.inner.ports;
        let group = topic.group();
        let Some(group) = group.filter(|group| group.standing() == Standing::In) else {
            return Ok(LeavePreview::default());
        };
        // A direct message has no admins or owner to warn about.
        let talks = all_talks(ports.store.as_ref()).await?;
        if talks.iter().any(|talk| talk.topic == id) {
            return Ok(LeavePreview::default());
        }
        let roster = group.roster().await.map_err(GroupError::from)?;
        let members = members::members(&roster).members.into_iter();
        let (own, others): (Vec<MemberView>, Vec<MemberView>) =
            members.partition(|member| member.author.pubkey == ports.identity.author());
        let is_admin = |member: &MemberView| member.role != Role::Member;
        let has_owner_key = roster.has_owner_key;
        let is_owner = has_owner_key || own.iter().any(|member| member.role == Role::Owner);
        let is_last_admin = own.iter().any(is_admin) && !others.iter().any(is_admin);
        // The others lose nothing with an owner whom a shared secret can replace.
        let is_missed = !roster.has_shared_secret();
        Ok(LeavePreview {
            is_owner: is_owner && is_missed,
            has_owner_key,
            is_last_admin: is_last_admin && is_missed,
            others: u32::try_from(others.len()).unwrap_or(u32::MAX),
        })
    }

    /// Leaves a topic, and returns whether it had been joined. Its events and keys stay in the store.
    ///
    /// The node tells the members of a private topic in the background, also after a restart. A device that is no
    /// longer a member writes nothing to the membership log.
    ///
    /// # Errors
    /// [`StoreError`]; then it is still joined.
    pub async fn leave(&self, id: TopicId) -> Result<bool, StoreError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let book = self.inner.ports.book.as_ref();
        if book.joined_topic(id).await?.is_none() {
            return Ok(false);
        }
        // Only a private topic has a `group`. A public one is simply taken off the list.
        let Some(stored) = book.group(id).await? else {
            book.leave(id).await?;
            self.end_topic(id).await;
            return Ok(true);
        };
        let is_in = match self.running_roster(id).await {
            Some(roster) => roster.is_in,
            // The user can also leave a topic whose log is damaged.
            None => self
                .membership_of(stored.clone())
                .is_ok_and(|(it, _)| it.is_in()),
        };
        record_leave(book, stored.group, is_in).await?;
        self.end_topic(id).await;
        if let Err(error) = self.resume_farewell(id).await {
            tracing::warn!(%error, "the members are told of a leave after the next start");
        }
        Ok(true)
    }

    /// Stops a private topic that its owner has replaced by a new one after a theft. Unlike leaving, it writes nothing
    /// to the membership log, so the device remains a member and the user can move back.
    ///
    /// # Errors
    /// [`StoreError`]; then it is still joined.
    pub async fn stop(&self, id: TopicId) -> Result<(), StoreError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let book = &self.inner.ports.book;
        if book.joined_topic(id).await?.is_some()
            && let Some(stored) = book.group(id).await?
        {
            let change = stopped::stop(stored.group, Some(Stopped::Moved));
            book.change_group(change).await?;
            self.end_topic(id).await;
        }
        Ok(())
    }

    /// Why a private topic is not joined. `None` if it is joined, erased or unknown, or if the user left it with an
    /// older version of kukuri, which recorded no reason.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn stopped(&self, id: TopicId) -> Result<Option<Stopped>, StoreError> {
        let book = &self.inner.ports.book;
        if book.joined_topic(id).await?.is_some() {
            return Ok(None);
        }
        Ok(Stopped::of(&book.group_records(id).await?))
    }

    /// Deletes all that is stored of a topic that is not joined, or of which this device is no longer a member. The
    /// members are not told.
    ///
    /// # Errors
    /// [`Refused::AlreadyIn`] if the topic is joined and this device is a member or waits to become one;
    /// [`StoreError`].
    pub async fn erase(&self, id: TopicId) -> Result<(), PrivateError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let book = &self.inner.ports.book;
        if book.joined_topic(id).await?.is_some()
            && !self.roster(id).await?.is_some_and(|roster| roster.is_out())
        {
            return Err(GroupError::from(Refused::AlreadyIn).into());
        }
        self.end_farewell(id).await;
        let joined = self.lock_topics().remove(&id);
        let handle = joined.as_ref().map(|joined| joined.handle.clone());
        if let Some(joined) = joined {
            finish(joined).await;
        }
        erase_with_circles(book.as_ref(), id).await?;
        self.inner.audience.log_changed();
        if let Some(handle) = handle {
            handle.announce(TopicEvent::TopicLeft);
        }
        // A topic that was left has no handle, and a screen may still show it.
        self.broadcast(NodeEvent::changed(Changed::Names));
        Ok(())
    }

    /// The roster of a private topic, whether it runs, is only stored or was left.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn roster(&self, id: TopicId) -> Result<Option<Roster>, StoreError> {
        if let Some(roster) = self.running_roster(id).await {
            return Ok(Some(roster));
        }
        let ports = &self.inner.ports;
        let Some(stored) = ports.book.group(id).await? else {
            return Ok(None);
        };
        let roster = Roster::of_stored(me(ports), stored, ports.clock.now().unix);
        roster.map(Some).ok_or_else(damaged)
    }

    /// The [`roster`](Self::roster) of each stored private topic, by id. Omits a damaged one.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn rosters(&self) -> Result<Vec<(TopicId, Roster)>, StoreError> {
        let ports = &self.inner.ports;
        let mut rosters = Vec::new();
        for stored in ports.book.groups().await? {
            let id = stored.group.local_id();
            let running = self.running_roster(id).await;
            let at = ports.clock.now().unix;
            let roster = running.or_else(|| Roster::of_stored(me(ports), stored, at));
            rosters.extend(roster.map(|roster| (id, roster)));
        }
        rosters.sort_by_key(|(id, _)| *id);
        Ok(rosters)
    }

    /// The roster of a topic whose membership task runs, even if that runs only to tell the members of a leave.
    pub(crate) async fn running_roster(&self, id: TopicId) -> Option<Roster> {
        let joined = self.topic(&id).and_then(|topic| topic.group);
        let group = joined.or_else(|| Some(lock(&self.inner.farewells).get(&id)?.group.clone()))?;
        // The task may end at any moment. The result is then `None`, as if it had not been running.
        group.roster().await.ok()
    }

    /// Ends the tasks of a topic, if it runs.
    pub(super) async fn end_topic(&self, id: TopicId) {
        self.end_circle(id).await;
        let joined = self.lock_topics().remove(&id);
        if let Some(joined) = joined {
            joined.handle.announce(TopicEvent::TopicLeft);
            finish(joined).await;
        }
    }

    /// The owner key of a private topic as the store has it, also after leaving.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn stored_owner_key(&self, id: TopicId) -> Result<Option<OwnerKey>, StoreError> {
        let Some(stored) = self.inner.ports.book.group(id).await? else {
            return Ok(None);
        };
        let (membership, _) = self.membership_of(stored)?;
        Ok(membership.owner_key(self.inner.ports.clock.now()))
    }

    /// Deletes the owner key of a topic that was left. The caller has saved the key elsewhere.
    ///
    /// # Errors
    /// [`Refused::AlreadyIn`] if the topic is joined again; [`StoreError`].
    pub async fn forget_left_owner_key(&self, id: TopicId) -> Result<(), PrivateError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        if self.topic(&id).is_some() {
            return Err(GroupError::from(Refused::AlreadyIn).into());
        }
        let is_owner_key = |name: &GroupSecretName| *name == GroupSecretName::Owner;
        self.forget_secrets(id, is_owner_key).await?;
        // A membership task that still tells the members of the leave has the key in memory. Restart it without the
        // key.
        Ok(self.resume_farewell(id).await?)
    }

    /// Deletes those stored keys of a private topic that `is_meant` accepts.
    pub(super) async fn forget_secrets(
        &self,
        id: TopicId,
        is_meant: fn(&GroupSecretName) -> bool,
    ) -> Result<(), StoreError> {
        let Some(stored) = self.inner.ports.book.group(id).await? else {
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
