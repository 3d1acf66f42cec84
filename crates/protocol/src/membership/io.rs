//! The inputs and effects of a membership.
//!
//! Defines the vocabulary between a membership and its driver, which is the engine or a simulator.
//! Must never hold a decision.
//!
//! The driver must report exactly one outcome for every [`Effect::Store`], [`Effect::Ask`],
//! [`Effect::SignClaim`], [`Effect::SignEpoch`] and [`Effect::Draw`], in any order, even on
//! failure.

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

use super::{Members, OwnCall, Review, Writer};

/// Identifies a command of the user until its outcome is known.
pub type CommandToken = u64;

/// Identifies a question until its answer is known: one of ours, or one of a peer.
pub type AskToken = u64;

/// The identity of this device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Me {
    /// The user's account.
    pub person: AuthorId,
    /// The key that begins epochs.
    pub device: DeviceId,
    /// This device's endpoint.
    pub endpoint: PeerId,
}

/// A command of the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Command {
    /// Invite somebody. Answered by [`Done::Invited`].
    Invite {
        /// Whether the invite admits only one person.
        once: bool,
        /// When it ends, in seconds since the Unix epoch; 0 means never.
        until: u64,
    },
    /// Make an invite for one person that stays out of the log until this device admits somebody. Answered by
    /// [`Done::Invited`].
    KeepInvite {
        /// When it ends, in seconds since the Unix epoch; 0 means never.
        until: u64,
    },
    /// Admit by the kept invites, close the expired ones, and finish the postponed removals.
    ReviewInvites(Review),
    /// End all kept invites, because a thief may have read them or their mailbox is gone.
    EndKeptInvites,
    /// Revoke one invite, or all.
    Revoke {
        /// The invite, or `None` for all.
        invite: Option<EventId>,
        /// Also shut out the people who joined with it after this statement.
        since: Option<EventId>,
    },
    /// Join with an invite. Accepting the same invite again reuses the `Join`. A device that is
    /// already a member uses the invite only if it turns out to have been removed.
    Accept(Box<Ticket>),
    /// Remove a person.
    Remove {
        /// The person.
        person: AuthorId,
        /// Undo what they did as an admin after this statement.
        since: Option<EventId>,
    },
    /// Make a person an admin.
    NameAdmin(AuthorId),
    /// Give access to another device of this person.
    AddDevice {
        /// Its key.
        device: DeviceId,
        /// Its endpoint.
        endpoint: PeerId,
    },
    /// Remove one of the own devices, using every member key here that gives it access.
    RemoveDevice(DeviceId),
    /// Write a `RemoveDevice` for a lost device that has no access through the signing key. It ends
    /// no access, and only informs the person's other devices.
    ReportLoss(DeviceId),
    /// Find out which other people have heard that these devices of this person are lost.
    AwaitWitnesses(BTreeSet<DeviceId>),
    /// Start (`true`) or stop asking every member's device whether it has all removals and
    /// revocations.
    AwaitEveryDevice(bool),
    /// Copy the owner key, for a file. Answered by [`Done::OwnerKey`].
    CopyOwnerKey,
    /// Delete the owner key from this device, after it has been saved elsewhere.
    ForgetOwnerKey,
    /// Store the owner key on this device. A device that is not a member joins with it.
    TakeOwnerKey(Box<OwnerKey>),
    /// Join with a new member key, using the owner key on this device. Once another person has
    /// compared logs, this revokes all invites and removes this person's other member keys.
    Return,
    /// Finish a return that is waiting although the log names no other person. The user confirms
    /// that nobody has joined.
    ReturnAlone,
    /// Make a new member key, and the request for it that
    /// [`key_request`](super::Membership::key_request) returns.
    RequestKey {
        /// A pending request is kept, unless it is older than this.
        since: UnixMs,
    },
    /// Admit the key of another person's request, revoke all invites, and remove that person's
    /// other keys.
    ConfirmKey(Box<KeyRequest>),
    /// Copy the member key with which this device signs. Answered by [`Done::MemberKey`].
    CopyMemberKey,
    /// Copy all member keys here whose `Join` is in the log. Answered by [`Done::MemberKeys`].
    CopyMemberKeys,
    /// Store another member key of this person on this device.
    TakeMemberKey(MemberSecret),
    /// Merge the log from a paired device. If it gives this device access, the device is a member
    /// again, even after leaving.
    TakeLog(Vec<VerifiedEvent>),
    /// Merge the statements and secrets from parcels. This does not count as a comparison of logs.
    /// Answered by [`Done::Members`].
    TakeMail {
        /// The statements in the parcels of each writer.
        statements: BTreeMap<Writer, Vec<VerifiedEvent>>,
        /// Epochs with their secrets.
        secrets: Vec<(EventId, EpochSecret)>,
    },
    /// Record what the parcels of other devices prove.
    ConfirmByMail {
        /// The statements that each device has stored.
        held: BTreeMap<DeviceId, BTreeSet<EventId>>,
        /// Whether one of them knows the same devices as this one, which answers a call.
        has_same_devices: bool,
    },
    /// Copy the `Join` with which this device is waiting. Answered by [`Done::Statements`].
    CopyJoin,
    /// Admit the other person of a direct message with a `Join` that came through another topic,
    /// even if its invite has expired. The caller has checked whose it is. Answered by
    /// [`Done::Statements`] with the log.
    Admit(VerifiedEvent),
    /// Merge the log that `Admit` returned on the other side. This does not count as a comparison
    /// of logs.
    TakeAdmission(Vec<VerifiedEvent>),
    /// Begin a new epoch.
    Rotate,
    /// Leave the topic with all own devices. A device that is not a member leaves only for itself.
    Leave,
}

/// The result of a command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Done {
    /// The change is stored, and is being sent to the others.
    Stored,
    /// The ticket. The driver adds the addresses of its peers.
    Invited(Box<Ticket>),
    /// The owner key. The driver adds the addresses of its peers.
    OwnerKey(Box<OwnerKey>),
    /// The member key.
    MemberKey(MemberSecret),
    /// The member keys.
    MemberKeys(Vec<MemberSecret>),
    /// Statements, parents first. All of them are stored.
    Statements(Vec<VerifiedEvent>),
    /// The part of the log that the mailbox needs. All of it is stored.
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
    /// Only the holder of the owner key can do this.
    #[error("this needs the topic's owner key")]
    NotTheOwner,
    /// This device has no member key that can do it.
    #[error("only the first device of a member can do this")]
    NotTheFirstDevice,
    /// The person is not a member.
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
    /// The user is already a member, or is about to become one.
    #[error("you are in this topic already")]
    AlreadyIn,
    /// The ticket or the owner key is for another topic.
    #[error("this is for another topic")]
    OtherTopic,
    /// A key could not sign.
    #[error("the key could not sign")]
    Unsigned,
}

/// A question from one device to another over `/kukuri/group/1`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Question {
    /// Asks to compare logs. The asker already holds these statements.
    Log(Vec<EventId>),
    /// Asks to compare logs, and includes the asker's whole log, because the other device may not
    /// know yet that the asker is a member.
    Show(Vec<VerifiedEvent>),
    /// Asks to be admitted with this `Join`.
    Enter(VerifiedEvent),
    /// Asks for the secret of this epoch.
    Key(EventId),
}

/// The answer to a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Answer {
    /// The answer to `Log`, `Show` and `Enter`.
    Log {
        /// The statements that the asker lacks, parents first.
        give: Vec<VerifiedEvent>,
        /// The statements that this device holds, so that the asker can send the rest.
        held: Vec<EventId>,
    },
    /// The answer to `Key`.
    Key(EpochSecret),
    /// A refusal. A stranger receives it a second after the last frame, whatever the reason.
    Refuse(GroupRefusal),
}

/// The way by which statements arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Way {
    /// By gossip, which brings them to all members of the epoch.
    Gossip,
    /// Over a stream, to this device only.
    Stream,
}

/// An input of the state machine.
#[derive(Debug)]
pub enum Input {
    /// The driver is ready.
    Start,
    /// The user has given a command.
    Command {
        /// Comes back in [`Effect::Done`].
        token: CommandToken,
        /// The command.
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
    /// Statements have arrived.
    Heard {
        /// The peer that delivered them.
        from: PeerId,
        /// The way by which they arrived.
        way: Way,
        /// The events, parents first where it is known.
        events: Vec<VerifiedEvent>,
    },
    /// A peer has asked a question.
    Asked {
        /// Comes back in [`Effect::Answer`].
        ask: AskToken,
        /// The asker, who has proved that it knows the topic.
        peer: PeerId,
        /// The question.
        question: Question,
    },
    /// Outcome of [`Effect::Ask`]; `None` if the peer was not reached or broke the protocol.
    Answered {
        /// The token of the question.
        ask: AskToken,
        /// The answer.
        answer: Option<Answer>,
    },
    /// A peer became a neighbour in an epoch.
    NeighbourUp {
        /// The epoch.
        epoch: EventId,
        /// The new neighbour.
        peer: PeerId,
    },
    /// A peer is no longer a neighbour in an epoch.
    NeighbourDown {
        /// The epoch.
        epoch: EventId,
        /// The former neighbour.
        peer: PeerId,
    },
    /// A known or configured peer, who may be a member of this topic, can be reached.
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
    /// Whether a removed member has its secret. Only statements are sent in it then.
    pub is_over: bool,
}

/// An effect that the driver must carry out.
#[derive(Debug, PartialEq)]
pub enum Effect {
    /// Store this in one transaction. The effects that depend on it follow after [`Input::Stored`].
    Store(GroupChange),
    /// Store this if the disk takes it. Nothing waits for it, so a full disk stops nothing.
    TryStore(GroupChange),
    /// This member has just compared logs with this device, or got a secret from it. Discovery and the session
    /// should try it again: it may have refused them while it lacked the log or the secret.
    Reached(PeerId),
    /// Publish this call from now on, or none.
    Call(Option<OwnCall>),
    /// Broadcast these statements in every epoch that is followed.
    Broadcast(Vec<VerifiedEvent>),
    /// Ask a peer over a stream.
    Ask {
        /// Comes back in [`Input::Answered`].
        ask: AskToken,
        /// The peer to ask.
        peer: PeerId,
        /// The question.
        question: Question,
    },
    /// Give a peer what its answer showed that it lacks, on the same stream.
    Give {
        /// The peer to send to.
        peer: PeerId,
        /// Statements, parents first.
        events: Vec<VerifiedEvent>,
    },
    /// Answer a peer.
    Answer {
        /// The token of the question.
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
        /// The epochs, the best first.
        epochs: Vec<Followed>,
        /// The epoch in which posts and requests are sent. They wait while there is none.
        send: Option<EventId>,
    },
    /// The outcome of a command.
    Done {
        /// The token of the command.
        token: CommandToken,
        /// The result.
        outcome: Result<Done, Refused>,
    },
    /// Tell the user what happened.
    Tell(News),
    /// Send [`Input::Tick`] at this monotonic time. A later `Wake` replaces this one.
    Wake {
        /// In milliseconds.
        at_ms: u64,
    },
}

/// A change that the user is told about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum News {
    /// This device has become a member.
    In,
    /// This device has lost its access, and an invite is waiting for an answer.
    Waiting,
    /// This device is no longer a member: somebody removed it, or its invite was revoked.
    Out,
    /// The user left.
    Left,
    /// A member refused to admit this device, because the invite is no longer valid.
    NotLetIn(GroupRefusal),
    /// The topic was not founded, because the person's key could not sign.
    NotFounded,
    /// The log contradicts the invite: the topic has another name, or the named inviter did not
    /// make it.
    FalseTicket,
    /// A person has joined.
    Came(MemberKey, AuthorId),
    /// A person has left or was removed.
    Went(MemberKey, AuthorId),
    /// A person has become an admin.
    Admin(MemberKey, AuthorId),
    /// Somebody asks to join by a kept invite, and waits for [`Command::ReviewInvites`].
    Knocked,
    /// An invite for one person let in several. An admin removes the wrong ones.
    UsedTwice(InviteKey),
    /// This key has exceeded its quota of statements.
    Exceeds(SignerKey),
    /// A neighbour in gossip does not belong to the topic: somebody told it the secret.
    Stranger(PeerId),
    /// A calling device of this person does not know this one, and keeps refusing it.
    UnknownTo(AuthorId),
    /// This device has given the secret of an epoch that it began to another device.
    Spread {
        /// The epoch.
        epoch: EventId,
        /// The number of devices that have received the secret from this one.
        devices: usize,
    },
}
