//! Connections over which peers are asked, one for each peer, kept while they are used.
//!
//! Owns them for one stream protocol. Must never keep a connection that has been idle for longer
//! than [`IDLE_TIMEOUT`].

use std::{collections::HashMap, pin::pin, sync::Arc, time::Duration};

use iroh::{EndpointAddr, EndpointId, endpoint::Connection};
use kukuri_domain::PeerId;
use kukuri_ports::{NetworkError, Reason};
use parking_lot::Mutex;
use tokio::{
    sync::Semaphore,
    time::{Instant, timeout},
};

use crate::{
    address::peer_id,
    connect::Dialler,
    connections::Connections,
    exchange::{ExchangeError, STALL_TIMEOUT},
    stream::{StreamError, broken},
    tasks::Tasks,
};

/// How long a connection that nobody uses is kept.
pub(crate) const IDLE_TIMEOUT: Duration = Duration::from_secs(30);

/// A handshake without an answer for so long may go to an old address. QUIC repeats it after 1 and 3 s.
const STALE_PATH_AFTER: Duration = Duration::from_secs(2);

/// The kept connections of one protocol. Cheap to clone.
#[derive(Debug, Clone)]
pub(crate) struct KeptConnections {
    dialler: Dialler,
    alpn: &'static [u8],
    /// Exchanges with one peer at the same time.
    at_once: usize,
    connections: Connections,
    table: Arc<Mutex<HashMap<EndpointId, Arc<Kept>>>>,
    tasks: Tasks,
}

/// A connection that is kept while it is used; the lock is held while one is opened, so that two
/// calls at once open one.
#[derive(Debug)]
struct Kept {
    /// A permit for each exchange that may be under way. The peer would send further ones away, and
    /// with a thousand common topics those would come back for minutes.
    permits: Semaphore,
    connection: tokio::sync::Mutex<Option<Connection>>,
    usage: Mutex<Usage>,
}

#[derive(Debug)]
struct Usage {
    last_at: Instant,
    leases: usize,
}

impl Kept {
    fn new(at_once: usize) -> Self {
        Self {
            permits: Semaphore::new(at_once),
            connection: tokio::sync::Mutex::new(None),
            usage: Mutex::new(Usage {
                last_at: Instant::now(),
                leases: 0,
            }),
        }
    }

    /// When it will have been idle for too long, unless it is used before.
    fn idle_at(&self) -> Instant {
        let usage = self.usage.lock();
        match usage.leases {
            0 => usage.last_at + IDLE_TIMEOUT,
            _ => Instant::now() + IDLE_TIMEOUT,
        }
    }
}

/// Marks the connection with a peer as used until it is dropped.
#[derive(Debug)]
pub(crate) struct Lease(Arc<Kept>);

impl Lease {
    fn new(kept: Arc<Kept>) -> Self {
        kept.usage.lock().leases += 1;
        Self(kept)
    }
}

impl Drop for Lease {
    fn drop(&mut self) {
        let mut usage = self.0.usage.lock();
        usage.leases -= 1;
        usage.last_at = Instant::now();
    }
}

impl KeptConnections {
    pub(crate) fn new(
        dialler: Dialler,
        alpn: &'static [u8],
        at_once: usize,
        connections: Connections,
        tasks: Tasks,
    ) -> Self {
        Self {
            dialler,
            alpn,
            at_once,
            connections,
            table: Arc::default(),
            tasks,
        }
    }

    /// This node.
    pub(crate) fn local(&self) -> PeerId {
        self.dialler.local()
    }

    /// Keeps the connection with a peer for a stream that outlasts its exchange.
    pub(crate) fn lease(&self, peer: EndpointId) -> Lease {
        Lease::new(self.used(peer))
    }

    /// Runs an exchange with a peer. A connection that was kept may have died unnoticed (the peer
    /// restarted): then once more over a new one.
    pub(crate) async fn exchange<T, F>(
        &self,
        addr: EndpointAddr,
        exchange: impl Fn(Connection) -> F,
    ) -> Result<T, NetworkError>
    where
        F: Future<Output = Result<T, ExchangeError>>,
    {
        let peer = peer_id(addr.id);
        let kept = self.used(addr.id);
        // An error would mean that they were closed, which nobody does.
        let _permit = kept.permits.acquire().await;
        let (connection, was_kept) = self.connection(addr.clone()).await?;
        let received = || connection.stats().udp_rx.datagrams;
        let before = received();
        let first = exchange(connection.clone()).await;
        // However slow a peer is, it acknowledges packets. QUIC would wait for half a minute.
        if matches!(first, Err(ExchangeError::Stalled)) && received() == before {
            connection.close(0_u32.into(), b"silent");
        }
        let is_dead = connection.close_reason().is_some();
        let outcome = match first {
            Err(ExchangeError::Stream(_)) if was_kept && is_dead => {
                let (connection, _) = self.connection(addr).await?;
                exchange(connection).await
            }
            first => first,
        };
        outcome.map_err(|error| into_network_error(peer, error))
    }

    /// The kept connection (true), or a new one.
    async fn connection(&self, addr: EndpointAddr) -> Result<(Connection, bool), NetworkError> {
        let peer = addr.id;
        let kept = self.used(peer);
        let mut connection = kept.connection.lock().await;
        if let Some(open) = connection
            .as_ref()
            .filter(|open| open.close_reason().is_none() && !self.connections.is_outlived(open))
        {
            return Ok((open.clone(), true));
        }
        let mut connecting = pin!(self.dialler.connect(addr, self.alpn));
        let opened = match timeout(STALE_PATH_AFTER, &mut connecting).await {
            Ok(opened) => opened,
            Err(_elapsed) => {
                self.connections.drop_stale_path(peer);
                connecting.await
            }
        };
        let opened = opened.map_err(|failure| failure.into_error(peer_id(peer)))?;
        *connection = Some(opened.clone());
        Ok((opened, false))
    }

    /// What is kept of a peer, which is used now.
    fn used(&self, peer: EndpointId) -> Arc<Kept> {
        let (kept, is_new) = self.kept(peer);
        if is_new {
            self.tasks
                .spawn(close_when_idle(self.table.clone(), peer, kept.clone()));
        }
        kept.usage.lock().last_at = Instant::now();
        kept
    }

    fn kept(&self, peer: EndpointId) -> (Arc<Kept>, bool) {
        let mut table = self.table.lock();
        let mut is_new = false;
        let kept = table.entry(peer).or_insert_with(|| {
            is_new = true;
            Arc::new(Kept::new(self.at_once))
        });
        (kept.clone(), is_new)
    }
}

fn into_network_error(peer: PeerId, error: ExchangeError) -> NetworkError {
    match error {
        ExchangeError::Stream(error @ StreamError::Io(_)) => broken(peer, &error),
        ExchangeError::Stalled => NetworkError::Unreachable {
            peer,
            reason: Reason::NoAnswer {
                secs: STALL_TIMEOUT.as_secs(),
            },
        },
        error => NetworkError::Protocol {
            peer,
            reason: Reason::other(error),
        },
    }
}

/// Closes a kept connection once nobody has used it for a while.
async fn close_when_idle(
    table: Arc<Mutex<HashMap<EndpointId, Arc<Kept>>>>,
    peer: EndpointId,
    kept: Arc<Kept>,
) {
    loop {
        tokio::time::sleep_until(kept.idle_at()).await;
        let mut table = table.lock();
        if kept.idle_at() <= Instant::now() {
            // Dropping the last handle closes it; a call under way holds one of its own.
            table.remove(&peer);
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_connection_is_idle_only_from_the_end_of_its_last_lease() {
        let peer = iroh::SecretKey::from_bytes(&[7; 32]).public();
        let kept = Arc::new(Kept::new(1));
        let table = Arc::new(Mutex::new(HashMap::from([(peer, kept.clone())])));
        let lease = Lease::new(kept.clone());
        let mut closing = pin!(close_when_idle(table.clone(), peer, kept));
        assert!(timeout(IDLE_TIMEOUT * 7 / 2, &mut closing).await.is_err());
        drop(lease);
        let released_at = Instant::now();
        closing.await;
        assert!(released_at.elapsed() >= IDLE_TIMEOUT);
        assert!(table.lock().is_empty());
    }
}
