//! Reads what is left of a damaged database.
//!
//! Reads only the tables from which all others derive, and uses no index. Must never stop at the first
//! damage, and never give out a secret that does not open.

mod copy;

use std::{
    collections::{BTreeMap, HashMap},
    path::Path,
};

use kukuri_domain::{
    AuthorId, Epoch, PeerId, SignedEvent, TopicId, UnixMs,
    topic::{GroupId, Visibility},
};
use kukuri_ports::{
    FileChange, FileKey, JoinedTopic, KnownPeer, Salvage, SalvagedEvents, SecretBytes, StoreError,
    StoredGroup,
};
use rusqlite::{Connection, Row};

use crate::{
    convert::{addresses, number, secret_name, signed_event, visibility_column},
    files::{self, file_key},
    groups::{self, SealedSecret},
    names::{NamesFile, named},
    sealing::Sealer,
    sql,
};
use copy::OpenCopy;

/// Events that are read at once.
const BATCH_EVENTS: usize = 1_000;

/// The number of consecutive unreadable rows of `events` after which the rest of the table counts
/// as lost.
const GAP_ROWS_MAX: u32 = 200_000;

/// Reads a database that nobody has open, by way of a copy beside it. `key` is the profile's database key.
/// [`Salvage::is_damaged`] tells only of damage in what was read. Blocks.
///
/// # Errors
/// [`StoreError`] if the copy cannot be made.
pub fn salvage(
    database: &Path,
    names: &NamesFile,
    key: &SecretBytes,
) -> Result<(Salvage, SalvagedEvents), StoreError> {
    let copy = OpenCopy::of(database)?;
    let events = Events {
        rows: event_rows(&copy.conn),
        copy,
    };
    let mut tables = Tables {
        conn: &events.copy.conn,
        has_bad_rows: false,
    };
    let (joined, has_all_joined) = tables.read_all("topics", "id", joined_topic);
    let (private_names, has_all_names) =
        tables.read_all("private_names", "position", |row| named(row, 1));
    let mut salvage = Salvage {
        joined,
        names: private_names,
        has_all_names: has_all_joined && has_all_names,
        remembered: names.read()?,
        shut_out: tables.read("shut_out", "topic, author", |row| {
            Ok((TopicId(row.get(0)?), AuthorId(row.get(1)?)))
        }),
        peers: tables.read("known_peers", "topic, peer", known_peer),
        muted: tables.read("muted", "author", |row| row.get(0).map(AuthorId)),
        files: (tables.read("file_records", "hash, size, topic", whole_file)).concat(),
        // Without the list, a forgotten file may be fetched again.
        forgotten: files::forgotten::list(tables.conn, None).unwrap_or_default(),
        ..Salvage::default()
    };
    read_groups(&mut tables, &events, &Sealer::new(key), &mut salvage);
    let members = tables.read("topic_events", "topic, created_at, ms, id", |row| {
        Ok((TopicId(row.get(0)?), row.get::<_, [u8; 32]>(3)?))
    });
    salvage.is_damaged |= tables.has_bad_rows || events.copy.is_repaired;

    let topics = members.chunk_by(|a, b| a.0 == b.0);
    let batches = topics.flat_map(|topic| topic.chunks(BATCH_EVENTS));
    let batches = Vec::from_iter(batches.map(<[_]>::to_vec));
    let batches = batches.into_iter().map(move |batch| {
        let read = batch.iter().map(|(_, id)| events.get(id));
        (batch[0].0, read.collect())
    });
    Ok((salvage, Box::new(batches)))
}

/// Adds the private topics and the records.
fn read_groups(tables: &mut Tables<'_>, events: &Events, sealer: &Sealer, salvage: &mut Salvage) {
    let statements = tables.read("statements", "topic, place", |row| {
        Ok(((TopicId(row.get(0)?), number(row, 1)?), row.get(2)?))
    });
    let statements: BTreeMap<(TopicId, u64), [u8; 32]> = statements.into_iter().collect();
    let mut ids = tables.read("private_topics", "topic", |row| row.get(1).map(GroupId));
    // The id of a group is that of its first statement, so either table names it.
    let founds = statements
        .iter()
        .map(|((topic, _), id)| (topic, GroupId(*id)));
    ids.extend(founds.filter_map(|(topic, id)| (id.local_id() == *topic).then_some(id)));
    let groups = ids
        .into_iter()
        .map(|id| (id.local_id(), StoredGroup::new(id)));
    let mut groups = BTreeMap::from_iter(groups);
    for (topic, group) in &mut groups {
        let positions = (1..).map_while(|position| statements.get(&(*topic, position)));
        group.statements = positions.map_while(|id| events.get(id)).collect();
        if group.statements.is_empty() {
            group.statements.extend(events.get(&group.group.0));
        }
    }
    let secrets = tables.read("topic_secrets", "topic, kind, name", |row| {
        let name = secret_name(&row.get::<_, String>(1)?, row.get(2)?)?;
        let sealed = row.get(3)?;
        Ok((TopicId(row.get(0)?), SealedSecret { name, sealed }))
    });
    for (topic, sealed) in secrets {
        let Some(group) = groups.get_mut(&topic) else {
            continue;
        };
        match groups::opened(sealer, group.group, sealed) {
            Ok(secret) => group.secrets.push(secret),
            Err(_) => salvage.is_damaged = true,
        }
    }
    let records: Vec<(Vec<u8>, String, Vec<u8>)> =
        tables.read("records", "topic, name", |row| row.try_into());
    for (topic, name, value) in records {
        let records = match <[u8; 32]>::try_from(topic.as_slice()) {
            Ok(topic) => groups.get_mut(&TopicId(topic)).map(|one| &mut one.records),
            Err(_) => topic.is_empty().then_some(&mut salvage.records),
        };
        if let Some(records) = records {
            records.insert(name, value);
        }
    }
    salvage.groups = groups.into_values().collect();
}

/// Reads tables around their damage.
struct Tables<'a> {
    conn: &'a Connection,
    /// Whether a row held a value that does not fit the schema.
    has_bad_rows: bool,
}

impl Tables<'_> {
    fn read<T>(
        &mut self,
        table: &str,
        key: &str,
        read: impl Fn(&Row<'_>) -> rusqlite::Result<T>,
    ) -> Vec<T> {
        self.read_all(table, key, read).0
    }

    /// The rows before the first and after the last damaged page, in the order of the columns `key`, and
    /// whether these are all.
    fn read_all<T>(
        &mut self,
        table: &str,
        key: &str,
        read: impl Fn(&Row<'_>) -> rusqlite::Result<T>,
    ) -> (Vec<T>, bool) {
        let query = |order: &str| format!("SELECT * FROM {table} NOT INDEXED ORDER BY {order}");
        let mut rows = Vec::new();
        let mut last_rows = Vec::new();
        let is_whole = scan(self.conn, &query(key), |row| rows.push(read(row)));
        if !is_whole {
            let backwards = format!("{} DESC", key.replace(',', " DESC,"));
            scan(self.conn, &query(&backwards), |row| {
                last_rows.push(read(row))
            });
            rows.extend(last_rows.into_iter().rev());
        }
        let has_bad_rows = rows.iter().any(Result::is_err);
        self.has_bad_rows |= has_bad_rows;
        (
            rows.into_iter().flatten().collect(),
            is_whole && !has_bad_rows,
        )
    }
}

/// Visits the rows of a query up to the first damage. Returns whether it reached the end.
fn scan(conn: &Connection, query: &str, mut visit: impl FnMut(&Row<'_>)) -> bool {
    let mut run = || {
        let mut statement = conn.prepare(query)?;
        let mut rows = statement.query([])?;
        while let Some(row) = rows.next()? {
            visit(row);
        }
        Ok::<_, rusqlite::Error>(())
    };
    run().is_ok()
}

/// The table `events`, with an index of our own.
struct Events {
    rows: HashMap<[u8; 32], i64>,
    copy: OpenCopy,
}

impl Events {
    fn get(&self, id: &[u8; 32]) -> Option<SignedEvent> {
        let query = "SELECT * FROM events WHERE rowid = ?1";
        sql::first(&self.copy.conn, query, [self.rows.get(id)?], signed_event).ok()?
    }
}

/// The row of each event. After damage it tries the next row, until one is on a sound page.
fn event_rows(conn: &Connection) -> HashMap<[u8; 32], i64> {
    let mut found = HashMap::new();
    let mut next = 0_i64;
    let mut failures = 0;
    let query = "SELECT rowid, id FROM events NOT INDEXED WHERE rowid >= ?1 ORDER BY rowid";
    let Ok(mut statement) = conn.prepare(query) else {
        return found;
    };
    while failures < GAP_ROWS_MAX {
        let before = found.len();
        let mut read = || {
            let mut rows = statement.query([next])?;
            while let Some(row) = rows.next()? {
                let number: i64 = row.get(0)?;
                next = next.max(number);
                found.insert(row.get(1)?, number);
            }
            Ok::<_, rusqlite::Error>(())
        };
        if read().is_ok() {
            break;
        }
        next = next.saturating_add(1);
        failures = if found.len() > before {
            0
        } else {
            failures + 1
        };
    }
    found
}

fn joined_topic(row: &Row<'_>) -> rusqlite::Result<JoinedTopic> {
    let (id, name) = named(row, 0)?;
    let visibility = row.get::<_, String>(2)?;
    let mut kinds = [Visibility::Public, Visibility::Private].into_iter();
    let kind = kinds.find(|kind| visibility_column(*kind) == visibility);
    Ok(JoinedTopic {
        id,
        name,
        visibility: kind.ok_or_else(|| sql::damaged("a topic is neither public nor private"))?,
        epoch: Epoch(number(row, 3)?),
        joined_at: UnixMs(number(row, 4)?),
    })
}

fn known_peer(row: &Row<'_>) -> rusqlite::Result<(TopicId, KnownPeer)> {
    let known = KnownPeer {
        peer: PeerId(row.get(1)?),
        addresses: addresses(&row.get::<_, String>(2)?)?,
        score: row.get(3)?,
        last_success: Some(UnixMs(number(row, 4)?)),
    };
    Ok((TopicId(row.get(0)?), known))
}

/// Returns the changes that rebuild the record of a complete file, or none if the file is
/// incomplete.
fn whole_file(row: &Row<'_>) -> rusqlite::Result<Vec<(FileKey, FileChange)>> {
    if row.get::<_, String>("status")? != "whole" {
        return Ok(Vec::new());
    }
    let key = file_key(row, 0)?;
    let at = UnixMs(number(row, 7)?);
    let hidden = row.get::<_, bool>("is_hidden")?;
    let hidden = hidden.then_some(FileChange::WantHidden(at));
    let is_own = row.get("is_own")?;
    let changes = hidden.into_iter().chain([
        FileChange::Complete { at, is_own },
        FileChange::Keep(row.get("is_kept")?),
    ]);
    Ok(changes.map(|change| (key, change)).collect())
}
