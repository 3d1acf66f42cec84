//! The metadata of a user's file: whether it holds a location, and what a copy can leave out.
//!
//! Decides by the bytes alone, never by a name or a MIME type. Must never decode, never move a byte, and
//! never promise a copy without a location unless a search of that copy finds none.

mod blanked;
mod exif;
mod mp4;
mod packed;
mod search;
mod view;

use std::io::{self, Read, Seek};

use kukuri_domain::file::mp4::{is_heif, is_movie};
use kukuri_ports::{Cleaning, Examined};

use self::{
    blanked::{Blank, Blanked},
    view::View,
};

/// Bytes in which the box `ftyp` is looked for. It has a few dozen.
const HEAD_BYTES: usize = 4_096;

/// See `FileStore::examine`.
pub(crate) fn examine(mut file: impl Read + Seek, size: u64) -> io::Result<Examined> {
    let mut view = View::new(&mut file, size);
    let (cleaning, blanks) = plan(&mut view)?;
    let boxes: Vec<_> = blanks.iter().map(|blank| blank.range.clone()).collect();
    let has_location = search::search(&mut view, &boxes)?.has_location;
    let is_kept = has_location && cleaning != Cleaning::None && {
        let mut copy = Blanked::new(file, blanks)?;
        search::search(&mut View::new(&mut copy, size), &boxes)?.has_location
    };
    Ok(Examined {
        has_location,
        cleaning: if is_kept { Cleaning::None } else { cleaning },
    })
}

/// Reads a file without the metadata that can be blanked.
pub(crate) fn cleaned<R: Read + Seek>(mut file: R, size: u64) -> io::Result<Blanked<R>> {
    let (_, blanks) = plan(&mut View::new(&mut file, size))?;
    Blanked::new(file, blanks)
}

/// Finds the bytes to blank.
fn plan(file: &mut View<'_>) -> io::Result<(Cleaning, Vec<Blank>)> {
    let head = file.read(0, HEAD_BYTES)?;
    if is_movie(&head)
        && let Some(blanks) = mp4::metadata(file)?
    {
        return Ok((Cleaning::Metadata, blanks));
    }
    if can_blank_location(&head) {
        let found = search::search(file, &[])?;
        if found.has_location {
            return Ok((Cleaning::Location, found.blanks));
        }
    }
    Ok((Cleaning::None, Vec::new()))
}

/// Whether it is a JPEG, WebP, HEIC or AVIF. Other formats have checksums, or are originals that people
/// expect byte for byte.
fn can_blank_location(head: &[u8]) -> bool {
    let is_webp = head.starts_with(b"RIFF") && head.get(8..12) == Some(b"WEBP".as_slice());
    head.starts_with(b"\xff\xd8\xff") || is_webp || is_heif(head)
}

#[cfg(test)]
mod tests;
