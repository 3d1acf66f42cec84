//! The part of `kukuri sync` that waits for a topic's files to be transferred, and counts those that were not.
//!
//! It waits for the files that this device is fetching, and for the user's own files that no other device has yet. Must
//! never wait for a file that nobody is going to fetch, nor leave one out of the count of what is missing.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Mutex,
    time::Duration,
};

use futures_util::future::{join_all, try_join_all};
use kukuri_domain::{FileId, PeerId, TopicId};
use tokio::time::sleep;

use super::{Files, replication::HANDED_OUT_MAX};
use crate::{
    Failure,
    engine::{TopicHandle, lock},
    ports::{FileKey, FileStatus, FileUseQuery, UsedBy},
    views::MissingFiles,
};

/// The interval at which the transfers are polled.
const PAUSE: Duration = Duration::from_millis(250);

/// Counts the pieces that were sent or received in each topic, which shows whether a transfer makes progress.
#[derive(Default)]
pub(super) struct PieceCounts(Mutex<BTreeMap<TopicId, u64>>);

impl PieceCounts {
    pub(super) fn add(&self, topic: TopicId) {
        *lock(&self.0).entry(topic).or_default() += 1;
    }

    fn get(&self, topic: TopicId) -> u64 {
        lock(&self.0).get(&topic).copied().unwrap_or(0)
    }
}

impl Files {
    /// Waits until a topic's downloads have ended, and no member is about to fetch a file that only this device has.
    ///
    /// It does not wait for files that are posted meanwhile. It calls `on_progress` when pieces have moved, and the caller
    /// must apply a timeout. It returns whether a download has made progress and then broken off, as when its sender
    /// goes away.
    pub(crate) async fn exchange(
        &self,
        topic: &TopicHandle,
        mut on_progress: impl FnMut(),
    ) -> Result<bool, Failure> {
        let id = topic.keys().id;
        let mut pieces = self.pieces.get(id);
        self.consider_arrivals().await?;
        self.queue.retry(id);
        let peers = Vec::from_iter(self.reachable(topic).await?.into_keys());
        let asked = peers
            .iter()
            .map(|peer| self.ask_about_all(topic, *peer, false));
        try_join_all(asked).await?;
        let awaited = self.queue.list_active(id);
        let at_start = self.count_partial_pieces(&awaited).await?;
        // The user's files that no other device has.
        let mut lone = self.missing(id).await?.1;
        // Stop only after two passes in a row in which nothing was being fetched. A member agrees to fetch a file only
        // once it has stored the file's event, which may be after the first request.
        let mut was_quiet = false;
        loop {
            let before = std::mem::replace(&mut pieces, self.pieces.get(id));
            if pieces > before {
                on_progress();
            }
            let mut records = self.ports.store.file_records(lone).await?;
            records.retain(|record| record.is_whole() && record.holders.is_empty());
            lone = records.into_iter().map(|record| record.key).collect();
            let offered = peers.iter().map(|peer| self.takes_any(topic, *peer, &lone));
            let is_quiet = !join_all(offered).await.contains(&true)
                && self.queue.list_active(id).is_disjoint(&awaited);
            if is_quiet && (was_quiet || lone.is_empty()) {
                let at_end = self.count_partial_pieces(&awaited).await?;
                let mut partial = at_end.iter();
                return Ok(partial.any(|(key, count)| count > at_start.get(key).unwrap_or(&0)));
            }
            was_quiet = is_quiet;
            sleep(PAUSE).await;
        }
    }

    /// Counts the stored pieces of each of these files that is still to be fetched.
    async fn count_partial_pieces(
        &self,
        keys: &BTreeSet<FileKey>,
    ) -> Result<BTreeMap<FileKey, u32>, Failure> {
        let keys = Vec::from_iter(keys.iter().copied());
        let mut records = self.ports.store.file_records(keys).await?;
        records.retain(|record| record.status == FileStatus::Wanted);
        Ok(records.iter().map(|it| (it.key, it.pieces.len())).collect())
    }

    /// Counts the files of a topic that are not here yet, and the user's files that no other device has.
    pub(crate) async fn count_missing(&self, topic: TopicId) -> Result<MissingFiles, Failure> {
        let (not_here, only_here) = self.missing(topic).await?;
        Ok(MissingFiles {
            files_not_here: not_here.len(),
            files_only_here: only_here.len(),
        })
    }

    /// Returns the files that this device has yet to fetch, and the user's files that no other device has.
    async fn missing(&self, topic: TopicId) -> Result<(BTreeSet<FileId>, Vec<FileKey>), Failure> {
        let mut not_here = self.postponed(topic).await;
        let records = self.ports.store.file_records_in(topic).await?;
        let mut uses = self.ports.store.file_uses(FileUseQuery::In(topic)).await?;
        uses.retain(|named| !named.is_overwritten);
        self.remove_muted(&mut uses).await?;
        let current = BTreeSet::from_iter(uses.iter().map(|named| named.key));
        // A value counts even if its file is fetched only on request, because a script that reads the value needs it.
        let values = uses.iter().filter(|named| named.by == UsedBy::Entry);
        let values = BTreeSet::from_iter(values.map(|named| named.key.file));
        not_here.extend(&values);
        let mut only_here = Vec::new();
        for record in records.iter().filter(|it| current.contains(&it.key)) {
            not_here.remove(&record.key.file);
            let lacks_value = values.contains(&record.key.file) && !record.is_whole();
            if record.status == FileStatus::Wanted || lacks_value {
                not_here.insert(record.key.file);
            } else if record.is_own && record.is_whole() && record.holders.is_empty() {
                only_here.push(record.key);
            }
        }
        Ok((not_here, only_here))
    }

    /// Whether a member says that it will fetch one of these files.
    ///
    /// Each file gets a request of its own, because a member refuses a whole request if it refuses one file in it.
    async fn takes_any(&self, topic: &TopicHandle, peer: PeerId, keys: &[FileKey]) -> bool {
        for key in keys.iter().take(HANDED_OUT_MAX) {
            if self.ask_to_carry(topic, peer, &[key.file]).await {
                return true;
            }
        }
        false
    }
}
