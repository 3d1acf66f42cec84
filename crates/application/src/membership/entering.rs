//! A newcomer asks members to admit it.
//!
//! Owns the own `Join` until somebody let this device in. Must never believe a ticket: its topic,
//! and who invites, must stand in the log that a member gives.

use std::collections::BTreeSet;

use kukuri_domain::{
    EventId, Now, PeerId, VerifiedEvent,
    roster::{Act, Log, MemberKey, State, Statement, Ticket},
    wire::GroupRefusal,
};
use rand::Rng;

use super::{Effect, Membership, News, Question, Way, asking::About, tries::Tries};

/// Peers who are asked at once.
const ASKED_AT_ONCE_MAX: usize = 8;

/// A `Join` of which nobody has said yet that it counts.
#[derive(Debug)]
pub(super) struct Entering {
    join: VerifiedEvent,
    /// `None` after a restart: then what it claims was shown and accepted already.
    ticket: Option<Ticket>,
    members: Tries,
    /// Those of them that answered when they were asked last.
    answering: BTreeSet<PeerId>,
}

impl Entering {
    pub(super) fn by(ticket: Ticket, join: VerifiedEvent) -> Self {
        let mut members = Tries::eager();
        for spec in &ticket.peers {
            members.add(spec.peer, 0);
        }
        Self {
            join,
            ticket: Some(ticket),
            members,
            answering: BTreeSet::new(),
        }
    }

    /// After a restart. Whom to ask comes as [`super::Input::Candidate`].
    pub(super) fn again(join: VerifiedEvent) -> Self {
        Self {
            join,
            ticket: None,
            members: Tries::eager(),
            answering: BTreeSet::new(),
        }
    }

    /// Notes whether a peer was reached.
    pub(super) fn note_answer(&mut self, peer: PeerId, has_answered: bool) {
        match has_answered {
            true => self.answering.insert(peer),
            false => self.answering.remove(&peer),
        };
    }

    /// Asks everybody again: the network has changed.
    pub(super) fn try_anew(&mut self, now: Now, rng: &mut impl Rng) {
        self.members.begin_anew(now.mono_ms, rng);
    }
}

impl Membership {
    /// Whether this device still waits to be let in although a peer answers it.
    pub fn is_put_off(&self) -> bool {
        let entering = self.entering.as_ref();
        entering.is_some_and(|entering| !entering.answering.is_empty())
    }

    pub(super) fn candidate(&mut self, peer: PeerId) {
        if let Some(entering) = &mut self.entering {
            entering.members.add(peer, 0);
        } else if self.state.has_place(peer) {
            self.compare_with(peer);
        } else if self.knows_nobody() {
            self.former_peers.add(peer, 0);
        }
    }

    pub(super) fn keep_entering(&mut self, now: Now) -> Option<u64> {
        let is_in = self.is_in();
        let entering = self.entering.take_if(|_| is_in);
        if entering.is_some() {
            return None;
        }
        let entering = self.entering.as_mut()?;
        // A dial that fails takes ten seconds. It must not use up the short pauses meanwhile.
        let asked = self.asked.values();
        let asked = asked.filter(|(_, about)| *about == About::Enter);
        let busy: BTreeSet<PeerId> = asked.map(|(peer, _)| *peer).collect();
        let members = &mut entering.members;
        let due = members.take_due_except(&busy, now.mono_ms, ASKED_AT_ONCE_MAX, &mut self.rng);
        let next_ms = members.next_ms_except(&busy);
        let join = entering.join.clone();
        for peer in due {
            self.ask(peer, Question::Enter(join.clone()));
        }
        next_ms
    }

    /// A member let us in, and gives its log.
    pub(super) fn let_in(&mut self, peer: PeerId, mut give: Vec<VerifiedEvent>) {
        let Some(entering) = &self.entering else {
            return;
        };
        // Nobody sends back what came from here.
        if give.iter().all(|event| event.id() != entering.join.id()) {
            give.push(entering.join.clone());
        }
        let found = give
            .iter()
            .find(|event| event.id() == EventId(self.group.0));
        let Some((found, log)) = found.and_then(|found| {
            let statement = Statement::read(found, self.group).ok()?;
            Some((found.clone(), Log::new(statement)?))
        }) else {
            // It may have an empty log itself; others have not.
            return;
        };
        if self.log.is_none() {
            let statements = give.iter();
            let statements = statements.filter_map(|event| Statement::read(event, self.group).ok());
            let mut trial = log.clone();
            trial.add_all(statements);
            let ticket = entering.ticket.as_ref();
            if ticket.is_some_and(|ticket| !is_true(ticket, &trial)) {
                self.entering = None;
                self.ledger.push(Effect::Tell(News::FalseTicket));
                return;
            }
            self.log = Some(log);
            self.ledger.add(&found);
            self.events.insert(found.id(), found);
        }
        self.hear(Some(peer), Way::Stream, give);
        // All of it is known where it came from.
        self.fresh.clear();
    }

    /// A member does not let us in.
    pub(super) fn not_let_in(&mut self, reason: GroupRefusal) {
        match reason {
            // Somebody else may know more, or have time.
            GroupRefusal::Unknown | GroupRefusal::Busy | GroupRefusal::NoSecret => {}
            GroupRefusal::Ended
            | GroupRefusal::Withdrawn
            | GroupRefusal::Used
            | GroupRefusal::Full => {
                if self.entering.take().is_some() {
                    self.ledger.push(Effect::Tell(News::NotLetIn(reason)));
                }
            }
        }
    }
}

/// Whether the topic has the name that the ticket says, and the person who it says invites did so.
fn is_true(ticket: &Ticket, log: &Log) -> bool {
    let state: State = log.state();
    let key = ticket.secret.key();
    let has_name = |statement: &Statement| matches!(statement.act(), Act::Found { name, .. } if *name == ticket.name);
    let mut statements = log.statements();
    log.statements().any(has_name)
        && statements.any(|statement| {
            let inviter = state.members.get(&MemberKey(statement.by().0));
            let is_inviters = inviter.is_some_and(|member| member.people.contains(&ticket.inviter));
            is_inviters && matches!(statement.act(), Act::Invite { key: of, .. } if *of == key)
        })
}
