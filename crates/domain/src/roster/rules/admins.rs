//! The first two layers: the owner, whose word always counts, and the admins.

use std::collections::{HashMap, HashSet};

use super::{Rules, removed};
use crate::roster::{
    Act, MemberKey,
    graph::{Marks, batches},
};

/// What the owner and the admins said that counts.
pub(in crate::roster) struct Admins {
    /// Whom the owner named admin.
    pub(super) named: HashSet<MemberKey>,
    /// Whom anybody removed.
    pub(super) removed: HashSet<MemberKey>,
    /// Every `Remove` that counts.
    pub(in crate::roster) removals: Vec<usize>,
    /// Every `Invite` that counts.
    pub(super) invites: Vec<usize>,
    /// Every `Revoke` that counts.
    pub(super) withdrawals: Vec<usize>,
}

impl Rules<'_> {
    pub(in crate::roster) fn admins(&self) -> Admins {
        let by_owner = |place: &usize| self.statement(*place).by() == self.owner;
        let namings: Vec<(usize, MemberKey)> = self
            .pick(|statement| match statement.act() {
                Act::Admin(member) => Some(*member),
                _ => None,
            })
            .collect();
        let named: HashSet<MemberKey> = namings.iter().map(|(_, member)| *member).collect();

        let removals = self.pick(removed).map(|(place, _)| place);
        let (owners_removals, removals): (Vec<usize>, Vec<usize>) = removals.partition(by_owner);
        let is_admins_act = |act: &Act| matches!(act, Act::Invite { .. } | Act::Revoke(_));
        let acts = self.pick(|statement| is_admins_act(statement.act()).then_some(()));
        let said = acts.map(|(place, ())| place).chain(removals);
        let said: Vec<usize> = said
            .filter(|place| named.contains(&self.member(*place)))
            .collect();

        let said = self.said_as_admin(said, &namings);
        let said = self.not_undone(said, &owners_removals);

        let mut admins = Admins {
            named,
            removed: HashSet::new(),
            removals: owners_removals,
            invites: Vec::new(),
            withdrawals: Vec::new(),
        };
        for place in said {
            match self.statement(place).act() {
                Act::Invite { .. } => admins.invites.push(place),
                Act::Revoke(_) => admins.withdrawals.push(place),
                // Only the owner removes whom the owner named.
                Act::Remove(member) if !admins.named.contains(member) => {
                    admins.removals.push(place);
                }
                _ => {}
            }
        }
        let removals = admins.removals.iter();
        admins.removed = removals
            .filter_map(|place| removed(self.statement(*place)))
            .collect();
        admins
    }

    /// Those whose author knew to be an admin.
    fn said_as_admin(&self, said: Vec<usize>, namings: &[(usize, MemberKey)]) -> Vec<usize> {
        let mut places_of: HashMap<MemberKey, Vec<usize>> = HashMap::new();
        for (place, member) in namings {
            places_of.entry(*member).or_default().push(*place);
        }
        let authors: HashSet<MemberKey> = said.iter().map(|place| self.member(*place)).collect();
        let authors: Vec<MemberKey> = authors.into_iter().collect();
        let mut counts = HashSet::new();
        for batch in authors.chunks(Marks::BITS as usize) {
            let marks: HashMap<MemberKey, Marks> =
                batch.iter().copied().zip((0..).map(|b| 1 << b)).collect();
            let marked = marks.iter().flat_map(|(member, mark)| {
                let places = places_of[member].iter();
                places.map(|place| (*place, *mark))
            });
            let known = self.graph.known(&marked.collect::<Vec<_>>());
            counts.extend(said.iter().copied().filter(|place| {
                let mark = marks.get(&self.member(*place));
                mark.is_some_and(|mark| known[*place] & mark != 0)
            }));
        }
        said.into_iter()
            .filter(|place| counts.contains(place))
            .collect()
    }

    /// Those that every removal of their author by the owner knew.
    fn not_undone(&self, mut said: Vec<usize>, owners_removals: &[usize]) -> Vec<usize> {
        let authors: HashSet<MemberKey> = said.iter().map(|place| self.member(*place)).collect();
        let removals = owners_removals.iter().copied().filter(|place| {
            removed(self.statement(*place)).is_some_and(|member| authors.contains(&member))
        });
        for batch in batches(&removals.collect::<Vec<_>>()) {
            let mut removals_of: HashMap<MemberKey, Marks> = HashMap::new();
            for (place, mark) in &batch {
                if let Some(member) = removed(self.statement(*place)) {
                    *removals_of.entry(member).or_default() |= mark;
                }
            }
            let knowers = self.graph.knowers(&batch);
            said.retain(|place| {
                let removals = removals_of.get(&self.member(*place)).copied();
                !knowers[*place] & removals.unwrap_or(0) == 0
            });
        }
        said
    }
}
