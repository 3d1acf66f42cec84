//! The blocks of a GIF.

use super::{Parts, little_endian};

const EXTENSION: u8 = 0x21;
const IMAGE: u8 = 0x2c;
const TRAILER: u8 = 0x3b;

/// The extension that makes an animation repeat, up to its count.
const LOOP: &[u8] = b"\x21\xff\x0bNETSCAPE2.0\x03\x01";

/// The extension that gives a frame its delay and transparency, up to its four bytes.
const CONTROL: &[u8] = b"\x21\xf9\x04";

/// Reads a GIF. The frames before a damaged block are kept.
pub(super) fn read(bytes: &[u8], parts: &mut Parts) -> Option<()> {
    let screen = bytes.get(..13)?;
    parts.size = (little_endian(&screen[6..8]), little_endian(&screen[8..10]));
    let (header, mut rest) = bytes.split_at_checked(13 + palette_bytes(screen[10]))?;
    parts.stripped.extend_from_slice(header);
    let mut frames = 0;
    while let Some(block) = take_block(&mut rest) {
        if block[0] == IMAGE {
            if frames == 0 {
                parts.scratch_bytes = frame_bytes(block, parts.size);
            }
            frames += 1;
            parts.stripped.extend_from_slice(block);
        }
        for (start, length) in [(LOOP, 2), (CONTROL, 4)] {
            // Further sub-blocks could hold anything.
            if block.starts_with(start) {
                parts
                    .stripped
                    .extend_from_slice(&block[..start.len() + length]);
                parts.stripped.push(0);
            }
        }
    }
    parts.stripped.push(TRAILER);
    parts.is_animated = frames > 1;
    (frames > 0).then_some(())
}

/// The decoder holds a frame's indices, and its colours too unless it fills the screen. A frame may claim
/// to be far larger than the screen.
fn frame_bytes(image: &[u8], screen: (u32, u32)) -> u64 {
    let [left, top, width, height] = [1, 3, 5, 7].map(|at| little_endian(&image[at..at + 2]));
    let fills_screen = (left, top) == (0, 0) && (width, height) == screen;
    u64::from(width) * u64::from(height) * if fills_screen { 1 } else { 5 }
}

/// Takes an image or an extension with all its sub-blocks.
fn take_block<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let mut end = match *rest.first()? {
        EXTENSION => 2,
        // The descriptor, its palette and the size of the codes.
        IMAGE => 10 + palette_bytes(*rest.get(9)?) + 1,
        _ => return None,
    };
    while *rest.get(end)? != 0 {
        end += 1 + usize::from(rest[end]);
    }
    rest.split_off(..end + 1)
}

fn palette_bytes(flags: u8) -> usize {
    if flags & 0x80 == 0 {
        0
    } else {
        6 << (flags & 7)
    }
}
