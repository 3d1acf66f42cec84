//! Sees to it that others have the own files, and learns who does.
//!
//! A file that only its author has is lost when they close the lid. So the author asks members to carry a small
//! one until three have it. Must never go on asking while nothing changes.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Mutex,
    time::Duration,
};

use futures_util::future::join_all;
use kukuri_domain::{
    FileId, PeerId, TopicId,
    limits::{FILES_PER_ASK_MAX, FILES_PER_KEEP_MAX},
    wire::{FileFrame, Holding},
};
use tokio::{
    sync::Notify,
    time::{Instant, timeout, timeout_at},
};

use super::{Files, lock, policy::CARRIED_BYTES_MAX};
use crate::{
    Failure,
    engine::TopicHandle,
    ports::{FileChange, FileKey, FileRecord, FileUseQuery, UsedBy},
    views::TopicEvent,
};

/// How many others should have a file.
const COPIES: usize = 3;

/// The time that a post gets to reach the neighbours before the first round. It doubles with each round.
const FIRST_DELAY: Duration = Duration::from_millis(250);

/// The rounds after a post or a new neighbour: about four minutes.
const ROUNDS_MAX: u32 = 10;

/// How long a round waits for a member's answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(2);

/// The own files that somebody may still lack.
#[derive(Default)]
pub(super) struct Replication {
    topics: Mutex<BTreeMap<TopicId, Topic>>,
    changed: Notify,
}

#[derive(Default)]
struct Topic {
    files: BTreeMap<FileId, Copies>,
    /// When the next round is due, and its number.
    round: Option<(Instant, u32)>,
}

#[derive(Default)]
struct Copies {
    holders: BTreeSet<PeerId>,
    /// The members who have agreed to carry it.
    carriers: BTreeSet<PeerId>,
}

impl Topic {
    fn schedule(&mut self, number: u32) {
        let next = (Instant::now() + FIRST_DELAY * (1 << number), number);
        self.round = Some(
            self.round
                .map_or(next, |(at, earlier)| (at.min(next.0), earlier.min(number))),
        );
    }
}

impl Replication {
    /// Adds a file that was just posted.
    pub(super) fn add(&self, key: FileKey, holders: &[PeerId]) {
        let mut topics = lock(&self.topics);
        let topic = topics.entry(key.topic).or_default();
        topic
            .files
            .entry(key.file)
            .or_default()
            .holders
            .extend(holders);
        topic.schedule(0);
        self.changed.notify_one();
    }

    /// Adds a file that an earlier process posted.
    pub(super) fn resume(&self, record: &FileRecord) {
        if record.is_own && record.is_whole() {
            self.add(record.key, &record.holders);
        }
    }

    /// Begins the rounds anew for a new neighbour.
    pub(super) fn met(&self, topic: TopicId, peer: PeerId) {
        if let Some(topic) = lock(&self.topics).get_mut(&topic) {
            for copies in topic.files.values_mut() {
                copies.carriers.remove(&peer);
            }
            topic.schedule(0);
            self.changed.notify_one();
        }
    }

    pub(super) fn topics(&self) -> Vec<TopicId> {
        lock(&self.topics).keys().copied().collect()
    }

    /// Waits for rounds that are due, and returns each with its number.
    async fn due(&self) -> Vec<(TopicId, u32)> {
        loop {
            let next = {
                let (mut topics, now) = (lock(&self.topics), Instant::now());
                topics.retain(|_, topic| !topic.files.is_empty());
                let due = topics.iter_mut().filter_map(|(id, topic)| {
                    let (_, number) = topic.round.take_if(|(at, _)| *at <= now)?;
                    if number + 1 < ROUNDS_MAX {
                        topic.schedule(number + 1);
                    }
                    Some((*id, number))
                });
                let due = Vec::from_iter(due);
                if !due.is_empty() {
                    return due;
                }
                topics
                    .values()
                    .filter_map(|topic| Some(topic.round?.0))
                    .min()
            };
            match next {
                Some(at) => drop(timeout_at(at, self.changed.notified()).await),
                None => self.changed.notified().await,
            }
        }
    }

    fn with<T: Default>(
        &self,
        topic: TopicId,
        change: impl FnOnce(&mut BTreeMap<FileId, Copies>) -> T,
    ) -> T {
        lock(&self.topics)
            .get_mut(&topic)
            .map(|topic| change(&mut topic.files))
            .unwrap_or_default()
    }
}

impl Files {
    pub(super) async fn replicate(&self) {
        loop {
            let due = self.replication.due().await.into_iter();
            let due = due.filter_map(|(id, number)| Some((self.engine.topic(&id)?, number)));
            let rounds = due.map(|(topic, number)| async move { self.round(&topic, number).await });
            for failure in join_all(rounds).await.into_iter().filter_map(Result::err) {
                tracing::debug!(why = %failure.in_one_line(), "failed to hand out own files");
            }
        }
    }

    /// Records that a member has these files, as far as they have records.
    pub(super) async fn record_holder(
        &self,
        peer: PeerId,
        keys: Vec<FileKey>,
    ) -> Result<(), Failure> {
        let mut records = self.ports.store.file_records(keys).await?;
        for FileRecord { key, .. } in &records {
            self.replication.with(key.topic, |files| {
                files.get_mut(&key.file).map(|it| it.holders.insert(peer))
            });
        }
        let change = FileChange::Holder(peer);
        records.retain(|record| {
            FileRecord::changed(Some(record.clone()), record.key, &change).as_ref() != Some(record)
        });
        self.library
            .change(
                records
                    .iter()
                    .map(|record| (record.key, change.clone()))
                    .collect(),
            )
            .await?;
        let own = Vec::from_iter(
            records
                .iter()
                .filter(|record| record.is_own)
                .map(|record| record.key),
        );
        self.announce(&own).await;
        // A post counts as delivered only with its files.
        for key in own {
            let uses = self.ports.store.file_uses(FileUseQuery::Of(key)).await?;
            for named in uses.iter().filter(|named| named.by == UsedBy::Post) {
                if named.author == self.ports.identity.author() {
                    self.emit(key.topic, TopicEvent::PostChanged { id: named.event.id });
                }
            }
        }
        Ok(())
    }

    async fn round(&self, topic: &TopicHandle, number: u32) -> Result<(), Failure> {
        let (id, local) = (topic.keys().id, self.ports.network.local_peer());
        let mut peers = BTreeSet::from_iter(
            self.directory
                .members(topic)
                .await
                .neighbours
                .keys()
                .copied(),
        );
        if let Some(group) = topic.group() {
            // The author wants to see that everybody has it, and members may come later.
            let (people, endpoints) = (
                self.engine.presence().view().await?.people,
                group.endpoints(),
            );
            let online = people.into_iter().flat_map(|person| person.online_devices);
            peers.extend(online.filter(|peer| *peer != local && endpoints.contains(peer)));
        } else {
            self.replication.with(id, |files| {
                files.retain(|_, copies| copies.holders.len() < COPIES)
            });
        }
        let mut peers = Vec::from_iter(peers);
        let lacks = |copies: &Copies| peers.iter().any(|peer| !copies.holders.contains(peer));
        let open: Vec<FileKey> = self.replication.with(id, |files| {
            let open = files.iter().filter(|(_, copies)| lacks(copies));
            open.map(|(file, _)| FileKey {
                topic: id,
                file: *file,
            })
            .collect()
        });
        // Somebody who always refuses must not always be first.
        let first = (number as usize).checked_rem(peers.len()).unwrap_or(0);
        peers.rotate_left(first);
        for keys in open.chunks(FILES_PER_ASK_MAX) {
            let records = self.ports.store.file_records(keys.to_vec()).await?;
            let is_whole = |key: &FileKey| {
                records
                    .iter()
                    .any(|record| record.key == *key && record.is_whole())
            };
            let (keys, gone): (Vec<FileKey>, Vec<FileKey>) =
                keys.iter().partition(|key| is_whole(key));
            self.replication.with(id, |files| {
                gone.iter().for_each(|key| drop(files.remove(&key.file)))
            });
            let answers = join_all(
                peers
                    .iter()
                    .map(|peer| self.ask_for_copies(topic, *peer, &keys)),
            )
            .await;
            let mut answers = answers
                .into_iter()
                .collect::<Result<Vec<bool>, Failure>>()?
                .into_iter();
            peers.retain(|_| answers.next().unwrap_or(false));
            self.ask_to_carry(topic, &peers, &keys).await;
        }
        Ok(())
    }

    /// Learns which of these files a member has. Returns whether it has answered.
    async fn ask_for_copies(
        &self,
        topic: &TopicHandle,
        peer: PeerId,
        keys: &[FileKey],
    ) -> Result<bool, Failure> {
        let keys = self.select(keys, |_, copies| !copies.holders.contains(&peer));
        if keys.is_empty() {
            return Ok(true);
        }
        let ask = FileFrame::Ask(keys.iter().map(|key| key.file).collect());
        let Some(FileFrame::State(states)) = self.call_briefly(topic, peer, ask).await else {
            return Ok(false);
        };
        let held = keys
            .into_iter()
            .zip(states)
            .filter(|(_, state)| state.holding == Holding::All);
        self.record_holder(peer, held.map(|(key, _)| key).collect())
            .await?;
        Ok(true)
    }

    /// Asks as many more members to carry each small file as copies are missing.
    async fn ask_to_carry(&self, topic: &TopicHandle, peers: &[PeerId], keys: &[FileKey]) {
        let mut agreed = BTreeMap::<FileId, usize>::new();
        for peer in peers {
            let wanted = self.select(keys, |file, copies| {
                file.size() <= CARRIED_BYTES_MAX
                    && copies.holders.len() + agreed.get(&file).unwrap_or(&0) < COPIES
                    && !copies.holders.contains(peer)
                    && !copies.carriers.contains(peer)
            });
            for keys in wanted.chunks(FILES_PER_KEEP_MAX) {
                let keep = FileFrame::Keep(keys.iter().map(|key| key.file).collect());
                if self.call_briefly(topic, *peer, keep).await != Some(FileFrame::Done) {
                    continue;
                }
                for key in keys {
                    *agreed.entry(key.file).or_default() += 1;
                    self.replication.with(key.topic, |files| {
                        files.get_mut(&key.file).map(|it| it.carriers.insert(*peer))
                    });
                }
            }
        }
    }

    fn select(
        &self,
        keys: &[FileKey],
        is_wanted: impl Fn(FileId, &Copies) -> bool,
    ) -> Vec<FileKey> {
        let is_selected = |key: &FileKey| {
            self.replication.with(key.topic, |files| {
                files
                    .get(&key.file)
                    .is_some_and(|it| is_wanted(key.file, it))
            })
        };
        keys.iter().copied().filter(is_selected).collect()
    }

    async fn call_briefly(
        &self,
        topic: &TopicHandle,
        peer: PeerId,
        request: FileFrame,
    ) -> Option<FileFrame> {
        // The next round asks again.
        let answer = timeout(ANSWER_TIMEOUT, self.links.call(topic, peer, request))
            .await
            .ok()??;
        Some(answer.frame)
    }
}
