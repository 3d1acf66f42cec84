//! Commits and what follows from them.
//!
//! Owns the moment at which an event becomes known: seen-set, notice, broadcast, receipts and
//! telling on all begin here. Must never do any of that before the store said so.

use std::{collections::BTreeMap, iter, mem};

use kukuri_domain::{
    EventId, Now, PeerId, SignedEvent, VerifiedEvent,
    event::{Meaning, Reply},
    limits::IDS_PER_FRAME_MAX,
    mailbox::find_post_of,
    roster::KEY_REQUEST_KIND,
};
use kukuri_ports::Origin;

use super::{
    Arrival, CommitToken, Effect, PostRefused, PostToken, Session, bursts::Learned,
    stalled::Refusal,
};
use crate::session::Event;

/// A genuine, admitted event of a peer.
pub(super) struct Taken {
    pub(super) event: VerifiedEvent,
    pub(super) from: PeerId,
    pub(super) arrival: Arrival,
    /// Whether it came from who may have written it.
    pub(super) is_direct: bool,
}

/// A commit that is under way.
pub(super) enum PendingCommit {
    /// Own posts.
    Posts(Vec<(PostToken, VerifiedEvent)>),
    /// Events of peers.
    Taken {
        events: Vec<Taken>,
        /// Whose newest events they are, if they were fetched as such.
        newest_of: Option<PeerId>,
    },
}

impl Session {
    /// Has events of peers stored in one transaction.
    pub(super) fn commit_taken(&mut self, mut events: Vec<Taken>, newest_of: Option<PeerId>) {
        self.drop_outsiders(&mut events);
        if events.is_empty() {
            return;
        }
        let stored = events.iter().map(|taken| taken.event.clone()).collect();
        self.commit(
            stored,
            Origin::Peer,
            PendingCommit::Taken { events, newest_of },
        );
    }

    pub(super) fn commit(
        &mut self,
        events: Vec<VerifiedEvent>,
        origin: Origin,
        pending: PendingCommit,
    ) -> CommitToken {
        let commit = self.token();
        self.commits.insert(commit, pending);
        self.push(Effect::Commit {
            commit,
            events,
            origin,
        });
        commit
    }

    /// A commit succeeded.
    pub(super) fn committed(&mut self, commit: CommitToken, is_new: &[bool], now: Now) {
        match self.commits.remove(&commit) {
            Some(PendingCommit::Posts(posts)) => self.posts_stored(posts, is_new, now),
            Some(PendingCommit::Taken { events, newest_of }) => {
                self.taken_stored(events, is_new, newest_of, now);
            }
            None => {}
        }
        if !self.written.is_empty() {
            let written = mem::take(&mut self.written);
            self.push(Effect::ShowEntries(written));
        }
        self.resume_after_trial(commit, now);
    }

    /// A commit failed; peers may send its events again.
    pub(super) fn commit_failed(&mut self, commit: CommitToken, refusal: Refusal, now: Now) {
        match self.commits.remove(&commit) {
            Some(PendingCommit::Posts(posts)) => {
                for (token, event) in posts {
                    self.in_flight.release(event.id());
                    self.counters.not_stored += 1;
                    self.push(Effect::PostDone {
                        token,
                        result: Err(PostRefused::NotStored),
                    });
                }
            }
            Some(PendingCommit::Taken { events, .. }) => {
                self.counters.not_stored += events.len() as u64;
                for taken in &events {
                    self.in_flight.release(taken.event.id());
                }
                self.not_taken(commit, events, refusal, now);
            }
            None => {}
        }
    }

    fn taken_stored(
        &mut self,
        events: Vec<Taken>,
        is_new: &[bool],
        newest_of: Option<PeerId>,
        now: Now,
    ) {
        let mut new = 0;
        let mut learned = Vec::new();
        let mut own = BTreeMap::<_, Vec<_>>::new();
        let mut handed = Vec::new();
        let is_new = is_new.iter().copied().chain(iter::repeat(false));
        for (
            Taken {
                event,
                from,
                arrival,
                is_direct,
            },
            is_new,
        ) in events.into_iter().zip(is_new)
        {
            self.record_stored(event.id(), is_new);
            let learning = Learned {
                order: event.order(),
                author: event.author(),
                giver: from,
            };
            if from == self.local {
                // From the plain topic or the mailbox: it says nothing about gossip here, nor about any peer.
                if is_new {
                    self.acknowledge((event.id(), event.author()), from, false);
                    handed.push(learning);
                    self.show(event.into_signed(), arrival, now);
                }
                continue;
            }
            if !is_new {
                if arrival == Arrival::Live {
                    // A peer that repeats an old event does not make its author wait.
                    self.author_buckets.give_back(&event.author(), now.mono_ms);
                }
                if arrival == Arrival::Fetched && event.author() == self.author {
                    own.entry(from).or_default().push(event.id());
                }
                continue;
            }
            new += 1;
            self.acknowledge((event.id(), event.author()), from, is_direct);
            let event = event.into_signed();
            if arrival == Arrival::Fetched {
                learned.push(learning);
            }
            self.show(event, arrival, now);
        }
        for (peer, ids) in own {
            self.gave_own(peer, ids);
        }
        if let Some(peer) = newest_of.filter(|_| new > 0) {
            self.push(Effect::Emit(Event::Fetched { peer, new }));
        }
        if let Some(newest) = learned.iter().map(|event| event.order.at()).max() {
            self.learned(newest, now);
        }
        let stranger = learned
            .iter()
            .filter(|event| !self.neighbours.contains_key(&event.giver))
            .min_by_key(|event| event.order);
        if let Some(oldest) = stranger {
            self.learned_of_stranger(oldest.giver, oldest.order.at(), now);
        }
        learned.extend(handed);
        self.pass_on(learned, now);
    }

    pub(super) fn record_stored(&mut self, id: EventId, is_new: bool) {
        self.in_flight.release(id);
        self.seen.insert(id);
        if is_new {
            self.counters.stored += 1;
        } else {
            self.counters.duplicates += 1;
        }
    }

    /// Tells the screen of an event that was committed just now, and of what it says about others.
    pub(super) fn show(&mut self, event: SignedEvent, arrival: Arrival, now: Now) {
        match event.meaning() {
            // It came too late for anybody to read it (NIP-40).
            Meaning::Post { .. } if event.has_expired(now.unix) => {}
            Meaning::Post { reply } => {
                let changed = reply.map(|Reply { root, parent }| [root, parent]);
                if arrival == Arrival::Live {
                    self.deliveries.record(event.order().at(), now.unix);
                }
                // What it quotes is to be read.
                let quoting = event.quote().map(|_| event.id());
                let received_at = now.unix;
                self.push(Effect::Emit(Event::Post {
                    event,
                    received_at,
                    arrival,
                }));
                let changed = changed.into_iter().flatten().chain(quoting);
                let mut changed = changed.collect::<Vec<_>>();
                changed.dedup();
                self.show_changed(changed);
            }
            Meaning::Reaction { target, .. } | Meaning::Edit { target, .. } => {
                self.show_changed([target]);
            }
            Meaning::Deletion { targets } => {
                // A stranger may name thousands of posts that are not theirs.
                self.show_changed(targets.iter().copied().take(IDS_PER_FRAME_MAX));
                self.push(Effect::ShowTakenBack(targets));
            }
            Meaning::Profile(_) => {
                let author = event.author();
                self.push(Effect::ShowProfile(author));
            }
            // The engine finds out whether it wins its key, once for the whole commit.
            Meaning::Entry(entry) => {
                self.came_in_time(&entry.key, event.id());
                self.written.push(event.clone());
            }
            Meaning::Invitation(_) => self.push(Effect::OpenInvitation(event)),
            Meaning::Other if event.kind() == KEY_REQUEST_KIND => {
                self.push(Effect::RecordKeyRequest(event));
            }
            Meaning::Other if event.photo_of().is_some() => self.show_changed([event.id()]),
            Meaning::Other => self.show_changed(find_post_of(&event)),
            Meaning::Endpoint(_) => {}
        }
    }

    fn show_changed(&mut self, posts: impl IntoIterator<Item = EventId>) {
        for id in posts {
            self.push(Effect::Emit(Event::PostChanged { id }));
        }
    }
}
