//! Copies that other programs open.
//!
//! Must never give such a program the stored file itself, a damaged copy, or one that it could run.

use std::{
    fs::File,
    io::{self, Write as _},
    path::{Path, PathBuf},
};

use kukuri_application::ports::FileError;
use kukuri_domain::{FileId, file::safe_name};

use crate::{
    blocking::Caller,
    disk::{self, write_error},
    layout::Layout,
    whole,
};

/// See `FileStore::copy_for_opening`.
pub(crate) fn copy(
    layout: &Layout,
    file: FileId,
    name: &str,
    caller: &Caller,
) -> Result<PathBuf, FileError> {
    disk::check_size(&layout.whole(file), file)?;
    let folder = layout.copies(file);
    let path = folder.join(safe_name(name));
    if disk::check_size(&path, file).is_ok() {
        // Another program may have the earlier copy open.
        return Ok(path);
    }
    let mut copy = disk::temporary(&layout.root, &folder).map_err(write_error)?;
    whole::read_checked(layout, file, caller, |piece| {
        copy.write_all(piece).map_err(write_error)
    })?;
    if let Err(error) = mark_as_download(copy.path()) {
        tracing::warn!(%error, "a copy was not marked as a download");
    }
    let copy = copy
        .persist(&path)
        .map_err(|failed| write_error(failed.error))?;
    make_read_only(&copy).map_err(write_error)?;
    Ok(path)
}

/// Removes all copies.
pub(crate) fn clear(layout: &Layout) -> io::Result<()> {
    for entry in disk::entries(&layout.opened())? {
        let path = entry?.path();
        if layout.is_named_by_id(&path) {
            disk::remove_folder(&path)?;
        }
    }
    Ok(())
}

fn make_read_only(file: &File) -> io::Result<()> {
    let mut permissions = file.metadata()?.permissions();
    permissions.set_readonly(true);
    file.set_permissions(permissions)
}

/// Zone 3 is the internet.
#[cfg(windows)]
fn mark_as_download(path: &Path) -> io::Result<()> {
    let mut stream = path.as_os_str().to_owned();
    stream.push(":Zone.Identifier");
    std::fs::write(stream, "[ZoneTransfer]\r\nZoneId=3\r\n")
}

/// The fields are flags, time and program.
#[cfg(target_os = "macos")]
fn mark_as_download(path: &Path) -> io::Result<()> {
    use rustix::fs::{XattrFlags, setxattr};

    Ok(setxattr(
        path,
        "com.apple.quarantine",
        b"0081;00000000;kukuri;",
        XattrFlags::empty(),
    )?)
}

/// Other systems have no such mark.
#[cfg(not(any(windows, target_os = "macos")))]
fn mark_as_download(_path: &Path) -> io::Result<()> {
    Ok(())
}
