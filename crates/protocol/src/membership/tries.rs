//! Schedules retries to peers, with growing pauses.
//!
//! Must never give up on a peer, because half of a network may be away for days.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::PeerId;
use rand::{Rng, RngExt as _};

/// The pauses between two tries, in milliseconds. The last one repeats.
const PAUSES_MS: [u64; 5] = [5_000, 10_000, 20_000, 40_000, 60_000];

/// The pauses for a device that waits to be admitted, whose peers may only need to be looked up.
const EAGER_PAUSES_MS: [u64; 6] = [500, 1_000, 2_000, 5_000, 20_000, 60_000];

/// The pauses for peers who may be gone for ever.
const PATIENT_PAUSES_MS: [u64; 7] = [5_000, 10_000, 20_000, 40_000, 60_000, 120_000, 300_000];

/// The least that each such peer adds to the last pause, so that many peers cost no more than a
/// few.
const PATIENT_PAUSE_PER_PEER_MS: u64 = 60_000;

/// When the network has changed, all peers are tried within this time, in milliseconds.
const ANEW_WITHIN_MS: u64 = 1_000;

/// When each peer is tried next.
#[derive(Debug)]
pub(super) struct Tries {
    peers: BTreeMap<PeerId, Try>,
    pauses_ms: &'static [u64],
    pause_per_peer_ms: u64,
}

impl Default for Tries {
    fn default() -> Self {
        Self {
            peers: BTreeMap::new(),
            pauses_ms: &PAUSES_MS,
            pause_per_peer_ms: 0,
        }
    }
}

#[derive(Debug, Clone, Copy, Default)]
struct Try {
    count: usize,
    at_ms: u64,
}

impl Tries {
    /// Creates a schedule with short pauses, for peers whose answer the user is waiting for.
    pub(super) fn eager() -> Self {
        Self {
            pauses_ms: &EAGER_PAUSES_MS,
            ..Self::default()
        }
    }

    /// Creates a schedule with long pauses, for peers who may be sought for months.
    pub(super) fn patient() -> Self {
        Self {
            pauses_ms: &PATIENT_PAUSES_MS,
            pause_per_peer_ms: PATIENT_PAUSE_PER_PEER_MS,
            ..Self::default()
        }
    }

    /// Adds a peer whose turn is at this time, unless it is there already.
    pub(super) fn add(&mut self, peer: PeerId, at_ms: u64) {
        let new = Try { count: 0, at_ms };
        self.peers.entry(peer).or_insert(new);
    }

    pub(super) fn retain(&mut self, keep: impl Fn(&PeerId) -> bool) {
        self.peers.retain(|peer, _| keep(peer));
    }

    pub(super) fn contains(&self, peer: PeerId) -> bool {
        self.peers.contains_key(&peer)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = PeerId> {
        self.peers.keys().copied()
    }

    /// Moves a peer's next try forward to this time, and adds the peer if it is missing.
    pub(super) fn hurry(&mut self, peer: PeerId, at_ms: u64) {
        self.add(peer, at_ms);
        if let Some(next) = self.peers.get_mut(&peer) {
            next.at_ms = next.at_ms.min(at_ms);
        }
    }

    /// Gives a peer a turn at this time, and begins its pauses anew.
    pub(super) fn restart(&mut self, peer: PeerId, at_ms: u64) {
        self.peers.insert(peer, Try { count: 0, at_ms });
    }

    /// Resets the pauses of all peers and tries each soon, because the network has changed.
    pub(super) fn begin_anew(&mut self, now_ms: u64, rng: &mut impl Rng) {
        for next in self.peers.values_mut() {
            let at_ms = now_ms + rng.random_range(0..ANEW_WITHIN_MS);
            *next = Try { count: 0, at_ms };
        }
    }

    /// Returns up to `most` peers that are due, and schedules their next try. Each pause is
    /// shortened at random by up to a quarter, so that devices that lost each other at the same
    /// moment do not retry in step.
    pub(super) fn take_due(&mut self, now_ms: u64, most: usize, rng: &mut impl Rng) -> Vec<PeerId> {
        self.take_due_except(&BTreeSet::new(), now_ms, most, rng)
    }

    /// Like `take_due`, but skips the `busy` peers, who stay due.
    pub(super) fn take_due_except(
        &mut self,
        busy: &BTreeSet<PeerId>,
        now_ms: u64,
        most: usize,
        rng: &mut impl Rng,
    ) -> Vec<PeerId> {
        let last = self.pauses_ms.len() - 1;
        let last_ms = self.pauses_ms[last].max(self.pause_per_peer_ms * self.peers.len() as u64);
        let peers = self.peers.iter_mut();
        let due = peers.filter(|(peer, next)| next.at_ms <= now_ms && !busy.contains(peer));
        let taken = due.take(most).map(|(peer, next)| {
            let pause_ms = *self.pauses_ms[..last].get(next.count).unwrap_or(&last_ms);
            next.at_ms = now_ms + rng.random_range(pause_ms * 3 / 4..=pause_ms);
            next.count += 1;
            *peer
        });
        taken.collect()
    }

    pub(super) fn next_ms(&self) -> Option<u64> {
        self.next_ms_except(&BTreeSet::new())
    }

    /// Returns the time of the next try of a peer that is not `busy`.
    pub(super) fn next_ms_except(&self, busy: &BTreeSet<PeerId>) -> Option<u64> {
        let idle = self.peers.iter().filter(|(peer, _)| !busy.contains(peer));
        idle.map(|(_, next)| next.at_ms).min()
    }
}

#[cfg(test)]
mod tests {
    use rand::{SeedableRng as _, rngs::StdRng};

    use super::*;

    #[test]
    fn the_pauses_grow() {
        let peer = PeerId([1; 32]);
        let mut tries = Tries::default();
        let mut rng = StdRng::seed_from_u64(1);
        tries.add(peer, 100);
        let mut tried = Vec::new();
        for _ in 0..7 {
            let at_ms = tries.next_ms().expect("it is there");
            assert_eq!(tries.take_due(at_ms - 1, 8, &mut rng), []);
            assert_eq!(tries.take_due(at_ms, 8, &mut rng), [peer]);
            tries.add(peer, 0);
            tried.push(at_ms);
        }
        let pauses = tried.windows(2).map(|two| two[1] - two[0]);
        for (pause, most) in pauses.zip([5_000, 10_000, 20_000, 40_000, 60_000, 60_000]) {
            assert!((most * 3 / 4..=most).contains(&pause), "{pause}");
        }
        tries.hurry(peer, 200);
        assert_eq!(tries.next_ms(), Some(200));

        let changed_ms = 1_000_000;
        tries.begin_anew(changed_ms, &mut rng);
        let at_ms = tries.next_ms().expect("it is there");
        assert!((changed_ms..changed_ms + ANEW_WITHIN_MS).contains(&at_ms));
        assert_eq!(tries.take_due(at_ms, 8, &mut rng), [peer]);
        let pause_ms = tries.next_ms().expect("it is there") - at_ms;
        assert!(pause_ms <= PAUSES_MS[0], "{pause_ms}");
    }
}
