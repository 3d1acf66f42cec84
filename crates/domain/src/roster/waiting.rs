//! Statements that are not in the log, because they wait for others.
//!
//! Owns their bound. Must never grow with what a peer sends: the oldest go first, and can be
//! fetched again.

use std::collections::{BTreeMap, HashMap};

use super::{Act, InviteKey, SignerKey, Statement};
use crate::event::EventId;

/// Statements that wait for others.
#[derive(Debug, Clone, Default)]
pub(super) struct Waiting {
    statements: HashMap<EventId, Waiter>,
    by_arrival: BTreeMap<u64, EventId>,
    arrivals: u64,
    /// Those to look at again when this one has come. Each stands under one parent that it lacks, so
    /// many parents cost no more memory than one.
    lacking: HashMap<EventId, Vec<EventId>>,
    /// Statements of the owner key, each under one statement that it lacks.
    owners: HashMap<EventId, Vec<EventId>>,
}

#[derive(Debug, Clone)]
struct Waiter {
    statement: Statement,
    arrival: u64,
    lacks: Option<EventId>,
    /// Who brings it in although it is beyond a quota.
    bringer: Option<SignerKey>,
}

impl Waiting {
    pub(super) fn get(&self, id: EventId) -> Option<&Statement> {
        self.statements.get(&id).map(|waiter| &waiter.statement)
    }

    pub(super) fn statements(&self) -> impl Iterator<Item = &Statement> {
        self.statements.values().map(|waiter| &waiter.statement)
    }

    /// Those that wait, each with the key that brings it in.
    pub(super) fn brought(&self) -> impl Iterator<Item = (&Statement, Option<SignerKey>)> {
        let waiters = self.statements.values();
        waiters.map(|waiter| (&waiter.statement, waiter.bringer))
    }

    pub(super) fn bringer(&self, id: EventId) -> Option<SignerKey> {
        self.statements.get(&id)?.bringer
    }

    pub(super) fn push(&mut self, statement: Statement, bringer: Option<SignerKey>) {
        let id = statement.id();
        self.arrivals += 1;
        self.by_arrival.insert(self.arrivals, id);
        let waiter = Waiter {
            statement,
            arrival: self.arrivals,
            lacks: None,
            bringer,
        };
        self.statements.insert(id, waiter);
    }

    pub(super) fn take(&mut self, id: EventId) -> Option<Statement> {
        let waiter = self.statements.remove(&id)?;
        self.by_arrival.remove(&waiter.arrival);
        if let Some(parent) = waiter.lacks
            && let Some(lacking) = self.lacking.get_mut(&parent)
        {
            lacking.retain(|other| *other != id);
            if lacking.is_empty() {
                self.lacking.remove(&parent);
            }
        }
        Some(waiter.statement)
    }

    /// Records that a statement cannot enter before `parent` has come.
    pub(super) fn lacks(&mut self, id: EventId, parent: EventId) {
        if let Some(waiter) = self.statements.get_mut(&id)
            && waiter.lacks.replace(parent) != Some(parent)
        {
            self.lacking.entry(parent).or_default().push(id);
        }
    }

    /// Those to look at again now that `parent` has entered or is refused.
    pub(super) fn lacked(&mut self, parent: EventId) -> Vec<EventId> {
        let ids = self.lacking.remove(&parent).unwrap_or_default();
        for id in &ids {
            if let Some(waiter) = self.statements.get_mut(id) {
                waiter.lacks = None;
            }
        }
        ids
    }

    /// Drops the oldest beyond `most`.
    pub(super) fn limit(&mut self, most: usize) {
        while self.statements.len() > most
            && let Some((_, oldest)) = self.by_arrival.pop_first()
        {
            self.take(oldest);
            self.owners.retain(|_, owners| {
                owners.retain(|owners| *owners != oldest);
                !owners.is_empty()
            });
        }
    }

    pub(super) fn joins_by(&self, invite: InviteKey) -> Vec<EventId> {
        let is_by = |statement: &Statement| match statement.act() {
            Act::Join(join) => join.claim.invite == invite,
            _ => false,
        };
        let joins = self.statements().filter(|statement| is_by(statement));
        joins.map(Statement::id).collect()
    }

    /// Records that a statement of the owner key cannot enter before `missing` has come.
    pub(super) fn owners_lack(&mut self, owners: EventId, missing: EventId) {
        self.owners.entry(missing).or_default().push(owners);
    }

    /// The statements of the owner key for which to look again now that `arrived` is here, itself
    /// included if it `is_owners`.
    pub(super) fn owners_that_lacked(&mut self, arrived: EventId, is_owners: bool) -> Vec<EventId> {
        let mut owners = self.owners.remove(&arrived).unwrap_or_default();
        owners.extend(is_owners.then_some(arrived));
        owners.retain(|owners| self.statements.contains_key(owners));
        owners
    }
}
