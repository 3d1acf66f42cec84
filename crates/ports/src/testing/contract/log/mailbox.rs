//! The queries of a mailbox.

use kukuri_domain::{
    EntryValue, EventId, Hlc, PeerId, SignedEvent, TopicName, UnixMs,
    event::Draft,
    file::FileHash,
    limits::{PARCEL_EVENTS_BYTES_MAX, POST_FILES_MAX, POST_POINTERS_MAX},
    mailbox::{SMALL_COPY_KIND, packed_len},
};

use super::{BASE, FakeIdentity, TOPIC};
use crate::{EventLog, Origin, OwnEvents};

pub(super) async fn check(store: &impl EventLog) {
    let name: TopicName = "lobby".parse().expect("a name");
    let at = |ms: u64| UnixMs(BASE.0 + ms);
    let put = async |draft: Draft, origin: Origin| {
        let event = FakeIdentity::from_seed(1).sign_now(draft).expect("a draft");
        let verified = event.clone().verify().expect("genuine");
        let stored = store.commit(TOPIC, vec![verified], origin).await;
        stored.expect("commit");
        event
    };
    let post = |text: &str, ms: u64| Draft::post(&name, text, at(ms));
    let write = |ms: u64| {
        let key = "door".parse().expect("a key");
        let value = EntryValue::new(b"open".to_vec()).expect("a value");
        let clock = Hlc::after(Hlc::default(), at(ms));
        Draft::entry(&name, &key, Some(&value), clock, None)
    };

    let early = put(post("too early", 0), Origin::Local).await;
    let first = put(post("first", 1), Origin::Local).await;
    let received = put(post("from another device", 2), Origin::Peer).await;
    let restored = put(post("from an own parcel", 3), Origin::Peer).await;
    let deleted = put(post("deleted", 4), Origin::Local).await;
    let deletion = Draft::deletion(&name, &[(deleted.id(), deleted.kind())], at(5));
    let deletion = put(deletion, Origin::Local).await;
    let loser = put(write(6), Origin::Local).await;
    let winner = put(write(7), Origin::Local).await;
    let large = put(post(&"x".repeat(PARCEL_EVENTS_BYTES_MAX), 8), Origin::Local).await;
    let copy = Draft {
        kind: SMALL_COPY_KIND,
        ..post("", 9)
    };
    let copy = put(copy, Origin::Local).await;
    put(post("too late", 10), Origin::Local).await;

    let own = async |are_small_copies: bool, bytes_max: usize| -> Vec<EventId> {
        let query = OwnEvents {
            written: at(1)..at(10),
            also: [restored.id()].into(),
            are_small_copies,
            bytes_max,
        };
        let events = store.own_events(TOPIC, query).await.expect("own_events");
        events.iter().map(SignedEvent::id).collect()
    };
    let expected = [&large, &winner, &deletion, &restored, &first].map(SignedEvent::id);
    assert_eq!(own(false, usize::MAX).await, expected);
    let two = packed_len(&winner) + packed_len(&deletion);
    assert_eq!(own(false, two).await, expected[1..3]);
    // An event that fits no parcel takes no room from the others.
    assert_eq!(own(false, packed_len(&large)).await, expected);
    assert_eq!(own(true, usize::MAX).await, [copy.id()]);

    let newest = async |limit| store.newest_received(TOPIC, limit).await.expect("ids");
    assert_eq!(newest(10).await, [restored.id(), received.id()]);
    assert_eq!(newest(1).await, [restored.id()]);

    let oldest = async |since| store.oldest_unconfirmed(TOPIC, since).await.expect("read");
    assert_eq!(oldest(at(0)).await, Some(at(0)));
    assert_eq!(oldest(at(1_000)).await, None);
    let held = store.record_held(TOPIC, PeerId([1; 32]), vec![early.id(), first.id()]);
    held.await.expect("record_held");
    // A write that has lost its key counts. Otherwise a machine that keeps rewriting one key would never look cut off.
    assert_eq!(oldest(at(0)).await, Some(loser.order().at()));
}

pub(super) async fn check_small_copies(store: &impl EventLog) {
    let name: TopicName = "lobby".parse().expect("a name");
    let sign = |author, draft| {
        let event = FakeIdentity::from_seed(author).sign_now(draft);
        event.expect("a draft")
    };
    let put = async |event: SignedEvent| {
        let verified = event.clone().verify().expect("genuine");
        let stored = store.commit(TOPIC, vec![verified], Origin::Peer).await;
        stored.expect("commit");
        event
    };
    let copy = |author, of: &SignedEvent, file: u8| {
        let draft = Draft::small_copy(&name, of.order(), FileHash([file; 32]), b"a picture");
        sign(author, draft)
    };
    let post = sign(1, Draft::post(&name, "a post", BASE));
    let later = sign(1, Draft::post(&name, "later", UnixMs(BASE.0 + 1)));
    let found = async || store.small_copies(TOPIC, &post).await.expect("copies");

    let mut copies = vec![put(copy(1, &post, 0)).await];
    put(post.clone()).await;
    put(copy(2, &post, 1)).await;
    put(copy(1, &later, 2)).await;
    let deletion = Draft::deletion(&name, &[(copies[0].id(), SMALL_COPY_KIND)], BASE);
    put(sign(1, deletion)).await;
    assert_eq!(found().await, copies);

    for file in 1..=POST_FILES_MAX as u8 {
        copies.push(put(copy(1, &post, file)).await);
    }
    copies.sort_by_key(SignedEvent::id);
    assert_eq!(found().await, copies[..POST_FILES_MAX]);
}

pub(super) async fn check_pointers(store: &impl EventLog) {
    let name: TopicName = "lobby".parse().expect("a name");
    let put = async |author, draft| {
        let event = FakeIdentity::from_seed(author).sign_now(draft);
        let event = event.expect("a draft");
        let verified = event.clone().verify().expect("genuine");
        let stored = store.commit(TOPIC, vec![verified], Origin::Peer).await;
        stored.expect("commit");
        event
    };
    // The pointers of this post lie in the next second, at the time of the next post.
    let at = UnixMs(BASE.secs() * 1_000 - 1_001);
    let post = put(1, Draft::post(&name, "a post", at)).await;
    let next = put(1, Draft::post(&name, "", UnixMs(at.0 + 1))).await;
    let pointer = |server| Draft::pointer(&name, post.order(), EventId([server; 32]), &[]);
    let found = async || {
        let posts = [&post, &next].map(|it| (it.order(), it.author()));
        store.pointers(TOPIC, posts.into()).await.expect("pointers")
    };

    let mut pointers = vec![put(1, pointer(0)).await];
    put(2, pointer(1)).await;
    let copy = Draft::small_copy(&name, next.order(), FileHash([1; 32]), b"a picture");
    put(1, copy).await;
    let deleted = put(1, pointer(2)).await;
    let targets = [(deleted.id(), SMALL_COPY_KIND)];
    put(1, Draft::deletion(&name, &targets, next.order().at())).await;
    assert_eq!(found().await, pointers);

    for server in 0..POST_POINTERS_MAX as u8 {
        pointers.push(put(1, pointer(10 + server)).await);
    }
    pointers.sort_by_key(SignedEvent::id);
    assert_eq!(found().await, pointers[..POST_POINTERS_MAX]);
}
