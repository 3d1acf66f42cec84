//! Tests of disappearing messages: setting a private topic's timer, and what happens when a post expires.

use std::sync::Arc;

use kukuri_domain::{
    EntryValue, UnixMs,
    timer::{TIMER_KEY, Timer},
};

use super::*;
use crate::{
    Failure, catalogue::problems::PostProblem, ports::EventLog as _, testing::clock::TokioClock,
    views::TopicEvent,
};

const DAY: u64 = Timer::DAY.ms();
const WEEK: u64 = Timer::WEEK.ms();

/// Aya and Ken in the family, and Ken's clock.
async fn family(hub: &Hub) -> (Device, Device, Arc<TokioClock>) {
    let aya = Device::new(hub, "Aya", None).await;
    let clock = Arc::new(TokioClock::new(aya.client.now()));
    let ken = Device::start(FakeProfile::with_clock(clock.clone()), hub, None).await;
    aya.found_family(&[&ken]).await;
    (aya, ken, clock)
}

fn lifetime(post: &PostView) -> Option<u64> {
    Some(post.expires_at?.0 - post.event.order().created_at * 1_000)
}

fn a_day() -> EntryWrite {
    EntryWrite::new(
        TIMER_KEY.parse().expect("a key"),
        Some(EntryValue::Text("86400".into())),
    )
}

fn refusal(problem: PostProblem) -> Option<Failure> {
    Some(problem.into())
}

impl Device {
    async fn set_timer(&self, topic: &str, ms: u64) {
        self.client.set_timer(name(topic), ms).await.expect("set");
        settle().await;
    }

    async fn end_of(&self, id: EventId) -> Option<UnixMs> {
        let topic = self.topic(FAMILY).await.id;
        self.profile
            .store()
            .get(topic, vec![id])
            .await
            .expect("read")[0]
            .event
            .expires_at()
    }
}

#[tokio::test(start_paused = true)]
async fn a_post_gets_the_timer_that_its_writer_knows_and_passes_its_end_on() {
    let hub = Hub::new();
    let (aya, ken, _) = family(&hub).await;
    let earlier = aya.post(FAMILY, "earlier").await;
    aya.connect(&hub, &[&ken], false).await;
    ken.set_timer(FAMILY, WEEK).await;
    let unaware = aya.post(FAMILY, "unaware").await;
    let timed = ken.post(FAMILY, "timed").await;
    aya.connect(&hub, &[&ken], true).await;
    aya.set_timer(FAMILY, DAY).await;
    for (id, expected) in [(earlier, None), (unaware, None), (timed, Some(WEEK))] {
        for device in [&aya, &ken] {
            assert_eq!(lifetime(&device.find(FAMILY, id).await), expected);
        }
    }
    for (author, id) in [(&aya, earlier), (&ken, timed)] {
        let edit = author.client.edit(name(FAMILY), id, "new").await;
        let reaction = author.client.react(name(FAMILY), id, "+").await;
        for part in [edit, reaction] {
            assert_eq!(
                author.end_of(part.expect("sent").id).await,
                author.end_of(id).await
            );
        }
    }
    let query = EntryQuery {
        topic: name(FAMILY).into(),
        prefix: String::new(),
        after: None,
        limit: 9,
        containing: String::new(),
    };
    assert_eq!(ken.client.entries(query).await.expect("listed").entries, []);
}

#[tokio::test(start_paused = true)]
async fn a_post_that_has_missed_the_timer_is_marked_and_its_writer_is_told() {
    let hub = Hub::new();
    let (aya, ken, _) = family(&hub).await;
    let before = ken.post(FAMILY, "before").await;
    ken.connect(&hub, &[&aya], false).await;
    aya.set_timer(FAMILY, WEEK).await;
    let unaware = ken.post(FAMILY, "unaware").await;
    assert!(!ken.find(FAMILY, unaware).await.has_missed_timer);
    ken.connect(&hub, &[&aya], true).await;
    let timed = ken.post(FAMILY, "timed").await;
    let told = async || {
        let change = ken.topic(FAMILY).await.timer_change;
        change.expect("told").missed_posts
    };
    assert_eq!(told().await, [unaware]);

    settle().await;
    aya.client.set_timer(name(FAMILY), 0).await.expect("set");
    let after = aya.post(FAMILY, "after").await;
    settle().await;
    for device in [&aya, &ken] {
        for id in [before, unaware, timed, after] {
            let post = device.find(FAMILY, id).await;
            assert_eq!(post.has_missed_timer, id == unaware, "{}", post.text());
            assert_eq!(post.expires_at.is_some(), id == timed, "{}", post.text());
        }
    }

    let deleted = ken.client.delete(name(FAMILY), unaware).await;
    deleted.expect("deleted");
    assert_eq!(told().await, []);
    assert!(!ken.find(FAMILY, unaware).await.has_missed_timer);
}

#[tokio::test(start_paused = true)]
async fn no_post_misses_a_timer_that_a_fast_clock_has_switched_off_or_that_is_public() {
    let hub = Hub::new();
    let (aya, ken, clock) = family(&hub).await;
    aya.set_timer(FAMILY, WEEK).await;
    clock.set_ahead_ms(5 * 60_000);
    ken.set_timer(FAMILY, 0).await;
    let id = aya
        .post(FAMILY, "before the time that his clock shows")
        .await;
    let post = aya.find(FAMILY, id).await;
    assert_eq!((post.expires_at, post.has_missed_timer), (None, false));

    let written = aya
        .client
        .write_any_entries(name("lobby"), vec![a_day()])
        .await;
    written.expect("written");
    settle().await;
    let id = aya.post("lobby", "hi").await;
    assert!(!aya.find("lobby", id).await.has_missed_timer);
}

#[tokio::test(start_paused = true)]
async fn a_change_is_told_until_it_was_seen_and_stops_a_post_that_was_written_before() {
    let hub = Hub::new();
    let (aya, ken, _) = family(&hub).await;
    let laptop = aya.pair(&hub).await;
    aya.set_timer(FAMILY, WEEK).await;
    assert_eq!(aya.client.set_timer(name(FAMILY), WEEK).await, Ok(None));
    assert_eq!(aya.topic(FAMILY).await.timer_change, None);
    let change = ken.topic(FAMILY).await.timer_change.expect("told");
    assert_eq!(
        (change.by.pubkey, change.duration_ms),
        (aya.client.author(), WEEK)
    );
    let dismiss = || {
        ken.client
            .dismiss_timer_notices(name(FAMILY), Some(change.revision), 0)
    };
    dismiss().await.expect("dismissed");
    assert_eq!(ken.topic(FAMILY).await.timer_change, None);

    // Another device of hers may be in a thief's hands.
    laptop.set_timer(FAMILY, 0).await;
    dismiss().await.expect("dismissed");
    for device in [&aya, &ken] {
        let view = device.topic(FAMILY).await;
        assert_eq!(
            (view.timer, view.timer_change.expect("told").duration_ms),
            (None, 0)
        );
    }
    let post = |shown| {
        ken.client
            .publish_with_timer(name(FAMILY), "hi", None, Vec::new(), Some(shown))
    };
    assert_eq!(post(WEEK).await.err(), refusal(PostProblem::TimerChanged));
    assert_eq!(ken.topic(FAMILY).await.posts, 0);
    let posted = post(0).await.expect("posted");
    assert_eq!(posted.expires_at, None);
    let id = posted.event.id();
    let topic = &name(FAMILY);
    let client = &ken.client;
    let copies = |shown| {
        [
            client.quote_with_timer(topic, id, "look", None, Some(shown)),
            client.forward_with_timer(topic, id, topic, None, false, false, Some(shown)),
        ]
    };
    for copy in copies(WEEK) {
        assert_eq!(copy.await.err(), refusal(PostProblem::TimerChanged));
    }
    assert_eq!(ken.topic(FAMILY).await.posts, 1);
    for copy in copies(0) {
        assert_eq!(copy.await.expect("copied").expires_at, None);
    }
}

#[tokio::test(start_paused = true)]
async fn nothing_makes_a_lasting_copy() {
    let hub = Hub::new();
    let (aya, ken, _) = family(&hub).await;
    let topic = &name(FAMILY);
    let client = &aya.client;
    let lasting = aya.post(FAMILY, "lasting").await;
    aya.set_timer(FAMILY, DAY).await;
    let mut alerts = client.alerts().await.expect("a node");
    let timed = ken.post(FAMILY, "4711").await;
    let notified = async {
        loop {
            if let Alert::Notice(notice) = alerts.next().await.expect("a node") {
                return notice;
            }
        }
    };
    let notice = timeout(Duration::from_secs(60), notified)
        .await
        .expect("notified");
    assert_eq!((notice.post, notice.text), (Some(timed), None));

    let copies = |id| {
        [
            client.quote(topic, id, "look", None),
            client.quote(topic, id, "", None),
            client.forward(topic, id, topic, None, false, false),
        ]
    };
    for copy in copies(timed) {
        assert_eq!(copy.await.err(), refusal(PostProblem::CopyOfExpiringPost));
    }
    for copy in copies(lasting) {
        assert_eq!(lifetime(&copy.await.expect("copied")), Some(DAY));
    }
}

#[tokio::test(start_paused = true)]
async fn the_end_is_announced_and_takes_the_post_out_of_pins_and_replies() {
    let hub = Hub::new();
    let (aya, ken, clock) = family(&hub).await;
    let topic = &name(FAMILY);
    aya.set_timer(FAMILY, DAY).await;
    let id = aya.post(FAMILY, "4711").await;
    aya.set_timer(FAMILY, 0).await;
    let end = aya.end_of(id).await.expect("an end");
    ken.client.set_pin(topic, id, true).await.expect("pinned");
    let reply = ken.client.reply(topic, id, "thanks").await.expect("sent");
    assert_eq!(reply.parent.expect("a parent").expires_at, Some(end));
    settle().await;

    let mut events = ken.client.subscribe(topic).await.expect("a node");
    clock.set_ahead_ms((end.0 - ken.client.now().0 - 100_000).cast_signed());
    let announced =
        async { while events.next().await.expect("a node") != (TopicEvent::PostChanged { id }) {} };
    timeout(Duration::from_secs(102), announced)
        .await
        .expect("announced");
    assert!(ken.client.now() >= end);
    assert_eq!(ken.client.pins(topic).await.expect("listed"), []);
    let parent = ken
        .find(FAMILY, reply.event.id())
        .await
        .parent
        .expect("a parent");
    assert_eq!(
        (parent.state, parent.line.as_str()),
        (ParentState::Missing, "")
    );
}

#[tokio::test(start_paused = true)]
async fn a_post_that_is_sent_again_keeps_its_lifetime() {
    let hub = Hub::new();
    let (aya, ken, clock) = family(&hub).await;
    ken.set_timer(FAMILY, WEEK).await;
    ken.connect(&hub, &[&aya], false).await;
    clock.set_ahead_ms(365 * DAY.cast_signed());
    let id = ken.post(FAMILY, "diner?").await;
    settle().await;
    ken.client
        .edit(name(FAMILY), id, "dinner?")
        .await
        .expect("edited");
    ken.set_timer(FAMILY, DAY).await;
    clock.set_ahead_ms(0);
    ken.connect(&hub, &[&aya], true).await;
    settle().await;
    let post = *aya.topic(FAMILY).await.last_post.expect("arrived");
    assert_eq!(lifetime(&post), Some(WEEK));
    assert_eq!(
        aya.end_of(post.edited.expect("edited").id).await,
        post.expires_at
    );
}

/// Sets a device's clock, and lets it and the other device tell each other their times.
async fn set_clock(hub: &Hub, device: &Device, clock: &TokioClock, other: &Device, ahead_ms: i64) {
    device.connect(hub, &[other], false).await;
    settle().await;
    clock.set_ahead_ms(ahead_ms);
    hub.set_clock_skew_ms(device.client.peer_id(), ahead_ms);
    device.connect(hub, &[other], true).await;
}

#[tokio::test(start_paused = true)]
async fn a_late_clock_is_refused_until_the_user_trusts_it_and_the_loss_is_counted_once() {
    let hub = Hub::new();
    let (aya, ken, clock) = family(&hub).await;
    let topic = &name(FAMILY);
    let lasting = ken.post(FAMILY, "lasting").await;
    ken.set_timer(FAMILY, DAY).await;
    // An earlier message expires in the usual way, and is checked.
    ken.post(FAMILY, "in time").await;
    sleep(Duration::from_millis(DAY + 300_000)).await;
    assert_eq!(ken.topic(FAMILY).await.expired_unconfirmed, 0);

    set_clock(&hub, &ken, &clock, &aya, -3_600_000).await;
    ken.post(FAMILY, "an hour late, which is less than the timer")
        .await;
    set_clock(&hub, &ken, &clock, &aya, -400 * DAY.cast_signed()).await;
    let client = &ken.client;
    for sending in [
        client.post(topic, "lost"),
        client.quote(topic, lasting, "lost", None),
        client.forward(topic, lasting, topic, None, false, false),
    ] {
        let refusal = sending.await.expect_err("it would be lost");
        assert_eq!(refusal.code, Code::Refused);
        assert!(refusal.message.contains("for Aya;"), "{refusal:?}");
    }

    client.trust_clock(topic).await.expect("recorded");
    let lost = ken.post(FAMILY, "anyway").await;
    settle().await;
    assert_eq!(ken.find(FAMILY, lost).await.state.held_by, 0);
    set_clock(&hub, &ken, &clock, &aya, 0).await;
    assert_eq!(ken.topic(FAMILY).await.expired_unconfirmed, 1);
    sleep(Duration::from_secs(3_600)).await;
    assert_eq!(ken.topic(FAMILY).await.expired_unconfirmed, 1);
}

#[tokio::test(start_paused = true)]
async fn a_late_clock_is_told_the_others_names_as_they_write_them() {
    let hub = Hub::new();
    let aya = Device::new(&hub, "彩\u{3000}O'Hara\u{202e}", None).await;
    let clock = Arc::new(TokioClock::new(aya.client.now()));
    let ken = Device::start(FakeProfile::with_clock(clock.clone()), &hub, None).await;
    aya.found_family(&[&ken]).await;
    ken.set_timer(FAMILY, DAY).await;
    set_clock(&hub, &ken, &clock, &aya, -400 * DAY.cast_signed()).await;
    let refused = ken.client.post(name(FAMILY), "lost").await;
    let message = refused.expect_err("it would be lost").message;
    assert!(message.contains("for 彩\u{3000}O'Hara;"), "{message}");
}

#[tokio::test(start_paused = true)]
async fn one_clock_that_is_ahead_stops_nobody_whose_clock_another_member_confirms() {
    let hub = Hub::new();
    let (aya, ken, clock) = family(&hub).await;
    aya.set_timer(FAMILY, DAY).await;
    set_clock(&hub, &ken, &clock, &aya, 400 * DAY.cast_signed()).await;
    let refused = aya.client.post(name(FAMILY), "one against one").await;
    assert_eq!(refused.expect_err("unclear").code, Code::Refused);

    let _laptop = aya.pair(&hub).await;
    settle().await;
    aya.post(FAMILY, "two against one").await;
}

#[tokio::test(start_paused = true)]
async fn the_last_own_post_is_the_one_written_after_the_clock_went_back() {
    let hub = Hub::new();
    let (aya, ken, clock) = family(&hub).await;
    let last = async || {
        let post = ken.client.last_own_post(name(FAMILY)).await.expect("read");
        post.map(|post| post.event.id())
    };
    assert_eq!(last().await, None);
    clock.set_ahead_ms(DAY.cast_signed());
    ken.post(FAMILY, "first").await;
    clock.set_ahead_ms(0);
    let second = ken.post(FAMILY, "second").await;
    assert_eq!(last().await, Some(second));
    // The first post is sent again, and that copy is then the last one.
    settle().await;
    settle().await;
    aya.post(FAMILY, "hers").await;
    settle().await;
    let copy = last().await.expect("a post");
    assert_eq!(ken.find(FAMILY, copy).await.text(), "first");
}

#[tokio::test(start_paused = true)]
async fn merged_notes_keep_their_ends() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    aya.talk(&aya).await;
    aya.post("@me", "lasting").await;
    aya.set_timer("@me", WEEK).await;
    aya.post("@me", "timed").await;
    aya.client.leave(name("@me")).await.expect("left");
    aya.talk(&aya).await;
    let page = aya
        .client
        .read(ReadQuery::newest(name("@me"), 9))
        .await
        .expect("read");
    assert_eq!(
        Vec::from_iter(page.posts.iter().map(lifetime)),
        [Some(WEEK), None]
    );
}

#[tokio::test(start_paused = true)]
async fn a_public_topic_has_no_timer_and_a_talk_only_once_it_is_open() {
    let hub = Hub::new();
    let [aya, ken, _yui] = three(&hub).await;
    let client = &aya.client;
    let refused = client
        .set_timer(name("lobby"), DAY)
        .await
        .expect_err("public");
    assert_eq!(refused.code, Code::NotPrivate);
    client
        .write_any_entries(name("lobby"), vec![a_day()])
        .await
        .expect("written");
    assert_eq!(
        client
            .post(name("lobby"), "hi")
            .await
            .expect("posted")
            .expires_at,
        None
    );
    assert_eq!(aya.topic("lobby").await.timer, None);

    aya.talk(&ken).await;
    let talk = &name("@ken");
    let not_open = refusal(PostProblem::TimerNeedsOpenTalk);
    assert_eq!(client.set_timer(talk, DAY).await.err(), not_open);
    ken.talk(&aya).await;
    assert_eq!(
        client.set_timer(talk, 60_000).await.err(),
        refusal(PostProblem::InvalidTimer)
    );
    aya.set_timer("@ken", DAY).await;
    assert_eq!(ken.topic("@aya").await.timer_ms(), DAY);

    let fleeting = EntryWrite {
        ttl_ms: Some(WEEK),
        ..a_day()
    };
    client
        .write_any_entries(talk, vec![fleeting])
        .await
        .expect("written");
    assert_eq!(aya.topic("@ken").await.timer, None);
}
