//! Posts that version 0.3 has indexed: they are found by their loose spelling, and erasing leaves no term of either.

use std::path::Path;

use kukuri_domain::{
    UnixMs,
    event::Draft,
    search::{TermSet, push_index_terms},
};
use kukuri_infra_db::Database;
use kukuri_ports::{EventLog as _, EventStore as _, Origin, testing::contract};

use crate::{
    NOW, TOPIC, change,
    erasing::{count_in_files, erase_all, open_later, sign},
    files::index_as_before,
    home, indexed, number, open, open_read_only,
    search::found,
    upgrade::AS_IN_SCHEMA_20,
};

/// Removes what schema 20 added.
pub(crate) const AS_IN_SCHEMA_19: &str = "
    DROP TABLE erase_queue;
    DROP INDEX unindexed_by_place;
    ALTER TABLE unindexed DROP COLUMN place;
    PRAGMA user_version = 19;";

/// Each text, and a query that only its loose spelling answers.
const TEXTS: [(&str, &str); 9] = [
    ("أحمد", "احمد"),
    ("المدرسة", "مدرسة"),
    ("علی", "علي"),
    ("۱۲۳۴۵", "12345"),
    ("בבית", "בית"),
    ("שָׁלוֹם", "שלום"),
    ("Wi-Fi", "wifi"),
    ("don’t", "dont"),
    ("090-1234-5678", "09012345678"),
];

/// Stores [`TEXTS`] as posts that soon expire, beside one that stays and has no other spelling.
async fn fill_as_version_0_3(home: &Path) {
    let lobby = "lobby".parse().expect("a name");
    let mut events = vec![contract::event(2, "email", NOW)];
    for (text, _) in TEXTS {
        let draft = Draft::post(&lobby, &format!("{text} 𠮷"), NOW);
        events.push(sign(draft.ending_by(Some(UnixMs(NOW.0 + 600_000)))));
    }
    let db = open(home).await.expect("opens");
    db.commit(TOPIC, events, Origin::Peer)
        .await
        .expect("stored");
    indexed(&db).await;
    check_found(&db).await;
    db.close().await.expect("closed");
    index_as_before(&home.join("kukuri.db"));
    change(
        &home.join("kukuri.db"),
        &format!("{AS_IN_SCHEMA_20} {AS_IN_SCHEMA_19} VACUUM;"),
    );
}

async fn check_found(db: &Database) {
    for (text, loose) in TEXTS.into_iter().chain([("email", "e-mail")]) {
        for query in [text, loose] {
            let hits = found(db, &[TOPIC], query).await;
            assert_eq!(hits.len(), 1, "{query}");
            assert!(hits[0].stored.text().starts_with(text), "{query}");
        }
    }
}

#[tokio::test]
async fn posts_are_found_loosely_before_during_and_after_the_upgrade() {
    let home = home();
    fill_as_version_0_3(home.path()).await;
    let db = open_read_only(home.path()).await.expect("opens");
    check_found(&db).await;
    db.close().await.expect("closed");

    let db = open(home.path()).await.expect("opens");
    let waiting = db.unindexed().await.expect("a number");
    assert!(waiting <= TEXTS.len() as u64, "{waiting} posts wait");
    check_found(&db).await;
    indexed(&db).await;
    check_found(&db).await;
    db.check_integrity().await.expect("sound");
}

#[tokio::test]
async fn erasing_removes_the_terms_of_both_spellings() {
    for is_indexed_again in [false, true] {
        let home = home();
        fill_as_version_0_3(home.path()).await;
        let db = open_later(home.path()).await;
        if is_indexed_again {
            indexed(&db).await;
        }
        erase_all(&db).await.expect("erased");
        indexed(&db).await;
        db.check_integrity().await.expect("sound");
        assert_eq!(count_in_files(home.path(), "𠮷"), 0);
        db.close().await.expect("closed");

        let path = home.path().join("kukuri.db");
        change(
            &path,
            "CREATE VIRTUAL TABLE known USING fts5vocab (terms, row)",
        );
        let mut kept = String::new();
        push_index_terms(&mut kept, "email", TermSet::All);
        let with_topic = kept.split_whitespace().count() + 1;
        assert_eq!(
            number(&path, "SELECT COUNT(*) FROM known"),
            with_topic as i64
        );
    }
}
