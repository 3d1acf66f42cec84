//! The adapter on real files: the contract suites, faults, and what survives a crash.

mod copying;
mod crash;
mod drafts;
mod erasing;
mod expiry;
mod faults;
mod file;
mod files;
mod private_topics;
mod retention;
mod search;
mod spellings;
mod upgrade;

use std::{ops::Deref, path::Path, sync::Arc, time::Duration};

use kukuri_domain::{TopicId, UnixMs};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_ports::{
    EventLog as _, EventStore as _, SecretBytes, StoreError,
    testing::{clock::ManualClock, contract, deadline},
};
use rusqlite::Connection;
use tempfile::TempDir;
use tokio::time::{Instant, sleep};

const TOPIC: TopicId = TopicId([1; 32]);
const NOW: UnixMs = UnixMs(1_700_000_000_000);

/// Opens the database of a home for writing.
async fn open(home: &Path) -> Result<Database, StoreError> {
    let clock = Arc::new(ManualClock::new(NOW));
    Database::open(&home.join("kukuri.db"), OpenOptions::default(), clock).await
}

/// Opens it with a ceiling for each topic, for the user with the number 9.
async fn open_with(home: &Path, ceiling: u64) -> Database {
    let db = open_without_user(home, ceiling, Arc::new(ManualClock::new(NOW))).await;
    db.set_user(contract::event(9, "", NOW).author());
    db
}

async fn open_without_user(home: &Path, ceiling: u64, clock: Arc<ManualClock>) -> Database {
    let options = OpenOptions {
        topic_bytes_max: Some(ceiling),
        ..OpenOptions::default()
    };
    let db = Database::open(&home.join("kukuri.db"), options, clock).await;
    db.expect("opens")
}

/// Opens it for reading only.
async fn open_read_only(home: &Path) -> Result<Database, StoreError> {
    let clock = Arc::new(ManualClock::new(NOW));
    Database::open(
        &home.join("kukuri.db"),
        OpenOptions {
            read_only: true,
            ..OpenOptions::default()
        },
        clock,
    )
    .await
}

fn home() -> TempDir {
    tempfile::tempdir().expect("a temporary folder")
}

/// A database whose home lives as long as it.
struct Fixture {
    db: Database,
    _home: TempDir,
}

async fn fixture() -> Fixture {
    let home = home();
    let db = open(home.path()).await.expect("a new database");
    Fixture { db, _home: home }
}

impl Deref for Fixture {
    type Target = Database;

    fn deref(&self) -> &Database {
        &self.db
    }
}

/// The same for two who use it.
#[derive(Clone)]
struct Shared(Arc<Fixture>);

impl Deref for Shared {
    type Target = Database;

    fn deref(&self) -> &Database {
        &self.0.db
    }
}

#[tokio::test]
async fn the_store_keeps_the_contract_of_the_log() {
    contract::event_log(fixture).await;
}

#[tokio::test]
async fn the_store_keeps_the_contract_of_the_timeline() {
    contract::timeline(fixture).await;
}

#[tokio::test]
async fn the_store_keeps_the_contract_of_entries() {
    contract::entry_store(fixture).await;
}

#[tokio::test]
async fn the_store_keeps_the_contract_of_preferences() {
    contract::preference_store(fixture).await;
}

#[tokio::test]
async fn the_store_keeps_to_its_ceiling() {
    contract::event_store_with_ceiling(|ceiling, clock| async move {
        let home = home();
        let db = open_without_user(home.path(), ceiling.unwrap_or(u64::MAX), clock).await;
        db.unlock(&SecretBytes::new(private_topics::KEY));
        let store = Shared(Arc::new(Fixture { db, _home: home }));
        (store.clone(), store)
    })
    .await;
}

#[tokio::test]
async fn the_book_keeps_the_contract() {
    contract::topic_book(fixture).await;
}

#[tokio::test]
async fn store_and_book_keep_the_contract_of_private_topics() {
    contract::private_topics(|| async {
        let store = Shared(Arc::new(fixture().await));
        store.unlock(&SecretBytes::new(private_topics::KEY));
        (store.clone(), store)
    })
    .await;
}

#[tokio::test]
async fn the_store_keeps_the_files_of_ended_values_for_30_days() {
    let home = home();
    let clock = Arc::new(ManualClock::new(NOW));
    let db = open_without_user(home.path(), u64::MAX, clock.clone()).await;
    contract::ended_values_keep_their_files(&db, &clock).await;
}

#[tokio::test]
async fn the_store_keeps_the_contract_of_the_file_index() {
    contract::file_index(|ceiling| async move {
        let home = home();
        let db = open_with(home.path(), ceiling.unwrap_or(u64::MAX)).await;
        db.unlock(&SecretBytes::new(private_topics::KEY));
        let store = Shared(Arc::new(Fixture { db, _home: home }));
        (store.clone(), store)
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_the_store_keeps_the_contract_on_several_threads() {
    contract::event_log(fixture).await;
    contract::timeline(fixture).await;
    contract::entry_store(fixture).await;
    contract::preference_store(fixture).await;
}

/// Makes an empty database in this folder.
async fn make(folder: &Path) {
    let db = open(folder).await.expect("opens");
    db.close().await.expect("close");
}

/// Waits until the search index knows every post.
async fn indexed(db: &Database) {
    let end = Instant::now() + deadline();
    loop {
        match db.unindexed().await.expect("a number") {
            0 => return,
            waiting => assert!(Instant::now() < end, "{waiting} posts still wait"),
        }
        sleep(Duration::from_millis(10)).await;
    }
}

/// Changes a file as another program would; makes it if there is none.
fn change(path: &Path, sql: &str) {
    let conn = Connection::open(path).expect("a database");
    conn.execute_batch(sql).expect("changed");
    conn.close().expect("close");
}

/// The only number that a query on a closed file finds.
fn number(path: &Path, sql: &str) -> i64 {
    let conn = Connection::open(path).expect("a database");
    let number = conn.query_row(sql, [], |row| row.get(0));
    number.expect("a number")
}

/// Everything that the topic holds.
async fn count(db: &Database) -> u64 {
    db.count(TOPIC).await.expect("countable")
}
