//! The tasks that a topic's actor spawns, so that it never waits for the network or the disk itself.
//!
//! Each task calls a port, with a timeout where a peer is involved, and returns a [`Done`]. The actor passes that to
//! the *session* (the state machine that exchanges events), to *discovery* (the one that finds members) or to the local
//! subscribers. A task must never decide anything about a protocol.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use bytes::Bytes;
use futures_util::StreamExt as _;
use kukuri_domain::{
    AuthorId, EventId, EventOrder, PeerId, SignedEvent, TopicId, TopicKeys, UnixMs, VerifiedEvent,
    event::{Draft, Meaning},
    limits::{EVENT_FUTURE_MS_MAX, IDS_PER_REQUEST_MAX, SYNC_ANSWER_BYTES_MAX},
    peer::SourceKind,
};
use kukuri_protocol::{
    discovery::{self, SourceFailure},
    session::{self, Reconciled, SummaryFor, UNSENT_PER_LOAD_MAX},
};
use rand::seq::IteratorRandom as _;
use tokio::{
    sync::mpsc,
    time::{sleep, timeout},
};

use super::{Ports, audience::Audience, handle::TopicHandle};
use crate::{
    engine::{local::LocalEntries, requests::Taken},
    ports::{
        Candidate, Commit, EventLog, IncomingSync, NetworkError, PeerContact, PeerSource,
        PostState, Query, Reason, ReconcileError, SourceError, StoreError, StoredEntry,
        StoredEvent, SyncAnswer, SyncRequest, Timeline, TopicBook, TopicLink,
    },
    views::{AuthorView, Changed, EntryView, NodeEvent, TopicEvent},
};

/// How long an exchange over a stream may take.
const CALL_TIMEOUT: Duration = Duration::from_secs(30);

/// Pauses after each failed attempt to ask a neighbour for its author.
const AUTHOR_PAUSES: [Duration; 3] = [
    Duration::from_millis(500),
    Duration::from_secs(2),
    Duration::from_secs(10),
];

/// The number of remembered members from which `find_partner` picks one.
const PARTNERS_MAX: u32 = 64;

/// What a task of the topic ends with.
pub(super) enum Done {
    /// An input for the session.
    Session(session::Input),
    /// The results of one batch of signature checks, as inputs for the session.
    Verified(Vec<session::Input>),
    Discovery {
        /// The number of times that the topic's keys had changed when the task began. The actor ignores the result if
        /// they have changed since.
        round: u64,
        input: discovery::Input,
    },
    /// A commit has ended, with or without success.
    Stored {
        commit: session::CommitToken,
        events: usize,
        /// The topic book's revision when the commit began. A cache of `own_writes` is valid only while it stays the
        /// same.
        revision: Option<u64>,
        /// The events, if they were written on this device.
        own_writes: Vec<VerifiedEvent>,
        outcome: Result<Vec<Commit>, StoreError>,
    },
    /// Other people's events were not stored, because the disk has less free space than the node must keep.
    BelowReserve {
        commit: session::CommitToken,
        events: usize,
    },
    /// The topic was left and joined again on the network. `None` means that the network is closed.
    Rejoined(Option<TopicLink>),
    /// Events for the topic's listeners.
    Tell(Vec<TopicEvent>),
    /// Events about key-value writes for the listeners. The actor runs only one such task at a time.
    Entries(Vec<TopicEvent>),
    Nothing,
}

/// An outgoing gossip message, either for all members or only for the neighbours.
pub(super) enum Outgoing {
    All(Bytes),
    Neighbours(Bytes),
}

/// Sends the queued gossip messages one after the other, so that they keep their order.
pub(super) async fn send_in_order(
    ports: Ports,
    keys: Arc<TopicKeys>,
    mut outgoing: mpsc::Receiver<Outgoing>,
) {
    while let Some(message) = outgoing.recv().await {
        let sent = match message {
            Outgoing::All(payload) => ports.network.broadcast(keys.swarm, payload).await,
            Outgoing::Neighbours(payload) => {
                ports
                    .network
                    .broadcast_neighbours(keys.swarm, payload)
                    .await
            }
        };
        if let Err(error) = sent {
            tracing::debug!(%error, "a message was not handed to gossip");
        }
    }
}

/// Asks one source for members, and sends each peer that it finds to `found`. Returns how the search ended.
pub(super) async fn search(
    source: Arc<dyn PeerSource>,
    query: Query,
    timeout_ms: Option<u64>,
    found: mpsc::Sender<(SourceKind, Candidate)>,
) -> discovery::Input {
    let kind = source.kind();
    // A source with a queue applies the timeout itself, so that the wait in its queue does not count.
    let timeout_ms = timeout_ms.filter(|_| !source.queues());
    let run = async {
        let mut candidates = source.find(query);
        while let Some(candidate) = candidates.next().await {
            let candidate = candidate.map_err(failure)?;
            if found.send((kind, candidate)).await.is_err() {
                break;
            }
        }
        Ok(())
    };
    let outcome = match timeout_ms {
        Some(ms) => match timeout(Duration::from_millis(ms), run).await {
            Ok(outcome) => outcome,
            Err(_) => Err(SourceFailure::TimedOut),
        },
        None => run.await,
    };
    discovery::Input::SearchEnded {
        source: kind,
        outcome,
    }
}

pub(super) fn failure(error: SourceError) -> SourceFailure {
    match error {
        SourceError::Timeout(_) => SourceFailure::TimedOut,
        SourceError::Unreachable(why) => SourceFailure::Unreachable(why),
        SourceError::Unavailable(why) | SourceError::Failed(why) => SourceFailure::Failed(why),
        SourceError::Other(cause) => SourceFailure::Failed(Reason::other(cause)),
    }
}

/// Sends a request to a peer. The session gets the answer, or `None` if the exchange failed.
pub(super) async fn request_sync(
    ports: Ports,
    keys: Arc<TopicKeys>,
    peer: PeerId,
    request: SyncRequest,
) -> Done {
    let now = ports.clock.now().unix;
    let exchange = ports
        .network
        .request_sync(keys.swarm, peer, request.clone(), now);
    let answer = match timeout(CALL_TIMEOUT, exchange).await {
        Ok(Ok(answer)) => Some(answer),
        Ok(Err(error)) => {
            tracing::debug!(%error, peer = %peer.short(), "an exchange failed");
            None
        }
        // It took too long, which the session records as it does any answer that did not come.
        Err(_) => None,
    };
    Done::Session(session::Input::Answered {
        peer,
        request,
        answer,
    })
}

/// Asks a neighbour which author it belongs to, and checks the signed answer. Tries again if the neighbour is busy.
pub(super) async fn ask_author(
    ports: Ports,
    keys: Arc<TopicKeys>,
    audience: Arc<Audience>,
    peer: PeerId,
) -> Done {
    // A peer can be a neighbour in several topics. They take turns, so that the first answer serves them all.
    let _turn = audience.turn_to_ask(peer).await;
    if let Some(author) = audience.author_of(peer) {
        return Done::Tell(vec![TopicEvent::PeerAuthor { peer, author }]);
    }
    for pause in AUTHOR_PAUSES {
        let now = ports.clock.now().unix;
        let called = ports
            .network
            .request_sync(keys.swarm, peer, SyncRequest::Author, now);
        let answer = match timeout(CALL_TIMEOUT, called).await {
            Ok(Ok(answer)) => answer,
            // The peer may be busy, or the connection may be too new for it to accept the request.
            Ok(Err(NetworkError::Unreachable { .. } | NetworkError::Refused { .. })) | Err(_) => {
                sleep(pause).await;
                continue;
            }
            Ok(Err(error)) => {
                tracing::debug!(%error, peer = %peer.short(), "a neighbour does not say whose it is");
                break;
            }
        };
        let (statements, _) = answer.into_events();
        let statement = statements.into_iter().next();
        // Ignore an answer that names another endpoint, or has a wrong signature.
        let author = statement
            .filter(|event| event.meaning() == Meaning::Endpoint(peer))
            .and_then(|event| event.verify().ok());
        let Some(author) = author.map(|event| event.author()) else {
            break;
        };
        let author = audience.set_author(peer, author);
        return Done::Tell(vec![TopicEvent::PeerAuthor { peer, author }]);
    }
    Done::Nothing
}

/// Answers a member's request from the store.
///
/// `may_talk` is `false` while a private topic has no secret that is safe to send with, for example just after a
/// removal. If the user has unsent posts then, requests that would reveal those posts get no answer.
pub(super) async fn answer(
    ports: Ports,
    topic: TopicId,
    incoming: IncomingSync,
    may_talk: bool,
) -> Done {
    let IncomingSync {
        peer,
        request,
        reply,
        clock_skew_ms,
    } = incoming;
    tracing::trace!(peer = %peer.short(), clock_skew_ms, "a member asks");
    if !may_talk && shows_events(&request) && has_waiting_posts(&ports, topic).await {
        tracing::debug!(peer = %peer.short(), "a member is not answered yet");
        return Done::Nothing;
    }
    let (answer, done) = match answered(&ports, topic, peer, request, clock_skew_ms).await {
        Ok(answered) => answered,
        Err(refused) => {
            tracing::debug!(%refused, peer = %peer.short(), "a member is not answered");
            return Done::Nothing;
        }
    };
    // The peer may have hung up. The session still gets what the request told, such as a receipt.
    let _ = reply.send(answer);
    done
}

/// Whether the answer to a request reveals which events the store has.
fn shows_events(request: &SyncRequest) -> bool {
    match request {
        SyncRequest::Get(_)
        | SyncRequest::Newest { .. }
        | SyncRequest::Summary(_)
        | SyncRequest::Reconcile { .. } => true,
        SyncRequest::Author | SyncRequest::Receipt(_) | SyncRequest::Offer { .. } => false,
    }
}

/// Whether the user has unsent events other than statements of the membership log.
async fn has_waiting_posts(ports: &Ports, topic: TopicId) -> bool {
    match ports.store.unsent(topic, UNSENT_PER_LOAD_MAX).await {
        Ok(unsent) => unsent.iter().any(|stored| !stored.event.is_statement()),
        // If the store cannot be read, it could not answer the peer's request either.
        Err(_) => true,
    }
}

/// Builds the answer to a request, and the input that the session gets from the request.
async fn answered(
    ports: &Ports,
    topic: TopicId,
    peer: PeerId,
    request: SyncRequest,
    clock_skew_ms: i64,
) -> Result<(SyncAnswer, Done), String> {
    let store = &ports.store;
    // For requests that only inform this node: the peer gets an empty answer, and the session gets the news.
    let told = |input| Ok((SyncAnswer::nothing(), Done::Session(input)));
    let failed = |error: StoreError| error.to_string();
    let events = match request {
        SyncRequest::Author => {
            let draft = Draft::endpoint(ports.network.local_peer(), ports.clock.now().unix);
            let statement = ports.identity.sign(draft).await;
            vec![statement.map_err(|error| error.to_string())?]
        }
        SyncRequest::Get(ids) => {
            let answer = get_some(store.as_ref(), topic, &ids).await;
            return Ok((answer.map_err(failed)?, Done::Nothing));
        }
        SyncRequest::Newest { n, before } => {
            let answer = newest_some(store.as_ref(), topic, n, before).await;
            return Ok((answer.map_err(failed)?, Done::Nothing));
        }
        SyncRequest::Receipt(mut ids) => {
            // A peer whose clock is far ahead of ours confirms a message that has ended there, although it never shows
            // it. Such a receipt must not count, or the writer would not learn that the message was lost.
            if clock_skew_ms > EVENT_FUTURE_MS_MAX.cast_signed() {
                let theirs = UnixMs(
                    ports
                        .clock
                        .now()
                        .unix
                        .0
                        .saturating_add_signed(clock_skew_ms),
                );
                let mut stored = store.get(topic, ids).await.map_err(failed)?;
                stored.retain(|it| !(it.event.is_message_part() && it.event.has_expired(theirs)));
                ids = stored.iter().map(|it| it.event.id()).collect();
            }
            let held = store.record_held(topic, peer, ids).await.map_err(failed)?;
            return told(session::Input::Held(held));
        }
        SyncRequest::Offer { ids, more } => {
            return told(session::Input::Offered { peer, ids, more });
        }
        SyncRequest::Summary(theirs) => {
            let now = ports.clock.now().unix;
            // The cut is the time up to which the two sets are compared. Members choose one near the present, or a
            // little ahead of it, so one that is far off comes from a wrong clock.
            if theirs.cut.0.abs_diff(now.0) > 4 * EVENT_FUTURE_MS_MAX {
                return Err("its clock is too far from ours".to_owned());
            }
            let ours = store.sync_summary(topic, theirs.cut, theirs.since).await;
            let ours = ours.map_err(failed)?;
            let compared = session::Input::Compared { peer, ours, theirs };
            return Ok((SyncAnswer::Summary(ours), Done::Session(compared)));
        }
        SyncRequest::Reconcile { since, message } => {
            let answer = store.reconcile_answer(topic, since, message).await;
            let answer = answer.map_err(|error| error.to_string())?;
            return Ok((SyncAnswer::Reconciled(answer), Done::Nothing));
        }
    };
    Ok((SyncAnswer::all(events), Done::Nothing))
}

/// An answer that is read from the store in pieces until it is full. A request may name a thousand events of 128 KiB
/// each, of which only a mebibyte is sent.
struct Growing {
    events: Vec<SignedEvent>,
    bytes: usize,
}

impl Growing {
    /// The number of events in the first piece, and the smallest number in any later piece.
    const PIECE: usize = 16;

    fn new() -> Self {
        let events = Vec::new();
        let bytes = 0;
        Self { events, bytes }
    }

    fn add(&mut self, stored: Vec<StoredEvent>) {
        let events = events_of(stored);
        self.bytes += events.iter().map(SignedEvent::encoded_len).sum::<usize>();
        self.events.extend(events);
    }

    fn is_full(&self) -> bool {
        self.bytes > SYNC_ANSWER_BYTES_MAX
    }

    /// How many events to read next: as many as are likely to fit, judged by the average size of those read so far.
    fn next_piece(&self) -> usize {
        let room = SYNC_ANSWER_BYTES_MAX.saturating_sub(self.bytes);
        match self.bytes.checked_div(self.events.len()) {
            Some(each) => (room / each.max(1)).clamp(Self::PIECE, IDS_PER_REQUEST_MAX),
            None => Self::PIECE,
        }
    }
}

/// Answers a request for events by id, with as many of them as fit into one answer.
async fn get_some(
    store: &dyn EventLog,
    topic: TopicId,
    mut ids: &[EventId],
) -> Result<SyncAnswer, StoreError> {
    let mut answer = Growing::new();
    while !ids.is_empty() && !answer.is_full() {
        let (piece, rest) = ids.split_at(answer.next_piece().min(ids.len()));
        answer.add(store.get_live(topic, piece.to_vec()).await?);
        ids = rest;
    }
    let events = answer.events;
    let more = !ids.is_empty();
    Ok(SyncAnswer::Events { events, more })
}

/// Answers a request for the `n` newest events before `before`, with as many of them as fit into one answer.
async fn newest_some(
    store: &dyn EventLog,
    topic: TopicId,
    n: u16,
    mut before: Option<EventOrder>,
) -> Result<SyncAnswer, StoreError> {
    let mut answer = Growing::new();
    let mut left = usize::from(n);
    while left > 0 && !answer.is_full() {
        let piece = answer.next_piece().min(left);
        let stored = store.newest(topic, piece as u32, before).await?;
        // A short piece means that the store has no older events.
        left = if stored.len() < piece {
            0
        } else {
            left - piece
        };
        before = stored.last().map(|stored| stored.event.order());
        answer.add(stored);
    }
    let events = answer.events;
    let more = left > 0;
    Ok(SyncAnswer::Events { events, more })
}

fn events_of(stored: Vec<StoredEvent>) -> Vec<SignedEvent> {
    stored.into_iter().map(|stored| stored.event).collect()
}

/// Computes the summary by which two members tell whether they have the same events between `since` and `cut`.
pub(super) async fn summarise(
    store: Arc<dyn EventLog>,
    topic: TopicId,
    purpose: SummaryFor,
    cut: UnixMs,
    since: UnixMs,
) -> Done {
    let summary = match store.sync_summary(topic, cut, since).await {
        Ok(summary) => Some(summary),
        Err(error) => {
            tracing::warn!(%error, "the database did not answer");
            None
        }
    };
    Done::Session(session::Input::Summarised { purpose, summary })
}

/// Runs one step of set reconciliation, which finds the events that differ between this node and `peer`. `answer` is
/// the peer's last message, or `None` for the first step.
pub(super) async fn reconcile(
    store: Arc<dyn EventLog>,
    topic: TopicId,
    peer: PeerId,
    since: UnixMs,
    answer: Option<Vec<u8>>,
) -> Done {
    let outcome = match store.reconcile(topic, since, answer).await {
        Ok(step) => Reconciled::Step(step),
        Err(ReconcileError::Malformed(_)) => Reconciled::Malformed,
        Err(ReconcileError::Store(error)) => {
            tracing::warn!(%error, "the database did not answer");
            Reconciled::NoAnswer
        }
    };
    Done::Session(session::Input::Reconciled { peer, outcome })
}

/// Picks a random remembered member who is not a neighbour, for the session to compare sets with.
pub(super) async fn find_partner(ports: Ports, topic: TopicId, neighbours: Vec<PeerId>) -> Done {
    match ports.book.known_peers(topic, PARTNERS_MAX).await {
        Ok(known) => {
            let others = known.into_iter();
            let others = others.filter(|known| !neighbours.contains(&known.peer));
            let Some(partner) = others.choose(&mut rand::rng()) else {
                return Done::Nothing;
            };
            // The network may not know its addresses, if nothing has dialled it since the node started.
            ports.network.remember(partner.peer, partner.addresses);
            Done::Session(session::Input::Partner(partner.peer))
        }
        Err(error) => failed_record(error),
    }
}

/// Leaves the gossip topic and joins it again.
pub(super) async fn rejoin(ports: Ports, keys: Arc<TopicKeys>) -> Done {
    let left = ports.network.leave(keys.swarm).await;
    let joined = match left {
        Ok(()) => ports.network.join(keys).await,
        Err(error) => Err(error),
    };
    Done::Rejoined(match joined {
        Ok(link) => Some(link),
        Err(error) => {
            tracing::debug!(%error, "the network does not take the topic any more");
            None
        }
    })
}

/// Loads the user's stored events that have not been sent to anybody yet.
pub(super) async fn load_unsent(store: Arc<dyn EventLog>, topic: TopicId) -> Done {
    let stored = store
        .unsent(topic, UNSENT_PER_LOAD_MAX)
        .await
        .unwrap_or_else(none_of);
    Done::Session(session::Input::Unsent(events_of(stored)))
}

/// Reads an author's current name for the listeners. The profile that has just arrived may be older than the stored
/// one.
pub(super) async fn show_profile(
    store: Arc<dyn Timeline>,
    audience: Arc<Audience>,
    pubkey: AuthorId,
) -> Done {
    match store.profile(pubkey).await {
        Ok(Some(told)) => {
            let name = told.profile.name();
            audience.set_name(pubkey, name);
            let name = name.map(str::to_owned);
            let author = AuthorView { pubkey, name };
            Done::Tell(vec![TopicEvent::Profile { author }])
        }
        Ok(None) => Done::Nothing,
        Err(error) => failed_record(error),
    }
}

/// Runs `take_sealed` for an encrypted event that has just arrived.
pub(super) async fn open_invitation(
    book: Arc<dyn TopicBook>,
    local: Arc<LocalEntries>,
    audience: Arc<Audience>,
    keys: Arc<TopicKeys>,
    event: SignedEvent,
) -> Done {
    match take_sealed(book.as_ref(), &local, &audience, &keys, &event).await {
        Ok(Some(news)) => Done::Tell(vec![news]),
        Ok(None) => Done::Nothing,
        Err(error) => failed_record(error),
    }
}

/// Decrypts an event that is addressed to the user, and records its content on this device. Returns the event that the
/// topic's subscribers should get, if any. Doing it again changes nothing.
///
/// The content is one of four things, which are tried in this order: one of the first messages of a direct message, a
/// founder's approval of the user, a step in opening a direct message, or an invite.
pub(super) async fn take_sealed(
    book: &dyn TopicBook,
    local: &LocalEntries,
    audience: &Audience,
    keys: &TopicKeys,
    event: &SignedEvent,
) -> Result<Option<TopicEvent>, StoreError> {
    if local.take_first_message(event, keys).await? {
        audience.broadcast(NodeEvent::changed(Changed::Inbox));
        // This wakes `talks::first_messages`, which tells the listeners of the direct message.
        return Ok(Some(TopicEvent::PostChanged { id: event.id() }));
    }
    if local.take_approval(event, keys).await? {
        return Ok(Some(TopicEvent::Community));
    }
    // Only a new invite is shown to the user. An opening step or a renewed invite just wakes the tasks that act on it.
    if !local.take_opening(event, keys).await? {
        let Some(Taken { by, is_renewal }) = local.take_request(event, keys, book).await? else {
            return Ok(None);
        };
        if !is_renewal {
            return Ok(Some(TopicEvent::Invited { author: by.into() }));
        }
    }
    audience.log_changed();
    Ok(None)
}

/// Records a member's request that the admins confirm their new member key. The topic's subscribers get a `PostChanged`
/// with its id, because a program built on 0.5.0 fails on an unknown type of event.
pub(super) async fn store_key_request(
    local: Arc<LocalEntries>,
    audience: Arc<Audience>,
    keys: Arc<TopicKeys>,
    event: SignedEvent,
) -> Done {
    match local.take_key_request(&event, &keys).await {
        Ok(true) => {
            audience.key_requests_changed();
            Done::Tell(vec![TopicEvent::PostChanged { id: event.id() }])
        }
        Ok(false) => Done::Nothing,
        Err(error) => failed_record(error),
    }
}

/// Reports as changed the posts to which the deleted reactions or edits `ids` belonged.
pub(super) async fn show_taken_back(
    store: Arc<dyn Timeline>,
    topic: TopicId,
    ids: Vec<EventId>,
) -> Done {
    match store.targets_of(topic, ids).await {
        Ok(posts) => {
            let changed = posts.into_iter().map(|id| TopicEvent::PostChanged { id });
            Done::Tell(changed.collect())
        }
        Err(error) => failed_record(error),
    }
}

/// Makes an event for the subscribers from each new key-value write that is now its key's value.
pub(super) async fn show_entries(topic: TopicHandle, written: Vec<SignedEvent>) -> Done {
    let winners = find_winners(&topic, &written).await.unwrap_or_else(none_of);
    let now = topic.ports.clock.now().unix;
    let entries = winners.into_iter();
    let mut entries = Vec::from_iter(entries.filter_map(|stored| EntryView::counting(stored, now)));
    if let Err(error) = topic.review_writes(&written, &mut entries).await {
        tracing::debug!(%error, "new writes were not checked against the members");
    }
    let events = entries.into_iter().map(|entry| TopicEvent::Entry { entry });
    Done::Entries(events.collect())
}

/// Returns those of the new key-value writes that are now the values of their keys.
///
/// The write with the greatest logical timestamp (`rank.clock`) wins a key. Usually the new writes have greater
/// timestamps than all earlier writes of the topic, and so can lose only to each other. The store is asked only if that
/// is not so.
async fn find_winners(
    topic: &TopicHandle,
    written: &[SignedEvent],
) -> Result<Vec<StoredEntry>, StoreError> {
    let Ports { store, book, .. } = &topic.ports;
    let id = topic.keys.id;
    // This is the greatest logical timestamp among the writes that were handled before.
    let shown_clock = &topic.cache.shown_clock;
    let earlier = shown_clock.get(book.as_ref(), || store.entry_clock(id));
    let earlier = earlier.await?;
    let mut writes = Vec::from_iter(written.iter().filter_map(|it| Some((it.entry()?, it))));
    writes.sort_by_key(|(entry, _)| entry.rank);
    let are_later = writes.iter().all(|(entry, _)| entry.rank.clock > earlier);
    let mut greatest = BTreeMap::new();
    for (entry, event) in writes {
        shown_clock.update(|clock| *clock = entry.rank.clock.max(*clock));
        greatest.insert(entry.key, event);
    }
    if !are_later {
        let ids = BTreeSet::from_iter(written.iter().map(SignedEvent::id));
        let mut winners = store.entries_of(id, greatest.into_keys().collect()).await?;
        winners.retain(|stored| ids.contains(&stored.event.id()));
        return Ok(winners);
    }
    let received_at = topic.ports.clock.now().unix;
    let winners = greatest.into_values().map(|event| StoredEntry {
        name: topic.audience.named(event.author()).name,
        event: event.clone(),
        received_at,
        state: PostState::default(),
    });
    Ok(winners.collect())
}

/// Logs a failed read and returns an empty list. The session waits for an answer even if the database gives none.
pub(super) fn none_of<T>(error: StoreError) -> Vec<T> {
    tracing::warn!(%error, "the database did not answer");
    Vec::new()
}

/// Adds addresses to a contact that has none. A peer that dialled this node is remembered by the address it came from.
pub(super) async fn with_addresses(
    ports: &Ports,
    peer: PeerId,
    contact: PeerContact,
) -> PeerContact {
    match contact {
        PeerContact::Reached(addresses) if addresses.is_empty() => {
            let paths = ports.network.paths(vec![peer]).await;
            PeerContact::Reached(paths.into_iter().flat_map(|path| path.addresses).collect())
        }
        contact => contact,
    }
}

/// Logs a failed call to the database, and ends the task without a result.
pub(super) fn failed_record(error: StoreError) -> Done {
    tracing::warn!(%error, "the database did not answer");
    Done::Nothing
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        ports::Origin,
        testing::{
            clock::ManualClock,
            contract::{event, events},
            store::MemoryStore,
        },
    };

    const TOPIC: TopicId = TopicId([1; 32]);

    async fn holding(events: Vec<kukuri_domain::VerifiedEvent>) -> MemoryStore {
        let store = MemoryStore::new(Arc::new(ManualClock::default()));
        let stored = store.commit(TOPIC, events, Origin::Peer).await;
        stored.expect("a working store");
        store
    }

    #[tokio::test]
    async fn short_events_are_answered_whole_and_long_ones_a_mebibyte_at_a_time() {
        let short = events(1_000);
        let ids: Vec<EventId> = short.iter().map(|event| event.id()).collect();
        let store = holding(short).await;
        let answer = get_some(&store, TOPIC, &ids).await.expect("an answer");
        let (got, more) = answer.into_events();
        assert_eq!((got.len(), more), (1_000, false));
        let newest = newest_some(&store, TOPIC, 200, None).await;
        let (got, more) = newest.expect("an answer").into_events();
        assert_eq!((got.len(), more), (200, false));
        assert!(got.is_sorted_by(|a, b| a.order() > b.order()));

        let long: Vec<_> = (0..100)
            .map(|n| event(1, &"x".repeat(100_000), UnixMs(1_700_000_000_000 + n)))
            .collect();
        let ids: Vec<EventId> = long.iter().map(|event| event.id()).collect();
        let store = holding(long).await;
        let mut open = ids.clone();
        let mut answers = 0;
        while !open.is_empty() {
            let answer = get_some(&store, TOPIC, &open).await.expect("an answer");
            let (got, more) = answer.into_events();
            assert!(
                (11..=32).contains(&got.len()) || !more,
                "{} at once",
                got.len()
            );
            let before = open.len();
            open.retain(|id| got.iter().all(|event| event.id() != *id));
            assert_eq!(more, !open.is_empty());
            assert!(open.len() < before);
            answers += 1;
        }
        assert!((4..=10).contains(&answers), "{answers} answers");
        let newest = newest_some(&store, TOPIC, 100, None).await;
        let (got, more) = newest.expect("an answer").into_events();
        assert!(more && (11..=32).contains(&got.len()));
    }
}
