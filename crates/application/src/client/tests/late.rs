//! Tests of late posts, which arrive after a newer one was read: they stay unread until they are seen.

use super::*;

impl Device {
    /// The numbers of unread posts in the family, and of the late ones among them.
    async fn counts(&self) -> (u64, u64) {
        let view = self.client.topic(name(FAMILY)).await.expect("joined");
        (view.unread, view.late)
    }

    async fn see(&self, up_to: EventId, seen: &[EventId]) {
        let marked = self
            .client
            .mark_seen(name(FAMILY), up_to, Some(seen.to_vec()));
        marked.await.expect("marked");
        settle().await;
    }

    /// Whether a member has read any of this person's posts.
    async fn was_read(&self) -> bool {
        !self
            .client
            .presence()
            .await
            .expect("a node")
            .read
            .is_empty()
    }
}

#[tokio::test(start_paused = true)]
async fn a_late_post_is_unread_for_its_reader_and_its_author_until_it_is_seen() {
    let hub = Hub::new();
    let [mika, ken, oma] = three(&hub).await;
    mika.found_family(&[&ken, &oma]).await;
    oma.connect(&hub, &[&mika, &ken], false).await;
    let late = oma.post(FAMILY, "please call me").await;
    settle().await;
    let newer = ken.post(FAMILY, "dinner at six").await;
    settle().await;
    mika.see(newer, &[]).await;
    oma.connect(&hub, &[&mika, &ken], true).await;
    assert_eq!(mika.counts().await, (1, 1));
    assert_eq!(mika.client.unread().await.expect("read").total, 1);

    let earlier = async |limit| {
        let page = mika
            .client
            .read(ReadQuery::newest(name(FAMILY), limit))
            .await;
        Vec::from_iter(page.expect("read").earlier.iter().map(|it| it.event.id()))
    };
    assert_eq!([earlier(1).await, earlier(2).await], [vec![late], vec![]]);
    mika.see(newer, &[newer]).await;
    assert_eq!(mika.counts().await, (1, 1));
    assert!(!oma.was_read().await);

    mika.see(late, &[late]).await;
    assert_eq!(mika.counts().await, (0, 0));
    assert!(oma.was_read().await);
}

#[tokio::test(start_paused = true)]
async fn paired_devices_agree_on_what_was_seen_whichever_had_the_post_first() {
    let hub = Hub::new();
    let [laptop, ken, oma] = three(&hub).await;
    laptop.found_family(&[&ken, &oma]).await;
    let phone = laptop.pair(&hub).await;
    // Only the phone gets Oma's post, and only the laptop Ken's.
    laptop.connect(&hub, &[&phone, &oma], false).await;
    ken.connect(&hub, &[&phone, &oma], false).await;
    oma.connect(&hub, &[&phone], true).await;
    let late = oma.post(FAMILY, "please call me").await;
    settle().await;
    ken.post(FAMILY, "dinner at six").await;
    let newest = ken.post(FAMILY, "or seven").await;
    settle().await;
    laptop.see(newest, &[]).await;
    assert_eq!(
        [laptop.counts().await, phone.counts().await],
        [(0, 0), (1, 0)]
    );

    laptop.connect(&hub, &[&phone], true).await;
    assert_eq!([laptop.counts().await, phone.counts().await], [(1, 1); 2]);
    phone.see(late, &[late]).await;
    assert_eq!([laptop.counts().await, phone.counts().await], [(0, 0); 2]);
}
