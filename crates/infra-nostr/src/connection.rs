//! An open WebSocket to a relay.

use async_trait::async_trait;
use futures_util::{SinkExt as _, StreamExt as _};
use kukuri_domain::{UnixMs, limits::RELAY_MESSAGE_BYTES_MAX};
use kukuri_ports::{FromRelay, RelayConnection, RelayError, ToRelay};
use reqwest::Upgraded;
use tokio_websockets::{ClientBuilder, Error, Limits, Message, WebSocketStream};

use crate::message;

/// The size of the shortest header of a frame.
const FRAME_HEADER_BYTES: usize = 2;

pub(crate) struct Connection {
    stream: WebSocketStream<Upgraded>,
    opened_at: Option<UnixMs>,
}

impl Connection {
    /// Takes over a stream whose handshake is done.
    pub(crate) fn new(stream: Upgraded, opened_at: Option<UnixMs>) -> Self {
        let limits = Limits::default().max_payload_len(Some(RELAY_MESSAGE_BYTES_MAX));
        let stream = ClientBuilder::new().limits(limits).take_over(stream);
        Self { stream, opened_at }
    }
}

#[async_trait]
impl RelayConnection for Connection {
    fn opened_at(&self) -> Option<UnixMs> {
        self.opened_at
    }

    async fn send(&mut self, message: ToRelay) -> Result<(), RelayError> {
        let frame = match message::encode(&message) {
            Some(text) => Message::text(text),
            None => Message::ping(""),
        };
        self.stream.send(frame).await.map_err(classify)
    }

    // Cancel safe: the stream keeps the parts of an unfinished message.
    async fn receive(&mut self) -> Result<FromRelay, RelayError> {
        let frame = self.stream.next().await.ok_or(RelayError::Closed)?;
        let frame = frame.map_err(classify)?;
        if frame.is_close() {
            return Err(RelayError::Closed);
        }
        if frame.is_pong() {
            return Ok(FromRelay::Pong);
        }
        // The stream queues an answer to each ping. The header counts, so that empty frames are a flood too.
        let other = FromRelay::Other(FRAME_HEADER_BYTES + frame.as_payload().len());
        Ok(frame.as_text().and_then(message::decode).unwrap_or(other))
    }
}

fn classify(error: Error) -> RelayError {
    tracing::debug!(%error, "the connection to a relay has ended");
    match error {
        Error::PayloadTooLong { .. } => RelayError::Flooding,
        _ => RelayError::Closed,
    }
}
