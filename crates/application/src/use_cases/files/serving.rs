//! Serves files to other members: it answers the requests on the streams that they open.
//!
//! A file is served only to a member of the topic, only if an event of that topic refers to it, and only if this device
//! obtained it through that topic. A refusal must look the same whether the file is not allowed or not here, so that it
//! reveals nothing. Strangers in public topics must never be able to take all the capacity.

use std::{collections::VecDeque, sync::Arc, time::Duration};

use futures_util::{StreamExt as _, stream::BoxStream};
use kukuri_domain::{
    FileId, PeerId,
    file::{Outline, PieceSet},
    limits::{FILES_PER_ASK_MAX, HOLDERS_NAMED_MAX},
    wire::{FileFrame, FileRefusal, FileState, Holding, PieceBytes},
};
use tokio::{
    sync::mpsc,
    task::JoinSet,
    time::{Instant, timeout},
};
use tracing::{Instrument as _, error_span};

use super::{
    Files,
    links::FRAME_TIMEOUT,
    policy::Trigger,
    slots::{Limits, Pacer, Slot, Slots},
};
use crate::{
    Failure,
    engine::TopicHandle,
    ports::{AcceptedFileStream, FileError, FileKey, FrameSender},
};

/// The limits on open streams.
const STREAMS: Limits = Limits {
    per_peer: 16,
    public: 96,
    total: 128,
};
/// The limits on those streams that are sending pieces.
const UPLOADS: Limits = Limits {
    per_peer: 4,
    public: 12,
    total: 16,
};

/// How long a stream stays open without a request. The other side closes idle streams sooner, so it normally goes
/// first.
const IDLE_TIMEOUT: Duration = Duration::from_secs(10);

/// How long a stream caches that a file may be served, and keeps its upload slot after the last piece.
const GRANT_PERIOD: Duration = Duration::from_secs(1);

/// The most permissions that one stream caches: enough for the files being sent and for those of the next `Ask`.
const GRANTS_MAX: usize = 2 * FILES_PER_ASK_MAX;

/// The time that is charged for looking up one file for a public topic, which allows 10,000 lookups a second.
///
/// `LOOKUP_BURST` lets a second's worth of them run at once.
const LOOKUP_COST: Duration = Duration::from_micros(100);
const LOOKUP_BURST: Duration = Duration::from_secs(1);

const NOT_HERE: FileFrame = FileFrame::Refuse(FileRefusal::NotHere);
const BUSY: FileFrame = FileFrame::Refuse(FileRefusal::Busy);

/// The limits that all served streams share.
struct Server {
    streams: Slots,
    uploads: Slots,
    /// Paces the file lookups for public topics, so that strangers cannot keep the database busy.
    lookups: Pacer,
}

/// The permission to serve a file: all of it, or the pieces that a running download has so far.
#[derive(Clone)]
enum Grant {
    Whole,
    /// The hashes of all pieces, and the pieces that have arrived.
    Part(Outline, PieceSet),
}

/// The state of one incoming stream, on which one peer asks for files of one topic.
struct Session<'a> {
    files: &'a Files,
    server: &'a Server,
    topic: TopicHandle,
    peer: PeerId,
    outgoing: Box<dyn FrameSender>,
    /// A cache of the complete files that this peer was recently allowed to get, each with the time of the check.
    granted: VecDeque<(FileId, Instant)>,
    /// The upload slot that this stream holds, and when it last sent a piece.
    upload: Option<(Slot<'a>, Instant)>,
}

/// The stream has failed, or the peer has broken the protocol.
struct Ended;

impl Files {
    pub(super) async fn serve(self: &Arc<Self>, mut streams: mpsc::Receiver<AcceptedFileStream>) {
        let server = Arc::new(Server {
            streams: Slots::new(STREAMS),
            uploads: Slots::new(UPLOADS),
            lookups: Pacer::default(),
        });
        let mut sessions = JoinSet::new();
        while let Some(AcceptedFileStream {
            topic,
            peer,
            stream,
        }) = streams.recv().await
        {
            while sessions.try_join_next().is_some() {}
            let span =
                error_span!(parent: None, "serve", topic = %topic.short(), peer = %peer.short());
            let Some(topic) = self.engine.topic(&topic) else {
                continue;
            };
            let files = self.clone();
            let server = server.clone();
            sessions.spawn(async move {
                let files = &*files;
                let server = &*server;
                let session = Session {
                    files,
                    server,
                    topic,
                    peer,
                    outgoing: stream.outgoing,
                    granted: VecDeque::new(),
                    upload: None,
                };
                if let Some(_slot) = server.streams.take(peer, session.is_public()) {
                    session.run(stream.incoming).instrument(span).await;
                }
            });
        }
    }
}

impl<'a> Session<'a> {
    async fn run(mut self, mut requests: BoxStream<'static, FileFrame>) {
        while let Ok(Some(request)) = timeout(IDLE_TIMEOUT, requests.next()).await {
            // Free an upload slot that has not been used lately.
            self.upload
                .take_if(|(_, used)| used.elapsed() >= GRANT_PERIOD);
            if self.answer(request).await.is_err() {
                break;
            }
        }
    }

    async fn answer(&mut self, request: FileFrame) -> Result<(), Ended> {
        match &request {
            FileFrame::Ask(files) | FileFrame::Got(files) | FileFrame::Dropped(files) => {
                self.pace_lookups(files.len()).await;
            }
            // This request also reads the user's contacts, so it is charged like the largest `Ask`.
            FileFrame::Keep(_) => self.pace_lookups(FILES_PER_ASK_MAX).await,
            _ => {}
        }
        let answer = match request {
            _ if !self.topic.admits(self.peer) => Ok(NOT_HERE),
            FileFrame::Get { file, first, count } => {
                for index in first..first + count {
                    let answer = self.piece(file, index).await.unwrap_or_else(failed);
                    let is_refused = matches!(answer, FileFrame::Refuse(_));
                    self.send(answer).await?;
                    if is_refused {
                        break;
                    }
                }
                return Ok(());
            }
            FileFrame::Ask(files) => self.states(&files).await,
            FileFrame::Outline { file, first, count } => {
                self.values(file, first as usize, count as usize).await
            }
            FileFrame::Keep(files) => self.carry(&files).await,
            // `Got` and `Dropped` report that the peer now has these files, or no longer has them.
            FileFrame::Got(files) => self.record_holder(&files, true).await,
            FileFrame::Dropped(files) => self.record_holder(&files, false).await,
            _ => return Err(Ended),
        };
        self.send(answer.unwrap_or_else(failed)).await
    }

    async fn send(&mut self, frame: FileFrame) -> Result<(), Ended> {
        let is_piece = matches!(frame, FileFrame::Piece(_));
        let sent = timeout(FRAME_TIMEOUT, self.outgoing.send(frame)).await;
        if let Some((_, used)) = self.upload.as_mut().filter(|_| is_piece) {
            *used = Instant::now();
            self.files.pieces.add(self.topic.keys().id);
        }
        sent.map_err(|_| Ended)?.map_err(|_| Ended)
    }

    /// Answers an `Ask`: for each file, which pieces this device has, and which other members may have it.
    ///
    /// A file that no event of the topic refers to gets an empty answer.
    async fn states(&mut self, files: &[FileId]) -> Result<FileFrame, Failure> {
        let keys = self.keys(files);
        let uses = self.files.unmuted_uses(&keys).await?;
        let records = self.files.ports.store.file_records(keys.clone()).await?;
        let members = self.files.directory.members(&self.topic).await;
        // Refer the asker to the neighbours too, who may have the file or be fetching it. The list starts at the
        // asker's own id, so that different askers are sent to different members first.
        let neighbours = members
            .neighbours
            .range(self.peer..)
            .chain(members.neighbours.range(..self.peer));
        let neighbours = Vec::from_iter(neighbours.map(|(peer, _)| *peer));
        let state = |key: &FileKey| {
            let named = uses.iter().find(|named| named.key == *key)?;
            let record = records.iter().find(|record| record.key == *key);
            let holding = match record.and_then(|record| self.grant(record.key, record.is_whole()))
            {
                Some(Grant::Whole) => Holding::All,
                Some(Grant::Part(_, pieces)) => Holding::Some(pieces.bitmap().to_vec()),
                None => Holding::Nothing,
            };
            let holders = record
                .into_iter()
                .flat_map(|record| record.holders.iter().rev().copied());
            let holders = holders
                .chain(members.of(named.author))
                .chain(neighbours.iter().copied());
            let holders =
                holders.filter(|holder| *holder != self.peer && self.topic.admits(*holder));
            Some(FileState {
                holding,
                holders: holders.take(HOLDERS_NAMED_MAX).collect(),
            })
        };
        let states = Vec::from_iter(keys.iter().map(|key| state(key).unwrap_or_default()));
        for (file, state) in files.iter().zip(&states) {
            if state.holding == Holding::All {
                self.remember_grant(*file);
            }
        }
        Ok(FileFrame::State(states))
    }

    /// Answers a request for a part of a file's outline: `count` piece hashes, starting at `first`.
    async fn values(
        &mut self,
        file: FileId,
        first: usize,
        count: usize,
    ) -> Result<FileFrame, Failure> {
        let outline = match self.authorise(file).await? {
            Some(Grant::Whole) => {
                self.checked(file, self.files.library.store.outline(file).await)
                    .await?
            }
            Some(Grant::Part(outline, _)) => outline,
            None => return Ok(NOT_HERE),
        };
        let values = outline.values().get(first..first + count);
        Ok(values.map_or(NOT_HERE, |values| FileFrame::Values(values.to_vec())))
    }

    /// Answers a request for one piece, within the limits on relays, upload slots and upload rate.
    async fn piece(&mut self, file: FileId, index: u32) -> Result<FileFrame, Failure> {
        let settings = self.files.library.settings;
        let is_allowed = settings.allows(self.outgoing.route(), file.size());
        let Some(grant) = self.authorise(file).await?.filter(|_| is_allowed) else {
            return Ok(NOT_HERE);
        };
        if self.upload.is_none() {
            let slot = self.server.uploads.take(self.peer, self.is_public());
            let Some(slot) = slot else {
                return Ok(BUSY);
            };
            self.upload = Some((slot, Instant::now()));
        }
        self.files.pace_upload(file.piece_len(index)).await;
        let store = &self.files.library.store;
        let bytes = match grant {
            // The peer may have been removed from the topic during the wait.
            _ if !self.topic.admits(self.peer) => return Ok(NOT_HERE),
            Grant::Whole => {
                self.checked(file, store.read_piece(file, index).await)
                    .await?
            }
            Grant::Part(_, pieces) if !pieces.contains(index) => return Ok(NOT_HERE),
            Grant::Part(..) => match store.read_part(self.key(file), index).await {
                Ok(bytes) => bytes,
                // The download has just completed, or was removed. The asker will try again.
                Err(_) => return Ok(BUSY),
            },
        };
        Ok(FileFrame::Piece(PieceBytes(bytes.into())))
    }

    /// Answers an author who asks this device to fetch copies of files.
    ///
    /// It refuses unless it has or will fetch all of them, so that the author asks somebody else.
    async fn carry(&self, files: &[FileId]) -> Result<FileFrame, Failure> {
        let keys = self.keys(files);
        let uses = self.files.unmuted_uses(&keys).await?;
        let heeded = self.files.consider(uses, Trigger::Keep).await?.heeded;
        Ok(if keys.iter().all(|key| heeded.contains(key)) {
            FileFrame::Done
        } else {
            NOT_HERE
        })
    }

    /// Records that the peer has these files, or no longer has them.
    async fn record_holder(&self, files: &[FileId], has_them: bool) -> Result<FileFrame, Failure> {
        let has = files.iter().map(|file| (self.key(*file), has_them));
        self.files.record_holder(self.peer, has.collect()).await?;
        Ok(FileFrame::Done)
    }

    /// Checks whether a file may be served in this topic, and returns how much of it can be.
    ///
    /// The file needs a record in this topic, and an event there that refers to it and whose author is not muted.
    async fn authorise(&mut self, file: FileId) -> Result<Option<Grant>, Failure> {
        let mut granted = self.granted.iter();
        if granted.any(|(granted, at)| *granted == file && at.elapsed() < GRANT_PERIOD) {
            return Ok(Some(Grant::Whole));
        }
        self.pace_lookups(1).await;
        let key = self.key(file);
        let Some(record) = self.files.library.record(key).await? else {
            return Ok(None);
        };
        if self.files.unmuted_uses(&[key]).await?.is_empty() {
            return Ok(None);
        }
        if record.is_whole() {
            self.remember_grant(file);
        }
        Ok(self.grant(key, record.is_whole()))
    }

    fn remember_grant(&mut self, file: FileId) {
        self.granted.truncate(GRANTS_MAX - 1);
        self.granted.push_front((file, Instant::now()));
    }

    /// Returns how much of a file can be served. The caller has checked that serving it is allowed.
    fn grant(&self, key: FileKey, is_whole: bool) -> Option<Grant> {
        if is_whole {
            return Some(Grant::Whole);
        }
        let (outline, pieces) = self.files.queue.transfer(&key)?.pieces?;
        Some(Grant::Part(outline, pieces))
    }

    /// Passes on the result of reading a complete file. If the file is missing from the disk, it is no longer offered,
    /// and it is downloaded again if it is the user's own or marked to be kept.
    async fn checked<T>(&self, file: FileId, read: Result<T, FileError>) -> Result<T, Failure> {
        if matches!(read, Err(FileError::Missing)) {
            // Call `verify` only because it updates the records of the missing file. Its error is already known.
            let _ = self.files.library.verify(file).await;
            self.files.requeue(file).await?;
        }
        Ok(read?)
    }

    /// In a public topic, waits until the rate limit allows this many file lookups.
    async fn pace_lookups(&self, files: usize) {
        if self.is_public() {
            let cost = LOOKUP_COST * files as u32;
            self.server.lookups.wait(cost, LOOKUP_BURST).await;
        }
    }

    /// Whether the limits for public topics apply. They also do to a non-member who asks about a private topic.
    fn is_public(&self) -> bool {
        self.topic.group().is_none() || !self.topic.admits(self.peer)
    }

    fn key(&self, file: FileId) -> FileKey {
        FileKey {
            topic: self.topic.keys().id,
            file,
        }
    }

    fn keys(&self, files: &[FileId]) -> Vec<FileKey> {
        files.iter().map(|file| self.key(*file)).collect()
    }
}

/// Logs a local failure, and returns the same refusal as for a file that is not here.
fn failed(failure: Failure) -> FileFrame {
    tracing::debug!(why = %failure.in_one_line(), "failed to serve a file");
    NOT_HERE
}
