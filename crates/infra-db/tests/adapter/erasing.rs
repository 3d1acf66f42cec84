//! Erasing on real files: no byte of an erased text stays, and all else does.

use std::{fs, io, ops::Range, path::Path, sync::Arc};

use kukuri_domain::{
    EntryKey, EntryValue, Hlc, UnixMs, VerifiedEvent,
    entry::{Erasure, LOST_KEPT_MS},
    event::Draft,
    search::SearchQuery,
};
use kukuri_infra_db::{Database, DatabaseCopy};
use kukuri_ports::{
    Erasing as _, EventLog as _, EventStore as _, Origin, SecretBytes, StoreError, Timeline as _,
    testing::{clock::ManualClock, contract, vault::FakeIdentity},
};

use crate::{
    Fixture, NOW, Shared, TOPIC, change, home, indexed, open, open_without_user,
    private_topics::KEY, spellings::AS_IN_SCHEMA_19, upgrade::AS_IN_SCHEMA_20,
};

/// When all that [`fill`] ends is due.
pub(crate) const LATER: UnixMs = UnixMs(NOW.0 + 3_600_000);

/// A character that only the ended posts have.
const MARK: &str = "𠮷";

pub(crate) async fn open_later(home: &Path) -> Database {
    open_without_user(home, u64::MAX, Arc::new(ManualClock::new(LATER))).await
}

pub(crate) fn sign(draft: Draft) -> VerifiedEvent {
    let signed = FakeIdentity::from_seed(1).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

/// Stores and indexes posts of many lengths. A third stays, a third is deleted and a third expires, in a scattered order.
pub(crate) async fn fill(home: &Path, numbers: Range<u64>) {
    let lobby = "lobby".parse().expect("a name");
    let mut events = Vec::new();
    for n in numbers {
        let end = UnixMs(NOW.0 + (n * 7_919 % 601 + 10) * 1_000);
        let word = if n % 3 == 0 {
            "stays\0é "
        } else {
            "goes 𠮷 "
        };
        let words = if n % 50 == 1 { 900 } else { n * 31 % 40 + 1 };
        let mut draft = Draft::post(&lobby, &word.repeat(words as usize), UnixMs(NOW.0 + n));
        if n % 3 == 1 {
            draft
                .tags
                .push(vec!["expiration".to_owned(), end.secs().to_string()]);
        }
        let post = sign(draft);
        events.extend((n % 3 == 2).then(|| sign(Draft::deletion(&lobby, &[(post.id(), 1)], end))));
        events.push(post);
    }
    let db = open(home).await.expect("opens");
    db.commit(TOPIC, events, Origin::Peer)
        .await
        .expect("stored");
    indexed(&db).await;
    db.close().await.expect("closed");
    assert!(count_in_files(home, MARK) > 0);
}

pub(crate) async fn erase_all(db: &Database) -> Result<(), StoreError> {
    while !db.erase_ended(Some(LATER)).await?.topics.is_empty() {}
    Ok(())
}

/// Checks an open database in which all that [`fill`] has ended is erased.
pub(crate) async fn check_erased(db: &Database, home: &Path, posts: usize) {
    db.check_integrity().await.expect("sound");
    let query = SearchQuery::parse("stays").expect("a word");
    let reader = contract::event(9, "", NOW).author();
    let found = db.search(vec![TOPIC], query, 10_000, None, reader).await;
    assert_eq!(found.expect("searched").len(), posts / 3);
    for live in db.newest(TOPIC, 10_000, None).await.expect("read") {
        live.event.verify().expect("not a byte was changed");
    }
    assert_eq!(count_in_files(home, MARK), 0);
}

pub(crate) fn count_in_files(home: &Path, text: &str) -> usize {
    let count = |name: &str| {
        // A closed database has no log.
        let bytes = fs::read(home.join(name)).unwrap_or_default();
        String::from_utf8_lossy(&bytes).matches(text).count()
    };
    count("kukuri.db") + count("kukuri.db-wal")
}

/// A home with the copy that a backup would seal.
pub(crate) fn copy_of(source: &Path) -> tempfile::TempDir {
    let made = DatabaseCopy::make(
        &source.join("kukuri.db"),
        &SecretBytes::new(KEY),
        &|_, _| true,
    );
    let (copy, _) = made.expect("copied");
    let restored = home();
    let mut file = fs::File::create(restored.path().join("kukuri.db")).expect("a file");
    io::copy(&mut copy.open().expect("opens").0, &mut file).expect("written");
    restored
}

#[tokio::test]
async fn the_store_keeps_the_contract_of_erasing() {
    contract::erasing(|clock| async move {
        let home = home();
        let db = open_without_user(home.path(), u64::MAX, clock).await;
        db.unlock(&SecretBytes::new(KEY));
        let store = Shared(Arc::new(Fixture { db, _home: home }));
        (store.clone(), store)
    })
    .await;
}

#[tokio::test]
async fn nothing_of_many_erased_posts_is_in_the_files_or_in_an_earlier_backup() {
    let home = home();
    fill(home.path(), 0..900).await;
    let restored = copy_of(home.path());
    let db = open_later(home.path()).await;
    erase_all(&db).await.expect("erased");
    check_erased(&db, home.path(), 900).await;
    check_erased(&open_later(restored.path()).await, restored.path(), 900).await;
}

/// The labels of the search index's pages, without the digit that FTS5 puts first.
fn list_labels(home: &Path) -> Vec<String> {
    let conn = rusqlite::Connection::open(home.join("kukuri.db")).expect("opens");
    let query = "SELECT substr(term, 2) FROM terms_idx WHERE length(term) > 1";
    let mut statement = conn.prepare(query).expect("prepared");
    let labels = statement.query_map([], |row| row.get::<_, Vec<u8>>(0));
    let labels = labels.expect("read").map(|label| label.expect("bytes"));
    Vec::from_iter(labels.map(|label| String::from_utf8_lossy(&label).into_owned()))
}

#[tokio::test]
async fn an_erased_code_does_not_stay_as_a_label_of_the_search_index() {
    let lobby = "lobby".parse().expect("a name");
    let codes = Vec::from_iter((0..900).map(|n| (1_000_000_007 + n * 9_999_991_u64).to_string()));
    let posts = codes
        .iter()
        .map(|code| sign(Draft::post(&lobby, code, NOW)));
    let posts = Vec::from_iter(posts);
    let home = home();
    let clock = Arc::new(ManualClock::new(NOW));
    let db = open_without_user(home.path(), u64::MAX, clock.clone()).await;
    let stored = db.commit(TOPIC, posts.clone(), Origin::Peer).await;
    stored.expect("stored");
    indexed(&db).await;

    // A label of five digits or more is the start of only one code.
    let labels = list_labels(home.path());
    let is_label = |code: &str| {
        labels
            .iter()
            .any(|it| it.len() >= 5 && code.starts_with(it))
    };
    let erased = Vec::from_iter((0..codes.len()).filter(|n| is_label(&codes[*n])));
    assert!(erased.len() >= 4, "{labels:?}");
    for n in &erased {
        let deletion = sign(Draft::deletion(&lobby, &[(posts[*n].id(), 1)], NOW));
        let stored = db.commit(TOPIC, vec![deletion], Origin::Peer).await;
        stored.expect("stored");
        clock.advance(LATER.0 - NOW.0);
        erase_all(&db).await.expect("erased");
        let code = &codes[*n];
        assert_eq!(count_in_files(home.path(), code), 0, "{code}");
        for label in list_labels(home.path()) {
            assert!(label.len() < 5 || !code.starts_with(&label), "{label}");
        }
    }

    db.check_integrity().await.expect("sound");
    let reader = contract::event(9, "", NOW).author();
    for (n, code) in codes.iter().enumerate() {
        let query = SearchQuery::parse(code).expect("a word");
        let found = db.search(vec![TOPIC], query, 10, None, reader).await;
        let expected = usize::from(!erased.contains(&n));
        assert_eq!(found.expect("searched").len(), expected, "{code}");
    }
}

#[tokio::test]
async fn the_upgrade_replaces_a_label_that_an_erased_code_has_left() {
    let lobby = "lobby".parse().expect("a name");
    let codes = (0..900).map(|n| (1_000_000_007 + n * 9_999_991_u64).to_string());
    let posts = Vec::from_iter(codes.map(|code| sign(Draft::post(&lobby, &code, NOW))));
    let home = home();
    let path = home.path().join("kukuri.db");
    let clock = Arc::new(ManualClock::new(NOW));
    let db = open_without_user(home.path(), u64::MAX, clock.clone()).await;
    let stored = db.commit(TOPIC, posts.clone(), Origin::Peer).await;
    stored.expect("stored");
    indexed(&db).await;
    let labels = list_labels(home.path());
    let label = labels.iter().find(|it| it.len() >= 5).expect("a long one");
    let post = posts.iter().find(|it| it.content().starts_with(label));
    let deletion = Draft::deletion(&lobby, &[(post.expect("its code").id(), 1)], NOW);
    change(&path, "CREATE TABLE earlier AS SELECT * FROM terms_idx");
    let stored = db.commit(TOPIC, vec![sign(deletion)], Origin::Peer).await;
    stored.expect("stored");
    clock.set(LATER);
    erase_all(&db).await.expect("erased");
    db.close().await.expect("closed");
    change(
        &path,
        "UPDATE terms_idx SET term = e.term FROM earlier e
             WHERE e.segid = terms_idx.segid AND e.pgno = terms_idx.pgno;
         DROP TABLE earlier; DROP TABLE entry_erasures; PRAGMA user_version = 22",
    );
    assert!(list_labels(home.path()).contains(label));

    let db = open_later(home.path()).await;
    assert!(!list_labels(home.path()).contains(label));
    db.check_integrity().await.expect("sound");
}

#[tokio::test]
async fn a_value_that_an_earlier_program_has_stored_is_erased_after_the_upgrade() {
    let lobby = "lobby".parse().expect("a name");
    let key = EntryKey::new("code").expect("a key");
    let write = |value: Option<&EntryValue<'_>>, ms| {
        let clock = Hlc { ms, counter: 0 };
        Draft::entry(&lobby, &key, value, clock, None)
    };
    let long_ago = NOW.0 - LOST_KEPT_MS;
    let writes = vec![
        sign(write(Some(&EntryValue::Text(MARK.into())), long_ago)),
        sign(write(None, NOW.0).erasing(Some(Erasure::Later))),
    ];
    let home = home();
    let db = open(home.path()).await.expect("opens");
    let stored = db.commit(TOPIC, writes, Origin::Peer).await;
    stored.expect("stored");
    db.close().await.expect("closed");
    change(
        &home.path().join("kukuri.db"),
        "DELETE FROM erase_queue; DROP TABLE entry_erasures; PRAGMA user_version = 22",
    );
    assert!(count_in_files(home.path(), MARK) > 0);

    let db = open_later(home.path()).await;
    erase_all(&db).await.expect("erased");
    assert_eq!(count_in_files(home.path(), MARK), 0);
}

#[tokio::test]
async fn a_backup_leaves_out_only_what_ends() {
    let home = home();
    let db = open(home.path()).await.expect("opens");
    contract::fill_for_backup(&db).await;
    let restored = copy_of(home.path());
    contract::what_a_backup_holds(&open(restored.path()).await.expect("opens")).await;
}

#[tokio::test]
async fn what_was_deleted_before_the_upgrade_stays() {
    let home = home();
    fill(home.path(), 0..3).await;
    for sql in [AS_IN_SCHEMA_20, AS_IN_SCHEMA_19] {
        change(&home.path().join("kukuri.db"), sql);
    }
    let restored = copy_of(home.path());
    assert_eq!(crate::count(&open_later(restored.path()).await).await, 3);
    let db = open_later(home.path()).await;
    erase_all(&db).await.expect("erased");
    assert_eq!(crate::count(&db).await, 3, "the expired post has gone");
    assert!(count_in_files(home.path(), MARK) > 0);
}
