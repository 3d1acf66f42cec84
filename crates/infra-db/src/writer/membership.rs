//! Records which new events belong to the sync set, and which stored events they end.
//!
//! The statements run in the transaction of the events, and [`kukuri_domain::event::membership`]
//! has the rules. Must never depend on when an event arrived: every order of arrival gives the same
//! rows.

use std::collections::BTreeMap;

use kukuri_domain::{
    AuthorId, EventId, EventOrder, SignedEvent, TopicId, UnixMs, VerifiedEvent,
    event::{
        Meaning,
        membership::{Member, Standing, deleted_at, is_deletable, is_deletion, replaces},
    },
};
use rusqlite::{Connection, Row, params};

use super::entries::{self, Lost, Written};
use crate::{
    convert::{event_order, ids_column, position_of, to_column},
    sql,
};

/// A new event of a topic.
pub(crate) struct Fresh {
    topic: TopicId,
    author: AuthorId,
    kind: u16,
    slot: Option<String>,
    /// The events that it deletes.
    targets: Vec<EventId>,
    /// What it writes to an entry.
    written: Option<Written>,
    member: Member,
    /// Whether its row already holds the values of `member`.
    is_recorded: bool,
}

/// A change to a topic's sync set.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Change {
    pub(crate) topic: TopicId,
    pub(crate) member: Member,
    /// The event's previous state in the set, if it was stored before.
    pub(crate) was: Option<Member>,
}

macro_rules! fresh_of {
    ($name:ident, $event:ty, $is_recorded:expr) => {
        pub(crate) fn $name(topic: TopicId, event: &$event) -> Self {
            Self {
                topic,
                author: event.author(),
                kind: event.kind(),
                slot: event.slot(),
                targets: match is_deletion(event.kind()).then(|| event.meaning()) {
                    Some(Meaning::Deletion { targets }) => targets,
                    _ => Vec::new(),
                },
                written: event.entry().map(Written::from),
                member: event.member(),
                is_recorded: $is_recorded,
            }
        }
    };
}

impl Fresh {
    // For migrations: the event's row does not have its state in the set yet.
    fresh_of!(of, SignedEvent, false);
    // For new events: the row has the state that follows from the event alone.
    fresh_of!(of_verified, VerifiedEvent, true);

    fn id(&self) -> EventId {
        self.member.order.id
    }

    fn at(&self) -> UnixMs {
        self.member.order.at()
    }
}

/// Records new, stored events; returns how the sets changed.
pub(crate) fn record(conn: &Connection, fresh: &[Fresh]) -> rusqlite::Result<Vec<Change>> {
    let mut noting = Noting {
        conn,
        members: BTreeMap::new(),
        recorded: BTreeMap::new(),
        read: BTreeMap::new(),
        changed: Vec::new(),
    };
    for new in fresh {
        let key = (new.topic, new.id());
        noting.members.insert(key, new.member);
        if new.is_recorded {
            noting.recorded.insert(key, new.member);
        }
        noting.insert(new)?;
    }
    noting.look_for_deletions(fresh)?;
    for new in fresh {
        noting.delete(new)?;
        noting.replace(new)?;
    }
    noting.merge(fresh)?;
    noting.finish()
}

struct Noting<'a> {
    conn: &'a Connection,
    /// The state of each new event.
    members: BTreeMap<(TopicId, EventId), Member>,
    /// The state that the rows of the new events hold.
    recorded: BTreeMap<(TopicId, EventId), Member>,
    /// The state of older events whose rows have already been read.
    read: BTreeMap<(TopicId, EventId), Member>,
    changed: Vec<Change>,
}

const TAKE_BACK: &str = "
    INSERT OR IGNORE INTO taken_back (topic, target, author, at)
    SELECT ?1, unhex(wanted.value), ?3, ?4 FROM json_each(?2) wanted";

const STAND: &str = "
    INSERT OR IGNORE INTO places (topic, author, place, created_at, ms, id)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6)";

const IS_ANY_TAKEN_BACK: &str = "SELECT EXISTS (SELECT 1 FROM taken_back)";

const TAKEN_BACK: &str = "
    SELECT b.target, b.author, b.at FROM json_each(?2) wanted
    CROSS JOIN taken_back b ON b.topic = ?1 AND b.target = unhex(wanted.value)";

const TARGETS: &str = "
    SELECT e.created_at, e.ms, e.id, t.keyed, e.kind FROM json_each(?2) wanted
    CROSS JOIN events e ON e.id = unhex(wanted.value)
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE e.author = ?3";

const SAME_SLOT: &str = "
    SELECT created_at, ms, id FROM places WHERE topic = ?1 AND author = ?2 AND place = ?3";

const MEMBER: &str = "
    SELECT created_at, ms, id, keyed, until, replaced_at FROM topic_events
    WHERE topic = ?1 AND created_at = ?2 AND ms = ?3 AND id = ?4";

// Updates one event at a time. Given a list, SQLite would scan the whole topic for each.
const SET: &str = "
    UPDATE topic_events SET until = ?5, keyed = ?6, replaced_at = ?7
    WHERE topic = ?1 AND created_at = ?2 AND ms = ?3 AND id = ?4";

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[TAKEN_BACK, TARGETS, SAME_SLOT, MEMBER, SET];

impl Noting<'_> {
    fn insert(&self, new: &Fresh) -> rusqlite::Result<()> {
        let topic = new.topic.0;
        let author = new.author.0;
        if !new.targets.is_empty() {
            let at = to_column(new.at().0);
            let values = params![topic, ids_column(&new.targets), author, at];
            sql::execute(self.conn, TAKE_BACK, values)?;
        }
        if let Some(slot) = &new.slot {
            let (created_at, ms, id) = position_of(new.member.order);
            let values = params![topic, author, slot, created_at, ms, id];
            sql::execute(self.conn, STAND, values)?;
        }
        Ok(())
    }

    /// Ends the new events whose deletion arrived earlier or in the same batch.
    fn look_for_deletions(&mut self, fresh: &[Fresh]) -> rusqlite::Result<()> {
        let mut topics: BTreeMap<TopicId, BTreeMap<EventId, &Fresh>> = BTreeMap::new();
        for new in fresh {
            if is_deletable(new.kind, new.member.is_keyed()) {
                topics.entry(new.topic).or_default().insert(new.id(), new);
            }
        }
        if topics.is_empty() || sql::integer(self.conn, IS_ANY_TAKEN_BACK)? == 0 {
            return Ok(());
        }
        for (topic, news) in topics {
            let values = params![topic.0, ids_column(news.keys())];
            let read = |row: &Row<'_>| {
                let target = EventId(row.get(0)?);
                let author = AuthorId(row.get(1)?);
                Ok((target, author, time(row, 2)?))
            };
            for (target, author, at) in sql::rows(self.conn, TAKEN_BACK, values, read)? {
                if let Some(new) = news.get(&target)
                    && new.author == author
                    && let Some(until) = deleted_at(new.member.order, at)
                    && let Some(member) = self.members.get_mut(&(topic, target))
                {
                    member.end(until);
                }
            }
        }
        Ok(())
    }

    /// Ends the targets of a deletion, as far as they are stored.
    fn delete(&mut self, new: &Fresh) -> rusqlite::Result<()> {
        if new.targets.is_empty() {
            return Ok(());
        }
        let values = params![new.topic.0, ids_column(&new.targets), new.author.0];
        let read = |row: &Row<'_>| Ok((event_order(row)?, row.get(3)?, row.get(4)?));
        for (order, was_keyed, kind) in sql::rows(self.conn, TARGETS, values, read)? {
            // The row of a new event is not up to date yet.
            let is_keyed = match self.members.get(&(new.topic, order.id)) {
                Some(new) => new.is_keyed(),
                None => was_keyed,
            };
            if is_deletable(kind, is_keyed)
                && let Some(until) = deleted_at(order, new.at())
            {
                self.change(new.topic, order, |member| member.end(until))?;
            }
        }
        Ok(())
    }

    /// Decides which of the events in the same slot is current.
    fn replace(&mut self, new: &Fresh) -> rusqlite::Result<()> {
        let Some(slot) = &new.slot else {
            return Ok(());
        };
        let values = params![new.topic.0, new.author.0, slot];
        for other in sql::rows(self.conn, SAME_SLOT, values, event_order)? {
            let this = (new.at(), new.id());
            let that = (other.at(), other.id);
            let (lost, at) = if replaces(that, this) {
                (new.member.order, other.at())
            } else if replaces(this, that) {
                (other, new.at())
            } else {
                continue;
            };
            let lose = |member: &mut Member| {
                member.surpass(at);
                member.end(at);
            };
            self.change(new.topic, lost, lose)?;
        }
        Ok(())
    }

    /// Decides which write to each key wins, and which lose.
    fn merge(&mut self, fresh: &[Fresh]) -> rusqlite::Result<()> {
        let mut topics: BTreeMap<TopicId, Vec<&Written>> = BTreeMap::new();
        for new in fresh {
            if let Some(written) = &new.written {
                topics.entry(new.topic).or_default().push(written);
            }
        }
        for (topic, written) in topics {
            for Lost { rank, by, member } in entries::record(self.conn, topic, &written)? {
                let order = entries::order(rank);
                if let Some(member) = member {
                    self.read.insert((topic, order.id), member);
                }
                self.change(topic, order, |member| member.lose(rank, by))?;
            }
        }
        Ok(())
    }

    fn change(
        &mut self,
        topic: TopicId,
        order: EventOrder,
        how: impl Fn(&mut Member),
    ) -> rusqlite::Result<()> {
        if let Some(new) = self.members.get_mut(&(topic, order.id)) {
            how(new);
            return Ok(());
        }
        let Some(was) = self.stored(topic, order)? else {
            return Ok(());
        };
        let mut member = was;
        how(&mut member);
        if member != was {
            self.read.insert((topic, order.id), member);
            set(self.conn, topic, member)?;
            let was = Some(was);
            self.changed.push(Change { topic, member, was });
        }
        Ok(())
    }

    /// Returns an event's state in the sync set, or `None` if the event is not stored.
    fn stored(&self, topic: TopicId, order: EventOrder) -> rusqlite::Result<Option<Member>> {
        match self.read.get(&(topic, order.id)) {
            Some(known) => Ok(Some(*known)),
            None => stored(self.conn, topic, order),
        }
    }

    fn finish(self) -> rusqlite::Result<Vec<Change>> {
        let members = self.members.iter();
        let to_record: Vec<_> = members
            .filter(|(key, member)| match self.recorded.get(key) {
                Some(recorded) => recorded != *member,
                None => member.is_keyed() || member.until.is_some(),
            })
            .map(|((topic, _), member)| (*topic, *member))
            .collect();
        for (topic, member) in to_record {
            set(self.conn, topic, member)?;
        }
        let new = self.members.into_iter().map(|((topic, _), member)| Change {
            topic,
            member,
            was: None,
        });
        Ok(self.changed.into_iter().chain(new).collect())
    }
}

/// Reads an event's state in the sync set from its row.
pub(super) fn stored(
    conn: &Connection,
    topic: TopicId,
    order: EventOrder,
) -> rusqlite::Result<Option<Member>> {
    let (created_at, ms, id) = position_of(order);
    sql::first(conn, MEMBER, params![topic.0, created_at, ms, id], member)
}

/// Reads an event's state in the sync set from the columns `created_at`, `ms`, `id`, `keyed`,
/// `until` and `replaced_at`.
pub(crate) fn member(row: &Row<'_>) -> rusqlite::Result<Member> {
    Ok(Member {
        order: event_order(row)?,
        standing: standing(row.get(3)?, optional_time(row, 5)?),
        until: optional_time(row, 4)?,
    })
}

/// Writes an event's state in the sync set to its row.
pub(super) fn set(conn: &Connection, topic: TopicId, member: Member) -> rusqlite::Result<()> {
    let (created_at, ms, id) = position_of(member.order);
    let (until, keyed, replaced_at) = columns_of(member);
    let values = params![topic.0, created_at, ms, id, until, keyed, replaced_at];
    sql::execute(conn, SET, values)?;
    Ok(())
}

/// Converts the columns `keyed` and `replaced_at` into a standing.
pub(super) fn standing(is_keyed: bool, replaced_at: Option<UnixMs>) -> Standing {
    match (is_keyed, replaced_at) {
        (false, _) => Standing::Free,
        (true, None) => Standing::Greatest,
        (true, Some(at)) => Standing::Surpassed(at),
    }
}

/// Converts a set member into the columns `until`, `keyed` and `replaced_at`.
pub(super) fn columns_of(member: Member) -> (Option<i64>, bool, Option<i64>) {
    let column = |at: Option<UnixMs>| at.map(|at| to_column(at.0));
    let replaced_at = match member.standing {
        Standing::Surpassed(at) => Some(at),
        Standing::Free | Standing::Greatest => None,
    };
    (column(member.until), member.is_keyed(), column(replaced_at))
}

/// Reads a column as a time. A negative value becomes 0.
pub(super) fn time(row: &Row<'_>, column: usize) -> rusqlite::Result<UnixMs> {
    row.get(column).map(unix)
}

pub(super) fn optional_time(row: &Row<'_>, column: usize) -> rusqlite::Result<Option<UnixMs>> {
    let time: Option<i64> = row.get(column)?;
    Ok(time.map(unix))
}

fn unix(time: i64) -> UnixMs {
    UnixMs(u64::try_from(time).unwrap_or(0))
}
