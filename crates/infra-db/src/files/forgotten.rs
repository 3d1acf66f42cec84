//! The files that the user never wants again.

use std::cmp::Reverse;

use kukuri_domain::{UnixMs, file::FileHash};
use kukuri_ports::ForgottenFile;
use rusqlite::{Connection, Row, params};

use super::file_id;
use crate::{
    convert::{blobs_column, number, to_column},
    sql,
};

const ALL: &str = "SELECT seq, hash, size, name, at FROM forgotten_files";

const AMONG: &str = "
    SELECT seq, hash, size, name, at FROM forgotten_files
    WHERE hash IN (SELECT unhex(wanted.value) FROM json_each(?1) wanted)";

const ADD: &str =
    "INSERT OR IGNORE INTO forgotten_files (hash, size, name, at) VALUES (?1, ?2, ?3, ?4)";

const REMOVE: &str = "DELETE FROM forgotten_files WHERE hash = ?1";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[AMONG, REMOVE];

/// See `FileIndex::forgotten_files`.
pub(crate) fn list(
    conn: &Connection,
    among: Option<&[FileHash]>,
) -> rusqlite::Result<Vec<ForgottenFile>> {
    let mut files = match among {
        Some(hashes) => {
            let hashes = blobs_column(hashes.iter().map(|hash| hash.0.as_slice()));
            sql::rows(conn, AMONG, [hashes], numbered)?
        }
        None => sql::rows(conn, ALL, [], numbered)?,
    };
    files.sort_by_key(|(seq, file)| Reverse((file.at, *seq)));
    Ok(files.into_iter().map(|(_, file)| file).collect())
}

/// Adds files to the list. A file that is already listed stays unchanged.
pub(crate) fn add(conn: &Connection, files: &[ForgottenFile]) -> rusqlite::Result<()> {
    for ForgottenFile { file, name, at } in files {
        let values = params![file.hash().0, to_column(file.size()), name, to_column(at.0)];
        sql::execute(conn, ADD, values)?;
    }
    Ok(())
}

/// Removes a file from the list. Returns whether it was listed.
pub(crate) fn remove(conn: &Connection, hash: FileHash) -> rusqlite::Result<bool> {
    Ok(sql::execute(conn, REMOVE, [hash.0])? > 0)
}

fn numbered(row: &Row<'_>) -> rusqlite::Result<(i64, ForgottenFile)> {
    let file = ForgottenFile {
        file: file_id(row, 1)?,
        name: row.get(3)?,
        at: UnixMs(number(row, 4)?),
    };
    Ok((row.get(0)?, file))
}
