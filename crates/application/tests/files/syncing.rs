//! `topic.sync` waits for the files that are on their way, and counts the others.

use kukuri_application::{
    client::syncing::{Patience, Purpose, Shortfall},
    files::FileSettings,
};
use kukuri_domain::TopicName;
use tokio::time::{Instant, sleep};

use crate::support::*;

/// Returns the files that are only here and those that are not here, and whether it took all its time.
async fn sync(device: &Device, topic: TopicName, seconds: u32) -> (usize, usize, bool) {
    let began = Instant::now();
    let timeout_ms = u64::from(seconds) * 1_000;
    let views = device.client.sync(Some(topic.into()), timeout_ms).await;
    let view = views.expect("synced").remove(0);
    assert!(view.complete);
    let is_late = began.elapsed() >= seconds * SECOND;
    (
        view.missing.files_only_here,
        view.missing.files_not_here,
        is_late,
    )
}

#[tokio::test(start_paused = true)]
async fn it_waits_until_files_have_moved_or_says_how_many_have_not() {
    let world = World::default();
    let slow = FileSettings {
        upload_max: Some(MIB as u64),
        ..FileSettings::default()
    };
    let [ann, bob] = world.family(slow).await;
    let mut files = Vec::new();
    for (seed, key) in [(1, "a"), (2, "b"), (3, "c")] {
        files.push(ann.put(key, &bytes(seed, 9_000_000)).await);
    }
    assert_eq!(sync(&ann, home(), 2).await, (3, 0, true));
    assert_eq!(sync(&bob, home(), 2).await, (0, 3, true));
    assert_eq!(sync(&ann, home(), 100).await, (0, 0, false));
    assert!(files.iter().all(|file| bob.has(*file)));

    let late = ann.put("d", &bytes(4, 9_000_000)).await;
    assert_eq!(sync(&bob, home(), 100).await, (0, 0, false));
    assert!(bob.has(late));
}

#[tokio::test(start_paused = true)]
async fn it_does_not_wait_for_a_file_that_nobody_will_fetch() {
    let world = World::default();
    let all = world.crowd(2, FileSettings::default()).await;
    all[0].post(lobby(), &bytes(1, KIB)).await;
    assert_eq!(sync(&all[0], lobby(), 100).await, (1, 0, false));
    assert_eq!(sync(&all[1], lobby(), 100).await, (0, 0, false));
}

#[tokio::test(start_paused = true)]
async fn a_transfer_that_is_cut_off_fails_and_one_that_moves_goes_on() {
    let world = World::default();
    let slow = FileSettings {
        upload_max: Some(100 * KIB as u64),
        ..FileSettings::default()
    };
    let [ann, bob] = world.family(slow).await;
    for (seed, device) in [(1, &ann), (2, &bob)] {
        let file = ann.put("a", &bytes(seed, 9_000_000)).await;
        for (wait, expected) in [(Some(10), Some(Shortfall::Incomplete)), (None, None)] {
            let topic = Some(home().into());
            let patience = Patience::of(wait, 10);
            let syncing = device.client.sync_for(Purpose::Everything, topic, patience);
            assert_eq!(syncing.await.expect("synced").shortfall(), expected);
        }
        assert!(bob.has(file));
    }
}

#[tokio::test(start_paused = true)]
async fn a_download_whose_sender_goes_away_fails_the_sync() {
    let world = World::default();
    let slow = FileSettings {
        upload_max: Some(100 * KIB as u64),
        ..FileSettings::default()
    };
    let [ann, bob] = world.family(slow).await;
    let file = ann.put("a", &bytes(1, 9_000_000)).await;
    // This is long enough for the download to give up first.
    let patience = Patience::of(Some(3_600), 10);
    let topic = Some(home().into());
    let syncing = bob.client.sync_for(Purpose::Everything, topic, patience);
    let leaving = async {
        sleep(30 * SECOND).await;
        ann.stop().await;
    };
    let (synced, ()) = tokio::join!(syncing, leaving);
    let synced = synced.expect("synced");
    assert!(!bob.has(file));
    assert!(synced.topics[0].files_cut_off);
    assert_eq!(synced.shortfall(), Some(Shortfall::Incomplete));
}

#[tokio::test(start_paused = true)]
async fn it_counts_a_large_value_that_is_fetched_only_on_request() {
    let world = World::default();
    let [ann, bob] = world.family(asked()).await;
    let file = ann.put("a", &bytes(1, 100 * KIB)).await;
    assert_eq!(sync(&bob, home(), 100).await, (0, 1, false));
    let shortfall = async || {
        let patience = Patience::of(None, 10);
        let syncing = ann.client.sync_for(Purpose::Everything, None, patience);
        syncing.await.expect("synced").shortfall()
    };
    assert_eq!(shortfall().await, Some(Shortfall::Undelivered));
    bob.fetch(home(), file).await;
    assert_eq!(sync(&bob, home(), 100).await, (0, 0, false));
    assert_eq!(shortfall().await, None);
}
