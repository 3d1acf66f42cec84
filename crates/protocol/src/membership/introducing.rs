//! Showing a log that names no other person.
//!
//! An old backup, or the owner's file alone, does not say who has joined since. So such a log is shown
//! to neighbours, configured peers and the peers of the file, until one answers with the rest. Must
//! never show it to a device that it has put out.

use std::collections::BTreeSet;

use kukuri_domain::{
    AuthorId, Now, PeerId,
    limits::OWNER_KEY_PEERS_MAX,
    roster::{Act, Log},
};

use super::{Membership, asking::About};
use crate::safeguard::Safeguard;

impl Membership {
    /// Shows the log to a peer without a place, if it names no other person.
    pub(super) fn introduce_to(&mut self, peer: PeerId) {
        if Safeguard::ShowLogToNeighbours.is_on() && self.knows_nobody() {
            self.former_peers.hurry(peer, 0);
        }
    }

    pub(super) fn ask_former_peers(&mut self, now: Now) -> Option<u64> {
        self.former_peers.next_ms().filter(|_| self.is_in())?;
        let (is_needed, named) = (self.knows_nobody(), self.endpoints_named(None));
        let peers = &mut self.former_peers;
        peers.retain(|peer| is_needed && !named.contains(peer));
        for peer in peers.take_due(now.mono_ms, OWNER_KEY_PEERS_MAX, &mut self.rng) {
            if !self.is_asking(peer, About::Show) {
                self.show_log(peer);
            }
        }
        let next_ms = self.former_peers.next_ms();
        next_ms.filter(|at_ms| *at_ms > now.mono_ms)
    }

    /// The endpoints of all devices that the log names, in or out: those of one person, or everybody's.
    pub(super) fn endpoints_named(&self, person: Option<AuthorId>) -> BTreeSet<PeerId> {
        let (mut keys, mut endpoints) = (BTreeSet::new(), BTreeSet::new());
        for statement in self.log.iter().flat_map(Log::statements) {
            match statement.act() {
                Act::Join(join) if person.is_none_or(|person| person == join.claim.person) => {
                    keys.insert(statement.by());
                    endpoints.insert(join.claim.endpoint);
                }
                Act::Device { endpoint, .. } if keys.contains(&statement.by()) => {
                    endpoints.insert(*endpoint);
                }
                _ => {}
            }
        }
        endpoints
    }

    /// Whether the log names no other person, present or former.
    fn knows_nobody(&self) -> bool {
        let mut statements = self.log.iter().flat_map(Log::statements);
        !statements
            .any(|one| matches!(one.act(), Act::Join(join) if join.claim.person != self.me.person))
    }
}
