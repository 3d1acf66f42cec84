//! The one page on which the programs choose their adapters: SQLite, iroh, the DHT. Which vault
//! holds the keys is chosen in `keys`.
//!
//! Owns the order in which a node comes up: database, keys, network, discovery, engine. Must
//! never decide anything that a setting decides, and leaves nothing half-made when it fails.

use std::{
    net::SocketAddr,
    path::{Path, PathBuf},
    sync::Arc,
    time::Duration,
};

use kukuri_application::{
    client::Services,
    doctor::report::DhtFigures,
    engine::{self, ConfiguredPeersSource, KnownPeersSource, Ports},
    files::FileServices,
    keys::ProfileKeys,
    ports::{Clock, NetworkError, PeerSource, TopicBook},
    protocol::discovery,
    views::OtherCopyView,
};
use kukuri_infra_db::{Database, NamesFile, OpenOptions};
use kukuri_infra_files::Folder;
use kukuri_infra_iroh::{
    Copies, Network, NetworkConfig, SystemMetering,
    dht::{
        AddressLookupConfig, DhtAddressLookup, DhtClient, DhtConfig, DhtSource, PublishedAddresses,
        PutRate, SlotTracker, StockAddresses, TrackerPolicy,
    },
    pairing::QuicPairing,
};
use kukuri_infra_metrics::MetricsServer;
use kukuri_infra_pictures::Codec;
use kukuri_node::{
    Client, Failure, Node, Parts, ProfileLock, Settings,
    config::{NetworkMode, PublishAddresses},
    control::Tenure,
    node::StopError,
    platform::SystemClock,
};
use kukuri_web::Server;
use tokio_util::sync::CancellationToken;

use crate::{
    archive::{BackupFiles, auto_backups},
    browsers, checks,
    dht_nodes::{self, DhtNodes},
    export::UserDisk,
    https,
    keys::{KeySource, Opened},
    mailbox,
    metrics::Meters,
    place::Place,
    profile::before_creating_database,
};

/// What a node is made of: settings, and what a profile and the demo choose differently.
pub struct Plan {
    /// The configuration.
    pub settings: Settings,
    /// Name of the profile.
    pub profile: String,
    /// File of the database. The folders of files and previews lie beside it.
    pub database: PathBuf,
    /// The profile's place, for people.
    pub home_text: String,
    /// Where the keys are.
    pub keys: KeySource,
    /// Port that the profile keeps; another one is taken when it is in use.
    pub kept_port: Option<u16>,
    /// The profile's lock.
    pub lock: Option<ProfileLock>,
}

/// A running node with what has to end beside it.
pub struct Running {
    node: Node,
    dht_nodes: Option<DhtNodes>,
    metrics: Option<MetricsServer>,
    web: Option<Arc<Server>>,
    meters: Meters,
    copies: Copies,
    cancel: CancellationToken,
}

/// Starts the node of a profile whose lock is held, and lets other processes use it; they know its
/// `tenure`.
///
/// # Errors
/// [`Failure`]; then nothing runs and nothing was left half-made.
pub async fn start_profile(
    place: &Place,
    mut lock: ProfileLock,
    tenure: Tenure,
) -> Result<Running, Failure> {
    let Place { home, settings, .. } = place;
    lock.record_starting(home)?;
    for warning in checks::warnings(place) {
        tracing::warn!("{}", warning.detail);
    }
    before_creating_database(place)?;
    let mut running = start(Plan {
        profile: home.profile().to_owned(),
        database: home.database(),
        home_text: place.shown_home(),
        keys: KeySource::Profile(Box::new(place.clone())),
        kept_port: Some(home.port()?),
        lock: Some(lock),
        settings: settings.clone(),
    })
    .await?;
    // Whoever gets an answer from the node may stop it, and the start must be over by then.
    keep_spare_room(place).await;
    match running.serve(place, tenure).await {
        Ok(()) => Ok(running),
        Err(failure) => {
            running.shutdown().await?;
            Err(failure)
        }
    }
}

async fn keep_spare_room(place: &Place) {
    let database = place.home.database();
    let disk = file_services(&database, &place.settings).store;
    // A disk that does not say what is free may have room.
    let free_bytes = disk.free_bytes().await.unwrap_or(u64::MAX);
    let keep = move || kukuri_infra_db::keep_spare_room(&database, free_bytes);
    if let Err(panic) = tokio::task::spawn_blocking(keep).await {
        tracing::warn!(%panic, "no room was set aside");
    }
}

/// Opens the database of a profile without a node: for reading only, or, with its lock, to write.
///
/// # Errors
/// [`Failure`] with [`Code::Database`](kukuri_node::Code::Database).
pub async fn open_database(
    place: &Place,
    read_only: bool,
    clock: Arc<dyn Clock>,
) -> Result<Arc<Database>, Failure> {
    let path = place.home.database();
    let options = OpenOptions {
        read_only,
        ..options(&place.settings)
    };
    if !read_only {
        before_creating_database(place)?;
    }
    let database = Database::open(&path, options, clock).await?;
    let names = NamesFile(place.home.names_file());
    database.keep_names_in(names, read_only).await;
    Ok(Arc::new(database))
}

/// The files of the profile with this database. Touches nothing on the disk.
pub(crate) fn file_services(database: &Path, settings: &Settings) -> FileServices {
    FileServices {
        store: Arc::new(Folder::new(database.parent().unwrap_or(Path::new(".")))),
        pictures: Arc::new(Codec::new()),
        settings: settings.file_settings(),
        exports: Some(Arc::new(UserDisk)),
    }
}

/// The machine's name. Where the system keeps it elsewhere, the user names the device.
fn host_name() -> Option<String> {
    let name = std::fs::read_to_string("/proc/sys/kernel/hostname").ok();
    let name = name.or_else(|| std::env::var("COMPUTERNAME").ok())?;
    Some(name.trim().to_owned())
}

fn options(settings: &Settings) -> OpenOptions {
    OpenOptions {
        topic_bytes_max: Some(settings.storage.topic_quota().unwrap_or(u64::MAX)),
        exempts_private: settings.storage.exempts_private(),
        ..OpenOptions::default()
    }
}

/// The link over which a profile pairs, whether its node runs or not.
///
/// # Errors
/// [`Failure`] when the configured certificates cannot be read.
pub async fn pairing_link(settings: &Settings) -> Result<QuicPairing, Failure> {
    Ok(QuicPairing(NetworkConfig {
        https: https::config(settings).await?,
        ..network_config(settings, &Copies::default())
    }))
}

/// Starts a node.
///
/// # Errors
/// [`Failure`]; then nothing runs.
pub async fn start(plan: Plan) -> Result<Running, Failure> {
    let Plan {
        settings,
        profile,
        database,
        home_text,
        keys,
        kept_port,
        lock,
    } = plan;
    let https = https::config(&settings).await?;
    let clock: Arc<dyn Clock> = Arc::new(SystemClock::start());
    let mut services = Services {
        files: Some(file_services(&database, &settings)),
        mailbox: Some(mailbox::services(&settings, &https)),
        file_servers: Some(mailbox::file_servers(&settings, &https, clock.clone())),
        ..Services::default()
    };
    let database = Database::open(&database, options(&settings), clock.clone()).await?;
    let database = Arc::new(database);
    let place = match &keys {
        KeySource::Profile(place) => Some(place.clone()),
        _ => None,
    };
    if let Some(place) = &place {
        let names = NamesFile(place.home.names_file());
        database.keep_names_in(names, false).await;
        services.doctor = Some(checks::doctor(place));
        services.host_name = host_name();
        services.metering = Some(Arc::new(SystemMetering::default()));
        services.profile = Some(Arc::new(place.unattended()));
        services.archives = Some(Arc::new(BackupFiles(place.home.clone())));
        services.pairing = Some(Arc::new(QuicPairing(NetworkConfig {
            https: https.clone(),
            ..network_config(&settings, &Copies::default())
        })));
    }
    let Opened {
        keys,
        identity,
        device,
        store: key_store,
        vault,
    } = keys.open(database.is_unused().await?).await?;
    database.unlock(&keys.database_key);
    let backups = place.as_ref().map(|it| auto_backups(&it.unattended()));
    services.auto_backups = backups.zip(vault);
    let web = place.map(|place| browsers::with_node(&place, &keys, &https, host_name()));
    let (browsers, web) = web.transpose()?.unzip();
    services.browsers = browsers;

    let cancel = CancellationToken::new();
    let copies = Copies::default();
    let config = NetworkConfig {
        https,
        ..network_config(&settings, &copies)
    };
    let lookup = AddressLookupConfig {
        stock: StockAddresses::for_network(&config)?,
        ..address_lookup_config(&settings, &copies)
    };
    let dht = start_dht(&settings, database.as_ref(), &keys, lookup, &cancel).await?;
    let network = start_network(config, &keys, dht.as_ref(), kept_port, clock.clone()).await?;
    if let Some(dht) = &dht {
        network.follow(dht.client.clone());
    }
    services.file_network = Some(Arc::new(network.clone()));
    let sources = sources(&settings, &network, &database, dht.as_ref());
    let ports = Ports {
        store: database.clone(),
        book: database.clone(),
        network: Arc::new(network.clone()),
        sources,
        identity: Arc::new(identity),
        device: Arc::new(device),
        clock,
    };
    let node = Node::start(Parts {
        services,
        ports,
        settings: discovery_settings(&settings),
        key_store,
        profile,
        home: home_text,
        version: env!("CARGO_PKG_VERSION"),
        lock,
    });
    let dht = dht.map(|dht| dht.client);
    let meters = Meters {
        attempts: node.attempts(),
        database: database.clone(),
        network,
        dht: dht.clone(),
    };
    Ok(Running {
        node,
        dht_nodes: dht.map(|client| DhtNodes::keep(client, database)),
        metrics: None,
        web,
        meters,
        copies,
        cancel,
    })
}

/// The parts that share the process's one DHT client.
struct Dht {
    client: DhtClient,
    tracker: SlotTracker,
    lookup: DhtAddressLookup,
    stock: StockAddresses,
}

async fn start_dht(
    settings: &Settings,
    book: &dyn TopicBook,
    keys: &ProfileKeys,
    lookup: AddressLookupConfig,
    cancel: &CancellationToken,
) -> Result<Option<Dht>, Failure> {
    if !settings.dht_enabled() {
        return Ok(None);
    }
    let mut config = dht_config(settings);
    config.known_nodes = dht_nodes::load(book).await?;
    let client = DhtClient::start(config, cancel);
    let policy = tracker_policy(settings);
    let secret = *keys.endpoint_key.expose();
    Ok(Some(Dht {
        tracker: SlotTracker::new(client.clone(), secret.into(), policy, cancel),
        stock: lookup.stock.clone(),
        lookup: DhtAddressLookup::new(client.clone(), secret.into(), lookup, cancel),
        client,
    }))
}

fn dht_config(settings: &Settings) -> DhtConfig {
    let mut config = DhtConfig::default();
    if !settings.discovery.dht.bootstrap.is_empty() {
        config.bootstrap = settings.discovery.dht.bootstrap.clone();
    }
    config
}

fn tracker_policy(settings: &Settings) -> TrackerPolicy {
    let wanted = &settings.discovery.dht;
    TrackerPolicy {
        rate: PutRate {
            per_minute: wanted.rate_limit_per_min,
        },
        retries: wanted.retries,
        jitter_max: Duration::from_millis(wanted.jitter_ms),
        uses_relays: settings.network.mode == NetworkMode::Internet,
    }
}

fn address_lookup_config(settings: &Settings, copies: &Copies) -> AddressLookupConfig {
    AddressLookupConfig {
        published: published_addresses(settings),
        uses_relays: settings.network.mode == NetworkMode::Internet,
        timeout: Duration::from_millis(settings.discovery.dht.timeout_ms),
        copies: copies.clone(),
        ..AddressLookupConfig::default()
    }
}

fn published_addresses(settings: &Settings) -> PublishedAddresses {
    match (settings.network.publish_addresses, settings.network.mode) {
        (PublishAddresses::Auto, NetworkMode::Internet) => PublishedAddresses::All,
        (PublishAddresses::Auto, NetworkMode::Serverless) => PublishedAddresses::Direct,
        (PublishAddresses::Auto, NetworkMode::Lan) => PublishedAddresses::None,
        (PublishAddresses::Relay, _) => PublishedAddresses::Relay,
        (PublishAddresses::Direct, _) => PublishedAddresses::Direct,
        (PublishAddresses::None, _) => PublishedAddresses::None,
    }
}

/// Opens the network on the configured addresses, or on the port that the profile keeps. The
/// kept port is a habit and no promise: when it is taken, the system chooses.
async fn start_network(
    config: NetworkConfig,
    keys: &ProfileKeys,
    dht: Option<&Dht>,
    kept_port: Option<u16>,
    clock: Arc<dyn Clock>,
) -> Result<Network, NetworkError> {
    let open = async |config: NetworkConfig| {
        let mut lookups: Vec<Box<_>> = Vec::new();
        if let Some(dht) = dht {
            lookups.push(Box::new(dht.lookup.clone()) as _);
        }
        Network::start(keys.endpoint_key.expose(), config, lookups, clock.clone()).await
    };
    let Some(port) = kept_port.filter(|_| config.bind.is_empty()) else {
        return open(config).await;
    };
    let all_interfaces = |port: u16| vec![([0, 0, 0, 0], port).into(), ([0_u16; 8], port).into()];
    match open(NetworkConfig {
        bind: all_interfaces(port),
        ..config.clone()
    })
    .await
    {
        Err(NetworkError::PortTaken { port }) => {
            tracing::debug!(
                port,
                "the profile's port is taken, another one is used this time"
            );
            open(NetworkConfig {
                bind: all_interfaces(0),
                ..config
            })
            .await
        }
        opened => opened,
    }
}

pub(crate) fn network_config(settings: &Settings, copies: &Copies) -> NetworkConfig {
    use kukuri_infra_iroh::NetworkMode as Mode;
    let network = &settings.network;
    NetworkConfig {
        bind: network.bind.clone(),
        mode: match network.mode {
            NetworkMode::Internet => Mode::Internet,
            NetworkMode::Serverless => Mode::Serverless,
            NetworkMode::Lan => Mode::Lan,
        },
        relays: network.relays.clone(),
        pkarr_relays: network.pkarr_relays.clone(),
        published: published_addresses(settings),
        port_mapping: network.port_mapping,
        external_addrs: network.external_addrs.clone(),
        mdns_enabled: settings.discovery.mdns_enabled,
        agent: concat!("kukuri/", env!("CARGO_PKG_VERSION")).to_owned(),
        copies: copies.clone(),
        ..NetworkConfig::default()
    }
}

fn sources(
    settings: &Settings,
    network: &Network,
    database: &Arc<Database>,
    dht: Option<&Dht>,
) -> Vec<Arc<dyn PeerSource>> {
    let mut sources: Vec<Arc<dyn PeerSource>> = Vec::new();
    if settings.discovery.known_peers_enabled {
        sources.push(Arc::new(KnownPeersSource::new(database.clone())));
    }
    if settings.discovery.mdns_enabled {
        sources.push(Arc::new(network.mdns_source()));
    }
    if let Some(dht) = dht {
        let source = DhtSource::new(dht.tracker.clone());
        sources.push(Arc::new(source.with_stock_addresses(dht.stock.clone())));
    }
    if !settings.network.peers.is_empty() {
        sources.push(Arc::new(ConfiguredPeersSource::manual(
            settings.network.peers.clone(),
        )));
    }
    if !settings.network.bootstrap.is_empty() {
        sources.push(Arc::new(ConfiguredPeersSource::bootstrap(
            settings.network.bootstrap.clone(),
        )));
    }
    sources
}

fn discovery_settings(settings: &Settings) -> engine::Settings {
    let dht = &settings.discovery.dht;
    engine::Settings {
        discovery: discovery::Settings {
            timeout_ms: dht.timeout_ms,
            retries: dht.retries,
            jitter_ms: dht.jitter_ms,
            republish_ms: dht.republish_secs * 1_000,
            ..discovery::Settings::default()
        },
        rotate_days: settings.topics.rotate_days,
        ..engine::Settings::default()
    }
}

impl Running {
    /// Lets other processes use the node, and browsers and a monitoring system if it lasts.
    async fn serve(&mut self, place: &Place, tenure: Tenure) -> Result<(), Failure> {
        let is_brief = tenure == Tenure::Brief;
        self.node
            .serve_control(&place.home, place.program, tenure)?;
        if let Some(addr) = place.settings.metrics.addr.filter(|_| !is_brief) {
            let server = self.meters.clone().serve(addr, self.client());
            self.metrics = Some(server.await?);
        }
        if !is_brief {
            if let Some(web) = &self.web {
                web.attach(&self.client());
            }
            self.client().serve_browsers().await?;
        }
        Ok(())
    }

    /// Where a monitoring system can watch the node, if it may.
    pub fn metrics_addr(&self) -> Option<SocketAddr> {
        self.metrics.as_ref().map(MetricsServer::addr)
    }

    /// Waits until another process is seen that uses the keys of this profile. Cancel-safe.
    pub async fn other_copy(&self) -> OtherCopyView {
        self.copies.seen().await.into()
    }

    /// Waits until another process asks a follower's node to stop. Cancel-safe.
    pub async fn asked_to_hand_over(&self) {
        self.node.asked_to_hand_over().await;
    }

    /// Waits until no other process uses the node. Cancel-safe.
    pub async fn until_unused(&self) {
        self.node.until_unused().await;
    }

    /// What the node has counted on the DHT; zeros without one.
    pub fn dht_figures(&self) -> DhtFigures {
        let figures = self.meters.dht.as_ref().map(|dht| {
            let status = dht.status();
            DhtFigures {
                sent: status.sent.datagrams,
                received: status.received.datagrams,
                lookups: dht.lookup_times(),
                puts: dht.put_times(),
            }
        });
        figures.unwrap_or_default()
    }

    /// The API of the node.
    pub fn client(&self) -> Client {
        self.node.client()
    }

    /// Joins every topic that the profile has joined and not left.
    ///
    /// # Errors
    /// [`Failure`] of the first that could not be joined.
    pub async fn join_noted_topics(&self) -> Result<(), Failure> {
        self.node.join_noted_topics().await
    }

    /// Stops everything in order, within five seconds.
    ///
    /// # Errors
    /// [`Failure`] when a part did not stop cleanly.
    pub async fn shutdown(self) -> Result<(), Failure> {
        // The next node may want its port as soon as the profile is free.
        drop(self.metrics);
        if let Some(web) = &self.web {
            web.shutdown().await;
        }
        if let Some(dht_nodes) = self.dht_nodes {
            dht_nodes.save_and_stop().await;
        }
        let stopped = self.node.shutdown().await;
        self.cancel.cancel();
        stopped.map_err(|error| match error {
            StopError::Store(error) => error.into(),
            error @ StopError::TimedOut { .. } => Failure::unexpected(error),
        })
    }
}

#[cfg(test)]
mod tests;
