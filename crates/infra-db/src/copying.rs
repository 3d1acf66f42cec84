//! Copies the database for a backup, and migrates a database that was restored from one.
//!
//! The backup reads a copy, so that the node can go on writing. The copy lies beside the database,
//! where the same people can read it. It must never contain a message that is to be erased, nor a
//! sealed secret: the sealing key stays on this device, so the backup receives those secrets
//! separately and unsealed.

use std::{
    collections::BTreeSet,
    fs::{self, File},
    io,
    path::{Path, PathBuf},
    sync::{
        atomic::{AtomicBool, Ordering},
        mpsc::{self, RecvTimeoutError},
    },
    thread,
    time::Duration,
};

use kukuri_domain::{AuthorId, UnixMs, topic::GroupId};
use kukuri_ports::{
    FileChange, FileRecord, FileUse, FileUseQuery, GroupSecret, RecordChanges, SecretBytes,
    StoreError,
};
use rusqlite::Connection;
use tempfile::TempDir;

use crate::{
    connection::{self, beside},
    convert::to_column,
    erasing::{Batch, list_ending_messages},
    error::{file_error, sqlite_error},
    files, groups, migrations, records,
    sealing::Sealer,
    writer::{drafts, erasing::erase},
};

/// The interval at which the progress of a copy is checked.
const LOOK_EVERY: Duration = Duration::from_millis(100);

/// The first schema that has secrets.
const SCHEMA_WITH_SECRETS: i64 = 8;

/// The first schema that has records of the profile.
const SCHEMA_WITH_RECORDS: i64 = 13;

/// The first schema that has files.
const SCHEMA_WITH_FILES: i64 = 15;

/// The first schema that has a queue of deleted events.
const SCHEMA_WITH_QUEUE: i64 = 20;

/// The secrets of a private topic that were in a copy.
pub type CopiedSecrets = (GroupId, Vec<GroupSecret>);

/// A copy of the database. Dropping it removes the file.
#[derive(Debug)]
pub struct DatabaseCopy {
    pub(crate) path: PathBuf,
    /// Holds a lock, so that no other process mistakes the copy for the leftover of a crash.
    _held: File,
    /// The temporary folder of the copy, if the profile's disk was full or read-only.
    spare_folder: Option<TempDir>,
}

impl DatabaseCopy {
    /// Copies the database at `path` as it is at this moment, also while a node writes to it, and
    /// takes out of the copy the secrets of private topics, the messages with an end, the queued
    /// events, and the drafts of topics with a timer. `key` is the profile's database key. `go_on`
    /// is called regularly with the copied and the total bytes, and cancels by returning `false`.
    /// Blocks.
    ///
    /// # Errors
    /// [`StoreError`]; then there is no copy.
    pub fn make(
        path: &Path,
        key: &SecretBytes,
        go_on: &(dyn Fn(u64, u64) -> bool + Sync),
    ) -> Result<(Self, Vec<CopiedSecrets>), StoreError> {
        connection::check_readable(path).map_err(file_error)?;
        let error = match Self::make_beside(path, path, key, go_on) {
            Err(error @ (StoreError::DiskFull(_) | StoreError::ReadOnly(_))) => error,
            made => return made,
        };
        // If there is no other folder, report the original error about the profile's disk.
        let folder = make_spare_folder().map_err(|_| error)?;
        let (mut copy, secrets) =
            Self::make_beside(path, &folder.path().join("kukuri.db"), key, go_on)?;
        copy.spare_folder = Some(folder);
        Ok((copy, secrets))
    }

    fn make_beside(
        path: &Path,
        place: &Path,
        key: &SecretBytes,
        go_on: &(dyn Fn(u64, u64) -> bool + Sync),
    ) -> Result<(Self, Vec<CopiedSecrets>), StoreError> {
        let conn = connection::reader_on_any_disk(path).map_err(sqlite_error)?;
        let schema = migrations::check(migrations::header(&conn).map_err(sqlite_error)?)?;
        let copy = Self::begin(place)?;
        copy.fill(&conn, go_on)?;
        drop(conn);
        let secrets = if schema < SCHEMA_WITH_SECRETS {
            Vec::new()
        } else {
            copy.take_secrets(key)?
        };
        copy.erase_ending(schema, go_on)?;
        Ok((copy, secrets))
    }

    /// Creates and locks the copy's file. A file that a crash left behind is reused.
    pub(crate) fn begin(database: &Path) -> Result<Self, StoreError> {
        let path = beside(database, ".copy");
        connection::prepare_file(&path).map_err(file_error)?;
        let file = File::options()
            .write(true)
            .open(&path)
            .map_err(file_error)?;
        let Some(held) = hold(&file, &path).map_err(file_error)? else {
            let cause = "another backup of this profile is being made";
            return Err(StoreError::Other(cause.into()));
        };
        file.set_len(0).map_err(file_error)?;
        Ok(Self {
            path,
            _held: held,
            spare_folder: None,
        })
    }

    fn fill(
        &self,
        conn: &Connection,
        go_on: &(dyn Fn(u64, u64) -> bool + Sync),
    ) -> Result<(), StoreError> {
        let Some(text) = self.path.to_str() else {
            let cause = "the path of the profile is not UTF-8, so the database cannot be copied";
            return Err(StoreError::Other(cause.into()));
        };
        // The copy inherits this setting. Without it, each table's root page would keep its first
        // rows.
        connection::set_overwriting(conn, true).map_err(sqlite_error)?;
        let all = bytes_of(conn).map_err(sqlite_error)?;
        let interrupt = conn.get_interrupt_handle();
        let (over, is_over) = mpsc::channel::<()>();
        let is_cancelled = &AtomicBool::new(false);
        let copied = thread::scope(|scope| {
            scope.spawn(move || {
                while is_over.recv_timeout(LOOK_EVERY) == Err(RecvTimeoutError::Timeout) {
                    // If the size cannot be read, report that nothing is copied yet.
                    let done = fs::metadata(&self.path).map_or(0, |copy| copy.len());
                    if !go_on(done.min(all), all) {
                        is_cancelled.store(true, Ordering::Relaxed);
                        interrupt.interrupt();
                    }
                }
            });
            let copied = conn.execute("VACUUM INTO ?1", [text]);
            drop(over);
            copied
        });
        // SQLite ignores an interrupt that comes while it writes the last pages.
        if is_cancelled.load(Ordering::Relaxed) {
            return Err(cancelled());
        }
        copied.map(drop).map_err(sqlite_error)
    }

    fn take_secrets(&self, key: &SecretBytes) -> Result<Vec<CopiedSecrets>, StoreError> {
        let conn = connection::writer(&self.path).map_err(sqlite_error)?;
        let sealed = groups::sealed_secrets(&conn).map_err(sqlite_error)?;
        let sealer = Sealer::new(key);
        let opened = sealed.into_iter().map(|(group, secrets)| {
            let secrets = secrets.into_iter();
            let secrets = secrets.map(|secret| groups::opened(&sealer, group, secret));
            Ok((group, secrets.collect::<Result<_, StoreError>>()?))
        });
        let opened = opened.collect::<Result<Vec<_>, StoreError>>()?;
        let emptied = conn.execute_batch(
            "PRAGMA journal_mode = MEMORY;
             DELETE FROM topic_secrets;",
        );
        emptied.map_err(sqlite_error)?;
        Ok(opened)
    }

    fn erase_ending(
        &self,
        schema: i64,
        go_on: &dyn Fn(u64, u64) -> bool,
    ) -> Result<(), StoreError> {
        let mut conn = connection::writer(&self.path).map_err(sqlite_error)?;
        // A journal on the disk would get the erased pages. After a crash, nobody uses the copy.
        let unjournalled =
            conn.execute_batch("PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF");
        unjournalled.map_err(sqlite_error)?;
        // Migrate only if something must be erased, so that the earlier release can still restore
        // the copy.
        if schema == 0
            || schema < SCHEMA_WITH_QUEUE && !has_ending(&conn, schema).map_err(sqlite_error)?
        {
            return Ok(());
        }
        migrations::migrate(&mut conn)?;
        let bytes = bytes_of(&conn).map_err(sqlite_error)?;
        let is_done = erase_batches(&mut conn, || go_on(bytes, bytes)).map_err(sqlite_error)?;
        is_done.then_some(()).ok_or_else(cancelled)
    }

    /// The records of files in the copy, and the uses by `author` that have not expired at `now`. Blocks.
    ///
    /// # Errors
    /// [`StoreError`].
    pub fn files(
        &self,
        author: AuthorId,
        now: UnixMs,
    ) -> Result<(Vec<FileRecord>, Vec<FileUse>), StoreError> {
        let conn = connection::reader(&self.path, true).map_err(sqlite_error)?;
        let schema = migrations::check(migrations::header(&conn).map_err(sqlite_error)?)?;
        if schema < SCHEMA_WITH_FILES {
            return Ok(Default::default());
        }
        let records = files::records::all(&conn, None).map_err(sqlite_error)?;
        let uses = files::uses(&conn, FileUseQuery::By(author), to_column(now.0));
        Ok((records, uses.map_err(sqlite_error)?))
    }

    /// Changes records of the profile in the copy only. A schema without records stays as it is. Blocks.
    ///
    /// # Errors
    /// [`StoreError`].
    pub fn change_records(&self, changes: &RecordChanges) -> Result<(), StoreError> {
        let conn = connection::writer(&self.path).map_err(sqlite_error)?;
        let schema = migrations::check(migrations::header(&conn).map_err(sqlite_error)?)?;
        if schema < SCHEMA_WITH_RECORDS {
            return Ok(());
        }
        conn.execute_batch("PRAGMA journal_mode = MEMORY")
            .map_err(sqlite_error)?;
        records::change(&conn, None, changes).map_err(sqlite_error)
    }

    /// The copy, from its start, and its length.
    ///
    /// # Errors
    /// When it cannot be read.
    pub fn open(&self) -> io::Result<(File, u64)> {
        let file = File::open(&self.path)?;
        let bytes = file.metadata()?.len();
        Ok((file, bytes))
    }
}

impl Drop for DatabaseCopy {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_file(&self.path) {
            tracing::warn!(%error, copy = %self.path.display(), "a copy of the database stays behind");
        }
    }
}

/// Whether a database without a queue holds anything that a backup leaves out.
fn has_ending(conn: &Connection, schema: i64) -> rusqlite::Result<bool> {
    // Only a private topic can have a timer.
    let has_drafts = schema >= SCHEMA_WITH_SECRETS && !drafts::list_timed(conn)?.is_empty();
    Ok(has_drafts || !list_ending_messages(conn)?.is_empty())
}

/// Erases the events that a backup leaves out, and the records of their files. Returns `false` if
/// `go_on` cancelled it.
fn erase_batches(conn: &mut Connection, go_on: impl Fn() -> bool) -> rusqlite::Result<bool> {
    let transaction = conn.transaction()?;
    drafts::remove(&transaction, drafts::list_timed(&transaction)?)?;
    transaction.commit()?;
    let mut named = BTreeSet::new();
    loop {
        let transaction = conn.transaction()?;
        let erased = erase(&transaction, Batch::select_for_backup(&transaction)?)?;
        transaction.commit()?;
        if erased.topics.is_empty() {
            break;
        }
        named.extend(erased.files.iter().map(|key| key.file));
        if !go_on() {
            return Ok(false);
        }
    }
    for FileRecord { key, .. } in files::records::unused(conn, 0)? {
        if named.contains(&key.file) {
            files::records::change(conn, &[(key, FileChange::Remove)])?;
        }
    }
    Ok(true)
}

fn cancelled() -> StoreError {
    StoreError::Other("the copy was cancelled".into())
}

/// Locks the copy until the returned file is dropped. `None` if another has locked it.
#[cfg(unix)]
fn hold(copy: &File, _path: &Path) -> io::Result<Option<File>> {
    match copy.try_lock() {
        Err(fs::TryLockError::WouldBlock) => Ok(None),
        // Some network file systems cannot lock.
        Ok(()) | Err(_) => copy.try_clone().map(Some),
    }
}

/// On Windows, a lock on the copy would keep SQLite out too. So this opens a file beside the copy
/// for exclusive use, which Windows deletes when the handle is closed.
#[cfg(windows)]
fn hold(_copy: &File, path: &Path) -> io::Result<Option<File>> {
    use std::os::windows::fs::OpenOptionsExt as _;
    const FILE_FLAG_DELETE_ON_CLOSE: u32 = 0x0400_0000;
    const ERROR_SHARING_VIOLATION: i32 = 32;

    let mut options = File::options();
    options.write(true).create(true).share_mode(0);
    match options
        .custom_flags(FILE_FLAG_DELETE_ON_CLOSE)
        .open(beside(path, "-lock"))
    {
        Err(error) if error.raw_os_error() == Some(ERROR_SHARING_VIOLATION) => Ok(None),
        opened => opened.map(Some),
    }
}

/// A private folder in memory, unless the user names a place. The copy is plain text, and the usual folder for
/// temporary files may be on the backup's disk.
fn make_spare_folder() -> io::Result<TempDir> {
    let named = std::env::var_os("SQLITE_TMPDIR").filter(|it| !it.is_empty());
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder
        .prefix("kukuri-")
        .tempdir_in(named.unwrap_or_else(|| "/dev/shm".into()))
}

/// Returns the size of the database in bytes, without its write-ahead log.
fn bytes_of(conn: &Connection) -> rusqlite::Result<u64> {
    let query = "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size";
    let bytes = crate::sql::integer(conn, query)?;
    Ok(u64::try_from(bytes).unwrap_or(0))
}

/// Brings a database that came out of a backup to the schema of this program. Nothing is copied first:
/// the backup is still there. Blocks.
///
/// # Errors
/// [`StoreError`]; `NewerSchema` if a newer program made it.
pub fn bring_up_to_date(path: &Path) -> Result<(), StoreError> {
    let mut conn = connection::writer(path).map_err(sqlite_error)?;
    let found = migrations::check(migrations::header(&conn).map_err(sqlite_error)?)?;
    if found < migrations::known() {
        migrations::migrate(&mut conn)
    } else {
        Ok(())
    }
}
