//! Schema 20: the queue of deleted events, and an index of all expiring events that are erased.
//!
//! Owns its SQL, which never changes again. Earlier deletions are not queued: nobody knows whether a thief wrote them.

pub(super) const SQL: &str = r#"
CREATE TABLE erase_queue (
    id        BLOB NOT NULL,
    topic     BLOB NOT NULL,
    author    BLOB NOT NULL,
    ended_at  INTEGER NOT NULL,
    queued_at INTEGER NOT NULL,
    is_own    INTEGER NOT NULL, -- whether a deletion of it was written on this device
    PRIMARY KEY (id, topic)
) STRICT, WITHOUT ROWID;
CREATE INDEX erase_queue_by_end ON erase_queue (ended_at);

-- With OR, the index also serves the queries for posts alone, which read earlier schemas too.
DROP INDEX IF EXISTS events_expiring;
CREATE INDEX events_expiring
    ON events (CAST(substr(tags, instr(tags, '["expiration","') + 15, 20) AS INTEGER))
    WHERE (kind IN (1, 9) OR kind IN (7, 1010, 9479, 9481)) AND instr(tags, '["expiration","') > 0;
"#;
