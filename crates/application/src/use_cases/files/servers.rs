//! The file servers of a node: how each has fared, and which of them has a file that this device wants.
//!
//! A *file server* holds the encrypted *parts* of a post's files, and the author's *pointer* event has their keys.
//! `fetching` downloads from the sources that this file finds, and `mailbox::uploads` uploads. Must never name a server
//! that this device does not use in the topic, whatever a pointer says.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
    time::Duration,
};

use kukuri_domain::{
    AuthorId, EventId, SignedEvent, TopicId, UnixMs,
    mailbox::{FileServerUrl, Pointer, SealedFile},
};
use kukuri_protocol::{json::record_key, mailbox::uploads::ServerHealth};
use tokio::time::{Instant, sleep};

use super::{Files, lock};
use crate::{
    Failure,
    ports::{FileKey, FileServers, FileUse, FileUseQuery, RecordKey, UsedBy},
    use_cases::mailbox::record::file_servers::FileServerList,
    views::TopicEvent,
};

/// The latest results of each server. If the record is damaged, every server only gets a new try.
pub(crate) const HEALTH: RecordKey<BTreeMap<FileServerUrl, ServerHealth>> =
    record_key("mailbox/file-servers/health").expendable();

/// The number of a topic's newest posts with files that are searched for uploads, pointers and receipts.
const SEARCHED_POSTS_MAX: u32 = 400;

/// How long a pointer is left alone after its server lacked a part.
const MISSING_PAUSE: Duration = Duration::from_secs(24 * 60 * 60);

/// How long nothing of an author is fetched from a server after a bad part, because a pointer can name any blob.
const BAD_PART_PAUSE: Duration = Duration::from_secs(60 * 60);

/// The shortest pause between two searches for new pointers.
const SEARCH_PAUSE: Duration = Duration::from_millis(250);

/// What a node needs for the files of mailboxes.
#[derive(Clone)]
pub struct FileServerServices {
    /// Reaches the servers.
    pub servers: Arc<dyn FileServers>,
    /// The servers of the settings.
    pub list: FileServerList,
}

/// The sources that have disappointed this process, each with the time until which it is left alone.
#[derive(Default)]
pub(super) struct Shunned(Mutex<BTreeMap<Culprit, Instant>>);

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Culprit {
    Pointer(EventId),
    AuthorAt(AuthorId, FileServerUrl),
}

/// A place from which a file can be fetched.
pub(super) struct Source {
    pub(super) server: FileServerUrl,
    pub(super) pointer: EventId,
    pub(super) author: AuthorId,
    pub(super) file: SealedFile,
}

impl Shunned {
    pub(super) fn record_missing(&self, source: &Source) {
        self.add(Culprit::Pointer(source.pointer), MISSING_PAUSE);
    }

    pub(super) fn record_bad_part(&self, source: &Source) {
        let culprit = Culprit::AuthorAt(source.author, source.server.clone());
        self.add(culprit, BAD_PART_PAUSE);
    }

    fn add(&self, culprit: Culprit, pause: Duration) {
        lock(&self.0).insert(culprit, Instant::now() + pause);
    }

    fn contains(&self, source: &Source) -> bool {
        let mut all = lock(&self.0);
        all.retain(|_, until| Instant::now() < *until);
        all.contains_key(&Culprit::Pointer(source.pointer))
            || all.contains_key(&Culprit::AuthorAt(source.author, source.server.clone()))
    }
}

impl Files {
    /// The node's file servers, if it was given an adapter for them.
    pub(crate) fn file_servers(&self) -> Option<&FileServerServices> {
        self.servers.as_ref()
    }

    /// The servers that this device may contact for a topic.
    pub(crate) async fn list_servers(&self, topic: TopicId) -> Result<&[FileServerUrl], Failure> {
        Ok(match &self.servers {
            Some(it) => it.list.list_used(self.ports.book.as_ref(), topic).await?,
            None => &[],
        })
    }

    /// Records the result of a request to a server.
    pub(crate) async fn record_health(
        &self,
        server: &FileServerUrl,
        record: impl FnOnce(&mut ServerHealth, UnixMs),
    ) -> Result<(), Failure> {
        let now = self.library.now();
        let updating = self.ports.book.update_record(HEALTH, |all| {
            record(all.entry(server.clone()).or_default(), now);
        });
        Ok(updating.await?)
    }

    /// Ends the pauses of all servers, and retries the downloads that wait. The user has asked for that, has allowed
    /// the servers, or the network has changed.
    pub(crate) async fn retry_servers(&self) -> Result<(), Failure> {
        let book = &self.ports.book;
        let updating = book.update_record(HEALTH, |all| {
            all.values_mut().for_each(ServerHealth::cut_pause_short);
        });
        updating.await?;
        for topic in self.queue.topics() {
            if !self.list_servers(topic).await?.is_empty() {
                self.queue.retry(topic);
            }
        }
        Ok(())
    }

    /// Lists the pointers of the posts among `uses` that name a server which this device uses, each with that server.
    async fn list_pointers(
        &self,
        topic: TopicId,
        uses: &[FileUse],
    ) -> Result<Vec<(SignedEvent, &FileServerUrl)>, Failure> {
        let group = self.engine.topic(&topic).map(|it| it.keys().group);
        let servers = self.list_servers(topic).await?;
        let Some(group) = group.filter(|_| !servers.is_empty()) else {
            return Ok(Vec::new());
        };
        let posts = uses.iter().filter(|named| named.by == UsedBy::Post);
        let posts = BTreeSet::from_iter(posts.map(|named| (named.event, named.author)));
        let events = self.ports.store.pointers(topic, Vec::from_iter(posts));
        let with_server = events.await?.into_iter().filter_map(|event| {
            let id = Pointer::read(&event)?.server;
            let server = servers.iter().find(|it| group.file_server_id(it) == id)?;
            Some((event, server))
        });
        Ok(with_server.collect())
    }

    /// Pairs each of `uses` with the id of each pointer of its post that names a server which this device uses.
    pub(super) async fn filter_uploaded(
        &self,
        topic: TopicId,
        uses: &[FileUse],
    ) -> Result<Vec<(FileUse, EventId)>, Failure> {
        let mut uploaded = Vec::new();
        for (event, _) in self.list_pointers(topic, uses).await? {
            let post = Pointer::read(&event).map(|pointer| pointer.post);
            let of_post = uses.iter().filter(|named| Some(named.event.id) == post);
            uploaded.extend(of_post.map(|named| (*named, event.id())));
        }
        Ok(uploaded)
    }

    /// Finds a source of a file that is worth trying now, other than the pointers in `tried`. It prefers servers that
    /// have not failed.
    pub(super) async fn find_source(
        &self,
        key: FileKey,
        uses: &[FileUse],
        tried: &BTreeSet<EventId>,
    ) -> Result<Option<Source>, Failure> {
        let mut pointers = self.list_pointers(key.topic, uses).await?;
        pointers.retain(|(event, _)| !tried.contains(&event.id()));
        if pointers.is_empty() {
            return Ok(None);
        }
        let now = self.library.now();
        let mut health = self.ports.book.record(HEALTH).await?.unwrap_or_default();
        health.retain(|_, it| it.failure.is_some());
        // An earlier run may have had no network, so its failures pause no download.
        let is_paused = |it: &ServerHealth| {
            let failure = it.failure.as_ref();
            it.pauses_downloads(now) && failure.is_some_and(|(_, at)| *at >= self.started_at)
        };
        pointers.retain(|(_, server)| !health.get(*server).is_some_and(is_paused));
        pointers.sort_by_key(|(_, server)| health.contains_key(*server));
        for (event, server) in pointers {
            let Some(pointer) = Pointer::read(&event) else {
                continue;
            };
            let post = self.ports.store.get_live(key.topic, vec![pointer.post]);
            let post = post.await?.pop().filter(|it| pointer.belongs_to(&it.event));
            let index =
                post.and_then(|it| it.event.files().iter().position(|it| it.id == key.file));
            let file = index.and_then(|index| pointer.find_file(index, key.file));
            let source = file.map(|file| Source {
                server: server.clone(),
                pointer: event.id(),
                author: event.author(),
                file,
            });
            if let Some(source) = source.filter(|it| !self.shunned.contains(it)) {
                return Ok(Some(source));
            }
        }
        Ok(None)
    }

    /// Ends the pause of a waiting download whenever its post gets a new pointer.
    pub(super) async fn follow_pointers(&self) {
        let changed = self.woken_by(|_, event| matches!(event, TopicEvent::PostChanged { .. }));
        let mut seen = BTreeSet::new();
        loop {
            changed.notified().await;
            match self.list_waiting_with_pointers().await {
                Ok(found) => {
                    for (key, _) in found.difference(&seen) {
                        self.queue.retry_file(*key);
                    }
                    seen = found;
                }
                Err(failure) => {
                    tracing::debug!(why = %failure.in_one_line(), "failed to look for new pointers");
                }
            }
            sleep(SEARCH_PAUSE).await;
        }
    }

    async fn list_waiting_with_pointers(&self) -> Result<BTreeSet<(FileKey, EventId)>, Failure> {
        let mut found = BTreeSet::new();
        for topic in self.queue.topics() {
            if self.list_servers(topic).await?.is_empty() {
                continue;
            }
            let mut uses = self.list_newest_uses(topic).await?;
            uses.retain(|named| self.queue.is_waiting(&named.key));
            let uploaded = self.filter_uploaded(topic, &uses).await?;
            found.extend(uploaded.into_iter().map(|(named, id)| (named.key, id)));
        }
        Ok(found)
    }

    /// The files of a topic's newest posts, newest first.
    pub(crate) async fn list_newest_uses(&self, topic: TopicId) -> Result<Vec<FileUse>, Failure> {
        let newest = FileUseQuery::Posts {
            topic,
            before: None,
            limit: SEARCHED_POSTS_MAX,
        };
        Ok(self.ports.store.file_uses(newest).await?)
    }
}
