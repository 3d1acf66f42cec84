//! The tunnel: byte streams from browsers anywhere, through relays.

use std::sync::Arc;

use async_trait::async_trait;
use futures_util::stream::BoxStream;
use kukuri_domain::PeerId;
use tokio::io::{AsyncRead, AsyncWrite};

use crate::NetworkError;

/// One stream in both directions.
pub trait ByteStream: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> ByteStream for T {}

/// The streams that one browser opens. The handshake begins with the first poll. The connection closes when
/// this and its streams are dropped.
pub type TunnelConnection = BoxStream<'static, Box<dyn ByteStream>>;

/// Where browsers find a tunnel.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TunnelAddress {
    /// The id of its endpoint, which no member of a topic knows.
    pub peer: PeerId,
    /// The URLs of the relays. The tunnel is connected to one of them.
    pub relays: Vec<String>,
    /// Whether these are the public relays, which a browser knows by itself.
    pub are_relays_public: bool,
}

/// A node's endpoint for browsers. It has no task and no socket until it is opened.
#[async_trait]
pub trait Tunnel: Send + Sync {
    /// Returns the address at which browsers reach the tunnel while it is open.
    fn address(&self) -> TunnelAddress;

    /// Opens it. This waits for no relay.
    ///
    /// # Errors
    /// [`NetworkError::Other`].
    async fn open(&self) -> Result<Arc<dyn TunnelListener>, NetworkError>;
}

/// An open [`Tunnel`].
#[async_trait]
pub trait TunnelListener: Send + Sync {
    /// Returns once it is connected to a relay.
    async fn online(&self);

    /// The next browser that dials; `None` once it is closed. Cancel-safe.
    async fn accept(&self) -> Option<TunnelConnection>;

    /// Closes it with all its connections.
    async fn close(&self);
}
