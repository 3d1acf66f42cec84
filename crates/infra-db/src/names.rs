//! The names of private topics, in a file of their own that outlasts the database.
//!
//! Each line is the id of a topic, a blank and a name. Must never remove a line: a name that is
//! forgotten would join the public topic of that name.

use std::{
    fmt::Write as _,
    fs,
    io::{self, Write as _},
    path::{Path, PathBuf},
};

use kukuri_domain::{TopicId, TopicName, topic::GroupId};
use kukuri_ports::{RememberedNames, StoreError, StoredGroup, founded_name};
use rusqlite::{Connection, Row};

use crate::{
    connection,
    convert::signed_event,
    database::Database,
    error::{file_error, sqlite_error},
    sql,
};

/// The line which says that a database was lost before its names were kept.
const GAP: &str = "unknown";

const NAMES: &str = "SELECT topic, name FROM private_names ORDER BY position";

const FOUNDS: &str = "SELECT e.* FROM private_topics p CROSS JOIN events e ON e.id = p.group_id";

/// The file of names of one profile. Its methods block, and whoever writes holds the profile's lock.
#[derive(Debug, Clone)]
pub struct NamesFile(pub PathBuf);

impl NamesFile {
    /// Makes the file unless it exists. With `has_gaps`, it says that any name may have been private.
    ///
    /// # Errors
    /// [`StoreError`].
    pub fn begin(&self, has_gaps: bool) -> Result<(), StoreError> {
        match (self.0.exists(), has_gaps) {
            (true, _) => Ok(()),
            (false, true) => self.append(&format!("{GAP}\n")),
            (false, false) => self.append(""),
        }
    }

    /// Adds the names of a database that is closed.
    ///
    /// # Errors
    /// [`StoreError`].
    pub fn add_from(&self, database: &Path) -> Result<(), StoreError> {
        let conn = connection::reader(database, true).map_err(sqlite_error)?;
        self.add(all_names(&conn).map_err(sqlite_error)?)
    }

    /// A line that does not parse is one that a crash cut short, and its name is added again.
    pub(crate) fn read(&self) -> Result<RememberedNames, StoreError> {
        let bytes = match fs::read(&self.0) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            read => read.map_err(file_error)?,
        };
        let text = String::from_utf8_lossy(&bytes);
        let parse = |line: &str| {
            let (id, name) = line.split_once(' ')?;
            Some((id.parse().ok()?, TopicName::kept(name).ok()?))
        };
        Ok(RememberedNames {
            names: text.lines().filter_map(parse).collect(),
            has_gaps: text.lines().any(|line| line == GAP),
        })
    }

    fn add(&self, names: Vec<(TopicId, TopicName)>) -> Result<(), StoreError> {
        let mut known = self.read()?.names;
        let mut lines = String::new();
        for named in names {
            if !known.contains(&named) {
                // Write the line break first, to end a line that a crash cut short.
                write!(lines, "\n{} {}", named.0, named.1.as_str()).expect("a text takes all");
                known.push(named);
            }
        }
        if lines.is_empty() {
            self.begin(false)
        } else {
            self.append(&lines)
        }
    }

    fn append(&self, text: &str) -> Result<(), StoreError> {
        let append = || {
            connection::prepare_file(&self.0)?;
            let mut file = fs::File::options().append(true).open(&self.0)?;
            file.write_all(text.as_bytes())?;
            file.sync_all()
        };
        append().map_err(file_error)
    }
}

impl Database {
    /// Reads remembered names from this file. A database that is open for writing also adds its names
    /// there, now and whenever it gets one.
    pub async fn keep_names_in(&self, file: NamesFile, is_read_only: bool) {
        self.names_file.get_or_init(|| file);
        if !is_read_only {
            self.save_names().await;
        }
    }

    /// A failure is only logged: the database has the names, and the next call tries again.
    pub(crate) async fn save_names(&self) {
        let Some(file) = self.names_file.get().cloned() else {
            return;
        };
        let saved = self.read(move |conn| Ok(file.add(all_names(conn)?))).await;
        if let Err(error) = saved.and_then(|added| added) {
            tracing::warn!(%error, "failed to keep the names of private topics outside the database");
        }
    }
}

/// The names that private topics have or had on this profile, oldest first.
pub(crate) fn private_names(conn: &Connection) -> rusqlite::Result<Vec<(TopicId, TopicName)>> {
    sql::rows(conn, NAMES, [], |row| named(row, 0))
}

/// The columns `topic` and `name`, from `column` on.
pub(crate) fn named(row: &Row<'_>, column: usize) -> rusqlite::Result<(TopicId, TopicName)> {
    let name = TopicName::kept(&row.get::<_, String>(column + 1)?).map_err(sql::damaged)?;
    Ok((TopicId(row.get(column)?), name))
}

/// Returns the names with which the private topics were founded, and then the [`private_names`].
fn all_names(conn: &Connection) -> rusqlite::Result<Vec<(TopicId, TopicName)>> {
    let founds = sql::rows(conn, FOUNDS, [], signed_event)?.into_iter();
    let founded = founds.filter_map(|found| {
        let mut group = StoredGroup::new(GroupId(found.id().0));
        group.statements.push(found);
        Some((group.group.local_id(), founded_name(&group)?))
    });
    Ok(founded.chain(private_names(conn)?).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_only_added_also_after_a_line_that_was_cut_short() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let file = NamesFile(folder.path().join("kukuri.names"));
        let named = |byte, name: &str| (TopicId([byte; 32]), name.parse().expect("a name"));
        file.begin(true).expect("made");
        file.add(vec![named(1, "family")]).expect("written");
        file.append("\n0202").expect("written");
        file.add(vec![named(2, "家族"), named(1, "family")])
            .expect("written");
        file.begin(false).expect("it exists");
        let expected = RememberedNames {
            names: vec![named(1, "family"), named(2, "家族")],
            has_gaps: true,
        };
        assert_eq!(file.read().expect("read"), expected);
    }
}
