//! Removes the drafts of a topic that is erased, and those that a backup leaves out.
//!
//! [`draft_keys`] says where drafts are. Must never remove an entry of an ordinary topic, whatever its key is.

use kukuri_domain::{
    SignedEvent, TopicId, TopicName,
    timer::{TIMER_KEY, Timer},
};
use kukuri_ports::{LOCAL_TOPIC, draft_keys};
use rusqlite::{Connection, Row, params};

use super::{entries, erasing::erase};
use crate::{convert::signed_event, erasing::Batch, sql};

/// The winning write to the timer of each private topic. A topic that was left has no name.
const TIMERS: &str = "
    SELECT e.*, n.topic AS topic_id, t.name AS topic_name FROM entries n
    CROSS JOIN events e ON e.id = n.id
    LEFT JOIN topics t ON t.id = n.topic
    WHERE n.key = ?1 AND t.visibility IS NOT 'public'";

const PRIVATE_TOPICS_NAMED: &str =
    "SELECT id FROM topics WHERE name = ?1 AND visibility = 'private'";

const WRITES_BETWEEN: &str = "
    SELECT e.* FROM entry_writes w CROSS JOIN events e ON e.id = w.id
    WHERE w.topic = ?1 AND w.key >= ?2 AND w.key < ?3";

/// Writes to drafts, each with the topic that holds it.
type Writes = Vec<(TopicId, SignedEvent)>;

/// Lists this node's drafts for a topic and its threads.
pub(super) fn list_local(conn: &Connection, topic: TopicId) -> rusqlite::Result<Writes> {
    list_writes(conn, LOCAL_TOPIC, &format!("{}{topic}", draft_keys::LOCAL))
}

/// Lists the drafts of all topics with a timer, also those that an earlier release has shared.
pub(crate) fn list_timed(conn: &Connection) -> rusqlite::Result<Writes> {
    let name = TopicName::of_devices();
    let read_id = |row: &Row<'_>| row.get(0).map(TopicId);
    let devices_topics = sql::rows(conn, PRIVATE_TOPICS_NAMED, [name.as_str()], read_id)?;
    let mut writes = Vec::new();
    for (topic, name) in list_timed_topics(conn)? {
        writes.extend(list_local(conn, topic)?);
        let by_id = format!("{}{topic}", draft_keys::SHARED_BY_ID);
        let by_name = name.map(|name| format!("{}{name}", draft_keys::SHARED_BY_NAME));
        for key in by_name.into_iter().chain([by_id]) {
            for holder in &devices_topics {
                writes.extend(list_writes(conn, *holder, &key)?);
            }
        }
    }
    Ok(writes)
}

/// Erases the listed writes, as if their keys had never been written.
pub(crate) fn remove(conn: &Connection, writes: Writes) -> rusqlite::Result<()> {
    for (holder, write) in &writes {
        if let Some(entry) = write.entry() {
            entries::set_greatest(conn, *holder, &entry.key, None)?;
        }
    }
    let batch = Batch {
        removed: writes,
        ..Batch::default()
    };
    erase(conn, batch).map(drop)
}

fn list_timed_topics(conn: &Connection) -> rusqlite::Result<Vec<(TopicId, Option<String>)>> {
    let read = |row: &Row<'_>| {
        let write = signed_event(row)?;
        let timer = write.entry().and_then(|entry| Timer::from_entry(&entry));
        let topic = (TopicId(row.get("topic_id")?), row.get("topic_name")?);
        Ok(timer.map(|_| topic))
    };
    let topics = sql::rows(conn, TIMERS, [TIMER_KEY.as_bytes()], read)?;
    Ok(topics.into_iter().flatten().collect())
}

/// Lists all writes to the key of a topic's draft, and to the keys of its threads.
fn list_writes(conn: &Connection, holder: TopicId, key: &str) -> rusqlite::Result<Writes> {
    // A thread's key continues with a line break, and 0xff does not occur in UTF-8.
    let end = [key.as_bytes(), b"\n\xff"].concat();
    let values = params![holder.0, key.as_bytes(), end];
    let read = |row: &Row<'_>| Ok((holder, signed_event(row)?));
    sql::rows(conn, WRITES_BETWEEN, values, read)
}
