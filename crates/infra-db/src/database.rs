//! The open database: one file, one writer, a few readers.
//!
//! Owns opening and closing. Must never write by itself: every change is a [`Write`] that the
//! writer commits together with others.

use std::{
    path::Path,
    sync::{Arc, OnceLock, atomic::AtomicU64},
};

use kukuri_domain::{AuthorId, TopicId, UnixMs};
use kukuri_ports::{
    Clock, JoinedTopic, StoreError,
    meters::{TimeMeter, Times},
};
use parking_lot::Mutex;
use rusqlite::{Connection, Row, TransactionBehavior};
use tokio::{sync::oneshot, task::spawn_blocking};

use crate::{
    backup,
    clocks::EntryClocks,
    connection,
    convert::{number, to_column},
    error::{file_error, sqlite_error},
    groups,
    limits::TopicLimits,
    migrations,
    names::NamesFile,
    readers::Readers,
    sealing::Sealer,
    sets::SyncSets,
    sql,
    writer::{self, Intake, Write, Written},
};

/// The options for opening a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct OpenOptions {
    /// Nothing is written, no file is made; writing fails with [`StoreError::ReadOnly`].
    pub read_only: bool,
    /// The approximate quota of each topic in bytes, or [`u64::MAX`] for none. With `None`, no
    /// horizon moves.
    pub topic_bytes_max: Option<u64>,
    /// Whether the quota applies only to public topics, so that private ones keep all their events.
    pub exempts_private: bool,
    /// Starts the writer without `secure_delete`, so erased text may remain in the file. This
    /// exists only to measure the cost of that setting.
    pub skips_overwriting: bool,
}

/// An open database. It implements the ports `EventStore` and `TopicBook`. Dropping it without
/// closing loses nothing that was acknowledged.
pub struct Database {
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) sets: Arc<SyncSets>,
    pub(crate) entry_clocks: Arc<EntryClocks>,
    pub(crate) limits: Arc<TopicLimits>,
    /// Seals secrets of private topics, once the profile's keys are known.
    pub(crate) sealer: OnceLock<Sealer>,
    /// Where the names of private topics are kept beside the database, if anywhere.
    pub(crate) names_file: OnceLock<NamesFile>,
    /// The quota of each topic, or `None` if there is none.
    pub(crate) topic_bytes_max: Option<u64>,
    /// Whether private topics are exempt from the quota.
    pub(crate) exempts_private: bool,
    pub(crate) record_lock: tokio::sync::Mutex<()>,
    /// The revision of the topic book, which the writer increments. `None` for a read-only
    /// database.
    pub(crate) revision: Option<Arc<AtomicU64>>,
    /// The joined topics at one revision. Most requests need them, and some several times.
    pub(crate) joined: Mutex<Option<(u64, Vec<JoinedTopic>)>>,
    readers: Readers,
    commits: Arc<TimeMeter>,
    write_access: Mutex<WriteAccess>,
    /// Receives the writer's result when its thread ends.
    writer: tokio::sync::Mutex<Option<oneshot::Receiver<Result<(), StoreError>>>>,
}

/// Whether the database accepts writes.
enum WriteAccess {
    Open(Intake),
    ReadOnly,
    Closed,
}

impl Database {
    /// Opens the database at `path`, in a folder that exists; makes the file (mode 0600) and its
    /// schema when there is none. A file of an earlier schema is copied to
    /// `PATH.schema-N.bak` first; that copy is removed when the database is opened after
    /// [`BACKUP_KEPT_DAYS`](crate::BACKUP_KEPT_DAYS) days. `clock` says when an event was
    /// received.
    ///
    /// # Errors
    /// [`StoreError`]: `NewerSchema` and `Corrupt` leave the file as it is, `ReadOnly` when it
    /// or its folder cannot be written, `DiskFull`.
    pub async fn open(
        path: &Path,
        options: OpenOptions,
        clock: Arc<dyn Clock>,
    ) -> Result<Self, StoreError> {
        if options.read_only {
            Self::open_read_only(path, options, clock).await
        } else {
            Self::open_writable(path, options, clock).await
        }
    }

    async fn open_writable(
        path: &Path,
        options: OpenOptions,
        clock: Arc<dyn Clock>,
    ) -> Result<Self, StoreError> {
        let ceiling = options.topic_bytes_max;
        connection::prepare_file(path).map_err(file_error)?;
        let is_log_left = connection::has_log(path);
        let sets = Arc::new(SyncSets::new(clock.clone()));
        let file = path.to_owned();
        let known = sets.clone();
        let prepared = spawn_blocking(move || {
            let conn = prepared(&file, options)?;
            if options.skips_overwriting {
                conn.pragma_update(None, "secure_delete", false)
                    .map_err(sqlite_error)?;
            }
            record_horizons(&conn, &known).map_err(sqlite_error)?;
            Ok::<_, StoreError>(conn)
        });
        let prepared = prepared.await;
        let conn = prepared.map_err(|panic| StoreError::Other(Box::new(panic)))??;
        backup::forget_old(path, clock.now().unix);
        let entry_clocks: Arc<EntryClocks> = Arc::default();
        let limits: Arc<TopicLimits> = Arc::default();
        let commits: Arc<TimeMeter> = Arc::default();
        let revision: Arc<AtomicU64> = Arc::default();
        let setup = writer::Setup {
            path: path.to_owned(),
            conn,
            sets: sets.clone(),
            entry_clocks: entry_clocks.clone(),
            limits: limits.clone(),
            clock: clock.clone(),
            ceiling,
            exempts_private: options.exempts_private,
            is_log_left,
            commits: commits.clone(),
            revision: revision.clone(),
        };
        let (intake, ended) = writer::start(setup).map_err(file_error)?;
        Ok(Self {
            clock,
            sets,
            entry_clocks,
            limits,
            sealer: OnceLock::new(),
            names_file: OnceLock::new(),
            record_lock: tokio::sync::Mutex::default(),
            topic_bytes_max: shown(ceiling),
            exempts_private: options.exempts_private,
            revision: Some(revision),
            joined: Mutex::default(),
            readers: Readers::new(path, true, &[]),
            commits,
            write_access: Mutex::new(WriteAccess::Open(intake)),
            writer: tokio::sync::Mutex::new(Some(ended)),
        })
    }

    async fn open_read_only(
        path: &Path,
        options: OpenOptions,
        clock: Arc<dyn Clock>,
    ) -> Result<Self, StoreError> {
        connection::check_readable(path).map_err(file_error)?;
        let readers = checked_readers(path).await?;
        let sets = Arc::new(SyncSets::new(clock.clone()));
        let known = sets.clone();
        readers
            .read(move |conn| record_horizons(conn, &known))
            .await?;
        Ok(Self {
            sets,
            entry_clocks: Arc::default(),
            limits: Arc::default(),
            sealer: OnceLock::new(),
            names_file: OnceLock::new(),
            record_lock: tokio::sync::Mutex::default(),
            topic_bytes_max: shown(options.topic_bytes_max),
            exempts_private: options.exempts_private,
            clock,
            revision: None,
            joined: Mutex::default(),
            readers,
            commits: Arc::default(),
            write_access: Mutex::new(WriteAccess::ReadOnly),
            writer: tokio::sync::Mutex::default(),
        })
    }

    /// Returns the durations of the writer's transactions, including failed ones.
    pub fn commit_times(&self) -> Times {
        self.commits.read()
    }

    /// Looks through the whole file for damage, which takes seconds for a large one.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] with the first damage found.
    pub async fn check_integrity(&self) -> Result<(), StoreError> {
        let check = "PRAGMA integrity_check(1)";
        let verdict = self.read(move |conn| conn.query_row(check, [], |row| row.get(0)));
        let verdict: String = verdict.await?;
        match verdict.as_str() {
            "ok" => Ok(()),
            damage => Err(StoreError::Corrupt(damage.into())),
        }
    }

    /// Returns whether the database holds no event and no topic. Only then may a profile count as
    /// new.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn is_unused(&self) -> Result<bool, StoreError> {
        let query = "SELECT EXISTS (SELECT 1 FROM events) OR EXISTS (SELECT 1 FROM topics)
            OR EXISTS (SELECT 1 FROM private_topics)";
        let used = self.read(move |conn| sql::integer(conn, query)).await?;
        Ok(used == 0)
    }

    /// Hands a change to the writer and waits until it is committed.
    pub(crate) async fn write(&self, write: Write) -> Result<Written, StoreError> {
        let intake = match &*self.write_access.lock() {
            WriteAccess::Open(intake) => intake.clone(),
            WriteAccess::ReadOnly => {
                return Err(StoreError::ReadOnly("opened for reading only".into()));
            }
            WriteAccess::Closed => return Err(StoreError::Closed),
        };
        let committed = intake.hand_over(write).await?;
        // Otherwise `close` would wait for this caller, too.
        drop(intake);
        committed.await.map_err(|_| StoreError::Closed)?
    }

    /// Tells the writer who the user is, if there is a writer.
    pub(crate) fn tell_user(&self, user: AuthorId) {
        if let WriteAccess::Open(intake) = &*self.write_access.lock() {
            intake.tell_user(user);
        }
    }

    /// Runs `read` on a reader thread, where it may block on the disk. All of its statements share
    /// one hop to that thread.
    pub(crate) async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Connection) -> rusqlite::Result<T> + Send + 'static,
    ) -> Result<T, StoreError> {
        self.readers.read(read).await
    }

    /// Runs `work` on a thread where it may block.
    pub(crate) async fn work<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, StoreError> {
        self.readers.work(work).await
    }

    /// Fails if the database was closed.
    pub(crate) fn check_open(&self) -> Result<(), StoreError> {
        self.readers.check_open()
    }

    /// Returns the current time in milliseconds, as the columns store it.
    pub(crate) fn now(&self) -> i64 {
        to_column(self.clock.now().unix.0)
    }

    /// Commits the queued writes, checkpoints the log and closes the database. Calls that come
    /// later fail with [`StoreError::Closed`].
    pub(crate) async fn shut(&self) -> Result<(), StoreError> {
        let write_access = std::mem::replace(&mut *self.write_access.lock(), WriteAccess::Closed);
        let mut writer = self.writer.lock().await;
        // First the readers: a query in progress would keep the log from being emptied, and a
        // reader that is the last to close would leave the empty log behind.
        self.readers.close().await;
        // Dropping the sender lets the writer finish.
        drop(write_access);
        match writer.take() {
            None => Ok(()),
            Some(ended) => ended.await.map_err(|_| writer::panicked())?,
        }
    }
}

/// Converts a quota for callers, to whom [`u64::MAX`] is reported as no quota.
fn shown(ceiling: Option<u64>) -> Option<u64> {
    ceiling.filter(|bytes| *bytes < u64::MAX)
}

// Resets a topic's horizon after its quota was raised, so that it fetches the old events that other
// members still have.
const LET_BACK: [&str; 2] = [
    "DELETE FROM spared WHERE topic = ?1",
    "UPDATE topic_totals SET horizon = 0, counted_until = 0, swept_until = 0, spared_bytes = 0
    WHERE topic = ?1",
];

/// Selects the topics that have a horizon, each with whether a quota lower than `?1` moved it.
const MOVED: &str = "SELECT topic, horizon_ceiling < ?1 FROM topic_totals WHERE horizon > 0";

const HORIZONS: &str =
    "SELECT totals.topic, totals.horizon FROM topic_totals totals WHERE totals.horizon > 0";

/// Opens the writer's connection, and migrates the file to the current schema.
fn prepared(path: &Path, options: OpenOptions) -> Result<Connection, StoreError> {
    let mut conn = connection::writer(path).map_err(sqlite_error)?;
    let found = migrations::check(migrations::header(&conn).map_err(sqlite_error)?)?;
    if (1..migrations::known()).contains(&found) {
        backup::make(&conn, path, found)?;
    }
    // The mode is stored in the file's header. Setting it again writes nothing.
    conn.pragma_update(None, "journal_mode", "WAL")
        .map_err(sqlite_error)?;
    if found < migrations::known() {
        migrations::migrate(&mut conn)?;
    }
    if let Some(ceiling) = options.topic_bytes_max {
        let_back(&mut conn, ceiling, options.exempts_private).map_err(sqlite_error)?;
    }
    Ok(conn)
}

fn let_back(conn: &mut Connection, ceiling: u64, exempts_private: bool) -> rusqlite::Result<()> {
    // Take the write lock first, because a transaction that has read cannot wait for it.
    let transaction = conn.transaction_with_behavior(TransactionBehavior::Immediate)?;
    let read = |row: &Row<'_>| Ok((TopicId(row.get(0)?), row.get::<_, bool>(1)?));
    for (topic, is_raised) in sql::rows(&transaction, MOVED, [to_column(ceiling)], read)? {
        if is_raised || exempts_private && groups::holds_private_events(&transaction, topic)? {
            for statement in LET_BACK {
                transaction.execute(statement, [topic.0])?;
            }
        }
    }
    transaction.commit()
}

/// Loads each topic's horizon into the sync sets.
fn record_horizons(conn: &Connection, sets: &SyncSets) -> rusqlite::Result<()> {
    let read = |row: &Row<'_>| Ok((TopicId(row.get(0)?), UnixMs(number(row, 1)?)));
    for (topic, horizon) in sql::rows(conn, HORIZONS, [], read)? {
        sets.forget_before(topic, horizon);
    }
    Ok(())
}

/// Opens readers for a file that has the current schema, or an earlier one that temporary tables
/// can make up for.
async fn checked_readers(path: &Path) -> Result<Readers, StoreError> {
    let readers = Readers::new(path, false, &[]);
    let found = migrations::check(readers.read(migrations::header).await?)?;
    match migrations::missing_in(found) {
        Some([]) => Ok(readers),
        Some(missing) => Ok(Readers::new(path, false, missing)),
        None => Err(StoreError::OlderSchema {
            found,
            known: migrations::known(),
        }),
    }
}
