//! `/kukuri/web/1`: the second endpoint of a node, which serves browsers through relays.
//!
//! Must never open a UDP socket or publish an address, and never use the node's ordinary key: every member
//! of a topic knows that id.

use std::{sync::Arc, time::Duration};

use async_trait::async_trait;
use futures_util::{StreamExt as _, stream};
use iroh::{
    Endpoint, EndpointAddr, RelayUrl, SecretKey, TransportAddr,
    endpoint::{Connection, PortmapperConfig},
};
use kukuri_ports::{
    ByteStream, NetworkError, SecretBytes, Tunnel, TunnelAddress, TunnelConnection, TunnelListener,
};
use tokio::time::{sleep, timeout};
use tokio_util::task::AbortOnDropHandle;
use tracing::{Instrument as _, info_span};

use crate::{
    address::peer_id,
    congestion,
    endpoint::{NetworkConfig, builder, other},
    home_relay::HomeRelay,
    probe::default_relay_urls,
};

const ALPN: &[u8] = b"/kukuri/web/1";

/// Streams of one connection at once.
const STREAMS_MAX: u32 = 64;

/// The receive window of a stream. A larger one fills the relay's queue, and a post waits behind an upload.
const STREAM_WINDOW_BYTES: u32 = 64 * 1024;

/// iroh closes a relay other than its home after 60 s in which it has sent nothing there.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(30);

/// Long enough for a dial to send its first packet.
const KEEP_ALIVE_DIAL: Duration = Duration::from_secs(1);

/// The tunnel of a node, with the relays, the proxy and the authorities of its first endpoint.
pub struct RelayTunnel {
    secret: SecretKey,
    config: NetworkConfig,
}

impl RelayTunnel {
    /// A tunnel that is closed.
    pub fn new(key: &SecretBytes, config: NetworkConfig) -> Self {
        let secret = SecretKey::from_bytes(key.expose());
        Self { secret, config }
    }
}

#[async_trait]
impl Tunnel for RelayTunnel {
    fn address(&self) -> TunnelAddress {
        let own = Vec::from_iter(self.config.own_relays().iter().map(ToString::to_string));
        TunnelAddress {
            peer: peer_id(self.secret.public()),
            are_relays_public: own.is_empty(),
            relays: if own.is_empty() {
                default_relay_urls()
            } else {
                own
            },
        }
    }

    async fn open(&self) -> Result<Arc<dyn TunnelListener>, NetworkError> {
        let transport = congestion::transport()
            .max_concurrent_bidi_streams(STREAMS_MAX.into())
            .max_concurrent_uni_streams(0_u32.into())
            .stream_receive_window(STREAM_WINDOW_BYTES.into())
            .datagram_receive_buffer_size(None);
        let builder = builder(self.secret.clone(), &self.config)?
            .clear_ip_transports()
            .portmapper_config(PortmapperConfig::Disabled)
            .transport_config(transport.build())
            .alpns(vec![ALPN.to_vec()]);
        // Its tasks outlast the request that opens it.
        let bound = builder
            .bind()
            .instrument(info_span!(parent: None, "tunnel"));
        let endpoint = bound.await.map_err(other)?;
        let keep_alive = keep_relays_open(endpoint.clone(), self.config.own_relays());
        let keep_alive = tokio::spawn(endpoint.closed().run_until(keep_alive));
        Ok(Arc::new(Listener {
            _keep_alive: AbortOnDropHandle::new(keep_alive),
            _home_relay: HomeRelay::start(&endpoint, &self.config),
            endpoint,
        }))
    }
}

/// Keeps the endpoint reachable through each of the user's relays.
///
/// A browser dials the relays that it last heard of, and iroh may choose a newer one as its home. iroh
/// connects to another relay only to send there, so this dials an id that nobody has.
async fn keep_relays_open(endpoint: Endpoint, relays: Vec<RelayUrl>) {
    if relays.len() < 2 {
        return;
    }
    let relays = relays.into_iter().map(TransportAddr::Relay);
    let nobody = EndpointAddr::from_parts(SecretKey::generate().public(), relays);
    loop {
        // No answer comes.
        let _ = timeout(KEEP_ALIVE_DIAL, endpoint.connect(nobody.clone(), ALPN)).await;
        sleep(KEEP_ALIVE_INTERVAL).await;
    }
}

struct Listener {
    endpoint: Endpoint,
    _home_relay: HomeRelay,
    _keep_alive: AbortOnDropHandle<Option<()>>,
}

#[async_trait]
impl TunnelListener for Listener {
    async fn online(&self) {
        self.endpoint.online().await;
    }

    async fn accept(&self) -> Option<TunnelConnection> {
        let incoming = self.endpoint.accept().await?;
        // A browser may break off at any step.
        let connected = stream::once(incoming.into_future()).flat_map(stream::iter);
        Some(connected.flat_map(streams).boxed())
    }

    async fn close(&self) {
        self.endpoint.close().await;
    }
}

fn streams(connection: Connection) -> TunnelConnection {
    let streams = stream::unfold(connection, |connection| async move {
        // The error says why the connection has ended.
        let (send, recv) = connection.accept_bi().await.ok()?;
        let stream: Box<dyn ByteStream> = Box::new(tokio::io::join(recv, send));
        Some((stream, connection))
    });
    streams.boxed()
}
