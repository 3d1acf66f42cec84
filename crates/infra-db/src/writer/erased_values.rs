//! Decides which writes to entries are to be erased, and when they leave the sync set for that.
//!
//! Owns the table `entry_erasures`, which changes in the transaction of the events.
//! [`Entry::erases`] has the rules. The order of arrival must never decide what is in the set.

use kukuri_domain::{
    EntryKey, TopicId, UnixMs,
    entry::{Entry, EntryRank, Erasure},
    event::membership::{Member, Standing},
};
use rusqlite::{Connection, params};

use super::{
    entries,
    membership::{self, Change, optional_time},
};
use crate::{convert::to_column, erasing, sql};

const INSERT: &str = "
    INSERT OR IGNORE INTO entry_erasures (topic, key, author, ms, counter, id, reach, ends_at)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)";

const FORGET: &str = "
    DELETE FROM entry_erasures
    WHERE topic = ?1 AND key = ?2 AND author = ?3 AND ms = ?4 AND counter = ?5 AND id = ?6 AND reach = ?7";

const IS_ANY: &str = "SELECT 1 FROM entry_erasures WHERE topic = ?1 AND key = ?2 LIMIT 1";

/// Selects the writes that erase a given write: the write itself if it is an expiring value, and
/// its author's next deletion of each `reach`.
const ERASERS: &str = "
    SELECT ends_at, reach FROM entry_erasures
    WHERE topic = ?1 AND key = ?2 AND author = ?3 AND reach = 0 AND ms = ?4 AND counter = ?5 AND id = ?6
    UNION ALL SELECT * FROM (SELECT ends_at, reach FROM entry_erasures
        WHERE topic = ?1 AND key = ?2 AND author = ?3 AND reach = 1 AND (ms, counter) > (?4, ?5)
        ORDER BY ms, counter LIMIT 1)
    UNION ALL SELECT * FROM (SELECT ends_at, reach FROM entry_erasures
        WHERE topic = ?1 AND key = ?2 AND author = ?3 AND reach = 2 AND (ms, counter) > (?4, ?5)
        ORDER BY ms, counter LIMIT 1)";

const DELETION_BEFORE: &str = "
    SELECT ms, counter FROM entry_erasures
    WHERE topic = ?1 AND key = ?2 AND author = ?3 AND (ms, counter) < (?4, ?5) AND reach = ?6
    ORDER BY ms DESC, counter DESC LIMIT 1";

const WRITES_BETWEEN: &str = "
    SELECT ms, counter, author, id FROM entry_writes
    WHERE topic = ?1 AND key = ?2 AND author = ?3 AND (ms, counter) < (?4, ?5) AND (ms, counter) >= (?6, ?7)";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[FORGET, IS_ANY, DELETION_BEFORE, WRITES_BETWEEN];

/// The columns that say where a write stands among its author's, and then further values.
macro_rules! position {
    ($topic:expr, $key:expr, $rank:expr $(, $more:expr)*) => {
        params![
            $topic.0,
            $key.as_str().as_bytes(),
            $rank.author.0,
            to_column($rank.clock.ms),
            $rank.clock.counter,
            $($more),*
        ]
    };
}

/// The column `reach` of an expiring value, which erases only itself.
const ITSELF: u8 = 0;

/// The column `reach` of a write; `None` if it erases nothing.
fn reach(write: &Entry<'_>) -> Option<u8> {
    Some(match (&write.value, write.erasure?) {
        (Some(_), _) => ITSELF,
        (None, Erasure::Later) => 1,
        (None, Erasure::AtOnce) => 2,
    })
}

/// Ends and queues the writes that a new write erases, and the new write itself if its deletion
/// arrived first. Call it after `membership::record`. Returns the changes to the sync set.
pub(crate) fn record(
    conn: &Connection,
    topic: TopicId,
    write: &Entry<'_>,
    received_at: UnixMs,
    is_own: bool,
) -> rusqlite::Result<Vec<Change>> {
    let Entry { key, rank, .. } = write;
    if let Some(reach) = reach(write) {
        let ends_at = write.erases_at().map(|at| to_column(at.0));
        let values = position!(topic, key, rank, rank.id.0, reach, ends_at);
        sql::execute(conn, INSERT, values)?;
    } else if sql::first(
        conn,
        IS_ANY,
        params![topic.0, key.as_str().as_bytes()],
        |_| Ok(()),
    )?
    .is_none()
    {
        return Ok(Vec::new());
    }
    let mut changes = Vec::new();
    let mut queue = |rank: EntryRank, judged: Judged, is_own| {
        changes.extend(judged.change);
        match judged.erased_from {
            Some(end) => erasing::queue_write(conn, topic, rank, end, received_at, is_own),
            None => Ok(()),
        }
    };
    for earlier in list_newly_erased(conn, topic, write)? {
        queue(earlier, judge(conn, topic, key, earlier)?, is_own)?;
    }
    queue(*rank, judge(conn, topic, key, *rank)?, false)?;
    // An expiring value can be erased once it has lost. Any other write that loses now is already
    // queued, or was spared.
    if let Some(before) = entries::before(conn, topic, write)?
        && list_erasers(conn, topic, key, before)?
            .iter()
            .any(|it| it.1 == ITSELF)
    {
        queue(before, judge(conn, topic, key, before)?, false)?;
    }
    Ok(changes)
}

/// Deletes the row of a write that is being removed.
pub(super) fn forget(conn: &Connection, topic: TopicId, write: &Entry<'_>) -> rusqlite::Result<()> {
    let Entry { key, rank, .. } = write;
    if let Some(reach) = reach(write) {
        sql::execute(conn, FORGET, position!(topic, key, rank, rank.id.0, reach))?;
    }
    Ok(())
}

/// Lists the writes that a deletion erases, and that no earlier deletion of the same reach has
/// erased. A key that is written and deleted repeatedly thus costs the same each time.
pub(super) fn list_newly_erased(
    conn: &Connection,
    topic: TopicId,
    write: &Entry<'_>,
) -> rusqlite::Result<Vec<EntryRank>> {
    let Some(reach) = reach(write).filter(|reach| *reach != ITSELF) else {
        return Ok(Vec::new());
    };
    let Entry { key, rank, .. } = write;
    let values = position!(topic, key, rank, reach);
    let from: Option<(i64, u32)> = sql::first(conn, DELETION_BEFORE, values, |row| row.try_into())?;
    let (ms, counter) = from.unwrap_or_default();
    let values = position!(topic, key, rank, ms, counter);
    sql::rows(conn, WRITES_BETWEEN, values, entries::rank)
}

/// The result of judging a stored write.
#[derive(Default)]
pub(super) struct Judged {
    pub(super) change: Option<Change>,
    /// When it leaves the set, if it is to be erased then.
    pub(super) erased_from: Option<UnixMs>,
}

/// Recomputes a stored write's state in the sync set from the writes that are stored now, and
/// records it.
pub(super) fn judge(
    conn: &Connection,
    topic: TopicId,
    key: &EntryKey,
    rank: EntryRank,
) -> rusqlite::Result<Judged> {
    let Some(was) = membership::stored(conn, topic, entries::order(rank))? else {
        return Ok(Judged::default());
    };
    let mut member = Member {
        standing: Standing::Greatest,
        until: None,
        ..was
    };
    let mut judged = Judged::default();
    if let Some(by) = entries::after(conn, topic, key, rank)? {
        member.lose(rank, by);
        for (ends_at, _) in list_erasers(conn, topic, key, rank)? {
            member.erase(ends_at);
            judged.erased_from = member.until;
        }
    }
    if member != was {
        membership::set(conn, topic, member)?;
        let was = Some(was);
        judged.change = Some(Change { topic, member, was });
    }
    Ok(judged)
}

/// Returns `ends_at` and `reach` of each write that erases the given one.
fn list_erasers(
    conn: &Connection,
    topic: TopicId,
    key: &EntryKey,
    rank: EntryRank,
) -> rusqlite::Result<Vec<(Option<UnixMs>, u8)>> {
    let values = position!(topic, key, rank, rank.id.0);
    sql::rows(conn, ERASERS, values, |row| {
        Ok((optional_time(row, 0)?, row.get(1)?))
    })
}
