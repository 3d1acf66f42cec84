//! Tests that a deletion which a thief may have written does not erase its post or value from the disk.

use kukuri_domain::{EntryKey, EntryValue, EventId};

use super::{losses::STOLEN, *};
use crate::{client::FileForm, engine::EntryWrite};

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
        // A further line may name a file.
        let text = posts[0].event.content().lines().next();
        assert_eq!(text.unwrap_or_default(), content);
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

#[tokio::test(start_paused = true)]
async fn an_open_request_for_a_new_key_stops_the_erasing_and_an_export_has_the_message() {
    let ken = Device::first().await;
    let laptop = ken.neighbour().await;
    ken.invite(&laptop, "family").await;
    laptop
        .profile
        .files()
        .add_user_file("/will.txt", b"my will".to_vec());
    let files = vec![FileForm::new("/will.txt")];
    let posted = laptop
        .client
        .publish(name("family"), "worth keeping", None, files);
    let hers = posted.await.expect("posted").event.id();
    let his = post(&ken, "family").await;
    let desktop = laptop.paired(DeviceKind::Full).await;
    sleep(OUTAGE).await;
    let backup = laptop.back_up().await;
    desktop.remove(&laptop, STOLEN).await;
    let copy = Device::start(laptop.restore(&backup, None).await, &ken.hub, &ken.link).await;
    sleep(OUTAGE).await;
    check_only_hidden(&copy, &ken, "family", [hers, his]).await;

    let export = ken
        .profile
        .exports
        .run(&ken.client, Some(name("family").into()));
    let export = export.await.expect("exported");
    let messages = export.lines("messages.jsonl");
    assert_eq!(messages.len(), 1, "{messages:?}");
    assert_eq!(messages[0]["text"], "worth keeping");
    assert_eq!(messages[0]["is_deleted"], true);
    assert_eq!((export.view.files, export.view.missing_files), (1, 0));
    assert!(
        export
            .all_text()
            .contains("Deleted while a device was lost")
    );
}

#[tokio::test(start_paused = true)]
async fn a_value_that_a_thief_deletes_comes_back_into_the_history() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    let backup = laptop.back_up().await;
    let founded = ken.client.create_private(name("school")).await;
    founded.expect("founded");
    ken.invite(&laptop, "school").await;
    let write = async |device: &Device, key: &str, text: Option<&str>| {
        let value = text.map(|text| EntryValue::Text(text.to_owned().into()));
        let write = EntryWrite::new(EntryKey::new(key).expect("a key"), value);
        let written = device.client.write_entries(name("school"), vec![write]);
        written.await.expect("written");
    };
    write(&laptop, "hers", Some("worth keeping")).await;
    write(&ken, "his", Some("worth keeping")).await;
    let _restored = laptop.replace(&backup).await;
    let warns = |own: &OwnDevicesView| !own.checklist.still_in.is_empty();
    ken.wait_for_list("Ken warns", warns).await;
    write(&laptop, "hers", None).await;
    write(&ken, "his", None).await;
    sleep(ERASED_WITHIN).await;
    for (key, values) in [("hers", &["worth keeping"][..]), ("his", &[])] {
        let key = EntryKey::new(key).expect("a key");
        let history = ken.client.entry_history(name("school"), key, 9).await;
        let history = history.expect("read").into_iter();
        assert_eq!(Vec::from_iter(history.filter_map(|it| it.value)), values);
    }
}
