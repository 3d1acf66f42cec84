//! The metadata of video and sound of the ISO family (ISO/IEC 14496-12): MP4, MOV, M4A, 3GP and others.
//!
//! Cameras write the place, their model and the owner's name into boxes `udta` and `meta`, and editors
//! write XMP. Each such box becomes a box `free` of zeros, so all offsets stay right. Must never touch
//! HEIC or AVIF, whose box `meta` describes the picture itself.

use std::io;

use kukuri_domain::file::mp4::box_sizes;

use super::{blanked::Blank, view::View};

/// Boxes that may hold metadata boxes.
const CONTAINERS: [&[u8]; 5] = [b"moov", b"trak", b"mdia", b"moof", b"traf"];

/// The deepest of them is `moov/trak/mdia`.
const DEPTH_MAX: usize = 3;

/// Enough for hours of video in fragments of a second.
const BOXES_MAX: usize = 1 << 18;

/// The extended type of a box `uuid` with XMP.
const XMP: [u8; 16] = 0xbe7a_cfcb_97a9_42e8_9c71_9994_91e3_afac_u128.to_be_bytes();

/// Finds the boxes of metadata. Returns `None` if the file has no movie, or too many boxes. Bytes that are
/// no box stay as they are, up to the end of their container.
pub(super) fn metadata(file: &mut View<'_>) -> io::Result<Option<Vec<Blank>>> {
    // The ends of the containers around `start`, the innermost last.
    let mut ends: Vec<u64> = Vec::new();
    let mut blanks = Vec::new();
    let mut start = 0;
    let mut has_movie = false;
    for _ in 0..BOXES_MAX {
        if start == file.size {
            return Ok(has_movie.then_some(blanks));
        }
        ends.retain(|end| *end > start);
        let limit = ends.last().copied().unwrap_or(file.size);
        // Two sizes, a kind and an extended type.
        let header = file.read(start, (limit - start).min(32) as usize)?;
        let Some((header_len, size)) = box_sizes(&header, limit - start) else {
            start = limit;
            continue;
        };
        // A file that was cut off ends within its last box.
        let size = size.min(limit - start);
        let kind = &header[4..8];
        let body = start + header_len as u64..start + size;
        let is_xmp = kind == b"uuid"
            && body.end - body.start >= XMP.len() as u64
            && header[header_len..].starts_with(&XMP);
        if CONTAINERS.contains(&kind) && ends.len() < DEPTH_MAX {
            has_movie = true;
            ends.push(body.end);
            start = body.start;
        } else {
            if kind == b"udta" || kind == b"meta" || is_xmp {
                blanks.extend(Blank::free_box(start + 4, body));
            }
            start += size;
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests;
