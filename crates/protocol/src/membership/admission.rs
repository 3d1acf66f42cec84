//! Answers the questions of other devices.
//!
//! Decides who is admitted, and who gets the log or a secret. The membership state decides that,
//! not a shared key. Must never tell an endpoint without access anything, except that it has been
//! removed (`dismissal`).

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet, VecDeque};

use kukuri_domain::{
    AuthorId, EventId, Now, PeerId, UnixMs, VerifiedEvent,
    limits::TOPIC_PERSONS_MAX,
    roster::{Act, Claim, InviteKey, Log, SignerKey, State, Statement},
    wire::GroupRefusal,
};

use super::{Answer, AskToken, Done, Effect, Membership, News, Question, Refused, Way, leaving};
use crate::safeguard::Safeguard;

/// The most logs that peers without access may show in a minute. Each costs a pass over the whole
/// log.
const SHOWN_PER_MINUTE_MAX: usize = 10;

/// The most requests to join with one invite in a minute.
const ENTERING_PER_MINUTE_MAX: usize = 10;

const MINUTE_MS: u64 = 60_000;

/// The time for which an invite is still accepted after its end, in seconds, because clocks differ.
pub(super) const AFTER_END_S: u64 = 10 * 60;

/// Whether an invite whose statement has this `until` admits nobody at the time `at`.
pub(super) fn has_ended(until: u64, at: UnixMs) -> bool {
    until != 0 && until.saturating_add(AFTER_END_S) < at.secs()
}

/// The requests that this device answered lately.
#[derive(Debug, Default)]
pub(super) struct Admission {
    shown: Lately,
    entering: BTreeMap<[u8; 32], Lately>,
    /// For each epoch that this device began, the peers to which it has given the secret.
    told: BTreeMap<EventId, BTreeSet<PeerId>>,
}

/// The times of the requests within the last minute.
#[derive(Debug, Default)]
struct Lately(VecDeque<u64>);

impl Admission {
    /// Counts a request to join by an invite, unless there were too many.
    pub(super) fn may_enter(&mut self, invite: InviteKey, now: Now) -> bool {
        let lately = self.entering.entry(invite.0).or_default();
        lately.take(ENTERING_PER_MINUTE_MAX, now)
    }
}

impl Lately {
    fn take(&mut self, most: usize, now: Now) -> bool {
        while self
            .0
            .pop_front_if(|at| *at + MINUTE_MS <= now.mono_ms)
            .is_some()
        {}
        let is_free = self.0.len() < most;
        if is_free {
            self.0.push_back(now.mono_ms);
        }
        is_free
    }
}

impl Membership {
    pub(super) fn asked_by(&mut self, ask: AskToken, peer: PeerId, question: Question, now: Now) {
        if self.ledger.is_stalled() {
            // Refuse at once, because answers would pile up while the disk takes no writes.
            let answer = Answer::Refuse(GroupRefusal::Busy);
            return self.ledger.push_at_once(Effect::Answer { ask, answer });
        }
        if matches!(&question, Question::Enter(join) if self.is_in() && self.knock(ask, peer, join, now))
        {
            return;
        }
        let answer = match question {
            _ if !self.is_in() => Err(GroupRefusal::Unknown),
            Question::Log(held) => {
                if self.state.has_place(peer) {
                    Ok(self.log_beyond(&held))
                } else {
                    Err(GroupRefusal::Unknown)
                }
            }
            Question::Show(events) => self.shown_by(peer, events, now),
            Question::Enter(event) => self
                .let_through(Some(peer), event, now)
                .map(|()| self.log_beyond(&[])),
            Question::Key(epoch) => self.secret_for(peer, epoch),
        };
        if self.state.has_place(peer) {
            self.presence.see(peer, now);
            if matches!(answer, Ok(Answer::Log { .. })) {
                self.exchanged_logs(peer, now);
            }
        }
        let answer = answer.unwrap_or_else(Answer::Refuse);
        self.ledger.push(Effect::Answer { ask, answer });
    }

    pub(super) fn log_beyond(&self, held: &[EventId]) -> Answer {
        Answer::Log {
            give: self.events_without(held),
            held: self.log.iter().flat_map(|log| log.held()).collect(),
        }
    }

    /// Answers a request for the secret of a valid epoch. The logs need not be compared first: this
    /// log has every ancestor of the `Epoch`, and so every removal that the epoch excludes.
    fn secret_for(&mut self, peer: PeerId, epoch: EventId) -> Result<Answer, GroupRefusal> {
        if !self.state.has_place(peer) {
            return Err(GroupRefusal::Unknown);
        }
        let is_good = self.state.epochs.iter().any(|good| good.id == epoch);
        let secret = self.secrets.get(&epoch).filter(|_| is_good);
        let secret = secret.ok_or(GroupRefusal::NoSecret)?.clone();
        let begun = self.events.get(&epoch).map(|event| event.author().0);
        if begun == Some(self.me.device.0) {
            let told = self.admission.told.entry(epoch).or_default();
            if told.insert(peer) {
                let devices = told.len();
                let news = News::Spread { epoch, devices };
                self.ledger.push(Effect::Tell(news));
            }
        }
        self.ledger.push(Effect::Reached(peer));
        Ok(Answer::Key(secret))
    }

    /// Answers a `Show`, with which a peer sends its whole log because ours may not yet say that it
    /// is a member.
    fn shown_by(
        &mut self,
        peer: PeerId,
        events: Vec<VerifiedEvent>,
        now: Now,
    ) -> Result<Answer, GroupRefusal> {
        if !self.state.has_place(peer) {
            if !self.admission.shown.take(SHOWN_PER_MINUTE_MAX, now) {
                return Err(GroupRefusal::Unknown);
            }
            let mut joined = self.log.clone().ok_or(GroupRefusal::Unknown)?;
            let statements = events.iter();
            let statements = statements.filter(|event| !self.events.contains_key(&event.id()));
            joined.add_all(statements.filter_map(|event| Statement::read(event, self.group).ok()));
            if !self.admits_shown(peer, &events, &joined, now) {
                return self
                    .dismiss(peer, &joined, &events)
                    .ok_or(GroupRefusal::Unknown);
            }
        }
        let held: Vec<EventId> = events.iter().map(VerifiedEvent::id).collect();
        self.hear(Some(peer), Way::Stream, events);
        Ok(self.log_beyond(&held))
    }

    /// Returns whether `peer` has access in `joined`, the union of both logs, through a key that
    /// has not left.
    ///
    /// If that access rests on a `Join` that is new here, the `Join` must pass the checks of
    /// `Enter`, unless a member has built on it. While this device is calling, it accepts some
    /// expired invites (see `overlooks_end`).
    fn admits_shown(&self, peer: PeerId, shown: &[VerifiedEvent], joined: &Log, now: Now) -> bool {
        let state = joined.state();
        let departed = leaving::departed(joined);
        let places = state.places.iter();
        let places =
            places.filter(|place| place.endpoint == peer && !departed.contains(&place.member));
        let keys: HashSet<SignerKey> = places.map(|place| SignerKey(place.member.0)).collect();
        if keys.is_empty() {
            return false;
        }
        let endorsed = self.endorsed(joined, &state);
        let is_over = |invite, until| {
            has_ended(until, now.unix) && !self.overlooks_end((invite, until), shown, joined, now)
        };
        let mut statements = joined.statements().filter(|one| keys.contains(&one.by()));
        statements.any(|one| {
            let Act::Join(join) = one.act() else {
                return false;
            };
            let check = || self.check_invite(joined, &state, one.by(), &join.claim, is_over);
            self.events.contains_key(&one.id())
                || endorsed.contains(&one.id())
                || check().is_ok()
                || !Safeguard::CheckShownJoins.is_on()
        })
    }

    /// The statements of `joined` on which the owner key, an admin, or a member or device with
    /// access here has built.
    fn endorsed(&self, joined: &Log, state: &State) -> HashSet<EventId> {
        let owner = joined.statements().next().map(|found| found.by().0);
        let admins = state.members.iter().filter(|(_, member)| member.is_admin);
        let places = self.state.places.iter();
        let trusted: HashSet<[u8; 32]> = places
            .flat_map(|place| [place.member.0, place.device.0])
            .chain(admins.map(|(key, _)| key.0))
            .chain(owner)
            .collect();
        let mut unvisited: HashMap<EventId, &[EventId]> = HashMap::new();
        let mut stack: Vec<EventId> = Vec::new();
        for statement in joined.statements() {
            unvisited.insert(statement.id(), statement.parents());
            if trusted.contains(&statement.by().0) {
                stack.push(statement.id());
            }
        }
        let mut endorsed = HashSet::new();
        while let Some(id) = stack.pop() {
            if let Some(parents) = unvisited.remove(&id) {
                endorsed.insert(id);
                stack.extend(parents);
            }
        }
        endorsed
    }

    /// Carries out [`Command::Admit`](super::Command::Admit). A device that has access gets the log
    /// again.
    pub(super) fn admit(&mut self, event: VerifiedEvent, now: Now) -> Result<Done, Refused> {
        let statement = Statement::read(&event, self.group).map_err(|_| Refused::OtherTopic)?;
        let Act::Join(join) = statement.act() else {
            return Err(Refused::NoSuchThing);
        };
        if !self.is_in() {
            return Err(Refused::NotAMember);
        }
        let Claim {
            person, endpoint, ..
        } = join.claim;
        if self
            .state
            .places_of(person)
            .all(|place| place.endpoint != endpoint)
        {
            if self.state.authors.contains(&person) {
                return Err(Refused::AlreadyIn);
            }
            self.let_through(None, event, now)
                .map_err(|_| Refused::NoSuchThing)?;
        }
        Ok(Done::Statements(self.events_without(&[])))
    }

    /// Admits a newcomer if the invite is open. If `from` is `None`, the `Join` did not come from a
    /// peer, and may have waited in a mailbox until after the invite's end.
    fn let_through(
        &mut self,
        from: Option<PeerId>,
        event: VerifiedEvent,
        now: Now,
    ) -> Result<(), GroupRefusal> {
        let log = self.log.as_ref().ok_or(GroupRefusal::Unknown)?;
        // This checks the signatures of the invite key and of the person.
        let statement = Statement::read(&event, self.group).map_err(|_| GroupRefusal::Unknown)?;
        let Act::Join(join) = statement.act() else {
            return Err(GroupRefusal::Unknown);
        };
        let peer = join.claim.endpoint;
        if from.is_some_and(|from| from != peer) {
            return Err(GroupRefusal::Unknown);
        }
        let invite = join.claim.invite;
        let by = statement.by();
        if log.contains(event.id()) && self.state.has_place(peer) {
            return Ok(());
        }
        if self.is_removed(by.0) {
            return Err(GroupRefusal::Unknown);
        }
        let is_invite = |act: &Act| matches!(act, Act::Invite { key, .. } if *key == invite);
        if !log.statements().any(|one| is_invite(one.act())) {
            return Err(GroupRefusal::Unknown);
        }
        if !self.admission.may_enter(invite, now) {
            return Err(GroupRefusal::Busy);
        }
        let is_over = |_, until| from.is_some() && has_ended(until, now.unix);
        self.check_invite(log, &self.state, by, &join.claim, is_over)?;
        let id = event.id();
        self.hear(from, Way::Stream, vec![event]);
        let is_taken = self.log.as_ref().is_some_and(|log| log.contains(id));
        if is_taken && self.state.has_place(peer) {
            Ok(())
        } else {
            // The invite has admitted as many people as it may, or the device used this `Join`
            // before and has since been removed.
            Err(GroupRefusal::Used)
        }
    }

    /// Checks that the invite of `claim` admits the member key `by`. `state` is that of `log`. `is_over`
    /// gets the id and the end of an `Invite`.
    fn check_invite(
        &self,
        log: &Log,
        state: &State,
        by: SignerKey,
        claim: &Claim,
        is_over: impl Fn(EventId, u64) -> bool,
    ) -> Result<(), GroupRefusal> {
        let invites = log.statements().filter_map(|one| match one.act() {
            Act::Invite { key, once, until } if *key == claim.invite => {
                Some((one.id(), *once, *until))
            }
            _ => None,
        });
        let mut invites: Vec<(EventId, bool, u64)> = invites.collect();
        let is_used = log.statements().any(|one| match one.act() {
            Act::Join(join) => join.claim.invite == claim.invite && one.by() != by,
            _ => false,
        });
        // Check this first: admins revoke a used invite automatically, and "used" is the better
        // reason.
        invites.retain(|(_, once, _)| !(is_used && *once));
        if invites.is_empty() {
            return Err(GroupRefusal::Used);
        }
        invites.retain(|(id, _, until)| !is_over(*id, *until));
        if invites.is_empty() {
            return Err(GroupRefusal::Ended);
        }
        invites.retain(|(id, ..)| state.open_invites.contains(id));
        if invites.is_empty() {
            return Err(GroupRefusal::Withdrawn);
        }
        self.check_room(claim.person)
    }

    /// Whether any statement removes this member key, even one that does not count.
    pub(super) fn is_removed(&self, key: [u8; 32]) -> bool {
        let mut statements = self.log.iter().flat_map(Log::statements);
        statements.any(|one| matches!(one.act(), Act::Remove(member) if member.0 == key))
    }

    /// Checks that this device may admit somebody, and that the topic has room for `person`.
    pub(super) fn check_room(&self, person: AuthorId) -> Result<(), GroupRefusal> {
        if self.postponed.is_due() {
            return Err(GroupRefusal::Busy);
        }
        let people = self
            .state
            .members
            .values()
            .flat_map(|member| &member.people);
        let people: BTreeSet<_> = people.collect();
        if people.len() >= TOPIC_PERSONS_MAX && !people.contains(&person) {
            return Err(GroupRefusal::Full);
        }
        Ok(())
    }
}
