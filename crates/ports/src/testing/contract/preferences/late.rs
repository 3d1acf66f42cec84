//! The contract about posts that arrive behind the read mark.

use std::{future::Future, ops::Deref};

use kukuri_domain::{DeviceId, EventId, VerifiedEvent};

use super::super::{
    BASE, TOPIC, author, ids, put, tagged,
    timeline::{post, summary},
};
use crate::{EventLog as _, EventStore, LISTED_POSTS_MAX, Origin, Reading};

/// The user.
const READER: u64 = 9;

const LAPTOP: Option<DeviceId> = Some(DeviceId([7; 32]));

const YEAR_SECS: u64 = 365 * 24 * 60 * 60;

pub(super) async fn check<S, F>(make: &impl Fn() -> F)
where
    S: Deref<Target: EventStore + Sized>,
    F: Future<Output = S>,
{
    let make = async || {
        let store = make().await;
        store.set_user(author(READER));
        store
    };
    a_late_post_is_unread_until_it_is_seen(&*make().await).await;
    history_and_own_and_muted_posts_are_not_late(&*make().await).await;
    a_deleted_post_is_not_unread(&*make().await).await;
    only_what_another_device_has_seen_is_read(&*make().await, &*make().await).await;
    a_long_list_is_cleared_on_the_other_device_too(&*make().await, &*make().await).await;
    history_that_was_seen_is_not_late_on_the_other_device(&*make().await, &*make().await).await;
    a_mark_without_a_list_covers_all_posts(&*make().await).await;
    a_mark_on_an_own_post_that_is_dated_ahead_moves_back(&*make().await).await;
    a_mark_that_lies_ahead_stays_on_the_posts_of_others(&*make().await).await;
}

/// The numbers of unread posts, and of the late ones among them.
async fn counts(store: &impl EventStore) -> (u64, u64) {
    let summary = summary(store, READER).await;
    (summary.unread, summary.late)
}

async fn late_ids(store: &impl EventStore) -> Vec<EventId> {
    let late = store.late_posts(TOPIC, 9, author(READER)).await;
    let late = late.expect("late_posts").into_iter();
    late.map(|post| post.event.id()).collect()
}

async fn arrive(store: &impl EventStore, posts: &[&VerifiedEvent]) {
    let posts = Vec::from_iter(posts.iter().copied().cloned());
    put(store, TOPIC, &posts, Origin::Peer).await;
}

async fn read(store: &impl EventStore, up_to: &VerifiedEvent, seen: Option<Vec<EventId>>) {
    let marked = store.mark_read(TOPIC, up_to.order(), seen).await;
    marked.expect("mark_read");
}

/// Gives `to` what `from` has read.
async fn sync(from: &impl EventStore, to: &impl EventStore) {
    let own = from
        .readings()
        .await
        .expect("readings")
        .remove(&(TOPIC, None));
    let merged = to.merge_reading(TOPIC, LAPTOP, own.expect("it has read"));
    merged.await.expect("merge_reading");
}

fn deletion(by: u64, of: &VerifiedEvent, second: u64) -> VerifiedEvent {
    tagged(by, 5, &[&["e", &of.id().to_string()]], "", second)
}

async fn a_late_post_is_unread_until_it_is_seen(store: &impl EventStore) {
    let posts = [1, 2, 3, 4, 5].map(|second| post(1, "hello", second));
    let [first, second, third, newer, newest] = &posts;
    arrive(store, &[newer]).await;
    read(store, newer, None).await;
    arrive(store, &[third, first, second, newest]).await;
    assert_eq!(counts(store).await, (4, 3));
    assert_eq!(late_ids(store).await, ids(&posts[..3]));
    let unread = store.unread_among(TOPIC, ids(&posts), author(READER)).await;
    let expected = [first, second, third, newest].map(VerifiedEvent::id);
    assert_eq!(unread.expect("unread_among"), expected.into());

    read(store, newest, Some(vec![second.id()])).await;
    assert_eq!(late_ids(store).await, [first.id(), third.id()]);
    read(store, first, None).await;
    assert_eq!(counts(store).await, (1, 1));
    let again = store.commit(TOPIC, vec![first.clone()], Origin::Peer).await;
    again.expect("commit");
    read(store, third, None).await;
    assert_eq!(counts(store).await, (0, 0));
    let marks = store.read_marks().await.expect("read_marks");
    assert_eq!(marks, [(TOPIC, newest.order())]);
}

async fn history_and_own_and_muted_posts_are_not_late(store: &impl EventStore) {
    let joined = post(1, "since joining", 3);
    let ended = store.end_history(TOPIC, joined.order().at()).await;
    ended.expect("end_history");
    store.end_history(TOPIC, BASE).await.expect("end_history");
    store.mute(author(2)).await.expect("mute");
    read(store, &post(1, "newest", 9), None).await;
    let others = [
        post(1, "history", 2),
        post(READER, "from my phone", 4),
        post(2, "muted", 5),
        post(3, "muted later", 6),
    ];
    put(store, TOPIC, &others, Origin::Peer).await;
    arrive(store, &[&joined]).await;
    assert_eq!(counts(store).await, (2, 2));
    store.mute(author(3)).await.expect("mute");
    assert_eq!(counts(store).await, (1, 1));
    assert_eq!(late_ids(store).await, [joined.id()]);
}

async fn a_deleted_post_is_not_unread(store: &impl EventStore) {
    let [early, late, after] = [1, 2, 4].map(|second| post(1, "oops", second));
    read(store, &post(2, "read", 3), None).await;
    arrive(store, &[&deletion(1, &early, 5), &deletion(2, &late, 5)]).await;
    arrive(store, &[&early, &late, &after]).await;
    assert_eq!(
        counts(store).await,
        (2, 1),
        "only its author deletes a post"
    );
    arrive(store, &[&deletion(1, &late, 6), &deletion(1, &after, 6)]).await;
    assert_eq!(counts(store).await, (0, 0));
    let unread = store.unread_among(TOPIC, vec![after.id()], author(READER));
    assert!(unread.await.expect("unread_among").is_empty());
}

async fn only_what_another_device_has_seen_is_read(
    laptop: &impl EventStore,
    phone: &impl EventStore,
) {
    let posts = [1, 2, 3, 4].map(|second| post(1, "hello", second));
    let [only_on_phone, on_neither, only_on_laptop, newest] = &posts;
    arrive(laptop, &[only_on_laptop, newest]).await;
    arrive(phone, &[only_on_phone, newest]).await;
    read(laptop, newest, None).await;
    sync(laptop, phone).await;
    assert_eq!(late_ids(phone).await, [only_on_phone.id()]);
    arrive(phone, &[only_on_laptop, on_neither]).await;
    assert_eq!(late_ids(phone).await, ids(&posts[..2]));

    arrive(laptop, &[only_on_phone, on_neither]).await;
    read(laptop, newest, Some(vec![on_neither.id()])).await;
    sync(laptop, phone).await;
    assert_eq!(late_ids(phone).await, [only_on_phone.id()]);
    read(phone, newest, None).await;
    sync(phone, laptop).await;
    assert_eq!([counts(laptop).await, counts(phone).await], [(0, 0); 2]);
}

async fn a_long_list_is_cleared_on_the_other_device_too(
    laptop: &impl EventStore,
    phone: &impl EventStore,
) {
    let count = LISTED_POSTS_MAX as u64 + 40;
    let late = Vec::from_iter((0..count).map(|second| post(1, "late", second)));
    let newest = post(2, "newest", count);
    read(laptop, &newest, None).await;
    sync(laptop, phone).await;
    put(laptop, TOPIC, &late, Origin::Peer).await;
    put(phone, TOPIC, &late[1..], Origin::Peer).await;
    assert_eq!(counts(phone).await, (count - 1, count - 1));
    read(laptop, &newest, None).await;
    sync(laptop, phone).await;
    arrive(phone, &[&late[0]]).await;
    assert_eq!(counts(phone).await, (0, 0));
}

async fn history_that_was_seen_is_not_late_on_the_other_device<S: EventStore>(
    new_phone: &S,
    laptop: &S,
) {
    let [first, second, newest] = [1, 2, 3].map(|second| post(1, "hello", second));
    let ended = new_phone.end_history(TOPIC, newest.order().at()).await;
    ended.expect("end_history");
    for device in [new_phone, laptop] {
        arrive(device, &[&newest]).await;
        read(device, &newest, None).await;
        arrive(device, &[&first, &second]).await;
    }
    assert_eq!(counts(new_phone).await, (0, 0));
    read(new_phone, &newest, Some(vec![second.id()])).await;
    sync(new_phone, laptop).await;
    assert_eq!(late_ids(laptop).await, [first.id()]);
    read(new_phone, &newest, None).await;
    sync(new_phone, laptop).await;
    assert_eq!(counts(laptop).await, (0, 0));
}

async fn a_mark_without_a_list_covers_all_posts(store: &impl EventStore) {
    let [first, second, marked, after] = [1, 2, 3, 4].map(|second| post(1, "hello", second));
    arrive(store, &[&second, &after]).await;
    let merged = store.merge_reading(TOPIC, None, Reading::of_mark(marked.order()));
    merged.await.expect("merge_reading");
    arrive(store, &[&first, &marked]).await;
    assert_eq!(counts(store).await, (1, 0));
    assert!(store.readings().await.expect("readings").is_empty());
}

async fn a_mark_on_an_own_post_that_is_dated_ahead_moves_back(store: &impl EventStore) {
    let before = post(1, "read", 1);
    let ahead = post(READER, "from next century", 100 * YEAR_SECS);
    arrive(store, &[&before]).await;
    put(store, TOPIC, std::slice::from_ref(&ahead), Origin::Local).await;
    // The end of the history may be dated ahead too.
    let ended = store.end_history(TOPIC, ahead.order().at()).await;
    ended.expect("end_history");
    read(store, &ahead, None).await;
    arrive(store, &[&post(1, "late", 0), &post(1, "next", 2)]).await;
    assert_eq!(counts(store).await, (2, 1));

    assert_eq!(summary(store, READER).await.dated_ahead, 1);
    let named = store
        .dated_ahead(TOPIC, BASE, 9)
        .await
        .expect("dated_ahead");
    assert_eq!(named, [ahead.into_signed()]);
    store.withdraw(TOPIC, named).await.expect("withdraw");
    let after = summary(store, READER).await;
    assert_eq!((after.posts, after.unread, after.dated_ahead), (3, 2, 0));
}

/// Today's clock may be the one that is wrong.
async fn a_mark_that_lies_ahead_stays_on_the_posts_of_others(store: &impl EventStore) {
    let read_post = post(1, "read", 100 * YEAR_SECS);
    arrive(store, &[&read_post]).await;
    read(store, &read_post, None).await;
    arrive(store, &[&post(1, "late", 1)]).await;
    assert_eq!(counts(store).await, (1, 1));
}
