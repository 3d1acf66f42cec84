//! The index of files on real files: restarts, the search index, and what earlier programs stored.

use std::path::Path;

use futures_util::future::join_all;
use kukuri_domain::{
    FileId, TopicName, VerifiedEvent,
    event::{Draft, PhotoOf},
    file::FileHash,
    search::{TermSet, push_index_terms},
};
use kukuri_infra_db::Database;
use kukuri_ports::{
    EventLog as _, EventStore as _, FileChange, FileIndex as _, FileKey, FileUse, FileUseQuery,
    GroupChange, Origin, SecretBytes, TopicBook as _,
    testing::{contract, vault::FakeIdentity},
};
use rusqlite::{Connection, params};

use crate::{
    NOW, TOPIC, change, home, indexed, number, open, private_topics::KEY, upgrade::AS_IN_SCHEMA_20,
};

/// Removes what schemas 15 to 20 added.
pub(crate) const AS_IN_SCHEMA_14: &str = "
    DROP TABLE erase_queue;
    DROP INDEX unindexed_by_place;
    ALTER TABLE unindexed DROP COLUMN place;
    DROP INDEX topic_events_arrival;
    ALTER TABLE topic_events DROP COLUMN arrival;
    ALTER TABLE topic_totals DROP COLUMN last_arrival;
    DROP TABLE late_posts;
    DROP TABLE late_totals;
    DROP TABLE readings;
    DROP INDEX topic_events_ending;
    DROP INDEX own_events_unconfirmed;
    DROP INDEX own_events_unsent;
    ALTER TABLE own_events DROP COLUMN created_at;
    ALTER TABLE own_events DROP COLUMN ms;
    CREATE INDEX own_events_unsent ON own_events (topic) WHERE sent_to = 0;
    DROP TABLE spared;
    DROP INDEX topic_events_replaced;
    ALTER TABLE topic_totals DROP COLUMN current_bytes;
    ALTER TABLE topic_totals DROP COLUMN spared_bytes;
    ALTER TABLE topic_totals DROP COLUMN counted_until;
    ALTER TABLE topic_totals DROP COLUMN swept_until;
    DROP TABLE file_uses;
    DROP TABLE photos;
    DROP TABLE file_records;
    DROP TABLE forgotten_files;
    DROP TABLE first_seen;
    PRAGMA user_version = 14";

fn lobby() -> TopicName {
    "lobby".parse().expect("a name")
}

fn signed(author: u64, draft: Draft) -> VerifiedEvent {
    let signed = FakeIdentity::from_seed(author).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

async fn uses(db: &Database) -> Vec<FileUse> {
    let all = FileUseQuery::After {
        sequence: 0,
        limit: 99,
    };
    db.file_uses(all).await.expect("file_uses")
}

/// The number of documents with a term in the search index of a closed file.
fn documents_with(path: &Path, term: &str) -> i64 {
    number(
        path,
        &format!("SELECT COUNT(*) FROM terms WHERE terms MATCH '\"{term}\"'"),
    )
}

/// Erases the topic, and checks that the search index keeps no term of its posts.
async fn erase_without_trace(home: &Path) {
    let db = open(home).await.expect("opens");
    db.erase(TOPIC).await.expect("erased");
    db.check_integrity().await.expect("sound");
    db.close().await.expect("close");
    for term in ["heron", "dawn", "valley", "jpg", "blossom"] {
        assert_eq!(documents_with(&home.join("kukuri.db"), term), 0, "{term}");
    }
}

#[tokio::test]
async fn the_search_index_takes_and_drops_what_is_said_of_files() {
    let home = home();
    let db = open(home.path()).await.expect("opens");
    db.commit(TOPIC, contract::posts_with_files(), Origin::Peer)
        .await
        .expect("stored");
    indexed(&db).await;
    contract::what_is_found_of_files(&db, TOPIC).await;
    db.close().await.expect("close");
    assert_eq!(documents_with(&home.path().join("kukuri.db"), "heron"), 1);
    erase_without_trace(home.path()).await;
}

#[tokio::test]
async fn sequence_numbers_go_on_after_a_restart() {
    let home = home();
    let mut last = 0;
    for _ in 0..2 {
        let db = open(home.path()).await.expect("opens");
        db.commit(TOPIC, contract::posts_with_files(), Origin::Peer)
            .await
            .expect("stored");
        let uses = uses(&db).await;
        assert!(uses[0].sequence > last, "{uses:?}");
        last = uses[2].sequence;
        db.erase(TOPIC).await.expect("erased");
        db.close().await.expect("close");
    }
}

/// Gives the search index the posts of [`TOPIC`] as schema 14 did: their texts as they are.
pub(crate) fn index_as_before(path: &Path) {
    let conn = Connection::open(path).expect("a database");
    conn.execute_batch("INSERT INTO terms (terms) VALUES ('delete-all')")
        .expect("emptied");
    let texts = "SELECT i.place, e.content, e.kind FROM indexed i JOIN events e USING (id) WHERE topic = ?1";
    let mut texts = conn.prepare(texts).expect("a query");
    let texts = texts.query_map([TOPIC.0], |row| <(i64, String, u16)>::try_from(row));
    for text in texts.expect("rows") {
        let (place, content, kind) = text.expect("a row");
        let mut terms = format!(
            "\u{E000}{TOPIC} {}",
            if kind == 1 { "" } else { "\u{E001} " }
        );
        push_index_terms(&mut terms, &content, TermSet::Written);
        let insert = "INSERT INTO terms (rowid, words) VALUES (?1, ?2)";
        conn.execute(insert, params![place, terms])
            .expect("indexed");
    }
}

#[tokio::test]
async fn files_that_an_earlier_program_stored_are_indexed() {
    let home = home();
    let posts = contract::posts_with_files();
    let path = home.path().join("kukuri.db");
    let files = posts[0].files();
    let photo = signed(1, Draft::photo(&lobby(), PhotoOf::Person, None, NOW));
    let deleted = signed(1, Draft::post(&lobby(), "", NOW).with_files(&files));
    let deletion = signed(1, Draft::deletion(&lobby(), &[(deleted.id(), 1)], NOW));
    let db = open(home.path()).await.expect("opens");
    let events = [posts, vec![photo.clone(), deleted, deletion]].concat();
    db.commit(TOPIC, events, Origin::Peer)
        .await
        .expect("stored");
    let without_numbers = |uses: Vec<FileUse>| {
        Vec::from_iter(uses.into_iter().map(|found| FileUse {
            sequence: 0,
            ..found
        }))
    };
    let expected = without_numbers(uses(&db).await);
    assert_eq!(expected.len(), 3);
    indexed(&db).await;

    // The events of somebody who is shut out name no file.
    let group = contract::founded(9, NOW).0;
    let aside = Draft::photo(&lobby(), PhotoOf::Person, files.first(), NOW);
    let aside = signed(2, aside);
    let shutting = GroupChange {
        shut_out: vec![aside.author()],
        ..GroupChange::new(group)
    };
    db.unlock(&SecretBytes::new(KEY));
    db.change_group(shutting).await.expect("changed");
    db.commit(group.local_id(), vec![aside], Origin::Peer)
        .await
        .expect("set aside");
    db.close().await.expect("close");
    index_as_before(&path);
    change(&path, AS_IN_SCHEMA_20);
    change(&path, AS_IN_SCHEMA_14);
    assert_eq!(documents_with(&path, "heron"), 0);

    let db = open(home.path()).await.expect("brought up to date");
    assert_eq!(without_numbers(uses(&db).await), expected);
    assert_eq!(
        db.photo_events().await.expect("photos"),
        [(TOPIC, photo.clone().into_signed())]
    );
    contract::what_is_found_of_files(&db, TOPIC).await;
    indexed(&db).await;
    contract::what_is_found_of_files(&db, TOPIC).await;
    db.close().await.expect("close");
    assert_eq!(
        documents_with(&path, "blossom"),
        1,
        "only the edit repeats a URL"
    );
    erase_without_trace(home.path()).await;
}

#[tokio::test]
async fn changes_of_several_tasks_are_all_kept() {
    let home = home();
    let db = open(home.path()).await.expect("opens");
    let fetch = async |task: u8| {
        for size in 1..=25 {
            let file = FileId::new(FileHash([task; 32]), size).expect("a size");
            let complete = FileChange::Complete {
                at: NOW,
                is_own: false,
            };
            for change in [FileChange::Want(NOW), complete] {
                let changes = vec![(FileKey { topic: TOPIC, file }, change)];
                db.change_files(changes).await.expect("changed");
            }
        }
    };
    join_all((0..8).map(fetch)).await;
    db.close().await.expect("close");
    let db = open(home.path()).await.expect("opens");
    let records = db.all_file_records(None).await.expect("records");
    assert_eq!(
        records.iter().filter(|record| record.is_whole()).count(),
        8 * 25
    );
}
