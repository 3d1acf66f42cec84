//! Leaves or erases a topic on a full disk, and returns an erased topic's space to the disk.
//!
//! If a batch that leaves or erases a topic fails, this module frees the spare room and tries
//! again, in steps that each fit into it. Must never spend the spare room on any other batch.

use kukuri_domain::TopicId;
use kukuri_ports::{BookChange, StoreError};
use rusqlite::Connection;

use super::{Write, Writer, Written, connected, erasure, retention::BATCH};
use crate::{
    error::{WriteError, write_error},
    room::scarce_bytes,
    spare, sql,
};

/// The largest amount of live data for which the file is rebuilt. The copy is made in memory, so
/// that no text reaches a temporary folder, and posts have to wait meanwhile.
const REBUILT_BYTES_MAX: i64 = 256 << 20;

/// On a nearly full disk, the log is emptied as soon as that would grow the file by more than this.
/// A checkpoint needs that much free space, so this is well below the spare room.
const GROWTH_BYTES_MAX: u64 = 1 << 20;

/// How much a transaction may write.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Room {
    Enough,
    Scarce,
}

impl Writer {
    /// Commits a batch. If it leaves or erases a topic, a full disk does not stop it.
    pub(super) fn commit_batch(&mut self, writes: &[Write]) -> Result<Vec<Written>, WriteError> {
        let first = self.commit(writes, Room::Enough);
        let written = match first.map_err(|error| write_error(&self.access.path, error)) {
            Err(error)
                if writes.iter().any(is_way_out)
                    && matches!(error.told(), StoreError::DiskFull(_)) =>
            {
                spare::release(&self.access.path);
                let second = self.commit_in_steps(writes);
                second.map_err(|error| write_error(&self.access.path, error))?
            }
            first => first?,
        };
        if erased(writes).next().is_some()
            && let Err(error) = self.shrink()
        {
            tracing::warn!(%error, "the file keeps its size, and uses the free room again");
            self.access.give_up();
        }
        if let Some(free) = scarce_bytes(&self.access.path) {
            if erased(writes).next().is_some() {
                // Set the spare room aside again, since it may be needed before the next start.
                spare::keep_spare_room(&self.access.path, free);
            }
            self.limit_growth();
        }
        Ok(written)
    }

    /// Empties a log that has many new pages, while there is room for them in the file.
    pub(super) fn limit_growth(&mut self) {
        let Some(conn) = &self.access.conn else {
            return;
        };
        let bytes = "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size";
        // Ignore an error here. The next write will meet it and report it.
        let bytes = sql::integer(conn, bytes).map_or(0, i64::unsigned_abs);
        let file = std::fs::metadata(&self.access.path);
        if file.is_ok_and(|file| bytes > file.len() + GROWTH_BYTES_MAX) {
            self.try_empty_log();
        }
    }

    fn commit_in_steps(&mut self, writes: &[Write]) -> rusqlite::Result<Vec<Written>> {
        for topic in erased(writes) {
            self.splitting = None;
            let mut events = BATCH;
            // Steps save room only while the log can be emptied between them.
            while events > 0 && self.try_empty_log() {
                let step = |conn: &Connection| erasure::remove_some(conn, topic, events);
                match self.access.transact(true, step) {
                    Ok(true) => {}
                    Ok(false) => break,
                    Err(error) => {
                        tracing::debug!(%error, events, "a step of an erasure did not fit");
                        self.access.give_up();
                        events /= 4;
                    }
                }
            }
        }
        let written = self.commit(writes, Room::Scarce)?;
        if erased(writes).next().is_some()
            && let Err(error) = self.merge_terms()
        {
            tracing::warn!(%error, "the search index keeps words of an erased topic for a while");
            self.access.give_up();
        }
        Ok(written)
    }

    fn merge_terms(&mut self) -> rusqlite::Result<()> {
        let mut is_first = true;
        loop {
            let overwrites = self.try_empty_log();
            let step = |conn: &Connection| erasure::merge_some_terms(conn, is_first, overwrites);
            if !self.access.transact(true, step)? {
                return Ok(());
            }
            is_first = false;
        }
    }

    /// Rebuilds the file if a fifth of it is free.
    fn shrink(&mut self) -> rusqlite::Result<()> {
        self.try_empty_log();
        let conn = connected(&mut self.access.conn, &self.access.path)?;
        let pages = sql::integer(conn, "PRAGMA page_count")?;
        let free = sql::integer(conn, "PRAGMA freelist_count")?;
        let used_bytes = (pages - free) * sql::integer(conn, "PRAGMA page_size")?;
        if free * 5 >= pages && used_bytes <= REBUILT_BYTES_MAX {
            conn.execute_batch("PRAGMA temp_store = MEMORY; VACUUM; PRAGMA temp_store = DEFAULT")?;
            // The file shrinks only when the log is emptied.
            self.try_empty_log();
        }
        Ok(())
    }

    /// Tries to empty the log, and returns whether it succeeded. The file may have no room to grow,
    /// or a reader may be using the log.
    fn try_empty_log(&mut self) -> bool {
        let conn = connected(&mut self.access.conn, &self.access.path);
        let emptied = conn.and_then(|conn| crate::connection::empty_log(conn));
        emptied.unwrap_or_else(|error| {
            tracing::debug!(%error, "the log was not emptied");
            self.access.give_up();
            false
        })
    }
}

fn is_way_out(write: &Write) -> bool {
    match write {
        Write::Leave(_) | Write::Erase(_) => true,
        Write::Group { book, .. } => matches!(book, Some(BookChange::Leave)),
        _ => false,
    }
}

/// Returns the topics that a batch erases.
pub(super) fn erased(writes: &[Write]) -> impl Iterator<Item = TopicId> {
    writes.iter().filter_map(|write| match write {
        Write::Erase(topic) => Some(*topic),
        _ => None,
    })
}
