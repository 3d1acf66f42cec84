//! Relays that are slow, limited, broken or false.

use kukuri_application::{
    ports::RelayError, testing::nostr_relays::Conduct, views::MailboxRelayState,
};
use tokio::time::{Instant, sleep};

use crate::support::*;

#[tokio::test(start_paused = true)]
async fn a_relay_that_says_ok_and_stores_nothing_causes_no_dot_until_it_recovers() {
    let world = World::default();
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    world.start(&mut oma).await;
    settle().await;
    world.relays.set(&url(ONE), Conduct::Swallows);
    let id = oma.say("hello").await;
    for _ in 0..120 {
        sleep(SECOND).await;
        assert!(!oma.delivery(id).await.is_in_mailbox);
        let view = oma.mailbox().await;
        assert_eq!(view.relays[0].state, MailboxRelayState::Failing);
        assert_eq!(error_of(&view), Some(RelayError::NotKept));
    }
    world.relays.set(&url(ONE), Conduct::Honest);
    sleep(120 * SECOND).await;
    assert!(oma.delivery(id).await.is_in_mailbox);
    assert_eq!(error_of(&oma.mailbox().await), None);
}

#[tokio::test(start_paused = true)]
async fn a_relay_that_allows_six_events_a_minute_gets_100_quick_posts_within_90_seconds() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world.relays.set(&url(ONE), Conduct::RateLimits(6));
    world.start(&mut oma).await;
    let began = Instant::now();
    for number in 0..100 {
        oma.say(&format!(
            "this is the post number {number}, and it is of ordinary length"
        ))
        .await;
        sleep(SECOND / 10).await;
    }
    oma.client()
        .flush_mailbox(home(), 600_000)
        .await
        .expect("flushed");
    assert!(began.elapsed() <= 90 * SECOND, "{:?}", began.elapsed());
    oma.stop().await;
    assert_eq!(
        world
            .sit(&mut jun, async |jun| jun.texts().await.len())
            .await,
        100
    );
}

#[tokio::test(start_paused = true)]
async fn rate_limited_delays_sending_by_a_minute() {
    let world = World::default();
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    world.start(&mut oma).await;
    settle().await;
    world.relays.set(&url(ONE), Conduct::RateLimits(0));
    let dials = world.relays.dials();
    let id = oma.say("hello").await;
    sleep(SECOND).await;
    world.relays.set(&url(ONE), Conduct::Honest);
    sleep(55 * SECOND).await;
    assert_eq!(
        error_of(&oma.mailbox().await),
        Some(RelayError::RateLimited)
    );
    assert!(!oma.delivery(id).await.is_in_mailbox);
    sleep(5 * SECOND).await;
    assert!(oma.delivery(id).await.is_in_mailbox);
    assert_eq!(world.relays.dials(), dials);
}

#[tokio::test(start_paused = true)]
async fn a_node_that_is_killed_two_seconds_after_its_start_and_a_post_has_delivered() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE, TWO]).await;
    world.relays.set_round_trip(SECOND / 5);
    world.start(&mut oma).await;
    oma.say("quick").await;
    sleep(2 * SECOND).await;
    oma.stop().await;
    assert_eq!(
        world.sit(&mut jun, async |jun| jun.texts().await).await,
        ["quick"]
    );
}

#[tokio::test(start_paused = true)]
async fn a_relay_that_hangs_delays_reading_by_two_seconds_and_writing_once_by_fifteen() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE, TWO]).await;
    world
        .sit(&mut jun, async |jun| jun.say("hello").await)
        .await;
    world.relays.set(&url(ONE), Conduct::Hangs);
    world.start(&mut oma).await;
    let id = oma.say("hi").await;
    sleep(3 * SECOND).await;
    assert_eq!(oma.texts().await, ["hello", "hi"]);
    sleep(11 * SECOND).await;
    assert!(!oma.delivery(id).await.is_in_mailbox);
    sleep(2 * SECOND).await;
    assert!(oma.delivery(id).await.is_in_mailbox);
    assert_eq!(error_of(&oma.mailbox().await), Some(RelayError::Silent));

    // The second try begins 30 s after the start.
    sleep(16 * SECOND).await;
    let id = oma.say("again").await;
    sleep(SECOND).await;
    assert!(oma.delivery(id).await.is_in_mailbox);
}

#[tokio::test(start_paused = true)]
async fn the_pause_after_a_failure_doubles_and_a_new_network_ends_it() {
    let world = World::default();
    let [mut oma] = world.family_using(&[ONE]).await;
    world.relays.set(&url(ONE), Conduct::Down);
    let dials = world.relays.dials();
    world.start(&mut oma).await;
    // At once, and after 15, 45, 105, 225 and 465 s.
    sleep(500 * SECOND).await;
    assert_eq!(world.relays.dials(), dials + 6);
    world.relays.set(&url(ONE), Conduct::Honest);
    oma.client().look_again().await.expect("told");
    sleep(SECOND).await;
    assert_eq!(
        oma.mailbox().await.relays[0].state,
        MailboxRelayState::Ready
    );
}

#[tokio::test(start_paused = true)]
async fn an_idle_node_sends_nothing_and_notices_a_dead_connection() {
    let world = World::default();
    world.relays.set(&url(ONE), Conduct::IgnoresLimit);
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    world.start(&mut oma).await;
    sleep(120 * SECOND).await;
    let before = (world.relays.sent().len(), world.relays.dials());
    sleep(2 * 3_600 * SECOND).await;
    assert_eq!((world.relays.sent().len(), world.relays.dials()), before);
    world.relays.set(&url(ONE), Conduct::Hangs);
    sleep(76 * SECOND).await;
    assert_eq!(error_of(&oma.mailbox().await), Some(RelayError::Silent));
}

#[tokio::test(start_paused = true)]
async fn a_running_node_gets_posts_at_once_and_mends_a_relay_that_lost_all_within_a_day() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world.start(&mut jun).await;
    let other = oma.profile.offline().peer_id();
    world
        .hub
        .set_connected(jun.client().peer_id(), other, false);
    world.start(&mut oma).await;
    settle().await;
    oma.say("hello").await;
    sleep(SECOND).await;
    assert_eq!(jun.client().peers(home()).await.expect("listed"), []);
    assert_eq!(jun.texts().await, ["hello"]);
    jun.stop().await;

    world.relays.lose(&url(ONE), |_| true);
    sleep(24 * 3_600 * SECOND).await;
    assert!(jun.finds("hello", world.relays.stored(&url(ONE))).await);
}
