//! The one budget of the process for datagrams to the DHT.
//!
//! A token bucket limits all queries, and so the hosts that a home router must keep track of. A
//! second limit for each node keeps clear of libtorrent's ban. Pure: the caller passes the time.

use std::collections::{HashMap, VecDeque};
use std::net::SocketAddrV4;
use std::time::Duration;

use tokio::time::Instant;

/// Datagrams a second. With [`BURST`], no 30 seconds have more than 2,950.
const PER_SECOND: f64 = 75.0;

/// Datagrams at once after a pause: enough to join two topics at full speed.
const BURST: f64 = 700.0;

/// The part of the burst that background work leaves alone.
const FOREGROUND_RESERVE: f64 = 400.0;

/// With fewer tokens than this, look-ups save datagrams and not time.
const TIGHT_BELOW: f64 = 100.0;

/// libtorrent ignores an address for five minutes after 50 packets in this time.
const NODE_WINDOW: Duration = Duration::from_secs(10);

/// Datagrams to one node in that time. Background work stays lower: it leaves room for the
/// foreground, and for a second process behind the same NAT.
const PER_NODE_MAX: usize = 40;
const PER_NODE_BACKGROUND_MAX: usize = 20;

/// Queries over which the share of silent nodes is averaged.
const SILENCE_SPAN: f64 = 128.0;

/// The tokens that a datagram costs above each share of silent nodes. Up to three quarters are
/// normal, counting made-up nodes and those without BEP 44. More means a full router, a congested line
/// or a ban, which further queries make worse.
const BACKOFF: [(f64, f64); 2] = [(0.95, 16.0), (0.85, 4.0)];

/// Decides when a datagram may be sent.
#[derive(Debug)]
pub(super) struct Budget {
    tokens: f64,
    refilled_at: Instant,
    /// When each node got its latest datagrams.
    recent: HashMap<SocketAddrV4, VecDeque<Instant>>,
    pruned_at: Instant,
    silent_share: f64,
}

impl Budget {
    pub(super) fn new(now: Instant) -> Self {
        Self {
            tokens: BURST,
            refilled_at: now,
            recent: HashMap::new(),
            pruned_at: now,
            silent_share: 0.0,
        }
    }

    /// Pays for one datagram to `node`, or says how long to wait.
    pub(super) fn try_spend(
        &mut self,
        node: SocketAddrV4,
        is_foreground: bool,
        now: Instant,
    ) -> Result<(), Duration> {
        self.refill(now);
        let (reserve, per_node) = if is_foreground {
            (0.0, PER_NODE_MAX)
        } else {
            (FOREGROUND_RESERVE, PER_NODE_BACKGROUND_MAX)
        };
        let missing = reserve + self.cost() - self.tokens;
        if missing > 0.0 {
            return Err(Duration::from_secs_f64(missing / PER_SECOND));
        }
        let sent = self.recent.entry(node).or_default();
        if let Some(oldest) = sent.iter().rev().nth(per_node - 1)
            && now < *oldest + NODE_WINDOW
        {
            return Err(*oldest + NODE_WINDOW - now);
        }
        if sent.len() == PER_NODE_MAX {
            sent.pop_front();
        }
        sent.push_back(now);
        self.tokens -= self.cost();
        Ok(())
    }

    /// Whether the burst is nearly spent.
    pub(super) fn is_tight(&mut self, now: Instant) -> bool {
        self.refill(now);
        self.tokens < TIGHT_BELOW * self.cost()
    }

    /// Records whether a query was answered in time.
    pub(super) fn record_outcome(&mut self, is_answered: bool) {
        let silent = if is_answered { 0.0 } else { 1.0 };
        self.silent_share += (silent - self.silent_share) / SILENCE_SPAN;
    }

    /// The share of the latest queries that were answered in time.
    pub(super) fn answered_share(&self) -> f64 {
        1.0 - self.silent_share
    }

    /// Ends the back-off, because the client is on another network.
    pub(super) fn forget_silence(&mut self) {
        self.silent_share = 0.0;
    }

    /// Forgets the datagrams to a node that is known to ban nobody.
    pub(super) fn exempt(&mut self, node: SocketAddrV4) {
        self.recent.remove(&node);
    }

    fn cost(&self) -> f64 {
        let step = BACKOFF.iter().find(|(share, _)| self.silent_share > *share);
        step.map_or(1.0, |(_, cost)| *cost)
    }

    fn refill(&mut self, now: Instant) {
        let elapsed = now.saturating_duration_since(self.refilled_at);
        self.tokens = (self.tokens + elapsed.as_secs_f64() * PER_SECOND).min(BURST);
        self.refilled_at += elapsed;
        if now >= self.pruned_at + NODE_WINDOW {
            self.pruned_at = now;
            self.recent
                .retain(|_, sent| sent.back().is_some_and(|last| now < *last + NODE_WINDOW));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TICK: Duration = Duration::from_millis(10);

    /// Sends as fast as the budget allows, to the nodes that `node` picks. Returns the times.
    fn flood(
        budget: &mut Budget,
        seconds: u32,
        is_foreground: bool,
        node: impl Fn(usize) -> usize,
    ) -> Vec<Instant> {
        let start = budget.refilled_at;
        let mut sent = Vec::new();
        for now in (0..=seconds * 100).map(|tick| start + TICK * tick) {
            let address = |n| SocketAddrV4::new((node(n) as u32).into(), 1);
            while budget
                .try_spend(address(sent.len()), is_foreground, now)
                .is_ok()
            {
                sent.push(now);
            }
        }
        sent
    }

    #[test]
    fn half_a_minute_reaches_fewer_than_3000_hosts() {
        let mut budget = Budget::new(Instant::now());
        let hosts = flood(&mut budget, 30, true, |n| n).len();
        assert!((2_900..3_000).contains(&hosts), "{hosts}");
        budget.refill(budget.refilled_at + 2 * NODE_WINDOW);
        assert!(budget.recent.is_empty());
    }

    #[test]
    fn the_background_leaves_a_burst_to_the_foreground() {
        let mut budget = Budget::new(Instant::now());
        flood(&mut budget, 10, false, |n| n);
        assert!(!budget.is_tight(budget.refilled_at));
        assert_eq!(flood(&mut budget, 0, true, |n| n).len(), 400);
        assert!(budget.is_tight(budget.refilled_at));
    }

    #[test]
    fn no_node_gets_50_datagrams_in_ten_seconds() {
        for (is_foreground, most) in [(true, 40), (false, 20)] {
            let sent = flood(&mut Budget::new(Instant::now()), 35, is_foreground, |_| 1);
            assert_eq!(sent.len(), 4 * most);
            assert!(
                sent.windows(most + 1)
                    .all(|w| w[most] - w[0] >= NODE_WINDOW)
            );
        }
    }

    #[test]
    fn silence_slows_the_queries_until_nodes_answer_again() {
        let mut budget = Budget::new(Instant::now());
        flood(&mut budget, 0, true, |n| n);
        // Of every ten queries so many are answered.
        for (answered, per_second) in [(5, 75), (2, 75), (1, 18), (0, 4), (7, 75)] {
            for query in 0..1_000 {
                budget.record_outcome(query % 10 < answered);
            }
            let rate = flood(&mut budget, 20, true, |n| n).len() / 20;
            assert!(rate.abs_diff(per_second) <= 1, "{answered} of 10: {rate}/s");
        }
    }
}
