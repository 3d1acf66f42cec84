//! The folder of previews as a whole.

use std::{fs::DirEntry, io};

use crate::{disk, layout::Layout};

/// The bytes of all previews.
pub(crate) fn bytes(layout: &Layout) -> io::Result<u64> {
    let mut sum = 0;
    for entry in disk::entries(&layout.previews())? {
        let entry = entry?;
        if layout.is_named_by_id(&entry.path()) {
            // A preview may be removed meanwhile.
            sum += disk::if_present(entry.metadata())?.map_or(0, |preview| preview.len());
        }
    }
    Ok(sum)
}

/// Removes all previews but those that are being written.
pub(crate) fn clear(layout: &Layout) -> io::Result<()> {
    remove_if(layout, |entry| layout.is_named_by_id(&entry.path()))
}

/// Removes the previews that an earlier process did not finish.
pub(crate) fn clean_up(layout: &Layout) -> io::Result<()> {
    remove_if(layout, disk::is_temporary)
}

fn remove_if(layout: &Layout, is_unwanted: impl Fn(&DirEntry) -> bool) -> io::Result<()> {
    for entry in disk::entries(&layout.previews())? {
        let entry = entry?;
        if is_unwanted(&entry) {
            disk::remove_file(&entry.path())?;
        }
    }
    Ok(())
}
