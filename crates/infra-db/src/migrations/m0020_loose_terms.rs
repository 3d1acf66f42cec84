//! Schema 20, second part: the search index gets the terms of the loose spelling.
//!
//! Owns its SQL, which never changes again. Only the posts with such a spelling return to the queue, and they keep
//! the terms that they have: FTS5 would only mark those as deleted, and erasing a post would no longer find them.

use kukuri_domain::{EventId, event::indexed_text, search::has_loose_spelling};
use rusqlite::Connection;

use crate::{
    files::{self, has_file_tag},
    sql,
};

const SQL: &str = "
-- Set for a post that is in the index with the terms of its written spelling only.
ALTER TABLE unindexed ADD COLUMN place INTEGER;
CREATE INDEX unindexed_by_place ON unindexed (place) WHERE place IS NOT NULL;
";

const INDEXED: &str = concat!(
    "SELECT i.place, e.id, e.content, ",
    has_file_tag!(),
    " FROM indexed i CROSS JOIN events e ON e.id = i.id ORDER BY i.place"
);

const QUEUE: &str = "
    INSERT INTO unindexed (topic, id, place) SELECT topic, id, place FROM indexed WHERE place = ?1";

pub(super) fn queue_earlier(conn: &Connection) -> rusqlite::Result<()> {
    conn.execute_batch(SQL)?;
    let mut indexed = conn.prepare(INDEXED)?;
    let mut rows = indexed.query([])?;
    while let Some(row) = rows.next()? {
        let (position, id, content, has_files) = <(i64, [u8; 32], String, bool)>::try_from(row)?;
        let files = files::of_event(conn, EventId(id), has_files)?;
        if has_loose_spelling(&indexed_text(&content, &files)) {
            sql::execute(conn, QUEUE, [position])?;
        }
    }
    Ok(())
}
