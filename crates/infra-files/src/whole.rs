//! Whole files and their outlines.
//!
//! A whole file gets its name by a rename. Must never believe a stored outline, or a file of one piece,
//! without checking it against the file's hash.

use std::{
    fs::{self, File},
    io::{self, Read as _},
    path::Path,
};

use kukuri_domain::{
    FileId,
    file::{FileHasher, Outline},
    limits::PIECE_BYTES,
};
use kukuri_ports::FileError;

use crate::{
    blocking::Waiter,
    disk::{self, parent, stored_error, write_error},
    layout::Layout,
};

/// Moves synced bytes into the place of their file. They replace an earlier copy, which may be damaged.
pub(crate) fn install(layout: &Layout, from: &Path, outline: &Outline) -> Result<(), FileError> {
    install_unsynced(layout, from, outline)?;
    disk::sync_folder(parent(&layout.whole(outline.file()))).map_err(write_error)
}

/// Like [`install`], but a power cut may take the new name.
pub(crate) fn install_unsynced(
    layout: &Layout,
    from: &Path,
    outline: &Outline,
) -> Result<(), FileError> {
    let path = layout.whole(outline.file());
    disk::make_folder(&layout.root, parent(&path)).map_err(write_error)?;
    save_outline(layout, outline).map_err(write_error)?;
    fs::rename(from, &path).map_err(stored_error)
}

/// See `FileStore::read_piece`.
pub(crate) fn read_piece(layout: &Layout, file: FileId, index: u32) -> Result<Vec<u8>, FileError> {
    let piece = disk::read_piece(&layout.whole(file), file, index)?;
    // Only a file of one piece has an outline without values.
    match Outline::verify(file, Vec::new()) {
        Some(outline) if !outline.is_piece(index, &piece) => Err(FileError::Missing),
        _ => Ok(piece),
    }
}

/// See `FileStore::outline`.
pub(crate) fn outline(
    layout: &Layout,
    file: FileId,
    caller: &Waiter,
) -> Result<Outline, FileError> {
    disk::check_size(&layout.whole(file), file)?;
    if let Some(outline) = load_outline(layout, file) {
        return Ok(outline);
    }
    let mut hasher = FileHasher::default();
    for_each_piece(layout, file, caller, |_, piece| {
        hasher.update(piece);
        Ok(())
    })?;
    let outline = hasher.finish().map(|digest| digest.outline);
    let outline = outline
        .filter(|outline| outline.file() == file)
        .ok_or(FileError::Missing)?;
    if let Err(error) = save_outline(layout, &outline) {
        tracing::warn!(%error, %file, "an outline was not saved, and will be computed again");
    }
    Ok(outline)
}

/// Reads a whole file, and gives each piece to `take` once it is checked.
pub(crate) fn read_checked(
    layout: &Layout,
    file: FileId,
    caller: &Waiter,
    mut take: impl FnMut(&[u8]) -> Result<(), FileError>,
) -> Result<(), FileError> {
    let outline = outline(layout, file, caller)?;
    for_each_piece(layout, file, caller, |index, piece| {
        if outline.is_piece(index, piece) {
            take(piece)
        } else {
            Err(FileError::Missing)
        }
    })
}

/// Removes a whole file and its outline.
pub(crate) fn remove(layout: &Layout, file: FileId) -> io::Result<()> {
    disk::remove_file(&layout.outline(file))?;
    disk::remove_file(&layout.whole(file))
}

/// Lists the whole files. Removes unfinished outlines, and those without a file.
pub(crate) fn clean_up(layout: &Layout) -> io::Result<Vec<FileId>> {
    let mut files = Vec::new();
    for folder in disk::entries(&layout.files())? {
        let folder = folder?;
        if folder.file_name().len() != 2 || !folder.path().is_dir() {
            continue;
        }
        for entry in disk::entries(&folder.path())? {
            let entry = entry?;
            let path = entry.path();
            files.extend(layout.whole_at(&path));
            let is_orphan = layout
                .outline_at(&path)
                .is_some_and(|file| !layout.whole(file).exists());
            if is_orphan || disk::is_temporary(&entry) {
                disk::remove_file(&path)?;
            }
        }
    }
    Ok(files)
}

fn for_each_piece(
    layout: &Layout,
    file: FileId,
    caller: &Waiter,
    mut take: impl FnMut(u32, &[u8]) -> Result<(), FileError>,
) -> Result<(), FileError> {
    let mut stored = File::open(layout.whole(file)).map_err(stored_error)?;
    let mut buffer = vec![0; file.piece_len(0)];
    for index in 0..file.pieces() {
        caller.check_waiting()?;
        let piece = &mut buffer[..file.piece_len(index)];
        stored.read_exact(piece).map_err(stored_error)?;
        take(index, piece)?;
    }
    Ok(())
}

/// A file of one piece has no values, and so no outline on the disk. An outline is not synced: every read checks
/// it, and one that a power cut has damaged is computed again.
fn save_outline(layout: &Layout, outline: &Outline) -> io::Result<()> {
    match outline.values().as_flattened() {
        [] => Ok(()),
        values => disk::replace_unsynced(&layout.root, &layout.outline(outline.file()), values),
    }
}

/// Returns `None` if the outline is lost or damaged.
fn load_outline(layout: &Layout, file: FileId) -> Option<Outline> {
    let mut bytes = Vec::new();
    if file.size() > PIECE_BYTES as u64 {
        // The caller computes an outline that cannot be read, whatever the reason.
        let stored = File::open(layout.outline(file)).ok()?;
        stored
            .take(32 * u64::from(file.pieces()))
            .read_to_end(&mut bytes)
            .ok()?;
    }
    Outline::verify(file, bytes.as_chunks().0.to_vec())
}
