//! A files stream after its handshake, on either side.
//!
//! Owns its frames and its end. Must never send anything after half a frame, nor keep unsent bytes for
//! ever.

use std::time::Duration;

use async_trait::async_trait;
use futures_util::{StreamExt as _, stream::unfold};
use iroh::endpoint::{Connection, RecvStream, SendStream, VarInt};
use kukuri_domain::wire::FileFrame;
use kukuri_ports::{FileStream, FrameSender, NetworkError, Route};
use tokio::{sync::oneshot, time::timeout};
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::route_of;
use crate::{
    address::peer_id,
    exchange::{Exchange, ExchangeError},
    stream::{StreamError, broken, read_frame, write_owned_frame},
};

/// How long the peer has to take what was sent on a stream that the application has dropped.
const LINGER: Duration = Duration::from_secs(30);

/// Resets a stream whose rest is not sent.
const ABANDONED: VarInt = VarInt::from_u32(1);

/// The application's stream, which takes frames of up to `bytes_max` and ends when the topic is `left`.
///
/// The caller must run the future. It keeps the connection open until the application has dropped the
/// stream and the peer has everything.
pub(super) fn stream(
    connection: Connection,
    exchange: Exchange,
    bytes_max: usize,
    left: CancellationToken,
) -> (FileStream, impl Future<Output = ()> + Send + 'static) {
    let (send, recv) = exchange.into_streams();
    let incoming = unfold(recv, move |mut recv| async move {
        match read(&mut recv, bytes_max).await {
            Ok(frame) => Some((frame, recv)),
            Err(ExchangeError::Stream(StreamError::Ended)) => None,
            Err(error) => {
                debug!(%error, "a files stream failed");
                None
            }
        }
    });
    let incoming = incoming
        .take_until(left.clone().cancelled_owned())
        .fuse()
        .boxed();
    let (on_drop, dropped) = oneshot::channel();
    let outgoing = Box::new(Sender {
        connection,
        open: Some((send, on_drop)),
        is_mid_frame: false,
        left,
    });
    let closed = async move {
        if let Ok(mut send) = dropped.await {
            // Both fail only if the stream is closed already.
            let _ = send.finish();
            if timeout(LINGER, send.stopped()).await.is_err() {
                let _ = send.reset(ABANDONED);
            }
        }
    };
    (FileStream { incoming, outgoing }, closed)
}

async fn read(recv: &mut RecvStream, bytes_max: usize) -> Result<FileFrame, ExchangeError> {
    Ok(FileFrame::decode(read_frame(recv, bytes_max).await?)?)
}

struct Sender {
    connection: Connection,
    /// The stream, and who gets it when this is dropped.
    open: Option<(SendStream, oneshot::Sender<SendStream>)>,
    /// Stays set if a `send` was cancelled or failed.
    is_mid_frame: bool,
    left: CancellationToken,
}

#[async_trait]
impl FrameSender for Sender {
    async fn send(&mut self, frame: FileFrame) -> Result<(), NetworkError> {
        let peer = peer_id(self.connection.remote_id());
        let failed = |error: StreamError| broken(peer, &error);
        let (Some((send, _)), false) = (&mut self.open, self.is_mid_frame) else {
            return Err(failed(StreamError::Ended));
        };
        self.is_mid_frame = true;
        let written = self
            .left
            .run_until_cancelled(write_owned_frame(send, frame.into_chunks()))
            .await;
        written.ok_or(NetworkError::NotJoined)?.map_err(failed)?;
        self.is_mid_frame = false;
        Ok(())
    }

    fn route(&self) -> Route {
        route_of(&self.connection)
    }
}

impl Drop for Sender {
    fn drop(&mut self) {
        let Some((mut send, on_drop)) = self.open.take() else {
            return;
        };
        // Either fails only if the stream or the network is closed already.
        if self.is_mid_frame {
            // The application gave up on a peer that does not read: free the buffer now.
            let _ = send.reset(ABANDONED);
        } else {
            let _ = on_drop.send(send);
        }
    }
}
