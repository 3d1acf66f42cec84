//! Keeps the removal of one event from leaving stray copies of others.
//!
//! When a page gets too empty, SQLite rearranges it with two of its siblings. Even with `secure_delete`, a row that moves
//! then can leave its old bytes in the unused middle of a page, where its own erasing does not reach them. So the rows
//! around are blank while they may move. An update that keeps the size of a row moves nothing.

use std::collections::BTreeMap;

use kukuri_domain::EventId;
use rusqlite::{Connection, params};

use crate::sql;

/// The distance from the removed row within which other rows may move: its page and two more.
const REACH_BYTES: usize = 3 * 4_096;

/// The size of a row's id, author and signature.
const FIXED_BYTES: usize = 128;

/// The smallest part of a long row that is stored in its own page
/// (<https://www.sqlite.org/fileformat2.html#b_tree_pages>).
const LOCAL_BYTES_LEAST: usize = 489;

const BEFORE: &str = "
    SELECT rowid, tags, content FROM events
    WHERE rowid < (SELECT rowid FROM events WHERE id = ?1) ORDER BY rowid DESC";

const AFTER: &str = "
    SELECT rowid, tags, content FROM events
    WHERE rowid > (SELECT rowid FROM events WHERE id = ?1) ORDER BY rowid";

const SET: &str = "UPDATE OR FAIL events SET tags = ?2, content = ?3 WHERE rowid = ?1";

const OWN: &str = "SELECT rowid FROM events WHERE id = ?1";

/// The tags and the content of each row that is blank.
type Blanked = BTreeMap<i64, (String, String)>;

/// Calls `remove` for each item while the rows around its event are blank, so `remove` must not read the text of any
/// other event. After an error, the transaction must not be committed.
///
/// A row stays blank until the end, because the events that end together usually lie side by side.
pub(super) fn remove_among_blanks<T>(
    conn: &Connection,
    items: impl IntoIterator<Item = (EventId, T)>,
    mut remove: impl FnMut(T) -> rusqlite::Result<()>,
) -> rusqlite::Result<()> {
    let mut blanked = Blanked::new();
    for (id, item) in items {
        let rowid: Option<i64> = sql::first(conn, OWN, [id.0], |row| row.get(0))?;
        if let Some((rowid, (tags, content))) = rowid.and_then(|it| blanked.remove_entry(&it)) {
            sql::execute(conn, SET, params![rowid, tags, content])?;
        }
        blank_around(conn, id, &mut blanked)?;
        remove(item)?;
    }
    for (rowid, (tags, content)) in blanked {
        sql::execute(conn, SET, params![rowid, tags, content])?;
    }
    Ok(())
}

fn blank_around(conn: &Connection, id: EventId, blanked: &mut Blanked) -> rusqlite::Result<()> {
    let mut neighbours = Vec::new();
    for query in [BEFORE, AFTER] {
        let mut statement = conn.prepare_cached(query)?;
        let mut rows = statement.query([id.0])?;
        let mut bytes = 0;
        while bytes < REACH_BYTES
            && let Some(row) = rows.next()?
        {
            let (rowid, tags, content): (i64, String, String) = row.try_into()?;
            bytes += (FIXED_BYTES + tags.len() + content.len()).min(LOCAL_BYTES_LEAST);
            if !blanked.contains_key(&rowid) {
                neighbours.push((rowid, (tags, content)));
            }
        }
    }
    let blank = |text: &str| " ".repeat(text.len());
    for (rowid, (tags, content)) in &neighbours {
        sql::execute(conn, SET, params![rowid, blank(tags), blank(content)])?;
    }
    blanked.extend(neighbours);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::connection::set_overwriting;

    /// Removes most rows of a table, in batches of this size or without blanks. Counts the marks in its file that belong
    /// to no row.
    fn count_stray_marks(batch: Option<usize>) -> usize {
        const ROWS: usize = 250;
        let home = tempfile::tempdir().expect("a temporary folder");
        let path = home.path().join("a.db");
        let conn = Connection::open(&path).expect("opens");
        set_overwriting(&conn, true).expect("set");
        let create = "BEGIN; CREATE TABLE events (id BLOB PRIMARY KEY, rest, tags, content)";
        conn.execute_batch(create).expect("made");
        let id = |n: usize| EventId([u8::try_from(n).expect("a byte"); 32]);
        for n in 0..ROWS {
            let insert = "INSERT INTO events VALUES (?1, zeroblob(96), '', ?2)";
            let text = format!("MARK{}", " ".repeat(n * 59 % 400));
            conn.execute(insert, params![id(n).0, text])
                .expect("inserted");
        }
        let order = (0..ROWS).map(|n| n * 101 % ROWS);
        let removed = Vec::from_iter(order.filter(|n| n % 4 != 0).map(id));
        let left = ROWS - removed.len();
        let remove = |id: EventId| {
            conn.execute("DELETE FROM events WHERE id = ?1", [id.0])
                .map(drop)
        };
        for ids in removed.chunks(batch.unwrap_or(1)) {
            let done = match batch {
                Some(_) => remove_among_blanks(&conn, ids.iter().map(|id| (*id, *id)), remove),
                None => remove(ids[0]),
            };
            done.expect("removed");
        }
        let whole = "SELECT count(*) FROM events WHERE content LIKE 'MARK%'";
        let whole: u32 = conn.query_row(whole, [], |row| row.get(0)).expect("read");
        assert_eq!(whole as usize, left);
        conn.execute_batch("COMMIT").expect("committed");
        let bytes = std::fs::read(path).expect("readable");
        String::from_utf8_lossy(&bytes).matches("MARK").count() - left
    }

    #[test]
    fn erasing_leaves_stray_copies_unless_the_neighbours_are_blank() {
        assert!(count_stray_marks(None) > 0);
        for batch in [1, 7, 250] {
            assert_eq!(count_stray_marks(Some(batch)), 0, "{batch}");
        }
    }
}
