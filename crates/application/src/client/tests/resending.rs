//! Tests that posts which were written while the clock was a year ahead are reported, and can be sent again.

use std::sync::Arc;

use super::*;
use crate::{catalogue::causes::Cause, testing::clock::TokioClock};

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
    aya.connect(&hub, &[&ken], true).await;

    ken.post(FAMILY, "anybody there?").await;
    settle().await;
    let view = aya.family().await;
    assert_eq!((view.unread, view.late), (1, 0));
    assert_eq!((view.dated_ahead, view.complete_with), (6, Some(0)));
    let synced = client
        .sync(Some(name(FAMILY).into()), 9_000)
        .await
        .expect("a node");
    assert_eq!((synced[0].complete, synced[0].dated_ahead), (false, 6));
    let explained = client.explain(name(FAMILY)).await.expect("a node");
    let cause = explained.conclusion.diagnosis.map(|it| it.cause);
    assert_eq!(cause, Some(Cause::DatedAhead));

    assert_eq!(client.resend(name(FAMILY)).await.expect("sent"), 4);
    assert_eq!(client.resend(name(FAMILY)).await.expect("sent"), 0);
    settle().await;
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
