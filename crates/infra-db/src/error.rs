//! Converts SQLite's failures into errors that a caller can act on.
//!
//! Owns the mapping from SQLite's result codes to `StoreError`. Must never hide the cause:
//! rusqlite's error stays the source.

use std::{io, path::Path, sync::Arc};

use kukuri_ports::StoreError;

use crate::room::check_room;

// Primary result codes of SQLite (https://www.sqlite.org/rescode.html).
const PERM: i32 = 3;
const READONLY: i32 = 8;
const IOERR: i32 = 10;
const CORRUPT: i32 = 11;
const FULL: i32 = 13;
const CANTOPEN: i32 = 14;
const NOTADB: i32 = 26;
// Extended result codes that are more specific than their primary code, `IOERR`.
const IOERR_SHORT_READ: i32 = 522;
const IOERR_SHMSIZE: i32 = 4_874;
const IOERR_CORRUPTFS: i32 = 8_458;

/// Classifies an error of SQLite. It takes an `Arc`, because the callers of a failed transaction
/// share one error.
pub(crate) fn sqlite_error(error: impl Into<Arc<rusqlite::Error>>) -> StoreError {
    use rusqlite::Error;

    let error: Arc<Error> = error.into();
    let variant: Variant = match &*error {
        Error::SqliteFailure(failure, _) => variant_of_code(failure.extended_code),
        // A column that does not hold what our schema puts there.
        Error::FromSqlConversionFailure(..)
        | Error::IntegralValueOutOfRange(..)
        | Error::Utf8Error(..)
        | Error::InvalidColumnType(..) => StoreError::Corrupt,
        _ => StoreError::Other,
    };
    variant(Box::new(error))
}

/// Classifies an error from writing to the database at `path`. After an I/O error, it tests whether
/// the disk is full.
pub(crate) fn write_error(path: &Path, error: rusqlite::Error) -> WriteError {
    let is_of_the_disk = matches!(&error, rusqlite::Error::SqliteFailure(failure, _)
        if failure.extended_code & 0xff == IOERR);
    let is_full = is_of_the_disk && matches!(check_room(path), Err(StoreError::DiskFull(_)));
    let error = Arc::new(error);
    WriteError { error, is_full }
}

/// The reason why a batch of changes was not written.
#[derive(Debug)]
pub(crate) struct WriteError {
    error: Arc<rusqlite::Error>,
    /// Whether the disk is full although SQLite reported another I/O error.
    is_full: bool,
}

impl WriteError {
    /// Returns the error for one of the batch's callers.
    pub(crate) fn told(&self) -> StoreError {
        if self.is_full {
            StoreError::DiskFull(Box::new(self.error.clone()))
        } else {
            sqlite_error(self.error.clone())
        }
    }
}

/// Whether the disk is full or takes no writes.
pub(crate) fn is_unwritable(error: &rusqlite::Error) -> bool {
    error.sqlite_error().is_some_and(|it| {
        it.extended_code == IOERR_SHMSIZE
            || matches!(it.extended_code & 0xff, FULL | PERM | READONLY | CANTOPEN)
    })
}

/// Classifies an error of the file system.
pub(crate) fn file_error(error: io::Error) -> StoreError {
    variant_of_io(error.kind())(Box::new(error))
}

type Variant = fn(Box<dyn std::error::Error + Send + Sync>) -> StoreError;

fn variant_of_code(code: i32) -> Variant {
    match code {
        IOERR_SHMSIZE => StoreError::DiskFull,
        IOERR_SHORT_READ | IOERR_CORRUPTFS => StoreError::Corrupt,
        _ => match code & 0xff {
            FULL => StoreError::DiskFull,
            PERM | READONLY | CANTOPEN => StoreError::ReadOnly,
            CORRUPT | NOTADB => StoreError::Corrupt,
            _ => StoreError::Other,
        },
    }
}

fn variant_of_io(kind: io::ErrorKind) -> Variant {
    match kind {
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => StoreError::DiskFull,
        io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem => StoreError::ReadOnly,
        _ => StoreError::Other,
    }
}
