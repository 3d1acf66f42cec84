//! The records of how much of each file this device has.
//!
//! Owns the rows of `file_records`. Must never decide the effect of a change;
//! [`FileRecord::changed`] does that.

use std::collections::BTreeSet;

use kukuri_domain::{
    PeerId, TopicId, UnixMs,
    file::{FileHash, PieceSet},
};
use kukuri_ports::{FileChange, FileKey, FileRecord, FileStatus};
use rusqlite::{Connection, Row, params};

use super::{Values, file_key, is_in_a_circle, of_file};
use crate::{
    circles,
    convert::{from_column, number, to_column},
    sql::{self, damaged},
};

const ONE: &str = "SELECT * FROM file_records WHERE hash = ?1 AND size = ?2 AND topic = ?3";

const OF_HASH: &str = "SELECT * FROM file_records WHERE hash = ?1";

const ALL: &str = "SELECT * FROM file_records record";

const IN_TOPIC: &str = "SELECT * FROM file_records record WHERE topic = ?1";

/// The records that no post and no photo of their own topic names.
const UNUSED: &str = "
    SELECT * FROM file_records record
    WHERE NOT EXISTS (SELECT 1 FROM file_uses u
        WHERE u.topic = record.topic AND u.hash = record.hash AND u.size = record.size
            AND u.used_by <> 'entry' AND (u.expires_at IS NULL OR u.expires_at > ?1))";

const OF_ENDED_POST: &str = "
    SELECT 1 FROM file_uses
    WHERE hash = ?1 AND size = ?2 AND topic = ?3 AND +used_by = 'post' AND expires_at IS NOT NULL";

const PUT: &str = "
    INSERT OR REPLACE INTO file_records
        (hash, size, topic, status, pieces, is_own, is_kept, used_at, unused_since, holders, is_hidden)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)";

const REMOVE: &str = "DELETE FROM file_records WHERE hash = ?1 AND size = ?2 AND topic = ?3";

#[cfg(test)]
pub(crate) const QUERIES: &[&str] = &[ONE, OF_HASH, ALL, IN_TOPIC, UNUSED, OF_ENDED_POST, REMOVE];

/// The record of a key, if it has one.
pub(crate) fn one(conn: &Connection, key: FileKey) -> rusqlite::Result<Option<FileRecord>> {
    sql::first(conn, ONE, key_columns(key), record)
}

/// See `FileIndex::all_file_records`.
pub(crate) fn all(conn: &Connection, hash: Option<FileHash>) -> rusqlite::Result<Vec<FileRecord>> {
    match hash {
        Some(hash) => sql::rows(conn, OF_HASH, [hash.0], record),
        None => sql::rows(conn, ALL, [], record),
    }
}

/// See `FileIndex::file_records_in`.
pub(crate) fn in_topic(conn: &Connection, topic: TopicId) -> rusqlite::Result<Vec<FileRecord>> {
    sql::rows(conn, IN_TOPIC, [topic.0], record)
}

/// See `FileIndex::unused_file_records`.
pub(crate) fn unused(conn: &Connection, now: i64) -> rusqlite::Result<Vec<FileRecord>> {
    let mut records = sql::rows(conn, UNUSED, [now], record)?;
    let mut values = Values::new(conn, now);
    let mut used = BTreeSet::new();
    for record @ FileRecord { key, .. } in &records {
        if !of_file(&mut values, conn, *key, now)?.is_empty()
            || is_in_a_circle(conn, *key, now)?
            || (record.is_whole() && awaits_erasing(conn, *key)?)
        {
            used.insert(*key);
        }
    }
    records.retain(|record| !used.contains(&record.key));
    Ok(records)
}

/// Returns whether a post that has ended, or whose author is shut out, names this file. The file
/// then stays until the post is erased.
fn awaits_erasing(conn: &Connection, key: FileKey) -> rusqlite::Result<bool> {
    for topic in [key.topic, key.topic.aside()]
        .into_iter()
        .chain(circles::circle_of(conn, key.topic)?)
    {
        let values = key_columns(FileKey { topic, ..key });
        if sql::first(conn, OF_ENDED_POST, values, |_| Ok(()))?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Applies changes in order. A change without effect writes nothing, and so does not wait for the
/// disk.
pub(crate) fn change(conn: &Connection, changes: &[(FileKey, FileChange)]) -> rusqlite::Result<()> {
    for (key, change) in changes {
        let before = one(conn, *key)?;
        match FileRecord::changed(before.clone(), *key, change) {
            after if after == before => {}
            Some(after) => put(conn, &after)?,
            None => sql::execute(conn, REMOVE, key_columns(*key)).map(drop)?,
        }
    }
    Ok(())
}

fn put(conn: &Connection, record: &FileRecord) -> rusqlite::Result<()> {
    let (hash, size, topic) = key_columns(record.key);
    let holders = Vec::from_iter(record.holders.iter().flat_map(|peer| peer.0));
    let values = params![
        hash,
        size,
        topic,
        status_column(record.status),
        record.pieces.bitmap(),
        record.is_own,
        record.is_kept,
        to_column(record.used_at.0),
        record.unused_since.map(|since| to_column(since.0)),
        holders,
        record.is_hidden,
    ];
    sql::execute(conn, PUT, values).map(drop)
}

fn key_columns(FileKey { topic, file }: FileKey) -> ([u8; 32], i64, [u8; 32]) {
    (file.hash().0, to_column(file.size()), topic.0)
}

fn status_column(status: FileStatus) -> &'static str {
    match status {
        FileStatus::Wanted => "wanted",
        FileStatus::Stopped => "stopped",
        FileStatus::Whole => "whole",
        FileStatus::Evicted => "evicted",
    }
}

fn record(row: &Row<'_>) -> rusqlite::Result<FileRecord> {
    use FileStatus::{Evicted, Stopped, Wanted, Whole};

    let key = file_key(row, 0)?;
    let name: String = row.get(3)?;
    let mut statuses = [Wanted, Stopped, Whole, Evicted].into_iter();
    let status = statuses.find(|status| status_column(*status) == name);
    let pieces: Vec<u8> = row.get(4)?;
    let holders: Vec<u8> = row.get(9)?;
    let unused_since: Option<i64> = row.get(8)?;
    Ok(FileRecord {
        key,
        status: status.ok_or_else(|| damaged(format!("'{name}' is no status of a file")))?,
        pieces: PieceSet::from_bitmap(key.file, &pieces),
        is_own: row.get(5)?,
        is_kept: row.get(6)?,
        is_hidden: row.get(10)?,
        used_at: UnixMs(number(row, 7)?),
        unused_since: unused_since.map(from_column).transpose()?.map(UnixMs),
        holders: holders.as_chunks().0.iter().copied().map(PeerId).collect(),
    })
}
