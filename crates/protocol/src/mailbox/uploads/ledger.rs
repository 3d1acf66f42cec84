//! What a device stores about its uploads and about file servers.
//!
//! A part's hash is recorded before the part is sent, so that a crash leaves no part that nobody would delete. Must
//! never hold the key of a file, because backups carry these records.

use kukuri_domain::{
    EventId, TopicId, UnixMs, file::Sha256Hash, limits::PARCEL_LIFE_MS, mailbox::FileServerUrl,
};
use kukuri_ports::RelayError;
use serde::{Deserialize, Serialize};

use crate::mailbox::{backoff::next_pause_ms, wanted::DAY_MS};

/// The precision of the time of a server's last success. A finer one would cost a write for each part.
const WORKED_RESOLUTION_MS: u64 = 60_000;

/// Identifies an upload on this device.
pub type UploadId = u64;

/// This device's uploads. They outlast their topics, until their parts are deleted.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ledger {
    /// The uploads that may have a part at a server.
    pub uploads: Vec<Upload>,
    /// What is added to the account's key to get the key that signs tokens. No member can compute that key, and so
    /// list the uploads.
    pub tweak: Option<[u8; 32]>,
    /// The posts that a server has refused or failed to take, with the time.
    given_up: Vec<(EventId, FileServerUrl, UnixMs)>,
    /// The day, counted from 1970, on which `sent_bytes` were sent.
    day: u64,
    sent_bytes: u64,
}

/// The files of one post at one server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Upload {
    /// Its id.
    pub id: UploadId,
    /// The topic of the post.
    pub topic: TopicId,
    /// The post.
    pub post: EventId,
    /// The server.
    pub server: FileServerUrl,
    /// A hash of the removals that were known at its start.
    pub removals: EventId,
    /// The hash and the length of each part that the server may have.
    pub parts: Vec<(Sha256Hash, usize)>,
    /// The size of the parts that have not come back from the server yet.
    pub unsent_bytes: u64,
    /// Its pointer, once it is finished.
    pub pointer: Option<EventId>,
    /// When the server last showed that it has the finished upload.
    pub confirmed_at: Option<UnixMs>,
    /// Since when its parts are to be deleted.
    pub ended_at: Option<UnixMs>,
}

/// The latest results of a file server.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServerHealth {
    /// When it last did what was asked.
    pub worked_at: Option<UnixMs>,
    /// Its last failure, unless it has recovered.
    pub failure: Option<(RelayError, UnixMs)>,
    /// The pause after that failure, in milliseconds.
    pause_ms: u64,
    /// Whether that pause was ended early.
    is_cut_short: bool,
}

impl Upload {
    /// Whether its parts are to be deleted.
    pub fn has_ended(&self) -> bool {
        self.ended_at.is_some()
    }
}

impl Ledger {
    /// Finds an upload.
    pub fn get(&self, id: UploadId) -> Option<&Upload> {
        self.uploads.iter().find(|it| it.id == id)
    }

    /// Changes an upload, if it is still recorded.
    pub fn change(&mut self, id: UploadId, change: impl FnOnce(&mut Upload)) {
        if let Some(upload) = self.uploads.iter_mut().find(|it| it.id == id) {
            change(upload);
        }
    }

    /// Records a part that is about to be sent, perhaps again, and counts it against the day's limit.
    pub fn add_part(&mut self, id: UploadId, part: (Sha256Hash, usize), now: UnixMs) {
        self.sent_bytes = self.count_sent(now) + part.1 as u64;
        self.day = now.0 / DAY_MS;
        self.change(id, |upload| {
            if !upload.parts.contains(&part) {
                upload.parts.push(part);
            }
        });
    }

    /// Ends an upload, so that its parts are deleted.
    pub fn end(&mut self, id: UploadId, now: UnixMs) {
        self.change(id, |it| it.ended_at = it.ended_at.or(Some(now)));
    }

    /// Ends an upload, and keeps its post from its server for a day.
    pub fn give_up(&mut self, id: UploadId, now: UnixMs) {
        self.end(id, now);
        self.given_up.retain(|(.., at)| at.is_within(DAY_MS, now));
        let failed = self.get(id).map(|it| (it.post, it.server.clone(), now));
        self.given_up.extend(failed);
    }

    /// Forgets the parts of an ended upload that need no further request. The upload is forgotten with its last part,
    /// or when its deletion has failed for 28 days.
    pub fn remove_parts(&mut self, id: UploadId, deleted: &[Sha256Hash], now: UnixMs) {
        self.change(id, |it| it.parts.retain(|it| !deleted.contains(&it.0)));
        self.uploads.retain(|it| {
            let is_hopeless = |at: UnixMs| at.0 + PARCEL_LIFE_MS <= now.0;
            it.id != id || !(it.parts.is_empty() || it.ended_at.is_some_and(is_hopeless))
        });
    }

    pub(super) fn has_given_up(&self, post: EventId, server: &FileServerUrl, now: UnixMs) -> bool {
        let mut all = self.given_up.iter();
        all.any(|(id, url, at)| *id == post && url == server && at.is_within(DAY_MS, now))
    }

    pub(super) fn count_sent(&self, now: UnixMs) -> u64 {
        if self.day == now.0 / DAY_MS {
            self.sent_bytes
        } else {
            0
        }
    }
}

impl ServerHealth {
    /// Records that the server has given back a part.
    pub fn record_transfer(&mut self, now: UnixMs) {
        let worked_at = self.worked_at;
        let recent = worked_at.filter(|at| at.0.abs_diff(now.0) < WORKED_RESOLUTION_MS);
        *self = Self {
            worked_at: recent.or(Some(now)),
            ..Self::default()
        };
    }

    /// Records that the server has answered a deletion or a check. That ends an outage, but a server that refuses
    /// uploads may well answer these.
    pub fn record_answer(&mut self, now: UnixMs) {
        if self.failure.as_ref().is_none_or(|(it, _)| it.is_outage()) {
            self.record_transfer(now);
        }
    }

    /// Records a failure, and pauses the server. Requests that fail together count once.
    pub fn record_failure(&mut self, error: RelayError, now: UnixMs) {
        if self.paused_until(now).is_none() {
            self.pause_ms = next_pause_ms(self.pause_ms);
            self.failure = Some((error, now));
            self.is_cut_short = false;
        }
    }

    /// Ends the pause. The next one is still twice as long.
    pub fn cut_pause_short(&mut self) {
        self.is_cut_short = self.failure.is_some();
    }

    /// Whether downloads wait too. They do not if the server has only refused or lost an upload.
    pub fn pauses_downloads(&self, now: UnixMs) -> bool {
        let is_down = |error: &RelayError| {
            !matches!(
                error,
                RelayError::Refused { .. } | RelayError::NotKept | RelayError::Flooding
            )
        };
        self.paused_until(now).is_some() && self.failure.as_ref().is_some_and(|it| is_down(&it.0))
    }

    /// The end of the present pause. A clock that was set back ends it too.
    pub(super) fn paused_until(&self, now: UnixMs) -> Option<UnixMs> {
        let (_, at) = self.failure.as_ref().filter(|_| !self.is_cut_short)?;
        let until = UnixMs(at.0 + self.pause_ms);
        (*at..until).contains(&now).then_some(until)
    }
}
