//! The neighbours and what is under way with each.
//!
//! Owns coming and going, and asking a neighbour for its newest events. Must never decide who
//! becomes a neighbour: that is discovery's.

use std::collections::VecDeque;

use kukuri_domain::{AuthorId, EventId, Now, PeerId, limits::NEWEST_MAX};
use kukuri_ports::SyncRequest;

use super::{Effect, Session};

/// Milliseconds after which a neighbour that failed to answer is asked once more: its database
/// may just have been busy.
pub(super) const RETRY_AFTER_MS: u64 = 2_000;

/// What is under way with a neighbour.
#[derive(Default)]
pub(super) struct Neighbour {
    /// Whether it is being asked for its newest events.
    is_asked_for_newest: bool,
    /// Whose endpoint it is.
    pub(super) author: Option<AuthorId>,
    /// Receipts that it is to be sent.
    pub(super) receipts: VecDeque<EventId>,
    /// Whether a call with receipts is under way.
    pub(super) is_receiving: bool,
    /// Events of a burst that it is to be offered.
    pub(super) offers: VecDeque<EventId>,
    /// Whether such an offer is under way.
    pub(super) is_being_offered: bool,
    /// Whether a run with it failed, and it was tried once more.
    pub(super) was_retried: bool,
    /// How many reconciliations in a row it did not answer, as if it were full.
    pub(super) unanswered: u32,
    /// How often a run with it was followed by another, to confirm that the sets are the same now.
    pub(super) confirmations: u32,
    /// When the first own event was stored since its last receipt.
    pub(super) owes_receipt_since_ms: Option<u64>,
    /// Whether its last summary showed a clock that is so wrong that it refuses our events, or we refuse its.
    pub(super) has_wrong_clock: bool,
    /// Whether it has answered, and so sends summaries.
    pub(super) speaks: bool,
    /// When its last summary came.
    pub(super) summary_at_ms: Option<u64>,
    /// When it became a neighbour.
    pub(super) since_ms: u64,
    /// Whether it has sent a gossip message since.
    pub(super) was_heard: bool,
    /// Whether it was asked once more to be a neighbour.
    pub(super) was_asked_again: bool,
}

impl Session {
    pub(super) fn neighbour_up(&mut self, peer: PeerId, now: Now) {
        if peer == self.local || self.neighbours.contains_key(&peer) {
            return;
        }
        let is_first = self.neighbours.is_empty();
        let neighbour = Neighbour {
            since_ms: now.mono_ms,
            ..Neighbour::default()
        };
        self.neighbours.insert(peer, neighbour);
        if is_first {
            self.start_hearing(now);
            self.load_unsent();
        }
        self.sync_with(peer, now);
        self.neighbours_moved();
    }

    pub(super) fn neighbour_down(&mut self, peer: PeerId) {
        if self.neighbours.remove(&peer).is_none() {
            return;
        }
        self.forget_summary_of(&peer);
        self.neighbours_moved();
        // Calls that are under way end by themselves, and so does a run.
        if !self.is_run_with(&peer) {
            self.drop_wanted(peer);
        }
    }

    /// Compares sets anew with a neighbour whose last run failed. Gossip links all devices that have the secret,
    /// but each refuses the other's requests until its log gives the other a place.
    pub(super) fn member_reached(&mut self, peer: PeerId, now: Now) {
        if let Some(neighbour) = self.neighbours.get_mut(&peer)
            && neighbour.was_retried
        {
            neighbour.was_retried = false;
            self.sync_with(peer, now);
        }
    }

    /// Messages were lost: some neighbour has what they brought.
    pub(super) fn lagged(&mut self, now: Now) {
        self.counters.lagged += 1;
        if let Some(peer) = self.random_neighbour(None) {
            self.sync_with(peer, now);
        }
    }

    /// Asks a neighbour for its newest events.
    pub(super) fn fetch_newest(&mut self, peer: PeerId) {
        let Some(neighbour) = self.neighbours.get_mut(&peer) else {
            return;
        };
        if std::mem::replace(&mut neighbour.is_asked_for_newest, true) {
            return;
        }
        let request = SyncRequest::Newest {
            n: NEWEST_MAX,
            before: None,
        };
        self.push(Effect::Request { peer, request });
    }

    /// A call for the newest events ended.
    pub(super) fn newest_ended(&mut self, peer: PeerId) {
        if let Some(neighbour) = self.neighbours.get_mut(&peer) {
            neighbour.is_asked_for_newest = false;
        }
    }
}
