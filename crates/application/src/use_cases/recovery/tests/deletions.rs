//! Tests that a deletion which a thief may have written only hides its post, and does not erase it from the disk.

use kukuri_domain::EventId;

use super::*;

/// The time until a deleted post is erased, and some more.
const ERASED_WITHIN: Duration = Duration::from_secs(23 * 60);

async fn post(author: &Device, topic: &str) -> EventId {
    let posted = author.client.post(name(topic), "worth keeping").await;
    posted.expect("posted").event.id()
}

/// Has the thief and Ken each delete a post. Only Ken's is erased on his device.
async fn check_only_hidden(thief: &Device, ken: &Device, topic: &str, [hers, his]: [EventId; 2]) {
    thief
        .client
        .delete(name(topic), hers)
        .await
        .expect("deleted");
    ken.client.delete(name(topic), his).await.expect("deleted");
    sleep(ERASED_WITHIN).await;
    for (id, content) in [(hers, "worth keeping"), (his, "")] {
        let posts = ken.client.posts(name(topic), vec![id]).await.expect("read");
        assert!(posts[0].deleted_at.is_some());
        assert_eq!(posts[0].event.content(), content);
    }
}

#[tokio::test(start_paused = true)]
async fn a_topic_that_warns_of_a_lost_device_erases_nothing_for_it() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    let backup = laptop.back_up().await;
    ken.client
        .create_private(name("school"))
        .await
        .expect("founded");
    ken.invite(&laptop, "school").await;
    let hers = post(&laptop, "school").await;
    let his = post(&ken, "school").await;
    let _restored = laptop.replace(&backup).await;
    let warns = |own: &OwnDevicesView| !own.checklist.still_in.is_empty();
    ken.wait_for_list("Ken warns", warns).await;
    check_only_hidden(&laptop, &ken, "school", [hers, his]).await;
}

#[tokio::test(start_paused = true)]
async fn a_recreated_topic_erases_nothing_in_its_owners_name() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    let hers = post(&laptop, "family").await;
    let his = post(&ken, "family").await;
    sleep(OUTAGE).await;
    let mika = laptop
        .replace_after(&laptop.back_up().await, Loss::default())
        .await;
    sleep(OUTAGE).await;
    mika.remake().await;
    sleep(OUTAGE).await;
    laptop.break_in().await;
    check_only_hidden(&laptop, &ken, "family", [hers, his]).await;
}
