//! What a membership is told and what it wants done.
//!
//! Owns the vocabulary between a membership and its driver (the engine, a simulator). Must
//! never hold a decision.
//!
//! The driver owes an outcome for every [`Effect::Store`], [`Effect::Ask`], [`Effect::SignClaim`],
//! [`Effect::SignEpoch`] and [`Effect::Draw`]: exactly one input each, in any order, also on failure.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, PeerId, SignedEvent, UnixMs, VerifiedEvent,
    event::Draft,
    roster::{
        Call, EpochKeys, EpochSecret, InviteKey, KeyRequest, MemberKey, MemberSecret, OwnerKey,
        SignerKey, Ticket,
    },
    wire::GroupRefusal,
};
use kukuri_ports::{GroupChange, SecretBytes};

use super::{Members, OwnCall};

/// Identifies a command of the user until its outcome is known.
pub type CommandToken = u64;

/// Identifies a question until its answer is known: one of ours, or one of a peer.
pub type AskToken = u64;

/// Who acts here.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Me {
    /// Whose posts these are.
    pub person: AuthorId,
    /// The key that begins epochs.
    pub device: DeviceId,
    /// Where this device is.
    pub endpoint: PeerId,
}

/// What the user wants.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Command {
    /// To invite somebody. Answered by [`Done::Invited`].
    Invite {
        /// One person only.
        once: bool,
        /// When it ends, in seconds since the Unix epoch; 0 means never.
        until: u64,
    },
    /// To close one invite, or all.
    Revoke {
        /// Which.
        invite: Option<EventId>,
        /// Shut out who came by it after this statement, too.
        since: Option<EventId>,
    },
    /// To join by a ticket. The same ticket again reuses the `Join`. A device that is in uses a ticket
    /// only if it turns out to be out.
    Accept(Ticket),
    /// To remove a person.
    Remove {
        /// Whom.
        person: AuthorId,
        /// Undo what they did as an admin after this statement.
        since: Option<EventId>,
    },
    /// To name an admin.
    NameAdmin(AuthorId),
    /// To bring a further device of the own person.
    AddDevice {
        /// Its key.
        device: DeviceId,
        /// Its endpoint.
        endpoint: PeerId,
    },
    /// To put out one of the own devices, with every member key here that gives it a place.
    RemoveDevice(DeviceId),
    /// To write a `RemoveDevice` for a lost device that has no place by the signing key. It ends no place, and
    /// only tells the person's other devices.
    ReportLoss(DeviceId),
    /// To find out which other people have heard that these devices of this person are lost.
    AwaitWitnesses(BTreeSet<DeviceId>),
    /// To begin (`true`) or stop asking every device that is in whether it has all takings and revocations.
    AwaitEveryDevice(bool),
    /// To have the owner key, for a file. Answered by [`Done::OwnerKey`].
    CopyOwnerKey,
    /// To delete the owner key here, after it was kept elsewhere.
    ForgetOwnerKey,
    /// To have the owner key here again, or here as well. A device that is not in enters by it.
    TakeOwnerKey(Box<OwnerKey>),
    /// To join with a new member key, by the owner key on this device. Once another person has compared
    /// logs, it withdraws all invites and removes this person's other member keys.
    Return,
    /// To finish a return that waits although the log names no other person: the user says that nobody
    /// has joined.
    ReturnAlone,
    /// To make a new member key, and the request for it that [`key_request`](super::Membership::key_request)
    /// returns.
    RequestKey {
        /// A request that waits is kept, unless it is older than this.
        since: UnixMs,
    },
    /// To let in the key of another person's request, withdraw all invites, and remove their other keys.
    ConfirmKey(Box<KeyRequest>),
    /// To have the member key with which this device signs. Answered by [`Done::MemberKey`].
    CopyMemberKey,
    /// To have all member keys here whose `Join` is in the log. Answered by [`Done::MemberKeys`].
    CopyMemberKeys,
    /// To keep a member key of this person here as well.
    TakeMemberKey(MemberSecret),
    /// To merge the log that a paired device gave. If it gives this device a place, the device is in,
    /// also after leaving.
    TakeLog(Vec<VerifiedEvent>),
    /// To take what parcels have brought, which is no comparison of logs. Answered by [`Done::Members`].
    TakeMail {
        /// The statements in the parcels of each device.
        statements: BTreeMap<DeviceId, Vec<VerifiedEvent>>,
        /// Epochs with their secrets.
        secrets: Vec<(EventId, EpochSecret)>,
    },
    /// To count the statements that the parcels of each device name as stored by that device.
    ConfirmByMail(BTreeMap<DeviceId, BTreeSet<EventId>>),
    /// To have the `Join` with which this device waits. Answered by
    /// [`Done::Statements`].
    CopyJoin,
    /// To let in the other person of a talk by a `Join` that came through another topic, although its invite may have
    /// ended. The caller has checked whose it is. Answered by [`Done::Statements`] with the log.
    Admit(VerifiedEvent),
    /// To take that log, which is no comparison of logs.
    TakeAdmission(Vec<VerifiedEvent>),
    /// To begin a new epoch.
    Rotate,
    /// To leave the topic with all own devices. A device that is not in leaves only for itself.
    Leave,
}

/// What became of a command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Done {
    /// It is stored, and others are told.
    Stored,
    /// The ticket. The driver adds the addresses of its peers.
    Invited(Ticket),
    /// The owner key. The driver adds the addresses of its peers.
    OwnerKey(Box<OwnerKey>),
    /// The member key.
    MemberKey(MemberSecret),
    /// The member keys.
    MemberKeys(Vec<MemberSecret>),
    /// Statements, parents first. All of them are stored.
    Statements(Vec<VerifiedEvent>),
    /// What the mailbox needs of the log. All of it is stored.
    Members(Box<Members>),
}

/// Why a command was not done. Nothing was changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Refused {
    /// Only members can do this.
    #[error("you are not a member of this topic")]
    NotAMember,
    /// The person is a member, but not with this device.
    #[error("this device was removed from the topic")]
    DeviceRemoved,
    /// Only admins can do this.
    #[error("only an admin can do this")]
    NotAnAdmin,
    /// Only who has the owner key can do this.
    #[error("this needs the topic's owner key")]
    NotTheOwner,
    /// This device has no member key that can do it.
    #[error("only the first device of a member can do this")]
    NotTheFirstDevice,
    /// Nobody of this name is in.
    #[error("this person is not in the topic")]
    NoSuchPerson,
    /// The statement or device is not there.
    #[error("there is no such invite, device or statement")]
    NoSuchThing,
    /// A limit of the topic is reached.
    #[error("the topic has as many of these as it can have")]
    Full,
    /// This device has begun as many epochs as one may.
    #[error("this device has changed the secret as often as one may")]
    NoEpochsLeft,
    /// The user is in already, or about to be.
    #[error("you are in this topic already")]
    AlreadyIn,
    /// The ticket or the owner key is for another topic.
    #[error("this is for another topic")]
    OtherTopic,
    /// A key could not sign.
    #[error("the key could not sign")]
    Unsigned,
}

/// What a device asks another one over `/kukuri/group/1`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Question {
    /// To compare logs. These statements need not be sent.
    Log(Vec<EventId>),
    /// The same, with the whole log of the asker, because the asked may not know that it belongs.
    Show(Vec<VerifiedEvent>),
    /// To be let in by this `Join`.
    Enter(VerifiedEvent),
    /// The secret of this epoch.
    Key(EventId),
}

/// What a device answers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Answer {
    /// To `Log`, `Show` and `Enter`.
    Log {
        /// What the asker lacks, parents first.
        give: Vec<VerifiedEvent>,
        /// What this device holds, so that the asker can give the rest.
        held: Vec<EventId>,
    },
    /// To `Key`.
    Key(EpochSecret),
    /// Nothing. A stranger is told so a second after the last frame, whatever the reason.
    Refuse(GroupRefusal),
}

/// How statements came.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Way {
    /// By gossip, which brings them to all members of the epoch.
    Gossip,
    /// Over a stream, to this device only.
    Stream,
}

/// What a membership is told.
#[derive(Debug)]
pub enum Input {
    /// The driver is ready.
    Start,
    /// The user wants something.
    Command {
        /// Comes back in [`Effect::Done`].
        token: CommandToken,
        /// What.
        command: Command,
    },
    /// Outcome of [`Effect::Draw`]: random bytes of the operating system.
    Drawn(SecretBytes),
    /// Outcome of [`Effect::SignClaim`]; `None` if the key could not sign.
    ClaimSigned(Option<SignedEvent>),
    /// Outcome of [`Effect::SignEpoch`]; `None` if the key could not sign.
    EpochSigned(Option<VerifiedEvent>),
    /// Outcome of [`Effect::Store`]: all of it is on the disk, or nothing.
    Stored(bool),
    /// Statements came.
    Heard {
        /// Who delivered them.
        from: PeerId,
        /// How.
        way: Way,
        /// The events, parents first where it is known.
        events: Vec<VerifiedEvent>,
    },
    /// A peer asks.
    Asked {
        /// Comes back in [`Effect::Answer`].
        ask: AskToken,
        /// Who; it has proved that it knows the topic.
        peer: PeerId,
        /// What.
        question: Question,
    },
    /// Outcome of [`Effect::Ask`]; `None` if the peer was not reached or broke the protocol.
    Answered {
        /// Which question.
        ask: AskToken,
        /// The answer.
        answer: Option<Answer>,
    },
    /// A peer became a neighbour in an epoch.
    NeighbourUp {
        /// Where.
        epoch: EventId,
        /// Who.
        peer: PeerId,
    },
    /// It is none any more.
    NeighbourDown {
        /// Where.
        epoch: EventId,
        /// Who.
        peer: PeerId,
    },
    /// Somebody who may be of this topic can be reached: a known peer, or a configured one.
    Candidate(PeerId),
    /// A peer is listed at the rendezvous point of the invite by which this device waits to join. Anybody
    /// who knows the invite can list a peer there.
    Listed(PeerId),
    /// A source has found a call. Nobody has checked it.
    Called(Call),
    /// The machine's network, or the reach of a source of members, has changed.
    NetworkChanged,
    /// The time of [`Effect::Wake`] has come.
    Tick,
}

/// An epoch that this device takes part in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Followed {
    /// The `Epoch` that began it.
    pub id: EventId,
    /// Its keys.
    pub keys: Arc<EpochKeys>,
    /// Somebody was taken out who has its secret: nothing but statements goes there any more.
    pub is_over: bool,
}

/// What a membership wants done.
#[derive(Debug, PartialEq)]
pub enum Effect {
    /// Store this in one transaction. What depends on it comes after [`Input::Stored`].
    Store(GroupChange),
    /// Store this if the disk takes it. Nothing waits for it, so a full disk stops nothing.
    TryStore(GroupChange),
    /// This member has just compared logs with this device, or got a secret from it. Discovery and the session
    /// should try it again: it may have refused them while it lacked the log or the secret.
    Reached(PeerId),
    /// Publish this call from now on, or none.
    Call(Option<OwnCall>),
    /// Tell these statements in every epoch that is followed.
    Broadcast(Vec<VerifiedEvent>),
    /// Ask a peer over a stream.
    Ask {
        /// Comes back in [`Input::Answered`].
        ask: AskToken,
        /// Whom.
        peer: PeerId,
        /// What.
        question: Question,
    },
    /// Give a peer what its answer showed that it lacks, on the same stream.
    Give {
        /// Whom.
        peer: PeerId,
        /// Statements, parents first.
        events: Vec<VerifiedEvent>,
    },
    /// Answer a peer.
    Answer {
        /// Which question.
        ask: AskToken,
        /// The answer.
        answer: Answer,
    },
    /// Let the person sign a claim.
    SignClaim(Draft),
    /// Let the device sign an `Epoch`.
    SignEpoch(Draft),
    /// Draw 32 random bytes from the operating system.
    Draw,
    /// Take part in these epochs and in no others.
    Follow {
        /// The first is the best.
        epochs: Vec<Followed>,
        /// Where posts and requests go; they wait while there is none.
        send: Option<EventId>,
    },
    /// The outcome of a command.
    Done {
        /// Which.
        token: CommandToken,
        /// What became of it.
        outcome: Result<Done, Refused>,
    },
    /// Tell the user what happened.
    Tell(News),
    /// Come back at this monotonic time. A later one replaces it.
    Wake {
        /// In milliseconds.
        at_ms: u64,
    },
}

/// What happened, for people.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum News {
    /// This device is in.
    In,
    /// This device has lost its place, and a ticket waits for an answer.
    Waiting,
    /// This device is out: somebody removed it, or the invite was withdrawn.
    Out,
    /// The user left.
    Left,
    /// Nobody lets us in, because the ticket is no longer good.
    NotLetIn(GroupRefusal),
    /// The topic was not founded, because the person's key could not sign.
    NotFounded,
    /// What the ticket claims is not true: another topic, or nobody there invited us.
    FalseTicket,
    /// Somebody is in.
    Came(MemberKey, AuthorId),
    /// Somebody is out.
    Went(MemberKey, AuthorId),
    /// Somebody is an admin.
    Admin(MemberKey, AuthorId),
    /// An invite for one person let in several. An admin removes the wrong ones.
    UsedTwice(InviteKey),
    /// This key writes more than one may.
    Exceeds(SignerKey),
    /// A neighbour in gossip does not belong to the topic: somebody told it the secret.
    Stranger(PeerId),
    /// A calling device of this person does not know this one, and keeps refusing it.
    UnknownTo(AuthorId),
    /// So many devices were told the secret of the epoch by this one.
    Spread {
        /// Which epoch.
        epoch: EventId,
        /// How many.
        devices: usize,
    },
}
