//! Two limiters for `serving`, which sends files to other members.
//!
//! `Slots` limits how many streams or uploads run at once: in all, for one peer, and for public topics. `Pacer` limits
//! a rate, such as the bytes uploaded in a second.

use std::{collections::HashMap, sync::Mutex, time::Duration};

use kukuri_domain::PeerId;
use tokio::time::{Instant, sleep_until};

use super::lock;

/// A rate limiter. Each caller waits for a turn, and the turns follow one another.
#[derive(Default)]
pub(super) struct Pacer {
    /// When the next turn begins.
    next: Mutex<Option<Instant>>,
}

impl Pacer {
    /// Waits for the caller's turn, and delays the next turn by `cost`. A turn within `burst` from now starts at once.
    pub(super) async fn wait(&self, cost: Duration, burst: Duration) {
        let now = Instant::now();
        let turn = {
            let mut next = lock(&self.next);
            let turn = next.map_or(now, |next| next.max(now));
            *next = Some(turn + cost);
            turn
        };
        if turn > now + burst {
            sleep_until(turn - burst).await;
        }
    }
}

#[derive(Clone, Copy)]
pub(super) struct Limits {
    pub(super) per_peer: usize,
    /// The limit for all public topics together, including peers who are not members of the private topic they ask
    /// about.
    pub(super) public: usize,
    pub(super) total: usize,
}

/// Counts the slots that each peer holds, in public and in private topics.
pub(super) struct Slots {
    limits: Limits,
    /// The number of slots taken, by peer and by whether they are for a public topic.
    taken: Mutex<HashMap<(PeerId, bool), usize>>,
}

/// A taken slot. Dropping it frees the slot.
pub(super) struct Slot<'a>(&'a Slots, (PeerId, bool));

impl Slots {
    pub(super) fn new(limits: Limits) -> Self {
        Self {
            limits,
            taken: Mutex::default(),
        }
    }

    /// Takes a slot, or returns `None` if that would exceed a limit.
    pub(super) fn take(&self, peer: PeerId, is_public: bool) -> Option<Slot<'_>> {
        let mut taken = lock(&self.taken);
        let count = |counts: &dyn Fn(&(PeerId, bool)) -> bool| -> usize {
            taken
                .iter()
                .filter(|(holder, _)| counts(holder))
                .map(|(_, slots)| slots)
                .sum()
        };
        let is_free = count(&|_| true) < self.limits.total
            && count(&|(holder, _)| *holder == peer) < self.limits.per_peer
            && (!is_public || count(&|(_, is_public)| *is_public) < self.limits.public);
        is_free.then(|| {
            *taken.entry((peer, is_public)).or_default() += 1;
            Slot(self, (peer, is_public))
        })
    }
}

impl Drop for Slot<'_> {
    fn drop(&mut self) {
        let mut taken = lock(&self.0.taken);
        taken.entry(self.1).and_modify(|slots| *slots -= 1);
        taken.retain(|_, slots| *slots > 0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strangers_leave_slots_to_private_topics() {
        let slots = Slots::new(Limits {
            per_peer: 4,
            public: 12,
            total: 16,
        });
        let take = |peers: std::ops::Range<u8>, is_public| {
            let wanted = peers.flat_map(|peer| [PeerId([peer; 32]); 5]);
            Vec::from_iter(wanted.filter_map(|peer| slots.take(peer, is_public)))
        };
        let one = take(0..1, true);
        let strangers = take(1..9, true);
        let family = take(9..19, false);
        assert_eq!([one.len(), strangers.len(), family.len()], [4, 8, 4]);
        drop(one);
        assert_eq!(take(20..29, true).len(), 4);
    }
}
