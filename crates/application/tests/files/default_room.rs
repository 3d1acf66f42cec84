//! What stays, and what stops, while the user has set no quota.

use kukuri_application::{
    catalogue::findings::Finding, engine::EntryWrite, files::FileSettings, views::FileState,
};
use kukuri_domain::{FileId, TopicName};
use tokio::time::sleep;

use crate::support::*;

const MB: usize = 1_000_000;

/// The default settings, with a cache that has room for two files.
fn small_cache() -> FileSettings {
    FileSettings {
        cache_bytes_max: Some(2_500_000),
        disk_free_min: 0,
        ..FileSettings::default()
    }
}

async fn post(author: &Device, topic: TopicName, seeds: &[u8]) -> Vec<FileId> {
    let mut files = Vec::new();
    for seed in seeds {
        files.push(author.post(topic.clone(), &bytes(*seed, MB)).await.files[0].id);
        settle().await;
    }
    files
}

async fn put(author: &Device, key: &str, seeds: &[u8]) -> Vec<FileId> {
    let mut files = Vec::new();
    for seed in seeds {
        files.push(author.put(key, &bytes(*seed, MB)).await);
        settle().await;
    }
    files
}

fn here(device: &Device, files: &[FileId]) -> Vec<bool> {
    files.iter().map(|file| device.has(*file)).collect()
}

#[tokio::test(start_paused = true)]
async fn private_files_stay_and_leave_the_cache_to_public_ones() {
    let world = World::default();
    let [ann, bob] = world.family(small_cache()).await;
    let private = post(&ann, home(), &[1, 2, 3, 4]).await;
    let public = post(&ann, lobby(), &[5, 6, 7]).await;
    assert_eq!(here(&bob, &private), [true; 4]);
    assert_eq!(here(&bob, &public), [false, true, true]);
    let usage = bob.client.file_usage().await.expect("counted");
    assert_eq!((usage.ceiling_bytes, usage.warning()), (None, None));
}

#[tokio::test(start_paused = true)]
async fn replaced_values_make_room_except_the_last_of_each_key() {
    let world = World::default();
    let [ann, bob] = world.family(small_cache()).await;
    let deleted = put(&ann, "deed", &[1]).await;
    let deletion = EntryWrite::delete("deed".parse().expect("a key"));
    let written = bob.client.write_entries(home(), vec![deletion]).await;
    written.expect("deleted");
    let values = put(&ann, "scan", &[2, 3, 4, 5, 6, 7]).await;
    assert!(ann.has(deleted[0]) && !ann.has(values[0]));
    assert_eq!(here(&bob, &values), [false, false, true, true, true, true]);

    // Not even a full disk takes the last ones.
    bob.files().set_room(Some(8 * MB as u64));
    let photos = post(&ann, home(), &[8, 9]).await;
    assert_eq!(here(&bob, &photos), [true, false]);
    assert_eq!(here(&bob, &deleted), [true]);
    assert_eq!(
        here(&bob, &values),
        [false, false, false, false, true, true]
    );
}

#[tokio::test(start_paused = true)]
async fn automatic_downloads_leave_as_much_room_free_as_files_take() {
    let world = World::default();
    let [ann, bob] = world.family(small_cache()).await;
    bob.files().set_room(Some(6 * MB as u64));
    let files = post(&ann, home(), &[1, 2, 3, 4, 5]).await;
    assert_eq!(here(&bob, &files), [true, true, true, false, false]);
    assert_eq!(bob.state(home(), files[3]).await, FileState::NoRoom);
    let warning = async || bob.client.file_usage().await.expect("counted").warning();
    let size = "3 MB".to_owned();
    assert_eq!(warning().await, Some(Finding::DownloadsPaused { size }));

    bob.fetch(home(), files[3]).await;
    assert!(!bob.has(files[4]));

    bob.files().set_room(Some(10 * MB as u64));
    sleep(60 * SECOND).await;
    assert_eq!(here(&bob, &files), [true; 5]);
    assert_eq!(warning().await, None);
}

#[tokio::test(start_paused = true)]
async fn a_set_quota_ignores_the_share_and_what_it_evicted_returns_without_it() {
    let world = World::default();
    let settings = FileSettings {
        bytes_max: Some(3_500_000),
        ..small_cache()
    };
    let [ann, bob] = world.family(settings).await;
    bob.files().set_room(Some(5 * MB as u64));
    let files = post(&ann, home(), &[1, 2, 3, 4]).await;
    assert_eq!(here(&bob, &files), [false, true, true, true]);

    bob.files().set_room(None);
    let mut profile = bob.stop().await;
    profile.file_settings = small_cache();
    let bob = world.start(profile).await;
    sleep(120 * SECOND).await;
    assert_eq!(here(&bob, &files), [true; 4]);
}
