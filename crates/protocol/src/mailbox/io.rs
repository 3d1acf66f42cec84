//! The inputs and effects of the mailboxes' state machine.
//!
//! The driver must report one outcome for every [`Effect::Job`] and [`Effect::Seal`], even on
//! failure.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, PeerId, SignedEvent, TopicId, UnixMs,
    mailbox::{Address, Contents, ParcelLabel, RelayUrl},
    roster::{EpochSecret, InviteKey, RequestSecret},
    topic::GroupId,
};
use kukuri_ports::{FromRelay, RelayError, ToRelay};

use crate::membership::{Members, Writer};

/// Identifies one connection to a relay.
pub type ConnectionId = u64;

/// The relays of one topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choice {
    /// The topic.
    pub group: GroupId,
    /// What this device does at each.
    pub relays: BTreeMap<RelayUrl, Role>,
}

/// What a device does at a relay for one topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// The device reads and writes.
    Use,
    /// The device has left the topic. It tries once to add its statements to the events that are
    /// already there.
    Leave,
    /// The device no longer uses the relay, and tries once to erase its parcels.
    Clear,
}

/// An input of the state machine.
#[derive(Debug)]
pub enum Input {
    /// These topics have a mailbox from now on, and no others.
    Chosen(Vec<Choice>),
    /// News of one topic.
    Topic(TopicId, TopicInput),
    /// The machine has slept, or has another network.
    NetworkChanged,
    /// The user wants failed relays to be tried now.
    TryAgain,
    /// The node may stop soon, so a relay that lacks a post gets one more try.
    Hurry,
    /// The node may stop soon, so receipts should wait no longer.
    Flush,
    /// A connection is open, and the relay may have told its time.
    Connected(ConnectionId, Option<UnixMs>),
    /// A relay has sent a message.
    Received(ConnectionId, FromRelay),
    /// A connection has ended, or could not be opened.
    Failed(ConnectionId, RelayError),
    /// Outcome of [`Effect::Seal`]; `None` if the key could not seal or sign.
    Sealed(ConnectionId, Option<SignedEvent>),
    /// The time of [`Effect::Wake`] has come.
    Tick,
}

/// News of one topic.
#[derive(Debug)]
pub enum TopicInput {
    /// The topic has stored new events.
    Committed,
    /// The topic's log, secrets or warning of a lost device may have changed.
    MembersChanged,
    /// Outcome of [`Job::Open`], in the same order; `None` for an event that is no genuine parcel.
    Opened(Vec<Option<Parcel>>),
    /// Outcome of [`Job::Load`].
    Loaded(Box<Snapshot>),
    /// Outcome of [`Job::Merge`] and [`Job::Review`]: it is stored.
    Merged,
    /// Outcome of [`Job::Take`]: all is stored but these events, which the topic has refused.
    Taken(BTreeSet<EventId>),
    /// Outcome of any job but [`Job::Open`]: it is to be tried again later.
    Failed,
}

/// An effect that the driver must carry out.
#[derive(Debug)]
pub enum Effect {
    /// Dial a relay, and report what it sends.
    Connect(ConnectionId, RelayUrl),
    /// Close a connection.
    Disconnect(ConnectionId),
    /// Send a message.
    Send(ConnectionId, ToRelay),
    /// Run a job for a topic. Each topic has one job at a time.
    Job(GroupId, Job),
    /// Seal and sign a parcel as this device's address in a topic.
    Seal(ConnectionId, GroupId, Box<UnsealedParcel>),
    /// The device has finished with a relay whose role is [`Role::Leave`] or [`Role::Clear`]. The
    /// relay may be forgotten.
    Cleared(TopicId, RelayUrl),
    /// A relay's parcels for this topic have just been read completely, and its clock agrees with
    /// ours.
    Read {
        /// The topic.
        topic: TopicId,
        /// Whether this device is a member, and so has read and stored the parcels of every other one.
        is_in: bool,
    },
    /// These own events have come into the mailbox, or are no longer known to be there. Newest first.
    DotsChanged(TopicId, Vec<EventId>),
    /// A relay has failed or recovered, or a topic's users or pause have changed.
    StatusChanged,
    /// Send [`Input::Tick`] at this monotonic time. A later `Wake` replaces this one.
    Wake {
        /// In milliseconds.
        at_ms: u64,
    },
}

/// Work on one topic.
#[derive(Debug)]
pub enum Job {
    /// Check the signatures of these parcels, and open those that are for this device.
    Open(Vec<SignedEvent>),
    /// Give the statements of these writers to the membership, and wait until they are stored and in force.
    Merge {
        /// The new statements in each writer's parcels.
        statements: BTreeMap<Writer, Vec<SignedEvent>>,
        /// The writes to entries in each writer's parcels. If two writers remove each other, no
        /// [`Job::Take`] will deliver the notices among these.
        writes: BTreeMap<DeviceId, Vec<SignedEvent>>,
    },
    /// Make a [`Snapshot`]. The argument lists the events that the own parcels hold.
    Load(BTreeSet<EventId>),
    /// Store the other contents of the parcels.
    Take(Mail),
    /// Let the membership review its invites.
    Review(Findings),
}

/// What a [review](crate::membership::Review) gets from the mailbox.
#[derive(Debug)]
pub struct Findings {
    /// The events in the requests of the open invites. Nobody has checked them.
    pub requests: Vec<SignedEvent>,
    /// Whether the mailbox is on and not paused.
    pub may_admit: bool,
    /// Whether a relay was read.
    pub is_read: bool,
    /// The open invites whose time is over.
    pub expired: Vec<InviteKey>,
    /// The closed invites that need no further blank parcel.
    pub blanked: Vec<InviteKey>,
}

/// A genuine parcel.
#[derive(Debug, Clone)]
pub struct Parcel {
    /// Its label.
    pub label: ParcelLabel,
    /// The contents, or `None` if this device cannot decrypt them.
    pub contents: Option<Contents>,
    /// Whether the parcel is sealed for no reader at all.
    pub is_blank: bool,
}

/// The contents of parcels, apart from statements. Neither the events nor the secrets are verified
/// yet.
#[derive(Debug, Default)]
pub struct Mail {
    /// The events, deletions first.
    pub events: Vec<SignedEvent>,
    /// Epochs with their secrets.
    pub secrets: Vec<(EventId, EpochSecret)>,
    /// The events that each endpoint has confirmed.
    pub receipts: BTreeMap<PeerId, BTreeSet<EventId>>,
    /// The statements that the parcels of each device hold or name.
    pub held_statements: BTreeMap<DeviceId, BTreeSet<EventId>>,
    /// Whether another device has sealed a parcel for exactly the devices to which this one's log gives access.
    pub has_same_devices: bool,
    /// The events that the user's devices have left only for each other. They belong to another topic.
    pub for_own_devices: Vec<SignedEvent>,
    /// When the devices of other people last wrote a parcel, by their own clocks.
    pub heard_at: BTreeMap<(AuthorId, PeerId), UnixMs>,
}

/// The state from which this device fills a topic's mailbox.
///
/// The driver must read the events first, and `members` and `has_lost_device` afterwards. These two
/// then reflect every loss that the writer of an event knew of, so no event is sealed for a lost
/// device.
#[derive(Debug, Default)]
pub struct Snapshot {
    /// The own live events of the [`loaded_times`](super::loaded_times), the newest of each kind first.
    pub events: Vec<SignedEvent>,
    /// The ids of those events that everybody who was a member at their time has confirmed.
    pub confirmed: BTreeSet<EventId>,
    /// The posts and values that a member has not confirmed, with their times, whether `events` has them or not.
    pub messages: Vec<(EventId, UnixMs)>,
    /// The events of the own parcels that are deleted or have expired.
    pub ended: BTreeSet<EventId>,
    /// The newest events of other devices.
    pub receipts: Vec<EventId>,
    /// The time of the topic's newest event.
    pub active_at: UnixMs,
    /// The membership log, as the mailbox sees it.
    pub members: Members,
    /// Whether the topic warns of a lost device. `events` then has only the warnings.
    pub has_lost_device: bool,
    /// Events of another topic that only the user's other devices are to get, newest first.
    pub for_own_devices: Vec<SignedEvent>,
    /// Whether this device's clock may be ahead, so that the members may refuse what it has just written.
    pub is_clock_doubted: bool,
    /// While this device waits to be let in, the devices that may admit it. They stand in for the members, which only
    /// the log could name (ADR 0112).
    pub inviters: Option<BTreeSet<DeviceId>>,
    /// The user's profile, for the request of a device that waits by a kept invite.
    pub profile: Option<SignedEvent>,
    /// The events that a newcomer needs first, whoever wrote them: the members' profiles and the topic's settings.
    pub welcome: Vec<SignedEvent>,
}

/// A parcel before it is sealed.
#[derive(Debug)]
pub struct UnsealedParcel {
    /// Its label.
    pub label: ParcelLabel,
    /// Its contents.
    pub contents: Contents,
    /// The addresses that get a slot. Without any, the parcel is blank.
    pub readers: Vec<Address>,
    /// The key that writes it if it is a request or a call, in place of this device's.
    pub writer: Option<RequestSecret>,
}
