//! Stores the changes to a private topic.
//!
//! Owns the order of its statements and the rows of its secrets, which arrive sealed. Must never
//! leave a copy of a forgotten secret in the file, so SQLite overwrites what it frees. The writer
//! empties the write-ahead log afterwards.

use kukuri_domain::{TopicId, VerifiedEvent, topic::GroupId};
use kukuri_ports::GroupSecretName;
use rusqlite::{Connection, params};

use crate::{convert::secret_columns, groups::SealedSecret, sql};

const RECORD_STATEMENT: &str = "
    INSERT OR IGNORE INTO statements (topic, place, id)
    VALUES (?1, 1 + COALESCE(
        (SELECT place FROM statements WHERE topic = ?1 ORDER BY place DESC LIMIT 1), 0), ?2)";

const RECORD_GROUP: &str = "INSERT OR IGNORE INTO private_topics (topic, group_id) VALUES (?1, ?2)";

const FORGET: &str = "DELETE FROM topic_secrets WHERE topic = ?1 AND kind = ?2 AND name = ?3";

const LEARN: &str = "
    INSERT OR IGNORE INTO topic_secrets (topic, kind, name, sealed) VALUES (?1, ?2, ?3, ?4)";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[RECORD_STATEMENT, FORGET];

/// Records the statements, which are already stored as events. Then deletes and adds secrets.
pub(super) fn change(
    conn: &Connection,
    (topic, group): (TopicId, GroupId),
    statements: &[VerifiedEvent],
    learned: &[SealedSecret],
    forgotten: &[GroupSecretName],
) -> rusqlite::Result<()> {
    sql::execute(conn, RECORD_GROUP, [topic.0, group.0])?;
    for statement in statements {
        sql::execute(conn, RECORD_STATEMENT, [topic.0, statement.id().0])?;
    }
    for name in forgotten {
        let (kind, name) = secret_columns(name);
        sql::execute(conn, FORGET, params![topic.0, kind, name])?;
    }
    for SealedSecret { name, sealed } in learned {
        let (kind, name) = secret_columns(name);
        sql::execute(conn, LEARN, params![topic.0, kind, name, sealed])?;
    }
    Ok(())
}
