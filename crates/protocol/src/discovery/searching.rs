//! Asking the sources, and dialling the peers that they find.
//!
//! Owns when a source is asked again. Must never stop the tick of a topic with neighbours.

use std::collections::BTreeSet;

use kukuri_domain::{
    Now, PeerId,
    peer::{ConnectionState, SourceKind},
};
use kukuri_ports::{Candidate, Reason};
use rand::{RngExt as _, seq::IteratorRandom as _};

use super::{
    Discovery, Effect, ISLAND_DIALS_PER_TICK, RECORDS_ENOUGH, SourceFailure, Timer,
    peers::NeighbourCount,
};
use crate::{discovery::AttemptResult, schedule::Turn};

impl Discovery {
    pub(super) fn search(&mut self, source: SourceKind, now: Now, out: &mut Vec<Effect>) {
        if !self.settings.is_enabled(source) || !self.searches.begin(source) {
            return;
        }
        let watches = source == SourceKind::Mdns;
        let timeout_ms = (!watches).then_some(self.settings.timeout_ms);
        self.log.begin(source, None, self.started, now);
        out.push(Effect::Search { source, timeout_ms });
    }

    pub(super) fn on_found(
        &mut self,
        source: SourceKind,
        found: Candidate,
        now: Now,
        out: &mut Vec<Effect>,
    ) {
        if found.peer == self.local {
            let after = now.mono_ms.saturating_sub(self.started.mono_ms);
            self.own_record_read_after_ms.get_or_insert(after);
            return;
        }
        self.searches.record_found(source);
        if let (SourceKind::Dht, Some(minute)) = (source, found.minute) {
            self.foreign.entry(minute).or_default().insert(found.peer);
        }
        let listed: Vec<PeerId> = found
            .listed
            .iter()
            .copied()
            .filter(|p| *p != self.local && *p != found.peer)
            .collect();
        if source == SourceKind::Dht && !self.is_alone() {
            self.consider_island(found, &listed, now, out);
            return;
        }
        self.peers.insert(source, &found, now.mono_ms);
        if source == SourceKind::Dht {
            // Join through several members, not all through the one that published.
            let others = listed
                .into_iter()
                .sample(&mut self.rng, ISLAND_DIALS_PER_TICK);
            for peer in others {
                self.peers.insert_listed(peer);
            }
        }
        self.dial_what_is_due(now, out);
    }

    /// While connected, a record whose signer and neighbours are all strangers tells of members
    /// that cannot hear us.
    fn consider_island(
        &mut self,
        found: Candidate,
        listed: &[PeerId],
        now: Now,
        out: &mut Vec<Effect>,
    ) {
        let knows = |p: &PeerId| self.neighbours.contains_key(p) || self.live.contains_key(p);
        if knows(&found.peer) || listed.iter().any(knows) {
            self.record_live(found.peer, now);
            for peer in listed {
                self.record_live(*peer, now);
            }
            if self.neighbour_count(now) == NeighbourCount::Few
                && !self.neighbours.contains_key(&found.peer)
            {
                self.peers.publishes_still(&found, now.mono_ms);
                self.dial_what_is_due(now, out);
            }
            return;
        }
        // Discovery dials the rest later, if the neighbours stay few.
        self.peers.insert(SourceKind::Dht, &found, now.mono_ms);
        if self.island_dials_left == 0 {
            return;
        }
        self.island_dials_left -= 1;
        self.peers.want(found.peer);
        if self.island_dials_left > 0
            && let Some(second) = listed.iter().copied().choose(&mut self.rng)
        {
            self.island_dials_left -= 1;
            self.peers.insert_listed(second);
            self.peers.want(second);
        }
        self.dial_what_is_due(now, out);
    }

    /// Dials a member that a stream reaches and gossip does not, although there are neighbours.
    pub(super) fn on_apart(&mut self, peer: PeerId, now: Now, out: &mut Vec<Effect>) {
        if self.neighbours.contains_key(&peer) {
            return;
        }
        let member = Candidate::new(peer, Vec::new(), true);
        self.peers.insert(SourceKind::Known, &member, now.mono_ms);
        self.peers.want(peer);
        self.dial_what_is_due(now, out);
    }

    /// Dials a member that is known to run, if neighbours are lacking. The sources would name it only after their
    /// pauses, and an earlier dial may have come before it was in the epoch.
    pub(super) fn on_member_reached(&mut self, peer: PeerId, now: Now, out: &mut Vec<Effect>) {
        // Without an epoch there is nowhere to dial. The start then asks the log for its members.
        if self.state == ConnectionState::Starting || self.neighbours.contains_key(&peer) {
            return;
        }
        self.peers.expect_member(peer, now.mono_ms);
        self.dial_what_is_due(now, out);
    }

    pub(super) fn on_search_ended(
        &mut self,
        source: SourceKind,
        outcome: Result<(), SourceFailure>,
        now: Now,
        out: &mut Vec<Effect>,
    ) {
        let found = self.searches.found(source);
        // The search may have found somebody before it waited for dead nodes.
        let outcome = if found > 0 && outcome == Err(SourceFailure::TimedOut) {
            Ok(())
        } else {
            outcome
        };
        self.searches.end(source, &outcome);
        let (result, reason) = match &outcome {
            Ok(()) if found > 0 => (AttemptResult::Found, Reason::Found { count: found }),
            Ok(()) => (AttemptResult::Nothing, nobody(source)),
            Err(SourceFailure::TimedOut) => (AttemptResult::TimedOut, Reason::TimedOut),
            Err(SourceFailure::Unreachable(why) | SourceFailure::Failed(why)) => {
                (AttemptResult::Failed, why.clone())
            }
        };
        self.log.end(source, None, now, result, reason);
        self.schedule_next_search(source, &outcome, now, out);
        if source == SourceKind::Dht && self.is_first_look {
            self.on_announce_timer(now, out);
        }
        if source == SourceKind::Dht && self.in_tick && outcome.is_ok() {
            self.in_tick = false;
            let minute = now.unix.minute();
            if !self.publishes_seldom(now)
                && self.foreign.get(&minute).map_or(0, BTreeSet::len) < RECORDS_ENOUGH
            {
                self.announce_until_next_tick(now, out);
            }
        }
        self.bring_bootstrap_forward(now, out);
    }

    fn schedule_next_search(
        &mut self,
        source: SourceKind,
        outcome: &Result<(), SourceFailure>,
        now: Now,
        out: &mut Vec<Effect>,
    ) {
        let jitter_ms = self.rng.random_range(0..=self.settings.jitter_ms);
        let is_looked_at = self.is_looked_at(now);
        let next = self
            .searches
            .next_after_ms(source, outcome, &self.settings, is_looked_at);
        // A look that was part of a tick is repeated only if it failed.
        let wanted = self.is_alone()
            || matches!(source, SourceKind::Mdns | SourceKind::Manual)
            || (source == SourceKind::Dht && self.in_tick && outcome.is_err());
        let (true, Some(after_ms)) = (wanted, next) else {
            return;
        };
        let timer = Timer::Search(source);
        let after_ms = after_ms + jitter_ms.min(after_ms);
        match (source, is_looked_at) {
            (SourceKind::Dht, true) => out.push(Effect::AwaitTurn {
                timer,
                turn: Turn::Often,
                after_ms,
            }),
            (SourceKind::Dht, false) if outcome.is_err() => {
                self.retry_seldom(timer, Turn::Seldom, out);
            }
            (SourceKind::Dht, false) => self.await_seldom_look(out),
            _ => out.push(Effect::StartTimer { timer, after_ms }),
        }
    }

    /// Bootstrap nodes are asked if nothing else has helped by then.
    pub(super) fn await_bootstrap(&self, out: &mut Vec<Effect>) {
        if self.settings.is_enabled(SourceKind::Bootstrap) {
            out.push(Effect::StartTimer {
                timer: Timer::Search(SourceKind::Bootstrap),
                after_ms: self.settings.bootstrap_after_ms,
            });
        }
    }

    /// Bootstrap nodes need not wait their three seconds once everything else has failed.
    pub(super) fn bring_bootstrap_forward(&mut self, now: Now, out: &mut Vec<Effect>) {
        let source = SourceKind::Bootstrap;
        let untried = self.settings.is_enabled(source) && !self.searches.was_tried(source);
        if self.is_alone() && untried && self.searches.others_failed() && !self.peers.is_dialling()
        {
            self.search(source, now, out);
        }
    }
}

/// What it means that a source names nobody.
fn nobody(source: SourceKind) -> Reason {
    match source {
        SourceKind::Ticket => Reason::EmptyTicket,
        SourceKind::Known => Reason::NoneRemembered,
        SourceKind::Mdns => Reason::NobodyOnLan,
        SourceKind::Dht => Reason::NoRecord,
        SourceKind::Manual | SourceKind::Bootstrap => Reason::NoneConfigured,
    }
}
