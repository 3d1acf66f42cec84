//! Steps on the file system that all kinds of files share, and what their errors mean to a caller.
//!
//! Must never make a file or a folder that other users can read.

use std::{
    fs::{self, DirBuilder, DirEntry, File, OpenOptions},
    io::{self, ErrorKind, Read as _, Seek as _, SeekFrom, Write as _},
    path::Path,
};

use kukuri_domain::FileId;
use kukuri_ports::FileError;
use tempfile::NamedTempFile;

/// How the names of unfinished files begin. No other name begins with a dot.
const TEMPORARY_PREFIX: &str = ".tmp";

/// Sorts an error of writing, listing or removing.
pub(crate) fn write_error(error: io::Error) -> FileError {
    match error.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => FileError::DiskFull(Box::new(error)),
        _ => FileError::Other(Box::new(error)),
    }
}

/// Sorts an error of work on bytes that should be stored.
pub(crate) fn stored_error(error: io::Error) -> FileError {
    match error.kind() {
        ErrorKind::NotFound | ErrorKind::UnexpectedEof => FileError::Missing,
        _ => write_error(error),
    }
}

/// The folder of a path that [`Layout`](crate::layout::Layout) gave.
pub(crate) fn parent(path: &Path) -> &Path {
    path.parent().expect("it lies in the profile's folder")
}

/// Options that write a file, and give a new one mode 0600.
pub(crate) fn writing() -> OpenOptions {
    let mut options = OpenOptions::new();
    options.write(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options
}

/// Makes a folder with mode 0700, and those between it and `root`. It never makes `root`: a late write
/// must not bring back the folder of an erased profile.
pub(crate) fn make_folder(root: &Path, folder: &Path) -> io::Result<()> {
    if folder == root || folder.is_dir() {
        return Ok(());
    }
    make_folder(root, parent(folder))?;
    let builder = &mut DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(builder, 0o700);
    match builder.create(folder) {
        Err(error) if error.kind() != ErrorKind::AlreadyExists => Err(error),
        _ => sync_folder(parent(folder)),
    }
}

/// Makes the names in a folder survive a power cut. Other systems cannot open a folder.
pub(crate) fn sync_folder(folder: &Path) -> io::Result<()> {
    if cfg!(unix) {
        File::open(folder)?.sync_all()
    } else {
        Ok(())
    }
}

/// A new file with mode 0600 in a folder below `root`. Dropping it removes it.
pub(crate) fn temporary(root: &Path, folder: &Path) -> io::Result<NamedTempFile> {
    make_folder(root, folder)?;
    tempfile::Builder::new()
        .prefix(TEMPORARY_PREFIX)
        .tempfile_in(folder)
}

/// Whether [`temporary`] made this entry.
pub(crate) fn is_temporary(entry: &DirEntry) -> bool {
    entry
        .file_name()
        .as_encoded_bytes()
        .starts_with(TEMPORARY_PREFIX.as_bytes())
}

/// Replaces a small file below `root`, whole or not at all.
pub(crate) fn replace(root: &Path, path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = temporary(root, parent(path))?;
    file.write_all(bytes)?;
    file.as_file().sync_data()?;
    Ok(file.into_temp_path().persist(path)?)
}

/// Like [`replace`], but a power cut may leave the file empty or damaged.
pub(crate) fn replace_unsynced(root: &Path, path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = temporary(root, parent(path))?;
    file.write_all(bytes)?;
    Ok(file.into_temp_path().persist(path)?)
}

/// A piece of `file` from a part or a whole file.
pub(crate) fn read_piece(path: &Path, file: FileId, index: u32) -> Result<Vec<u8>, FileError> {
    if index >= file.pieces() {
        return Err(FileError::Missing);
    }
    let length = file.piece_len(index);
    let read = || {
        let mut stored = File::open(path)?;
        stored.seek(SeekFrom::Start(file.piece_range(index).start))?;
        // Unlike `read_exact`, this does not fill the buffer with zeros first.
        let mut piece = Vec::with_capacity(length);
        let read = stored.take(length as u64).read_to_end(&mut piece);
        read.map(|_| piece)
    };
    let piece = Some(read().map_err(stored_error)?).filter(|piece| piece.len() == length);
    piece.ok_or(FileError::Missing)
}

/// Fails unless there is a file with the size of `file`.
pub(crate) fn check_size(path: &Path, file: FileId) -> Result<(), FileError> {
    if fs::metadata(path).map_err(stored_error)?.len() == file.size() {
        Ok(())
    } else {
        Err(FileError::Missing)
    }
}

/// Turns the error "not found" into `None`.
pub(crate) fn if_present<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

/// Removes a file, if it is there.
pub(crate) fn remove_file(path: &Path) -> io::Result<()> {
    if_present(fs::remove_file(path)).map(drop)
}

/// Removes a folder with all that it holds, if it is there.
pub(crate) fn remove_folder(folder: &Path) -> io::Result<()> {
    if_present(fs::remove_dir_all(folder)).map(drop)
}

/// The entries of a folder; none if it is not there.
pub(crate) fn entries(
    folder: &Path,
) -> io::Result<impl Iterator<Item = io::Result<DirEntry>> + use<>> {
    Ok(if_present(fs::read_dir(folder))?.into_iter().flatten())
}

/// The bytes that a user without privileges may still write to the disk of a folder.
#[cfg(unix)]
pub fn free_bytes(folder: &Path) -> Option<u64> {
    // A system that does not say is the answer `None`.
    let disk = rustix::fs::statvfs(folder).ok()?;
    Some(disk.f_bavail.saturating_mul(disk.f_frsize))
}

/// The bytes that the user may still write to the disk of a folder.
#[cfg(windows)]
pub fn free_bytes(folder: &Path) -> Option<u64> {
    // A system that does not say is the answer `None`.
    fs4::available_space(folder).ok()
}

#[cfg(all(test, unix))]
mod tests {
    use rustix::io::Errno;

    use super::*;

    #[test]
    fn a_quota_is_a_full_disk() {
        for errno in [Errno::NOSPC, Errno::DQUOT] {
            assert!(
                matches!(stored_error(errno.into()), FileError::DiskFull(_)),
                "{errno}"
            );
        }
        assert!(matches!(
            stored_error(Errno::IO.into()),
            FileError::Other(_)
        ));
    }
}
