//! The events that do not count towards a quota, and those that stay behind a horizon.

use std::slice::from_ref;

use kukuri_domain::{
    EntryKey, EntryValue, Hlc, TopicId, TopicName, UnixMs, VerifiedEvent,
    event::Draft,
    file::{Attachment, Digest, MediaType},
};

use super::{CEILING, HOME, LAST, USER, at, old, post};
use crate::{
    EventStore, FileChange, FileKey, FileUseQuery, Origin, Page, TopicSummary,
    testing::{
        clock::ManualClock,
        contract::{BASE, TOPIC, author, event, ids, put},
        eventually,
        vault::FakeIdentity,
    },
};

fn lobby() -> TopicName {
    "lobby".parse().expect("a name")
}

fn signed(who: u64, draft: Draft) -> VerifiedEvent {
    let signed = FakeIdentity::from_seed(who).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

/// Waits until a topic fits its quota, and holds exactly `kept` of all that lies behind its
/// horizon.
async fn swept(store: &impl EventStore, topic: TopicId, kept: &[VerifiedEvent]) -> TopicSummary {
    let mut kept = ids(kept);
    kept.sort();
    eventually("only the spared events are left", async || {
        let summary = store.summary(topic, author(USER)).await.expect("summary");
        let events = store.newest(topic, 1_000, None).await.expect("newest");
        let events = events.iter().map(|stored| &stored.event);
        let behind = events.filter(|event| event.member().is_behind(summary.horizon));
        let mut behind = Vec::from_iter(behind.map(|event| event.id()));
        behind.sort();
        let is_same = summary == store.summary(topic, author(USER)).await.expect("summary");
        let fits = summary.horizon.0 > 0 && summary.recent_bytes() <= CEILING;
        (is_same && fits && behind == kept).then_some(summary)
    })
    .await
}

async fn flood(
    store: &impl EventStore,
    topic: TopicId,
    posts: impl Iterator<Item = VerifiedEvent>,
) {
    let stored = store.commit(topic, posts.collect(), Origin::Peer).await;
    stored.expect("stored");
}

pub(super) async fn current_events_move_no_horizon(store: &impl EventStore) {
    let write = |key: u64, bytes: usize, n: u64| {
        let key = EntryKey::new(format!("key{key}")).expect("a key");
        let value = EntryValue::new(vec![b'x'; bytes]).expect("a value");
        let clock = Hlc {
            ms: at(n).0,
            counter: 0,
        };
        signed(1, Draft::entry(&lobby(), &key, Some(&value), clock, None))
    };
    let about = format!(r#"{{"name":"Aya","about":"{}"}}"#, "x".repeat(100));
    let large = Vec::from_iter((0..4).map(|key| write(key, 30_000, key)));
    let posts = Vec::from_iter((200..210).map(post));
    for events in [&large[..], &[old(5, 0, &[], &about, 9)], &posts] {
        put(store, *HOME, events, Origin::Peer).await;
    }
    let summary = store.summary(*HOME, author(USER)).await.expect("summary");
    assert!((121_000..125_000).contains(&summary.current_bytes));
    assert!((5_000..7_000).contains(&summary.recent_bytes()));

    // Overwritten values count. The horizon passes them, and need not pass the later posts.
    let small = (0..4).map(|key| write(key, 1, 100 + key));
    let filling = (150..170).map(post);
    flood(store, *HOME, small.chain(filling)).await;
    let summary = swept(store, *HOME, &[]).await;
    assert!(summary.horizon < at(200), "{summary:?}");
    assert!((2_500..3_500).contains(&summary.current_bytes));
    let missing = store.missing(*HOME, ids(&posts)).await;
    assert_eq!(missing.expect("missing"), []);
}

pub(super) async fn own_and_kept_files_keep_their_posts(store: &impl EventStore) {
    let file = |n: u8| {
        let digest = Digest::of(&[n]).expect("a file");
        Attachment::new(&digest, MediaType::sniff(&[n]), "a.bin")
    };
    let with_file = |who, n: u8| {
        let draft = Draft::post(&lobby(), "look", at(n.into()));
        signed(who, draft.with_files(&[file(n)]))
    };
    let [own, deleted, kept, other] =
        [(USER, 1), (USER, 2), (1, 3), (1, 4)].map(|(who, n)| with_file(who, n));
    let edit = old(USER, 1010, &[&["e", &own.id().to_string()]], "see", 5);
    let deletion = old(USER, 5, &[&["e", &deleted.id().to_string()]], "", 5);
    let stay = [own, edit, kept];
    let go = [deleted, deletion, other, event(USER, "no file", at(6))];
    // As on a second device, where none of them was written.
    put(store, *HOME, &stay, Origin::Peer).await;
    put(store, *HOME, &go, Origin::Peer).await;
    let key = FileKey {
        topic: *HOME,
        file: file(3).id,
    };
    let keep = [FileChange::Want(BASE), FileChange::Keep(true)].map(|change| (key, change));
    store.change_files(keep.into()).await.expect("kept");

    flood(store, *HOME, (10..300).map(post)).await;
    swept(store, *HOME, &stay).await;
    let uses = store.file_uses(FileUseQuery::By(author(USER))).await;
    let files = uses.expect("uses").into_iter().map(|named| named.key.file);
    assert_eq!(Vec::from_iter(files), [file(1).id]);
    let page = Page {
        author: Some(author(USER)),
        ..Page::newest(9)
    };
    let posts = store.posts(*HOME, page, author(USER)).await.expect("posts");
    assert_eq!(posts.len(), 1);
    assert_eq!(posts[0].event.id(), stay[0].id());
    assert!(posts[0].text().starts_with("see"));
}

pub(super) async fn a_public_topic_spares_its_earlier_authors(
    store: &impl EventStore,
    clock: &ManualClock,
) {
    // A quarter of the quota has room for 26 to 28 of these posts.
    let arrive = async |who: u64, count: u64| {
        clock.advance(1_000);
        let posts = (0..count).map(|n| event(who, "", UnixMs(at(0).0 + n)));
        let posts = Vec::from_iter(posts);
        put(store, TOPIC, &posts, Origin::Peer).await;
        posts
    };
    store.mute(author(1)).await.expect("muted");
    let _muted = arrive(1, 2).await;
    let _too_many = arrive(2, 30).await;
    let first = arrive(3, 10).await;
    let _too_late = arrive(4, 10).await;
    let few = arrive(5, 4).await;
    let own = arrive(USER, 10).await;
    flood(store, TOPIC, (10..200).map(|n| event(1, "flood", at(n)))).await;
    let spared = [&own[..], &first, &few].concat();
    let summary = swept(store, TOPIC, &spared).await;
    assert!((24 * 512..=CEILING / 4).contains(&summary.spared_bytes));
    let set = store.sync_summary(TOPIC, LAST, UnixMs(0)).await;
    assert_eq!(set.expect("a set").count, summary.events - 24);
    let shown = store.posts(TOPIC, Page::newest(99), author(USER)).await;
    assert_eq!(shown.expect("posts").len(), 24);

    // Author 2 had nothing left, and so comes after those who stayed. A new mute counts too.
    store.mute(author(5)).await.expect("muted");
    clock.advance(1_000);
    flood(store, TOPIC, (200..212).map(|n| event(2, "", at(n)))).await;
    let late = event(USER, "", UnixMs(at(0).0 + 99));
    put(store, TOPIC, from_ref(&late), Origin::Local).await;
    let more = (0..200).map(|n| event(1, "flood", UnixMs(at(220).0 + n)));
    flood(store, TOPIC, more).await;
    let after = swept(store, TOPIC, &[&own[..], &first, &[late]].concat()).await;
    assert!(after.horizon > at(220));
    assert!((21 * 512..22 * 560).contains(&after.spared_bytes));
}
