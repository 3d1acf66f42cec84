//! A Pkarr relay: HTTP for those who cannot reach the Mainline DHT.
//!
//! Owns the order of start and end. The relay knows nothing of kukuri: it serves the protocol of
//! <https://github.com/pubky/pkarr/blob/main/design/relays.md>, which kukuri's nodes speak too.

mod config;
mod dht;
mod http;
mod limit;
mod packets;
mod private;
mod stats;
mod store;

use std::{io, net::SocketAddr, sync::Arc, time::Duration};

use thiserror::Error;
use tokio::{
    net::TcpListener,
    task::JoinSet,
    time::{interval, timeout},
};
use tokio_util::{sync::CancellationToken, task::TaskTracker};

pub use config::{Config, ConfigError, DhtConfig, Loaded, PacketsConfig, RequestsConfig};
pub use store::StoreError;

use dht::Dht;
use http::Answers;
use limit::Limiter;
use packets::Packets;
use stats::Stats;
use store::Store;

/// How often packets that nobody has seen for long are removed.
const FORGET_INTERVAL: Duration = Duration::from_secs(10 * 60);

/// How long requests under way have to end.
const STOP_TIMEOUT: Duration = Duration::from_secs(5);

/// Why a relay did not start.
#[derive(Debug, Error)]
pub enum StartError {
    /// The configuration names no usable folder.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The packets cannot be opened.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The TCP port of HTTP cannot be had.
    #[error("HTTP cannot be served at {address}: {source}")]
    Http {
        /// Where.
        address: SocketAddr,
        /// What the system says.
        source: io::Error,
    },
    /// The UDP port of the DHT cannot be had.
    #[error("the DHT node cannot listen at {address}: {source}")]
    Dht {
        /// Where.
        address: SocketAddr,
        /// What the system says.
        source: io::Error,
    },
}

/// A running relay.
pub struct Relay {
    address: SocketAddr,
    store: Arc<Store>,
    stop: CancellationToken,
    serving: JoinSet<()>,
    /// Questions to the DHT whose clients may have gone.
    tasks: TaskTracker,
}

impl Relay {
    /// Starts a relay; must be called in a tokio runtime.
    ///
    /// # Errors
    /// [`StartError`].
    pub async fn start(config: Config) -> Result<Self, StartError> {
        let listener = TcpListener::bind(config.bind).await;
        let refused = |source| StartError::Http {
            address: config.bind,
            source,
        };
        let listener = listener.map_err(refused)?;
        let address = listener.local_addr().map_err(refused)?;
        let bound = Dht::bind(config.dht.clone()).map_err(|source| StartError::Dht {
            address: config.dht.bind.into(),
            source,
        });
        let (dht, starting) = bound?;
        let store = Arc::new(Store::open(&config.folder()?, config.packets.max)?);
        let stats = Arc::new(Stats::new());
        let tasks = TaskTracker::new();
        let packets = Packets::new(
            store.clone(),
            dht.clone(),
            config.packets.clone(),
            stats.clone(),
            tasks.clone(),
        );
        let answers = Arc::new(Answers {
            limiter: Limiter::new(config.requests.burst, config.requests.refill()),
            config,
            store: store.clone(),
            packets: packets.clone(),
            dht,
            stats,
            is_warned: false.into(),
        });
        let stop = CancellationToken::new();
        let mut serving = JoinSet::new();
        serving.spawn(http::serve(listener, answers, stop.clone()));
        serving.spawn(until(stop.clone(), starting));
        serving.spawn(until(stop.clone(), forget(packets)));
        Ok(Self {
            address,
            store,
            stop,
            serving,
            tasks,
        })
    }

    /// Where HTTP is served.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// How many packets are on disk, and where.
    pub fn kept(&self) -> (u32, &std::path::Path) {
        (self.store.count(), self.store.path())
    }

    /// Takes no more requests, answers those under way, and ends.
    pub async fn stop(mut self) {
        self.stop.cancel();
        self.tasks.close();
        let ended = timeout(STOP_TIMEOUT, async {
            while self.serving.join_next().await.is_some() {}
        });
        if ended.await.is_err() {
            tracing::debug!("requests were under way for too long");
        }
    }
}

/// Does `work` until the relay stops.
async fn until(stop: CancellationToken, work: impl Future<Output = ()>) {
    // `None` means stopped, which is how this ends.
    let _: Option<()> = stop.run_until_cancelled(work).await;
}

async fn forget(packets: Arc<Packets>) {
    let mut interval = interval(FORGET_INTERVAL);
    loop {
        interval.tick().await;
        packets.forget_unseen().await;
    }
}
