//! A public topic whose entries and profiles have reached their limit.
//!
//! Owns what such a topic leaves out of reconciliation, and how often it reconciles: its summary will
//! always differ from those of its peers. Must never keep out a post, or an event of the user.

use std::collections::BTreeMap;

use kukuri_domain::{Now, PeerId, VerifiedEvent, event::SeenSet, limits::SEEN_EVENTS_MAX};
use kukuri_ports::{SyncRequest, sync_set::skips_current};

use super::Session;

/// Least time between two reconciliations of a full topic with one peer, in milliseconds.
const RUN_EVERY_MS: u64 = 10 * 60_000;

/// Peers whose last run is remembered; beyond it the oldest is forgotten.
const RUNS_REMEMBERED_MAX: usize = 256;

/// First messages in a row that a neighbour leaves unanswered before it is taken to be full.
const UNANSWERED_MAX: u32 = 2;

#[derive(Default)]
pub(super) struct Fullness {
    is_full: bool,
    /// When the last reconciliation with each peer began.
    runs: BTreeMap<PeerId, u64>,
}

impl Session {
    /// Whether the topic takes no entries and profiles from others.
    pub fn is_full(&self) -> bool {
        self.fullness.is_full
    }

    /// Whether a peer's request is to be refused. A peer that compared entries and profiles with a full
    /// topic would find the same differences again and again.
    pub fn refuses(&self, request: &SyncRequest) -> bool {
        self.is_full()
            && matches!(request, SyncRequest::Reconcile { message, .. } if !skips_current(message))
    }

    pub(super) fn set_full(&mut self, is_full: bool, now: Now) {
        if is_full == self.is_full() {
            return;
        }
        let runs = BTreeMap::new();
        self.fullness = Fullness { is_full, runs };
        if is_full {
            self.stop_fetching()
        } else {
            // It has the ids that were refused.
            self.seen = SeenSet::new(SEEN_EVENTS_MAX);
        }
        for peer in self.neighbours() {
            self.sync_with(peer, now);
        }
    }

    pub(super) fn has_no_room_for(&self, event: &VerifiedEvent) -> bool {
        self.is_full() && event.author() != self.author && event.member().is_keyed()
    }

    /// Whether a full topic has reconciled with this peer too recently.
    pub(super) fn is_run_too_soon(&self, peer: &PeerId) -> bool {
        let began = self.fullness.runs.get(peer);
        began.is_some_and(|began| self.mono_ms < began + RUN_EVERY_MS)
    }

    /// Records that a reconciliation begins. Returns whether it leaves out entries and profiles.
    pub(super) fn begin_reconciling(&mut self, peer: PeerId) -> bool {
        if !self.is_full() {
            let neighbour = self.neighbours.get(&peer);
            return neighbour.is_some_and(|it| it.unanswered >= UNANSWERED_MAX);
        }
        let runs = &mut self.fullness.runs;
        runs.insert(peer, self.mono_ms);
        if runs.len() > RUNS_REMEMBERED_MAX
            && let Some((&oldest, _)) = runs.iter().min_by_key(|(_, began)| **began)
        {
            runs.remove(&oldest);
        }
        true
    }

    /// Counts the messages that a neighbour may have refused because it is full. A refusal looks like any
    /// failure, and the neighbour's offers alone would bring a long history only slowly.
    pub(super) fn record_answer(&mut self, peer: PeerId, message: &[u8], is_answered: bool) {
        let may_be_refused = self.writers.is_none() && !is_answered && !skips_current(message);
        if let Some(neighbour) = self.neighbours.get_mut(&peer) {
            neighbour.unanswered = if may_be_refused {
                neighbour.unanswered + 1
            } else {
                0
            };
        }
    }
}
