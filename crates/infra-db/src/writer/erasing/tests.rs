//! Overwriting, the removal from the index and emptying the log are each needed.

use std::{fs, path::Path, sync::Arc};

use kukuri_domain::UnixMs;
use kukuri_ports::{
    EventLog as _, EventStore as _, Origin,
    testing::{clock::ManualClock, contract},
};

use super::*;
use crate::{Database, OpenOptions, connection, writer::index};

const TOPIC: TopicId = TopicId([1; 32]);

/// The index stores a term without the start that it shares with the one before. No other term starts like this.
const MARK: &str = "𠮷";

#[derive(Debug, Clone, Copy, PartialEq)]
enum Part {
    Overwriting,
    Index,
    Log,
}

fn has_mark(folder: &Path) -> bool {
    ["kukuri.db", "kukuri.db-wal"].iter().any(|name| {
        let bytes = fs::read(folder.join(name)).expect("readable");
        bytes.windows(MARK.len()).any(|it| it == MARK.as_bytes())
    })
}

async fn is_mark_left(without: Option<Part>) -> bool {
    let home = tempfile::tempdir().expect("a temporary folder");
    let path = home.path().join("kukuri.db");
    let clock = Arc::new(ManualClock::default());
    let db = Database::open(&path, OpenOptions::default(), clock).await;
    let db = db.expect("opens");
    let text = format!("{MARK} {}", "and so on ".repeat(50));
    let marked = contract::event(1, &text, UnixMs(1));
    let events = [vec![marked.clone()], contract::events(3)].concat();
    db.commit(TOPIC, events, Origin::Peer)
        .await
        .expect("stored");
    db.close().await.expect("closed");

    let conn = connection::writer(&path).expect("opens");
    index::advance(&conn, &mut None).expect("indexed");
    if without == Some(Part::Overwriting) {
        conn.pragma_update(None, "secure_delete", false)
            .expect("set");
    }
    let batch = Batch {
        deleted: vec![marked.into_signed()],
        removed: Vec::new(),
    };
    conn.execute_batch("BEGIN").expect("begun");
    match without {
        Some(Part::Index) => erase_rows(&conn, batch).expect("erased"),
        _ => erase(&conn, batch).expect("erased"),
    };
    conn.execute_batch("COMMIT").expect("committed");
    if without != Some(Part::Log) {
        assert!(connection::empty_log(&conn).expect("emptied"));
    }
    has_mark(home.path())
}

#[tokio::test]
async fn a_word_stays_in_the_files_without_any_one_part() {
    assert!(!is_mark_left(None).await);
    for part in [Part::Overwriting, Part::Index, Part::Log] {
        assert!(is_mark_left(Some(part)).await, "without {part:?}");
    }
}
