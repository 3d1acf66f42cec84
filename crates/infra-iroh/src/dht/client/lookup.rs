//! The look-up of a mutable item (BEP 44): sends the queries that `candidates` names, as the
//! budget allows, and yields each item as it arrives.
//!
//! Time spent waiting for a slot or for the budget does not count toward the timeout.

use std::net::SocketAddrV4;
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt as _, StreamExt as _};
use kukuri_ports::Priority;
use n0_mainline::{Id, MutableItem};
use tokio::time::{Instant, sleep_until};

use super::candidates::{Candidates, Replica};
use super::contact::Contact;
use super::krpc::{Query, Reply, UnverifiedItem};
use super::put::Replicas;
use super::queue::Slot;
use super::state::{BUDGET_WAIT_MAX, BUDGET_WAIT_MIN};
use super::{Connection, DhtClient, DhtError};

/// Replies that a look-up awaits at a time when it saves datagrams (Kademlia's alpha). The more nodes
/// are silent, the more it asks, so that about [`FRUGAL_ANSWERS`] of them answer.
const FRUGAL_PARALLELISM_MIN: usize = 3;
const FRUGAL_PARALLELISM_MAX: usize = 10;
const FRUGAL_ANSWERS: f64 = 2.5;

/// The time for the look-up before a put, if a search may take `timeout`. A search has its result with
/// the first item, but a put must wait for all of the nearest nodes.
pub(crate) fn put_timeout(timeout: Duration) -> Duration {
    timeout.saturating_mul(3)
}

/// How many of the nearest nodes a look-up asks, and a put writes to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Width {
    /// One, of those that a put of full width would reach. It asks one node at a time, which is slow and takes the
    /// fewest queries.
    Single = 1,
    /// Four: enough to read any item, and to keep one for minutes.
    Narrow = 4,
    /// Eight, as BEP 5 has it: for items that must last, and to find one sooner.
    Full = 8,
}

/// How a look-up runs.
#[derive(Debug, Clone)]
pub(crate) struct LookupOptions {
    pub(crate) width: Width,
    pub(crate) priority: Priority,
    /// Includes the wait for a connection to the DHT.
    pub(crate) timeout: Duration,
}

/// Why a look-up stopped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum End {
    /// The nearest nodes have answered, or nobody is left to ask.
    Complete,
    TimedOut,
    Closed,
}

/// A running look-up. It makes progress only while it is polled.
pub(crate) struct Lookup {
    client: DhtClient,
    connection: Connection,
    /// Held until the look-up ends.
    slot: Option<Slot>,
    key: [u8; 32],
    salt: Option<Vec<u8>>,
    target: Id,
    options: LookupOptions,
    candidates: Candidates,
    requests: FuturesUnordered<BoxFuture<'static, (SocketAddrV4, Option<Reply>)>>,
    /// The items that were verified and yielded.
    items: Vec<UnverifiedItem>,
    is_answered: bool,
    began: Instant,
    deadline: Instant,
    /// Since when the budget holds queries back.
    throttled_since: Option<Instant>,
    end: Option<End>,
}

impl DhtClient {
    /// Waits for a slot and a connection, and starts a look-up of the item of `key` and `salt`.
    pub(crate) async fn get(
        &self,
        key: &[u8; 32],
        salt: Option<&[u8]>,
        options: LookupOptions,
    ) -> Result<Lookup, DhtError> {
        let target = MutableItem::target_from_key(key, salt);
        let slot = self.shared.queue.acquire(target, &options.priority).await;
        let deadline = Instant::now() + options.timeout;
        let connection = self.connected(deadline).await?;
        let mut state = self.shared.state.lock();
        let seeds = state.table.seeds(&target);
        let mut candidates = Candidates::new(target, options.width as usize, seeds);
        if options.width == Width::Single {
            candidates.near_enough = state.put_radius;
        }
        Ok(Lookup {
            client: self.clone(),
            connection,
            slot: Some(slot),
            key: *key,
            salt: salt.map(<[u8]>::to_vec),
            target,
            candidates,
            options,
            requests: FuturesUnordered::new(),
            items: Vec::new(),
            is_answered: false,
            began: Instant::now(),
            deadline,
            throttled_since: None,
            end: None,
        })
    }
}

impl Lookup {
    /// Returns the next distinct item with a valid signature, or `None` at the end. The last value
    /// is an error only if no node answered at all. Cancel safe.
    pub(crate) async fn next(&mut self) -> Option<Result<MutableItem, DhtError>> {
        if self.end.is_some() {
            return None;
        }
        let end = loop {
            let wake_at = self.send_queries();
            let is_exhausted = self.requests.is_empty() && self.throttled_since.is_none();
            if is_exhausted || self.candidates.has_converged() {
                break End::Complete;
            }
            if self.throttled_since.is_none() && Instant::now() >= self.deadline {
                break End::TimedOut;
            }
            tokio::select! {
                biased;
                () = self.client.shared.shutdown.cancelled() => break End::Closed,
                Some((node, reply)) = self.requests.next() => {
                    if let Some(item) = self.on_reply(node, reply) {
                        return Some(Ok(item));
                    }
                }
                () = sleep_until(wake_at) => self.expire_overdue(),
            }
        };
        self.stop(end);
        let is_failure = end == End::Closed || !self.is_answered;
        is_failure.then(|| Err(self.error(end)))
    }

    /// Whether the time ran out before the nearest nodes had all answered. The next look-up of the
    /// target goes on where this one stopped.
    pub(crate) fn has_timed_out(&self) -> bool {
        self.end == Some(End::TimedOut)
    }

    /// The error of a look-up whose time ran out on the way to the nearest node. That it found nothing
    /// then proves nothing.
    pub(crate) fn inconclusive(&self) -> Option<DhtError> {
        let is_on_the_way = self.has_timed_out() && !self.candidates.has_arrived();
        (is_on_the_way && self.items.is_empty()).then(|| self.error(End::TimedOut))
    }

    /// The best node to poll for the item with this sequence number.
    pub(crate) fn holder_of(&self, seq: i64) -> Option<SocketAddrV4> {
        self.candidates.holder_of(seq)
    }

    /// Runs the look-up to its end, and returns the nearest nodes that gave a token, also if the time
    /// ran out.
    pub(crate) async fn into_replicas(mut self) -> Result<Replicas, DhtError> {
        while self.next().await.transpose()?.is_some() {}
        let nodes = self.candidates.replicas();
        match self.end {
            Some(end @ (End::Complete | End::TimedOut)) if !nodes.is_empty() => Ok(Replicas {
                client: self.client.clone(),
                connection: self.connection.clone(),
                nodes,
                are_nearest: end == End::Complete,
                lookup_time: self.began.elapsed(),
            }),
            end => Err(self.error(end.unwrap_or(End::Closed))),
        }
    }

    /// Sends the queries that are due. Returns when to look again if no reply comes.
    fn send_queries(&mut self) -> Instant {
        let now = Instant::now();
        if let Some(since) = self.throttled_since.take() {
            self.deadline += now - since;
        }
        let is_foreground = self.options.priority.is_foreground();
        let shared = &self.client.shared.state;
        let mut state = shared.lock();
        let parallelism = if is_foreground && !state.budget.is_tight(now) {
            usize::MAX
        } else {
            ((FRUGAL_ANSWERS / state.budget.answered_share()) as usize)
                .clamp(FRUGAL_PARALLELISM_MIN, FRUGAL_PARALLELISM_MAX)
        };
        let mut retry = None;
        for node in self.candidates.next_to_ask(parallelism) {
            if let Err(wait) = state.budget.try_spend(node, is_foreground, now) {
                retry = Some(wait.min(retry.unwrap_or(BUDGET_WAIT_MAX)));
                continue;
            }
            self.candidates.on_sent(node, now);
            let shared = shared.clone();
            let socket = self.connection.socket.clone();
            let query = Query::Get {
                target: self.target,
                seq: None,
            };
            let request = async move { (node, shared.request(&socket, node, &query).await) };
            self.requests.push(request.boxed());
        }
        self.throttled_since = retry.map(|_| now);
        let limit = retry.map_or(self.deadline, |wait| now + wait.max(BUDGET_WAIT_MIN));
        let patience = state.round_trip.overdue_after();
        let overdue = self.candidates.awaited().map(|(_, since)| since + patience);
        overdue.fold(limit, Instant::min)
    }

    /// Returns the item in the reply, if it is valid and new.
    fn on_reply(&mut self, node: SocketAddrV4, reply: Option<Reply>) -> Option<MutableItem> {
        let Some(reply) = reply else {
            self.give_up_on(node, self.began);
            return None;
        };
        self.is_answered = true;
        let Ok(response) = reply.body else {
            self.candidates.on_error(node);
            return None;
        };
        let mut seq = None;
        let mut new = None;
        if let Some(item) = response.item {
            if self.items.contains(&item) {
                seq = Some(item.seq);
            } else if let Some(verified) = item.verify(&self.key, self.salt.as_deref()) {
                (seq, new) = (Some(item.seq), Some(verified));
                self.items.push(item);
            }
        }
        let replica = response.token.map(|token| Replica {
            address: node,
            token,
            seq,
        });
        let from = Contact::new(response.id, node);
        self.candidates.on_response(from, replica, &response.nodes);
        new
    }

    fn expire_overdue(&mut self) {
        let patience = self.client.shared.state.lock().round_trip.overdue_after();
        let awaited = self.candidates.awaited();
        let overdue: Vec<_> = awaited
            .filter(|(_, since)| since.elapsed() >= patience)
            .collect();
        for (node, since) in overdue {
            self.give_up_on(node, since);
        }
    }

    fn give_up_on(&mut self, node: SocketAddrV4, asked_at: Instant) {
        if self.candidates.on_stalled(node) {
            self.client
                .shared
                .state
                .lock()
                .record_silence(node, asked_at);
        }
    }

    fn stop(&mut self, end: End) {
        self.end = Some(end);
        self.requests.clear();
        let shared = &self.client.shared;
        shared.lookup_times.record(self.began.elapsed());
        if self.is_answered {
            let mut state = shared.state.lock();
            let nearest = self.candidates.nearest();
            state.table.remember_nearest(self.target, nearest);
            if self.options.width == Width::Full
                && let Some(radius) = self.candidates.radius()
            {
                state.record_put_radius(radius);
            }
        } else if end == End::Complete || self.began.elapsed() >= self.lost_after() {
            shared.state.lock().table.forget_nearest(&self.target);
            self.client.report_silence(&self.connection, self.began);
        }
        self.slot = None;
    }

    fn lost_after(&self) -> Duration {
        self.client.shared.state.lock().round_trip.lost_after()
    }

    fn error(&self, end: End) -> DhtError {
        match end {
            End::Complete => DhtError::NoNodes,
            End::TimedOut => DhtError::TimedOut(self.options.timeout),
            End::Closed => DhtError::Closed,
        }
    }
}

impl Drop for Lookup {
    fn drop(&mut self) {
        if self.end.is_none() {
            self.stop(End::Closed);
        }
    }
}
