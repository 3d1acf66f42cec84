//! The contract of a store with a quota: which events it must keep, and which it must drop.
//!
//! The tests use a long conversation with one post an hour, in a private topic, which spares no
//! author. The store chooses where the horizon lies. The checks make sure that everything else
//! follows from it.

mod limits;
mod sparing;

use std::{
    future::Future,
    ops::Deref,
    sync::{Arc, LazyLock},
    time::Duration,
};

use kukuri_domain::{EventId, PeerId, TopicId, UnixMs, VerifiedEvent, search::SearchQuery};
use tokio::time::{sleep, timeout};

use crate::{
    BookmarkRecord, EventLog as _, EventStore, GroupChange, Origin, Page, TopicBook, horizon_max,
    sync_set::SyncSet,
    testing::{
        clock::ManualClock,
        contract::{
            BASE, assert_closed, author, event, ids, private_topics::founded, put, stored_ids,
            tagged_at,
        },
        deadline,
    },
};

/// The private topic.
static HOME: LazyLock<TopicId> = LazyLock::new(|| founded(9, BASE).0.local_id());

/// The number of the stores' user.
const USER: u64 = 7;

/// Room for about a third of what is written.
const CEILING: u64 = 60_000;

/// A cut after everything.
const LAST: UnixMs = UnixMs(BASE.0 + 3_600_000);

const HOUR_MS: u64 = 3_600_000;

/// Post `n` of 300, the last of them an hour ago.
fn post(n: u64) -> VerifiedEvent {
    event(n % 3, &format!("word{n}"), at(n))
}

fn at(n: u64) -> UnixMs {
    UnixMs(BASE.0 - (300 - n) * HOUR_MS)
}

/// Something half an hour after post `n`.
fn old(author: u64, kind: u16, tags: &[&[&str]], text: &str, n: u64) -> VerifiedEvent {
    tagged_at(author, kind, tags, text, UnixMs(at(n).0 + HOUR_MS / 2))
}

/// Checks what a quota is to do. `make` returns a new store each time, with a quota or without and
/// with this clock, and the book beside it.
///
/// # Panics
/// When a promise is broken.
pub async fn event_store_with_ceiling<S, B, F>(make: impl Fn(Option<u64>, Arc<ManualClock>) -> F)
where
    S: Deref<Target: EventStore + Sized>,
    B: Deref<Target: TopicBook + Sized>,
    F: Future<Output = (S, B)>,
{
    let with_clock = async |ceiling| {
        let clock = Arc::new(ManualClock::new(BASE));
        let (store, book) = make(ceiling, clock.clone()).await;
        let home = GroupChange::new(founded(9, BASE).0);
        book.change_group(home).await.expect("recorded");
        store.set_user(author(USER));
        (store, clock)
    };
    let make = async |ceiling| with_clock(ceiling).await.0;
    the_oldest_go_with_all_that_hangs_on_them(&*make(Some(CEILING)).await).await;
    for asked_before in [false, true] {
        for newest_first in [false, true] {
            let all = make(None).await;
            let some = make(Some(CEILING)).await;
            the_set_is_a_matter_of_the_horizon(&*all, &*some, asked_before, newest_first).await;
        }
    }
    own_events_wait_until_they_are_sent(&*make(Some(CEILING)).await).await;
    a_bookmark_keeps_its_post(&*make(Some(CEILING)).await).await;
    what_is_new_stays_whatever_the_ceiling(&*make(Some(10_000)).await).await;
    without_a_ceiling_nothing_goes(&*make(None).await).await;
    sparing::current_events_move_no_horizon(&*make(Some(CEILING)).await).await;
    sparing::own_and_kept_files_keep_their_posts(&*make(Some(CEILING)).await).await;
    let (store, clock) = with_clock(Some(CEILING)).await;
    sparing::a_public_topic_spares_its_earlier_authors(&*store, &clock).await;
    let (store, clock) = with_clock(Some(CEILING)).await;
    limits::a_flooded_topic_waits_for_its_horizon(&*store, &clock).await;
    limits::a_full_topic_takes_only_posts(&*make(Some(CEILING)).await).await;
    let closed = make(Some(CEILING)).await;
    closed.close().await.expect("closes");
    assert_closed(closed.horizon(*HOME).await);
}

/// Waits until the store has done what the quota asks for; returns the horizon.
async fn settled(store: &impl EventStore) -> UnixMs {
    let reader = event(9, "", BASE).author();
    let settles = async {
        loop {
            let summary = store.summary(*HOME, reader).await.expect("summary");
            let oldest = store.count(*HOME).await.expect("count");
            let fits = summary.recent_bytes() <= summary.bytes_max.expect("a ceiling");
            // No check spares more than a post with its edit.
            if fits && summary.horizon.0 > 0 && summary.spared_bytes < 1_500 {
                assert_eq!(summary.events, oldest);
                return summary.horizon;
            }
            // Poll, because the store removes events in the background and does not report when it
            // is done.
            sleep(Duration::from_millis(2)).await;
        }
    };
    let horizon = timeout(deadline(), settles)
        .await
        .expect("it keeps to the ceiling");
    let told = store.horizon(*HOME).await.expect("a horizon");
    assert_eq!(*told.borrow(), horizon);
    horizon
}

async fn held(store: &impl EventStore, events: &[VerifiedEvent]) -> Vec<bool> {
    let missing = store.missing(*HOME, ids(events)).await.expect("missing");
    let is_held = |event: &VerifiedEvent| !missing.contains(&event.id());
    events.iter().map(is_held).collect()
}

async fn the_oldest_go_with_all_that_hangs_on_them(store: &impl EventStore) {
    let posts: Vec<VerifiedEvent> = (0..300).map(post).collect();
    let root = &posts[0];
    let root_id = root.id().to_string();
    let answer = old(2, 1, &[&["e", &root_id, "", "root"]], "late answer", 299);
    let early = old(2, 1, &[&["e", &root_id, "", "root"]], "early answer", 1);
    let reaction = old(1, 7, &[&["e", &root_id]], "+", 2);
    let deleted = posts[3].id().to_string();
    let deletion = old(0, 5, &[&["e", &deleted]], "", 3);
    let name = old(5, 0, &[], r#"{"name":"Aya"}"#, 1);
    let older_name = old(5, 0, &[], r#"{"name":"A."}"#, 0);
    let (_, statement) = founded(4, at(1));
    let said = [
        answer.clone(),
        early.clone(),
        reaction.clone(),
        deletion.clone(),
        name.clone(),
        older_name.clone(),
        statement.verify().expect("genuine"),
    ];
    put(store, *HOME, &said, Origin::Peer).await;
    for group in posts.chunks(50) {
        store
            .commit(*HOME, group.to_vec(), Origin::Peer)
            .await
            .expect("stored");
    }
    let horizon = settled(store).await;
    assert!(at(100) < horizon && horizon < at(299), "{horizon:?}");

    let kept: Vec<bool> = posts.iter().map(|p| p.order().at() >= horizon).collect();
    assert_eq!(held(store, &posts).await, kept);
    let kept_of_said = [true, false, false, false, true, false, true];
    assert_eq!(held(store, &said).await, kept_of_said);
    let author = name.author();
    let profile = store.profile_in(*HOME, author).await.expect("profile");
    assert_eq!(profile.expect("names stay").profile.name, "Aya");

    let reader = event(9, "", BASE).author();
    let summary = store.summary(*HOME, reader).await.expect("summary");
    let events = summary.events;
    let shown = summary.posts;
    assert_eq!(events, store.count(*HOME).await.expect("count"));
    let left = kept.iter().filter(|kept| **kept).count() as u64;
    assert_eq!(
        (events, shown),
        (left + 3, left + 1),
        "the answer, the name, the statement"
    );
    assert_eq!(summary.unread, left + 1);
    // The store decides how many posts stay: about nine tenths of the third that fits.
    assert!((60..115).contains(&left), "{left} posts");

    let page = Page {
        roots: true,
        ..Page::newest(1_000)
    };
    let page = store.posts(*HOME, page, reader).await.expect("a page");
    assert_eq!(page.len() as u64, left + 1);
    assert!(page.iter().any(|post| post.event.id() == answer.id()));
    let find = async |text: &str| {
        let query = SearchQuery::parse(text).expect("a query");
        let found = store.search(vec![*HOME], query, 9, None, reader).await;
        found.expect("found").len()
    };
    assert_eq!(find("word299").await, 1);
    assert_eq!(find("word0").await, 0);
    assert_eq!(find("early").await, 0);

    // A dropped event does not come back, unless it is in a slot or was written here.
    let again = store.commit(*HOME, vec![root.clone()], Origin::Peer).await;
    assert!(!again.expect("no fault")[0].is_new);
    assert_eq!(held(store, &posts[..1]).await, [false]);
    let other = old(6, 0, &[], r#"{"name":"Ren"}"#, 1);
    put(store, *HOME, &[other], Origin::Peer).await;
    put(store, *HOME, &[old(7, 1, &[], "own", 1)], Origin::Local).await;
}

async fn the_set_is_a_matter_of_the_horizon(
    all: &impl EventStore,
    some: &impl EventStore,
    asked_before: bool,
    newest_first: bool,
) {
    let mut events: Vec<VerifiedEvent> = (0..300).map(post).collect();
    for n in [5_u64, 60, 150, 290] {
        let target = &events[usize::try_from(n - 1).expect("small")];
        let id = target.id().to_string();
        let author = (n - 1) % 3;
        events.push(old(author, 5, &[&["e", &id]], "", n));
        let name = format!(r#"{{"name":"name at {n}"}}"#);
        events.push(old(n % 2, 0, &[], &name, n));
    }
    if newest_first {
        events.sort_by_key(|event| std::cmp::Reverse(event.order()));
    }
    if asked_before {
        let asked = some.sync_summary(*HOME, LAST, UnixMs(0)).await;
        assert_eq!(asked.expect("a set").count, 0);
    }
    for group in events.chunks(20) {
        let committed = all.commit(*HOME, group.to_vec(), Origin::Peer).await;
        committed.expect("stored");
        let committed = some.commit(*HOME, group.to_vec(), Origin::Peer).await;
        committed.expect("stored");
    }
    let horizon = settled(some).await;
    for (since, cut) in [(UnixMs(0), LAST), (at(150), at(280)), (at(299), LAST)] {
        let ours = some.sync_summary(*HOME, cut, since).await.expect("a set");
        assert_eq!(ours.since, since.max(horizon), "the later of both");
        let theirs = all.sync_summary(*HOME, cut, ours.since).await;
        assert_eq!(ours, theirs.expect("a set"), "since {since:?} at {cut:?}");
    }
    // Neither asks the other for anything, nor offers anything.
    let message = some.reconcile(*HOME, horizon, None).await.expect("a step");
    let message = message.next.expect("a first message");
    let answer = all.reconcile_answer(*HOME, horizon, message).await;
    let step = some.reconcile(*HOME, horizon, Some(answer.expect("an answer")));
    let step = step.await.expect("a step");
    assert_eq!((step.have, step.need, step.next), (vec![], vec![], None));
}

async fn own_events_wait_until_they_are_sent(store: &impl EventStore) {
    let own = old(7, 1, &[], "not sent yet", 1);
    put(store, *HOME, std::slice::from_ref(&own), Origin::Local).await;
    let posts: Vec<VerifiedEvent> = (0..300).map(post).collect();
    store
        .commit(*HOME, posts, Origin::Peer)
        .await
        .expect("stored");
    let first = settled(store).await;
    let unsent = store.unsent(*HOME, 9).await.expect("unsent");
    assert_eq!(stored_ids(&unsent), [own.id()]);
    // The sync set leaves it out, because it lies before the horizon.
    let summary = store.sync_summary(*HOME, LAST, UnixMs(0)).await;
    let events = store.newest(*HOME, 1_000, None).await.expect("newest");
    let members = events.iter().map(|stored| stored.event.member());
    let mut expected = SyncSet::new(members, BASE);
    expected.forget_before(first);
    let expected = expected.summary(LAST, UnixMs(0));
    assert_eq!(summary.expect("a set"), expected);

    let sent: Vec<EventId> = vec![own.id()];
    store.record_sent(*HOME, sent, 2).await.expect("recorded");
    let complete = first..LAST;
    let grown = store
        .record_synced(*HOME, PeerId([1; 32]), complete, LAST)
        .await;
    assert_eq!(
        grown.expect("recorded"),
        [],
        "it is not among what both keep"
    );
    let more: Vec<VerifiedEvent> = (0..200)
        .map(|n| event(8, &format!("more{n}"), UnixMs(at(299).0 + n)))
        .collect();
    store
        .commit(*HOME, more, Origin::Peer)
        .await
        .expect("stored");
    let moved = async {
        let mut horizon = store.horizon(*HOME).await.expect("a horizon");
        let later = horizon.wait_for(|horizon| *horizon > first).await;
        drop(later.expect("the store is open"));
    };
    timeout(deadline(), moved).await.expect("it moves on");
    settled(store).await;
    assert_eq!(held(store, &[own]).await, [false]);
}

async fn a_bookmark_keeps_its_post(store: &impl EventStore) {
    let posts: Vec<VerifiedEvent> = (0..300).map(post).collect();
    let id = posts[0].id().to_string();
    let edit = old(0, 1010, &[&["e", &id]], "corrected", 1);
    put(store, *HOME, std::slice::from_ref(&posts[0]), Origin::Peer).await;
    put(store, *HOME, std::slice::from_ref(&edit), Origin::Peer).await;
    let record = |at: u64, is_kept| BookmarkRecord {
        topic: *HOME,
        name: "lobby".parse().expect("a name"),
        post: posts[0].id(),
        at: UnixMs(BASE.0 + at),
        is_kept,
    };
    store.set_bookmark(record(0, true)).await.expect("recorded");
    let rest = posts[1..].to_vec();
    let stored = store.commit(*HOME, rest, Origin::Peer).await;
    stored.expect("stored");
    let first = settled(store).await;
    let kept = [posts[0].clone(), edit, posts[1].clone()];
    assert_eq!(held(store, &kept).await, [true, true, false]);

    store
        .set_bookmark(record(1, false))
        .await
        .expect("recorded");
    let more = (0..200).map(|n| event(8, &format!("more{n}"), UnixMs(at(299).0 + n)));
    let stored = store.commit(*HOME, more.collect(), Origin::Peer).await;
    stored.expect("stored");
    let mut horizon = store.horizon(*HOME).await.expect("a horizon");
    let moved = timeout(deadline(), horizon.wait_for(|horizon| *horizon > first));
    drop(moved.await.expect("it moves on").expect("open"));
    settled(store).await;
    assert_eq!(held(store, &kept).await, [false; 3]);
}

async fn what_is_new_stays_whatever_the_ceiling(store: &impl EventStore) {
    let now = horizon_max(BASE);
    let new: Vec<VerifiedEvent> = (0..100)
        .map(|n| event(1, &format!("new{n}"), UnixMs(now.0 + n * 1_000)))
        .collect();
    let old: Vec<VerifiedEvent> = (0..100).map(post).collect();
    store
        .commit(*HOME, old.clone(), Origin::Peer)
        .await
        .expect("stored");
    store
        .commit(*HOME, new.clone(), Origin::Peer)
        .await
        .expect("stored");
    let mut horizon = store.horizon(*HOME).await.expect("a horizon");
    let reached = timeout(deadline(), horizon.wait_for(|horizon| *horizon > at(99)));
    let reached = *reached.await.expect("in time").expect("open");
    assert!(reached <= now, "{reached:?}");
    assert_eq!(held(store, &new).await, [true; 100]);
}

async fn without_a_ceiling_nothing_goes(store: &impl EventStore) {
    let posts: Vec<VerifiedEvent> = (0..300).map(post).collect();
    put(store, *HOME, &posts, Origin::Peer).await;
    let reader = posts[0].author();
    let summary = store.summary(*HOME, reader).await.expect("summary");
    assert_eq!((summary.events, summary.bytes_max), (300, None));
    assert_eq!(summary.complete_since(), None);
    assert!(summary.bytes > 300 * 500, "{} bytes", summary.bytes);
}
