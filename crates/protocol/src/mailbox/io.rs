//! What the mailboxes are told and what they want done.
//!
//! The driver owes one outcome for every [`Effect::Job`] and [`Effect::Seal`], also on failure.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, PeerId, SignedEvent, TopicId, UnixMs,
    mailbox::{Address, Contents, ParcelLabel, RelayUrl},
    roster::EpochSecret,
    topic::GroupId,
};
use kukuri_ports::{FromRelay, RelayError, ToRelay};

use crate::membership::Members;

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
    /// It reads and writes.
    Use,
    /// It has left the topic. It tries once to deposit its statements, beside the events that are there.
    Leave,
    /// It no longer uses the relay, and tries once to erase its parcels.
    Clear,
}

/// What the mailboxes are told.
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
    /// A connection has ended, or never came about.
    Failed(ConnectionId, RelayError),
    /// Outcome of [`Effect::Seal`]; `None` if the key could not seal or sign.
    Sealed(ConnectionId, Option<SignedEvent>),
    /// The time of [`Effect::Wake`] has come.
    Tick,
}

/// News of one topic.
#[derive(Debug)]
pub enum TopicInput {
    /// It has stored events.
    Committed,
    /// Its log, its secrets or its warning of a lost device may have changed.
    MembersChanged,
    /// Outcome of [`Job::Open`], in the same order; `None` for an event that is no genuine parcel.
    Opened(Vec<Option<Parcel>>),
    /// Outcome of [`Job::Load`].
    Loaded(Box<Snapshot>),
    /// Outcome of [`Job::Merge`]: it is stored.
    Merged,
    /// Outcome of [`Job::Take`]: all is stored but these events, which the topic has refused.
    Taken(BTreeSet<EventId>),
    /// Outcome of any job but [`Job::Open`]: it is to be tried again later.
    Failed,
}

/// What the mailboxes want done.
#[derive(Debug)]
pub enum Effect {
    /// Dial a relay, and report what it sends.
    Connect(ConnectionId, RelayUrl),
    /// Close a connection.
    Disconnect(ConnectionId),
    /// Send a message.
    Send(ConnectionId, ToRelay),
    /// Do this for a topic. Each has one job at a time.
    Job(GroupId, Job),
    /// Seal and sign a parcel as this device's address in a topic.
    Seal(ConnectionId, GroupId, Box<UnsealedParcel>),
    /// A relay with the role [`Role::Leave`] or [`Role::Clear`] is done with, and may be forgotten.
    Cleared(TopicId, RelayUrl),
    /// All that a relay has of a topic was read just now, and its clock does not differ.
    Read(TopicId),
    /// These own events have come into the mailbox, or are no longer known to be there. Newest first.
    DotsChanged(TopicId, Vec<EventId>),
    /// A relay has failed or recovered, or a topic's users or pause have changed.
    StatusChanged,
    /// Come back at this monotonic time. A later one replaces it.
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
        /// The new statements in the parcels of each.
        statements: BTreeMap<DeviceId, Vec<SignedEvent>>,
        /// The writes to entries there. If two remove each other, no [`Job::Take`] brings their notices.
        writes: BTreeMap<DeviceId, Vec<SignedEvent>>,
    },
    /// Make a [`Snapshot`]. The own parcels hold these events.
    Load(BTreeSet<EventId>),
    /// Store the rest of what parcels have brought.
    Take(Mail),
}

/// A genuine parcel.
#[derive(Debug, Clone)]
pub struct Parcel {
    /// Its label.
    pub label: ParcelLabel,
    /// `None` if it does not open here.
    pub contents: Option<Contents>,
    /// Whether it opens for nobody.
    pub is_blank: bool,
}

/// What parcels have brought beside statements. Nobody has checked the events or the secrets.
#[derive(Debug, Default)]
pub struct Mail {
    /// Deletions first.
    pub events: Vec<SignedEvent>,
    /// Epochs with their secrets.
    pub secrets: Vec<(EventId, EpochSecret)>,
    /// The events that each endpoint has confirmed.
    pub receipts: BTreeMap<PeerId, BTreeSet<EventId>>,
    /// The statements that the parcels of each device hold or name.
    pub held_statements: BTreeMap<DeviceId, BTreeSet<EventId>>,
    /// The events that the user's devices have left only for each other. They belong to another topic.
    pub for_own_devices: Vec<SignedEvent>,
    /// When the devices of other people last wrote a parcel, by their own clocks.
    pub heard_at: BTreeMap<(AuthorId, PeerId), UnixMs>,
}

/// What this device has for a topic's mailbox.
///
/// The driver must read the events first, and `members` and `has_lost_device` afterwards. Then these know of
/// every loss that the writer of an event knew, and no event is sealed for such a device.
#[derive(Debug, Default)]
pub struct Snapshot {
    /// The own live events of the [`loaded_times`](super::loaded_times), the newest of each kind first.
    pub events: Vec<SignedEvent>,
    /// Those that every member of their time has confirmed.
    pub confirmed: BTreeSet<EventId>,
    /// The posts and values that a member has not confirmed, with their times, whether `events` has them or not.
    pub messages: Vec<(EventId, UnixMs)>,
    /// The events of the own parcels that are deleted or have expired.
    pub ended: BTreeSet<EventId>,
    /// The newest events of other devices.
    pub receipts: Vec<EventId>,
    /// The time of the topic's newest event.
    pub active_at: UnixMs,
    /// The log.
    pub members: Members,
    /// Whether the topic warns of a lost device. `events` then has only the warnings.
    pub has_lost_device: bool,
    /// Events of another topic that only the user's other devices are to get, newest first.
    pub for_own_devices: Vec<SignedEvent>,
    /// Whether this device's clock may be ahead, so that the members may refuse what it has just written.
    pub is_clock_doubted: bool,
    /// While this device waits to be let into a direct message, the other person's devices that may let it in. They
    /// stand in for the members, which only the log could name (ADR 0112).
    pub inviters: Option<BTreeSet<DeviceId>>,
}

/// A parcel before it is sealed.
#[derive(Debug)]
pub struct UnsealedParcel {
    /// Its label.
    pub label: ParcelLabel,
    /// What it says.
    pub contents: Contents,
    /// The addresses that get a slot. Without any, the parcel is blank.
    pub readers: Vec<Address>,
}
