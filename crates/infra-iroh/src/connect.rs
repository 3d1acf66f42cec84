//! Opening a connection to a peer, and why that failed.
//!
//! Owns the limit of one attempt, when its handshake restarts, and the reading of iroh's errors: a
//! caller must know whether nobody answered or somebody answered who does not speak the protocol.
//! Must never wait for a relay or for more than the limit.

use std::{error::Error as _, sync::Arc, time::Duration};

use iroh::{
    Endpoint, EndpointAddr, RelayUrl, TransportAddr,
    address_lookup::AddressLookupFailed,
    endpoint::{
        ConnectError, ConnectOptions, ConnectWithOptsError, ConnectingError, Connection,
        ConnectionError, QuicTransportConfig, TransportErrorCode,
    },
};
use kukuri_domain::PeerId;
use kukuri_ports::{NetworkError, Reason};
use thiserror::Error;
use tokio::{
    sync::watch,
    time::{Instant, sleep, sleep_until, timeout},
};
use tracing::debug;

use crate::{
    address::{peer_id, transport_addresses},
    dht::DhtError,
    known::KnownAddresses,
    pending_dials::PeerUpdates,
};

/// Limit of one attempt, name resolution of every kind included.
pub(crate) const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// A handshake restarts no sooner than this: most peers that answer at all have done so by then.
const REDIAL_AFTER: Duration = Duration::from_millis(250);

/// A handshake that has not ended by then restarts, once. The peer answers only over the path on which
/// the first packet came. If that path works one way only, no retransmission helps.
const STALLED_AFTER: Duration = Duration::from_secs(3);

/// Restarts within one attempt. Anyone on the LAN can announce new addresses for a peer.
const REDIALS_MAX: usize = 4;

/// TLS alert of a server that speaks none of the offered protocols (RFC 7301).
const NO_APPLICATION_PROTOCOL: u8 = 120;

/// Why there is no connection.
#[derive(Debug, Clone, Error)]
pub(crate) enum ConnectFailure {
    /// Somebody answered, but does not speak the protocol.
    #[error("{}", Reason::OtherProtocol)]
    NotSpoken,
    /// Our own endpoint is closed.
    #[error("{}", Reason::NetworkClosed)]
    Closed,
    /// Nobody answered.
    #[error("{0}")]
    Unreachable(Reason),
}

impl ConnectFailure {
    pub(crate) fn into_error(self, peer: PeerId) -> NetworkError {
        match self {
            Self::NotSpoken => NetworkError::Protocol {
                peer,
                reason: Reason::OtherProtocol,
            },
            Self::Closed => NetworkError::Closed,
            Self::Unreachable(reason) => NetworkError::Unreachable { peer, reason },
        }
    }
}

/// Opens connections. Cheap to clone.
#[derive(Debug, Clone)]
pub(crate) struct Dialler {
    endpoint: Endpoint,
    known: KnownAddresses,
    /// Tried for a peer whose relay is not known: a group with its own relay shares it.
    own_relays: Arc<[RelayUrl]>,
    options: ConnectOptions,
}

impl Dialler {
    pub(crate) fn new(
        endpoint: Endpoint,
        known: KnownAddresses,
        own_relays: Vec<RelayUrl>,
    ) -> Self {
        Self {
            endpoint,
            known,
            own_relays: own_relays.into(),
            options: ConnectOptions::new(),
        }
    }

    /// A dialler whose connections have these parameters in place of the endpoint's.
    pub(crate) fn with_transport(&self, config: QuicTransportConfig) -> Self {
        let options = ConnectOptions::new().with_transport_config(config);
        Self {
            options,
            ..self.clone()
        }
    }

    /// This node.
    pub(crate) fn local(&self) -> PeerId {
        peer_id(self.endpoint.id())
    }

    /// Connects within [`CONNECT_TIMEOUT`].
    pub(crate) async fn connect(
        &self,
        addr: EndpointAddr,
        alpn: &[u8],
    ) -> Result<Connection, ConnectFailure> {
        // On the heap: iroh's future is large, and every caller would contain it.
        match timeout(CONNECT_TIMEOUT, Box::pin(self.dial(addr, alpn))).await {
            Ok(connected) => connected.map_err(|error| failure(&error)),
            Err(_elapsed) => Err(ConnectFailure::Unreachable(no_answer())),
        }
    }

    /// Restarts the handshake when there is a new path, or when it stalls. The new one replaces the old
    /// one: if both completed, gossip at the peer might keep the one that this side drops.
    async fn dial(&self, mut addr: EndpointAddr, alpn: &[u8]) -> Result<Connection, ConnectError> {
        let mut updates = self.known.dials().subscribe(addr.id);
        addr.addrs
            .extend(transport_addresses(&self.known.of(addr.id)));
        let mut has_stalled = false;
        for _ in 0..REDIALS_MAX {
            let seen = updates.borrow_and_update().clone();
            addr.addrs.extend(seen.addresses);
            let attempt = self.attempt(&addr, alpn);
            tokio::select! {
                biased;
                connected = attempt => return connected,
                () = new_path(&mut updates, &addr, seen.handshakes) => {
                    debug!(peer = %addr.id.fmt_short(), "dialling again over a new path");
                }
                () = sleep(STALLED_AFTER), if !has_stalled => has_stalled = true,
            }
            self.known.dials().mark_redial(addr.id);
        }
        addr.addrs.extend(updates.borrow().addresses.clone());
        self.attempt(&addr, alpn).await
    }

    async fn attempt(&self, addr: &EndpointAddr, alpn: &[u8]) -> Result<Connection, ConnectError> {
        let addr = self.with_relays(addr);
        let options = self.options.clone();
        Ok(self
            .endpoint
            .connect_with_opts(addr, alpn, options)
            .await?
            .await?)
    }

    fn with_relays(&self, addr: &EndpointAddr) -> EndpointAddr {
        let mut addr = addr.clone();
        if addr.relay_urls().next().is_none() {
            let relays = self.own_relays.iter().cloned();
            addr.addrs.extend(relays.map(TransportAddr::Relay));
        }
        addr
    }
}

/// Waits until a handshake that begins now is worth restarting: the peer has an address beyond
/// `tried`, or it has completed another handshake and not this one.
async fn new_path(
    updates: &mut watch::Receiver<PeerUpdates>,
    tried: &EndpointAddr,
    handshakes: u64,
) {
    let mut not_before = Instant::now() + REDIAL_AFTER;
    let mut is_reached = false;
    loop {
        let PeerUpdates {
            addresses,
            handshakes: completed,
            rtt,
            ..
        } = updates.borrow_and_update().clone();
        if completed > handshakes && !std::mem::replace(&mut is_reached, true) {
            // If this handshake is on its way too, it ends within that time.
            not_before = Instant::now() + REDIAL_AFTER + 2 * rtt;
        }
        let is_due = is_reached || !addresses.is_subset(&tried.addrs);
        tokio::select! {
            () = sleep_until(not_before), if is_due => return,
            Ok(()) = updates.changed() => {}
            else => return std::future::pending().await,
        }
    }
}

/// Nobody answered within [`CONNECT_TIMEOUT`].
pub(crate) fn no_answer() -> Reason {
    Reason::NoAnswer {
        secs: CONNECT_TIMEOUT.as_secs(),
    }
}

fn failure(error: &ConnectError) -> ConnectFailure {
    use ConnectFailure::{Closed, Unreachable};
    match error {
        ConnectError::Connect { source, .. } => match source {
            ConnectWithOptsError::EndpointClosed { .. } => Closed,
            ConnectWithOptsError::SelfConnect { .. } => Unreachable(Reason::ThisNode),
            ConnectWithOptsError::NoAddress { source, .. } => Unreachable(no_address(source)),
            other => Unreachable(Reason::other(other)),
        },
        ConnectError::Connecting { source, .. } => match source {
            ConnectingError::ConnectionError { source, .. } => connection_failure(source),
            other => Unreachable(Reason::other(other)),
        },
        ConnectError::Connection { source, .. } => connection_failure(source),
        other => Unreachable(Reason::other(other)),
    }
}

/// Tells a peer without an address from one whose address the DHT did not give in time.
fn no_address(failure: &AddressLookupFailed) -> Reason {
    let AddressLookupFailed::NoResults { errors, .. } = failure else {
        return Reason::NoAddress;
    };
    let mut sources = errors.iter().filter_map(|error| error.source());
    if sources.any(|source| {
        matches!(
            source.downcast_ref::<DhtError>(),
            Some(DhtError::TimedOut(_))
        )
    }) {
        Reason::AddressTimedOut
    } else {
        Reason::NoAddress
    }
}

fn connection_failure(error: &ConnectionError) -> ConnectFailure {
    use ConnectFailure::{Closed, NotSpoken, Unreachable};
    let refused = TransportErrorCode::crypto(NO_APPLICATION_PROTOCOL);
    match error {
        ConnectionError::ConnectionClosed(close) if close.error_code == refused => NotSpoken,
        ConnectionError::TransportError(error) if error.code == refused => NotSpoken,
        ConnectionError::ConnectionClosed(close)
            if close.error_code == TransportErrorCode::CONNECTION_REFUSED =>
        {
            Unreachable(Reason::ConnectionRefused)
        }
        ConnectionError::LocallyClosed => Closed,
        ConnectionError::TimedOut => Unreachable(no_answer()),
        ConnectionError::Reset => Unreachable(Reason::Restarted),
        other => Unreachable(Reason::other(other)),
    }
}
