//! The folder of an export, on the user's disk.
//!
//! Everything is written into the subfolder `incomplete`, and moves up at the end. So the folder may be the root of
//! a stick, and after a crash it has no first page. Must never replace or remove what it has not written.

use std::{
    fs::{self, File},
    io::{self, ErrorKind, Write as _},
    path::{Component, Path, PathBuf},
    sync::Arc,
};

use chrono::{DateTime, Local};
use kukuri_application::{
    Failure,
    catalogue::problems::UserFileProblem,
    export_disk::{ExportDisk, ExportFolder, INDEX_PAGE},
    operations::Progress,
};
use kukuri_domain::UnixMs;
use kukuri_node::home::{
    create_new_private, in_home_folder, is_full, private_folder_builder, sync_folder,
};

use crate::user_file::if_supported;

const STAGING_FOLDER: &str = "incomplete";

/// The disks and the time zone of this machine.
pub(crate) struct UserDisk;

impl ExportDisk for UserDisk {
    fn create(&self, folder: &str) -> Result<Arc<dyn ExportFolder>, Failure> {
        let path = in_home_folder(Path::new(folder));
        let staged = std::path::absolute(&path).and_then(StagedFolder::create);
        Ok(Arc::new(staged.map_err(|error| to_failure(&path, &error))?))
    }

    fn utc_offset_secs(&self, at: UnixMs) -> i32 {
        let utc = DateTime::from_timestamp_millis(at.0.cast_signed()).unwrap_or_default();
        utc.with_timezone(&Local).offset().local_minus_utc()
    }
}

struct StagedFolder {
    destination: Destination,
    staging: PathBuf,
}

/// The folder that the user named. If the export has made it, dropping it removes it while it is empty.
struct Destination {
    path: PathBuf,
    is_new: bool,
}

impl StagedFolder {
    fn create(path: PathBuf) -> io::Result<Self> {
        let is_new = !path.is_dir();
        if is_new {
            private_folder_builder().create(&path)?;
        } else if fs::read_dir(&path)?.next().is_some() {
            return Err(ErrorKind::AlreadyExists.into());
        }
        let staging = path.join(STAGING_FOLDER);
        let destination = Destination { path, is_new };
        // Of two exports into one folder, the second fails here.
        private_folder_builder().create(&staging)?;
        Ok(Self {
            destination,
            staging,
        })
    }

    /// The path for a name, with its folders made. Fails if somebody has removed the staging folder.
    fn prepare_path(&self, name: &str) -> io::Result<PathBuf> {
        let mut path = self.staging.clone();
        for part in Path::new(name).components() {
            let Component::Normal(part) = part else {
                return Err(ErrorKind::InvalidFilename.into());
            };
            if path != self.staging && !path.is_dir() {
                private_folder_builder().create(&path)?;
            }
            path.push(part);
        }
        Ok(path)
    }

    /// Moves everything up, or back again after an error.
    fn move_up(&self) -> io::Result<()> {
        let names = fs::read_dir(&self.staging)?.map(|entry| Ok(entry?.file_name()));
        let mut names = names.collect::<io::Result<Vec<_>>>()?;
        names.sort_by_key(|name| name == INDEX_PAGE);
        let folder = &self.destination.path;
        let mut moved = Vec::new();
        let all_moved = names.iter().try_for_each(|name| {
            if folder.join(name).symlink_metadata().is_ok() {
                return Err(io::Error::from(ErrorKind::AlreadyExists));
            }
            fs::rename(self.staging.join(name), folder.join(name))?;
            moved.push(name);
            Ok(())
        });
        let synced = all_moved.and_then(|()| if_supported(sync_folder(&self.staging)));
        if synced.is_err() {
            for name in moved.into_iter().rev() {
                fs::rename(folder.join(name), self.staging.join(name))?;
            }
        }
        synced
    }

    fn attempt<T>(&self, work: impl FnOnce() -> io::Result<T>) -> Result<T, Failure> {
        work().map_err(|error| to_failure(&self.destination.path, &error))
    }
}

impl ExportFolder for StagedFolder {
    fn append(&self, name: &str, bytes: &[u8]) -> Result<(), Failure> {
        self.attempt(|| {
            let path = self.prepare_path(name)?;
            let mut file = match File::options().append(true).open(&path) {
                Err(error) if error.kind() == ErrorKind::NotFound => create_new_private(&path)?,
                opened => opened?,
            };
            file.write_all(bytes)
        })
    }

    fn create_download(&self, name: &str) -> Result<bool, Failure> {
        self.attempt(|| {
            let path = self.prepare_path(name)?;
            if path.try_exists()? {
                return Ok(false);
            }
            create_new_private(&path)?;
            if let Err(error) = kukuri_infra_files::mark_as_download(&path) {
                tracing::debug!(%error, "an exported file was not marked as a download");
            }
            Ok(true)
        })
    }

    fn publish(&self, progress: &Progress) -> Result<String, Failure> {
        self.attempt(|| sync_tree(&self.staging, progress))?;
        progress.check_cancelled()?;
        self.attempt(|| self.move_up())?;
        Ok(self.destination.path.join(INDEX_PAGE).display().to_string())
    }
}

impl Drop for StagedFolder {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_dir_all(&self.staging) {
            tracing::warn!(%error, "failed to remove an incomplete export");
        }
    }
}

impl Drop for Destination {
    fn drop(&mut self) {
        if self.is_new {
            // This fails for a published export, as it should.
            let _ = fs::remove_dir(&self.path);
        }
    }
}

/// Waits until all below a folder is on the disk. Stops early once `progress` is cancelled.
fn sync_tree(folder: &Path, progress: &Progress) -> io::Result<()> {
    let mut last = None;
    for entry in fs::read_dir(folder)?.take_while(|_| progress.check_cancelled().is_ok()) {
        let path = entry?.path();
        if path.is_dir() {
            sync_tree(&path, progress)?;
        } else {
            // Windows syncs only a file that is open for writing.
            if_supported(File::options().write(true).open(&path)?.sync_all())?;
        }
        last = Some(path);
    }
    last.map_or(Ok(()), |path| if_supported(sync_folder(&path)))
}

fn to_failure(folder: &Path, error: &io::Error) -> Failure {
    let folder = folder.display().to_string();
    let cause = error.to_string();
    match error.kind() {
        ErrorKind::AlreadyExists => UserFileProblem::ExportFolderTaken { folder },
        _ if is_full(error) => UserFileProblem::NoRoomForExport { folder },
        _ => UserFileProblem::ExportNotWritten { folder, cause },
    }
    .into()
}

#[cfg(test)]
mod tests {
    use kukuri_application::Code;

    use super::*;

    fn begin(path: &Path) -> Result<Arc<dyn ExportFolder>, Code> {
        let folder = UserDisk
            .create(&path.to_string_lossy())
            .map_err(|it| it.code)?;
        for name in [INDEX_PAGE, "files/a/b.txt", "files/a/b.txt"] {
            folder.append(name, b"ab").expect("written");
        }
        Ok(folder)
    }

    fn names_in(path: &Path) -> Vec<std::ffi::OsString> {
        let entries = fs::read_dir(path).expect("a folder").flatten();
        let mut names = Vec::from_iter(entries.map(|entry| entry.file_name()));
        names.sort();
        names
    }

    #[test]
    fn an_export_appears_only_when_it_is_published() {
        let disk = tempfile::tempdir().expect("a temporary folder");
        let path = disk.path().join("out");
        let folder = begin(&path).expect("begun");
        assert_eq!(folder.create_download("files/c.txt"), Ok(true));
        assert_eq!(folder.create_download("files/a/b.txt"), Ok(false));
        assert!(folder.append("../outside", b"").is_err());
        assert_eq!(begin(&path).err(), Some(Code::Usage));
        assert_eq!(names_in(&path), [STAGING_FOLDER]);
        let index = folder.publish(&Progress::default()).expect("published");
        drop(folder);
        for taken in [path.as_path(), Path::new(&index)] {
            assert_eq!(begin(taken).err(), Some(Code::Usage));
        }
        assert_eq!(names_in(&path), ["files", INDEX_PAGE]);
        assert_eq!(fs::read(path.join("files/a/b.txt")).expect("read"), b"abab");
    }

    #[test]
    fn a_cancelled_export_removes_only_what_it_has_made() {
        let disk = tempfile::tempdir().expect("a temporary folder");
        let progress = Progress::default();
        progress.cancel();
        for path in [disk.path(), &disk.path().join("new")] {
            let published = begin(path).expect("begun").publish(&progress);
            assert_eq!(published, Err(Failure::interrupted()));
            assert!(names_in(disk.path()).is_empty());
        }
    }

    #[test]
    fn a_file_that_comes_meanwhile_stays() {
        let disk = tempfile::tempdir().expect("a temporary folder");
        let folder = begin(disk.path()).expect("begun");
        let theirs = disk.path().join(INDEX_PAGE);
        fs::write(&theirs, "mine").expect("written");
        folder.publish(&Progress::default()).expect_err("taken");
        drop(folder);
        assert_eq!(names_in(disk.path()), [INDEX_PAGE]);
        assert_eq!(fs::read(theirs).expect("read"), b"mine");
    }
}
