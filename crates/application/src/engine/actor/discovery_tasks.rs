//! The part of a topic's actor that drives discovery, the state machine that finds members.
//!
//! Each effect of discovery, such as a search, an announcement or a dial, becomes a task here, and the task's result is
//! discovery's next input. When a private topic gets new keys, discovery starts afresh, and nothing may go on under the
//! old keys. Whom to look for is decided in `kukuri_protocol::discovery`, never here.

use std::{sync::Arc, time::Duration};

use futures_util::FutureExt as _;
use kukuri_domain::{PeerId, TopicKeys, peer::SourceKind};
use kukuri_protocol::discovery::{self, Discovery, SourceFailure};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tracing::{Instrument as _, error_span};

use super::Actor;
use crate::{
    engine::{
        lock,
        tasks::{Done, failure, search, with_addresses},
        timers::Timer,
    },
    ports::{Announcement, PeerSource, Query, Reason},
};

/// An announcement counts as hanging when it has taken as long as this many attempts may.
const ANNOUNCE_ATTEMPTS: u32 = 5;

/// How long a dial may take.
const DIAL_TIMEOUT: Duration = Duration::from_secs(10);

impl Actor {
    pub(super) fn start_discovery(&mut self) {
        // If a user has just joined the topic or subscribes to it, the topic is in use and should search often.
        // Discovery has to know that before it starts.
        if self.attention.notified().now_or_never().is_some() || self.listeners.are_there() {
            self.on_looked_at();
        }
        self.tell_discovery(discovery::Input::Start);
    }

    /// Starts discovery afresh after the keys of a private topic have changed, because nothing that it knew is of use
    /// under other keys. With `None`, the topic has no usable keys, and discovery stays idle.
    pub(super) fn on_epoch(&mut self, keys: Option<Arc<TopicKeys>>) {
        self.keys_over.cancel();
        self.keys_over = CancellationToken::new();
        self.round += 1;
        self.timers.end_discovery();
        self.is_listened_to = false;
        let seed = self.seed.rotate_left(32).wrapping_add(self.round);
        let local = self.ports.network.local_peer();
        let settings = self.discovery_settings.clone();
        self.discovery = Discovery::new(local, settings, seed).of_topic(self.keys.id);
        if let Some(keys) = keys {
            // On this device the topic may have another name than its founder gave it.
            let name = self.keys.name.clone();
            self.keys = Arc::new(TopicKeys {
                name,
                ..keys.as_ref().clone()
            });
            self.start_discovery();
        }
        self.show_state();
    }

    /// Tells discovery that the topic is in use, so that it searches more often for a while.
    pub(super) fn on_looked_at(&mut self) {
        self.tell_discovery(discovery::Input::LookedAt);
        self.record_listeners();
    }

    /// Tells discovery whether the topic has subscribers. The timers call this too, because dropping the last
    /// subscription sends no signal.
    pub(super) fn record_listeners(&mut self) {
        let are_there = self.listeners.are_there();
        if self.is_listened_to != are_there {
            self.is_listened_to = are_there;
            self.tell_discovery(discovery::Input::Listeners(are_there));
        }
    }

    /// Gives discovery an input, and carries out its effects.
    pub(super) fn tell_discovery(&mut self, input: discovery::Input) {
        let now = self.ports.clock.now();
        let effects = self.discovery.handle(input, now);
        self.priority
            .set_foreground(self.discovery.is_looked_at(now));
        for attempt in self.discovery.ended_attempts() {
            self.attempts.record(*attempt);
        }
        for effect in effects {
            self.do_discovery(effect);
        }
    }

    fn do_discovery(&mut self, effect: discovery::Effect) {
        use discovery::Effect;
        match effect {
            Effect::Search { source, timeout_ms } => self.search(source, timeout_ms),
            Effect::Announce {
                minute,
                neighbours,
                timeout_ms,
            } => {
                self.announce(minute, neighbours, timeout_ms);
            }
            Effect::Dial {
                peer,
                addresses,
                is_member,
            } => {
                let network = self.ports.network.clone();
                let topic = self.keys.swarm;
                let dialling = async move {
                    let dial = network.dial(topic, peer, addresses, is_member);
                    let outcome = match timeout(DIAL_TIMEOUT, dial).await {
                        Ok(Ok(report)) => Ok(report),
                        Ok(Err(error)) => Err(error.into()),
                        Err(_) => Err(Reason::NoAnswer {
                            secs: DIAL_TIMEOUT.as_secs(),
                        }),
                    };
                    tracing::trace!(is_connected = outcome.is_ok(), "a dial ended");
                    discovery::Input::DialEnded { peer, outcome }
                };
                let span = error_span!("dial", peer = %peer.short());
                self.spawn_for_discovery(dialling.instrument(span));
            }
            Effect::Remember { peer, contact } => {
                let ports = self.ports.clone();
                let topic = self.keys.id;
                let at = ports.clock.now().unix;
                self.spawn_record(async move {
                    let contact = with_addresses(&ports, peer, contact).await;
                    ports.book.record_contact(topic, peer, contact, at).await
                });
            }
            Effect::StartTimer { timer, after_ms } => {
                self.timers.start(Timer::Discovery(timer), after_ms);
            }
            // All topics of the node share one schedule, which may delay this timer so that they do not search at once.
            Effect::AwaitTurn {
                timer,
                turn,
                after_ms,
            } => {
                let now_ms = self.ports.clock.now().mono_ms;
                let topic = self.keys.id;
                let after_ms = lock(&self.schedule).turn(topic, turn, after_ms, now_ms);
                self.timers.start(Timer::Discovery(timer), after_ms);
            }
            Effect::Emit(discovery::Event::State { .. }) => self.show_state(),
            Effect::Emit(event) => self.emit(event.into()),
        }
    }

    pub(super) fn source(&self, kind: SourceKind) -> Option<Arc<dyn PeerSource>> {
        let mut sources = self.ports.sources.iter();
        sources.find(|source| source.kind() == kind).cloned()
    }

    /// Starts a task that asks one source for members. The peers that it finds arrive through the channel `found`.
    fn search(&mut self, source: SourceKind, timeout_ms: Option<u64>) {
        let Some(port) = self.source(source) else {
            return;
        };
        let query = Query {
            topic: self.keys.clone(),
            now: self.ports.clock.now().unix,
            timeout_ms: timeout_ms.unwrap_or(u64::MAX),
            priority: self.priority.clone(),
        };
        let searching = search(port, query, timeout_ms, self.finders.clone());
        self.spawn_for_discovery(searching.instrument(error_span!("search", ?source)));
    }

    /// Starts a task that publishes this node and its neighbours in the DHT, so that other members can find them.
    fn announce(&mut self, minute: u64, neighbours: Vec<PeerId>, timeout_ms: u64) {
        let Some(port) = self.source(SourceKind::Dht) else {
            return;
        };
        let topic = self.keys.clone();
        let now = self.ports.clock.now().unix;
        let finder = self.finders.clone();
        let priority = self.priority.clone();
        self.spawn_for_discovery(async move {
            let announcement = Announcement {
                topic,
                neighbours,
                minute,
                now,
                timeout_ms,
                priority,
                finder,
            };
            // `timeout_ms` limits one attempt, and the source repeats failed attempts by itself. A source with a queue
            // applies its own limit.
            let limit = if port.queues() {
                Duration::MAX
            } else {
                Duration::from_millis(timeout_ms) * ANNOUNCE_ATTEMPTS
            };
            let outcome = match timeout(limit, port.announce(announcement)).await {
                Ok(result) => result.map_err(failure),
                Err(_) => Err(SourceFailure::TimedOut),
            };
            discovery::Input::AnnounceEnded { minute, outcome }
        });
    }

    /// Runs a task of discovery. If the topic's keys change first, the task is cancelled or its result is ignored.
    fn spawn_for_discovery(
        &mut self,
        task: impl Future<Output = discovery::Input> + Send + 'static,
    ) {
        let round = self.round;
        let over = self.keys_over.clone();
        self.tasks.spawn(async move {
            match over.run_until_cancelled(task).await {
                Some(input) => Done::Discovery { round, input },
                None => Done::Nothing,
            }
        });
    }
}
