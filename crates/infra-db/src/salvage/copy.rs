//! A copy of a damaged database that SQLite opens.
//!
//! Owns the repair of the first page, without which SQLite finds no table
//! (<https://www.sqlite.org/fileformat2.html>). Must never write to the damaged file itself.

use std::{
    fs::{self, File},
    io::{self, Read as _, Seek as _, SeekFrom, Write as _},
    path::{Path, PathBuf},
};

use kukuri_ports::StoreError;
use rusqlite::Connection;

use crate::{
    connection::{self, beside},
    copying::DatabaseCopy,
    error::{file_error, sqlite_error},
    sql,
};

/// SQLite's default, which kukuri never changes.
const PAGE_BYTES: usize = 4_096;

/// The file's header, with which the first page begins.
const HEADER_BYTES: usize = 100;

/// The first byte of a page of a table.
const INTERIOR: u8 = 0x05;
const LEAF: u8 = 0x0d;

/// More pages than the schema has, and few enough for keys of one byte.
const SCHEMA_PAGES_MAX: usize = 127;

/// The open copy. Dropping it removes the file.
pub(super) struct OpenCopy {
    pub(super) conn: Connection,
    /// Whether the first page had to be made anew.
    pub(super) is_repaired: bool,
    // Dropped in this order, after the connection.
    _logs: Logs,
    _copy: DatabaseCopy,
}

/// Removes what SQLite has left beside the copy at this path.
struct Logs(PathBuf);

impl Logs {
    fn remove(&self) {
        for ending in ["-wal", "-shm"] {
            // SQLite removes both itself, unless the file did not open.
            let _ = fs::remove_file(beside(&self.0, ending));
        }
    }
}

impl Drop for Logs {
    fn drop(&mut self) {
        self.remove();
    }
}

impl OpenCopy {
    /// Copies a database that nobody has open.
    pub(super) fn of(database: &Path) -> Result<Self, StoreError> {
        let copy = DatabaseCopy::begin(database)?;
        let logs = Logs(copy.path.clone());
        let open = |repairs: bool| {
            logs.remove();
            copy_pages(database, &copy.path, repairs).map_err(file_error)?;
            let conn = Connection::open(&copy.path).map_err(sqlite_error)?;
            // `writable_schema` makes SQLite tolerate a truncated file and a damaged schema.
            let lenient = "PRAGMA writable_schema = ON; PRAGMA cell_size_check = ON";
            conn.execute_batch(lenient).map_err(sqlite_error)?;
            let schema = sql::integer(&conn, "SELECT COUNT(sql) FROM sqlite_schema");
            Ok::<_, StoreError>((conn, schema.is_ok_and(|objects| objects > 0)))
        };
        let (conn, is_repaired) = match open(false).ok().filter(|(_, has_schema)| *has_schema) {
            Some((conn, _)) => (conn, false),
            None => (open(true)?.0, true),
        };
        Ok(Self {
            conn,
            is_repaired,
            _logs: logs,
            _copy: copy,
        })
    }
}

/// Copies the file and its log. An unreadable page is filled with zeros.
fn copy_pages(from: &Path, to: &Path, repairs: bool) -> io::Result<()> {
    let mut source = File::open(from)?;
    let mut target = File::create(to)?;
    let pages = source.metadata()?.len().div_ceil(PAGE_BYTES as u64);
    let mut page = Vec::with_capacity(PAGE_BYTES);
    let mut schema_pages = Vec::new();
    for index in 0..pages {
        page.clear();
        source.seek(SeekFrom::Start(index * PAGE_BYTES as u64))?;
        if let Err(error) = (&source).take(PAGE_BYTES as u64).read_to_end(&mut page) {
            tracing::warn!(%error, index, "failed to read a page of the database");
        }
        page.resize(PAGE_BYTES, 0);
        target.write_all(&page)?;
        schema_pages.extend(first_schema_row(&page).zip(u32::try_from(index + 1).ok()));
    }
    if repairs {
        // A table has to come before its indexes.
        schema_pages.sort_unstable();
        let numbers = schema_pages.iter().map(|(_, number)| *number);
        target.rewind()?;
        target.write_all(&first_page(&Vec::from_iter(numbers.take(SCHEMA_PAGES_MAX))))?;
    }
    if connection::has_log(from) {
        fs::copy(beside(from, "-wal"), beside(to, "-wal"))?;
    }
    Ok(())
}

/// The number of the first row of a page, if it is a leaf of `sqlite_schema`. The first column of such
/// a row is the text `table` or `index`.
fn first_schema_row(page: &[u8]) -> Option<u64> {
    /// The serial type of a text of five bytes.
    const FIVE_LETTERS: u64 = 13 + 2 * 5;

    let &[LEAF, _, _, _, _, _, _, _, high, low, ..] = page else {
        return None;
    };
    let cell = page.get(usize::from(u16::from_be_bytes([high, low]))..)?;
    let (_payload_bytes, cell) = varint(cell)?;
    let (row, record) = varint(cell)?;
    let (header_bytes, types) = varint(record)?;
    let body = record.get(usize::try_from(header_bytes).ok()?..)?;
    let is_schema = body.starts_with(b"table") || body.starts_with(b"index");
    (is_schema && varint(types)?.0 == FIVE_LETTERS).then_some(row)
}

/// A number of up to eight bytes in SQLite's encoding, and the bytes after it.
fn varint(bytes: &[u8]) -> Option<(u64, &[u8])> {
    let last = bytes.iter().take(8).position(|byte| byte & 0x80 == 0)?;
    let (number, rest) = bytes.split_at(last + 1);
    let add = |sum: u64, byte: &u8| (sum << 7) | u64::from(byte & 0x7f);
    Some((number.iter().fold(0, add), rest))
}

/// Builds a first page: a header without a page count, so that SQLite uses the file's size, and a
/// root of `sqlite_schema` that points to these leaves.
fn first_page(leaves: &[u32]) -> Vec<u8> {
    let mut page = vec![0; PAGE_BYTES];
    let mut put = |at: usize, bytes: &[u8]| page[at..at + bytes.len()].copy_from_slice(bytes);
    let short = |number: usize| u16::try_from(number).expect("within a page").to_be_bytes();
    put(0, b"SQLite format 3\0");
    put(16, &short(PAGE_BYTES));
    // The versions of the format, no reserved bytes, and three constants.
    put(18, &[1, 1, 0, 64, 32, 32]);
    // The format of the schema, and UTF-8.
    put(44, &4_u32.to_be_bytes());
    put(56, &1_u32.to_be_bytes());
    let mut content = PAGE_BYTES;
    match leaves.split_last() {
        None => put(HEADER_BYTES, &[LEAF]),
        Some((last, others)) => {
            put(HEADER_BYTES, &[INTERIOR]);
            put(HEADER_BYTES + 3, &short(others.len()));
            put(HEADER_BYTES + 8, &last.to_be_bytes());
            // Each cell holds a page number and a key. Any keys will do, since a full scan ignores
            // them.
            for (key, leaf) in (0_u8..).zip(others) {
                content -= 5;
                put(content, &leaf.to_be_bytes());
                put(content + 4, &[key]);
                put(HEADER_BYTES + 12 + 2 * usize::from(key), &short(content));
            }
        }
    }
    put(HEADER_BYTES + 5, &short(content));
    page
}
