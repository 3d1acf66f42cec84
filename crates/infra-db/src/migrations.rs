//! The schema and its versions.
//!
//! Owns the list of migrations, which run forward only. Must never change a released migration, nor
//! touch a file whose schema it does not know.

mod earlier;
mod m0001_events;
mod m0002_reading;
mod m0003_conversations;
mod m0004_sync_set;
mod m0005_retention;
mod m0006_entries;
mod m0007_edits;
mod m0008_private_topics;
mod m0009_bookmarks;
mod m0010_quotes;
mod m0011_tokenizer;
mod m0012_private_names;
mod m0013_records;
mod m0014_receipt_times;
mod m0015_files;
mod m0016_spared;
mod m0017_late_and_unsent;
mod m0018_arrivals;
mod m0019_word_starts;
mod m0020_erasing;
mod m0020_loose_terms;
mod m0021_own_events_by_time;
mod m0022_spared_deletions;
mod m0023_entry_erasures;

use kukuri_ports::StoreError;
use rusqlite::Connection;
use rusqlite_migration::{Error, M, Migrations};

use crate::{error::sqlite_error, writer::erasing::labels};

/// Marks the file as ours in its header ("kuku"), see `PRAGMA application_id`.
const APPLICATION_ID: i64 = 0x6b75_6b75;

fn all() -> [M<'static>; 23] {
    [
        M::up_with_hook(m0001_events::SQL, |conn| {
            Ok(conn.pragma_update(None, "application_id", APPLICATION_ID)?)
        }),
        M::up(m0002_reading::SQL),
        M::up_with_hook(m0003_conversations::SQL, |conn| {
            Ok(m0003_conversations::record_earlier(conn)?)
        }),
        M::up(m0004_sync_set::SQL),
        M::up(m0005_retention::SQL),
        M::up_with_hook(m0006_entries::SQL, |conn| {
            Ok(m0006_entries::record_earlier(conn)?)
        }),
        M::up_with_hook(m0007_edits::SQL, |conn| {
            Ok(m0007_edits::record_earlier(conn)?)
        }),
        M::up(m0008_private_topics::SQL),
        M::up(m0009_bookmarks::SQL),
        M::up_with_hook(m0010_quotes::SQL, |conn| {
            Ok(m0010_quotes::record_earlier(conn)?)
        }),
        M::up(m0011_tokenizer::SQL),
        M::up(m0012_private_names::SQL),
        M::up(m0013_records::SQL),
        M::up(m0014_receipt_times::SQL),
        M::up_with_hook(m0015_files::SQL, |conn| {
            Ok(m0015_files::record_earlier(conn)?)
        }),
        M::up(m0016_spared::SQL),
        M::up(m0017_late_and_unsent::SQL),
        M::up(m0018_arrivals::SQL),
        M::up(m0019_word_starts::SQL),
        M::up_with_hook(m0020_erasing::SQL, |conn| {
            Ok(m0020_loose_terms::queue_earlier(conn)?)
        }),
        M::up(m0021_own_events_by_time::SQL),
        M::up(m0022_spared_deletions::SQL),
        M::up_with_hook(m0023_entry_erasures::SQL, |conn| {
            m0023_entry_erasures::record_earlier(conn)?;
            // Earlier programs left words of erased posts as labels of the search index.
            Ok(labels::replace_all_stale(conn)?)
        }),
    ]
}

/// The greatest schema that this program knows: the number of its migrations.
pub(crate) fn known() -> i64 {
    i64::try_from(all().len()).expect("fewer migrations than 2^63")
}

const HEADER: &str = "
    SELECT application_id, user_version, (SELECT COUNT(*) FROM sqlite_schema)
    FROM pragma_application_id, pragma_user_version";

/// The input of [`check`]: the file's application id, its schema version, and the number of objects
/// in its schema.
pub(crate) type Header = (i64, i64, i64);

pub(crate) fn header(conn: &Connection) -> rusqlite::Result<Header> {
    conn.query_row(HEADER, [], |row| row.try_into())
}

/// The schema of a file with this header; 0 when it is new.
///
/// # Errors
/// [`StoreError::NewerSchema`], and [`StoreError::Corrupt`] when it is the database of another
/// program.
pub(crate) fn check((id, found, tables): Header) -> Result<i64, StoreError> {
    if (id, found, tables) == (0, 0, 0) {
        return Ok(0);
    }
    if id != APPLICATION_ID {
        return Err(StoreError::Corrupt(
            "it is the database of another program".into(),
        ));
    }
    match known() {
        known if found > known => Err(StoreError::NewerSchema { found, known }),
        _ => Ok(found),
    }
}

/// Brings the file to the known schema, all or nothing.
pub(crate) fn migrate(conn: &mut Connection) -> Result<(), StoreError> {
    let migrated = Migrations::from_slice(&all()).to_latest(conn);
    migrated.map_err(|error| match error {
        Error::RusqliteError { err, .. } => sqlite_error(err),
        other => StoreError::Other(Box::new(other)),
    })
}

/// Returns the SQL for the temporary tables and views with which a read-only connection makes a
/// file of an earlier schema look current. `None` if the file must be migrated first.
pub(crate) fn missing_in(schema: i64) -> Option<&'static [&'static str]> {
    // Newest first, so that a file of any earlier schema lacks a prefix of this list.
    const ADDED: &[&str] = &[
        m0022_spared_deletions::EMPTY,
        m0021_own_events_by_time::VIEW,
        m0019_word_starts::VIEW,
        m0017_late_and_unsent::TEMPORARY,
        m0016_spared::VIEW,
        m0015_files::EMPTY,
        m0014_receipt_times::VIEW,
        m0013_records::EMPTY,
        m0012_private_names::TEMPORARY,
        m0010_quotes::EMPTY,
        m0009_bookmarks::EMPTY,
        m0008_private_topics::EMPTY,
        m0007_edits::EMPTY,
    ];
    let missing = match schema {
        // Only the writer uses the table of schema 23.
        22 | 23 => 0,
        21 => 1,
        20 => 2,
        // Only a running node reads the arrival numbers of schema 18, and the queue of erasing.
        17..=19 => 3,
        16 => 4,
        15 => 5,
        14 => 6,
        13 => 7,
        12 => 8,
        10 | 11 => 9,
        9 => 10,
        8 => 11,
        7 => 12,
        6 => 13,
        _ => return None,
    };
    Some(&ADDED[..missing])
}
