//! The relay's node in the Mainline DHT.
//!
//! Owns when that node begins: as soon as one address to begin at is known. A machine that starts
//! before its network does must not need a second start.

use std::{
    net::{IpAddr, SocketAddr, SocketAddrV4, UdpSocket},
    sync::{
        Arc, OnceLock,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use pkarr::{
    PublicKey, SignedPacket, Timestamp,
    dht::{DhtClient, DhtInfo, PublishError, ResolveResponse},
};
use thiserror::Error;
use tokio::{
    net::lookup_host,
    sync::{Semaphore, SemaphorePermit},
    task::JoinSet,
    time::{sleep, timeout},
};

use crate::{
    config::DhtConfig,
    private::{is_private, tells_private_address},
};

/// After so long without any of their addresses, the names are asked for again.
const NAMES_RETRY: Duration = Duration::from_secs(15);

/// How long the DHT's own thread may take to tell what it knows.
const INFO_TIMEOUT: Duration = Duration::from_secs(1);

/// Look-ups and publications at once. Each asks about 20 nodes or more.
const TASKS_MAX: usize = 256;

/// Why the DHT was not asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub(crate) enum Unasked {
    #[error("the DHT is switched off (dht.enabled)")]
    Disabled,
    #[error("no node of the DHT is known yet")]
    NotStarted,
    #[error("too many requests to the DHT are under way")]
    Busy,
    #[error("it has addresses of a private network, and strangers read the DHT")]
    Private,
}

/// The way to the DHT; cloning it is cheap.
#[derive(Clone)]
pub(crate) struct Dht(Arc<Inner>);

struct Inner {
    config: DhtConfig,
    client: OnceLock<DhtClient>,
    /// Whether the DHT belongs to a private network, as far as the nodes tell from which it is found.
    is_private: AtomicBool,
    tasks: Semaphore,
}

impl Dht {
    /// Takes the port at once, so that a port in use is an error of the start.
    ///
    /// The second value starts the node; it ends when that is done.
    pub(crate) fn bind(
        config: DhtConfig,
    ) -> std::io::Result<(Self, impl Future<Output = ()> + Send + 'static)> {
        let reserved = if config.enabled {
            Some(UdpSocket::bind(config.bind)?)
        } else {
            None
        };
        let dht = Self(Arc::new(Inner {
            config,
            client: OnceLock::new(),
            is_private: false.into(),
            tasks: Semaphore::new(TASKS_MAX),
        }));
        let starting = dht.clone();
        Ok((dht, async move {
            if let Some(reserved) = reserved {
                starting.start(reserved).await;
            }
        }))
    }

    async fn start(self, reserved: UdpSocket) {
        let config = &self.0.config;
        let mut is_first = true;
        let nodes = loop {
            let nodes = addresses(&config.bootstrap).await;
            if !nodes.is_empty() || config.bootstrap.is_empty() {
                break nodes;
            }
            if is_first {
                tracing::warn!(
                    "no address of {} is known: is the DNS reachable? The relay works without the DHT \
                     and asks again every {} s",
                    config.bootstrap.join(", "),
                    NAMES_RETRY.as_secs()
                );
                is_first = false;
            }
            sleep(NAMES_RETRY).await;
        };
        let mut settings = pkarr::dht::DhtConfig::default();
        let bind = reserved
            .local_addr()
            .map_or(config.bind, |taken| match taken {
                SocketAddr::V4(taken) => taken,
                SocketAddr::V6(_) => config.bind,
            });
        settings.port = Some(bind.port());
        settings.bind_address = Some(*bind.ip());
        settings.server_mode = config.server;
        let is_private = nodes.iter().all(|node| is_private(IpAddr::V4(*node.ip())));
        self.0.is_private.store(is_private, Ordering::Relaxed);
        settings.bootstrap = Some(nodes);
        drop(reserved);
        match DhtClient::build(settings) {
            // Nobody else sets it.
            Ok(client) => drop(self.0.client.set(client)),
            Err(error) => tracing::error!("the DHT node cannot start at {bind}: {error}"),
        }
    }

    /// What the node knows about itself, once it runs.
    pub(crate) async fn info(&self) -> Option<DhtInfo> {
        let client = self.0.client.get()?;
        timeout(INFO_TIMEOUT, client.info()).await.ok()
    }

    /// Gives a packet to the nodes next to its key, and says how many took it.
    pub(crate) async fn publish(
        &self,
        packet: &SignedPacket,
    ) -> Result<Result<u32, PublishError>, Unasked> {
        let (client, _room) = self.client()?;
        if !self.0.is_private.load(Ordering::Relaxed) && tells_private_address(packet) {
            return Err(Unasked::Private);
        }
        Ok(client.publish(packet).await)
    }

    /// Asks for packets of a key that are newer than a time. The answer begins with the first one.
    pub(crate) async fn resolve(
        &self,
        key: &PublicKey,
        newer_than: Option<Timestamp>,
    ) -> Result<(ResolveResponse, SemaphorePermit<'_>), Unasked> {
        let (client, room) = self.client()?;
        Ok((client.resolve(key, newer_than).await, room))
    }

    fn client(&self) -> Result<(&DhtClient, SemaphorePermit<'_>), Unasked> {
        if !self.0.config.enabled {
            return Err(Unasked::Disabled);
        }
        let client = self.0.client.get().ok_or(Unasked::NotStarted)?;
        let room = self.0.tasks.try_acquire().map_err(|_| Unasked::Busy)?;
        Ok((client, room))
    }
}

/// The IPv4 addresses of nodes; a name without one is left out. It waits as long as the system does,
/// which takes 5 s for each name server that is silent.
async fn addresses(nodes: &[String]) -> Vec<SocketAddrV4> {
    let lookups: JoinSet<_> = nodes.iter().cloned().map(addresses_of).collect();
    lookups.join_all().await.concat()
}

async fn addresses_of(node: String) -> Vec<SocketAddrV4> {
    match lookup_host(node.clone()).await {
        Ok(addresses) => addresses
            .filter_map(|address| match address {
                SocketAddr::V4(address) => Some(address),
                SocketAddr::V6(_) => None,
            })
            .collect(),
        Err(error) => {
            tracing::debug!("{node} has no address: {error}");
            Vec::new()
        }
    }
}
