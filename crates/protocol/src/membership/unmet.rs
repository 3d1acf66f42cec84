//! Seeks the members who cannot find this device, because their logs may not name it.
//!
//! A member who was offline may know a person only by a device that has since been lost, and would
//! stay connected to its thief. A restored device may have its access through a log that nobody
//! else has. So a device that was restored, or that adds or removes another, dials the members
//! until it has compared logs with each, even across restarts. While it is calling, it adds every
//! device that it learns of. The list outlasts the calls.
//!
//! A newcomer does the same more slowly, because an absent member may return when nobody whom their
//! log names is left.

use kukuri_domain::{Now, PeerId};
use kukuri_ports::{RecordKey, Records};

use super::{Membership, asking::About, records, tries::Tries};
use crate::safeguard::Safeguard;

/// The endpoints that this device seeks until it has compared logs with them.
const UNMET: RecordKey<Vec<PeerId>> = records::make_key("membership/unmet");

/// The most comparisons of logs that may be running when another one begins.
const ASKED_AT_ONCE_MAX: usize = 8;

/// Time between a newcomer's first tries of two devices, in milliseconds.
const NEXT_AFTER_MS: u64 = 60_000;

/// The peers that a stored topic still seeks.
pub(super) fn stored(stored: &Records) -> Tries {
    let mut unmet = Tries::patient();
    for peer in records::read(stored, &UNMET).unwrap_or_default() {
        unmet.add(peer, 0);
    }
    unmet
}

impl Membership {
    pub(super) fn seek(&mut self, peers: impl IntoIterator<Item = PeerId>, now: Now) {
        for peer in peers.into_iter().filter(|peer| *peer != self.me.endpoint) {
            self.unmet.restart(peer, now.mono_ms);
        }
        self.store_unmet();
    }

    pub(super) fn seek_everybody(&mut self, now: Now) {
        let places = self.state.places.iter();
        self.seek(Vec::from_iter(places.map(|place| place.endpoint)), now);
    }

    /// Seeks all devices one after another, because this device has just been admitted.
    pub(super) fn seek_as_newcomer(&mut self, now: Now) {
        if !Safeguard::SeekAsNewcomer.is_on() {
            return;
        }
        let peers = self.state.places.iter().map(|place| place.endpoint);
        for (turn, peer) in (1..).zip(peers.filter(|peer| *peer != self.me.endpoint)) {
            self.unmet.add(peer, now.mono_ms + turn * NEXT_AFTER_MS);
        }
        self.store_unmet();
    }

    /// Records that `peer` has compared logs with this device.
    pub(super) fn met(&mut self, peer: PeerId) {
        if self.unmet.contains(peer) {
            self.unmet.retain(|other| *other != peer);
            self.store_unmet();
        }
    }

    pub(super) fn dial_unmet(&mut self, now: Now) -> Option<u64> {
        self.unmet.next_ms().filter(|_| self.is_in())?;
        self.unmet.retain(|peer| self.state.has_place(*peer));
        let busy = self.peers_asked(|about| matches!(about, About::Log | About::Show));
        let free = ASKED_AT_ONCE_MAX.saturating_sub(busy.len());
        for peer in self
            .unmet
            .take_due_except(&busy, now.mono_ms, free, &mut self.rng)
        {
            self.compare_with(peer);
        }
        // Peers that are already due need no timer. They are asked when another one has answered.
        let next_ms = self.unmet.next_ms_except(&busy);
        next_ms.filter(|at_ms| *at_ms > now.mono_ms)
    }

    fn store_unmet(&mut self) {
        let peers: Vec<PeerId> = self.unmet.all().collect();
        if peers.is_empty() {
            self.ledger.delete_record(&UNMET)
        } else {
            self.ledger.set_record(&UNMET, &peers)
        }
    }
}
