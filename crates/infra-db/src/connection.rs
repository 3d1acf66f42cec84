//! Creates and opens the database file.
//!
//! Owns the file's mode, SQLite's settings, and the two kinds of connection. Must never create a
//! file that others can read, because it holds the events of private topics unencrypted. Must never
//! open an existing database or its `-shm` file except through SQLite: closing any descriptor of a
//! file drops all POSIX locks of the process on it (<https://www.sqlite.org/howtocorrupt.html>,
//! 2.2).

use std::{
    fmt::Write as _,
    fs, io,
    path::{Path, PathBuf},
    time::Duration,
};

use rusqlite::{Connection, OpenFlags, config::DbConfig};

use crate::error::is_unwritable;

/// The time to wait for a lock that another process holds, such as a backup or `sqlite3`.
const BUSY_TIMEOUT: Duration = Duration::from_secs(5);

/// The number of 4 KiB pages in the write-ahead log at which a commit runs a checkpoint. Ids are
/// random, so a thousand events touch most pages of the id index. With fewer checkpoints, each of
/// those pages is written less often.
const CHECKPOINT_PAGES: i64 = 8_192;

/// The log file is cut back to this size after a burst.
const LOG_BYTES_MAX: i64 = 32 * 1_024 * 1_024;

/// Page cache of the writer, in KiB: the upper levels of the id index at a million events.
const WRITER_CACHE_KIB: i64 = 16_384;

/// The size of a connection's cache of prepared statements. It holds all of the writer's
/// statements, and readers have fewer.
const STATEMENTS: usize = 160;

/// Creates the file with a private mode, or checks that it is writable, before SQLite opens it.
/// SQLite would silently open a read-only file, and it gives its log files the same mode.
pub(crate) fn prepare_file(path: &Path) -> io::Result<()> {
    if path.try_exists()? {
        check_access(path, true)?;
    } else {
        let mut options = fs::OpenOptions::new();
        options.write(true).create(true);
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        options.open(path)?;
    }
    for file in [path.to_owned(), beside(path, "-wal"), beside(path, "-shm")] {
        restrict(&file)?;
    }
    Ok(())
}

/// Checks that the file can be read, without opening it. SQLite's own error would not say why not.
pub(crate) fn check_readable(path: &Path) -> io::Result<()> {
    check_access(path, false)
}

#[cfg(unix)]
fn check_access(path: &Path, is_for_writing: bool) -> io::Result<()> {
    use rustix::fs::{Access, access};

    if path.is_dir() {
        return Err(rustix::io::Errno::ISDIR.into());
    }
    let mut wanted = Access::READ_OK;
    wanted.set(Access::WRITE_OK, is_for_writing);
    Ok(access(path, wanted)?)
}

/// On other systems a lock belongs to its handle, so opening the file is harmless.
#[cfg(not(unix))]
fn check_access(path: &Path, is_for_writing: bool) -> io::Result<()> {
    let mut options = fs::OpenOptions::new();
    options
        .read(true)
        .write(is_for_writing)
        .open(path)
        .map(drop)
}

/// A file that SQLite keeps beside the database.
pub(crate) fn beside(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    name.into()
}

#[cfg(unix)]
fn restrict(path: &Path) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt as _;

    let mode = match fs::metadata(path) {
        Ok(metadata) => metadata.permissions().mode(),
        Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(()),
        Err(e) => return Err(e),
    };
    if mode & 0o077 != 0 {
        fs::set_permissions(path, fs::Permissions::from_mode(0o600))?;
    }
    Ok(())
}

#[cfg(not(unix))]
fn restrict(_path: &Path) -> io::Result<()> {
    Ok(())
}

/// Opens the writer's connection. It starts with `synchronous=FULL`, so that a connection that
/// replaces a failed one is never less durable than the writer assumes.
pub(crate) fn writer(path: &Path) -> rusqlite::Result<Connection> {
    // Only one thread uses it. Omit the CREATE flag, since SQLite would choose the wrong mode.
    let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let conn = Connection::open_with_flags(path, flags)?;
    conn.busy_timeout(BUSY_TIMEOUT)?;
    keep_statements(&conn)?;
    conn.pragma_update(None, "synchronous", "FULL")?;
    conn.pragma_update(None, "wal_autocheckpoint", CHECKPOINT_PAGES)?;
    conn.pragma_update(None, "journal_size_limit", LOG_BYTES_MAX)?;
    // SQLite reads a negative size as KiB, and a positive one as pages.
    conn.pragma_update(None, "cache_size", -WRITER_CACHE_KIB)?;
    set_overwriting(&conn, true)?;
    Ok(conn)
}

/// Sets `secure_delete`. If `is_thorough`, SQLite overwrites everything that it frees. Otherwise it
/// does so only where that needs no extra write, which suits a full disk.
///
/// The setting must be on long before an event is erased, because any write may move the event's
/// row and free its old page.
pub(crate) fn set_overwriting(conn: &Connection, is_thorough: bool) -> rusqlite::Result<()> {
    let level = if is_thorough { "ON" } else { "FAST" };
    conn.pragma_update(None, "secure_delete", level)
}

/// Bytes of the log before its first frame, and of a frame before its page
/// (https://www.sqlite.org/fileformat2.html#the_write_ahead_log).
const LOG_HEADER_BYTES: u64 = 32;
const FRAME_HEADER_BYTES: u64 = 24;

/// Truncates the frames that a failed commit left in the write-ahead log.
///
/// SQLite may notice a full disk only after it has written the whole transaction. The next process
/// would then treat the transaction as committed, although its caller was told that it failed.
pub(crate) fn cut_off_uncommitted(conn: &Connection, path: &Path) -> rusqlite::Result<()> {
    let page_bytes: u32 = conn.pragma_query_value(None, "page_size", |row| row.get(0))?;
    // NOOP only reports the number of committed frames, or -1 if there is no log.
    let frames = conn.query_row("PRAGMA wal_checkpoint(NOOP)", [], |row| {
        row.get::<_, i64>(1)
    })?;
    let Ok(frames) = u64::try_from(frames) else {
        return Ok(());
    };
    let committed = LOG_HEADER_BYTES + frames * (FRAME_HEADER_BYTES + u64::from(page_bytes));
    let cut = || {
        let log = fs::OpenOptions::new()
            .write(true)
            .open(beside(path, "-wal"))?;
        if log.metadata()?.len() > committed {
            log.set_len(committed)
        } else {
            Ok(())
        }
    };
    cut().map_err(|error: io::Error| rusqlite::Error::ToSqlConversionFailure(Box::new(error)))
}

/// Whether an earlier process left something in the log.
pub(crate) fn has_log(path: &Path) -> bool {
    // A missing log counts as empty.
    fs::metadata(beside(path, "-wal")).is_ok_and(|log| log.len() > 0)
}

/// Checkpoints the write-ahead log and truncates it. Returns `false` if a reader prevented that.
pub(crate) fn empty_log(conn: &Connection) -> rusqlite::Result<bool> {
    // Do not wait, or one slow reader would hold up all writes.
    conn.busy_timeout(Duration::ZERO)?;
    let is_busy = conn.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0));
    conn.busy_timeout(BUSY_TIMEOUT)?;
    is_busy.map(|is_busy: bool| !is_busy)
}

/// Opens a read-only connection. Use `is_immutable` on a medium where SQLite cannot keep its locks.
pub(crate) fn reader(path: &Path, is_immutable: bool) -> rusqlite::Result<Connection> {
    open_reader(path, is_immutable.then_some("immutable=1"))
}

/// Opens a reader that also works on a full or read-only disk, where SQLite cannot write the index
/// of its write-ahead log. It then keeps that index in memory, and so still sees the commits that
/// are only in the log.
pub(crate) fn reader_on_any_disk(path: &Path) -> rusqlite::Result<Connection> {
    let checked =
        |conn: Connection| crate::sql::integer(&conn, "PRAGMA user_version").map(|_| conn);
    match reader(path, false).and_then(checked) {
        Err(error) if is_unwritable(&error) => {}
        opened => return opened,
    }
    if beside(path, "-shm").exists() && beside(path, "-wal").exists() {
        return open_reader(path, Some("readonly_shm=1"));
    }
    // A running writer would have both files. There is none, so no locks are needed from here on.
    if !has_log(path) {
        return reader(path, true);
    }
    let without_locks = if cfg!(windows) {
        "vfs=win32-none"
    } else {
        "vfs=unix-none"
    };
    let conn = open_reader(path, Some(without_locks))?;
    conn.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true)?;
    conn.pragma_update(None, "locking_mode", "EXCLUSIVE")?;
    Ok(conn)
}

fn open_reader(path: &Path, parameter: Option<&str>) -> rusqlite::Result<Connection> {
    // Only one thread at a time uses the connection.
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let conn = if let Some(parameter) = parameter {
        let flags = flags | OpenFlags::SQLITE_OPEN_URI;
        Connection::open_with_flags(to_uri(path, parameter), flags)?
    } else {
        Connection::open_with_flags(path, flags)?
    };
    conn.busy_timeout(BUSY_TIMEOUT)?;
    keep_statements(&conn)?;
    Ok(conn)
}

/// Makes SQLite prepare each statement only once. By default it plans a statement with `LIMIT ?`
/// again for each value, which takes longer than running most statements.
fn keep_statements(conn: &Connection) -> rusqlite::Result<()> {
    conn.set_prepared_statement_cache_capacity(STATEMENTS);
    conn.set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true)?;
    Ok(())
}

/// Builds a URI filename, the only form in which SQLite accepts a parameter
/// (<https://www.sqlite.org/uri.html>).
fn to_uri(path: &Path, parameter: &str) -> String {
    let mut uri = String::from("file:");
    for byte in path.as_os_str().as_encoded_bytes() {
        if byte.is_ascii_alphanumeric() {
            uri.push(char::from(*byte))
        } else {
            write!(uri, "%{byte:02X}").expect("a text takes all that is written")
        }
    }
    format!("{uri}?{parameter}")
}

/// Removes a file. It is no error if there is none.
pub(crate) fn remove_if_there(path: &Path) -> io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use rusqlite::StatementStatus;

    use super::*;

    #[test]
    fn a_statement_is_planned_once_for_all_values() {
        let home = tempfile::tempdir().expect("a temporary folder");
        let path = home.path().join("a.db");
        prepare_file(&path).expect("a file");
        let conn = writer(&path).expect("opens");
        conn.execute_batch("CREATE TABLE a (b INTEGER PRIMARY KEY); INSERT INTO a VALUES (1), (2)")
            .expect("written");
        for conn in [conn, reader(&path, false).expect("opens")] {
            let mut select = conn
                .prepare("SELECT b FROM a WHERE b > ?1 ORDER BY b LIMIT ?2")
                .expect("a statement");
            for limit in [1, 2, 1] {
                let found = select.query_map([0, limit], |row| row.get::<_, i64>(0));
                assert_eq!(found.expect("rows").count() as i64, limit);
            }
            assert_eq!(select.get_status(StatementStatus::RePrepare), 0);
        }
    }

    #[test]
    fn an_immutable_file_may_have_any_name() {
        let home = tempfile::tempdir().expect("a temporary folder");
        // Windows allows no question mark.
        let mark = if cfg!(unix) { '?' } else { ';' };
        let path = home
            .path()
            .join(format!("100% 天気{mark}mode=memory#1 &.db"));
        prepare_file(&path).expect("a file");
        writer(&path)
            .and_then(|conn| conn.execute_batch("CREATE TABLE a (b); INSERT INTO a VALUES (7)"))
            .expect("written");
        let conn = reader(&path, true).expect("opens");
        let found = conn.query_row("SELECT b FROM a", [], |row| row.get::<_, i64>(0));
        assert_eq!(found.expect("a number"), 7);
    }
}
