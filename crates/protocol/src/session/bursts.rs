//! Bursts in a private topic: more events than gossip takes from one author.
//!
//! Owns the choice between gossip and an offer, and the offers, one call at a time to each neighbour. A
//! neighbour fetches what it is offered, and answers pass no token bucket. Must never offer an event that is
//! not committed: a peer distrusts a member that names events and does not give them.

use kukuri_domain::{
    AuthorId, EventId, Now, PeerId,
    limits::{AUTHOR_EVENTS_BURST, AUTHOR_EVENTS_PER_SECOND, IDS_PER_REQUEST_MAX},
};
use kukuri_ports::SyncRequest;

use super::{
    Effect, Session,
    bucket::{Buckets, Rate},
};

/// Ids that wait for one neighbour. Beyond it the oldest go, and the next summary finds them.
const OFFERS_PER_PEER_MAX: usize = 16 * IDS_PER_REQUEST_MAX;

/// The bucket for own events by gossip. It is half of a receiver's, because this person's other devices
/// share that, and the network delivers in lumps.
pub(super) fn own_bucket() -> Buckets<AuthorId> {
    let rate = Rate {
        per_second: AUTHOR_EVENTS_PER_SECOND / 2,
        burst: AUTHOR_EVENTS_BURST / 2,
    };
    Buckets::new(rate, 1)
}

impl Session {
    /// Whether the next own event goes by gossip; takes a token if so. In a public topic each one does.
    pub(super) fn may_gossip(&mut self, now: Now) -> bool {
        !self.is_private() || self.own_bucket.take(self.author, now.mono_ms)
    }

    /// Offers stored events to each neighbour, except to the one that gave them.
    pub(super) fn offer(&mut self, events: &[(EventId, PeerId)]) {
        if events.is_empty() {
            return;
        }
        for (peer, neighbour) in &mut self.neighbours {
            let offers = &mut neighbour.offers;
            let lacking = events.iter().filter(|(_, giver)| giver != peer);
            offers.extend(lacking.map(|(id, _)| *id));
            let beyond = offers.len().saturating_sub(OFFERS_PER_PEER_MAX);
            offers.drain(..beyond);
            self.counters.dropped += beyond as u64;
        }
        for peer in self.neighbours() {
            self.call_offer(peer);
        }
    }

    /// Sends the next offer. After a failed one, a run finds what the neighbour lacks.
    pub(super) fn offer_ended(&mut self, peer: PeerId, has_failed: bool, now: Now) {
        let Some(neighbour) = self.neighbours.get_mut(&peer) else {
            return;
        };
        // A run's offer ends here too, and must not start another run.
        if std::mem::take(&mut neighbour.is_being_offered) && has_failed {
            neighbour.offers.clear();
            self.sync_with(peer, now);
        }
        self.call_offer(peer);
    }

    fn call_offer(&mut self, peer: PeerId) {
        let Some(neighbour) = self.neighbours.get_mut(&peer) else {
            return;
        };
        if !self.may_talk {
            // A run follows when this device may talk again.
            neighbour.offers.clear();
        }
        if neighbour.is_being_offered || neighbour.offers.is_empty() {
            return;
        }
        let count = neighbour.offers.len().min(IDS_PER_REQUEST_MAX);
        let ids = neighbour.offers.drain(..count).collect();
        neighbour.is_being_offered = true;
        self.push(Effect::Request {
            peer,
            request: SyncRequest::Offer { ids, more: false },
        });
    }
}
