//! The accepting side of `/kukuri/files/1`.
//!
//! Owns the limits on connections and on streams that have not proved a topic yet. Must never keep a
//! connection that carries no stream, and never let strangers keep a neighbour out.

use std::{sync::Arc, time::Duration};

use iroh::{
    endpoint::{Connection, VarInt},
    protocol::{AcceptError, ProtocolHandler},
};
use kukuri_domain::{
    PeerId,
    wire::{FileFrame, FileRefusal},
};
use kukuri_ports::{AcceptedFileStream, Clock};
use parking_lot::Mutex;
use tokio::{
    sync::{Semaphore, mpsc},
    task::JoinSet,
    time::{Instant, sleep_until, timeout},
};
use tracing::debug;

use super::{SMALL_FRAME_BYTES_MAX, frames};
use crate::{
    address::peer_id,
    exchange::{Exchange, ExchangeError, STALL_TIMEOUT},
    handshake::Handshake,
    kept,
    serving::{TOO_MANY, limit_streams},
    shares::{Account, EXCHANGE_COST, Shares},
    topics::{Topic, Topics},
};

/// Connections of peers that are no neighbours. Far fewer are served at once; the others are idle.
const CONNECTIONS_MAX: usize = 256;

/// Streams that wait for the application, which takes each at once: as many as it serves.
const ACCEPTED_CAPACITY: usize = 16;

/// How long a stream waits for room among those before it is refused.
const ACCEPT_PATIENCE: Duration = Duration::from_secs(2);

/// How long a connection stays open after its last proved stream. An honest opener closes it earlier.
const IDLE_TIMEOUT: Duration = kept::IDLE_TIMEOUT.saturating_mul(2);

/// Closes a connection that carries no stream.
const IDLE: VarInt = VarInt::from_u32(0);

/// The accepting side. Cheap to clone.
#[derive(derive_more::Debug, Clone)]
#[debug("FilesServer(..)")]
pub(crate) struct FilesServer(Arc<Inner>);

struct Inner {
    handshake: Handshake,
    clock: Arc<dyn Clock>,
    topics: Topics,
    /// The connections of each peer, and the handshakes under way.
    shares: Shares,
    connections: Semaphore,
    accepted: Mutex<Option<mpsc::Sender<AcceptedFileStream>>>,
}

/// How a handshake ended that got an answer.
enum Outcome {
    Welcomed(Arc<Topic>, mpsc::OwnedPermit<AcceptedFileStream>),
    Refused(FileRefusal),
}

impl FilesServer {
    pub(crate) fn new(handshake: Handshake, clock: Arc<dyn Clock>, topics: Topics) -> Self {
        Self(Arc::new(Inner {
            handshake,
            clock,
            topics,
            shares: Shares::new(),
            connections: Semaphore::new(CONNECTIONS_MAX),
            accepted: Mutex::default(),
        }))
    }

    /// The streams that are proved from now on. Ends the earlier receiver.
    pub(crate) fn subscribe(&self) -> mpsc::Receiver<AcceptedFileStream> {
        let (sender, receiver) = mpsc::channel(ACCEPTED_CAPACITY);
        *self.0.accepted.lock() = Some(sender);
        receiver
    }

    /// Ends the receiver.
    pub(crate) fn close(&self) {
        *self.0.accepted.lock() = None;
    }

    /// Serves a connection until it ends, or has been without a proved stream for too long.
    async fn serve_connection(&self, connection: &Connection, account: &Arc<Account>) {
        let mut handshakes = JoinSet::new();
        let mut streams = JoinSet::new();
        let mut idle_at = Instant::now() + STALL_TIMEOUT;
        loop {
            tokio::select! {
                opened = connection.accept_bi() => {
                    // An error is the connection's end.
                    let Ok((send, recv)) = opened else { return };
                    let exchange = Exchange::accepted(send, recv, account.clone());
                    handshakes.spawn(self.0.clone().accept(connection.clone(), exchange, account.clone()));
                }
                Some(ended) = handshakes.join_next() => match ended {
                    Ok(Some(closed)) => drop(streams.spawn(closed)),
                    Ok(None) => {}
                    Err(error) => tracing::error!(%error, "a files handshake panicked"),
                },
                Some(_closed) = streams.join_next() => idle_at = Instant::now() + IDLE_TIMEOUT,
                () = sleep_until(idle_at), if streams.is_empty() => return connection.close(IDLE, b"idle"),
            }
        }
    }
}

impl ProtocolHandler for FilesServer {
    async fn accept(&self, connection: Connection) -> Result<(), AcceptError> {
        limit_streams(&connection);
        let peer = connection.remote_id();
        let slot = self.0.connections.try_acquire();
        let has_room = slot.is_ok() || self.0.topics.have_neighbour(peer);
        match self.0.shares.connected(peer).filter(|_| has_room) {
            Some((account, _connected)) => self.serve_connection(&connection, &account).await,
            None => connection.close(TOO_MANY, b"too many connections"),
        }
        Ok(())
    }
}

impl Inner {
    /// Hands a stream to the application if its peer proves a topic. Returns the future that closes it.
    async fn accept(
        self: Arc<Self>,
        connection: Connection,
        mut exchange: Exchange,
        account: Arc<Account>,
    ) -> Option<impl Future<Output = ()> + Send + 'static> {
        let peer = peer_id(connection.remote_id());
        let permit = if self.topics.have_neighbour(connection.remote_id()) {
            self.shares.permit(&account).await
        } else {
            self.shares.permit_for_stranger(&account).await
        };
        let outcome = match permit {
            Some(_permit) => self.greet(peer, &mut exchange).await,
            None => Ok(Outcome::Refused(FileRefusal::Busy)),
        };
        let failed = match outcome {
            Ok(Outcome::Welcomed(topic, slot)) => {
                let (stream, closed) = frames::stream(
                    connection,
                    exchange,
                    SMALL_FRAME_BYTES_MAX,
                    topic.left.clone(),
                );
                slot.send(AcceptedFileStream {
                    topic: topic.keys.id,
                    peer,
                    stream,
                });
                return Some(closed);
            }
            Ok(Outcome::Refused(refusal)) => {
                exchange.write(&FileFrame::Refuse(refusal).encode()).await
            }
            Err(error) => Err(error),
        };
        if let Err(error) = failed {
            debug!(peer = %peer.short(), %error, "a files handshake failed");
            exchange.reset();
        }
        None
    }

    async fn greet(&self, peer: PeerId, exchange: &mut Exchange) -> Result<Outcome, ExchangeError> {
        exchange.charge(EXCHANGE_COST);
        let FileFrame::Hello(hello) =
            FileFrame::decode(exchange.read(SMALL_FRAME_BYTES_MAX).await?)?
        else {
            return Err(ExchangeError::Broken("it did not say hello"));
        };
        let Some(topic) = self.handshake.topic_of(&self.topics, peer, &hello) else {
            return Ok(Outcome::Refused(FileRefusal::UnknownTopic));
        };
        let Some(accepted) = self.accepted.lock().clone() else {
            return Ok(Outcome::Refused(FileRefusal::NotHere));
        };
        let Ok(Ok(slot)) = timeout(ACCEPT_PATIENCE, accepted.reserve_owned()).await else {
            return Ok(Outcome::Refused(FileRefusal::Busy));
        };
        let welcome = self
            .handshake
            .welcome(&topic.keys, peer, &hello, self.clock.now().unix);
        exchange
            .write(&FileFrame::Welcome(welcome).encode())
            .await?;
        Ok(Outcome::Welcomed(topic, slot))
    }
}
