//! What a session is told and what it wants done.
//!
//! Owns the vocabulary between a session and its driver (the engine, a simulator). Must
//! never hold a decision.
//!
//! The driver owes an outcome for every [`Effect::Verify`], [`Effect::Commit`],
//! [`Effect::FindMissing`], [`Effect::Request`], [`Effect::Summarise`], [`Effect::Reconcile`] and
//! [`Effect::LoadUnsent`]: exactly one input each, in any order, also on failure (`CommitFailed`,
//! an answer of `None`, empty lists). What is under way is bounded, so an outcome that never comes
//! would block that much for good.

use std::sync::Arc;

use bytes::Bytes;
use kukuri_domain::{
    AuthorId, EntryKey, EventId, PeerId, SignedEvent, UnixMs, VerifiedEvent, circle::Circle,
    event::Verifier, wire::SetSummary,
};
use kukuri_ports::{Origin, PostState, StoreTrouble, SyncAnswer, SyncRequest};

use crate::session::{Arrival, Event};

use super::Writers;
pub use super::syncing::Reconciled;

/// Identifies a local post until its fate is known.
pub type PostToken = u64;

/// Identifies a commit until its outcome is known.
pub type CommitToken = u64;

/// Identifies a check of signatures until its outcome is known.
pub type VerifyToken = u64;

/// What a session is told.
#[derive(Debug)]
pub enum Input {
    /// A local post, signed and verified.
    Post {
        /// Comes back in [`Effect::PostDone`].
        token: PostToken,
        /// The event.
        event: VerifiedEvent,
    },
    /// Several such posts, for one commit.
    Posts(Vec<(PostToken, VerifiedEvent)>),
    /// A gossip message.
    Message {
        /// The neighbour that delivered it.
        from: PeerId,
        /// Whether it is this neighbour's own, and not one that it passed on.
        is_direct: bool,
        /// The payload.
        payload: Bytes,
    },
    /// Outcome of [`Effect::Verify`].
    Verified {
        /// Which check.
        verify: VerifyToken,
        /// The genuine ones, in the order of the effect.
        genuine: Vec<VerifiedEvent>,
        /// How many were forged.
        forged: usize,
    },
    /// Outcome of [`Effect::Commit`]: committed.
    Committed {
        /// Which commit.
        commit: CommitToken,
        /// Which events were new, in the order of the commit.
        is_new: Vec<bool>,
    },
    /// Outcome of [`Effect::Commit`]: failed, nothing was stored.
    CommitFailed {
        /// Which commit.
        commit: CommitToken,
        /// Why.
        trouble: StoreTrouble,
    },
    /// Outcome of [`Effect::Commit`]: nothing was stored, because too much came in the last minutes.
    Flooded {
        /// Which commit.
        commit: CommitToken,
    },
    /// Whether the topic's entries and profiles have reached their limit.
    Full(bool),
    /// A peer became a neighbour.
    NeighborUp(PeerId),
    /// A neighbour has proved whose endpoint it is.
    NeighborIs {
        /// Who.
        peer: PeerId,
        /// Whose.
        author: AuthorId,
    },
    /// A peer has told its time.
    ClockTold {
        /// Who.
        peer: PeerId,
        /// By how many milliseconds its clock is ahead of ours.
        ahead_ms: i64,
    },
    /// A neighbour is gone.
    NeighborDown(PeerId),
    /// Outcome of [`Effect::FindMissing`].
    Missing {
        /// Who said that it has them.
        from: PeerId,
        /// Those that the store does not have; none when it could not say.
        ids: Vec<EventId>,
    },
    /// Outcome of [`Effect::Request`].
    Answered {
        /// Who was asked.
        peer: PeerId,
        /// What was asked.
        request: SyncRequest,
        /// The answer; `None` when the call failed.
        answer: Option<SyncAnswer>,
    },
    /// The driver has compared sets with a member, and they were the same.
    Agreed {
        /// With whom.
        peer: PeerId,
        /// The set that both held.
        set: SetSummary,
        /// When the comparison began.
        at: UnixMs,
    },
    /// A member has sent a receipt.
    Receipt(PeerId),
    /// Peers said that they hold own events, and the store has counted it.
    Held(Vec<(EventId, PostState)>),
    /// Outcome of [`Effect::LoadUnsent`]: own stored events that nobody was sent yet; none when
    /// the store could not say.
    Unsent(Vec<SignedEvent>),
    /// Outcome of [`Effect::Summarise`].
    Summarised {
        /// What for.
        purpose: SummaryFor,
        /// Our set in short; `None` when the store could not say.
        summary: Option<SetSummary>,
    },
    /// Outcome of [`Effect::Reconcile`].
    Reconciled {
        /// With whom.
        peer: PeerId,
        /// What their message says, and our next one.
        outcome: Reconciled,
    },
    /// A member asked for our set in short, and gave its own.
    Compared {
        /// Who.
        peer: PeerId,
        /// Ours, as it was told.
        ours: SetSummary,
        /// Theirs.
        theirs: SetSummary,
    },
    /// A member offers events that we lack.
    Offered {
        /// Who.
        peer: PeerId,
        /// Which.
        ids: Vec<EventId>,
        /// There are more than these.
        more: bool,
    },
    /// A member who is no neighbour, to compare sets with ([`Effect::FindPartner`]).
    Partner(PeerId),
    /// What was written before this time is not kept here. It never goes back.
    Horizon(UnixMs),
    /// Who belongs to a private topic has changed.
    Writers(Arc<Writers>),
    /// A member of a private topic has just shown that it knows this device.
    MemberReached(PeerId),
    /// The page or the labels of a circle topic have changed. It begins with its founder alone.
    Circle(Arc<Circle>),
    /// The circle has grown, and the store has what it held of the new keys.
    CircleGrew,
    /// Events arrived in the plain topic of this circle topic, or in the mailbox of this private one.
    Handed {
        /// The events.
        events: Vec<VerifiedEvent>,
        /// How they arrived there.
        arrival: Arrival,
    },
    /// Whether own posts may go out. A public topic begins with yes, a private one with no.
    MayTalk(bool),
    /// A timer fired.
    Timer(Timer),
    /// These events were taken out of the store: others may give them again.
    Withdrawn(Vec<EventId>),
    /// Messages were lost on the way to the session.
    Lagged,
}

impl Input {
    /// Checks the events of an [`Effect::Verify`]. It takes up to 50 µs for each, so a driver
    /// with other work does it on a thread of its own.
    pub fn checked(verify: VerifyToken, events: Vec<SignedEvent>, verifier: &Verifier) -> Self {
        let all = events.len();
        let genuine = verifier.genuine(events);
        Self::Verified {
            verify,
            forged: all - genuine.len(),
            genuine,
        }
    }
}

/// A timer of a session; starting one again replaces it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Timer {
    /// Receipts are due.
    Receipts,
    /// Delayed events may have become affordable.
    Delayed,
    /// A neighbour with whom a run failed, or is to be confirmed, is compared again.
    Retry(PeerId),
    /// A summary to the neighbours is due.
    Summary,
    /// A look at a member who is no neighbour is due.
    Partner,
    /// The neighbours changed a moment ago.
    Settled,
    /// More own events may be waiting to be sent.
    Unsent,
    /// Events for which there was no room may be asked for.
    Postponed,
    /// The store may take events again.
    Stalled,
}

/// What a summary is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SummaryFor {
    /// A run with this member.
    Run(PeerId),
    /// To be told to the neighbours.
    Neighbours,
    /// To be compared with a neighbour's.
    Comparison {
        /// Whose.
        peer: PeerId,
        /// Theirs.
        theirs: SetSummary,
        /// Whether it is another one than their last.
        moved: bool,
    },
}

/// What a session wants done.
#[derive(Debug)]
pub enum Effect {
    /// Check signatures, off the session's thread.
    Verify {
        /// Comes back with the outcome.
        verify: VerifyToken,
        /// Who delivered them.
        from: PeerId,
        /// How they arrived.
        arrival: Arrival,
        /// Unverified events.
        events: Vec<SignedEvent>,
    },
    /// Store in one transaction.
    Commit {
        /// Comes back with the outcome.
        commit: CommitToken,
        /// What.
        events: Vec<VerifiedEvent>,
        /// How durable.
        origin: Origin,
    },
    /// Hand these statements to the membership of the private topic. It stores those that count.
    Statements {
        /// Who delivered them.
        from: PeerId,
        /// How they arrived.
        arrival: Arrival,
        /// The statements.
        events: Vec<VerifiedEvent>,
    },
    /// The fate of a post is known.
    PostDone {
        /// Which post.
        token: PostToken,
        /// Neighbours that it was handed to, or why it was not taken.
        result: Result<PostState, PostRefused>,
    },
    /// Hand to gossip.
    Broadcast(Bytes),
    /// Hand to the neighbours only.
    BroadcastNeighbours(Bytes),
    /// Record that own events were broadcast.
    RecordSent {
        /// Which.
        ids: Vec<EventId>,
        /// To how many neighbours.
        neighbours: u32,
    },
    /// Record that a peer holds these events; those that are not own ones are ignored.
    RecordHeld {
        /// Who.
        peer: PeerId,
        /// Which.
        ids: Vec<EventId>,
    },
    /// Find which of these ids the store does not have.
    FindMissing {
        /// Who has them.
        from: PeerId,
        /// Which.
        ids: Vec<EventId>,
    },
    /// Ask a member over a stream.
    Request {
        /// Whom.
        peer: PeerId,
        /// What.
        request: SyncRequest,
    },
    /// Say our set in short.
    Summarise {
        /// Comes back with the outcome.
        purpose: SummaryFor,
        /// At this cut.
        cut: UnixMs,
        /// Without what was written before.
        since: UnixMs,
    },
    /// Look at a member's message of a reconciliation; without one make the first.
    Reconcile {
        /// With whom.
        peer: PeerId,
        /// Without what was written before.
        since: UnixMs,
        /// Their message.
        answer: Option<Vec<u8>>,
    },
    /// Record that a member holds all own events that were written within this time, and that belong to the set
    /// at the cut.
    RecordComplete {
        /// Who.
        peer: PeerId,
        /// From when on.
        since: UnixMs,
        /// Before when.
        before: UnixMs,
        /// The cut at which the sets were equal.
        cut: UnixMs,
    },
    /// Find a member who is no neighbour: a remembered one, by chance. There may be none.
    FindPartner,
    /// Ask this member, who is none, to become a neighbour: gossip does not lead to it.
    Meet(PeerId),
    /// Ask this neighbour once more to become one: it does not seem to count us as its neighbour.
    AskAgain(PeerId),
    /// Leave the topic on the network and join it anew, through others.
    Rejoin,
    /// Load own events that were stored but sent to nobody, oldest first, at most
    /// [`super::UNSENT_PER_LOAD_MAX`].
    LoadUnsent,
    /// Tell the listeners.
    Emit(Event),
    /// Tell the listeners what an author calls themselves now.
    ShowProfile(AuthorId),
    /// See whether this invite is for the person here.
    OpenInvitation(SignedEvent),
    /// Record this request for a new member key.
    RecordKeyRequest(SignedEvent),
    /// Tell the listeners which posts changed, if any of these were reactions to them.
    ShowTakenBack(Vec<EventId>),
    /// Tell the listeners of those of these writes that count.
    ShowEntries(Vec<SignedEvent>),
    /// Write once more what this author wrote to the key at `since` or later, if this write took its
    /// place: it was made before that, by a clock that was ahead.
    Uphold {
        /// Which key.
        key: EntryKey,
        /// The write that was refused then, and is stored now.
        id: EventId,
        /// When it was refused first.
        since: UnixMs,
    },
    /// Start or replace a timer.
    StartTimer {
        /// Which.
        timer: Timer,
        /// Milliseconds from now.
        after_ms: u64,
    },
}

/// Why a local post was not taken.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PostRefused {
    /// The topic's rules do not allow it.
    NotAdmitted(kukuri_domain::event::AdmissionError),
    /// This device is not in the private topic, or the circle topic does not take this from its author.
    NotAMember,
    /// The store did not take it; it says why in its own error.
    NotStored,
}
