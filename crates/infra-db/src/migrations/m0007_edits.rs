//! Schema 7: edits, and an index of the posts that expire (NIP-40).
//!
//! Owns its SQL, which never changes again. It fills the new table from the stored events with the
//! writer's own statements, so a later schema that changes these tables must copy today's
//! statements here.

use rusqlite::Connection;

use super::earlier::EarlierEvents;
use crate::{
    expiry::INDEX,
    writer::conversation::{Reference, record},
};

/// Creates the table and its index. `$kind` and `$schema` make them permanent or temporary.
macro_rules! edits {
    ($kind:literal, $schema:literal) => {
        concat!(
            "
-- Edits of each post in their order. They are heeded if the post is by the same author.
CREATE ",
            $kind,
            " edits (
    topic      BLOB    NOT NULL,
    target     BLOB    NOT NULL,
    author     BLOB    NOT NULL,
    created_at INTEGER NOT NULL,
    ms         INTEGER NOT NULL,
    id         BLOB    NOT NULL,
    PRIMARY KEY (topic, target, author, created_at, ms, id)
) STRICT, WITHOUT ROWID;
CREATE INDEX ",
            $schema,
            ".edits_by_id ON edits (topic, id);
"
        )
    };
}

pub(super) const SQL: &str = concat!(
    edits!("TABLE", "main"),
    "
-- The search index merges its parts later: that costs each post less, and a search little more.
INSERT INTO terms (terms, rank) VALUES ('automerge', 16);
"
);

/// An empty temporary table, for reading a file of schema 6, which has no edits.
pub(super) const EMPTY: &str = edits!("TEMP TABLE", "temp");

/// Edits meant nothing to earlier programs, and they recorded only profiles with a name.
const EARLIER: &str = "e.kind IN (0, 1010)";

/// Fills the new table from the events that are already stored.
pub(super) fn record_earlier(conn: &Connection) -> rusqlite::Result<()> {
    // Some files of schema 6 already have this index.
    conn.execute_batch(INDEX)?;
    let mut earlier = EarlierEvents::such_that(EARLIER, conn);
    while let Some(events) = earlier.page()? {
        let references = events
            .iter()
            .map(|(topic, event)| Reference::of(*topic, event));
        record(conn, &references.collect::<Vec<_>>(), &[])?;
    }
    conn.execute_batch("INSERT INTO unindexed (topic, id) SELECT topic, id FROM edits")
}
