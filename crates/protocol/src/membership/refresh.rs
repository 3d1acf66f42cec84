//! Compares logs before a command that revokes invites.
//!
//! A `Revoke` shuts out every newcomer whose `Join` it does not know, so the command waits until
//! another member has sent its log. Must never hold a command for longer than [`WAIT_MS_MAX`],
//! because a removal has to work while everybody else is offline.

use std::{collections::BTreeSet, mem};

use kukuri_domain::{AuthorId, Now, PeerId};
use rand::seq::IteratorRandom as _;

use super::{Command, CommandToken, Membership, tries::Tries};

/// Longest wait for a first answer, in milliseconds. A node that has just started must look the
/// members up first.
const WAIT_MS_MAX: u64 = 10_000;

/// The wait for the other peers after the first answer, in milliseconds. The first peer's log may
/// be outdated too.
const STRAGGLERS_MS: u64 = 2_000;

/// The most devices that are asked in addition to the neighbours.
const DIALLED_MAX: usize = 8;

/// A command that waits for other members' logs.
#[derive(Debug)]
pub(super) struct Refresh {
    token: CommandToken,
    command: Command,
    /// The devices whose logs count.
    sources: BTreeSet<PeerId>,
    /// The devices that are asked and have not answered yet.
    pending: Tries,
    /// Whether one of `sources` has given its log.
    is_answered: bool,
    deadline_ms: u64,
}

impl Membership {
    /// Runs `command` after a comparison of logs, or at once if there is nobody to ask. It does not ask
    /// the person who is being `removed`, who could delay it or add statements.
    pub(super) fn refresh_before(
        &mut self,
        token: CommandToken,
        command: Command,
        removed: Option<AuthorId>,
        now: Now,
    ) {
        let excluded = removed.into_iter();
        let excluded = excluded.flat_map(|person| self.state.places_of(person));
        let mut excluded: BTreeSet<PeerId> = excluded.map(|place| place.endpoint).collect();
        excluded.insert(self.me.endpoint);
        let endpoints = self.state.places.iter().map(|place| place.endpoint);
        let sources: BTreeSet<PeerId> = endpoints.filter(|peer| !excluded.contains(peer)).collect();
        if sources.is_empty() {
            return self.execute(token, command, now);
        }
        let neighbours = self.presence.neighbours();
        let mut asked: Vec<PeerId> = sources.intersection(&neighbours).copied().collect();
        if asked.is_empty() || !self.returning.is_up_to_date() {
            let others = sources.difference(&neighbours).copied();
            asked.extend(others.sample(&mut self.rng, DIALLED_MAX));
        }
        let mut pending = Tries::eager();
        for peer in asked {
            pending.add(peer, now.mono_ms);
        }
        self.refreshes.push(Refresh {
            token,
            command,
            sources,
            pending,
            is_answered: false,
            deadline_ms: now.mono_ms + WAIT_MS_MAX,
        });
    }

    /// Records that `peer` has given its log.
    pub(super) fn refreshed_by(&mut self, peer: PeerId, now: Now) {
        for refresh in &mut self.refreshes {
            if refresh.sources.contains(&peer) {
                refresh.is_answered = true;
                refresh.pending.retain(|other| *other != peer);
                refresh.deadline_ms = refresh.deadline_ms.min(now.mono_ms + STRAGGLERS_MS);
            }
        }
    }

    /// Runs the commands whose wait is over, and asks the peers that are due for the others.
    pub(super) fn poll_refreshes(&mut self, now: Now) -> Option<u64> {
        for mut refresh in mem::take(&mut self.refreshes) {
            if refresh.pending.next_ms().is_none() || refresh.deadline_ms <= now.mono_ms {
                match refresh.command {
                    Command::Remove {
                        person,
                        since: None,
                    } if !refresh.is_answered && self.is_in() => {
                        let outcome = self.remove_unanswered(person, now);
                        self.done(Some(refresh.token), outcome);
                    }
                    command => self.execute(refresh.token, command, now),
                }
                continue;
            }
            let pending = &mut refresh.pending;
            for peer in pending.take_due(now.mono_ms, usize::MAX, &mut self.rng) {
                self.compare_with(peer);
            }
            self.refreshes.push(refresh);
        }
        let refreshes = self.refreshes.iter();
        let wakes = refreshes.flat_map(|one| [one.pending.next_ms(), Some(one.deadline_ms)]);
        wakes.flatten().min()
    }
}
