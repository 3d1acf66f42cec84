//! Makes sure that other members get copies of the user's files.
//!
//! A file that only its author has is unavailable once the author goes offline. So after a post, the author *hands out*
//! its files: in rounds with growing pauses, it asks members to *carry* (fetch) each small file until three have it.
//! Must never go on asking while nothing changes, nor let the work of a round grow with the number of files.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::Mutex,
    time::Duration,
};

use futures_util::future::join_all;
use kukuri_domain::{FileId, PeerId, TopicId, limits::FILES_PER_KEEP_MAX, wire::FileFrame};
use tokio::{
    sync::Notify,
    time::{Instant, timeout, timeout_at},
};

use super::{Files, lock, policy::CARRIED_BYTES_MAX};
use crate::{
    Failure,
    engine::TopicHandle,
    ports::{FileKey, FileRecord},
};

/// The number of other devices that should have each of the user's files.
pub(super) const COPIES: usize = 3;

/// The most files of a topic that are handed out at once. Beyond that, the oldest are dropped from the rounds.
pub(super) const HANDED_OUT_MAX: usize = 256;

/// The time that a post gets to reach the neighbours before the first round. It doubles with each round.
const FIRST_DELAY: Duration = Duration::from_millis(250);

/// The number of rounds after a post, or after a member connects. They take about four minutes.
const ROUNDS_MAX: u32 = 10;

/// How long a round waits for a member's answer.
pub(super) const ANSWER_TIMEOUT: Duration = Duration::from_secs(2);

/// The user's files that are being handed out, by topic.
#[derive(Default)]
pub(super) struct Replication {
    topics: Mutex<BTreeMap<TopicId, Topic>>,
    changed: Notify,
}

struct Topic {
    /// The files, the oldest first, each with the members who have agreed to fetch it.
    files: VecDeque<(FileId, BTreeSet<PeerId>)>,
    /// When the next round is due, and its number.
    due: Instant,
    round: u32,
}

impl Replication {
    /// Adds a file that was just posted, or that a new member lacks, and begins the rounds anew.
    pub(super) fn add(&self, key: FileKey) {
        let mut topics = lock(&self.topics);
        let due = Instant::now() + FIRST_DELAY;
        let topic = topics.entry(key.topic).or_insert(Topic {
            files: VecDeque::new(),
            due,
            round: 0,
        });
        (topic.due, topic.round) = (topic.due.min(due), 0);
        topic.files.retain(|(file, _)| *file != key.file);
        if topic.files.len() == HANDED_OUT_MAX {
            topic.files.pop_front();
        }
        topic.files.push_back((key.file, BTreeSet::new()));
        self.changed.notify_one();
    }

    /// Waits until a round is due, and returns each topic for which one is, with the number of that round.
    async fn due(&self) -> Vec<(TopicId, u32)> {
        loop {
            let next = {
                let mut topics = lock(&self.topics);
                let now = Instant::now();
                topics.retain(|_, topic| !topic.files.is_empty() && topic.round < ROUNDS_MAX);
                let mut due = Vec::new();
                for (id, topic) in topics.iter_mut().filter(|(_, topic)| topic.due <= now) {
                    due.push((*id, topic.round));
                    topic.round += 1;
                    topic.due = now + FIRST_DELAY * (1 << topic.round);
                }
                if !due.is_empty() {
                    return due;
                }
                topics.values().map(|topic| topic.due).min()
            };
            match next {
                Some(at) => drop(timeout_at(at, self.changed.notified()).await),
                None => self.changed.notified().await,
            }
        }
    }

    /// Runs `change` on the list of a topic's files. Returns the default value if the topic has no list.
    fn with<T: Default>(
        &self,
        topic: TopicId,
        change: impl FnOnce(&mut VecDeque<(FileId, BTreeSet<PeerId>)>) -> T,
    ) -> T {
        lock(&self.topics)
            .get_mut(&topic)
            .map(|topic| change(&mut topic.files))
            .unwrap_or_default()
    }
}

impl Files {
    /// Hands out a file that was just posted.
    pub(super) fn hand_out(&self, key: FileKey) {
        self.holders.watch(key.topic);
        self.replication.add(key);
    }

    /// Runs the rounds as they become due, until the future is dropped.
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

    /// Runs one round: learns which reachable members have the files, and asks others to fetch those with too few
    /// copies.
    async fn round(&self, topic: &TopicHandle, number: u32) -> Result<(), Failure> {
        let id = topic.keys().id;
        let mut peers = Vec::from_iter(self.reachable(topic).await?.into_keys());
        // Rotate the members, so that one who always refuses is not always asked first.
        let first = (number as usize).checked_rem(peers.len()).unwrap_or(0);
        peers.rotate_left(first);

        let records = &self.still_lacking(topic, &peers).await?;
        let ask = |peer: PeerId| async move {
            let lacked = records.iter().filter(|it| !it.holders.contains(&peer));
            let keys = Vec::from_iter(lacked.map(|record| record.key));
            // A timeout is no failure, because the next round asks again.
            let asked = timeout(ANSWER_TIMEOUT, self.ask_about(topic, peer, &keys)).await;
            Ok::<_, Failure>(asked.unwrap_or(Ok(false))?.then_some(peer))
        };
        let answers = join_all(peers.iter().copied().map(ask)).await;
        let answered: Result<Vec<_>, _> = answers.into_iter().collect();

        // Read the records again, since the answers have updated their holders.
        let records = self.still_lacking(topic, &peers).await?;
        // The number of members who have agreed in this round to fetch each file.
        let mut agreed = BTreeMap::<FileId, usize>::new();
        for peer in answered?.into_iter().flatten() {
            // Ask this member for a small file that has too few copies, unless it has the file or has agreed before.
            let is_due = |record: &&FileRecord| {
                let file = record.key.file;
                file.size() <= CARRIED_BYTES_MAX
                    && record.holders.len() + agreed.get(&file).unwrap_or(&0) < COPIES
                    && !record.holders.contains(&peer)
                    && self.replication.with(id, |files| {
                        files.iter().any(|it| it.0 == file && !it.1.contains(&peer))
                    })
            };
            let due = Vec::from_iter(records.iter().filter(is_due).map(|it| it.key.file));
            for chunk in due.chunks(FILES_PER_KEEP_MAX) {
                if !self.ask_to_carry(topic, peer, chunk).await {
                    continue;
                }
                self.replication.with(id, |files| {
                    for (file, carriers) in files.iter_mut().filter(|it| chunk.contains(&it.0)) {
                        *agreed.entry(*file).or_default() += 1;
                        carriers.insert(peer);
                    }
                });
            }
        }
        Ok(())
    }

    /// Returns the records of the files being handed out that one of these members should still get.
    ///
    /// The other files are dropped from the rounds.
    async fn still_lacking(
        &self,
        topic: &TopicHandle,
        peers: &[PeerId],
    ) -> Result<Vec<FileRecord>, Failure> {
        let id = topic.keys().id;
        let keys: Vec<FileKey> = self.replication.with(id, |files| {
            let files = files.iter().map(|(file, _)| *file);
            files.map(|file| FileKey { topic: id, file }).collect()
        });
        let mut records = self.ports.store.file_records(keys.clone()).await?;
        records.retain(|record| peers.iter().any(|peer| should_get(topic, record, *peer)));
        let mut done = BTreeSet::from_iter(keys.iter().map(|key| key.file));
        for record in &records {
            done.remove(&record.key.file);
        }
        self.replication
            .with(id, |files| files.retain(|(file, _)| !done.contains(file)));
        Ok(records)
    }

    /// Asks a member to fetch these files. Returns whether it has all of them, or will fetch them.
    pub(super) async fn ask_to_carry(
        &self,
        topic: &TopicHandle,
        peer: PeerId,
        files: &[FileId],
    ) -> bool {
        let call = self
            .links
            .request(topic, peer, FileFrame::Keep(files.to_vec()));
        matches!(timeout(ANSWER_TIMEOUT, call).await, Ok(Some(answer)) if answer.frame == FileFrame::Done)
    }
}

/// Whether this is one of the user's files that a member should have, but is not known to have.
///
/// In a public topic, `COPIES` holders are enough. In a private topic, the author wants to see that everybody has it.
pub(super) fn should_get(topic: &TopicHandle, record: &FileRecord, peer: PeerId) -> bool {
    record.is_own
        && record.is_whole()
        && !record.holders.contains(&peer)
        && (topic.group().is_some() || record.holders.len() < COPIES)
}
