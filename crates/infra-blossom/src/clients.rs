//! Where a request may go: to the public internet over TLS, or to a server that the user has listed.
//!
//! Each origin gets a client that dials only the addresses that were checked, and keeps its connections for the next
//! parts.

use std::{collections::HashMap, io, net::SocketAddr, sync::Mutex, time::Duration};

use kukuri_ports::RelayError;
use reqwest::{Client, ClientBuilder, redirect};
use tokio::{
    sync::OnceCell,
    time::{Instant, timeout},
};
use url::{Host, Origin, Url};

use crate::{BlossomConfig, UnusableProxy, lock, request_failed};

/// How long a client and its addresses are used.
const REUSE: Duration = Duration::from_secs(60);

/// Longest wait for a connection.
const CONNECT_MAX: Duration = Duration::from_secs(10);

/// Longest wait for a name behind a proxy, where often no name server answers.
const PROXIED_LOOKUP_MAX: Duration = Duration::from_secs(2);

/// Some front servers refuse a client without a name.
const USER_AGENT: &str = "kukuri";

pub(crate) struct Clients {
    config: BlossomConfig,
    tls: OnceCell<rustls::ClientConfig>,
    /// The clients by origin, and by whether the user has listed it.
    recent: Mutex<HashMap<(Origin, bool), (Instant, Client)>>,
}

impl Clients {
    pub(crate) fn new(config: BlossomConfig) -> Self {
        Self {
            config,
            tls: OnceCell::new(),
            recent: Mutex::default(),
        }
    }

    /// Checks a URL, and returns the client for it.
    pub(crate) async fn find(&self, url: &Url) -> Result<Client, RelayError> {
        if !self.config.is_enabled {
            return Err(RelayError::SwitchedOff);
        }
        let mut allowed = self.config.allowed.iter();
        let is_listed = allowed.any(|server| url.as_str().starts_with(&format!("{server}/")));
        if !is_listed && url.scheme() != "https" {
            return Err(RelayError::NotAllowed);
        }
        let key = (url.origin(), is_listed);
        {
            let mut recent = lock(&self.recent);
            recent.retain(|_, (at, _)| at.elapsed() < REUSE);
            if let Some((_, client)) = recent.get(&key) {
                return Ok(client.clone());
            }
        }
        let tls = self.load_tls().await;
        let client = (self.route(url, is_listed).await?)
            .tls_backend_preconfigured(tls.map_err(|error| RelayError::from_cause(&error))?)
            .http1_only()
            .user_agent(USER_AGENT)
            .connect_timeout(CONNECT_MAX)
            .redirect(redirect::Policy::none())
            .build()
            .map_err(request_failed)?;
        lock(&self.recent).insert(key, (Instant::now(), client.clone()));
        Ok(client)
    }

    pub(crate) fn forget_all(&self) {
        lock(&self.recent).clear();
    }

    async fn load_tls(&self) -> io::Result<rustls::ClientConfig> {
        let load = async || {
            let load = self.config.load_tls.clone();
            tokio::task::spawn_blocking(move || load()).await?
        };
        self.tls.get_or_try_init(load).await.cloned()
    }

    /// Begins a client that goes through the user's proxy, or else to the checked addresses of the host.
    async fn route(&self, url: &Url, is_listed: bool) -> Result<ClientBuilder, RelayError> {
        let check = |sockets: &[SocketAddr]| {
            if is_listed {
                return Ok(());
            }
            RelayError::check_public(url.domain().is_some(), sockets)
        };
        let builder = Client::builder().no_proxy();
        match (url.scheme() == "https").then(|| (self.config.find_proxy)(url)) {
            Some(Ok(Some(proxy))) => {
                // A name that only the proxy can resolve is left to it. The certificate must still be valid for it.
                if let Ok(Ok(sockets)) = timeout(PROXIED_LOOKUP_MAX, resolve(url)).await {
                    check(&sockets)?;
                }
                Ok(builder.proxy(reqwest::Proxy::all(proxy).map_err(request_failed)?))
            }
            Some(Err(UnusableProxy)) if !is_listed => Err(RelayError::unusable_proxy()),
            _ => {
                let sockets = resolve(url).await;
                let sockets = sockets.map_err(|error| RelayError::from_cause(&error))?;
                check(&sockets)?;
                Ok(builder.resolve_to_addrs(url.host_str().unwrap_or_default(), &sockets))
            }
        }
    }
}

async fn resolve(url: &Url) -> io::Result<Vec<SocketAddr>> {
    let port = url.port_or_known_default().unwrap_or_default();
    Ok(match url.host() {
        Some(Host::Domain(name)) => tokio::net::lookup_host((name, port)).await?.collect(),
        // An address needs no look-up, so this does not block.
        _ => url.socket_addrs(|| None)?,
    })
}
