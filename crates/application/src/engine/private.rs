//! Founding, entering, renaming and coming back to private topics.
//!
//! Owns what has to be on the disk before a topic is there, and its name on this profile. Must never
//! delete a key that the profile had before a command that fails.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use kukuri_domain::{
    DeviceId, Epoch, SignedEvent, TopicId, TopicKeys, TopicName,
    peer::SourceKind,
    roster::{OwnerKey, Ticket},
    topic::{GroupId, Visibility},
};
use thiserror::Error;

use super::{
    Engine, JoinError, Ports, TopicHandle,
    group::{Group, GroupError, drawn},
};
use crate::{
    membership::{Command, Me, Membership, Refused},
    ports::{GroupChange, GroupSecretName, JoinedTopic, StoreError, StoredGroup},
    topic_names::{self, NameTaken, Naming, founded_name},
    views::{Standing, TopicEvent},
};

/// Why a private topic was not founded, entered or renamed.
#[derive(Debug, Error)]
pub enum PrivateError {
    /// As in a public topic.
    #[error(transparent)]
    Join(#[from] JoinError),
    /// The rules of private topics do not allow it, or it could not be stored.
    #[error(transparent)]
    Group(#[from] GroupError),
    /// Another private topic has the name.
    #[error(transparent)]
    Name(#[from] NameTaken),
}

impl From<StoreError> for PrivateError {
    fn from(error: StoreError) -> Self {
        JoinError::from(error).into()
    }
}

impl Engine {
    /// Founds a private topic whose owner this device is. When it returns `Ok`, the topic and its keys
    /// are on the disk.
    ///
    /// # Errors
    /// [`PrivateError`]; then there is no topic.
    pub async fn found(&self, name: TopicName) -> Result<TopicHandle, PrivateError> {
        self.found_as(&name.clone(), Naming::Like(name)).await
    }

    /// The same, where the topic has another name on this device.
    ///
    /// # Errors
    /// Those of [`found`](Self::found).
    pub async fn found_as(
        &self,
        founded: &TopicName,
        naming: Naming,
    ) -> Result<TopicHandle, PrivateError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let ports = &self.inner.ports;
        let founded = Membership::found(me(ports), founded, &drawn(), ports.clock.now());
        let membership = founded.ok_or(GroupError::from(Refused::Full))?;
        let id = membership.group().local_id();
        let name = self.choose_name(id, naming).await?;
        let joined = self.noted(id, name.clone());
        let begun = self.begin_private(membership, Vec::new(), name, Some(joined), true);
        let handle = begun.await?;
        match settled(&handle).await {
            Ok(Standing::In) => Ok(handle),
            outcome => {
                self.take_back(&handle).await;
                let unsigned = GroupError::from(Refused::Unsigned);
                Err(outcome.err().unwrap_or(unsigned).into())
            }
        }
    }

    /// Asks the members of a private topic to let this device in. When it returns `Ok`, that is noted,
    /// and the node asks until somebody answers ([`GroupHandle::settled`](super::GroupHandle::settled)).
    ///
    /// # Errors
    /// [`PrivateError`]; then nothing has changed.
    pub async fn accept(&self, ticket: Ticket) -> Result<TopicHandle, PrivateError> {
        let naming = Naming::Like(ticket.name.clone());
        self.accept_as(ticket, naming).await
    }

    /// The same, where the topic has another name on this device. A joined topic keeps its name.
    ///
    /// # Errors
    /// Those of [`accept`](Self::accept).
    pub async fn accept_as(
        &self,
        ticket: Ticket,
        naming: Naming,
    ) -> Result<TopicHandle, PrivateError> {
        self.enter(ticket.group, naming, Command::Accept(ticket))
            .await
    }

    /// Enters a private topic by its owner key, as an admin. The node asks the peers of the key's file until
    /// one answers.
    ///
    /// # Errors
    /// [`PrivateError`]; then nothing has changed.
    pub async fn reclaim(
        &self,
        key: Box<OwnerKey>,
        name: TopicName,
    ) -> Result<TopicHandle, PrivateError> {
        self.enter(key.group, Naming::Like(name), Command::TakeOwnerKey(key))
            .await
    }

    /// Gives a joined private topic another name on this profile.
    ///
    /// # Errors
    /// [`NameTaken`], [`StoreError`]; then it keeps its name.
    pub async fn rename(&self, topic: &TopicHandle, name: TopicName) -> Result<(), PrivateError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let id = topic.keys().id;
        let name = self.choose_name(id, Naming::Exact(name)).await?;
        self.inner.ports.book.name_private(id, name.clone()).await?;
        self.inner.audience.rename_topic(id, Some(name));
        // Listeners read a topic's view again when it is joined.
        topic.announce(TopicEvent::TopicJoined);
        Ok(())
    }

    async fn choose_name(&self, id: TopicId, naming: Naming) -> Result<TopicName, PrivateError> {
        Ok(topic_names::choose(
            &self.noted_topics().await?,
            id,
            naming,
        )?)
    }

    async fn enter(
        &self,
        group: GroupId,
        naming: Naming,
        by: Command,
    ) -> Result<TopicHandle, PrivateError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let id = group.local_id();
        let name = self.choose_name(id, naming).await?;
        let stored = self.stored_group(id).await?;
        // A node that has just started does not run all the topics that the profile is in.
        let is_new = !stored.as_ref().is_some_and(is_member)
            && self.inner.ports.book.joined_topic(id).await?.is_none();
        let handle = match self.resume_now(id, stored.clone()).await? {
            Some(handle) => handle,
            None if let Some(handle) = self.topic(&id) => handle,
            None => {
                let (membership, statements) = match stored {
                    // It was here before.
                    Some(stored) => self.membership_of(stored)?,
                    None => {
                        let new = Membership::new(me(&self.inner.ports), group, &drawn());
                        (new, Vec::new())
                    }
                };
                let joined = self.noted(id, name.clone());
                let begun = self.begin_private(membership, statements, name, Some(joined), true);
                begun.await?
            }
        };
        handle.look_at();
        let accepted = match handle.group() {
            Some(group) => group.command(by).await,
            None => Err(Refused::OtherTopic.into()),
        };
        match accepted {
            Ok(_) => Ok(handle),
            Err(error) => {
                if is_new {
                    self.take_back(&handle).await;
                }
                Err(error.into())
            }
        }
    }

    /// Enters a private topic to which another device of this person has added this one, with the log
    /// that it has given.
    ///
    /// # Errors
    /// [`PrivateError`].
    pub async fn enter_as_device(
        &self,
        group: GroupId,
        name: TopicName,
        log: Vec<SignedEvent>,
    ) -> Result<(), PrivateError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let (id, book) = (group.local_id(), &self.inner.ports.book);
        let name = self.choose_name(id, Naming::Like(name)).await?;
        let change = GroupChange {
            statements: log,
            ..GroupChange::new(group)
        };
        book.change_group(change).await?;
        book.join(self.noted(id, name)).await?;
        self.resume_now(id, None).await?;
        Ok(())
    }

    /// Comes back to a private topic after a start; `group` is what is stored of it, if that was read.
    pub(super) async fn resume_private(
        &self,
        topic: JoinedTopic,
        group: Option<StoredGroup>,
    ) -> Result<Option<TopicHandle>, JoinError> {
        if let Some(handle) = self.topic(&topic.id) {
            return Ok(Some(handle));
        }
        let stored = match group {
            Some(group) => Some(group),
            None => self.stored_group(topic.id).await?,
        };
        let Some(stored) = stored else {
            tracing::warn!(topic = %topic.name, "nothing is stored of who belongs to a private topic");
            return Ok(None);
        };
        let (membership, statements) = self.membership_of(stored)?;
        let begun = self.begin_private(membership, statements, topic.name, None, false);
        begun.await.map(Some)
    }

    /// A process that ended while it founded or entered a topic may have stored the keys alone.
    /// Returns what is stored of each private topic.
    pub(super) async fn note_found_topics(
        &self,
    ) -> Result<HashMap<TopicId, StoredGroup>, StoreError> {
        let book = &self.inner.ports.book;
        let groups = book.groups().await?.into_iter();
        let groups: HashMap<_, _> = groups
            .map(|group| (group.group.local_id(), group))
            .collect();
        if groups.is_empty() {
            return Ok(groups);
        }
        let joined = book.joined().await?.into_iter();
        let joined: HashSet<_> = joined.map(|topic| topic.id).collect();
        for (id, group) in &groups {
            if !joined.contains(id)
                && is_member(group)
                && let Some(name) = founded_name(group)
            {
                tracing::info!(topic = %name, "a private topic was founded or entered, and is noted now");
                book.join(self.noted(*id, name)).await?;
            }
        }
        Ok(groups)
    }

    async fn begin_private(
        &self,
        mut membership: Membership,
        statements: Vec<SignedEvent>,
        name: TopicName,
        joined: Option<JoinedTopic>,
        is_looked_at: bool,
    ) -> Result<TopicHandle, JoinError> {
        if self.inner.cancel.is_cancelled() {
            return Err(JoinError::Stopping);
        }
        membership.rotate_after(self.inner.settings.rotate_days);
        let keys = Arc::new(TopicKeys::without_epoch(name, membership.group()));
        self.inner.audience.rename_topic(keys.id, None);
        let ports = self.inner.ports.clone();
        let (group, ends) = Group::new(membership, ports.clone(), statements, joined);
        // The session sees one topic, whatever its epoch.
        let mut sources = ports.sources;
        sources.retain(|source| source.kind() != SourceKind::Known);
        sources.push(ends.members);
        let ports = Ports {
            network: ends.network,
            sources,
            ..ports
        };
        let group = Some((group, ends.link));
        // On the heap, since the caller's stack may be small.
        let begun = self.begin(ports, keys, ends.events, is_looked_at, group);
        Box::pin(begun).await
    }

    /// Ends what was begun and did not come about.
    async fn take_back(&self, handle: &TopicHandle) {
        let id = handle.keys().id;
        let joined = self.lock_topics().remove(&id);
        if let Some(joined) = joined {
            super::finish(joined).await;
        }
        let forgotten = async {
            self.forget_membership(id).await?;
            self.inner.ports.book.leave(id).await
        };
        if let Err(error) = forgotten.await {
            // Often it was not stored for the same reason.
            tracing::debug!(%error, "what is left of a topic was not deleted");
        }
    }

    pub(super) async fn stored_group(
        &self,
        id: TopicId,
    ) -> Result<Option<StoredGroup>, StoreError> {
        let groups = self.inner.ports.book.groups().await?;
        let mut groups = groups.into_iter();
        Ok(groups.find(|group| group.group.local_id() == id))
    }

    pub(super) fn membership_of(
        &self,
        stored: StoredGroup,
    ) -> Result<(Membership, Vec<SignedEvent>), StoreError> {
        let statements = stored.statements.clone();
        let membership = Membership::stored(me(&self.inner.ports), stored, &drawn());
        let damaged =
            || StoreError::Other("the log of a private topic does not fit together".into());
        Ok((membership.ok_or_else(damaged)?, statements))
    }

    fn noted(&self, id: TopicId, name: TopicName) -> JoinedTopic {
        JoinedTopic {
            id,
            name,
            visibility: Visibility::Private,
            epoch: Epoch(0),
            joined_at: self.inner.ports.clock.now().unix,
        }
    }
}

/// A newcomer can say who they are when somebody has let them in.
pub(super) async fn introduce_when_in(topic: TopicHandle) {
    let Some(group) = topic.group() else { return };
    // An error means that the topic has ended.
    if group.entered().await.is_ok()
        && let Err(error) = super::introduce(&topic).await
    {
        tracing::warn!(%error, "a topic was not told who posts here");
    }
}

async fn settled(handle: &TopicHandle) -> Result<Standing, GroupError> {
    match handle.group() {
        Some(group) => group.settled().await,
        None => Err(Refused::OtherTopic.into()),
    }
}

fn me(ports: &Ports) -> Me {
    Me {
        person: ports.identity.author(),
        device: DeviceId(ports.device.author().0),
        endpoint: ports.network.local_peer(),
    }
}

fn is_member(group: &StoredGroup) -> bool {
    let mut names = group.secrets.iter().map(|secret| secret.name);
    names.any(|name| matches!(name, GroupSecretName::Member(_)))
}
