//! Files that a user names.
//!
//! Must never wait for a pipe or a device.

use std::{
    fs::{self, File},
    io::{self, Read as _},
    path::Path,
};

use kukuri_application::ports::{FileError, Source, UserFile};

/// The user's file cannot be read for this reason.
pub(crate) fn unreadable(cause: impl Into<Source>) -> FileError {
    FileError::Unreadable(cause.into())
}

/// Opens a regular file, following links. Returns it with its size.
pub(crate) fn open(path: &Path) -> Result<(File, u64), FileError> {
    if !path.is_absolute() {
        return Err(unreadable("its path is not absolute"));
    }
    // Opening alone has effects on some devices.
    regular_size(fs::metadata(path))?;
    if is_open_database(path) {
        return Err(unreadable("it is a database that is in use"));
    }
    let mut options = File::options();
    options.read(true);
    // A pipe may take its place meanwhile.
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::custom_flags(
        &mut options,
        rustix::fs::OFlags::NONBLOCK.bits().cast_signed(),
    );
    let file = options.open(path).map_err(unreadable)?;
    let size = regular_size(file.metadata())?;
    Ok((file, size))
}

/// See `FileStore::peek`.
pub(crate) fn peek(path: &Path, head_max: u64) -> Result<UserFile, FileError> {
    let (file, size) = open(path)?;
    let len = head_max.min(size);
    let mut head = Vec::with_capacity(usize::try_from(len).unwrap_or(0));
    file.take(len).read_to_end(&mut head).map_err(unreadable)?;
    Ok(UserFile {
        size,
        head: head.into(),
    })
}

/// Whether `path` is an open SQLite database or its `-shm` file. Reading one by mistake would drop
/// the locks that SQLite holds on it in this process.
pub fn is_open_database(path: &Path) -> bool {
    path.canonicalize().is_ok_and(|path| {
        let mut index = path.into_os_string();
        let is_index = index.as_encoded_bytes().ends_with(b".db-shm");
        index.push("-shm");
        is_index || Path::new(&index).exists()
    })
}

fn regular_size(metadata: io::Result<fs::Metadata>) -> Result<u64, FileError> {
    match metadata.map_err(unreadable)? {
        found if found.is_file() => Ok(found.len()),
        found if found.is_dir() => Err(unreadable("it is a folder")),
        _ => Err(unreadable("it is not a regular file")),
    }
}
