//! The contract for erasing writes to entries: whose writes are erased, when they leave the sync
//! set, and when they leave the disk.

use std::{ops::Deref, slice::from_ref, sync::Arc};

use kukuri_domain::{
    EntryKey, EntryValue, Hlc, UnixMs, VerifiedEvent,
    entry::{
        Erasure::{self, AtOnce, Later},
        LOST_KEPT_MS,
    },
    event::{Draft, TopicTag},
};
use rand::{SeedableRng as _, rngs::StdRng, seq::SliceRandom as _};

use super::{
    BASE, TOPIC, author,
    erasing::{
        HOUR_MS,
        Left::{Row, Whole},
        after, erase_after, left,
    },
    file_index::signed,
    founded, ids, put,
};
use crate::{ERASED_AFTER_MS, EventStore, Origin, testing::clock::ManualClock};

/// Runs the checks of this file. `fresh` returns a new store, with whatever keeps it alive, and its clock.
pub(super) async fn check<S, B>(fresh: impl AsyncFn() -> (S, B, Arc<ManualClock>))
where
    S: Deref<Target: EventStore + Sized>,
{
    for seed in 0..6 {
        let (store, _book, clock) = fresh().await;
        a_deletion_erases_its_authors_earlier_writes_in_any_order(&*store, &clock, seed).await;
    }
    let (store, _book, clock) = fresh().await;
    an_expiry_erases_only_its_value_once_that_has_lost(&*store, &clock).await;
    let (store, _book, clock) = fresh().await;
    elsewhere_a_value_goes_after_its_30_days_by_two_clocks(&*store, &clock).await;
    let (store, _book, clock) = fresh().await;
    a_thiefs_deletion_is_spared(&*store, &clock).await;
    let (store, _book, clock) = fresh().await;
    a_withdrawn_deletion_erases_nothing(&*store, &clock).await;
}

fn key() -> EntryKey {
    EntryKey::new("code").expect("a key")
}

/// A write of a private topic, so many milliseconds after [`BASE`].
fn draft(text: Option<&str>, ms: u64, expires_at: Option<UnixMs>) -> Draft {
    let value = text.map(|text| EntryValue::Text(text.into()));
    let clock = Hlc {
        ms: after(ms).0,
        counter: 0,
    };
    let topic = TopicTag::Private(founded(9, BASE).0);
    Draft::entry(topic, &key(), value.as_ref(), clock, expires_at)
}

fn value(who: u64, text: &str, ms: u64) -> VerifiedEvent {
    signed(who, draft(Some(text), ms, None))
}

fn deletion(who: u64, ms: u64, erasure: Erasure) -> VerifiedEvent {
    signed(who, draft(None, ms, None).erasing(Some(erasure)))
}

async fn count_at(store: &impl EventStore, ms: u64) -> u64 {
    let set = store.sync_summary(TOPIC, after(ms), UnixMs(0)).await;
    set.expect("a set").count
}

/// The values in the key's history, the winner first. A deletion has none.
async fn history(store: &impl EventStore) -> Vec<String> {
    let writes = store.entry_writes(TOPIC, key(), 99).await.expect("read");
    Vec::from_iter(writes.iter().map(|it| it.event.content().to_owned()))
}

async fn a_deletion_erases_its_authors_earlier_writes_in_any_order(
    store: &impl EventStore,
    clock: &ManualClock,
    seed: u64,
) {
    let writes = [
        value(1, "first", 10),
        deletion(1, 20, AtOnce),
        value(2, "his", 30),
        value(1, "second", 40),
        deletion(1, 50, AtOnce),
        value(1, "third", 60),
        deletion(3, 70, AtOnce),
    ];
    let mut arriving = writes.clone();
    arriving.shuffle(&mut StdRng::seed_from_u64(seed));
    for some in arriving.chunks(1 + seed as usize % 3) {
        put(store, TOPIC, some, Origin::Peer).await;
    }
    for (cut, count) in [(20, 1), (21, 1), (50, 3), (51, 2), (71, 4)] {
        assert_eq!(count_at(store, cut).await, count, "at {cut}, seed {seed}");
    }
    erase_after(store, clock, ERASED_AFTER_MS).await;
    assert_eq!(left(store, TOPIC, &writes).await, [Whole; 7]);
    let served = store.get_live(TOPIC, ids(&writes)).await;
    assert_eq!(served.expect("read").len(), 4);

    erase_after(store, clock, HOUR_MS).await;
    // No peer brings them back.
    let again = store.commit(TOPIC, writes.to_vec(), Origin::Peer).await;
    assert!(again.expect("stored").iter().all(|commit| !commit.is_new));
    let expected = [Row, Row, Whole, Row, Whole, Whole, Whole];
    assert_eq!(left(store, TOPIC, &writes).await, expected);
    assert_eq!(history(store).await, ["", "third", "", "his"]);
    assert_eq!(count_at(store, HOUR_MS).await, 4);
}

async fn an_expiry_erases_only_its_value_once_that_has_lost(
    store: &impl EventStore,
    clock: &ManualClock,
) {
    let ending = |text, ms, end| draft(text, ms, Some(after(end))).erasing(Some(AtOnce));
    let writes = [
        value(1, "lasting", 10),
        signed(1, ending(Some("replaced"), 20, 5_000)),
        signed(1, ending(Some("last"), 30, 6_000)),
    ];
    for write in &writes {
        put(store, TOPIC, from_ref(write), Origin::Peer).await;
    }
    assert_eq!(count_at(store, 4_999).await, 3);
    assert_eq!(count_at(store, 7_000).await, 2);
    erase_after(store, clock, HOUR_MS).await;
    assert_eq!(history(store).await, ["last", "lasting"]);

    let expiry = signed(1, ending(None, 31, 6_000));
    put(store, TOPIC, &[expiry], Origin::Peer).await;
    erase_after(store, clock, 2 * HOUR_MS).await;
    assert_eq!(left(store, TOPIC, &writes).await, [Whole, Row, Row]);
    assert_eq!(count_at(store, 2 * HOUR_MS).await, 2);
}

async fn elsewhere_a_value_goes_after_its_30_days_by_two_clocks(
    store: &impl EventStore,
    clock: &ManualClock,
) {
    let writes = [value(1, "secret", 10), deletion(1, 20, Later)];
    put(store, TOPIC, &writes, Origin::Peer).await;
    erase_after(store, clock, LOST_KEPT_MS).await;
    assert_eq!(count_at(store, LOST_KEPT_MS).await, 2);
    clock.set(after(LOST_KEPT_MS + HOUR_MS));
    store.erase_ended(None).await.expect("erased");
    assert_eq!(history(store).await, ["", "secret"]);
    erase_after(store, clock, LOST_KEPT_MS + HOUR_MS).await;
    assert_eq!(left(store, TOPIC, &writes).await, [Row, Whole]);
}

async fn a_thiefs_deletion_is_spared(store: &impl EventStore, clock: &ManualClock) {
    let writes = [value(1, "precious", 10), deletion(1, 20, AtOnce)];
    put(store, TOPIC, &writes, Origin::Peer).await;
    let deleters = store.list_deleters().await.expect("read");
    assert_eq!(deleters, [(TOPIC, author(1))].into());
    let cancelled = store.cancel_erasing(TOPIC, author(1)).await;
    cancelled.expect("cancelled");
    put(store, TOPIC, &[value(2, "between", 15)], Origin::Peer).await;
    erase_after(store, clock, HOUR_MS).await;
    assert_eq!(history(store).await, ["", "between", "precious"]);
    let spared = store.list_spared(TOPIC, ids(&writes)).await.expect("read");
    assert_eq!(spared, [writes[0].id()].into());
}

async fn a_withdrawn_deletion_erases_nothing(store: &impl EventStore, clock: &ManualClock) {
    let writes = [
        value(1, "first", 10),
        value(1, "second", 20),
        deletion(1, HOUR_MS, AtOnce),
    ];
    put(store, TOPIC, &writes, Origin::Local).await;
    assert_eq!(store.list_deleters().await.expect("read"), [].into());
    let withdrawn = store.withdraw_entries(TOPIC, after(100)).await;
    assert_eq!(withdrawn.expect("withdrawn").len(), 1);
    assert_eq!(count_at(store, 2 * HOUR_MS).await, 2);
    erase_after(store, clock, 2 * LOST_KEPT_MS).await;
    assert_eq!(history(store).await, ["second", "first"]);
}
