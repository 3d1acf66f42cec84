//! Connections to Nostr relays over WebSocket, for mailboxes.
//!
//! Another person names the URL, so this must never connect to a private address or without TLS, unless the
//! user has listed that URL, and never follow a redirect. The path of a URL may be a secret: no error and no
//! line of the log has it.

mod connection;
mod destination;
mod handshake;
mod message;

use std::{io, sync::Arc};

use async_trait::async_trait;
use kukuri_domain::mailbox::RelayUrl;
use kukuri_ports::{NostrRelays, RelayConnection, RelayError};
use reqwest::redirect;
use tokio::sync::OnceCell;
use url::Url;

use crate::{connection::Connection, destination::Destination};

/// Loads the settings of TLS. It may block.
pub type LoadTls = Arc<dyn Fn() -> io::Result<rustls::ClientConfig> + Send + Sync>;

/// Finds the HTTP proxy for an `https:` URL.
pub type FindProxy = Box<dyn Fn(&Url) -> Result<Option<Url>, UnusableProxy> + Send + Sync>;

/// The user wants a proxy of a kind that this adapter cannot use.
#[derive(Debug, Clone, Copy)]
pub struct UnusableProxy;

/// Dials relays. Until the first dial it reads no file and starts no task.
pub struct WebSocketRelays {
    config: RelaysConfig,
    tls: OnceCell<rustls::ClientConfig>,
}

/// Which relays [`WebSocketRelays`] may dial, and how it reaches them.
pub struct RelaysConfig {
    /// Whether it dials any.
    pub is_enabled: bool,
    /// The relays that may have a private address, lack TLS, or be dialled past an unusable proxy.
    pub allowed: Vec<RelayUrl>,
    /// Called at the first dial.
    pub load_tls: LoadTls,
    /// Called at each dial with TLS. A relay without TLS is dialled directly.
    pub find_proxy: FindProxy,
}

impl WebSocketRelays {
    /// Creates the adapter.
    pub fn new(config: RelaysConfig) -> Self {
        Self {
            config,
            tls: OnceCell::new(),
        }
    }

    async fn dial(&self, relay: &RelayUrl) -> Result<Connection, RelayError> {
        let url = destination::http_url(relay)?;
        let destination = destination::find(relay, &url, &self.config).await?;
        let client = self.build_client(&url, destination).await?;
        let (stream, opened_at) = handshake::upgrade(&client, url).await?;
        Ok(Connection::new(stream, opened_at))
    }

    async fn load_tls(&self) -> io::Result<rustls::ClientConfig> {
        let load = async || {
            let load = self.config.load_tls.clone();
            tokio::task::spawn_blocking(move || load()).await?
        };
        self.tls.get_or_try_init(load).await.cloned()
    }

    async fn build_client(
        &self,
        url: &Url,
        destination: Destination,
    ) -> Result<reqwest::Client, RelayError> {
        let tls = self.load_tls().await;
        let builder = reqwest::Client::builder()
            .tls_backend_preconfigured(tls.map_err(|error| RelayError::from_cause(&error))?)
            .http1_only()
            // A request follows each `OK` at once, and must not wait for an acknowledgement.
            .tcp_nodelay(true)
            // The caller pings the relay.
            .tcp_keepalive(None)
            .no_proxy()
            .redirect(redirect::Policy::none());
        let builder = match destination {
            // Only the checked addresses: a second look-up could find others.
            Destination::Direct(sockets) => {
                builder.resolve_to_addrs(url.host_str().unwrap_or_default(), &sockets)
            }
            Destination::Proxy(proxy) => {
                builder.proxy(reqwest::Proxy::all(proxy).map_err(request_failed)?)
            }
        };
        builder.build().map_err(request_failed)
    }
}

#[async_trait]
impl NostrRelays for WebSocketRelays {
    async fn connect(&self, relay: &RelayUrl) -> Result<Box<dyn RelayConnection>, RelayError> {
        if !self.config.is_enabled {
            return Err(RelayError::SwitchedOff);
        }
        let dialled = self.dial(relay).await;
        let error = dialled.as_ref().err().map(tracing::field::display);
        tracing::debug!(host = relay.host(), error, "a Nostr relay was dialled");
        Ok(Box::new(dialled?))
    }
}

fn request_failed(error: reqwest::Error) -> RelayError {
    RelayError::from_cause(&error.without_url())
}
