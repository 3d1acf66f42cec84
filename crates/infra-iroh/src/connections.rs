//! The connections that the endpoint has, opened by either side.
//!
//! Owns a table of weak handles, filled by iroh's hook after each handshake: it is the only
//! place that also sees the connections that gossip opens by itself. There they also get room for the
//! streams of many topics. Must never keep a connection alive: gossip and the stream protocols close
//! theirs by dropping them.

use std::{
    collections::HashMap,
    net::IpAddr,
    sync::Arc,
    time::{Duration, Instant},
};

use futures_util::{FutureExt as _, future::BoxFuture};
use iroh::{
    EndpointId,
    endpoint::{
        AfterHandshakeOutcome, Closed, Connection, ConnectionStats, EndpointHooks,
        LocalTransportAddr, Side, WeakConnectionHandle,
    },
};
use iroh_gossip::net::GOSSIP_ALPN;
use kukuri_domain::limits::GOSSIP_STREAMS_MAX;
use kukuri_ports::TrafficView;
use parking_lot::Mutex;

/// Peers in the table above which those without a connection are forgotten.
const PRUNE_ABOVE: usize = 256;

/// After this both sides have surely taken note of a connection.
const SETTLED_AFTER: Duration = Duration::from_secs(2);

/// The time between two checks for the answer to a ping.
const ANSWER_POLL_INTERVAL: Duration = Duration::from_millis(500);

/// A peer has at least this many round trips to answer a ping.
const ANSWER_ROUND_TRIPS: u32 = 4;

/// Every connection of the endpoint, by peer. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(crate) struct Connections(Arc<Mutex<Table>>);

#[derive(Debug, Default)]
struct Table {
    by_peer: HashMap<EndpointId, Vec<Entry>>,
    /// What the connections carried that are in the table no more.
    past: TrafficView,
}

impl Table {
    /// Forgets the closed connections of a peer, and keeps what they carried.
    fn forget_closed(past: &mut TrafficView, entries: &mut Vec<Entry>) {
        for entry in entries.extract_if(.., |entry| entry.live().is_none()) {
            add(past, entry.carried());
        }
    }
}

fn add(sum: &mut TrafficView, more: TrafficView) {
    sum.sent_bytes += more.sent_bytes;
    sum.received_bytes += more.received_bytes;
}

fn traffic_of(stats: &ConnectionStats) -> TrafficView {
    TrafficView {
        sent_bytes: stats.udp_tx.bytes,
        received_bytes: stats.udp_rx.bytes,
    }
}

/// Comes with the last figures of a connection, also after the connection is gone.
#[derive(derive_more::Debug)]
#[debug("LastStats(..)")]
struct LastStats(BoxFuture<'static, Option<Closed>>);

#[derive(Debug)]
struct Entry {
    connection: WeakConnectionHandle,
    last_stats: LastStats,
    is_gossip: bool,
    is_inbound: bool,
    opened_at: Instant,
    /// When the peer last became a neighbour over it, in any topic.
    joined_at: Option<Instant>,
}

impl Entry {
    fn live(&self) -> Option<Connection> {
        self.connection
            .upgrade()
            .filter(|connection| connection.close_reason().is_none())
    }

    /// What it carried; for a closed one to be asked once.
    fn carried(mut self) -> TrafficView {
        let closed = (&mut self.last_stats.0).now_or_never().flatten();
        closed.map_or_else(TrafficView::default, |closed| traffic_of(&closed.stats))
    }
}

impl EndpointHooks for Connections {
    async fn after_handshake<'a>(&'a self, connection: &'a Connection) -> AfterHandshakeOutcome {
        let is_gossip = connection.alpn() == GOSSIP_ALPN;
        if is_gossip {
            connection.set_max_concurrent_uni_streams(GOSSIP_STREAMS_MAX.into());
        }
        let entry = Entry {
            connection: connection.weak_handle(),
            last_stats: LastStats(connection.weak_handle().closed().boxed()),
            is_gossip,
            is_inbound: connection.side() == Side::Server,
            opened_at: Instant::now(),
            joined_at: None,
        };
        let mut table = self.0.lock();
        let Table { by_peer, past } = &mut *table;
        if by_peer.len() > PRUNE_ABOVE {
            by_peer.retain(|_, entries| {
                Table::forget_closed(past, entries);
                !entries.is_empty()
            });
        }
        let entries = by_peer.entry(connection.remote_id()).or_default();
        Table::forget_closed(past, entries);
        entries.push(entry);
        AfterHandshakeOutcome::accept()
    }
}

impl Connections {
    /// What all connections have carried.
    pub(crate) fn traffic(&self) -> TrafficView {
        let mut table = self.0.lock();
        let Table { by_peer, past } = &mut *table;
        for entries in by_peer.values_mut() {
            Table::forget_closed(past, entries);
        }
        let mut all = *past;
        for connection in by_peer.values().flatten().filter_map(Entry::live) {
            add(&mut all, traffic_of(&connection.stats()));
        }
        all
    }

    /// The newest open connection for gossip to this peer.
    pub(crate) fn gossip(&self, peer: EndpointId) -> Option<Connection> {
        let table = self.0.lock();
        let entries = table.by_peer.get(&peer)?;
        entries
            .iter()
            .rev()
            .filter(|entry| entry.is_gossip)
            .find_map(Entry::live)
    }

    /// Records that the peer became a neighbour in a topic, which gossip asks for over its newest
    /// connection.
    pub(crate) fn record_joined(&self, peer: EndpointId) {
        let mut table = self.0.lock();
        let entries = table.by_peer.get_mut(&peer).into_iter().flatten().rev();
        let newest = entries
            .filter(|entry| entry.is_gossip)
            .find(|entry| entry.live().is_some());
        if let Some(newest) = newest {
            newest.joined_at = Some(Instant::now());
        }
    }

    /// Whether the peer became a neighbour over this connection after `at`, in any topic.
    pub(crate) fn has_joined_since(&self, connection: &Connection, at: Instant) -> bool {
        let table = self.0.lock();
        let mut entries = table
            .by_peer
            .get(&connection.remote_id())
            .into_iter()
            .flatten();
        let is_it = |live: Connection| live.stable_id() == connection.stable_id();
        let entry = entries.find(|entry| entry.live().is_some_and(is_it));
        entry.is_some_and(|entry| entry.joined_at.is_some_and(|joined| joined > at))
    }

    /// Whether the peer opened the newest connection for gossip.
    pub(crate) fn is_gossip_inbound(&self, peer: EndpointId) -> bool {
        let table = self.0.lock();
        let entries = table
            .by_peer
            .get(&peer)
            .map(Vec::as_slice)
            .unwrap_or_default();
        let newest = entries
            .iter()
            .rev()
            .find(|entry| entry.is_gossip && entry.live().is_some());
        newest.is_some_and(|entry| entry.is_inbound)
    }

    /// The open connections for gossip to this peer that `newest`, which we have just opened,
    /// takes the place of. One that the peer opened at about the same time is none of them: the
    /// peer may have taken ours before its own.
    pub(crate) fn superseded_gossip(&self, newest: &Connection) -> Vec<WeakConnectionHandle> {
        let table = self.0.lock();
        let entries = table
            .by_peer
            .get(&newest.remote_id())
            .map(Vec::as_slice)
            .unwrap_or_default();
        let is_superseded = |entry: &&Entry| {
            let is_settled = !entry.is_inbound || entry.opened_at.elapsed() >= SETTLED_AFTER;
            let live = entry.live();
            let is_other = live.is_some_and(|live| live.stable_id() != newest.stable_id());
            entry.is_gossip && is_settled && is_other
        };
        let superseded = entries.iter().filter(is_superseded);
        superseded.map(|entry| entry.connection.clone()).collect()
    }

    /// Whether there is a connection for gossip with the same peer that is newer than this one: it
    /// may have started anew meanwhile, and then only answers over the newer one, while the older
    /// one looks open until it times out.
    pub(crate) fn is_outlived(&self, older: &Connection) -> bool {
        let table = self.0.lock();
        let entries = table.by_peer.get(&older.remote_id()).map(Vec::as_slice);
        let live = entries.unwrap_or_default().iter();
        let live: Vec<_> = live.filter_map(|e| Some((e, e.live()?))).collect();
        let is_it = |live: &Connection| live.stable_id() == older.stable_id();
        let own = live.iter().find(|(_, live)| is_it(live));
        own.is_some_and(|(own, _)| {
            let mut others = live.iter();
            others.any(|(entry, _)| entry.is_gossip && entry.opened_at > own.opened_at)
        })
    }

    /// Closes all connections with the peer if the newest one lacks the path that iroh has selected.
    ///
    /// iroh sends handshakes over that path only. It keeps the path of a peer that was killed and came
    /// back at another address, until the last connection with that peer ends.
    pub(crate) fn drop_stale_path(&self, peer: EndpointId) {
        let live: Vec<Connection> = {
            let table = self.0.lock();
            let entries = table.by_peer.get(&peer).into_iter().flatten();
            entries.filter_map(Entry::live).collect()
        };
        let has_selected =
            |newest: &Connection| newest.paths().iter().any(|path| path.is_selected());
        if live.last().is_none_or(has_selected) {
            return;
        }
        tracing::debug!(peer = %peer.fmt_short(), "handshakes go to an old address; begins anew");
        for connection in live {
            connection.close(0_u32.into(), b"begins anew");
        }
    }

    /// The open connections that are older than `before` and send from an address that is not
    /// one that `is_ours`.
    pub(crate) fn stranded(
        &self,
        before: Instant,
        is_ours: impl Fn(IpAddr) -> bool,
    ) -> Vec<Connection> {
        let table = self.0.lock();
        let older = table
            .by_peer
            .values()
            .flatten()
            .filter(|e| e.opened_at < before);
        let live = older.filter_map(Entry::live);
        live.filter(|connection| {
            let paths = connection.paths();
            let used = paths.iter().find(|path| path.is_selected());
            !used.is_some_and(|path| match path.local_addr() {
                LocalTransportAddr::Ip(Some(ip)) => is_ours(*ip),
                // A relay, or a system that does not say: left to time.
                _ => true,
            })
        })
        .collect()
    }

    /// The round trip to the farthest peer; zero without a connection.
    pub(crate) fn longest_round_trip(&self) -> Duration {
        let live = self.live();
        live.iter().map(round_trip).max().unwrap_or_default()
    }

    /// The open connections that use a direct path, and also have a path through a relay.
    pub(crate) fn direct_with_spare_relay(&self) -> Vec<Connection> {
        let mut live = self.live();
        live.retain(|connection| {
            let paths = connection.paths();
            let is_direct = paths.iter().any(|path| path.is_selected() && path.is_ip());
            is_direct && paths.iter().any(|path| path.is_relay())
        });
        live
    }

    fn live(&self) -> Vec<Connection> {
        let table = self.0.lock();
        let entries = table.by_peer.values().flatten();
        entries.filter_map(Entry::live).collect()
    }

    /// Any open connection to this peer, one for gossip rather than another.
    pub(crate) fn any(&self, peer: EndpointId) -> Option<Connection> {
        let gossip = self.gossip(peer);
        gossip.or_else(|| {
            self.0
                .lock()
                .by_peer
                .get(&peer)?
                .iter()
                .rev()
                .find_map(Entry::live)
        })
    }
}

/// Pings the peer, and returns whether any packet comes from it within `wait`, or a few round trips if that is longer.
pub(crate) async fn answers_within(connection: &Connection, wait: Duration) -> bool {
    let received = || connection.stats().udp_rx.datagrams;
    let before = received();
    // iroh has no call for a ping. The peer's QUIC acknowledges a datagram, although nobody reads it there.
    if connection.send_datagram(vec![0].into()).is_err() {
        // A peer that takes no datagrams cannot be asked.
        return connection.close_reason().is_none();
    }
    let deadline = Instant::now() + wait.max(round_trip(connection) * ANSWER_ROUND_TRIPS);
    while received() == before && Instant::now() < deadline {
        tokio::time::sleep(ANSWER_POLL_INTERVAL).await;
    }
    received() > before
}

/// The round trip on the path in use; zero if there is none.
fn round_trip(connection: &Connection) -> Duration {
    let paths = connection.paths();
    let used = paths.iter().find(|path| path.is_selected());
    used.map(|path| path.rtt()).unwrap_or_default()
}
