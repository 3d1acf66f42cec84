//! A search finds posts by the names and descriptions of their files, and never by the files' URLs.

use kukuri_domain::{TopicId, VerifiedEvent, event::Draft, file::Attachment, search::SearchQuery};

use super::{TOPIC, at, author, deletion, lobby, picture, put, signed};
use crate::{EventStore, Origin};

/// Two posts with files. The second one has an edit, which comes before it and repeats the URL.
pub fn posts_with_files() -> Vec<VerifiedEvent> {
    let described = |n, name: &str, alt: &str| Attachment {
        name: name.to_owned(),
        alt: Some(alt.to_owned()),
        ..picture(n)
    };
    let birds = [
        described(1, "weir.jpg", "A heron at dawn"),
        described(2, "青鷺.jpg", "川の鳥"),
    ];
    let map = [described(3, "route.jpg", "A map of the valley")];
    let walk = signed(
        1,
        Draft::post(&lobby(), "We walk on Sunday", at(2)).with_files(&map),
    );
    let edited = format!("We walk on Monday\n{}", map[0].url);
    vec![
        signed(
            1,
            Draft::post(&lobby(), "朝 at dawn", at(1)).with_files(&birds),
        ),
        signed(1, Draft::edit(&lobby(), walk.id(), &edited, at(3))),
        walk,
    ]
}

/// The posts that a search finds, by their places in [`posts_with_files`], and where they match.
async fn found(
    store: &impl EventStore,
    topic: TopicId,
    text: &str,
) -> Vec<(usize, Vec<(usize, usize)>)> {
    let events = posts_with_files();
    let query = SearchQuery::parse(text).expect("a query");
    let hits = store.search(vec![topic], query, 9, None, author(2)).await;
    let hits = hits.expect("search").into_iter().map(|hit| {
        let place = events
            .iter()
            .position(|event| event.id() == hit.stored.event.id());
        let matches = hit.matches.iter().map(|found| (found.start, found.end));
        (place.expect("one of them"), matches.collect())
    });
    hits.collect()
}

/// Checks what searches find of [`posts_with_files`] in a topic that holds nothing else.
///
/// # Panics
/// When they find something else.
pub async fn what_is_found_of_files(store: &impl EventStore, topic: TopicId) {
    let hash = picture(1).sha256.to_string();
    for (text, expected) in [
        ("heron", vec![(0, vec![])]),
        ("鷺", vec![(0, vec![])]),
        ("dawn", vec![(0, vec![(5, 9)])]),
        ("朝 weir 鳥", vec![(0, vec![(0, 1)])]),
        ("dawn-a", vec![(0, vec![(5, 9)])]),
        ("valley", vec![(2, vec![])]),
        ("monday", vec![(2, vec![(11, 17)])]),
        ("monday route", vec![(2, vec![(11, 17)])]),
        ("jpg", vec![(2, vec![]), (0, vec![])]),
        ("sunday valley", vec![]),
        ("blossom", vec![]),
        (hash.as_str(), vec![]),
    ] {
        assert_eq!(found(store, topic, text).await, expected, "{text}");
    }
}

pub(super) async fn check(store: &impl EventStore) {
    let events = posts_with_files();
    for event in &events {
        put(store, TOPIC, std::slice::from_ref(event), Origin::Peer).await;
    }
    what_is_found_of_files(store, TOPIC).await;

    let edit = signed(1, Draft::edit(&lobby(), events[0].id(), "at dusk", at(4)));
    put(store, TOPIC, &[edit, deletion(1, &events[1])], Origin::Peer).await;
    assert_eq!(found(store, TOPIC, "dusk heron").await, [(0, vec![(3, 7)])]);
    assert_eq!(
        found(store, TOPIC, "sunday valley").await,
        [(2, vec![(11, 17)])]
    );
    put(store, TOPIC, &[deletion(1, &events[0])], Origin::Peer).await;
    assert_eq!(found(store, TOPIC, "heron").await, []);
    store.mute(author(1)).await.expect("muted");
    assert_eq!(found(store, TOPIC, "valley").await, []);
}
