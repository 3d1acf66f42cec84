//! Runs SQL statements.
//!
//! Each statement is prepared once for each connection. Must never begin or end a transaction.

use kukuri_ports::Source;
use rusqlite::{Connection, OptionalExtension as _, Params, Row, types::Type};

/// Runs a statement without rows; returns how many it changed.
pub(crate) fn execute(
    conn: &Connection,
    sql: &str,
    values: impl Params,
) -> rusqlite::Result<usize> {
    conn.prepare_cached(sql)?.execute(values)
}

/// Runs a query and maps each row with `read`.
pub(crate) fn rows<T>(
    conn: &Connection,
    sql: &str,
    values: impl Params,
    read: impl FnMut(&Row<'_>) -> rusqlite::Result<T>,
) -> rusqlite::Result<Vec<T>> {
    conn.prepare_cached(sql)?.query_map(values, read)?.collect()
}

/// Runs a query and maps its first row, if there is one, with `read`.
pub(crate) fn first<T>(
    conn: &Connection,
    sql: &str,
    values: impl Params,
    read: impl FnOnce(&Row<'_>) -> rusqlite::Result<T>,
) -> rusqlite::Result<Option<T>> {
    let mut statement = conn.prepare_cached(sql)?;
    statement.query_row(values, read).optional()
}

/// The first column of the only row.
pub(crate) fn integer(conn: &Connection, sql: &str) -> rusqlite::Result<i64> {
    conn.prepare_cached(sql)?.query_row([], |row| row.get(0))
}

/// Builds the error for a row whose values do not fit the schema.
pub(crate) fn damaged(cause: impl Into<Source>) -> rusqlite::Error {
    rusqlite::Error::FromSqlConversionFailure(0, Type::Null, cause.into())
}
