//! Schema 23: the writes that ask to erase values, so that a value finds its deletion in any order of arrival.
//!
//! Owns its SQL, which never changes again.

use kukuri_domain::{TopicId, UnixMs};
use rusqlite::{Connection, Row};

use crate::{
    convert::{EVENT_COLUMNS, number, signed_event},
    sql,
    writer::erased_values,
};

pub(super) const SQL: &str = "
CREATE TABLE entry_erasures (
    topic   BLOB NOT NULL,
    key     BLOB NOT NULL,
    author  BLOB NOT NULL,
    reach   INTEGER NOT NULL, -- 0: an expiring value; 1: a deletion; 2: a deletion that erases at once
    ms      INTEGER NOT NULL,
    counter INTEGER NOT NULL,
    id      BLOB NOT NULL,
    ends_at INTEGER, -- when the erased writes leave the sync set, unless they wait for their 30 days
    PRIMARY KEY (topic, key, author, reach, ms, counter, id)
) STRICT, WITHOUT ROWID;
";

const EARLIER: &str = r#"
    SELECT e.*, e.received_at, w.topic FROM entry_writes w CROSS JOIN events e ON e.id = w.id
    WHERE instr(e.tags, '["erases"') > 0"#;

/// Records the writes of upgraded members that an earlier program has stored without knowing their tag.
pub(super) fn record_earlier(conn: &Connection) -> rusqlite::Result<()> {
    let read = |row: &Row<'_>| {
        let received_at = UnixMs(number(row, EVENT_COLUMNS)?);
        let topic = TopicId(row.get(EVENT_COLUMNS + 1)?);
        Ok((topic, signed_event(row)?, received_at))
    };
    for (topic, event, received_at) in sql::rows(conn, EARLIER, [], read)? {
        if let Some(write) = event.entry() {
            erased_values::record(conn, topic, &write, received_at, false)?;
        }
    }
    Ok(())
}
