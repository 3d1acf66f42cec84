//! Schema 15: the index of files, and when each author was first seen in a topic.
//!
//! Owns its SQL, which never changes again. It fills the new tables from the stored events with the
//! writer's own statements, so a later schema that changes these tables must copy today's
//! statements here.

use rusqlite::Connection;

use super::earlier::EarlierEvents;
use crate::{files::has_file_tag, writer::file_uses};

/// Creates the tables and their indexes. `$kind` and `$schema` make them permanent or temporary.
macro_rules! files {
    ($kind:literal, $schema:literal) => {
        concat!(
            "
-- Each file that an event names. Readers follow seq, so no number is given twice.
CREATE ",
            $kind,
            " file_uses (
    seq        INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    topic      BLOB    NOT NULL,
    hash       BLOB    NOT NULL,
    size       INTEGER NOT NULL,
    created_at INTEGER NOT NULL,
    ms         INTEGER NOT NULL,
    id         BLOB    NOT NULL,
    author     BLOB    NOT NULL,
    used_by    TEXT    NOT NULL CHECK (used_by IN ('post', 'entry', 'photo')),
    expires_at INTEGER,
    number     INTEGER NOT NULL, -- among the files of the event, from 0
    has_edits  INTEGER NOT NULL  -- whether its author ever edited the event
) STRICT;
CREATE INDEX ",
            $schema,
            ".file_uses_by_file ON file_uses (topic, hash, size, created_at, ms, id);
CREATE INDEX ",
            $schema,
            ".file_uses_by_id ON file_uses (topic, id);
CREATE INDEX ",
            $schema,
            ".file_uses_by_author ON file_uses (author);
CREATE INDEX ",
            $schema,
            ".file_uses_of_posts ON file_uses (topic, created_at DESC, ms DESC, id DESC)
    WHERE used_by = 'post';
CREATE INDEX ",
            $schema,
            ".file_uses_edited ON file_uses (topic) WHERE has_edits = 1 AND number = 0;

-- Events that set or remove a photo, and are not deleted.
CREATE ",
            $kind,
            " photos (
    topic      BLOB    NOT NULL,
    author     BLOB    NOT NULL,
    is_topics  INTEGER NOT NULL, -- the topic's photo, or else the author's
    created_at INTEGER NOT NULL,
    ms         INTEGER NOT NULL,
    id         BLOB    NOT NULL,
    expires_at INTEGER,
    PRIMARY KEY (topic, author, is_topics, created_at, ms, id)
) STRICT, WITHOUT ROWID;
CREATE INDEX ",
            $schema,
            ".photos_by_id ON photos (topic, id);

-- What this device has of a file in a topic.
CREATE ",
            $kind,
            " file_records (
    hash         BLOB    NOT NULL,
    size         INTEGER NOT NULL,
    topic        BLOB    NOT NULL,
    status       TEXT    NOT NULL CHECK (status IN ('wanted', 'stopped', 'whole', 'evicted')),
    pieces       BLOB    NOT NULL, -- a bitmap
    is_own       INTEGER NOT NULL,
    is_kept      INTEGER NOT NULL,
    used_at      INTEGER NOT NULL,
    unused_since INTEGER,
    holders      BLOB    NOT NULL, -- endpoint ids, one after another
    is_hidden    INTEGER NOT NULL,
    PRIMARY KEY (hash, size, topic)
) STRICT, WITHOUT ROWID;

CREATE ",
            $kind,
            " forgotten_files (
    seq  INTEGER NOT NULL PRIMARY KEY,
    hash BLOB    NOT NULL UNIQUE,
    size INTEGER NOT NULL,
    name TEXT    NOT NULL,
    at   INTEGER NOT NULL
) STRICT;

-- When the first event of an author came for a topic.
CREATE ",
            $kind,
            " first_seen (
    topic  BLOB    NOT NULL,
    author BLOB    NOT NULL,
    at     INTEGER NOT NULL,
    PRIMARY KEY (topic, author)
) STRICT, WITHOUT ROWID;
"
        )
    };
}

pub(super) const SQL: &str = concat!(
    files!("TABLE", "main"),
    "
INSERT INTO first_seen (topic, author, at)
SELECT t.topic, e.author, e.received_at
FROM topic_events t CROSS JOIN events e ON e.id = t.id WHERE true
ON CONFLICT (topic, author) DO UPDATE SET at = excluded.at WHERE excluded.at < at;
"
);

/// Empty temporary tables, for reading a file of an earlier schema.
pub(super) const EMPTY: &str = files!("TEMP TABLE", "temp");

/// Selects profile photos, and all events that may name a file.
const EARLIER: &str = concat!("e.kind = 1063 OR ", has_file_tag!());

/// Records the files that stored events name. Schema 19 adds their names to the search index.
pub(super) fn record_earlier(conn: &Connection) -> rusqlite::Result<()> {
    let mut earlier = EarlierEvents::such_that(EARLIER, conn);
    while let Some(events) = earlier.page()? {
        for (topic, event) in &events {
            file_uses::insert(conn, *topic, event)?;
        }
    }
    Ok(())
}
