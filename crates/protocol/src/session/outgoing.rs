//! Own posts on their way out.
//!
//! Owns the answer to the caller that posts, and the sending of what was written while nobody was there.
//! Must never hand to gossip what the store has not.

use std::{collections::BTreeMap, iter};

use bytes::Bytes;
use kukuri_domain::{
    EventId, Now, PeerId, SignedEvent, VerifiedEvent,
    event::{AdmissionError, admit, may_lie_ahead},
    wire::GossipFrame,
};
use kukuri_ports::{Origin, PostState};

use super::{Arrival, Effect, PostRefused, PostToken, Session, Timer, storing::PendingCommit};
use crate::session::Event;

/// Own events that [`Effect::LoadUnsent`] loads at once: a quarter second of broadcasts, paced
/// so that the neighbours' buckets are not overrun.
pub const UNSENT_PER_LOAD_MAX: u32 = 256;

/// Milliseconds between two such loads. 256 a second stay below what a peer accepts unasked
/// ([`kukuri_domain::limits::PEER_EVENTS_PER_SECOND`]).
const UNSENT_EVERY_MS: u64 = 1_000;

/// Own events that are remembered as broadcast, some loads' worth: the store's note of it may
/// come later than the next load.
pub(super) const SENT_REMEMBERED_MAX: usize = 4_096;

impl Session {
    /// Has the own posts that the topic takes stored in one transaction.
    pub(super) fn post(&mut self, posts: Vec<(PostToken, VerifiedEvent)>, now: Now) {
        let mut taken = Vec::with_capacity(posts.len());
        for (token, event) in posts {
            if let Err(refused) = self.check_own(&event, now) {
                let result = Err(refused);
                self.push(Effect::PostDone { token, result });
                continue;
            }
            let fingerprint = self.in_flight.fingerprint(&event.clone().into_signed());
            self.in_flight.accept(event.id(), fingerprint);
            taken.push((token, event));
        }
        if !taken.is_empty() {
            let events = taken.iter().map(|(_, event)| event.clone()).collect();
            self.commit(events, Origin::Local, PendingCommit::Posts(taken));
        }
    }

    fn check_own(&self, event: &VerifiedEvent, now: Now) -> Result<(), PostRefused> {
        if !self.may_write() || !self.circle_takes(event) {
            return Err(PostRefused::NotAMember);
        }
        match admit(event, self.topic.tag(), now.unix) {
            Err(AdmissionError::Future) if may_lie_ahead(event) => Ok(()),
            admitted => admitted.map_err(PostRefused::NotAdmitted),
        }
    }

    /// Answers, shows and sends own posts that are in the store.
    pub(super) fn posts_stored(
        &mut self,
        posts: Vec<(PostToken, VerifiedEvent)>,
        is_new: &[bool],
        now: Now,
    ) {
        let mut sent: BTreeMap<u32, Vec<EventId>> = BTreeMap::new();
        let mut frames = Vec::new();
        let mut offered = Vec::new();
        let is_new = is_new.iter().copied().chain(iter::repeat(false));
        for ((token, event), is_new) in posts.into_iter().zip(is_new) {
            let event = event.into_signed();
            let id = event.id();
            self.record_stored(id, is_new);
            let sent_to = self.takers(event.order().at(), now);
            let result = Ok(PostState {
                sent_to,
                held_by: 0,
            });
            self.push(Effect::PostDone { token, result });
            self.wrote(event.order().at(), now);
            if sent_to > 0 {
                self.sent.insert(id);
                sent.entry(sent_to).or_default().push(id);
                if self.may_gossip(now) {
                    frames.push(self.announcing(&event));
                } else {
                    offered.push((id, self.local));
                }
            }
            if is_new {
                self.show(event, Arrival::Local, now);
            }
        }
        for (neighbours, ids) in sent {
            self.push(Effect::RecordSent { ids, neighbours });
        }
        self.offer(&offered);
        // Last, since the runtime goes on with the task that it woke last.
        for frame in frames {
            self.push(Effect::Broadcast(frame));
        }
    }

    /// Own posts go out from now on, or wait. While they wait, what others wrote is still fetched.
    pub(super) fn may_talk(&mut self, may_talk: bool, now: Now) {
        if std::mem::replace(&mut self.may_talk, may_talk) || !may_talk {
            return;
        }
        self.load_unsent();
        // None of them was offered anything yet.
        let neighbours: Vec<PeerId> = self.neighbours.keys().copied().collect();
        for peer in neighbours {
            self.sync_with(peer, now);
        }
    }

    /// Whether own posts go out.
    pub fn is_allowed_to_talk(&self) -> bool {
        self.may_talk
    }

    /// Asks for own events that nobody was sent yet.
    pub(super) fn load_unsent(&mut self) {
        if self.may_talk && !self.is_loading_unsent && !self.neighbours.is_empty() {
            self.is_loading_unsent = true;
            self.push(Effect::LoadUnsent);
        }
    }

    /// Sends own stored events that nobody was sent yet, but for those that nobody takes yet.
    pub(super) fn unsent(&mut self, events: Vec<SignedEvent>, now: Now) {
        self.is_loading_unsent = false;
        let may_be_more = events.len() >= UNSENT_PER_LOAD_MAX as usize;
        let mut sent: BTreeMap<u32, Vec<EventId>> = BTreeMap::new();
        for event in events {
            let id = event.id();
            let takers = self.takers(event.order().at(), now);
            // A commit that is about to be announced broadcasts by itself.
            if takers == 0 || self.sent.contains(&id) || self.in_flight.is_accepted(&id) {
                continue;
            }
            self.seen.insert(id);
            self.sent.insert(id);
            self.push(Effect::Broadcast(self.announcing(&event)));
            sent.entry(takers).or_default().push(id);
        }
        if sent.is_empty() {
            return;
        }
        for (neighbours, ids) in sent {
            self.push(Effect::RecordSent {
                ids: ids.clone(),
                neighbours,
            });
            let state = PostState {
                sent_to: neighbours,
                held_by: 0,
            };
            self.held(ids.into_iter().map(|id| (id, state)).collect());
        }
        if may_be_more {
            self.push(Effect::StartTimer {
                timer: Timer::Unsent,
                after_ms: UNSENT_EVERY_MS,
            });
        }
    }

    /// Own posts came further.
    pub(super) fn held(&mut self, held: Vec<(EventId, PostState)>) {
        for (id, state) in held {
            self.push(Effect::Emit(Event::PostState { id, state }));
        }
    }

    fn announcing(&self, event: &SignedEvent) -> Bytes {
        GossipFrame::announcing(event.to_wire(), self.topic.visibility).into()
    }
}
