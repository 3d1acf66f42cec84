//! Databases of earlier programs: opened, copied first, brought up to date, and as they were
//! when that does not work.
//!
//! `fixtures/schema-N.db` was made by the program whose schema was N, with the same content in
//! each; those of schemas 12 to 22 are the one before after that migration. To add a schema, check
//! in a file of the one before it.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
    sync::Arc,
    time::{Duration, SystemTime},
};

use kukuri_domain::{PeerId, TopicId, UnixMs};
use kukuri_infra_db::{BACKUP_KEPT_DAYS, Database, OpenOptions};
use kukuri_ports::{
    EventLog as _, EventStore as _, FileIndex as _, FileUseQuery, Origin, Page,
    PreferenceStore as _, StoreError, Timeline as _, TopicBook as _,
    testing::{clock::ManualClock, contract},
};
use rusqlite::Connection;
use tempfile::TempDir;

use crate::{
    NOW, TOPIC, change, count, home, indexed, make, number, open, open_read_only, search::found,
};

/// The topic of the conversation that the fixtures hold since schema 2.
const CONVERSATION: TopicId = TopicId([4; 32]);

/// The topic of the edits that the fixtures hold since schema 6, which meant nothing to it.
const EDITS: TopicId = TopicId([5; 32]);

/// The newest schema, of which there is no fixture.
const KNOWN: i64 = 23;

/// Undoes schemas 21 to 23.
pub(crate) const AS_IN_SCHEMA_20: &str = "
    DROP TABLE entry_erasures;
    DROP TABLE spared_deletions;
    DROP INDEX own_events_unsent;
    ALTER TABLE own_events RENAME TO own_events_by_time;
    ALTER TABLE receipts RENAME TO receipts_by_time;
    CREATE TABLE own_events (topic, id, sent_to, held_by, created_at, ms, PRIMARY KEY (topic, id));
    CREATE TABLE receipts (topic, event, peer, at, PRIMARY KEY (topic, event, peer));
    CREATE INDEX own_events_unsent ON own_events (topic, created_at, ms, id) WHERE sent_to = 0;
    CREATE INDEX own_events_unconfirmed ON own_events (topic, created_at, ms, id) WHERE held_by = 0;
    INSERT INTO own_events SELECT topic, id, sent_to, held_by, created_at, ms FROM own_events_by_time;
    INSERT INTO receipts SELECT topic, event, peer, at FROM receipts_by_time;
    DROP TABLE own_events_by_time;
    DROP TABLE receipts_by_time;
    PRAGMA user_version = 20;";

fn fixture_of(schema: i64) -> PathBuf {
    let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures");
    fixtures.join(format!("schema-{schema}.db"))
}

/// A home with the database of an earlier program.
fn home_of(schema: i64) -> TempDir {
    let home = home();
    fs::copy(fixture_of(schema), home.path().join("kukuri.db")).expect("a fixture for each schema");
    home
}

fn backup_of(home: &TempDir, schema: i64) -> PathBuf {
    home.path().join(format!("kukuri.db.schema-{schema}.bak"))
}

#[tokio::test]
async fn every_earlier_schema_is_brought_up_to_date() {
    for schema in 1..KNOWN {
        let home = home_of(schema);
        let db = open(home.path()).await.expect("opens");
        what_the_fixtures_hold(&db).await;
        let unsent = db.unsent(TOPIC, 10).await.expect("unsent");
        assert_eq!(unsent, [], "the post that was never sent has a receipt");
        indexed(&db).await;
        what_the_fixtures_hold(&db).await;
        if schema >= 2 {
            contract::what_is_seen_of_the_conversation(&db, CONVERSATION).await;
            the_set_is_that_of_a_new_file(&db).await;
            it_takes_the_room_of_a_new_file(&db).await;
        }
        if schema >= 6 {
            contract::what_is_seen_of_the_edits(&db, EDITS).await;
        }
        db.check_integrity().await.expect("sound");
        db.close().await.expect("close");
        let path = home.path().join("kukuri.db");
        assert_eq!(number(&path, "PRAGMA user_version"), KNOWN);
        assert!(number(&path, "SELECT COUNT(*) FROM first_seen") >= 3);

        let db = open_read_only(home.path()).await.expect("up to date");
        what_the_fixtures_hold(&db).await;
    }
    assert!(
        !fixture_of(KNOWN).exists()
            && matches!(
                newer(KNOWN).await,
                StoreError::NewerSchema { known: KNOWN, .. }
            ),
        "KNOWN is the newest schema"
    );
}

/// A fixture keeps what the migrations of its day made. So if one of those migrations is changed later, only a new
/// database has the change.
#[tokio::test]
async fn every_upgraded_database_has_the_definitions_of_a_new_one() {
    let new = definitions_after_opening(&home()).await;
    assert!(new.iter().any(|sql| sql.starts_with("CREATE TABLE events")));
    for schema in 1..KNOWN {
        let upgraded = definitions_after_opening(&home_of(schema)).await;
        let only_upgraded = Vec::from_iter(upgraded.difference(&new));
        let only_new = Vec::from_iter(new.difference(&upgraded));
        assert!(
            upgraded == new,
            "a migration up to {schema} has changed; add a new one instead\n\
             only in the upgraded database: {only_upgraded:#?}\nonly in a new one: {only_new:#?}"
        );
    }
}

/// The SQL of each table, index, view and trigger. It leaves out `seaql_migrations`, in which the programs that wrote
/// the fixtures 1 to 6 listed their migrations. Nothing reads or drops that table.
async fn definitions_after_opening(home: &TempDir) -> BTreeSet<String> {
    const DEFINITIONS: &str =
        "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL AND name != 'seaql_migrations'";
    make(home.path()).await;
    let conn = Connection::open(home.path().join("kukuri.db")).expect("a database");
    let mut query = conn.prepare(DEFINITIONS).expect("a query");
    let rows = query
        .query_map([], |row| row.get::<_, String>(0))
        .expect("rows");
    rows.map(|sql| sql.expect("text")).collect()
}

/// What ends and what replaces what is found in earlier files, too.
async fn the_set_is_that_of_a_new_file(db: &Database) {
    let home = home();
    let new = open(home.path()).await.expect("opens");
    let events = contract::conversation();
    new.commit(CONVERSATION, events, Origin::Peer)
        .await
        .expect("stored");
    for hours in [0, 48] {
        let cut = UnixMs(NOW.0 + hours * 3_600_000);
        let since = UnixMs(0);
        let expected = new.sync_summary(CONVERSATION, cut, since).await;
        let got = db.sync_summary(CONVERSATION, cut, since).await;
        assert_eq!(got.expect("a set"), expected.expect("a set"));
    }
}

/// What was stored before is measured as what comes is.
async fn it_takes_the_room_of_a_new_file(db: &Database) {
    let home = home();
    let new = open(home.path()).await.expect("opens");
    let events = contract::conversation();
    let reader = events[0].author();
    new.commit(CONVERSATION, events, Origin::Peer)
        .await
        .expect("stored");
    let expected = new.summary(CONVERSATION, reader).await.expect("summary");
    let got = db.summary(CONVERSATION, reader).await.expect("summary");
    assert!(expected.bytes > 0);
    assert_eq!(got.bytes, expected.bytes);
    assert!(expected.current_bytes > 0);
    assert_eq!(got.current_bytes, expected.current_bytes);
}

/// Entries could move the horizon of an earlier program.
#[tokio::test]
async fn horizons_of_earlier_schemas_are_reset() {
    let home = home_of(15);
    let moved = "UPDATE topic_totals SET horizon = 1000, horizon_ceiling = 1000000";
    change(&home.path().join("kukuri.db"), moved);
    let db = open(home.path()).await.expect("opens");
    let horizon = db.horizon(TOPIC).await.expect("a horizon");
    assert_eq!(*horizon.borrow(), UnixMs(0));
}

/// What the program says of a schema after `known`.
async fn newer(known: i64) -> StoreError {
    let home = home();
    let db = open(home.path()).await.expect("opens");
    db.close().await.expect("close");
    let newer = format!("PRAGMA user_version = {}", known + 1);
    change(&home.path().join("kukuri.db"), &newer);
    open(home.path()).await.err().expect("it is refused")
}

/// Seven posts of three authors in one topic, the last two in another one also.
async fn what_the_fixtures_hold(db: &Database) {
    let other = TopicId([2; 32]);
    assert_eq!(count(db).await, 7);
    let author = contract::event(0, "", NOW).author();
    let page = Page {
        author: Some(author),
        ..Page::newest(10)
    };
    let posts = db.posts(TOPIC, page, author).await.expect("posts");
    let texts: Vec<&str> = posts.iter().map(|post| post.event.content()).collect();
    let expected = [
        "hello both",
        "猫がいる",
        "the weave pattern works with eight strands as well",
    ];
    assert_eq!(texts, expected);
    assert_eq!((posts[2].state.sent_to, posts[2].state.held_by), (3, 1));
    let held = posts[2].event.id();
    let receipts = db.receipts(TOPIC, vec![held], 9).await.expect("receipts");
    let times = Vec::from_iter(receipts[&held].iter().map(|receipt| receipt.at));
    assert_eq!(times, [None]);
    for stored in posts {
        stored.event.verify().expect("not a byte was changed");
    }
    assert_eq!(found(db, &[TOPIC], "東京tower").await.len(), 1);
    // No earlier index has these terms.
    assert_eq!(found(db, &[TOPIC], "weav patt").await.len(), 1);
    assert_eq!(found(db, &[TOPIC], "猫ガイル").await.len(), 1);
    assert_eq!(found(db, &[TOPIC], "@hello").await, []);
    assert_eq!(found(db, &[TOPIC, other], "HELLO").await.len(), 2);

    let summary = db.summary(TOPIC, author).await.expect("summary");
    assert_eq!((summary.events, summary.posts, summary.unread), (7, 7, 4));
    assert_eq!(summary.last_post_at, Some(UnixMs(NOW.0 + 6_000)));
    let joined = db.list_joined().await.expect("joined");
    let names: Vec<&str> = joined.iter().map(|topic| topic.name.as_str()).collect();
    assert_eq!(names, ["lobby", "天気"]);
    let known = db.known_peers(TOPIC, 10).await.expect("known_peers");
    assert_eq!((known.len(), known[0].peer), (1, PeerId([5; 32])));
    assert_eq!(db.dht_nodes().await.expect("dht_nodes"), ["192.0.2.7:6881"]);
}

#[tokio::test]
async fn an_earlier_schema_is_not_read_only_and_says_so() {
    let home = home_of(1);
    let path = home.path().join("kukuri.db");
    let bytes = fs::read(&path).expect("readable");
    let error = open_read_only(home.path()).await.err();
    let error = error.expect("it has to be brought up to date first");
    let expected = StoreError::OlderSchema {
        found: 1,
        known: KNOWN,
    };
    assert_eq!(error.to_string(), expected.to_string());
    assert!(matches!(error, StoreError::OlderSchema { .. }));
    assert!(fs::read(&path).expect("readable") == bytes);
    assert!(!backup_of(&home, 1).exists());
}

/// Who has just installed a newer program reads their posts before anything is changed.
#[tokio::test]
async fn schemas_since_the_released_one_are_read_as_they_are() {
    for schema in 6..KNOWN {
        let home = home_of(schema);
        let bytes = fs::read(home.path().join("kukuri.db")).expect("readable");
        let db = open_read_only(home.path()).await.expect("opens");
        what_the_fixtures_hold(&db).await;
        contract::what_is_seen_of_the_conversation(&db, CONVERSATION).await;
        if schema == 6 {
            // Its program knew no edits.
            let reader = contract::event(0, "", NOW).author();
            let posts = db.posts(EDITS, Page::newest(9), reader).await;
            assert_eq!(posts.expect("posts")[0].text(), "we meet on Saterday");
        } else {
            contract::what_is_seen_of_the_edits(&db, EDITS).await;
        }
        assert_eq!(db.groups().await.expect("readable"), []);
        let uses = FileUseQuery::After {
            sequence: 0,
            limit: 9,
        };
        assert_eq!(db.file_uses(uses).await.expect("readable"), []);
        assert_eq!(db.unused_file_records().await.expect("readable"), []);
        assert_eq!(db.forgotten_files(None).await.expect("readable"), []);
        assert_eq!(db.photo_events().await.expect("readable"), []);
        assert!(db.list_records("").await.expect("readable").is_empty());
        assert_eq!(db.bookmark_records().await.expect("readable"), []);
        db.close().await.expect("close");
        assert!(fs::read(home.path().join("kukuri.db")).expect("readable") == bytes);
    }
}

#[tokio::test]
async fn the_file_is_copied_before_its_schema_changes() {
    let home = home_of(1);
    // What a copy that was interrupted leaves behind.
    let part = home.path().join("kukuri.db.schema-1.bak.part");
    fs::write(&part, "half").expect("writable");
    make(home.path()).await;
    let backup = backup_of(&home, 1);
    assert!(!part.exists());
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let mode = fs::metadata(&backup).expect("a copy").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }
    assert_eq!(number(&backup, "PRAGMA user_version"), 1);
    assert_eq!(number(&backup, "SELECT COUNT(*) FROM events"), 7);

    // The copy is as good as the original.
    fs::copy(&backup, home.path().join("kukuri.db")).expect("put back");
    let db = open(home.path()).await.expect("opens");
    what_the_fixtures_hold(&db).await;
}

#[tokio::test]
async fn without_a_copy_nothing_changes() {
    let home = home_of(1);
    let path = home.path().join("kukuri.db");
    let bytes = fs::read(&path).expect("readable");
    let part = home.path().join("kukuri.db.schema-1.bak.part");
    fs::create_dir(&part).expect("in the way");
    open(home.path()).await.err().expect("no copy can be made");
    assert!(
        fs::read(&path).expect("readable") == bytes,
        "the file was changed"
    );
    fs::remove_dir(&part).expect("out of the way");
    let db = open(home.path()).await.expect("opens");
    what_the_fixtures_hold(&db).await;
}

#[tokio::test]
async fn the_copy_is_kept_for_a_month() {
    let home = home_of(1);
    let open_at = async |now: u64| {
        let clock = Arc::new(ManualClock::new(UnixMs(now)));
        let path = home.path().join("kukuri.db");
        let db = Database::open(&path, OpenOptions::default(), clock).await;
        db.expect("opens").close().await.expect("close");
    };
    open_at(NOW.0).await;
    let backup = backup_of(&home, 1);
    let made = SystemTime::UNIX_EPOCH + Duration::from_millis(NOW.0);
    let file = fs::File::options().write(true).open(&backup);
    file.expect("a copy").set_modified(made).expect("a time");
    let month_ms = BACKUP_KEPT_DAYS * 24 * 60 * 60 * 1_000;
    for (now, is_kept) in [
        (0, true),
        (NOW.0 + month_ms, true),
        (NOW.0 + month_ms + 1, false),
    ] {
        open_at(now).await;
        assert_eq!(backup.exists(), is_kept, "at {now}");
    }
}

#[tokio::test]
async fn a_new_file_is_not_copied() {
    let home = home();
    make(home.path()).await;
    let files = fs::read_dir(home.path()).expect("readable").count();
    assert_eq!(files, 1);
}
