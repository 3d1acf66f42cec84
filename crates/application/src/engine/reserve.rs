//! The disk space that must stay free, which the setting `storage.disk_free_min` gives.
//!
//! Once the free space is down to this reserve, only the user's own posts and the events of private topics are still
//! stored. Files are not, and neither is what other people write in public topics. A very large private topic stops
//! too, because by default nothing else keeps one of its members from filling the disk.

use std::sync::Arc;

use kukuri_domain::{AuthorId, TopicId};

use crate::{
    Failure,
    catalogue::{problems::AttachmentProblem, size::size_text},
    ports::{EventStore, FileStore, TopicSummary},
};

/// The reserve of a profile's disk.
#[derive(Clone)]
pub(crate) struct DiskReserve {
    disk: Arc<dyn FileStore>,
    bytes: u64,
    /// The size up to which a private topic may use the reserve.
    private_bytes_max: u64,
}

impl DiskReserve {
    pub(crate) fn new(disk: Arc<dyn FileStore>, bytes: u64, private_bytes_max: u64) -> Self {
        Self {
            disk,
            bytes,
            private_bytes_max,
        }
    }

    /// Whether a topic must refuse other people's events now. `user` is the profile's author.
    pub(crate) async fn refuses_events(
        &self,
        store: &dyn EventStore,
        topic: TopicId,
        is_private: bool,
        user: AuthorId,
    ) -> bool {
        if self.check(0).await.is_ok() {
            return false;
        }
        let is_large = |summary: TopicSummary| summary.bytes > self.private_bytes_max;
        // If the size cannot be read, the commit goes ahead and reports the database's trouble.
        !is_private || store.summary(topic, user).await.is_ok_and(is_large)
    }

    /// Fails if writing `bytes` more would leave less free space than the reserve. Succeeds if the free space is
    /// unknown.
    pub(crate) async fn check(&self, bytes: u64) -> Result<(), Failure> {
        match self.disk.free_bytes().await {
            Some(free) if free < bytes.saturating_add(self.bytes) => {
                Err(AttachmentProblem::DiskNearlyFull {
                    free: size_text(free),
                    reserve: size_text(self.bytes),
                }
                .into())
            }
            _ => Ok(()),
        }
    }
}
