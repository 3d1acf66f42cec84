//! The window's list of files on the disk, so that drafts and waiting posts keep theirs across a restart.
//!
//! Must never delete a file of the user: only what the page has handed over lies in the list's folder.

use std::{
    collections::BTreeMap,
    fs, io,
    path::{Path, PathBuf},
    time::{SystemTime, UNIX_EPOCH},
};

use kukuri_domain::limits::POST_FILES_MAX;
use kukuri_node::home::replace_private;

/// After 30 days a start drops a file. A page that has lost its storage never detaches it.
const KEPT_MS: u64 = 30 * 24 * 60 * 60 * 1000;

/// The least number for a new file: the time in milliseconds. A number thus tells its file's age, and does not
/// come again after the list was lost.
pub(super) fn number_now() -> u64 {
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    now.unwrap_or_default().as_millis() as u64
}

/// The paths by number. Deletes the files in `folder` that are too old, or that a killed process has left.
pub(super) fn load(folder: &Path) -> BTreeMap<u64, PathBuf> {
    // Without a list, the page is told that its files are gone.
    let bytes = fs::read(folder.with_extension("json")).unwrap_or_default();
    let mut paths: BTreeMap<u64, PathBuf> = serde_json::from_slice(&bytes).unwrap_or_default();
    drop_old(&mut paths, number_now());
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if !paths.values().any(|path| path.starts_with(entry.path())) {
            remove(&entry.path());
        }
    }
    paths
}

/// The newest files, as many as one post has, stay whatever their age: the clock may be ahead.
fn drop_old(paths: &mut BTreeMap<u64, PathBuf>, now_ms: u64) {
    let newest = Vec::from_iter(paths.keys().rev().take(POST_FILES_MAX).copied());
    paths.retain(|n, _| newest.contains(n) || now_ms.saturating_sub(*n) < KEPT_MS);
}

pub(super) fn save(folder: &Path, paths: &BTreeMap<u64, &Path>) {
    let saved = serde_json::to_vec(paths)
        .map_err(io::Error::from)
        .and_then(|bytes| replace_private(&folder.with_extension("json"), &bytes));
    if let Err(error) = saved {
        tracing::warn!(%error, "failed to save the list of the drafts' files");
    }
}

/// Deletes a file if the page has handed it over.
pub(super) fn discard(folder: &Path, path: &Path) {
    if let Some(own) = path.parent().filter(|own| own.parent() == Some(folder)) {
        remove(own);
    }
}

fn remove(folder: &Path) {
    if let Err(error) = fs::remove_dir_all(folder) {
        tracing::warn!(%error, "failed to delete a pasted picture");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_files_stay_whatever_their_age() {
        let last = POST_FILES_MAX as u64;
        let mut paths = BTreeMap::from_iter((0..=last).map(|n| (n, PathBuf::new())));
        drop_old(&mut paths, KEPT_MS - 1);
        assert!(paths.keys().copied().eq(0..=last));
        drop_old(&mut paths, 12 * KEPT_MS);
        assert!(paths.keys().copied().eq(1..=last));
    }
}
