//! Copies that other programs open.
//!
//! Must never give such a program the stored file itself, a damaged copy, or one that it could run.

use std::{
    fs::File,
    io::{self, Write as _},
    path::{Path, PathBuf},
};

use kukuri_domain::{FileId, file::safe_name};
use kukuri_ports::FileError;

use crate::{
    blocking::Waiter,
    disk::{self, write_error},
    layout::Layout,
    whole,
};

/// See `FileStore::copy_for_opening`.
pub(crate) fn copy(
    layout: &Layout,
    file: FileId,
    name: &str,
    caller: &Waiter,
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

/// Marks a file as one from the internet, so that the system and its programs open it with care.
///
/// # Errors
/// The system's; a FAT stick, for one, keeps no such mark.
pub fn mark_as_download(path: &Path) -> io::Result<()> {
    if cfg!(windows) {
        write_zone(path)
    } else {
        quarantine(path)
    }
}

/// Writes Windows' mark of the web. Zone 3 is the internet.
fn write_zone(path: &Path) -> io::Result<()> {
    let mut stream = path.as_os_str().to_owned();
    stream.push(":Zone.Identifier");
    std::fs::write(stream, "[ZoneTransfer]\r\nZoneId=3\r\n")
}

/// The fields are flags, time and program.
#[cfg(target_os = "macos")]
fn quarantine(path: &Path) -> io::Result<()> {
    use rustix::fs::{XattrFlags, setxattr};

    Ok(setxattr(
        path,
        "com.apple.quarantine",
        b"0081;00000000;kukuri;",
        XattrFlags::empty(),
    )?)
}

/// Other systems have no such mark.
#[cfg(not(target_os = "macos"))]
fn quarantine(_path: &Path) -> io::Result<()> {
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mark_of_the_web_is_a_stream_that_names_the_internet() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = folder.path().join("plan.docx");
        std::fs::write(&path, "a plan").expect("written");
        write_zone(&path).expect("marked");
        let mark = std::fs::read(folder.path().join("plan.docx:Zone.Identifier"));
        assert_eq!(mark.expect("read"), b"[ZoneTransfer]\r\nZoneId=3\r\n");
    }
}
