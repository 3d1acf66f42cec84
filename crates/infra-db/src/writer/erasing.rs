//! Erases events, so that no file of the database holds their words.
//!
//! This takes four steps. The connection overwrites the pages that it frees
//! (`connection::set_overwriting`). FTS5 removes the words from its pages, instead of only marking
//! them as deleted. The module `labels` removes them from the labels of those pages. Finally, the
//! write-ahead log is emptied. Must never decide which events are erased.

pub(crate) mod labels;
mod neighbours;

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    SignedEvent, TopicId,
    event::{ERASABLE_KINDS, Meaning, has_words, membership::is_deletion},
};
use kukuri_ports::{Erased, StoreError};
use rusqlite::{Connection, params};

use super::{Writer, events::Candidate, membership::Change, reading::bytes_of, removal, sizes};
use crate::{
    convert::{EVENT, ids_column, signed_event, tags_column, to_column},
    erasing::{Batch, Selection, list_holders, queue},
    error::write_error,
    sql,
};

// FTS5's `secure-delete` makes a removal about 26 times slower, so it is off for quotas and for the
// erasure of a whole topic.
const SET_SECURE_DELETE: &str = "INSERT INTO terms (terms, rank) VALUES ('secure-delete', ?1)";

const REWRITE: &str = "UPDATE events SET tags = ?2, content = ?3, sig = ?4 WHERE id = ?1";

const ADD_BYTES: &str = "UPDATE topic_totals SET bytes = MAX(bytes + ?2, 0) WHERE topic = ?1";

impl Writer {
    /// Erases one batch in a transaction of its own, so that a failure cannot make a post fail.
    pub(super) fn erase(&mut self, selection: &Selection) -> Result<Erased, StoreError> {
        let work = |conn: &Connection| erase(conn, Batch::select(conn, selection)?);
        let erased = self.access.transact(true, work).map_err(|error| {
            self.access.give_up();
            write_error(&self.access.path, error).told()
        })?;
        for topic in &erased.topics {
            self.forget_work_on(*topic);
        }
        self.empty_log();
        Ok(erased)
    }
}

/// Erases a batch in the transaction `conn`.
pub(crate) fn erase(conn: &Connection, batch: Batch) -> rusqlite::Result<Erased> {
    let removed = batch.removed.iter().map(|(_, event)| event);
    let mut indexed = Vec::from_iter(removed.chain(&batch.deleted));
    indexed.retain(|event| has_words(event.kind()));
    if indexed.is_empty() {
        return erase_rows(conn, batch);
    }
    let terms = labels::list_terms(indexed.into_iter());
    sql::execute(conn, SET_SECURE_DELETE, [1])?;
    let erased = erase_rows(conn, batch)?;
    // FTS5 writes its pending deletions before it changes an option.
    sql::execute(conn, SET_SECURE_DELETE, [0])?;
    labels::replace_stale(conn, &terms)?;
    Ok(erased)
}

fn erase_rows(conn: &Connection, batch: Batch) -> rusqlite::Result<Erased> {
    let mut erased = Erased::default();
    let mut seen = BTreeSet::new();
    let removed = batch.removed.into_iter();
    let removed = removed.filter(|(topic, event)| seen.insert((*topic, event.id())));
    let removed = removed.map(|(topic, event)| (event.id(), (topic, event)));
    neighbours::remove_among_blanks(conn, removed, |(topic, event)| {
        erased.add(topic, &event);
        removal::remove(conn, topic, &[event])
    })?;
    let deleted = BTreeMap::from_iter(batch.deleted.iter().map(|event| (event.id(), event)));
    for (id, event) in deleted {
        let holders = list_holders(conn, id)?;
        for topic in &holders {
            erased.add_deleted(*topic, event);
            removal::remove_content(conn, *topic, event)?;
        }
        rewrite(conn, &holders, event, &event.erased())?;
    }
    Ok(erased)
}

/// Queues the targets of new deletions for erasing, and the new events whose deletion arrived
/// first. `changes` are the changes that `fresh` has caused.
pub(super) fn queue_deleted(
    conn: &Connection,
    fresh: &[&Candidate<'_>],
    changes: &[Change],
) -> rusqlite::Result<()> {
    let ending = changes.iter().filter(|it| it.member.until.is_some());
    let ending = BTreeSet::from_iter(ending.map(|change| change.member.order.id));
    for new in fresh {
        let event = new.event;
        let add = |id, is_own| {
            queue(
                conn,
                (new.topic, id),
                event.author(),
                new.received_at,
                is_own,
            )
        };
        if is_deletion(event.kind())
            && let Meaning::Deletion { targets } = event.meaning()
        {
            for target in targets {
                add(target, new.is_own)?;
            }
        } else if ERASABLE_KINDS.contains(&event.kind()) && ending.contains(&event.id()) {
            add(event.id(), false)?;
        }
    }
    Ok(())
}

/// Restores the content of an erased event when another topic receives it, because that topic must
/// serve the event until it has ended there too.
pub(super) fn restore(
    conn: &Connection,
    new: &Candidate<'_>,
    fresh: &[&Candidate<'_>],
) -> rusqlite::Result<()> {
    let id = new.event.id();
    let stored = sql::first(conn, EVENT, [id.0], signed_event)?;
    let Some(erased) = stored.filter(SignedEvent::is_erased) else {
        return Ok(());
    };
    let mut earlier = list_holders(conn, id)?;
    earlier.retain(|topic| !(fresh.iter()).any(|it| it.topic == *topic && it.event.id() == id));
    rewrite(conn, &earlier, &erased, &new.event.clone().into_signed())?;
    for topic in earlier {
        queue(conn, (topic, id), erased.author(), new.received_at, false)?;
    }
    Ok(())
}

/// Stores another form of an event, and corrects the sizes of the topics that have counted the old one.
fn rewrite(
    conn: &Connection,
    topics: &[TopicId],
    old: &SignedEvent,
    new: &SignedEvent,
) -> rusqlite::Result<()> {
    let size = |event: &SignedEvent| {
        let tags = tags_column(event.tags());
        to_column(bytes_of(event.kind(), tags.len(), event.content().len()))
    };
    let ids = ids_column(&[new.id()]);
    for topic in topics {
        sizes::subtract(conn, *topic, &ids)?;
    }
    let signature = new.as_nostr().sig.as_bytes();
    let tags = tags_column(new.tags());
    sql::execute(
        conn,
        REWRITE,
        params![new.id().0, tags, new.content(), signature],
    )?;
    for topic in topics {
        sizes::add_late(conn, *topic, &ids)?;
        sql::execute(conn, ADD_BYTES, params![topic.0, size(new) - size(old)])?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
