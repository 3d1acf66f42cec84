//! The port through which an export reaches the user's disk.

use std::sync::Arc;

use kukuri_domain::UnixMs;

#[cfg(doc)]
use crate::Code;
use crate::{Failure, use_cases::operations::Progress};

/// The first page of an export. A folder without it is incomplete.
pub const INDEX_PAGE: &str = "index.html";

/// The machine on which exports are written.
pub trait ExportDisk: Send + Sync {
    /// Begins an export in a new or empty folder. Blocks.
    ///
    /// # Errors
    /// [`Code::Usage`] if something is there; [`Code::ReadOnly`], [`Code::DiskFull`].
    fn create(&self, folder: &str) -> Result<Arc<dyn ExportFolder>, Failure>;

    /// How far the user's local time was ahead of UTC at this time.
    fn utc_offset_secs(&self, at: UnixMs) -> i32;
}

/// An export that is being written. Dropping it removes everything, unless it was published.
///
/// A `name` is a relative path with `/` between safe names. All methods block, and so does dropping.
pub trait ExportFolder: Send + Sync {
    /// Adds bytes to a file. The first call creates it, with its folders.
    ///
    /// # Errors
    /// [`Code::ReadOnly`], [`Code::DiskFull`].
    fn append(&self, name: &str, bytes: &[u8]) -> Result<(), Failure>;

    /// Creates an empty file for a member's bytes, which the system is to open with care. Returns `false` if a file
    /// has this name, or one that the disk takes for the same.
    ///
    /// # Errors
    /// [`Code::ReadOnly`], [`Code::DiskFull`].
    fn create_download(&self, name: &str) -> Result<bool, Failure>;

    /// Waits until everything is on the disk, and moves it into place, [`INDEX_PAGE`] last. Returns that page's path.
    ///
    /// # Errors
    /// [`Code::Interrupted`] once `progress` is cancelled; those of [`ExportDisk::create`].
    fn publish(&self, progress: &Progress) -> Result<String, Failure>;
}
