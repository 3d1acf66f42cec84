//! Tests that the delivery and the read mark of a post follow its latest edit or deletion.

use super::*;
use crate::views::Reach;

impl Device {
    /// How far an own post has come, how many devices hold it, and whether the other member has read it.
    async fn marks(&self, id: EventId) -> (Reach, u32, bool) {
        let post = self.find(FAMILY, id).await;
        let receipts = self.client.receipts(name(FAMILY), id).await.expect("read");
        assert_eq!(receipts.delivery, post.delivery);
        let reach = post.delivery.expect("an own post").reach;
        let other = &receipts.recipients[0];
        assert_eq!(other.has_it, reach == Reach::Everybody);
        (reach, post.state.held_by, other.has_read)
    }

    async fn read_on_screen(&self, up_to: EventId, seen: &[EventId]) {
        let marked = self
            .client
            .mark_seen(name(FAMILY), up_to, Some(seen.to_vec()));
        marked.await.expect("marked");
        settle().await;
    }

    async fn edit(&self, id: EventId, text: &str) {
        let edited = self.client.edit(name(FAMILY), id, text).await;
        edited.expect("edited");
        settle().await;
    }
}

async fn aya_and_ken(hub: &Hub) -> (Device, Device) {
    let aya = Device::new(hub, "Aya", None).await;
    let ken = Device::new(hub, "Ken", Some(&aya)).await;
    aya.found_family(&[&ken]).await;
    (aya, ken)
}

#[tokio::test(start_paused = true)]
async fn the_marks_follow_an_edit_and_a_deletion() {
    let hub = Hub::new();
    let (aya, ken) = aya_and_ken(&hub).await;
    let id = aya.post(FAMILY, "Meet at five").await;
    settle().await;
    ken.client.react(name(FAMILY), id, "+").await.expect("sent");
    ken.read_on_screen(id, &[id]).await;
    assert_eq!(aya.marks(id).await, (Reach::Everybody, 1, true));

    aya.connect(&hub, &[&ken], false).await;
    aya.edit(id, "Meet at three").await;
    assert_eq!(aya.marks(id).await, (Reach::Waiting, 0, false));
    let unconfirmed = aya
        .client
        .unconfirmed_messages(name(FAMILY))
        .await
        .expect("read");
    assert_eq!(unconfirmed[0].text, "Meet at three");
    aya.connect(&hub, &[&ken], true).await;
    ken.read_on_screen(id, &[]).await;
    assert_eq!(aya.marks(id).await, (Reach::Everybody, 1, false));
    ken.read_on_screen(id, &[id]).await;
    assert_eq!(aya.marks(id).await, (Reach::Everybody, 1, true));

    aya.connect(&hub, &[&ken], false).await;
    aya.client.delete(name(FAMILY), id).await.expect("deleted");
    assert_eq!(aya.marks(id).await, (Reach::Waiting, 0, false));
    aya.connect(&hub, &[&ken], true).await;
    settle().await;
    assert_eq!(aya.marks(id).await, (Reach::Everybody, 1, false));
}

#[tokio::test(start_paused = true)]
async fn reading_an_edit_marks_no_unread_post() {
    let hub = Hub::new();
    let (aya, ken) = aya_and_ken(&hub).await;
    let first = aya.post(FAMILY, "Meet at five").await;
    let second = aya.post(FAMILY, "Bring the keys").await;
    aya.edit(first, "Meet at three").await;
    ken.read_on_screen(first, &[first]).await;
    assert_eq!(aya.marks(second).await, (Reach::Everybody, 1, false));
}

#[tokio::test(start_paused = true)]
async fn the_device_that_wrote_the_latest_change_shows_the_mark() {
    let hub = Hub::new();
    let (aya, ken) = aya_and_ken(&hub).await;
    let phone = aya.pair(&hub).await;
    let id = aya.post(FAMILY, "Meet at five").await;
    settle().await;
    ken.connect(&hub, &[&aya, &phone], false).await;
    phone.edit(id, "Meet at three").await;
    assert_eq!(aya.find(FAMILY, id).await.delivery, None);
    assert_eq!(phone.marks(id).await, (Reach::Waiting, 1, false));
}
