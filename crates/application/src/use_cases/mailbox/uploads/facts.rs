//! Reads what the rules for uploads need to know, and takes the files receipts out of the members' heads.
//!
//! The members are read anew each time, and after the posts, so that no pointer is written for an upload that began
//! before a known removal.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    DeviceId, EventId, SignedEvent, TopicId, UnixMs,
    mailbox::{Pointer, digest_ids, files_receipt},
};
use kukuri_protocol::{
    json::record_key,
    mailbox::uploads::{Facts, FilesState, Ledger, PostFacts, TopicFacts},
    membership::{Members, PlacedDevice},
};

use super::{LEDGER, Uploads};
use crate::{
    Failure,
    engine::Stopped,
    ports::{FileKey, RecordKey},
    use_cases::{
        files::HEALTH,
        mailbox::{
            ask_status,
            record::{CHOICES, file_servers::read_answer},
        },
    },
};

/// The date of each device's last head whose files receipts were taken. A head counts once, so that it cannot revive a
/// holder who has dropped the file since. If the record is damaged, each head only counts once more.
const TAKEN_HEADS: RecordKey<BTreeMap<TopicId, Vec<(DeviceId, UnixMs)>>> =
    record_key("mailbox/file-servers/heads").expendable();

impl Uploads {
    /// The state of the files of these posts, which this device wrote.
    pub(super) async fn describe(
        &self,
        topic: TopicId,
        posts: Vec<EventId>,
    ) -> Result<BTreeMap<EventId, FilesState>, Failure> {
        let mut facts = self.gather_node().await?;
        let gathered = self.gather_topic(topic, posts).await?;
        facts.topics.extend(gathered.map(|it| (topic, it)));
        let mut states = BTreeMap::new();
        for topic in facts.topics.values() {
            let posts = topic.posts.iter();
            states.extend(posts.filter_map(|it| Some((it.id, facts.describe(topic, it)?))));
        }
        Ok(states)
    }

    /// The facts about all topics that have a mailbox or an upload.
    pub(super) async fn gather_all(&self) -> Result<Facts, Failure> {
        let mut facts = self.gather_node().await?;
        let choices = self.ports.book.record(CHOICES).await?.unwrap_or_default();
        let with_mailbox = choices.all().filter(|it| it.has_relays());
        let mut topics = BTreeSet::from_iter(with_mailbox.map(|it| it.id()));
        topics.extend(facts.ledger.uploads.iter().map(|it| it.topic));
        for topic in topics {
            let posts = self.list_posts(topic, &facts.ledger).await?;
            let gathered = self.gather_topic(topic, posts).await?;
            facts.topics.extend(gathered.map(|it| (topic, it)));
        }
        Ok(facts)
    }

    /// The facts without any topic.
    async fn gather_node(&self) -> Result<Facts, Failure> {
        let book = &self.ports.book;
        let ledger = book.record(LEDGER).await?.unwrap_or_default();
        let health = book.record(HEALTH).await?.unwrap_or_default();
        let is_used = read_answer(book.as_ref()).await? == Some(true);
        Ok(Facts {
            ledger,
            health,
            topics: BTreeMap::new(),
            is_metered: is_used && self.files.is_metered().await,
            now: self.now(),
        })
    }

    /// The newest posts with files that this device wrote in a topic, and those that have an upload.
    async fn list_posts(&self, topic: TopicId, ledger: &Ledger) -> Result<Vec<EventId>, Failure> {
        let mut uses = self.files.list_newest_uses(topic).await?;
        uses.retain(|named| named.author == self.ports.identity.author());
        let own = BTreeSet::from_iter(uses.iter().map(|named| named.event.id));
        let written_here = self.ports.store.receipts(topic, Vec::from_iter(own), 1);
        let mut posts = BTreeSet::from_iter(written_here.await?.into_keys());
        let uploads = ledger.uploads.iter().filter(|it| it.topic == topic);
        posts.extend(uploads.map(|it| it.post));
        Ok(Vec::from_iter(posts))
    }

    /// The facts about a topic and some of its posts. `None` while the topic starts or stops.
    async fn gather_topic(
        &self,
        id: TopicId,
        posts: Vec<EventId>,
    ) -> Result<Option<TopicFacts>, Failure> {
        let store = &self.ports.store;
        let posts = store.get_live(id, posts).await?;
        let posts = Vec::from_iter(posts.into_iter().map(|it| it.event));
        if posts.is_empty() {
            return Ok(Some(TopicFacts::default()));
        }
        let is_joined = self.ports.book.joined_topic(id).await?.is_some();
        if !is_joined && self.engine.stopped(id).await? != Some(Stopped::Left) {
            return Ok(Some(TopicFacts::default()));
        }
        let running = self.engine.topic(&id);
        let Some(members) = self.read_members(id).await else {
            return Ok(None);
        };
        let mut facts = TopicFacts {
            removals: Some(digest_ids(&members.takings)),
            has_left: !is_joined || members.leaves.contains_key(&self.own_device()),
            posts: self.gather_posts(id, &posts, &members).await?,
            ..TopicFacts::default()
        };
        let Some(topic) = running.filter(|_| !facts.has_left) else {
            return Ok(facts.has_left.then_some(facts));
        };
        let status = ask_status(&self.driver, id).await.unwrap_or_default();
        let group = topic.keys().group;
        let servers = self.files.list_servers(id).await?.iter();
        facts.servers = Vec::from_iter(servers.map(|it| (it.clone(), group.file_server_id(it))));
        facts.has_lost_device =
            self.holds.find().await?.contains(&id) || self.holds.is_recreated(id).await?;
        facts.takes_posts = !status.read.is_empty() && status.evidence.pause.is_none();
        facts.has_neighbour = topic.peers().await.is_ok_and(|it| !it.is_empty());
        facts.evidence = status.evidence;
        Ok(Some(facts))
    }

    async fn gather_posts(
        &self,
        topic: TopicId,
        posts: &[SignedEvent],
        members: &Members,
    ) -> Result<Vec<PostFacts>, Failure> {
        let store = &self.ports.store;
        let files = posts.iter().flat_map(SignedEvent::files);
        let keys = BTreeSet::from_iter(files.map(|it| FileKey { topic, file: it.id }));
        let records = store.file_records(Vec::from_iter(keys)).await?;
        let records = BTreeMap::from_iter(records.iter().map(|it| (it.key.file, it)));
        let places = Vec::from_iter(posts.iter().map(|post| (post.order(), post.author())));
        let pointers = store.pointers(topic, places).await?;
        let pointers = Vec::from_iter(pointers.iter().filter_map(Pointer::read));
        let mut others = members.devices.clone();
        others.remove(&self.own_device());
        let describe = |post: &SignedEvent| {
            let files = Vec::from_iter(post.files().iter().map(|file| file.id));
            let of_post = Vec::from_iter(files.iter().map(|file| records.get(file)));
            let has_all = |device: &PlacedDevice| {
                let mut endpoints = device.endpoints.iter();
                endpoints.any(|peer| {
                    let mut all = of_post.iter();
                    all.all(|record| record.is_some_and(|it| it.holders.contains(peer)))
                })
            };
            let lacking = others.iter().filter(|(_, device)| !has_all(device));
            PostFacts {
                id: post.id(),
                at: post.order().at(),
                is_here: of_post.iter().all(|it| it.is_some_and(|it| it.is_whole())),
                lacking: lacking.map(|(id, _)| *id).collect(),
                pointers: pointers.iter().filter(|it| it.post == post.id()).count(),
                files,
            }
        };
        Ok(posts.iter().map(describe).collect())
    }

    /// Records the devices whose new heads have a receipt for a post's files as holders. Returns whether there were any.
    pub(super) async fn take_receipts(&self, facts: &Facts) -> Result<bool, Failure> {
        let book = &self.ports.book;
        let mut has_taken = false;
        for (id, topic) in &facts.topics {
            for (device, head) in &topic.evidence.heads {
                let posts = topic.posts.iter();
                let confirmed = posts.filter(|it| head.receipts.contains(&files_receipt(it.id)));
                let files = confirmed.flat_map(|post| post.files.iter().copied());
                let keys = Vec::from_iter(files.map(|file| FileKey { topic: *id, file }));
                if keys.is_empty() {
                    continue;
                }
                let entry = (*device, head.written_at);
                let mut taken = book.record(TAKEN_HEADS).await?.unwrap_or_default();
                let of_topic = taken.entry(*id).or_default();
                if (of_topic.iter()).any(|(known, at)| known == device && *at >= entry.1) {
                    continue;
                }
                let Some(mut members) = self.read_members(*id).await else {
                    continue;
                };
                for peer in members.devices.remove(device).unwrap_or_default().endpoints {
                    let recording = self.files.record_holder_by_head(*id, peer, &keys, entry.1);
                    recording.await?;
                }
                // This also forgets the devices and topics that are gone.
                of_topic.retain(|(known, _)| members.devices.contains_key(known));
                of_topic.push(entry);
                let choices = book.record(CHOICES).await?.unwrap_or_default();
                taken.retain(|topic, _| choices.get(*topic).is_some());
                book.set_record(TAKEN_HEADS, Some(&taken)).await?;
                has_taken = true;
            }
        }
        Ok(has_taken)
    }

    /// The members of a topic that runs or was left. `None` while it starts or stops.
    async fn read_members(&self, topic: TopicId) -> Option<Members> {
        // Without statements, this only reads.
        let members = self
            .engine
            .take_statements(topic, BTreeMap::new(), Vec::new());
        members.await.ok()
    }

    fn own_device(&self) -> DeviceId {
        DeviceId(self.ports.device.author().0)
    }
}
