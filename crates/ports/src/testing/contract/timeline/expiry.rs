//! Posts that expire (NIP-40): from that moment on a reader sees nothing of them, whether they are
//! still stored or not.
//!
//! The clock of the stores stands at [`BASE`].

use kukuri_domain::{UnixMs, VerifiedEvent, search::SearchQuery};

use crate::{
    EventStore, ExpiringPost, Origin, Page, SearchHit, StoredPost,
    testing::contract::{BASE, TOPIC, author, put, tagged_at},
};

/// Builds an event with these tags, dated `before` seconds before [`BASE`].
fn said(who: u64, kind: u16, tags: &[&[&str]], text: &str, before: u64) -> VerifiedEvent {
    tagged_at(who, kind, tags, text, UnixMs(BASE.0 - before * 1_000))
}

fn texts(posts: Vec<StoredPost>) -> Vec<String> {
    let text = |post: StoredPost| post.event.content().to_owned();
    posts.into_iter().map(text).collect()
}

pub(super) async fn what_expired_is_not_seen(store: &impl EventStore) {
    let reader = author(9);
    let now = BASE.secs();
    let [ended, later] = [now, now + 1].map(|end| end.to_string());
    let gone: &[&str] = &["expiration", &ended];
    let stays: &[&str] = &["expiration", &later];
    let gone_root = said(0, 1, &[gone], "gone root", 90);
    let root = said(0, 1, &[stays], "root", 80);
    let id = root.id().to_string();
    let gone_id = gone_root.id().to_string();
    let to_root: &[&str] = &["e", &id, "", "root"];
    let to_gone: &[&str] = &["e", &gone_id, "", "root"];
    let events = [
        gone_root.clone(),
        root.clone(),
        said(1, 1, &[to_root, gone], "gone answer", 70),
        said(1, 1, &[to_root], "answer", 60),
        said(1, 1, &[to_gone], "answer to nothing", 50),
        // A tag without a time ends nothing. The next tag may have one.
        said(1, 1, &[&["expiration", "soon"]], "no end", 40),
        said(1, 9, &[&["expiration", "soon"], gone], "gone chat", 30),
        // A text that looks like the tag.
        said(1, 1, &[&["x", "[\"expiration\",\"1\"]"]], "quoted", 20),
        said(2, 7, &[to_root, gone], "+", 10),
        said(3, 7, &[to_root], "+", 9),
    ];
    put(store, TOPIC, &events, Origin::Peer).await;

    let page = |roots, author| Page {
        roots,
        author,
        ..Page::newest(20)
    };
    for (page, expected) in [
        (
            page(false, None),
            &["quoted", "no end", "answer to nothing", "answer", "root"][..],
        ),
        // A reply to an expired post is shown by itself.
        (
            page(true, None),
            &["quoted", "no end", "answer to nothing", "root"],
        ),
        (
            page(true, Some(author(1))),
            &["quoted", "no end", "answer to nothing"],
        ),
        (
            page(false, Some(author(1))),
            &["quoted", "no end", "answer to nothing", "answer"],
        ),
        (page(false, Some(author(0))), &["root"]),
    ] {
        let seen = store.posts(TOPIC, page, reader).await.expect("posts");
        assert_eq!(texts(seen), expected, "{page:?}");
    }

    let thread = async |root: &VerifiedEvent| {
        let thread = store.thread(TOPIC, root.id(), 9, reader).await;
        thread.expect("thread")
    };
    let seen = thread(&root).await;
    assert_eq!(seen[0].answers.count, 1);
    assert_eq!(seen[0].reactions[0].count, 1);
    assert_eq!(texts(seen), ["root", "answer"]);
    assert_eq!(texts(thread(&gone_root).await), ["answer to nothing"]);

    let ids = vec![gone_root.id(), root.id()];
    let seen = store.posts_by_id(TOPIC, ids, reader).await;
    assert_eq!(texts(seen.expect("posts_by_id")), ["root"]);
    let within = gone_root.id()..=gone_root.id();
    let seen = store.posts_within(TOPIC, within, 9, reader).await;
    assert_eq!(seen.expect("posts_within"), []);

    let query = SearchQuery::parse("gone").expect("a word");
    let found = store.search(vec![TOPIC], query, 9, None, reader).await;
    assert_eq!(found.expect("search"), Vec::<SearchHit>::new());

    let summary = store.summary(TOPIC, reader).await.expect("summary");
    assert_eq!((summary.posts, summary.unread), (5, 5));
    // The last post is the newest one that has not expired.
    assert_eq!(summary.last_post_at, Some(UnixMs(BASE.0 - 20_000)));
    let own = store.summary(TOPIC, author(0)).await.expect("summary");
    assert_eq!((own.posts, own.unread), (5, 4));
    store
        .mark_read(TOPIC, events[4].order(), None)
        .await
        .expect("read");
    let rest = store.summary(TOPIC, reader).await.expect("summary");
    assert_eq!((rest.posts, rest.unread), (5, 2));

    let end = UnixMs((now + 1) * 1_000);
    let expiring = async |until| {
        store
            .expiring_posts(BASE, until)
            .await
            .expect("expiring_posts")
    };
    let post = |is_deleted| ExpiringPost {
        topic: TOPIC,
        id: root.id(),
        expires_at: end,
        is_deleted,
    };
    assert_eq!(expiring(UnixMs(end.0 - 1)).await, []);
    assert_eq!(expiring(end).await, [post(false)]);
    put(
        store,
        TOPIC,
        &[said(0, 5, &[&["e", &id]], "", 5)],
        Origin::Peer,
    )
    .await;
    assert_eq!(expiring(end).await, [post(true)]);
}
