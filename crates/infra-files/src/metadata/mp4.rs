//! The metadata of video and sound of the ISO family (ISO/IEC 14496-12): MP4, MOV, M4A, 3GP and others.
//!
//! Cameras write the place, their model and the owner's name into boxes `udta` and `meta`, and editors
//! write XMP. Each such box becomes a box `free` of zeros, so all offsets stay right. Must never touch
//! HEIC or AVIF, whose box `meta` describes the picture itself.

use std::io;

use super::{
    blanked::Blank,
    view::{View, big_endian},
};

/// Boxes that may hold metadata boxes.
const CONTAINERS: [&[u8]; 5] = [b"moov", b"trak", b"mdia", b"moof", b"traf"];

/// The deepest of them is `moov/trak/mdia`.
const DEPTH_MAX: usize = 3;

/// Enough for hours of video in fragments of a second.
const BOXES_MAX: usize = 1 << 18;

/// The extended type of a box `uuid` with XMP.
const XMP: [u8; 16] = 0xbe7a_cfcb_97a9_42e8_9c71_9994_91e3_afac_u128.to_be_bytes();

/// Brands of pictures and their sequences: HEIF, HEIC and AVIF.
const HEIF_BRANDS: [&[u8; 4]; 13] = [
    b"mif1", b"mif2", b"msf1", b"miaf", b"heic", b"heix", b"heim", b"heis", b"hevc", b"hevx",
    b"avif", b"avis", b"avio",
];

/// The brand of Canon's raw format.
const CR3_BRAND: &[u8; 4] = b"crx ";

/// Whether a file that begins so may be video or sound, whatever its brand. Old MOVs have no box `ftyp`.
pub(super) fn is_movie(head: &[u8]) -> bool {
    let [_size, kind, ..] = head.as_chunks::<4>().0 else {
        return false;
    };
    match kind {
        b"ftyp" => !is_heif(head) && !brands(head).contains(CR3_BRAND),
        b"styp" | b"moov" | b"moof" | b"mdat" | b"wide" | b"free" | b"skip" | b"pnot" => true,
        _ => false,
    }
}

/// Whether a file that begins so is a HEIC or an AVIF.
pub(super) fn is_heif(head: &[u8]) -> bool {
    brands(head).iter().any(|it| HEIF_BRANDS.contains(&it))
}

fn brands(head: &[u8]) -> &[[u8; 4]] {
    match head.as_chunks::<4>().0 {
        [size, [b'f', b't', b'y', b'p'], brands @ ..] => {
            let words = (u32::from_be_bytes(*size) as usize / 4).saturating_sub(2);
            &brands[..words.min(brands.len())]
        }
        _ => &[],
    }
}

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
        let Some((header_len, size)) = sizes(&header, limit - start) else {
            start = limit;
            continue;
        };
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

/// The sizes of a box's header and of the whole box, which has at most `room` bytes.
fn sizes(header: &[u8], room: u64) -> Option<(usize, u64)> {
    let (header_len, size) = match big_endian(&header.get(..8)?[..4]) {
        0 => (8, room),
        1 => (16, big_endian(header.get(8..16)?)),
        size => (8, size),
    };
    // A file that was cut off ends within its last box.
    (size >= header_len as u64).then_some((header_len, size.min(room)))
}

#[cfg(test)]
mod tests;
