//! Relays that are slow, limited, broken or false.

use kukuri_application::{
    Code, ports::RelayError, testing::nostr_relays::Conduct, views::MailboxRelayState,
};
use rstest::rstest;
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
    sleep(8 * SECOND).await;
    for _ in 0..120 {
        sleep(SECOND).await;
        assert!(!oma.delivery(id).await.is_in_mailbox);
        let view = oma.mailbox().await;
        assert_eq!(view.relays[0].state, MailboxRelayState::Failing);
        assert_eq!(error_of(&view), Some(RelayError::NotKept));
    }
    world.relays.set(&url(ONE), Conduct::Honest);
    // The attempt that is under way, and the fourth pause.
    sleep((8 + 120) * SECOND).await;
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

#[tokio::test(start_paused = true)]
async fn a_proxy_that_cuts_after_30_idle_seconds_never_does() {
    let world = World::default();
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    world.relays.set(&url(ONE), Conduct::CutsIdle(30 * SECOND));
    let dials = world.relays.dials();
    world.start(&mut oma).await;
    sleep(9 * 60 * SECOND).await;
    let id = oma.say("hello").await;
    sleep(SECOND).await;
    assert!(oma.delivery(id).await.is_in_mailbox);
    assert_eq!(world.relays.dials(), dials + 1);
}

#[tokio::test(start_paused = true)]
async fn a_complete_read_forgives_the_earlier_cuts() {
    let world = World::default();
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    world.relays.set(&url(ONE), Conduct::CutsIdle(20 * SECOND));
    let dials = world.relays.dials();
    world.start(&mut oma).await;
    // Each connection lasts 20 s, and the pause stays at 15.
    sleep(150 * SECOND).await;
    assert_eq!(world.relays.dials(), dials + 5);
    // The pause doubles again when the early dials of this hour are used up.
    sleep(3_000 * SECOND).await;
    assert!(
        world.relays.dials() <= dials + 15,
        "{}",
        world.relays.dials() - dials
    );
}

#[tokio::test(start_paused = true)]
async fn a_new_post_dials_at_once_six_times_an_hour() {
    let world = World::default();
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    world.relays.set(&url(ONE), Conduct::Down);
    world.start(&mut oma).await;
    sleep(1_000 * SECOND).await;
    let dials = world.relays.dials();
    for number in 1..=10 {
        oma.say("anybody?").await;
        sleep(SECOND).await;
        assert_eq!(world.relays.dials(), dials + number.min(6));
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_quits_tries_a_relay_once_more_and_says_what_is_left() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world.relays.set(&url(ONE), Conduct::Down);
    world.start(&mut oma).await;
    oma.say("hello").await;
    sleep(1_000 * SECOND).await;
    let flush = async || {
        oma.client()
            .flush_mailbox(home(), 2_000)
            .await
            .expect("flushed")
            .unsent
    };
    assert_eq!(flush().await, 1);
    world.relays.set(&url(ONE), Conduct::Honest);
    assert_eq!(flush().await, 0);
    oma.stop().await;
    assert_eq!(
        world.sit(&mut jun, async |jun| jun.texts().await).await,
        ["hello"]
    );
}

#[rstest]
#[case(Conduct::Refuses("blocked: 日本からのみ"))]
#[case(Conduct::RefusesByNotice("blocked: 日本からのみ"))]
#[tokio::test(start_paused = true)]
async fn a_relay_that_refuses_writes_is_read_and_its_words_are_shown(#[case] conduct: Conduct) {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world
        .sit(&mut jun, async |jun| jun.say("hello").await)
        .await;
    world.relays.set(&url(ONE), conduct);
    let dials = world.relays.dials();
    world.start(&mut oma).await;
    let id = oma.say("hi").await;
    sleep(600 * SECOND).await;
    let view = oma.mailbox().await;
    assert_eq!(
        error_of(&view),
        Some(RelayError::from_refusal("blocked: 日本からのみ"))
    );
    assert!(view.is_read() && !oma.delivery(id).await.is_in_mailbox);
    assert_eq!(oma.texts().await, ["hello", "hi"]);
    assert_eq!(
        (world.relays.dials(), world.relays.connections()),
        (dials + 1, 1)
    );
}

#[rstest]
#[case(Conduct::ConfirmsLate(20 * SECOND), 45)]
#[case(Conduct::ShowsLate(SECOND * 3 / 10), 2)]
#[case(Conduct::LosesFirstMessage, 4)]
#[tokio::test(start_paused = true)]
async fn a_relay_that_is_only_slow_passes_the_trial_and_never_fails(
    #[case] conduct: Conduct,
    #[case] secs: u32,
) {
    let world = World::default();
    world.relays.set(&url(ONE), conduct);
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    let dials = world.relays.dials();
    world.start(&mut oma).await;
    let id = oma.say("hello").await;
    for _ in 0..secs {
        sleep(SECOND).await;
        assert_eq!(error_of(&oma.mailbox().await), None);
    }
    assert!(oma.delivery(id).await.is_in_mailbox);
    assert_eq!(world.relays.dials(), dials + 1);
}

#[rstest]
#[case(Conduct::TurnsAwayOnce, None)]
#[case(Conduct::KeepsOverwritten, Some(RelayError::KeepsOverwritten))]
#[case(
    Conduct::RefusesByNotice("pay first"),
    Some(RelayError::from_refusal("pay first"))
)]
#[case(Conduct::OnlyPongs, Some(RelayError::Silent))]
#[tokio::test(start_paused = true)]
async fn the_trial_says_why_a_relay_is_unfit(
    #[case] conduct: Conduct,
    #[case] expected: Option<RelayError>,
) {
    let world = World::default();
    let [oma] = world.family().await;
    world.relays.set(&url(ONE), conduct);
    let unfit = oma.client().try_suggested_relays().await.expect("tried");
    assert_eq!(
        Vec::from_iter(unfit.into_iter().map(|it| it.error)),
        Vec::from_iter(expected)
    );
    assert!(!oma.mailbox().await.is_on());
}

#[tokio::test(start_paused = true)]
async fn pongs_do_not_hide_a_read_that_is_stuck() {
    let world = World::default();
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    world.relays.set(&url(ONE), Conduct::OnlyPongs);
    world.start(&mut oma).await;
    sleep(16 * SECOND).await;
    assert_eq!(error_of(&oma.mailbox().await), Some(RelayError::Silent));
}

#[tokio::test(start_paused = true)]
async fn two_laptops_behind_one_address_are_seldom_refused() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world.relays.set(&url(ONE), Conduct::RateLimits(6));
    world.start(&mut oma).await;
    world.start(&mut jun).await;
    for _ in 0..120 {
        oma.say("ping").await;
        jun.say("pong").await;
        sleep(5 * SECOND).await;
    }
    assert!(world.relays.refusals() <= 4, "{}", world.relays.refusals());
    let id = oma.say("last").await;
    sleep(120 * SECOND).await;
    assert!(oma.delivery(id).await.is_in_mailbox);
}

#[tokio::test(start_paused = true)]
async fn a_relay_that_has_failed_for_a_week_beside_a_working_one_is_replaced() {
    const THREE: &str = "wss://three.example";
    let mut world = World::default();
    world.suggested.push(url(THREE));
    world.relays.set(&url(THREE), Conduct::Honest);
    let [mut oma, mut jun] = world.family_using(&[ONE, TWO]).await;
    world.relays.set(&url(ONE), Conduct::Down);
    for days in [0, 6] {
        pass_days(days).await;
        let replaced = world
            .sit(&mut oma, async |oma| {
                oma.client().replace_mailbox_relays(home()).await
            })
            .await;
        assert_eq!(replaced.expect_err("too early").code, Code::NotFound);
    }
    pass_days(2).await;
    world
        .sit(&mut oma, async |oma| {
            assert_eq!(oma.mailbox().await.replaceable(), [url(ONE)]);
            oma.client()
                .replace_mailbox_relays(home())
                .await
                .expect("replaced");
            settle().await;
            let relays = oma.mailbox().await.relays;
            assert_eq!(
                Vec::from_iter(relays.into_iter().map(|it| it.url)),
                [url(THREE), url(TWO)]
            );
        })
        .await;
    let proposal = world
        .sit(&mut jun, async |jun| jun.mailbox().await.proposal)
        .await;
    assert_eq!(proposal.expect("a proposal").relays, [url(THREE)]);
}
