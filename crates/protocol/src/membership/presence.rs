//! Tracks the gossip neighbours, and the devices that were heard from recently.
//!
//! Must never treat a peer as a member only because it is a neighbour: gossip admits any device
//! that knows the secret.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{EventId, Now, PeerId};

/// How long a device counts as seen, in milliseconds.
const SEEN_MS: u64 = 10 * 60_000;

/// The devices around this one.
#[derive(Debug, Default)]
pub(super) struct Presence {
    neighbours: BTreeSet<(PeerId, EventId)>,
    seen_at_ms: BTreeMap<PeerId, u64>,
}

impl Presence {
    pub(super) fn up(&mut self, epoch: EventId, peer: PeerId, now: Now) {
        self.neighbours.insert((peer, epoch));
        self.see(peer, now);
    }

    pub(super) fn down(&mut self, epoch: EventId, peer: PeerId, now: Now) {
        self.neighbours.remove(&(peer, epoch));
        self.see(peer, now);
    }

    /// Records that this device was heard from.
    pub(super) fn see(&mut self, peer: PeerId, now: Now) {
        self.seen_at_ms.insert(peer, now.mono_ms);
    }

    pub(super) fn has(&self, peer: PeerId) -> bool {
        let range = (peer, EventId([0; 32]))..=(peer, EventId([0xff; 32]));
        self.neighbours.range(range).next().is_some()
    }

    pub(super) fn has_in(&self, epoch: EventId, peer: PeerId) -> bool {
        self.neighbours.contains(&(peer, epoch))
    }

    /// The neighbours, whatever the epoch.
    pub(super) fn neighbours(&self) -> BTreeSet<PeerId> {
        self.neighbours.iter().map(|(peer, _)| *peer).collect()
    }

    /// Returns the current neighbours, and the devices that were seen within the last `ms`.
    pub(super) fn seen_within(&self, ms: u64, now: Now) -> impl Iterator<Item = PeerId> {
        let since = now.mono_ms.saturating_sub(ms);
        let seen = self.seen_at_ms.iter();
        let seen = seen.filter(move |(peer, at)| **at >= since || self.has(**peer));
        seen.map(|(peer, _)| *peer)
    }

    /// Returns the devices that were seen recently. They take part in the lot for a new epoch.
    pub(super) fn seen_lately(&self, now: Now) -> impl Iterator<Item = PeerId> {
        self.seen_within(SEEN_MS, now)
    }
}
