//! The only writer of the database. It commits queued changes in batches, and answers each caller
//! after the commit.
//!
//! Owns every write transaction, and runs them on its own thread, because a hop to another thread
//! and back takes longer than most statements. An idle writer commits at once, and the changes that
//! arrive during a commit form the next batch. Only the record that a post was sent waits on a
//! timer. Must never answer before the commit, nor keep a connection after an error.

mod apply;
mod aside;
mod bookmarks;
pub(crate) mod conversation;
mod delivery;
pub(crate) mod drafts;
pub(crate) mod entries;
pub(crate) mod erased_values;
pub(crate) mod erasing;
mod erasure;
mod events;
pub(crate) mod file_uses;
mod full_disk;
mod groups;
mod index;
mod late;
mod marks;
pub(crate) mod membership;
mod peers;
pub(crate) mod quotes;
pub(crate) mod reading;
mod removal;
mod retention;
mod sizes;
mod sweep;
mod transfer;
mod withdrawal;

use std::{
    io,
    ops::Range,
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
        mpsc::{self, Receiver, RecvTimeoutError, Sender, TryRecvError},
    },
    thread,
    time::{Duration, Instant},
};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, EventOrder, PeerId, SignedEvent, TopicId, TopicName, UnixMs,
    VerifiedEvent, event::Profile, file::FileHash, topic::GroupId,
};
use kukuri_ports::{
    BookChange, BookmarkRecord, Clock, Commit, Erased, FileChange, FileKey, ForgottenFile,
    GroupSecretName, JoinedTopic, Origin, PeerContact, PostState, Reading, RecordChanges,
    StoreError, changes_revision, meters::TimeMeter,
};
use rusqlite::Connection;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};

use crate::{
    clocks::EntryClocks,
    connection,
    erasing::Selection,
    error::write_error,
    groups::SealedSecret,
    limits::{self, Sizes, TopicLimits},
    room::scarce_bytes,
    search::WAITING,
    sets::SyncSets,
    sql,
};
use full_disk::{Room, erased};
use retention::{Outcome, Retention};

/// The most events in one batch, unless a single commit has more. It bounds how long the first
/// event waits for the last.
const BATCH_EVENTS_MAX: usize = 2_048;

/// The most bytes of events in one batch, not counting its last commit. It bounds how far a topic
/// can exceed its limits.
const BATCH_BYTES_MAX: usize = 2 << 20;

/// The most changes in one batch.
const BATCH_WRITES_MAX: usize = 1_000;

/// The most changes that may wait for the writer; further callers block. It equals two batches of
/// single events.
const QUEUE: usize = 2_000;

/// The time for which the record that a post was sent waits to share a commit with another change.
/// A commit of its own would occupy a core while the post is being delivered, and would delay a
/// script's next post.
const SENT_WAITS: Duration = Duration::from_millis(5);

/// A change for the writer to commit.
pub(crate) enum Write {
    /// Events that arrived together.
    Commit {
        topic: TopicId,
        events: Vec<VerifiedEvent>,
        origin: Origin,
        received_at: UnixMs,
    },
    /// Events are copied or moved to another topic.
    Transfer {
        from: TopicId,
        to: TopicId,
        events: Vec<VerifiedEvent>,
        is_move: bool,
        received_at: UnixMs,
    },
    /// Own events were broadcast.
    Sent {
        topic: TopicId,
        ids: Vec<EventId>,
        neighbours: u32,
    },
    /// A peer holds events.
    Held {
        topic: TopicId,
        peer: PeerId,
        ids: Vec<EventId>,
        at: i64,
    },
    /// A peer holds all own events that were written in the range `written` and had not ended at
    /// `cut`.
    Complete {
        topic: TopicId,
        peer: PeerId,
        written: Range<UnixMs>,
        cut: UnixMs,
        at: i64,
    },
    /// Withdraws own writes to entries that are dated after `after`, because the clock was ahead.
    Withdraw { topic: TopicId, after: UnixMs },
    /// Withdraws own events other than entries.
    WithdrawEvents {
        topic: TopicId,
        events: Vec<SignedEvent>,
    },
    /// Something changed in a private topic.
    Group {
        topic: TopicId,
        group: GroupId,
        statements: Vec<VerifiedEvent>,
        learned: Vec<SealedSecret>,
        forgotten: Vec<GroupSecretName>,
        shut_out: Vec<AuthorId>,
        let_in: Vec<AuthorId>,
        records: RecordChanges,
        book: Option<BookChange>,
        received_at: UnixMs,
    },
    /// Records of the profile changed.
    Records(RecordChanges),
    /// Tells the writer who the profile's user is. Nothing is stored.
    User(AuthorId),
    /// A topic was erased.
    Erase(TopicId),
    /// A batch of events is erased.
    EraseEvents(Selection),
    /// An author's deletions in a topic only hide their targets, and no longer erase them.
    CancelErasing { topic: TopicId, author: AuthorId },
    /// A topic was joined.
    Join(JoinedTopic),
    /// A private topic got a name.
    NamePrivate(TopicId, TopicName),
    /// A topic was left.
    Leave(TopicId),
    /// A peer was tried.
    Contact {
        topic: TopicId,
        peer: PeerId,
        contact: PeerContact,
        at: UnixMs,
    },
    /// The DHT nodes that answered.
    DhtNodes(Vec<String>),
    /// A topic was read up to a position.
    Read {
        topic: TopicId,
        up_to: EventOrder,
        seen: Option<Vec<EventId>>,
        now: UnixMs,
    },
    /// Another device has read a topic.
    ReadElsewhere {
        topic: TopicId,
        device: Option<DeviceId>,
        reading: Reading,
        now: UnixMs,
    },
    /// A topic's posts from before this time count as history, and do not become unread if they
    /// arrive late.
    EndHistory { topic: TopicId, at: UnixMs },
    /// An author was muted, or no longer is.
    Mute { author: AuthorId, is_muted: bool },
    /// The user added or removed a bookmark.
    Bookmark(BookmarkRecord),
    /// Records of files changed.
    Files(Vec<(FileKey, FileChange)>),
    /// The user never wants these files again.
    ForgetFiles(Vec<ForgottenFile>),
    /// The user allows a forgotten file again.
    UnforgetFile(FileHash),
    /// The user changed their own profile.
    Profile {
        author: AuthorId,
        profile: Profile,
        at: UnixMs,
    },
}

impl Write {
    fn events(&self) -> usize {
        match self {
            Write::Commit { events, .. } | Write::Transfer { events, .. } => events.len(),
            Write::Group { statements, .. } => statements.len(),
            _ => 0,
        }
    }

    fn bytes(&self) -> usize {
        let Write::Commit { events, .. } = self else {
            return 0;
        };
        let bytes = |event: &VerifiedEvent| {
            event.content().len() + event.tags().flatten().map(String::len).sum::<usize>()
        };
        events.iter().map(bytes).sum()
    }

    /// Whether it deletes secrets.
    fn forgets(&self) -> bool {
        match self {
            Write::Group { forgotten, .. } => !forgotten.is_empty(),
            Write::Erase(_) => true,
            _ => false,
        }
    }

    /// Whether it changes [`TopicBook::revision`](kukuri_ports::TopicBook::revision).
    fn changes_revision(&self) -> bool {
        match self {
            Write::Commit { events, .. } => events.iter().any(changes_revision),
            // A browser's journal is a record, and is written before each of its posts.
            Write::Records(_) => false,
            other => other.is_promised(),
        }
    }

    /// Returns whether the user was promised that the change survives a power cut. All other
    /// changes can be learnt again from peers.
    fn is_promised(&self) -> bool {
        match self {
            Write::Commit { origin, .. } => *origin == Origin::Local,
            Write::Files(changes) => changes.iter().any(|(_, change)| change.is_promised()),
            Write::Group { .. }
            | Write::Transfer { .. }
            | Write::Records(_)
            | Write::Erase(_)
            | Write::CancelErasing { .. }
            | Write::Join(_)
            | Write::NamePrivate(..)
            | Write::Leave(_)
            | Write::Mute { .. }
            | Write::Bookmark(_)
            | Write::ForgetFiles(_)
            | Write::UnforgetFile(_)
            | Write::Profile { .. }
            | Write::EndHistory { .. }
            | Write::WithdrawEvents { .. }
            | Write::Withdraw { .. } => true,
            Write::Sent { .. }
            | Write::Held { .. }
            | Write::Complete { .. }
            | Write::Contact { .. }
            | Write::DhtNodes(_)
            | Write::EraseEvents(_)
            | Write::User(_)
            | Write::Read { .. }
            | Write::ReadElsewhere { .. } => false,
        }
    }
}

/// The result of a change.
pub(crate) enum Written {
    /// The result of [`Write::Commit`].
    Commits(Vec<Commit>),
    /// The result of [`Write::Held`] and [`Write::Complete`]: the events that got a new receipt.
    Grown(Vec<(EventId, PostState)>),
    /// The result of [`Write::Withdraw`]: each removed event, and whether it is still wanted.
    Withdrawn(Vec<(SignedEvent, bool)>),
    /// For [`Write::Leave`], [`Write::Mute`], [`Write::Bookmark`] and [`Write::UnforgetFile`],
    /// whether anything changed. For [`Write::Group`], whether events were set aside or brought
    /// back.
    Changed(bool),
    /// The result of [`Write::EraseEvents`].
    Erased(Erased),
    /// The result of any other change.
    Done,
}

impl Written {
    /// The answer to one of the writes that [`Written::Changed`] lists.
    pub(crate) fn has_changed(&self) -> bool {
        match self {
            Written::Changed(has_changed) => *has_changed,
            _ => unreachable!("this write is answered by whether it changed anything"),
        }
    }

    fn new_events(&self) -> u64 {
        match self {
            Written::Commits(commits) => commits.iter().filter(|c| c.is_new).count() as u64,
            _ => 0,
        }
    }
}

/// Statements of the writer whose plan is worth a check.
#[cfg(test)]
pub(crate) fn queries() -> Vec<&'static str> {
    [
        reading::QUERIES,
        late::QUERIES,
        marks::QUERIES,
        index::QUERIES,
        aside::QUERIES,
        conversation::QUERIES,
        delivery::QUERIES,
        entries::QUERIES,
        erased_values::QUERIES,
        file_uses::QUERIES,
        groups::QUERIES,
        membership::QUERIES,
        removal::QUERIES,
        retention::QUERIES,
        sizes::QUERIES,
        sweep::QUERIES,
        withdrawal::QUERIES,
    ]
    .concat()
}

/// The channel for a change's result or error.
type Reply = oneshot::Sender<Result<Written, StoreError>>;

/// A change and where its outcome goes.
struct Job {
    write: Write,
    reply: Reply,
    /// The job's permit for the queue, which is released when the writer takes the job.
    _room: Option<OwnedSemaphorePermit>,
}

/// The sending side of the writer's queue. The writer ends when the last one is dropped.
#[derive(Clone)]
pub(crate) struct Intake {
    jobs: Sender<Job>,
    room: Arc<Semaphore>,
}

impl Intake {
    /// Queues a change, waiting for room if necessary. Returns the receiver of its result.
    ///
    /// # Errors
    /// [`StoreError::Closed`] if the writer has ended.
    pub(crate) async fn hand_over(
        &self,
        write: Write,
    ) -> Result<oneshot::Receiver<Result<Written, StoreError>>, StoreError> {
        let room = self.room.clone().acquire_owned().await;
        let (reply, outcome) = oneshot::channel();
        let job = Job {
            write,
            reply,
            // Nothing closes the semaphore.
            _room: Some(room.map_err(|_| StoreError::Closed)?),
        };
        self.jobs.send(job).map_err(|_| StoreError::Closed)?;
        Ok(outcome)
    }

    /// Tells the writer who the user is. A node does so once, so the job needs no place in the queue.
    pub(crate) fn tell_user(&self, user: AuthorId) {
        let job = Job {
            write: Write::User(user),
            reply: oneshot::channel().0,
            _room: None,
        };
        // If the writer has ended, it no longer needs to know whose events to keep.
        let _ = self.jobs.send(job);
    }
}

struct Writer {
    access: Access,
    /// Told of every change after its commit.
    sets: Arc<SyncSets>,
    /// Updated after each commit.
    entry_clocks: Arc<EntryClocks>,
    /// Updated after each commit.
    limits: Arc<TopicLimits>,
    /// The number of posts that wait for the search index. It may be slightly too high.
    unindexed: u64,
    /// The next batch of those posts, whose texts are being split into terms.
    splitting: Option<index::Splitting>,
    clock: Arc<dyn Clock>,
    retention: Retention,
    /// Whether the write-ahead log may still contain forgotten secrets or erased events.
    shows_secrets: bool,
}

/// The connection, which is made anew after an error.
struct Access {
    path: PathBuf,
    /// `None` after an error, until the next batch reconnects.
    conn: Option<Connection>,
    /// Whether the connection was set to `synchronous=NORMAL`; it begins with FULL.
    is_normal: bool,
}

impl Access {
    /// Does `work` in one transaction. Unlike `rusqlite::Transaction`, it parses its statements once.
    fn transact<T>(
        &mut self,
        is_normal: bool,
        work: impl FnOnce(&Connection) -> rusqlite::Result<T>,
    ) -> rusqlite::Result<T> {
        let conn = connected(&mut self.conn, &self.path)?;
        // Only outside a transaction does the setting take effect.
        if is_normal != self.is_normal {
            let level = if is_normal { "NORMAL" } else { "FULL" };
            conn.pragma_update(None, "synchronous", level)?;
            self.is_normal = is_normal;
        }
        // Take the write lock at once. A read transaction can fail when it upgrades to a write.
        sql::execute(conn, "BEGIN IMMEDIATE", [])?;
        let done = work(conn)?;
        sql::execute(conn, "COMMIT", [])?;
        Ok(done)
    }

    /// Rolls back the open transaction and closes the connection, after an error.
    fn give_up(&mut self) {
        self.is_normal = false;
        if let Some(conn) = self.conn.take() {
            if !conn.is_autocommit()
                && let Err(error) = conn.execute_batch("ROLLBACK")
            {
                tracing::debug!(%error, "the transaction ends with its connection");
            }
            if let Err(error) = connection::cut_off_uncommitted(&conn, &self.path) {
                tracing::warn!(%error, "the log was left as it is after an error");
            }
            close(conn);
        }
    }
}

/// The connection, or a new one after an error.
fn connected<'a>(
    conn: &'a mut Option<Connection>,
    path: &Path,
) -> rusqlite::Result<&'a mut Connection> {
    Ok(match conn {
        Some(conn) => conn,
        none => none.insert(connection::writer(path)?),
    })
}

/// The parameters with which a writer starts.
pub(crate) struct Setup {
    pub(crate) path: PathBuf,
    pub(crate) conn: Connection,
    pub(crate) sets: Arc<SyncSets>,
    pub(crate) entry_clocks: Arc<EntryClocks>,
    pub(crate) limits: Arc<TopicLimits>,
    pub(crate) clock: Arc<dyn Clock>,
    /// The approximate quota of each topic in bytes. With `None`, no horizon moves.
    pub(crate) ceiling: Option<u64>,
    /// Whether private topics are exempt from the quota.
    pub(crate) exempts_private: bool,
    /// Whether an earlier process left its log behind.
    pub(crate) is_log_left: bool,
    /// Records the duration of each batch.
    pub(crate) commits: Arc<TimeMeter>,
    /// The book's revision. It is odd while a batch that changes it is being committed.
    pub(crate) revision: Arc<AtomicU64>,
}

/// The idle time after which the writer updates the search index. With a shorter one, each post of
/// a conversation would be indexed in a batch of its own.
const IDLE: Duration = Duration::from_millis(200);

/// The number of unindexed posts from which a short pause is enough to start indexing, because each
/// search has to scan them all.
const UNINDEXED_SOON: u64 = 20_000;

/// That short pause. It is longer than the gap between two batches of a flood, whose commits have
/// priority.
const PAUSE: Duration = Duration::from_millis(50);

/// The number of unindexed posts from which the writer indexes after every batch, even if changes
/// are waiting.
const UNINDEXED_MAX: u64 = 200_000;

/// While a topic exceeds its quota, the writer runs one more retention step for every so many
/// events in a batch. One step removes as many.
const EVENTS_PER_STEP: usize = retention::BATCH as usize;

/// The most that a retention step writes to the log while `secure_delete` is on.
const STEP_BYTES_MAX: u64 = 32 << 20;

/// Starts the writer's thread. Returns its queue, and the receiver of its final result.
pub(crate) fn start(
    setup: Setup,
) -> io::Result<(Intake, oneshot::Receiver<Result<(), StoreError>>)> {
    let (jobs, arriving) = mpsc::channel();
    let (ended, end) = oneshot::channel();
    let write = move || {
        // There is no receiver if the database was dropped without being closed.
        let _ = ended.send(run(setup, &arriving));
    };
    thread::Builder::new()
        .name("kukuri-writer".to_owned())
        .spawn(write)?;
    let room = Arc::new(Semaphore::new(QUEUE));
    Ok((Intake { jobs, room }, end))
}

/// Builds the error for a writer that ended without a result.
pub(crate) fn panicked() -> StoreError {
    StoreError::Other("the writer panicked".into())
}

/// Commits changes until every sender is gone, then empties the log and closes. In between, it
/// updates the search index and enforces the topics' quotas.
fn run(setup: Setup, jobs: &Receiver<Job>) -> Result<(), StoreError> {
    let commits = setup.commits.clone();
    let revision = setup.revision.clone();
    let mut writer = Writer::new(setup);
    writer.resume_pending_work();
    while let Some(first) = writer.next(jobs) {
        let (writes, replies) = collect_batch(first, jobs);
        let events: usize = writes.iter().map(Write::events).sum();
        let (writes, replies) = writer.admit(writes, replies);
        let began = Instant::now();
        let step = u64::from(writes.iter().any(Write::changes_revision));
        revision.fetch_add(step, Ordering::SeqCst);
        let committed = writer.commit_batch(&writes);
        revision.fetch_add(step, Ordering::SeqCst);
        commits.record(began.elapsed());
        match committed {
            Ok(results) => {
                for (reply, result) in replies.into_iter().zip(results) {
                    // A caller that has gone does not want its answer.
                    let _ = reply.send(Ok(result));
                }
            }
            Err(error) => {
                for reply in replies {
                    // As above.
                    let _ = reply.send(Err(error.told()));
                }
            }
        }
        if writer.shows_secrets {
            writer.empty_log();
        }
        for _ in 0..=events / EVENTS_PER_STEP {
            if writer.retention.has_work() {
                writer.retain();
            }
        }
    }
    writer.finish()
}

/// Collects the waiting changes into one batch, up to the batch's limits.
fn collect_batch(first: Job, jobs: &Receiver<Job>) -> (Vec<Write>, Vec<Reply>) {
    let mut events = first.write.events();
    let mut bytes = first.write.bytes();
    let mut writes = vec![first.write];
    let mut replies = vec![first.reply];
    while events < BATCH_EVENTS_MAX && bytes < BATCH_BYTES_MAX && writes.len() < BATCH_WRITES_MAX {
        // An error means that no change waits. `Writer::next` notices that the senders are gone.
        let next = match writes[..] {
            [Write::Sent { .. }] => jobs.recv_timeout(SENT_WAITS).ok(),
            _ => jobs.try_recv().ok(),
        };
        let Some(Job { write, reply, .. }) = next else {
            break;
        };
        events += write.events();
        bytes += write.bytes();
        writes.push(write);
        replies.push(reply);
    }
    (writes, replies)
}

impl Writer {
    fn new(setup: Setup) -> Self {
        Self {
            access: Access {
                path: setup.path,
                conn: Some(setup.conn),
                is_normal: false,
            },
            sets: setup.sets,
            entry_clocks: setup.entry_clocks,
            limits: setup.limits,
            unindexed: 0,
            splitting: None,
            clock: setup.clock,
            retention: Retention::new(setup.ceiling, setup.exempts_private),
            shows_secrets: setup.is_log_left,
        }
    }

    /// Waits for the next change. While there is none, it updates the search index and enforces
    /// quotas.
    fn next(&mut self, jobs: &Receiver<Job>) -> Option<Job> {
        let mut is_idle = false;
        loop {
            let next_look = self.retention.wake(self.clock.now().unix);
            if self.unindexed >= UNINDEXED_MAX {
                self.index();
            }
            if self.unindexed == 0 && !self.retention.has_work() && !self.shows_secrets {
                let Some(next_look) = next_look else {
                    // An error means that all senders are gone.
                    return jobs.recv().ok();
                };
                match jobs.recv_timeout(next_look) {
                    Err(RecvTimeoutError::Timeout) => continue,
                    received => return received.ok(),
                }
            }
            match jobs.try_recv() {
                Ok(job) => return Some(job),
                Err(TryRecvError::Disconnected) => return None,
                Err(TryRecvError::Empty) => {}
            }
            if !is_idle {
                let is_due = self.unindexed >= UNINDEXED_SOON || self.retention.has_work();
                let pause = if is_due { PAUSE } else { IDLE };
                match jobs.recv_timeout(pause) {
                    Ok(job) => return Some(job),
                    Err(RecvTimeoutError::Disconnected) => return None,
                    Err(RecvTimeoutError::Timeout) => is_idle = true,
                }
            }
            let is_log_fine = !self.shows_secrets || self.empty_log();
            if self.retention.has_work() {
                self.retain();
            } else if self.unindexed > 0 {
                self.index();
                if self.unindexed == 0 {
                    // A burst is over, and another program may fill the disk at any time.
                    self.limit_growth();
                }
            } else {
                // If a reader kept the log from being emptied, try again after the next pause.
                is_idle = is_log_fine;
            }
        }
    }

    /// Applies the topics' limits to the events of peers, and answers the commits that are refused
    /// entirely. It also carries out erasing, which is never part of a batch.
    fn admit(&mut self, writes: Vec<Write>, replies: Vec<Reply>) -> (Vec<Write>, Vec<Reply>) {
        let mut admitted = (Vec::new(), Vec::new());
        for (mut write, reply) in writes.into_iter().zip(replies) {
            if let Write::EraseEvents(selection) = &write {
                // A caller that has gone does not want its answer.
                let _ = reply.send(self.erase(selection).map(Written::Erased));
                continue;
            }
            if let Write::User(user) = write {
                self.retention.set_user(user);
            }
            if let Write::Commit {
                topic,
                events,
                origin: Origin::Peer,
                ..
            } = &mut write
                && let Some(sizes) = self.limited_sizes(*topic)
                && let Err(error) = self
                    .limits
                    .admit(*topic, &sizes, events, self.retention.user())
            {
                // A caller that has gone does not want its answer.
                let _ = reply.send(Err(error));
                continue;
            }
            admitted.0.push(write);
            admitted.1.push(reply);
        }
        admitted
    }

    /// The sizes of a topic that has limits.
    fn limited_sizes(&mut self, topic: TopicId) -> Option<Sizes> {
        if !self.limits.has(topic) {
            return None;
        }
        let conn = connected(&mut self.access.conn, &self.access.path);
        // The next transaction meets the same error, and reports it.
        conn.and_then(|conn| limits::sizes(conn, topic)).ok()
    }

    /// Finds the indexing and retention work that an earlier process left unfinished.
    fn resume_pending_work(&mut self) {
        let Some(conn) = &self.access.conn else {
            return;
        };
        if let Err(error) = self.retention.load(conn) {
            // The next commit to a topic that exceeds its quota triggers another try.
            tracing::warn!(%error, "it was not looked at whether topics are too large");
        }
        match sql::integer(conn, WAITING) {
            Ok(waiting) => self.unindexed = u64::try_from(waiting).unwrap_or(0),
            // The next commit of a post triggers another try.
            Err(error) => tracing::warn!(%error, "the search index was not looked at"),
        }
    }

    /// Empties the write-ahead log, which may still contain data that was deleted from the
    /// database. Returns whether it succeeded.
    fn empty_log(&mut self) -> bool {
        let conn = connected(&mut self.access.conn, &self.access.path);
        let emptied = conn.and_then(|conn| connection::empty_log(conn));
        self.shows_secrets = match emptied {
            Ok(is_empty) => !is_empty,
            Err(error) => {
                // The writer empties the log when it ends, or at the next start.
                tracing::warn!(%error, "forgotten secrets or erased events are still in the log");
                self.access.give_up();
                false
            }
        };
        !self.shows_secrets
    }

    /// Runs one retention step, which brings a topic nearer to its quota.
    fn retain(&mut self) {
        if let Err(error) = self.try_retain() {
            // The topic stays above its quota until a commit after a delay triggers another try.
            tracing::warn!(%error, "a topic was not kept to its ceiling");
            self.retention.give_up(self.clock.now().unix);
            self.access.give_up();
        }
    }

    fn try_retain(&mut self) -> rusqlite::Result<()> {
        let now = self.clock.now().unix;
        let has_room = scarce_bytes(&self.access.path).is_none_or(|free| free > STEP_BYTES_MAX);
        let advance = |conn: &Connection| {
            erasure::overwriting(conn, has_room, || self.retention.advance(conn, now))
        };
        match self.access.transact(true, advance)? {
            Outcome::Nothing => {}
            Outcome::Moved(topic, horizon) => self.sets.forget_before(topic, horizon),
            // The texts that are being split may belong to removed events.
            Outcome::Removed => self.splitting = None,
        }
        Ok(())
    }

    /// Adds one batch of posts to the search index.
    fn index(&mut self) {
        match self.try_index() {
            Ok(posts) if posts < index::BATCH => self.unindexed = 0,
            Ok(posts) => self.unindexed = self.unindexed.saturating_sub(posts as u64).max(1),
            Err(error) => {
                // Searches still find the posts in the queue. The next commit triggers another try.
                tracing::warn!(%error, "the search index was not brought forward");
                self.unindexed = 0;
                self.splitting = None;
                self.access.give_up();
            }
        }
    }

    fn try_index(&mut self) -> rusqlite::Result<usize> {
        let advance = |conn: &Connection| index::advance(conn, &mut self.splitting);
        self.access.transact(true, advance)
    }

    /// All changes in one transaction, or none.
    fn commit(&mut self, writes: &[Write], room: Room) -> rusqlite::Result<Vec<Written>> {
        let result = self.try_commit(writes, room);
        match &result {
            Ok(written) => self.unindexed += written.iter().map(Written::new_events).sum::<u64>(),
            Err(_) => self.access.give_up(),
        }
        result
    }

    /// Discards the retention measurement and the texts that are being split, because events are
    /// leaving the topic.
    fn forget_work_on(&mut self, topic: TopicId) {
        self.retention.forget_measure(topic);
        self.splitting = None;
    }

    fn try_commit(&mut self, writes: &[Write], room: Room) -> rusqlite::Result<Vec<Written>> {
        for write in writes {
            if let Write::WithdrawEvents { topic, .. } = write {
                self.forget_work_on(*topic);
            }
            if let Write::Transfer {
                from,
                events,
                is_move,
                ..
            } = write
            {
                self.unindexed += events.len() as u64;
                if *is_move {
                    self.forget_work_on(*from);
                }
            }
        }
        let is_normal = !writes.iter().any(Write::is_promised);
        let user = self.retention.user();
        let apply = |conn: &Connection| apply::all(conn, writes, &self.sets, user, room);
        let applied = self.access.transact(is_normal, apply)?;
        self.shows_secrets |= writes.iter().any(Write::forgets);
        self.sets.record(&applied.changes);
        for total in &applied.totals {
            if let Some(clock) = total.clock {
                self.entry_clocks.record(total.topic, clock);
            }
            if let Some(sizes) = self.limited_sizes(total.topic) {
                self.limits.record(total.topic, &sizes);
            }
        }
        let sizes = applied
            .totals
            .iter()
            .map(|total| (total.topic, total.bytes));
        self.retention.record(sizes, self.clock.now().unix);
        for topic in erased(writes) {
            self.forget(topic);
        }
        Ok(applied.written)
    }

    /// Drops what is in memory of an erased topic.
    fn forget(&mut self, topic: TopicId) {
        self.sets.forget(topic);
        self.sets.forget_before(topic, UnixMs(0));
        self.entry_clocks.forget(&topic);
        self.retention.forget(topic);
        // Its texts may be among those that are being split.
        self.splitting = None;
    }

    fn finish(self) -> Result<(), StoreError> {
        let Some(conn) = self.access.conn else {
            return Ok(());
        };
        let emptied = conn.execute_batch("PRAGMA wal_checkpoint(TRUNCATE)");
        close(conn);
        match emptied.map_err(|error| write_error(&self.access.path, error).told()) {
            Err(StoreError::DiskFull(error)) => {
                // All acknowledged writes are in the log, from which the next process recovers
                // them.
                tracing::warn!(%error, "there is no room to bring the log into the file");
                Ok(())
            }
            emptied => emptied,
        }
    }
}

/// Closes a connection. A failure is only logged, so that it does not hide an earlier error.
fn close(conn: Connection) {
    if let Err((_, error)) = conn.close() {
        tracing::debug!("a connection did not close in order: {error}");
    }
}

#[cfg(test)]
mod tests;
