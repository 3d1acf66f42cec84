//! A temporary folder into which a backup is decrypted, to be read and then deleted.
//!
//! It lies in the profile's folder, where the same messages are already, and where `erase` finds one that a crash has
//! left. Only without a profile is it among the system's temporary files.

use std::path::Path;

use kukuri_node::{Failure, Home};
use tempfile::TempDir;

use crate::user_file::not_written;

/// The start of the folder's name.
const PREFIX: &str = ".kukuri-opened-backup-";

/// The home of a temporary profile. Dropping it deletes all that it holds.
pub(crate) struct Scratch {
    pub(crate) home: Home,
    _folder: TempDir,
}

impl Scratch {
    pub(crate) fn create(beside: &Home) -> Result<Self, Failure> {
        let parent = if beside.folder().is_dir() {
            beside.folder().to_owned()
        } else {
            std::env::temp_dir()
        };
        let mut builder = tempfile::Builder::new();
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let folder = builder.prefix(PREFIX).tempdir_in(&parent);
        let folder = folder.map_err(|error| not_written(&parent, &error))?;
        Ok(Self {
            home: Home::locate(Some(folder.path()), beside.profile())?,
            _folder: folder,
        })
    }
}

/// Whether this is the folder of a [`Scratch`], and no link.
pub(super) fn is_scratch(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.starts_with(PREFIX) && path.symlink_metadata().is_ok_and(|found| found.is_dir())
}
