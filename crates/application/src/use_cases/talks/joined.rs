//! Works out the phase of a direct message (a *talk*) that this device has joined, and how to react to a *request*, the
//! other person's invite to a talk. A request holds a *ticket*, the secret text of the invite, which expires after two
//! weeks.
//!
//! It decides from the talk's membership log, so that all devices of a person agree. Must never write anything.

use kukuri_domain::{
    AuthorId, EventId, PeerId, TopicId, UnixMs,
    limits::INVITATION_MS,
    roster::{Act, InviteKey, Join, Log, Statement},
    topic::GroupId,
};
use kukuri_protocol::membership::is_open_invite;

use super::DAY_MS;
use crate::{
    engine::{
        Roster, TopicHandle,
        requests::ReceivedRequest,
        talks::{Talk, stays_mine},
    },
    views::Standing,
};

/// The phase of a talk. Of several talks with one person, the one with the greatest phase is the current one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    /// The talk cannot be used any more, for one of these reasons:
    ///
    /// - Either person has left it, or a third person has used its ticket.
    /// - This device was refused, or has waited for 90 days since the last request.
    /// - The other person has lost each of their devices in it. The talk is live again if they restore a device, and
    ///   that device is let in.
    Over,
    /// The user has founded it, and the other person has not joined.
    Unanswered,
    /// This device has accepted the request, and waits to be let in.
    Waiting,
    /// Both people are members.
    Live,
}

/// What a request to talk means, given the joined talks with its sender.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reaction {
    /// The request is outdated, or the user's own talk takes precedence. It is marked as answered.
    Dismiss,
    /// The request was sent in the same second in which its sender joined the live talk, so nobody can tell whether it
    /// is outdated. It stays unanswered, and counts again when that talk is over.
    Ignore,
    /// It brings a new ticket for a talk that the user accepted and was not let into.
    Rejoin,
    /// Both have asked, and the other person's talk takes precedence. This node joins it and leaves its own.
    Yield,
    /// Only the user can accept it.
    Offer,
}

/// A talk that runs on this device.
pub(crate) struct JoinedTalk {
    pub(crate) talk: Talk,
    pub(super) topic: TopicHandle,
    pub(super) phase: Phase,
    /// The time at which the request expires, and with it the copies of messages that were sent ahead
    /// (`first_messages`). `None` once both people are members or the talk is over, and when the user's own request has
    /// expired.
    pub(super) request_ends_at: Option<UnixMs>,
    group: GroupId,
    roster: Roster,
}

/// What `request` means for the `joined` talks with its sender, of which the first is the current one.
pub(super) fn reaction(joined: &[JoinedTalk], request: &ReceivedRequest, me: AuthorId) -> Reaction {
    if let Some(same) = joined.iter().find(|one| one.talk.topic == request.topic()) {
        // This device has accepted an earlier request for the same talk, and still waits. It takes the new ticket,
        // because the old one may have expired, and only a member could tell it so.
        let mut others = joined
            .iter()
            .filter(|one| one.talk.topic != request.topic());
        if same.roster.log.is_none() && others.all(JoinedTalk::is_over) {
            return Reaction::Rejoin;
        }
        return Reaction::Dismiss;
    }
    let Some(current) = joined.first() else {
        return Reaction::Offer;
    };
    // Both times come from the other person's clock, in whole seconds, so they can be compared.
    let sent_at = request.sent_at();
    let came_at = current.other_came_at();
    match current.phase {
        _ if came_at.is_some_and(|came_at| sent_at < came_at) => Reaction::Dismiss,
        Phase::Live if came_at == Some(sent_at) => Reaction::Ignore,
        // Both people have asked. `stays_mine` compares their keys, so that both nodes keep the same talk.
        Phase::Unanswered if current.has_working_request() && stays_mine(me, request.by) => {
            Reaction::Dismiss
        }
        Phase::Unanswered => Reaction::Yield,
        Phase::Live | Phase::Waiting | Phase::Over => Reaction::Offer,
    }
}

/// Returns the time at which a ticket expires. If that has passed, returns the time at which it would expire next, had
/// it been renewed each time.
fn next_end(end: UnixMs, now: UnixMs) -> UnixMs {
    let renewals = now
        .0
        .checked_sub(end.0)
        .map_or(0, |over_ms| over_ms / INVITATION_MS + 1);
    UnixMs(end.0 + renewals * INVITATION_MS)
}

/// Whether the other person is a member, but has lost each of their devices in the talk. A device counts as lost if
/// they have removed it from another topic.
fn has_only_lost_devices(talk: &Talk, roster: &Roster) -> bool {
    let places = roster.state.places_of(talk.person);
    let devices = match roster.log {
        Some(_) => places.map(|place| place.endpoint).collect(),
        None => talk.inviters.clone(),
    };
    !devices.is_empty() && devices.is_subset(&talk.lost)
}

impl JoinedTalk {
    /// Reads the talk's log. Returns `None` if its topic has just stopped.
    pub(super) async fn read(
        talk: Talk,
        topic: TopicHandle,
        received: &[ReceivedRequest],
        me: AuthorId,
    ) -> Option<Self> {
        let group = topic.group()?.clone();
        let roster = group.roster().await.ok()?;
        let state = &roster.state;
        let is_third = |author: &AuthorId| ![me, talk.person].contains(author);
        let request = received.iter().find(|one| one.topic() == talk.topic);
        // `authors` has the members and the people who were removed, and `places_of` lists a person's devices that have
        // access now.
        let phase = match group.standing() {
            Standing::In if state.authors.iter().any(is_third) => Phase::Over,
            Standing::In if has_only_lost_devices(&talk, &roster) => Phase::Over,
            Standing::In if state.places_of(talk.person).next().is_some() => Phase::Live,
            Standing::In if !state.authors.contains(&talk.person) => Phase::Unanswered,
            Standing::Waiting if roster.log.is_some() || request.is_some() => Phase::Waiting,
            _ => Phase::Over,
        };
        let ticket_ends_at = request.map(|one| one.until);
        let mut joined = Self {
            talk,
            topic,
            phase,
            request_ends_at: None,
            group: group.id(),
            roster,
        };
        joined.request_ends_at = match phase {
            Phase::Unanswered => {
                let invite = joined.open_invite();
                let end = invite.map(|(at, _)| UnixMs(at.0.saturating_add(INVITATION_MS)));
                end.filter(|end| *end > joined.roster.at)
            }
            Phase::Waiting => ticket_ends_at.map(|end| next_end(end, joined.roster.at)),
            Phase::Live | Phase::Over => None,
        };
        Some(joined)
    }

    /// Whether this device waits to be let in, perhaps with a ticket that has ended.
    pub(super) fn is_waiting(&self) -> bool {
        self.roster.standing == Standing::Waiting && !self.roster.is_in
    }

    /// Whether one of the two people has yet to become a member.
    pub(super) fn is_unopened(&self) -> bool {
        self.phase == Phase::Unanswered || self.is_waiting()
    }

    /// Whether the other person has a device in the talk.
    pub(crate) fn has_other(&self) -> bool {
        let mut places = self.roster.state.places_of(self.talk.person);
        places.next().is_some()
    }

    /// Whether this device founded it, or came from a backup of the one that did.
    pub(super) fn has_owner_key(&self) -> bool {
        self.roster.has_owner_key
    }

    /// Whether the user should begin a new talk. If the other person has lost their devices while this one waits, it
    /// goes on waiting all the same, because a device that they restore may still let it in.
    pub(crate) fn is_over(&self) -> bool {
        self.phase == Phase::Over || self.has_lost_device()
    }

    /// Whether it is over because the other person has lost their devices.
    pub(crate) fn has_lost_device(&self) -> bool {
        has_only_lost_devices(&self.talk, &self.roster)
    }

    /// The invite of the request that the other person has yet to accept.
    pub(crate) fn unanswered_invite(&self) -> Option<(GroupId, InviteKey)> {
        let invite = self.open_invite();
        let (_, key) = invite.filter(|_| self.phase == Phase::Unanswered)?;
        Some((self.group, key))
    }

    /// A key that orders talks by the time of their founding, in the same way on all devices. A talk whose log this
    /// device does not have yet counts as the newest.
    pub(super) fn age_rank(&self) -> (UnixMs, TopicId) {
        let founded_at = self.roster.written_at.get(&EventId(self.group.0));
        let founded_at = founded_at.copied().unwrap_or(UnixMs(u64::MAX));
        (founded_at, self.talk.topic)
    }

    /// Whether the device at `me` can send the request again, and nobody has sent it for a day.
    pub(super) fn is_request_due(&self, me: PeerId) -> bool {
        let is_founder = self.joins().any(|(_, join)| join.claim.endpoint == me);
        let is_recent = |at: UnixMs| at.is_within(DAY_MS, self.roster.at);
        let was_asked = match self.talk.asked_at {
            // This device founded the talk, but has recorded no request. It may have stopped after it made the invite,
            // so a recent invite does not prove that a request was sent.
            None if is_founder => false,
            asked_at => {
                asked_at.is_some_and(is_recent)
                    || self.open_invite().is_some_and(|(at, _)| is_recent(at))
            }
        };
        self.roster.has_member_key && !was_asked
    }

    /// When the other person last joined or founded the talk.
    fn other_came_at(&self) -> Option<UnixMs> {
        let theirs = self.joins();
        let theirs = theirs.filter(|(_, join)| join.claim.person == self.talk.person);
        theirs.map(|(at, _)| at).max()
    }

    /// Whether the user's request can still be used, and one of the devices that it names is still in the talk. It
    /// names those that had joined when it was written.
    fn has_working_request(&self) -> bool {
        let Some(((_, newest), log)) = self.open_invite().zip(self.roster.log.as_ref()) else {
            return false;
        };
        let is_newest =
            |it: &&Statement| matches!(it.act(), Act::Invite { key, .. } if *key == newest);
        let invite = log.statements().find(is_newest);
        let earlier = invite.into_iter().flat_map(|it| log.history(it.id()));
        earlier
            .filter_map(|id| log.get(id))
            .any(|it| match it.act() {
                Act::Join(join) => self.roster.state.has_place(join.claim.endpoint),
                Act::Device { endpoint, .. } => self.roster.state.has_place(*endpoint),
                _ => false,
            })
    }

    /// Returns the newest invite that can still be used, and when it was written. An invite that is dated in the future
    /// counts as the oldest.
    fn open_invite(&self) -> Option<(UnixMs, InviteKey)> {
        let Roster { state, at, .. } = &self.roster;
        let open = self.statements();
        let open = open.filter(|(_, statement)| is_open_invite(statement, state, *at));
        let invites = open.filter_map(|(at, statement)| match statement.act() {
            Act::Invite { key, .. } => Some((at, *key)),
            _ => None,
        });
        // Times are whole seconds. Among equal ones, `max_by_key` takes the last in the log.
        invites.max_by_key(|(written_at, _)| (!written_at.is_ahead_of(*at), *written_at))
    }

    fn joins(&self) -> impl Iterator<Item = (UnixMs, &Join)> {
        self.statements()
            .filter_map(|(at, statement)| match statement.act() {
                Act::Join(join) => Some((at, join)),
                _ => None,
            })
    }

    /// The stored statements, each with the time that its author gave it.
    fn statements(&self) -> impl Iterator<Item = (UnixMs, &Statement)> {
        let statements = self.roster.log.iter().flat_map(Log::statements);
        statements.filter_map(|one| Some((*self.roster.written_at.get(&one.id())?, one)))
    }
}
