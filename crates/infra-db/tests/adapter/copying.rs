//! Copies for backups: whole while others write, and without a sealed secret.

use std::{
    fs,
    sync::atomic::{AtomicBool, Ordering},
};

use kukuri_domain::{TopicKeys, UnixMs};
use kukuri_infra_db::{DatabaseCopy, bring_up_to_date};
use kukuri_ports::{
    EventLog as _, EventStore as _, GroupChange, Origin, SecretBytes, StoreError, TopicBook as _,
    testing::contract,
};
use rusqlite::Connection;

use crate::{
    NOW, home, number, open,
    private_topics::{KEY, unlocked},
};

#[tokio::test]
async fn a_copy_is_made_beside_a_writer_and_has_no_sealed_secret() {
    let home = home();
    let db = unlocked(home.path()).await;
    let (group, found) = contract::founded(1, NOW);
    let (epoch, secret) = contract::epoch(group, found.id(), [7; 32]);
    let change = GroupChange {
        statements: vec![found, epoch],
        learned: vec![secret.clone()],
        ..GroupChange::new(group)
    };
    db.change_group(change).await.expect("stored");
    let topic = TopicKeys::public("lobby".parse().expect("a name")).id;
    let posts = (0..500).map(|n| contract::event(1, "hello", UnixMs(NOW.0 + n)));
    let commit = db.commit(topic, posts.collect(), Origin::Local);
    commit.await.expect("stored");

    // The database stays open, and its last changes are in the log.
    let path = home.path().join("kukuri.db");
    let key = SecretBytes::new(KEY);
    let (copy, secrets) = DatabaseCopy::make(&path, &key, &|_, _| true).expect("copied");
    assert_eq!(secrets, [(group, vec![secret])]);
    let again = DatabaseCopy::make(&path, &key, &|_, _| true);
    assert!(matches!(again, Err(StoreError::Other(_))), "one at a time");
    let (mut file, bytes) = copy.open().expect("readable");
    let restored = home.path().join("restored");
    fs::create_dir(&restored).expect("made");
    let restored_db = restored.join("kukuri.db");
    let mut out = fs::File::create(&restored_db).expect("made");
    assert_eq!(std::io::copy(&mut file, &mut out).expect("copied"), bytes);
    drop((file, copy));
    assert!(!home.path().join("kukuri.db.copy").exists());

    assert_eq!(
        number(&restored_db, "SELECT COUNT(*) FROM topic_secrets"),
        0
    );
    bring_up_to_date(&restored_db).expect("it is");
    let back = open(&restored).await.expect("it opens");
    assert_eq!(back.count(topic).await.expect("a number"), 500);
    assert_eq!(back.groups().await.expect("read")[0].statements.len(), 2);
    db.close().await.expect("closed");
}

#[tokio::test]
async fn another_key_and_an_end_on_the_way_leave_no_copy() {
    let home = home();
    let db = unlocked(home.path()).await;
    let (group, found) = contract::founded(1, NOW);
    let (epoch, secret) = contract::epoch(group, found.id(), [7; 32]);
    let change = GroupChange {
        statements: vec![found, epoch],
        learned: vec![secret],
        ..GroupChange::new(group)
    };
    db.change_group(change).await.expect("stored");
    db.close().await.expect("closed");
    let path = home.path().join("kukuri.db");
    let wrong = DatabaseCopy::make(&path, &SecretBytes::new([1; 32]), &|_, _| true);
    assert!(matches!(wrong, Err(StoreError::Corrupt(_))));

    // Large enough to be looked at while it is copied.
    let conn = Connection::open(&path).expect("opens");
    conn.execute_batch(
        "CREATE TABLE filler (a BLOB);
         WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20000)
         INSERT INTO filler SELECT randomblob(4000) FROM n;",
    )
    .expect("filled");
    drop(conn);
    let was_asked = AtomicBool::new(false);
    let ended = DatabaseCopy::make(&path, &SecretBytes::new(KEY), &|_, _| {
        was_asked.store(true, Ordering::Relaxed);
        false
    });
    // A machine that copies 80 MB between two looks is not asked.
    assert_eq!(ended.is_err(), was_asked.load(Ordering::Relaxed));
    drop(ended);
    assert!(!home.path().join("kukuri.db.copy").exists());
}
