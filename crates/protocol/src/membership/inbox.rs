//! Adds other devices' statements to the log.
//!
//! Decides which of them are parsed, stored and forwarded. Must never accept an event that is not a
//! statement of this topic, nor ask a peer the same question while it is open.

use std::collections::BTreeSet;

use kukuri_domain::{
    EventId, Now, PeerId, VerifiedEvent,
    roster::{Act, Log, MemberKey, Statement},
};

use super::{Effect, Membership, Question, Way, asking::About};

impl Membership {
    /// Takes statements that a peer sent unasked.
    pub(super) fn heard(&mut self, from: PeerId, way: Way, events: Vec<VerifiedEvent>, now: Now) {
        if self.state.has_place(from) {
            self.presence.see(from, now);
        } else if way == Way::Stream && self.dismissed.contains(from) {
            return;
        }
        self.hear(Some(from), way, events);
        self.ask_for_missing(from);
    }

    /// Begins the log with the `Found` among `events`, unless there is a log. `None` if there is neither.
    pub(super) fn begin_log(&mut self, events: &[VerifiedEvent]) -> Option<()> {
        if self.log.is_none() {
            let found = events.iter().find(|event| event.id().0 == self.group.0)?;
            self.log = Some(Log::new(Statement::read(found, self.group).ok()?)?);
            self.ledger.add(found);
            self.events.insert(found.id(), found.clone());
        }
        Some(())
    }

    /// Adds statements to the log. `from` is the peer that delivered them.
    pub(super) fn hear(&mut self, from: Option<PeerId>, way: Way, events: Vec<VerifiedEvent>) {
        let Some(log) = &mut self.log else {
            return;
        };
        let mut statements = Vec::new();
        for event in events {
            let id = event.id();
            if self.events.contains_key(&id) || self.early.contains_key(&id) {
                continue;
            }
            if let Ok(statement) = Statement::read(&event, self.group) {
                statements.push(statement);
                self.early.insert(id, event);
            }
        }
        if statements.is_empty() {
            return;
        }
        let entered = log.add_all(statements);
        let withheld = after_removal(log, &entered);
        for event in self.store_entered(&entered) {
            self.seeking.brought(event.id(), from);
            if way == Way::Stream && !withheld.contains(&event.id()) {
                self.fresh.push(event);
            }
        }
        if entered.is_empty() {
            return;
        }
        let own_device = from.filter(|from| self.persons_at(*from).any(|id| id == self.me.person));
        if let Some(from) = own_device {
            let device_removals = entered.into_iter().filter(|id| self.is_own_put_out(*id));
            let device_removals: Vec<EventId> = device_removals.collect();
            self.await_hearing_of_own_device(from, &device_removals);
        }
        self.look_anew();
    }

    /// Stores other devices' statements among those that have just entered the log, and returns
    /// them. An own statement may also release others that waited for it.
    pub(super) fn store_entered(&mut self, entered: &[EventId]) -> Vec<VerifiedEvent> {
        let events = entered.iter().filter_map(|id| self.early.remove(id));
        let events: Vec<VerifiedEvent> = events.collect();
        for event in &events {
            self.ledger.add(event);
            self.events.insert(event.id(), event.clone());
        }
        if let Some(log) = &self.log {
            self.early.retain(|id, _| log.waits(*id));
        }
        events
    }

    fn is_own_put_out(&self, id: EventId) -> bool {
        let statement = self.log.as_ref().and_then(|log| log.get(id));
        statement.is_some_and(|one| {
            matches!(one.act(), Act::RemoveDevice(_)) && self.is_own(MemberKey(one.by().0))
        })
    }

    /// Compares logs with the peer that delivered a statement, if some of its ancestors are
    /// missing.
    fn ask_for_missing(&mut self, from: PeerId) {
        let is_missing = self
            .log
            .as_ref()
            .is_some_and(|log| !log.missing().is_empty());
        if is_missing && self.state.has_place(from) {
            self.compare_with(from);
        }
    }

    /// Asks a peer for the statements that our log lacks.
    pub(super) fn compare_with(&mut self, peer: PeerId) {
        if let Some(log) = &self.log
            && !self.is_asking(peer, About::Log)
        {
            let held = log.held();
            self.ask(peer, About::Log, Question::Log(held));
        }
    }

    /// Gives a peer what its answer showed that it lacks.
    pub(super) fn give_what_lacks(&mut self, peer: PeerId, held: &[EventId]) {
        let events = self.events_without(held);
        if !events.is_empty() {
            self.ledger.push(Effect::Give { peer, events });
        }
    }

    /// Returns the events of the log that are not in `held`, parents first.
    pub(super) fn events_without(&self, held: &[EventId]) -> Vec<VerifiedEvent> {
        let held: std::collections::HashSet<&EventId> = held.iter().collect();
        let statements = self.log.iter().flat_map(|log| log.statements());
        let lacking = statements
            .map(Statement::id)
            .filter(|id| !held.contains(id));
        lacking
            .filter_map(|id| self.events.get(&id).cloned())
            .collect()
    }
}

/// Returns the new statements that must not be broadcast: those that follow a removal among them,
/// and that members do not need in order to leave the old epoch. The removed device may still be a
/// neighbour there. `entered` has parents first.
fn after_removal(log: &Log, entered: &[EventId]) -> BTreeSet<EventId> {
    let mut later = BTreeSet::new();
    let mut needed = BTreeSet::new();
    for one in entered.iter().filter_map(|id| log.get(*id)) {
        let is_removal = matches!(one.act(), Act::Remove(_) | Act::RemoveDevice(_));
        if is_removal || one.parents().iter().any(|parent| later.contains(parent)) {
            later.insert(one.id());
        }
        if is_removal || matches!(one.act(), Act::Epoch { .. }) {
            needed.insert(one.id());
        }
    }
    &later - &needed
}
