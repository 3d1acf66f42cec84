//! The types that connect a joined topic's handle with its actor: the commands, their results and their errors.
//!
//! A moderated public topic runs as two *halves*: the *plain topic*, in which anybody can write, and the *circle
//! topic*, which takes only the events of approved people (see `circle`). The user follows the moderation of a
//! *founder*, who describes the topic in a *page*. The founder and their moderators approve people with *labels*. The
//! methods here lead from one half to the other. Most other methods of the handle are in `topic`.
//!
//! The modules `actor`, `topic`, `circle` and `group` all use these types, so this one must never import them.

use std::{
    collections::BTreeMap,
    sync::{
        Arc, PoisonError, Weak,
        atomic::{AtomicU64, Ordering},
    },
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
    /// Store one of the user's events, and send it to the neighbours.
    Post {
        event: VerifiedEvent,
        reply: oneshot::Sender<Result<PostState, PostError>>,
    },
    /// Like `Post` for several events, which are stored in one commit.
    Posts(Vec<(VerifiedEvent, oneshot::Sender<Result<PostState, PostError>>)>),
    /// Report the actor's state. `with_attempts` adds the sources and the past attempts to find members.
    Snapshot {
        with_attempts: bool,
        reply: oneshot::Sender<Snapshot>,
    },
    /// These events were removed from the store, so the session may accept them again.
    Withdrawn(Vec<EventId>),
    /// Compare the set of stored events with this member's now, and fetch the difference.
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
    /// From now on, accept events according to these roles. The reply is a sender whose `closed()` resolves when all
    /// earlier commits have ended.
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
    /// These events came from the topic's mailbox, the Nostr relays at which messages wait for offline members. The
    /// reply is a sender whose `closed()` resolves when their commit has ended.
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
    /// The present time by the slower of two clocks: this device's, and that of a neighbour with the same events.
    /// `None` without such a neighbour.
    pub(super) confirmed_time: Option<UnixMs>,
    /// For each member that once had the same events as this device: when that was, and whether it still holds.
    pub(super) evidence: BTreeMap<PeerId, (Agreement, Validity)>,
    /// The fingerprint of the stored set of events, if the session has computed one.
    pub(super) summary: Option<SetSummary>,
    pub(super) counters: Counters,
    pub(super) flow: FlowView,
    /// Set while a failure of the store, such as a full disk, keeps the session from fetching.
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
    /// The message has no text and no file.
    #[error("an empty message cannot be sent")]
    Empty,
    /// The event to reply to, react to, edit or delete is not in the topic.
    #[error("there is no event {0} here")]
    NoEvent(EventId),
    /// The post to edit has been deleted by its author.
    #[error("the message {0} was deleted")]
    Deleted(EventId),
    /// The key has no value.
    #[error("there is no entry '{0}' here")]
    NoEntry(EntryKey),
    /// A conditional write failed. The id is that of the key's current write, or `None` if the key has no value.
    #[error("the entry '{0}' is not as expected")]
    Changed(EntryKey, Option<EventId>),
    /// Only the author of an event can edit or delete it.
    #[error("the event is somebody else's")]
    NotYours,
    /// The reaction is not a single emoji or short word.
    #[error("a reaction is one sign or word of at most {REACTION_BYTES_MAX} bytes")]
    NoReaction,
    /// The event is larger than an event may be.
    #[error(transparent)]
    Shape(#[from] ShapeError),
    /// The topic's rules do not allow it.
    #[error(transparent)]
    Refused(#[from] AdmissionError),
    /// This device is not a member of the private topic, or the user lacks the moderator's role that this event needs.
    #[error("you are not a member of this topic")]
    NotAMember,
    /// The user is a member of the private topic, but this device of theirs was removed.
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
    /// Notified when the topic is used, which makes discovery search more often for a while.
    pub(super) attention: Arc<Notify>,
    /// The time of the user's latest event in the topic, in Unix milliseconds.
    pub(super) last_own_at: Arc<AtomicU64>,
    /// Held while key-value entries or small copies of pictures are written, and while events are deleted or sent
    /// again, so that these steps cannot interleave.
    pub(super) entry_writing: Arc<Mutex<()>>,
    /// Notified when a key-value write was stored that may need a repair.
    pub(super) repair_due: Arc<Notify>,
    pub(super) audience: Arc<Audience>,
    pub(crate) cache: Arc<TopicCache>,
    /// The handle of the membership, in a private topic.
    pub(super) group: Option<GroupHandle>,
    pub(super) twin: Twin,
}

/// The link from a topic to its other half. Each variant is named after the half that it leads to.
#[derive(Clone)]
pub(super) enum Twin {
    /// Held by every topic but a circle topic. It leads to the circle topic while one runs, and is empty otherwise.
    Circle(Arc<std::sync::Mutex<Weak<TopicHandle>>>),
    /// Held by a circle topic. It leads to the keeper, which has the handle of the plain topic.
    Plain(Arc<Keeper>),
}

/// The state of a circle topic that its handles share. `circle::keeper` keeps it in step with the labels.
pub(super) struct Keeper {
    pub(super) plain: TopicHandle,
    /// The founders whom the user followed in this topic before the present one.
    pub(super) earlier_founders: Vec<AuthorId>,
    /// The founder's page and people's roles, by which the session accepts events.
    pub(super) circle: watch::Sender<Arc<Circle>>,
    /// The people whose events have been copied into the circle topic; `None` until that record is read. The lock is
    /// held while events are copied or removed.
    pub(super) copied: Mutex<Option<CircleWriters>>,
    /// Held while the user's own labels or pages are written.
    pub(super) writing: Mutex<()>,
    /// Notified when a page or a label was stored.
    pub(super) labelled: Notify,
    /// Grows whenever the stored page or labels may have changed.
    pub(super) stored_version: AtomicU64,
    /// The `stored_version` from which `circle` was computed.
    pub(super) read_version: AtomicU64,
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
            stored_version: AtomicU64::new(1),
            read_version: AtomicU64::new(0),
        }
    }

    /// Makes the keeper read the page and the labels again.
    pub(super) fn mark_stale(&self) {
        self.stored_version.fetch_add(1, Ordering::SeqCst);
    }

    pub(super) fn circle(&self) -> Arc<Circle> {
        self.circle.borrow().clone()
    }
}

impl TopicHandle {
    /// People's roles and the founder's page, if the topic is moderated.
    pub fn circle(&self) -> Option<Arc<Circle>> {
        Some(self.circle_topic()?.keeper()?.circle())
    }

    /// The circle topic, if the topic is moderated. Called on a circle topic, it returns that topic itself.
    pub fn circle_topic(&self) -> Option<TopicHandle> {
        match &self.twin {
            Twin::Plain(_) => Some(self.clone()),
            Twin::Circle(slot) => {
                let slot = slot.lock().unwrap_or_else(PoisonError::into_inner);
                slot.upgrade().map(|circle| (*circle).clone())
            }
        }
    }

    /// The plain topic of a circle topic. Called on any other topic, it returns that topic itself.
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

    /// The id of the half that holds an event. It is the circle topic's if that has the event, and otherwise the plain
    /// topic's.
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

    /// The halves to which one of the user's events is submitted. The circle topic comes first, so that it stores the
    /// event as written on this device, and not as one that the plain topic has handed over.
    pub(super) fn halves_for(&self, event: &VerifiedEvent) -> Vec<TopicHandle> {
        // `event.circle()` is set for pages and labels, which go only to the circle topic. Any other event goes to the
        // plain topic, and also to the circle topic if that accepts it from the user.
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
            // This fails if the circle topic has ended. If the user follows its founder again, the events are copied
            // then.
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
