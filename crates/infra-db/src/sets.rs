//! The in-memory sync sets.
//!
//! A topic's set is read from the file on first use, follows every later commit, and is dropped
//! when the topic is left. It must never show an uncommitted event, nor miss a committed one.

use std::{collections::HashMap, sync::Arc};

use kukuri_domain::{TopicId, UnixMs, event::membership::Member};
use kukuri_ports::{Clock, StoreError, sync_set::SyncSet};
use parking_lot::Mutex;
use rusqlite::{Connection, params};
use tokio::sync::watch;

use crate::{
    convert::{BEFORE_ALL, mark_of},
    database::Database,
    sql,
    writer::membership::{Change, member},
};

/// The number of set members that one statement reads.
const PAGE: u32 = 20_000;

/// Selects the members of a topic's sync set after a position, without joining `events`.
pub(crate) const MEMBERS: &str = "
    SELECT created_at, ms, id, keyed, until, replaced_at FROM topic_events
    WHERE topic = ?1 AND (created_at, ms, id) > (?2, ?3, ?4)
    ORDER BY created_at, ms, id LIMIT ?5";

/// The sync sets of the topics for which one has been requested.
pub(crate) struct SyncSets {
    clock: Arc<dyn Clock>,
    topics: Mutex<HashMap<TopicId, Slot>>,
    /// Each topic's horizon: the time before which it no longer keeps all events.
    horizons: Mutex<HashMap<TopicId, watch::Sender<UnixMs>>>,
    /// Ensures that only one set at a time is read from the file.
    reading: tokio::sync::Mutex<()>,
}

enum Slot {
    /// The set is being read. Changes that are committed meanwhile are buffered here, whether or
    /// not the read sees them too.
    Reading(Vec<Change>),
    Ready(SyncSet),
}

impl SyncSets {
    pub(crate) fn new(clock: Arc<dyn Clock>) -> Self {
        Self {
            clock,
            topics: Mutex::default(),
            horizons: Mutex::default(),
            reading: tokio::sync::Mutex::default(),
        }
    }

    /// Applies committed changes to the sets that are in memory.
    pub(crate) fn record(&self, changes: &[Change]) {
        if changes.is_empty() {
            return;
        }
        let now = self.clock.now().unix;
        let mut topics = self.topics.lock();
        for change in changes {
            match topics.get_mut(&change.topic) {
                Some(Slot::Reading(kept)) => kept.push(*change),
                Some(Slot::Ready(set)) => apply(set, change, now),
                None => {}
            }
        }
    }

    /// A topic's horizon.
    pub(crate) fn horizon(&self, topic: &TopicId) -> UnixMs {
        let horizons = self.horizons.lock();
        horizons.get(topic).map_or(UnixMs(0), |at| *at.borrow())
    }

    /// Subscribes to a topic's horizon.
    pub(crate) fn watch_horizon(&self, topic: TopicId) -> watch::Receiver<UnixMs> {
        self.horizons.lock().entry(topic).or_default().subscribe()
    }

    /// Applies a horizon that has been committed to the file.
    pub(crate) fn forget_before(&self, topic: TopicId, horizon: UnixMs) {
        // Update the set first, because subscribers read it when they see the new horizon.
        if let Some(Slot::Ready(set)) = self.topics.lock().get_mut(&topic) {
            set.forget_before(horizon);
        }
        self.horizons
            .lock()
            .entry(topic)
            .or_default()
            .send_replace(horizon);
    }

    /// Frees the set of a topic that was left, also one that is only being read.
    pub(crate) fn forget(&self, topic: TopicId) {
        self.topics.lock().remove(&topic);
    }

    /// Builds a topic's set from the members that were read, and applies the buffered changes. Does
    /// nothing if the topic has been left meanwhile.
    fn put(&self, topic: TopicId, members: Vec<Member>) {
        let now = self.clock.now().unix;
        let mut set = SyncSet::new(members, now);
        let mut topics = self.topics.lock();
        set.forget_before(self.horizon(&topic));
        if let Some(slot) = topics.get_mut(&topic)
            && let Slot::Reading(kept) = slot
        {
            kept.iter().for_each(|change| apply(&mut set, change, now));
            *slot = Slot::Ready(set);
        }
    }

    /// Calls `look` with a topic's set as of now. Returns `None` if the set is not in memory.
    fn look<R>(&self, topic: TopicId, look: impl FnOnce(&SyncSet) -> R) -> Option<R> {
        self.look_into(&mut self.topics.lock(), topic, look)
    }

    /// Like `look`, but also returns `None` if the lock is taken. It never blocks, so a short
    /// `look` needs no worker thread.
    pub(crate) fn look_at_once<R>(
        &self,
        topic: TopicId,
        look: impl FnOnce(&SyncSet) -> R,
    ) -> Option<R> {
        let mut topics = self.topics.try_lock()?;
        self.look_into(&mut topics, topic, look)
    }

    fn look_into<R>(
        &self,
        topics: &mut HashMap<TopicId, Slot>,
        topic: TopicId,
        look: impl FnOnce(&SyncSet) -> R,
    ) -> Option<R> {
        match topics.get_mut(&topic) {
            Some(Slot::Ready(set)) => {
                set.advance(self.clock.now().unix);
                Some(look(set))
            }
            Some(Slot::Reading(_)) | None => None,
        }
    }

    fn is_ready(&self, topic: TopicId) -> bool {
        matches!(self.topics.lock().get(&topic), Some(Slot::Ready(_)))
    }
}

fn apply(set: &mut SyncSet, change: &Change, now: UnixMs) {
    match change.was {
        None => set.insert(change.member, now),
        Some(was) => set.change(change.member, was, now),
    }
}

impl Database {
    /// Calls `look` with a topic's set on a worker thread, after loading the set if necessary.
    pub(crate) async fn with_set<R: Send + 'static>(
        &self,
        topic: TopicId,
        look: impl FnOnce(&SyncSet) -> R + Send + 'static,
    ) -> Result<R, StoreError> {
        if !self.sets.is_ready(topic) {
            self.read_set(topic).await?;
        }
        let sets = self.sets.clone();
        let looked = self.work(move || sets.look(topic, look)).await?;
        // The set was loaded a moment ago, so the topic has just been left. The caller will end
        // soon too.
        looked.ok_or(StoreError::Closed)
    }

    async fn read_set(&self, topic: TopicId) -> Result<(), StoreError> {
        let _one_at_a_time = self.sets.reading.lock().await;
        if self.sets.is_ready(topic) {
            return Ok(());
        }
        // Start buffering before reading, so that every later commit is in the rows, the buffer or
        // both.
        let reading = Slot::Reading(Vec::new());
        self.sets.topics.lock().insert(topic, reading);
        let members = self.read_members(topic).await;
        let members = match members {
            Ok(members) => members,
            Err(error) => {
                self.sets.topics.lock().remove(&topic);
                return Err(error);
            }
        };
        let sets = self.sets.clone();
        self.work(move || sets.put(topic, members)).await
    }

    /// Reads a topic's set page by page. The pages are separate snapshots; the buffer covers the
    /// commits between them.
    async fn read_members(&self, topic: TopicId) -> Result<Vec<Member>, StoreError> {
        let mut members: Vec<Member> = Vec::new();
        let mut after = BEFORE_ALL;
        loop {
            let read = move |conn: &Connection| {
                let (created_at, ms, id) = after;
                let values = params![topic.0, created_at, ms, id, PAGE];
                sql::rows(conn, MEMBERS, values, member)
            };
            let page = self.read(read).await?;
            let is_last = page.len() < PAGE as usize;
            members.extend(page);
            match members.last() {
                Some(last) if !is_last => after = mark_of(last.order),
                _ => return Ok(members),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use kukuri_ports::{
        EventLog as _, EventStore as _, Origin, TopicBook as _,
        testing::{clock::ManualClock, contract},
    };

    use super::*;
    use crate::database::OpenOptions;

    const TOPIC: TopicId = TopicId([1; 32]);
    const OTHER: TopicId = TopicId([2; 32]);

    #[tokio::test]
    async fn the_set_of_a_topic_that_is_left_is_freed() {
        let home = tempfile::tempdir().expect("a temporary folder");
        let clock = Arc::new(ManualClock::default());
        let path = home.path().join("kukuri.db");
        let db = Database::open(&path, OpenOptions::default(), clock)
            .await
            .expect("opens");
        let sizes = async || {
            let [one, other] = [TOPIC, OTHER].map(|topic| db.with_set(topic, SyncSet::len));
            [one.await.expect("a set"), other.await.expect("a set")]
        };
        let events = contract::events(3);
        db.commit(TOPIC, events, Origin::Peer)
            .await
            .expect("stored");
        assert_eq!(sizes().await, [3, 0]);
        assert!(db.sets.is_ready(TOPIC) && db.sets.is_ready(OTHER));

        db.leave(TOPIC).await.expect("it is left");
        assert!(!db.sets.topics.lock().contains_key(&TOPIC));
        assert!(db.sets.is_ready(OTHER));
        // The stored events are in its set again when it is next asked for.
        assert_eq!(sizes().await, [3, 0]);
        db.close().await.expect("closes");
    }

    #[test]
    fn a_set_that_was_still_read_when_its_topic_was_left_is_not_kept() {
        let sets = SyncSets::new(Arc::new(ManualClock::default()));
        let members: Vec<Member> = contract::events(3).iter().map(|e| e.member()).collect();
        sets.topics.lock().insert(TOPIC, Slot::Reading(Vec::new()));
        sets.topics.lock().insert(OTHER, Slot::Reading(Vec::new()));
        sets.forget(TOPIC);
        sets.put(TOPIC, members.clone());
        sets.put(OTHER, members);
        assert_eq!(sets.look(TOPIC, SyncSet::len), None);
        assert_eq!(sets.look(OTHER, SyncSet::len), Some(3));
    }
}
