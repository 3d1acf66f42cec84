//! The client of a node in this process.

use std::sync::Arc;

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use kukuri_domain::{EventId, TopicId, TopicRef};

use tokio::task::JoinSet;
use tracing::{Instrument as _, error_span};

use super::{Profile, Scope, Stored, apart, delivery::Deliveries};
use crate::{
    Failure,
    engine::{Engine, Ports, Posted, TopicHandle},
    ports::{FileNetwork, Metering, PairingLink, PeerSource, SecretVault, TopicNetwork},
    use_cases::{
        backup::{Archives, AutoBackups, Schedule},
        browsers::{BrowserServices, Browsers, RequestKey},
        confirmations::Confirmations,
        devices::Devices,
        doctor::Doctor,
        files::{FileForm, FileServices, Files, Library},
        moves::Moves,
        operations::Operations,
        profile::ProfileFiles,
        talks::{Talks, notes_name},
    },
    views::{
        DiscoveryView, ExplainView, PeerView, PostView, ProcessView, SentView, StatusView,
        TopicView,
    },
};

/// Topics that are looked at together: each waits for its actor and for the database.
const VIEWS_AT_ONCE: usize = 16;

/// What a node needs from its machine beyond the engine's ports. A request that needs an absent one fails.
#[derive(Clone, Default)]
pub struct Services {
    /// Checks the profile, the machine and the network.
    pub doctor: Option<Doctor>,
    /// Returns the id of this process, and its use of memory and processor.
    pub process: Option<fn() -> (u32, ProcessView)>,
    /// The profile's folder, for backups and pairing.
    pub profile: Option<Arc<dyn ProfileFiles>>,
    /// Where backups go.
    pub archives: Option<Arc<dyn Archives>>,
    /// Automatic backups, and the vault as the start of the node has opened it. No request gets that vault.
    pub auto_backups: Option<(AutoBackups, Arc<dyn SecretVault>)>,
    /// How a new device reaches this one.
    pub pairing: Option<Arc<dyn PairingLink>>,
    /// Where files are kept.
    pub files: Option<FileServices>,
    /// How files reach other members.
    pub file_network: Option<Arc<dyn FileNetwork>>,
    /// Whether traffic costs money.
    pub metering: Option<Arc<dyn Metering>>,
    /// How browsers are served.
    pub browsers: Option<BrowserServices>,
    /// The machine's name, which is the device's name until the user chooses one.
    pub host_name: Option<String>,
}

/// A node in this process, as its client sees it.
pub(crate) struct Running {
    pub(crate) stored: Stored,
    pub(crate) engine: Engine,
    pub(crate) network: Arc<dyn TopicNetwork>,
    pub(crate) sources: Vec<Arc<dyn PeerSource>>,
    pub(crate) started_mono_ms: u64,
    pub(crate) devices: Devices,
    pub(crate) talks: Talks,
    pub(crate) moves: Moves,
    pub(crate) confirmations: Confirmations,
    pub(crate) operations: Operations,
    pub(crate) backups: Option<Schedule>,
    pub(crate) files: Option<Arc<Files>>,
    pub(crate) services: Services,
}

impl Running {
    pub(super) fn start(
        engine: Engine,
        ports: &Ports,
        profile: Profile,
        services: Services,
        tasks: &mut JoinSet<()>,
    ) -> Self {
        if let Some(files) = &services.files {
            engine.keep_reserve(files.reserve());
        }
        let devices = Devices::new(engine.clone(), ports.clone(), services.host_name.as_deref());
        tasks.spawn(devices.clone().run().instrument(error_span!("devices")));
        let confirmations = Confirmations::new(engine.clone(), ports.clone());
        tasks.spawn(
            confirmations
                .clone()
                .run()
                .instrument(error_span!("confirmations")),
        );
        let backups = services.auto_backups.clone().map(|(backups, vault)| {
            let schedule = Schedule::new(backups, vault, engine.clone(), ports.book.clone());
            tasks.spawn(schedule.clone().run().instrument(error_span!("backups")));
            schedule
        });
        let library = services.files.clone().map(|files| {
            Library::new(
                ports.store.clone(),
                ports.book.clone(),
                ports.clock.clone(),
                files,
                backups.as_ref().map(|schedule| schedule.files.clone()),
            )
        });
        let library = library.map(Arc::new);
        let talks = Talks::new(engine.clone(), ports.clone(), library.clone());
        let resolving = talks.clone().run(devices.clone());
        tasks.spawn(resolving.instrument(error_span!("talks")));
        tasks.spawn(talks.clone().follow_sent().instrument(error_span!("talks")));
        let first_messages = talks.clone().follow_first_messages(devices.clone());
        tasks.spawn(first_messages.instrument(error_span!("talks")));
        let files = library
            .clone()
            .zip(services.file_network.clone())
            .map(|(library, network)| {
                let files = Arc::new(Files::new(
                    library,
                    engine.clone(),
                    ports.clone(),
                    network,
                    services.metering.clone(),
                ));
                tasks.spawn(files.clone().run().instrument(error_span!("files")));
                files
            });
        let moves = Moves::new(
            engine.clone(),
            ports.clone(),
            devices.clone(),
            files.clone(),
        );
        tasks.spawn(moves.clone().run().instrument(error_span!("moves")));
        let browsers = services.browsers.clone();
        let browsers = browsers.map(|it| Arc::new(Browsers::new(it, ports.clock.clone())));
        Self {
            files,
            backups,
            stored: Stored {
                library,
                browsers,
                store: ports.store.clone(),
                book: ports.book.clone(),
                clock: ports.clock.clone(),
                profile,
                engine: Some(engine.clone()),
                safety_words: Default::default(),
                founded_names: Default::default(),
            },
            operations: Operations::new(engine.clone()),
            engine,
            network: ports.network.clone(),
            sources: ports.sources.clone(),
            started_mono_ms: ports.clock.now().mono_ms,
            devices,
            talks,
            moves,
            confirmations,
            services,
        }
    }

    pub(super) async fn topics(&self) -> Result<Vec<TopicView>, Failure> {
        let mut topics = self.engine.all_topics().await;
        topics.retain(|topic| !topic.keys().is_of_devices());
        let views = stream::iter(topics).map(|handle| async move { handle.view().await });
        let mut views: Vec<TopicView> = views.buffered(VIEWS_AT_ONCE).try_collect().await?;
        self.describe(&mut views).await?;
        Ok(views)
    }

    pub(super) async fn topic(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        self.view(&self.handle(topic).await?).await
    }

    pub(super) async fn view(&self, topic: &TopicHandle) -> Result<TopicView, Failure> {
        let mut view = [topic.view().await?];
        self.describe(&mut view).await?;
        let [view] = view;
        Ok(view)
    }

    /// Posts. With a `key`, the browsers' journal has the event before the store has it.
    pub(super) async fn publish(
        &self,
        topic: &TopicRef,
        text: &str,
        reply_to: Option<EventId>,
        files: Vec<FileForm>,
        key: Option<&RequestKey>,
    ) -> Result<PostView, Failure> {
        if *topic == TopicRef::Name(notes_name(self.stored.profile.author)) {
            let talks = self.talks.clone();
            let devices = self.devices.clone();
            apart(async move { talks.secure_notes(&devices).await }).await?;
        }
        let handle = &self.writable(topic).await?;
        if let Some(id) = reply_to {
            Box::pin(self.stored.refuse_earlier(handle, id)).await?;
        }
        let is_plain = reply_to.is_none() && files.is_empty();
        if let Some(line) = Box::pin(self.write_line(handle, text, is_plain, key)).await? {
            return Ok(line);
        }
        let publish = |files: Vec<_>| async move {
            let event = handle.sign_post(text, reply_to, &files).await?;
            if let Some(key) = key {
                let browsers = self.stored.browsers()?;
                browsers.journal(key, handle.keys().id, event.id()).await?;
            }
            Ok::<_, Failure>(handle.submit(event).await?)
        };
        let posted = if files.is_empty() {
            Box::pin(publish(Vec::new())).await?
        } else {
            Box::pin(self.files()?.attach(handle.keys().id, files, publish)).await?
        };
        let author = handle.own_author();
        let post = PostView::bare(posted.event, self.stored.now(), posted.state);
        Ok(self.just_posted(handle, PostView { author, ..post }).await)
    }

    /// Completes the view of a post that was stored a moment ago, and sees to its receipts.
    pub(super) async fn just_posted(&self, handle: &TopicHandle, mut post: PostView) -> PostView {
        let topic = handle.keys().id;
        let name = handle.name();
        let completing = async {
            let deliveries = Deliveries::new(&self.stored, Some(self));
            post.delivery = Some(deliveries.unconfirmed(topic).await?);
            self.stored
                .add_availability(Some(self), topic, post.files.iter_mut().collect())
                .await?;
            let source = self.stored.source_of(topic, &name, Scope::Plain).await?;
            self.stored.add_roles(&source, &mut [&mut post]).await?;
            self.stored.add_parents(&source, &mut [&mut post]).await
        };
        // An error would make the caller post it again.
        if let Err(failure) = Box::pin(completing).await {
            tracing::warn!(why = %failure.in_one_line(), "failed to read what stands beside a new post");
        }
        if post
            .delivery
            .is_some_and(|delivery| delivery.people.is_some())
        {
            self.confirmations.expect(topic);
        }
        self.send_lines(handle).await;
        post
    }

    pub(super) async fn edit(
        &self,
        topic: &TopicRef,
        id: EventId,
        text: &str,
    ) -> Result<SentView, Failure> {
        let topic = self.writable(topic).await?;
        Box::pin(self.stored.refuse_earlier(&topic, id)).await?;
        if let Some(sent) = Box::pin(self.change_line(&topic, id, Some(text))).await? {
            return Ok(sent);
        }
        let Posted { id, state, .. } = topic.edit(id, text).await?;
        self.send_lines(&topic).await;
        Ok(SentView { id, state })
    }

    pub(super) async fn react(
        &self,
        topic: &TopicRef,
        to: EventId,
        content: &str,
    ) -> Result<SentView, Failure> {
        let topic = self.writable(topic).await?;
        Box::pin(self.stored.refuse_earlier(&topic, to)).await?;
        let Posted { id, state, .. } = topic.react(to, content).await?;
        Ok(SentView { id, state })
    }

    pub(super) async fn delete(&self, topic: &TopicRef, id: EventId) -> Result<SentView, Failure> {
        let topic = self.handle(topic).await?;
        Box::pin(self.stored.refuse_earlier(&topic, id)).await?;
        if let Some(sent) = Box::pin(self.change_line(&topic, id, None)).await? {
            return Ok(sent);
        }
        let Posted { id, state, .. } = topic.delete(id).await?;
        self.send_lines(&topic).await;
        if let Some(files) = &self.files {
            Box::pin(files.release(topic.keys().id)).await;
        }
        Ok(SentView { id, state })
    }

    /// The neighbours in a topic, or in all. In a circle, those outside it have no name.
    pub(super) async fn peers(
        &self,
        topic: Option<&TopicRef>,
        scope: Scope,
    ) -> Result<Vec<PeerView>, Failure> {
        let Some(topic) = topic else {
            return self.peers_of_all().await;
        };
        let handle = self.handle(topic).await?;
        let me = self.stored.profile.author;
        let mut peers = handle.peers().await?;
        if let Some(circle) = handle.circle().filter(|_| scope == Scope::Circle) {
            for peer in &mut peers {
                let key = peer.author.as_ref().map(|author| author.pubkey);
                if !key.is_some_and(|key| key == me || circle.is_in(key)) {
                    (peer.author, peer.name) = (None, None);
                }
            }
        }
        Ok(peers)
    }

    /// Every peer once, with the topics in which it is a neighbour, as it was first found.
    async fn peers_of_all(&self) -> Result<Vec<PeerView>, Failure> {
        let mut all: Vec<PeerView> = Vec::new();
        let mut topics = self.engine.topics();
        topics.retain(|topic| !topic.keys().is_of_devices());
        let peers = stream::iter(topics).map(|handle| async move { handle.peers().await });
        let peers: Vec<Vec<PeerView>> = peers.buffered(VIEWS_AT_ONCE).try_collect().await?;
        for peers in peers {
            for peer in peers {
                match all.iter_mut().find(|known| known.id == peer.id) {
                    None => all.push(peer),
                    Some(known) => {
                        known.topics.extend(peer.topics);
                        known.topic_ids.extend(peer.topic_ids);
                        if peer.connected_at < known.connected_at {
                            known.connected_at = peer.connected_at;
                            known.found_by = peer.found_by;
                            known.found_after_ms = peer.found_after_ms;
                        }
                    }
                }
            }
        }
        Ok(all)
    }

    pub(super) async fn explain(&self, topic: &TopicRef) -> Result<ExplainView, Failure> {
        Ok(self.handle(topic).await?.explain().await?)
    }

    pub(super) async fn status(&self) -> Result<StatusView, Failure> {
        let network = self.network.status().await;
        let now_mono_ms = self.stored.clock.now().mono_ms;
        let mut discovery = DiscoveryView::default();
        for source in &self.sources {
            source.describe(&mut discovery).await;
        }
        discovery.relay = network.relay;
        let topics = self.topics().await?;
        let (pid, process) = self.services.process.map(|read| read()).unzip();
        Ok(StatusView {
            pid,
            uptime_ms: now_mono_ms.saturating_sub(self.started_mono_ms),
            listen: network.listen,
            addresses: network.addresses,
            discovery,
            other_copy: network.other_copy.map(Into::into),
            traffic: network.traffic,
            process: process.unwrap_or_default(),
            ..self
                .stored
                .status_of(topics, self.stored.own_author().await?)
        })
    }

    /// The joined topic that is meant. Each request for a topic counts as a look at it.
    ///
    /// The book says what a name means. A node that has just started may already run the public topic
    /// of a name, and not yet the private one.
    pub(super) async fn handle(&self, topic: &TopicRef) -> Result<TopicHandle, Failure> {
        let whole_id = match topic {
            TopicRef::IdPrefix(digits) => digits.parse::<TopicId>().ok(),
            TopicRef::Name(_) => None,
        };
        let handle = match whole_id.and_then(|id| self.engine.topic(&id)) {
            Some(handle) => Some(handle.plain_topic()),
            None => {
                let id = self.stored.find(topic).await?.id;
                match self.engine.topic(&id) {
                    None => self.engine.resume(id).await?,
                    running => running,
                }
            }
        };
        let handle = handle.ok_or_else(|| Failure::not_joined(topic))?;
        handle.look_at();
        Ok(handle)
    }
}
