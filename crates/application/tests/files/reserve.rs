//! Posts below the disk's reserve.

use kukuri_application::{client::ReadQuery, files::FileSettings, ports::StoreTrouble};
use kukuri_domain::TopicName;
use tokio::time::sleep;

use crate::support::*;

async fn texts(device: &Device, topic: TopicName) -> Vec<String> {
    let page = device.client.read(ReadQuery::newest(topic, 9)).await;
    let posts = page.expect("a page").posts.into_iter().rev();
    posts.map(|post| post.text().to_owned()).collect()
}

async fn trouble(device: &Device, topic: TopicName) -> Option<StoreTrouble> {
    let view = device.client.topic(topic).await.expect("a topic");
    view.stalled.map(|stalled| stalled.reason)
}

#[tokio::test(start_paused = true)]
async fn below_the_reserve_a_very_large_private_topic_takes_nothing_from_others() {
    let settings = FileSettings {
        disk_free_min: MIB as u64,
        low_disk_topic_bytes_max: 25_000,
        ..asked()
    };
    let world = World::default();
    let [ann, bob] = world.family(settings).await;
    bob.files().set_room(Some(MIB as u64 - 1));
    let long = "x".repeat(30_000);
    for (device, text) in [(&ann, long.as_str()), (&ann, "more"), (&bob, "mine")] {
        device.client.post(home(), text).await.expect("posted");
        settle().await;
    }
    assert_eq!(texts(&bob, home()).await, [long.as_str(), "mine"]);
    assert_eq!(trouble(&bob, home()).await, Some(StoreTrouble::DiskLow));

    bob.files().set_room(Some(MIB as u64));
    sleep(40 * SECOND).await;
    assert_eq!(texts(&bob, home()).await, [long.as_str(), "more", "mine"]);
    assert_eq!(trouble(&bob, home()).await, None);
}

#[tokio::test(start_paused = true)]
async fn below_the_reserve_others_wait_in_public_topics_but_not_in_a_small_private_one() {
    let settings = FileSettings {
        disk_free_min: MIB as u64,
        ..asked()
    };
    let world = World::default();
    let [ann, bob] = world.family(settings).await;
    settle().await;
    bob.files().set_room(Some(MIB as u64 - 1));
    for (device, topic, text) in [
        (&ann, lobby(), "first"),
        (&ann, home(), "dinner"),
        (&bob, lobby(), "mine"),
        (&ann, lobby(), "second"),
    ] {
        device.client.post(topic, text).await.expect("posted");
        settle().await;
    }
    sleep(120 * SECOND).await;
    assert_eq!(texts(&bob, lobby()).await, ["mine"]);
    assert_eq!(texts(&bob, home()).await, ["dinner"]);
    assert_eq!(trouble(&bob, lobby()).await, Some(StoreTrouble::DiskLow));
    assert_eq!(trouble(&bob, home()).await, None);

    bob.files().set_room(Some(MIB as u64));
    sleep(40 * SECOND).await;
    assert_eq!(texts(&bob, lobby()).await, ["first", "mine", "second"]);
    assert_eq!(trouble(&bob, lobby()).await, None);
}
