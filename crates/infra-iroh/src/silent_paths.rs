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
use iroh::endpoint::Connection;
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

/// Closes the direct connections that have gone silent, as long as it is polled.
pub(crate) async fn close_silent_paths(connections: Connections) {
    let mut earlier = HashMap::new();
    loop {
        sleep(POLL_INTERVAL).await;
        let mut direct = connections.direct_with_spare_relay();
        let mut counted = HashMap::new();
        let mut suspects = HashSet::new();
        for connection in &direct {
            let now = Datagrams::of(connection);
            let before = earlier.get(&connection.stable_id());
            if before.is_some_and(|before| now.are_unanswered_since(*before)) {
                suspects.insert(connection.remote_id());
            }
            counted.insert(connection.stable_id(), now);
        }
        earlier = counted;
        // iroh keeps a peer's path until the last connection with that peer ends, so all of them are asked.
        direct.retain(|connection| suspects.contains(&connection.remote_id()));
        join_all(direct.into_iter().map(close_if_silent)).await;
    }
}

async fn close_if_silent(connection: Connection) {
    if !answers_within(&connection, SILENCE_MAX).await {
        let peer = connection.remote_id();
        info!(peer = %peer.fmt_short(), "a direct path has gone silent, and is given up");
        connection.close(0_u32.into(), b"the path is silent");
    }
}
