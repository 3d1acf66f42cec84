//! A set of event ids that forgets the oldest when it is full, so that no peer can make it grow.

use std::collections::{HashSet, VecDeque};

use super::EventId;

/// The latest ids, up to a number.
#[derive(Debug, Clone)]
pub struct SeenSet {
    ids: HashSet<EventId>,
    order: VecDeque<EventId>,
    ids_max: usize,
}

impl SeenSet {
    /// An empty set with room for `ids_max` ids.
    pub fn new(ids_max: usize) -> Self {
        Self {
            ids: HashSet::new(),
            order: VecDeque::new(),
            ids_max,
        }
    }

    /// Whether the id is remembered.
    pub fn contains(&self, id: &EventId) -> bool {
        self.ids.contains(id)
    }

    /// Remembers an id, and forgets the oldest one if that is one too many.
    pub fn insert(&mut self, id: EventId) {
        if !self.ids.insert(id) {
            return;
        }
        self.order.push_back(id);
        if self.order.len() > self.ids_max
            && let Some(oldest) = self.order.pop_front()
        {
            self.ids.remove(&oldest);
        }
    }

    /// Forgets an id.
    pub fn remove(&mut self, id: &EventId) {
        if self.ids.remove(id) {
            self.order.retain(|known| known != id);
        }
    }

    /// All remembered ids, in no order.
    pub fn iter(&self) -> impl Iterator<Item = EventId> {
        self.ids.iter().copied()
    }

    /// Forgets all ids.
    pub fn clear(&mut self) {
        self.ids.clear();
        self.order.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(n: u8) -> EventId {
        EventId([n; 32])
    }

    #[test]
    fn the_oldest_is_forgotten_first_and_a_repetition_takes_no_room() {
        let mut seen = SeenSet::new(2);
        for n in [1, 2, 2, 1] {
            seen.insert(id(n));
        }
        assert!(seen.contains(&id(1)) && seen.contains(&id(2)));
        seen.insert(id(3));
        assert_eq!(
            [1, 2, 3].map(|n| seen.contains(&id(n))),
            [false, true, true]
        );
        assert_eq!((seen.ids.len(), seen.order.len()), (2, 2));
        seen.remove(&id(2));
        assert!(!seen.contains(&id(2)));
        assert_eq!((seen.ids.len(), seen.order.len()), (1, 1));
    }
}
