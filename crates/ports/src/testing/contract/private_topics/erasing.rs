//! Erasing a topic.

use kukuri_domain::{
    PeerId, TopicId, UnixMs,
    event::{Draft, TopicTag},
    search::SearchQuery,
};

use super::{
    BASE, LAST, change, founding, kept, put,
    records::{changes, joined},
    signed,
};
use crate::{
    BookChange, BookmarkRecord, EventStore, GroupChange, Origin, Page, PeerContact, TopicBook,
};

pub(super) async fn only_the_name_of_an_erased_topic_stays(
    store: &impl EventStore,
    book: &impl TopicBook,
) {
    let home = founding(1).group;
    let club = founding(2).group;
    let reader = signed(1, Draft::post(TopicTag::Private(home), "", BASE)).author();
    let stranger = signed(3, Draft::post(TopicTag::Private(home), "", BASE)).author();
    let fill = async |owner: u64| {
        let group = founding(owner).group;
        let founded = GroupChange {
            records: changes(&[("a", Some(b"1"))]),
            book: Some(BookChange::Join(joined(group))),
            shut_out: vec![stranger],
            ..founding(owner)
        };
        change(book, &founded).await;
        let topic = group.local_id();
        let tag = TopicTag::Private(group);
        let post = signed(1, Draft::post(tag, "cake at noon", BASE));
        let reply = Draft::reply(
            tag,
            &post.clone().into_signed(),
            "cake!",
            UnixMs(BASE.0 + 1),
        );
        let aside = Draft::post(tag, "cake for me", BASE);
        let bookmark = BookmarkRecord {
            topic,
            name: joined(group).name,
            post: post.id(),
            at: BASE,
            is_kept: true,
        };
        put(store, topic, &[post], Origin::Local).await;
        put(store, topic, &[signed(2, reply)], Origin::Peer).await;
        let aside = store.commit(topic, vec![signed(3, aside)], Origin::Peer);
        aside.await.expect("taken");
        store.set_bookmark(bookmark).await.expect("stored");
        let reached = PeerContact::Reached(Vec::new());
        let recorded = book.record_contact(topic, PeerId([5; 32]), reached, BASE);
        recorded.await.expect("stored");
    };
    let has = async |topic: TopicId| {
        let query = SearchQuery::parse("cake").expect("a query");
        let found = store.search(vec![topic], query, 9, None, reader).await;
        let posts = store.posts(topic, Page::newest(9), reader).await;
        let set = store.sync_summary(topic, LAST, UnixMs(0)).await;
        let bookmarks = store.bookmark_records().await.expect("readable");
        [
            store.count(topic).await.expect("readable") > 0,
            set.expect("a set").count > 0,
            !found.expect("readable").is_empty(),
            !posts.expect("readable").is_empty(),
            !store.unsent(topic, 9).await.expect("readable").is_empty(),
            bookmarks.iter().any(|bookmark| bookmark.topic == topic),
            !book
                .known_peers(topic, 9)
                .await
                .expect("readable")
                .is_empty(),
            !book
                .group_records(topic)
                .await
                .expect("readable")
                .is_empty(),
            book.group(topic).await.expect("readable").is_some(),
            book.joined_topic(topic).await.expect("readable").is_some(),
        ]
    };
    fill(1).await;
    fill(2).await;
    let topic = home.local_id();
    assert_eq!(has(topic).await, [true; 10]);
    let of_club = kept(book, club).await;

    for _ in 0..2 {
        book.erase(topic).await.expect("erased");
        assert_eq!(has(topic).await, [false; 10]);
    }
    assert_eq!(has(club.local_id()).await, [true; 10]);
    assert_eq!(kept(book, club).await, of_club);
    let names = book.private_names().await.expect("readable");
    assert!(names.iter().any(|(id, _)| *id == topic));

    // The events that were set aside are gone too.
    let letting_in = GroupChange {
        let_in: vec![stranger],
        ..GroupChange::new(home)
    };
    change(book, &letting_in).await;
    assert_eq!(store.count(topic).await.expect("readable"), 0);
    assert_eq!(kept(book, home).await.expect("it is kept").secrets, []);

    fill(1).await;
    assert_eq!(has(topic).await, [true; 10]);
}
