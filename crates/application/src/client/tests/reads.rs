//! How often a write reads the database, and that it never acts on an outdated copy in memory.

use kukuri_domain::{EntryValue, timer::Timer};

use super::*;

/// Lets the node finish what a request has set off. No periodic task is due at such an odd time.
async fn pause() {
    sleep(Duration::from_millis(7)).await;
}

/// A person who is alone in the family and in three other private topics.
async fn in_four_topics() -> Device {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    aya.found_family(&[]).await;
    for topic in ["choir", "school", "work"] {
        let founded = aya.client.create_private(name(topic)).await;
        founded.expect("founded");
    }
    settle().await;
    aya
}

#[tokio::test(start_paused = true)]
async fn a_put_reads_nothing() {
    let aya = in_four_topics().await;
    let put = async |value: &'static str| {
        let value = Some(EntryValue::Text(value.into()));
        let write = EntryWrite::new("colour".parse().expect("a key"), value);
        let written = aya.client.write_entries(name(FAMILY), vec![write]).await;
        written.expect("written");
        pause().await;
        aya.profile.store().take_reads()
    };
    assert!(
        !put("red").await.is_empty(),
        "the first one fills the cache"
    );
    assert_eq!(put("green").await, [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn a_post_reads_nothing_before_its_commit_and_is_acknowledged_only_after_it() {
    let aya = in_four_topics().await;
    let store = aya.profile.store();
    aya.post(FAMILY, "this one fills the cache").await;
    pause().await;
    store.take_reads();
    let commits = store.commit_calls().len();

    store.hold_commits();
    let mut posting = Box::pin(aya.post(FAMILY, "hello"));
    assert!(
        timeout(Duration::from_millis(7), &mut posting)
            .await
            .is_err()
    );
    assert_eq!(store.commit_calls().len(), commits + 1);
    assert_eq!(store.take_reads(), [""; 0]);
    store.release_commits();
    posting.await;
    pause().await;
    let reads = store.take_reads();
    assert!(reads.len() <= 2, "only whether it is a talk: {reads:?}");
}

#[tokio::test(start_paused = true)]
async fn the_next_post_has_a_timer_that_was_just_set_here_or_by_a_member() {
    let hub = Hub::new();
    let [aya, ken, _] = three(&hub).await;
    aya.found_family(&[&ken]).await;
    let have_ends = async || {
        let own = aya.client.post(name(FAMILY), "hi").await.expect("posted");
        pause().await;
        let his = ken.client.post(name(FAMILY), "hi").await.expect("posted");
        [own, his].map(|post| post.expires_at.is_some())
    };
    assert_eq!(have_ends().await, [false; 2]);
    for (ms, expected) in [(Timer::DAY.ms(), true), (0, false)] {
        aya.client.set_timer(name(FAMILY), ms).await.expect("set");
        assert_eq!(have_ends().await, [expected; 2]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_name_stops_working_as_soon_as_its_topic_is_renamed_or_left() {
    let aya = in_four_topics().await;
    let client = &aya.client;
    let refusal = async |topic| Some(client.post(name(topic), "hi").await.err()?.code);
    assert_eq!(refusal("work").await, None);
    let renamed = client.rename(name("work"), name("office")).await;
    renamed.expect("renamed");
    assert_eq!(refusal("work").await, Some(Code::NotJoined));
    assert_eq!(refusal("office").await, None);
    client.leave(name("office")).await.expect("left");
    assert_eq!(refusal("office").await, Some(Code::NotJoined));
}
