//! The contract of `ports::PreferenceStore`, with the effect of each preference on the timeline.

mod bookmarks;
mod late;

use std::{future::Future, ops::Deref};

use kukuri_domain::UnixMs;

use super::{
    BASE, OTHER, TOPIC, author, put, stored_ids,
    timeline::{found, post, summary, texts},
};
use crate::{EventStore, Origin, Page, TopicSummary};

/// Checks the promises of [`PreferenceStore`](crate::PreferenceStore). `make` returns a new, empty store each
/// time, with whatever keeps it alive.
///
/// # Panics
/// When a promise is broken.
pub async fn preference_store<S, F>(make: impl Fn() -> F)
where
    S: Deref<Target: EventStore + Sized>,
    F: Future<Output = S>,
{
    unread_are_foreign_posts_after_the_mark(&*make().await).await;
    what_is_muted_is_held_and_not_shown(&*make().await).await;
    bookmarks::check(&*make().await).await;
    late::check(&make).await;
}

async fn unread_are_foreign_posts_after_the_mark(store: &impl EventStore) {
    let unread = async |reader| summary(store, reader).await.unread;
    let posts: Vec<_> = (0..6).map(|i| post(i % 2, &format!("{i}"), i)).collect();
    put(store, TOPIC, &posts[..4], Origin::Peer).await;
    assert_eq!(
        unread(0).await,
        2,
        "own posts are read, by whatever way they came"
    );
    assert_eq!(unread(9).await, 4);

    let mark = async |i: usize| {
        let marked = store.mark_read(TOPIC, posts[i].order(), None).await;
        marked.expect("mark_read");
    };
    mark(2).await;
    assert_eq!([unread(0).await, unread(1).await], [1, 0]);
    mark(1).await;
    assert_eq!(unread(9).await, 1, "the mark does not go back");
    put(store, TOPIC, &posts[4..5], Origin::Local).await;
    let again = store
        .commit(TOPIC, posts[3..5].to_vec(), Origin::Peer)
        .await
        .expect("commit");
    assert!(again.iter().all(|commit| !commit.is_new));
    assert_eq!(unread(9).await, 2, "storing again changes nothing");
    put(store, TOPIC, &[post(5, "late", 1)], Origin::Peer).await;
    assert_eq!(unread(9).await, 3, "a late post is unread too");
    mark(5).await;
    assert_eq!(unread(9).await, 0);
    put(store, TOPIC, &posts[5..], Origin::Peer).await;
    assert_eq!(unread(9).await, 1, "nobody has seen it");
    mark(5).await;
    put(store, TOPIC, &[post(5, "next", 7)], Origin::Peer).await;
    let expected = TopicSummary {
        events: 8,
        posts: 8,
        unread: 1,
        last_post_at: Some(UnixMs(BASE.0 + 7_000)),
        ..TopicSummary::default()
    };
    assert_eq!(summary(store, 9).await, expected);
    put(store, OTHER, &posts[..1], Origin::Peer).await;
    let other = store.summary(OTHER, author(9)).await.expect("summary");
    assert_eq!((other.posts, other.unread), (1, 1));
}

async fn what_is_muted_is_held_and_not_shown(store: &impl EventStore) {
    let posts = [post(1, "fine cat", 1), post(2, "loud cat", 2)];
    put(store, TOPIC, &posts, Origin::Peer).await;
    assert!(store.mute(author(2)).await.expect("mute"));
    assert!(!store.mute(author(2)).await.expect("mute"));
    assert_eq!(store.muted().await.expect("muted"), [author(2)]);
    put(store, TOPIC, &[post(2, "louder cat", 3)], Origin::Peer).await;

    let by_author = Page {
        author: Some(author(2)),
        ..Page::newest(10)
    };
    assert_eq!(texts(store, Page::newest(10)).await, ["fine cat"]);
    assert_eq!(texts(store, Page::newest(1)).await, ["fine cat"]);
    assert_eq!(texts(store, by_author).await, [""; 0]);
    assert_eq!(found(store, "cat").await, ["fine cat"]);
    let expected = TopicSummary {
        events: 3,
        posts: 3,
        unread: 1,
        last_post_at: Some(UnixMs(BASE.0 + 1_000)),
        ..TopicSummary::default()
    };
    assert_eq!(summary(store, 9).await, expected);
    assert_eq!(
        summary(store, 2).await.unread,
        1,
        "own and muted count once"
    );
    let held = store.newest(TOPIC, 10, None).await.expect("newest");
    assert_eq!(held.len(), 3);
    assert_eq!(store.count(TOPIC).await.expect("count"), 3);
    let missing = store.missing(TOPIC, stored_ids(&held)).await;
    assert_eq!(missing.expect("missing"), []);

    assert!(store.unmute(author(2)).await.expect("unmute"));
    assert!(!store.unmute(author(2)).await.expect("unmute"));
    assert_eq!(store.muted().await.expect("muted"), []);
    assert_eq!(found(store, "cat").await.len(), 3);
    assert_eq!(summary(store, 9).await.unread, 3);
    assert_eq!(texts(store, by_author).await, ["louder cat", "loud cat"]);
}
