//! Owns get and put on the connected node.
//!
//! A lookup must never wait for more than its next value, and no operation may outlive its
//! deadline.

use std::collections::HashMap;
use std::pin::pin;
use std::sync::{MutexGuard, PoisonError};
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::future::{BoxFuture, FutureExt, ready};
use n0_mainline::errors::{PutMutableError, PutQueryError};
use n0_mainline::{Dht, GetStream, Id, MutableItem};
use tokio::time::{Instant, MissedTickBehavior, interval_at, sleep_until, timeout_at};

use super::{Connected, DhtClient, DhtError};

/// The DHT crate notices that a node is dead (after 500 ms) only when something wakes it, at the
/// latest once per second. While an operation of ours runs, we wake it this often, so that a put
/// in a network with dead nodes takes 0.5 s and not up to 1.5 s.
const NUDGE_PERIOD: Duration = Duration::from_millis(50);

impl DhtClient {
    /// Looks for the values of the mutable item of `key` and `salt`, for up to `timeout` from
    /// now, the wait for a connected client included.
    pub(crate) async fn get(
        &self,
        key: &[u8; 32],
        salt: Option<&[u8]>,
        timeout: Duration,
    ) -> Result<Values, DhtError> {
        let deadline = Instant::now() + timeout;
        let connected = self.connected(deadline).await?;
        let target = MutableItem::target_from_key(key, salt);
        let own_put = self.puts().get(&target).copied();
        let began = Instant::now();
        let stream = connected
            .dht
            .get_mutable(key, salt, None)
            .await
            .map_err(|_actor_gone| DhtError::Closed)?;
        // A second question about the same target joins the lookup that is running, costs no
        // datagram, and tells at its end whether anybody answered at all.
        let dht = connected.dht.clone();
        let answered = async move {
            dht.get_closest_nodes(target)
                .await
                .is_ok_and(|nodes| !nodes.is_empty())
        };
        let mut answered = answered.boxed();
        // Polled once, so that the question is on its way before the lookup can be over.
        if let Some(known) = (&mut answered).now_or_never() {
            answered = ready(known).boxed();
        }
        Ok(Values {
            client: self.clone(),
            connected,
            stream,
            answered,
            own_put,
            any: false,
            over: false,
            began,
            deadline,
            timeout,
        })
    }

    /// Stores a mutable item at the nodes nearest to it; done when at least one has it and all
    /// have answered or been given up. With `cas`, nodes that hold another sequence number than
    /// this one keep what they have.
    ///
    /// Success says that a node answered so, not that it shows the item: libtorrent keeps the first
    /// of two items with the same sequence number, and answers alike.
    pub(crate) async fn put(
        &self,
        item: MutableItem,
        cas: Option<i64>,
        timeout: Duration,
    ) -> Result<(), DhtError> {
        let deadline = Instant::now() + timeout;
        let connected = self.connected(deadline).await?;
        let target = *item.target();
        let began = Instant::now();
        let _in_flight = InFlight::begin(self, &item);
        let outcome = {
            let mut putting = pin!(connected.dht.put_mutable(item, cas));
            tokio::select! {
                biased;
                result = &mut putting => result.map(drop).map_err(put_error),
                () = nudge(&connected.dht) => Err(DhtError::Closed),
                () = sleep_until(deadline) => Err(DhtError::TimedOut(timeout)),
            }
        };
        self.shared.put_times.note(began.elapsed());
        if !matches!(outcome, Err(DhtError::NoNodes)) {
            return outcome;
        }
        let Some(reason) = self.shared.report.refusals.since(began) else {
            self.nobody_answered(connected.generation, began);
            return outcome;
        };
        // Mostly their tokens are from before a restart; a look-up brings new ones for the next put.
        // Whether it ends in time matters to that one only.
        let _ = timeout_at(deadline, connected.dht.get_closest_nodes(target)).await;
        Err(DhtError::Refused(reason))
    }

    fn puts(&self) -> MutexGuard<'_, HashMap<Id, [u8; 64]>> {
        let puts = self.shared.puts.lock();
        puts.unwrap_or_else(PoisonError::into_inner)
    }
}

/// A put that is under way. Meanwhile the DHT crate answers look-ups with its item, as if a node
/// had shown it.
struct InFlight<'a> {
    client: &'a DhtClient,
    target: Id,
}

impl<'a> InFlight<'a> {
    fn begin(client: &'a DhtClient, item: &MutableItem) -> Self {
        let target = *item.target();
        client.puts().insert(target, *item.signature());
        Self { client, target }
    }
}

impl Drop for InFlight<'_> {
    fn drop(&mut self) {
        self.client.puts().remove(&self.target);
    }
}

fn put_error(error: PutMutableError) -> DhtError {
    match error {
        PutMutableError::Concurrency(_) => DhtError::Conflict,
        // A put that no node answers lost all nodes between the lookup and the store.
        PutMutableError::Query(PutQueryError::NoClosestNodes | PutQueryError::Timeout) => {
            DhtError::NoNodes
        }
        PutMutableError::Query(PutQueryError::Shutdown) => DhtError::Closed,
        PutMutableError::Query(other) => DhtError::Refused(other.to_string()),
    }
}

/// Wakes the node again and again; ends only if it is gone.
async fn nudge(dht: &Dht) {
    let mut ticks = interval_at(Instant::now() + NUDGE_PERIOD, NUDGE_PERIOD);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        ticks.tick().await;
        if dht.info().await.is_err() {
            return;
        }
    }
}

/// The values of one lookup in the order of their arrival, one per DHT node that has any. Their
/// signatures are checked by the DHT crate.
pub(crate) struct Values {
    client: DhtClient,
    connected: Connected,
    stream: GetStream<MutableItem>,
    /// Whether any node near the target answered; known when the lookup is over.
    answered: BoxFuture<'static, bool>,
    /// The signature of our own item that was being put when the look-up began: the first copy is
    /// from this process, and only a second one from a node.
    own_put: Option<[u8; 64]>,
    any: bool,
    over: bool,
    began: Instant,
    deadline: Instant,
    timeout: Duration,
}

impl Drop for Values {
    fn drop(&mut self) {
        self.end();
    }
}

impl Values {
    /// Ends the lookup, and notes its time once.
    fn end(&mut self) {
        if !std::mem::replace(&mut self.over, true) {
            self.client.shared.lookup_times.note(self.began.elapsed());
        }
    }

    /// The next value; `None` when the lookup is over. A lookup that nobody answered ends with
    /// [`DhtError::NoNodes`], one that was cut short before its first value with
    /// [`DhtError::TimedOut`]; an empty place is no error.
    ///
    /// Cancel safe: a value is taken from the lookup only when it is returned.
    pub(crate) async fn next(&mut self) -> Option<Result<MutableItem, DhtError>> {
        if self.over {
            return None;
        }
        let item = loop {
            let item = tokio::select! {
                biased;
                item = self.stream.next() => item,
                () = nudge(&self.connected.dht) => None,
                () = sleep_until(self.deadline) => {
                    self.end();
                    return (!self.any).then_some(Err(DhtError::TimedOut(self.timeout)));
                }
            };
            match &item {
                Some(item) if self.own_put.as_ref() == Some(item.signature()) => {
                    self.own_put = None;
                }
                _ => break item,
            }
        };
        if let Some(item) = item {
            self.any = true;
            return Some(Ok(item));
        }
        self.end();
        // Known by now, but for a lookup that was over before it was asked: not worth the wait.
        if timeout_at(self.deadline, &mut self.answered)
            .await
            .unwrap_or(true)
        {
            return None;
        }
        let generation = self.connected.generation;
        self.client.nobody_answered(generation, self.began);
        Some(Err(DhtError::NoNodes))
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::testing::deadline;
    use n0_mainline::SigningKey;
    use tokio::net::UdpSocket;
    use tokio::task::JoinSet;
    use tokio_util::sync::CancellationToken;

    use super::*;
    use crate::dht::bencode::{entry, string};
    use crate::dht::client::DhtConfig;

    /// A DHT node that answers every question but those about one target.
    async fn answer_but(silent: Id, socket: UdpSocket) {
        let mut buffer = [0; 2_048];
        while let Ok((length, from)) = socket.recv_from(&mut buffer).await {
            let datagram = &buffer[..length];
            if datagram.windows(20).all(|id| id != silent.as_bytes()) {
                let transaction = entry(datagram, b"t").expect("KRPC");
                let nodes: &[u8] = b"d1:rd2:id20:abcdefghij01234567895:nodes0:5:token1:xe1:t";
                let answer = [nodes, transaction, b"1:y1:re"].concat();
                socket.send_to(&answer, from).await.expect("loopback");
            }
        }
    }

    #[tokio::test]
    async fn one_silence_among_answers_is_no_dead_network() {
        let socket = UdpSocket::bind("127.0.0.1:0").await.expect("a free port");
        let address = socket.local_addr().expect("it is bound");
        let mut tasks = JoinSet::new();
        let silent = MutableItem::target_from_key(&[1; 32], None);
        tasks.spawn(answer_but(silent, socket));
        let config = DhtConfig {
            bootstrap: vec![address.to_string()],
            known_nodes: Vec::new(),
        };
        let client = DhtClient::start(config, &CancellationToken::new());
        client.ready(deadline()).await.expect("the node answers");
        let end = Instant::now() + deadline();
        let connected = client.connected(end).await.expect("it is ready");
        for is_silent in [false, true] {
            let mut values = client.get(&[1; 32], None, deadline()).await.expect("ready");
            if !is_silent {
                let nodes = connected.dht.get_closest_nodes(Id::random()).await;
                nodes.expect("it runs");
            }
            let unanswered = values.next().await.expect("an error").map(drop);
            assert!(
                matches!(unanswered, Err(DhtError::NoNodes)),
                "{unanswered:?}"
            );
            // The client hears of a complaint before it is asked for its state.
            tokio::task::yield_now().await;
            let is_kept = client.shared.current.borrow().is_some();
            assert_eq!(is_kept, !is_silent, "silent: {is_silent}");
        }
    }

    /// A DHT node that answers every question and takes no put.
    async fn answer(socket: UdpSocket) {
        let mut buffer = [0; 2_048];
        while let Ok((length, from)) = socket.recv_from(&mut buffer).await {
            let datagram = &buffer[..length];
            let transaction = entry(datagram, b"t").expect("KRPC");
            let (query, _) = entry(datagram, b"q").and_then(string).expect("a question");
            let (body, kind): (&[u8], &[u8]) = match query {
                b"put" => (b"d1:eli203e9:Bad tokene", b"1:y1:ee"),
                _ => (
                    b"d1:rd2:id20:abcdefghij01234567895:nodes0:5:token4:old!e",
                    b"1:y1:re",
                ),
            };
            let answer = [body, b"1:t", transaction, kind].concat();
            socket.send_to(&answer, from).await.expect("loopback");
        }
    }

    #[tokio::test]
    async fn a_put_that_nodes_refuse_is_a_refusal_and_the_client_stays() {
        let socket = UdpSocket::bind("127.0.0.1:0").await.expect("a free port");
        let address = socket.local_addr().expect("it is bound");
        let mut tasks = JoinSet::new();
        tasks.spawn(answer(socket));
        let config = DhtConfig {
            bootstrap: vec![address.to_string()],
            known_nodes: Vec::new(),
        };
        let client = DhtClient::start(config, &CancellationToken::new());
        client.ready(deadline()).await.expect("the node answers");
        let item = MutableItem::new(&SigningKey::from_bytes(&[1; 32]), b"x", 1, None);
        for _ in 0..3 {
            let refused = client.put(item.clone(), None, deadline()).await;
            assert!(
                matches!(&refused, Err(DhtError::Refused(why)) if why == "203 Bad token"),
                "{refused:?}"
            );
        }
        assert_eq!(client.status().await.builds, 1);

        // The same without an answer is a dead network.
        tasks.shutdown().await;
        let silent = client.put(item, None, deadline()).await;
        assert!(matches!(silent, Err(DhtError::NoNodes)), "{silent:?}");
    }
}
