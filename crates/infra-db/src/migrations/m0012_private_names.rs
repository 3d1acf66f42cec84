//! Schema 12: the names that private topics have or had on this profile.
//!
//! Owns its SQL, which never changes again. Earlier programs forgot a name when its topic was left.

/// Creates the table and fills it with the names of the joined private topics. `$kind` makes it
/// permanent or temporary.
macro_rules! private_names {
    ($kind:literal) => {
        concat!(
            "
-- The row with the greatest position has the latest name of a topic.
CREATE ",
            $kind,
            " private_names (
    position INTEGER PRIMARY KEY,
    topic    BLOB    NOT NULL,
    name     TEXT    NOT NULL,
    UNIQUE (topic, name)
) STRICT;
INSERT INTO private_names (topic, name)
    SELECT id, name FROM topics WHERE visibility = 'private' ORDER BY joined_at;
"
        )
    };
}

pub(super) const SQL: &str = private_names!("TABLE");

/// The same as a temporary table, for reading a file of an earlier schema.
pub(super) const TEMPORARY: &str = private_names!("TEMP TABLE");
