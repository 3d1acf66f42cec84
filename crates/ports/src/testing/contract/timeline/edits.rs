//! The contract for edited posts.
//!
//! Its events are the same for every store and for the databases of earlier releases.

use std::{future::Future, ops::Deref};

use kukuri_domain::{EventId, TopicId, VerifiedEvent, search::SearchQuery};

use crate::{
    EventStore, Origin, Page, SearchHit, StoredPost, Timeline as _,
    testing::contract::{TOPIC, assert_closed, author, put, tagged},
};

/// A post, the edits of its author in the order of their times, and one of a stranger.
struct Edits {
    post: VerifiedEvent,
    earlier: VerifiedEvent,
    latest: VerifiedEvent,
    of_a_stranger: VerifiedEvent,
}

impl Edits {
    fn new() -> Self {
        let post = tagged(0, 1, &[], "we meet on Saterday", 1);
        let id = post.id().to_string();
        let edit = |who, text: &str, second| tagged(who, 1010, &[&["e", &id]], text, second);
        Self {
            earlier: edit(0, "we meet on Sunday", 2),
            latest: edit(0, "we meet on Saturday", 3),
            of_a_stranger: edit(1, "we never meet", 4),
            post,
        }
    }

    fn events(&self) -> Vec<VerifiedEvent> {
        let all = [&self.post, &self.earlier, &self.latest, &self.of_a_stranger];
        all.map(Clone::clone).to_vec()
    }
}

/// The events, for the databases of earlier programs, to which edits meant nothing.
pub fn edits() -> Vec<VerifiedEvent> {
    Edits::new().events()
}

pub(super) async fn check<S, F>(make: impl Fn() -> F)
where
    S: Deref<Target: EventStore + Sized>,
    F: Future<Output = S>,
{
    let store = make().await;
    put(&*store, TOPIC, &edits(), Origin::Peer).await;
    what_is_seen_of_the_edits(&*store, TOPIC).await;
    let store = make().await;
    for event in edits().into_iter().rev() {
        put(&*store, TOPIC, &[event], Origin::Peer).await;
    }
    what_is_seen_of_the_edits(&*store, TOPIC).await;
    what_was_taken_back_counts_no_more(&*store).await;
    store.close().await.expect("close");
    assert_closed(store.edits_of(TOPIC, EventId([0; 32])).await);
}

async fn only_post(store: &impl EventStore, topic: TopicId) -> StoredPost {
    let posts = store.posts(topic, Page::newest(9), author(0)).await;
    let posts = posts.expect("posts");
    assert_eq!(posts.len(), 1, "an edit is no post");
    posts.into_iter().next().expect("one")
}

async fn found(store: &impl EventStore, topic: TopicId, text: &str) -> Vec<SearchHit> {
    let query = SearchQuery::parse(text).expect("a query");
    let found = store.search(vec![topic], query, 9, None, author(1)).await;
    found.expect("search")
}

/// Checks what is seen of [`edits`] in a topic that holds nothing else.
///
/// # Panics
/// When something else is seen.
pub async fn what_is_seen_of_the_edits(store: &impl EventStore, topic: TopicId) {
    let said = Edits::new();
    let post = only_post(store, topic).await;
    assert_eq!(post.text(), "we meet on Saturday");
    assert_eq!(
        post.event.content(),
        "we meet on Saterday",
        "both are there"
    );
    let edited = post.edited.as_ref().expect("it was edited");
    let expected = (said.latest.id(), said.latest.order().at());
    assert_eq!((edited.id, edited.at), expected);

    let edits = store.edits_of(topic, said.post.id()).await;
    let expected = [said.latest.id(), said.earlier.id()];
    assert_eq!(edits.expect("edits_of"), expected);
    let ids = vec![said.earlier.id(), said.of_a_stranger.id()];
    let targets = store.targets_of(topic, ids).await.expect("targets_of");
    assert_eq!(targets.first(), Some(&said.post.id()));

    let hit = found(store, topic, "saturday").await;
    assert_eq!(hit.len(), 1, "found by what it says now");
    assert_eq!(hit[0].stored, post);
    let saturday = 11..19;
    assert_eq!(hit[0].matches, [saturday]);
    for gone in ["saterday", "sunday", "never"] {
        assert_eq!(found(store, topic, gone).await, [], "{gone}");
    }
    let query = SearchQuery::parse("saturday").expect("a query");
    let before = Some(said.post.order());
    let older = store.search(vec![topic], query, 9, before, author(1)).await;
    assert_eq!(older.expect("search"), [], "it stands where it was posted");
}

async fn what_was_taken_back_counts_no_more(store: &impl EventStore) {
    let said = Edits::new();
    let delete = async |event: &VerifiedEvent, second| {
        let id = event.id().to_string();
        let deletion = tagged(0, 5, &[&["e", &id]], "", second);
        put(store, TOPIC, &[deletion], Origin::Peer).await;
    };
    delete(&said.latest, 10).await;
    assert_eq!(only_post(store, TOPIC).await.text(), "we meet on Sunday");
    assert_eq!(found(store, TOPIC, "sunday").await.len(), 1);
    assert_eq!(found(store, TOPIC, "saturday").await, []);
    delete(&said.earlier, 11).await;
    let post = only_post(store, TOPIC).await;
    assert_eq!(post.text(), "we meet on Saterday");
    assert_eq!(post.edited, None);
    assert_eq!(found(store, TOPIC, "saterday").await.len(), 1);
    let edits = store.edits_of(TOPIC, said.post.id()).await;
    assert_eq!(edits.expect("edits_of"), []);
}
