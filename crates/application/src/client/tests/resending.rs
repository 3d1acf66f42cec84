//! Tests that posts which were written while the clock was a year ahead are reported, and sent again.

use std::sync::Arc;

use super::*;
use crate::{
    ports::{EventLog as _, Origin},
    testing::clock::TokioClock,
    views::Reach,
};

const YEAR_MS: i64 = 365 * 24 * 60 * 60 * 1_000;

impl Device {
    async fn family(&self) -> TopicView {
        self.client.topic(name(FAMILY)).await.expect("joined")
    }

    /// The family's posts that are not deleted, oldest first.
    async fn living_posts(&self) -> Vec<PostView> {
        let page = self.client.read(ReadQuery::newest(name(FAMILY), 9)).await;
        let posts = page.expect("read").posts.into_iter().rev();
        posts.filter(|post| post.deleted_at.is_none()).collect()
    }
}

#[tokio::test(start_paused = true)]
async fn what_was_written_under_a_clock_that_was_ahead_is_named_and_sent_again() {
    let hub = Hub::new();
    let ken = Device::new(&hub, "Ken", None).await;
    let clock = Arc::new(TokioClock::new(ken.profile.clock.now().unix));
    let aya = Device::start(FakeProfile::with_clock(clock.clone()), &hub, None).await;
    ken.found_family(&[&aya]).await;
    let regretted = aya.post(FAMILY, "regretted").await;
    settle().await;

    aya.connect(&hub, &[&ken], false).await;
    ken.post(FAMILY, "anybody there?").await;
    settle().await;
    clock.set_ahead_ms(YEAR_MS);
    let question = aya.post(FAMILY, "diner?").await;
    let client = &aya.client;
    client
        .edit(name(FAMILY), question, "dinner?")
        .await
        .expect("edited");
    client
        .reply(name(FAMILY), question, "at six")
        .await
        .expect("replied");
    let typo = aya.post(FAMILY, "never mind").await;
    for post in [regretted, typo] {
        client.delete(name(FAMILY), post).await.expect("deleted");
    }
    client.mark_read(name(FAMILY), typo).await.expect("marked");
    clock.set_ahead_ms(0);
    assert_eq!(aya.family().await.dated_ahead, 6);
    aya.connect(&hub, &[&ken], true).await;
    settle().await;
    assert_eq!(client.resend(name(FAMILY)).await.expect("sent"), 0);
    for device in [&aya, &ken] {
        let posts = device.living_posts().await;
        let texts = Vec::from_iter(posts.iter().map(PostView::line));
        assert_eq!(texts, ["anybody there?", "dinner?", "at six"]);
        assert_eq!(
            posts[2].reply.map(|it| it.parent),
            Some(posts[1].event.id())
        );
        let view = device.family().await;
        assert_eq!(
            (view.posts, view.dated_ahead, view.complete_with),
            (4, 0, Some(1))
        );
    }
}

#[tokio::test(start_paused = true)]
async fn without_a_second_clock_a_misdated_post_waits_for_the_user_or_a_sync() {
    let hub = Hub::new();
    let ken = Device::new(&hub, "Ken", None).await;
    let clock = Arc::new(TokioClock::new(ken.profile.clock.now().unix));
    let aya = Device::start(FakeProfile::with_clock(clock.clone()), &hub, None).await;
    ken.found_family(&[&aya]).await;
    aya.connect(&hub, &[&ken], false).await;
    settle().await;
    clock.set_ahead_ms(YEAR_MS);
    aya.post(FAMILY, "first").await;
    clock.set_ahead_ms(YEAR_MS / 2);
    settle().await;
    assert_eq!(aya.family().await.dated_ahead, 1);
    assert_eq!(aya.client.resend(name(FAMILY)).await, Ok(1));

    clock.set_ahead_ms(0);
    hub.set_connected(aya.client.peer_id(), ken.client.peer_id(), true);
    let synced = aya.client.sync(Some(name(FAMILY).into()), 60_000).await;
    let synced = &synced.expect("a node")[0];
    assert_eq!((synced.complete, synced.dated_ahead), (true, 0));
    assert_eq!(ken.living_posts().await.len(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_member_who_has_the_misdated_original_sees_the_post_once() {
    const NINE_HOURS_MS: i64 = 9 * 60 * 60_000;
    let hub = Hub::new();
    let clock = Arc::new(TokioClock::new(FakeProfile::default().clock.now().unix));
    let aya = Device::start(FakeProfile::with_clock(clock.clone()), &hub, None).await;
    let ken = Device::start(FakeProfile::with_clock(clock.clone()), &hub, None).await;
    ken.found_family(&[&aya]).await;
    aya.connect(&hub, &[&ken], false).await;
    settle().await;
    clock.set_ahead_ms(NINE_HOURS_MS);
    let original = aya.post(FAMILY, "dinner?").await;
    // Ken's clock is as wrong, so he takes it. His receipt is lost.
    let event = aya.find(FAMILY, original).await.event.verify();
    let store = ken.profile.store();
    let topic = ken.family().await.id;
    let stored = store.commit(topic, vec![event.expect("genuine")], Origin::Peer);
    stored.await.expect("stored");
    assert_eq!(ken.living_posts().await.len(), 1);

    clock.set_ahead_ms(0);
    aya.connect(&hub, &[&ken], true).await;
    for ahead_ms in [0, NINE_HOURS_MS + 60_000] {
        clock.set_ahead_ms(ahead_ms);
        aya.client
            .sync(Some(name(FAMILY).into()), 9_000)
            .await
            .expect("a node");
        for device in [&aya, &ken] {
            let [post] = &device.living_posts().await[..] else {
                panic!("one post is shown");
            };
            assert_ne!(post.event.id(), original);
        }
    }
    let delivery = aya.living_posts().await[0].delivery;
    assert_eq!(delivery.map(|it| it.reach), Some(Reach::Everybody));
}
