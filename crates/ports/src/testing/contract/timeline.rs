//! The contract of `ports::Timeline`: pages, searches and counters here, the rest in submodules.

pub(super) mod conversation;
pub(super) mod edits;
mod expiry;
mod inbox;
mod quotes;

use std::{
    future::Future,
    ops::{Deref, Range},
};

use kukuri_domain::{
    EventOrder, TopicId, UnixMs, VerifiedEvent, event::Draft, search::SearchQuery,
};

use super::{BASE, FakeIdentity, OTHER, TOPIC, assert_closed, author, event, put};
use crate::{EventStore, Origin, Page, SearchHit, TopicSummary};

/// Checks the promises of [`Timeline`](crate::Timeline). `make` returns a new, empty store each
/// time, with whatever keeps it alive.
///
/// # Panics
/// When a promise is broken.
pub async fn timeline<S, F>(make: impl Fn() -> F)
where
    S: Deref<Target: EventStore + Sized>,
    F: Future<Output = S>,
{
    an_empty_store_shows_nothing(&*make().await).await;
    posts_are_paged_also_by_author(&*make().await).await;
    only_posts_are_shown(&*make().await).await;
    posts_are_numbered_as_they_arrive(&*make().await).await;
    the_last_written_post_does_not_depend_on_the_clock(&*make().await).await;
    words_of_every_script_are_found(&*make().await).await;
    a_search_is_newest_first_and_pages(&*make().await).await;
    a_search_sees_its_topics_only(&*make().await).await;
    a_closed_store_shows_nothing(&*make().await).await;
    a_flood_of_reactions_leaves_the_frequent_and_the_own(&*make().await).await;
    conversation::check(&make).await;
    edits::check(&make).await;
    expiry::what_expired_is_not_seen(&*make().await).await;
    inbox::check(&*make().await).await;
    quotes::check(&*make().await).await;
}

/// A post, this many seconds after the beginning.
pub(super) fn post(author: u64, text: &str, second: u64) -> VerifiedEvent {
    event(author, text, UnixMs(BASE.0 + second * 1_000))
}

/// An event that is no post.
fn reaction(author: u64, text: &str, second: u64) -> VerifiedEvent {
    let at = UnixMs(BASE.0 + second * 1_000);
    let mut draft = Draft::post(&"lobby".parse().expect("a name"), text, at);
    draft.kind = 7;
    let signed = FakeIdentity::from_seed(author).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

async fn a_flood_of_reactions_leaves_the_frequent_and_the_own(store: &impl EventStore) {
    let target = post(1, "hello", 0);
    let id = target.id().to_string();
    let react = |by: u64, content: &str| super::tagged(by, 7, &[&["e", &id]], content, 1);
    let flood = Vec::from_iter((0..80).map(|number| format!("a{number:02}")));
    let mut events = vec![target, react(0, "own"), react(1, "two"), react(2, "two")];
    events.extend(flood.iter().map(|content| react(3, content)));
    put(store, TOPIC, &events, Origin::Peer).await;
    let posts = store.posts(TOPIC, Page::newest(1), author(0)).await;
    let reactions = posts.expect("posts").remove(0).reactions;
    let shown = Vec::from_iter(reactions.into_iter().map(|it| it.content));
    assert_eq!(
        shown,
        [&flood[..49], &["own".into(), "two".into()]].concat()
    );
}

async fn posts_are_numbered_as_they_arrive(store: &impl EventStore) {
    let read = async |topic, after, limit| {
        let arrivals = store.arrivals(topic, after, limit).await;
        arrivals.expect("a working store")
    };
    assert_eq!(read(TOPIC, 0, 9).await, Default::default());
    let [first, second, late] = [20, 30, 10].map(|second| post(1, "hello", second));
    let together = [second.clone(), reaction(2, "+", 25), first.clone()];
    put(store, TOPIC, &together, Origin::Peer).await;
    put(store, TOPIC, std::slice::from_ref(&late), Origin::Peer).await;
    let again = store.commit(TOPIC, vec![first.clone()], Origin::Peer).await;
    again.expect("a working store");
    let all = read(TOPIC, 0, 9).await;
    let (numbers, ids): (Vec<_>, Vec<_>) = all.posts.iter().copied().unzip();
    assert_eq!(ids, [first.id(), second.id(), late.id()]);
    assert_eq!(all.last, numbers[2]);
    assert_eq!(read(TOPIC, numbers[0], 1).await.posts, all.posts[1..2]);
    assert_eq!(read(TOPIC, u64::MAX, 9).await.posts, []);

    // The newest post leaves and comes back. Its number is not given twice.
    for (from, to) in [(TOPIC, OTHER), (OTHER, TOPIC)] {
        let moved = store.transfer(from, to, vec![late.clone()], true).await;
        moved.expect("a working store");
    }
    let back = read(TOPIC, all.last, 9).await;
    assert_eq!(back.posts, [(back.last, late.id())]);
    assert_eq!(read(OTHER, 0, 9).await.posts, []);
}

async fn the_last_written_post_does_not_depend_on_the_clock(store: &impl EventStore) {
    let last = async || {
        store
            .last_written(TOPIC, author(1))
            .await
            .expect("a working store")
    };
    let other = post(2, "of somebody else", 0);
    put(store, TOPIC, std::slice::from_ref(&other), Origin::Peer).await;
    assert_eq!(last().await, None);
    let now = store.get(TOPIC, vec![other.id()]).await.expect("get")[0].received_at;
    let write = async |text, minutes: i64, origin| {
        let post = event(
            1,
            text,
            UnixMs(now.0.saturating_add_signed(minutes * 60_000)),
        );
        put(store, TOPIC, std::slice::from_ref(&post), origin).await;
        Some(post.id())
    };

    let ahead = write("before the clock went back", 9, Origin::Local).await;
    assert_eq!(last().await, ahead);
    let after = write("after that", 1, Origin::Local).await;
    assert_eq!(last().await, after);
    write("an old one of another device", -30, Origin::Peer).await;
    write("a copy of an old one", -20, Origin::Local).await;
    assert_eq!(last().await, after);
    let phone = write("a new one of another device", 2, Origin::Peer).await;
    assert_eq!(last().await, phone);
}

/// The texts of a page.
pub(super) async fn texts(store: &impl EventStore, page: Page) -> Vec<String> {
    let posts = store.posts(TOPIC, page, author(0)).await.expect("posts");
    let text = |stored: &crate::StoredPost| stored.event.content().to_owned();
    posts.iter().map(text).collect()
}

async fn search(
    store: &impl EventStore,
    topics: &[TopicId],
    query: &str,
    limit: u32,
    before: Option<EventOrder>,
) -> Vec<SearchHit> {
    let query = SearchQuery::parse(query).expect("a query");
    store
        .search(topics.to_vec(), query, limit, before, author(0))
        .await
        .expect("search")
}

/// The texts that a search in the topic finds.
pub(super) async fn found(store: &impl EventStore, query: &str) -> Vec<String> {
    let found = search(store, &[TOPIC], query, 100, None).await;
    let text = |found: &SearchHit| found.stored.event.content().to_owned();
    found.iter().map(text).collect()
}

/// Returns the summary without its sizes, which differ between stores.
pub(super) async fn summary(store: &impl EventStore, reader: u64) -> TopicSummary {
    TopicSummary {
        bytes: 0,
        current_bytes: 0,
        ..store.summary(TOPIC, author(reader)).await.expect("summary")
    }
}

async fn an_empty_store_shows_nothing(store: &impl EventStore) {
    assert_eq!(texts(store, Page::newest(10)).await, [""; 0]);
    assert_eq!(found(store, "猫").await, [""; 0]);
    assert_eq!(search(store, &[], "cat", 10, None).await, []);
    assert_eq!(summary(store, 1).await, TopicSummary::default());
    assert_eq!(store.muted().await.expect("muted"), []);
    assert_eq!(store.read_marks().await.expect("marks"), []);
    let up_to = post(1, "never stored", 0).order();
    store
        .mark_read(TOPIC, up_to, None)
        .await
        .expect("mark_read");
    let marks = store.read_marks().await.expect("marks");
    assert_eq!(marks, [(TOPIC, up_to)]);
    assert_eq!(summary(store, 1).await, TopicSummary::default());
}

async fn posts_are_paged_also_by_author(store: &impl EventStore) {
    let posts: Vec<_> = (0..9).map(|i| post(i % 3, &format!("{i}"), i)).collect();
    put(store, TOPIC, &posts[3..], Origin::Peer).await;
    put(store, TOPIC, &posts[..3], Origin::Local).await;
    assert_eq!(
        texts(store, Page::newest(100)).await,
        ["8", "7", "6", "5", "4", "3", "2", "1", "0"]
    );
    let page = |limit, before: Option<usize>, by: Option<u64>| Page {
        limit,
        before: before.map(|i| posts[i].order()),
        author: by.map(author),
        roots: false,
    };
    for (page, expected) in [
        (page(0, None, None), &[][..]),
        (page(2, Some(7), None), &["6", "5"]),
        (page(9, None, Some(1)), &["7", "4", "1"]),
        (page(1, None, Some(1)), &["7"]),
        (page(9, Some(7), Some(1)), &["4", "1"]),
        (page(9, Some(8), Some(1)), &["7", "4", "1"]),
        (page(9, Some(0), Some(0)), &[]),
        (page(9, None, Some(77)), &[]),
    ] {
        assert_eq!(texts(store, page).await, expected, "{page:?}");
    }
    for (from, limit, expected) in [(2, 3, &posts[2..5]), (7, 9, &posts[7..])] {
        let read = store.posts_from(TOPIC, posts[from].order(), limit, author(0));
        let read = read.await.expect("posts_from");
        let read: Vec<_> = read.iter().map(|stored| stored.event.order()).collect();
        let expected: Vec<_> = expected.iter().map(|event| event.order()).collect();
        assert_eq!(read, expected, "from {from}");
    }
}

async fn only_posts_are_shown(store: &impl EventStore) {
    let events = [post(1, "a post", 1), reaction(1, "a reaction", 2)];
    put(store, TOPIC, &events, Origin::Peer).await;
    assert_eq!(texts(store, Page::newest(10)).await, ["a post"]);
    let by_author = Page {
        author: Some(author(1)),
        ..Page::newest(10)
    };
    assert_eq!(texts(store, by_author).await, ["a post"]);
    assert_eq!(found(store, "a").await, ["a post"]);
    let expected = TopicSummary {
        events: 2,
        posts: 1,
        unread: 1,
        last_post_at: Some(UnixMs(BASE.0 + 1_000)),
        ..TopicSummary::default()
    };
    assert_eq!(summary(store, 2).await, expected);
    assert_eq!(
        store.newest(TOPIC, 10, None).await.expect("newest").len(),
        2
    );
}

async fn words_of_every_script_are_found(store: &impl EventStore) {
    let texts = [
        "the weave pattern works with eight strands",
        "明日もう一度試します",
        "東京TOWERで会いましょう",
        "黒猫がいる",
        "안녕하세요 여러분",
        "ＦＵＬＬ ｗｉｄｔｈ ﾃﾞｰﾀ",
        "東の京都",
        "\"quoted\" AND (odd) -not* : ^it",
        "@Ken café ラーメン⭐",
    ];
    let posts: Vec<_> = (0..).zip(texts).map(|(i, text)| post(1, text, i)).collect();
    put(store, TOPIC, &posts, Origin::Local).await;
    for (query, expected) in [
        ("Weave", &[0][..]),
        ("weav", &[0]),
        ("eave", &[]),
        ("cafe らーめん ⭐", &[8]),
        ("@ken", &[8]),
        ("@weave", &[]),
        ("strands eight", &[0]),
        ("strands nine", &[]),
        ("明日", &[1]),
        ("試", &[1]),
        ("東京", &[2]),
        ("東京tower", &[2]),
        ("Tower", &[2]),
        ("京", &[6, 2]),
        ("猫", &[3]),
        ("黒猫 いる", &[3]),
        ("안녕", &[4]),
        ("full データ", &[5]),
        ("AND", &[7]),
        ("\"odd\" NOT*", &[7]),
        ("quoted\"", &[7]),
        ("it^", &[7]),
    ] {
        let expected: Vec<_> = expected.iter().map(|i: &usize| texts[*i]).collect();
        assert_eq!(found(store, query).await, expected, "{query}");
    }
    let found = search(store, &[TOPIC], "京都 東", 10, None).await;
    let ranges: &[Range<usize>] = &[0..1, 2..4];
    assert_eq!(found[0].matches, ranges);
    assert_eq!(found[0].topic, TOPIC);
    assert_eq!(found[0].stored.event, posts[6].clone().into_signed());
}

async fn a_search_is_newest_first_and_pages(store: &impl EventStore) {
    // The posts arrive out of order. Several share a millisecond, and one is dated at time 0.
    let mut posts: Vec<_> = (0..30).map(|i| post(i, "猫 cat", i / 3)).collect();
    posts.push(event(1, "old cat 猫", UnixMs(0)));
    posts.rotate_left(11);
    let others: Vec<_> = (0..30).map(|i| post(i, "dog", i / 3)).collect();
    put(store, TOPIC, &posts, Origin::Peer).await;
    put(store, TOPIC, &others, Origin::Peer).await;
    let mut expected: Vec<_> = posts.iter().map(VerifiedEvent::order).collect();
    expected.sort();
    expected.reverse();
    for (query, limit) in [("cat", 4), ("猫", 7), ("猫 cat", 31), ("cat", 100)] {
        let mut seen = Vec::new();
        let mut before = None;
        loop {
            let page = search(store, &[TOPIC], query, limit, before).await;
            assert!(page.len() <= limit as usize);
            let Some(last) = page.last() else { break };
            before = Some(last.stored.event.order());
            seen.extend(page.iter().map(|found| found.stored.event.order()));
        }
        assert_eq!(seen, expected, "{query} in pages of {limit}");
    }
    assert_eq!(search(store, &[TOPIC], "cat", 0, None).await, []);
}

async fn a_search_sees_its_topics_only(store: &impl EventStore) {
    let third = TopicId([3; 32]);
    let posts = [post(1, "one cat", 1), post(1, "two cat", 2)];
    put(store, TOPIC, &posts[..1], Origin::Peer).await;
    put(store, OTHER, &posts, Origin::Local).await;
    put(store, third, &[post(1, "third cat", 3)], Origin::Peer).await;
    store
        .record_sent(OTHER, vec![posts[1].id()], 5)
        .await
        .expect("record_sent");
    let places = |found: &[SearchHit]| -> Vec<(TopicId, String, u32)> {
        let place = |f: &SearchHit| {
            let text = f.stored.event.content().to_owned();
            (f.topic, text, f.stored.state.sent_to)
        };
        found.iter().map(place).collect()
    };
    let one = "one cat".to_owned();
    let two = "two cat".to_owned();
    let found = search(store, &[OTHER], "cat", 10, None).await;
    let in_other = [(OTHER, two, 5), (OTHER, one.clone(), 0)];
    assert_eq!(places(&found), in_other);
    let both = search(store, &[OTHER, TOPIC, OTHER], "cat", 10, None).await;
    assert_eq!(both.len(), 3);
    assert_eq!(places(&both)[0], in_other[0]);
    assert!(places(&both).contains(&(TOPIC, one.clone(), 0)));
    assert!(places(&both).contains(&(OTHER, one, 0)));
    assert_eq!(
        search(store, &[third, TOPIC], "cat", 1, None).await.len(),
        1
    );
}

async fn a_closed_store_shows_nothing(store: &impl EventStore) {
    let post = post(1, "cat", 1);
    store.close().await.expect("close");
    assert_closed(store.posts(TOPIC, Page::newest(1), author(1)).await);
    let query = SearchQuery::parse("cat").expect("a query");
    assert_closed(store.search(vec![TOPIC], query, 1, None, author(1)).await);
    assert_closed(store.summary(TOPIC, author(1)).await);
    assert_closed(store.mark_read(TOPIC, post.order(), None).await);
    assert_closed(store.read_marks().await);
    assert_closed(store.mute(author(1)).await);
    assert_closed(store.unmute(author(1)).await);
    assert_closed(store.muted().await);
}
