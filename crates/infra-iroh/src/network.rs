//! The network of a process: one endpoint, and every protocol that kukuri speaks over it.
//!
//! Owns the wiring and the order of start and shutdown, and implements the application's ports.
//! Must never decide whom to dial or what to believe: it reports, and the application decides.

use std::{
    collections::BTreeSet,
    mem::ManuallyDrop,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use async_trait::async_trait;
use bytes::Bytes;
use iroh::{
    Endpoint, EndpointAddr, SecretKey, Watcher as _,
    address_lookup::AddressLookup,
    endpoint::{RelayStatus, TransportAddrUsage},
    protocol::Router,
};
use iroh_gossip::{
    net::GOSSIP_ALPN,
    proto::{Command, Scope},
};
use kukuri_domain::{
    PeerAddress, PeerId, SwarmId, TopicKeys, UnixMs,
    limits::GOSSIP_PAYLOAD_BYTES_MAX,
    peer::PathKind,
    topic::{GroupId, Visibility},
    wire::{FILES_ALPN, GROUP_ALPN, MEET_ALPN, SYNC_ALPN},
};
use kukuri_ports::{
    AcceptedFileStream, Clock, DialReport, FileNetwork, FileStream, GroupAnswer, GroupError,
    GroupQuestion, IncomingQuestion, NetworkChanges, NetworkError, NetworkStatus, PeerPath, Reason,
    RelayView, Route, SyncAnswer, SyncRequest, TopicLink, TopicNetwork,
};
use tokio::{sync::mpsc, time::timeout};
use tokio_util::sync::CancellationToken;
use tracing::{debug, info, warn};

use crate::{
    address::{
        connection_addresses, endpoint_addr, endpoint_id, path_kind, peer_addresses, peer_id,
    },
    by_address::ByAddress,
    connect::{CONNECT_TIMEOUT, Dialler, no_answer},
    connections::Connections,
    copies::Copies,
    dht::DhtClient,
    endpoint::{NetworkConfig, NetworkMode, bind},
    files::{self, FilesClient, FilesServer},
    gossip::{Driver, Links},
    group::{GroupClient, GroupServer, ServedGroups},
    handshake::Handshake,
    home_relay::HomeRelay,
    kept::KeptConnections,
    known::KnownAddresses,
    machine::{self, Machine},
    mdns::{Learnt, Mdns, MdnsSource},
    meet::MeetServer,
    meetings::Meetings,
    meters::{self, GossipMeter, LibraryCounter, SyncMeter},
    relay_limit::RelayLimit,
    serving::STREAMS_PER_CONNECTION_MAX,
    shares::EXCHANGES_PER_PEER_MAX,
    silent_paths::close_silent_paths,
    sync::{PeerClocks, SyncClient, SyncServer},
    tasks::Tasks,
    topics::{Topic, Topics},
};

/// How many round trips to the farthest peer a shutdown waits for the answers to its goodbye. A
/// dial that is under way to somebody who is gone would hold it up for three seconds.
const GOODBYE_ROUND_TRIPS: u32 = 4;

/// Least and longest time of that.
const GOODBYE_MIN: Duration = Duration::from_millis(250);
const GOODBYE_MAX: Duration = Duration::from_secs(2);

/// The network of a process. Cheap to clone; [`TopicNetwork::shutdown`] closes it for all clones.
#[derive(Debug, Clone)]
pub struct Network(Arc<Inner>);

#[derive(Debug)]
struct Inner {
    endpoint: Endpoint,
    router: Router,
    links: Links,
    meetings: Meetings,
    known: KnownAddresses,
    connections: Connections,
    topics: Topics,
    clocks: PeerClocks,
    sync: SyncClient,
    sync_meter: Arc<SyncMeter>,
    groups: ServedGroups,
    group_client: GroupClient,
    files_client: FilesClient,
    files_server: FilesServer,
    mdns: Result<Mdns, Reason>,
    machine: Arc<Machine>,
    copies: Copies,
    tasks: Tasks,
    uses_relays: bool,
    home_relay: HomeRelay,
    relay_limit: RelayLimit,
    is_closed: AtomicBool,
    /// Cancelled when nothing answers at its addresses any more.
    ended: CancellationToken,
}

impl Network {
    /// Binds the endpoint and serves every protocol. `lookups` are further ways from an endpoint
    /// id to its addresses (the DHT's); all are asked at the same time.
    ///
    /// # Errors
    /// [`NetworkError::PortTaken`]; [`NetworkError::Other`] for a relay whose URL does not parse
    /// and for sockets that cannot be opened.
    pub async fn start(
        secret: &[u8; 32],
        config: NetworkConfig,
        lookups: Vec<Box<dyn AddressLookup>>,
        clock: Arc<dyn Clock>,
    ) -> Result<Self, NetworkError> {
        let known = KnownAddresses::default();
        let connections = Connections::default();
        let topics = Topics::new();
        let secret = SecretKey::from_bytes(secret);
        let relay_limit = RelayLimit::default();
        let endpoint = bind(secret, &config, &known, &connections, &relay_limit, lookups).await?;
        let local = peer_id(endpoint.id());
        let agent = config.wire_agent();
        let tasks = Tasks::new(CancellationToken::new());
        let mdns = start_mdns(&config, &endpoint, &topics, &clock, &known, &tasks);
        // Why there is none is told where the sources are.
        if let Ok(mdns) = &mdns {
            let services = endpoint.address_lookup();
            services
                .map_err(|_| NetworkError::Closed)?
                .add(mdns.clone());
        }
        let dialler = Dialler::new(endpoint.clone(), known.clone(), config.own_relays());
        let gossip = Driver::start(
            endpoint.clone(),
            dialler.clone(),
            connections.clone(),
            tasks.clone(),
        );
        let clocks = PeerClocks::default();
        let groups = ServedGroups::default();
        let sync_meter = Arc::new(SyncMeter::default());
        let sync_handshake = Handshake::sync(local, agent.clone());
        let files_handshake = Handshake::files(local, agent);
        let files_server = FilesServer::new(files_handshake.clone(), clock.clone(), topics.clone());
        let router = Router::builder(endpoint.clone())
            .accept(GOSSIP_ALPN, gossip.clone())
            .accept(MEET_ALPN, MeetServer::new(local, topics.clone()))
            .accept(GROUP_ALPN, GroupServer::new(local, groups.clone()))
            .accept(FILES_ALPN, files_server.clone())
            .accept(
                SYNC_ALPN,
                SyncServer::new(
                    sync_handshake.clone(),
                    clock.clone(),
                    clocks.clone(),
                    topics.clone(),
                    sync_meter.clone(),
                ),
            )
            .spawn();
        let meetings = Meetings::new(dialler.clone(), topics.clone(), tasks.clone());
        let links = Links {
            dialler: dialler.clone(),
            gossip,
            connections: connections.clone(),
            meetings: meetings.clone(),
            opening: ByAddress::new(),
            topics: topics.clone(),
            tasks: tasks.clone(),
        };
        let uses_relays = config.mode == NetworkMode::Internet;
        if uses_relays {
            tasks.spawn(close_silent_paths(connections.clone()));
        }
        let kept = |dialler, alpn, at_once| {
            KeptConnections::new(dialler, alpn, at_once, connections.clone(), tasks.clone())
        };
        let sync = SyncClient::new(
            sync_handshake,
            clocks.clone(),
            kept(dialler.clone(), SYNC_ALPN, EXCHANGES_PER_PEER_MAX),
            sync_meter.clone(),
        );
        let files_dialler = dialler.with_transport(files::transport_config());
        let files_client = FilesClient {
            handshake: files_handshake,
            clock,
            kept: kept(files_dialler, FILES_ALPN, EXCHANGES_PER_PEER_MAX),
            tasks: tasks.clone(),
        };
        let group_client = GroupClient::new(kept(
            dialler,
            GROUP_ALPN,
            STREAMS_PER_CONNECTION_MAX as usize,
        ));
        let machine = Arc::new(Machine::new(
            endpoint.clone(),
            connections.clone(),
            // Why there is none is told by its source.
            mdns.as_ref().ok().cloned(),
        ));
        machine::watch(&machine, &config, &tasks);
        let home_relay = HomeRelay::start(&endpoint, &config);
        let is_closed = AtomicBool::new(false);
        info!(peer = %local.short(), listen = ?endpoint.bound_sockets(), "the network is open");
        Ok(Self(Arc::new(Inner {
            endpoint,
            router,
            links,
            meetings,
            known,
            connections,
            topics,
            clocks,
            sync,
            sync_meter,
            groups,
            group_client,
            files_client,
            files_server,
            mdns,
            machine,
            copies: config.copies,
            tasks,
            uses_relays,
            home_relay,
            relay_limit,
            is_closed,
            ended: CancellationToken::new(),
        })))
    }

    /// Waits until nothing answers at the addresses of this network any more. That is up to three
    /// seconds after [`TopicNetwork::shutdown`], if peers do not answer the goodbye.
    ///
    /// Until then the endpoint refuses all connections, also those meant for a successor with the
    /// same endpoint id, and one refusal ends a dial to several addresses. So a process waits for
    /// this before it opens the network of the same profile again.
    pub async fn closed(&self) {
        self.0.ended.cancelled().await;
    }

    /// The path of discovery by multicast DNS; where mDNS is off or not possible, it says so.
    pub fn mdns_source(&self) -> MdnsSource {
        MdnsSource::new(self.0.mdns.clone())
    }

    /// What gossip has done.
    pub fn gossip_meter(&self) -> &GossipMeter {
        self.0.links.gossip.meter()
    }

    /// What the sync protocol has done.
    pub fn sync_meter(&self) -> &SyncMeter {
        &self.0.sync_meter
    }

    /// What the libraries below have counted.
    pub fn library_counters(&self) -> Vec<LibraryCounter> {
        let mut counters = meters::of_endpoint(&self.0.endpoint);
        counters.extend(meters::of_gossip(self.gossip_meter()));
        counters
    }

    /// Makes this DHT client part of the network: it is built anew when the machine's network
    /// changes, and when it can be reached after it could not, that is a change too.
    pub fn follow(&self, dht: DhtClient) {
        let machine = self.0.machine.clone();
        self.0.tasks.spawn(async move { machine.follow(dht).await });
    }

    fn topic(&self, id: SwarmId) -> Result<Arc<Topic>, NetworkError> {
        self.check_open()?;
        self.0.topics.get(id).ok_or(NetworkError::NotJoined)
    }

    fn check_open(&self) -> Result<(), NetworkError> {
        if self.0.is_closed.load(Ordering::Acquire) {
            Err(NetworkError::Closed)
        } else {
            Ok(())
        }
    }

    async fn dial_unlimited(
        &self,
        topic: &Topic,
        addr: EndpointAddr,
        is_member: bool,
    ) -> Result<DialReport, NetworkError> {
        let is_public = topic.keys.visibility == Visibility::Public;
        // A private topic's id is shown to nobody who has not shown its tag.
        let may_be_dialled = (is_member && is_public)
            || self.0.meetings.is_member(&topic.keys, addr.clone()).await?;
        if !may_be_dialled {
            return Ok(DialReport::NotAMember);
        }
        Ok(DialReport::Asked {
            addresses: self.0.links.ask(topic, addr).await?,
        })
    }

    /// Whether a dial to `id` has had an address to try.
    async fn has_address(&self, id: iroh::EndpointId) -> bool {
        let remote = self.0.endpoint.remote_info(id).await;
        remote.is_none_or(|remote| remote.addrs().next().is_some())
    }

    /// Hands a payload to gossip, unless it is so long that receivers would drop the topic's stream.
    fn gossip(&self, topic: SwarmId, payload: Bytes, scope: Scope) -> Result<(), NetworkError> {
        let topic = self.topic(topic)?;
        if payload.len() > GOSSIP_PAYLOAD_BYTES_MAX {
            return Err(NetworkError::TooLarge(payload.len()));
        }
        let command = Command::Broadcast(payload, scope);
        self.0.links.gossip.command(&topic, command);
        Ok(())
    }

    async fn path(&self, peer: PeerId) -> PeerPath {
        let none = PeerPath {
            peer,
            kind: PathKind::None,
            rtt_ms: None,
            clock_skew_ms: self.0.clocks.skew_ms(&peer),
            addresses: Vec::new(),
        };
        // Bytes that are no key: nobody is connected under them.
        let Ok(id) = endpoint_id(peer) else {
            return none;
        };
        if let Some(connection) = self.0.connections.any(id) {
            let paths = connection.paths();
            let used = paths
                .iter()
                .find(|path| path.is_selected())
                .or_else(|| paths.iter().next());
            if let Some(used) = used {
                // More milliseconds than a u64 holds were never measured.
                let rtt_ms = u64::try_from(used.rtt().as_millis()).ok();
                let kind = path_kind(used.remote_addr());
                return PeerPath {
                    kind,
                    rtt_ms,
                    addresses: connection_addresses(&connection),
                    ..none
                };
            }
        }
        // No connection of ours: what iroh knows of the peer, for those it just lost.
        let Some(info) = self.0.endpoint.remote_info(id).await else {
            return none;
        };
        let is_active = |usage| matches!(usage, TransportAddrUsage::Active);
        let active = info
            .addrs()
            .filter(|addr| is_active(addr.usage()))
            .map(|addr| addr.addr());
        PeerPath {
            addresses: peer_addresses(active),
            ..none
        }
    }
}

fn start_mdns(
    config: &NetworkConfig,
    endpoint: &Endpoint,
    topics: &Topics,
    clock: &Arc<dyn Clock>,
    known: &KnownAddresses,
    tasks: &Tasks,
) -> Result<Mdns, Reason> {
    if !config.mdns_enabled {
        return Err(Reason::MdnsSwitchedOff);
    }
    Ok(Mdns::start(
        endpoint.id(),
        endpoint.bound_sockets(),
        topics.clone(),
        clock.clone(),
        Learnt {
            known: known.clone(),
            copies: config.copies.clone(),
        },
        tasks,
    ))
}

#[async_trait]
impl FileNetwork for Network {
    async fn open_files(&self, topic: SwarmId, peer: PeerId) -> Result<FileStream, NetworkError> {
        let topic = self.topic(topic)?;
        let id = endpoint_id(peer)?;
        let addr = endpoint_addr(id, &self.0.known.of(id));
        self.0.files_client.open(&topic, addr).await
    }

    fn accept_files(&self) -> mpsc::Receiver<AcceptedFileStream> {
        let streams = self.0.files_server.subscribe();
        // Closing comes first or sees this one.
        if self.check_open().is_err() {
            self.0.files_server.close();
        }
        streams
    }

    fn route_to(&self, peer: PeerId) -> Route {
        // What is no key has no connection.
        let id = endpoint_id(peer).ok();
        let connection = id.and_then(|id| self.0.connections.gossip(id));
        connection.as_ref().map(files::route_of).unwrap_or_default()
    }
}

#[async_trait]
impl TopicNetwork for Network {
    fn local_peer(&self) -> PeerId {
        peer_id(self.0.endpoint.id())
    }

    async fn join(&self, topic: Arc<TopicKeys>) -> Result<TopicLink, NetworkError> {
        self.check_open()?;
        Ok(self.0.links.join(topic))
    }

    async fn leave(&self, topic: SwarmId) -> Result<(), NetworkError> {
        self.check_open()?;
        self.0.topics.remove(topic);
        Ok(())
    }

    async fn dial(
        &self,
        topic: SwarmId,
        peer: PeerId,
        addresses: Vec<PeerAddress>,
        is_member: bool,
    ) -> Result<DialReport, NetworkError> {
        let topic = self.topic(topic)?;
        let id = endpoint_id(peer)?;
        // For later dials too, gossip's own among them.
        self.0.known.add(id, &addresses);
        let addr = endpoint_addr(id, &self.0.known.of(id));
        let dialled = timeout(
            CONNECT_TIMEOUT,
            self.dial_unlimited(&topic, addr, is_member),
        )
        .await;
        let reason = match dialled {
            Ok(outcome) => return outcome,
            Err(_elapsed) if self.has_address(id).await => no_answer(),
            // The search has waited for its turn all the time.
            Err(_elapsed) => Reason::AddressTimedOut,
        };
        Err(NetworkError::Unreachable { peer, reason })
    }

    async fn broadcast(&self, topic: SwarmId, payload: Bytes) -> Result<(), NetworkError> {
        self.gossip(topic, payload, Scope::Swarm)
    }

    async fn broadcast_neighbours(
        &self,
        topic: SwarmId,
        payload: Bytes,
    ) -> Result<(), NetworkError> {
        self.gossip(topic, payload, Scope::Neighbors)
    }

    async fn request_sync(
        &self,
        topic: SwarmId,
        peer: PeerId,
        request: SyncRequest,
        now: UnixMs,
    ) -> Result<SyncAnswer, NetworkError> {
        let topic = self.topic(topic)?;
        let id = endpoint_id(peer)?;
        let addr = endpoint_addr(id, &self.0.known.of(id));
        self.0
            .sync
            .request_sync(&topic.keys, addr, request, now)
            .await
    }

    fn serve_group(&self, group: GroupId) -> mpsc::Receiver<IncomingQuestion> {
        let calls = self.0.groups.serve(group);
        // Closing comes first or sees this one.
        if self.check_open().is_err() {
            self.0.groups.clear();
        }
        calls
    }

    fn set_group_members(&self, group: GroupId, endpoints: Arc<BTreeSet<PeerId>>) {
        self.0.groups.set_members(group, endpoints);
    }

    async fn ask_group(
        &self,
        group: GroupId,
        peer: PeerId,
        addresses: Vec<PeerAddress>,
        question: GroupQuestion,
    ) -> Result<GroupAnswer, GroupError> {
        self.check_open()?;
        let id = endpoint_id(peer)?;
        self.0.known.add(id, &addresses);
        let addr = endpoint_addr(id, &self.0.known.of(id));
        self.0.group_client.ask(group, addr, question).await
    }

    async fn paths(&self, peers: Vec<PeerId>) -> Vec<PeerPath> {
        futures_util::future::join_all(peers.into_iter().map(|peer| self.path(peer))).await
    }

    async fn addresses_of(&self, peer: PeerId) -> Vec<PeerAddress> {
        if peer == self.local_peer() {
            if self.0.uses_relays && !self.0.home_relay.wait_for_connection().await {
                debug!("no relay answers: the addresses go without one");
            }
            return self.0.machine.addresses().await;
        }
        let mut addresses = self.path(peer).await.addresses;
        // What is no key has no addresses.
        let known = endpoint_id(peer).map_or_else(|_| Vec::new(), |id| self.0.known.of(id));
        for address in known {
            if !addresses.contains(&address) {
                addresses.push(address);
            }
        }
        addresses
    }

    async fn status(&self) -> NetworkStatus {
        let addresses = self.0.machine.addresses().await;
        NetworkStatus {
            listen: self.0.endpoint.bound_sockets(),
            addresses,
            other_copy: self.0.copies.other(),
            traffic: self.0.connections.traffic(),
            relay: RelayView {
                enabled: self.0.uses_relays,
                connected: self
                    .0
                    .endpoint
                    .home_relay_status()
                    .get()
                    .iter()
                    .any(RelayStatus::is_connected),
                limited: self.0.relay_limit.is_felt(std::time::Instant::now()),
            },
        }
    }

    fn remember(&self, peer: PeerId, addresses: Vec<PeerAddress>) {
        // What is no key is nobody who could be called.
        if let Ok(id) = endpoint_id(peer) {
            self.0.known.add(id, &addresses);
        }
    }

    fn changes(&self) -> NetworkChanges {
        self.0.machine.changes()
    }

    async fn renew(&self) {
        self.0.machine.renew().await;
    }

    async fn shutdown(&self) {
        if self.0.is_closed.swap(true, Ordering::AcqRel) {
            return;
        }
        let patience = self.0.connections.longest_round_trip() * GOODBYE_ROUND_TRIPS;
        // It goes on without us where the answers take longer; an endpoint must not be dropped
        // half closed, not even by the end of the runtime.
        let inner = ManuallyDrop::new(self.0.clone());
        let closing = tokio::spawn(async move {
            inner.topics.clear();
            inner.groups.clear();
            inner.files_server.close();
            // Gossip says goodbye in every topic, then the endpoint closes its connections.
            if let Err(error) = inner.router.shutdown().await {
                warn!(%error, "the router ended badly");
            }
            inner.ended.cancel();
            drop(ManuallyDrop::into_inner(inner));
        });
        let patience = patience.clamp(GOODBYE_MIN, GOODBYE_MAX);
        if timeout(patience, closing).await.is_err() {
            debug!("peers did not confirm the goodbye in time");
        }
        self.0.tasks.shutdown().cancel();
        self.0.tasks.join().await;
    }
}
