//! Remembers when each topic was last in sync with a member, so that a read without a node can say how old it is.
//!
//! The node records it after a sync, when it stops, and at intervals in case it crashes. The record may therefore be
//! too old, but must never be too new.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Weak,
    time::Duration,
};

use kukuri_domain::{TopicId, TopicRef, UnixMs};
use kukuri_protocol::json::record_key;
use tokio::time::sleep;

use crate::{
    Failure,
    ports::RecordKey,
    use_cases::context::{Running, Stored},
};

/// A damaged record is ignored. A read then says that no sync is known.
const LAST_SYNCS: RecordKey<BTreeMap<TopicId, UnixMs>> = record_key("sync/last").expendable();

const RECORD_EVERY: Duration = Duration::from_secs(10 * 60);

/// Updates the record at intervals, for as long as the node exists.
pub(crate) async fn keep_recording(node: Weak<Running>) {
    loop {
        sleep(RECORD_EVERY).await;
        let Some(node) = node.upgrade() else { return };
        node.record_syncs(BTreeSet::new()).await;
    }
}

impl Running {
    /// Records when each running topic was last in sync. For those in `just_synced`, that is now.
    pub(crate) async fn record_syncs(&self, just_synced: BTreeSet<TopicId>) {
        if let Err(failure) = self.try_record_syncs(just_synced).await {
            tracing::debug!(%failure, "a read without a node will name an earlier sync");
        }
    }

    async fn try_record_syncs(&self, just_synced: BTreeSet<TopicId>) -> Result<(), Failure> {
        let mut times = BTreeMap::new();
        for topic in self.engine.topics() {
            times.extend(topic.last_in_sync().await.map(|at| (topic.keys().id, at)));
        }
        times.extend(just_synced.into_iter().map(|id| (id, self.stored.now())));
        if times.is_empty() {
            return Ok(());
        }
        let joined = self.stored.list_joined().await?;
        let joined = BTreeSet::from_iter(joined.iter().map(|topic| topic.id));
        let update = |recorded: &mut BTreeMap<TopicId, UnixMs>| {
            recorded.extend(times);
            recorded.retain(|id, _| joined.contains(id));
        };
        Ok(self.stored.book.update_record(LAST_SYNCS, update).await?)
    }
}

impl Stored {
    /// The milliseconds since the last recorded sync of a joined topic. `None` if there is none, or the clock has been
    /// set back to before it.
    pub(crate) async fn measure_sync_age(&self, topic: &TopicRef) -> Result<Option<u64>, Failure> {
        let id = self.find_topic(topic).await?.id;
        let recorded = self.book.record(LAST_SYNCS).await?.unwrap_or_default();
        let at = recorded.get(&id);
        Ok(at.and_then(|at| self.now().0.checked_sub(at.0)))
    }
}
