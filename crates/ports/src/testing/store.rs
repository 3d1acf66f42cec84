//! A store of events in memory that fails, or lets its caller wait, as told.
//!
//! Owns the state that the fakes of the six store ports share. Must never be used outside tests:
//! nothing in it survives.

mod circles;
mod entries;
mod erasing;
mod files;
mod index;
mod log;
mod marks;
mod preferences;
mod quotes;
mod retention;
mod timeline;

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    panic::Location,
    sync::{
        Arc, Mutex, MutexGuard,
        atomic::{AtomicU64, Ordering},
    },
};

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventId, EventOrder, FileId, PeerId, SignedEvent, TopicId, UnixMs, VerifiedEvent,
    event::{
        is_post,
        membership::{Member, is_deletion},
    },
};
use tokio::sync::watch;

use crate::{
    BookmarkRecord, Clock, Commit, EventStore, FileKey, FileRecord, ForgottenFile, GroupChange,
    Limits, Origin, PostState, Records, StoreError, StoredEvent, StoredProfile,
};

/// The next [`FileUse::sequence`](crate::FileUse::sequence), also of copies of a store.
static NEXT_USE: AtomicU64 = AtomicU64::new(1);

/// How a [`MemoryStore`] fails when it is to write.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StoreFault {
    /// [`StoreError::DiskFull`].
    DiskFull,
    /// [`StoreError::ReadOnly`].
    ReadOnly,
    /// [`StoreError::Other`].
    Other,
}

impl StoreFault {
    /// The error that the fault shows as.
    pub fn error(self) -> StoreError {
        match self {
            StoreFault::DiskFull => StoreError::DiskFull("the fake's disk is full".into()),
            StoreFault::ReadOnly => StoreError::ReadOnly("the fake is read-only".into()),
            StoreFault::Other => StoreError::Other("the fake fails".into()),
        }
    }
}

/// Events in memory.
pub struct MemoryStore {
    clock: Arc<dyn Clock>,
    ceiling: Option<u64>,
    state: Mutex<State>,
    is_held: watch::Sender<bool>,
}

#[derive(Default)]
struct State {
    /// The time of the last access. Each topic has a copy of it.
    now: UnixMs,
    topics: HashMap<TopicId, Topic>,
    /// The plain topic of each chosen circle topic.
    plains: BTreeMap<TopicId, TopicId>,
    /// The records of the book that shares this store.
    records: Records,
    user: Option<AuthorId>,
    /// The topics that have limits, and whether each is full.
    limits: HashMap<TopicId, (Limits, watch::Sender<bool>)>,
    muted: BTreeSet<AuthorId>,
    profiles: HashMap<AuthorId, StoredProfile>,
    files: BTreeMap<FileKey, FileRecord>,
    forgotten: Vec<ForgottenFile>,
    fault: Option<StoreFault>,
    /// The number of further events that fit on the fake disk.
    room: Option<usize>,
    commit_calls: Vec<(TopicId, Vec<EventId>, Origin)>,
    is_closed: bool,
    /// Writes that still succeed before a crash.
    writes_until_crash: Option<usize>,
    has_crashed: bool,
    /// See [`crate::TopicBook::revision`].
    revision: u64,
    /// The number of reads by each line of the fakes.
    reads: BTreeMap<&'static Location<'static>, usize>,
}

impl State {
    /// Counts a write, and refuses it after a crash.
    fn count_write(&mut self) -> Result<(), StoreError> {
        match &mut self.writes_until_crash {
            Some(0) => {
                self.has_crashed = true;
                return Err(StoreFault::Other.error());
            }
            Some(writes) => *writes -= 1,
            None => {}
        }
        Ok(())
    }
}

#[derive(Default)]
struct Topic {
    now: UnixMs,
    rows: BTreeMap<EventOrder, Row>,
    positions: HashMap<EventId, EventOrder>,
    index: index::Index,
    queue: erasing::Queue,
    /// The deleted events that were taken out of the queue.
    spared_deletions: BTreeSet<EventId>,
    marks: marks::Marks,
    bookmarks: BTreeMap<EventId, BookmarkRecord>,
    horizon: watch::Sender<UnixMs>,
    /// Whether the next start resets the horizon.
    resets_horizon: bool,
    is_private: bool,
    first_seen: BTreeMap<AuthorId, UnixMs>,
    /// The number of events that have arrived so far.
    arrived: u64,
    /// The greatest arrival number of a post.
    last_arrival: u64,
    /// Authors whose events do not belong here, and those events.
    shut_out: BTreeMap<AuthorId, Vec<(VerifiedEvent, UnixMs)>>,
}

#[derive(Clone)]
struct Row {
    event: SignedEvent,
    /// The event as the sync set sees it, before others end it.
    alone: Member,
    /// Its size, as the quota counts it.
    bytes: u64,
    /// The root that it names, if it is a reply.
    named_root: Option<EventId>,
    /// Its position in the order of arrival.
    arrived: u64,
    /// The arrival number of a post; 0 for any other event.
    arrival: u64,
    received_at: UnixMs,
    own: Option<Own>,
    /// When it was deleted, once it is erased. Its deletion may leave the topic without it.
    deleted_at: Option<UnixMs>,
    /// The files that it names, each with the sequence number of that use.
    files: Vec<(u64, FileId)>,
}

#[derive(Clone, Default)]
struct Own {
    sent_to: u32,
    holders: BTreeMap<PeerId, UnixMs>,
}

impl Own {
    /// Returns whether the peer is a new holder.
    fn add_holder(&mut self, peer: PeerId, at: UnixMs) -> bool {
        let is_new = !self.holders.contains_key(&peer);
        self.holders.entry(peer).or_insert(at);
        self.sent_to = self.sent_to.max(1);
        is_new
    }

    fn state(&self) -> PostState {
        let held_by = u32::try_from(self.holders.len()).expect("fewer peers than 2^32");
        PostState {
            sent_to: self.sent_to,
            held_by,
        }
    }
}

impl Row {
    /// Whether a reader sees it as a post, unless its author is muted.
    fn is_post_at(&self, now: UnixMs) -> bool {
        is_post(self.event.kind()) && !self.has_expired(now)
    }

    fn has_expired(&self, now: UnixMs) -> bool {
        self.alone.until.is_some_and(|until| until <= now)
    }

    fn stored(&self) -> StoredEvent {
        StoredEvent {
            event: self.event.clone(),
            received_at: self.received_at,
            state: self.own.as_ref().map(Own::state).unwrap_or_default(),
        }
    }
}

impl Topic {
    fn fork(&self) -> Self {
        Self {
            now: self.now,
            rows: self.rows.clone(),
            positions: self.positions.clone(),
            index: self.index.clone(),
            queue: self.queue.clone(),
            spared_deletions: self.spared_deletions.clone(),
            marks: self.marks.clone(),
            bookmarks: self.bookmarks.clone(),
            horizon: watch::Sender::new(self.horizon()),
            resets_horizon: self.resets_horizon,
            is_private: self.is_private,
            first_seen: self.first_seen.clone(),
            arrived: self.arrived,
            last_arrival: self.last_arrival,
            shut_out: self.shut_out.clone(),
        }
    }

    /// See [`crate::EventLog::dated_ahead`].
    fn dated_ahead(&self, now: UnixMs, limit: u32) -> impl Iterator<Item = &SignedEvent> {
        let rows = self.rows.values().rev();
        let ahead = Vec::from_iter(rows.take_while(|row| row.event.order().at().is_ahead_of(now)));
        let is_meant = |row: &&Row| {
            let is_unheld = row.own.as_ref().is_some_and(|own| own.holders.is_empty());
            is_unheld && (row.event.is_message_part() || is_deletion(row.event.kind()))
        };
        let rows = ahead.into_iter().rev().filter(is_meant);
        rows.map(|row| &row.event).take(limit as usize)
    }

    fn own_mut(&mut self, id: &EventId) -> Option<&mut Own> {
        let position = self.positions.get(id)?;
        self.rows.get_mut(position)?.own.as_mut()
    }

    fn put(&mut self, event: VerifiedEvent, origin: Origin, received_at: UnixMs) -> Commit {
        let id = event.id();
        if let Some(aside) = self.shut_out.get_mut(&event.author()) {
            if aside.iter().all(|(known, _)| known.id() != id) {
                aside.push((event, received_at));
            }
            return Commit { id, is_new: false };
        }
        let is_kept = origin == Origin::Local || !event.member().is_behind(self.horizon());
        let is_new = is_kept && !self.positions.contains_key(&id);
        if is_new {
            let own = (origin == Origin::Local).then(Own::default);
            if is_post(event.kind()) {
                self.trusted_mark();
            }
            self.positions.insert(id, event.order());
            self.first_seen.entry(event.author()).or_insert(received_at);
            let event = event.into_signed();
            self.arrived += 1;
            let files = event.files().into_iter();
            let row = Row {
                files: files
                    .map(|file| (NEXT_USE.fetch_add(1, Ordering::Relaxed), file.id))
                    .collect(),
                arrived: self.arrived,
                arrival: 0,
                received_at,
                own,
                deleted_at: None,
                alone: event.member(),
                bytes: retention::bytes_of(&event),
                named_root: timeline::named_root(&event),
                event: event.clone(),
            };
            self.marks.arrived.push(row.event.order());
            self.index.add(&row);
            self.rows.insert(row.event.order(), row);
            self.queue_deleted(&event, received_at, origin == Origin::Local);
        }
        Commit { id, is_new }
    }

    /// Numbers the posts that the present write has added.
    fn number_arrivals(&mut self, now: UnixMs) {
        for order in BTreeSet::from_iter(&self.marks.arrived) {
            if let Some(row) = self.rows.get_mut(order)
                && is_post(row.event.kind())
            {
                self.last_arrival = crate::next_arrival(self.last_arrival, now);
                row.arrival = self.last_arrival;
            }
        }
    }

    /// See [`GroupChange::shut_out`].
    fn shut_out(&mut self, author: AuthorId) {
        let is_theirs = |_: &EventOrder, row: &mut Row| row.event.author() == author;
        let gone: Vec<Row> = self
            .rows
            .extract_if(.., is_theirs)
            .map(|(_, row)| row)
            .collect();
        if !gone.is_empty() {
            self.reindex();
        }
        let aside = self.shut_out.entry(author).or_default();
        for row in gone {
            self.positions.remove(&row.event.id());
            self.queue.remove(&row.event.id());
            // An erased one does not verify.
            aside.extend(
                row.event
                    .verify()
                    .ok()
                    .map(|event| (event, row.received_at)),
            );
        }
    }

    /// See [`GroupChange::let_in`].
    fn let_in(&mut self, author: AuthorId) {
        for (event, received_at) in self.shut_out.remove(&author).unwrap_or_default() {
            self.put(event, Origin::Peer, received_at);
        }
    }
}

impl MemoryStore {
    /// An empty store; `clock` says when an event was received.
    pub fn new(clock: Arc<dyn Clock>) -> Self {
        Self {
            clock,
            ceiling: None,
            state: Mutex::default(),
            is_held: watch::Sender::new(false),
        }
    }

    /// With a quota for each topic, in bytes.
    #[must_use]
    pub fn with_ceiling(mut self, bytes: u64) -> Self {
        self.ceiling = Some(bytes);
        self
    }

    /// An open copy of all that is stored, without faults.
    #[must_use]
    pub fn fork(&self, clock: Arc<dyn Clock>) -> Self {
        let state = self.state();
        let topics = state.topics.iter().map(|(id, topic)| (*id, topic.fork()));
        Self {
            ceiling: self.ceiling,
            state: Mutex::new(State {
                topics: topics.collect(),
                plains: state.plains.clone(),
                records: state.records.clone(),
                muted: state.muted.clone(),
                profiles: state.profiles.clone(),
                files: state.files.clone(),
                forgotten: state.forgotten.clone(),
                ..State::default()
            }),
            ..Self::new(clock)
        }
    }

    /// Lets `writes` more writes succeed, here and in the book beside it. All later ones fail and change
    /// nothing, as if the process had ended.
    pub fn crash_after(&self, writes: usize) {
        self.state().writes_until_crash = Some(writes);
    }

    /// Whether [`crash_after`](Self::crash_after) has made a write fail.
    pub fn has_crashed(&self) -> bool {
        self.state().has_crashed
    }

    /// The reads of this store and of the book beside it since the last call. It names each by its line in the fakes.
    pub fn take_reads(&self) -> Vec<String> {
        let reads = std::mem::take(&mut self.state().reads).into_iter();
        reads
            .flat_map(|(line, count)| vec![line.to_string(); count])
            .collect()
    }

    #[track_caller]
    pub(super) fn count_read(&self) {
        *self.lock().reads.entry(Location::caller()).or_default() += 1;
    }

    pub(super) fn revision(&self) -> Option<u64> {
        let state = self.lock();
        (!state.is_closed).then_some(state.revision)
    }

    /// The book beside it calls this while it holds its own lock, so that nobody reads the book before the change.
    pub(super) fn change_revision(&self) {
        self.lock().revision += 1;
    }

    /// Counts a write of the book beside it.
    pub(super) fn count_write(&self) -> Result<(), StoreError> {
        self.state().count_write()
    }

    /// Makes every write fail without changing anything. `None` ends the fault.
    pub fn set_fault(&self, fault: Option<StoreFault>) {
        self.state().fault = fault;
    }

    /// Limits the fake disk to this many further events, or with `None` lifts the limit. A commit
    /// that does not fit fails with [`StoreError::DiskFull`].
    pub fn set_room(&self, events: Option<usize>) {
        self.state().room = events;
    }

    /// From now on commits wait, uncommitted, until [`release_commits`](Self::release_commits).
    pub fn hold_commits(&self) {
        self.is_held.send_replace(true);
    }

    /// Lets the waiting commits and all later ones proceed.
    pub fn release_commits(&self) {
        self.is_held.send_replace(false);
    }

    /// Opens it again after `close`, as the next start would.
    pub fn reopen(&self) {
        let mut state = self.state();
        state.is_closed = false;
        for topic in state.topics.values_mut() {
            if std::mem::take(&mut topic.resets_horizon) {
                topic.horizon.send_replace(UnixMs(0));
                topic.reindex();
            }
        }
    }

    /// What `commit` was called with, in order, also when it failed or still waits.
    pub fn commit_calls(&self) -> Vec<(TopicId, Vec<EventId>, Origin)> {
        self.state().commit_calls.clone()
    }

    /// Returns the ids that a topic holds, ignoring all faults.
    pub fn ids(&self, topic: TopicId) -> BTreeSet<EventId> {
        let state = self.state();
        state
            .topics
            .get(&topic)
            .map(|t| t.positions.keys().copied().collect())
            .unwrap_or_default()
    }

    /// Stores a private topic's statements, which count as nobody's own events, and applies
    /// `shut_out` and `let_in`. Returns whether events were set aside or brought back.
    pub(super) fn change_group(
        &self,
        change: &GroupChange,
        statements: Vec<VerifiedEvent>,
    ) -> Result<bool, StoreError> {
        let received_at = self.clock.now().unix;
        self.write_all(|state| {
            state.revision += 1;
            let t = state.topics.entry(change.group.local_id()).or_default();
            t.is_private = true;
            for statement in statements {
                t.put(statement, Origin::Peer, received_at);
            }
            let before = t.rows.len();
            change
                .shut_out
                .iter()
                .for_each(|author| t.shut_out(*author));
            let left = before - t.rows.len();
            change.let_in.iter().for_each(|author| t.let_in(*author));
            left > 0 || t.rows.len() > before
        })
    }

    /// Deletes all events of a topic, with its read mark and bookmarks.
    pub(super) fn erase(&self, topic: TopicId) -> Result<(), StoreError> {
        self.write_all(|state| {
            state.revision += 1;
            state
                .topics
                .retain(|id, _| ![topic, topic.aside()].contains(id));
        })
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no holder of the lock panics")
    }

    fn state(&self) -> MutexGuard<'_, State> {
        let mut state = self.lock();
        state.now = self.clock.now().unix;
        let now = state.now;
        state.topics.values_mut().for_each(|topic| topic.now = now);
        state
    }

    #[track_caller]
    fn read<T: Default>(
        &self,
        topic: TopicId,
        read: impl FnOnce(&Topic) -> T,
    ) -> Result<T, StoreError> {
        self.read_all(|state| state.topics.get(&topic).map(read).unwrap_or_default())
    }

    #[track_caller]
    fn read_all<T>(&self, read: impl FnOnce(&State) -> T) -> Result<T, StoreError> {
        self.count_read();
        self.look(read)
    }

    /// A read that is not counted, because the adapter answers it from memory.
    fn look<T>(&self, read: impl FnOnce(&State) -> T) -> Result<T, StoreError> {
        let state = self.state();
        if state.is_closed {
            Err(StoreError::Closed)
        } else {
            Ok(read(&state))
        }
    }

    fn write<T>(
        &self,
        topic: TopicId,
        write: impl FnOnce(&mut Topic) -> T,
    ) -> Result<T, StoreError> {
        self.write_all(|state| write(state.topics.entry(topic).or_default()))
    }

    fn write_all<T>(&self, write: impl FnOnce(&mut State) -> T) -> Result<T, StoreError> {
        let mut state = self.state();
        if state.is_closed {
            return Err(StoreError::Closed);
        }
        state.count_write()?;
        if let Some(fault) = state.fault {
            return Err(fault.error());
        }
        let written = write(&mut state);
        state.restore_erased();
        let now = state.now;
        for topic in state.topics.values_mut() {
            topic.number_arrivals(now);
        }
        state.record_arrivals();
        Ok(written)
    }
}

#[async_trait]
impl EventStore for MemoryStore {
    async fn close(&self) -> Result<(), StoreError> {
        self.state().is_closed = true;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        EventLog as _, TopicBook as _,
        testing::{book::MemoryBook, clock::ManualClock, contract},
    };

    fn store() -> MemoryStore {
        MemoryStore::new(Arc::new(ManualClock::new(UnixMs(1_700_000_000_000))))
    }

    #[tokio::test]
    async fn the_fake_keeps_the_contract_of_the_log() {
        contract::event_log(|| async { Box::new(store()) }).await;
    }

    #[tokio::test]
    async fn the_fake_keeps_the_contract_of_the_timeline() {
        contract::timeline(|| async { Box::new(store()) }).await;
    }

    #[tokio::test]
    async fn the_fake_keeps_the_contract_of_entries() {
        contract::entry_store(|| async { Box::new(store()) }).await;
    }

    #[tokio::test]
    async fn the_fake_keeps_the_contract_of_preferences() {
        contract::preference_store(|| async { Box::new(store()) }).await;
    }

    #[tokio::test]
    async fn the_fake_keeps_to_its_ceiling() {
        contract::event_store_with_ceiling(|ceiling, clock| async move {
            let store = Arc::new(match ceiling {
                Some(bytes) => MemoryStore::new(clock).with_ceiling(bytes),
                None => MemoryStore::new(clock),
            });
            (store.clone(), Box::new(MemoryBook::beside(store)))
        })
        .await;
    }

    #[tokio::test]
    async fn the_fake_keeps_the_contract_of_erasing() {
        contract::erasing(|clock| async move {
            let store = Arc::new(MemoryStore::new(clock));
            (store.clone(), Box::new(MemoryBook::beside(store)))
        })
        .await;
    }

    #[tokio::test]
    async fn the_fake_leaves_out_of_a_backup_what_erasing_will_take() {
        let store = store();
        contract::fill_for_backup(&store).await;
        store.prepare_backup();
        contract::what_a_backup_holds(&store).await;
    }

    #[tokio::test]
    async fn faults_change_nothing_and_heal() {
        let store = store();
        let topic = TopicId([1; 32]);
        let event = contract::event(1, "hi", UnixMs(1_000));
        store.set_fault(Some(StoreFault::DiskFull));
        let failed = store
            .commit(topic, vec![event.clone()], Origin::Local)
            .await;
        assert!(matches!(failed, Err(StoreError::DiskFull(_))), "{failed:?}");
        assert_eq!(store.count(topic).await.expect("readable"), 0);
        store.set_fault(None);
        let commits = store
            .commit(topic, vec![event.clone()], Origin::Local)
            .await;
        assert_eq!(
            commits.expect("healed"),
            [Commit {
                id: event.id(),
                is_new: true
            }]
        );
        assert_eq!(store.commit_calls().len(), 2);
    }

    #[tokio::test]
    async fn a_fork_has_what_was_written_before_a_crash() {
        let store = Arc::new(store());
        let topic = TopicId([1; 32]);
        let book = MemoryBook::beside(store.clone());
        let [first, second] = [1, 2].map(|n| contract::event(1, "hi", UnixMs(n)));
        let commit = async |store: &MemoryStore, event: &VerifiedEvent| {
            let events = vec![event.clone()];
            store.commit(topic, events, Origin::Local).await
        };
        store.crash_after(2);
        commit(&store, &first).await.expect("before the crash");
        let nodes = vec!["127.0.0.1:1".to_owned()];
        let remembered = book.remember_dht_nodes(nodes.clone()).await;
        remembered.expect("before the crash");
        assert!(!store.has_crashed());
        commit(&store, &second).await.expect_err("after the crash");
        let forgotten = book.remember_dht_nodes(Vec::new()).await;
        forgotten.expect_err("after the crash");
        assert!(store.has_crashed());

        let fork = Arc::new(store.fork(store.clock.clone()));
        let book = book.fork(fork.clone());
        assert_eq!(book.dht_nodes().await.expect("readable"), nodes);
        commit(&fork, &second).await.expect("the fork works");
        assert_eq!(fork.ids(topic), [first.id(), second.id()].into());
        assert_eq!(store.ids(topic), [first.id()].into());
    }

    #[tokio::test]
    async fn held_commits_wait_for_their_release() {
        let store = store();
        let topic = TopicId([1; 32]);
        store.hold_commits();
        let commit = store.commit(
            topic,
            vec![contract::event(1, "hi", UnixMs(1))],
            Origin::Peer,
        );
        tokio::pin!(commit);
        let waits = futures_util::poll!(&mut commit).is_pending();
        assert!(waits && store.ids(topic).is_empty());
        store.release_commits();
        assert!(commit.await.expect("released")[0].is_new);
    }
}
