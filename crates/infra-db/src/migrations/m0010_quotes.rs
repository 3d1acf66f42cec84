//! Schema 10: which posts quote whom.
//!
//! Owns its SQL, which never changes again, and reads what was stored before. It records that by the
//! writer's own statement. A later schema that changes the table needs a copy of today's statement here.

use rusqlite::Connection;

use super::earlier::EarlierEvents;
use crate::writer::quotes::record;

/// The table and its index, where `$kind` and `$schema` say whose they are.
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

/// The same without rows, for reading a file of an earlier schema.
pub(super) const EMPTY: &str = quotes!("TEMP TABLE", "temp");

/// Records what was stored before.
pub(super) fn record_earlier(conn: &Connection) -> rusqlite::Result<()> {
    let mut earlier = EarlierEvents::such_that(r#"e.kind = 1 AND e.tags LIKE '%["q",%'"#, conn);
    while let Some(events) = earlier.page()? {
        for (topic, event) in &events {
            record(conn, *topic, event.order(), event.quote())?;
        }
    }
    Ok(())
}
