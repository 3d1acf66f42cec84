//! A device whose clock differs from the relay's.

use kukuri_application::ports::RelayError;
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
