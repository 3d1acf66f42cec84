//! Founds, enters and renames private topics, and starts them again when the node starts.
//!
//! A device can enter with an invite (`accept`), with the *owner key* that founded the topic (`reclaim`,
//! `return_as_owner`), or through another device of the same person (`enter_with_keys`). Each way stores the topic
//! under a name that is unique on this device, and starts its membership (`group`) beside its actor.
//!
//! The membership keeps the *membership log*: the signed *statements*, such as invites and removals, from which every
//! member computes who belongs. A person belongs through their *member key*, which gives their devices access.
//!
//! A command that fails is undone, but that must never delete a key that the device had before.

use std::{
    collections::{BTreeMap, HashSet},
    sync::Arc,
};

use futures_util::future::BoxFuture;
use kukuri_domain::{
    DeviceId, SignedEvent, TopicId, TopicKeys, TopicName, VerifiedEvent,
    peer::SourceKind,
    roster::{MemberSecret, OwnerKey, Ticket},
    topic::GroupId,
};
use kukuri_protocol::{
    membership::{Command, Me, Membership, Refused, is_left},
    safeguard::Safeguard,
};
use thiserror::Error;

use super::{
    Engine, GroupHandle, JoinError, Ports, Stopped, TopicHandle,
    group::{Group, drawn, genuine},
    group_handle::GroupError,
    stopped,
};
use crate::{
    engine::topic_names::{self, NameTaken, Naming},
    ports::{GroupChange, GroupSecretName, JoinedTopic, StoreError, StoredGroup, founded_name},
    views::{Standing, TopicEvent},
};

/// Why a private topic was not founded, entered or renamed.
#[derive(Debug, Error)]
pub enum PrivateError {
    /// The store or the network failed, or the node is stopping.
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
    /// Founds a private topic, whose owner key stays on this device. When it returns `Ok`, the topic and its keys are
    /// on the disk.
    ///
    /// # Errors
    /// [`PrivateError`]; then there is no topic.
    pub async fn found(&self, name: TopicName) -> Result<TopicHandle, PrivateError> {
        self.found_as(&name.clone(), Naming::Like(name)).await
    }

    /// Like `found`, but `naming` gives the topic its name on this device. The members see the name `founded`.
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
        let joined = self.recorded(id, name.clone());
        let begun = self.begin_private(membership, Vec::new(), name, Some(joined), true);
        let handle = begun.await?;
        match settled(&handle).await {
            Ok(Standing::In) => Ok(handle),
            outcome => {
                self.take_back_founding(id).await;
                let unsigned = GroupError::from(Refused::Unsigned);
                Err(outcome.err().unwrap_or(unsigned).into())
            }
        }
    }

    /// Accepts an invite: asks the members of a private topic to let this device in.
    ///
    /// When it returns `Ok`, the request is stored, and the node repeats it until somebody answers
    /// ([`GroupHandle::settled`]). A device that is already a member stays one.
    ///
    /// # Errors
    /// [`PrivateError`]; then nothing has changed.
    pub async fn accept(&self, ticket: Ticket) -> Result<TopicHandle, PrivateError> {
        let naming = Naming::Like(ticket.name.clone());
        self.accept_as(ticket, naming).await
    }

    /// Like `accept`, but `naming` gives the topic its name on this device. A joined topic keeps its name.
    ///
    /// # Errors
    /// Those of [`accept`](Self::accept).
    pub async fn accept_as(
        &self,
        ticket: Ticket,
        naming: Naming,
    ) -> Result<TopicHandle, PrivateError> {
        self.enter(ticket.group, naming, Command::Accept(Box::new(ticket)))
            .await
    }

    /// Enters a private topic as an admin, with an owner key from a file. The node publishes a signed *call* with its
    /// endpoint, so that the members can find it, and asks the peers that the file names until one answers.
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

    /// Enters a private topic again with the owner key on this device and a new member key. A topic that
    /// is not joined gets `name`.
    ///
    /// # Errors
    /// [`Refused::NotTheOwner`] without the owner key, and other [`PrivateError`]s; then nothing has changed.
    pub async fn return_as_owner(
        &self,
        id: TopicId,
        name: TopicName,
    ) -> Result<TopicHandle, PrivateError> {
        let stored = self.inner.ports.book.group(id).await?;
        let has_owner_key = |stored: &StoredGroup| {
            let mut secrets = stored.secrets.iter();
            secrets.any(|secret| secret.name == GroupSecretName::Owner)
        };
        let stored = stored.filter(has_owner_key);
        let group = stored.ok_or(GroupError::from(Refused::NotTheOwner))?.group;
        self.enter(group, Naming::Like(name), Command::Return).await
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
        // There is no event for a new name. `TopicJoined` makes the listeners read the topic's view again.
        topic.announce(TopicEvent::TopicJoined);
        Ok(())
    }

    async fn choose_name(&self, id: TopicId, naming: Naming) -> Result<TopicName, PrivateError> {
        Ok(topic_names::choose(
            &self.recorded_topics().await?,
            id,
            naming,
        )?)
    }

    /// Starts the topic if it does not run, and gives its membership the command `by`, which says how to enter. If the
    /// command fails, a topic that was started only for it is stopped again.
    async fn enter(
        &self,
        group: GroupId,
        naming: Naming,
        by: Command,
    ) -> Result<TopicHandle, PrivateError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let id = group.local_id();
        let name = self.choose_name(id, naming).await?;
        // Only simulations switch this safeguard off, to check that they notice the lost keys.
        if !Safeguard::KeepKeysOnAccept.is_on() && matches!(by, Command::Accept(_)) {
            self.forget_secrets(id, |name| *name != GroupSecretName::Owner)
                .await?;
        }
        if let Some(handle) = self.resume_now(id, None).await? {
            command(&handle, by).await?;
            return Ok(handle);
        }
        // The topic is not joined. If the user left it, end the task that tells the members so. `stopped` remembers why
        // the topic did not run, so that a failure can restore that state.
        let stopped = self.close_farewell(id).await?;
        let stored = self.inner.ports.book.group(id).await?;
        let stopped = stopped.or(stored.is_none().then_some(Stopped::Out));
        let entered = async {
            let stored = stored.unwrap_or_else(|| StoredGroup::new(group));
            let (membership, statements) = self.membership_of(stored)?;
            let mut joined = Some(self.recorded(id, name.clone()));
            // The topic is normally recorded as joined with the membership's first change. If the device is already a
            // member or waits to be let in, the command may change nothing, so record the topic now.
            let has_entered = matches!(membership.standing(), Standing::In | Standing::Waiting);
            if let Some(joined) = joined.take_if(|_| has_entered) {
                self.record_joined(group, joined).await?;
            }
            let begun = self.begin_private(membership, statements, name, joined, true);
            let handle = begun.await?;
            command(&handle, by).await?;
            Ok::<_, PrivateError>(handle)
        }
        .await;
        if entered.is_err()
            && let Err(error) = self.take_back_entering(group, stopped).await
        {
            tracing::warn!(%error, "a topic that was not entered may be listed as joined");
        }
        entered
    }

    /// Stores statements of the membership log and member keys that another device of the user has sent.
    ///
    /// The topic may be running, left or new on this device. A key is skipped unless the log lists it as the user's. A
    /// topic that is not joined is joined as `name` if this device is a member afterwards.
    ///
    /// # Errors
    /// [`Refused::NotAMember`] if the statements do not form a valid log; other [`PrivateError`]s.
    pub async fn enter_with_keys(
        &self,
        group: GroupId,
        name: TopicName,
        log: Vec<SignedEvent>,
        keys: Vec<MemberSecret>,
    ) -> Result<(), PrivateError> {
        let log = genuine(log).await;
        let _one_at_a_time = self.inner.changing.lock().await;
        let id = group.local_id();
        if let Some(handle) = self.resume_now(id, None).await? {
            take_from_device(group_of(&handle)?, log, keys).await?;
            return Ok(());
        }
        if self.inner.cancel.is_cancelled() {
            return Err(JoinError::Stopping.into());
        }
        // The topic is not joined. Run only its membership to take the statements and keys, and then see whether they
        // make this device a member. If not, go on telling the members of an earlier leave.
        self.close_farewell(id).await?;
        let stored = self.inner.ports.book.group(id).await?;
        let stored = stored.unwrap_or_else(|| StoredGroup::new(group));
        let (membership, statements) = self.membership_of(stored)?;
        let hidden = self.run_hidden(membership, statements);
        let taken = take_from_device(&hidden.group, log, keys).await;
        hidden.end().await;
        if taken.is_ok() && self.roster(id).await?.is_some_and(|roster| roster.is_in) {
            let name = self.choose_name(id, Naming::Like(name)).await?;
            self.record_joined(group, self.recorded(id, name)).await?;
            self.resume_now(id, None).await?;
        } else {
            self.resume_farewell(id).await?;
        }
        Ok(taken?)
    }

    async fn record_joined(&self, group: GroupId, topic: JoinedTopic) -> Result<(), StoreError> {
        let mut change = GroupChange::new(group);
        stopped::join_with(&mut change, topic);
        self.inner.ports.book.change_group(change).await.map(drop)
    }

    /// Starts a private topic that is recorded as joined. `group` has its stored log and keys, if the caller has read
    /// them already.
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
            None => self.inner.ports.book.group(topic.id).await?,
        };
        let Some(stored) = stored else {
            tracing::warn!(topic = %topic.id.short(), "nothing is stored of who belongs to a private topic");
            return Ok(None);
        };
        let (membership, statements) = self.membership_of(stored)?;
        let begun = self.begin_private(membership, statements, topic.name, None, false);
        begun.await.map(Some)
    }

    /// Records as joined each private topic of which this device is a member, unless it was left or stopped. A process
    /// may have ended between storing a topic's keys and recording it. Returns the stored log and keys of every private
    /// topic.
    pub(super) async fn record_found_topics(
        &self,
    ) -> Result<BTreeMap<TopicId, StoredGroup>, StoreError> {
        let _one_at_a_time = self.inner.changing.lock().await;
        let book = &self.inner.ports.book;
        let groups = book.groups().await?.into_iter();
        let groups: BTreeMap<_, _> = groups
            .map(|group| (group.group.local_id(), group))
            .collect();
        if groups.is_empty() {
            return Ok(groups);
        }
        let joined = book.list_joined().await?.into_iter();
        let joined: HashSet<_> = joined.map(|topic| topic.id).collect();
        for (id, group) in &groups {
            if !joined.contains(id)
                && is_member(group)
                && Stopped::of(&group.records).is_none()
                && !is_left(group)
                && let Some(name) = founded_name(group)
                && self
                    .membership_of(group.clone())
                    .is_ok_and(|(it, _)| it.is_in())
            {
                tracing::info!(topic = %id.short(), "a private topic was founded or entered, and is recorded now");
                book.join(self.recorded(*id, name)).await?;
            }
        }
        Ok(groups)
    }

    /// Starts the membership and the actor of a private topic. `statements` is its stored log. `joined` is the row to
    /// add to the topic book with the first change, or `None` if the book lists the topic already.
    fn begin_private(
        &self,
        mut membership: Membership,
        statements: Vec<SignedEvent>,
        name: TopicName,
        joined: Option<JoinedTopic>,
        is_looked_at: bool,
    ) -> BoxFuture<'_, Result<TopicHandle, JoinError>> {
        Box::pin(async move {
            if self.inner.cancel.is_cancelled() {
                return Err(JoinError::Stopping);
            }
            membership.rotate_after(self.inner.settings.rotate_days);
            let keys = Arc::new(TopicKeys::without_epoch(name, membership.group()));
            self.inner.audience.rename_topic(keys.id, None);
            let ports = self.inner.ports.clone();
            let schedule = self.inner.schedule.clone();
            let (group, ends) = Group::new(membership, ports.clone(), schedule, statements, joined);
            // Give the actor a network that always uses the topic's present secret, and let it find members among the
            // devices in the membership log instead of the remembered peers.
            let mut sources = ports.sources;
            sources.retain(|source| source.kind() != SourceKind::Known);
            sources.push(ends.members);
            let ports = Ports {
                network: ends.network,
                sources,
                ..ports
            };
            let group = Some((group, ends.link));
            let begun = self.begin(ports, keys, ends.events, is_looked_at, group, None);
            begun.await
        })
    }

    /// Stops a topic whose founding failed, and erases it. The membership retries a failed write, so the topic may have
    /// been stored after all.
    async fn take_back_founding(&self, id: TopicId) {
        self.end_topic(id).await;
        let book = &self.inner.ports.book;
        let erased = async {
            match book.group(id).await? {
                Some(_) => book.erase(id).await,
                None => Ok(()),
            }
        };
        if let Err(error) = erased.await {
            tracing::warn!(%error, "a topic that was not founded may be stored");
        }
    }

    /// Stops a topic that was started for a command that failed, and restores the record of why it is `stopped`.
    /// Deletes nothing.
    async fn take_back_entering(
        &self,
        group: GroupId,
        stopped: Option<Stopped>,
    ) -> Result<(), StoreError> {
        let id = group.local_id();
        let book = &self.inner.ports.book;
        self.end_topic(id).await;
        if book.joined_topic(id).await?.is_some() {
            book.change_group(stopped::stop(group, stopped)).await?;
        }
        self.resume_farewell(id).await
    }

    /// Rebuilds the membership's state machine from the stored log and keys. Also returns the log's statements.
    pub(super) fn membership_of(
        &self,
        stored: StoredGroup,
    ) -> Result<(Membership, Vec<SignedEvent>), StoreError> {
        let statements = stored.statements.clone();
        let membership = Membership::stored(me(&self.inner.ports), stored, &drawn());
        Ok((membership.ok_or_else(damaged)?, statements))
    }

    /// The topic book's row for a private topic that is joined now.
    fn recorded(&self, id: TopicId, name: TopicName) -> JoinedTopic {
        JoinedTopic::private(id, name, self.inner.ports.clock.now().unix)
    }
}

/// Publishes the user's profile in a private topic as soon as this device is let in. Before that, it cannot write.
pub(super) async fn introduce_when_in(topic: TopicHandle) {
    let Some(group) = topic.group() else { return };
    // An error means that the topic has ended.
    if group.entered().await.is_ok()
        && let Err(error) = super::introduce(&topic).await
    {
        tracing::warn!(%error, "a topic was not told who posts here");
    }
}

fn group_of(handle: &TopicHandle) -> Result<&GroupHandle, GroupError> {
    Ok(handle.group().ok_or(Refused::OtherTopic)?)
}

async fn settled(handle: &TopicHandle) -> Result<Standing, GroupError> {
    group_of(handle)?.settled().await
}

async fn command(handle: &TopicHandle, command: Command) -> Result<(), GroupError> {
    handle.look_at();
    group_of(handle)?.command(command).await.map(drop)
}

/// Gives a membership the log and the member keys from another device of the user. Skips keys that it rejects as
/// belonging elsewhere.
async fn take_from_device(
    group: &GroupHandle,
    log: Vec<VerifiedEvent>,
    keys: Vec<MemberSecret>,
) -> Result<(), GroupError> {
    if !log.is_empty() {
        group.command(Command::TakeLog(log)).await?;
    }
    for key in keys {
        match group.command(Command::TakeMemberKey(key)).await {
            Ok(_) | Err(GroupError::Refused(Refused::OtherTopic)) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(())
}

pub(super) fn damaged() -> StoreError {
    StoreError::Other("the log of a private topic does not fit together".into())
}

/// The three ids by which the membership knows this device: its person, its device key and its network endpoint.
pub(super) fn me(ports: &Ports) -> Me {
    Me {
        person: ports.identity.author(),
        device: DeviceId(ports.device.author().0),
        endpoint: ports.network.local_peer(),
    }
}

/// Whether a member key is stored for the topic. The log may still say that the key was removed.
fn is_member(group: &StoredGroup) -> bool {
    let mut names = group.secrets.iter().map(|secret| secret.name);
    names.any(|name| matches!(name, GroupSecretName::Member(_)))
}
