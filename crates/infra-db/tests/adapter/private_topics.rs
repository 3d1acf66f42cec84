//! Secrets of private topics on real files: sealed while they are kept, and nowhere once they are
//! forgotten.

use std::{fs, path::Path, time::Duration};

use kukuri_domain::{EventId, UnixMs, topic::GroupId};
use kukuri_infra_db::Database;
use kukuri_ports::{
    EventLog as _, EventStore as _, GroupChange, GroupSecret, GroupSecretName, Origin, SecretBytes,
    StoreError, TopicBook as _,
    testing::{contract, deadline, within},
};
use rusqlite::Connection;
use tokio::time::{Instant, sleep};

use crate::{NOW, home, indexed, number, open, open_read_only, search::found};

/// The database key of the tests.
pub(crate) const KEY: [u8; 32] = [0x4b; 32];

/// Opens the database of a home as a node does, which has the keys of the profile.
pub(crate) async fn unlocked(home: &Path) -> Database {
    let db = open(home).await.expect("opens");
    db.unlock(&SecretBytes::new(KEY));
    db
}

fn marked(number: u8) -> [u8; 32] {
    let mut secret = *b"THIS-SECRET-IS-MARKED-WITH-A-...";
    secret[31] = number;
    secret
}

/// A topic with some epochs, and their secrets.
fn change() -> GroupChange {
    let (group, found) = contract::founded(1, NOW);
    let mut parent = found.id();
    let epochs = (0..60).map(|number| {
        let (epoch, secret) = contract::epoch(group, parent, marked(number));
        parent = epoch.id();
        (epoch, secret)
    });
    let (epochs, learned): (Vec<_>, Vec<_>) = epochs.unzip();
    GroupChange {
        statements: [vec![found], epochs].concat(),
        learned,
        ..GroupChange::new(group)
    }
}

fn forgetting(group: GroupId, forgotten: Vec<GroupSecretName>) -> GroupChange {
    GroupChange {
        forgotten,
        ..GroupChange::new(group)
    }
}

/// Which of these texts are in a file of the home.
fn shown(home: &Path, texts: &[Vec<u8>]) -> Vec<bool> {
    let files = fs::read_dir(home).expect("readable");
    let files = files.map(|file| fs::read(file.expect("an entry").path()).expect("readable"));
    let files: Vec<Vec<u8>> = files.collect();
    let is_in = |file: &Vec<u8>, text: &[u8]| file.windows(text.len()).any(|part| part == text);
    let texts = texts.iter();
    texts
        .map(|text| files.iter().any(|file| is_in(file, text)))
        .collect()
}

/// The secrets as they are in the file, by the ids of their epochs.
fn sealed(home: &Path, epochs: &[EventId]) -> Vec<Vec<u8>> {
    let conn = Connection::open(home.join("kukuri.db")).expect("a database");
    let sealed = "SELECT sealed FROM topic_secrets WHERE name = ?1";
    let sealed = epochs.iter().map(|epoch| {
        let sealed = conn.query_row(sealed, [epoch.0], |row| row.get(0));
        sealed.expect("it is kept")
    });
    sealed.collect()
}

/// Somebody who goes on reading the file as it is now.
fn reading(home: &Path) -> Connection {
    let reader = Connection::open(home.join("kukuri.db")).expect("a database");
    let begin = "BEGIN; SELECT COUNT(*) FROM topic_secrets";
    reader.execute_batch(begin).expect("it reads");
    reader
}

/// Waits until none of the texts is in a file.
async fn gone(home: &Path, texts: &[Vec<u8>]) {
    let end = Instant::now() + deadline();
    while shown(home, texts).contains(&true) {
        assert!(Instant::now() < end, "{:?}", shown(home, texts));
        sleep(Duration::from_millis(5)).await;
    }
}

fn ids(secrets: &[GroupSecret]) -> Vec<EventId> {
    let id = |secret: &GroupSecret| match secret.name {
        GroupSecretName::Epoch(epoch) => epoch,
        _ => unreachable!("these are all of epochs"),
    };
    secrets.iter().map(id).collect()
}

#[tokio::test]
async fn forgotten_secrets_are_in_no_file() {
    let home = home();
    let db = unlocked(home.path()).await;
    let change = change();
    db.change_group(change.clone()).await.expect("stored");
    let plain: Vec<Vec<u8>> = (0..60).map(|number| marked(number).to_vec()).collect();
    assert_eq!(shown(home.path(), &plain), [false; 60], "they are sealed");
    let kept = sealed(home.path(), &ids(&change.learned));
    assert_eq!(shown(home.path(), &kept), [true; 60]);

    // Some from the middle, so that others move to their places.
    let names = change.learned[10..50].iter().map(|secret| secret.name);
    let forgetting = forgetting(change.group, names.collect());
    db.change_group(forgetting).await.expect("forgotten");
    gone(home.path(), &kept[10..50]).await;
    assert_eq!(shown(home.path(), &kept[..10]), [true; 10]);
    db.close().await.expect("close");
    gone(home.path(), &kept[10..50]).await;
    let db = unlocked(home.path()).await;
    let groups = db.groups().await.expect("readable");
    assert_eq!(groups[0].secrets.len(), 20);
}

#[tokio::test]
async fn an_erased_topic_is_in_no_file() {
    let home = home();
    let db = unlocked(home.path()).await;
    let change = change();
    let topic = change.group.local_id();
    db.change_group(change.clone()).await.expect("stored");
    let posts = (0..300).map(|n| contract::event(1, "quokkas at noon", UnixMs(NOW.0 + n)));
    let committed = db.commit(topic, posts.collect(), Origin::Peer).await;
    committed.expect("stored");
    indexed(&db).await;
    assert!(!found(&db, &[topic], "quokkas").await.is_empty());
    let mut texts = sealed(home.path(), &ids(&change.learned));
    texts.push(b"quokkas at noon".to_vec());
    assert_eq!(shown(home.path(), &texts), [true; 61]);

    db.erase(topic).await.expect("erased");
    gone(home.path(), &texts).await;
    assert!(found(&db, &[topic], "quokkas").await.is_empty());
    let path = home.path().join("kukuri.db");
    for table in ["events", "indexed", "terms('quokkas')"] {
        assert_eq!(number(&path, &format!("SELECT COUNT(*) FROM {table}")), 0);
    }
    db.check_integrity().await.expect("sound");
}

#[tokio::test]
async fn a_reader_of_an_older_state_holds_up_nobody() {
    let home = home();
    let db = unlocked(home.path()).await;
    let change = change();
    db.change_group(change.clone()).await.expect("stored");
    let kept = sealed(home.path(), &ids(&change.learned));
    let reader = reading(home.path());

    // A writer that waited out its busy timeout after each of these would need five minutes.
    within(async {
        for secret in &change.learned {
            let forgetting = forgetting(change.group, vec![secret.name]);
            db.change_group(forgetting).await.expect("forgotten");
        }
    })
    .await;
    assert!(shown(home.path(), &kept).contains(&true));
    reader.execute_batch("COMMIT").expect("it ends");
    gone(home.path(), &kept).await;
}

#[tokio::test]
async fn what_a_crash_left_in_the_log_goes_at_the_next_start() {
    let other = home();
    let home = home();
    let db = unlocked(home.path()).await;
    let change = change();
    db.change_group(change.clone()).await.expect("stored");
    let kept = sealed(home.path(), &ids(&change.learned));
    let _reader = reading(home.path());
    let names = change.learned.iter().map(|secret| secret.name).collect();
    let forgetting = forgetting(change.group, names);
    db.change_group(forgetting).await.expect("forgotten");

    // As it is on the disk when the power fails.
    for file in ["kukuri.db", "kukuri.db-wal"] {
        fs::copy(home.path().join(file), other.path().join(file)).expect("copied");
    }
    assert!(shown(other.path(), &kept).contains(&true));
    let after = unlocked(other.path()).await;
    assert_eq!(after.groups().await.expect("readable")[0].secrets, []);
    gone(other.path(), &kept).await;
}

#[tokio::test]
async fn without_the_key_everything_but_secrets_is_there() {
    let home = home();
    let db = unlocked(home.path()).await;
    let mut change = change();
    db.change_group(change.clone()).await.expect("stored");
    db.close().await.expect("close");

    let reader = open_read_only(home.path()).await.expect("opens");
    let groups = reader.groups().await.expect("readable");
    assert_eq!(groups[0].statements, change.statements);
    assert_eq!(groups[0].secrets, []);
    let count = reader.count(change.group.local_id()).await;
    assert_eq!(count.expect("countable"), 61);

    let writer = open(home.path()).await.expect("opens");
    let refused = writer.change_group(change.clone()).await;
    assert!(matches!(refused, Err(StoreError::Other(_))), "{refused:?}");
    let forgotten = change.learned.split_off(1);
    let forgotten = forgotten.iter().map(|secret| secret.name).collect();
    let forgetting = forgetting(change.group, forgotten);
    writer
        .change_group(forgetting)
        .await
        .expect("no key needed");
    writer.unlock(&SecretBytes::new(KEY));
    let groups = writer.groups().await.expect("readable");
    assert_eq!(groups[0].secrets, change.learned);
}

#[tokio::test]
async fn the_key_of_another_profile_is_noticed() {
    let home = home();
    let db = unlocked(home.path()).await;
    db.change_group(change()).await.expect("stored");
    db.close().await.expect("close");
    let db = open(home.path()).await.expect("opens");
    db.unlock(&SecretBytes::new([1; 32]));
    let groups = db.groups().await;
    assert!(matches!(groups, Err(StoreError::Corrupt(_))), "{groups:?}");
}
