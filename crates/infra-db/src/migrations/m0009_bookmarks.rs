//! Schema 9: posts that the reader keeps for themselves.
//!
//! Owns its SQL, which never changes again. Earlier programs knew no bookmarks.

/// Creates the table and its index. `$kind` and `$schema` make them permanent or temporary.
macro_rules! bookmarks {
    ($kind:literal, $schema:literal) => {
        concat!(
            "
-- A bookmark that was removed stays, so that the reader's other devices hear of it. Milliseconds.
CREATE ",
            $kind,
            " bookmarks (
    topic   BLOB    NOT NULL,
    post    BLOB    NOT NULL,
    name    TEXT    NOT NULL, -- of the topic, which may have been left
    at      INTEGER NOT NULL,
    is_kept INTEGER NOT NULL,
    PRIMARY KEY (topic, post)
) STRICT, WITHOUT ROWID;
CREATE INDEX ",
            $schema,
            ".bookmarks_by_time ON bookmarks (at) WHERE is_kept;
"
        )
    };
}

pub(super) const SQL: &str = bookmarks!("TABLE", "main");

/// An empty temporary table, for reading a file of an earlier schema.
pub(super) const EMPTY: &str = bookmarks!("TEMP TABLE", "temp");
