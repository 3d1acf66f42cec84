//! Schema 13: local records of private topics and of the profile.
//!
//! Owns its SQL, which never changes again.

/// Creates the table. `$kind` makes it permanent or temporary.
macro_rules! records {
    ($kind:literal) => {
        concat!(
            "
CREATE ",
            $kind,
            " records (
    topic BLOB NOT NULL, -- empty for a record of the profile
    name  TEXT NOT NULL,
    value BLOB NOT NULL,
    PRIMARY KEY (topic, name)
) STRICT, WITHOUT ROWID;
"
        )
    };
}

pub(super) const SQL: &str = records!("TABLE");

/// An empty temporary table, for reading a file of an earlier schema.
pub(super) const EMPTY: &str = records!("TEMP TABLE");
