//! Finds members whom gossip does not reach, and catches up before the first post.
//!
//! While this device is alone, or for a day after it has removed somebody, it looks for all devices
//! of the topic. Otherwise it looks for those that were seen within a day and are now gone. So two
//! halves of a network find each other even if they share no epoch. Must never send a post before a
//! few people have had the chance to report who was removed meanwhile.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use kukuri_domain::{AuthorId, EventId, Now, PeerId};
use rand::{RngExt as _, seq::IteratorRandom as _};

use super::{Effect, Membership, News, asking::About, tries::Tries};

/// The most concurrent comparisons of logs with the devices that this one is looking for.
const SOUGHT_AT_ONCE_MAX: usize = 8;

/// The time for which a device that has gone is still looked for, in milliseconds.
const MISSED_MS: u64 = 24 * 60 * 60_000;

/// The number of devices beyond gossip's reach that are asked again `TOLD_AFTER_MS` after the log
/// has changed. They are chosen among those that answered within `REACHED_MS`. So two halves that
/// have just found each other agree on one epoch.
const TOLD_AT_ONCE: usize = 2;
const TOLD_AFTER_MS: u64 = 1_000;
const REACHED_MS: u64 = 2 * 60_000;

/// The number of people with whose devices this one compares logs before its first post.
const PERSONS_BEFORE_POST: usize = 3;

/// The longest wait for those people after the first answer, in milliseconds.
const CATCH_UP_MS: u64 = 5_000;

/// The time without any member after which the device must catch up again, in milliseconds.
const ALONE_MS: u64 = 60 * 60_000;

/// The time between two comparisons of logs with a neighbour, plus or minus a third, in
/// milliseconds. Statements that gossip lost arrive sooner, because they are in the sync set, which
/// members compare more often.
const LOOK_EVERY_MS: u64 = 2 * 60_000;

/// The time after which a neighbour without access counts as a stranger who has obtained the
/// secret, in milliseconds.
const STRANGER_MS: u64 = 30_000;

/// The state of the search for members.
#[derive(Debug, Default)]
pub(super) struct Returning {
    tries: Tries,
    catching_up: Option<CatchingUp>,
    alone_since_ms: Option<u64>,
    /// When this device last removed a person or a device.
    removed_at_ms: Option<u64>,
    look_at_ms: u64,
    /// The log has changed.
    has_news: bool,
    compared_at_ms: Option<u64>,
    /// A device with access has compared logs with this one since the start.
    has_compared: bool,
    /// Neighbours without access, and since when.
    strangers: BTreeMap<PeerId, u64>,
    told: BTreeSet<PeerId>,
}

#[derive(Debug, Default)]
struct CatchingUp {
    persons: BTreeSet<AuthorId>,
    until_ms: Option<u64>,
}

impl Returning {
    pub(super) fn start(&mut self, now: Now) {
        self.catching_up = Some(CatchingUp::default());
        self.look_at_ms = now.mono_ms + LOOK_EVERY_MS;
    }

    /// Records that the log has grown.
    pub(super) fn look_anew(&mut self) {
        self.has_news = true;
    }

    /// This device has removed somebody, and so leaves the epoch in which absent members would look for it.
    pub(super) fn record_removal(&mut self, now: Now) {
        self.removed_at_ms = Some(now.mono_ms);
    }

    /// Skips the catching up. A newcomer has just received the current log, and has no older post.
    pub(super) fn is_new_here(&mut self) {
        self.catching_up = None;
    }

    /// Whether posts may go out.
    pub(super) fn is_up_to_date(&self) -> bool {
        self.catching_up.is_none()
    }
}

impl Membership {
    /// Whether this device has compared logs with a device that has access, since the start.
    pub fn has_compared(&self) -> bool {
        self.returning.has_compared
    }

    pub(super) fn neighbour_up(&mut self, epoch: EventId, peer: PeerId, now: Now) {
        let was_here = self.presence.has(peer);
        self.presence.up(epoch, peer, now);
        if !was_here && self.state.has_place(peer) {
            self.compare_with(peer);
        }
    }

    /// Retries all peers soon, because the new network may reach them.
    pub(super) fn network_changed(&mut self, now: Now) {
        let tries = &mut self.returning.tries;
        tries.begin_anew(now.mono_ms, &mut self.rng);
        self.entering.try_anew(now, &mut self.rng);
    }

    /// Records a completed comparison of logs with `peer`.
    pub(super) fn compared(&mut self, peer: PeerId, now: Now) {
        self.returning.compared_at_ms = Some(now.mono_ms);
        self.met(peer);
        self.exchanged_logs(peer, now);
        self.refreshed_by(peer, now);
        let persons: Vec<AuthorId> = self.persons_at(peer).collect();
        if persons.is_empty() || !self.is_in() {
            return;
        }
        self.finish_removals(now);
        self.returning.has_compared = true;
        self.entering.trust_log();
        self.entering.served(now);
        if !self.entering.is_waiting() {
            // A member serves this device, so the refusal of a ticket no longer matters.
            self.end_attempts();
        }
        if let Some(catching_up) = &mut self.returning.catching_up {
            catching_up.persons.extend(persons);
            let until_ms = now.mono_ms + CATCH_UP_MS;
            catching_up.until_ms.get_or_insert(until_ms);
        }
    }

    pub(super) fn return_to_others(&mut self, now: Now) -> Option<u64> {
        if !self.is_in() {
            return None;
        }
        let wakes = [
            self.catch_up(now),
            self.look_for_missed(now),
            self.look_at_neighbour(now),
            self.watch_strangers(now),
        ];
        wakes.into_iter().flatten().min()
    }

    fn catch_up(&mut self, now: Now) -> Option<u64> {
        let is_alone = self.presence.neighbours().is_empty();
        let alone_since_ms = if is_alone {
            *self.returning.alone_since_ms.get_or_insert(now.mono_ms)
        } else {
            self.returning.alone_since_ms = None;
            now.mono_ms
        };
        if self.returning.catching_up.is_none() && now.mono_ms - alone_since_ms >= ALONE_MS {
            self.returning.catching_up = Some(CatchingUp::default());
        }
        let others = self.others_places();
        let others = others.filter_map(|place| self.state.members.get(&place.member));
        let others: BTreeSet<&AuthorId> = others.flat_map(|member| &member.people).collect();
        let enough = others.len().min(PERSONS_BEFORE_POST);
        let catching_up = self.returning.catching_up.take_if(|catching_up| {
            catching_up.persons.len() >= enough
                || catching_up
                    .until_ms
                    .is_some_and(|until| until <= now.mono_ms)
        });
        if catching_up.is_some() {
            // Restart the time for which the device has been alone.
            self.returning.alone_since_ms = None;
        }
        self.returning.catching_up.as_ref()?.until_ms
    }

    fn look_for_missed(&mut self, now: Now) -> Option<u64> {
        let neighbours = self.presence.neighbours();
        let looks_for_all = neighbours.is_empty() || !self.returning.is_up_to_date();
        // After a removal, look for all members. Any of them may have been split off, and the
        // device does not know who was around before it started.
        let removed_at_ms = self.returning.removed_at_ms;
        let has_removed = removed_at_ms.is_some_and(|at_ms| now.mono_ms - at_ms < MISSED_MS);
        let missed: BTreeSet<PeerId> = if looks_for_all || has_removed {
            self.state
                .places
                .iter()
                .map(|place| place.endpoint)
                .collect()
        } else {
            self.presence.seen_within(MISSED_MS, now).collect()
        };
        let is_missed = |peer: &PeerId| {
            let is_away = !neighbours.contains(peer) || looks_for_all;
            is_away && *peer != self.me.endpoint && self.state.has_place(*peer)
        };
        self.returning
            .tries
            .retain(|peer| missed.contains(peer) && is_missed(peer));
        for peer in missed.iter().copied().filter(is_missed) {
            // Use a random order, so that not all devices ask the same peer first.
            if !self.returning.tries.contains(peer) {
                let after_ms = self.rng.random_range(0..200);
                self.returning.tries.add(peer, now.mono_ms + after_ms);
            }
        }
        if mem::take(&mut self.returning.has_news) {
            let reached = self.presence.seen_within(REACHED_MS, now);
            let reached = reached.filter(|peer| self.returning.tries.contains(*peer));
            for peer in reached.sample(&mut self.rng, TOLD_AT_ONCE) {
                let soon_ms = now.mono_ms + TOLD_AFTER_MS;
                self.returning.tries.hurry(peer, soon_ms);
            }
        }
        let asked = self.asked.values();
        let asked = asked.filter(|(_, about)| *about == About::Log).count();
        let free = SOUGHT_AT_ONCE_MAX.saturating_sub(asked);
        let tries = &mut self.returning.tries;
        for peer in tries.take_due(now.mono_ms, free, &mut self.rng) {
            self.compare_with(peer);
        }
        // Peers that are already due need no timer. They are asked when another one has answered.
        let next = self.returning.tries.next_ms();
        next.filter(|at_ms| *at_ms > now.mono_ms)
    }

    fn look_at_neighbour(&mut self, now: Now) -> Option<u64> {
        if self.returning.look_at_ms <= now.mono_ms {
            let third = LOOK_EVERY_MS / 3;
            let every_ms = LOOK_EVERY_MS - third..=LOOK_EVERY_MS + third;
            self.returning.look_at_ms = now.mono_ms + self.rng.random_range(every_ms);
            let neighbours = self.presence.neighbours().into_iter();
            let members = neighbours.filter(|peer| self.state.has_place(*peer));
            if let Some(peer) = members.choose(&mut self.rng) {
                self.compare_with(peer);
            }
        }
        Some(self.returning.look_at_ms)
    }

    fn watch_strangers(&mut self, now: Now) -> Option<u64> {
        let neighbours = self.presence.neighbours().into_iter();
        let strangers: BTreeSet<PeerId> = neighbours
            .filter(|peer| !self.state.has_place(*peer))
            .collect();
        let best = self.best_epoch();
        let known = &mut self.returning.strangers;
        known.retain(|peer, _| strangers.contains(peer));
        for peer in strangers {
            known.entry(peer).or_insert(now.mono_ms);
        }
        let compared_at_ms = self.returning.compared_at_ms;
        let mut next = None;
        for (peer, since_ms) in &*known {
            let at_ms = since_ms + STRANGER_MS;
            if at_ms > now.mono_ms {
                next = next.min(Some(at_ms)).or(Some(at_ms));
            } else if compared_at_ms.is_some_and(|at| at > *since_ms) {
                let is_new = self.returning.told.insert(*peer);
                if is_new {
                    self.ledger.push(Effect::Tell(News::Stranger(*peer)));
                }
                let leaked = best.filter(|epoch| self.presence.has_in(*epoch, *peer));
                if is_new || leaked.is_some() {
                    self.lots.stranger(leaked, now);
                }
            }
        }
        next
    }
}
