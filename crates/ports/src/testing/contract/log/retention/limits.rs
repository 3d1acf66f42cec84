//! What a topic with limits refuses.

use kukuri_domain::{
    EntryKey, EntryValue, Hlc, TopicId, TopicName, UnixMs, VerifiedEvent, event::Draft,
    limits::EVENT_FUTURE_MS_MAX,
};

use super::{CEILING, USER};
use crate::{
    EventStore, Limits, Origin, StoreError,
    testing::{
        clock::ManualClock,
        contract::{BASE, OTHER, TOPIC, event, tagged_at},
        eventually,
        vault::FakeIdentity,
    },
};

const LIMITS: Limits = Limits {
    least_bytes: 0,
    can_be_full: true,
};

/// Commits events of a peer, and returns which were new.
async fn take(
    store: &impl EventStore,
    topic: TopicId,
    events: impl IntoIterator<Item = VerifiedEvent>,
) -> Result<Vec<bool>, StoreError> {
    let commits = store.commit(topic, Vec::from_iter(events), Origin::Peer);
    Ok(commits.await?.iter().map(|commit| commit.is_new).collect())
}

pub(super) async fn a_flooded_topic_waits_for_its_horizon(
    store: &impl EventStore,
    clock: &ManualClock,
) {
    store.set_limits(TOPIC, LIMITS).await.expect("limited");
    let padding = "x".repeat(CEILING as usize * 3 / 4);
    let large = |who: u64| tagged_at(who, 1, &[&["x", padding.as_str()]], "", BASE);
    for who in 1..=3 {
        for topic in [TOPIC, OTHER] {
            take(store, topic, [large(who)]).await.expect("it fits");
        }
    }
    let refused = take(store, TOPIC, [event(4, "more", BASE)]).await;
    assert!(matches!(refused, Err(StoreError::Flooded)), "{refused:?}");
    let unlimited = take(store, OTHER, [event(4, "more", BASE)]).await;
    assert_eq!(unlimited.expect("it has no limits"), [true]);
    let own = take(store, TOPIC, [event(USER, "from my phone", BASE)]).await;
    assert_eq!(own.expect("own events are stored"), [true]);
    let local = store.commit(TOPIC, vec![event(USER, "mine", BASE)], Origin::Local);
    assert!(local.await.expect("own events are stored")[0].is_new);

    clock.advance(EVENT_FUTURE_MS_MAX + 1_000);
    let later = event(4, "later", UnixMs(BASE.0 + EVENT_FUTURE_MS_MAX));
    let taken = eventually("the pause ends", async || {
        take(store, TOPIC, [later.clone()]).await.ok()
    });
    assert_eq!(taken.await, [true]);
}

pub(super) async fn a_full_topic_takes_only_posts(store: &impl EventStore) {
    let lobby: TopicName = "lobby".parse().expect("a name");
    let entry = |who: u64, key: &str, bytes: u64, counter| {
        let key = EntryKey::new(key).expect("a key");
        let value = EntryValue::new(vec![b'x'; bytes as usize]).expect("a value");
        let clock = Hlc {
            ms: BASE.0,
            counter,
        };
        let draft = Draft::entry(&lobby, &key, Some(&value), clock, None);
        let signed = FakeIdentity::from_seed(who).sign_now(draft);
        signed.expect("fine").verify().expect("genuine")
    };
    let is_full = store.set_limits(TOPIC, LIMITS).await.expect("limited");
    for key in ["a", "b"] {
        assert!(!*is_full.borrow());
        let taken = take(store, TOPIC, [entry(1, key, CEILING / 2, 0)]).await;
        assert_eq!(taken.expect("stored"), [true]);
    }
    assert!(*is_full.borrow());
    let mixed = [
        entry(1, "c", 1, 0),
        event(1, "a post", BASE),
        tagged_at(2, 0, &[], r#"{"name":"Aya"}"#, BASE),
        entry(USER, "d", 1, 0),
    ];
    let taken = take(store, TOPIC, mixed.clone()).await;
    assert_eq!(taken.expect("stored"), [false, true, false, true]);

    // Set the limits again, as a node does after a start.
    let is_full = store.set_limits(TOPIC, LIMITS).await.expect("limited");
    assert!(*is_full.borrow());
    let smaller = take(store, TOPIC, [entry(USER, "a", 1, 1)]).await;
    assert_eq!(smaller.expect("stored"), [true]);
    assert!(!*is_full.borrow());
    let taken = take(store, TOPIC, mixed).await;
    assert_eq!(taken.expect("stored"), [true, false, true, false]);
}
