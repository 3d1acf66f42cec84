//! The requests that export, forget and import the *owner key* of a private topic, which names and removes its admins.
//!
//! With an imported key, an owner who is no longer a member can join again. A key can still be exported after its topic
//! was left. Must never put a key into a log message or an error.

use kukuri_domain::{
    TopicId, TopicRef,
    roster::{OwnerKey, Ticket},
};
use kukuri_protocol::membership::{Command, Done};

use crate::{
    Code, Failure,
    catalogue::problems::MemberProblem,
    engine::{GroupHandle, add_addresses, topic_names::check_name},
    use_cases::{
        context::{Running, apart},
        lookup::rosters::group_of,
    },
};

/// The topic whose owner key a request is about. A joined one runs, while the key of a left one is only stored.
enum KeyTopic {
    Joined(GroupHandle),
    Left(TopicId),
}

impl Running {
    pub(crate) async fn export_owner_key(&self, topic: &TopicRef) -> Result<String, Failure> {
        let key = match self.find_key_topic(topic).await? {
            KeyTopic::Joined(group) => match group.command(Command::CopyOwnerKey).await? {
                Done::OwnerKey(key) => Some(*key),
                _ => None,
            },
            KeyTopic::Left(id) => self.engine.stored_owner_key(id).await?,
        };
        let mut key = key.ok_or_else(|| MemberProblem::OwnerKeyElsewhere {
            topic: topic.clone(),
        })?;
        // The exported text lists members, through which the owner can join again. Add their addresses.
        if let Some(way) = &mut key.way_back {
            let is_on_loopback = self.is_on_loopback().await;
            add_addresses(self.network.as_ref(), &mut way.peers, is_on_loopback).await;
        }
        // Move the string out of its wiping wrapper instead of cloning it, so that no second copy of the secret exists.
        Ok(std::mem::take(&mut *key.encode()))
    }

    pub(crate) async fn forget_owner_key(&self, topic: &TopicRef) -> Result<(), Failure> {
        match self.find_key_topic(topic).await? {
            KeyTopic::Joined(group) => {
                group.command(Command::ForgetOwnerKey).await?;
            }
            KeyTopic::Left(id) => self.engine.forget_left_owner_key(id).await?,
        }
        // The user's other devices want to know which device has the key.
        self.devices.changed();
        Ok(())
    }

    /// Imports an owner key. A profile that is not a member joins the topic with it.
    pub(crate) async fn take_owner_key(&self, topic: &TopicRef, key: &str) -> Result<(), Failure> {
        let mut key = Box::new(OwnerKey::parse(key)?);
        let is_on_loopback = self.is_on_loopback().await;
        // Drop the addresses that a ticket could not name either, so that a forged file cannot make the node dial them.
        for spec in key.way_back.iter_mut().flat_map(|way| &mut way.peers) {
            spec.addresses
                .retain(|address| Ticket::may_name(address, is_on_loopback));
        }
        // If the topic is joined, it only has to store the key.
        let failure = match self
            .run_command(topic, Command::TakeOwnerKey(key.clone()))
            .await
        {
            Err(failure) if matches!(failure.code, Code::NotJoined | Code::NotPrivate) => failure,
            taken => return taken.inspect(|()| self.devices.changed()),
        };
        // The topic is not joined, so join it by means of the key. The user must have named it by its original name, or
        // by the name that it had in this profile before it was left.
        let id = key.group.local_id();
        let left = self.stored.list_left_topics().await?;
        let former = left.into_iter().find(|left| left.id == id);
        let names = key.name().into_iter().chain(former.map(|left| left.name));
        let meant = topic.resolve(names.map(|name| (name, id)), |(name, id)| (name, id));
        let (name, _) = meant.into_iter().next_back().ok_or(failure)?;
        check_name(&name)?;
        let engine = self.engine.clone();
        apart(async move { Ok(engine.reclaim(key, name).await.map(drop)?) }).await
    }

    /// Resolves `topic` among the joined private topics, and then among those that were left.
    async fn find_key_topic(&self, topic: &TopicRef) -> Result<KeyTopic, Failure> {
        let failure = match self.resolve_handle(topic).await {
            Ok(joined) => match group_of(&joined) {
                Ok(group) => return Ok(KeyTopic::Joined(group.clone())),
                Err(is_public) => is_public,
            },
            Err(failure) if failure.code == Code::NotJoined => failure,
            Err(failure) => return Err(failure),
        };
        let left = self.stored.find_left(topic).await?;
        left.map(|left| KeyTopic::Left(left.id)).ok_or(failure)
    }
}
