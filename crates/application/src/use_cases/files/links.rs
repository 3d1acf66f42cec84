//! The streams on which this node sends requests for files: one for each topic and member, shared by all transfers.
//!
//! A stream is opened on demand and closed when it is idle; `serving` is the other end. Must never wait for an answer
//! without a time limit. A member who has sent wrong bytes of a file is not asked for it again for an hour.

mod batch;

use std::{
    collections::{HashMap, HashSet, VecDeque},
    future::ready,
    sync::{Arc, Mutex},
    time::Duration,
};

use futures_util::StreamExt as _;
use kukuri_domain::{
    FileId, PeerId, SwarmId, TopicId,
    limits::FILE_REQUESTS_MAX,
    wire::{FileFrame, FileRefusal},
};
use tokio::{
    sync::{mpsc, oneshot},
    task::{AbortHandle, JoinSet},
    time::{Instant, sleep_until, timeout, timeout_at},
};
use tracing::{Instrument as _, error_span};

use super::lock;
use crate::{
    engine::TopicHandle,
    ports::{FileNetwork, FileStream, Route},
};
use batch::Waiters;

/// The capacity of each of a stream's two request queues: its channel, and the requests that wait to be sent.
///
/// It is enough for all transfers that can run at once.
const CALLS_CAPACITY: usize = 128;

/// How long a stream stays open without a request.
const IDLE_TIMEOUT: Duration = Duration::from_secs(2);

/// How long one frame may take. At 5 kB/s a piece still comes in time.
pub(super) const FRAME_TIMEOUT: Duration = Duration::from_secs(60);

/// After a member could not be reached, requests to it fail immediately for this long.
const UNREACHABLE_PAUSE: Duration = Duration::from_secs(5);

/// A member who has sent wrong data for this many files is not asked at all for [`DISTRUST_PERIOD`].
const LIES_MAX: usize = 3;
const DISTRUST_PERIOD: Duration = Duration::from_secs(60 * 60);

/// The answer of a member.
pub(super) struct Answer {
    pub(super) frame: FileFrame,
    /// Whether the answer came directly or over a relay.
    pub(super) route: Route,
}

/// A request whose answer is one frame. Dropping `reply` says that the member was not reached.
struct PendingRequest {
    request: FileFrame,
    reply: oneshot::Sender<Answer>,
}

pub(super) struct Links {
    network: Arc<dyn FileNetwork>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// The channel to the task of each open stream.
    open: HashMap<(TopicId, PeerId), (mpsc::Sender<PendingRequest>, AbortHandle)>,
    tasks: JoinSet<()>,
    /// The files for which each member has sent wrong data, and when it last did.
    lies: HashMap<PeerId, (HashSet<FileId>, Instant)>,
}

impl Links {
    pub(super) fn new(network: Arc<dyn FileNetwork>) -> Self {
        Self {
            network,
            state: Mutex::default(),
        }
    }

    /// Sends a request, and waits for its answer. Returns `None` if the member cannot be reached or does not answer.
    pub(super) async fn request(
        &self,
        topic: &TopicHandle,
        peer: PeerId,
        request: FileFrame,
    ) -> Option<Answer> {
        let (reply, answer) = oneshot::channel();
        let pending = PendingRequest { request, reply };
        // The stream may close as idle while this waits for capacity in its channel. Then try once more on a new one.
        if let Err(closed) = self.link(topic, peer)?.send(pending).await {
            self.link(topic, peer)?.send(closed.0).await.ok()?;
        }
        answer.await.ok()
    }

    /// Sends a request without waiting for its answer. The request is dropped if the stream's channel is full.
    pub(super) fn notify(&self, topic: &TopicHandle, peer: PeerId, request: FileFrame) {
        if let Some(link) = self.link(topic, peer) {
            // A lost notification is harmless, because the member can ask later.
            let _ = link.try_send(PendingRequest {
                request,
                reply: oneshot::channel().0,
            });
        }
    }

    /// Sends requests on a stream of their own. Returns whether the member has answered each with `Done`.
    ///
    /// On the shared stream they would wait behind the pieces of running transfers.
    pub(super) async fn send_apart(
        &self,
        topic: &TopicHandle,
        peer: PeerId,
        requests: Vec<FileFrame>,
    ) -> bool {
        let sending = async {
            let swarm = topic.swarm().filter(|_| topic.admits(peer))?;
            let mut stream = self.network.open_files(swarm, peer).await.ok()?;
            for request in requests {
                stream.outgoing.send(request).await.ok()?;
                stream
                    .incoming
                    .next()
                    .await
                    .filter(|answer| *answer == FileFrame::Done)?;
            }
            Some(())
        };
        timeout(FRAME_TIMEOUT, sending).await == Ok(Some(()))
    }

    /// Makes later requests open a new stream. Called when a member reconnects, since it may have restarted.
    pub(super) fn reset(&self, topic: TopicId, peer: PeerId) {
        lock(&self.state).open.remove(&(topic, peer));
    }

    /// Records that a member has sent wrong bytes of a file, and ends its stream.
    pub(super) fn distrust(&self, topic: TopicId, peer: PeerId, file: FileId) {
        let mut state = lock(&self.state);
        let now = Instant::now();
        state.lies.retain(|_, (_, at)| now < *at + DISTRUST_PERIOD);
        let (files, at) = state.lies.entry(peer).or_insert((HashSet::new(), now));
        files.insert(file);
        *at = now;
        if let Some((_, task)) = state.open.remove(&(topic, peer)) {
            task.abort();
        }
    }

    /// Whether a member may be asked for a file.
    pub(super) fn trusts(&self, peer: PeerId, file: FileId) -> bool {
        lock(&self.state).lies.get(&peer).is_none_or(|(files, at)| {
            at.elapsed() >= DISTRUST_PERIOD || files.len() < LIES_MAX && !files.contains(&file)
        })
    }

    /// Returns the channel to the task of a member's stream, and starts that task if needed.
    ///
    /// Returns `None` for a peer who is not a member of the topic, because even a request reveals a file's hash.
    fn link(&self, topic: &TopicHandle, peer: PeerId) -> Option<mpsc::Sender<PendingRequest>> {
        let swarm = topic.swarm().filter(|_| topic.admits(peer))?;
        let key = (topic.keys().id, peer);
        let mut state = lock(&self.state);
        if let Some((calls, _)) = state.open.get(&key).filter(|(calls, _)| !calls.is_closed()) {
            return Some(calls.clone());
        }
        while state.tasks.try_join_next().is_some() {}
        state.open.retain(|_, (calls, _)| !calls.is_closed());
        let (calls, receiver) = mpsc::channel(CALLS_CAPACITY);
        let span = error_span!(parent: None, "link", topic = %key.0.short(), peer = %peer.short());
        let link = run(self.network.clone(), swarm, peer, receiver);
        let task = state.tasks.spawn(link.instrument(span));
        state.open.insert(key, (calls.clone(), task));
        Some(calls)
    }
}

/// The task of one stream: it opens the stream, and then sends the requests from `calls`.
async fn run(
    network: Arc<dyn FileNetwork>,
    swarm: SwarmId,
    peer: PeerId,
    mut calls: mpsc::Receiver<PendingRequest>,
) {
    match timeout(FRAME_TIMEOUT, network.open_files(swarm, peer)).await {
        Ok(Ok(stream)) => return exchange(stream, calls).await,
        Ok(Err(error)) => tracing::debug!(%error, "failed to open a stream for files"),
        Err(_) => tracing::debug!("opening a stream for files took too long"),
    }
    // Drop the requests that come during the pause, so that their callers fail at once instead of dialling again.
    let end = Instant::now() + UNREACHABLE_PAUSE;
    while let Ok(Some(_unanswered)) = timeout_at(end, calls.recv()).await {}
}

/// Sends requests and hands out their answers, until the stream is idle or fails.
async fn exchange(mut stream: FileStream, mut calls: mpsc::Receiver<PendingRequest>) {
    // `waiting` has the requests that are not sent yet. `replies` has the callers of those that are, in the order in
    // which the answers will come. `since` is when the wait for the next answer, or the idle time, began.
    let mut waiting = VecDeque::new();
    let mut replies = VecDeque::<Waiters>::new();
    let mut since = Instant::now();
    let mut is_open = true;
    while is_open || !waiting.is_empty() || !replies.is_empty() {
        let limit = if replies.is_empty() {
            IDLE_TIMEOUT
        } else {
            FRAME_TIMEOUT
        };
        tokio::select! {
            biased;
            pending = calls.recv(), if is_open && waiting.len() < CALLS_CAPACITY => match pending {
                Some(pending) => waiting.push_back(pending),
                None => is_open = false,
            },
            // This branch comes after the one above, so that all requests in the channel can join one batch.
            () = ready(()), if !waiting.is_empty() && replies.len() < FILE_REQUESTS_MAX => {
                let Some((request, waiters)) = batch::take(&mut waiting) else {
                    continue;
                };
                if replies.is_empty() {
                    since = Instant::now();
                }
                replies.push_back(waiters);
                if !matches!(timeout(FRAME_TIMEOUT, stream.outgoing.send(request)).await, Ok(Ok(()))) {
                    return;
                }
            }
            frame = stream.incoming.next() => {
                let (Some(frame), Some(waiters)) = (frame, replies.pop_front()) else {
                    return;
                };
                since = Instant::now();
                waiters.answer(Answer { frame, route: stream.outgoing.route() });
            }
            () = sleep_until(since + limit) => if replies.is_empty() {
                // The stream is idle. Closing the channel still delivers the requests that are already in it.
                calls.close()
            } else {
                return;
            },
        }
    }
}

impl Answer {
    pub(super) fn is_busy(&self) -> bool {
        self.frame == FileFrame::Refuse(FileRefusal::Busy)
    }
}
