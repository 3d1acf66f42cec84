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

/// The most requests that may wait for a stream to open, and again for their turn on it. Enough for all transfers.
const CALLS_CAPACITY: usize = 128;

/// How long a stream stays open without a request.
const IDLE_TIMEOUT: Duration = Duration::from_secs(2);

/// How long one frame may take. At 5 kB/s a piece still comes in time.
pub(super) const FRAME_TIMEOUT: Duration = Duration::from_secs(60);

/// How long requests fail at once after a member was not reached.
const UNREACHABLE_PAUSE: Duration = Duration::from_secs(5);

/// A member who has lied about this many files is not asked at all for [`DISTRUST_PERIOD`].
const LIES_MAX: usize = 3;
const DISTRUST_PERIOD: Duration = Duration::from_secs(60 * 60);

/// The answer of a member.
pub(super) struct Answer {
    pub(super) frame: FileFrame,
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
    open: HashMap<(TopicId, PeerId), (mpsc::Sender<PendingRequest>, AbortHandle)>,
    tasks: JoinSet<()>,
    /// The files about which each member has lied, and when it last did.
    lies: HashMap<PeerId, (HashSet<FileId>, Instant)>,
}

impl Links {
    pub(super) fn new(network: Arc<dyn FileNetwork>) -> Self {
        Self {
            network,
            state: Mutex::default(),
        }
    }

    /// Sends a request, and waits for its answer. `None` if there is none.
    pub(super) async fn request(
        &self,
        topic: &TopicHandle,
        peer: PeerId,
        request: FileFrame,
    ) -> Option<Answer> {
        let (reply, answer) = oneshot::channel();
        let pending = PendingRequest { request, reply };
        // The stream may close as idle while this waits for its turn. Then try once more on a new one.
        if let Err(closed) = self.link(topic, peer)?.send(pending).await {
            self.link(topic, peer)?.send(closed.0).await.ok()?;
        }
        answer.await.ok()
    }

    /// Sends a request whose answer does not matter, unless too many wait already.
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
    /// An earlier release closes the stream at a request that it does not know, which must not end any transfer.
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

    /// Sends later requests over a new stream: the member may have restarted.
    pub(super) fn reset(&self, topic: TopicId, peer: PeerId) {
        lock(&self.state).open.remove(&(topic, peer));
    }

    /// Ends the stream of a member who has sent wrong bytes of a file.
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

    /// Returns the stream to a member, and opens it if needed.
    ///
    /// Returns `None` for a peer who is not in the topic, because even a request reveals a file's hash.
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
    let end = Instant::now() + UNREACHABLE_PAUSE;
    while let Ok(Some(_unanswered)) = timeout_at(end, calls.recv()).await {}
}

/// Sends requests and hands out their answers, until the stream is idle or fails.
async fn exchange(mut stream: FileStream, mut calls: mpsc::Receiver<PendingRequest>) {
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
                // Requests that have just come are still served.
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
