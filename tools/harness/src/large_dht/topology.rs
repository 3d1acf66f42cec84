//! The nodes of the simulated DHT: ids, routing tables and latency.
//!
//! Everything is computed from a node's number, which is the first 22 bits of its id. Must never
//! build a table of all nodes: the lab also runs unoptimised.

use std::{f64::consts::TAU, net::Ipv4Addr, time::Duration};

use super::{
    Population,
    addresses::{PRIVATE, address_of, number_at},
};

/// The UDP port under which nodes name each other.
pub(super) const PORT: u16 = 6_881;

/// Nodes in a bucket, and in a response (BEP 5).
pub(super) const K: usize = 8;

const BITS: u32 = 22;

/// So many of the nodes nearest to a target have its fake neighbours in their tables.
const POLLUTED: u32 = 1_024;

/// The fake neighbours of one target.
const FAKES: u64 = 32;

/// How long a churning node runs.
pub(super) const SESSION_MS: u64 = 30 * 60_000;

/// Standard deviation of the logarithm of the round-trip time.
const ROUND_TRIP_SIGMA: f64 = 0.5;

/// A node id, or the target of a lookup.
pub(super) type Id = [u8; 20];

/// One of the 2^22 nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Node(u32);

/// The independent random streams of a node.
#[derive(Clone, Copy)]
enum Stream {
    Id,
    Subnet,
    Silence,
    RoundTrip,
    Bucket,
    Phase,
    Bep44,
    Insecure,
    Liar,
    Pollution,
    MadeUp,
    Churn,
}

/// Addresses of responsive nodes, for the bootstrap names.
pub fn bootstrap_addresses() -> impl Iterator<Item = Ipv4Addr> {
    let nodes = (0..1 << BITS).map(|n: u32| Node(n.reverse_bits() >> (32 - BITS)));
    let worst = Population::WITH_LIARS;
    let behaves =
        move |node: &Node| !node.is_silent(worst) && !node.is_liar(worst) && !node.churns(worst);
    nodes.filter(behaves).map(Node::address)
}

impl Node {
    /// The node at an address, if there is one.
    pub(super) fn at(address: Ipv4Addr) -> Option<Self> {
        Some(Self(number_at(address))).filter(|node| node.address() == address)
    }

    /// The node with this rank by XOR distance from `target`; 0 is the closest.
    pub(super) fn closest_to(target: &Id, rank: u32) -> Self {
        let [a, b, c, d, ..] = *target;
        Self((u32::from_be_bytes([a, b, c, d]) >> (32 - BITS)) ^ rank)
    }

    pub(super) fn address(self) -> Ipv4Addr {
        address_of(self.0, self.random(Stream::Subnet, 0)).0
    }

    pub(super) fn id(self) -> Id {
        let head = (u64::from(self.0) << (64 - BITS)) | (self.random(Stream::Id, 0) >> BITS);
        let mut id = [0; 20];
        id[..8].copy_from_slice(&head.to_be_bytes());
        id[8..16].copy_from_slice(&self.random(Stream::Id, 1).to_be_bytes());
        id[16..].copy_from_slice(&self.random(Stream::Id, 2).to_be_bytes()[..4]);
        id[19] = (id[19] & !7) | address_of(self.0, 0).1;
        id
    }

    /// The id that it goes by. An insecure node's is not valid for its address.
    pub(super) fn claimed_id(self, population: Population) -> Id {
        let mut id = self.id();
        id[19] ^= u8::from(self.random(Stream::Insecure, 0) % 100 < population.insecure);
        id
    }

    /// Whether it is silent in its first session, and so for ever unless it churns.
    pub(super) fn is_silent(self, population: Population) -> bool {
        self.is_silent_in(0, population)
    }

    pub(super) fn is_silent_in(self, session: u32, population: Population) -> bool {
        self.random(Stream::Silence, session) % 100 < population.silent
    }

    pub(super) fn churns(self, population: Population) -> bool {
        self.random(Stream::Churn, 0) % 100 < population.churning
    }

    /// How often it has started anew.
    pub(super) fn session(self, now_ms: u64, population: Population) -> u32 {
        if !self.churns(population) {
            return 0;
        }
        ((now_ms + self.phase_ms(SESSION_MS)) / SESSION_MS) as u32
    }

    pub(super) fn ignores_bep44(self, population: Population) -> bool {
        self.random(Stream::Bep44, 0) % 100 < population.without_bep44
    }

    pub(super) fn is_liar(self, population: Population) -> bool {
        self.random(Stream::Liar, 0) % 100 < population.liars
    }

    /// The [`K`] entries with which it answers a query for `target`.
    pub(super) fn named(self, target: &Id, population: Population) -> Vec<(Id, Ipv4Addr)> {
        let closest = Self::closest_to(target, 0);
        if self.is_liar(population) {
            // Other ones for each target. Their ids are as near as that of the nearest real node.
            let made_up = |index| Self(self.0 ^ closest.0).made_up(index, target, BITS, population);
            let mut named: Vec<_> = (0..K as u32).map(made_up).collect();
            named[0].1 = PRIVATE;
            return named;
        }
        let is_polluted = (self.0 ^ closest.0) < POLLUTED;
        let entry = |(index, known): (u32, Node)| {
            let draw = self.random(Stream::Pollution, index);
            if !is_polluted || draw % 100 >= population.fake_entries {
                return (known.claimed_id(population), known.address());
            }
            // Half of them copy most of the target. The others look like its four nearest nodes.
            let fake = (draw / 100 % FAKES) as u32;
            let shared_bits = if fake & 1 == 0 { 112 } else { BITS - 2 };
            closest.made_up(fake, target, shared_bits, population)
        };
        (0..).zip(self.closest_known(target)).map(entry).collect()
    }

    /// An id that shares its first bits with `target`, at an address where nobody answers.
    fn made_up(
        self,
        index: u32,
        target: &Id,
        shared_bits: u32,
        population: Population,
    ) -> (Id, Ipv4Addr) {
        let random = self.random(Stream::MadeUp, index);
        let mut id = *target;
        let (head, _) = id.split_first_chunk_mut::<16>().expect("it has 20 bytes");
        *head = (u128::from_be_bytes(*head) ^ ((u128::from(random) << 64) >> shared_bits))
            .to_be_bytes();
        let mut hosts =
            (0..1 << BITS).map(|step: u32| Self((random as u32 ^ step) & ((1 << BITS) - 1)));
        let silent = hosts.find(|host| host.is_silent(population) && !host.churns(population));
        (id, silent.expect("many are silent").address())
    }

    /// Its round-trip time: log-normal over the nodes (Box-Muller), and constant for each.
    pub(super) fn round_trip(self, median: Duration) -> Duration {
        let uniform = |draw| {
            let bits = self.random(Stream::RoundTrip, draw) >> 11;
            (bits + 1) as f64 / (1_u64 << 53) as f64
        };
        let normal = (-2.0 * uniform(0).ln()).sqrt() * (TAU * uniform(1)).cos();
        median.mul_f64((ROUND_TRIP_SIGMA * normal).exp())
    }

    /// Offset of its periodic timers, so that the nodes do not all fire together.
    pub(super) fn phase_ms(self, period_ms: u64) -> u64 {
        self.random(Stream::Phase, 0) % period_ms
    }

    /// The [`K`] nodes of its routing table that are closest to `target`, the closest first.
    pub(super) fn closest_known(self, target: &Id) -> Vec<Node> {
        let closest = Self::closest_to(target, 0);
        // The target's bucket beats all others. The lowest buckets have fewer than K nodes, so a
        // node that is this close answers from all of them.
        let first_full = K.ilog2();
        let levels = match (self.0 ^ closest.0).checked_ilog2() {
            Some(level) if level >= first_full => level..=level,
            _ => 0..=first_full,
        };
        let mut known: Vec<_> = levels.flat_map(|level| self.bucket(level)).collect();
        known.sort_unstable_by_key(|node| node.0 ^ closest.0);
        known.truncate(K);
        known
    }

    /// Up to [`K`] of the nodes whose highest bit that differs from this node's is `level`.
    fn bucket(self, level: u32) -> Vec<Node> {
        let size = 1_u32 << level;
        let mut bucket = Vec::with_capacity(K);
        let mut draw = level;
        while bucket.len() < K.min(size as usize) {
            let offset = self.random(Stream::Bucket, draw) as u32 & (size - 1);
            let node = Self(self.0 ^ (size | offset));
            if !bucket.contains(&node) {
                bucket.push(node);
            }
            draw += BITS;
        }
        bucket
    }

    /// A fixed pseudo-random number (SplitMix64).
    fn random(self, stream: Stream, draw: u32) -> u64 {
        let seed = ((stream as u64 + 1) << 56) | (u64::from(draw) << BITS) | u64::from(self.0);
        let mut bits = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        bits ^ (bits >> 31)
    }
}
