//! Schema 22: the deleted events that were not erased, because a thief may have deleted them.
//!
//! Owns its SQL, which never changes again. Schema 21 kept no record of them.

pub(super) const SQL: &str = "
CREATE TABLE spared_deletions (
    topic BLOB NOT NULL,
    id    BLOB NOT NULL,
    PRIMARY KEY (topic, id)
) STRICT, WITHOUT ROWID;
";

/// An empty table, for reading a file of an earlier schema.
pub(super) const EMPTY: &str = "
CREATE TEMP TABLE IF NOT EXISTS spared_deletions (topic BLOB, id BLOB, PRIMARY KEY (topic, id));
";
