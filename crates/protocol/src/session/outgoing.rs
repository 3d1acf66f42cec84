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

use super::{
    Arrival, Effect, PostRefused, PostToken, Session, Timer, bursts::Gossiped,
    storing::PendingCommit,
};
use crate::session::Event;

/// Own events that [`Effect::LoadUnsent`] loads at once.
pub const UNSENT_PER_LOAD_MAX: u32 = 256;

/// Milliseconds between two such loads. The sync with a new neighbour brings it a long backlog sooner.
const UNSENT_EVERY_MS: u64 = 1_000;

/// Own events that are remembered as sent, some loads' worth: the store's note of it may
/// come later than the next load.
pub(super) const SENT_REMEMBERED_MAX: usize = 4_096;

/// Own events that go out together.
#[derive(Default)]
struct Sending {
    /// Their ids, by the number of neighbours that take them.
    ids: BTreeMap<u32, Vec<EventId>>,
    gossiped: Vec<Bytes>,
    offered: Vec<(EventId, PeerId)>,
}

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
        let mut sending = Sending::default();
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
                self.add_to(&mut sending, &event, sent_to, now);
            }
            if is_new {
                self.show(event, Arrival::Local, now);
            }
        }
        self.send(sending);
    }

    /// Chooses between gossip and an offer for an own event, which so many neighbours take.
    fn add_to(&mut self, sending: &mut Sending, event: &SignedEvent, takers: u32, now: Now) {
        let id = event.id();
        self.sent.insert(id);
        sending.ids.entry(takers).or_default().push(id);
        let frame = GossipFrame::announcing(event.to_wire(), self.topic.visibility);
        if self.may_gossip(Gossiped::OwnEvents, &frame, now) {
            sending.gossiped.push(frame.into());
        } else {
            sending.offered.push((id, self.local));
        }
    }

    fn send(&mut self, sending: Sending) {
        for (neighbours, ids) in sending.ids {
            self.push(Effect::RecordSent { ids, neighbours });
        }
        self.offer(&sending.offered);
        // Last, since the runtime goes on with the task that it woke last.
        for frame in sending.gossiped {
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
        let mut sending = Sending::default();
        let mut states = Vec::new();
        for event in events {
            let id = event.id();
            let takers = self.takers(event.order().at(), now);
            // A commit that is about to be announced broadcasts by itself.
            if takers == 0 || self.sent.contains(&id) || self.in_flight.is_accepted(&id) {
                continue;
            }
            self.seen.insert(id);
            self.add_to(&mut sending, &event, takers, now);
            let state = PostState {
                sent_to: takers,
                held_by: 0,
            };
            states.push((id, state));
        }
        if states.is_empty() {
            return;
        }
        self.send(sending);
        self.held(states);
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
}
