//! The handle through which use cases reach the membership of a private topic: to invite, to remove, or to read who the
//! members are.
//!
//! The membership runs in a task of its own (`group`). This module has the messages to that task, and their errors. A
//! command must never be reported as done before it is on the disk.

use std::{collections::BTreeSet, sync::Arc};

use kukuri_domain::{
    PeerId, SwarmId, VerifiedEvent,
    topic::GroupId,
    wire::{PresenceFrame, ReadMark},
};
use kukuri_protocol::{
    membership::{Command, Done, InviteNews, Refused},
    session::Writers,
};
use thiserror::Error;
use tokio::sync::{mpsc, oneshot, watch};

use super::{closed::TopicClosed, current_epoch::Current, roster::Roster};
use crate::{
    ports::StoreTrouble,
    views::{Arrival, Standing},
};

/// What connects the actor of a private topic with its membership.
pub(super) struct GroupLink {
    pub(super) handle: GroupHandle,
    /// The authors whose events the topic accepts.
    pub(super) writers: watch::Receiver<Arc<Writers>>,
    /// The channel from the topic's actor to the membership.
    pub(super) told: mpsc::Sender<FromTopic>,
}

/// What the session tells the membership.
#[derive(Debug)]
pub(super) enum FromTopic {
    /// A peer has sent statements of the membership log, such as invites or removals.
    Statements {
        from: PeerId,
        arrival: Arrival,
        events: Vec<VerifiedEvent>,
    },
    /// No message reaches this device, so the gossip topics are to be left and joined again.
    Deaf,
    /// See [`Input::NetworkChanged`](kukuri_protocol::membership::Input::NetworkChanged).
    NetworkChanged,
}

/// An input for the task that tells the members who is online, who is typing and how far each has read.
#[derive(Debug)]
pub(super) enum PresenceInput {
    /// A report from another member.
    Frame(PresenceFrame),
    /// See [`GroupHandle::set_typing`].
    Typing(bool),
    /// See [`GroupHandle::share_read_marks`].
    Read(Vec<ReadMark>),
    NetworkChanged,
}

/// A request to the membership's task.
#[derive(Debug)]
pub(super) enum Request {
    /// Run a command, and reply when its change is stored.
    Do(Command, oneshot::Sender<Result<Done, GroupError>>),
    /// Reply with the present members and the log.
    Roster(oneshot::Sender<Roster>),
    /// See `GroupHandle::end_when_told`.
    EndWhenTold,
}

/// Why a member's command was not done.
#[derive(Debug, Error)]
pub enum GroupError {
    /// The rules of the topic do not allow it.
    #[error(transparent)]
    Refused(#[from] Refused),
    /// The change could not be stored for now. The node tries again while it runs.
    #[error("it could not be stored")]
    NotStored(StoreTrouble),
    /// The topic was left.
    #[error(transparent)]
    Closed(#[from] TopicClosed),
}

/// The handle for reading and changing the membership of a private topic. Cheap to clone.
#[derive(Debug, Clone)]
pub struct GroupHandle {
    pub(super) id: GroupId,
    pub(super) requests: mpsc::Sender<Request>,
    pub(super) standing: watch::Receiver<Stands>,
    pub(super) invites: watch::Receiver<InviteNews>,
    pub(super) presence: mpsc::Sender<PresenceInput>,
    /// The endpoints of the members' devices.
    pub(super) places: watch::Receiver<Arc<BTreeSet<PeerId>>>,
    /// The keys of the present epoch, which is the period in which the members use one secret.
    pub(super) current: Current,
}

/// Whether this device is a member of the topic, as the membership last published it.
#[derive(Debug, Clone, Copy)]
pub(super) struct Stands {
    pub(super) standing: Standing,
    /// Set if a topic that is being founded or entered could not be stored.
    pub(super) trouble: Option<StoreTrouble>,
    /// See `GroupHandle::put_off_as`.
    pub(super) put_off_as: Option<Standing>,
    pub(super) is_device_removed: bool,
}

impl GroupHandle {
    /// The id of the topic.
    pub fn id(&self) -> GroupId {
        self.id
    }

    /// Runs a command, such as an invite or a removal. When it returns `Ok`, the change is on the disk and on its way
    /// to the members.
    ///
    /// # Errors
    /// [`GroupError`].
    pub async fn command(&self, command: Command) -> Result<Done, GroupError> {
        let (reply, outcome) = oneshot::channel();
        let sent = self.requests.send(Request::Do(command, reply)).await;
        sent.map_err(|_| TopicClosed)?;
        outcome.await.map_err(|_| TopicClosed)?
    }

    /// The members of the topic, and the membership log from which they follow.
    ///
    /// # Errors
    /// [`TopicClosed`].
    pub async fn roster(&self) -> Result<Roster, TopicClosed> {
        let (reply, roster) = oneshot::channel();
        let sent = self.requests.send(Request::Roster(reply)).await;
        sent.map_err(|_| TopicClosed)?;
        roster.await.map_err(|_| TopicClosed)
    }

    /// Tells the members that the user has pressed a key, or with `false` that they have stopped.
    pub fn set_typing(&self, is_typing: bool) {
        // If it is lost, the next key press corrects that. The members also stop showing "typing" after 6 s.
        let _ = self.presence.try_send(PresenceInput::Typing(is_typing));
    }

    /// Tells the members how far the user has read, if this device shares that.
    pub(crate) fn share_read_marks(&self, marks: Vec<ReadMark>) {
        // If they are lost, the next ones correct that.
        let _ = self.presence.try_send(PresenceInput::Read(marks));
    }

    /// The endpoints of the members' devices.
    pub(crate) fn endpoints(&self) -> Arc<BTreeSet<PeerId>> {
        self.places.borrow().clone()
    }

    /// The id of the present epoch's gossip topic. `None` while this device has no secret that is safe to send with.
    pub(super) fn swarm(&self) -> Option<SwarmId> {
        self.current.get().ok().map(|keys| keys.topic.swarm)
    }

    /// Whether this device is a member, waits to be let in, or is not a member, and why not.
    pub fn standing(&self) -> Standing {
        self.standing.borrow().standing
    }

    /// What has become of the topic's invites.
    pub(crate) fn invite_news(&self) -> InviteNews {
        self.invites.borrow().clone()
    }

    /// The answer that peers give while this device waits to be let in, or `None` if none has answered. See
    /// [`Membership::put_off_as`](kukuri_protocol::membership::Membership::put_off_as).
    pub fn put_off_as(&self) -> Option<Standing> {
        self.standing.borrow().put_off_as
    }

    /// Whether the user is still a member, but this device was removed. See
    /// [`Membership::is_device_removed`](kukuri_protocol::membership::Membership::is_device_removed).
    pub fn is_device_removed(&self) -> bool {
        self.standing.borrow().is_device_removed
    }

    /// Waits until it is known whether this device is let in.
    ///
    /// # Errors
    /// [`GroupError::NotStored`], [`GroupError::Closed`].
    pub async fn settled(&self) -> Result<Standing, GroupError> {
        let is_settled =
            |stands: &Stands| stands.standing != Standing::Waiting || stands.trouble.is_some();
        let mut standing = self.standing.clone();
        let settled = standing.wait_for(is_settled).await;
        let Stands {
            standing, trouble, ..
        } = *settled.map_err(|_| TopicClosed)?;
        match trouble {
            Some(trouble) => Err(GroupError::NotStored(trouble)),
            None => Ok(standing),
        }
    }

    /// Waits until this device is a member. Unlike `settled`, it keeps waiting while the standing is `Out`, which it
    /// also is before the device has asked to be let in.
    ///
    /// # Errors
    /// [`TopicClosed`].
    pub(super) async fn entered(&self) -> Result<(), TopicClosed> {
        let mut standing = self.standing.clone();
        let is_in = |stands: &Stands| stands.standing == Standing::In && stands.trouble.is_none();
        let entered = standing.wait_for(is_in).await;
        entered.map(drop).map_err(|_| TopicClosed)
    }

    /// Lets the membership's task end by itself, as soon as a member has accepted or refused its last statements. After
    /// a leave, the task runs only to deliver those.
    pub(super) async fn end_when_told(&self) {
        // An error means that it has ended already.
        let _ = self.requests.send(Request::EndWhenTold).await;
    }
}
