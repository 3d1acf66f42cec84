//! Fetches the files in the `queue` from other members, one task for each attempt.
//!
//! A [`Download`] decides which request goes to which member. This file sends those requests, checks each piece that
//! arrives against the *outline* (the hashes of the file's pieces, which are checked against the file's own hash), and
//! stores it. Must never write a byte that was not checked, nor record a piece as stored before it is on the disk.
//!
//! `from_servers` decides when an attempt asks a file server instead.

mod from_servers;

use std::{collections::HashMap, sync::Arc, time::Duration};

use bytes::Bytes;
use futures_util::{StreamExt as _, future::BoxFuture, stream::FuturesUnordered};
use kukuri_domain::{
    FileId, PeerId,
    file::{Outline, PieceSet},
    limits::VALUES_PER_FRAME_MAX,
    wire::{FileFrame, FileRefusal, Holding},
};
use tokio::{
    task::JoinSet,
    time::{Instant, MissedTickBehavior, interval_at},
};
use tracing::{Instrument as _, error_span};

use super::{
    FileSettings, Files,
    download::{Download, Input, Request},
    links::Answer,
    policy::is_archived,
    queue::{LARGE_BYTES, Outcome, Priority, Turn},
    room::{Need, Reservation},
};
use crate::{
    Code, Failure,
    engine::TopicHandle,
    ports::{FileChange, FileKey, FileStatus, FileUseQuery, Route, UsedBy},
    views::{Availability, FileState},
};
use from_servers::ServerSearch;

/// The interval at which an attempt checks its timeouts and reports its progress.
const TICK: Duration = Duration::from_millis(250);

/// The longest time that written pieces wait for a *checkpoint*, which syncs them to the disk and records them.
///
/// A checkpoint also begins after `CHECKPOINT_BYTES`, so that the disk works while the network does. The download never
/// waits for one.
const CHECKPOINT_PERIOD: Duration = Duration::from_secs(2);
const CHECKPOINT_BYTES: u64 = 8 << 20;

/// The lowest limit that a member can configure for the size of files that go over a relay.
const RELAY_LIMIT_LEAST: u64 = 1 << 20;

/// A member's answer to one request.
enum Reply {
    /// The pieces that the member has, and other members who may have the file.
    State(PieceSet, Vec<PeerId>),
    Outline(Outline),
    Piece(u32, Bytes),
    Busy,
    /// The member has the file but is reachable only over a relay, and the file exceeds its size limit for relays or
    /// ours.
    Relayed,
    /// The member has refused, or could not be reached.
    Nothing,
    /// The member has broken the protocol, or sent an outline that does not match the file's hash.
    Lie,
}

impl Files {
    /// Spawns a task for each download attempt that the queue lets start.
    pub(super) async fn run_queue(self: &Arc<Self>) {
        let mut attempts = JoinSet::new();
        loop {
            let turn = self.queue.next().await;
            let files = self.clone();
            while let Some(ended) = attempts.try_join_next() {
                if let Err(error) = ended {
                    tracing::error!(%error, "fetching a file failed");
                }
            }
            let topic = turn.key.topic.short();
            let file = turn.key.file.hash().short();
            let span = error_span!(parent: None, "transfer", %topic, %file);
            let transfer = async move {
                let ended = files.attempt(&turn).await;
                let outcome = match &ended {
                    Ok(outcome) => *outcome,
                    Err(failure) if failure.code == Code::DiskFull => {
                        Outcome::Later(FileState::NoRoom)
                    }
                    Err(_) => Outcome::Later(FileState::NotStored),
                };
                // Log and update the screens only if the state has changed, so that a repeated failure is logged once.
                if files.queue.finish(turn.key, outcome) {
                    if let Err(failure) = ended {
                        tracing::warn!(why = %failure.in_one_line(), "failed to store a file");
                    }
                    files.announce(&[turn.key]).await;
                }
            };
            attempts.spawn(transfer.instrument(span));
        }
    }

    /// Makes one attempt to download a file, unless it is no longer needed or has to wait.
    async fn attempt(&self, turn: &Turn) -> Result<Outcome, Failure> {
        let key = turn.key;
        let index = &self.ports.store;
        let record = self.library.record(key).await?;
        let Some(record) = record.filter(|record| record.status == FileStatus::Wanted) else {
            return Ok(Outcome::Over);
        };
        let mut uses = index.file_uses(FileUseQuery::Of(key)).await?;
        // Unless the user has asked for the file, drop it if it is only the overwritten value of a key-value entry, and
        // ignore the posts of muted authors.
        if turn.priority != Priority::Asked {
            if !record.is_kept && !uses.is_empty() && uses.iter().all(|it| it.is_overwritten) {
                let _removing = self.library.gate.write().await;
                self.library.discard(&[key], FileChange::Remove).await?;
                return Ok(Outcome::Over);
            }
            self.remove_muted(&mut uses).await?;
        }
        // If no event is left that refers to the file, there is nothing to download it for.
        let Some(named) = uses.first() else {
            return Ok(Outcome::Over);
        };
        // Try the backup only for files that somebody is waiting for. Doing so for every new file would keep the
        // backup's disk awake.
        if turn.priority != Priority::Background && self.library.restore_file(&record).await? {
            return Ok(Outcome::Over);
        }
        let Some(topic) = self.engine.topic(&key.topic) else {
            // If the topic is joined but not running, it may still be starting, so try again later.
            return Ok(if self.is_left(key.topic).await? {
                Outcome::Over
            } else {
                Outcome::Later(FileState::Nobody)
            });
        };
        self.holders.watch(key.topic);
        // Postpone a large automatic download if the connection has become metered since it was queued, for example
        // because the device has left the Wi-Fi.
        if turn.priority != Priority::Asked
            && key.file.size() > LARGE_BYTES
            && !record.is_kept
            && !is_archived(&self.library.settings, topic.group().is_some())
            && self.is_metered().await
        {
            return Ok(Outcome::Later(Availability::from(&record).state));
        }
        // Keeping a file is asking for it, except that the node keeps profile and topic photos by itself.
        let is_asked =
            turn.priority == Priority::Asked || record.is_kept && named.by != UsedBy::Photo;
        let need = Need::of_download(&record, !is_asked);
        self.library.check_room(&record).await?;
        self.library.check_share(need)?;

        let members = self.directory.members(&topic).await;
        let candidates = members.candidates(named.author, &record.holders);
        let local = self.ports.network.local_peer();
        // Members should begin at different pieces. Deriving the seed from the peer id keeps tests repeatable.
        let seed = u32::from_le_bytes([local.0[0], local.0[1], local.0[2], local.0[3]]);
        let has_servers = !self.list_servers(key.topic).await?.is_empty();
        let mut attempt = Attempt {
            files: self,
            topic: &topic,
            key,
            need,
            download: Download::new(key.file, record.pieces.clone(), Vec::new(), seed, 0),
            servers: ServerSearch::new(if has_servers {
                uses.clone()
            } else {
                Vec::new()
            }),
            // A file of one piece needs no list of hashes, so its outline is known already. Otherwise this is `None`.
            outline: Outline::verify(key.file, Vec::new()),
            requests: FuturesUnordered::new(),
            generations: HashMap::new(),
            checkpoint: JoinSet::new(),
            saved: (record.pieces.bytes(), Instant::now()),
            reservation: None,
            began: Instant::now(),
            is_relayed: false,
        };
        let ended = Box::pin(attempt.run_with_servers(turn, candidates, seed)).await;
        let outcome = match (ended, attempt.outline.clone()) {
            (Ok(()), Some(outline)) if attempt.download.is_complete() => {
                let holders = Vec::from_iter(attempt.download.holders());
                if !self
                    .library
                    .complete(key, &outline, &record.pieces, &holders)
                    .await?
                {
                    return Ok(Outcome::Later(FileState::Absent));
                }
                self.review_mailbox(key.topic);
                // Tell the author's devices and the other holders that this device has a copy now.
                let mut interested = Vec::from_iter(members.of(named.author).chain(holders));
                interested.sort();
                interested.dedup();
                for peer in interested {
                    self.links
                        .notify(&topic, peer, FileFrame::Got(vec![key.file]));
                }
                if named.by == UsedBy::Photo {
                    self.photos_changed.notify_one();
                }
                return Ok(Outcome::Over);
            }
            (Ok(()), _) if turn.cancel.is_cancelled() => Ok(Outcome::Over),
            (Ok(()), _) if attempt.is_relayed => Ok(Outcome::Later(FileState::Relayed)),
            (Ok(()), _) => Ok(Outcome::Later(FileState::Nobody)),
            (Err(failure), _) => Err(failure),
        };
        attempt.save().await?;
        outcome
    }

    /// Sends one request of a download, and reads the answer.
    async fn request(
        &self,
        topic: &TopicHandle,
        file: FileId,
        peer: PeerId,
        request: Request,
    ) -> Reply {
        if !self.links.trusts(peer, file) {
            return Reply::Nothing;
        }
        let send = async |frame| match self.links.request(topic, peer, frame).await {
            Some(answer) if answer.is_busy() => Err(Reply::Busy),
            // The member has said that it has this piece, so a refusal over a relay means that its size limit for
            // relays is lower than ours. If it has deleted the file instead, that shows when it is next asked which
            // pieces it has.
            Some(Answer {
                frame: FileFrame::Refuse(FileRefusal::NotHere),
                route: Route::OwnRelay | Route::PublicRelay,
            }) if matches!(request, Request::Piece(_)) && file.size() > RELAY_LIMIT_LEAST => {
                Err(Reply::Relayed)
            }
            None
            | Some(Answer {
                frame: FileFrame::Refuse(FileRefusal::NotHere | FileRefusal::UnknownTopic),
                ..
            }) => Err(Reply::Nothing),
            Some(answer) => Ok(answer),
        };
        // `Err` only ends this block early. Both variants hold the reply.
        let reply = async {
            Ok(match request {
                Request::State => {
                    let answer = send(FileFrame::Ask(vec![file])).await?;
                    state_of(file, answer, &self.library.settings)
                }
                Request::Piece(first) => match send(FileFrame::Get {
                    file,
                    first,
                    count: 1,
                })
                .await?
                .frame
                {
                    FileFrame::Piece(bytes) => Reply::Piece(first, bytes.0),
                    _ => Reply::Lie,
                },
                Request::Outline => {
                    // The hashes of the pieces, which the protocol calls values, may take several frames.
                    let mut values = Vec::new();
                    for first in (0..file.pieces()).step_by(VALUES_PER_FRAME_MAX as usize) {
                        let count = VALUES_PER_FRAME_MAX.min(file.pieces() - first);
                        match send(FileFrame::Outline { file, first, count }).await?.frame {
                            FileFrame::Values(more) => values.extend(more),
                            _ => return Ok(Reply::Lie),
                        }
                    }
                    Outline::verify(file, values).map_or(Reply::Lie, Reply::Outline)
                }
            })
        };
        reply.await.unwrap_or_else(|reply| reply)
    }
}

/// Interprets a member's answer to the question which pieces of `file` it has.
fn state_of(file: FileId, answer: Answer, settings: &FileSettings) -> Reply {
    let FileFrame::State(mut states) = answer.frame else {
        return Reply::Lie;
    };
    let (Some(state), true) = (states.pop(), states.is_empty()) else {
        return Reply::Lie;
    };
    let pieces = match state.holding {
        Holding::Nothing => PieceSet::empty(file),
        _ if !settings.allows(answer.route, file.size()) => return Reply::Relayed,
        Holding::All => PieceSet::full(file),
        Holding::Some(bitmap) => PieceSet::from_bitmap(file, &bitmap),
    };
    Reply::State(pieces, state.holders)
}

/// The state of one running download attempt.
struct Attempt<'a> {
    files: &'a Files,
    topic: &'a TopicHandle,
    key: FileKey,
    need: Need,
    download: Download,
    servers: ServerSearch,
    outline: Option<Outline>,
    /// The outstanding requests, each with its member and that member's generation when it was sent.
    requests: FuturesUnordered<BoxFuture<'a, (PeerId, u32, Request, Reply)>>,
    /// How often each member has reconnected. Replies to requests of an earlier generation are ignored.
    generations: HashMap<PeerId, u32>,
    /// The running checkpoint, if any, which returns the bytes that it has saved.
    ///
    /// It is a task because a plain future would not be polled while the attempt reads the database, and could then
    /// hold the very connection that the attempt waits for.
    checkpoint: JoinSet<Result<u64, Failure>>,
    /// The number of bytes that the last checkpoint covered, and when it ended.
    saved: (u64, Instant),
    /// The file's share of the quota. It is reserved at the first piece, so that a file that nobody has evicts nothing.
    reservation: Option<Reservation<'a>>,
    began: Instant,
    /// Whether a size limit for relays has held the file back since the last piece.
    is_relayed: bool,
}

impl Attempt<'_> {
    /// Runs until the download is complete or cancelled, no member is left to ask, or a file server should be asked.
    async fn run(&mut self, turn: &Turn) -> Result<(), Failure> {
        let mut ticks = interval_at(Instant::now() + TICK, TICK);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        // The number of pieces that was last reported to the front ends.
        let mut told = self.download.have().len();
        self.handle(Input::Tick);
        while !self.download.is_complete() && !self.download.is_exhausted(self.now_ms()) {
            tokio::select! {
                biased;
                () = turn.cancel.cancelled() => break,
                _ = ticks.tick() => {
                    for peer in self.files.queue.take_met(&self.key) {
                        *self.generations.entry(peer).or_default() += 1;
                        self.handle(Input::Met(peer));
                    }
                    self.handle(Input::Tick);
                    let providers = self.download.providers(self.now_ms());
                    let have = self.download.have().len();
                    let queue = &self.files.queue;
                    let waits = self.is_relayed && providers == 0 && queue.set_trouble(&self.key, FileState::Relayed);
                    if queue.set_providers(&self.key, providers) || waits || have != told {
                        told = have;
                        self.files.announce(&[self.key]).await;
                    }
                    if self.should_ask_server(providers).await? {
                        break;
                    }
                }
                Some((peer, generation, request, reply)) = self.requests.next() => {
                    if generation == self.generation(peer) {
                        self.take(peer, request, reply).await?;
                    }
                }
            }
            self.keep_up()?;
        }
        Ok(())
    }

    /// Passes an input to the state machine, and sends the requests that it returns.
    fn handle(&mut self, input: Input) {
        let files = self.files;
        let topic = self.topic;
        let file = self.key.file;
        for (peer, request) in self.download.handle(input, self.now_ms()) {
            let generation = self.generation(peer);
            self.requests.push(Box::pin(async move {
                (
                    peer,
                    generation,
                    request,
                    files.request(topic, file, peer, request).await,
                )
            }));
        }
    }

    /// Handles a member's reply: checks and stores a piece, and passes the result to the state machine.
    async fn take(&mut self, peer: PeerId, request: Request, reply: Reply) -> Result<(), Failure> {
        let input = match (reply, self.outline.clone()) {
            (Reply::State(pieces, holders), _) => Input::State {
                peer,
                pieces,
                holders,
            },
            (Reply::Outline(outline), _) => {
                self.outline = Some(outline);
                Input::Outline(peer)
            }
            (Reply::Piece(index, bytes), Some(outline)) if outline.is_piece(index, &bytes) => {
                if !self.download.have().contains(index) {
                    self.write(index, bytes).await?;
                }
                self.handle(Input::Piece { peer, index });
                self.files.pieces.add(self.key.topic);
                self.is_relayed = false;
                let pieces = self.download.have().clone();
                let providers = self.download.providers(self.now_ms());
                self.files
                    .queue
                    .progress(&self.key, (outline, pieces), providers);
                return Ok(());
            }
            (Reply::Piece(..) | Reply::Lie, _) => {
                tracing::debug!(peer = %peer.short(), "a member sent wrong bytes of a file");
                self.files
                    .links
                    .distrust(self.key.topic, peer, self.key.file);
                Input::Failed(peer)
            }
            // Treat the member as busy and ask again, because a direct connection often follows a moment later.
            (Reply::Relayed, _) => {
                self.is_relayed = true;
                Input::Busy { peer, request }
            }
            (Reply::Busy, _) => Input::Busy { peer, request },
            (Reply::Nothing, _) => Input::Failed(peer),
        };
        self.handle(input);
        Ok(())
    }

    async fn write(&mut self, index: u32, bytes: Bytes) -> Result<(), Failure> {
        let library = &self.files.library;
        if self.reservation.is_none() {
            self.reservation = Some(library.reserve(self.need).await?);
        }
        Ok(library.store.write_piece(self.key, index, bytes).await?)
    }

    /// Takes the result of the last checkpoint, and begins the next one when that is due.
    fn keep_up(&mut self) -> Result<(), Failure> {
        if let Some(saved) = self.checkpoint.try_join_next() {
            self.saved = (saved.map_err(Failure::unexpected)??, Instant::now());
        }
        let have = self.download.have();
        let unsaved = have.bytes() - self.saved.0;
        let is_due = unsaved >= CHECKPOINT_BYTES
            || unsaved > 0 && self.saved.1.elapsed() >= CHECKPOINT_PERIOD;
        if is_due && self.checkpoint.is_empty() && !have.is_full() {
            let library = self.files.library.clone();
            let key = self.key;
            let pieces = have.clone();
            self.checkpoint.spawn(async move {
                let bytes = pieces.bytes();
                library.checkpoint(key, pieces).await?;
                library.disk_reserve.check(key.file.size() - bytes).await?;
                Ok(bytes)
            });
        }
        Ok(())
    }

    /// Saves the pieces of an attempt that has ended early.
    async fn save(&mut self) -> Result<(), Failure> {
        if let Some(Ok(Err(failure))) = self.checkpoint.join_next().await
            && failure.code != Code::DiskFull
        {
            return Err(failure);
        }
        // Without a reservation, this attempt has written no piece.
        match self.reservation {
            Some(_) => {
                self.files
                    .library
                    .checkpoint(self.key, self.download.have().clone())
                    .await
            }
            None => Ok(()),
        }
    }

    fn generation(&self, peer: PeerId) -> u32 {
        self.generations.get(&peer).copied().unwrap_or(0)
    }

    fn now_ms(&self) -> u64 {
        self.began.elapsed().as_millis() as u64
    }
}
