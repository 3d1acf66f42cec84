//! What a store still gives to peers after a deletion.
//!
//! Owns the checks of the three reads whose results leave the node: `unsent`, `newest` and `get_live`.

use std::{collections::BTreeSet, future::Future, ops::Deref};

use kukuri_domain::{EventId, UnixMs, VerifiedEvent};

use crate::{
    EventLog as _, EventStore, Origin, StoredEvent,
    testing::contract::{TOPIC, assert_closed, put, tagged, tagged_at},
};

/// Later than the clock of any store under test.
const AHEAD: UnixMs = UnixMs(8_000_000_000_000);

/// Earlier than the clock of any store under test.
const PAST: UnixMs = UnixMs(1_600_000_000_000);

pub(super) async fn check<S, F>(make: impl Fn() -> F)
where
    S: Deref<Target: EventStore + Sized>,
    F: Future<Output = S>,
{
    for deleted_at in [UnixMs(PAST.0 + 2), AHEAD] {
        own_deleted_events_stay_here(&*make().await, deleted_at).await;
    }
    others_events_are_served_until_they_end(&*make().await).await;
    let store = make().await;
    void_deletions_withhold_nothing(&*store).await;
    store.close().await.expect("close");
    assert_closed(store.get_live(TOPIC, vec![EventId([0; 32])]).await);
}

fn deletion(who: u64, targets: &[&VerifiedEvent], at: UnixMs) -> VerifiedEvent {
    let ids: Vec<String> = targets.iter().map(|event| event.id().to_string()).collect();
    let tags: Vec<[&str; 2]> = ids.iter().map(|id| ["e", id.as_str()]).collect();
    let tags: Vec<&[&str]> = tags.iter().map(|tag| tag.as_slice()).collect();
    tagged_at(who, 5, &tags, "", at)
}

fn ids(events: &[VerifiedEvent]) -> BTreeSet<EventId> {
    events.iter().map(VerifiedEvent::id).collect()
}

fn stored_ids(events: Vec<StoredEvent>) -> BTreeSet<EventId> {
    events.iter().map(|stored| stored.event.id()).collect()
}

/// Checks that peers get exactly `live` of `all`, while local reads still find everything.
async fn assert_served(store: &impl EventStore, all: &[VerifiedEvent], live: &[VerifiedEvent]) {
    let wanted = Vec::from_iter(ids(all));
    let by_id = store.get_live(TOPIC, wanted.clone()).await;
    assert_eq!(stored_ids(by_id.expect("get_live")), ids(live));
    let end = tagged_at(0, 1, &[], "", UnixMs(AHEAD.0 + 1)).order();
    for before in [None, Some(end)] {
        let newest = store.newest(TOPIC, 99, before).await;
        assert_eq!(stored_ids(newest.expect("newest")), ids(live));
    }
    let local = store.get(TOPIC, wanted).await;
    assert_eq!(stored_ids(local.expect("get")), ids(all));
}

async fn own_deleted_events_stay_here(store: &impl EventStore, deleted_at: UnixMs) {
    let post = tagged_at(0, 1, &[], "the code is 1234", PAST);
    let target = post.id().to_string();
    let edit = tagged_at(
        0,
        1010,
        &[&["e", &target]],
        "it is 4321",
        UnixMs(PAST.0 + 1),
    );
    let kept = tagged_at(0, 1, &[], "good morning", UnixMs(PAST.0 + 1));
    let deletion = deletion(0, &[&post, &edit], deleted_at);
    let all = [post, edit, kept, deletion];
    for event in &all {
        put(store, TOPIC, std::slice::from_ref(event), Origin::Local).await;
    }
    assert_served(store, &all, &all[2..]).await;
    // Deleted events do not use up the limit.
    let unsent = store.unsent(TOPIC, 2).await.expect("unsent");
    assert_eq!(stored_ids(unsent), ids(&all[2..]));
}

/// Peers distrust a member that withholds what its set contains, so no author may cause that.
async fn others_events_are_served_until_they_end(store: &impl EventStore) {
    let ended = tagged_at(1, 1, &[], "ended", PAST);
    let ending = tagged_at(1, 1, &[], "ends later", PAST);
    let deletions = [deletion(1, &[&ended], PAST), deletion(1, &[&ending], AHEAD)];
    let all = [[ended, ending], deletions].concat();
    put(store, TOPIC, &all, Origin::Peer).await;
    assert_served(store, &all, &all[1..]).await;
}

/// A deletion by another author, or from before the post, leaves the post in the sync set.
async fn void_deletions_withhold_nothing(store: &impl EventStore) {
    let expiration = AHEAD.secs().to_string();
    let post = tagged(0, 1, &[&["expiration", &expiration]], "it stays", 1);
    let all = [
        deletion(0, &[&post], PAST),
        deletion(1, &[&post], post.order().at()),
        post,
    ];
    put(store, TOPIC, &all, Origin::Local).await;
    assert_served(store, &all, &all).await;
    let unsent = store.unsent(TOPIC, 9).await.expect("unsent");
    assert_eq!(stored_ids(unsent), ids(&all));
}
