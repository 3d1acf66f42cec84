//! What a circle topic does besides: it follows its circle.
//!
//! Must never store an event of somebody who has left the circle, also not one that was waiting.

use std::sync::Arc;

use kukuri_domain::{Now, VerifiedEvent, circle::Circle, event::SeenSet, limits::SEEN_EVENTS_MAX};

use super::{
    Arrival, CommitToken, Session,
    storing::{PendingCommit, Taken},
};

impl Session {
    /// How the events of a commit that is under way arrived.
    pub fn arrival_of(&self, commit: CommitToken) -> Arrival {
        match self.commits.get(&commit) {
            Some(PendingCommit::Taken { events, .. }) if !events.is_empty() => events[0].arrival,
            _ => Arrival::Local,
        }
    }

    /// The page or the labels have changed.
    pub(super) fn circle_changed(&mut self, circle: Arc<Circle>) {
        let has_changed =
            |last: Arc<Circle>| last.roles().any(|(key, was)| circle.role(key) != was);
        if self.circle.replace(circle.clone()).is_some_and(has_changed) {
            // It has the ids of events that move aside, and those may not all come back.
            self.seen = SeenSet::new(SEEN_EVENTS_MAX);
        }
    }

    /// Compares sets with every neighbour: they may hold what was refused before the circle grew.
    pub(super) fn circle_grew(&mut self, now: Now) {
        for peer in self.neighbours() {
            self.sync_with(peer, now);
        }
    }

    /// Whether the circle allows an event. Every other topic allows all.
    pub(super) fn circle_takes(&self, event: &VerifiedEvent) -> bool {
        let circle = self.circle.as_ref();
        circle.is_none_or(|circle| circle.takes(event))
    }

    /// Drops the events whose authors left the circle while the events waited.
    pub(super) fn drop_outsiders(&mut self, events: &mut Vec<Taken>) {
        let gone = Vec::from_iter(events.extract_if(.., |it| !self.circle_takes(&it.event)));
        for taken in gone {
            self.counters.refused += 1;
            self.in_flight.release(taken.event.id());
        }
    }
}
