//! A device without a place in a private topic has a secret of it, and a changed program.
//!
//! The changed program is a node that joins no topic. The test drives its network, so it never leaves
//! an epoch and never forgets a secret.

use std::{collections::BTreeSet, sync::Arc};

use anyhow::Context as _;
use bytes::Bytes;
use futures_util::{StreamExt as _, future::join_all};
use kukuri_application::{
    ports::{
        Announcement, Clock as _, DialReport, GroupAnswer, GroupError, GroupLog, GroupQuestion,
        GroupSecretName, NetworkError, PeerEvent, PeerSource as _, Priority, Query, StoredGroup,
        SyncRequest, TopicBook as _, TopicNetwork as _,
    },
    testing::deadline,
};
use kukuri_domain::{
    EventId, PeerId, TopicName, UnixMs,
    roster::{Act, EpochKeys, EpochSecret, Log, STATEMENT_KIND, Statement},
    wire::{self, GossipFrame, GroupRefusal, PresenceFrame},
};
use kukuri_harness::node::{NodeOptions, TestNode, eventually, shutdown_all};
use kukuri_infra_iroh::{
    dht::{DhtSource, SlotTracker, TrackerPolicy},
    testnet::PrivateDht,
};
use kukuri_node::platform::SystemClock;
use tokio::{
    sync::{mpsc, watch},
    task::JoinSet,
    time::timeout,
};
use tokio_util::sync::CancellationToken;

use crate::private::member_at;

const TOPIC: &str = "family";

/// Posts that are written after the removal.
const LATER: usize = 1_000;

const DHT_TIMEOUT_MS: u64 = 10_000;

fn now() -> UnixMs {
    SystemClock::start().now().unix
}

async fn stored(node: &TestNode) -> anyhow::Result<StoredGroup> {
    node.database.groups().await?.pop().context("no topic")
}

/// The first good epoch of a stored topic.
fn epoch_of(stored: &StoredGroup) -> anyhow::Result<(EventId, EpochKeys)> {
    let mut statements = Vec::new();
    for event in &stored.statements {
        statements.push(Statement::read(&event.clone().verify()?, stored.group)?);
    }
    // A newcomer stores its `Join` before the `Found`.
    statements.sort_by_key(|statement| statement.id().0 != stored.group.0);
    let state = Log::stored(statements).context("no log")?.state();
    let epoch = state.epochs.first().context("no epoch")?;
    let name = GroupSecretName::Epoch(epoch.id);
    let secret = stored.secrets.iter().find(|secret| secret.name == name);
    let secret = EpochSecret::from_bytes(*secret.context("no secret")?.bytes.expose());
    let keys = secret.keys(epoch, stored.group, TOPIC.parse()?);
    Ok((epoch.id, keys.context("another secret")?))
}

/// What gossip brought.
#[derive(Default)]
struct Heard {
    neighbours: BTreeSet<PeerId>,
    frames: Vec<Bytes>,
}

/// The changed program in one epoch.
struct Changed {
    node: TestNode,
    keys: EpochKeys,
    heard: watch::Receiver<Heard>,
    _listening: JoinSet<()>,
}

impl Changed {
    async fn start(options: NodeOptions, keys: EpochKeys) -> anyhow::Result<Self> {
        let node = TestNode::start(options).await?;
        let mut link = node.network.join(Arc::new(keys.topic.clone())).await?;
        let (notes, heard) = watch::channel(Heard::default());
        let mut listening = JoinSet::new();
        listening.spawn(async move {
            while let Some(event) = link.events.recv().await {
                notes.send_modify(|heard| match event {
                    PeerEvent::NeighborUp { peer, .. } => _ = heard.neighbours.insert(peer),
                    PeerEvent::NeighborDown(peer) => _ = heard.neighbours.remove(&peer),
                    PeerEvent::Message { payload, .. } => heard.frames.push(payload),
                    _ => {}
                });
            }
        });
        Ok(Self {
            node,
            keys,
            heard,
            _listening: listening,
        })
    }

    async fn dial(&self, member: &TestNode) -> Result<DialReport, NetworkError> {
        let swarm = self.keys.topic.swarm;
        let spec = member.spec().await;
        self.node
            .network
            .dial(swarm, spec.peer, spec.addresses, true)
            .await
    }

    async fn waits_until(
        &self,
        what: &str,
        is_so: impl FnMut(&Heard) -> bool,
    ) -> anyhow::Result<()> {
        let mut heard = self.heard.clone();
        timeout(deadline(), heard.wait_for(is_so))
            .await
            .context(what.to_owned())??;
        Ok(())
    }

    /// What a frame holds. `None` for a presence frame, which holds no event.
    fn open(&self, frame: &[u8]) -> Option<Vec<u8>> {
        let is_presence = PresenceFrame::open(&self.keys, frame).is_ok();
        (!is_presence).then(|| wire::open(&self.keys, frame).expect("a frame of this epoch"))
    }

    /// The ids that gossip brought, with or without their events. Statements are left out.
    fn read(&self, heard: &Heard) -> BTreeSet<EventId> {
        let opened = heard.frames.iter().filter_map(|frame| self.open(frame));
        let ids = opened.flat_map(|plain| {
            match GossipFrame::decode(&plain).expect("a member wrote it") {
                GossipFrame::Event(event) if event.kind != STATEMENT_KIND => vec![event.id],
                GossipFrame::Have(ids) => ids,
                GossipFrame::Event(_) | GossipFrame::Summary(_) => Vec::new(),
            }
        });
        ids.collect()
    }

    async fn fetch(
        &self,
        member: &TestNode,
        request: SyncRequest,
    ) -> Result<Vec<EventId>, NetworkError> {
        let network = &self.node.network;
        let spec = member.spec().await;
        network.remember(spec.peer, spec.addresses);
        let answer = network.request_sync(self.keys.topic.swarm, spec.peer, request, now());
        let (events, _) = answer.await?.into_events();
        Ok(events.iter().map(|event| event.id()).collect())
    }

    async fn check_sync_is_refused(&self, member: &TestNode, post: EventId) {
        let newest = SyncRequest::Newest {
            n: 100,
            before: None,
        };
        for request in [SyncRequest::Get(vec![post]), newest, SyncRequest::Author] {
            let answer = self.fetch(member, request.clone()).await;
            let is_refused = matches!(answer, Err(NetworkError::Refused { .. }));
            assert!(is_refused, "{request:?}: {answer:?}");
        }
    }

    /// Asks for the log and for the new secret, and tries each statement as its `Join`. It learns of its
    /// removal, and of nothing later.
    async fn check_is_refused(&self, member: &TestNode, kept: &StoredGroup, new: EventId) {
        let log = GroupLog::new(kept.statements.clone());
        let questions = [
            GroupQuestion::Key(new),
            GroupQuestion::Log(log.clone()),
            GroupQuestion::Show(log),
        ];
        let entries = kept.statements.iter().cloned().map(GroupQuestion::Enter);
        for question in questions.into_iter().chain(entries) {
            let network = &self.node.network;
            let spec = member.spec().await;
            let asked = network.ask_group(kept.group, spec.peer, spec.addresses, question.clone());
            let answer = asked.await;
            if let (GroupQuestion::Show(_), Ok(GroupAnswer::Log { lacked, .. })) =
                (&question, &answer)
            {
                let last = lacked.last().cloned().expect("a statement").verify();
                let last =
                    Statement::read(&last.expect("genuine"), kept.group).expect("a statement");
                assert!(matches!(last.act(), Act::Remove(_)), "{last:?}");
                assert!(lacked.iter().all(|statement| statement.id() != new));
                continue;
            }
            let is_unknown = matches!(answer, Err(GroupError::Refused(GroupRefusal::Unknown)));
            assert!(is_unknown, "{question:?}: {answer:?}");
        }
    }

    /// Sends each frame again, and once more under a new seal, because gossip drops known bytes.
    async fn replay(&self) -> anyhow::Result<()> {
        let frames = self.heard.borrow().frames.clone();
        for frame in frames {
            let Some(plain) = self.open(&frame) else {
                continue;
            };
            let anew = wire::seal_encoded(&self.keys, rand::random(), &plain);
            for frame in [frame, anew.context("too long")?.into()] {
                self.node
                    .network
                    .broadcast(self.keys.topic.swarm, frame)
                    .await?;
            }
        }
        Ok(())
    }
}

/// Whom the DHT names under the keys of an epoch.
async fn found(source: &DhtSource, keys: &EpochKeys) -> BTreeSet<PeerId> {
    let mut candidates = source.find(Query {
        topic: Arc::new(keys.topic.clone()),
        now: now(),
        timeout_ms: DHT_TIMEOUT_MS,
        priority: Priority::foreground(),
    });
    let mut peers = BTreeSet::new();
    while let Some(Ok(candidate)) = candidates.next().await {
        peers.insert(candidate.peer);
        peers.extend(candidate.listed);
    }
    peers
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_who_was_removed_learns_nothing_more() -> anyhow::Result<()> {
    let dht = PrivateDht::start(8, None).await?;
    let topic: TopicName = TOPIC.parse()?;
    let owner = TestNode::start(NodeOptions::on(&dht)).await?;
    let client = owner.client();
    client.create_private(topic.clone()).await?;
    let ticket = client.invite(&topic, false, None).await?.ticket;
    let stays = member_at(NodeOptions::on(&dht), &ticket).await?;
    let honest = member_at(NodeOptions::on(&dht), &ticket).await?;
    let kept = stored(&honest).await?;
    let person = honest.client().author();
    let options = NodeOptions {
        profile: Some(honest.profile()),
        ..NodeOptions::on(&dht)
    };
    honest.shutdown().await?;
    let removed = Changed::start(options, epoch_of(&kept)?.1).await?;
    let members = [&owner, &stays];

    // While it has a place, the changed program reads by gossip and by sync.
    for member in members {
        removed.dial(member).await?;
    }
    removed
        .waits_until("it has neighbours", |heard| !heard.neighbours.is_empty())
        .await?;
    let before = owner.post(&topic, "all three read this").await?.id;
    removed
        .waits_until("it reads", |heard| removed.read(heard).contains(&before))
        .await?;
    let fetched = removed
        .fetch(&owner, SyncRequest::Get(vec![before]))
        .await?;
    assert_eq!(fetched, [before]);

    // For ten seconds after the removal the members are still in the old epoch.
    client.remove_member(&topic, person, None).await?;
    let mut later = vec![owner.post(&topic, "at once").await?.id];
    let first = later[0];
    removed.check_sync_is_refused(&owner, first).await;
    removed.replay().await?;
    stays.wait_for_event(&topic, first, deadline()).await?;
    later.push(stays.post(&topic, "an answer").await?.id);
    removed.check_sync_is_refused(&stays, first).await;
    let (new, new_keys) = epoch_of(&stored(&owner).await?)?;

    // It writes into the slots that it knows. A newcomer appears in the new ones only.
    let stop = CancellationToken::new();
    let asker = removed.node.dht.clone().context("no DHT")?;
    let key = iroh::SecretKey::generate();
    let source = DhtSource::new(SlotTracker::new(
        asker,
        key,
        TrackerPolicy::default(),
        &stop,
    ));
    let announcement = Announcement {
        topic: Arc::new(removed.keys.topic.clone()),
        neighbours: vec![removed.node.peer_id()],
        minute: now().secs() / 60,
        now: now(),
        timeout_ms: DHT_TIMEOUT_MS,
        priority: Priority::foreground(),
        finder: mpsc::channel(1).0,
    };
    source.announce(announcement).await?;
    let ticket = client.invite(&topic, true, None).await?.ticket;
    let newcomer = member_at(NodeOptions::on(&dht), &ticket).await?;
    let shows = async |keys: &EpochKeys, peer: PeerId| {
        let look =
            || async { Ok(Some(found(&source, keys).await).filter(|all| all.contains(&peer))) };
        eventually(deadline(), look).await
    };
    let in_new = shows(&new_keys, newcomer.peer_id())
        .await
        .context("the new slots")?;
    assert!(!in_new.contains(&removed.node.peer_id()));
    let look =
        || async { Ok(Some(found(&source, &removed.keys).await).filter(|all| !all.is_empty())) };
    let in_old = eventually(deadline(), look)
        .await
        .context("the old slots")?;
    assert!(!in_old.contains(&newcomer.peer_id()));
    stop.cancel();
    newcomer.shutdown().await?;

    let writing = async {
        for number in later.len()..LATER {
            later.push(
                members[number % 2]
                    .post(&topic, &format!("later {number}"))
                    .await?
                    .id,
            );
        }
        anyhow::Ok(())
    };
    let asking = members.map(|member| removed.check_is_refused(member, &kept, new));
    tokio::join!(writing, join_all(asking)).0?;

    for member in members {
        // The old epoch carries statements for ten seconds more.
        let has_left = || async {
            let report = removed.dial(member).await?;
            Ok((report == DialReport::NotAMember).then_some(()))
        };
        eventually(deadline(), has_left)
            .await
            .context("the member leaves the old epoch")?;
        removed.check_sync_is_refused(member, first).await;
        let has_all = || async {
            let posts = member.client().topic(&topic).await?.posts;
            Ok((posts == 1 + LATER as u64).then_some(()))
        };
        eventually(deadline(), has_all)
            .await
            .context("the members talk")?;
        assert_eq!(member.client().members(&topic).await?.members.len(), 3);
    }
    removed
        .waits_until("it sees nobody", |heard| heard.neighbours.is_empty())
        .await?;
    let read = removed.read(&removed.heard.borrow());
    later.retain(|id| read.contains(id));
    assert_eq!(later, [], "of {LATER} later posts");
    shutdown_all([owner, stays, removed.node]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn the_present_secret_without_a_place_fetches_nothing() -> anyhow::Result<()> {
    let topic: TopicName = TOPIC.parse()?;
    let owner = TestNode::start(NodeOptions::default()).await?;
    owner.client().create_private(topic.clone()).await?;
    let post = owner.post(&topic, "for members").await?.id;
    let (_, keys) = epoch_of(&stored(&owner).await?)?;
    let stranger = Changed::start(NodeOptions::default(), keys).await?;
    let keys_fit =
        || async { Ok((stranger.dial(&owner).await? != DialReport::NotAMember).then_some(())) };
    eventually(deadline(), keys_fit).await?;
    stranger.check_sync_is_refused(&owner, post).await;
    shutdown_all([owner, stranger.node]).await
}
