//! The port through which an export reaches the user's disk.
//!
//! `export` creates a folder, appends to files in it, and finally publishes it. Until then the files are kept apart, so
//! that a failed or cancelled export never looks complete. `wiring` implements the port for the real disk.

use std::sync::Arc;

use kukuri_domain::UnixMs;

#[cfg(doc)]
use crate::Code;
use crate::{Failure, use_cases::maintenance::operations::Progress};

/// The first page of an export. A folder without it is incomplete.
pub const INDEX_PAGE: &str = "index.html";

/// The disk and the time zone of the machine on which exports are written.
pub trait ExportDisk: Send + Sync {
    /// Begins an export in a new or empty folder. Blocks.
    ///
    /// # Errors
    /// [`Code::Usage`] if the path is a file, or a folder that is not empty; [`Code::ReadOnly`], [`Code::DiskFull`].
    fn create(&self, folder: &str) -> Result<Arc<dyn ExportFolder>, Failure>;

    /// The offset of the user's local time from UTC at the given time, in seconds. It is positive east of Greenwich.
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

    /// Creates an empty file for a member's bytes. Where the system supports it, the file is marked as downloaded, so
    /// that programs open it with care. Returns `false` if the name is taken, also in a spelling that the disk treats
    /// as the same.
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
