//! Tests of the local entries, the profile's own small key-value store, on a store in memory.

use kukuri_protocol::json::record_key;

use super::*;
use crate::testing::{clock::ManualClock, store::MemoryStore, vault::FakeIdentity};

const NOW: UnixMs = UnixMs(1_800_000_000_000);
const DAY_MS: u64 = 24 * 60 * 60 * 1_000;
const COUNT: RecordKey<u32> = record_key("count/");

/// The empty entries of the person with the number 1, and their clock.
pub(in crate::engine) fn open() -> (LocalEntries, Arc<ManualClock>) {
    let clock = Arc::new(ManualClock::default());
    clock.set(NOW);
    let store = Arc::new(MemoryStore::new(clock.clone()));
    let me = Arc::new(FakeIdentity::from_seed(1));
    (LocalEntries::new(store, me, clock.clone()), clock)
}

/// The key of an entry's bytes, whatever they mean.
pub(in crate::engine) fn raw(name: &str) -> RecordKey<Vec<u8>> {
    RecordKey::new(name.to_owned().into(), Vec::clone, |bytes| {
        Some(bytes.to_vec())
    })
}

impl LocalEntries {
    pub(in crate::engine) async fn set_raw(&self, name: &str, bytes: &[u8]) {
        let stored = self.set(raw(name), Some(&bytes.to_vec()), None).await;
        stored.expect("stored");
    }
}

#[tokio::test]
async fn entries_count_and_end_after_one_under_a_clock_that_was_ahead() {
    let (local, clock) = open();
    let ends = UnixMs(NOW.0 + DAY_MS);
    clock.set(UnixMs(NOW.0 + 400 * DAY_MS));
    local.set(COUNT, Some(&1), None).await.expect("stored");
    clock.set(NOW);
    let stored = local.set(COUNT, Some(&2), Some(ends)).await;
    stored.expect("stored");
    let reader = local.reader();
    assert_eq!(reader.list_values(COUNT).await.expect("read"), [2]);
    assert_eq!(reader.get(COUNT).await.expect("read"), Some(2));
    clock.set(ends);
    assert!(reader.list(COUNT).await.expect("read").is_empty());
    assert_eq!(reader.get(COUNT).await.expect("read"), None);
}

#[tokio::test]
async fn a_key_has_only_its_own_value_which_may_be_empty_or_no_text() {
    let (local, _) = open();
    let reader = local.reader();
    local.set_raw("ab", b"longer").await;
    assert_eq!(reader.get(raw("a")).await.expect("read"), None);
    assert!(!reader.was_written(raw("a")).await.expect("read"));
    for bytes in [Vec::new(), vec![0xff]] {
        local.set_raw("a", &bytes).await;
        assert_eq!(reader.get(raw("a")).await.expect("read"), Some(bytes));
    }
    local.set(raw("a"), None, None).await.expect("deleted");
    assert_eq!(reader.get(raw("a")).await.expect("read"), None);
    assert!(reader.was_written(raw("a")).await.expect("read"));
}

#[tokio::test]
async fn a_reader_can_leave_out_what_another_identity_wrote() {
    let (local, _) = open();
    local.set(COUNT, Some(&1), None).await.expect("stored");
    for (seed, expected) in [(1, Some(1)), (2, None)] {
        let author = FakeIdentity::from_seed(seed).author();
        let reader = local.reader().written_by(author);
        assert_eq!(reader.get(COUNT).await.expect("read"), expected);
    }
}

#[tokio::test]
async fn a_damaged_entry_that_is_expendable_counts_as_absent() {
    let (local, _) = open();
    local.set_raw("count/a", b"no number").await;
    local.set_raw("count/b", b"7").await;
    let reader = local.reader();
    let failed = reader.get(COUNT.join("a")).await;
    assert!(matches!(failed, Err(StoreError::Corrupt(_))), "{failed:?}");
    let absent = reader.get(COUNT.expendable().join("a")).await;
    assert_eq!(absent.expect("read"), None);
    let others = reader.list(COUNT.expendable()).await;
    assert_eq!(others.expect("read"), BTreeMap::from([("b".to_owned(), 7)]));
}

#[tokio::test]
async fn a_list_goes_beyond_one_page() {
    let (local, _) = open();
    for count in 0..=PAGE {
        let key = COUNT.join(format!("{count:04}"));
        local.set(key, Some(&count), None).await.expect("stored");
    }
    local.set_raw("counted", b"another kind").await;
    let counts = local.reader().list_values(COUNT).await;
    assert_eq!(counts.expect("read"), Vec::from_iter(0..=PAGE));
}
