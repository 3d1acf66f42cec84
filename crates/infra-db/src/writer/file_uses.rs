//! Records which events name which files, and which set photos.
//!
//! Owns the rows of `file_uses` and `photos`, which change in the transaction of the events. The
//! result does not depend on the order of arrival. Must never run a statement for a post without
//! files.

use kukuri_domain::{
    SignedEvent, TopicId,
    event::{EDIT_KIND, Meaning, PhotoOf, membership::is_deletion},
};
use kukuri_ports::UsedBy;
use rusqlite::{Connection, params};

use super::events::Candidate;
use crate::{
    convert::{ids_column, position_of, to_column},
    files::used_by_column,
    sql,
};

// Sets the end of a deleted post's uses to 0. No query returns them then, but their files stay
// until the post is erased.
const END_USES: &str = "
    UPDATE file_uses INDEXED BY file_uses_by_id SET expires_at = 0
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)
        AND author = ?3 AND used_by = 'post'";

// A deletion never ends a write to an entry. `?4` says whether this device wrote the deletion. In a
// private topic, any other deletion may be a thief's, so the post's uses stay.
const DELETE_USES: &str = "
    DELETE FROM file_uses INDEXED BY file_uses_by_id
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)
        AND author = ?3 AND used_by <> 'entry'
        AND (?4 OR used_by = 'photo' OR ?1 NOT IN (SELECT topic FROM private_topics))";

const DELETE_PHOTOS: &str = "
    DELETE FROM photos INDEXED BY photos_by_id
    WHERE topic = ?1 AND id IN (SELECT unhex(wanted.value) FROM json_each(?2) wanted)
        AND author = ?3";

const MARK_EDITED: &str = "
    UPDATE file_uses INDEXED BY file_uses_by_id SET has_edits = 1
    WHERE topic = ?1 AND id = ?2 AND author = ?3";

/// Selects whether an event is set aside, deleted and edited. `?4` is the id from `TopicId::aside`.
const HISTORY: &str = "
    SELECT EXISTS (SELECT 1 FROM shut_out WHERE topic = ?4 AND author = ?3),
        EXISTS (SELECT 1 FROM deletions WHERE topic = ?1 AND target = ?2 AND author = ?3),
        EXISTS (SELECT 1 FROM edits WHERE topic = ?1 AND target = ?2 AND author = ?3)";

const INSERT_USE: &str = "
    INSERT OR FAIL INTO file_uses
        (topic, hash, size, created_at, ms, id, author, used_by, expires_at, number, has_edits)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)";

const INSERT_PHOTO: &str = "
    INSERT OR IGNORE INTO photos (topic, author, is_topics, created_at, ms, id, expires_at)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[END_USES, DELETE_USES, DELETE_PHOTOS, MARK_EDITED, HISTORY];

/// Records new events. The tables `deletions` and `edits` must have them already.
pub(super) fn record(conn: &Connection, fresh: &[&Candidate<'_>]) -> rusqlite::Result<()> {
    for Candidate {
        topic,
        event,
        is_own,
        ..
    } in fresh
    {
        // Check the kind first, to avoid parsing the meaning of every event.
        let has_targets = is_deletion(event.kind()) || event.kind() == EDIT_KIND;
        match has_targets.then(|| event.meaning()) {
            Some(Meaning::Deletion { targets }) => {
                let targets = ids_column(&targets);
                let author = event.author();
                sql::execute(
                    conn,
                    DELETE_USES,
                    params![topic.0, targets, author.0, is_own],
                )?;
                for statement in [END_USES, DELETE_PHOTOS] {
                    sql::execute(conn, statement, params![topic.0, targets, author.0])?;
                }
            }
            Some(Meaning::Edit { target, .. }) => {
                sql::execute(conn, MARK_EDITED, [topic.0, target.0, event.author().0])?;
            }
            _ => insert(conn, *topic, &(*event).clone().into_signed())?,
        }
    }
    Ok(())
}

/// Records the files and the photo of a stored event, unless it is deleted.
///
/// Of the events that are set aside, only a post is recorded, as if it had ended. Its files then stay, because a thief
/// may have shut its author out.
pub(crate) fn insert(
    conn: &Connection,
    topic: TopicId,
    event: &SignedEvent,
) -> rusqlite::Result<()> {
    let files = event.files();
    let photo_of = event.photo_of();
    if files.is_empty() && photo_of.is_none() {
        return Ok(());
    }
    let (created_at, ms, id) = position_of(event.order());
    let author = event.author().0;
    let used_by = UsedBy::of(event);
    let values = [topic.0, id, author, topic.aside().0];
    let (is_aside, is_deleted, has_edits): (bool, bool, bool) = conn
        .prepare_cached(HISTORY)?
        .query_row(values, |row| row.try_into())?;
    if (is_aside && used_by != UsedBy::Post) || (is_deleted && used_by != UsedBy::Entry) {
        return Ok(());
    }
    let expires_at = event
        .entry()
        .map_or(event.member().until, |entry| entry.expires_at);
    let expires_at = if is_aside {
        Some(0)
    } else {
        expires_at.map(|at| to_column(at.0))
    };
    for (number, file) in (0_i64..).zip(&files) {
        let values = params![
            topic.0,
            file.id.hash().0,
            to_column(file.id.size()),
            created_at,
            ms,
            id,
            author,
            used_by_column(used_by),
            expires_at,
            number,
            has_edits,
        ];
        sql::execute(conn, INSERT_USE, values)?;
    }
    if let Some(photo_of) = photo_of {
        let is_topics = photo_of == PhotoOf::Topic;
        let values = params![topic.0, author, is_topics, created_at, ms, id, expires_at];
        sql::execute(conn, INSERT_PHOTO, values)?;
    }
    Ok(())
}
