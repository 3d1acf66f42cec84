//! Spare room: a file beside the database that is deleted when the disk is full and the user wants to
//! leave or erase a topic. SQLite needs room even to delete.
//!
//! Must never hold anything of use: anybody may delete it at any time.

use std::{
    fs::{self, OpenOptions},
    io::{self, Write as _},
    path::Path,
};

use kukuri_ports::StoreError;

use crate::{
    connection::{beside, remove_if_there},
    room::check_room,
};

const ENDING: &str = "-spare";

/// Enough for the start of a node, and for the steps of an erasure.
const SPARE_BYTES: u64 = 8 << 20;

/// Larger than the blocks that file systems compress, so that the repeated block still takes its
/// full size on the disk.
const BLOCK_BYTES: usize = 256 << 10;

/// Sets room aside beside the database at `path`, at most a quarter of what would be free without it.
/// Blocks.
pub fn keep_spare_room(path: &Path, free_bytes: u64) {
    let file = beside(path, ENDING);
    // Without a file nothing is set aside yet.
    let kept = fs::metadata(&file).map_or(0, |file| file.len());
    let wanted = SPARE_BYTES.min(free_bytes.saturating_add(kept) / 4);
    let blocks = wanted.saturating_sub(kept) / BLOCK_BYTES as u64;
    if blocks > 0
        && let Err(error) = append(&file, blocks)
    {
        tracing::debug!(%error, "no room was set aside");
        release(path);
    }
}

/// Deletes the spare file of the database at `path` if the disk is full. Blocks.
pub fn use_spare_room(path: &Path) {
    if matches!(check_room(path), Err(StoreError::DiskFull(_))) {
        release(path);
    }
}

pub(crate) fn release(path: &Path) {
    if let Err(error) = remove_if_there(&beside(path, ENDING)) {
        tracing::warn!(%error, "failed to free the spare room");
    }
}

fn append(file: &Path, blocks: u64) -> io::Result<()> {
    let mut options = OpenOptions::new();
    options.append(true).create(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut file = options.open(file)?;
    let mut block = vec![0_u8; BLOCK_BYTES];
    rand::fill(&mut block[..]);
    (0..blocks).try_for_each(|_| file.write_all(&block))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_takes_a_quarter_of_a_small_disk_and_grows_with_the_room() {
        let home = tempfile::tempdir().expect("a temporary folder");
        let path = home.path().join("kukuri.db");
        let kept = || fs::metadata(beside(&path, ENDING)).map_or(0, |file| file.len());
        for (free, expected) in [
            (500_000, 0),
            (4 << 20, 1 << 20),
            (3 << 20, 1 << 20),
            (1 << 40, SPARE_BYTES),
            (0, SPARE_BYTES),
        ] {
            keep_spare_room(&path, free);
            assert_eq!(kept(), expected, "with {free} free");
        }
        use_spare_room(&path);
        assert_eq!(kept(), SPARE_BYTES, "this disk is not full");
    }
}
