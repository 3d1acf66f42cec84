//! Files that are being fetched. Each piece is written into its place, so a part has holes.

use std::io::{self, Seek as _, SeekFrom, Write as _};

use kukuri_domain::file::Outline;
use kukuri_ports::{FileError, FileKey};

use crate::{
    disk::{self, stored_error, write_error},
    layout::Layout,
    whole,
};

/// See `FileStore::write_piece`.
pub(crate) fn write_piece(
    layout: &Layout,
    key: FileKey,
    index: u32,
    bytes: &[u8],
) -> Result<(), FileError> {
    if bytes.is_empty() || bytes.len() != key.file.piece_len(index) {
        let cause = format!(
            "{} bytes are not piece {index} of {}",
            bytes.len(),
            key.file
        );
        return Err(FileError::Other(cause.into()));
    }
    let write = || {
        disk::make_folder(&layout.root, &layout.parts())?;
        let mut part = disk::writing().create(true).open(layout.part(key))?;
        part.seek(SeekFrom::Start(key.file.piece_range(index).start))?;
        part.write_all(bytes)
    };
    write().map_err(write_error)
}

/// See `FileStore::sync_part`.
pub(crate) fn sync(layout: &Layout, key: FileKey) -> Result<(), FileError> {
    sync_bytes(layout, key)?;
    disk::sync_folder(&layout.parts()).map_err(write_error)
}

/// See `FileStore::complete`.
pub(crate) fn complete(layout: &Layout, key: FileKey, outline: &Outline) -> Result<(), FileError> {
    if outline.file() != key.file {
        return Err(FileError::Other(
            "the outline is that of another file".into(),
        ));
    }
    let part = layout.part(key);
    disk::check_size(&part, key.file)?;
    if key.file.pieces() == 1 {
        // Two syncs would take longer than its transfer, and every read checks it.
        return whole::install_unsynced(layout, &part, outline);
    }
    sync_bytes(layout, key)?;
    whole::install(layout, &part, outline)
}

/// Lists the parts.
pub(crate) fn list(layout: &Layout) -> io::Result<Vec<FileKey>> {
    let keys = disk::entries(&layout.parts())?.map(|entry| Ok(layout.part_at(&entry?.path())));
    keys.filter_map(Result::transpose).collect()
}

fn sync_bytes(layout: &Layout, key: FileKey) -> Result<(), FileError> {
    // Windows syncs only a file that is open for writing.
    let part = disk::writing().open(layout.part(key));
    part.and_then(|part| part.sync_data()).map_err(stored_error)
}
