//! The event log: what a topic holds, who has received own events, and the sync set.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventId, EventOrder, PeerId, SignedEvent, TopicId, UnixMs, VerifiedEvent,
    limits::{EVENT_FUTURE_MS_MAX, PARCEL_EVENTS_BYTES_MAX},
    mailbox::packed_len,
    wire::SetSummary,
};
use thiserror::Error;
use tokio::sync::watch;

use super::{Limits, StoreError};
use crate::sync_set::{MalformedMessage, Step};

/// The events of each topic, as peers exchange them. An event may be in several topics. Muting has
/// no effect here: a node keeps a muted author's events for the other members.
///
/// A store may have a size quota per topic. When the recent events of a topic exceed it, the
/// horizon moves forward and older events are removed with everything derived from them. The
/// horizon moves back only when the store is opened with a higher quota, or after a
/// [move](Self::transfer).
///
/// A receipt in a plain topic or in its chosen circle topic ([`crate::circles`]) counts in both.
///
/// Two kinds of events stay, and do not count towards the quota:
/// - *Current* ones: the latest version of each replaceable event, and statements
///   ([`kukuri_domain::event::membership::Member::is_behind`]).
/// - *Spared* ones, which are readable but outside the sync set: unsent own events; bookmarked posts, posts
///   with a kept file, and the user's posts with files in private topics, each with its edits; and in a
///   public topic the events of the [`spared_authors`].
#[async_trait]
pub trait EventLog: Send + Sync {
    /// Tells the store who the user is, since their events may have been written on any of their
    /// devices. Until this call, no horizon moves and nothing behind one is removed.
    fn set_user(&self, user: AuthorId);

    /// Stores events in one transaction and returns, in the same order, which were new. When it
    /// returns, they are committed; with [`Origin::Local`] they also survive a power cut.
    /// Storing an event again changes nothing, and neither does one of a peer that lies behind
    /// the horizon or [expired long ago](crate::is_long_expired), or another author's entry
    /// or profile in a [full](Self::set_limits) topic.
    ///
    /// # Errors
    /// [`StoreError`]; then none of the events was stored by this call. [`StoreError::Flooded`] only if
    /// they came from a peer, and not all of them are the user's.
    async fn commit(
        &self,
        topic: TopicId,
        events: Vec<VerifiedEvent>,
        origin: Origin,
    ) -> Result<Vec<Commit>, StoreError>;

    /// Up to `limit` [live](Self::get_live) events before `before` (all when `None`), newest first,
    /// of every kind and author.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn newest(
        &self,
        topic: TopicId,
        limit: u32,
        before: Option<EventOrder>,
    ) -> Result<Vec<StoredEvent>, StoreError>;

    /// Those of `ids` that the topic holds, in any order.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn get(&self, topic: TopicId, ids: Vec<EventId>) -> Result<Vec<StoredEvent>, StoreError>;

    /// Those of `ids` that are live, in any order. Peers get no others.
    ///
    /// An event is live until it ends: it is deleted, expires or is replaced. An event that was written
    /// here is not live once its deletion is stored, even if the deletion's time lies ahead. An
    /// [erased](crate::Erasing) one never is.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn get_live(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<Vec<StoredEvent>, StoreError>;

    /// Those of `ids` that the topic does not hold, in the order given.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn missing(&self, topic: TopicId, ids: Vec<EventId>) -> Result<Vec<EventId>, StoreError>;

    /// Number of events that the topic holds.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn count(&self, topic: TopicId) -> Result<u64, StoreError>;

    /// The topics that hold events, joined or not, in any order.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn stored_topics(&self) -> Result<Vec<TopicId>, StoreError>;

    /// The latest page and labels of each author in a circle topic, in any order.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn labels(&self, topic: TopicId) -> Result<Vec<SignedEvent>, StoreError>;

    /// Up to `limit` events of these authors after `after`, oldest first, live or not. The cost grows with
    /// the events of all authors.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn events_by(
        &self,
        topic: TopicId,
        authors: BTreeSet<AuthorId>,
        after: Option<EventOrder>,
        limit: u32,
    ) -> Result<Vec<SignedEvent>, StoreError>;

    /// Stores events of `from` in `to`, also behind its horizon; own ones keep their receipts. A move also
    /// removes them from `from`, whose horizon is reset when the store is next opened. The events must not
    /// be entries.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    async fn transfer(
        &self,
        from: TopicId,
        to: TopicId,
        events: Vec<VerifiedEvent>,
        is_move: bool,
    ) -> Result<(), StoreError>;

    /// Records that own events were broadcast to `neighbours` peers.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn record_sent(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        neighbours: u32,
    ) -> Result<(), StoreError>;

    /// Records a receipt: `peer` holds these events. Ignores ids that are not own events of the
    /// topic. Returns the events whose number of holders grew, with their state.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn record_held(
        &self,
        topic: TopicId,
        peer: PeerId,
        ids: Vec<EventId>,
    ) -> Result<Vec<(EventId, PostState)>, StoreError>;

    /// Records that `peer` holds all own events written within `written`, because its set was equal at `cut`.
    /// That says nothing of an event which had ended by then, so such an event gets no receipt. Returns the newest
    /// [`COMPLETE_SHOWN_MAX`] events whose number of holders grew, with their state.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn record_synced(
        &self,
        topic: TopicId,
        peer: PeerId,
        written: Range<UnixMs>,
        cut: UnixMs,
    ) -> Result<Vec<(EventId, PostState)>, StoreError>;

    /// The receipts of those of `ids` that were written here: for each event the first `limit` by peer.
    /// An event that nobody has confirmed has an empty list.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn receipts(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        limit: u32,
    ) -> Result<BTreeMap<EventId, Vec<Receipt>>, StoreError>;

    /// Those of `ids` that this device wrote. The author does not tell that: the user's other devices sign with the
    /// same key, and so does a thief of one.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn written_here(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<BTreeSet<EventId>, StoreError> {
        Ok(self.receipts(topic, ids, 0).await?.into_keys().collect())
    }

    /// Own [live](Self::get_live) events that were never broadcast to anyone and have no receipt, oldest
    /// first, at most `limit`. The cost does not grow with those that remain.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn unsent(&self, topic: TopicId, limit: u32) -> Result<Vec<StoredEvent>, StoreError>;

    /// When the oldest own [live](Self::get_live) post or entry was written that has no receipt. Only those from the
    /// second of `since` on count, and the cost grows with the own events of that time.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn oldest_unconfirmed(
        &self,
        topic: TopicId,
        since: UnixMs,
    ) -> Result<Option<UnixMs>, StoreError>;

    /// The [live](Self::get_live) events that `query` selects, newest first, without writes that have lost their
    /// key. The cost grows with the topic's events within its time.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn own_events(
        &self,
        topic: TopicId,
        query: OwnEvents,
    ) -> Result<Vec<SignedEvent>, StoreError>;

    /// Counts those of all [own events](Self::own_events) that `is_meant` accepts, and of which none of `peers` has sent a
    /// receipt. It leaves out small copies and statements, and keeps no event in memory.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn count_unconfirmed(
        &self,
        topic: TopicId,
        peers: BTreeSet<PeerId>,
        is_meant: for<'event> fn(&'event SignedEvent) -> bool,
    ) -> Result<u64, StoreError>;

    /// The stored events that may be [small copies](kukuri_domain::mailbox::SmallCopy) for a post: those of that
    /// kind with its author and its time, live or not. At most
    /// [`POST_FILES_MAX`](kukuri_domain::limits::POST_FILES_MAX), in the order of their ids.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn small_copies(
        &self,
        topic: TopicId,
        post: &SignedEvent,
    ) -> Result<Vec<SignedEvent>, StoreError>;

    /// The [live](Self::get_live) events that may be [pointers](kukuri_domain::mailbox::Pointer) for these posts, each
    /// of which is given with its author: those of that kind without content, by that author, one millisecond later.
    /// At most [`POST_POINTERS_MAX`](kukuri_domain::limits::POST_POINTERS_MAX) for each post, in the order of their ids.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn pointers(
        &self,
        topic: TopicId,
        posts: Vec<(EventOrder, AuthorId)>,
    ) -> Result<Vec<SignedEvent>, StoreError>;

    /// Up to `limit` ids of events that other devices wrote, newest first, without statements. Only the newest
    /// [`RECEIVED_SEARCHED_MAX`] events are searched.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn newest_received(&self, topic: TopicId, limit: u32)
    -> Result<Vec<EventId>, StoreError>;

    /// Up to `limit` own posts, edits, reactions and deletions that are [dated ahead](UnixMs::is_ahead_of) of
    /// `now` and have no receipt, oldest first. Members refuse them until their time has come.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn dated_ahead(
        &self,
        topic: TopicId,
        now: UnixMs,
        limit: u32,
    ) -> Result<Vec<SignedEvent>, StoreError>;

    /// Removes events that [`dated_ahead`](Self::dated_ahead) has returned, as if they had never been written.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    async fn withdraw(&self, topic: TopicId, events: Vec<SignedEvent>) -> Result<(), StoreError>;

    /// The topic's horizon, as a channel that reports each change.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn horizon(&self, topic: TopicId) -> Result<watch::Receiver<UnixMs>, StoreError>;

    /// Applies limits to a topic until the store is closed. Returns whether the topic is full, as a channel
    /// that reports each change. The transaction that reaches a limit is stored whole.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn set_limits(
        &self,
        topic: TopicId,
        limits: Limits,
    ) -> Result<watch::Receiver<bool>, StoreError>;

    /// Summary of the sync set at a cut ([`crate::sync_set`]). Excludes events written before
    /// `since` or the horizon, whichever is later.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn sync_summary(
        &self,
        topic: TopicId,
        cut: UnixMs,
        since: UnixMs,
    ) -> Result<SetSummary, StoreError>;

    /// One step of a reconciliation that this node opened: the differences that the peer's `answer`
    /// shows, and the next message. Without an answer, returns the first message.
    ///
    /// # Errors
    /// [`ReconcileError`].
    async fn reconcile(
        &self,
        topic: TopicId,
        since: UnixMs,
        answer: Option<Vec<u8>>,
    ) -> Result<Step, ReconcileError>;

    /// The answer to a member's message.
    ///
    /// # Errors
    /// [`ReconcileError`].
    async fn reconcile_answer(
        &self,
        topic: TopicId,
        since: UnixMs,
        message: Vec<u8>,
    ) -> Result<Vec<u8>, ReconcileError>;
}

/// Selects the events that this device keeps in a mailbox.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnEvents {
    /// When they were written.
    pub written: Range<UnixMs>,
    /// Events that count as written here although the store does not know it, as after a restore.
    pub also: BTreeSet<EventId>,
    /// Whether it selects the small copies of pictures and the pointers, which have the same kind, or all other events.
    pub are_small_copies: bool,
    /// The limit on their total size, measured by [`packed_len`].
    pub bytes_max: usize,
}

impl OwnEvents {
    /// Takes events until [`bytes_max`](Self::bytes_max) is reached.
    ///
    /// Events that fit no parcel are taken too, so that their writer can be told. They have a
    /// separate budget of the same size, because a few of them would otherwise keep all older
    /// events out of the mailbox.
    ///
    /// # Errors
    /// The first among `events`.
    pub fn fill<E>(
        &self,
        events: impl Iterator<Item = Result<SignedEvent, E>>,
    ) -> Result<Vec<SignedEvent>, E> {
        let mut room = self.bytes_max;
        let mut room_for_large = self.bytes_max;
        let mut taken = Vec::new();
        for event in events {
            let event = event?;
            let bytes = packed_len(&event);
            if event.is_statement() {
                continue;
            }
            if bytes > PARCEL_EVENTS_BYTES_MAX {
                if let Some(rest) = room_for_large.checked_sub(bytes) {
                    room_for_large = rest;
                    taken.push(event);
                }
                continue;
            }
            let Some(rest) = room.checked_sub(bytes) else {
                break;
            };
            room = rest;
            taken.push(event);
        }
        Ok(taken)
    }
}

/// The newest events among which [`EventLog::newest_received`] searches.
pub const RECEIVED_SEARCHED_MAX: u32 = 4_096;

/// Where an event that is to be stored came from, which decides how durable its commit is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// Written here; the commit must have reached the disk before it is acknowledged.
    Local,
    /// From a peer, who still has it; a power cut may lose the last moments.
    Peer,
}

/// The outcome of one event in a commit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Commit {
    /// Which event.
    pub id: EventId,
    /// Whether it was not in the topic before.
    pub is_new: bool,
}

/// The delivery state of an own event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct PostState {
    /// Neighbours that it was broadcast to at the latest broadcast; at least 1 once it has a receipt.
    pub sent_to: u32,
    /// Distinct peers that said they hold it.
    pub held_by: u32,
}

/// A peer's confirmation that it holds an own event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Receipt {
    /// The peer.
    pub peer: PeerId,
    /// When its first confirmation was stored. Earlier releases stored no time.
    pub at: Option<UnixMs>,
}

/// An event of a topic with what this node knows about it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredEvent {
    /// The event. It was verified before it was stored.
    pub event: SignedEvent,
    /// When it was stored here.
    pub received_at: UnixMs,
    /// Delivery state; zero for other people's events.
    pub state: PostState,
}

/// Why a message of a reconciliation was not answered.
#[derive(Debug, Error)]
pub enum ReconcileError {
    /// The message is malformed.
    #[error(transparent)]
    Malformed(#[from] MalformedMessage),
    /// The store failed.
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// The most events that [`EventLog::record_synced`] returns: more than a screen shows.
pub const COMPLETE_SHOWN_MAX: usize = 256;

/// The share of the quota that remains in use after old events are dropped, so that the horizon
/// moves in steps that are worth announcing.
const KEPT_PERCENT: u64 = 90;

/// How many bytes of a topic are kept when it has reached its quota.
pub fn kept_bytes(ceiling: u64) -> u64 {
    ceiling / 100 * KEPT_PERCENT
}

/// An author with events behind the horizon of a public topic, who is not muted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AuthorBehind {
    /// The author.
    pub author: AuthorId,
    /// The size of these events, without profiles and entries.
    pub bytes: u64,
    /// When the author's first event came. Forgotten with the author's last post and profile.
    pub first_seen: Option<UnixMs>,
}

/// Chooses the authors whose events stay behind the horizon of a public topic. The user comes
/// first, and then the others in the order in which they were first seen. An author is spared if
/// all their events still fit into a quarter of the quota.
pub fn spared_authors(
    mut authors: Vec<AuthorBehind>,
    user: AuthorId,
    ceiling: u64,
) -> BTreeSet<AuthorId> {
    authors.sort_by_key(|it| {
        let first_seen = it.first_seen.unwrap_or(UnixMs(u64::MAX));
        (it.author != user, first_seen, it.author)
    });
    let mut room = ceiling / 4;
    let mut spared = BTreeSet::new();
    for AuthorBehind { author, bytes, .. } in authors {
        if bytes <= room {
            room -= bytes;
            spared.insert(author);
        }
    }
    spared
}

/// The latest possible horizon. No event written now lies before it, even with the greatest allowed
/// clock skew. A topic may exceed its quota for that long.
pub fn horizon_max(now: UnixMs) -> UnixMs {
    UnixMs(now.0.saturating_sub(EVENT_FUTURE_MS_MAX))
}
