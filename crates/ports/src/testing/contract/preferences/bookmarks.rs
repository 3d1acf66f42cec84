//! The contract for bookmarks.

use kukuri_domain::{TopicId, UnixMs, VerifiedEvent};

use crate::{
    BookmarkRecord, EventStore, Origin, StoredBookmark,
    testing::contract::{BASE, OTHER, TOPIC, assert_closed, author, event, put, tagged},
};

/// Builds the record of a bookmark that was set or cleared `secs` seconds after the beginning.
fn record(topic: TopicId, post: &VerifiedEvent, secs: u64, is_kept: bool) -> BookmarkRecord {
    BookmarkRecord {
        topic,
        name: "lobby".parse().expect("a name"),
        post: post.id(),
        at: UnixMs(BASE.0 + secs * 1_000),
        is_kept,
    }
}

async fn kept(store: &impl EventStore, limit: u32, before: Option<u64>) -> Vec<StoredBookmark> {
    let before = before.map(|secs| UnixMs(BASE.0 + secs * 1_000));
    let kept = store.bookmarks(author(9), limit, before).await;
    kept.expect("the bookmarks")
}

fn texts(kept: &[StoredBookmark]) -> Vec<Option<&str>> {
    let texts = kept
        .iter()
        .map(|one| one.post.as_ref().map(|post| post.text()));
    texts.collect()
}

pub(super) async fn check(store: &impl EventStore) {
    let first = event(1, "first", BASE);
    let id = first.id().to_string();
    let correction = tagged(1, 1010, &[&["e", &id]], "corrected", 1);
    let foreign = event(2, "foreign", BASE);
    let lacking = event(3, "not here yet", BASE);
    put(store, TOPIC, &[first.clone(), correction], Origin::Peer).await;
    put(store, OTHER, std::slice::from_ref(&foreign), Origin::Peer).await;
    assert_eq!(kept(store, 9, None).await, []);

    let records = [
        record(TOPIC, &first, 10, true),
        record(OTHER, &foreign, 20, true),
        record(TOPIC, &lacking, 30, true),
    ];
    for record in &records {
        assert!(store.set_bookmark(record.clone()).await.expect("recorded"));
        assert!(!store.set_bookmark(record.clone()).await.expect("recorded"));
    }
    let all = kept(store, 9, None).await;
    assert_eq!(texts(&all), [None, Some("foreign"), Some("corrected")]);
    assert_eq!(all[0].record, records[2]);
    let post = all[2].post.as_ref().expect("it is here");
    assert_eq!(post.bookmarked_at, Some(records[0].at));
    assert_eq!(texts(&kept(store, 1, Some(30)).await), [Some("foreign")]);
    assert_eq!(texts(&kept(store, 9, Some(20)).await), [Some("corrected")]);

    // A bookmarked post that its author deletes later is still listed, and marked as deleted.
    let deletion = tagged(2, 5, &[&["e", &foreign.id().to_string()]], "", 2);
    put(store, OTHER, &[deletion], Origin::Peer).await;
    let all = kept(store, 9, None).await;
    let deleted = all[1].post.as_ref().and_then(|post| post.deleted_at);
    assert!(deleted.is_some(), "{all:?}");
    // The bookmarks leave out posts of muted authors.
    store.mute(author(2)).await.expect("muted");
    assert_eq!(
        texts(&kept(store, 9, None).await),
        [None, Some("corrected")]
    );
    store.unmute(author(2)).await.expect("shown again");

    // Of two records, the later one wins in any order of arrival. On a tie, the bookmark stays.
    let removed = record(TOPIC, &first, 40, false);
    assert!(store.set_bookmark(removed.clone()).await.expect("recorded"));
    let earlier = record(TOPIC, &first, 39, true);
    assert!(!store.set_bookmark(earlier).await.expect("recorded"));
    assert_eq!(texts(&kept(store, 9, None).await), [None, Some("foreign")]);
    let post = store
        .posts_by_id(TOPIC, vec![first.id()], author(9))
        .await
        .expect("posts");
    assert_eq!(post[0].bookmarked_at, None);
    let mut expected = vec![records[1].clone(), records[2].clone(), removed];
    let mut known = store.bookmark_records().await.expect("notes");
    for records in [&mut expected, &mut known] {
        records.sort_by_key(|record| record.at);
    }
    assert_eq!(known, expected);
    let same_time = record(TOPIC, &first, 40, true);
    assert!(store.set_bookmark(same_time).await.expect("recorded"));

    store.close().await.expect("close");
    assert_closed(store.bookmarks(author(9), 9, None).await);
    assert_closed(store.bookmark_records().await);
    assert_closed(store.set_bookmark(record(TOPIC, &first, 50, false)).await);
}
