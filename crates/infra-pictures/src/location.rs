//! Finds out whether a file says where it was taken.
//!
//! Searches the bytes instead of following a container. That also works for HEIC and AVIF, for a damaged
//! file, and for the further pictures and the film that phones append.

use exif::{Reader, Tag, Value};
use memchr::memmem;

use crate::container::png;

/// How EXIF data begins, in either byte order.
const TIFF_HEADERS: [&[u8]; 2] = [b"II*\0", b"MM\0*"];

/// Greatest number of places that are read as EXIF data, for each byte order.
const EXIF_BLOCKS_MAX: usize = 8;

/// As much as a JPEG can hold. The parser's memory grows with the square of it if directories overlap.
const EXIF_BYTES_MAX: usize = 64 << 10;

/// The property of XMP, and its spelling by drones.
const XMP_PROPERTIES: [&[u8]; 2] = [b":GPSLatitude", b":GpsLatitude"];

/// Whether a file holds coordinates.
pub(crate) fn is_in(bytes: &[u8]) -> bool {
    is_in_plain(bytes)
        || png::texts(bytes).any(|(keyword, text)| {
            if keyword.starts_with(b"Raw profile type") {
                raw_profile(&text).is_some_and(|profile| is_in_plain(&profile))
            } else {
                is_in_xmp(&text)
            }
        })
}

fn is_in_plain(bytes: &[u8]) -> bool {
    let starts = TIFF_HEADERS
        .iter()
        .flat_map(|header| memmem::find_iter(bytes, header).take(EXIF_BLOCKS_MAX));
    starts
        .map(|at| &bytes[at..bytes.len().min(at + EXIF_BYTES_MAX)])
        .any(is_in_exif)
        || is_in_xmp(bytes)
        || is_in_film(bytes)
}

fn is_in_exif(tiff: &[u8]) -> bool {
    let read = Reader::new()
        .continue_on_error(true)
        .read_raw(tiff.to_vec());
    // One damaged field must not hide the others.
    let Ok(exif) = read.or_else(|error| error.distill_partial_result(drop)) else {
        return false;
    };
    // A phone without a fix writes zeros.
    exif.fields()
        .filter(|field| matches!(field.tag, Tag::GPSLatitude | Tag::GPSLongitude))
        .any(|field| match &field.value {
            Value::Rational(parts) => parts.iter().any(|part| part.num != 0),
            Value::SRational(parts) => parts.iter().any(|part| part.num != 0),
            _ => true,
        })
}

fn is_in_xmp(bytes: &[u8]) -> bool {
    XMP_PROPERTIES
        .iter()
        .any(|property| memmem::find(bytes, property).is_some())
}

/// Looks for the box `©xyz` of an MP4: a length, a language, and coordinates as in ISO 6709.
fn is_in_film(bytes: &[u8]) -> bool {
    memmem::find_iter(bytes, b"\xa9xyz")
        .any(|at| matches!(bytes[at + 4..], [0, _, _, _, b'+' | b'-', b'0'..=b'9', ..]))
}

/// Decodes metadata that ImageMagick or GIMP put into a PNG's text: a name, a length, and lines of hex digits.
fn raw_profile(text: &[u8]) -> Option<Vec<u8>> {
    let lines = str::from_utf8(text).ok()?.split_ascii_whitespace().skip(2);
    hex::decode(lines.collect::<String>()).ok()
}
