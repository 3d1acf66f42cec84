//! Requests that are sent under a wrong clock.

use super::*;
use crate::engine::requests::all_sent;

const HOUR: Duration = Duration::from_secs(60 * 60);
const HOUR_MS: i64 = 60 * 60 * 1_000;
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

/// Sets Ann's clock, and the time that her node tells.
fn set_ahead_ms(hub: &Hub, ann: &Person, clock: &TokioClock, ahead_ms: i64) {
    clock.set_ahead_ms(ahead_ms);
    hub.set_clock_skew_ms(ann.client.peer_id(), ahead_ms);
}

#[rstest]
#[case::the_clock_is_corrected(0, SETTLE)]
#[case::the_clock_stays_behind(-HOUR_MS, HOUR + SETTLE)]
#[tokio::test(start_paused = true)]
async fn a_request_that_is_dated_before_the_earlier_talk_is_sent_again_once(
    #[case] ahead_ms: i64,
    #[case] wait: Duration,
    #[values(true, false)] has_ann_begun: bool,
) {
    let hub = Hub::new();
    let (ann, bob, clock) = two_with_clock(&hub).await;
    if has_ann_begun {
        begin_talk(&ann, &bob).await;
    } else {
        begin_talk(&bob, &ann).await;
    }
    ann.client.leave(name("@bob")).await.expect("left");
    sleep(SETTLE).await;
    let sent_before = ann.requests_in_lobby().await.len();
    set_ahead_ms(&hub, &ann, &clock, -HOUR_MS);
    ann.talk(&bob).await;
    sleep(SETTLE).await;
    assert_eq!(bob.requests().await, [], "Bob takes it for outdated");

    set_ahead_ms(&hub, &ann, &clock, ahead_ms);
    sleep(wait).await;
    assert_eq!(bob.requests().await.len(), 1);
    sleep(3 * HOUR).await;
    assert_eq!(ann.requests_in_lobby().await.len(), sent_before + 2);
    bob.talk(&ann).await;
    sleep(SETTLE).await;
    let (at_ann, talk) = ann.only_talk().await;
    assert_eq!(talk.has_come, Some(true));
    assert_eq!(bob.only_talk().await.0, at_ann);
}

#[tokio::test(start_paused = true)]
async fn an_invite_that_is_dated_before_the_earlier_one_is_sent_again() {
    let hub = Hub::new();
    let (ann, bob, clock) = two_with_clock(&hub).await;
    share_family(&ann, &bob).await;
    let founded = ann.client.create_private(name("den")).await;
    founded.expect("founded");
    let invite = async || {
        let invited = ann.client.invite_person(name("den"), bob.client.author());
        invited.await.expect("invited");
        sleep(SETTLE).await;
    };
    invite().await;
    let first = bob.request().await.id;
    let revoked = ann.client.revoke(name("den"), None, None).await;
    revoked.expect("revoked");
    set_ahead_ms(&hub, &ann, &clock, -HOUR_MS);
    invite().await;
    assert_eq!(bob.request().await.id, first);

    set_ahead_ms(&hub, &ann, &clock, 0);
    sleep(SETTLE).await;
    let request = bob.request().await;
    let accepted = bob.client.accept_request(request.id, None).await;
    accepted.expect("accepted");
    bob.until_in("den").await;
}

#[tokio::test(start_paused = true)]
async fn an_invite_from_a_clock_that_was_ahead_is_not_repeated_after_it_has_arrived() {
    let hub = Hub::new();
    let (ann, bob, clock) = two_with_clock(&hub).await;
    share_family(&ann, &bob).await;
    let founded = ann.client.create_private(name("den")).await;
    founded.expect("founded");
    clock.set_ahead_ms(YEAR_MS as i64);
    let invited = ann.client.invite_person(name("den"), bob.client.author());
    invited.await.expect("invited");
    clock.set_ahead_ms(0);
    sleep(2 * HOUR).await;
    bob.request().await;
    let sent = all_sent(ann.profile.store().as_ref()).await;
    assert_eq!(sent.expect("read"), []);
}
