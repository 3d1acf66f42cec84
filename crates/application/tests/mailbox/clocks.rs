//! A device whose clock differs from the relay's.

use std::sync::Arc;

use kukuri_application::{
    ports::{Clock, RelayError},
    testing::clock::TokioClock,
};
use kukuri_domain::Now;
use tokio::time::sleep;

use crate::support::*;

const MINUTE_MS: i64 = 60_000;

#[tokio::test(start_paused = true)]
async fn a_wrong_clock_is_named_and_gives_no_dot() {
    for (ahead_ms, is_wrong) in [
        (9 * MINUTE_MS, false),
        (11 * MINUTE_MS, true),
        (-9 * MINUTE_MS, false),
        (-11 * MINUTE_MS, true),
        (365 * DAY_MS, true),
        (-2 * DAY_MS, true),
    ] {
        let world = World::default();
        let [mut oma, _jun] = world.family_using(&[ONE]).await;
        oma.clock.set_ahead_ms(ahead_ms);
        world.start(&mut oma).await;
        let id = oma.say("hello").await;
        settle().await;
        let view = oma.mailbox().await;
        let error = is_wrong.then_some(RelayError::ClockDiffers);
        assert_eq!(error_of(&view), error, "{ahead_ms}");
        assert_eq!(view.missing, (!is_wrong).then(Vec::new), "{ahead_ms}");
        assert_eq!(
            oma.delivery(id).await.is_in_mailbox,
            !is_wrong,
            "{ahead_ms}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn a_clock_that_is_put_right_brings_the_refused_messages_and_the_dot() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world
        .sit(&mut jun, async |jun| jun.say("hello").await)
        .await;
    oma.clock.set_ahead_ms(-540 * MINUTE_MS);
    world.start(&mut oma).await;
    settle().await;
    assert_eq!(oma.texts().await.len(), 0);

    oma.clock.set_ahead_ms(0);
    let id = oma.say("hi").await;
    sleep(5 * SECOND).await;
    assert_eq!(oma.texts().await, ["hello", "hi"]);
    assert!(oma.delivery(id).await.is_in_mailbox);
    assert_eq!(error_of(&oma.mailbox().await), None);
}

#[tokio::test(start_paused = true)]
async fn a_relay_with_a_wrong_clock_still_carries_messages() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world.clock.set_ahead_ms(-DAY_MS);
    world
        .sit(&mut oma, async |oma| oma.say("hello").await)
        .await;
    let texts = world.sit(&mut jun, async |jun| jun.texts().await).await;
    assert_eq!(texts, ["hello"]);
}

#[tokio::test(start_paused = true)]
async fn a_start_with_the_clock_a_year_wrong_does_not_harm_the_next() {
    for ahead_ms in [365 * DAY_MS, -365 * DAY_MS] {
        let world = World::default();
        let [mut oma, mut jun] = world.family_using(&[ONE]).await;
        world
            .sit(&mut oma, async |oma| oma.say("before").await)
            .await;
        oma.clock.set_ahead_ms(ahead_ms);
        world.sit(&mut oma, async |_| {}).await;
        oma.clock.set_ahead_ms(0);
        world
            .sit(&mut oma, async |oma| {
                let id = oma.say("after").await;
                settle().await;
                assert!(oma.delivery(id).await.is_in_mailbox, "{ahead_ms}");
            })
            .await;
        world
            .sit(&mut jun, async |jun| {
                assert_eq!(jun.texts().await, ["before", "after"], "{ahead_ms}");
                assert_eq!(jun.mailbox().await.missing, Some(Vec::new()), "{ahead_ms}");
            })
            .await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_relay_outvotes_a_late_clock_until_the_user_trusts_it() {
    let world = World::default();
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    oma.clock.set_ahead_ms(-2 * DAY_MS);
    world.start(&mut oma).await;
    settle().await;
    let client = oma.client();
    let set = client.set_timer(home(), DAY_MS.cast_unsigned()).await;
    set.expect("set");

    let refusal = client.post(home(), "hi").await.expect_err("too late");
    assert!(refusal.message.contains(url(ONE).host()), "{refusal:?}");
    client.trust_clock(home()).await.expect("recorded");
    oma.say("hi").await;
}

#[tokio::test(start_paused = true)]
async fn a_misdated_post_arrives_once_after_the_mailbox_has_confirmed_the_clock() {
    resend_through(World::default()).await;
    // Without the relay's time, the date of Jun's parcel confirms it.
    let world = World::default();
    world.relays.hide_time();
    resend_through(world).await;
}

async fn resend_through(world: World) {
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    oma.clock.set_ahead_ms(540 * MINUTE_MS);
    let original = world
        .sit(&mut oma, async |oma| oma.say("hello").await)
        .await;
    oma.clock.set_ahead_ms(0);
    world.sit(&mut oma, async |_| {}).await;
    let parcels = jun.open(world.relays.stored(&url(ONE))).await;
    let mut events = parcels.iter().flat_map(|contents| &contents.events);
    assert!(events.all(|event| event.id() != original));
    for days in [0, 1] {
        pass_days(days).await;
        for person in [&mut jun, &mut oma] {
            let texts = world.sit(person, async |it| it.texts().await).await;
            assert_eq!(texts, ["hello"]);
        }
    }
}

/// A relay that tells no time cannot contradict a wrong clock.
#[tokio::test(start_paused = true)]
async fn a_clock_without_a_time_server_gives_a_dot_only_for_what_a_reader_accepts() {
    for (is_synchronised, ahead_ms, has_dot) in [
        (Some(false), 3 * DAY_MS, false),
        (Some(false), 0, true),
        (None, 3 * DAY_MS, true),
    ] {
        let world = World::default();
        let [mut oma, _jun] = world.family_using(&[ONE]).await;
        oma.clock.set_ahead_ms(ahead_ms);
        oma.profile.clock = Arc::new(SystemClock(oma.clock.clone(), is_synchronised));
        world.relays.hide_time();
        world.start(&mut oma).await;
        let id = oma.say("hello").await;
        settle().await;
        assert_eq!(oma.delivery(id).await.is_in_mailbox, has_dot, "{ahead_ms}");
        assert_eq!(oma.mailbox().await.is_clock_doubted, !has_dot);
    }
}

#[tokio::test(start_paused = true)]
async fn a_member_whose_clock_disagrees_withholds_the_dot() {
    let world = World::default();
    world.relays.hide_time();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world.start(&mut jun).await;
    oma.clock.set_ahead_ms(540 * MINUTE_MS);
    world.start(&mut oma).await;
    let peer = oma.client().peer_id();
    world.hub.set_clock_skew_ms(peer, 540 * MINUTE_MS);
    settle().await;
    let id = oma.say("hello").await;
    settle().await;
    assert!(!oma.delivery(id).await.is_in_mailbox);
    assert!(oma.mailbox().await.is_clock_doubted);
}

#[tokio::test(start_paused = true)]
async fn a_timed_mute_and_its_end_reach_another_device_through_the_mailbox() {
    let world = World::default();
    let [mut oma, mut jun] = world.family().await;
    let mut desktop = world.pair(&oma).await;
    for person in [&mut oma, &mut desktop, &mut jun] {
        let added = person.client().add_mailbox_relays(home(), typed(&[ONE]));
        added.await.expect("added");
    }
    pass_minutes(2).await;
    for person in [&mut oma, &mut desktop, &mut jun] {
        person.stop().await;
    }
    let is_muted = async |person: &Person| {
        let all = person.client().topic_preferences().await.expect("read");
        all.iter().any(|topic| topic.is_muted)
    };
    let mute = async |oma: &Person| {
        let muted = oma.client().mute_topic_for(home(), DAY_MS.cast_unsigned());
        muted.await.expect("muted");
    };
    world.sit(&mut oma, mute).await;
    assert!(world.sit(&mut desktop, is_muted).await);
    assert!(!jun.finds("duration_ms", world.relays.sent()).await);

    // The end must outrank a mute that a fast clock has dated nine hours ahead.
    oma.clock.set_ahead_ms(540 * MINUTE_MS);
    world.sit(&mut oma, mute).await;
    oma.clock.set_ahead_ms(0);
    world
        .sit(&mut oma, async |oma| {
            assert!(is_muted(oma).await);
            let ended = oma
                .client()
                .set_topic_preferences(home(), Some(false), None);
            ended.await.expect("ended");
        })
        .await;
    assert!(!world.sit(&mut desktop, is_muted).await);
}

/// A clock of which the system says whether it follows a time server.
struct SystemClock(Arc<TokioClock>, Option<bool>);

impl Clock for SystemClock {
    fn now(&self) -> Now {
        self.0.now()
    }

    fn is_synchronised(&self) -> Option<bool> {
        self.1
    }
}
