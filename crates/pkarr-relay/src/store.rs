//! The packets on disk, in SQLite.
//!
//! Owns which packet of a key stays: the newest. What is stored survives the end of the process in any
//! way. All that is here can be had again from its owners, so a damaged file is set aside.

use std::{
    fs, io,
    path::{Path, PathBuf},
    time::Duration,
};

use bytes::Bytes;
use parking_lot::{Mutex, MutexGuard};
use pkarr::{PublicKey, SignedPacket, Timestamp};
use rusqlite::{Connection, ErrorCode, OptionalExtension as _, named_params};
use thiserror::Error;

/// The file in the folder of the packets.
const FILE: &str = "packets.db";

/// "pkar": no other program's file is taken for ours.
const APPLICATION_ID: i32 = 0x706b_6172;

const SCHEMA: &str = "
    CREATE TABLE IF NOT EXISTS packets (
        key BLOB PRIMARY KEY,     -- the public key of its owner
        payload BLOB NOT NULL,    -- signature, timestamp and DNS packet, as the relay protocol sends it
        seen INTEGER NOT NULL     -- when it last came from its owner or from the DHT, in microseconds
    );
    CREATE INDEX IF NOT EXISTS packets_by_seen ON packets (seen);
";

/// Why the store cannot be used.
#[derive(Debug, Error)]
pub enum StoreError {
    /// The folder cannot be made.
    #[error("cannot make the folder {}: {source}", path.display())]
    Folder {
        /// The folder.
        path: PathBuf,
        /// What the system says.
        source: io::Error,
    },
    /// Another process works with the file.
    #[error("another relay uses {}", path.display())]
    InUse {
        /// The file.
        path: PathBuf,
    },
    /// Anything else that SQLite refuses: no right to write, a full disk.
    #[error("{}: {source}", path.display())]
    Database {
        /// The file.
        path: PathBuf,
        /// What SQLite says.
        source: rusqlite::Error,
    },
}

/// What became of a packet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kept {
    /// It is the newest of its key.
    Newest,
    /// A newer one is there, which stays.
    Older,
    /// The packet that it should replace is not the one that is there.
    Unexpected,
}

/// The packets of one folder.
pub(crate) struct Store {
    path: PathBuf,
    max: u32,
    open: Mutex<Open>,
}

struct Open {
    database: Connection,
    count: u32,
}

impl Store {
    /// Opens the packets of `folder`, of which at most `max` stay.
    pub(crate) fn open(folder: &Path, max: u32) -> Result<Self, StoreError> {
        fs::create_dir_all(folder).map_err(|source| StoreError::Folder {
            path: folder.to_owned(),
            source,
        })?;
        let path = folder.join(FILE);
        let opened = match Open::at(&path) {
            Err(error) if is_damaged(&error) => {
                let aside = path.with_extension("db.damaged");
                tracing::warn!(
                    "{} is damaged ({error}); it is now {}, and packets are collected anew",
                    path.display(),
                    aside.display()
                );
                set_aside(&path, &aside).map_err(|source| StoreError::Folder {
                    path: folder.to_owned(),
                    source,
                })?;
                Open::at(&path)
            }
            opened => opened,
        };
        let mut open = opened.map_err(|error| refused(&path, error))?;
        let trimmed = open.trim(max);
        trimmed.map_err(|error| refused(&path, error))?;
        Ok(Self {
            path,
            max,
            open: Mutex::new(open),
        })
    }

    /// Where the packets are.
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// How many packets there are.
    pub(crate) fn count(&self) -> u32 {
        self.lock().count
    }

    /// The packet of a key, with the time at which it was last seen.
    pub(crate) fn get(&self, key: &PublicKey) -> Result<Option<SignedPacket>, StoreError> {
        let found = self.lock().get(key);
        found.map_err(|error| refused(&self.path, error))
    }

    /// Keeps a packet if it is the newest of its key and replaces the one of the time `expected`.
    pub(crate) fn keep(
        &self,
        packet: &SignedPacket,
        expected: Option<u64>,
    ) -> Result<Kept, StoreError> {
        let kept = self.lock().keep(packet, expected, self.max);
        kept.map_err(|error| refused(&self.path, error))
    }

    /// Removes packets that were last seen before `time`, and says how many.
    pub(crate) fn forget_before(&self, time: Timestamp) -> Result<usize, StoreError> {
        let mut open = self.lock();
        let gone = open
            .database
            .prepare_cached("DELETE FROM packets WHERE seen < ?1")
            .and_then(|mut statement| statement.execute([micros(time)]));
        let gone = gone.map_err(|error| refused(&self.path, error))?;
        open.count = open
            .count
            .saturating_sub(u32::try_from(gone).unwrap_or(u32::MAX));
        Ok(gone)
    }

    /// Makes the disk of a test refuse everything, or not.
    #[cfg(test)]
    pub(crate) fn refuse_writes(&self, refuses: bool) {
        let changed = self
            .lock()
            .database
            .pragma_update(None, "query_only", refuses);
        changed.expect("a setting of SQLite");
    }

    fn lock(&self) -> MutexGuard<'_, Open> {
        // A panic rolled its transaction back, so the database is whole.
        self.open.lock()
    }
}

impl Open {
    fn at(path: &Path) -> rusqlite::Result<Self> {
        let database = Connection::open(path)?;
        database.busy_timeout(Duration::from_secs(1))?;
        // One relay for one file. The log of a killed process is read at the next start.
        database.pragma_update(None, "locking_mode", "exclusive")?;
        database.pragma_update_and_check(None, "journal_mode", "wal", |_| Ok(()))?;
        database.pragma_update(None, "synchronous", "normal")?;
        let id: i32 = database.pragma_query_value(None, "application_id", |row| row.get(0))?;
        if id != APPLICATION_ID {
            database.execute_batch(SCHEMA)?;
            database.pragma_update(None, "application_id", APPLICATION_ID)?;
        }
        let sound: String = database.pragma_query_value(None, "quick_check", |row| row.get(0))?;
        if sound != "ok" {
            let error = rusqlite::ffi::Error::new(rusqlite::ffi::SQLITE_CORRUPT);
            return Err(rusqlite::Error::SqliteFailure(error, Some(sound)));
        }
        let count = database.query_row("SELECT count(*) FROM packets", [], |row| row.get(0))?;
        Ok(Self { database, count })
    }

    fn get(&mut self, key: &PublicKey) -> rusqlite::Result<Option<SignedPacket>> {
        let row = self
            .database
            .prepare_cached("SELECT payload, seen FROM packets WHERE key = ?1")?
            .query_row([key.as_bytes()], |row| {
                Ok((row.get::<_, Vec<u8>>(0)?, row.get::<_, i64>(1)?))
            });
        let Some((payload, seen)) = row.optional()? else {
            return Ok(None);
        };
        match SignedPacket::from_relay_payload(key, &Bytes::from(payload)) {
            Ok(mut packet) => {
                packet.set_last_seen(&Timestamp::from(u64::try_from(seen).unwrap_or_default()));
                Ok(Some(packet))
            }
            Err(error) => {
                tracing::warn!(%key, "a packet was damaged on the disk and is removed: {error}");
                self.database
                    .prepare_cached("DELETE FROM packets WHERE key = ?1")?
                    .execute([key.as_bytes()])?;
                self.count = self.count.saturating_sub(1);
                Ok(None)
            }
        }
    }

    fn keep(
        &mut self,
        packet: &SignedPacket,
        expected: Option<u64>,
        max: u32,
    ) -> rusqlite::Result<Kept> {
        let key = packet.public_key();
        let present = self.get(&key)?;
        if let Some(present) = &present {
            if expected.is_some_and(|expected| expected != present.timestamp().as_u64()) {
                return Ok(Kept::Unexpected);
            }
            if present.more_recent_than(packet) {
                return Ok(Kept::Older);
            }
        }
        let is_new = present.is_none();
        let changes = self.database.transaction()?;
        changes
            .prepare_cached(
                "INSERT INTO packets (key, payload, seen) VALUES (:key, :payload, :seen)
                 ON CONFLICT (key) DO UPDATE SET payload = excluded.payload, seen = excluded.seen",
            )?
            .execute(named_params! {
                ":key": key.as_bytes(),
                ":payload": &packet.to_relay_payload()[..],
                ":seen": micros(*packet.last_seen()),
            })?;
        changes.commit()?;
        if is_new {
            self.count += 1;
            self.trim(max)?;
        }
        Ok(Kept::Newest)
    }

    /// Removes the packets that nobody renewed for longest, until no more than `max` are there.
    fn trim(&mut self, max: u32) -> rusqlite::Result<()> {
        let surplus = self.count.saturating_sub(max);
        if surplus > 0 {
            self.database
                .prepare_cached(
                    "DELETE FROM packets WHERE key IN
                     (SELECT key FROM packets ORDER BY seen LIMIT ?1)",
                )?
                .execute([surplus])?;
            self.count = max;
        }
        Ok(())
    }
}

/// SQLite's integers are signed; a time beyond them is far beyond any clock.
fn micros(time: Timestamp) -> i64 {
    i64::try_from(time.as_u64()).unwrap_or(i64::MAX)
}

fn is_damaged(error: &rusqlite::Error) -> bool {
    let code = error.sqlite_error_code();
    matches!(
        code,
        Some(ErrorCode::DatabaseCorrupt | ErrorCode::NotADatabase)
    )
}

fn refused(path: &Path, source: rusqlite::Error) -> StoreError {
    let path = path.to_owned();
    match source.sqlite_error_code() {
        Some(ErrorCode::DatabaseBusy | ErrorCode::DatabaseLocked) => StoreError::InUse { path },
        _ => StoreError::Database { path, source },
    }
}

/// Moves the file away, and removes its log, which belongs to no other file.
fn set_aside(path: &Path, aside: &Path) -> io::Result<()> {
    fs::rename(path, aside)?;
    for end in ["-wal", "-shm"] {
        let mut log = path.as_os_str().to_owned();
        log.push(end);
        match fs::remove_file(log) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests;
