//! The types that connect a joined topic's handle with its actor: the commands, their results and their errors.
//!
//! A moderated public topic runs as two *halves*: the *plain topic*, in which anybody can write, and the *circle
//! topic*, which takes only the events of approved people (see `circle`). The methods here lead from one half to the
//! other. Most other methods of the handle are in `topic`.
//!
//! The modules `actor`, `topic`, `circle` and `group` all use these types, so this one must never import them.

use std::{
    collections::BTreeMap,
    sync::{Arc, PoisonError, Weak, atomic::AtomicU64},
};

use kukuri_domain::{
    AuthorId, EntryKey, Epoch, EventId, PeerId, SignedEvent, TopicId, TopicKeys, UnixMs,
    VerifiedEvent,
    circle::Circle,
    event::{AdmissionError, ShapeError},
    limits::REACTION_BYTES_MAX,
    peer::ConnectionState,
    wire::SetSummary,
};
use kukuri_protocol::{
    discovery::Neighbour,
    session::{Agreement, Validity},
};
use thiserror::Error;
use tokio::sync::{Mutex, Notify, mpsc, oneshot, watch};

use super::{
    Ports, audience::Audience, cache::TopicCache, closed::TopicClosed, group_handle::GroupHandle,
    listeners::Listeners,
};
use crate::{
    ports::{IdentityError, PostState, StoreError, circles::CircleWriters},
    views::{Arrival, AttemptView, Counters, FlowView, LimitsView, SourceView, StalledView},
};

/// What the actor is asked to do.
pub(super) enum Command {
    Post {
        event: VerifiedEvent,
        reply: oneshot::Sender<Result<PostState, PostError>>,
    },
    /// Own events for one commit.
    Posts(Vec<(VerifiedEvent, oneshot::Sender<Result<PostState, PostError>>)>),
    Snapshot {
        with_attempts: bool,
        reply: oneshot::Sender<Snapshot>,
    },
    /// These events were taken out of the store.
    Withdrawn(Vec<EventId>),
    /// Compare sets with this member now.
    SyncWith(PeerId),
    /// A comparison that began at the time `at` found that this member has the same set of events.
    Agreed {
        peer: PeerId,
        set: SetSummary,
        at: UnixMs,
    },
    /// The membership of a private topic has just reached this member.
    MemberReached(PeerId),
    NetworkChanged,
    /// Accept events by these roles from now on. The sender in the reply closes when all earlier commits have ended.
    Circle {
        circle: Arc<Circle>,
        reply: oneshot::Sender<watch::Sender<()>>,
    },
    /// More people are approved, and their stored events have been copied into the circle topic.
    CircleGrew,
    /// The plain topic hands these events to its circle topic.
    Hand {
        events: Vec<VerifiedEvent>,
        arrival: Arrival,
    },
    /// These events came from the topic's mailbox. The sender in the reply closes when their commit has ended.
    Mail {
        events: Vec<VerifiedEvent>,
        reply: oneshot::Sender<watch::Sender<()>>,
    },
}

/// What the actor knows at one moment.
#[derive(Debug)]
pub(super) struct Snapshot {
    pub(super) state: ConnectionState,
    pub(super) epoch: Epoch,
    pub(super) neighbours: Vec<(PeerId, Neighbour)>,
    /// By how many milliseconds the clocks of neighbours are ahead of ours.
    pub(super) clocks: BTreeMap<PeerId, i64>,
    /// The latest time that has come both here and at a neighbour with the same set.
    pub(super) confirmed_time: Option<UnixMs>,
    pub(super) evidence: BTreeMap<PeerId, (Agreement, Validity)>,
    pub(super) summary: Option<SetSummary>,
    pub(super) counters: Counters,
    pub(super) flow: FlowView,
    pub(super) stalled: Option<StalledView>,
    pub(super) limits: Option<LimitsView>,
    pub(super) sources: Vec<SourceView>,
    pub(super) attempts: Vec<AttemptView>,
}

/// A post that is stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Posted {
    /// Its id.
    pub id: EventId,
    /// The event.
    pub event: SignedEvent,
    /// How far its delivery has come.
    pub state: PostState,
}

/// Why a post was not stored.
#[derive(Debug, Error)]
pub enum PostError {
    /// There is nothing in it.
    #[error("an empty message is not sent")]
    Empty,
    /// What it refers to is not in the topic.
    #[error("there is no event {0} here")]
    NoEvent(EventId),
    /// Its author has deleted it.
    #[error("the message {0} was deleted")]
    Deleted(EventId),
    /// The key holds nothing.
    #[error("there is no entry '{0}' here")]
    NoEntry(EntryKey),
    /// The key holds another write than was expected, or one where none was.
    #[error("the entry '{0}' is not as expected")]
    Changed(EntryKey, Option<EventId>),
    /// Only the author of an event can edit or delete it.
    #[error("the event is somebody else's")]
    NotYours,
    /// A reaction is a sign or a short word.
    #[error("a reaction is one sign or word of at most {REACTION_BYTES_MAX} bytes")]
    NoReaction,
    /// It is larger than an event may be.
    #[error(transparent)]
    Shape(#[from] ShapeError),
    /// The topic's rules do not allow it.
    #[error(transparent)]
    Refused(#[from] AdmissionError),
    /// This device is not in the private topic, or the user may not write this page or label.
    #[error("you are not a member of this topic")]
    NotAMember,
    /// The person is in the private topic, but not with this device.
    #[error("this device was removed from the topic")]
    DeviceRemoved,
    /// This device waits to be let into the private topic.
    #[error("no member has let you in yet")]
    Waiting,
    /// It could not be signed.
    #[error(transparent)]
    Identity(#[from] IdentityError),
    /// It could not be stored.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The topic was left.
    #[error(transparent)]
    Closed(#[from] TopicClosed),
}

/// A joined topic. Cheap to clone; dropping it does not leave the topic.
#[derive(Clone)]
pub struct TopicHandle {
    pub(super) ports: Ports,
    pub(super) keys: Arc<TopicKeys>,
    pub(super) commands: mpsc::Sender<Command>,
    pub(super) listeners: Weak<Listeners>,
    pub(super) attention: Arc<Notify>,
    pub(super) last_own_at: Arc<AtomicU64>,
    /// Held while entries or small copies are written, and while events are deleted or sent again.
    pub(super) entry_writing: Arc<Mutex<()>>,
    pub(super) audience: Arc<Audience>,
    pub(crate) cache: Arc<TopicCache>,
    /// Who belongs to a private topic.
    pub(super) group: Option<GroupHandle>,
    pub(super) twin: Twin,
}

/// The other half of a topic.
#[derive(Clone)]
pub(super) enum Twin {
    /// Of a plain or private topic: its circle topic, while one runs.
    Circle(Arc<std::sync::Mutex<Weak<TopicHandle>>>),
    /// Of a circle topic: its keeper, which has the plain topic.
    Plain(Arc<Keeper>),
}

/// The state of a circle topic that its handles share. `circle::keeper` keeps it in step with the labels.
pub(super) struct Keeper {
    pub(super) plain: TopicHandle,
    pub(super) earlier_founders: Vec<AuthorId>,
    /// The circle that the session follows.
    pub(super) circle: watch::Sender<Arc<Circle>>,
    /// The people whose events the circle topic holds; `None` until that record is read. Locked while events move.
    pub(super) copied: Mutex<Option<CircleWriters>>,
    /// Held while own labels or pages are written.
    pub(super) writing: Mutex<()>,
    /// Notified when a page or a label was stored.
    pub(super) labelled: Notify,
}

impl Keeper {
    pub(super) fn new(plain: TopicHandle, circle: Circle, earlier_founders: Vec<AuthorId>) -> Self {
        Self {
            plain,
            earlier_founders,
            circle: watch::Sender::new(Arc::new(circle)),
            copied: Mutex::default(),
            writing: Mutex::default(),
            labelled: Notify::new(),
        }
    }

    pub(super) fn circle(&self) -> Arc<Circle> {
        self.circle.borrow().clone()
    }
}

impl TopicHandle {
    /// The roles and the page, if the topic has a founder.
    pub fn circle(&self) -> Option<Arc<Circle>> {
        Some(self.circle_topic()?.keeper()?.circle())
    }

    /// The circle topic, if the topic has a founder. It may be this one.
    pub fn circle_topic(&self) -> Option<TopicHandle> {
        match &self.twin {
            Twin::Plain(_) => Some(self.clone()),
            Twin::Circle(slot) => {
                let slot = slot.lock().unwrap_or_else(PoisonError::into_inner);
                slot.upgrade().map(|circle| (*circle).clone())
            }
        }
    }

    /// The plain topic of a circle topic, and any other topic itself.
    pub fn plain_topic(&self) -> TopicHandle {
        self.keeper().map_or(self, |keeper| &keeper.plain).clone()
    }

    /// The circle topic of a plain topic, or the plain topic of a circle topic.
    pub(super) fn other_half(&self) -> Option<TopicHandle> {
        match self.keeper() {
            Some(keeper) => Some(keeper.plain.clone()),
            None => self.circle_topic(),
        }
    }

    /// The id of the half that holds an event, the circle topic's if both do.
    pub(super) async fn half_with(&self, id: EventId) -> Result<TopicId, StoreError> {
        if let Some(circle) = self.circle_topic()
            && self
                .ports
                .store
                .missing(circle.keys.id, vec![id])
                .await?
                .is_empty()
        {
            return Ok(circle.keys.id);
        }
        Ok(self.keys.plain_id())
    }

    /// The halves to which an own event is submitted. The circle topic comes first, so that it gets the event as an own
    /// one, and not as one that the plain topic has handed over.
    pub(super) fn halves_for(&self, event: &VerifiedEvent) -> Vec<TopicHandle> {
        let is_for = |half: &TopicHandle| match half.keeper() {
            Some(keeper) => event.circle().is_some() || keeper.circle().takes(event),
            None => event.circle().is_none(),
        };
        let halves = self.circle_topic().into_iter().chain([self.plain_topic()]);
        halves.filter(is_for).collect()
    }

    /// Hands events that arrived in this plain topic to its circle topic. Those of unapproved people are dropped here,
    /// so a flood never reaches the circle topic's actor.
    pub(super) async fn hand_to_circle(&self, mut events: Vec<VerifiedEvent>, arrival: Arrival) {
        let Some((topic, circle)) = self.circle_topic().zip(self.circle()) else {
            return;
        };
        events.retain(|event| circle.takes(event));
        if !events.is_empty() {
            // This fails if the circle topic has ended. It copies the events if its founder is chosen again.
            let _ = topic.commands.send(Command::Hand { events, arrival }).await;
        }
    }

    /// The keeper of a circle topic.
    pub(super) fn keeper(&self) -> Option<&Arc<Keeper>> {
        match &self.twin {
            Twin::Plain(keeper) => Some(keeper),
            Twin::Circle(_) => None,
        }
    }

    pub(super) fn set_circle_topic(&self, circle: Weak<TopicHandle>) {
        if let Twin::Circle(slot) = &self.twin {
            *slot.lock().unwrap_or_else(PoisonError::into_inner) = circle;
        }
    }
}
