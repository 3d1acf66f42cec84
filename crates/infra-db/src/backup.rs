//! The copy of the database that is made before a migration.
//!
//! Decides its name (`kukuri.db.schema-1.bak`, beside the database), its file mode, and when it is
//! removed. Must never let a migration begin without a complete copy, nor remove a copy early.

use std::{fs, path::Path};

use kukuri_domain::UnixMs;
use kukuri_ports::StoreError;
use rusqlite::Connection;

use crate::{
    connection::{self, beside, remove_if_there},
    error::{file_error, sqlite_error},
    migrations,
};

/// The number of days for which the copy of an earlier schema is kept, so that the user has time to
/// downgrade.
pub const BACKUP_KEPT_DAYS: u64 = 30;

const DAY_MS: u128 = 24 * 60 * 60 * 1_000;

/// Copies the database, including its write-ahead log. The copy gets its final name only when it is
/// complete.
pub(crate) fn make(conn: &Connection, path: &Path, schema: i64) -> Result<(), StoreError> {
    let whole = name(path, schema);
    let part = beside(&whole, ".part");
    remove_if_there(&part).map_err(file_error)?;
    // Create the file first. SQLite accepts an empty file, and would give a new one the wrong mode.
    connection::prepare_file(&part).map_err(file_error)?;
    let copied = copy(conn, &part);
    let named = copied.and_then(|()| fs::rename(&part, &whole).map_err(file_error));
    if named.is_err()
        && let Err(error) = remove_if_there(&part)
    {
        tracing::warn!(%error, "half a copy of the database stays behind");
    }
    named?;
    tracing::info!(copy = %whole.display(), "the database was copied before its schema changes");
    Ok(())
}

fn copy(conn: &Connection, part: &Path) -> Result<(), StoreError> {
    let Some(text) = part.to_str() else {
        let cause = "the path is not UTF-8, so it cannot be copied before its schema changes";
        return Err(StoreError::Other(cause.into()));
    };
    let copied = conn.execute("VACUUM INTO ?1", [text]);
    copied.map_err(sqlite_error)?;
    // Windows syncs only a file that is open for writing.
    let file = fs::File::options().write(true).open(part);
    let synced = file.and_then(|file| file.sync_all());
    synced.map_err(file_error)
}

/// Removes the copies that have been kept long enough. A failure is only logged.
pub(crate) fn forget_old(path: &Path, now: UnixMs) {
    for schema in 1..migrations::known() {
        let copy = name(path, schema);
        if is_old(&copy, now)
            && let Err(error) = remove_if_there(&copy)
        {
            tracing::warn!(%error, copy = %copy.display(), "an old copy was not removed");
        }
    }
}

fn is_old(copy: &Path, now: UnixMs) -> bool {
    let made = fs::metadata(copy).and_then(|metadata| metadata.modified());
    // Without a copy, or without its time, there is nothing to remove.
    let Ok(made) = made else { return false };
    let made = made.duration_since(std::time::UNIX_EPOCH);
    let made_ms = made.map_or(0, |since| since.as_millis());
    u128::from(now.0).saturating_sub(made_ms) > u128::from(BACKUP_KEPT_DAYS) * DAY_MS
}

fn name(path: &Path, schema: i64) -> std::path::PathBuf {
    beside(path, &format!(".schema-{schema}.bak"))
}
