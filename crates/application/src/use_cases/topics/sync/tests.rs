//! Tests that the request `topic.sync` ends as soon as it can, and calls a topic complete only if it is.

use std::time::Duration;

use kukuri_domain::{TopicKeys, TopicName, TopicRef};
use tokio::time::Instant;

use crate::{
    Client, Code,
    client::ReadQuery,
    ports::{PeerContact, TopicBook as _},
    testing::{
        eventually,
        network::{Hub, address_of},
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
    },
    use_cases::preferences::write,
    views::Standing,
};

const TIMEOUT: Duration = Duration::from_secs(100);

struct Member {
    profile: FakeProfile,
    client: Client,
    _node: FakeNode,
}

impl Member {
    async fn new(hub: &Hub, known: Option<&Self>) -> Self {
        Self::with(FakeProfile::default(), hub, known).await
    }

    async fn with(profile: FakeProfile, hub: &Hub, known: Option<&Self>) -> Self {
        let node = profile.start(hub, &FakeLink::default()).await;
        let client = node.client.clone();
        if let Some(peer) = known.map(|other| other.client.peer_id()) {
            let book = profile.book();
            let id = TopicKeys::public(name("lobby")).id;
            let contact = PeerContact::Reached(vec![address_of(peer)]);
            let stored = book.record_contact(id, peer, contact, client.now()).await;
            stored.expect("stored");
        }
        client.join(name("lobby")).await.expect("joined");
        Self {
            profile,
            client,
            _node: node,
        }
    }

    /// Returns `met` and `complete` for each topic, and whether it took until the timeout.
    async fn sync(&self, topic: Option<&str>) -> (Vec<(bool, bool)>, bool) {
        let topic = topic.map(|topic| name(topic).into());
        let began = Instant::now();
        let views = self.client.sync(topic, TIMEOUT.as_secs() * 1_000).await;
        let views = views.expect("synced").into_iter();
        let outcomes = views.map(|view| (view.met, view.complete)).collect();
        (outcomes, began.elapsed() >= TIMEOUT)
    }

    async fn post(&self, topic: &str, text: &str) {
        self.client.post(name(topic), text).await.expect("posted");
    }

    async fn count(&self, topic: &str) -> usize {
        let page = self.client.read(ReadQuery::newest(name(topic), 9)).await;
        page.expect("read").posts.len()
    }
}

fn name(text: &str) -> TopicName {
    text.parse().expect("a name")
}

/// Two members of the public `lobby` and the private `den`.
async fn two(hub: &Hub) -> (Member, Member) {
    let ann = Member::new(hub, None).await;
    let bob = Member::new(hub, Some(&ann)).await;
    let founded = ann.client.create_private(name("den")).await;
    founded.expect("founded");
    let invite = ann.client.invite(name("den"), true, None).await;
    let invite = invite.expect("invited");
    let accepted = bob.client.accept(&invite.ticket).await;
    accepted.expect("accepted");
    eventually("bob is in", async || {
        let view = bob.client.topic(name("den")).await.expect("joined");
        (view.standing == Some(Standing::In)).then_some(())
    })
    .await;
    (ann, bob)
}

#[tokio::test(start_paused = true)]
async fn it_delivers_and_fetches_posts_and_statements() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let one = ann.client.peer_id();
    let other = bob.client.peer_id();
    hub.set_connected(one, other, false);
    for topic in ["den", "lobby"] {
        ann.post(topic, "from ann").await;
        bob.post(topic, "from bob").await;
    }
    let invite = ann.client.invite(name("den"), false, None).await;
    let invite = invite.expect("invited").id;
    assert_eq!(bob.sync(None).await, (vec![(false, false); 2], true));

    hub.set_connected(one, other, true);
    assert_eq!(bob.sync(None).await, (vec![(true, true); 2], false));
    for topic in ["den", "lobby"] {
        assert_eq!((ann.count(topic).await, bob.count(topic).await), (2, 2));
    }
    let invites = bob.client.invites(name("den")).await.expect("listed");
    assert!(invites.iter().any(|one| one.id == invite), "{invites:?}");
}

#[tokio::test(start_paused = true)]
async fn an_earlier_agreement_does_not_hide_a_post_that_gossip_lost() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    assert_eq!(bob.sync(Some("lobby")).await, (vec![(true, true)], false));
    hub.set_loses_messages(true);
    ann.post("lobby", "lost").await;
    let began = Instant::now();
    assert_eq!(bob.sync(Some("lobby")).await, (vec![(true, true)], false));
    assert_eq!(bob.count("lobby").await, 1);
    assert!(began.elapsed() < Duration::from_secs(1), "it asks at once");
}

#[tokio::test(start_paused = true)]
async fn a_member_who_cannot_store_a_post_is_met_but_not_complete() {
    let (ann, bob) = two(&Hub::new()).await;
    ann.profile.store().set_room(Some(0));
    bob.post("lobby", "no room").await;
    assert_eq!(bob.sync(Some("lobby")).await, (vec![(true, false)], true));
}

#[tokio::test(start_paused = true)]
async fn it_does_not_wait_where_nobody_can_come() {
    let ann = Member::new(&Hub::new(), None).await;
    let founded = ann.client.create_private(name("den")).await;
    founded.expect("founded");
    assert_eq!(ann.sync(Some("den")).await, (vec![(false, false)], false));

    let unknown = Some(TopicRef::from(name("nowhere")));
    let failed = ann.client.sync(unknown, u64::MAX).await.err();
    assert_eq!(failed.map(|failure| failure.code), Some(Code::NotJoined));
}

#[tokio::test(start_paused = true)]
async fn a_full_topic_waits_for_posts_but_not_for_what_it_refuses() {
    let hub = Hub::new();
    let ann = Member::new(&hub, None).await;
    let write = async |key: &str| {
        let change = write(key, Some("x".repeat(3_000))).expect("an entry");
        let written = ann.client.write_entries(&name("lobby"), vec![change]).await;
        written.expect("written");
    };
    for key in 0..10 {
        write(&key.to_string()).await;
    }
    let mut small = FakeProfile::default();
    (small.topic_bytes_max, small.limit_bytes_least) = (Some(20_000), 20_000);
    let bob = Member::with(small, &hub, Some(&ann)).await;
    eventually("bob's topic is full", async || {
        let view = bob.client.topic(name("lobby")).await.expect("joined");
        view.limits.filter(|limits| limits.is_full)
    })
    .await;
    write("is refused").await;
    for round in 0..40 {
        ann.post("lobby", &round.to_string()).await;
    }
    assert_eq!(bob.sync(Some("lobby")).await, (vec![(true, false)], false));

    hub.set_loses_messages(true);
    ann.profile.store().set_room(Some(0));
    bob.post("lobby", "no room").await;
    assert_eq!(bob.sync(Some("lobby")).await, (vec![(true, false)], true));
}
