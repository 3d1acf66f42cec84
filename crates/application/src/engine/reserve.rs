//! The disk space that must stay free, which the setting `storage.disk_free_min` gives.
//!
//! Only the user's own posts and private topics may use it. Files may not, and neither may what other people write in
//! public topics.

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

    /// Fails if so many more bytes would leave less than the reserve.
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
