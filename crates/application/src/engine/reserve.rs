//! The disk space that must stay free, which the setting `storage.disk_free_min` gives.
//!
//! Once the free space is down to this reserve, only the user's own posts and the events of private topics are still
//! stored. Files are not, and neither is what other people write in public topics.

use std::sync::Arc;

use crate::{
    Failure,
    catalogue::{problems::AttachmentProblem, size::size_text},
    ports::FileStore,
};

/// The reserve of a profile's disk.
#[derive(Clone)]
pub(crate) struct DiskReserve {
    disk: Arc<dyn FileStore>,
    bytes: u64,
}

impl DiskReserve {
    pub(crate) fn new(disk: Arc<dyn FileStore>, bytes: u64) -> Self {
        Self { disk, bytes }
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
