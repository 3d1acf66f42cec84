//! Asks members to admit this device as a newcomer.
//!
//! Keeps the own `Join` until a member has accepted it. The `Join` is stored in a record, outside
//! the log, so a refused one never counts. Must never trust an invite: the log that a member sends
//! must confirm the invite's topic and its inviter.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, DeviceId, Now, PeerId, SignedEvent, TopicName, UnixMs, VerifiedEvent,
    roster::{Act, InviteKey, InviteSecret, Log, MemberKey, Statement, Ticket},
    topic::GroupId,
    wire::GroupRefusal,
};
use kukuri_ports::{GroupSecretName, RecordKey, Records, SecretBytes};
use rand::Rng;
use serde::{Deserialize, Serialize};

use super::{
    Answer, CommandToken, Done, Effect, EndingInvite, Me, Membership, News, Question, Refused, Way,
    admission::has_ended, asking::About, founding::Claimant, invites, records, tries::Tries,
};
use crate::membership::Standing;
use crate::safeguard::Safeguard;

/// The own `Join`s that are not in the log.
const JOINS: RecordKey<Vec<Record>> = records::make_key("membership/joins");

/// The most peers that are asked at once.
const ASKED_AT_ONCE_MAX: usize = 8;

/// The most `Join`s that are kept in case their invites are used again.
const ATTEMPTS_MAX: usize = 8;

/// The most peers from a rendezvous point that one wait asks. A further one replaces the oldest.
const LISTED_MAX: usize = 256;

/// The time, in milliseconds, for which a device that is already a member shows an invite's
/// refusal, or the wait for an answer, as its standing.
const REFUSAL_SHOWN_MS: u64 = 30_000;

/// The own `Join`s that are not in the log.
#[derive(Debug, Default)]
pub(super) struct Entering {
    /// The attempts, the newest last.
    attempts: Vec<Attempt>,
    /// Present while the newest attempt has no outcome.
    wait: Option<Wait>,
    /// A refusal that this device got while it was a member, and the time until which it is shown.
    /// It is not stored.
    brief_refusal: Option<(Standing, u64)>,
    /// The secret of the kept invite by which this device waits. It writes the request in the mailbox.
    secret: Option<InviteSecret>,
}

/// The kept invite by which this device waits to be let in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AwaitedInvite {
    /// Its secret.
    pub secret: InviteSecret,
    /// The device that admits by it, as the ticket claims.
    pub maker: DeviceId,
    /// This device's `Join`.
    pub join: SignedEvent,
    /// Whether the `Join` is dated after the invite's end.
    pub is_late: bool,
}

/// The use of one ticket.
#[derive(Debug)]
struct Attempt {
    invite: InviteKey,
    join: VerifiedEvent,
    /// `None` for a `Join` that an earlier release stored.
    ticket: Option<TicketClaims>,
    /// Why the wait ended; [`Standing::Out`] if the user ended it.
    outcome: Option<Standing>,
}

/// A ticket without its secret.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct TicketClaims {
    name: TopicName,
    inviter: AuthorId,
    until: u64,
    peers: Vec<PeerId>,
    /// The device that admits, if the invite is kept.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    maker: Option<DeviceId>,
}

#[derive(Serialize, Deserialize)]
struct Record {
    join: SignedEvent,
    ticket: Option<TicketClaims>,
    outcome: Option<Standing>,
    /// Whether the attempt is still waiting, but no longer shown to the user.
    #[serde(default)]
    is_hidden: bool,
}

#[derive(Debug)]
struct Wait {
    peers: Tries,
    /// The peers that only a rendezvous point has named, the oldest first.
    listed: Vec<PeerId>,
    listed_refusal: Option<Standing>,
    /// The peers that answered their last question. `silent` has those that did not.
    answering: BTreeSet<PeerId>,
    silent: BTreeSet<PeerId>,
    /// Whether a member has refused the log of this device, which believes that it has access.
    is_doubted: bool,
    /// Whether the log gave this device access and knew the invite before the wait began, and no
    /// member has confirmed that yet. A device that left without a member key has not seen the
    /// `RemoveDevice` that followed.
    may_be_stale: bool,
    shown: Shown,
}

/// Whether the user sees the wait as this device's standing. It may have to be hidden, because
/// nobody who knows the invite may ever answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Shown {
    Yes,
    /// Shown until this time, because a member has confirmed that this device has access.
    UntilMs(u64),
    /// Hidden. The invite keeps waiting, in case this device learns that it was removed.
    No,
}

impl Attempt {
    /// `None` if `join` is not a `Join` of this device: a backup may bring that of another.
    fn new(join: VerifiedEvent, me: Me, group: GroupId) -> Option<Self> {
        let statement = Statement::read(&join, group).ok()?;
        let Act::Join(said) = statement.act() else {
            return None;
        };
        let claim = said.claim;
        ((claim.device, claim.endpoint) == (me.device, me.endpoint)).then_some(Self {
            invite: claim.invite,
            join,
            ticket: None,
            outcome: None,
        })
    }

    fn member(&self) -> MemberKey {
        MemberKey(self.join.author().0)
    }

    fn peers(&self) -> impl Iterator<Item = PeerId> {
        self.ticket.iter().flat_map(|ticket| &ticket.peers).copied()
    }
}

impl Wait {
    fn new(attempt: &Attempt) -> Self {
        let mut peers = Tries::eager();
        for peer in attempt.peers() {
            peers.add(peer, 0);
        }
        Self {
            peers,
            listed: Vec::new(),
            listed_refusal: None,
            answering: BTreeSet::new(),
            silent: BTreeSet::new(),
            is_doubted: false,
            may_be_stale: true,
            shown: Shown::Yes,
        }
    }

    fn record_answer(&mut self, peer: PeerId, has_answered: bool) {
        let (to, from) = if has_answered {
            (&mut self.answering, &mut self.silent)
        } else {
            (&mut self.silent, &mut self.answering)
        };
        from.remove(&peer);
        if self.peers.contains(peer) {
            to.insert(peer);
        }
    }
}

/// Returns the inviter that the invite claims, if a device with these records is waiting to be
/// admitted.
pub fn awaited_inviter(stored: &Records) -> Option<AuthorId> {
    let last = records::read(stored, &JOINS)?.pop()?;
    Some(last.ticket.filter(|_| last.outcome.is_none())?.inviter)
}

impl Entering {
    /// `tickets` are the secrets of all invites that are stored with the topic.
    pub(super) fn stored(
        stored: &Records,
        tickets: &BTreeMap<InviteKey, SecretBytes>,
        me: Me,
        group: GroupId,
    ) -> Self {
        let stored: Vec<Record> = records::read(stored, &JOINS).unwrap_or_default();
        let shown = if stored.last().is_some_and(|last| last.is_hidden) {
            Shown::No
        } else {
            Shown::Yes
        };
        let attempts = stored.into_iter().filter_map(|record| {
            Some(Attempt {
                ticket: record.ticket,
                outcome: record.outcome,
                ..Attempt::new(record.join.verify().ok()?, me, group)?
            })
        });
        let attempts: Vec<Attempt> = attempts.collect();
        let waiting = attempts.last().filter(|last| last.outcome.is_none());
        let wait = waiting.map(|last| Wait {
            shown,
            ..Wait::new(last)
        });
        let secret =
            waiting.and_then(|last| InviteSecret::new(*tickets.get(&last.invite)?.expose()));
        Self {
            attempts,
            wait,
            brief_refusal: None,
            secret,
        }
    }

    /// The person who has made the awaited invite, as the ticket claims.
    pub(super) fn inviter(&self) -> Option<AuthorId> {
        Some(self.waiting()?.ticket.as_ref()?.inviter)
    }

    /// The key of the awaited invite.
    pub(super) fn invite_key(&self) -> Option<InviteKey> {
        Some(self.waiting()?.invite)
    }

    /// The end of the awaited invite; `None` if it has none.
    pub(super) fn invite_end(&self) -> Option<UnixMs> {
        super::end_of(self.waiting()?.ticket.as_ref()?.until)
    }

    /// The device that admits by the awaited invite, if that is kept.
    pub(super) fn maker(&self) -> Option<DeviceId> {
        self.waiting()?.ticket.as_ref()?.maker
    }

    pub(super) fn awaited(&self) -> Option<AwaitedInvite> {
        let attempt = self.waiting()?;
        Some(AwaitedInvite {
            maker: self.maker()?,
            secret: self.secret.clone()?,
            join: attempt.join.clone().into_signed(),
            is_late: has_ended(attempt.ticket.as_ref()?.until, attempt.join.order().at()),
        })
    }

    pub(super) fn is_waiting(&self) -> bool {
        self.wait.is_some()
    }

    pub(super) fn is_wait_shown(&self) -> bool {
        self.wait
            .as_ref()
            .is_some_and(|wait| wait.shown != Shown::No)
    }

    /// Records that a member serves this device.
    pub(super) fn served(&mut self, now: Now) {
        if let Some(wait) = self.wait.as_mut().filter(|wait| wait.shown == Shown::Yes) {
            wait.shown = Shown::UntilMs(now.mono_ms + REFUSAL_SHOWN_MS);
        }
    }

    /// Returns the reason why the last invite did not admit this device.
    pub(super) fn refusal(&self) -> Option<Standing> {
        let outcome = self.attempts.last()?.outcome;
        let brief = self.brief_refusal.map(|(refusal, _)| refusal);
        brief.or(outcome.filter(|outcome| *outcome != Standing::Out))
    }

    /// Asks everybody again soon.
    pub(super) fn try_anew(&mut self, now: Now, rng: &mut impl Rng) {
        if let Some(wait) = &mut self.wait {
            wait.peers.begin_anew(now.mono_ms, rng);
        }
    }

    /// Records a peer's answer to a `Show`. If this device turns out to have no access, the peer
    /// may be sent the `Join` next.
    pub(super) fn shown(&mut self, peer: PeerId, answer: Option<&Answer>) {
        if let Some(wait) = self.wait.as_mut().filter(|wait| wait.peers.contains(peer)) {
            wait.record_answer(peer, answer.is_some());
            wait.is_doubted |= answer == Some(&Answer::Refuse(GroupRefusal::Unknown));
        }
    }

    /// Records that a member has confirmed the log since the wait began.
    pub(super) fn trust_log(&mut self) {
        if let Some(wait) = &mut self.wait {
            wait.may_be_stale = false;
        }
    }

    fn waiting(&self) -> Option<&Attempt> {
        self.attempts.last().filter(|_| self.is_waiting())
    }
}

impl Membership {
    /// Returns what peers answer while this device waits to be admitted, or `None` if none answers.
    /// A refusal here comes from a peer at the rendezvous point. It does not end the wait, because
    /// anybody may be listed there.
    pub fn put_off_as(&self) -> Option<Standing> {
        let wait = self.entering.wait.as_ref()?;
        let is_answered = !wait.answering.is_empty();
        wait.listed_refusal
            .or(is_answered.then_some(Standing::Waiting))
    }

    /// The invite by which this device waits to join, if it has a rendezvous point: it has an end, and is not kept.
    pub fn awaited_invite(&self) -> Option<EndingInvite> {
        let attempt = self.entering.waiting()?;
        let key = attempt.invite;
        let until = attempt.ticket.as_ref()?.until;
        (until != 0 && self.entering.maker().is_none()).then_some(EndingInvite { key, until })
    }

    /// Uses a ticket. If a new `Join` is needed, the command is done when the person has signed.
    pub(super) fn accept(&mut self, token: CommandToken, ticket: Ticket) -> Result<(), Refused> {
        if ticket.group != self.group {
            return Err(Refused::OtherTopic);
        }
        if self.claiming.is_some() {
            return Err(Refused::AlreadyIn);
        }
        let invite = ticket.secret.key();
        let earlier = self.entering.attempts.iter().find(|attempt| {
            attempt.invite == invite
                && !self.events.contains_key(&attempt.join.id())
                && self.member_secret(attempt.member()).is_some()
        });
        // A `Join` that is dated too late for a kept invite admits nobody. The clock may be right by now.
        let is_late = |join: &VerifiedEvent| {
            ticket.appendix.maker.is_some() && has_ended(ticket.until, join.order().at())
        };
        let earlier = earlier.map(|attempt| attempt.join.clone());
        let earlier = earlier.filter(|join| !is_late(join));
        if self.is_in() && self.knows_invite(invite) {
            self.end_attempts();
        } else if let Some(join) = earlier.filter(|_| Safeguard::ReuseJoins.is_on()) {
            self.begin_wait(&ticket, join);
        } else {
            let secret = ticket.secret.clone();
            self.claim(secret, Claimant::Newcomer(token, Box::new(ticket)));
            self.start_claiming();
            return Ok(());
        }
        self.done(Some(token), Ok(Done::Stored));
        Ok(())
    }

    /// Stores `join` as the waiting one. It replaces the wait for another ticket.
    pub(super) fn begin_wait(&mut self, ticket: &Ticket, join: VerifiedEvent) {
        let peers = ticket.peers.iter().map(|spec| spec.peer);
        let attempt = Attempt {
            invite: ticket.secret.key(),
            join,
            ticket: Some(TicketClaims {
                name: ticket.name.clone(),
                inviter: ticket.inviter,
                until: ticket.until,
                peers: peers.filter(|peer| *peer != self.me.endpoint).collect(),
                maker: ticket.appendix.maker,
            }),
            outcome: None,
        };
        let is_repeated = self.entering.waiting().map(|last| last.invite) == Some(attempt.invite);
        match self.entering.wait.as_mut().filter(|_| is_repeated) {
            Some(wait) => {
                for peer in attempt.peers() {
                    wait.listed.retain(|listed| *listed != peer);
                    wait.peers.hurry(peer, 0);
                }
            }
            None => {
                self.cancel_wait();
                self.entering.wait = Some(Wait::new(&attempt));
            }
        }
        if ticket.appendix.maker.is_some() {
            let name = GroupSecretName::Ticket(attempt.invite);
            self.ledger.learn(name, ticket.secret.expose());
            self.entering.secret = Some(ticket.secret.clone());
        }
        self.entering.brief_refusal = None;
        let attempts = &mut self.entering.attempts;
        attempts.retain(|earlier| earlier.invite != attempt.invite);
        attempts.push(attempt);
        attempts.drain(..attempts.len().saturating_sub(ATTEMPTS_MAX));
        self.store_attempts();
        self.undo_leave();
    }

    /// Waits with a `Join` that an earlier release stored among the statements. Whom to ask comes as
    /// [`super::Input::Candidate`].
    pub(super) fn resume_stored_join(&mut self, join: VerifiedEvent) {
        if self.entering.attempts.is_empty()
            && !self.has_left
            && let Some(attempt) = Attempt::new(join, self.me, self.group)
            && self.member_secret(attempt.member()).is_some()
        {
            self.entering.wait = Some(Wait::new(&attempt));
            self.entering.attempts.push(attempt);
        }
    }

    pub(super) fn cancel_wait(&mut self) {
        self.end_wait(Standing::Out);
    }

    /// Forgets all invites, because this device is a member now.
    pub(super) fn end_attempts(&mut self) {
        if !self.entering.attempts.is_empty() {
            self.forget_awaited_secret();
            self.entering = Entering::default();
            self.ledger.delete_record(&JOINS);
            self.ledger.push(Effect::Tell(News::In));
        }
    }

    pub(super) fn candidate(&mut self, peer: PeerId) {
        if peer == self.me.endpoint {
            return;
        }
        if let Some(wait) = &mut self.entering.wait {
            wait.peers.add(peer, 0);
        } else if self.state.has_place(peer) {
            self.compare_with(peer);
        }
    }

    pub(super) fn listed(&mut self, peer: PeerId) {
        let Some(wait) = &mut self.entering.wait else {
            return;
        };
        if peer == self.me.endpoint || wait.peers.contains(peer) {
            return;
        }
        if wait.listed.len() >= LISTED_MAX {
            let oldest = wait.listed.remove(0);
            wait.peers.retain(|peer| *peer != oldest);
            wait.answering.remove(&oldest);
            wait.silent.remove(&oldest);
        }
        wait.listed.push(peer);
        wait.peers.add(peer, 0);
    }

    pub(super) fn expire_refusal(&mut self, now: Now) -> Option<u64> {
        let (_, until_ms) = self.entering.brief_refusal?;
        if now.mono_ms < until_ms {
            return Some(until_ms);
        }
        self.entering.brief_refusal = None;
        if self.is_in() {
            self.ledger.push(Effect::Tell(News::In));
        }
        None
    }

    pub(super) fn show_or_hide_wait(&mut self, now: Now) -> Option<u64> {
        let is_in = self.is_in();
        let wait = self.entering.wait.as_mut()?;
        let (shown, news) = match wait.shown {
            Shown::No | Shown::UntilMs(_) if !is_in => (Shown::Yes, News::Waiting),
            Shown::UntilMs(until_ms) if now.mono_ms < until_ms => return Some(until_ms),
            Shown::UntilMs(_) => (Shown::No, News::In),
            Shown::Yes | Shown::No => return None,
        };
        wait.shown = shown;
        self.store_attempts();
        self.ledger.push(Effect::Tell(news));
        None
    }

    pub(super) fn keep_entering(&mut self, now: Now) -> Option<u64> {
        let is_in = self.is_in();
        if !(is_in && self.knows_invite(self.entering.waiting()?.invite)) {
            self.entering.trust_log();
        } else if !self.entering.wait.as_ref()?.may_be_stale {
            self.end_attempts();
            return None;
        }
        let attempt = self.entering.waiting()?;
        let invite = attempt.invite;
        let join = attempt.join.clone();
        let known = attempt.peers().filter(|peer| self.state.has_place(*peer));
        let known: BTreeSet<PeerId> = known.collect();
        // Skip the peers with an open question. A failing dial takes ten seconds, and must not use
        // up the short pauses meanwhile.
        let mut busy = self.peers_asked(|about| matches!(about, About::Enter(_) | About::Show));
        let wait = self.entering.wait.as_mut()?;
        // A device that believes it has access compares logs first, so that it does not use up the
        // invite. Peers that its log does not name never see the log. They get the `Join` if the
        // others are silent.
        let is_checking = is_in && !wait.is_doubted;
        if is_checking && !known.is_subset(&wait.silent) {
            busy.extend(wait.peers.all().filter(|peer| !known.contains(peer)));
        }
        let peers = &mut wait.peers;
        let due = peers.take_due_except(&busy, now.mono_ms, ASKED_AT_ONCE_MAX, &mut self.rng);
        busy.extend(&due);
        let next_ms = peers.next_ms_except(&busy);
        for peer in due {
            if is_checking && self.state.has_place(peer) {
                self.show_log(peer)
            } else {
                self.ask(peer, About::Enter(invite), Question::Enter(join.clone()))
            }
        }
        // Peers that are already due need no timer. They are asked when another one has answered.
        next_ms.filter(|at_ms| *at_ms > now.mono_ms)
    }

    /// Handles the answer to the `Enter` by `invite`. A member may say yes after another has said no.
    pub(super) fn entry_answered(
        &mut self,
        peer: PeerId,
        invite: InviteKey,
        answer: Option<Answer>,
        now: Now,
    ) {
        let is_awaited = self.entering.waiting().map(|last| last.invite) == Some(invite);
        let mut wait = self.entering.wait.as_mut().filter(|_| is_awaited);
        if let Some(wait) = &mut wait {
            wait.record_answer(peer, answer.is_some());
        }
        let is_trusted =
            wait.is_some_and(|wait| wait.peers.contains(peer) && !wait.listed.contains(&peer));
        // Of a kept invite, other members know at most the `Invite`, which they take for an expired one.
        let is_named = |last: &Attempt| last.peers().any(|named| named == peer);
        let may_end_wait = is_trusted
            && (self.entering.maker().is_none() || self.entering.waiting().is_some_and(is_named));
        let (outcome, news) = match answer {
            Some(Answer::Log { give, .. }) => match self.let_in(Some(peer), invite, give, now) {
                Ok(()) => return,
                Err(FalseTicket) => (Standing::FalseTicket, News::FalseTicket),
            },
            Some(Answer::Refuse(reason)) => (Standing::refused(reason), News::NotLetIn(reason)),
            Some(Answer::Key(_)) | None => return,
        };
        // Keep waiting after some refusals, because another member may know more or be less busy.
        // An expired invite to a direct message will be renewed.
        let ticket = self
            .entering
            .waiting()
            .and_then(|last| last.ticket.as_ref());
        let is_to_talk = ticket.is_some_and(|ticket| ticket.name.invited_to_talk().is_some());
        if outcome == Standing::Waiting || (outcome == Standing::InviteEnded && is_to_talk) {
            return;
        }
        if may_end_wait {
            if self.is_in() {
                self.cancel_wait();
                self.entering.brief_refusal = Some((outcome, now.mono_ms + REFUSAL_SHOWN_MS));
            } else {
                self.end_wait(outcome);
            }
            self.ledger.push(Effect::Tell(news));
        } else if let Some(wait) = self.entering.wait.as_mut().filter(|_| is_awaited) {
            wait.listed_refusal = Some(outcome);
        }
    }

    pub(super) fn copy_join(&self) -> Result<Done, Refused> {
        let last = self.entering.waiting().filter(|_| self.log.is_none());
        Ok(Done::Statements(vec![
            last.ok_or(Refused::NoSuchThing)?.join.clone(),
        ]))
    }

    pub(super) fn take_admission(
        &mut self,
        log: Vec<VerifiedEvent>,
        now: Now,
    ) -> Result<Done, Refused> {
        let mut attempts = self.entering.attempts.iter();
        let attempt = attempts.find(|it| log.iter().any(|event| event.id() == it.join.id()));
        let invite = attempt.ok_or(Refused::NoSuchThing)?.invite;
        self.let_in(None, invite, log, now)
            .map_err(|FalseTicket| Refused::OtherTopic)?;
        Ok(Done::Stored)
    }

    /// Merges the log of a member who has accepted the `Join` with `invite`. This counts as a
    /// comparison of logs only if the log came from a `peer`.
    fn let_in(
        &mut self,
        peer: Option<PeerId>,
        invite: InviteKey,
        mut give: Vec<VerifiedEvent>,
        now: Now,
    ) -> Result<(), FalseTicket> {
        let mut attempts = self.entering.attempts.iter();
        let attempt = attempts.find(|attempt| attempt.invite == invite);
        let Some(attempt) = attempt.filter(|_| !self.has_left) else {
            return Ok(());
        };
        // Add the own `Join`, which the member does not send back.
        if give.iter().all(|event| event.id() != attempt.join.id()) {
            give.push(attempt.join.clone());
        }
        let statements = give.iter();
        let statements = statements.filter_map(|event| Statement::read(event, self.group).ok());
        let statements: Vec<Statement> = statements.collect();
        let found = statements.iter().find(|one| one.id().0 == self.group.0);
        let trial = self.log.clone().or_else(|| Log::new(found?.clone()));
        let Some(mut trial) = trial else {
            // The answer has no `Found`. That peer's log may be empty, so wait for another.
            return Ok(());
        };
        trial.add_all(statements);
        let claims = attempt.ticket.as_ref();
        if claims.is_some_and(|claims| !is_true(claims, invite, &trial)) {
            return Err(FalseTicket);
        }
        if invites::list_unadmitted(&trial, self.me.device).contains(&attempt.member()) {
            // The rest of the admission may be on its way, or the invite has admitted somebody else.
            return Ok(());
        }
        self.begin_log(&give);
        self.hear(peer, Way::Stream, give);
        // Broadcast nothing, because the members already have these statements.
        self.fresh.clear();
        if self.is_in() {
            self.end_attempts();
            self.returning.is_new_here();
            self.seek_as_newcomer(now);
            if let Some(peer) = peer {
                self.compared(peer, now);
            }
        }
        Ok(())
    }

    /// Ends the wait. The member key stays, because another member may have taken the `Join`.
    fn end_wait(&mut self, outcome: Standing) {
        self.forget_awaited_secret();
        if self.entering.wait.take().is_some()
            && let Some(attempt) = self.entering.attempts.last_mut()
        {
            attempt.outcome = Some(outcome);
            self.store_attempts();
        }
    }

    fn forget_awaited_secret(&mut self) {
        if let Some(secret) = self.entering.secret.take() {
            self.ledger.forget(GroupSecretName::Ticket(secret.key()));
        }
    }

    fn store_attempts(&mut self) {
        let attempts = self.entering.attempts.iter().map(|attempt| Record {
            join: attempt.join.clone().into_signed(),
            ticket: attempt.ticket.clone(),
            outcome: attempt.outcome,
            is_hidden: attempt.outcome.is_none() && !self.entering.is_wait_shown(),
        });
        let attempts: Vec<Record> = attempts.collect();
        self.ledger.set_record(&JOINS, &attempts);
    }

    fn knows_invite(&self, invite: InviteKey) -> bool {
        let mut statements = self.log.iter().flat_map(Log::statements);
        self.kept.contains(invite)
            || statements.any(|one| matches!(one.act(), Act::Invite { key, .. } if *key == invite))
    }
}

/// The log contradicts the ticket.
struct FalseTicket;

/// Returns whether the log confirms the invite's claims: the topic's name, and who made the invite.
fn is_true(claims: &TicketClaims, invite: InviteKey, log: &Log) -> bool {
    let mut has_name = false;
    let mut inviters_keys = BTreeSet::new();
    log.statements().any(|statement| {
        match statement.act() {
            Act::Found { name, .. } => has_name = *name == claims.name,
            Act::Join(join) if join.claim.person == claims.inviter => {
                inviters_keys.insert(statement.by());
            }
            Act::Invite { key, .. } if *key == invite => {
                return has_name && inviters_keys.contains(&statement.by());
            }
            _ => {}
        }
        false
    })
}
