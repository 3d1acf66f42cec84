//! Tests of who is shown as online, as typing and as having read a post, between whole nodes on fake ports.

use std::{sync::Arc, time::Duration};

use kukuri_domain::{AuthorId, EventId, TopicName, UnixMs};
use tokio::time::{Instant, sleep, timeout};

use crate::{
    Client, Code,
    catalogue::causes::Cause,
    ports::TopicBook as _,
    testing::{
        clock::TokioClock,
        eventually,
        network::{Hub, Request},
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
    },
    views::{Changed, PresenceView, Standing},
};

const SECOND: Duration = Duration::from_secs(1);

fn home() -> TopicName {
    "home".parse().expect("a name")
}

struct Member {
    profile: FakeProfile,
    client: Client,
    node: FakeNode,
}

impl Member {
    async fn start(hub: &Hub, profile: FakeProfile) -> Self {
        let node = profile.start(hub, &FakeLink::default()).await;
        Self {
            profile,
            client: node.client.clone(),
            node,
        }
    }

    async fn presence(&self) -> PresenceView {
        self.client.presence().await.expect("answered")
    }

    /// Reads the presence after each event, as the window does. Returns how long it took to become so.
    async fn until(&self, is_so: impl Fn(&PresenceView) -> bool) -> Duration {
        let began = Instant::now();
        let mut events = self.client.subscribe_all().await.expect("subscribed");
        let changes = async {
            while !is_so(&self.presence().await) {
                while events.next().await.expect("it runs").changed != Some(Changed::Presence) {}
            }
        };
        timeout(120 * SECOND, changes).await.expect("it becomes so");
        began.elapsed()
    }

    async fn post(&self, text: &str) -> (EventId, UnixMs) {
        let post = self.client.post(home(), text).await.expect("posted");
        (post.event.id(), post.event.order().at())
    }

    /// Waits for a post, and reads up to it.
    async fn read(&self, post: EventId) {
        let read = async || self.client.mark_read(home(), post).await.ok();
        eventually("the post arrives", read).await;
    }

    async fn readers(&self) -> Vec<(AuthorId, UnixMs)> {
        let read = self.presence().await.read.into_iter();
        read.map(|it| (it.person, it.until)).collect()
    }

    async fn press_key(&self) {
        self.client.set_typing(home(), true).await.expect("told");
    }
}

fn online(count: usize) -> impl Fn(&PresenceView) -> bool {
    move |view| view.people.iter().filter(|it| it.is_online).count() == count
}

/// Three members who see each other. The first and the last have no connection.
async fn family(hub: &Hub) -> [Member; 3] {
    let start = || Member::start(hub, FakeProfile::default());
    let ann = start().await;
    let bob = start().await;
    let cat = start().await;
    hub.set_connected(ann.client.peer_id(), cat.client.peer_id(), false);
    bob.client.create_private(home()).await.expect("founded");
    for Member { client, .. } in [&ann, &cat] {
        let invite = bob.client.invite(home(), true, None).await;
        let accepted = client.accept(&invite.expect("invited").ticket).await;
        accepted.expect("accepted");
        eventually("the newcomer is in", async || {
            let view = client.topic(home()).await.expect("joined");
            (view.standing == Some(Standing::In)).then_some(())
        })
        .await;
    }
    for member in [&ann, &bob, &cat] {
        member.until(online(2)).await;
    }
    [ann, bob, cat]
}

#[tokio::test(start_paused = true)]
async fn a_member_who_is_no_neighbour_is_online_until_they_quit() {
    let hub = Hub::new();
    let [ann, _bob, cat] = family(&hub).await;
    sleep(600 * SECOND).await;
    assert_eq!(ann.client.peers(home()).await.expect("joined").len(), 1);
    let of_cat = |view: PresenceView| {
        let mut people = view.people.into_iter();
        people
            .find(|it| it.person == cat.client.author())
            .expect("seen")
    };
    let seen = of_cat(ann.presence().await);
    assert_eq!(
        (seen.online_devices, seen.last_seen),
        (vec![cat.client.peer_id()], None)
    );
    let members = ann.client.members(home()).await.expect("joined").members;
    let now = Some(ann.client.now());
    let devices = members.iter().flat_map(|member| &member.devices);
    assert_eq!(devices.filter(|it| it.last_seen == now).count(), 2);

    cat.node.stop().await;
    assert!(ann.until(online(1)).await < 2 * SECOND);
    let gone_at = Some(ann.client.now());
    let counters = ann.client.topic(home()).await.expect("joined").counters;
    assert_eq!((counters.foreign, counters.malformed), (0, 0));

    sleep(60 * SECOND).await;
    ann.node.stop().await;
    let ann = Member::start(&hub, ann.profile).await;
    let seen = of_cat(ann.presence().await);
    assert_eq!((seen.is_online, seen.last_seen), (false, gone_at));

    ann.client.leave(home()).await.expect("left");
    ann.node.stop().await;
    let records = ann.profile.book().list_records("").await.expect("readable");
    assert_eq!(records.get("presence/last-seen"), None);
}

#[tokio::test(start_paused = true)]
async fn nobody_was_last_seen_in_the_future() {
    let hub = Hub::new();
    let [ann, bob, cat] = family(&hub).await;
    let a_day_ago = UnixMs(ann.client.now().0 - 24 * 60 * 60 * 1_000);
    let mut profile = ann.profile;
    for node in [ann.node, bob.node, cat.node] {
        node.stop().await;
    }
    profile.clock = Arc::new(TokioClock::new(a_day_ago));
    let ann = Member::start(&hub, profile).await;
    let people = ann.presence().await.people;
    assert_eq!(
        Vec::from_iter(people.iter().map(|it| it.last_seen)),
        [None, None]
    );
}

#[tokio::test(start_paused = true)]
async fn a_removed_member_neither_is_online_nor_sees_anybody() {
    let hub = Hub::new();
    let [ann, bob, cat] = family(&hub).await;
    let removed = bob.client.remove_member(home(), cat.client.author(), None);
    removed.await.expect("removed");
    assert!(ann.until(online(1)).await < 2 * SECOND);
    cat.until(online(0)).await;

    // The two who stay have moved to a new epoch.
    sleep(60 * SECOND).await;
    bob.press_key().await;
    assert!(ann.until(|view| view.typing.len() == 1).await < SECOND);
    assert_eq!(cat.presence().await.typing, []);
}

#[tokio::test(start_paused = true)]
async fn without_a_network_nobody_is_online_and_explain_says_why() {
    let hub = Hub::new();
    let [ann, bob, _cat] = family(&hub).await;
    let device = ann.client.peer_id();
    for (is_unplugged, count) in [(true, 0), (false, 2), (true, 0)] {
        hub.set_unplugged(device, is_unplugged);
        ann.client.look_again().await.expect("it runs");
        assert!(ann.until(online(count)).await < 3 * SECOND);
        sleep(20 * SECOND).await;
        assert!(online(count)(&ann.presence().await));
    }
    hub.set_connected(device, bob.client.peer_id(), false);
    eventually("explain names the network", async || {
        let explained = ann.client.explain(home()).await.expect("joined");
        (explained.conclusion.diagnosis == Some(Cause::NoNetwork.into())).then_some(())
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn typing_reaches_all_and_ends_after_six_seconds() {
    let hub = Hub::new();
    let [ann, bob, cat] = family(&hub).await;
    bob.client.mute(cat.client.author()).await.expect("muted");
    cat.press_key().await;
    assert!(ann.until(|view| !view.typing.is_empty()).await < SECOND);
    let typing = ann.presence().await.typing;
    let typing: Vec<_> = typing
        .iter()
        .map(|it| (it.topic_id, it.author.pubkey))
        .collect();
    let id = ann.client.topic(home()).await.expect("joined").id;
    assert_eq!(typing, [(id, cat.client.author())]);
    assert_eq!(bob.presence().await.typing, [], "bob has muted cat");
    assert_eq!(cat.presence().await.typing, []);

    let lasted = ann.until(|view| view.typing.is_empty()).await;
    assert!((5_900..=6_100).contains(&lasted.as_millis()), "{lasted:?}");
}

#[tokio::test(start_paused = true)]
async fn the_setting_ends_typing_both_ways_and_outlasts_a_restart() {
    let hub = Hub::new();
    let [ann, bob, _cat] = family(&hub).await;
    ann.press_key().await;
    bob.until(|view| !view.typing.is_empty()).await;
    ann.client.share_typing(false).await.expect("stored");
    assert!(bob.until(|view| view.typing.is_empty()).await < SECOND);

    ann.node.stop().await;
    let ann = Member::start(&hub, ann.profile).await;
    ann.until(online(2)).await;
    // The reports of the new links are over by then.
    sleep(30 * SECOND).await;
    let broadcasts = || {
        let requests = hub.requests(ann.client.peer_id()).into_iter();
        requests
            .filter(|it| matches!(it, Request::Broadcast(..)))
            .count()
    };
    let before = broadcasts();
    ann.press_key().await;
    bob.press_key().await;
    sleep(SECOND).await;
    let view = ann.presence().await;
    assert_eq!((view.shares_typing, view.typing), (false, vec![]));
    assert_eq!(broadcasts(), before);

    ann.client.share_typing(true).await.expect("stored");
    assert!(ann.until(|view| view.typing.len() == 1).await < SECOND);
}

#[tokio::test(start_paused = true)]
async fn a_public_topic_refuses_typing() {
    let ann = Member::start(&Hub::new(), FakeProfile::default()).await;
    ann.client.join_public(home()).await.expect("joined");
    let refused = ann.client.set_typing(home(), true).await;
    assert_eq!(refused.expect_err("it is public").code, Code::NotPrivate);
}

#[tokio::test(start_paused = true)]
async fn a_person_is_active_only_while_a_front_end_says_so() {
    let hub = Hub::new();
    let [ann, _bob, cat] = family(&hub).await;
    let active = |count: usize| {
        move |view: &PresenceView| view.people.iter().filter(|it| it.is_active).count() == count
    };
    assert!(active(0)(&ann.presence().await));
    cat.client.set_active(true).await.expect("told");
    assert!(ann.until(active(1)).await < SECOND);
    let lasted = ann.until(active(0)).await;
    assert!((59..=60).contains(&lasted.as_secs()), "{lasted:?}");

    cat.client.set_active(true).await.expect("told");
    ann.until(active(1)).await;
    cat.client.set_active(false).await.expect("told");
    assert!(ann.until(active(0)).await < SECOND);
    let stopped_at = ann.client.now();
    ann.node.stop().await;
    let ann = Member::start(&hub, ann.profile).await;
    ann.until(online(2)).await;
    let people = ann.presence().await.people.into_iter();
    let last = people.filter_map(|it| Some((it.person, it.last_active?)));
    assert_eq!(Vec::from_iter(last), [(cat.client.author(), stopped_at)]);
}

#[tokio::test(start_paused = true)]
async fn a_read_mark_reaches_an_absent_author_through_a_third_member() {
    let hub = Hub::new();
    let [ann, bob, cat] = family(&hub).await;
    let (first, written_at) = ann.post("dinner?").await;
    ann.post("at six").await;
    sleep(10 * SECOND).await;
    assert_eq!(ann.readers().await, [], "having is not reading");
    ann.node.stop().await;
    cat.read(first).await;
    sleep(SECOND).await;
    let expected = [(cat.client.author(), written_at)];
    cat.node.stop().await;

    let ann = Member::start(&hub, ann.profile).await;
    ann.until(|view| !view.read.is_empty()).await;
    assert_eq!(ann.readers().await, expected);
    assert_eq!(bob.readers().await, []);
    bob.node.stop().await;
    ann.node.stop().await;
    let ann = Member::start(&hub, ann.profile).await;
    assert_eq!(ann.readers().await, expected);
}

#[tokio::test(start_paused = true)]
async fn the_setting_ends_read_marks_both_ways() {
    let hub = Hub::new();
    let [ann, bob, _cat] = family(&hub).await;
    let (of_ann, _) = ann.post("dinner?").await;
    bob.read(of_ann).await;
    assert!(ann.until(|view| view.read.len() == 1).await < SECOND);

    ann.client.share_reading(false).await.expect("stored");
    ann.node.stop().await;
    let ann = Member::start(&hub, ann.profile).await;
    ann.until(online(2)).await;
    let (of_bob, written_at) = bob.post("yes").await;
    ann.read(of_bob).await;
    sleep(30 * SECOND).await;
    assert!(!ann.presence().await.shares_reading);
    assert_eq!((ann.readers().await, bob.readers().await), (vec![], vec![]));

    ann.client.share_reading(true).await.expect("stored");
    ann.read(of_bob).await;
    bob.until(|view| !view.read.is_empty()).await;
    assert_eq!(bob.readers().await, [(ann.client.author(), written_at)]);
}

#[tokio::test(start_paused = true)]
async fn a_topic_is_new_to_somebody_who_came_after_its_posts_until_they_read() {
    let hub = Hub::new();
    let [ann, bob, _cat] = family(&hub).await;
    let (post, _) = bob.post("before Dan").await;
    sleep(10 * SECOND).await;
    let profile = FakeProfile::with_clock(bob.profile.clock.clone());
    let dan = Member::start(&hub, profile).await;
    let invite = bob.client.invite(home(), true, None).await;
    let accepted = dan.client.accept(&invite.expect("invited").ticket).await;
    accepted.expect("accepted");
    sleep(60 * SECOND).await;
    assert!(!ann.client.is_new_topic(home()).await.expect("joined"));
    assert!(dan.client.is_new_topic(home()).await.expect("joined"));
    dan.read(post).await;
    assert!(!dan.client.is_new_topic(home()).await.expect("joined"));
}
