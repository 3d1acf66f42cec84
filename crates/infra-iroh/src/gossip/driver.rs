//! Runs iroh-gossip's state machine for each topic over this node's connections (ADR 0104).
//!
//! The library's own driver serves all topics in one loop, which waits while the queue of any neighbour is full. Here
//! an input is handled at once, under a lock, and its outputs go to an [`Outbox`] or a [`Delivery`], neither of which
//! waits. Must never hold that lock across an await.

use std::{collections::HashMap, sync::Arc};

use futures_util::{StreamExt as _, stream::FuturesUnordered};
use iroh::{
    Endpoint, EndpointId, Watcher as _,
    endpoint::{Connection, RecvStream},
    protocol::{AcceptError, ProtocolHandler},
};
use iroh_gossip::{
    net::GOSSIP_ALPN,
    proto::{
        Command, Config,
        topic::{InEvent, OutEvent, State, Timer},
        util::TimerMap,
    },
};
use kukuri_domain::{SwarmId, limits::GOSSIP_MESSAGE_BYTES_MAX};
use parking_lot::{Mutex, MutexGuard};
use rand::rngs::StdRng;
use tokio::{
    sync::Notify,
    task::coop::consume_budget,
    time::{Instant, sleep_until},
};
use tracing::debug;

use super::{
    delivery::{CATCH_UP_ROOM, Delivery},
    outbox::Outbox,
    wire::{self, Message},
};
use crate::{
    connect::Dialler, connections::Connections, known::KnownAddresses, meters::GossipMeter,
    stream::read_frame, tasks::Tasks, topics::Topic,
};

/// Gossip in all topics of one network. Cheap to clone.
#[derive(derive_more::Debug, Clone)]
pub(crate) struct Driver(#[debug(skip)] Arc<Inner>);

struct Inner {
    endpoint: Endpoint,
    dialler: Dialler,
    /// The addresses with which members introduce each other. Anybody in a public topic can invent them, so they are
    /// kept apart from those that the node remembers.
    introduced: KnownAddresses,
    connections: Connections,
    tasks: Tasks,
    meter: GossipMeter,
    table: Mutex<Table>,
}

#[derive(Default)]
struct Table {
    swarms: HashMap<SwarmId, Swarm>,
    outboxes: HashMap<EndpointId, Outbox>,
}

/// This node's part in one topic's swarm.
struct Swarm {
    state: State<EndpointId, StdRng>,
    timers: TimerMap<Timer<EndpointId>>,
    delivery: Delivery,
    /// Wakes [`Driver::serve`] for an earlier timer, or because the engine has lagged.
    wake: Arc<Notify>,
}

impl Driver {
    /// Starts without a topic. The endpoint learns the addresses with which members introduce each other.
    pub(crate) fn start(
        endpoint: Endpoint,
        dialler: Dialler,
        connections: Connections,
        tasks: Tasks,
    ) -> Self {
        let introduced = KnownAddresses::default();
        // A closed endpoint needs no addresses.
        if let Ok(lookups) = endpoint.address_lookup() {
            lookups.add(introduced.lookup());
        }
        let driver = Self(Arc::new(Inner {
            endpoint,
            dialler,
            introduced,
            connections,
            tasks,
            meter: GossipMeter::default(),
            table: Mutex::default(),
        }));
        driver.0.tasks.spawn(driver.clone().follow_own_addresses());
        driver
    }

    pub(crate) fn meter(&self) -> &GossipMeter {
        &self.0.meter
    }

    /// Enters the topic's swarm, without neighbours. The future must be run, and ends once the topic is left or its
    /// link is dropped.
    pub(super) fn join(&self, topic: Arc<Topic>) -> impl Future<Output = ()> + use<> {
        let config = Config {
            // This is the library's default, stated because members with another size would not understand us.
            max_message_size: GOSSIP_MESSAGE_BYTES_MAX,
            ..Config::default()
        };
        let addr = self.0.endpoint.addr();
        let introduction = Some(wire::introduce(&addr));
        let wake = Arc::new(Notify::new());
        let swarm = Swarm {
            state: State::with_rng(addr.id, introduction, config, rand::make_rng()),
            timers: TimerMap::new(),
            delivery: Delivery::new(topic.clone(), self.0.connections.clone()),
            wake: wake.clone(),
        };
        let mut table = self.lock();
        // The topic may have been left so recently that its task has not noticed.
        self.quit(&mut table, topic.keys.swarm);
        table.swarms.insert(topic.keys.swarm, swarm);
        self.clone().serve(topic, wake)
    }

    /// Broadcasts a message, or asks peers to become neighbours. Does nothing in a topic that was left.
    pub(crate) fn command(&self, topic: &Topic, command: Command<EndpointId>) {
        let input = InEvent::Command(command);
        self.handle(&mut self.lock(), topic.keys.swarm, input);
    }

    /// Reads from this connection until it closes, and sends over it until there is a newer one with the same peer.
    pub(super) fn adopt(&self, connection: Connection) {
        let mut table = self.lock();
        let outbox = table.outboxes.entry(connection.remote_id());
        let outbox = outbox.or_insert_with(|| Outbox::new(self.0.tasks.clone()));
        outbox.connect(connection.clone());
        self.0.tasks.spawn(self.clone().read(connection));
    }

    /// Gives an input to a topic's state machine, and carries out its outputs.
    fn handle(&self, table: &mut Table, topic: SwarmId, input: InEvent<EndpointId>) {
        let Some(swarm) = table.swarms.get_mut(&topic) else {
            return;
        };
        let now = Instant::now();
        let awaited = swarm.awaited();
        for output in swarm.state.handle(input, now) {
            match output {
                OutEvent::SendMessage(peer, message) => {
                    self.send(&mut table.outboxes, peer, topic, &message);
                }
                OutEvent::EmitEvent(event) => {
                    self.0.meter.count_event(&event);
                    swarm.delivery.deliver(event);
                }
                OutEvent::ScheduleTimer(after, timer) => swarm.timers.insert(now + after, timer),
                // The connection stays, because all topics share it.
                OutEvent::DisconnectPeer(_) => {}
                OutEvent::PeerData(peer, data) => {
                    let addresses = wire::introduced_addresses(&data);
                    self.0.introduced.add(peer, &addresses);
                }
            }
        }
        if swarm.awaited() != awaited {
            swarm.wake.notify_one();
        }
    }

    fn handle_everywhere(&self, table: &mut Table, input: &InEvent<EndpointId>) {
        for topic in Vec::from_iter(table.swarms.keys().copied()) {
            self.handle(table, topic, input.clone());
        }
    }

    fn quit(&self, table: &mut Table, topic: SwarmId) {
        self.handle(table, topic, InEvent::Command(Command::Quit));
        table.swarms.remove(&topic);
        for outbox in table.outboxes.values_mut() {
            outbox.finish(topic);
        }
    }

    /// Queues a message, and dials the peer if there is no connection.
    fn send(
        &self,
        outboxes: &mut HashMap<EndpointId, Outbox>,
        peer: EndpointId,
        topic: SwarmId,
        message: &Message,
    ) {
        let Some(frame) = wire::encode(message) else {
            return debug!("a gossip message is too long to be sent");
        };
        let outbox = outboxes.entry(peer).or_insert_with(|| {
            self.0.tasks.spawn(self.clone().dial(peer));
            Outbox::new(self.0.tasks.clone())
        });
        let bytes = frame.len();
        if outbox.push(topic, &message.kind(), frame) {
            self.0.meter.count_sent(&message.kind(), bytes);
        } else {
            self.0.meter.msgs_dropped.add(1);
        }
        if message.is_disconnect() {
            outbox.finish(topic);
        }
    }

    /// Runs a topic's timers, and lets its engine catch up after a lag.
    async fn serve(self, topic: Arc<Topic>, wake: Arc<Notify>) {
        let id = topic.keys.swarm;
        loop {
            let Some((timer_at, has_lagged)) = self.lock().swarm_of(&topic).map(|it| it.awaited())
            else {
                return;
            };
            tokio::select! {
                biased;
                () = topic.left.cancelled() => break,
                () = topic.events.closed() => break,
                Ok(room) = topic.events.reserve_many(CATCH_UP_ROOM), if has_lagged => {
                    if let Some(swarm) = self.lock().swarm_of(&topic) {
                        swarm.delivery.catch_up(room);
                    }
                }
                () = sleep_until(timer_at.unwrap_or_else(Instant::now)), if timer_at.is_some() => {
                    let now = Instant::now();
                    let mut table = self.lock();
                    while let Some((_, timer)) = table.swarm_of(&topic).and_then(|it| it.timers.pop_before(now)) {
                        self.handle(&mut table, id, InEvent::TimerExpired(timer));
                    }
                }
                () = wake.notified() => {}
            }
        }
        let mut table = self.lock();
        if table.swarm_of(&topic).is_some() {
            self.quit(&mut table, id);
        }
    }

    async fn follow_own_addresses(self) {
        let mut addresses = self.0.endpoint.watch_addr().stream();
        while let Some(addr) = addresses.next().await {
            let input = InEvent::UpdatePeerData(wire::introduce(&addr));
            self.handle_everywhere(&mut self.lock(), &input);
        }
    }

    /// Dials a peer that the state machine wants to reach, such as a member that a neighbour has introduced.
    async fn dial(self, peer: EndpointId) {
        match self.0.dialler.connect(peer.into(), GOSSIP_ALPN).await {
            Ok(connection) => {
                self.0.meter.actor_tick_dialer_success.add(1);
                self.adopt(connection);
            }
            Err(error) => {
                debug!(peer = %peer.fmt_short(), %error, "gossip could not dial a peer");
                self.0.meter.actor_tick_dialer_failure.add(1);
                self.lose(peer, None);
            }
        }
    }

    /// Tells all topics that a peer is gone, unless it has another connection in use than the one that failed. `None`
    /// stands for a dial.
    fn lose(&self, peer: EndpointId, failed: Option<usize>) {
        let mut table = self.lock();
        if table.outboxes.get(&peer).map(Outbox::connection_id) == Some(failed) {
            table.outboxes.remove(&peer);
            self.handle_everywhere(&mut table, &InEvent::PeerDisconnected(peer));
        }
    }

    async fn read(self, connection: Connection) {
        let peer = connection.remote_id();
        let mut streams = FuturesUnordered::new();
        loop {
            tokio::select! {
                Some(_ended) = streams.next() => {}
                accepted = connection.accept_uni() => match accepted {
                    Ok(stream) => streams.push(self.read_topic(peer, stream)),
                    Err(reason) => break debug!(peer = %peer.fmt_short(), %reason, "a gossip connection closed"),
                },
            }
        }
        // Messages that came before the close can still be read.
        streams.count().await;
        self.lose(peer, Some(connection.stable_id()));
    }

    /// Reads one topic's stream, until it ends or has a frame that is wrong. Neither calls for any action.
    async fn read_topic(&self, peer: EndpointId, mut stream: RecvStream) -> Option<()> {
        let header = read_frame(&mut stream, size_of::<SwarmId>()).await.ok()?;
        let topic = SwarmId(header.try_into().ok()?);
        loop {
            let frame = read_frame(&mut stream, GOSSIP_MESSAGE_BYTES_MAX)
                .await
                .ok()?;
            let message = wire::decode(&frame)?;
            self.0.meter.count_received(&message.kind(), frame.len());
            self.handle(&mut self.lock(), topic, InEvent::RecvMessage(peer, message));
            // A stream that always has data must not keep other tasks from running.
            consume_budget().await;
        }
    }

    fn lock(&self) -> MutexGuard<'_, Table> {
        // If a peer's message makes the library panic, only that peer's reader ends.
        self.0.table.lock()
    }
}

impl Table {
    /// The swarm of this very topic, which it is not once the same topic has been joined again.
    fn swarm_of(&mut self, topic: &Arc<Topic>) -> Option<&mut Swarm> {
        let swarm = self.swarms.get_mut(&topic.keys.swarm);
        swarm.filter(|swarm| Arc::ptr_eq(&swarm.delivery.topic, topic))
    }
}

impl Swarm {
    /// The time of the next timer, and whether the engine has to catch up.
    fn awaited(&self) -> (Option<Instant>, bool) {
        (self.timers.first().copied(), self.delivery.has_lagged())
    }
}

impl ProtocolHandler for Driver {
    async fn accept(&self, connection: Connection) -> Result<(), AcceptError> {
        self.adopt(connection);
        Ok(())
    }
}
