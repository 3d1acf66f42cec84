//! The fake's circle topics: which are chosen, and copies from one topic to another.

use std::collections::BTreeMap;

use kukuri_domain::{EventId, PeerId, TopicId, VerifiedEvent};

use super::{MemoryStore, State};
use crate::{Origin, PostState, Records, circles::plain_record};

impl MemoryStore {
    /// Copies the choice of circle topics from the book's records.
    pub(in crate::testing) fn set_circles(&self, records: &Records) {
        let pair = |value: &Vec<u8>| {
            let circle = TopicId(value.as_slice().try_into().ok()?);
            let plain = plain_record(circle).find_in(records).ok()??;
            Some((circle, plain))
        };
        let mut state = self.state();
        state.plains = BTreeMap::from_iter(records.values().filter_map(pair));
        state.records.clone_from(records);
    }

    /// Records new receipts in the other one of a plain topic and its circle topic.
    pub(super) fn share_receipts(
        &self,
        topic: TopicId,
        peer: PeerId,
        grown: &[(EventId, PostState)],
    ) {
        let mut state = self.state();
        let mut pairs = state.plains.iter().flat_map(|(a, b)| [(*a, *b), (*b, *a)]);
        let Some((_, other)) = pairs.find(|(one, _)| *one == topic) else {
            return;
        };
        let other = state.topics.entry(other).or_default();
        let now = other.now;
        for (id, _) in grown {
            if let Some(own) = other.own_mut(id) {
                own.add_holder(peer, now);
            }
        }
    }
}

impl State {
    /// See [`crate::EventLog::transfer`].
    pub(super) fn transfer(
        &mut self,
        (from, to): (TopicId, TopicId),
        events: Vec<VerifiedEvent>,
        is_move: bool,
    ) {
        let now = self.now;
        let source = self.topics.entry(from).or_default();
        let rows = Vec::from_iter(events.iter().map(|event| source.row(&event.id()).cloned()));
        if is_move {
            source.remove(&Vec::from_iter(events.iter().map(VerifiedEvent::order)));
            source.resets_horizon = true;
        }
        let target = self.topics.entry(to).or_default();
        for (event, earlier) in events.into_iter().zip(rows) {
            let order = event.order();
            // As an own event it is stored also behind the horizon.
            let is_new = target.put(event, Origin::Local, now).is_new;
            if let Some(row) = target.rows.get_mut(&order)
                && (is_new || row.own.is_none())
            {
                // The database has one time for an event, in whatever topics it is.
                row.received_at = earlier
                    .as_ref()
                    .map_or(row.received_at, |it| it.received_at);
                row.own = earlier.and_then(|it| it.own);
            }
        }
    }
}
