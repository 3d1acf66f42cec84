//! The UDP socket of the client: sends queries, and hands each reply to its query.

use std::collections::HashMap;
use std::io;
use std::net::{Ipv4Addr, SocketAddr, SocketAddrV4};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use n0_mainline::Id;
use parking_lot::Mutex;
use tokio::net::UdpSocket;
use tokio::sync::oneshot;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tracing::debug;

use super::krpc::{Query, Reply, TransactionId};

/// Larger than any reply: an item has at most 1,000 bytes.
const DATAGRAM_BYTES_MAX: usize = 2_048;

/// Room for the replies to a burst of queries while the process is busy.
const RECEIVE_BUFFER_BYTES: usize = 1 << 20;

/// Keeps a broken socket from spinning.
const PAUSE_AFTER_ERROR: Duration = Duration::from_millis(10);

/// Datagrams and their payload in one direction.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Volume {
    /// UDP datagrams.
    pub datagrams: u64,
    /// Their bytes, without the headers of IP and UDP.
    pub bytes: u64,
}

/// Counts one direction of all sockets that a client opens.
#[derive(Debug, Default)]
pub(super) struct VolumeCounter {
    datagrams: AtomicU64,
    bytes: AtomicU64,
}

impl VolumeCounter {
    fn add(&self, bytes: usize) {
        self.datagrams.fetch_add(1, Ordering::Relaxed);
        self.bytes.fetch_add(bytes as u64, Ordering::Relaxed);
    }

    pub(super) fn read(&self) -> Volume {
        Volume {
            datagrams: self.datagrams.load(Ordering::Relaxed),
            bytes: self.bytes.load(Ordering::Relaxed),
        }
    }
}

/// The traffic of a client.
#[derive(Debug, Default)]
pub(super) struct Traffic {
    pub(super) sent: VolumeCounter,
    pub(super) received: VolumeCounter,
}

/// A socket on a port that the system chose. Dropping it closes the port.
#[derive(Debug)]
pub(super) struct Socket {
    inner: Arc<Inner>,
    id: Id,
    port: u16,
    _receiver: JoinSet<()>,
}

type Transaction = (SocketAddrV4, TransactionId);

#[derive(Debug)]
struct Inner {
    udp: UdpSocket,
    pending: Mutex<HashMap<Transaction, oneshot::Sender<Reply>>>,
    traffic: Arc<Traffic>,
}

impl Socket {
    pub(super) async fn open(traffic: Arc<Traffic>) -> io::Result<Self> {
        let udp = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).await?;
        // The default size works too, and loses a reply now and then.
        let _ = socket2::SockRef::from(&udp).set_recv_buffer_size(RECEIVE_BUFFER_BYTES);
        let port = udp.local_addr()?.port();
        let inner = Arc::new(Inner {
            udp,
            pending: Mutex::default(),
            traffic,
        });
        let mut receiver = JoinSet::new();
        receiver.spawn(Arc::clone(&inner).receive());
        Ok(Self {
            inner,
            id: Id::random(),
            port,
            _receiver: receiver,
        })
    }

    pub(super) fn port(&self) -> u16 {
        self.port
    }

    /// Sends a query and waits for its reply. Returns `None` after `limit`, and at once if the
    /// system cannot send to `to`.
    pub(super) async fn request(
        &self,
        to: SocketAddrV4,
        query: &Query,
        limit: Duration,
    ) -> Option<Reply> {
        // Random, so that only somebody who saw the query can answer it.
        let id: TransactionId = rand::random();
        let (sender, reply) = oneshot::channel();
        self.inner.pending.lock().insert((to, id), sender);
        let _pending = Pending(&self.inner, (to, id));
        match self
            .inner
            .udp
            .send_to(&query.encode(&self.id, id), to)
            .await
        {
            Ok(bytes) => self.inner.traffic.sent.add(bytes),
            Err(error) => {
                tracing::trace!(%error, %to, "failed to send a DHT query");
                return None;
            }
        }
        // The sender lives as long as `_pending`, so only the time can run out.
        timeout(limit, reply).await.ok()?.ok()
    }
}

/// Forgets a transaction when its caller stops waiting.
struct Pending<'a>(&'a Inner, Transaction);

impl Drop for Pending<'_> {
    fn drop(&mut self) {
        self.0.pending.lock().remove(&self.1);
    }
}

impl Inner {
    async fn receive(self: Arc<Self>) {
        let mut buffer = [0; DATAGRAM_BYTES_MAX];
        loop {
            match self.udp.recv_from(&mut buffer).await {
                Ok((bytes, SocketAddr::V4(from))) => self.deliver(&buffer[..bytes], from),
                Ok((_, SocketAddr::V6(_))) => {}
                // Windows reports a closed port of an earlier query so.
                Err(error) if error.kind() == io::ErrorKind::ConnectionReset => {}
                Err(error) => {
                    debug!(%error, "failed to receive from the DHT");
                    sleep(PAUSE_AFTER_ERROR).await;
                }
            }
        }
    }

    fn deliver(&self, datagram: &[u8], from: SocketAddrV4) {
        self.traffic.received.add(datagram.len());
        if let Some(reply) = Reply::decode(datagram, *from.ip())
            && let Some(sender) = self.pending.lock().remove(&(from, reply.transaction))
        {
            // The caller may have stopped waiting in this moment.
            let _ = sender.send(reply);
        }
    }
}
