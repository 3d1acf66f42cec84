//! Gives up a direct path that has gone silent, so that the peer is dialled again through a relay.
//!
//! When a home's router gets a new public address, the machines behind it notice nothing, and the peer's router drops
//! what comes from the new address. iroh keeps sending over that path for 15 s, and has no call to give it up. So this
//! module closes the connections that use it, and discovery dials the peer again.
//!
//! Must never close a connection that answers, or one that has no relay to fall back on: that one may still recover
//! from a short outage, and a new one would have no better way.

use std::{
    collections::{HashMap, HashSet},
    time::Duration,
};

use futures_util::future::join_all;
use iroh::{EndpointId, endpoint::Connection};
use tokio::time::sleep;
use tracing::info;

use crate::connections::{Connections, answers_within};

/// The time between two readings of the connections' counters.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// How long a path may stay silent after a ping. Wi-Fi that changes its access point is usually back by then.
const SILENCE_MAX: Duration = Duration::from_secs(3);

/// The datagrams that a connection has carried.
#[derive(Debug, Clone, Copy)]
struct Datagrams {
    sent: u64,
    received: u64,
}

impl Datagrams {
    fn of(connection: &Connection) -> Self {
        let stats = connection.stats();
        Self {
            sent: stats.udp_tx.datagrams,
            received: stats.udp_rx.datagrams,
        }
    }

    /// Whether something was sent since `earlier`, and nothing has come back.
    fn are_unanswered_since(self, earlier: Self) -> bool {
        self.sent > earlier.sent && self.received == earlier.received
    }
}

/// The counters of all watched connections at one time, by the peer and the connection's id.
type Reading = HashMap<(EndpointId, usize), Datagrams>;

/// Closes the direct connections that have gone silent, as long as it is polled.
pub(crate) async fn close_silent_paths(connections: Connections) {
    let mut earlier = Reading::new();
    loop {
        sleep(POLL_INTERVAL).await;
        let mut direct = connections.direct_with_spare_relay();
        let now: Reading = direct
            .iter()
            .map(|it| ((it.remote_id(), it.stable_id()), Datagrams::of(it)))
            .collect();
        let suspects = find_suspects(&earlier, &now);
        earlier = now;
        // iroh keeps a peer's path until the last connection with that peer ends, so all of them are asked.
        direct.retain(|connection| suspects.contains(&connection.remote_id()));
        join_all(direct.into_iter().map(close_if_silent)).await;
    }
}

/// The peers with a connection that has sent something between two readings, and has received nothing.
fn find_suspects(earlier: &Reading, now: &Reading) -> HashSet<EndpointId> {
    let mut suspects = HashSet::new();
    for (&(peer, connection), datagrams) in now {
        let before = earlier.get(&(peer, connection));
        if before.is_some_and(|before| datagrams.are_unanswered_since(*before)) {
            suspects.insert(peer);
        }
    }
    suspects
}

async fn close_if_silent(connection: Connection) {
    if !answers_within(&connection, SILENCE_MAX).await {
        let peer = connection.remote_id();
        info!(peer = %peer.fmt_short(), "a direct path has gone silent, and is given up");
        connection.close(0_u32.into(), b"the path is silent");
    }
}

#[cfg(test)]
mod tests {
    use iroh::SecretKey;

    use super::*;

    fn peer(n: u8) -> EndpointId {
        SecretKey::from_bytes(&[n; 32]).public()
    }

    /// Each row is a peer, a connection, and the datagrams that it has sent and received.
    fn reading(rows: &[(u8, usize, u64, u64)]) -> Reading {
        rows.iter()
            .map(|&(n, connection, sent, received)| {
                ((peer(n), connection), Datagrams { sent, received })
            })
            .collect()
    }

    #[test]
    fn a_peer_is_suspected_only_if_a_connection_has_sent_and_got_nothing_back() {
        let earlier = reading(&[(1, 10, 5, 5), (1, 11, 5, 5), (2, 20, 5, 5)]);
        let check = |rows: &[(u8, usize, u64, u64)]| find_suspects(&earlier, &reading(rows));
        assert!(check(&[(1, 10, 5, 5)]).is_empty(), "it is idle");
        assert!(check(&[(1, 10, 9, 6)]).is_empty(), "it answers");
        assert!(check(&[(1, 12, 9, 5)]).is_empty(), "it is new");
        let one_is_silent = [(1, 10, 6, 5), (1, 11, 5, 5), (2, 20, 6, 6)];
        assert_eq!(check(&one_is_silent), HashSet::from([peer(1)]));
    }
}
