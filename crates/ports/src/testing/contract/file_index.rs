//! The contract of `ports::FileIndex`: uses and photos here, circle topics, records and searches in submodules.
//!
//! The clock of the stores stands at [`BASE`].

mod circles;
mod records;
pub(super) mod search;

use std::{future::Future, ops::Deref, slice};

use kukuri_domain::{
    EntryKey, EntryValue, FileId, Hlc, TopicId, TopicName, UnixMs, VerifiedEvent,
    entry::LOST_KEPT_MS,
    event::{Draft, PhotoOf},
    file::{Attachment, Digest, MediaType},
};

use super::{BASE, FakeIdentity, OTHER, TOPIC, assert_closed, author, founded, put};
use crate::{
    EventStore, FileChange, FileKey, FileUse, FileUseQuery, GroupChange, Origin, TopicBook, UsedBy,
    testing::{clock::ManualClock, eventually},
};

const HOUR_MS: u64 = 3_600_000;

/// Checks the promises of [`FileIndex`](crate::FileIndex). `make` returns a new, empty store each
/// time, with a quota or without, and the book beside it.
///
/// # Panics
/// When a promise is broken.
pub async fn file_index<S, B, F>(make: impl Fn(Option<u64>) -> F)
where
    S: Deref<Target: EventStore + Sized>,
    B: Deref<Target: TopicBook + Sized>,
    F: Future<Output = (S, B)>,
{
    let store = async || make(None).await.0;
    posts_entries_and_photos_use_files(&*store().await).await;
    posts_with_files_are_paged(&*store().await).await;
    a_deletion_ends_uses_whenever_it_comes(&*store().await).await;
    a_later_write_overwrites_or_deletes_a_value(&*store().await).await;
    what_expired_uses_nothing(&*store().await).await;
    a_withdrawn_write_uses_nothing(&*store().await).await;
    the_latest_photo_counts(&*store().await).await;
    uses_go_behind_the_horizon(&*make(Some(20_000)).await.0).await;
    let (beside, book) = make(None).await;
    uses_leave_and_return_with_their_author(&*beside, &*book).await;
    let (beside, book) = make(None).await;
    erasing_removes_uses_and_leaves_records(&*beside, &*book).await;
    circles::the_latest_labels_are_read_and_move_aside(&*store().await).await;
    let (beside, book) = make(None).await;
    circles::both_topics_share_receipts_and_files(&*beside, &*book).await;
    records::changes_apply_in_order(&*store().await).await;
    records::records_are_found_by_key_hash_and_use(&*store().await).await;
    records::forgotten_files_are_known_by_their_hash(&*store().await).await;
    search::check(&*store().await).await;
    a_closed_store_says_so(&*store().await).await;
}

/// The picture of this number.
fn picture(n: u8) -> Attachment {
    let bytes = [0xff, 0xd8, 0xff, n];
    let digest = Digest::of(&bytes).expect("a file");
    let file = Attachment::new(&digest, MediaType::sniff(&bytes), "a.jpg");
    Attachment {
        dimensions: Some((4, 3)),
        ..file
    }
}

pub(super) fn file(n: u8) -> FileId {
    picture(n).id
}

pub(super) fn key(topic: TopicId, n: u8) -> FileKey {
    FileKey {
        topic,
        file: file(n),
    }
}

pub(super) fn lobby() -> TopicName {
    "lobby".parse().expect("a name")
}

/// A time within the last minute before [`BASE`].
fn at(second: u64) -> UnixMs {
    UnixMs(BASE.0 - 60_000 + second * 1_000)
}

pub(super) fn signed(who: u64, draft: Draft) -> VerifiedEvent {
    let signed = FakeIdentity::from_seed(who).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

pub(super) fn post(pictures: &[u8], at: UnixMs) -> Draft {
    Draft::post(&lobby(), "look", at)
        .with_files(&Vec::from_iter(pictures.iter().copied().map(picture)))
}

fn write(n: u8, at: UnixMs, expires_at: Option<UnixMs>) -> Draft {
    let key = EntryKey::new("manual").expect("a key");
    let file = picture(n);
    let value = EntryValue::Text(file.url.as_str().into());
    let clock = Hlc {
        ms: at.0,
        counter: 0,
    };
    Draft::entry(&lobby(), &key, Some(&value), clock, expires_at).holding(Some(&file))
}

fn photo(of: PhotoOf, n: Option<u8>, at: UnixMs) -> Draft {
    Draft::photo(&lobby(), of, n.map(picture).as_ref(), at)
}

fn deletion(who: u64, target: &VerifiedEvent) -> VerifiedEvent {
    signed(
        who,
        Draft::deletion(&lobby(), &[(target.id(), target.kind())], at(59)),
    )
}

pub(super) fn expiring(mut draft: Draft, second: u64) -> Draft {
    draft
        .tags
        .push(vec!["expiration".to_owned(), second.to_string()]);
    draft
}

async fn uses(store: &impl EventStore, query: FileUseQuery) -> Vec<FileUse> {
    store.file_uses(query).await.expect("file_uses")
}

async fn uses_after(store: &impl EventStore, sequence: u64) -> Vec<FileUse> {
    let found = uses(
        store,
        FileUseQuery::After {
            sequence,
            limit: u32::MAX,
        },
    )
    .await;
    assert!(
        found.is_sorted_by(|a, b| a.sequence < b.sequence),
        "{found:?}"
    );
    found
}

/// Checks that every query finds exactly these of the pictures below 10 as used by author 1 in `topic`.
async fn assert_used(store: &impl EventStore, topic: TopicId, pictures: &[u8]) {
    let mut all = uses_after(store, 0).await;
    let in_topic = all.iter().filter(|found| found.key.topic == topic).copied();
    assert_eq!(
        uses(store, FileUseQuery::In(topic)).await,
        Vec::from_iter(in_topic)
    );
    let mut by_author = uses(store, FileUseQuery::By(author(1))).await;
    by_author.sort_by_key(|found| found.sequence);
    all.retain(|found| found.author == author(1));
    assert_eq!(by_author, all);
    all.retain(|found| found.key.topic == topic);
    assert_eq!(all.len(), pictures.len(), "{all:?}");
    for n in 0..10 {
        let of_file = uses(store, FileUseQuery::Of(key(topic, n))).await;
        let is_used = of_file.iter().any(|found| all.contains(found));
        assert_eq!(is_used, pictures.contains(&n), "picture {n}");
    }
    let mut of_posts = uses(
        store,
        FileUseQuery::Posts {
            topic,
            before: None,
            limit: 99,
        },
    )
    .await;
    of_posts.retain(|found| found.author == author(1));
    of_posts.sort_by_key(|found| found.sequence);
    all.retain(|found| found.by == UsedBy::Post);
    assert_eq!(of_posts, all);
}

/// Checks the photo events, in any order.
async fn assert_photos(store: &impl EventStore, expected: &[(TopicId, &VerifiedEvent)]) {
    let photos = store.photo_events().await.expect("photo_events");
    let mut found = Vec::from_iter(photos.iter().map(|(topic, event)| (*topic, event.id())));
    let mut expected = Vec::from_iter(expected.iter().map(|(topic, event)| (*topic, event.id())));
    found.sort();
    expected.sort();
    assert_eq!(found, expected);
}

async fn posts_entries_and_photos_use_files(store: &impl EventStore) {
    assert_used(store, TOPIC, &[]).await;
    let mut reaction = post(&[9], at(6));
    reaction.kind = 7;
    let drafts = [
        post(&[1, 2], at(5)),
        post(&[], at(5)),
        reaction,
        write(3, at(2), None),
        // This write loses as soon as it arrives.
        write(4, at(1), None),
        photo(PhotoOf::Person, Some(1), at(3)),
    ];
    let events = drafts.map(|draft| signed(1, draft));
    for event in &events {
        put(store, TOPIC, slice::from_ref(event), Origin::Peer).await;
    }
    store
        .commit(TOPIC, events.to_vec(), Origin::Local)
        .await
        .expect("known");
    put(store, OTHER, &events[..1], Origin::Local).await;
    store.mute(author(1)).await.expect("muted");

    let all = uses_after(store, 0).await;
    let expected = [
        (key(TOPIC, 1), 0, UsedBy::Post),
        (key(TOPIC, 2), 0, UsedBy::Post),
        (key(TOPIC, 3), 3, UsedBy::Entry),
        (key(TOPIC, 4), 4, UsedBy::Entry),
        (key(TOPIC, 1), 5, UsedBy::Photo),
        (key(OTHER, 1), 0, UsedBy::Post),
        (key(OTHER, 2), 0, UsedBy::Post),
    ];
    assert_eq!(
        Vec::from_iter(all.iter().map(|found| (found.key, found.event, found.by))),
        expected.map(|(key, event, by)| (key, events[event].order(), by))
    );
    let page = FileUseQuery::After {
        sequence: all[0].sequence,
        limit: 2,
    };
    assert_eq!(uses(store, page).await, all[1..3]);
    assert_eq!(
        uses(store, FileUseQuery::Of(key(TOPIC, 1))).await,
        [all[4], all[0]]
    );
    assert_eq!(uses(store, FileUseQuery::By(author(2))).await, []);
    assert_used(store, OTHER, &[1, 2]).await;
    let longer = FileId::new(file(1).hash(), file(1).size() + 1).expect("a size");
    assert_eq!(
        uses(
            store,
            FileUseQuery::Of(FileKey {
                topic: TOPIC,
                file: longer
            })
        )
        .await,
        []
    );
}

async fn posts_with_files_are_paged(store: &impl EventStore) {
    let drafts = [
        post(&[4, 5, 6], at(3)),
        post(&[1], at(1)),
        post(&[], at(4)),
        write(7, at(5), None),
        post(&[3, 2], at(2)),
    ];
    let events = drafts.map(|draft| signed(1, draft));
    put(store, TOPIC, &events, Origin::Peer).await;
    for (before, limit, expected) in [
        (None, 0, &[][..]),
        (None, 2, &[4, 5, 6, 3, 2]),
        (Some(events[0].order()), 1, &[3, 2]),
        (Some(events[4].order()), u32::MAX, &[1]),
    ] {
        let found = uses(
            store,
            FileUseQuery::Posts {
                topic: TOPIC,
                before,
                limit,
            },
        )
        .await;
        let found = Vec::from_iter(found.iter().map(|found| found.key.file));
        assert_eq!(
            found,
            Vec::from_iter(expected.iter().copied().map(file)),
            "{before:?}, {limit}"
        );
    }
}

async fn a_deletion_ends_uses_whenever_it_comes(store: &impl EventStore) {
    let [before, with, after, foreign] = [1, 2, 3, 4].map(|n| signed(1, post(&[n], at(n.into()))));
    let entry = signed(1, write(5, at(5), None));
    let kept = [deletion(2, &foreign), foreign, deletion(1, &entry), entry];
    put(store, TOPIC, &kept, Origin::Peer).await;
    put(store, OTHER, slice::from_ref(&after), Origin::Peer).await;
    put(store, TOPIC, &[deletion(1, &before)], Origin::Peer).await;
    put(
        store,
        TOPIC,
        &[before, with.clone(), deletion(1, &with), after.clone()],
        Origin::Peer,
    )
    .await;
    assert_used(store, TOPIC, &[3, 4, 5]).await;

    let last = uses_after(store, 0).await.last().expect("a use").sequence;
    put(store, TOPIC, &[deletion(1, &after)], Origin::Peer).await;
    assert_used(store, TOPIC, &[4, 5]).await;
    assert_used(store, OTHER, &[3]).await;
    put(store, TOPIC, &[signed(1, post(&[6], at(6)))], Origin::Peer).await;
    assert_eq!(
        uses_after(store, last).await.len(),
        1,
        "no number is given twice"
    );
}

async fn a_later_write_overwrites_or_deletes_a_value(store: &impl EventStore) {
    let write_at = async |picture: Option<u8>, second| {
        let draft = match picture {
            Some(n) => write(n, at(second), None),
            None => {
                let key = EntryKey::new("manual").expect("a key");
                let ms = at(second).0;
                Draft::entry(&lobby(), &key, None, Hlc { ms, counter: 0 }, None)
            }
        };
        let who = if picture.is_some() { 1 } else { 2 };
        put(store, TOPIC, &[signed(who, draft)], Origin::Peer).await;
        let all = uses_after(store, 0).await.into_iter();
        Vec::from_iter(all.map(|found| (found.is_overwritten, found.is_last_overwritten)))
    };
    let [current, last, older] = [(false, false), (true, true), (true, false)];
    assert_eq!(write_at(Some(1), 1).await, [current]);
    let want = vec![(key(TOPIC, 1), FileChange::Want(BASE))];
    store.change_files(want).await.expect("changed");
    let unused = async || store.unused_file_records().await.expect("unused").len();
    assert_eq!(write_at(Some(2), 3).await, [last, current]);
    assert_eq!(write_at(None, 4).await, [older, last]);
    assert_eq!(
        write_at(Some(3), 2).await,
        [older, last, older],
        "it comes late"
    );
    assert_eq!(write_at(Some(4), 5).await, [older, last, older, current]);
    assert_used(store, TOPIC, &[1, 2, 3, 4]).await;
    assert_eq!(unused().await, 0);
}

/// Checks for how long deleted and expired values name their files. `store` is empty, and its `clock` is at `BASE`.
///
/// # Panics
/// When a promise is broken.
pub async fn ended_values_keep_their_files(store: &impl EventStore, clock: &ManualClock) {
    // The deletion claims to be a year old.
    let ms = BASE.0 - 365 * 24 * HOUR_MS;
    let manual = EntryKey::new("manual").expect("a key");
    let drafts = [
        write(1, UnixMs(ms - 1), None),
        Draft::entry(&lobby(), &manual, None, Hlc { ms, counter: 0 }, None),
        write(2, at(1), Some(UnixMs(BASE.0 + 1_000))),
    ];
    put(
        store,
        TOPIC,
        &drafts.map(|draft| signed(1, draft)),
        Origin::Peer,
    )
    .await;
    let want = [1, 2].map(|n| (key(TOPIC, n), FileChange::Want(BASE)));
    store.change_files(want.into()).await.expect("changed");
    let unused = async || store.unused_file_records().await.expect("unused").len();

    clock.advance(LOST_KEPT_MS - 1);
    let all = uses_after(store, 0).await.into_iter();
    let all = all.map(|found| (found.is_overwritten, found.is_last_overwritten));
    assert_eq!(Vec::from_iter(all), [(true, true), (true, false)]);
    assert_eq!(unused().await, 0);

    clock.advance(1);
    assert_used(store, TOPIC, &[2]).await;
    assert_eq!(unused().await, 1);
    let sequence = 0;
    let limit = 1;
    let page = uses(store, FileUseQuery::After { sequence, limit }).await;
    assert_eq!(page.len(), 1, "ended values do not count towards a page");

    clock.advance(1_000);
    assert_used(store, TOPIC, &[]).await;
    assert_eq!(unused().await, 2);
}

async fn what_expired_uses_nothing(store: &impl EventStore) {
    let drafts = [
        expiring(post(&[1], at(1)), BASE.secs()),
        expiring(post(&[2], at(2)), BASE.secs() + 1),
        expiring(photo(PhotoOf::Person, Some(5), at(5)), BASE.secs()),
    ];
    put(
        store,
        TOPIC,
        &drafts.map(|draft| signed(1, draft)),
        Origin::Peer,
    )
    .await;
    assert_used(store, TOPIC, &[2]).await;
    assert_photos(store, &[]).await;
}

async fn a_withdrawn_write_uses_nothing(store: &impl EventStore) {
    let writes = [
        write(1, at(1), None),
        write(2, UnixMs(BASE.0 + HOUR_MS), None),
    ];
    put(
        store,
        TOPIC,
        &writes.map(|draft| signed(1, draft)),
        Origin::Local,
    )
    .await;
    assert_used(store, TOPIC, &[1, 2]).await;
    store
        .withdraw_entries(TOPIC, BASE)
        .await
        .expect("withdrawn");
    assert_used(store, TOPIC, &[1]).await;
}

async fn the_latest_photo_counts(store: &impl EventStore) {
    let first = signed(1, photo(PhotoOf::Person, Some(1), at(1)));
    let second = signed(1, photo(PhotoOf::Person, Some(2), at(2)));
    let removed = signed(1, photo(PhotoOf::Person, None, at(3)));
    let of_topic = signed(1, photo(PhotoOf::Topic, Some(3), at(1)));
    let of_another = signed(2, photo(PhotoOf::Person, Some(4), at(1)));
    let all = [
        second.clone(),
        first.clone(),
        of_topic.clone(),
        of_another.clone(),
    ];
    put(store, TOPIC, &all, Origin::Peer).await;
    put(store, OTHER, slice::from_ref(&first), Origin::Peer).await;
    let assert_latest = async |latest: &VerifiedEvent| {
        let expected = [
            (TOPIC, latest),
            (TOPIC, &of_topic),
            (TOPIC, &of_another),
            (OTHER, &first),
        ];
        assert_photos(store, &expected).await;
    };
    assert_latest(&second).await;
    put(store, TOPIC, slice::from_ref(&removed), Origin::Peer).await;
    assert_latest(&removed).await;
    let deletions = [
        deletion(1, &removed),
        deletion(1, &second),
        deletion(2, &first),
    ];
    put(store, TOPIC, &deletions, Origin::Peer).await;
    assert_latest(&first).await;
    assert_used(store, TOPIC, &[1, 3]).await;
}

async fn uses_go_behind_the_horizon(store: &impl EventStore) {
    store.set_user(author(7));
    store.mute(author(1)).await.expect("muted");
    let hours_ago = |hours: u64| UnixMs(BASE.0 - hours * HOUR_MS);
    let drafts = [
        post(&[1], hours_ago(900)),
        photo(PhotoOf::Person, Some(2), hours_ago(900)),
        write(3, hours_ago(900), None),
        write(4, hours_ago(899), None),
        post(&[5], at(1)),
    ];
    put(
        store,
        TOPIC,
        &drafts.map(|draft| signed(1, draft)),
        Origin::Peer,
    )
    .await;
    assert_used(store, TOPIC, &[1, 2, 3, 4, 5]).await;
    let flood = Vec::from_iter((1..60).map(|hours| signed(2, post(&[], hours_ago(hours)))));
    store
        .commit(TOPIC, flood, Origin::Peer)
        .await
        .expect("stored");
    eventually("the oldest uses go", async || {
        (uses_after(store, 0).await.len() == 2).then_some(())
    })
    .await;
    assert_used(store, TOPIC, &[4, 5]).await;
    assert_photos(store, &[]).await;
}

async fn uses_leave_and_return_with_their_author(store: &impl EventStore, book: &impl TopicBook) {
    let group = founded(9, BASE).0;
    let topic = group.local_id();
    let face = signed(1, photo(PhotoOf::Person, Some(2), at(2)));
    let deleted = signed(1, post(&[4], at(4)));
    let events = [
        signed(1, post(&[1], at(1))),
        face.clone(),
        signed(1, write(3, at(3), None)),
        deletion(1, &deleted),
        deleted,
    ];
    put(store, topic, &events, Origin::Peer).await;
    let last = uses_after(store, 0).await.last().expect("a use").sequence;

    let whole = FileChange::Complete {
        at: BASE,
        is_own: false,
    };
    let changes = [1, 6].map(|n| (key(topic, n), whole.clone()));
    store.change_files(changes.into()).await.expect("changed");

    let shutting = GroupChange {
        shut_out: vec![author(1)],
        ..GroupChange::new(group)
    };
    book.change_group(shutting).await.expect("changed");
    let late = vec![signed(1, post(&[5], at(5)))];
    store
        .commit(topic, late, Origin::Peer)
        .await
        .expect("set aside");
    assert_eq!(uses_after(store, 0).await, []);
    assert_photos(store, &[]).await;
    let unused = store.unused_file_records().await.expect("read");
    let unused = Vec::from_iter(unused.iter().map(|record| record.key.file));
    assert_eq!(unused, [file(6)], "the file of a post stays");

    let letting = GroupChange {
        let_in: vec![author(1)],
        ..GroupChange::new(group)
    };
    book.change_group(letting).await.expect("changed");
    assert_used(store, topic, &[1, 2, 3, 5]).await;
    assert_eq!(uses_after(store, last).await.len(), 4, "they are new again");
    assert_photos(store, &[(topic, &face)]).await;
}

async fn erasing_removes_uses_and_leaves_records(store: &impl EventStore, book: &impl TopicBook) {
    let face = signed(1, photo(PhotoOf::Person, Some(2), at(2)));
    let events = [signed(1, post(&[1], at(1))), face.clone()];
    for topic in [OTHER, TOPIC] {
        put(store, topic, &events, Origin::Peer).await;
        let want = vec![(key(topic, 1), FileChange::Want(BASE))];
        store.change_files(want).await.expect("changed");
    }
    let last = uses_after(store, 0).await.last().expect("a use").sequence;
    book.erase(TOPIC).await.expect("erased");
    assert_used(store, TOPIC, &[]).await;
    assert_used(store, OTHER, &[1, 2]).await;
    assert_photos(store, &[(OTHER, &face)]).await;
    let unused = store
        .unused_file_records()
        .await
        .expect("unused_file_records");
    assert_eq!(
        Vec::from_iter(unused.iter().map(|record| record.key)),
        [key(TOPIC, 1)]
    );

    put(store, TOPIC, &events, Origin::Peer).await;
    assert_eq!(
        uses_after(store, last).await.len(),
        2,
        "no number is given twice"
    );
}

async fn a_closed_store_says_so(store: &impl EventStore) {
    store.close().await.expect("close");
    assert_closed(store.file_uses(FileUseQuery::By(author(1))).await);
    assert_closed(store.photo_events().await);
    assert_closed(store.file_records(vec![key(TOPIC, 1)]).await);
    assert_closed(store.all_file_records(None).await);
    assert_closed(store.file_records_in(TOPIC).await);
    assert_closed(store.unused_file_records().await);
    assert_closed(
        store
            .change_files(vec![(key(TOPIC, 1), FileChange::Stop)])
            .await,
    );
    assert_closed(store.forgotten_files(None).await);
    assert_closed(store.unforget_file(file(1).hash()).await);
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::testing::{book::MemoryBook, store::MemoryStore};

    #[tokio::test]
    async fn the_fake_keeps_the_files_of_ended_values_for_30_days() {
        let clock = Arc::new(ManualClock::new(BASE));
        ended_values_keep_their_files(&MemoryStore::new(clock.clone()), &clock).await;
    }

    #[tokio::test]
    async fn the_fake_keeps_the_contract_of_the_file_index() {
        file_index(|ceiling| async move {
            let store = MemoryStore::new(Arc::new(ManualClock::new(BASE)));
            let store = Arc::new(match ceiling {
                Some(bytes) => store.with_ceiling(bytes),
                None => store,
            });
            (store.clone(), Box::new(MemoryBook::beside(store)))
        })
        .await;
    }
}
