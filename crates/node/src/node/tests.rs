//! Nodes over the application's fakes: what the client answers, and how a node stops.

use std::{
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use futures_util::StreamExt as _;
use kukuri_application::{
    engine::{ConfiguredPeersSource, EntryWrite},
    ports::{
        Clock, EventLog as _, InboxReason, JoinedTopic, Origin, PeerSource, Timeline as _,
        TopicNetwork as _,
    },
    testing::{
        book::MemoryBook,
        clock::TokioClock,
        contract,
        network::{Hub, Reach, Request, address_of},
        store::{MemoryStore, StoreFault},
        vault::FakeIdentity,
    },
    views::{AuthorView, TopicEvent},
};
use kukuri_domain::{
    AuthorId, EntryValue, PeerId, TopicName, UnixMs,
    event::{Draft, Profile},
    limits::EVENT_BYTES_MAX,
    peer::PeerSpec,
};

use super::*;
use crate::{
    Code,
    client::{FindQuery, InboxQuery, ReadQuery},
    watch::{Reading, run},
};

const START: UnixMs = UnixMs(1_795_252_400_000);

/// Longest that anything here may take; the clock is paused, so a failure costs no time.
const PATIENCE: Duration = Duration::from_secs(60);

struct Fixture {
    ports: Ports,
    node: Node,
    store: Arc<MemoryStore>,
    network: Arc<kukuri_application::testing::network::FakeNetwork>,
}

fn fixture(hub: &Hub, number: u8, manual: Vec<PeerSpec>) -> Fixture {
    let clock: Arc<dyn Clock> = Arc::new(TokioClock::new(START));
    let store = Arc::new(MemoryStore::new(clock.clone()));
    let network = hub.network(PeerId([number; 32]));
    let sources: Vec<Arc<dyn PeerSource>> = vec![Arc::new(ConfiguredPeersSource::manual(manual))];
    let ports = Ports {
        store: store.clone(),
        book: Arc::new(MemoryBook::beside(store.clone())),
        network: network.clone(),
        sources,
        identity: Arc::new(FakeIdentity::from_seed(u64::from(number))),
        device: Arc::new(FakeIdentity::from_seed(1_000 + u64::from(number))),
        clock,
    };
    let parts = Parts {
        services: Default::default(),
        ports: ports.clone(),
        settings: engine::Settings {
            seed: Some(1),
            ..engine::Settings::default()
        },
        key_store: KeyStore::Memory,
        profile: "default".to_owned(),
        home: "~/kukuri".to_owned(),
        version: "1.2.3",
        lock: None,
    };
    Fixture {
        ports,
        node: Node::start(parts),
        store,
        network,
    }
}

fn spec(number: u8) -> PeerSpec {
    let peer = PeerId([number; 32]);
    PeerSpec {
        peer,
        addresses: vec![address_of(peer)],
    }
}

fn lobby() -> TopicName {
    "lobby".parse().expect("a name")
}

async fn within<T>(what: impl Future<Output = T>) -> T {
    tokio::time::timeout(PATIENCE, what)
        .await
        .expect("it happens in time")
}

#[tokio::test(start_paused = true)]
async fn a_post_reaches_the_other_node_and_its_state_comes_back() {
    let hub = Hub::new();
    let a = fixture(&hub, 1, vec![]);
    let b = fixture(&hub, 2, vec![spec(1)]);
    let alice = a.node.client();
    let bob = b.node.client();
    alice.join(lobby()).await.expect("joined");
    let mut at_alice = alice.subscribe(lobby()).await.expect("joined");
    bob.join(lobby()).await.expect("joined");
    let mut at_bob = bob.subscribe(lobby()).await.expect("joined");

    let joined =
        async { while !matches!(at_alice.next().await, Some(TopicEvent::PeerJoined { .. })) {} };
    within(joined).await;
    let posted = alice.post(lobby(), "hello").await.expect("stored");
    assert_eq!(posted.state.sent_to, 1);
    let received = async {
        loop {
            if let Some(TopicEvent::Post { post, .. }) = at_bob.next().await {
                return post.event;
            }
        }
    };
    assert_eq!(within(received).await, posted.event);
    let held = async {
        loop {
            if let Some(TopicEvent::PostState { id, state }) = at_alice.next().await
                && state.held_by == 1
            {
                return id;
            }
        }
    };
    assert_eq!(within(held).await, posted.event.id());
    let read = bob
        .read(ReadQuery::newest(lobby(), 10))
        .await
        .expect("readable")
        .posts;
    assert_eq!(read.len(), 1);
    assert_eq!(read[0].author.pubkey, alice.author());
    let peers = bob.peers(lobby()).await.expect("joined");
    assert_eq!(peers.len(), 1);
    assert_eq!(peers[0].id, alice.peer_id());
    let explain = bob.explain(lobby()).await.expect("joined");
    assert_eq!(explain.topic.neighbours, 1);
}

#[tokio::test(start_paused = true)]
async fn status_tells_about_node_and_topics() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let client = fixture.node.client();
    client.join(lobby()).await.expect("joined");
    tokio::time::sleep(Duration::from_millis(1_500)).await;
    let status = client.status().await.expect("running");
    assert_eq!(status.version, "1.2.3");
    assert_eq!(status.peer_id, PeerId([1; 32]));
    assert_eq!(status.key_store, KeyStore::Memory);
    assert!(status.uptime_ms >= 1_500);
    assert_eq!(status.topics.len(), 1);
    assert_eq!(status.topics[0].name, lobby());
}

#[tokio::test(start_paused = true)]
async fn a_topic_that_is_not_joined_is_named() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let client = fixture.node.client();
    let check = |error: Failure| {
        assert_eq!(error.code, Code::NotJoined);
        assert_eq!(error.code.as_str(), "not_joined");
        assert_eq!(error.to_string(), "you have not joined #lobby");
        assert_eq!(
            error.hint.as_deref(),
            Some("if you mean the public topic, which anybody can read, join it first")
        );
    };
    check(client.post(lobby(), "x").await.expect_err("not joined"));
    check(
        client
            .read(ReadQuery::newest(lobby(), 1))
            .await
            .expect_err("not joined"),
    );
    check(
        client
            .subscribe(lobby())
            .await
            .map(drop)
            .expect_err("not joined"),
    );
    check(client.peers(lobby()).await.expect_err("not joined"));
    check(client.explain(lobby()).await.expect_err("not joined"));
    check(client.leave(lobby()).await.expect_err("not joined"));
    client.join(lobby()).await.expect("joined");
    assert!(client.leave(lobby()).await.expect("left"));
    check(client.post(lobby(), "x").await.expect_err("left"));
}

#[tokio::test(start_paused = true)]
async fn a_node_that_has_just_started_comes_to_the_topic_that_it_is_asked_for() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let recorded = |name: &str| {
        let keys = kukuri_domain::TopicKeys::public(name.parse().expect("a name"));
        JoinedTopic {
            id: keys.id,
            visibility: keys.visibility,
            epoch: keys.epoch,
            joined_at: START,
            name: keys.name,
        }
    };
    for name in ["lobby", "shed"] {
        fixture
            .ports
            .book
            .join(recorded(name))
            .await
            .expect("recorded");
    }
    let client = fixture.node.client();
    // Nothing is joined yet, as in the moment in which the control socket opens.
    client.post(lobby(), "early").await.expect("it is joined");
    fixture.node.join_noted_topics().await.expect("joined");
    assert_eq!(client.topics().await.expect("topics").len(), 2);
    // What was left while others still knew of it stays left.
    assert!(client.leave(lobby()).await.expect("left"));
    let error = client.post(lobby(), "late").await.expect_err("left");
    assert_eq!(error.code, Code::NotJoined);
}

#[tokio::test(start_paused = true)]
async fn what_was_left_is_still_read_and_searched() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let client = fixture.node.client();
    client.join(lobby()).await.expect("joined");
    let post = client.post(lobby(), "the kettle").await.expect("stored");
    let id = post.event.id();
    client.leave(lobby()).await.expect("left");
    let page = client.read(ReadQuery::newest(lobby(), 9)).await;
    let page = page.expect("it is still here");
    assert_eq!(page.posts[0].event.id(), id);
    assert_eq!(page.topic.state, None);
    let query = FindQuery {
        text: "kettle".to_owned(),
        topic: Some(lobby().into()),
        limit: 9,
        before: None,
    };
    assert_eq!(client.search(&query).await.expect("searched").len(), 1);
    assert_eq!(client.thread(lobby(), id).await.expect("read").len(), 1);
    let found = client.find_post(lobby(), id.into()).await;
    assert_eq!(found.expect("it is here").event.id(), id);
    client.mark_read(lobby(), id).await.expect("recorded");
    let error = client.react(lobby(), id, "+").await.expect_err("left");
    assert_eq!(error.code, Code::NotJoined);
}

#[tokio::test(start_paused = true)]
async fn the_inbox_has_what_names_or_answers_its_owner() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let client = fixture.node.client();
    let topic = client.join(lobby()).await.expect("joined").id;
    client.set_profile("Ann", None).await.expect("recorded");
    let own = client.post(lobby(), "who comes?").await.expect("stored");
    let query = InboxQuery {
        limit: 9,
        before: None,
    };
    assert_eq!(client.inbox(query).await.expect("read"), []);
    let says = |text: &str, after: u64| contract::event(7, text, UnixMs(START.0 + after));
    let answer = Draft::reply(&lobby(), &own.event, "@Ann I do", UnixMs(START.0 + 40));
    let answer = FakeIdentity::from_seed(7).sign_now(answer);
    let answer = answer.expect("fine").verify().expect("genuine");
    let key = format!("nostr:{} hello", client.author().npub());
    let events = vec![
        says("@Anna, come", 10),
        says("Ann is a common word", 20),
        says("@Ann, come", 30),
        answer,
        says(&key, 50),
    ];
    let stored = fixture.store.commit(topic, events, Origin::Peer).await;
    stored.expect("stored");
    let items = client.inbox(query).await.expect("read");
    let seen = items.iter().map(|item| (item.reason, item.post.text()));
    // An answer that names its owner, too, is there once.
    let expected = [
        (InboxReason::Mention, key.as_str()),
        (InboxReason::Answer, "@Ann I do"),
        (InboxReason::Mention, "@Ann, come"),
    ];
    assert_eq!(seen.collect::<Vec<_>>(), expected);
    assert!(items.iter().all(|item| item.topic == lobby()));
    let earlier = InboxQuery {
        before: Some(items[1].at),
        ..query
    };
    let earlier = client.inbox(earlier).await.expect("read");
    assert_eq!(earlier, items[2..]);
}

#[tokio::test(start_paused = true)]
async fn what_a_device_read_in_the_inbox_is_told_as_read_and_its_topic_is_not() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let client = fixture.node.client();
    let devices = TopicName::of_devices();
    let founded = fixture.node.engine.found(devices).await;
    let devices = founded.expect("founded");
    let mut events = client.subscribe_all().await.expect("running");
    for key in ["another", "inbox"] {
        let value = EntryValue::new(b"a mark".to_vec()).expect("short");
        let write = EntryWrite::new(key.parse().expect("a key"), Some(value));
        let written = devices.write_entries(vec![write]).await;
        written.expect("written");
    }
    let told = within(events.next()).await.expect("the node runs");
    assert!(
        matches!((&told.topic, &told.event), (None, TopicEvent::Read)),
        "{told:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn authors_are_found_by_a_name_of_their_own_or_eight_digits() {
    let hub = Hub::new();
    let fixture = fixture(&hub, 1, vec![]);
    let client = fixture.node.client();
    client.join(lobby()).await.expect("joined");
    let own = client.author();
    let find = async |who: &str| client.find_author(who).await;
    let key = |found: Option<AuthorView>| found.map(|author| author.pubkey);
    // Nobody has posted yet, but one knows oneself.
    assert_eq!(key(find(&own.short()).await.expect("found")), Some(own));
    assert_eq!(key(find("Aya").await.expect("asked")), None);
    client.set_profile("Aya", None).await.expect("recorded");
    for who in ["aya", " Aya ", &own.short().to_uppercase(), &own.npub()] {
        assert_eq!(key(find(who).await.expect("found")), Some(own), "{who}");
    }
    for who in ["ay", &own.short()[..7], ""] {
        assert_eq!(key(find(who).await.expect("asked")), None, "{who}");
    }
    let other = AuthorId([7; 32]);
    let profile = Profile::new("AYA", None).expect("a name");
    let recorded = fixture.store.record_profile(other, profile, START).await;
    recorded.expect("recorded");
    let error = find("aya").await.expect_err("two are called so");
    assert_eq!(error.code, Code::Ambiguous);
    let line = format!("07070707  {}", other.npub());
    assert!(error.details.contains(&line), "{error:?}");
    assert_eq!(key(find("07070707").await.expect("found")), Some(other));
}

#[tokio::test(start_paused = true)]
async fn a_post_that_is_empty_or_too_long_is_refused_and_nothing_stored() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let client = fixture.node.client();
    client.join(lobby()).await.expect("joined");
    let empty = client.post(lobby(), "  \n").await.expect_err("empty");
    assert_eq!(empty.code, Code::Empty);
    for bytes in [EVENT_BYTES_MAX, EVENT_BYTES_MAX + 1] {
        let error = client
            .post(lobby(), &"x".repeat(bytes))
            .await
            .expect_err("too long");
        assert_eq!(error.code, Code::TooLong, "{error}");
        assert!(error.to_string().contains("131072"), "{error}");
    }
    assert!(
        client
            .read(ReadQuery::newest(lobby(), 10))
            .await
            .expect("readable")
            .posts
            .is_empty()
    );
    client
        .post(lobby(), &"x".repeat(100_000))
        .await
        .expect("long, but possible");
}

#[tokio::test(start_paused = true)]
async fn a_full_disk_is_told_and_the_node_lives() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let client = fixture.node.client();
    client.join(lobby()).await.expect("joined");
    fixture.store.set_fault(Some(StoreFault::DiskFull));
    let error = client
        .post(lobby(), "x")
        .await
        .expect_err("the disk is full");
    assert_eq!(error.code, Code::DiskFull);
    assert!(error.hint.is_some());
    fixture.store.set_fault(None);
    client
        .post(lobby(), "y")
        .await
        .expect("there is room again");
}

#[tokio::test(start_paused = true)]
async fn stopping_leaves_the_topics_closes_everything_and_answers_late_calls() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let client = fixture.node.client();
    client.join(lobby()).await.expect("joined");
    let mut events = client.subscribe(lobby()).await.expect("joined");
    let started = Instant::now();
    fixture.node.shutdown().await.expect("a clean stop");
    assert!(started.elapsed() <= SHUTDOWN_MAX);
    let ended = async { while events.next().await.is_some() {} };
    within(ended).await;
    let error = client.join(lobby()).await.expect_err("stopped");
    assert_eq!(error.code, Code::Closed);
    let topic = kukuri_domain::TopicKeys::public(lobby());
    assert!(
        fixture.network.join(Arc::new(topic)).await.is_err(),
        "the network is closed"
    );
}

/// A node whose only peer does not answer, and the number of its dials after `wait`.
async fn lonely(hub: &Hub, wait: Duration) -> (Fixture, usize) {
    hub.set_reach(PeerId([2; 32]), Reach::Dead);
    let lonely = fixture(hub, 1, vec![spec(2)]);
    lonely.node.client().join(lobby()).await.expect("joined");
    tokio::time::sleep(wait).await;
    let dials = hub.dials(PeerId([1; 32])).len();
    (lonely, dials)
}

#[tokio::test(start_paused = true)]
async fn after_a_sleep_the_network_is_renewed_and_members_are_looked_for_at_once() {
    let hub = Hub::new();
    let (lonely, dials) = lonely(&hub, Duration::from_secs(300)).await;
    let slept_ms = Arc::new(AtomicU64::new(0));
    let reads = slept_ms.clone();
    let clock = lonely.ports.clock.clone();
    let read = move || Reading {
        now: clock.now(),
        slept_ms: Some(reads.load(Ordering::Relaxed)),
    };
    let mut watch = JoinSet::new();
    watch.spawn(run(
        lonely.ports.network.clone(),
        lonely.node.engine.clone(),
        futures_util::stream::pending().boxed(),
        read,
    ));
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert!(!hub.requests(PeerId([1; 32])).contains(&Request::Renew));

    slept_ms.store(60_000, Ordering::Relaxed);
    tokio::time::sleep(Duration::from_secs(3)).await;

    assert!(hub.requests(PeerId([1; 32])).contains(&Request::Renew));
    assert!(
        hub.dials(PeerId([1; 32])).len() > dials,
        "not within 3 s of the end of the sleep"
    );
    lonely.node.shutdown().await.expect("it stops");
}

#[tokio::test(start_paused = true)]
async fn a_change_of_the_network_is_passed_on_and_its_end_ends_nothing() {
    let hub = Hub::new();
    let (lonely, dials) = lonely(&hub, Duration::from_secs(300)).await;
    let clock = lonely.ports.clock.clone();
    let read = move || Reading {
        now: clock.now(),
        slept_ms: Some(0),
    };
    let mut watch = JoinSet::new();
    watch.spawn(run(
        lonely.ports.network.clone(),
        lonely.node.engine.clone(),
        futures_util::stream::iter([()]).boxed(),
        read,
    ));
    tokio::time::sleep(Duration::from_secs(1)).await;
    assert!(hub.dials(PeerId([1; 32])).len() > dials);
    assert!(
        !hub.requests(PeerId([1; 32])).contains(&Request::Renew),
        "the network knows already"
    );
    assert!(watch.try_join_next().is_none(), "it goes on watching");
    lonely.node.shutdown().await.expect("it stops");
}

#[tokio::test(start_paused = true)]
async fn a_topic_that_was_joined_by_an_earlier_form_of_its_name_is_kept_and_can_be_left() {
    let fixture = fixture(&Hub::new(), 1, vec![]);
    let client = fixture.node.client();
    let old = TopicName::kept("☕\u{FE0F}").expect("a name of an earlier version");
    let keys = kukuri_domain::TopicKeys::public(old.clone());
    let recorded = kukuri_application::ports::JoinedTopic {
        id: keys.id,
        name: old.clone(),
        visibility: keys.visibility,
        epoch: keys.epoch,
        joined_at: START,
    };
    fixture.ports.book.join(recorded).await.expect("recorded");
    fixture.node.join_noted_topics().await.expect("joined");

    let typed = |text: &str| text.parse::<kukuri_domain::TopicRef>().expect("a name");
    client
        .post(typed("☕"), "hello")
        .await
        .expect("found by today's name");
    let again = client
        .join(typed("☕\u{FE0F}"))
        .await
        .expect("joined before");
    assert_eq!((again.id, &again.name), (keys.id, &old));
    let today = client.join(typed("☕")).await.expect("another topic");
    assert_ne!(today.id, keys.id);
    assert_eq!(client.topics().await.expect("two").len(), 2);
    for (name, posts) in [("☕\u{FE0F}", 1), ("☕", 0)] {
        let page = client.read(ReadQuery::newest(typed(name), 10)).await;
        assert_eq!(page.expect("joined").posts.len(), posts);
    }
    assert!(client.leave(typed("☕\u{FE0F}")).await.expect("left"));
    assert_eq!(client.topics().await.expect("one").len(), 1);
}
