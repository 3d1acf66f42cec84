//! What the operations of a client learn about the DHT and share.

use std::net::SocketAddrV4;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::{Mutex, MutexGuard};
use tokio::time::Instant;

use super::budget::Budget;
use super::contact::Contact;
use super::krpc::{Query, Reply};
use super::round_trip::RoundTrip;
use super::socket::Socket;
use super::table::Table;

/// Bounds of a wait for the budget. Many operations wait at once, and their priority may change.
pub(super) const BUDGET_WAIT_MIN: Duration = Duration::from_millis(50);
pub(super) const BUDGET_WAIT_MAX: Duration = Duration::from_millis(250);

/// Look-ups over which [`State::put_radius`] is averaged.
const RADIUS_SPAN: f64 = 8.0;

/// The state of a client. It outlives the sockets.
#[derive(Debug)]
pub(super) struct State {
    pub(super) table: Table,
    pub(super) budget: Budget,
    pub(super) round_trip: RoundTrip,
    /// How far the eighth nearest node that answers usually is from a target, as the binary logarithm of the distance.
    pub(super) put_radius: Option<f64>,
    /// When any node answered last.
    answered_at: Option<Instant>,
    /// Sockets opened so far.
    pub(super) builds: u64,
    /// Why the client is not connected.
    pub(super) last_error: Option<String>,
}

impl State {
    pub(super) fn has_answer_since(&self, time: Instant) -> bool {
        self.answered_at.is_some_and(|at| at >= time)
    }

    pub(super) fn record_put_radius(&mut self, sample: f64) {
        let mean = self.put_radius.get_or_insert(sample);
        *mean += (sample - *mean) / RADIUS_SPAN;
    }

    /// Records that a node has not answered the query of `sent_at`. It leaves the table only if
    /// others answered meanwhile; otherwise this machine may be offline.
    pub(super) fn record_silence(&mut self, node: SocketAddrV4, sent_at: Instant) {
        self.budget.record_outcome(false);
        if self.has_answer_since(sent_at) {
            self.table.remove(node);
        }
    }

    fn record_reply(&mut self, node: SocketAddrV4, reply: &Reply, sent_at: Instant) {
        self.answered_at = Some(Instant::now());
        self.round_trip.record(sent_at.elapsed());
        self.budget.record_outcome(true);
        if reply.is_rust_mainline {
            self.budget.exempt(node);
        }
        if let Ok(response) = &reply.body {
            self.table.add_responder(Contact::new(response.id, node));
        }
    }
}

/// A handle to the [`State`].
#[derive(Debug, Clone)]
pub(super) struct SharedState(Arc<Mutex<State>>);

impl SharedState {
    pub(super) fn new() -> Self {
        Self(Arc::new(Mutex::new(State {
            table: Table::default(),
            budget: Budget::new(Instant::now()),
            round_trip: RoundTrip::default(),
            put_radius: None,
            answered_at: None,
            builds: 0,
            last_error: None,
        })))
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock()
    }

    /// Waits until the budget has paid for a datagram to `node`, at the foreground's priority.
    pub(super) async fn spend(&self, node: SocketAddrV4) {
        loop {
            let spent = self.lock().budget.try_spend(node, true, Instant::now());
            match spent {
                Ok(()) => return,
                Err(wait) => tokio::time::sleep(wait.max(BUDGET_WAIT_MIN)).await,
            }
        }
    }

    /// Sends a query that the budget has paid for, and learns from the reply.
    pub(super) async fn request(
        &self,
        socket: &Socket,
        node: SocketAddrV4,
        query: &Query,
    ) -> Option<Reply> {
        let sent_at = Instant::now();
        let limit = self.lock().round_trip.lost_after();
        let reply = socket.request(node, query, limit).await?;
        self.lock().record_reply(node, &reply, sent_at);
        Some(reply)
    }
}
