//! Knows which paths run through a relay that limits this node's traffic (ADR 0124).
//!
//! The public relays always have a limit. Any other relay says so when it first slows us down, and iroh counts these
//! notices. The count does not name the relay, and no notice ends a limit. So after the first one, every relay counts as
//! limiting until the node stops.
//!
//! QUIC does not tell a congestion controller where its path leads, so [`RelayedPaths`] does. Must never mark a direct
//! path, and never keep a connection alive.

use std::{
    sync::{Arc, OnceLock},
    time::{Duration, Instant},
};

use futures_util::StreamExt as _;
use iroh::{
    TransportAddr,
    endpoint::{AfterHandshakeOutcome, Connection, EndpointHooks},
    metrics::SocketMetrics,
};
use kukuri_ports::Route;
use parking_lot::Mutex;
use tokio_util::sync::CancellationToken;

use crate::{congestion, files::route_over, tasks::Tasks};

/// How long the status reports a limit after it last held data back.
const REPORTED_FOR: Duration = Duration::from_mins(5);

/// What an endpoint knows about the limits of its relays. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(crate) struct RelayLimit(Arc<Inner>);

#[derive(Debug, Default)]
struct Inner {
    /// iroh's counters, which exist once the endpoint is bound.
    counters: OnceLock<Arc<SocketMetrics>>,
    /// When data last had to wait on a relayed path, after a notice.
    held_back_at: Mutex<Option<Instant>>,
}

impl RelayLimit {
    /// Reads the relays' notices from these counters from now on.
    pub(crate) fn watch(&self, counters: &Arc<SocketMetrics>) {
        self.0.counters.get_or_init(|| counters.clone());
    }

    /// Whether a relay has said that it limits this node, and data had to wait in the last few minutes.
    pub(crate) fn is_felt(&self, now: Instant) -> bool {
        let held_back_at = *self.0.held_back_at.lock();
        held_back_at.is_some_and(|at| now.duration_since(at) < REPORTED_FOR)
    }

    fn has_notice(&self) -> bool {
        let counters = self.0.counters.get();
        counters.is_some_and(|counters| counters.relay_conns_ratelimited.get() > 0)
    }
}

/// The relay of one path, as its congestion controller sees it.
#[derive(Debug)]
pub(crate) struct PathRelay {
    pub(crate) route: Route,
    pub(crate) limit: RelayLimit,
}

impl PathRelay {
    /// Whether the relay is known to have a limit.
    pub(crate) fn is_limiting(&self) -> bool {
        self.route == Route::PublicRelay || self.limit.has_notice()
    }

    /// Records that the path has data to send, and no room in its window.
    pub(crate) fn record_full_window(&self) {
        if self.limit.has_notice() {
            *self.limit.0.held_back_at.lock() = Some(Instant::now());
        }
    }
}

/// The hook that gives the controller of each relayed path its [`PathRelay`].
#[derive(Debug)]
pub(crate) struct RelayedPaths {
    limit: RelayLimit,
    /// One for each connection, which ends with it.
    tasks: Tasks,
}

impl RelayedPaths {
    pub(crate) fn new(limit: RelayLimit) -> Self {
        let tasks = Tasks::new(CancellationToken::new());
        Self { limit, tasks }
    }
}

impl EndpointHooks for RelayedPaths {
    async fn after_handshake<'a>(&'a self, connection: &'a Connection) -> AfterHandshakeOutcome {
        let mut changes = connection.path_events();
        mark_relayed_paths(connection, &self.limit);
        let handle = connection.weak_handle();
        let limit = self.limit.clone();
        // A connection that began on a direct path gets its relayed one later.
        self.tasks.spawn(async move {
            while changes.next().await.is_some()
                && let Some(connection) = handle.upgrade()
            {
                mark_relayed_paths(&connection, &limit);
            }
        });
        AfterHandshakeOutcome::accept()
    }
}

fn mark_relayed_paths(connection: &Connection, limit: &RelayLimit) {
    for path in connection.paths().iter() {
        if let TransportAddr::Relay(url) = path.remote_addr()
            && let Some(controller) = connection.congestion_state(path.id())
        {
            let relay = PathRelay {
                route: route_over(url),
                limit: limit.clone(),
            };
            congestion::set_relay(controller, relay);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_is_reported_after_a_notice_and_only_while_data_waits() {
        let counters = Arc::<SocketMetrics>::default();
        let limit = RelayLimit::default();
        limit.watch(&counters);
        let relay = PathRelay {
            route: Route::PublicRelay,
            limit: limit.clone(),
        };
        relay.record_full_window();
        assert!(!limit.is_felt(Instant::now()), "no relay has complained");
        counters.relay_conns_ratelimited.inc();
        assert!(!limit.is_felt(Instant::now()), "nothing has waited since");
        relay.record_full_window();
        assert!(limit.is_felt(Instant::now()));
        assert!(!limit.is_felt(Instant::now() + REPORTED_FOR));
    }
}
