//! The contract for erasing: which events are erased, when, and which must stay.

use std::{collections::BTreeSet, ops::Deref, sync::Arc};

use kukuri_domain::{
    EntryKey, EntryValue, Hlc, TopicId, UnixMs, VerifiedEvent,
    entry::LOST_KEPT_MS,
    event::{Draft, EDIT_KIND, ERASABLE_KINDS},
    search::SearchQuery,
};

use super::{
    BASE, OTHER, TOPIC, author,
    file_index::{expiring, file, key, lobby, post, signed},
    founded, ids, put, tagged,
};
use crate::{
    ERASED_AFTER_MS, EventStore, FileChange, FileUseQuery, GroupChange, Origin, Page,
    QUEUED_MS_LEAST, TopicBook, testing::clock::ManualClock,
};

pub(super) const HOUR_MS: u64 = 3_600_000;
const YEAR_MS: u64 = 365 * 24 * HOUR_MS;

/// The part of an event that a store still has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Left {
    Whole,
    Row,
    Nothing,
}
use Left::{Nothing, Row, Whole};

/// Checks what [`Erasing`](crate::Erasing) promises. `make` returns a new store with this clock, and the book beside it.
///
/// # Panics
/// When a promise is broken.
pub async fn erasing<S, B, F>(make: impl Fn(Arc<ManualClock>) -> F)
where
    S: Deref<Target: EventStore + Sized>,
    B: Deref<Target: TopicBook + Sized>,
    F: Future<Output = (S, B)>,
{
    let fresh = async || {
        let clock = Arc::new(ManualClock::new(BASE));
        let (store, book) = make(clock.clone()).await;
        let home = GroupChange::new(founded(9, BASE).0);
        book.change_group(home).await.expect("recorded");
        (store, book, clock)
    };
    let (store, _book, clock) = fresh().await;
    a_deleted_post_keeps_only_its_place(&*store, &clock).await;
    let (store, _book, clock) = fresh().await;
    what_expired_goes_when_two_clocks_agree(&*store, &clock).await;
    let (store, _book, clock) = fresh().await;
    nothing_else_goes(&*store, &clock).await;
    let (store, _book, clock) = fresh().await;
    a_deletion_may_come_first_or_lie_ahead(&*store, &clock).await;
    let (store, _book, clock) = fresh().await;
    an_event_is_whole_while_any_topic_needs_it(&*store, &clock).await;
    let (store, _book, clock) = fresh().await;
    files_wait_and_a_thiefs_deletions_only_hide(&*store, &clock).await;
    let (store, book, clock) = fresh().await;
    a_move_aside_loses_only_what_was_erased(&*store, &*book, &clock).await;
    let (store, _book, _) = fresh().await;
    only_replaced_writes_under_the_prefix_go(&*store).await;
    super::erasing_values::check(fresh).await;
}

/// The private topic.
fn home() -> TopicId {
    founded(9, BASE).0.local_id()
}

pub(super) fn after(ms: u64) -> UnixMs {
    UnixMs(BASE.0 + ms)
}

fn deletion(who: u64, targets: &[VerifiedEvent], second: u64) -> VerifiedEvent {
    let targets = Vec::from_iter(targets.iter().map(|event| (event.id(), event.kind())));
    signed(
        who,
        Draft::deletion(&lobby(), &targets, after(second * 1_000)),
    )
}

/// An event of author 1 that refers to another one.
fn about(target: &VerifiedEvent, kind: u16, content: &str) -> VerifiedEvent {
    tagged(1, kind, &[&["e", &target.id().to_string()]], content, 0)
}

/// An event of author 1 that expires after a second.
fn ending(kind: u16) -> VerifiedEvent {
    let end = (BASE.secs() + 1).to_string();
    tagged(1, kind, &[&["expiration", &end]], "ending", 0)
}

fn write(key: &str, ms: u64, expires_at: Option<UnixMs>) -> VerifiedEvent {
    let key = EntryKey::new(key).expect("a key");
    let value = EntryValue::Text("value".into());
    let clock = Hlc {
        ms: after(ms).0,
        counter: 0,
    };
    signed(
        1,
        Draft::entry(&lobby(), &key, Some(&value), clock, expires_at),
    )
}

/// Erases everything that is due `ms` after [`BASE`], by both clocks.
pub(super) async fn erase_after(store: &impl EventStore, clock: &ManualClock, ms: u64) {
    clock.set(after(ms));
    let erase = async || store.erase_ended(Some(after(ms))).await.expect("erased");
    while !erase().await.topics.is_empty() {}
}

pub(super) async fn left(
    store: &impl EventStore,
    topic: TopicId,
    events: &[VerifiedEvent],
) -> Vec<Left> {
    let stored = store.get(topic, ids(events)).await.expect("read");
    let left = |event: &VerifiedEvent| match stored.iter().find(|it| it.event.id() == event.id()) {
        None => Nothing,
        Some(it) if it.event.is_erased() => Row,
        Some(it) => {
            it.event.clone().verify().expect("not a byte was changed");
            Whole
        }
    };
    events.iter().map(left).collect()
}

async fn add_files(store: &impl EventStore, topic: TopicId, pictures: &[u8]) {
    let whole = FileChange::Complete {
        at: BASE,
        is_own: false,
    };
    let changes = pictures.iter().map(|n| (key(topic, *n), whole.clone()));
    store
        .change_files(changes.collect())
        .await
        .expect("changed");
}

async fn a_deleted_post_keeps_only_its_place(store: &impl EventStore, clock: &ManualClock) {
    let root = signed(1, post(&[1], BASE));
    let reply = about(&root, 1, "a reply");
    let stray = about(&root, EDIT_KIND, "a late edit");
    let named = [
        root.clone(),
        about(&root, EDIT_KIND, "look again"),
        about(&reply, 7, "ok"),
    ];
    let others = [stray.clone(), reply.clone(), deletion(1, &named, 1)];
    put(store, TOPIC, &[&named[..], &others].concat(), Origin::Peer).await;
    let reader = author(9);
    let state = async || {
        let summary = store.summary(TOPIC, reader).await.expect("summary");
        let set = store
            .sync_summary(TOPIC, after(ERASED_AFTER_MS), UnixMs(0))
            .await;
        let arrivals = store.arrivals(TOPIC, 0, 9).await.expect("read").posts;
        let strays = store.list_stray_edits(TOPIC, author(1)).await;
        assert_eq!(strays.expect("read"), [stray.id()]);
        (
            summary.bytes,
            (summary.posts, summary.unread, set.expect("a set"), arrivals),
        )
    };
    erase_after(store, clock, ERASED_AFTER_MS + 999).await;
    assert_eq!(left(store, TOPIC, &named).await, [Whole; 3]);
    let before = state().await;

    clock.advance(1);
    let erased = store.erase_ended(None).await.expect("erased");
    assert_eq!(erased.files, [key(TOPIC, 1)].into());
    assert_eq!(erased.deleted_posts, [root.clone().into_signed()]);
    let again = store.commit(TOPIC, named.to_vec(), Origin::Peer).await;
    assert!(again.expect("known").iter().all(|commit| !commit.is_new));
    assert_eq!(left(store, TOPIC, &named).await, [Row; 3]);
    let now = state().await;
    assert!(now.0 < before.0);
    assert_eq!(now.1, before.1);
    let thread = store
        .thread(TOPIC, root.id(), 9, reader)
        .await
        .expect("read");
    assert_eq!(
        (thread[0].deleted_at, thread[0].answers.count),
        (Some(after(1_000)), 1)
    );
    assert_eq!(
        Vec::from_iter(thread[0].event.tags().map(|tag| &tag[0])),
        ["ms"]
    );
    assert_eq!(thread[1].reactions, []);

    clock.set(UnixMs(BASE.0 - YEAR_MS));
    assert_eq!(store.get_live(TOPIC, ids(&named)).await.expect("read"), []);
    assert_eq!(
        store.newest(TOPIC, 9, None).await.expect("read").len(),
        others.len()
    );
}

async fn what_expired_goes_when_two_clocks_agree(store: &impl EventStore, clock: &ManualClock) {
    let events = ERASABLE_KINDS.map(ending);
    put(store, TOPIC, &events, Origin::Local).await;
    put(store, OTHER, &events, Origin::Peer).await;
    let cursor = store.arrivals(TOPIC, 0, 9).await.expect("read").last;
    let early = ERASED_AFTER_MS + 999;
    for (own, second) in [
        (YEAR_MS, None),
        (YEAR_MS, Some(early)),
        (early, Some(YEAR_MS)),
    ] {
        clock.set(after(own));
        store.erase_ended(second.map(after)).await.expect("erased");
        assert_eq!(left(store, TOPIC, &events).await, [Whole; 6]);
    }
    erase_after(store, clock, early + 1).await;
    for topic in [TOPIC, OTHER] {
        assert_eq!(store.count(topic).await.expect("counted"), 0);
        assert_eq!(
            store.summary(topic, author(9)).await.expect("read").bytes,
            0
        );
    }
    let again = store
        .commit(TOPIC, vec![ending(9), ending(EDIT_KIND)], Origin::Peer)
        .await;
    assert!(again.expect("skipped").iter().all(|commit| !commit.is_new));

    // A follower whose last post was erased still gets the next one, even if the clock goes back.
    clock.set(UnixMs(BASE.0 - HOUR_MS));
    put(store, TOPIC, &[tagged(1, 1, &[], "next", 0)], Origin::Peer).await;
    assert_eq!(
        store
            .arrivals(TOPIC, cursor, 9)
            .await
            .expect("read")
            .posts
            .len(),
        1
    );
}

async fn nothing_else_goes(store: &impl EventStore, clock: &ManualClock) {
    let mut events = vec![
        tagged(2, 1, &[], "somebody else's", 0),
        tagged(1, 1, &[], "later than its deletion", 2),
        tagged(1, 0, &[], r#"{"name":"Aya"}"#, 0),
        write("key", 0, Some(after(1_000))),
        ending(0),
        ending(5),
        ending(4_711),
    ];
    events.push(deletion(1, &events, 1));
    events.push(tagged(1, 1, &[&["expiration", "soon"]], "no end", 0));
    events.push(about(&ending(1), EDIT_KIND, "an edit without an end"));
    events.push(about(&events[1], EDIT_KIND, "an edit of a hidden post"));
    put(store, TOPIC, &events, Origin::Peer).await;
    put(store, TOPIC, &[ending(1)], Origin::Peer).await;
    erase_after(store, clock, YEAR_MS).await;
    assert_eq!(left(store, TOPIC, &events).await, [Whole; 11]);
    assert_eq!(
        store
            .list_stray_edits(TOPIC, author(1))
            .await
            .expect("read"),
        []
    );
}

async fn a_deletion_may_come_first_or_lie_ahead(store: &impl EventStore, clock: &ManualClock) {
    let posts = ["late", "early"].map(|text| tagged(1, 1, &[], text, 0));
    let deletions = [deletion(1, &posts[..1], 1), deletion(1, &posts[1..], 7_200)];
    put(store, TOPIC, &deletions, Origin::Peer).await;
    erase_after(store, clock, HOUR_MS).await;
    put(store, TOPIC, &posts, Origin::Peer).await;
    for (ms, expected) in [
        (HOUR_MS + QUEUED_MS_LEAST - 1, [Whole, Whole]),
        (HOUR_MS + QUEUED_MS_LEAST, [Row, Whole]),
        (2 * HOUR_MS + ERASED_AFTER_MS, [Row, Row]),
    ] {
        erase_after(store, clock, ms).await;
        assert_eq!(left(store, TOPIC, &posts).await, expected);
    }

    // An event that was queued while the clock was ahead does not wait for that time.
    clock.set(after(YEAR_MS));
    let reaction = [about(&posts[0], 7, "+")];
    put(store, home(), &reaction, Origin::Peer).await;
    put(store, home(), &[deletion(1, &reaction, 1)], Origin::Peer).await;
    erase_after(store, clock, 3 * HOUR_MS).await;
    assert_eq!(left(store, home(), &reaction).await, [Row]);
}

/// Several topics can hold one event, as a plain topic and its circle topics do.
async fn an_event_is_whole_while_any_topic_needs_it(store: &impl EventStore, clock: &ManualClock) {
    let post = [tagged(1, 1, &[], "a heron", 0)];
    let deletion = [deletion(1, &post, 1)];
    put(store, TOPIC, &post, Origin::Peer).await;
    put(store, TOPIC, &deletion, Origin::Peer).await;
    // The second topic receives the post before it is erased, and the third one afterwards.
    for (hour, topic) in [(1, OTHER), (3, home())] {
        put(store, topic, &post, Origin::Peer).await;
        erase_after(store, clock, hour * HOUR_MS).await;
        assert_eq!(left(store, TOPIC, &post).await, [Whole]);
        assert_eq!(
            store.get_live(topic, ids(&post)).await.expect("read").len(),
            1
        );
        let query = SearchQuery::parse("heron").expect("a word");
        let found = store
            .search(vec![TOPIC, topic], query, 9, None, author(9))
            .await;
        assert_eq!(found.expect("searched").len(), 1);

        put(store, topic, &deletion, Origin::Peer).await;
        erase_after(store, clock, (hour + 1) * HOUR_MS).await;
        assert_eq!(left(store, TOPIC, &post).await, [Row]);
        let bytes = async |topic| store.summary(topic, author(9)).await.expect("read").bytes;
        assert_eq!(bytes(topic).await, bytes(TOPIC).await);
    }

    // The author is no longer approved. The post is erased, so only its deletion can be moved
    // aside.
    let moved = store.transfer(OTHER, OTHER.aside(), deletion.to_vec(), true);
    moved.await.expect("moved");
    let set = store
        .sync_summary(OTHER, after(4 * HOUR_MS), UnixMs(0))
        .await;
    assert_eq!(set.expect("a set").count, 0);
    let posts = store.posts(OTHER, Page::newest(9), author(9)).await;
    assert!(posts.expect("read")[0].deleted_at.is_some());
}

async fn files_wait_and_a_thiefs_deletions_only_hide(store: &impl EventStore, clock: &ManualClock) {
    let posts = [
        signed(1, post(&[1], BASE)),
        signed(1, post(&[2], BASE)),
        signed(2, post(&[3], BASE)),
        signed(1, expiring(post(&[4], BASE), BASE.secs() + 1)),
    ];
    put(store, home(), &posts, Origin::Peer).await;
    add_files(store, home(), &[1, 2, 3, 4]).await;
    let uses = async || store.file_uses(FileUseQuery::ALL).await.expect("read");
    let disappearing = Vec::from_iter(uses().await.iter().map(|it| it.is_disappearing));
    assert_eq!(disappearing, [false, false, false, true]);
    put(store, home(), &[deletion(1, &posts[..1], 1)], Origin::Local).await;
    assert_eq!(store.list_deleters().await.expect("read"), [].into());
    let foreign = [
        deletion(1, &posts, 1),
        deletion(2, &posts, 1),
        about(&posts[1], EDIT_KIND, "new"),
    ];
    let unused = async || {
        let records = store.unused_file_records().await.expect("read");
        BTreeSet::from_iter(records.iter().map(|record| record.key.file))
    };
    clock.set(after(HOUR_MS));
    assert_eq!(unused().await, [file(1)].into());
    put(store, home(), &foreign, Origin::Peer).await;
    assert_eq!(uses().await, []);
    assert_eq!(unused().await, [file(1)].into());

    let deleters = store.list_deleters().await.expect("read");
    assert_eq!(deleters, [1, 2].map(|n| (home(), author(n))).into());
    store
        .cancel_erasing(home(), author(1))
        .await
        .expect("cancelled");
    let ids = Vec::from_iter(posts[..3].iter().map(|post| post.id()));
    let spared = async || store.list_spared(home(), ids.clone()).await.expect("read");
    assert_eq!(spared().await, [ids[1]].into());
    put(store, home(), &[deletion(2, &posts, 2)], Origin::Peer).await;
    erase_after(store, clock, 2 * HOUR_MS).await;
    assert_eq!(
        left(store, home(), &posts).await,
        [Row, Whole, Row, Nothing]
    );
    assert_eq!(unused().await, [1, 3, 4].map(file).into());
    assert_eq!(
        store
            .list_stray_edits(home(), author(1))
            .await
            .expect("read"),
        []
    );
    assert_eq!(store.list_deleters().await.expect("read"), [].into());
    put(
        store,
        home(),
        &[deletion(1, &posts[1..2], 3)],
        Origin::Local,
    )
    .await;
    assert_eq!(spared().await, [].into(), "it is queued again");
}

async fn a_move_aside_loses_only_what_was_erased(
    store: &impl EventStore,
    book: &impl TopicBook,
    clock: &ManualClock,
) {
    let deleted = ["before", "aside"].map(|text| tagged(1, 9, &[], text, 0));
    let others = [
        ending(9),
        deletion(1, &deleted[..1], 1),
        deletion(1, &deleted[1..], 3_600),
    ];
    put(
        store,
        home(),
        &[&deleted[..], &others].concat(),
        Origin::Peer,
    )
    .await;
    for (shut_out, let_in) in [(vec![author(1)], vec![]), (vec![], vec![author(1)])] {
        clock.advance(HOUR_MS);
        store.erase_ended(None).await.expect("erased");
        let change = GroupChange {
            shut_out,
            let_in,
            ..GroupChange::new(founded(9, BASE).0)
        };
        book.change_group(change).await.expect("moved");
    }
    assert_eq!(left(store, home(), &deleted).await, [Nothing; 2]);
    assert_eq!(left(store, home(), &others).await, [Whole; 3]);
}

async fn only_replaced_writes_under_the_prefix_go(store: &impl EventStore) {
    let writes = [
        ("draft/a", 0),
        ("draft/a", 1),
        ("draft/a", 2),
        ("drafts", 0),
        ("drafts", 1),
    ];
    let writes = writes.map(|(key, ms)| write(key, ms, None));
    put(store, TOPIC, &writes, Origin::Local).await;
    put(store, OTHER, &writes, Origin::Local).await;
    for (until, expected) in [
        (after(LOST_KEPT_MS), [Nothing, Whole, Whole, Whole, Whole]),
        (UnixMs(u64::MAX), [Nothing, Nothing, Whole, Whole, Whole]),
    ] {
        store
            .erase_replaced(TOPIC, "draft/", until)
            .await
            .expect("erased");
        assert_eq!(left(store, TOPIC, &writes).await, expected);
    }
    assert_eq!(left(store, OTHER, &writes).await, [Whole; 5]);
}

/// Returns events, each with the part of it that a backup keeps.
fn events_for_backup() -> Vec<(VerifiedEvent, Left)> {
    let lasting = signed(1, post(&[1], after(1)));
    let timed = signed(1, expiring(post(&[1, 2], BASE), BASE.secs() + 86_400));
    let deleted = tagged(1, 1, &[], "ending", 0);
    let small_copy = |of: &VerifiedEvent| {
        signed(
            1,
            Draft::small_copy(&lobby(), of.order(), file(1).hash(), b"jpeg"),
        )
    };
    let pointer =
        |of: &VerifiedEvent| signed(1, Draft::pointer(&lobby(), of.order(), of.id(), &[]));
    vec![
        (pointer(&lasting), Whole),
        (pointer(&timed), Nothing),
        (small_copy(&lasting), Whole),
        (lasting, Whole),
        (small_copy(&timed), Nothing),
        (about(&timed, EDIT_KIND, "ending"), Nothing),
        (about(&timed, 7, "ending"), Nothing),
        (about(&timed, 1, "a reply"), Whole),
        (timed, Nothing),
        (ending(EDIT_KIND), Nothing),
        (deletion(1, std::slice::from_ref(&deleted), 1), Whole),
        (deleted, Row),
        (write("lock", 0, Some(after(HOUR_MS))), Whole),
        (
            signed(
                1,
                Draft::invitation(&lobby(), "sealed", after(HOUR_MS), BASE),
            ),
            Whole,
        ),
    ]
}

/// Stores what [`what_a_backup_holds`] looks for.
///
/// # Panics
/// When the store fails.
pub async fn fill_for_backup(store: &impl EventStore) {
    let (events, _): (Vec<_>, Vec<_>) = events_for_backup().into_iter().unzip();
    put(store, TOPIC, &events, Origin::Peer).await;
    add_files(store, TOPIC, &[1, 2]).await;
}

/// Checks the copy for a backup of a store that [`fill_for_backup`] has filled.
///
/// # Panics
/// When it holds too much, or too little.
pub async fn what_a_backup_holds(copy: &impl EventStore) {
    let (events, expected): (Vec<_>, Vec<_>) = events_for_backup().into_iter().unzip();
    assert_eq!(left(copy, TOPIC, &events).await, expected);
    let records = copy.all_file_records(None).await.expect("read");
    assert_eq!(
        Vec::from_iter(records.iter().map(|it| it.key.file)),
        [file(1)]
    );
}
