//! The SeaORM entities, and the function that runs their queries.
//!
//! Each table that is read row by row has an entity. SeaORM builds the statement and the models,
//! but the statement runs on our own connections. SeaORM's driver would need a connection of its
//! own, and would log each statement with its values. Entities must never leave this crate;
//! `convert` turns them into the domain's types.

pub(crate) mod dht_node;
pub(crate) mod known_peer;
pub(crate) mod topic;

use rusqlite::{Connection, Row, params_from_iter, types};
use sea_orm::{
    DbBackend, EntityTrait, FromQueryResult, ProxyRow, QueryResult, QueryTrait as _, Select,
    Statement, Value,
};

use crate::{
    convert::to_column,
    sql::{self, damaged},
};

/// The rows that a query by entity finds.
pub(crate) fn all<E: EntityTrait>(
    conn: &Connection,
    query: &Select<E>,
) -> rusqlite::Result<Vec<E::Model>> {
    let Statement { sql, values, .. } = query.build(DbBackend::Sqlite);
    let values = values.into_iter().flatten().map(parameter);
    let values = values.collect::<rusqlite::Result<Vec<_>>>()?;
    sql::rows(conn, &sql, params_from_iter(values), model)
}

/// A value of a query, as SQLite takes it.
fn parameter(value: Value) -> rusqlite::Result<types::Value> {
    Ok(match value {
        Value::Bytes(Some(bytes)) => bytes.into(),
        Value::String(Some(text)) => text.into(),
        Value::BigInt(Some(number)) => number.into(),
        // SeaORM passes the value of `limit` in this form.
        Value::BigUnsigned(Some(number)) => to_column(number).into(),
        other => {
            let cause = format!("no query has a parameter such as {other:?}");
            return Err(rusqlite::Error::ToSqlConversionFailure(cause.into()));
        }
    })
}

/// The model of a row. Its whole numbers are `i64`, as those of SQLite.
fn model<M: FromQueryResult>(row: &Row<'_>) -> rusqlite::Result<M> {
    let mut columns = ProxyRow::default();
    let statement: &rusqlite::Statement<'_> = row.as_ref();
    for (column, name) in statement.column_names().enumerate() {
        let value = match row.get::<_, types::Value>(column)? {
            types::Value::Null => Value::String(None),
            types::Value::Integer(number) => number.into(),
            types::Value::Real(number) => number.into(),
            types::Value::Text(text) => text.into(),
            types::Value::Blob(bytes) => bytes.into(),
        };
        columns.values.insert(name.to_owned(), value);
    }
    M::from_query_result(&QueryResult::from(columns), "").map_err(damaged)
}

#[cfg(test)]
mod tests {
    use sea_orm::{ColumnTrait as _, QueryFilter as _, QuerySelect as _};

    use super::*;

    fn dht_nodes() -> Connection {
        let conn = Connection::open_in_memory().expect("a database");
        let nodes = "CREATE TABLE dht_nodes (place, address);
            INSERT INTO dht_nodes VALUES (1, 'a'), (2, 'b'), (3, 'c')";
        conn.execute_batch(nodes).expect("three nodes");
        conn
    }

    #[test]
    fn a_query_has_its_parameters_and_its_limit() {
        let query = dht_node::Entity::find()
            .filter(dht_node::Column::Address.ne("a"))
            .filter(dht_node::Column::Place.lt(9_i64))
            .limit(1);
        let found = all(&dht_nodes(), &query).expect("found");
        let expected = dht_node::Model {
            place: 2,
            address: "b".into(),
        };
        assert_eq!(found, [expected]);
    }

    #[test]
    fn a_row_that_does_not_fit_its_model_is_damaged() {
        let conn = dht_nodes();
        for broken in ["place = 'two'", "place = NULL", "address = x'00'"] {
            let broken = format!("UPDATE dht_nodes SET {broken} WHERE address = 'b'");
            conn.execute_batch(&broken).expect("changed");
            let found = all(&conn, &dht_node::Entity::find());
            let error = crate::error::sqlite_error(found.expect_err("it does not fit"));
            assert!(
                matches!(error, kukuri_ports::StoreError::Corrupt(_)),
                "{error:?}"
            );
            conn.execute_batch("UPDATE dht_nodes SET place = 2, address = 'b' WHERE rowid = 2")
                .expect("changed back");
        }
    }
}
