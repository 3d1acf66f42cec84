//! The DHT modules on a real private DHT: every socket is real, every node is ours.
//!
//! The DHT crate binds 0.0.0.0; only loopback addresses are ever used. Times are printed, limits
//! are wide enough for a busy machine.

use std::collections::BTreeSet;
use std::future::{Future, poll_fn};
use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use distributed_topic_tracker::{
    Config, EncryptedRecord, GossipRecordContent, RecordPublisher, RotationHandle, TopicId,
    encryption_keypair, salt, signing_keypair,
};
use futures_util::{FutureExt as _, StreamExt, future::FusedFuture as _};
use iroh::address_lookup::{AddrFilter, AddressLookup, EndpointData, UserData};
use iroh::{EndpointId, SecretKey, TransportAddr};
use iroh_mainline_address_lookup::DhtAddressLookup as ReferenceLookup;
use kukuri_domain::{
    PeerId, SwarmId, TopicKeys, UnixMs,
    calls::{CALLS_MAX, slot_to_read},
    directory::{self, Slot},
    roster::OwnerSecret,
    topic::GroupId,
};
use kukuri_infra_iroh::dht::{
    AddressLookupConfig, DhtAddressLookup, DhtClient, DhtConfig, DhtError, DhtSource, PublishError,
    PublishedAddresses, PutQueueError, PutRate, SlotKeys, SlotRecord, SlotTracker, TrackerPolicy,
    decode_record, encode_record,
};
use kukuri_infra_iroh::testnet::{PrivateDht, PrivateDhtConfig, port_for_later};
use kukuri_ports::{
    Announced, Announcement, Candidate, PeerSource, Priority, Query, SourceError,
    testing::{contract, deadline, eventually, within},
};
use n0_mainline::{Dht, MutableItem};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

const TOPIC: SwarmId = SwarmId([0x11; 32]);
const SECRET: [u8; 32] = [0x22; 32];
const MINUTE: u64 = 29_000_000;

/// 32 bytes that are no point of the curve, as half of all are.
fn no_key() -> PeerId {
    let ids = (0..=255_u8).map(|byte| [byte; 32]);
    let mut no_keys = ids.filter(|id| EndpointId::from_bytes(id).is_err());
    PeerId(no_keys.next().expect("some"))
}

fn secret(seed: u8) -> SecretKey {
    SecretKey::from_bytes(&[seed; 32])
}

fn config(dht: &PrivateDht) -> DhtConfig {
    DhtConfig {
        bootstrap: dht.bootstrap(),
        known_nodes: Vec::new(),
    }
}

fn client(dht: &PrivateDht) -> DhtClient {
    DhtClient::start(config(dht), &CancellationToken::new())
}

fn tracker(dht: &PrivateDht, seed: u8) -> SlotTracker {
    tracker_on(client(dht), seed, PutRate::default())
}

fn tracker_on(client: DhtClient, seed: u8, rate: PutRate) -> SlotTracker {
    let policy = TrackerPolicy {
        rate,
        ..TrackerPolicy::default()
    };
    SlotTracker::new(client, secret(seed), policy, &CancellationToken::new())
}

/// Polls `check` until it holds. Returns how long that took.
async fn until<F: Future<Output = bool>>(what: &str, mut check: impl FnMut() -> F) -> Duration {
    let started = Instant::now();
    eventually(what, async || check().await.then_some(())).await;
    started.elapsed()
}

/// A timeout that an operation cannot run into before its test fails.
fn beyond_the_deadline() -> Duration {
    2 * deadline()
}

fn deadline_ms() -> u64 {
    deadline().as_millis().try_into().expect("it fits")
}

async fn first_record(tracker: &SlotTracker, minute: u64) -> Option<SlotRecord> {
    let mut records = tracker
        .slot_records(TOPIC, &SECRET, minute, beyond_the_deadline())
        .await
        .expect("the DHT is reachable");
    within(records.next())
        .await
        .map(|record| record.expect("nodes answer"))
}

#[tokio::test]
async fn a_record_is_found_by_another_client() {
    let dht = PrivateDht::start(30, None).await.expect("free ports");
    let started = Instant::now();
    let writer = tracker(&dht, 1);
    let reader = tracker(&dht, 2);
    reader.client().ready(deadline()).await.expect("a DHT");
    let connected = started.elapsed();

    let neighbours = [secret(3).public(), secret(4).public()];
    let putting = Instant::now();
    writer
        .publish(TOPIC, &SECRET, MINUTE, &neighbours, deadline())
        .await
        .expect("nodes take it");
    let put = putting.elapsed();

    let getting = Instant::now();
    let record = first_record(&reader, MINUTE).await.expect("a record");
    let first = getting.elapsed();
    println!("30 nodes: connected {connected:?}, put {put:?}, first record {first:?}");
    assert_eq!(record.publisher, secret(1).public());
    assert_eq!(record.active_peers, neighbours);

    // The slot of another minute is empty, and the own record can be read back.
    assert_eq!(first_record(&reader, MINUTE + 1).await, None);
    let own = first_record(&writer, MINUTE).await.expect("the own record");
    assert_eq!(own.publisher, secret(1).public());
    assert_eq!(writer.stats().published, 1);
    assert_eq!(reader.stats().records, 1);
    assert_eq!(reader.stats().invalid, 0);
}

#[tokio::test]
async fn a_third_of_dead_nodes_makes_nothing_time_out() {
    let mut dht = PrivateDht::start(30, None).await.expect("free ports");
    let writer = tracker(&dht, 1);
    let reader = tracker(&dht, 2);
    writer.client().ready(deadline()).await.expect("a DHT");
    reader.client().ready(deadline()).await.expect("a DHT");
    assert_eq!(dht.kill(10), 10);

    let mut puts = Vec::new();
    let mut firsts = Vec::new();
    for minute in MINUTE..MINUTE + 5 {
        let putting = Instant::now();
        writer
            .publish(TOPIC, &SECRET, minute, &[], deadline())
            .await
            .expect("the living take it");
        puts.push(putting.elapsed());
        let getting = Instant::now();
        let record = first_record(&reader, minute).await.expect("a record");
        firsts.push(getting.elapsed());
        assert_eq!(record.publisher, secret(1).public());
    }
    println!("a third dead: puts {puts:?}, first records {firsts:?}");
}

#[tokio::test]
async fn two_that_start_together_meet_in_a_slot() {
    let dht = PrivateDht::start(30, None).await.expect("free ports");
    let a = tracker(&dht, 1);
    let b = tracker(&dht, 2);
    let (put_a, put_b) = tokio::join!(
        a.publish(TOPIC, &SECRET, MINUTE, &[], deadline()),
        b.publish(TOPIC, &SECRET, MINUTE, &[], deadline()),
    );
    put_a.expect("nodes take it");
    put_b.expect("nodes take it");
    let (seen_by_a, seen_by_b) = tokio::join!(first_record(&a, MINUTE), first_record(&b, MINUTE));
    // A node keeps one value per slot: at least one of the two is seen by the other.
    assert!(seen_by_a.is_some() || seen_by_b.is_some());
}

#[tokio::test]
async fn a_bootstrap_node_that_appears_late_is_found() {
    let port = port_for_later().expect("a free port");
    let config = DhtConfig {
        bootstrap: vec![format!("localhost:{port}")],
        known_nodes: Vec::new(),
    };
    let client = DhtClient::start(config, &CancellationToken::new());
    let early = client.ready(Duration::from_secs(3)).await;
    assert!(matches!(early, Err(DhtError::NotReady(_))), "{early:?}");
    let status = client.status();
    assert!(!status.bootstrapped);
    assert!(status.last_error.is_some(), "{status:?}");

    let appeared = Instant::now();
    let _dht = PrivateDht::start(5, Some(port))
        .await
        .expect("the port is free");
    client.ready(deadline()).await.expect("it is there now");
    println!(
        "late bootstrap node: connected {:?} after it came",
        appeared.elapsed()
    );
    let status = client.status();
    assert!(
        status.bootstrapped && status.last_error.is_none(),
        "{status:?}"
    );
}

#[tokio::test]
async fn remembered_nodes_are_enough_when_no_name_resolves() {
    let dht = PrivateDht::start(10, None).await.expect("free ports");
    let first = client(&dht);
    first.ready(deadline()).await.expect("a DHT");
    until("a table", || async { first.known_nodes().len() > 3 }).await;
    let config = DhtConfig {
        bootstrap: vec!["nowhere.invalid:6881".to_owned()],
        known_nodes: first.known_nodes(),
    };
    let started = Instant::now();
    let second = DhtClient::start(config, &CancellationToken::new());
    second
        .ready(deadline())
        .await
        .expect("remembered nodes answer");
    println!("by remembered nodes: connected {:?}", started.elapsed());
    assert_eq!(second.status().builds, 1);
}

/// A new network on the port of one that is just ending.
async fn restarted(port: u16) -> PrivateDht {
    let started = Instant::now();
    loop {
        match PrivateDht::start(8, Some(port)).await {
            Ok(dht) => return dht,
            Err(error) => assert!(started.elapsed() < deadline(), "{error}"),
        }
        sleep(Duration::from_millis(20)).await;
    }
}

#[tokio::test]
async fn a_network_that_was_replaced_is_left_for_the_new_one() {
    let dht = PrivateDht::start(8, None).await.expect("free ports");
    let port: u16 = dht.bootstrap()[0]
        .rsplit(':')
        .next()
        // No number is no port, as the expectation says.
        .and_then(|port| port.parse().ok())
        .expect("host:port");
    let tracker = tracker(&dht, 1);
    tracker
        .publish(TOPIC, &SECRET, MINUTE, &[], deadline())
        .await
        .expect("stored");
    drop(dht);
    // All nodes in the table are dead; the client has to notice by itself.
    let dead = Instant::now();
    let mut records = tracker
        .slot_records(TOPIC, &SECRET, MINUTE + 9, deadline())
        .await
        .expect("it does not know yet");
    let outcome = records.next().await;
    assert!(
        matches!(outcome, Some(Err(DhtError::NoNodes))),
        "{outcome:?}"
    );
    println!("a dead network was noticed after {:?}", dead.elapsed());

    let _dht = restarted(port).await;
    let back = Instant::now();
    tracker
        .publish(TOPIC, &SECRET, MINUTE + 1, &[], deadline())
        .await
        .expect("the new network takes it");
    println!("published {:?} after the new network came", back.elapsed());
    assert!(tracker.client().status().builds >= 2);
}

#[tokio::test]
async fn a_changed_network_brings_a_new_client_without_a_gap() {
    let dht = PrivateDht::start(8, None).await.expect("free ports");
    let client = client(&dht);
    client.ready(deadline()).await.expect("a DHT");
    assert_eq!(client.status().builds, 1);
    client.network_changed();
    until("a second build", || async {
        let ready = client.ready(Duration::ZERO).await;
        assert!(ready.is_ok(), "the old one serves meanwhile");
        client.status().builds == 2
    })
    .await;
}

#[tokio::test]
async fn a_shut_down_client_gives_its_port_back() {
    let dht = PrivateDht::start(5, None).await.expect("free ports");
    let client = client(&dht);
    client.ready(deadline()).await.expect("a DHT");
    let port = client.status().port.expect("it is open");
    assert!(UdpSocket::bind((Ipv4Addr::UNSPECIFIED, port)).is_err());
    client.shutdown();
    let ended = client.ready(deadline()).await;
    assert!(matches!(ended, Err(DhtError::Closed)), "{ended:?}");
    until("the port to be free", || async {
        UdpSocket::bind((Ipv4Addr::UNSPECIFIED, port)).is_ok()
    })
    .await;
}

#[tokio::test]
async fn our_records_are_those_of_the_stock_crate() {
    // Only a reference for its derivations: it never reaches a network here.
    let stock = RecordPublisher::new(
        TopicId::from_hash(&TOPIC.0),
        secret(9).as_signing_key().clone(),
        None,
        SECRET.to_vec(),
        Config::default(),
    );
    let keys = SlotKeys::derive(TOPIC, &SECRET, MINUTE);
    let ours = encode_record(&keys, &secret(1), &[secret(2).public()]).expect("sizes fit");
    let encryption = encryption_keypair(
        stock.topic_id(),
        &RotationHandle::default(),
        stock.initial_secret_hash(),
        MINUTE,
    );
    let record = EncryptedRecord::from_bytes(ours)
        .and_then(|encrypted| encrypted.decrypt(&encryption))
        .expect("the stock crate reads it");
    record.verify(&TOPIC.0, MINUTE).expect("and trusts it");
    assert_eq!(record.pub_key(), *secret(1).public().as_bytes());
    let content: GossipRecordContent = record.content().expect("its own content type");
    assert_eq!(content.active_peers[0], *secret(2).public().as_bytes());
    assert_eq!(content.active_peers[1], [0; 32]);

    let content = GossipRecordContent {
        active_peers: [[0; 32]; 5],
        last_message_hashes: [[7; 32]; 5],
    };
    let theirs = stock
        .new_record(MINUTE, content)
        .and_then(|record| record.encrypt(&encryption).to_bytes())
        .expect("sizes fit");
    let read = decode_record(&theirs, &keys).expect("we read theirs");
    assert_eq!(read.publisher, secret(9).public());
    assert!(read.active_peers.is_empty());
}

#[tokio::test]
async fn the_source_finds_what_another_announced_in_this_minute_or_the_last() {
    let dht = PrivateDht::start(20, None).await.expect("free ports");
    let topic = Arc::new(TopicKeys::public("rust".parse().expect("a name")));
    let source = DhtSource::new(tracker(&dht, 1));
    for (seed, minute) in [
        (2, MINUTE - 1),
        (3, MINUTE),
        (4, MINUTE + 1),
        (5, MINUTE + 2),
    ] {
        let announced = DhtSource::new(tracker(&dht, seed))
            .announce(Announcement {
                topic: Arc::clone(&topic),
                neighbours: vec![PeerId(*secret(1).public().as_bytes()), no_key()],
                minute,
                now: UnixMs(MINUTE * 60_000),
                timeout_ms: deadline_ms(),
                priority: Priority::foreground(),
                finder: mpsc::channel(1).0,
            })
            .await
            .expect("stored");
        assert_eq!(announced, Announced::Published);
    }
    let query = |now| Query {
        topic: Arc::clone(&topic),
        now: UnixMs(now),
        timeout_ms: deadline_ms(),
        priority: Priority::foreground(),
    };
    let started = Instant::now();
    let found: Vec<Candidate> = source
        .find(query(MINUTE * 60_000))
        .map(|candidate| candidate.expect("nodes answer"))
        .collect()
        .await;
    println!("the slots read to their ends in {:?}", started.elapsed());
    let of = |seed, minute| (PeerId(*secret(seed).public().as_bytes()), minute);
    // The directory names all of them, and no id that is no key.
    let (in_minutes, listed): (Vec<_>, Vec<_>) =
        found.iter().partition(|found| found.minute.is_some());
    let listed: BTreeSet<_> = listed.iter().map(|found| found.peer).collect();
    assert_eq!(listed, ids(1..=5));
    let seen: BTreeSet<_> = in_minutes
        .iter()
        .filter_map(|found| Some((found.peer, found.minute?)))
        .collect();
    assert_eq!(seen, BTreeSet::from([of(2, MINUTE - 1), of(3, MINUTE)]));
    assert!(found.iter().all(|found| found.is_member));

    // Nobody is left to answer: that is no empty slot.
    drop(dht);
    let failed: Vec<_> = source.find(query((MINUTE + 50) * 60_000)).collect().await;
    assert!(
        matches!(failed[..], [Err(SourceError::Unreachable(_))]),
        "{failed:?}"
    );
}

/// Eight nodes like those of the public DHT: every put reaches the same ones.
async fn like_the_public_one() -> PrivateDht {
    let config = PrivateDhtConfig {
        nodes: 8,
        keeps_first: true,
        ..PrivateDhtConfig::default()
    };
    PrivateDht::start_with(config).await.expect("free ports")
}

fn topic(name: &str) -> Arc<TopicKeys> {
    Arc::new(TopicKeys::public(name.parse().expect("a name")))
}

/// A client of the DHT that is none of ours.
async fn stranger(dht: &PrivateDht) -> Dht {
    let client = Dht::builder().bootstrap(&dht.bootstrap()).port(0).build();
    let client = client.expect("a socket");
    assert!(client.bootstrapped().await.expect("runs"));
    client
}

async fn announce(dht: &PrivateDht, topic: &Arc<TopicKeys>, seed: u8, now: UnixMs) -> Announced {
    announce_by(&DhtSource::new(tracker(dht, seed)), topic, now).await
}

async fn announce_by(source: &DhtSource, topic: &Arc<TopicKeys>, now: UnixMs) -> Announced {
    announce_and_read(source, topic, now).await.0
}

/// Announces, and tells whom it found listed.
async fn announce_and_read(
    source: &DhtSource,
    topic: &Arc<TopicKeys>,
    now: UnixMs,
) -> (Announced, BTreeSet<PeerId>) {
    let (finder, mut read) = mpsc::channel(64);
    let announcement = Announcement {
        topic: Arc::clone(topic),
        neighbours: Vec::new(),
        minute: now.minute(),
        now,
        timeout_ms: deadline_ms(),
        priority: Priority::foreground(),
        finder,
    };
    let announced = source.announce(announcement).await.expect("nodes answer");
    let read = std::iter::from_fn(|| read.try_recv().ok()).map(|(_, member)| member.peer);
    (announced, read.collect())
}

/// Whom a search finds, by their seeds; the searcher has the seed 99.
async fn found(dht: &PrivateDht, topic: &Arc<TopicKeys>, now: UnixMs) -> BTreeSet<PeerId> {
    found_by(&DhtSource::new(tracker(dht, 99)), topic, now).await
}

async fn found_by(source: &DhtSource, topic: &Arc<TopicKeys>, now: UnixMs) -> BTreeSet<PeerId> {
    let query = Query {
        topic: Arc::clone(topic),
        now,
        timeout_ms: deadline_ms(),
        priority: Priority::foreground(),
    };
    source
        .find(query)
        .map(|found| found.expect("nodes answer").peer)
        .collect()
        .await
}

fn ids(seeds: impl IntoIterator<Item = u8>) -> BTreeSet<PeerId> {
    let id = |seed| PeerId(*secret(seed).public().as_bytes());
    seeds.into_iter().map(id).collect()
}

/// Half past the window, so that the next minutes belong to it too.
const AT: UnixMs = UnixMs((30_000_000 + 10) * 60_000);

#[tokio::test]
async fn where_the_first_record_stays_the_directory_lists_all_and_the_truth_is_told() {
    let dht = like_the_public_one().await;
    let topic = topic("first");
    assert_eq!(announce(&dht, &topic, 1, AT).await, Announced::Published);
    assert_eq!(announce(&dht, &topic, 2, AT).await, Announced::InDirectory);
    assert_eq!(found(&dht, &topic, AT).await, ids([1, 2]));
    // Another minute's slot is free again.
    let later = UnixMs(AT.0 + 60_000);
    assert_eq!(announce(&dht, &topic, 2, later).await, Announced::Published);
    // Who has not been seen for more than half an hour is gone.
    let much_later = UnixMs(AT.0 + 32 * 60_000);
    assert!(found(&dht, &topic, much_later).await.is_empty());
}

#[tokio::test]
async fn a_member_that_publishes_finds_those_who_are_listed() {
    let dht = like_the_public_one().await;
    let topic = topic("read");
    let [first, second] = [1, 2].map(|seed| DhtSource::new(tracker(&dht, seed)));
    assert!(announce_and_read(&first, &topic, AT).await.1.is_empty());
    assert_eq!(announce_and_read(&second, &topic, AT).await.1, ids([1]));
    // By then it polls, sees the change, and looks before it writes.
    let later = UnixMs(AT.0 + 9 * 60_000);
    assert_eq!(announce_and_read(&first, &topic, later).await.1, ids([2]));
}

#[tokio::test]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_a_member_with_very_many_topics_is_found_in_each() {
    let dht = like_the_public_one().await;
    let source = DhtSource::new(tracker(&dht, 1));
    // More than the budget allows at once.
    let topics = (0..48).map(|number| topic(&format!("many-{number}")));
    let topics: Vec<_> = topics.collect();
    // As many at the same time as discovery lets begin.
    for topics in topics.chunks(16) {
        let announced = topics.iter().map(|topic| announce_by(&source, topic, AT));
        let announced = futures_util::future::join_all(announced).await;
        assert!(
            announced.iter().all(|one| *one == Announced::Published),
            "{announced:?}"
        );
    }
    for topic in topics.iter().step_by(5) {
        assert_eq!(found(&dht, topic, AT).await, ids([1]));
    }
}

#[tokio::test]
async fn of_many_who_write_at_once_enough_are_listed() {
    let dht = like_the_public_one().await;
    let topic = topic("crowd");
    let all = 1..=16;
    let announced = all.clone().map(|seed| announce(&dht, &topic, seed, AT));
    let announced = futures_util::future::join_all(announced).await;
    let found = found(&dht, &topic, AT).await;
    assert!(
        found.len() >= 10 && found.is_subset(&ids(all)),
        "{found:?} after {announced:?}"
    );
}

#[tokio::test]
async fn of_two_first_writers_neither_removes_the_other() {
    let dht = like_the_public_one().await;
    // The slow member pauses after each number of steps, while the quick one writes and reads back.
    for steps in 1..=8 {
        let topic = topic(&format!("paused-{steps}"));
        let [quick, slow] = [1, 2].map(|seed| DhtSource::new(tracker(&dht, seed)));
        let mut slowly = pin!(announce_by(&slow, &topic, UnixMs(AT.0 + 10_000)).fuse());
        let mut left = steps;
        let paused = poll_fn(|context| {
            left -= 1;
            if slowly.poll_unpin(context).is_ready() || left == 0 {
                Poll::Ready(())
            } else {
                Poll::Pending
            }
        });
        paused.await;
        announce_by(&quick, &topic, AT).await;
        if !slowly.is_terminated() {
            slowly.await;
        }
        // By then only the directory names them.
        let later = UnixMs(AT.0 + 3 * 60_000);
        let found = found(&dht, &topic, later).await;
        assert_eq!(found, ids([1, 2]), "paused after {steps} steps");
    }
}

fn caller(dht: &PrivateDht, seed: u8) -> (PeerId, DhtSource) {
    let id = PeerId(*secret(seed).public().as_bytes());
    (id, DhtSource::new(tracker(dht, seed)))
}

#[tokio::test]
async fn calls_keep_the_contract() {
    let dht = like_the_public_one().await;
    let [a, b, c] = [1, 2, 3].map(|seed| caller(&dht, seed));
    contract::calls([(a.0, &a.1), (b.0, &b.1), (c.0, &c.1)], AT).await;
}

#[tokio::test]
async fn calls_replace_nonsense_fill_their_record_and_are_found_after_midnight() {
    const DAY_MS: u64 = 24 * 60 * 60_000;
    let dht = like_the_public_one().await;
    let group = GroupId([1; 32]);
    let owner = OwnerSecret::new([1; 32]).expect("a key");
    let topic = Arc::new(TopicKeys::of_calls(group, &owner.key().0));
    let query = |now| Query {
        topic: Arc::clone(&topic),
        now,
        timeout_ms: deadline_ms(),
        priority: Priority::foreground(),
    };
    let midnight = AT.0.next_multiple_of(DAY_MS);
    let before = UnixMs(midnight - 60_000);
    let after = UnixMs(midnight);
    let keys = directory::SlotKeys::derive(&topic.directory_key, slot_to_read(before));
    let key = n0_mainline::SigningKey::from_bytes(keys.signing_seed());
    let item = MutableItem::new(&key, b"nonsense", i64::MAX - 99, None);
    let other = stranger(&dht).await;
    other.put_mutable(item, None).await.expect("stored");

    // Three at a time write, and none removes another.
    let callers = [1, 2, 3, 4, 5, 6, 7, 8, 9].map(|seed| caller(&dht, seed));
    for three in callers.chunks(3) {
        let writes = three.iter();
        let writes = writes.map(|(id, at)| at.write_call(query(before), owner.call(group, *id)));
        let written = futures_util::future::join_all(writes).await;
        assert!(written.iter().all(Result::is_ok), "{written:?}");
    }
    let (_, reader) = caller(&dht, 99);
    for now in [before, after] {
        let calls = reader.calls(query(now));
        let callers = calls.map(|call| call.expect("nodes answer").endpoint);
        assert_eq!(
            callers.collect::<BTreeSet<_>>().await,
            ids(1..=CALLS_MAX as u8)
        );
    }

    // Nobody is left to answer: that is no empty slot.
    drop((dht, other));
    let failed: Vec<_> = reader.calls(query(after)).collect().await;
    assert!(matches!(failed[..], [Err(_)]), "{failed:?}");
}

#[tokio::test]
async fn a_fast_clock_and_nonsense_lock_nobody_out() {
    let dht = like_the_public_one().await;
    let topic = topic("vandal");
    let vandal = stranger(&dht).await;
    // Everybody who knows the topic's name can sign for its slots. After the last of these sequence
    // numbers nothing can be put.
    let first = Slot::first(AT);
    let second = first.next().expect("there are four");
    for (slot, seq) in [(first, i64::MAX), (second, i64::MAX - 5)] {
        let keys = directory::SlotKeys::derive(&topic.directory_key, slot);
        let key = n0_mainline::SigningKey::from_bytes(keys.signing_seed());
        let item = MutableItem::new(&key, b"nonsense", seq, None);
        vandal.put_mutable(item, None).await.expect("stored");
    }
    assert_eq!(announce(&dht, &topic, 1, AT).await, Announced::Published);
    assert_eq!(found(&dht, &topic, AT).await, ids([1]));
}

/// A member that uses relays, and whose clocks the test moves.
struct Lonely {
    client: DhtClient,
    source: DhtSource,
    topic: Arc<TopicKeys>,
    now: UnixMs,
}

impl Lonely {
    /// Lists the member, and lets its topic settle while somebody watches it.
    async fn settled(dht: &PrivateDht, topic: Arc<TopicKeys>) -> Self {
        let client = client(dht);
        let policy = TrackerPolicy {
            uses_relays: true,
            ..TrackerPolicy::default()
        };
        let tracker =
            SlotTracker::new(client.clone(), secret(1), policy, &CancellationToken::new());
        let mut lonely = Self {
            client,
            source: DhtSource::new(tracker),
            topic,
            now: Slot::first(AT).start(),
        };
        lonely.announce().await;
        lonely.pass(120).await;
        lonely
    }

    /// The clock runs otherwise, because a paused one would skip the wait for every datagram.
    async fn pass(&mut self, secs: u64) {
        tokio::time::pause();
        tokio::time::advance(Duration::from_secs(secs)).await;
        tokio::time::resume();
        self.now.0 += secs * 1_000;
    }

    async fn announce(&self) {
        let announced = announce_by(&self.source, &self.topic, self.now).await;
        assert_eq!(announced, Announced::Published);
    }

    async fn search(&self) -> BTreeSet<PeerId> {
        found_by(&self.source, &self.topic, self.now).await
    }

    fn sent(&self) -> u64 {
        self.client.status().sent.datagrams
    }
}

#[tokio::test]
async fn a_settled_topic_polls_one_node_and_is_listed_once_for_each_window() {
    let dht = like_the_public_one().await;
    let private = TopicKeys::of_invite(GroupId([1; 32]), &[2; 32]);
    let mut lonely = Lonely::settled(&dht, Arc::new(private)).await;
    let mut polled = 0;
    let mut written_in = Vec::new();
    for minute in 2..62 {
        let before = lonely.sent();
        assert_eq!(lonely.search().await, ids([1]));
        let searched = lonely.sent();
        polled += searched - before;
        lonely.announce().await;
        if lonely.sent() > searched {
            written_in.push(minute);
        }
        lonely.pass(60).await;
    }
    assert_eq!(written_in, [14, 44]);
    // Each search is one query, and every third one puts the record again. On a busy machine a few are repeated.
    assert!((80..90).contains(&polled), "{polled}");
    // The record of the third window lasts, also for a reader whose clock is a quarter of an hour ahead.
    for minutes in [0, 27, 42] {
        let now = UnixMs(lonely.now.0 + minutes * 60_000);
        let mut searches = 0..32;
        // Only three searches in four read the nearer neighbouring window.
        while found(&dht, &lonely.topic, now).await != ids([1]) {
            assert!(searches.next().is_some(), "after {minutes} minutes");
        }
    }
}

#[tokio::test]
async fn a_settled_topic_finds_a_newcomer_with_its_next_search() {
    let dht = like_the_public_one().await;
    let mut lonely = Lonely::settled(&dht, topic("newcomer")).await;
    assert_eq!(lonely.search().await, ids([1]));
    lonely.pass(8).await;
    announce(&dht, &lonely.topic, 2, lonely.now).await;
    assert_eq!(lonely.search().await, ids([1, 2]));
}

#[tokio::test]
async fn a_settled_topic_finds_a_stock_program_within_a_round() {
    let dht = like_the_public_one().await;
    let mut lonely = Lonely::settled(&dht, topic("stock")).await;
    lonely.search().await;
    lonely.pass(150).await;
    let keys = &lonely.topic;
    let minute = lonely.now.minute() - 1;
    let slot = SlotKeys::derive(keys.swarm, keys.tracker_secret.expose(), minute);
    let record = encode_record(&slot, &secret(2), &[]).expect("sizes fit");
    let id = TopicId::from_hash(&keys.swarm.0);
    let key = signing_keypair(&id, minute);
    let item = MutableItem::new(&key, &record, i64::MAX, Some(&salt(&id, minute)));
    let stock = stranger(&dht).await;
    stock.put_mutable(item, None).await.expect("stored");
    assert_eq!(lonely.search().await, ids([1, 2]));
}

#[tokio::test]
async fn a_lone_record_that_was_replaced_is_written_again() {
    let dht = like_the_public_one().await;
    let mut lonely = Lonely::settled(&dht, topic("alone")).await;
    let keys = directory::SlotKeys::derive(&lonely.topic.directory_key, Slot::first(AT));
    let key = n0_mainline::SigningKey::from_bytes(keys.signing_seed());
    let other = stranger(&dht).await;
    let seq = i64::try_from(lonely.now.0).expect("a time of this century");
    let item = MutableItem::new(&key, b"nonsense", seq, None);
    other.put_mutable(item, None).await.expect("stored");
    lonely.announce().await;
    assert!(found(&dht, &lonely.topic, AT).await.is_empty());
    // A member that never searches, as at an invite's rendezvous point, polls when it publishes.
    lonely.pass(4 * 60).await;
    lonely.announce().await;
    assert_eq!(found(&dht, &lonely.topic, AT).await, ids([1]));
}

#[tokio::test]
async fn values_that_are_no_records_are_counted_and_passed_over() {
    let dht = PrivateDht::start(20, None).await.expect("free ports");
    let reader = tracker(&dht, 2);
    let vandal = stranger(&dht).await;

    // Everybody who knows the topic id knows the slot's key, but not the secret.
    let topic = TopicId::from_hash(&TOPIC.0);
    let slot = |minute, value: &[u8]| {
        let salt = salt(&topic, minute);
        MutableItem::new(
            &signing_keypair(&topic, minute),
            value,
            i64::MAX,
            Some(&salt),
        )
    };
    let other = SlotKeys::derive(TOPIC, &[0x77; 32], MINUTE);
    let foreign = encode_record(&other, &secret(9), &[]).expect("sizes fit");
    for (minute, value) in [
        (MINUTE, b"rubbish".to_vec()),
        (MINUTE + 1, vec![0xff; 900]),
        (MINUTE + 2, foreign),
    ] {
        vandal
            .put_mutable(slot(minute, &value), None)
            .await
            .expect("stored");
        assert_eq!(first_record(&reader, minute).await, None);
    }
    assert_eq!(
        reader.stats().invalid,
        3,
        "each value once, not once per node"
    );
    assert_eq!(reader.stats().records, 0);

    // The slot still works for members.
    let writer = tracker(&dht, 1);
    writer
        .publish(TOPIC, &SECRET, MINUTE, &[], deadline())
        .await
        .expect("stored");
    let record = first_record(&reader, MINUTE).await.expect("a record");
    assert_eq!(record.publisher, secret(1).public());
}

#[tokio::test]
async fn publishing_beyond_the_rate_is_refused_with_a_time() {
    let dht = PrivateDht::start(5, None).await.expect("free ports");
    let tracker = tracker_on(client(&dht), 1, PutRate { per_minute: 2 });
    let started = Instant::now();
    for minute in [MINUTE, MINUTE + 1] {
        tracker
            .publish(TOPIC, &SECRET, minute, &[], deadline())
            .await
            .expect("within the rate");
    }
    // Too short to wait for the rate limit.
    let short = Duration::from_secs(5);
    let refused = tracker
        .publish(TOPIC, &SECRET, MINUTE + 2, &[], short)
        .await;
    match refused {
        Err(PublishError::Queue(PutQueueError::RateLimited { retry_after })) => {
            let rest_of_the_minute = Duration::from_secs(60).saturating_sub(started.elapsed());
            assert!(retry_after >= rest_of_the_minute, "{retry_after:?}");
        }
        other => panic!("{other:?}"),
    }
    // Another topic is not affected.
    let other = tracker.publish(SwarmId([0x33; 32]), &SECRET, MINUTE, &[], short);
    other.await.expect("its own rate");
}

#[tokio::test]
async fn the_same_slot_put_twice_at_once_is_put_in_turn() {
    let dht = PrivateDht::start(10, None).await.expect("free ports");
    let tracker = tracker(&dht, 1);
    let neighbours = [secret(5).public()];
    let (first, second) = tokio::join!(
        tracker.publish(TOPIC, &SECRET, MINUTE, &[], deadline()),
        tracker.publish(TOPIC, &SECRET, MINUTE, &neighbours, deadline()),
    );
    first.expect("stored");
    second.expect("stored after the first, not refused as a conflict");
    let seen = until("a record", || async {
        first_record(&self::tracker(&dht, 2), MINUTE)
            .await
            .is_some()
    });
    println!("seen after {:?}", seen.await);
}

fn direct(port: u16) -> TransportAddr {
    TransportAddr::Ip(SocketAddr::from((Ipv4Addr::LOCALHOST, port)))
}

fn relay() -> TransportAddr {
    TransportAddr::Relay("https://relay.example.org".parse().expect("a valid URL"))
}

fn lookup(dht: &PrivateDht, seed: u8, published: PublishedAddresses) -> DhtAddressLookup {
    let config = AddressLookupConfig {
        published,
        ..AddressLookupConfig::default()
    };
    DhtAddressLookup::new(client(dht), secret(seed), config, &CancellationToken::new())
}

/// All addresses that one resolve gives.
async fn resolve(lookup: &impl AddressLookup, seed: u8) -> BTreeSet<TransportAddr> {
    let mut items = lookup.resolve(secret(seed).public()).expect("it resolves");
    let mut found = BTreeSet::new();
    while let Some(item) = items.next().await {
        let item = item.expect("nodes answer");
        assert!(item.user_data().is_none(), "user data is never published");
        found.extend(item.addrs().cloned());
    }
    found
}

#[tokio::test]
async fn an_endpoint_is_found_by_its_id_and_the_first_packet_comes_at_once() {
    let mut dht = PrivateDht::start(30, None).await.expect("free ports");
    let alice = lookup(&dht, 1, PublishedAddresses::All);
    let bob = lookup(&dht, 2, PublishedAddresses::None);
    let mut data = EndpointData::from_iter([direct(4001), relay()]);
    data.set_user_data(Some(UserData::try_from("tags".to_owned()).expect("short")));
    alice.publish(&data);
    let expected = BTreeSet::from([direct(4001), relay()]);
    let published = until("the packet", || async {
        resolve(&bob, 1).await == expected
    })
    .await;

    // Dead nodes do not hide the packet. `lab dead-third` holds the time.
    dht.kill(10);
    let started = Instant::now();
    let mut items = bob.resolve(secret(1).public()).expect("it resolves");
    let first = items.next().await.expect("a packet").expect("nodes answer");
    println!(
        "addresses: published {published:?}, first packet {:?}",
        started.elapsed()
    );
    assert!(first.addrs().any(|address| *address == direct(4001)));
    assert_eq!(first.provenance(), "dht");

    // A change is published without waiting for the hour.
    alice.publish(&EndpointData::from_iter([direct(4002)]));
    until("the new address", || async {
        resolve(&bob, 1).await.contains(&direct(4002))
    })
    .await;
}

#[tokio::test]
async fn a_relay_reaches_those_who_look_for_the_endpoint_already() {
    let dht = PrivateDht::start(10, None).await.expect("free ports");
    let alice = lookup(&dht, 1, PublishedAddresses::All);
    let bob = lookup(&dht, 2, PublishedAddresses::None);
    alice.publish(&EndpointData::from_iter([direct(4001)]));
    until("the first packet", || async {
        let mut items = bob.resolve(secret(1).public()).expect("it resolves");
        items.next().await.is_some()
    })
    .await;

    let mut items = bob.resolve(secret(1).public()).expect("it resolves");
    let first = items.next().await.expect("a packet").expect("nodes answer");
    assert_eq!(first.addrs().collect::<Vec<_>>(), [&direct(4001)]);
    alice.publish(&EndpointData::from_iter([direct(4001), relay()]));
    let second = timeout(deadline(), items.next()).await.expect("it ends");
    let second = second.expect("another packet").expect("nodes answer");
    assert!(second.addrs().any(|address| *address == relay()));
    // A whole packet has no successor to wait for.
    assert!(items.next().await.is_none());
}

#[tokio::test]
async fn an_endpoint_without_relays_does_not_wait_for_the_relay_of_another() {
    let dht = PrivateDht::start(10, None).await.expect("free ports");
    let alice = lookup(&dht, 1, PublishedAddresses::All);
    let config = AddressLookupConfig {
        uses_relays: false,
        ..AddressLookupConfig::default()
    };
    let client = client(&dht);
    let stop = CancellationToken::new();
    let bob = DhtAddressLookup::new(client.clone(), secret(2), config, &stop);
    alice.publish(&EndpointData::from_iter([direct(4001)]));
    until("the packet", || async {
        !resolve(&bob, 1).await.is_empty()
    })
    .await;

    let lookups = || client.lookup_times().counts.iter().sum::<u64>();
    let before = lookups();
    assert_eq!(resolve(&bob, 1).await, BTreeSet::from([direct(4001)]));
    assert_eq!(lookups() - before, 1);
}

#[tokio::test]
async fn only_what_the_filter_lets_through_is_published() {
    let dht = PrivateDht::start(10, None).await.expect("free ports");
    let reader = lookup(&dht, 9, PublishedAddresses::None);
    let data = EndpointData::from_iter([direct(4001), relay()]);
    let relay_only = lookup(&dht, 1, PublishedAddresses::Relay);
    relay_only.publish(&data);
    let direct_only = lookup(&dht, 2, PublishedAddresses::Direct);
    direct_only.publish(&data);
    let nothing = lookup(&dht, 3, PublishedAddresses::None);
    nothing.publish(&data);
    until("the relay", || async {
        resolve(&reader, 1).await == BTreeSet::from([relay()])
    })
    .await;
    until("the address", || async {
        resolve(&reader, 2).await == BTreeSet::from([direct(4001)])
    })
    .await;
    assert!(resolve(&reader, 3).await.is_empty());
}

#[tokio::test]
async fn the_reference_crate_and_we_read_each_other() {
    let dht = PrivateDht::start(10, None).await.expect("free ports");
    let reference = |seed: u8| {
        let mut builder = Dht::builder();
        builder.bootstrap(&dht.bootstrap()).port(0);
        ReferenceLookup::builder()
            .dht_builder(builder)
            .secret_key(secret(seed))
            .addr_filter(AddrFilter::unfiltered())
            .build()
            .expect("a socket")
    };
    let data = EndpointData::from_iter([direct(4001), relay()]);
    let expected = BTreeSet::from([direct(4001), relay()]);

    let ours = lookup(&dht, 1, PublishedAddresses::All);
    ours.publish(&data);
    let theirs = reference(2);
    theirs.publish(&data);
    until("theirs by us", || async {
        resolve(&ours, 2).await == expected
    })
    .await;
    until("ours by theirs", || async {
        resolve(&theirs, 1).await == expected
    })
    .await;
}

#[tokio::test]
async fn a_lookup_without_a_network_says_so() {
    let config = DhtConfig {
        bootstrap: vec!["nowhere.invalid:6881".to_owned()],
        known_nodes: Vec::new(),
    };
    let client = DhtClient::start(config, &CancellationToken::new());
    let tracker = tracker_on(client, 1, PutRate::default());
    let limit = Duration::from_secs(3);
    let outcome = timeout(
        deadline(),
        tracker.slot_records(TOPIC, &SECRET, MINUTE, limit),
    )
    .await
    .expect("it keeps its limit");
    match outcome {
        Err(DhtError::NotReady(Some(cause))) => {
            assert!(cause.contains("nowhere.invalid"), "{cause}")
        }
        other => panic!("{other:?}"),
    }
}
