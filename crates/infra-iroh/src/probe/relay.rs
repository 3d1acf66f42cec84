//! Whether a relay can be reached the way a node reaches it.
//!
//! Owns telling a relay that is down from a refusal, its own or a proxy's, and from an untrusted certificate.
//! Must never use the key of a node: each probe has a new one.

use std::time::Duration;

use futures_util::{StreamExt as _, stream::FuturesUnordered};
use iroh::{RelayUrl, SecretKey, tls::default_provider};
use iroh_relay::{
    client::{ClientBuilder, ConnectError},
    protos::handshake,
};
use kukuri_ports::RelayKind;
use thiserror::Error;
use tokio::time::timeout;

use super::{NAME_WAIT, tcp};
use crate::{dns::Resolver, https::HttpsConfig};

/// Characters of a relay's reason that are shown.
const REASON_CHARS_MAX: usize = 100;

/// The HTTP status by which a server refuses the client's version of a protocol (RFC 9110, 15.5.22).
const UPGRADE_REQUIRED: u16 = 426;

/// Why a server was not reached, with the details in English. The greatest says most.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Error)]
pub enum RelayFailure {
    /// It does not answer, or not as a relay.
    #[error("{0}")]
    Unreachable(String),
    /// The proxy does not answer, or does not open the tunnel.
    #[error("{0}")]
    Proxy(String),
    /// Its certificate is not trusted.
    #[error("{0}")]
    Certificate(String),
    /// It demands another version of the protocol.
    #[error("{0}")]
    Version(String),
    /// It refuses the handshake, as a relay with a list of its users does for the probe's key.
    #[error("{0}")]
    Refused(String),
}

/// Connects to whichever of these relays answers first.
///
/// # Errors
/// The failure that says most.
pub async fn relay(
    kind: RelayKind,
    urls: &[String],
    https: &HttpsConfig,
    limit: Duration,
) -> Result<(), RelayFailure> {
    // The configuration has refused what is no URL.
    let urls = urls.iter().filter_map(|url| url.parse().ok());
    let mut attempts: FuturesUnordered<_> =
        urls.map(|url| connect(kind, url, https, limit)).collect();
    let mut worst = None;
    while let Some(attempt) = attempts.next().await {
        match attempt {
            Ok(()) => return Ok(()),
            Err(failure) => worst = worst.max(Some(failure)),
        }
    }
    Err(worst.unwrap_or_else(|| RelayFailure::Unreachable("there is no address".to_owned())))
}

async fn connect(
    kind: RelayKind,
    url: RelayUrl,
    https: &HttpsConfig,
    limit: Duration,
) -> Result<(), RelayFailure> {
    let not_dialled = |why: String| match &https.proxy {
        Some(proxy) => RelayFailure::Proxy(format!("through the proxy {proxy}: {why}")),
        None => RelayFailure::Unreachable(why),
    };
    let resolver = Resolver::system();
    let first_hop = https.first_hop(&url).unwrap_or_default();
    // iroh gives up on a slow name, and a node tries again. The probe has one attempt.
    if let Err(why) = resolver.resolve_within(&first_hop, NAME_WAIT).await {
        return Err(not_dialled(why));
    }
    if kind == RelayKind::Pkarr && url.scheme() == "http" {
        // A node opens no tunnel for these: a proxy forwards the requests.
        let connected = tcp(&[first_hop], limit).await.map(drop);
        return connected.map_err(|error| not_dialled(error.to_string()));
    }
    let tls = https.tls().client_config(default_provider());
    let tls = tls.map_err(|error| RelayFailure::Certificate(error.to_string()))?;
    let mut client =
        ClientBuilder::new(url, SecretKey::generate(), resolver.for_iroh()).tls_client_config(tls);
    if let Some(proxy) = &https.proxy {
        client = client.proxy_url(proxy.url());
    }
    let error = match timeout(limit, client.connect()).await {
        Ok(Ok(_client)) => return Ok(()),
        Ok(Err(error)) => error,
        Err(_elapsed) => return Err(not_dialled(format!("no answer in {} s", limit.as_secs()))),
    };
    match &error {
        ConnectError::Dial { source, .. } => Err(not_dialled(format!("{source:#}"))),
        ConnectError::Tls { source, .. } => {
            match source.get_ref().and_then(|inner| inner.downcast_ref()) {
                Some(rustls::Error::InvalidCertificate(_)) => {
                    Err(RelayFailure::Certificate(source.to_string()))
                }
                _ => Err(RelayFailure::Unreachable(format!("{error:#}"))),
            }
        }
        // A pkarr relay speaks no more of this protocol than TLS.
        _ if kind == RelayKind::Pkarr => Ok(()),
        ConnectError::NoCommonProtocolVersion { .. } => {
            Err(RelayFailure::Version(format!("HTTP {UPGRADE_REQUIRED}")))
        }
        ConnectError::Handshake {
            source: handshake::Error::ServerDeniedAuth { reason, .. },
            ..
        } => {
            let printable = reason.chars().filter(|c| !c.is_control());
            Err(RelayFailure::Refused(
                printable.take(REASON_CHARS_MAX).collect(),
            ))
        }
        _ => Err(RelayFailure::Unreachable(format!("{error:#}"))),
    }
}
