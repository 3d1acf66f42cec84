//! Feeds what was fetched from a mailbox into a private topic: membership statements, secrets, events and receipts.
//!
//! A mailbox is a set of Nostr relays at which encrypted messages wait for members who are offline.
//! `use_cases::mailbox` fetches them and calls these methods. Everything passes the same checks as if a peer had sent
//! it, and no method returns before it is stored.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{DeviceId, EventId, PeerId, SignedEvent, TopicId, roster::EpochSecret};
use kukuri_protocol::membership::{self, Done, Members, Refused, Writer};
use tokio::sync::oneshot;

use super::{
    Engine, GroupError, GroupHandle, PrivateError, Stopped, TopicClosed, TopicHandle,
    group::genuine, handle::Command, stopped::is_leave_due,
};
use crate::{ports::StoreError, views::TopicEvent};

impl Engine {
    /// Gives statements of the membership log, and the topic's secrets, to a private topic that is joined or was left.
    /// Returns the members according to the updated log.
    pub(crate) async fn take_statements(
        &self,
        id: TopicId,
        statements: BTreeMap<Writer, Vec<SignedEvent>>,
        secrets: Vec<(EventId, EpochSecret)>,
    ) -> Result<Members, PrivateError> {
        let has_statements = !statements.is_empty();
        let mut verified = BTreeMap::new();
        for (writer, events) in statements {
            verified.insert(writer, genuine(events).await);
        }
        let command = membership::Command::TakeMail {
            statements: verified,
            secrets,
        };
        if let Some(group) = self.topic(&id).and_then(|topic| topic.group) {
            return Ok(members_after(&group, command).await?);
        }
        // The topic does not run. If the user left it, run its membership alone (*hidden*) to take the statements. Only
        // one membership may run, so end the one that tells the members of the leave, and resume that afterwards.
        let _one_at_a_time = self.inner.changing.lock().await;
        if self.stopped(id).await? != Some(Stopped::Left) {
            return Err(GroupError::from(TopicClosed).into());
        }
        let book = &self.inner.ports.book;
        if is_leave_due(&book.group_records(id).await?) {
            self.resume_farewell(id).await?;
        }
        if has_statements {
            self.end_farewell(id).await;
        }
        let stored = book.group(id).await?.ok_or(GroupError::from(TopicClosed))?;
        let (membership, statements) = self.membership_of(stored)?;
        if !has_statements {
            return Ok(membership.members(self.inner.ports.clock.now()));
        }
        let hidden = self.run_hidden(membership, statements);
        let members = members_after(&hidden.group, command).await;
        hidden.end().await;
        self.resume_farewell(id).await?;
        Ok(members?)
    }
}

impl TopicHandle {
    /// Records which statements the parcels of each device hold, so that this device's own count as heard. If one of
    /// the devices `has_same_devices` in its log, that answers this device's call.
    pub(crate) async fn confirm_statements(
        &self,
        held: BTreeMap<DeviceId, BTreeSet<EventId>>,
        has_same_devices: bool,
    ) -> Result<(), GroupError> {
        if let Some(group) = self
            .group()
            .filter(|_| !held.is_empty() || has_same_devices)
        {
            let command = membership::Command::ConfirmByMail {
                held,
                has_same_devices,
            };
            group.command(command).await?;
        }
        Ok(())
    }

    /// Verifies these events, and stores those that the topic accepts. Returns `false` if the store cannot be written
    /// at the moment.
    pub(crate) async fn take_events(
        &self,
        mut events: Vec<SignedEvent>,
    ) -> Result<bool, StoreError> {
        let ids = events.iter().map(SignedEvent::id).collect();
        let missing = BTreeSet::from_iter(self.ports.store.missing(self.keys.id, ids).await?);
        events.retain(|event| missing.contains(&event.id()));
        if events.is_empty() {
            return Ok(true);
        }
        let events = genuine(events).await;
        let (reply, commits) = oneshot::channel();
        // A closed topic drops `reply`, and so fails below.
        let _ = self.commands.send(Command::Mail { events, reply }).await;
        // The actor replies with a sender that closes when the commit of these events has ended.
        commits
            .await
            .map_err(|_| StoreError::Closed)?
            .closed()
            .await;
        let snapshot = self.snapshot(false).await.map_err(|_| StoreError::Closed)?;
        Ok(snapshot.stalled.is_none())
    }

    /// Records that a device has these events, and reports the new delivery state of the user's own ones.
    pub(crate) async fn take_receipts(
        &self,
        peer: PeerId,
        ids: Vec<EventId>,
    ) -> Result<(), StoreError> {
        for (id, state) in self
            .ports
            .store
            .record_held(self.keys.id, peer, ids)
            .await?
        {
            self.announce(TopicEvent::PostState { id, state });
        }
        Ok(())
    }
}

async fn members_after(
    group: &GroupHandle,
    command: membership::Command,
) -> Result<Members, GroupError> {
    match group.command(command).await? {
        Done::Members(members) => Ok(*members),
        _ => Err(Refused::NoSuchThing.into()),
    }
}
