//! Decides what a device uploads to file servers, what it deletes there, and what it may show of that (ADR 0132).
//!
//! An *upload* is the encrypted files of one post at one server. When all its parts have come back from the server, the
//! device writes a *pointer*, an event with their keys that goes through the mailbox.
//!
//! The caller gathers the [`Facts`], carries out the one [`Step`] that they call for, and asks again. A step sends one
//! part, so a voice message overtakes a video. Must never call a post's files "in the mailbox" without evidence.

mod ledger;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use kukuri_domain::{
    DeviceId, EventId, FileId, TopicId, UnixMs,
    limits::{PARCEL_LIFE_MS, POST_POINTERS_MAX, UPLOAD_BYTES_MAX},
    mailbox::{FileServerUrl, Part, ServerId},
};
use serde::{Deserialize, Serialize};

use super::{Evidence, wanted::DAY_MS};

pub use ledger::{Ledger, ServerHealth, Upload, UploadId};

/// The number of servers that get the files of one post.
const COPIES: usize = 2;

/// How long members who are online get to fetch a new post's files before they are uploaded, in milliseconds.
const MEMBERS_FIRST_MS: u64 = 5_000;

/// How long a server's confirmation of an upload is evidence, in milliseconds. A working one confirms daily.
const EVIDENCE_MS: u64 = 2 * DAY_MS;

/// The most bytes that a node sends to file servers in a day, and the same on a metered connection.
const DAILY_BYTES_MAX: u64 = 500 << 20;
const METERED_DAILY_BYTES_MAX: u64 = 20 << 20;

/// Whether the files of one of the user's posts wait at a file server, or why not.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "MailboxFiles"))]
pub enum FilesState {
    /// A server has given them back, and their keys are in the mailbox of another person who uses that server.
    InMailbox,
    /// They or their keys are on their way.
    Uploading,
    /// This device uses no file server in the topic.
    Off,
    /// Together they are larger than 100 MiB.
    TooLarge,
    /// The mailbox has not been read, or is paused.
    Paused,
    /// No device that lacks them uses a file server that this one uses.
    NoReader,
    /// They do not fit into what this device may still upload today.
    DailyLimit,
    /// Every server has refused or lost them, or is failing.
    Failed,
}

/// All that the rules need to know.
#[derive(Debug)]
pub struct Facts {
    /// This device's uploads.
    pub ledger: Ledger,
    /// The latest results of each server.
    pub health: BTreeMap<FileServerUrl, ServerHealth>,
    /// The topics. The uploads of a topic that is missing, as while it starts, are left alone.
    pub topics: BTreeMap<TopicId, TopicFacts>,
    /// Whether traffic costs money.
    pub is_metered: bool,
    /// The present.
    pub now: UnixMs,
}

/// The facts about one topic. The default describes a topic that was erased.
#[derive(Debug, Default)]
pub struct TopicFacts {
    /// The servers that this device uses there, in the user's order.
    pub servers: Vec<(FileServerUrl, ServerId)>,
    /// A hash of the statements that have removed somebody.
    pub removals: Option<EventId>,
    /// Whether the user has left it. Their files then still arrive, as their posts do.
    pub has_left: bool,
    /// Whether it warns of a lost device.
    pub has_lost_device: bool,
    /// Whether its mailbox was read, and takes posts.
    pub takes_posts: bool,
    /// Whether a member is connected.
    pub has_neighbour: bool,
    /// What the parcels at its relays prove.
    pub evidence: Evidence,
    /// This device's live posts with files.
    pub posts: Vec<PostFacts>,
}

/// The facts about one of this device's posts.
#[derive(Debug)]
pub struct PostFacts {
    /// Its id.
    pub id: EventId,
    /// Its time.
    pub at: UnixMs,
    /// Its files.
    pub files: Vec<FileId>,
    /// Whether this device has them all.
    pub is_here: bool,
    /// The other devices that are not known to have them all.
    pub lacking: BTreeSet<DeviceId>,
    /// The number of its pointers.
    pub pointers: usize,
}

/// One thing to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Step {
    /// Mark an upload as ended, so that its parts are deleted.
    End(UploadId),
    /// Ask the server to delete the parts of an ended upload.
    Delete(UploadId),
    /// Ask the server whether it still has a part.
    Check(UploadId),
    /// Record a new upload of a post to a server.
    Begin(TopicId, EventId, FileServerUrl),
    /// Send the next part, or write the pointer if none is left.
    Send(UploadId),
    /// Wait for this time, at which an upload begins unless the members have fetched its files.
    Wait(UnixMs),
}

impl PostFacts {
    /// The size of an upload of it.
    pub fn count_sealed_bytes(&self) -> u64 {
        let parts = self.files.iter().flat_map(|file| Part::all_of(*file));
        parts.map(|part| part.sealed_len() as u64).sum()
    }

    fn is_wanted(&self, now: UnixMs) -> bool {
        !self.lacking.is_empty() && now.0 < self.at.0.saturating_add(PARCEL_LIFE_MS)
    }
}

impl TopicFacts {
    fn find_id(&self, server: &FileServerUrl) -> Option<ServerId> {
        let found = self.servers.iter().find(|(url, _)| url == server);
        found.map(|(_, id)| *id)
    }

    /// The devices whose head names a server.
    fn list_users(&self, server: ServerId) -> impl Iterator<Item = &DeviceId> {
        let heads = self.evidence.heads.iter();
        let naming = heads.filter(move |(_, head)| head.receipts.contains(&server));
        naming.map(|(device, _)| device)
    }

    /// The servers from which a device that lacks the post's files would fetch them.
    fn list_useful(&self, post: &PostFacts) -> Vec<&(FileServerUrl, ServerId)> {
        let is_useful = |id| self.list_users(id).any(|it| post.lacking.contains(it));
        Vec::from_iter(self.servers.iter().filter(|(_, id)| is_useful(*id)))
    }
}

impl Facts {
    /// Returns what to do next, or `None` if nothing is due.
    ///
    /// Deletions and checks come before uploads, except at a server that is failing, which must delay nothing.
    pub fn choose_step(&self) -> Option<Step> {
        let mut running = self.ledger.uploads.iter().filter(|it| !it.has_ended());
        if let Some(upload) = running.find(|it| self.must_end(it)) {
            return Some(Step::End(upload.id));
        }
        self.choose_upkeep(false)
            .or_else(|| self.choose_upload())
            .or_else(|| self.choose_upkeep(true))
    }

    /// The time at which the next pause of a server ends.
    pub fn find_end_of_pause(&self) -> Option<UnixMs> {
        let ends = self.health.values();
        ends.filter_map(|it| it.paused_until(self.now)).min()
    }

    /// The state of a post's files. `None` if they need no server, or are too old for one.
    pub fn describe(&self, topic: &TopicFacts, post: &PostFacts) -> Option<FilesState> {
        if !post.is_wanted(self.now) {
            return None;
        }
        let is_in_mailbox = |upload: &Upload| {
            let named = topic.find_id(&upload.server).zip(upload.pointer);
            let mut relays = topic.evidence.at_relays.iter();
            self.is_confirmed(upload)
                && named.is_some_and(|(server, pointer)| {
                    relays.any(|it| it.offers(server, &[post.id, pointer]))
                })
        };
        if self.list_uploads(post).any(is_in_mailbox) {
            return Some(FilesState::InMailbox);
        }
        Some(match self.plan(topic, post) {
            Err(reason) if self.count_copies(topic, post) == 0 || !topic.takes_posts => reason,
            _ => FilesState::Uploading,
        })
    }

    /// Whether the parts of an upload must be deleted.
    fn must_end(&self, upload: &Upload) -> bool {
        let Some(topic) = self.topics.get(&upload.topic) else {
            return false;
        };
        let post = topic.posts.iter().find(|post| post.id == upload.post);
        let Some(post) = post.filter(|post| post.is_wanted(self.now)) else {
            return true;
        };
        let is_finished = upload.pointer.is_some();
        if topic.has_left {
            return !is_finished;
        }
        let is_pointless = || !post.is_here || self.count_copies(topic, post) >= COPIES;
        topic.has_lost_device
            || topic.removals != Some(upload.removals)
            || topic.find_id(&upload.server).is_none()
            || !is_finished && is_pointless()
    }

    /// Chooses a deletion or a check, among the failing servers or among the others.
    fn choose_upkeep(&self, is_failing: bool) -> Option<Step> {
        let due = self.ledger.uploads.iter().filter(|upload| {
            self.is_failing(&upload.server) == is_failing && !self.is_paused(&upload.server)
        });
        let is_unchecked = |it: &&Upload| {
            let at = it.confirmed_at;
            at.is_some_and(|at| !at.is_within(DAY_MS, self.now))
        };
        let ended = due.clone().find(|it| it.has_ended());
        let deletion = ended.map(|it| Step::Delete(it.id));
        deletion.or_else(|| due.clone().find(is_unchecked).map(|it| Step::Check(it.id)))
    }

    /// Chooses the next part: of first uploads before second ones, and of the newest post first.
    fn choose_upload(&self) -> Option<Step> {
        let mut steps = Vec::new();
        for (id, topic) in &self.topics {
            for post in &topic.posts {
                let copies = self.count_copies(topic, post);
                let is_new = post.at <= self.now && self.now.0 < post.at.0 + MEMBERS_FIRST_MS;
                let step = match self.plan(topic, post) {
                    _ if copies >= COPIES || !post.is_wanted(self.now) => continue,
                    Err(_) => continue,
                    Ok(Next::Continue(upload)) => Step::Send(upload),
                    Ok(_) if is_new && topic.has_neighbour => {
                        Step::Wait(UnixMs(post.at.0 + MEMBERS_FIRST_MS))
                    }
                    Ok(Next::Begin(server)) => Step::Begin(*id, post.id, server.clone()),
                };
                let must_wait = matches!(step, Step::Wait(_));
                steps.push(((must_wait, copies, Reverse(post.at)), step));
            }
        }
        let first = steps.into_iter().min_by_key(|(rank, _)| *rank);
        first.map(|(_, step)| step)
    }

    /// Finds the way to one more copy of a post's files, or the reason why there is none now.
    fn plan<'a>(&self, topic: &'a TopicFacts, post: &PostFacts) -> Result<Next<'a>, FilesState> {
        if topic.servers.is_empty() {
            return Err(FilesState::Off);
        }
        if post.files.iter().map(FileId::size).sum::<u64>() > UPLOAD_BYTES_MAX {
            return Err(FilesState::TooLarge);
        }
        if !topic.takes_posts || topic.has_lost_device || post.at.is_ahead_of(self.now) {
            return Err(FilesState::Paused);
        }
        let mut servers = topic.list_useful(post);
        if servers.is_empty() {
            return Err(FilesState::NoReader);
        }
        let daily_max = if self.is_metered {
            METERED_DAILY_BYTES_MAX
        } else {
            DAILY_BYTES_MAX
        };
        let room = daily_max.saturating_sub(self.ledger.count_sent(self.now));
        let unfinished = Vec::from_iter(self.list_uploads(post).filter(|it| it.pointer.is_none()));
        let has_pointer_left = |begun: usize| post.pointers + begun < POST_POINTERS_MAX;
        let ready = unfinished.iter().filter(|it| !self.is_paused(&it.server));
        if let Some(upload) = ready.min_by_key(|it| self.is_failing(&it.server)) {
            let fits = upload.unsent_bytes <= room;
            return fits
                .then_some(Next::Continue(upload.id))
                .ok_or(FilesState::DailyLimit);
        }
        servers.retain(|(url, _)| {
            !self.is_paused(url)
                && !self.ledger.has_given_up(post.id, url, self.now)
                && self.list_uploads(post).all(|it| it.server != *url)
        });
        let best = servers
            .into_iter()
            .min_by_key(|(url, id)| (self.is_failing(url), Reverse(topic.list_users(*id).count())));
        let (server, _) = best
            .filter(|_| post.is_here && has_pointer_left(unfinished.len()))
            .ok_or(FilesState::Failed)?;
        let fits = post.count_sealed_bytes() <= room;
        fits.then_some(Next::Begin(server))
            .ok_or(FilesState::DailyLimit)
    }

    /// The uploads of a post that have not ended.
    fn list_uploads(&self, post: &PostFacts) -> impl Iterator<Item = &Upload> {
        let id = post.id;
        let all = self.ledger.uploads.iter();
        all.filter(move |it| it.post == id && !it.has_ended())
    }

    /// The number of finished uploads from which a device that lacks the files could get them.
    fn count_copies(&self, topic: &TopicFacts, post: &PostFacts) -> usize {
        let useful = topic.list_useful(post);
        let recent = self.list_uploads(post).filter(|it| self.is_recent(it));
        recent
            .filter(|it| useful.iter().any(|(url, _)| *url == it.server))
            .count()
    }

    fn is_recent(&self, upload: &Upload) -> bool {
        let at = upload.confirmed_at;
        at.is_some_and(|at| at.is_within(EVIDENCE_MS, self.now))
    }

    /// Whether an upload is finished, is to stay, and was lately confirmed by its server.
    fn is_confirmed(&self, upload: &Upload) -> bool {
        self.is_recent(upload) && !self.must_end(upload)
    }

    fn is_failing(&self, server: &FileServerUrl) -> bool {
        let health = self.health.get(server);
        health.is_some_and(|it| it.failure.is_some())
    }

    fn is_paused(&self, server: &FileServerUrl) -> bool {
        let health = self.health.get(server);
        health.is_some_and(|it| it.paused_until(self.now).is_some())
    }
}

/// The way to one more copy of a post's files.
enum Next<'a> {
    Continue(UploadId),
    Begin(&'a FileServerUrl),
}
