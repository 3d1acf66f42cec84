//! What this device remembers of a private topic for the day on which it is recreated.
//!
//! A notice that has lost its key leaves the store in time, and a node forgets at each start when it was in sync.

use std::{sync::Arc, time::Duration};

use kukuri_domain::{TopicId, TopicName, UnixMs, topic::GroupId};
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

/// A record of the topic. Not expendable: without it a member could write to a thief.
const KEY: RecordKey<TopicRecord> = record_key("recovery/topic");

/// The least time between two passes over the topics. Readers look into the store too, so nobody waits for one.
const PAUSE: Duration = Duration::from_secs(30);

/// The most time between two passes. Notices age without an event.
const PAUSE_MAX: Duration = Duration::from_secs(60 * 60);

/// The precision of the recorded time of a sync, in milliseconds. Screens show its date.
const IN_SYNC_STEP_MS: u64 = 24 * 60 * 60_000;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct TopicRecord {
    /// In the order of their arrival.
    pub(super) notices: Vec<Claim>,
    /// When this device was in sync with a member. It may have been so later.
    in_sync_at: Option<UnixMs>,
    /// From when on this device may lack posts, if it has moved without a sync after the notice.
    pub(super) missing_since: Option<UnixMs>,
    /// Whether this device has moved, and has yet to bring its values.
    pub(super) has_values_due: bool,
}

impl TopicRecord {
    pub(super) async fn load(book: &dyn TopicBook, topic: TopicId) -> Result<Self, StoreError> {
        Ok(KEY
            .find_in(&book.group_records(topic).await?)?
            .unwrap_or_default())
    }

    /// The caller holds `moving`.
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

    /// Whether this device has a notice, and was in sync with nobody since.
    fn awaits_sync(&self) -> bool {
        self.in_sync_at < self.notices.last().map(|notice| notice.received_at)
    }

    /// Records a move. Without a sync after the notice, the device may lack posts since its last one.
    pub(super) fn record_move(&mut self, joined_at: UnixMs) {
        let is_complete = !self.notices.is_empty() && !self.awaits_sync();
        self.missing_since = (!is_complete).then(|| self.in_sync_at.unwrap_or(joined_at));
        self.has_values_due = true;
    }
}

impl Recovery {
    /// Keeps the records up to date and the own notices alive, until the future is dropped.
    pub(crate) async fn follow_notices(self) {
        let changed = Arc::new(Notify::new());
        self.engine.notify_on(may_change_record, &changed);
        loop {
            sleep(PAUSE).await;
            let awaits_sync = Box::pin(self.review_notices()).await.unwrap_or_else(|failure| {
                tracing::info!(why = %failure.in_one_line(), "failed to record the notices of recreated topics");
                true
            });
            if !awaits_sync {
                // Either outcome is a reason for a pass.
                let _ = timeout(PAUSE_MAX, changed.notified()).await;
            }
        }
    }

    /// Returns whether a topic awaits a sync after its notice. No event tells of that.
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

    /// Brings the record of a running topic up to date, and applies `change`. The caller holds `moving`.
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
            // The engine reports only a write that wins its key.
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
