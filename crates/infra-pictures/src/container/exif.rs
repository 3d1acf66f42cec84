//! The colour space that EXIF data names (DCF 2.0).
//!
//! Follows two pointers, and copies nothing. A parser of all fields would need memory that grows with the
//! square of a stranger's data.

use super::{big_endian, little_endian};

const EXIF_DIRECTORY: u32 = 0x8769;
const COLOUR_SPACE: u32 = 0xa001;
const INTEROPERABILITY_DIRECTORY: u32 = 0xa005;
const INTEROPERABILITY_INDEX: u32 = 1;

const SRGB: u32 = 1;

/// Not in the standard, but some cameras write it.
const ADOBE_RGB: u32 = 2;

/// Whether it names Adobe RGB. A camera embeds no profile for that. Returns `None` if it names nothing.
pub(super) fn is_adobe_rgb(tiff: &[u8]) -> Option<bool> {
    let number: fn(&[u8]) -> u32 = if tiff.starts_with(b"MM") {
        big_endian
    } else {
        little_endian
    };
    // The four bytes of a field's value, in the directory at this offset.
    let field = |offset: &[u8], tag: u32| {
        let (count, fields) = tiff.get(number(offset) as usize..)?.split_at_checked(2)?;
        let mut fields = fields
            .as_chunks::<12>()
            .0
            .iter()
            .take(number(count) as usize);
        fields
            .find(|field| number(&field[..2]) == tag)
            .map(|field| &field[8..])
    };
    let exif = field(tiff.get(4..8)?, EXIF_DIRECTORY)?;
    Some(match number(&field(exif, COLOUR_SPACE)?[..2]) {
        SRGB => false,
        ADOBE_RGB => true,
        _ => {
            field(
                field(exif, INTEROPERABILITY_DIRECTORY)?,
                INTEROPERABILITY_INDEX,
            )? == b"R03\0"
        }
    })
}
