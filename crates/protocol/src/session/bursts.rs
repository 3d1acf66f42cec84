//! The one rule for all topics: gossip carries a trickle, and everything else is offered and fetched (ADR 0094).
//!
//! Gossip pushes each message to every member, however slow their line is. An offer names only ids, one call at a time
//! to each neighbour, and the neighbour fetches the events at its own pace. It then offers them on to its other
//! neighbours. Must never offer an event that is not committed: a peer distrusts a member that names events and does
//! not give them.

use kukuri_domain::{
    AuthorId, EventId, EventOrder, Now, PeerId,
    event::SeenSet,
    limits::{
        AUTHOR_EVENTS_PER_SECOND, DELAYED_EVENTS_MAX, IDS_PER_FRAME_MAX, IDS_PER_REQUEST_MAX,
        PEER_EVENTS_PER_SECOND,
    },
    wire::{GossipFrame, last_cut},
};
use kukuri_ports::SyncRequest;

use super::{
    AUTHOR_BUCKETS_MAX, Effect, PEER_BUCKETS_MAX, Session,
    bucket::{Buckets, Rate},
};

/// Ids that wait for one neighbour. Beyond it the oldest go, and the next summary finds them.
const OFFERS_PER_PEER_MAX: usize = 16 * IDS_PER_REQUEST_MAX;

/// The trickle, in bytes: half of what a line of 256 kbit/s carries.
const TRICKLE: Rate = Rate {
    per_second: 16_000,
    burst: 80_000,
};

/// A shorter frame counts as this many bytes. So the trickle has at most half the events that a receiver takes from one
/// author, which leaves room for this person's other devices.
const FRAME_BYTES_LEAST: u32 = TRICKLE.per_second / (AUTHOR_EVENTS_PER_SECOND / 2);

/// What a public topic offers on of one author's events. The rate is the one at which members take an author's events
/// from gossip, and the burst is as many as may wait for that.
const PASSED_ON_PER_AUTHOR: Rate = Rate {
    per_second: AUTHOR_EVENTS_PER_SECOND,
    burst: DELAYED_EVENTS_MAX as u32,
};

/// The same for the events that one peer gave, because a stranger can invent authors.
const PASSED_ON_PER_GIVER: Rate = Rate {
    per_second: PEER_EVENTS_PER_SECOND,
    burst: 2 * PASSED_ON_PER_AUTHOR.burst,
};

/// What a node hands to gossip. Each has a trickle of its own, so that other people's bursts leave room for its posts.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Gossiped {
    OwnEvents,
    FetchedIds,
}

/// A new event that came over a stream, from the mailbox or from the plain topic.
pub(super) struct Learned {
    pub(super) order: EventOrder,
    pub(super) author: AuthorId,
    pub(super) giver: PeerId,
}

pub(super) struct Bursts {
    trickles: Buckets<Gossiped>,
    /// Events that were offered to this node, and so are on their way through the topic.
    pub(super) offered: SeenSet,
    passed_on_per_author: Buckets<AuthorId>,
    passed_on_per_giver: Buckets<PeerId>,
}

impl Default for Bursts {
    fn default() -> Self {
        Self {
            trickles: Buckets::new(TRICKLE, 2),
            offered: SeenSet::new(OFFERS_PER_PEER_MAX),
            passed_on_per_author: Buckets::new(PASSED_ON_PER_AUTHOR, AUTHOR_BUCKETS_MAX),
            passed_on_per_giver: Buckets::new(PASSED_ON_PER_GIVER, PEER_BUCKETS_MAX),
        }
    }
}

impl Session {
    /// Whether the trickle has room for this frame; takes the room if so.
    pub(super) fn may_gossip(&mut self, what: Gossiped, frame: &[u8], now: Now) -> bool {
        let bytes = u32::try_from(frame.len()).unwrap_or(u32::MAX);
        let trickles = &mut self.bursts.trickles;
        trickles.take_many(what, bytes.max(FRAME_BYTES_LEAST), now.mono_ms)
    }

    /// Tells the other neighbours of events that gossip did not bring, and so does not carry on.
    ///
    /// Gossip names the newest. Events that were offered to this node are offered on. So are recent ones that gossip
    /// did not name, because a summary leaves out the last seconds. The rest is history, which most neighbours have:
    /// a summary shows who does not.
    pub(super) fn pass_on(&mut self, mut learned: Vec<Learned>, now: Now) {
        let is_giver = |peer: &PeerId| learned.iter().all(|event| event.giver == *peer);
        if learned.is_empty() || self.neighbours.keys().all(is_giver) {
            return;
        }
        learned.sort_by_key(|event| event.order);
        let mut unnamed = learned.len().saturating_sub(IDS_PER_FRAME_MAX);
        let newest = learned[unnamed..].iter().map(|event| event.order.id);
        let frame = GossipFrame::Have(newest.collect()).encode();
        if self.may_gossip(Gossiped::FetchedIds, &frame, now) {
            self.push(Effect::BroadcastNeighbours(frame.into()));
        } else {
            unnamed = learned.len();
        }

        let cut = last_cut(now.unix);
        let mut offers = Vec::new();
        let mut is_summary_due = false;
        for (index, event) in learned.iter().enumerate() {
            let is_named = index >= unnamed;
            let is_news = self.bursts.offered.contains(&event.order.id)
                || !is_named && event.order.at() >= cut;
            if is_news && self.may_offer_on(event, now) {
                offers.push((event.order.id, event.giver));
            } else {
                is_summary_due |= !is_named;
            }
        }
        self.offer(&offers);
        if is_summary_due {
            self.tell_that_it_changed(now);
        }
    }

    /// Whether the event may be offered on; takes its tokens if so. Only members write in a private topic.
    fn may_offer_on(&mut self, event: &Learned, now: Now) -> bool {
        let is_private = self.is_private();
        let authors = &mut self.bursts.passed_on_per_author;
        let givers = &mut self.bursts.passed_on_per_giver;
        is_private
            || authors.take(event.author, now.mono_ms) && givers.take(event.giver, now.mono_ms)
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
