//! Schema 10: quotes, by the quoted author.
//!
//! Owns its SQL, which never changes again. It fills the new table from the stored events with the
//! writer's own statement, so a later schema that changes the table must copy today's statement
//! here.

use rusqlite::Connection;

use super::earlier::EarlierEvents;
use crate::writer::quotes::record;

/// Creates the table and its index. `$kind` and `$schema` make them permanent or temporary.
macro_rules! quotes {
    ($kind:literal, $schema:literal) => {
        concat!(
            "
-- Quotes by the author of the quoted post, as the quote says, in the order of the quotes.
CREATE ",
            $kind,
            " quotes (
    topic      BLOB    NOT NULL,
    quoted     BLOB    NOT NULL,
    created_at INTEGER NOT NULL,
    ms         INTEGER NOT NULL,
    id         BLOB    NOT NULL,
    target     BLOB    NOT NULL,
    PRIMARY KEY (topic, quoted, created_at, ms, id)
) STRICT, WITHOUT ROWID;
CREATE INDEX ",
            $schema,
            ".quotes_by_id ON quotes (topic, id);
"
        )
    };
}

pub(super) const SQL: &str = quotes!("TABLE", "main");

/// An empty temporary table, for reading a file of an earlier schema.
pub(super) const EMPTY: &str = quotes!("TEMP TABLE", "temp");

/// Fills the new table from the events that are already stored.
pub(super) fn record_earlier(conn: &Connection) -> rusqlite::Result<()> {
    let mut earlier = EarlierEvents::such_that(r#"e.kind = 1 AND e.tags LIKE '%["q",%'"#, conn);
    while let Some(events) = earlier.page()? {
        for (topic, event) in &events {
            record(conn, *topic, event.order(), event.quote())?;
        }
    }
    Ok(())
}
