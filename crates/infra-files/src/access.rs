//! Finds what this user may not open, as after a command with `sudo`.

use std::{
    fs::{self, File},
    io::{self, ErrorKind},
    path::{Path, PathBuf},
};

use kukuri_ports::FileError;

use crate::layout::{FOLDERS, Layout};

/// The first such file or folder at `path`, or up to `depth` levels below it. Blocks. It opens files, so `path`
/// must not hold the database, whose locks that would drop.
pub fn find_denied(path: &Path, depth: usize) -> Option<PathBuf> {
    let error = if path.is_file() {
        File::open(path).err()?
    } else {
        match fs::read_dir(path) {
            Ok(entries) => {
                let depth = depth.checked_sub(1)?;
                return entries
                    .flatten()
                    .find_map(|it| find_denied(&it.path(), depth));
            }
            Err(error) => error,
        }
    };
    (error.kind() == ErrorKind::PermissionDenied).then(|| path.to_owned())
}

/// Adds the folder to an error of the system, which names none.
pub(crate) fn name_folder(layout: &Layout, error: FileError) -> FileError {
    let FileError::Other(cause) = &error else {
        return error;
    };
    let Some(kind) = cause.downcast_ref::<io::Error>().map(io::Error::kind) else {
        return error;
    };
    let denied = FOLDERS
        .iter()
        .filter(|_| kind == ErrorKind::PermissionDenied)
        .find_map(|name| find_denied(&layout.root.join(name), 1));
    let text = format!(
        "{}: {cause}",
        denied.as_ref().unwrap_or(&layout.root).display()
    );
    FileError::Other(Box::new(io::Error::new(kind, text)))
}
