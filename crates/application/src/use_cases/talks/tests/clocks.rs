//! Requests that are sent under a wrong clock.

use super::*;

const YEAR_MS: u64 = 365 * 24 * 60 * 60 * 1_000;

#[tokio::test(start_paused = true)]
async fn a_request_under_a_clock_that_was_ahead_is_sent_again_once() {
    let hub = Hub::new();
    let (ann, bob, clock) = two_with_clock(&hub).await;
    let bobs = bob.client.author();
    let bob = bob.stop();
    sleep(SETTLE).await;
    clock.set_ahead_ms(YEAR_MS as i64);
    ann.client.talk(bobs).await.expect("a talk");
    clock.set_ahead_ms(0);

    let ann = ann.after(&hub, 1).await;
    for _ in 0..2 {
        let mut sent = ann.requests_in_lobby().await;
        sent.retain(|event| !event.order().at().is_ahead_of(ann.client.now()));
        assert_eq!(sent.len(), 1);
        // Opening the talk does not repeat it.
        ann.client.talk(bobs).await.expect("a talk");
    }
    let bob = Person::start(bob, &hub, Some(&ann)).await;
    bob.request().await;
}

#[tokio::test(start_paused = true)]
async fn requests_under_a_clock_that_was_ahead_do_not_count_for_today() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let identity = Arc::new(FakeIdentity::from_seed(9));
    let local = LocalEntries::new(ann.profile.store(), identity, ann.profile.clock.clone());
    for n in 0..ASKED_PER_DAY_MAX as u8 {
        let talk = Talk {
            asked_at: Some(UnixMs(ann.client.now().0 + YEAR_MS)),
            ..Talk::new(TopicId([n; 32]), FakeIdentity::from_seed(9).author())
        };
        local.store_talk(&talk).await.expect("stored");
    }
    ann.talk(&bob).await;
}
