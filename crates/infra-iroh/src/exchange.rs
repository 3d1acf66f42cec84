//! One exchange over a QUIC stream: each frame in time, and how it ends.
//!
//! Owns the time that a frame may take, and the reasons for which an exchange ends early. Must never
//! wait for a frame without a limit, nor read a longer one than the caller allows.

use std::{sync::Arc, time::Duration};

use iroh::endpoint::{Connection, ConnectionError, RecvStream, SendStream, VarInt};
use kukuri_domain::wire::FrameError;
use thiserror::Error;
use tokio::time::timeout;

use crate::{
    meters::FrameBytes,
    shares::Account,
    stream::{StreamError, read_frame, write_frame},
};

/// How long a peer may take to send one frame, or to take one. A slower peer loses the stream.
pub(crate) const STALL_TIMEOUT: Duration = Duration::from_secs(8);

/// Says on a stream that its peer was too slow.
const STALLED: VarInt = VarInt::from_u32(1);

/// Why an exchange ended early.
#[derive(Debug, Error)]
pub(crate) enum ExchangeError {
    /// The stream or connection failed.
    #[error(transparent)]
    Stream(#[from] StreamError),
    /// The peer sent something that is no frame.
    #[error(transparent)]
    Frame(#[from] FrameError),
    /// A frame took too long.
    #[error("the peer was too slow")]
    Stalled,
    /// The peer broke the protocol.
    #[error("{0}")]
    Broken(&'static str),
}

impl From<ConnectionError> for ExchangeError {
    fn from(error: ConnectionError) -> Self {
        Self::Stream(StreamError::Io(error.into()))
    }
}

/// The stream of one exchange.
#[derive(Debug)]
pub(crate) struct Exchange {
    send: SendStream,
    recv: RecvStream,
    /// To whose account its bytes go, on the answering side.
    account: Option<Arc<Account>>,
    /// Where its bytes are counted for metrics.
    meter: Option<Arc<FrameBytes>>,
}

impl Exchange {
    /// Begins one. A peer that was killed grants no further stream.
    pub(crate) async fn open(connection: &Connection) -> Result<Self, ExchangeError> {
        let opened = timeout(STALL_TIMEOUT, connection.open_bi()).await;
        let (send, recv) = opened.map_err(|_elapsed| ExchangeError::Stalled)??;
        Ok(Self {
            send,
            recv,
            account: None,
            meter: None,
        })
    }

    /// Takes one that a peer began.
    pub(crate) fn accepted(send: SendStream, recv: RecvStream, account: Arc<Account>) -> Self {
        Self {
            send,
            recv,
            account: Some(account),
            meter: None,
        }
    }

    /// Counts the frames from now on.
    pub(crate) fn count_in(&mut self, meter: Arc<FrameBytes>) {
        self.meter = Some(meter);
    }

    /// Charges the peer for work of this node, as if it were so many bytes.
    pub(crate) fn charge(&self, bytes: usize) {
        if let Some(account) = &self.account {
            account.charge(bytes);
        }
    }

    /// The next frame.
    pub(crate) async fn read(&mut self, bytes_max: usize) -> Result<Vec<u8>, ExchangeError> {
        self.read_within(bytes_max, STALL_TIMEOUT).await
    }

    /// The next frame, for which the peer has to do something first.
    pub(crate) async fn read_within(
        &mut self,
        bytes_max: usize,
        limit: Duration,
    ) -> Result<Vec<u8>, ExchangeError> {
        let frame = timeout(limit, read_frame(&mut self.recv, bytes_max));
        let frame = frame.await.map_err(|_elapsed| ExchangeError::Stalled)??;
        self.charge(frame.len());
        if let Some(meter) = &self.meter {
            meter.received.add(frame.len());
        }
        Ok(frame)
    }

    pub(crate) async fn write(&mut self, frame: &[u8]) -> Result<(), ExchangeError> {
        self.charge(frame.len());
        let written = timeout(STALL_TIMEOUT, write_frame(&mut self.send, frame));
        written.await.map_err(|_elapsed| ExchangeError::Stalled)??;
        if let Some(meter) = &self.meter {
            meter.sent.add(frame.len());
        }
        Ok(())
    }

    /// Both directions, for a protocol that goes on without these limits.
    pub(crate) fn into_streams(self) -> (SendStream, RecvStream) {
        (self.send, self.recv)
    }

    /// Says that nothing more comes from this side.
    pub(crate) fn finish(&mut self) {
        // It fails only when the stream is closed already, which is what is wanted.
        let _ = self.send.finish();
    }

    /// Waits until the peer has said the same, and sends nothing before that.
    pub(crate) async fn ended(&mut self) -> Result<(), ExchangeError> {
        match self.read(0).await {
            Err(ExchangeError::Stream(StreamError::Ended)) => Ok(()),
            Ok(_) | Err(ExchangeError::Stream(StreamError::TooLarge(_))) => {
                Err(ExchangeError::Broken("it sent more than was due"))
            }
            Err(error) => Err(error),
        }
    }

    /// Waits until the peer has taken everything; whether it did so in time.
    pub(crate) async fn is_taken(&mut self) -> bool {
        timeout(STALL_TIMEOUT, self.send.stopped()).await.is_ok()
    }

    /// Drops the rest of an answer that the peer does not take.
    pub(crate) fn reset(&mut self) {
        // It fails only when the stream is closed already, which is what is wanted.
        let _ = self.send.reset(STALLED);
    }
}
