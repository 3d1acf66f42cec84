//! The opening side of `/kukuri/files/1`.
//!
//! Owns the check of the accepter's proof, and the receive windows. Must never hold a connection by
//! itself: `kept` does.

use std::sync::Arc;

use iroh::{
    EndpointAddr,
    endpoint::{Connection, QuicTransportConfig},
};
use kukuri_domain::{
    TopicKeys,
    limits::FILES_FRAME_BYTES_MAX,
    wire::{FileFrame, FileRefusal},
};
use kukuri_ports::{Clock, FileStream, NetworkError};

use super::{SMALL_FRAME_BYTES_MAX, frames};
use crate::{
    address::peer_id,
    congestion,
    exchange::{Exchange, ExchangeError},
    handshake::Handshake,
    kept::KeptConnections,
    tasks::Tasks,
    topics::Topic,
};

/// What a provider may send on one stream before we read it: the 16 pieces of the longest `Get`. With
/// QUIC's default of 1.25 MB, a stream would carry 12 MB/s at a round trip of 100 ms.
const STREAM_WINDOW_BYTES: u32 = 4 << 20;

/// The same for all streams of a connection, which by default have no common limit.
const CONNECTION_WINDOW_BYTES: u32 = 2 * STREAM_WINDOW_BYTES;

/// The parameters of the connections that this side opens. The accepter may open no stream on them.
pub(crate) fn transport_config() -> QuicTransportConfig {
    congestion::transport()
        .stream_receive_window(STREAM_WINDOW_BYTES.into())
        .receive_window(CONNECTION_WINDOW_BYTES.into())
        .max_concurrent_bidi_streams(0_u32.into())
        .max_concurrent_uni_streams(0_u32.into())
        .build()
}

/// The opening side.
#[derive(derive_more::Debug)]
#[debug("FilesClient(..)")]
pub(crate) struct FilesClient {
    pub(crate) handshake: Handshake,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) kept: KeptConnections,
    pub(crate) tasks: Tasks,
}

/// How a handshake ended that got an answer.
enum Outcome {
    Welcomed(Connection, Exchange),
    Refused(FileRefusal),
}

impl FilesClient {
    /// Opens a stream to a member of the topic.
    pub(crate) async fn open(
        &self,
        topic: &Topic,
        addr: EndpointAddr,
    ) -> Result<FileStream, NetworkError> {
        let peer = peer_id(addr.id);
        let lease = self.kept.lease(addr.id);
        let greet = |connection| self.greet(&topic.keys, connection);
        let reason = match self.kept.exchange(addr, greet).await? {
            Outcome::Welcomed(connection, exchange) => {
                let (stream, closed) = frames::stream(
                    connection,
                    exchange,
                    FILES_FRAME_BYTES_MAX,
                    topic.left.clone(),
                );
                self.tasks.spawn(async move {
                    closed.await;
                    drop(lease);
                });
                return Ok(stream);
            }
            Outcome::Refused(FileRefusal::UnknownTopic) => "it is not in this topic",
            Outcome::Refused(FileRefusal::Busy) => "it is busy",
            Outcome::Refused(FileRefusal::NotHere) => "it gives no files",
        };
        Err(NetworkError::Refused {
            peer,
            reason: reason.into(),
        })
    }

    async fn greet(
        &self,
        keys: &TopicKeys,
        connection: Connection,
    ) -> Result<Outcome, ExchangeError> {
        let peer = peer_id(connection.remote_id());
        let mut exchange = Exchange::open(&connection).await?;
        let hello = self.handshake.hello(keys, peer, self.clock.now().unix);
        exchange
            .write(&FileFrame::Hello(hello.clone()).encode())
            .await?;
        match FileFrame::decode(exchange.read(SMALL_FRAME_BYTES_MAX).await?)? {
            FileFrame::Welcome(welcome)
                if self.handshake.is_proved(keys, peer, &hello, &welcome) =>
            {
                Ok(Outcome::Welcomed(connection, exchange))
            }
            FileFrame::Welcome(_) => Err(ExchangeError::Broken("it did not prove the topic's key")),
            FileFrame::Refuse(refusal) => Ok(Outcome::Refused(refusal)),
            _ => Err(ExchangeError::Broken("it did not answer the greeting")),
        }
    }
}
