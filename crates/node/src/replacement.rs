//! Replaces a small file in one step. One that is mounted by itself, as in a container, is overwritten in its place.
//!
//! Must never leave half a file on a full disk, nor take a file from those who could read it.

use std::{
    fs::{self, File, Metadata},
    io::{self, Seek as _, Write as _},
    path::{Path, PathBuf},
};

use crate::{Failure, failure::not_written, home};

/// The new text of a file, written beside it. It is removed unless it is committed.
#[derive(Debug)]
pub struct Replacement {
    beside: PathBuf,
    path: PathBuf,
    text: String,
    /// Whether only the file can be written, and not its folder.
    is_in_place: bool,
}

impl Replacement {
    /// Writes the text beside `path`, or beside the file to which it links.
    ///
    /// # Errors
    /// [`Failure`] with `read_only` or `disk_full`.
    pub fn write(path: &Path, text: &str) -> Result<Self, Failure> {
        let path = if home::is_absent(path).map_err(|error| not_written(path, &error))? {
            path.to_owned()
        } else {
            // Some drives of Windows have no canonical paths.
            fs::canonicalize(path).unwrap_or_else(|_| path.to_owned())
        };
        let beside = path.with_added_extension("part");
        let mut replacement = Self {
            beside,
            path,
            text: text.to_owned(),
            is_in_place: false,
        };
        if let Err(error) = replacement.write_beside(text) {
            let is_closed = matches!(
                error.kind(),
                io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem
            );
            if !is_closed || File::options().write(true).open(&replacement.path).is_err() {
                return Err(not_written(&replacement.path, &error));
            }
            replacement.is_in_place = true;
        }
        Ok(replacement)
    }

    /// Puts the text in the file's place.
    ///
    /// # Errors
    /// As [`Self::write`]; the file then stays as it was.
    pub fn commit(self) -> Result<(), Failure> {
        let renamed = (!self.is_in_place).then(|| fs::rename(&self.beside, &self.path));
        let written = match renamed {
            Some(Err(error)) if error.kind() == io::ErrorKind::ResourceBusy => self.overwrite(),
            Some(renamed) => renamed,
            None => self.overwrite(),
        };
        written.map_err(|error| not_written(&self.path, &error))
    }

    /// Takes the room first. Between its steps the file has the old or the new text, and then blank lines.
    fn overwrite(&self) -> io::Result<()> {
        let mut file = File::options().write(true).open(&self.path)?;
        let old_bytes =
            usize::try_from(file.seek(io::SeekFrom::End(0))?).map_err(io::Error::other)?;
        let mut padded = self.text.clone().into_bytes();
        padded.resize(padded.len().max(old_bytes), b'\n');
        file.write_all(&vec![b'\n'; padded.len() - old_bytes])?;
        file.rewind()?;
        file.write_all(&padded)?;
        file.set_len(self.text.len() as u64)?;
        file.sync_all()
    }

    fn write_beside(&self, text: &str) -> io::Result<()> {
        if let Some(folder) = self.path.parent() {
            fs::create_dir_all(folder)?;
        }
        // Root may write into the folder of a service, where a leftover could be a link. If it
        // cannot be removed, `create_new` says so.
        let _ = fs::remove_file(&self.beside);
        let mut file = File::create_new(&self.beside)?;
        file.write_all(text.as_bytes())?;
        if let Ok(old) = fs::metadata(&self.path) {
            copy_access(&old, &file);
        }
        file.sync_all()
    }
}

impl Drop for Replacement {
    fn drop(&mut self) {
        match fs::remove_file(&self.beside) {
            Ok(()) => {}
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => {
                let path = self.beside.display();
                tracing::debug!(%error, %path, "an unfinished file was left");
            }
        }
    }
}

/// Gives the new file the owner and the mode of the old one, so that a service can still read what
/// root has changed.
#[cfg(unix)]
fn copy_access(old: &Metadata, new: &File) {
    use std::os::unix::fs::{MetadataExt as _, fchown};

    // Only root may give a file away, and some file systems have neither owners nor modes.
    let _ = fchown(new, Some(old.uid()), Some(old.gid()));
    let _ = new.set_permissions(old.permissions());
}

/// The new file inherits its access from the folder, as the old one did.
#[cfg(windows)]
fn copy_access(_: &Metadata, _: &File) {}
