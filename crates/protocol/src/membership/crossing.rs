//! Handles two writers of parcels who remove each other, such as a stolen laptop and its owner's
//! desktop.
//!
//! No reader can tell which of them is honest. This module is pure, and must never let the order of
//! their keys decide.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    DeviceId, EventId, VerifiedEvent,
    roster::{Act, Log, MemberDevice, State, Statement},
};

/// The result of one read in which writers remove each other.
#[derive(Debug, Default)]
pub(super) struct Crossings {
    /// All such writers, whether or not their removals count.
    pub(super) writers: BTreeSet<DeviceId>,
    /// The removals to accept, with their ancestors. A removal that builds on the opposite removal
    /// is left out.
    pub(super) heard: BTreeSet<EventId>,
    /// The writers whom those removals remove. None of their other statements is accepted.
    pub(super) removed: BTreeSet<DeviceId>,
}

/// A writer of parcels, before the read.
struct Writer<'a> {
    device: DeviceId,
    access: Vec<MemberDevice>,
    /// The new removals in its parcels.
    removals: Vec<&'a Statement>,
}

impl Crossings {
    /// `before` is the state without the `statements`. `joined` is the log with them, and `after` its state.
    pub(super) fn find(
        statements: &BTreeMap<DeviceId, Vec<VerifiedEvent>>,
        before: &State,
        joined: &Log,
        after: &State,
    ) -> Self {
        let writers = Vec::from_iter(statements.iter().map(|(device, events)| {
            let access = before.places.iter().filter(|it| it.device == *device);
            let entered = events.iter().filter_map(|event| joined.get(event.id()));
            Writer {
                device: *device,
                access: access.copied().collect(),
                removals: entered
                    .filter(|one| matches!(one.act(), Act::Remove(_) | Act::RemoveDevice(_)))
                    .collect(),
            }
        }));
        let mut crossings = Self::default();
        for writer in &writers {
            for other in writers.iter().filter(|it| it.device != writer.device) {
                if !writer.removes(other) || !other.removes(writer) {
                    continue;
                }
                crossings.writers.insert(writer.device);
                let opposite = other.list_takings_of(writer, after);
                if opposite.is_empty() {
                    continue;
                }
                for taking in writer.list_takings_of(other, after) {
                    let history = joined.history(taking);
                    if history.is_disjoint(&opposite) {
                        crossings.heard.extend(history);
                        crossings.removed.insert(other.device);
                    }
                }
            }
        }
        crossings
    }
}

impl Writer<'_> {
    /// Returns whether this writer's removals end every grant of access that `other` has. One is
    /// not enough, because any member can give a device access and then end it.
    fn removes(&self, other: &Self) -> bool {
        let is_ended = |access| self.removals.iter().any(|one| ends(one, access));
        !other.access.is_empty() && other.access.iter().all(is_ended)
    }

    /// Returns this writer's valid removals of `other`. The removal of a key that both use is left
    /// out, because it favours neither.
    fn list_takings_of(&self, other: &Self, state: &State) -> BTreeSet<EventId> {
        let hits = |one: &Statement, writer: &Self| writer.access.iter().any(|it| ends(one, it));
        let removals = self.removals.iter();
        removals
            .filter(|one| hits(one, other) && !hits(one, self))
            .map(|one| one.id())
            .filter(|id| state.takings.contains(id))
            .collect()
    }
}

fn ends(removal: &Statement, access: &MemberDevice) -> bool {
    match removal.act() {
        Act::Remove(member) => *member == access.member,
        Act::RemoveDevice(device) => *device == access.device && removal.by().0 == access.member.0,
        _ => false,
    }
}
