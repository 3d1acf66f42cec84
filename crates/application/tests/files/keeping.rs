//! Keeping all files of a topic, and posts with files.

use kukuri_application::{
    client::BookmarkQuery,
    views::{FileState, KeptFiles},
};
use kukuri_domain::EntryKey;

use crate::support::*;

#[tokio::test(start_paused = true)]
async fn keeping_a_topic_fetches_its_posts_and_values_and_can_be_undone() {
    let world = World::default();
    let [ann, ben] = world.family(asked()).await;
    let [posted, forgotten, old, current, public] = [1, 2, 3, 4, 5].map(|seed| bytes(seed, KIB));
    ann.post(home(), &posted).await;
    ann.post(home(), &forgotten).await;
    ann.post(lobby(), &public).await;
    for value in [&old, &current] {
        let key = EntryKey::new("scan").expect("a key");
        let path = ann.form("scan", value).path;
        let written = ann.client.write_file_entry(home(), key, &path, None, None);
        written.await.expect("written");
    }
    settle().await;
    let forgetting = ben.client.forget_file(home(), id_of(&forgotten));
    forgetting.await.expect("forgotten");

    let keep = async |is_kept| {
        ben.client
            .keep_topic_files(home(), is_kept)
            .await
            .expect("done")
    };
    let two = |missing| KeptFiles {
        count: 2,
        bytes: 2 * KIB as u64,
        missing,
    };
    assert_eq!(keep(true).await, two(2));
    settle().await;
    let here = [&posted, &current, &forgotten, &old, &public].map(|file| ben.has(id_of(file)));
    assert_eq!(here, [true, true, false, false, false]);
    assert!(ben.availability(home(), id_of(&current)).await.is_kept);

    assert_eq!(keep(false).await, two(0));
    let after = ben.availability(home(), id_of(&posted)).await;
    assert_eq!((after.state, after.is_kept), (FileState::Here, false));
    assert_eq!(keep(false).await.count, 0);

    // The undo also ends what has not come yet.
    let late = bytes(6, KIB);
    ann.post(home(), &late).await;
    settle().await;
    ann.stop().await;
    assert_eq!(keep(true).await.missing, 1);
    keep(false).await;
    assert!(!ben.availability(home(), id_of(&late)).await.is_wanted);
}

#[tokio::test(start_paused = true)]
async fn a_bookmark_says_that_its_file_is_here() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let post = ann.post(lobby(), &bytes(1, KIB)).await;
    let added = ann.client.add_bookmark(lobby(), post.event.id()).await;
    added.expect("kept");
    let limit = 1;
    let before = None;
    let mut kept = ann
        .client
        .bookmarks(BookmarkQuery { limit, before })
        .await
        .expect("read");
    let post = kept.remove(0).post.expect("stored");
    assert_eq!(post.files[0].availability.state, FileState::Here);
}
