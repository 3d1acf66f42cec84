//! What neighbours say about the time.
//!
//! Owns who would refuse an event for its time, so that nobody is counted as having been sent what
//! they do not take. Must never change an event's time, nor keep one from being stored.

use std::collections::BTreeMap;

use kukuri_domain::{Now, PeerId, UnixMs, limits::EVENT_FUTURE_MS_MAX};

use super::Session;

/// Peers whose clocks are remembered; with more, all are forgotten and tell it again.
const PEERS_MAX: usize = 1_024;

/// The wall time of each peer when our monotonic clock was at 0, in milliseconds. So a clock that is
/// put right here is right at once.
#[derive(Default)]
pub(super) struct Clocks(BTreeMap<PeerId, i64>);

impl Session {
    /// A peer has told its time, which is so far ahead of ours.
    pub(super) fn clock_told(&mut self, peer: PeerId, ahead_ms: i64, now: Now) {
        let clocks = &mut self.clocks.0;
        if clocks.len() >= PEERS_MAX && !clocks.contains_key(&peer) {
            clocks.clear();
        }
        let theirs = signed(now.unix.0).saturating_add(ahead_ms);
        clocks.insert(peer, theirs.saturating_sub(signed(now.mono_ms)));
    }

    /// By how many milliseconds the clocks of neighbours are ahead of ours, as far as they told.
    pub fn clocks(&self, now: Now) -> BTreeMap<PeerId, i64> {
        let neighbours = self.neighbours.keys();
        let told = neighbours.filter_map(|peer| Some((*peer, self.time_at(peer, now)?)));
        told.map(|(peer, theirs)| (peer, theirs.saturating_sub(signed(now.unix.0))))
            .collect()
    }

    /// The latest time that has come both here and at a neighbour with the same set. `None` without one.
    pub fn confirmed_time(&self, now: Now) -> Option<UnixMs> {
        let in_step = self
            .neighbours
            .keys()
            .filter(|peer| self.keeps_up(peer, now));
        let theirs = in_step.filter_map(|peer| self.time_at(peer, now)).max()?;
        Some(now.unix.min(UnixMs(theirs.max(0).unsigned_abs())))
    }

    /// How many neighbours take an event that was written at `at`. Those who did not tell their time
    /// do. It is none while own posts wait.
    pub(super) fn takers(&self, at: UnixMs, now: Now) -> u32 {
        if !self.may_talk {
            return 0;
        }
        let takes = |peer: &&PeerId| {
            let latest = self.time_at(peer, now);
            let latest = latest.map(|theirs| theirs.saturating_add(signed(EVENT_FUTURE_MS_MAX)));
            latest.is_none_or(|latest| signed(at.0) <= latest)
        };
        let takers = self.neighbours.keys().filter(takes).count();
        u32::try_from(takers).unwrap_or(u32::MAX)
    }

    fn time_at(&self, peer: &PeerId, now: Now) -> Option<i64> {
        let at_0 = self.clocks.0.get(peer)?;
        Some(at_0.saturating_add(signed(now.mono_ms)))
    }
}

fn signed(ms: u64) -> i64 {
    i64::try_from(ms).unwrap_or(i64::MAX)
}
