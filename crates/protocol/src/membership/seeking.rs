//! Asks for the secrets of epochs that are better than the one in use.
//!
//! It asks the peer that delivered the `Epoch` first, then the neighbours, then the epoch's author,
//! and then any device. So the secret spreads along a tree. Must never accept a secret that does
//! not match the `Epoch`'s check value.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{EventId, Now, PeerId, roster::EpochSecret};
use kukuri_ports::GroupSecretName;
use rand::seq::IndexedRandom as _;

use super::{Membership, Question, asking::About, following::LISTENED_MAX};

/// The pause before the next peer is asked, after one lacked the secret. The secret may still be on
/// its way.
const NEXT_AFTER_MS: u64 = 200;

/// The pause after all peers have been asked, in milliseconds. It doubles each round, up to the
/// maximum.
const ROUND_AFTER_MS: u64 = 1_000;
const ROUND_AFTER_MS_MAX: u64 = 60_000;

/// The secrets that this device lacks.
#[derive(Debug, Default)]
pub(super) struct Seeking {
    wanted: BTreeMap<EventId, Seek>,
    /// The peer that delivered each statement. Only the statements of wanted epochs are kept.
    bringers: BTreeMap<EventId, PeerId>,
    /// The time since which members have been answering that they lack the secret of any valid
    /// epoch.
    in_vain_since_ms: Option<u64>,
}

#[derive(Debug, Default)]
struct Seek {
    tried: BTreeSet<PeerId>,
    rounds: u32,
    at_ms: u64,
}

impl Seeking {
    pub(super) fn brought(&mut self, id: EventId, by: Option<PeerId>) {
        self.bringers.extend(by.map(|by| (id, by)));
    }

    pub(super) fn in_vain_since_ms(&self) -> Option<u64> {
        self.in_vain_since_ms
    }
}

impl Membership {
    pub(super) fn seek_secrets(&mut self, now: Now) -> Option<u64> {
        let best = self.state.epochs.iter().take(LISTENED_MAX);
        let better = best.take_while(|epoch| !self.secrets.contains_key(&epoch.id));
        let wanted: Vec<EventId> = if self.is_in() {
            better.map(|epoch| epoch.id).collect()
        } else {
            Vec::new()
        };
        let good = self.state.epochs.iter();
        if wanted.is_empty()
            || good
                .clone()
                .any(|epoch| self.secrets.contains_key(&epoch.id))
        {
            self.seeking.in_vain_since_ms = None;
        }
        self.seeking.wanted.retain(|id, _| wanted.contains(id));
        self.seeking.bringers.retain(|id, _| wanted.contains(id));
        for id in &wanted {
            let seek = self.seeking.wanted.entry(*id).or_default();
            let is_asked = self
                .asked
                .values()
                .any(|(_, about)| *about == About::Key(*id));
            if seek.at_ms > now.mono_ms || is_asked {
                continue;
            }
            match self.who_may_know(*id) {
                Some(peer) => {
                    let seek = self.seeking.wanted.entry(*id).or_default();
                    seek.tried.insert(peer);
                    self.ask(peer, About::Key(*id), Question::Key(*id));
                }
                None => {
                    let seek = self.seeking.wanted.entry(*id).or_default();
                    seek.tried.clear();
                    let pause_ms = ROUND_AFTER_MS << seek.rounds.min(6);
                    seek.rounds += 1;
                    seek.at_ms = now.mono_ms + pause_ms.min(ROUND_AFTER_MS_MAX);
                }
            }
        }
        let next = self.seeking.wanted.values().map(|seek| seek.at_ms);
        next.filter(|at_ms| *at_ms > now.mono_ms).min()
    }

    /// Returns the next peer to ask for an epoch's secret.
    fn who_may_know(&mut self, epoch: EventId) -> Option<PeerId> {
        let tried = &self.seeking.wanted.get(&epoch)?.tried;
        let me = self.me.endpoint;
        let may = |peer: &PeerId| *peer != me && !tried.contains(peer);
        let places = &self.state.places;
        let members: BTreeSet<PeerId> = places.iter().map(|place| place.endpoint).collect();
        let bringer = self.seeking.bringers.get(&epoch).copied();
        if let Some(bringer) = bringer.filter(|peer| may(peer) && members.contains(peer)) {
            return Some(bringer);
        }
        let neighbours = self.presence.neighbours().into_iter();
        let neighbours: Vec<PeerId> = neighbours
            .filter(|peer| may(peer) && members.contains(peer))
            .collect();
        if let Some(neighbour) = neighbours.choose(&mut self.rng) {
            return Some(*neighbour);
        }
        let author = self.events.get(&epoch)?.author().0;
        let author = places
            .iter()
            .find(|place| place.device.0 == author && may(&place.endpoint));
        if let Some(author) = author {
            return Some(author.endpoint);
        }
        let others: Vec<PeerId> = members.into_iter().filter(may).collect();
        others.choose(&mut self.rng).copied()
    }

    /// Checks a secret that a member has sent, and stores it if it is right. Returns whether it
    /// was.
    pub(super) fn told_secret(&mut self, epoch: EventId, secret: EpochSecret) -> bool {
        let mut good = self.state.epochs.iter();
        let is_right = |good: &kukuri_domain::roster::GoodEpoch| good.check == secret.check();
        let is_right = good.any(|good| good.id == epoch && is_right(good));
        if is_right {
            self.ledger
                .learn(GroupSecretName::Epoch(epoch), secret.expose());
            self.secrets.insert(epoch, secret);
        }
        is_right
    }

    /// Records that a peer did not send a secret. `is_member` means that the peer knows this
    /// device, but lacks the secret.
    pub(super) fn not_told_secret(&mut self, epoch: EventId, is_member: bool, now: Now) {
        if let Some(seek) = self.seeking.wanted.get_mut(&epoch) {
            seek.at_ms = now.mono_ms + NEXT_AFTER_MS;
        }
        if is_member {
            self.seeking.in_vain_since_ms.get_or_insert(now.mono_ms);
        }
    }
}
