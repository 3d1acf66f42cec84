//! Puts files into the queue: because the user asks, or because the policy allows it.
//!
//! Must never want a forgotten file, nor by itself one that the user has stopped or that was evicted.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{FileId, TopicId, UnixMs, topic::Visibility};
use tokio::time::sleep;

use super::{
    Fetch, Files, RETRY_DELAY, lock,
    policy::{self, DAY_MS, Origin, Trigger},
    queue::Priority,
};
use crate::{
    Failure,
    ports::{FileChange, FileKey, FileStatus, FileUse, FileUseQuery, UsedBy},
    views::TopicEvent,
};

/// New uses that are considered together.
const PAGE_USES: u32 = 256;

impl Files {
    /// Fetches a file that the user asks for. Its record must be wanted.
    pub(crate) async fn fetch(&self, key: FileKey) {
        self.queue.push(key, Priority::Asked);
        self.announce(&[key]).await;
    }

    /// Fetches and shows those of the files in view that the policy allows.
    pub(crate) async fn look_at(&self, keys: &[FileKey]) -> Result<(), Failure> {
        let uses = self.unmuted_uses(keys).await?;
        self.unhide(keys, &uses).await?;
        self.consider(uses, Trigger::View).await.map(drop)
    }

    /// Shows the hidden files whose authors are newcomers no longer.
    async fn unhide(&self, keys: &[FileKey], uses: &[FileUse]) -> Result<(), Failure> {
        let records = self.ports.store.file_records(keys.to_vec()).await?;
        let (now, mut shown) = (self.library.now(), Vec::new());
        for record in records.iter().filter(|record| record.is_hidden) {
            for named in uses.iter().filter(|named| named.key == record.key) {
                if !policy::is_hidden(self.public_origin(named, now).await?) {
                    shown.push(record.key);
                    break;
                }
            }
        }
        let changes = shown.iter().map(|key| (*key, FileChange::Unhide));
        self.library.change(changes.collect()).await?;
        self.announce(&shown).await;
        Ok(())
    }

    /// Queues a file again whose bytes were lost, where its records say so.
    pub(crate) async fn requeue(&self, file: FileId) -> Result<(), Failure> {
        let records = self.ports.store.all_file_records(Some(file.hash())).await?;
        records.iter().for_each(|record| self.queue.resume(record));
        Ok(())
    }

    /// Considers the files of every stored event once: at the start, and then as they come.
    pub(super) async fn follow_arrivals(&self) {
        let arrived = self.woken_by(|_, event| match event {
            TopicEvent::Post { post, .. } => !post.files.is_empty(),
            TopicEvent::Entry { entry } => entry.file.is_some(),
            TopicEvent::PostChanged { .. } | TopicEvent::Resync => true,
            _ => false,
        });
        let mut sequence = 0;
        loop {
            match self.consider_page(sequence).await {
                Ok(Some(last)) => sequence = last,
                Ok(None) => arrived.notified().await,
                Err(failure) => {
                    tracing::debug!(why = %failure.in_one_line(), "failed to look at new files");
                    sleep(RETRY_DELAY).await;
                }
            }
        }
    }

    /// Returns the last sequence number of the page, if there is one.
    async fn consider_page(&self, sequence: u64) -> Result<Option<u64>, Failure> {
        let query = FileUseQuery::After {
            sequence,
            limit: PAGE_USES,
        };
        let mut uses = self.ports.store.file_uses(query).await?;
        let Some(last) = uses.last().map(|named| named.sequence) else {
            return Ok(None);
        };
        let muted = self.ports.store.muted().await?;
        uses.retain(|named| !muted.contains(&named.author));
        self.consider(uses, Trigger::Arrival).await?;
        Ok(Some(last))
    }

    /// Wants the files that the policy allows. Returns how many of all are here or wanted now.
    pub(super) async fn consider(
        &self,
        uses: Vec<FileUse>,
        trigger: Trigger,
    ) -> Result<usize, Failure> {
        // Nothing may be forgotten between the check and the record.
        let _adding = self.library.gate.read().await;
        let keys = Vec::from_iter(uses.iter().map(|named| named.key));
        let records = self.ports.store.file_records(keys.clone()).await?;
        let statuses =
            BTreeMap::from_iter(records.iter().map(|record| (record.key, record.status)));
        let forgotten = self.library.forgotten_among(&keys).await?;
        let now = self.ports.clock.now().unix;
        let (mut topics, mut wanted, mut changes, mut whole) =
            (BTreeMap::new(), BTreeSet::new(), Vec::new(), 0);
        let mut queued = Vec::new();
        for named in uses {
            match statuses.get(&named.key) {
                Some(FileStatus::Whole) => {
                    whole += 1;
                    continue;
                }
                Some(FileStatus::Wanted) => {}
                Some(FileStatus::Stopped | FileStatus::Evicted) => continue,
                None if wanted.contains(&named.key)
                    || forgotten.contains(&named.key.file.hash()) =>
                {
                    continue;
                }
                None => {
                    let topic = match topics.get(&named.key.topic) {
                        Some(topic) => *topic,
                        None => self.conditions(named.key.topic).await?,
                    };
                    topics.insert(named.key.topic, topic);
                    let Some(topic) = topic else { continue };
                    let Some(origin) = self.admit(&named, trigger, topic, now).await? else {
                        continue;
                    };
                    let want = match policy::is_hidden(origin) {
                        true => FileChange::WantHidden(now),
                        false => FileChange::Want(now),
                    };
                    changes.push((named.key, want));
                    // Nobody could ask for an evicted photo again.
                    changes.extend(
                        (named.by == UsedBy::Photo).then_some((named.key, FileChange::Keep(true))),
                    );
                }
            }
            if wanted.insert(named.key) {
                queued.push(named.key);
            }
        }
        self.library.change(changes).await?;
        let priority = if trigger == Trigger::View {
            Priority::Viewed
        } else {
            Priority::Background
        };
        queued
            .iter()
            .for_each(|key| self.queue.push(*key, priority));
        Ok(whole + queued.len())
    }

    /// `None` for a topic that was left.
    async fn conditions(&self, topic: TopicId) -> Result<Option<Conditions>, Failure> {
        let Some(joined) = self.ports.book.joined_topic(topic).await? else {
            return Ok(None);
        };
        let is_metered = match (self.library.settings.is_metered, &self.metering) {
            (None, Some(metering)) => metering.is_metered().await,
            (set, _) => set.unwrap_or(false),
        };
        let is_relayed = match self.engine.topic(&topic) {
            Some(topic) => self.directory.members(&topic).await.is_relayed,
            None => false,
        };
        Ok(Some(Conditions {
            is_private: joined.visibility == Visibility::Private,
            is_costly: is_metered || is_relayed,
        }))
    }

    /// Charges a file to the budget, and returns the origin under which the policy allows it, if it does.
    async fn admit(
        &self,
        named: &FileUse,
        trigger: Trigger,
        topic: Conditions,
        now: UnixMs,
    ) -> Result<Option<Origin>, Failure> {
        let (settings, size) = (&self.library.settings, named.key.file.size());
        // A photo is always in view.
        let trigger = match named.by {
            UsedBy::Photo if topic.is_private => Trigger::View,
            UsedBy::Photo => return Ok(None),
            UsedBy::Post | UsedBy::Entry => trigger,
        };
        let fits = |origin| size <= policy::size_max(settings, trigger, origin, topic.is_costly);
        if topic.is_private || settings.fetch == Fetch::All {
            return Ok(fits(Origin::Private).then_some(Origin::Private));
        }
        if !fits(Origin::Known) {
            return Ok(None);
        }
        let origin = self.public_origin(named, now).await?;
        let is_allowed = fits(origin) && lock(&self.budget).charge(named.author, origin, size, now);
        Ok(is_allowed.then_some(origin))
    }

    /// The origin of a file in a public topic.
    async fn public_origin(&self, named: &FileUse, now: UnixMs) -> Result<Origin, Failure> {
        let yesterday = UnixMs(now.0.saturating_sub(DAY_MS));
        let is_known = named.author == self.ports.identity.author()
            || self
                .ports
                .store
                .knew_author_at(named.key.topic, named.author, yesterday)
                .await?;
        Ok(if is_known {
            Origin::Known
        } else {
            Origin::Newcomer
        })
    }
}

/// What the policy needs to know of a topic.
#[derive(Clone, Copy)]
struct Conditions {
    is_private: bool,
    is_costly: bool,
}
