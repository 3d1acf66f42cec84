//! Reports on the node, for `kukuri status` and `kukuri explain`: its state, its peers, and why a topic has no members.
//! It can also make the node search for members again.

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use kukuri_domain::{ClockView, TopicRef, peer::SourceKind};
use kukuri_protocol::membership::awaited_inviter;

use super::list::VIEWS_AT_ONCE;
use crate::{
    Failure,
    catalogue::causes::{Cause, Conclusion, Diagnosis},
    engine::Roster,
    use_cases::{
        context::{Local, Running, Stored},
        lookup::scope::Scope,
    },
    views::{
        AuthorView, DiscoveryView, ExplainView, PeerView, ProcessView, Standing, StatusView,
        TopicView, TrafficView,
    },
};

impl Local {
    /// Makes the node renew its network connections and search for members at once, as after a change of network.
    pub(crate) async fn look_again(&self) -> Result<(), Failure> {
        let node = self.node()?;
        node.network.renew().await;
        node.engine.network_changed().await;
        Ok(())
    }

    /// The status of the node. In a moderated topic, the scope `Circle` counts only the unread posts of approved
    /// people. The other figures describe what is stored, whatever the scope.
    pub(crate) async fn show_status(&self, scope: Scope) -> Result<StatusView, Failure> {
        let stored = self.stored();
        let mut status = self.load_status().await?;
        for topic in &mut status.topics {
            if scope == Scope::Circle
                && let Some(summary) = stored.summarise_circle(topic).await?
            {
                topic.unread = summary.unread;
                topic.late = summary.late;
            }
        }
        Ok(status)
    }

    pub(crate) async fn load_status(&self) -> Result<StatusView, Failure> {
        match self {
            Self::Running(node) => node.load_status().await,
            Self::Stored(stored) => stored.load_status().await,
        }
    }
}

impl Running {
    /// The neighbours in a topic, or in all.
    pub(crate) async fn list_peers(
        &self,
        topic: Option<&TopicRef>,
    ) -> Result<Vec<PeerView>, Failure> {
        match topic {
            Some(topic) => Ok(self.resolve_handle(topic).await?.peers().await?),
            None => self.list_all_peers().await,
        }
    }

    /// The neighbours of all topics. Each peer is listed once, with all topics in which it is a neighbour, and with the
    /// details of its earliest connection.
    async fn list_all_peers(&self) -> Result<Vec<PeerView>, Failure> {
        let mut all: Vec<PeerView> = Vec::new();
        let mut topics = self.engine.topics();
        topics.retain(|topic| !topic.keys().is_of_devices());
        let peers = stream::iter(topics)
            .map(|handle| async move { self.engine.skip_ended(handle.peers().await) });
        let peers: Vec<Option<Vec<PeerView>>> = peers.buffered(VIEWS_AT_ONCE).try_collect().await?;
        for peers in peers.into_iter().flatten() {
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
                            known.search_ms = peer.search_ms;
                        }
                    }
                }
            }
        }
        Ok(all)
    }

    pub(crate) async fn explain_discovery(&self, topic: &TopicRef) -> Result<ExplainView, Failure> {
        Ok(self.resolve_handle(topic).await?.explain().await?)
    }

    pub(crate) async fn load_status(&self) -> Result<StatusView, Failure> {
        let network = self.network.status().await;
        let now_mono_ms = self.stored.clock.now().mono_ms;
        let mut discovery = DiscoveryView::default();
        for source in &self.sources {
            source.describe(&mut discovery).await;
        }
        discovery.relay = network.relay;
        let topics = self.list_topic_views().await?;
        let (pid, process) = self.services.process.map(|read| read()).unzip();
        let doctor = self.services.doctor.as_ref();
        Ok(StatusView {
            pid,
            uptime_ms: now_mono_ms.saturating_sub(self.started_mono_ms),
            listen: network.listen,
            addresses: network.addresses,
            discovery,
            other_copy: network.other_copy.map(Into::into),
            traffic: network.traffic,
            warnings: doctor.map_or_else(Vec::new, |it| it.setup.warnings.clone()),
            process: process.unwrap_or_default(),
            ..self
                .stored
                .build_status(topics, self.stored.get_own_author().await?)
        })
    }

    /// Like `explain_discovery`, but adds the causes that only a private topic's membership shows, such as members who
    /// do not know this device yet.
    pub(crate) async fn explain_topic(&self, topic: &TopicRef) -> Result<ExplainView, Failure> {
        let mut explained = self.explain_discovery(topic).await?;
        if let Some(group) = self.resolve_handle(topic).await?.group() {
            let roster = group.roster().await?;
            let found = explained.conclusion.diagnosis.take();
            // `roster.is_unanswered` says that no member has answered since this device was restored from a backup or
            // entered with the owner key. If discovery found no cause, the topic is connected or the search is not
            // finished, and it is too early to report that.
            let is_unanswered = roster.is_unanswered && found.is_some();
            // A restored device makes a new secret for the topic a moment after it starts. If nobody has answered it,
            // nobody else has that secret, so waiting for the secret is not the cause.
            let found = found.filter(|it| !(is_unanswered && it.cause == Cause::NoSecretYet));
            let is_alone = matches!(&found, Some(it) if it.cause == Cause::NobodyElse);
            let has_others = roster.has_others(self.stored.profile.author);
            let are_offline = is_alone && has_others;
            let is_unmet = roster.has_shared_secret() && !has_others;
            // Until machines with a shared secret have met, each encrypts with a random secret of its own. So a peer
            // that answers "not in this topic" may well have the same shared secret.
            let is_refused =
                is_unmet && matches!(&found, Some(it) if it.cause == Cause::OtherSecret);
            let needs_discovery =
                is_unmet && found.is_some() && cannot_call(&explained, is_refused);
            let found = found.filter(|_| !is_refused);
            // A mistyped shared secret gives a topic of its own, to which nobody ever comes.
            let may_be_mistyped = is_unmet && (is_unanswered || is_alone || is_refused);
            let of_members = [
                (!roster.unknown_to.is_empty()).then_some(Cause::UnknownToMember),
                needs_discovery.then_some(Cause::SecretNeedsDiscovery),
                may_be_mistyped.then_some(Cause::NobodyWithSecret),
                is_unanswered.then_some(Cause::Unanswered),
                are_offline.then_some(Cause::MembersOffline),
            ];
            let of_members = of_members.into_iter().flatten().map(Diagnosis::from);
            explained.conclusion = Conclusion::of(of_members.chain(found));
        }
        Ok(explained)
    }
}

/// Whether a new machine with a shared secret has no way to call the others. Only the DHT and mDNS carry its call.
///
/// `is_refused` says that a peer answers, and does not know this machine. That shows that mDNS has not brought the two
/// together, even if it is on.
fn cannot_call(explained: &ExplainView, is_refused: bool) -> bool {
    let is_on = |kind: SourceKind| {
        let mut sources = explained.sources.iter();
        sources.any(|view| view.source == kind && view.enabled)
    };
    !is_on(SourceKind::Dht) && (is_refused || !is_on(SourceKind::Mdns))
}

impl Stored {
    pub(crate) async fn load_status(&self) -> Result<StatusView, Failure> {
        let mut topics = self.list_topic_views().await?;
        self.mark_outside(&mut topics).await?;
        let mut status = self.build_status(topics, self.get_own_author().await?);
        if let Some(clock) = self.load_clock_dispute().await? {
            status.clock = clock;
        }
        Ok(status)
    }

    /// Marks the private topics in which this device has no place by the stored membership log: it was removed, or it
    /// waits to be let in. Only a running node reports the other standings.
    async fn mark_outside(&self, topics: &mut [TopicView]) -> Result<(), Failure> {
        let profile = &self.profile;
        for group in self.book.groups().await? {
            let id = group.group.local_id();
            let standing =
                awaited_inviter(&group.records).map_or(Standing::Out, |_| Standing::Waiting);
            let roster = Roster::of_locked(profile.author, profile.peer_id, group, self.now());
            if roster.is_some_and(|roster| roster.standing == Standing::Out)
                && let Some(topic) = topics.iter_mut().find(|topic| topic.id == id)
            {
                topic.standing = Some(standing);
            }
        }
        Ok(())
    }

    /// The status, with only the fields that need no running node filled in.
    pub(crate) fn build_status(&self, topics: Vec<TopicView>, author: AuthorView) -> StatusView {
        let profile = &self.profile;
        StatusView {
            version: profile.version.clone(),
            profile: profile.name.clone(),
            author,
            peer_id: profile.peer_id,
            key_store: profile.key_store,
            pid: None,
            uptime_ms: 0,
            listen: Vec::new(),
            addresses: Vec::new(),
            clock: self.estimate_clock(&topics),
            topics,
            discovery: DiscoveryView::default(),
            other_copy: None,
            warnings: Vec::new(),
            traffic: TrafficView::default(),
            process: ProcessView::default(),
        }
    }

    /// The clock estimate of the topic in which the most members reported their time.
    fn estimate_clock(&self, topics: &[TopicView]) -> ClockView {
        let estimates = topics.iter().map(|topic| topic.clock);
        estimates
            .filter(|clock| clock.members > 0)
            .max_by_key(|clock| clock.members)
            .unwrap_or_else(|| ClockView::of(Vec::new(), self.clock.is_synchronised()))
    }
}
