//! What comparisons have shown about the sets of other members.
//!
//! An agreement is evidence about one moment. Must never say that it still holds unless the member is a neighbour
//! who keeps up; for any other, the caller compares the agreed set with the present one.

use std::collections::BTreeMap;

use kukuri_domain::{Now, PeerId, UnixMs, wire::SetSummary};

use super::{Effect, Session, syncing::EVERYTHING};

/// Members whose agreement is remembered.
const AGREEMENTS_MAX: usize = 64;

/// After this time a member who keeps more than we do is asked again whether we agree on what we
/// keep, in milliseconds.
const AGREEMENT_OLD_MS: u64 = 5 * 60_000;

/// For this long after an agreement, a neighbour is taken to keep up: three of its summaries.
const KEEPS_UP_MS: u64 = 90_000;

/// An own event is on its way to a neighbour for at most this long, in milliseconds.
const RECEIPT_WITHIN_MS: u64 = 5_000;

/// The last time that a member's set was the same as ours.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Agreement {
    /// Since when, without a difference seen in between.
    pub since: UnixMs,
    /// Seen last at this time.
    pub last: UnixMs,
    /// The set that both held then.
    pub set: SetSummary,
    last_mono_ms: u64,
    has_differed: bool,
}

/// What an [`Agreement`] says about the present.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Validity {
    /// The member is a neighbour that agreed lately and confirms our events. What it lacks is on its way.
    KeepsUp,
    /// It holds if our set is still the agreed one.
    IfUnchanged,
    /// A difference was seen since, or this node stores nothing at the moment.
    Void,
}

#[derive(Default)]
pub(super) struct Agreements {
    by_peer: BTreeMap<PeerId, Agreement>,
    /// Up to where each member was recorded as a holder of our posts.
    recorded: BTreeMap<PeerId, UnixMs>,
    /// The time of the newest own event.
    pub(super) last_own_at: Option<UnixMs>,
}

impl Session {
    /// Members whose sets were the same as ours when last compared.
    pub fn agreements(&self) -> BTreeMap<PeerId, Agreement> {
        let mut agreements = self.agreements.by_peer.clone();
        agreements.retain(|_, agreement| !agreement.has_differed);
        agreements
    }

    /// Every member that ever agreed, with what that says now.
    pub fn evidence(&self, now: Now) -> BTreeMap<PeerId, (Agreement, Validity)> {
        let all = self.agreements.by_peer.iter();
        all.map(|(peer, it)| (*peer, (*it, self.validity(peer, it, now))))
            .collect()
    }

    /// Whether a neighbour held the same set lately, and gets what was written since.
    pub(super) fn keeps_up(&self, peer: &PeerId, now: Now) -> bool {
        let agreement = self.agreements.by_peer.get(peer);
        agreement.is_some_and(|it| self.validity(peer, it, now) == Validity::KeepsUp)
    }

    fn validity(&self, peer: &PeerId, agreement: &Agreement, now: Now) -> Validity {
        if agreement.has_differed || self.is_stalled() {
            return Validity::Void;
        }
        let age = |mono_ms: u64| now.mono_ms.saturating_sub(mono_ms);
        // A member who keeps more is asked seldom, but it speaks up when it sees a difference.
        let asked_every_ms = if self.horizon > EVERYTHING {
            AGREEMENT_OLD_MS
        } else {
            0
        };
        // The monotonic clock stands still while the machine sleeps, and a set changes with the date.
        let agreement_age_ms =
            age(agreement.last_mono_ms).max(now.unix.0.abs_diff(agreement.last.0));
        let keeps_up = self.neighbours.get(peer).is_some_and(|neighbour| {
            let owed = neighbour.owes_receipt_since_ms;
            !neighbour.has_wrong_clock
                && agreement.last_mono_ms >= neighbour.since_ms
                && agreement_age_ms < KEEPS_UP_MS + asked_every_ms
                && owed.is_none_or(|since| age(since) < RECEIPT_WITHIN_MS)
        });
        if keeps_up {
            Validity::KeepsUp
        } else {
            Validity::IfUnchanged
        }
    }

    /// Whether it is time to ask a member who keeps more than we do: its summaries, which begin
    /// earlier, cannot be compared with ours.
    pub(super) fn is_agreement_old(&self, peer: &PeerId, now: Now) -> bool {
        self.agreements.by_peer.get(peer).is_none_or(|known| {
            known.has_differed || known.last_mono_ms + AGREEMENT_OLD_MS < now.mono_ms
        })
    }

    /// A member's set was the same as ours. It holds our events that were written before `until`, which were
    /// surely in our set when it was looked at.
    pub(super) fn agrees(&mut self, peer: PeerId, set: SetSummary, until: UnixMs, now: Now) {
        let Agreements {
            by_peer,
            recorded,
            last_own_at,
        } = &mut self.agreements;
        if by_peer.len() >= AGREEMENTS_MAX && !by_peer.contains_key(&peer) {
            let oldest = by_peer.iter().min_by_key(|(_, it)| it.last_mono_ms);
            if let Some(oldest) = oldest.map(|(peer, _)| *peer) {
                by_peer.remove(&oldest);
                recorded.remove(&oldest);
            }
        }
        let known = by_peer.get(&peer).filter(|known| !known.has_differed);
        // A summary at an earlier cut covers less than a run that ended after that cut.
        let says_more = known.filter(|known| set.cut < known.set.cut && set.cut < known.last);
        let agreement = Agreement {
            since: known.map_or(now.unix, |known| known.since.min(now.unix)),
            last: now.unix,
            set: says_more.map_or(set, |known| known.set),
            last_mono_ms: now.mono_ms,
            has_differed: false,
        };
        by_peer.insert(peer, agreement);
        if *last_own_at < Some(until)
            && let Some(neighbour) = self.neighbours.get_mut(&peer)
        {
            neighbour.owes_receipt_since_ms = None;
        }
        let is_news = match (recorded.get(&peer), *last_own_at) {
            (None, _) => true,
            (Some(&recorded), Some(own)) => own >= recorded && until > recorded,
            (Some(_), None) => false,
        };
        if is_news {
            recorded.insert(peer, until);
            self.push(Effect::RecordComplete {
                peer,
                since: set.since,
                before: until,
                cut: set.cut,
            });
        }
    }

    /// A member's set differs from ours.
    pub(super) fn differs(&mut self, peer: PeerId) {
        if let Some(agreement) = self.agreements.by_peer.get_mut(&peer) {
            agreement.has_differed = true;
        }
    }

    /// An own event was stored.
    pub(super) fn wrote(&mut self, at: UnixMs, now: Now) {
        self.agreements.last_own_at = self.agreements.last_own_at.max(Some(at));
        for neighbour in self.neighbours.values_mut() {
            neighbour.owes_receipt_since_ms.get_or_insert(now.mono_ms);
        }
    }

    /// A member has sent a receipt.
    pub(super) fn receipt_came(&mut self, peer: PeerId) {
        if let Some(neighbour) = self.neighbours.get_mut(&peer) {
            neighbour.owes_receipt_since_ms = None;
        }
    }
}
