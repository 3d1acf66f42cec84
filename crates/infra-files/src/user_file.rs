//! Files that a user names.
//!
//! Must never wait for a pipe or a device, nor return bytes of two versions of a file.

use std::{
    fs::{self, File, Metadata},
    io::{self, Read, Seek, SeekFrom},
    path::Path,
};

use kukuri_domain::file::MediaType;
use kukuri_ports::{FileError, Source, UserFile};

/// A file of the user. Reading fails once its size or its time of modification has changed.
pub(crate) struct Reader {
    file: File,
    opened: Metadata,
}

impl Read for Reader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.file.read(buffer)?;
        // Where the system has no such time, the size must do.
        let version = |metadata: &Metadata| (metadata.len(), metadata.modified().ok());
        if version(&self.file.metadata()?) != version(&self.opened) {
            return Err(io::Error::other(FileError::Changed));
        }
        Ok(read)
    }
}

impl Seek for Reader {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.file.seek(to)
    }
}

/// The user's file cannot be read for this reason, which may be that a [`Reader`] has noticed a change.
pub(crate) fn unreadable(cause: impl Into<Source>) -> FileError {
    let cause: Source = cause.into();
    let inner = cause
        .downcast_ref::<io::Error>()
        .and_then(io::Error::get_ref);
    match inner.and_then(|inner| inner.downcast_ref::<FileError>()) {
        Some(FileError::Changed) => FileError::Changed,
        _ => FileError::Unreadable(cause),
    }
}

/// Opens a regular file, following links. Returns it with its size.
pub(crate) fn open(path: &Path) -> Result<(Reader, u64), FileError> {
    if !path.is_absolute() {
        return Err(unreadable("its path is not absolute"));
    }
    // Opening alone has effects on some devices.
    regular(fs::metadata(path))?;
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
    let opened = regular(file.metadata())?;
    let size = opened.len();
    Ok((Reader { file, opened }, size))
}

/// See `FileStore::peek`.
pub(crate) fn peek(path: &Path, head_max: u64) -> Result<UserFile, FileError> {
    let (mut file, size) = open(path)?;
    let mut read = |at: u64, len: usize| -> io::Result<Vec<u8>> {
        let mut bytes = vec![0; len];
        file.seek(SeekFrom::Start(at))?;
        file.read_exact(&mut bytes)?;
        Ok(bytes)
    };
    let media = MediaType::of_file(size, &mut read).map_err(unreadable)?;
    let len = usize::try_from(head_max.min(size)).map_err(unreadable)?;
    let head = read(0, len).map_err(unreadable)?.into();
    Ok(UserFile { size, media, head })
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

fn regular(metadata: io::Result<Metadata>) -> Result<Metadata, FileError> {
    match metadata.map_err(unreadable)? {
        found if found.is_file() => Ok(found),
        found if found.is_dir() => Err(unreadable("it is a folder")),
        _ => Err(unreadable("it is not a regular file")),
    }
}

#[cfg(test)]
mod tests {
    use std::{io::Write as _, time::SystemTime};

    use super::*;

    #[test]
    fn reading_fails_once_the_file_has_changed() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = folder.path().join("report");
        for (case, is_truncated, written) in [
            ("it grows", false, "one two three"),
            ("it is cut", true, "one"),
            ("it is rewritten", true, "two one"),
            ("it is overwritten in place", false, "two"),
        ] {
            let mut file = File::create(&path).expect("created");
            file.write_all(b"one two").expect("written");
            let long_ago = SystemTime::UNIX_EPOCH + std::time::Duration::from_secs(1 << 30);
            file.set_modified(long_ago).expect("set");
            drop(file);
            let (mut reader, _) = open(&path).expect("opened");
            reader.read_exact(&mut [0; 3]).expect("it is unchanged");

            let writer = File::options()
                .write(true)
                .truncate(is_truncated)
                .open(&path);
            writer
                .expect("opened")
                .write_all(written.as_bytes())
                .expect("written");
            let rest = reader.read_to_end(&mut Vec::new()).map_err(unreadable);
            assert!(matches!(rest, Err(FileError::Changed)), "{case}: {rest:?}");
        }
    }
}
