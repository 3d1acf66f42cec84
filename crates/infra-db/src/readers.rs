//! The pool of read-only connections.
//!
//! Limits their number, and runs each read on a thread where it may block on the disk. Must never
//! write, nor keep a connection from closing: each read returns its connection, even if its caller
//! has gone.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use kukuri_ports::StoreError;
use parking_lot::Mutex;
use rusqlite::Connection;
use tokio::sync::Semaphore;

use crate::{
    connection,
    error::sqlite_error,
    threads::{THREADS, Threads},
};

/// The connections to one file, each opened on first use.
pub(crate) struct Readers {
    file: Arc<File>,
    threads: Threads,
    /// Holds one permit for each connection. `close` closes it.
    room: Arc<Semaphore>,
}

struct File {
    path: PathBuf,
    /// Whether this process writes to it.
    has_writer: bool,
    /// The SQL that creates each connection's temporary tables.
    tables: &'static [&'static str],
    /// The connections that are not in use.
    idle: Mutex<Vec<Connection>>,
}

impl File {
    fn take(&self) -> rusqlite::Result<Connection> {
        // A separate statement, so that the lock is released before a new connection is opened.
        let idle = self.idle.lock().pop();
        if let Some(conn) = idle {
            return Ok(conn);
        }
        let conn = if self.has_writer {
            connection::reader(&self.path, false)?
        } else {
            connection::reader_on_any_disk(&self.path)?
        };
        for tables in self.tables {
            conn.execute_batch(tables)?;
        }
        Ok(conn)
    }
}

impl Readers {
    /// Creates the pool. Each connection runs the SQL in `tables` to create its temporary tables.
    pub(crate) fn new(path: &Path, has_writer: bool, tables: &'static [&'static str]) -> Self {
        let file = File {
            path: path.to_owned(),
            has_writer,
            tables,
            idle: Mutex::default(),
        };
        Self {
            file: Arc::new(file),
            threads: Threads::default(),
            room: Arc::new(Semaphore::new(THREADS)),
        }
    }

    /// Runs `read` on a connection of the pool. Waits while all connections are in use.
    ///
    /// # Errors
    /// [`StoreError::Closed`] after [`Readers::close`], and what the database says.
    pub(crate) async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Connection) -> rusqlite::Result<T> + Send + 'static,
    ) -> Result<T, StoreError> {
        let room = self.room.clone().acquire_owned().await;
        let room = room.map_err(|_| StoreError::Closed)?;
        let file = self.file.clone();
        let reading = self.threads.run(move || {
            let conn = file.take()?;
            let found = read(&conn);
            file.idle.lock().push(conn);
            // Release the permit last: `close` waits for it, and expects the connection back in the
            // pool.
            drop(room);
            found
        });
        reading.await?.map_err(sqlite_error)
    }

    /// Runs slow `work` that needs no connection.
    ///
    /// # Errors
    /// [`StoreError::Other`] if it panicked.
    pub(crate) async fn work<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, StoreError> {
        self.threads.run(work).await
    }

    /// Fails if the pool has been closed.
    pub(crate) fn check_open(&self) -> Result<(), StoreError> {
        if self.room.is_closed() {
            Err(StoreError::Closed)
        } else {
            Ok(())
        }
    }

    /// Closes all connections, after the reads in progress. Later reads fail.
    pub(crate) async fn close(&self) {
        // Once all permits are taken, no read is running. An error means that the pool is already
        // closed.
        if let Ok(_all) = self.room.acquire_many(THREADS as u32).await {
            self.room.close();
            self.file.idle.lock().clear();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use futures_util::FutureExt as _;

    use super::*;

    fn readers(home: &tempfile::TempDir) -> Readers {
        let path = home.path().join("kukuri.db");
        connection::prepare_file(&path).expect("a file");
        Readers::new(&path, false, &[])
    }

    fn one(conn: &Connection) -> rusqlite::Result<i64> {
        crate::sql::integer(conn, "SELECT 1")
    }

    #[tokio::test]
    async fn closing_waits_for_a_read_whose_caller_is_gone() {
        let home = tempfile::tempdir().expect("a temporary folder");
        let readers = readers(&home);
        let (begun, has_begun) = mpsc::channel();
        let (go_on, may_go_on) = mpsc::channel();
        let mut reading = Box::pin(readers.read(move |conn| {
            begun.send(()).expect("the test waits");
            may_go_on.recv().expect("the test goes on");
            one(conn)
        }));
        assert!(reading.as_mut().now_or_never().is_none());
        has_begun.recv().expect("it reads");
        drop(reading);

        let mut closing = Box::pin(readers.close());
        assert!(closing.as_mut().now_or_never().is_none());
        go_on.send(()).expect("it still reads");
        closing.await;
        assert!(matches!(readers.read(one).await, Err(StoreError::Closed)));
        assert!(matches!(readers.check_open(), Err(StoreError::Closed)));
        assert!(readers.file.idle.lock().is_empty());
        // Closing them again does nothing.
        readers.close().await;
    }

    #[tokio::test]
    async fn a_connection_is_used_again_after_an_error() {
        let home = tempfile::tempdir().expect("a temporary folder");
        let readers = readers(&home);
        let failed = readers.read(|conn| conn.execute_batch("SELECT nothing"));
        assert!(matches!(failed.await, Err(StoreError::Other(_))));
        assert_eq!(readers.read(one).await.expect("a number"), 1);
        assert_eq!(readers.file.idle.lock().len(), 1);
    }

    #[tokio::test]
    async fn a_reader_cannot_write() {
        let home = tempfile::tempdir().expect("a temporary folder");
        let readers = readers(&home);
        let refused = readers.read(|conn| conn.execute_batch("CREATE TABLE a (b)"));
        assert!(matches!(refused.await, Err(StoreError::ReadOnly(_))));
    }
}
