//! What each client of the simulated DHT sent and received, over any span of time.

use std::{
    collections::{HashMap, HashSet},
    fmt,
    net::Ipv4Addr,
    ops::Range,
};

use serde::{Deserialize, Serialize};

use super::topology::Node;

/// The IPv4 and UDP headers of a datagram.
const HEADER_BYTES: usize = 28;

/// How long a home router is assumed to remember a host.
const REMEMBERED_MS: u64 = 5 * 60_000;

/// The traffic of one client address. A response counts at the time of its query.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Traffic {
    /// Datagrams that the client sent.
    pub queries: usize,
    /// How many of them were puts that a node received.
    pub puts: usize,
    /// Datagrams that the nodes sent back.
    pub responses: usize,
    /// Bytes in both directions, with IP and UDP headers.
    pub bytes: usize,
    /// Distinct nodes that the client sent to, silent ones included.
    pub hosts: usize,
    /// The most distinct nodes in any five minutes.
    pub hosts_in_five_minutes: usize,
    /// How often a node banned the client.
    pub bans: usize,
    /// Datagrams to a private address that a node named. They count in no other field.
    pub strays: usize,
}

impl Traffic {
    /// Megabytes in a day, if this is the traffic of `length_ms`.
    pub fn mb_a_day(&self, length_ms: u64) -> f64 {
        const DAY_MS: f64 = 86_400_000.0;
        self.bytes as f64 / 1e6 * DAY_MS / length_ms as f64
    }
}

impl fmt::Display for Traffic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kilobytes = self.bytes / 1_000;
        write!(
            f,
            "{} queries ({} puts), {} responses, {kilobytes} kB, {} hosts ({} in five minutes), {} bans",
            self.queries,
            self.puts,
            self.responses,
            self.hosts,
            self.hosts_in_five_minutes,
            self.bans
        )
    }
}

/// One datagram of a client, and its outcome.
pub(super) struct Exchange {
    pub(super) at_ms: u64,
    pub(super) node: Node,
    pub(super) query_bytes: usize,
    pub(super) response_bytes: Option<usize>,
    pub(super) is_put: bool,
    pub(super) target: Option<[u8; 20]>,
    pub(super) caused_ban: bool,
}

/// Every exchange, by client address.
#[derive(Default)]
pub(super) struct TrafficLog {
    exchanges: HashMap<Ipv4Addr, Vec<Exchange>>,
    /// The times of stray datagrams.
    strays_ms: HashMap<Ipv4Addr, Vec<u64>>,
}

impl TrafficLog {
    pub(super) fn record(&mut self, client: Ipv4Addr, exchange: Exchange) {
        self.exchanges.entry(client).or_default().push(exchange);
    }

    pub(super) fn record_stray(&mut self, client: Ipv4Addr, at_ms: u64) {
        self.strays_ms.entry(client).or_default().push(at_ms);
    }

    pub(super) fn sum(
        &self,
        client: Ipv4Addr,
        span_ms: &Range<u64>,
        targets: Option<&[[u8; 20]]>,
    ) -> Traffic {
        let mut traffic = Traffic::default();
        let mut hosts = HashSet::new();
        let mut recent = HashMap::new();
        let exchanges = self.exchanges.get(&client).into_iter().flatten();
        let counts = |exchange: &&Exchange| {
            let is_about =
                |targets: &[[u8; 20]]| exchange.target.is_some_and(|it| targets.contains(&it));
            span_ms.contains(&exchange.at_ms) && targets.is_none_or(is_about)
        };
        for exchange in exchanges.filter(counts) {
            hosts.insert(exchange.node);
            recent.retain(|_, at_ms| *at_ms + REMEMBERED_MS > exchange.at_ms);
            recent.insert(exchange.node, exchange.at_ms);
            traffic.hosts_in_five_minutes = traffic.hosts_in_five_minutes.max(recent.len());
            traffic.queries += 1;
            traffic.puts += usize::from(exchange.is_put);
            traffic.bans += usize::from(exchange.caused_ban);
            traffic.bytes += exchange.query_bytes + HEADER_BYTES;
            if let Some(bytes) = exchange.response_bytes {
                traffic.responses += 1;
                traffic.bytes += bytes + HEADER_BYTES;
            }
        }
        traffic.hosts = hosts.len();
        let strays_ms = self.strays_ms.get(&client).into_iter().flatten();
        traffic.strays = strays_ms.filter(|at_ms| span_ms.contains(*at_ms)).count();
        traffic
    }
}
