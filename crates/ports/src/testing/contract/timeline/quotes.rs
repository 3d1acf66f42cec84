//! The contract for quotes.

use kukuri_domain::{
    UnixMs, VerifiedEvent,
    event::{Draft, Quoted},
    search::SearchQuery,
};

use crate::{
    EventStore, InboxReason, Origin, StoredPost,
    testing::contract::{BASE, FakeIdentity, OTHER, TOPIC, author, put, tagged},
};

const READER: u64 = 1;

fn quote(who: u64, of: &VerifiedEvent, words: &str, is_foreign: bool, at: u64) -> VerifiedEvent {
    let event = of.clone().into_signed();
    let quoted = Quoted {
        event: &event,
        name: "Aya",
        text: event.content(),
        is_foreign,
    };
    let topic = "lobby".parse().expect("a name");
    let draft = Draft::quote(&topic, quoted, words, UnixMs(BASE.0 + at * 1_000));
    let signed = FakeIdentity::from_seed(who).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

async fn seen(store: &impl EventStore, post: &VerifiedEvent) -> StoredPost {
    let posts = store.posts_by_id(TOPIC, vec![post.id()], author(READER));
    posts.await.expect("posts").remove(0)
}

pub(super) async fn check(store: &impl EventStore) {
    let own = tagged(READER, 1, &[], "the kettle is in the shed", 1);
    let foreign = tagged(2, 1, &[], "a secret of the shed", 2);
    let elsewhere = tagged(3, 1, &[], "from elsewhere", 3);
    let quoting = quote(2, &own, "so true", false, 10);
    let repost = quote(3, &own, "", false, 11);
    let lacking = quote(3, &foreign, "look", false, 12);
    let brought = quote(3, &elsewhere, "from the other topic", true, 13);
    let all = [
        own.clone(),
        quoting.clone(),
        repost.clone(),
        lacking.clone(),
    ];
    put(store, TOPIC, &all, Origin::Peer).await;
    put(store, TOPIC, std::slice::from_ref(&brought), Origin::Peer).await;
    // The id of a post that is only in another topic does not show that post.
    put(store, OTHER, std::slice::from_ref(&foreign), Origin::Peer).await;

    let post = seen(store, &quoting).await;
    assert_eq!(post.text(), "so true");
    let shown = post.quote.expect("a quote");
    assert_eq!(
        (shown.id, shown.from, shown.is_muted),
        (own.id(), None, false)
    );
    let inner = shown.post.expect("it is here");
    assert_eq!(inner.text(), "the kettle is in the shed");
    assert_eq!(seen(store, &repost).await.text(), "");
    let missing = seen(store, &lacking).await.quote.expect("a quote");
    assert_eq!((missing.post, missing.is_muted), (None, false));
    let there = seen(store, &brought).await.quote.expect("a quote");
    assert_eq!(
        there.from.map(|topic| topic.to_string()),
        Some("lobby".to_owned())
    );
    assert_eq!(there.post.expect("brought").text(), "from elsewhere");

    // A search finds the post and not its quotes; a quote by its own words.
    let find = async |text: &str| {
        let query = SearchQuery::parse(text).expect("a query");
        let found = store.search(vec![TOPIC], query, 9, None, author(READER));
        let found = found.await.expect("found").into_iter();
        found
            .map(|found| found.stored.event.id())
            .collect::<Vec<_>>()
    };
    assert_eq!(find("kettle").await, [own.id()]);
    assert_eq!(find("true").await, [quoting.id()]);

    let inbox = async || {
        let items = store.inbox(vec![TOPIC, OTHER], author(READER), 9, None);
        let items = items.await.expect("the inbox").into_iter();
        items
            .map(|item| (item.reason, item.post.event.id()))
            .collect::<Vec<_>>()
    };
    let quotes = [repost.id(), quoting.id()].map(|id| (InboxReason::Quote, id));
    assert_eq!(inbox().await, quotes);

    // An edit and a deletion of the quoted post are seen in the quote, and so is a mute.
    let edit = tagged(
        READER,
        1010,
        &[&["e", &own.id().to_string()]],
        "in the attic",
        20,
    );
    put(store, TOPIC, &[edit], Origin::Peer).await;
    let inner = seen(store, &quoting)
        .await
        .quote
        .and_then(|quote| quote.post);
    assert_eq!(inner.expect("here").text(), "in the attic");
    let deletion = tagged(READER, 5, &[&["e", &own.id().to_string()]], "", 21);
    put(store, TOPIC, &[deletion], Origin::Peer).await;
    let inner = seen(store, &quoting)
        .await
        .quote
        .and_then(|quote| quote.post);
    assert!(inner.expect("its place stays").deleted_at.is_some());
    store.mute(author(3)).await.expect("muted");
    let muted = seen(store, &brought).await.quote.expect("a quote");
    assert_eq!((muted.post, muted.is_muted), (None, true));
    let with_muted = store.posts_with_muted_from(TOPIC, brought.order(), 1, author(READER));
    let quote = with_muted.await.expect("posts").remove(0).quote;
    assert!(quote.expect("a quote").post.is_some());
    assert_eq!(inbox().await, quotes[1..]);
}
