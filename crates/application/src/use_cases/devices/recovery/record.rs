//! Saves two facts about each private topic that matter if its owner recreates it after a theft.
//!
//! The first is its *notices*, the entries that say that the topic was recreated. A thief can overwrite one, and an
//! overwritten write leaves the store after a while, so this record keeps them. The second is when this device was last
//! in sync with a member, which a node otherwise forgets at each start. When the user moves to the new topic, that
//! tells since when posts of the old one may be missing, and the record then also tracks what the move has left to do.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use kukuri_domain::{AuthorId, TopicId, TopicName, UnixMs, topic::GroupId};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};
use tokio::{
    sync::Notify,
    time::{sleep, timeout},
};

use super::{Recovery, notices::Claim};
use crate::{
    Failure,
    engine::{TopicHandle, topic_names::can_be_recreated},
    ports::{GroupChange, RecordKey, StoreError, TopicBook},
    views::{Changed, NodeEvent, TopicEvent},
};

/// The record, stored with each topic. A damaged one must not be dropped: without its notices, the user could write to
/// a thief unwarned.
const KEY: RecordKey<TopicRecord> = record_key("recovery/topic");

/// The shortest pause between two passes over the topics. It delays no warning, because readers also check the store.
const PAUSE: Duration = Duration::from_secs(30);

/// The longest pause between two passes. This device must repeat its notice when that grows old, which no event
/// signals.
const PAUSE_MAX: Duration = Duration::from_secs(60 * 60);

/// The precision of the recorded time of a sync, in milliseconds. Screens show its date.
const IN_SYNC_STEP_MS: u64 = 24 * 60 * 60_000;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct TopicRecord {
    /// The notices that the topic was recreated, in the order of their arrival.
    pub(super) notices: Vec<Claim>,
    /// A time at which this device was in sync with a member. It is updated about once a day, so it may be behind.
    in_sync_at: Option<UnixMs>,
    /// The time since which this device may lack posts of this topic.
    ///
    /// It is set if the user moved to the new topic before this device had synced with a member after the notice.
    pub(super) missing_since: Option<UnixMs>,
    /// Whether this device has moved to the new topic, and has yet to copy its key-value entries there.
    pub(super) has_values_due: bool,
    /// The members of the new topic for whom the store was last told to keep their posts of this one.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) let_in: BTreeSet<AuthorId>,
}

impl TopicRecord {
    pub(super) async fn load(book: &dyn TopicBook, topic: TopicId) -> Result<Self, StoreError> {
        Ok(KEY
            .find_in(&book.group_records(topic).await?)?
            .unwrap_or_default())
    }

    /// Stores the record. The caller must hold the mutex `Recovery::moving`.
    pub(super) async fn store(
        &self,
        book: &dyn TopicBook,
        group: GroupId,
    ) -> Result<(), StoreError> {
        let change = GroupChange {
            records: [KEY.change_to(Some(self))].into(),
            ..GroupChange::new(group)
        };
        book.change_group(change).await.map(drop)
    }

    /// Whether this device has received a notice, and has not been in sync with any member since.
    fn awaits_sync(&self) -> bool {
        self.in_sync_at < self.notices.last().map(|notice| notice.received_at)
    }

    /// Records that the user has moved to the new topic.
    ///
    /// Unless this device has synced after the notice, it may lack the posts since its last sync, or since `joined_at`.
    pub(super) fn record_move(&mut self, joined_at: UnixMs) {
        let is_complete = !self.notices.is_empty() && !self.awaits_sync();
        self.missing_since = (!is_complete).then(|| self.in_sync_at.unwrap_or(joined_at));
        self.has_values_due = true;
    }
}

impl Recovery {
    /// Keeps the records up to date, and repeats this device's overwritten notices, until the future is dropped.
    pub(crate) async fn follow_notices(self) {
        let changed = Arc::new(Notify::new());
        self.engine.notify_on(may_change_record, &changed);
        loop {
            sleep(PAUSE).await;
            let awaits_sync = self.review_notices().await.unwrap_or_else(|failure| {
                tracing::info!(why = %failure.in_one_line(), "failed to record the notices of recreated topics");
                true
            });
            if !awaits_sync {
                // Make the next pass after a change or after the timeout, whichever comes first.
                let _ = timeout(PAUSE_MAX, changed.notified()).await;
            }
        }
    }

    /// Updates the record of each topic. Returns whether one has not synced since its notice, which needs polling.
    async fn review_notices(&self) -> Result<bool, Failure> {
        let mut awaits_sync = false;
        for joined in self.ports.book.list_joined().await? {
            let _one_at_a_time = self.moving.lock().await;
            if let Some(topic) = self
                .engine
                .topic(&joined.id)
                .filter(|_| can_be_recreated(&joined))
            {
                let record = self.update_record(&topic, |_| {}).await?;
                awaits_sync |= record.awaits_sync();
                if !record.notices.is_empty() {
                    self.repeat_lost_notice(&topic).await?;
                }
            }
        }
        Ok(awaits_sync)
    }

    /// Brings the record of a running topic up to date, and applies `change`.
    ///
    /// The caller must hold the mutex `Recovery::moving`.
    pub(super) async fn update_record(
        &self,
        topic: &TopicHandle,
        change: impl FnOnce(&mut TopicRecord),
    ) -> Result<TopicRecord, Failure> {
        let book = self.ports.book.as_ref();
        let id = topic.keys().id;
        let before = TopicRecord::load(book, id).await?;
        let mut record = TopicRecord {
            notices: self.notices().list(id).await?,
            ..before.clone()
        };
        if let Some(at) = topic.last_in_sync().await {
            // Write the time only about once a day, but at once for the first sync after a notice.
            let is_near = record
                .in_sync_at
                .is_some_and(|known| known.is_within(IN_SYNC_STEP_MS, at));
            if !is_near || record.awaits_sync() {
                record.in_sync_at = Some(at);
            }
        }
        change(&mut record);
        if record != before {
            record.store(book, topic.keys().group).await?;
        }
        if record.notices != before.notices {
            // Make the front ends reload. The engine tells them only of a write that wins its key, but a notice counts
            // even if it has been overwritten.
            self.engine.broadcast(NodeEvent::changed(Changed::Names));
        }
        Ok(record)
    }
}

fn may_change_record(_: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::Post { .. }
            | TopicEvent::Entry { .. }
            | TopicEvent::Fetched { .. }
            | TopicEvent::PeerJoined { .. }
            | TopicEvent::Resync
    )
}
