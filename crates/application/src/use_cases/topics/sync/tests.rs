//! Tests that the request `topic.sync` ends as soon as it can, and calls a topic complete only if it is.

use std::time::Duration;

use kukuri_domain::{TopicKeys, TopicName, TopicRef};
use tokio::time::{Instant, sleep};

use crate::{
    Client, Code,
    client::{
        EntryQuery, ReadQuery,
        syncing::{Basis, Patience, Purpose, Shortfall, When},
    },
    erase,
    ports::{PeerContact, TopicBook as _},
    testing::{
        eventually,
        network::{Hub, address_of},
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
    },
    use_cases::account::preferences::write,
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

    /// What a sync with the default patience, or with `wait` seconds, leaves undone.
    async fn shortfall(
        &self,
        purpose: Purpose,
        topic: Option<&str>,
        wait: Option<u64>,
    ) -> Option<Shortfall> {
        let topic = topic.map(|topic| name(topic).into());
        let synced = self.client.sync_for(purpose, topic, Patience::of(wait, 15));
        synced.await.expect("synced").shortfall()
    }

    async fn put(&self, key: &str, value: &str) {
        let change = write(key, Some(value.to_owned())).expect("an entry");
        let written = self.client.write_entries(name("den"), vec![change]).await;
        written.expect("written");
    }

    async fn count_values(&self, prefix: &str) -> usize {
        let query = EntryQuery::first_page(name("den"), prefix, 1_000);
        let page = self.client.entries(&query).await;
        page.expect("read").entries.len()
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

    // New posts do not keep a stalled sync going.
    let began = Instant::now();
    let chatting = async {
        for _ in 0..30 {
            sleep(Duration::from_secs(10)).await;
            bob.post("lobby", "no room either").await;
        }
    };
    tokio::select! {
        shortfall = bob.shortfall(Purpose::Everything, None, None) => {
            assert_eq!(shortfall, Some(Shortfall::Incomplete));
        }
        () = chatting => panic!("it does not end"),
    }
    assert!(began.elapsed() < TIMEOUT);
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
    let shortfall = async |purpose| bob.shortfall(purpose, Some("lobby"), None).await;
    assert_eq!(shortfall(Purpose::Everything).await, None);
    assert_eq!(
        shortfall(Purpose::FreshValues).await,
        Some(Shortfall::Incomplete)
    );

    hub.set_loses_messages(true);
    ann.profile.store().set_room(Some(0));
    bob.post("lobby", "no room").await;
    assert_eq!(bob.sync(Some("lobby")).await, (vec![(true, false)], true));
}

/// Ann has 120 large values that Bob lacks, and each call between them takes four seconds.
async fn two_on_a_slow_line(hub: &Hub) -> (Member, Member) {
    let (ann, bob) = two(hub).await;
    hub.set_connected(ann.client.peer_id(), bob.client.peer_id(), false);
    for key in 0..120 {
        ann.put(&key.to_string(), &"x".repeat(60_000)).await;
    }
    hub.set_loses_messages(true);
    hub.set_dial_delay(Duration::from_secs(4));
    hub.set_connected(ann.client.peer_id(), bob.client.peer_id(), true);
    eventually("they have met again", async || {
        let view = bob.client.topic(name("den")).await.expect("joined");
        (view.neighbours > 0).then_some(())
    })
    .await;
    (ann, bob)
}

#[tokio::test(start_paused = true)]
async fn on_a_slow_line_it_goes_on_unless_the_user_has_set_a_time() {
    let (_ann, bob) = two_on_a_slow_line(&Hub::new()).await;
    let den = name("den").into();
    let brief = Patience::of(Some(5), 15);
    let refused = bob.client.sync_before_write(&den, When::Always, brief);
    assert_eq!(refused.await.map_err(|it| it.code), Err(Code::Network));
    assert_eq!(
        bob.shortfall(Purpose::FreshValues, Some("den"), Some(5))
            .await,
        Some(Shortfall::Incomplete)
    );
    let began = Instant::now();
    let shortfall = bob.shortfall(Purpose::Everything, Some("den"), None).await;
    assert_eq!((shortfall, bob.count_values("").await), (None, 120));
    assert!(began.elapsed() > Duration::from_secs(15));
}

#[tokio::test(start_paused = true)]
async fn it_goes_on_while_a_member_fetches_and_says_who_has_it() {
    let (ann, bob) = two_on_a_slow_line(&Hub::new()).await;
    let den = name("den").into();
    let patience = Patience::of(None, 10);
    let handing = ann
        .client
        .sync_after_write(&den, Basis::Synced, &[], patience);
    let handover = handing.await.expect("synced");
    assert!(handover.is_confirmed && handover.cut_off.is_none());
    let held_by = Vec::from_iter(handover.held_by.iter().map(|it| it.pubkey));
    assert_eq!(held_by, [bob.client.author()]);
    assert_eq!(bob.count_values("").await, 120);
}

#[tokio::test(start_paused = true)]
async fn a_member_who_never_stops_writing_does_not_keep_it_incomplete() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    hub.set_loses_messages(true);
    hub.set_dial_delay(Duration::from_millis(300));
    ann.put("old", "1").await;
    let writing = async {
        for key in 0..u64::MAX {
            ann.put(&format!("new/{key}"), "1").await;
            sleep(Duration::from_millis(200)).await;
        }
    };
    tokio::select! {
        shortfall = bob.shortfall(Purpose::FreshValues, Some("den"), Some(20)) => assert_eq!(shortfall, None),
        () = writing => {}
    }
    assert_eq!(bob.count_values("old").await, 1);
}

#[tokio::test(start_paused = true)]
async fn a_stranger_does_not_make_up_for_an_undelivered_private_message() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let _stranger = Member::new(&hub, Some(&ann)).await;
    ann.post("den", "delivered").await;
    let undelivered = async || {
        let preview = erase::preview(&ann.profile).await.expect("it exists");
        let listed = ann.client.undelivered().await.expect("listed");
        assert_eq!(preview.undelivered.as_ref(), Some(&listed));
        Vec::from_iter(listed.into_iter().map(|it| (it.topic, it.count)))
    };
    let sync = async || ann.shortfall(Purpose::Everything, None, None).await;
    assert_eq!(sync().await, None);
    hub.set_connected(ann.client.peer_id(), bob.client.peer_id(), false);
    assert_eq!((sync().await, undelivered().await), (None, vec![]));

    // Nobody waits for what is written in a topic without other people.
    let founded = ann.client.create_private(name("diary")).await;
    founded.expect("founded");
    ann.post("diary", "for me").await;
    ann.post("den", "only here").await;
    ann.put("door", "1234").await;
    assert_eq!(sync().await, Some(Shortfall::Undelivered));
    assert_eq!(undelivered().await, [(name("den"), 2)]);
    assert_eq!(ann.shortfall(Purpose::Mailbox, None, None).await, None);

    hub.set_connected(ann.client.peer_id(), bob.client.peer_id(), true);
    assert_eq!(ann.sync(Some("den")).await, (vec![(true, true)], false));
    eventually("the receipts are stored", async || {
        undelivered().await.is_empty().then_some(())
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn a_title_a_description_a_pin_and_a_timer_count_as_undelivered() {
    const DAY_MS: u64 = 24 * 60 * 60_000;
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let client = &ann.client;
    let post = client.post(name("den"), "pin me").await.expect("posted");
    assert_eq!(ann.sync(Some("den")).await, (vec![(true, true)], false));
    eventually("the receipts are stored", async || {
        let listed = client.undelivered().await.expect("listed");
        listed.is_empty().then_some(())
    })
    .await;

    hub.set_connected(client.peer_id(), bob.client.peer_id(), false);
    client.set_title(name("den"), "Den").await.expect("set");
    client
        .set_description(name("den"), "Ours")
        .await
        .expect("set");
    client
        .set_pin(name("den"), post.event.id(), true)
        .await
        .expect("set");
    client.set_timer(name("den"), DAY_MS).await.expect("set");
    // The node writes the other reserved keys by itself.
    let internal = write(".kukuri/later", Some("1".to_owned())).expect("an entry");
    let written = client.write_any_entries(name("den"), vec![internal]);
    written.await.expect("written");

    let views = client.sync(Some(name("den").into()), 1_000).await;
    assert_eq!(views.expect("synced")[0].undelivered, 4);
    assert_eq!(client.undelivered().await.expect("listed")[0].count, 4);
}

#[tokio::test(start_paused = true)]
async fn the_age_of_the_last_sync_is_recorded_without_a_request() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let age = async || bob.client.sync_age_ms(name("den")).await.expect("read");
    assert_eq!(age().await, None);
    sleep(Duration::from_secs(60)).await;
    hub.set_connected(ann.client.peer_id(), bob.client.peer_id(), false);
    sleep(Duration::from_secs(20 * 60)).await;
    assert_eq!(age().await.map(|ms| ms / 60_000), Some(20));
}
