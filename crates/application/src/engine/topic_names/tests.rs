//! Tests of naming private topics on a profile, and of finding the topic that a name means.

use kukuri_domain::{Epoch, UnixMs};

use super::*;
use crate::testing::book::MemoryBook;

fn name(text: &str) -> TopicName {
    TopicName::kept(text).expect("a name")
}

/// Topics with a greater `n` were joined later, and have a smaller id.
fn topic(n: u8, text: &str, visibility: Visibility) -> JoinedTopic {
    JoinedTopic {
        id: TopicId([u8::MAX - n; 32]),
        name: name(text),
        visibility,
        epoch: Epoch(0),
        joined_at: UnixMs(n.into()),
    }
}

fn private(n: u8, text: &str) -> JoinedTopic {
    topic(n, text, Visibility::Private)
}

fn public(n: u8, text: &str) -> JoinedTopic {
    topic(n, text, Visibility::Public)
}

async fn book_of(topics: &[JoinedTopic]) -> MemoryBook {
    let book = MemoryBook::default();
    for topic in topics {
        book.join(topic.clone()).await.expect("joined");
    }
    book
}

#[tokio::test]
async fn the_later_of_two_twins_gets_the_first_free_number() {
    let devices = TopicName::of_devices().to_string();
    let book = book_of(&[
        public(0, "family"),
        private(1, "family"),
        private(2, "family"),
        public(3, "family-2"),
        private(4, "family"),
        private(5, &devices),
        private(6, &devices),
    ])
    .await;
    let healed = [
        private(1, "family"),
        public(0, "family"),
        public(3, "family-2"),
        private(2, "family-3"),
        private(4, "family-4"),
        private(6, &devices),
        private(5, &devices),
    ];
    assert_eq!(list_joined(&book).await.expect("read"), healed);
    assert_ne!(book.list_joined().await.expect("read"), healed);

    store_distinct(&book).await.expect("stored");
    assert_eq!(book.list_joined().await.expect("read"), healed);
}

#[test]
fn only_another_private_topic_takes_a_name() {
    let long = "長".repeat(TOPIC_NAME_CHARS_MAX);
    let joined = [private(1, "family"), public(2, "lobby"), private(3, &long)];
    let check = |n, naming, expected: Result<&str, &str>| {
        let expected = expected.map(name).map_err(|taken| NameTaken(name(taken)));
        assert_eq!(choose(&joined, private(n, "new").id, naming), expected);
    };
    check(9, Naming::Like(name("family")), Ok("family-2"));
    check(9, Naming::Exact(name("family")), Err("family"));
    check(1, Naming::Exact(name("family")), Ok("family"));
    check(9, Naming::Like(name("lobby")), Ok("lobby"));
    let cut = format!("{}-2", "長".repeat(TOPIC_NAME_CHARS_MAX - 2));
    check(9, Naming::Like(name(&long)), Ok(&cut));
}

#[test]
fn a_shared_name_means_the_private_topic_and_the_id_the_public_one() {
    let ours = private(1, "family");
    let open = public(2, "＃family");
    let check = |text: &str, expected: &JoinedTopic| {
        let topic: TopicRef = text.parse().expect("a topic");
        let joined = vec![ours.clone(), open.clone()];
        assert_eq!(resolve(&topic, joined), std::slice::from_ref(expected));
    };
    check("Family", &ours);
    check("＃family", &ours);
    check(&format!("id:{}", open.id), &open);
}

#[tokio::test]
async fn former_private_names_and_names_of_talks_are_reserved() {
    let family = private(1, "family");
    let book = book_of(&[family.clone(), public(2, "lobby")]).await;
    let renamed = book.name_private(family.id, name("home"));
    renamed.await.expect("renamed");
    for topic in book.list_joined().await.expect("read") {
        book.leave(topic.id).await.expect("left");
    }
    for (text, expected) in [
        ("#Family", Some(Reserved::Private)),
        ("home", Some(Reserved::Private)),
        (
            &format!("id:{}", family.id.short()),
            Some(Reserved::Private),
        ),
        ("@ken", Some(Reserved::Talk)),
        ("＠けん", Some(Reserved::Talk)),
        ("ken@home", Some(Reserved::Talk)),
        ("lobby", None),
    ] {
        let topic: TopicRef = text.parse().expect("a topic");
        let found = reserved(&book, &topic).await.expect("read");
        assert_eq!(found, expected, "{text}");
    }
}
