//! Statements beyond a quota that enter because somebody else builds on them.
//!
//! Owns who brings in which. Must never let in what only its own author wants in, nor count a key
//! without a part in the topic: anybody can make new ones.

use std::{
    collections::{BTreeMap, HashMap},
    mem,
};

use super::{Log, Part};
use crate::{
    event::EventId,
    roster::{SignerKey, Statement},
};

/// For so few statements, a look at the parents of the waiting ones comes first. It usually finds that
/// nobody builds on them, and costs less than [`Log::bringers`].
const FEW: usize = 64;

impl Log {
    /// Lets in what was beyond a quota where a waiting statement by another key builds on it.
    pub(super) fn bring_in(&mut self) -> Vec<EventId> {
        let beyond = mem::take(&mut self.beyond);
        if !self.may_be_awaited(&beyond) {
            return Vec::new();
        }
        let by_id = beyond.iter().map(|one| (one.id(), one)).collect();
        let bringers = self.bringers(&by_id);
        let mut entered = Vec::new();
        for statement in beyond {
            let id = statement.id();
            if let Some(bringer) = bringers.get(&id) {
                self.waiting.push(statement, Some(*bringer));
                entered.extend(self.settle(id, false));
            }
        }
        // Their bringers used up what they may bring in.
        self.beyond.clear();
        entered
    }

    /// Whether somebody builds on a part of what was set aside.
    pub(super) fn wants_what_is_aside(&self) -> bool {
        let aside = self.quotas.aside();
        let bringers = self.bringers(&BTreeMap::new());
        bringers.keys().any(|id| aside.contains(id))
    }

    fn may_be_awaited(&self, beyond: &[Statement]) -> bool {
        let is_named = |one: &Statement| {
            let mut waiting = self.waiting.statements();
            waiting.any(|waiting| waiting.parents().binary_search(&one.id()).is_ok())
        };
        beyond.len() > FEW || beyond.iter().any(is_named)
    }

    /// The statements outside the log on which waiting ones build, each with a key that does so. It is
    /// another key than the author's, as far as the author is known: `beyond` and the waiting
    /// statements tell authors.
    fn bringers(&self, beyond: &BTreeMap<EventId, &Statement>) -> HashMap<EventId, SignerKey> {
        let mut bringers = HashMap::new();
        let waiting = self.waiting.brought();
        let waiting = waiting.filter(|(one, _)| self.has_any_part(one.by()));
        let mut open: Vec<(&Statement, Option<SignerKey>)> = waiting.collect();
        while let Some((child, bringer)) = open.pop() {
            let own = Some(child.by()).filter(|by| self.has_any_part(*by));
            let parents = child.parents().iter().filter(|id| !self.contains(**id));
            for id in parents {
                let parent = self.waiting.get(*id).or_else(|| beyond.get(id).copied());
                let is_other = |by: &SignerKey| parent.is_none_or(|parent| parent.by() != *by);
                let bringer = own.filter(is_other).or(bringer);
                if let Some(bringer) = bringer.filter(|_| !bringers.contains_key(id)) {
                    bringers.insert(*id, bringer);
                    open.extend(parent.map(|parent| (parent, Some(bringer))));
                }
            }
        }
        bringers
    }

    fn has_any_part(&self, key: SignerKey) -> bool {
        let parts = [Part::Owner, Part::Member, Part::Device];
        let mut parts = parts.into_iter();
        parts.any(|part| self.parts.contains_key(&(part, key.0)))
    }
}
