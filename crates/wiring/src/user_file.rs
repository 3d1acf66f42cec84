//! Files that a user names: links are followed, and pipes and devices are written into.
//!
//! Must never replace a link, a pipe or a device that the user named, and never leave an incomplete new file behind.

use std::{
    fs::{self, File},
    io::{self, Read as _, Write as _},
    path::{Path, PathBuf},
    sync::Arc,
};

use kukuri_application::catalogue::problems::{UserFileProblem, UserFileRemedy};
pub(crate) use kukuri_infra_files::is_open_database;
use kukuri_node::{
    Failure,
    home::{create_new_private, is_full, sync_folder},
};
use tempfile::NamedTempFile;
use tokio::task::spawn_blocking;

/// The name of standard output. It works also where the system has no such file.
pub const STANDARD_OUTPUT: &str = "/dev/stdout";

/// The start and the end of the name of a [`StagedFile`].
const STAGED_PREFIX: &str = ".kukuri-";
const STAGED_SUFFIX: &str = ".part";

/// Longest chain of symbolic links that is followed; Linux has the same limit.
const LINKS_MAX: usize = 40;

/// Returns [`STANDARD_OUTPUT`] for `-`, and any other path as it is.
pub fn dash_as_output(path: &Path) -> &Path {
    if path == Path::new("-") {
        Path::new(STANDARD_OUTPUT)
    } else {
        path
    }
}

/// Whether writing to `path` writes to the standard output of this process.
pub fn is_standard_output(path: &Path) -> bool {
    #[cfg(unix)]
    if is_same_file(path, Path::new(STANDARD_OUTPUT)) {
        return true;
    }
    path == Path::new(STANDARD_OUTPUT)
}

/// Whether `path` leads to a pipe, a device or standard output, which cannot be read back.
pub fn is_stream(path: &Path) -> bool {
    let is_special = |found: fs::Metadata| !found.is_file() && !found.is_dir();
    is_standard_output(path) || path.metadata().is_ok_and(is_special)
}

/// Whether writing to `path` would destroy data: it leads to a file, a folder or a disk.
pub fn is_occupied(path: &Path) -> bool {
    let Ok(found) = path.metadata() else {
        return false;
    };
    #[cfg(unix)]
    if std::os::unix::fs::FileTypeExt::is_block_device(&found.file_type()) {
        return true;
    }
    (found.is_file() || found.is_dir()) && !is_standard_output(path)
}

/// Checks that `path` can be written, so that a command fails before it asks or changes anything.
///
/// # Errors
/// [`Code::ReadOnly`](kukuri_node::Code::ReadOnly), [`Code::DiskFull`](kukuri_node::Code::DiskFull).
pub fn check_writable(path: &Path) -> Result<(), Failure> {
    // Opening and closing a pipe would end its reader.
    if !is_stream(path) {
        StagedFile::create(path).map_err(|error| not_written(path, &error))?;
    }
    Ok(())
}

/// Writes a short text. A new file is readable only by its owner, and is on the disk on success.
///
/// # Errors
/// [`io::ErrorKind::AlreadyExists`] if the path [is occupied](is_occupied) and not `may_replace`,
/// or the system's error. A file that this call created is removed again.
pub fn write(path: &Path, text: &str, may_replace: bool) -> io::Result<()> {
    write_bytes(path, text.as_bytes(), may_replace)
}

/// Like [`write()`], for any bytes.
///
/// # Errors
/// The same.
pub fn write_bytes(path: &Path, bytes: &[u8], may_replace: bool) -> io::Result<()> {
    let fill = |mut file: File| {
        file.write_all(bytes)?;
        if_supported(file.sync_all())
    };
    if is_occupied(path) {
        if !may_replace {
            return Err(io::ErrorKind::AlreadyExists.into());
        }
        return fill(File::create(path)?);
    }
    if is_stream(path) {
        return fill(open_stream(path)?);
    }
    let path = follow_links(path)?;
    let file = create_new_private(&path)?;
    let written = fill(file).and_then(|()| if_supported(sync_folder(&path)));
    written.inspect_err(|_| discard(&path))
}

/// Copies `source` to `path`, and reports the bytes that are done. A file appears only when it is whole,
/// and is marked as a download. Dropping the future removes what was written.
///
/// # Errors
/// [`io::ErrorKind::AlreadyExists`] if the path [is occupied](is_occupied) and not `may_replace`, or the
/// system's error.
pub async fn copy(
    source: &Path,
    path: &Path,
    may_replace: bool,
    mut on_progress: impl FnMut(u64),
) -> io::Result<()> {
    /// Bytes between two reports.
    const STEP_BYTES: u64 = 8 << 20;
    if is_occupied(path) && !may_replace {
        return Err(io::ErrorKind::AlreadyExists.into());
    }
    let source = File::open(source)?;
    let (staged, target) = if is_stream(path) && !is_occupied(path) {
        let path = path.to_owned();
        (None, spawn_blocking(move || open_stream(&path)).await??)
    } else {
        let staged = StagedFile::create(path)?;
        let target = staged.file().try_clone()?;
        (Some(staged), target)
    };
    let files = Arc::new((source, target));
    let mut done = 0;
    loop {
        let ends = files.clone();
        let step = move || io::copy(&mut (&ends.0).take(STEP_BYTES), &mut &ends.1);
        match spawn_blocking(step).await?? {
            0 => break,
            bytes => done += bytes,
        }
        on_progress(done);
    }
    let Some(staged) = staged else {
        return Ok(());
    };
    spawn_blocking(move || if_supported(files.1.sync_all())).await??;
    // Renaming would replace the node of a disk.
    staged.publish(may_replace && !is_stream(path))?;
    if let Err(error) = kukuri_infra_files::mark_as_download(path) {
        tracing::debug!(%error, "a saved file was not marked as a download");
    }
    Ok(())
}

/// The failure for a file that could not be written.
pub fn not_written(path: &Path, error: &io::Error) -> Failure {
    let file = path.display().to_string();
    let cause = error.to_string();
    if is_full(error) {
        return UserFileProblem::NoRoomForFile { file, cause }.into();
    }
    let failure = Failure::from(UserFileProblem::FileNotWritten { file, cause });
    match error.kind() {
        io::ErrorKind::BrokenPipe => failure.remedy(UserFileRemedy::CheckPipeReader),
        _ => failure,
    }
}

/// The failure for a file that could not be read.
pub fn not_read(path: &Path, error: &io::Error) -> Failure {
    let file = path.display().to_string();
    let cause = error.to_string();
    UserFileProblem::FileUnreadable { file, cause }.into()
}

/// Opens a [stream](is_stream) for writing. Blocks until a named pipe has a reader.
pub(crate) fn open_stream(path: &Path) -> io::Result<File> {
    if !is_standard_output(path) {
        return File::options().write(true).open(path);
    }
    #[cfg(unix)]
    let output = std::os::fd::AsFd::as_fd(&io::stdout()).try_clone_to_owned();
    #[cfg(windows)]
    let output = std::os::windows::io::AsHandle::as_handle(&io::stdout()).try_clone_to_owned();
    output.map(File::from)
}

/// Ignores the error of a pipe, a device or a file system that has no `fsync`.
pub(crate) fn if_supported(synced: io::Result<()>) -> io::Result<()> {
    use io::ErrorKind::{InvalidInput, Unsupported};
    match synced {
        Err(error) if matches!(error.kind(), InvalidInput | Unsupported) => Ok(()),
        synced => synced,
    }
}

/// Whether both paths lead to the same existing file. Opens neither.
#[cfg(unix)]
pub(crate) fn is_same_file(one: &Path, other: &Path) -> bool {
    use std::os::unix::fs::MetadataExt as _;
    let id = |path: &Path| path.metadata().map(|found| (found.dev(), found.ino()));
    matches!((id(one), id(other)), (Ok(one), Ok(other)) if one == other)
}

/// Whether both paths lead to the same existing file.
#[cfg(not(unix))]
pub(crate) fn is_same_file(one: &Path, other: &Path) -> bool {
    matches!((one.canonicalize(), other.canonicalize()), (Ok(one), Ok(other)) if one == other)
}

/// Whether two existing paths are on one disk.
#[cfg(unix)]
pub(crate) fn is_same_disk(one: &Path, other: &Path) -> bool {
    use std::os::unix::fs::MetadataExt as _;
    let disk = |path: &Path| path.metadata().map(|found| found.dev());
    matches!((disk(one), disk(other)), (Ok(one), Ok(other)) if one == other)
}

/// Whether two existing paths are on one drive.
#[cfg(not(unix))]
pub(crate) fn is_same_disk(one: &Path, other: &Path) -> bool {
    matches!(
        (one.canonicalize(), other.canonicalize()),
        (Ok(one), Ok(other)) if one.components().next() == other.components().next()
    )
}

/// A temporary file beside its destination. Dropping it removes it.
pub(crate) struct StagedFile {
    part: NamedTempFile,
    destination: PathBuf,
}

impl StagedFile {
    /// Begins the file to which `path` leads.
    pub(crate) fn create(path: &Path) -> io::Result<Self> {
        Self::create_in_place(follow_links(path)?)
    }

    /// Begins a file that will replace whatever has its name, also a link or a pipe.
    pub(crate) fn create_in_place(destination: PathBuf) -> io::Result<Self> {
        if destination
            .symlink_metadata()
            .is_ok_and(|found| found.is_dir())
        {
            return Err(io::ErrorKind::IsADirectory.into());
        }
        let folder = destination.parent().unwrap_or(Path::new("."));
        let part = tempfile::Builder::new()
            .prefix(STAGED_PREFIX)
            .suffix(STAGED_SUFFIX)
            // `tempfile_in` would put the temporary name into its errors.
            .make_in(folder, create_new_private)?;
        Ok(Self { part, destination })
    }

    pub(crate) fn file(&self) -> &File {
        self.part.as_file()
    }

    pub(crate) fn folder(&self) -> &Path {
        self.part.path().parent().unwrap_or(Path::new("."))
    }

    /// Renames the file to its destination.
    pub(crate) fn publish(self, may_replace: bool) -> io::Result<()> {
        let Self { part, destination } = self;
        if may_replace {
            part.persist(&destination)?;
        } else if let Err(refused) = part.persist_noclobber(&destination) {
            // Some file systems, such as exFAT on FUSE, have neither RENAME_NOREPLACE nor hard
            // links. Reserve the name, which fails if it is taken, and replace the placeholder.
            File::create_new(&destination)?;
            let renamed = refused.file.persist(&destination);
            renamed.inspect_err(|_| discard(&destination))?;
        }
        if_supported(sync_folder(&destination))
    }
}

/// Removes each [`StagedFile`] that a crash has left in a folder. Nobody else may be writing there.
pub(crate) fn remove_staged_files(folder: &Path) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if name.starts_with(STAGED_PREFIX) && name.ends_with(STAGED_SUFFIX) {
            discard(&path);
        }
    }
    Ok(())
}

/// Follows a chain of symbolic links to its end, which need not exist.
fn follow_links(path: &Path) -> io::Result<PathBuf> {
    let mut path = path.to_owned();
    for _ in 0..=LINKS_MAX {
        if !path.is_symlink() {
            return Ok(path);
        }
        // A relative target starts at the folder of the link.
        let target = path.read_link()?;
        path.pop();
        path.push(target);
    }
    Err(io::Error::other("too many levels of symbolic links"))
}

fn discard(path: &Path) {
    if let Err(error) = fs::remove_file(path) {
        tracing::warn!(%error, "failed to remove an incomplete file");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_copy_has_the_mark_of_the_web_on_windows_only() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let [source, path, mark] =
            ["stored", "plan.docx", "plan.docx:Zone.Identifier"].map(|it| folder.path().join(it));
        fs::write(&source, "a plan").expect("written");
        copy(&source, &path, false, drop).await.expect("copied");
        assert_eq!(fs::read(path).expect("read"), b"a plan");
        let is_marked = fs::read_to_string(mark).is_ok_and(|mark| mark.contains("ZoneId=3"));
        assert_eq!(is_marked, cfg!(windows));
    }
}
